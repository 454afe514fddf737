"""`fleet forecast` and `fleet diff`: how a fleet changes between two moments. Start with `over_time.py`."""
