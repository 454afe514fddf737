"""Turns a rehearsal (all courses that a support case can take) into a diagram with numbered arrows, independent of any output format.

Its boxes are stages, such as "suspected" or "removal requested". Each number stands for one event, wherever it occurs, and the legend names
the clause (the vendor's rule) that provides for it. A transition out of every stage of a group is drawn once from the group, so that "the
customer withdraws" is not a separate arrow from each of them.
"""

from collections.abc import Iterable
from itertools import pairwise
from typing import NamedTuple

from supportable.case.rehearsal.exploration import END_ORDER
from supportable.case.rehearsal.rehearsal import Rehearsal
from supportable.case.rehearsal.stage_edges import STAGES, Edge, list_diagram_edges, stage_of, stages_along, within_stages
from supportable.facts.component import CLUSTER_SERVICE, Component

END_STAGES = STAGES[-len(END_ORDER) :]
SEARCH_STAGES = ("open", "unrelated", "suspected", "believed")
OPEN_STAGES = tuple(stage for stage in STAGES if stage not in (*END_STAGES, "removed"))
GROUPS = {"case": OPEN_STAGES, "search": SEARCH_STAGES}
"""Groups of stages, the outer one first."""

_TITLES = {"case": "the case is open, the {noun} is in place", "search": "before trials or requests"}

_LABELS = {
    "open": "opened",
    "unrelated": "{noun} not the cause",
    "suspected": "{noun} suspected",
    "believed": "{noun} believed at fault",
    "not reproduced": "not reproduced {where}",
    "reproduced": "reproduced {where}",
    "removal suggested": "removal suggested",
    "removal requested": "removal requested",
    "removal declined": "removal declined",
    "referred": "referred to the vendor",
    "vendor engaged": "vendor engaged",
    "removed": "{noun} removed",
    "closed: resolved": "resolved without removal",
    "closed: resolved after removal": "resolved after removal",
    "closed: referred, vendor engaged": "referred, vendor engaged",
    "closed: referred, no vendor engaged": "referred, no vendor engaged",
    "closed: withdrawn": "withdrawn by the customer",
}

TONES = ("full", "limited", "limited", "unsupported", "silent")
"""The tone of each outcome, best first. Withdrawal is neutral, because it is the customer's choice."""


class Connection(NamedTuple):
    """An arrow from a stage or group to a stage: its event numbers, whether a clause provides for it, and its highlighting."""

    origin: str
    target: str
    numbers: tuple[int, ...]
    by_clause: bool
    marked: bool


class LegendEntry(NamedTuple):
    """A legend entry: the party, the event, its clause ("" for none) and the stages that it connects."""

    number: int
    party: str
    words: str
    clause: str
    kind: str
    ways: tuple[tuple[str, str], ...]


class Diagram(NamedTuple):
    """The reachable stages, the arrows between them, and the legend (`entries`). `marked` are the highlighted stages."""

    stages: tuple[str, ...]
    ways: tuple[Connection, ...]
    entries: tuple[LegendEntry, ...]
    inside: tuple[Edge, ...]
    marked: tuple[str, ...]
    component: Component = CLUSTER_SERVICE

    def label(self, name: str) -> str:
        """Return the short label of a stage, or the title of a group."""
        where = "where fully supported" if self.component.id == CLUSTER_SERVICE.id else "without it"
        return (_LABELS | _TITLES)[name].format(noun=self.component.noun, where=where)


def diagram(rehearsal: Rehearsal, *, stage: str = "") -> Diagram:
    """Build the diagram. It highlights `stage` if given, or else the shortest path to a request for removal."""
    exploration = rehearsal.exploration
    edges = list_diagram_edges(exploration)
    reached = {stage_of(exploration.start), *(edge.target for edge in edges)}
    stages = tuple(name for name in STAGES if name in reached)
    marked = (stage,) if stage else _find_stages_to("request-removal", rehearsal)
    entries = _make_legend(edges, stages)
    return Diagram(
        stages=stages,
        ways=_make_arrows(entries, stages, marked),
        entries=entries,
        inside=within_stages(exploration),
        marked=marked,
        component=exploration.component,
    )


def _find_stages_to(act: str, rehearsal: Rehearsal) -> tuple[str, ...]:
    for request in rehearsal.requests:
        if request.act == act and request.course:
            return stages_along(rehearsal.exploration, request.course)
    return ()


def _make_legend(edges: Iterable[Edge], stages: tuple[str, ...]) -> tuple[LegendEntry, ...]:
    """Number the events in the order of the stages that they lead to."""
    edges_by_event: dict[tuple[str, str, str, str], list[Edge]] = {}
    for edge in sorted(edges, key=lambda edge: (STAGES.index(edge.target), STAGES.index(edge.origin), edge.clause)):
        edges_by_event.setdefault(edge.event, []).append(edge)
    entries = []
    for number, (event, event_edges) in enumerate(edges_by_event.items(), 1):
        party, words, clause, kind = event
        entries.append(LegendEntry(number, party, words, clause, kind, ways=_merge_by_group(event_edges, stages)))
    return tuple(entries)


def _make_arrows(entries: Iterable[LegendEntry], stages: tuple[str, ...], marked: tuple[str, ...]) -> tuple[Connection, ...]:
    """Return one arrow for each origin and target, with the numbers of all events between them."""
    entries_by_pair: dict[tuple[str, str], list[LegendEntry]] = {}
    for entry in entries:
        for stage_pair in entry.ways:
            entries_by_pair.setdefault(stage_pair, []).append(entry)
    marked_steps = set(pairwise(marked))
    arrows = []
    for (origin, target), pair_entries in entries_by_pair.items():
        numbers = tuple(entry.number for entry in pair_entries)
        by_clause = any(entry.clause for entry in pair_entries)
        is_marked = any((member, target) in marked_steps for member in stages_in_group(origin, stages))
        arrows.append(Connection(origin, target, numbers, by_clause, is_marked))
    return tuple(arrows)


def stages_in_group(name: str, stages: Iterable[str]) -> tuple[str, ...]:
    """Return the stages in a group, or the stage itself."""
    return tuple(stage for stage in GROUPS.get(name, (name,)) if stage in stages)


def _merge_by_group(edges: list[Edge], stages: tuple[str, ...]) -> tuple[tuple[str, str], ...]:
    """Return the stage pairs of some edges, merging those that leave every stage of a group."""
    pairs: dict[tuple[str, str], None] = {}
    for target in dict.fromkeys(edge.target for edge in edges):
        origins = dict.fromkeys(edge.origin for edge in edges if edge.target == target)
        for group in GROUPS:
            group_stages = stages_in_group(group, stages)
            leaves_from_all = all(stage in origins for stage in group_stages)
            if leaves_from_all and len(group_stages) > 1 and target not in group_stages:
                origins = {group: None, **{origin: None for origin in origins if origin not in group_stages}}
        pairs |= {(origin, target): None for origin in origins}
    return tuple(pairs)
