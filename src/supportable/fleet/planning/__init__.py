"""`fleet plan`: plans the upgrades of every system, and adds them up. Start with `make.py`."""
