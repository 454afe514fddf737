"""What the collector gets from one command or file: an entry for the manifest (the list of results), and the redacted bytes.

An entry's `outcome` is `collected`, `not-here` (this machine has no such thing, which is no failure), `not-asked` (it needs `--login`),
or one of the failures: `failed`, `timed-out`, `not-permitted` and `too-large`. Only `record_data` makes a result with bytes, so none
escape redaction.
"""

import hashlib
import re
from typing import NamedTuple

from supportable.evidence.collectors.items import CollectorItem
from supportable.evidence.collectors.redacted_files import redact_bytes
from supportable.evidence.layouts.manifest import CollectedItem

BYTES_MAX = 16 * 1024 * 1024
"""The size limit for one output or file."""


class FetchResult(NamedTuple):
    """A manifest entry, its redacted bytes (`None` unless collected), and whether it indicates a cluster.

    `item` is the name of the item that produced it.
    """

    entry: CollectedItem
    data: bytes | None = None
    cluster: bool = False
    item: str = ""


def record_data(entry: CollectedItem, data: bytes, item: CollectorItem) -> FetchResult:
    """Return the result for bytes that were read: only what `item.keep` allows, and without secrets."""
    if item.keep:
        data = _keep_line_starts(data, item.keep)
        if not data.strip():
            return nothing_to_read(entry)
    clean, count = redact_bytes(data, accounts=True)
    digest = hashlib.sha256(clean).hexdigest()
    return FetchResult(entry._replace(outcome="collected", size=len(clean), sha256=digest, redacted=count), clean, item.cluster)


def nothing_to_read(entry: CollectedItem) -> FetchResult:
    """Return the result for an output that is empty without being a failure."""
    return FetchResult(CollectedItem(entry.name, entry.how, "not-here", "there is nothing to read"))


def _keep_line_starts(data: bytes, pattern: str) -> bytes:
    r"""Cut each line to what the pattern matches at its start. Other lines become empty, which preserves line numbers.

    >>> _keep_line_starts(b"name=BaseOS\nenabled=1 # ours\n", "enabled=[01]")
    b'\nenabled=1\n'
    """
    starts = [re.match(pattern.encode(), line) for line in data.removesuffix(b"\n").split(b"\n")]
    return b"".join((start[0] if start else b"") + b"\n" for start in starts)
