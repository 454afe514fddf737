"""Opens each path, hands its files to the readers, and records which files were not read and why.

In: paths of files, folders, zips and tars.
Out: the records of each file, or the reason why it has none.
Start with `file_records`.
"""
