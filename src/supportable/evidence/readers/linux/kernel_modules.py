"""Reads the loaded kernel modules from `lsmod`, `/proc/modules` and kernel traces, for third-party software and SUSE's support flags.

A line of `/proc/modules` may end with taint letters, which say how the module differs from the kernel's own:

    vxfs 3100000 2 - Live 0xffffffffc0a00000 (POE)

`lsmod` has no such letters, so it cannot show that a module which no policy pack knows is from outside the kernel. The letters follow the
kernel's `tainted-kernels.rst` and SUSE's supportconfig script. A list may be filtered, so nothing follows from a missing module.
"""

import re
from collections.abc import Iterator, Sequence
from itertools import islice
from typing import NamedTuple

from supportable.errors import Place, UnreadableEvidence
from supportable.evidence.readers.naming.signs import NamedResource, read_signs
from supportable.evidence.readers.naming.third_party import find_component, may_be_from_outside, observe_loaded
from supportable.evidence.readers.parsing.listings import ListKind, listings_in, module_row, stripped_lines, traced_modules
from supportable.evidence.readers.parsing.texts import lines_of
from supportable.evidence.readers.reader import Evidence, Reader, ReaderOutput
from supportable.facts.component_tables import NameKind
from supportable.facts.fact import Source

_MODULES_MAX = 2000
_THIRD_PARTY_TAINTS = frozenset("OP")
"""The letters for out-of-tree and proprietary modules."""
_UNSUPPORTED, _EXTERNAL = "N", "X"
"""SUSE's letters for a module that nobody supports, and for one that its own vendor supports."""
_FLAG = "module-flag"
_AGAIN = "save `/proc/modules` again"


class _Module(NamedTuple):
    name: str
    taints: str
    source: Source
    listing: ListKind


def recognises(evidence: Evidence) -> bool:
    """Match text with a list of modules near its start."""
    return bool(listings_in(stripped_lines(evidence.head), ListKind.MODULES, ListKind.TRACE))


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield the third-party components, and the weakest support flag if the letters show it."""
    modules = list(islice(_list_modules(evidence), _MODULES_MAX + 1))
    if len(modules) > _MODULES_MAX:
        message = f"it lists more than {_MODULES_MAX:,} modules, too many for one machine"
        raise UnreadableEvidence(message, Place(evidence.name, modules[-1].source.line), f"{_AGAIN}, in one file for each node")
    third_party_modules = []
    for module in modules:
        if component := find_component(NameKind.MODULE, module.name, foreign=not _THIRD_PARTY_TAINTS.isdisjoint(module.taints)):
            yield from observe_loaded(component, module.source)
            if may_be_from_outside(component, module.name):
                third_party_modules.append(module)
    yield from read_signs("module", [(module.name, module.source) for module in modules])
    yield from _weakest_flag(modules, third_party_modules)


def _list_modules(evidence: Evidence) -> Iterator[_Module]:
    """Yield each module once: a log repeats its list in every trace."""
    lines = [line.strip() for line in lines_of(evidence, _AGAIN)]
    seen_places = set()
    for span in listings_in(lines, ListKind.MODULES, ListKind.TRACE):
        for number, line in enumerate(lines[span.start : span.end], span.start + 1):
            rows = traced_modules(line) if span.listing is ListKind.TRACE else filter(None, [module_row(line)])
            for row in rows:
                taints = re.sub(r"[()]", "", row.groupdict().get("taints") or "")
                place = f"module {row['name']}" + (f" ({taints})" if taints else "")
                if place not in seen_places:
                    seen_places.add(place)
                    yield _Module(row["name"], taints, Source(evidence.name, number, place), span.listing)


def _weakest_flag(modules: Sequence[_Module], third_party_modules: Sequence[_Module]) -> Iterator[ReaderOutput]:
    """Yield the flag "unsupported" if any module has it, or else "external" if all third-party modules have that.

    The packs say on which systems the letters have this meaning.
    """
    unsupported = [module for module in modules if _UNSUPPORTED in module.taints.upper()]
    if unsupported:
        yield from read_signs("settings", [NamedResource(_FLAG, module.source, {"letter": _UNSUPPORTED}) for module in unsupported])
        return
    # A list without any of the kernel's own modules was filtered, and a trace is often cut short.
    may_be_whole = any(_THIRD_PARTY_TAINTS.isdisjoint(module.taints) and module.listing is ListKind.MODULES for module in modules)
    # Some modules of the distribution are marked external too, and say nothing about third-party software.
    if may_be_whole and all(_EXTERNAL in module.taints for module in third_party_modules):
        for flag in read_signs("settings", [NamedResource(_FLAG, module.source, {"letter": _EXTERNAL}) for module in third_party_modules]):
            yield flag._replace(from_absence=True)


READER = Reader(
    name="kernel-modules", reads="loaded kernel modules: `lsmod`, `/proc/modules`, a kernel trace", recognises=recognises, read=read
)
