"""Guesses which facts a file that was not opened might have shown, so that no usual value is assumed for them.

The result is an `UnclearInput` record for each field. A known name tells the field: a skipped `corosync.conf` leaves `cluster.transport`
open. Any other file that may be evidence leaves open the fields of all such names, except the list of nodes.
A file such as `a.log` or `a.png` leaves none.
"""

import re

from supportable.evidence.archives.members import archive_kind
from supportable.evidence.layouts.expected_items import EXPECTED_BY_FILE, ExpectedField, describe_missed_file
from supportable.evidence.readers.reader import UnopenedFile
from supportable.facts.fact import UnclearInput
from supportable.facts.field_names import NODES

RECORDS_MAX = 50
"""Once there are more records than this, the caller adds only those for a field that has none yet."""
_REMEDY = "Provide its contents as readable files, or leave it out if it is unrelated."
_IN_REPORTS = (ExpectedField("cluster.validation"), ExpectedField("nodes.dynamic_memory"))
"""What validation reports and health checks show, whose files have no fixed name."""
_COMPRESSED = re.compile(r"(?i)\.(?:gz|bz2|xz|zst)$")
_LOG = re.compile(r"(?i)\.log\b|^(?:logs?|messages|syslog|errorlog|journal|dmesg|secure|core|pe-[a-z]+)\b")
_NO_TEXT = re.compile(r"(?i)\.(?:(?:doc|xls|ppt|vsd)[xm]?|od[pst]|pdf|png|jpe?g|jar|rpm|deb|iso|evtx|etl|dmp|key|pem)$")
_PRIVATE = ("authkey", "lost+found")
"""Only root may read these, and they show nothing."""


def describe_unopened(file: UnopenedFile, beginning: str) -> list[UnclearInput]:
    """Return a record for each field that a file should have shown. `beginning` is the text with which it starts, if known."""
    name = _COMPRESSED.sub("", file.name.rpartition("/")[2])
    if name in EXPECTED_BY_FILE:
        expected = [EXPECTED_BY_FILE[name]]
    elif _may_be_evidence(file, name, beginning):
        expected = [entry for entry in dict.fromkeys((*EXPECTED_BY_FILE.values(), *_IN_REPORTS)) if entry.field != NODES]
    else:
        return []
    return [describe_missed_file(file.name, entry, f"was skipped ({file.reason})", _REMEDY) for entry in expected]


def _may_be_evidence(file: UnopenedFile, name: str, beginning: str) -> bool:
    """Whether a file may be text or an archive that a reader would know. `name` lacks the folder and an ending such as `.gz`."""
    if not file.has_content or name in _PRIVATE or _NO_TEXT.search(name):
        return False
    if "/var/log/" in file.name:
        return False
    packing = archive_kind(file.beginning[:512])
    # `logs.zip` may hold the report of a node, but `messages.1.gz` is one log.
    if packing and (not _COMPRESSED.search(file.name) or name.lower().endswith(".tar")):
        return True
    if _LOG.search(name):
        return False
    if packing:
        return True
    # NUL characters mean binary data.
    return "\0" not in beginning
