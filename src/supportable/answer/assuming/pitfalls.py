"""Finds the pitfalls of a design that the input does not rule out. A pitfall (a pack's `Trap`) is a common mistake that ends support.

Each has a sentence that states the good case, and may have a `fault`: the facts of the bad case.
"""

from collections.abc import Sequence

from supportable.answer.parts import Assumption
from supportable.facts.deployment import Deployment
from supportable.facts.fact import Absence, Value
from supportable.facts.scopes import fits
from supportable.policy.tables.choices import Choice
from supportable.policy.tables.defaults import TRAPS_MAX, Trap, traps


def find_pitfalls(
    known: Deployment, with_defaults: Deployment, assumed: Sequence[Assumption], in_doubt: Sequence[str]
) -> dict[str, Choice | None]:
    """Return each trap's sentence with its fault, the likeliest first. Those that the answer asks to confirm are left out."""
    stated_views = known.node_views()
    settled_fields = set.intersection(*map(set, stated_views)).union(in_doubt)
    settled_fields.update(field for assumption in assumed if assumption.ask for field in assumption.fields)
    nodes = with_defaults.node_views()
    design_traps: dict[str, Trap] = {}
    for trap in traps():
        if _may_have_size(known, trap.nodes) and any(fits(trap.when, node) for node in nodes):
            design_traps.setdefault(trap.says, trap)
    open_traps = []
    # Settled traps count towards the limit, or each reply would bring up new ones.
    for trap in list(design_traps.values())[:TRAPS_MAX]:
        is_settled = bool(trap.settled_by) and settled_fields.issuperset(trap.settled_by)
        # Every node may have another value for one of the fault's facts.
        is_ruled_out = any(all(node.get(field, value) != value for node in stated_views) for field, value in _list_facts(trap))
        if not is_settled and not is_ruled_out:
            open_traps.append(trap)
    return {trap.says: trap.fault for trap in open_traps if not _is_case_of_another(trap, open_traps)}


def _may_have_size(known: Deployment, size: int) -> bool:
    """Return whether the cluster may have this number of nodes; 0 is any. A partial list can only grow."""
    if not size:
        return True
    node_count = len(known.nodes)
    return node_count == size if known.node_list.complete else node_count <= size


def _is_case_of_another(trap: Trap, others: Sequence[Trap]) -> bool:
    """Return whether the trap only arises where another trap's fault is present. Warning of that other trap is then enough."""
    circumstances = _list_facts(trap)[1:]
    return any(fault in circumstances for other in others for fault in _list_facts(other)[:1])


def _list_facts(trap: Trap) -> list[tuple[str, Value | Absence]]:
    """Return the fault itself, and then its circumstances."""
    return list(trap.fault.as_values().items()) if trap.fault else []
