"""Simplifies a choice, the new value of each fact, without changing its cost.

The search stops at the first cheapest choice. That may set values that nothing needs, or give two nodes different values where one would
do for both. A fact that other work resets gets its new value for free, so it keeps its current one where possible.
"""

from collections.abc import Iterable, Sequence

from supportable.facts.fact import Absence, Value
from supportable.facts.fields import FIELDS
from supportable.plan.search.options import version_order
from supportable.plan.search.search import Choice, Planner
from supportable.plan.search.search_facts import group_by_field
from supportable.plan.search.search_space import SearchSpace
from supportable.upgrades.releases import RELEASE_SPECIFIC
from supportable.verdict.deciding import FactRef


def simplify_choice(planner: Planner, choice: Choice) -> Choice:
    """Return a choice with the same cost, without unneeded values, and with one value for all items where possible."""
    direct_changes = planner.direct_changes(choice)
    assumed_fact_refs = [fact_ref for fact_ref in choice if fact_ref in planner.space.exceptions.usual]
    reset_fact_refs = [fact_ref for fact_ref in choice if planner.is_reset(fact_ref, direct_changes)]
    choice = _drop_unneeded(planner, choice, [*assumed_fact_refs, *reset_fact_refs])
    choice = _unify_reset_facts(planner, choice, reset_fact_refs)
    return _unify_changes(planner, choice)


def complete_choice(planner: Planner, choice: Choice) -> Choice | None:
    """Return the choice if it meets all requirements, adding one usual value if that suffices; otherwise `None`."""
    unmet = planner.unmet_after(choice)
    if not unmet:
        return choice
    fields_read = {field for requirement in planner.space.requirements(unmet) for field in requirement.fields}
    for fact_ref, usual_values in planner.space.exceptions.usual.items():
        field, _ = fact_ref
        if field not in fields_read:
            continue
        for value in usual_values:
            extended = {**choice, fact_ref: value}
            if not planner.unmet_after(extended):
                return extended
    return None


def _drop_unneeded(planner: Planner, choice: Choice, fact_refs: Iterable[FactRef]) -> Choice:
    for fact_ref in fact_refs:
        shorter = {other: value for other, value in choice.items() if other != fact_ref}
        if not planner.unmet_after(shorter):
            choice = shorter
    return choice


def _unify_reset_facts(planner: Planner, choice: Choice, reset_fact_refs: Iterable[FactRef]) -> Choice:
    """Give the reset facts of each field the first value that works for all of them."""
    for field, field_fact_refs in group_by_field(reset_fact_refs).items():
        fact_refs = [fact_ref for fact_ref in field_fact_refs if fact_ref in choice]
        if not fact_refs:
            continue
        for value in _list_values_after_reset(planner.space, field, fact_refs):
            uniform = complete_choice(planner, {**choice, **dict.fromkeys(fact_refs, value)})
            if uniform is not None:
                choice = uniform
                break
    return choice


def _list_values_after_reset(space: SearchSpace, field: str, fact_refs: Sequence[FactRef]) -> Iterable[Value | Absence]:
    """Return the values that all these facts could take: their current ones first, then those that documents name."""
    is_version = FIELDS[field].kind == "version"
    current_values = []
    # The number of an update, or a version, does not carry over to another release.
    if field not in RELEASE_SPECIFIC and not is_version:
        current_values = [value for value in map(space.current_value, fact_refs) if value is not None]
    common = [option.value for option in space.options(fact_refs[0], reset=True)]
    for fact_ref in fact_refs[1:]:
        possible = {option.value for option in space.options(fact_ref, reset=True)}
        common = [value for value in common if value in possible]
    open_rules = space.requirements(space.exceptions.may_stay_unknown) if is_version else []
    if any(field in rule.fields and not rule.is_for_some_versions for rule in open_rules):
        # A requirement that stays unknown for lack of another fact cannot reject an old version, so the newest is the safest.
        common.sort(key=lambda value: version_order(FIELDS[field], value), reverse=True)
    return dict.fromkeys([*current_values, *common])


def _unify_changes(planner: Planner, choice: Choice) -> Choice:
    """Give all changed items the same value, and numbers the nearest one, if that costs the same."""
    for field, fact_refs in group_by_field(planner.direct_changes(choice)).items():
        values = _list_values_for_change(planner.space, choice, field, fact_refs)
        if len(values) < 2:
            continue
        possible = [[option.value for option in planner.space.options(fact_ref)] for fact_ref in fact_refs]
        for value in values:
            if not all(value in of_fact for of_fact in possible):
                continue
            uniform = complete_choice(planner, {**choice, **dict.fromkeys(fact_refs, value)})
            if uniform is not None and planner.cost(uniform) == planner.cost(choice):
                choice = uniform
                break
    return choice


def _list_values_for_change(space: SearchSpace, choice: Choice, field: str, fact_refs: Sequence[FactRef]) -> Sequence[Value | Absence]:
    """Return the values that are chosen for these facts or, for a number, all options with the nearest first."""
    current = space.current_value(fact_refs[0])
    if type(current) is int and field not in RELEASE_SPECIFIC:  # Not `isinstance`, which would accept a boolean.
        distances = {option.value: abs(option.value - current) for option in space.options(fact_refs[0]) if isinstance(option.value, int)}
        return [*sorted(distances, key=distances.__getitem__)]
    return sorted({choice[fact_ref] for fact_ref in fact_refs}, key=str, reverse=True)
