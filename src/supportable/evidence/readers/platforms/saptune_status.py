"""Reads the virtualization type from `saptune --format json status`.

    {"argv": "saptune --format json status", "result": {"virtualization": "kvm"}}

The real sample is a fixture of the Trento agent. `saptune` takes the value from `systemd-detect-virt`. The tuning data is ignored.
"""

import re
from collections.abc import Iterator

from supportable.evidence.readers.naming.names import observe_by_name
from supportable.evidence.readers.parsing.json_files import opens_object, read_json, scalar_at, with_source
from supportable.evidence.readers.reader import Evidence, Reader
from supportable.facts.fact import THIS_MACHINE, Observation

_SAPTUNE = re.compile(r'"argv"\s{0,4}:\s{0,4}"saptune |saptune_status\.schema\.json')


def recognises(evidence: Evidence) -> bool:
    """Match JSON of a run of `saptune`."""
    head = evidence.head
    return opens_object(head) and _SAPTUNE.search(head) is not None


def read(evidence: Evidence) -> Iterator[Observation]:
    """Yield the virtualization facts; raise `UnreadableEvidence` for invalid JSON."""
    tree = read_json(evidence, "run `saptune --format json status` again and save its output")
    if value := with_source(scalar_at(tree, "result", "virtualization"), "result.virtualization"):
        yield from observe_by_name("evidence/virtualisation", value.text, value.source, THIS_MACHINE)


READER = Reader(name="saptune-status", reads="the output of `saptune --format json status`", recognises=recognises, read=read)
