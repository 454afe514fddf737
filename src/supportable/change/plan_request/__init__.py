"""Reads a typed request for a plan, such as "to RHEL 9 by March". Other code uses only `requested.py`."""
