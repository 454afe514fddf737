"""Reads the device-specific modules (DSMs) of Windows multipath I/O from `mpclaim -s -d`, for all disks or for one.

    MPIO Disk    System Disk  LB Policy    DSM Name
    -----------------------------------------------
    MPIO Disk0   Disk 1       RR           IBM SDDDSM

This gives "IBM SDDDSM" as the node's multipath software, and as a third-party component.

The format follows published output in English. Software that does not use Microsoft's multipath driver is not listed, so a machine without
such disks is not taken to have a single path.
"""

import re
from collections.abc import Iterator, Sequence

from supportable.evidence.readers.naming.machines import short_printable_text
from supportable.evidence.readers.parsing.completeness import Line, LineChecker, numbered, unwrapped_lines
from supportable.evidence.readers.parsing.texts import lines_of
from supportable.evidence.readers.reader import Evidence, Reader
from supportable.evidence.readers.windows.windows_software import observe_in_use
from supportable.facts.component_tables import kind_named, products_in
from supportable.facts.fact import THIS_MACHINE, Observation, Source
from supportable.facts.named_components import of_kind, of_product
from supportable.facts.signs import signs_named

_TITLES = re.compile(r"MPIO Disk\s{1,20}System Disk\s{1,20}LB Policy\s{1,20}DSM Name")
_ROW = re.compile(r"MPIO Disk ?(?P<disk>[0-9]{1,5})\s{1,20}Disk [0-9]{1,5}\s{1,20}\S{1,12}\s{1,20}(?P<module>\S.{0,99})")
_CONTROLLING_DSM = re.compile(r"Controlling DSM: (?P<module>\S.{0,99})")
_LINE_START = re.compile(r"MPIO Disk|\w[\w ]{1,40}: ")
_RULER_LINE = re.compile(r"-{20,200}")
_NO_DISKS = "No MPIO disks are present."
_UNKNOWN_KIND = "storage-software"
_AGAIN = "run `mpclaim -s -d` again and save its output"


def recognises(evidence: Evidence) -> bool:
    """Match text with the titles or a row of the table, with the module of one disk, or that says that there is no disk."""
    lines = [line.strip() for line in evidence.head.split("\n") if line.strip()]
    if _NO_DISKS in lines:
        return True
    return any(pattern.fullmatch(line) for pattern in (_TITLES, _ROW, _CONTROLLING_DSM) for line in lines)


def read(evidence: Evidence) -> Iterator[Observation]:
    """Yield a component for each module that is not Microsoft's, and the multipath software if the whole table was understood."""
    lines = numbered(line.strip() for line in lines_of(evidence, _AGAIN))
    modules: dict[str, Source] = {}
    for number, line in unwrapped_lines((line for _, line in lines), _LINE_START):
        match = _ROW.fullmatch(line) or _CONTROLLING_DSM.fullmatch(line)
        if match and (name := short_printable_text(match["module"])):
            modules.setdefault(name, Source(evidence.name, number, f"multipath module {name}"))
    for name, source in modules.items():
        yield from _component_facts(name, source)
    header = next((number for number, line in lines if _TITLES.fullmatch(line)), None)
    checker = LineChecker(evidence.name, _AGAIN)
    is_whole = header is not None and checker.all_match(lines[header:], _ROW, _RULER_LINE) and _has_every_disk(lines)
    if is_whole and (software := short_printable_text(", ".join(sorted(modules)))):
        yield Observation("nodes.multipath_software", software, next(iter(modules.values())), THIS_MACHINE)
    checker.raise_if_unrecognised()


def _has_every_disk(lines: Sequence[Line]) -> bool:
    """Return whether the disks are numbered from 0 without a gap. The table has no end marker."""
    rows = [_ROW.fullmatch(line) for _, line in lines]
    numbers = sorted(int(row["disk"]) for row in rows if row)
    return numbers == list(range(len(numbers)))


def _component_facts(name: str, source: Source) -> list[Observation]:
    """Return a module as a known product or else as unknown storage software, unless the packs list it as a driver of the platform."""
    if mentions := products_in(name):
        _, _, product = mentions[0]
        return observe_in_use(of_product(product), source)
    kind = None if signs_named("driver", name) else kind_named(_UNKNOWN_KIND)
    return observe_in_use(of_kind(kind, name), source) if kind else []


READER = Reader(name="mpclaim", reads="the multipath modules of Windows: `mpclaim -s -d`", recognises=recognises, read=read)
