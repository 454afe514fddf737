"""Explains why a requirement stands in the way of a plan: for each fact that it reads, what that could become, or why it cannot change.

With `--keep nodes.os.release`, for example, the operating system is "excluded by --keep".
"""

from typing import NamedTuple

from supportable.facts.fact import Absence, Fact, Value
from supportable.facts.fields import FIELDS, LISTINGS
from supportable.plan.model.chosen_values import FactValue
from supportable.plan.model.cost_model import CostModel, can_reach, release_family
from supportable.plan.search.options import CHECK_ONLY
from supportable.plan.search.requirements import Requirement
from supportable.plan.search.search_facts import owners_of
from supportable.plan.search.search_space import SearchSpace
from supportable.verdict.deciding import FactRef

KEPT, ALLOWED = "excluded by --keep", "restricted by --allow"
"""The reasons why a user's constraint prevents a change."""

FEATURE_STAYS = "the feature stays, because settings can meet its rules"
ONLY_ESCAPES = "changing it would only lead to where this rule does not apply"


class Obstacle(NamedTuple):
    """A fact that a clause reads, with why it cannot be changed or what it could become."""

    field: str
    items: tuple[str, ...]
    fact: Fact
    why: str
    could_be: tuple[Value | Absence, ...]
    later: tuple[tuple[Value, str], ...] = ()
    """The values that are not released yet, with their dates."""


class BlockedRequirement(NamedTuple):
    """A requirement from the smallest set that cannot all be met, and the facts that block it."""

    requirement: Requirement
    obstacles: tuple[Obstacle, ...]


def explain_blocked(space: SearchSpace, requirement: Requirement) -> BlockedRequirement:
    """Return a requirement with its obstacles. Items in the same situation share one."""
    fields = [field for field in requirement.fields if field not in LISTINGS]
    by_situation: dict[object, Obstacle] = {}
    for fact_ref in space.fact_refs_of(fields):
        field, current = fact_ref[0], space.current_value(fact_ref)
        why, could_be = _explain_unchangeable(space, fact_ref), tuple(option.value for option in space.options(fact_ref))
        situation = (field, why, could_be, current)
        if situation not in by_situation:
            unreleased = _list_unreleased(space.model, field, current)
            by_situation[situation] = Obstacle(field, (), space.fact(fact_ref), why, could_be, unreleased)
        obstacle = by_situation[situation]
        by_situation[situation] = obstacle._replace(items=obstacle.items + owners_of([fact_ref]))
    return BlockedRequirement(requirement, tuple(by_situation.values()))


def _list_unreleased(model: CostModel, field: str, current: FactValue) -> tuple[tuple[Value, str], ...]:
    """Return the values of the same family that are released after the date of the plan, with their dates, earliest first."""
    if current is None:
        return ()
    values = [value for value in model.unreleased_values.get(field, ()) if release_family(field, value) == release_family(field, current)]
    values.sort(key=lambda value: (model.release_dates[field][value], str(value)))
    return tuple((value, model.release_dates[field][value]) for value in values)


def _explain_unchangeable(space: SearchSpace, fact_ref: FactRef) -> str:
    """Return why a fact cannot be changed; empty where it can."""
    field, _ = fact_ref
    if field in space.keep:
        return KEPT
    if CHECK_ONLY in space.excluded.get(fact_ref, ()):
        return FEATURE_STAYS if FIELDS[field].feature else ONLY_ESCAPES
    if space.options(fact_ref):
        return ""
    move = space.move(field)
    if move is None:
        return space.model.unchangeable.get(field, "no way to change it is known; a file for `--cost` can add one")
    current = space.current_value(fact_ref)
    if any(can_reach(move, current, value) for value in space.unreleased_values(field)):
        return "no suitable value has been released yet"
    if field in space.allow:
        return ALLOWED
    if move.later and not any(can_reach(move, current, value) for value in space.requirement_set.values(field)):
        return "it can only be upgraded, and no document names a later value"
    return "the documents treat all its other possible values the same"
