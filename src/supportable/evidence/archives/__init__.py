"""Unpacks tar and zip files within limits, and reads the vendors' support archives among them, such as a sosreport.

In: an archive, packed or not.
Out: its members, or the records of the files that its layout lists.
Start with `survey`, then `reading`.
"""
