"""Finds what most often ends support for a design, and is not settled by the input."""

from collections.abc import Sequence

from supportable.answer.parts import Assumption
from supportable.facts.deployment import Deployment
from supportable.facts.fact import Absence, Value
from supportable.facts.scopes import fits
from supportable.policy.tables.choices import Choice
from supportable.policy.tables.defaults import TRAPS_MAX, Trap, traps


def find_traps(
    known: Deployment, with_defaults: Deployment, assumed: Sequence[Assumption], in_doubt: Sequence[str] = ()
) -> dict[str, Choice | None]:
    """Return the good case of each trap with its fault, the likeliest first, except those that the answer asks to confirm."""
    stated = known.node_views()
    settled = set.intersection(*map(set, stated)).union(in_doubt)
    settled.update(field for assumption in assumed if assumption.ask for field in assumption.fields)
    nodes = with_defaults.node_views()
    of_design: dict[str, Trap] = {}
    for trap in traps():
        if _may_have_size(known, trap.nodes) and any(fits(trap.when, node) for node in nodes):
            of_design.setdefault(trap.says, trap)
    unsettled = []
    # Settled traps count towards the limit, or each reply would bring up new ones.
    for trap in list(of_design.values())[:TRAPS_MAX]:
        is_settled = bool(trap.settled_by) and settled.issuperset(trap.settled_by)
        # Every node may have another value for one of the fault's facts.
        is_ruled_out = any(all(node.get(field, value) != value for node in stated) for field, value in _list_facts(trap))
        if not is_settled and not is_ruled_out:
            unsettled.append(trap)
    return {trap.says: trap.fault for trap in unsettled if not _is_case_of_another(trap, unsettled)}


def _may_have_size(known: Deployment, size: int) -> bool:
    """Return whether the cluster may have this number of nodes; 0 is any. A partial list can only grow."""
    if not size:
        return True
    listed = len(known.nodes)
    return listed == size if known.node_list.complete else listed <= size


def _is_case_of_another(trap: Trap, others: Sequence[Trap]) -> bool:
    """Return whether a circumstance of the fault is another trap's fault. Whoever has none of a thing needs no word on one kind of it."""
    circumstances = _list_facts(trap)[1:]
    return any(fault in circumstances for other in others for fault in _list_facts(other)[:1])


def _list_facts(trap: Trap) -> list[tuple[str, Value | Absence]]:
    """Return the fault itself, and then its circumstances."""
    return list(trap.fault.as_values().items()) if trap.fault else []
