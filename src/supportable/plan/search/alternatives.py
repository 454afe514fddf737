"""Finds the other plans that cost the same as the cheapest."""

from supportable.facts.fact import Absence, Value
from supportable.plan.search.options import CHECK_ONLY
from supportable.plan.search.search import NODES_MAX, Choice, Planner, SearchResult
from supportable.verdict.deciding import FactRef

WorkSignature = frozenset[tuple[FactRef, Value | Absence]]
"""The signature of a plan: each fact that it pays for, with the new value, or with `CHECK_ONLY` if it only looks the fact up."""


def signature_of(planner: Planner, choice: Choice) -> WorkSignature:
    """Return a plan's signature: the facts that have a cost, with the new values of those that change."""
    direct_changes = planner.direct_changes(choice)
    work: list[tuple[FactRef, Value | Absence]] = []
    for fact_ref, value in choice.items():
        is_free = fact_ref in planner.space.exceptions.usual or planner.is_reset(fact_ref, direct_changes)
        if not is_free:
            is_check = planner.space.current_value(fact_ref) is None
            work.append((fact_ref, CHECK_ONLY if is_check else value))
    return frozenset(work)


def find_equally_cheap(planner: Planner, first: SearchResult, limit: int, nodes_max: int = NODES_MAX) -> tuple[tuple[Choice, ...], bool]:
    """Return up to `limit` other choices with the same cost as the first, and whether that is all of them.

    Each further plan omits some of the work of every earlier one (Reiter 1987, the hitting set tree).
    """
    assert first.choice is not None
    if planner.solver is not None:
        return planner.solver.others(planner, first, limit)
    first_work = signature_of(planner, first.choice)
    choice_by_work = {first_work: first.choice}
    # Each entry is a set of tasks that one more search must do without.
    pending_exclusions: list[WorkSignature] = [frozenset((task,)) for task in sorted(first_work, key=str)]
    tried = set(pending_exclusions)
    budget = nodes_max
    while pending_exclusions:
        omitted = pending_exclusions.pop(0)
        restricted = Planner(planner.space.without(omitted))
        result = restricted.cheapest(below=first.cost + 1, nodes_max=budget)
        budget -= result.states_visited
        gave_up = result.choice is None and not result.proven
        if budget <= 0 or len(choice_by_work) > limit or gave_up:
            return tuple(choice_by_work.values())[1:], False
        if result.choice is None:
            continue
        work = signature_of(planner, result.choice)
        choice_by_work.setdefault(work, result.choice)
        wider_exclusions = [omitted | {task} for task in sorted(work, key=str)]
        pending_exclusions += [exclusion for exclusion in wider_exclusions if exclusion not in tried]
        tried.update(wider_exclusions)
    return tuple(choice_by_work.values())[1:], True
