"""The console: web pages (`views/`) and an API (`api/`) on top of the library, for one person or a team.

`web/` validates a request and turns it into a `Call`. `use_cases/` holds the logic that the pages and the API share.
`storage/` is the storage, and `work/` runs slow tasks and parses untrusted files in separate processes.
"""
