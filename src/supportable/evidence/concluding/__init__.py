"""Concludes what only several records show together, and settles which of two that conflict counts.

In: the records of all files of one system.
Out: the observations from which its deployment is made.
Start with `combining`, then `hints`.
"""
