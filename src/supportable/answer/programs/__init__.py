"""Judges the programs that a system has beside its main application. `judging.py` has the result for each."""
