"""Which products exist, which of them a text names, and when a release ends. Every way in asks here.

| module | job |
| --- | --- |
| `catalogue`, `components`, `undated` | what a whole name stands for, and why it has no date |
| `find` | the releases in a text, from `lists` and the matchers in `matching/` |
| `presence`, `moves`, `sentences` | what the words around a name say, with the `wordings` of `presence.yaml` |
| `ends`, `vendor_ends`, `standings` | when a release of the table of programs ends on a machine, and for its vendor |
| `requirements` | which runtime a release needs, and what a step to it warns of |
| `applications`, `main_application`, `side_applications` | which application is a system's main one |
| `installed`, `installer_names`, `sql_server_names` | which release an entry of a list of installed software is, and whose package |
| `cut_names` | whether a name that a table has cut short may have end dates |
| `other_programs`, `cluster_software` | what a name may be that was only partly read |
"""
