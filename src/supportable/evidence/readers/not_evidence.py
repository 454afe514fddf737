"""What people hand over beside evidence, known by its beginning -> the sentence that says what it is and what to do with it.

In: a file that no reader knows. Out: why it gives no facts and what would, or nothing. What one would get wrong: these are not readers.
A file that only looks like one of these is told in vain, and nothing else follows from it.
"""

from __future__ import annotations

import re

from supportable.evidence.readers.reader import Evidence

# The front matter of a product file, the answer of the API, and that of the older API (the project's documentation of both).
_DATES = (
    re.compile(rb"\A---\r?\n(?:.*\n){1,120}?releases:\r?\n(?:[ \t]*(?:#.*)?\r?\n)*[ \t]*- releaseCycle:"),
    re.compile(rb'\A\s*\{\s*"schema_version"\s*:[^{}]{0,200}"result"\s*:\s*\{'),
    re.compile(rb'\A\s*\[\s*\{[^{}]{0,400}"eol"\s*:'),
)
_CLUSTER_LOG = re.compile(
    rb"\[=== (?:Cluster|Nodes|Resources|Volumes)(?: Logs)? ===\]|(?:\A|\n)[0-9a-f]{8}\.[0-9a-f]{8}::[0-9]{4}/[0-9]{2}/[0-9]{2}-"
)
_CLIENT = re.compile(rb"\A\s{0,20}(?:psql \(PostgreSQL\) |SQL\*Plus: Release )")
_KNOWN = (
    (
        _CLIENT,
        "it shows the client version, which can differ from the server's: provide the result of `SELECT version()` (PostgreSQL) or"
        " `SELECT * FROM v$version` (Oracle)",
    ),
    (
        _CLUSTER_LOG,
        "a Windows cluster log records events, not the configuration: run `Get-ClusterNode | Export-Clixml nodes.xml` and"
        " `Get-ClusterQuorum | Export-Clixml quorum.xml` on a node, and provide those files",
    ),
)
"""What people keep and no reader takes -> why, and what to give instead."""


def not_evidence(evidence: Evidence) -> str | None:
    """Return why this file is no evidence, `None` for one that is not known either.

    >>> not_evidence(Evidence("a.md", b"---\\ntitle: A\\nreleases:\\n  - releaseCycle: '1'\\n")).partition(":")[0]
    "it contains product life-cycle dates, not evidence"
    """
    if any(pattern.search(evidence.head) for pattern in _DATES):
        return "it contains product life-cycle dates, not evidence: import it with `supportable policy import-dates`"
    return next((reason for form, reason in _KNOWN if form.search(evidence.head)), None)
