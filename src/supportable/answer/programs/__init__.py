"""Judges the programs of a system: the software that it has besides its main application. `sorting.py` says how each is judged."""
