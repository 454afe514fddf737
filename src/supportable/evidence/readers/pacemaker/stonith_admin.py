"""Reads `stonith_admin --list NODE`: the devices with which the local node could fence that one.

    fence1
    1 fence device found

No sample can be redistributed; the format follows tools/stonith_admin.c of Pacemaker. Only the command names the node.
"""

import re
from collections.abc import Iterator

from supportable.errors import Place, UnreadableEvidence
from supportable.evidence.readers.parsing.texts import lines_of
from supportable.evidence.readers.reader import Evidence, Reader, ReaderOutput, UsableFenceDevices
from supportable.facts.fact import Observation, Source

_AGAIN = "paste the output of `stonith_admin --list NODE` with its prompt and command"
# An output is named after its command, as in `stonith_admin_--list_n2`.
_COMMAND = re.compile(r"""stonith_admin_(?:--list[_=]|-l_?)["']?(?P<node>(?:[^\W_]|[.-]|_(?!-)){1,255}?)["']?(?:\.txt)?""")
# Pacemaker 1 prints "No devices found" and "1 devices found".
_COUNT = re.compile(r"(?P<count>No|[0-9]{1,4}) (?:fence )?devices? found")


def recognises(evidence: Evidence) -> bool:
    """Match a count of devices under the name of the command."""
    return _find_target(evidence) is not None and _COUNT.search(evidence.head) is not None


def _find_target(evidence: Evidence) -> str | None:
    command = _COMMAND.fullmatch(evidence.name.rpartition("/")[2])
    return command["node"] if command else None


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield the devices, if they are as many as the output says."""
    target = _find_target(evidence)
    devices: list[str] = []
    for number, line in enumerate(lines_of(evidence, _AGAIN), 1):
        total = _COUNT.fullmatch(line.strip())
        if total and target:
            if total["count"].replace("No", "0") != str(len(devices)):
                raise UnreadableEvidence("this is not the number of the devices above it", Place(evidence.name, number), _AGAIN)
            source = Source(evidence.name, number, "stonith_admin --list")
            yield Observation("cluster.service", "pacemaker", source)
            yield UsableFenceDevices(target, tuple(devices), source)
            return
        if len(line.split()) == 1:
            devices.append(line.strip())


READER = Reader(name="stonith-admin", reads="the output of `stonith_admin --list NODE`", recognises=recognises, read=read)
