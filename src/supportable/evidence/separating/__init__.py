"""Tells several systems apart where their files were given together, and names each.

In: the records of files that may be of several clusters.
Out: the files or records of each system.
Start with `system_files` for files, and `splitting` for one file that shows several.
"""
