"""Reads `corosync-qdevice-tool -s` and `pcs quorum device status`: the quorum device, its heuristics and the cluster's name.

    Qdevice-net information
    ----------------------
    Cluster name:  web
    QNetd host:    arbiter:5403

Only the verbose output (`-v`, `--full`) shows the heuristics. The format follows qdevices/qdevice-ipc-cmd.c and qdevice-net-ipc-cmd.c in
corosync/corosync-qdevice.
"""

import re
from collections.abc import Iterator

from supportable.evidence.readers.naming.machines import short_printable_text
from supportable.evidence.readers.parsing.texts import lines_of
from supportable.evidence.readers.reader import Evidence, Reader, head_has
from supportable.facts.fact import Observation, Source

# Recognises text with one of the two headings, or the quorum server.
_TYPICAL_LINE = re.compile(r"(?m)^[ \t]{0,12}(?:Qdevice(?:-net)? information\r?$|QNetd host:[ \t])")
_PAIR = re.compile(r"([A-Z][A-Za-z ]{1,40}):[ \t]+(.{1,200})")
_HEURISTICS = {"Enabled": True, "Enabled only on sync": True, "Disabled": False}


def read(evidence: Evidence) -> Iterator[Observation]:
    """Yield the facts. A device that is not connected is still configured."""
    for number, line in enumerate(lines_of(evidence, "run `corosync-qdevice-tool -s -v` again and save its output"), 1):
        pair = _PAIR.fullmatch(line.strip())
        if pair is None:
            continue
        title, text, source = pair[1], pair[2], Source(evidence.name, number, pair[1])
        if title == "QNetd host" or (title, text) == ("Model", "Net"):
            yield Observation("cluster.stack", "corosync", source)
            yield Observation("cluster.quorum_devices", 1, source)
        elif title == "Heuristics" and text in _HEURISTICS:
            yield Observation("cluster.quorum_device_heuristics", _HEURISTICS[text], source)
        elif title == "Cluster name" and " " not in text:
            name = short_printable_text(text)
            if name:
                yield Observation("cluster.name", name, source)


READER = Reader(
    name="corosync-qdevice",
    reads="the output of `corosync-qdevice-tool -s` or `pcs quorum device status`",
    recognises=head_has(_TYPICAL_LINE),
    read=read,
)
