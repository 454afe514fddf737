"""Compiles a pack into one DuckDB query. Start with `query.py`."""
