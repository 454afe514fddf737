"""Reduces the thousands of states that a support case can reach to a few stages, and the edges between them, for a diagram.

A state is shown at the furthest stage that it has reached:

>>> stage_of(CaseState(attribution="suspected")), stage_of(CaseState(attribution="suspected", removal_stage="requested"))
('suspected', 'removal requested')
"""

from collections.abc import Sequence
from typing import NamedTuple

from supportable.case.duties.actions import CUSTOMER, PROVIDER, refers_to_vendor
from supportable.case.duties.rules import CaseState
from supportable.case.rehearsal.exploration import END_ORDER, Exploration, Transition, end_rank

STAGES = (
    "open", "unrelated", "suspected", "believed", "not reproduced", "reproduced",
    "removal suggested", "removal requested", "removal declined", "referred", "vendor engaged", "removed",
    "closed: resolved", "closed: resolved after removal",
    "closed: referred, vendor engaged", "closed: referred, no vendor engaged", "closed: withdrawn",
)  # fmt: skip
"""The stages of a diagram. Each state is shown as the furthest stage that it has reached. The last ones match `END_ORDER`."""


def stage_of(state: CaseState) -> str:
    """Return the stage at which a state is shown."""
    if not state.is_open:
        closed_stages = STAGES[-len(END_ORDER) :]
        return closed_stages[end_rank(state)]
    if state.removal_stage == "done":
        return "removed"
    if any(party == PROVIDER and refers_to_vendor(act) for party, act in state.done):
        return "vendor engaged" if (CUSTOMER, "engage-vendor") in state.done else "referred"
    if state.removal_stage != "none":
        return f"removal {state.removal_stage}"
    if state.reproduction in ("reproduced", "not-reproduced"):
        return state.reproduction.replace("-", " ")
    if state.test_without in ("appears", "gone"):
        return "reproduced" if state.test_without == "appears" else "not reproduced"
    return {"unrelated": "unrelated", "suspected": "suspected", "shown": "believed"}.get(state.attribution, "open")


class Edge(NamedTuple):
    """A transition between stages, with its description, its clause and the kind of its move."""

    origin: str
    target: str
    party: str
    words: str
    clause: str
    kind: str

    @property
    def event(self) -> tuple[str, str, str, str]:
        """What happens, whatever stages it connects."""
        return self.party, self.words, self.clause, self.kind


def list_diagram_edges(exploration: Exploration) -> tuple[Edge, ...]:
    """Return the distinct edges between stages, in the order in which they are reached.

    Backward edges are omitted, unless one is the only way to reach a stage.
    """
    edges = _list_edges(exploration)
    forward_edges = [edge for edge in edges if STAGES.index(edge.origin) < STAGES.index(edge.target)]
    reached = {stage_of(exploration.start)}
    # Sorted by origin, a forward edge always follows the edges that lead to its origin.
    for edge in sorted(forward_edges, key=lambda edge: STAGES.index(edge.origin)):
        if edge.origin in reached:
            reached.add(edge.target)
    between_stages = [edge for edge in edges if edge.origin != edge.target]
    to_unreached = [edge for edge in between_stages if edge.target not in reached]
    selected = {*forward_edges, *to_unreached}
    return tuple(edge for edge in edges if edge in selected)


def within_stages(exploration: Exploration) -> tuple[Edge, ...]:
    """Return the moves that the diagram has no edge for, each with the first stage in which it can occur."""
    shown = {edge.event for edge in list_diagram_edges(exploration)}
    selected: dict[tuple[str, ...], Edge] = {}
    for edge in _list_edges(exploration):
        if edge.event not in shown:
            selected.setdefault(edge.event, edge)
    return tuple(selected.values())


def _list_edges(exploration: Exploration) -> tuple[Edge, ...]:
    edges = []
    for state, steps in exploration.steps.items():
        for move, after in steps:
            clause_id = move.clause.id if move.clause else ""
            edges.append(Edge(stage_of(state), stage_of(after), move.party, move.words, clause_id, move.kind))
    return tuple(dict.fromkeys(edges))


def stages_along(exploration: Exploration, course: Sequence[Transition]) -> tuple[str, ...]:
    """Return the distinct stages along a path."""
    return tuple(dict.fromkeys(stage_of(state) for state in (exploration.start, *(step.after for step in course))))
