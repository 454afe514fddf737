"""Reads `drbdadm status`, `drbdsetup status` and `/proc/drbd`: that DRBD is loaded, and from `/proc/drbd` its protocol.

DRBD replicates a disk to other machines. This line of `/proc/drbd` shows protocol C, which is synchronous:

    0: cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate C r-----

DRBD's peers need not be members of the cluster, so they are not reported as nodes. The formats follow user/v9/drbdsetup.c in
LINBIT/drbd-utils and drbd/drbd_proc.c in LINBIT/drbd.
"""

import re
from collections.abc import Iterator

from supportable.evidence.readers.naming.third_party import find_component, observe_loaded
from supportable.evidence.readers.parsing.texts import find_line, lines_of
from supportable.evidence.readers.reader import Evidence, Reader, head_has
from supportable.facts.component_tables import NameKind
from supportable.facts.fact import Observation, Source

_MODULE = "drbd"
_DISK = "Diskless|Attaching|Detaching|Failed|Negotiating|Inconsistent|Outdated|DUnknown|Consistent|UpToDate"
# Lines that only DRBD prints: `version: 8.4.11 (api:1/proto:86-101)`, a device as above, or `disk:UpToDate`.
_OWN_LINE = re.compile(
    r"(?m)^[ \t]{0,12}(?:version: [0-9]\S{1,30} \(api:[0-9]{1,3}/proto:[0-9]"
    r"|[0-9]{1,7}: cs:[A-Z]\w{3,20} (?:ro|st):[A-Z]"
    rf"|(?:volume:[0-9]{{1,5}} )?(?:minor:[0-9]{{1,7}} |replication:\w{{3,20}} )?(?:peer-)?disk:(?:{_DISK})\b)"
)
_PROTOCOL = re.compile(r"[0-9]{1,7}: cs:\w+ (?:ro|st):\w+/\w+ ds:\w+/\w+ ([AC]) [rs]")
# With protocol B, a write is complete once it is in the peer's memory, which is neither synchronous nor asynchronous.
_TIMING = {"A": "asynchronous", "C": "synchronous"}


def read(evidence: Evidence) -> Iterator[Observation]:
    """Yield that the third-party product DRBD is loaded, and the timing of each protocol that is shown."""
    lines = lines_of(evidence, "run `drbdadm status` again and save its output")
    first = find_line(lines, _OWN_LINE.match)
    component = find_component(NameKind.MODULE, _MODULE)
    if first is not None and component is not None:
        yield from observe_loaded(component, Source(evidence.name, first, "DRBD's status"))
    for number, line in enumerate(lines, 1):
        if protocol := _PROTOCOL.match(line[:200].strip()):
            yield Observation("replication.timing", _TIMING[protocol[1]], Source(evidence.name, number, f"protocol {protocol[1]}"))


READER = Reader(name="drbd-status", reads="`drbdadm status`, `drbdsetup status`, `/proc/drbd`", recognises=head_has(_OWN_LINE), read=read)
