"""Compares the planner with exhaustive search: the cheapest change, the smallest blocking set, all alternatives, and MaxSAT."""

from functools import cached_property
from itertools import chain, combinations, product
from random import Random

import pytest

from small_plans import slots_of, space_of
from supportable.facts.fields import FIELDS, LISTINGS
from supportable.facts.truth import Truth
from supportable.plan.search import maxsat
from supportable.plan.search.alternatives import find_equally_cheap, signature_of
from supportable.plan.search.conflicts import find_conflict
from supportable.plan.search.lower_bounds import INFINITE_COST, PartialPlan
from supportable.plan.search.search import Planner
from supportable.plan.search.search_space import NO_POLICY_APPLIES
from supportable.policy.engine.evaluate import evaluate
from supportable.verdict.pack_runs import judge_by_reference
from supportable.verdict.undecided import merge_bounds

SEEDS = range(300)


def resetters(space, slot):
    """The slots whose change resets this one, according to the cost model."""
    field, owner = slot
    if field in LISTINGS or field in space.keep:
        return []
    found = []
    for move in space.model.moves.values():
        for source in space.fact_refs_of([move.field]) if field in move.resets and move.field in space.requirement_set.fields else ():
            together = FIELDS[move.field].listing == FIELDS[field].listing
            if (
                (source[1] == owner or not together)
                and (space.current_value(source) is not None or space.certain)
                and space.options(source)
            ):
                found.append(source)
    return found


class Everything:
    """All choices of values in a search space, each with its cost and unmet requirements."""

    def __init__(self, space):
        self.space, self.planner = space, Planner(space)
        slots = slots_of(space)
        self.resetters = {slot: resetters(space, slot) for slot in slots}
        ways = [[(slot, None), *((slot, option.value) for option in self.both(slot))] for slot in slots]
        self.choices = []
        for picked in product(*ways):
            choice = {slot: value for slot, value in picked if value is not None}
            cost = self.cost(choice)
            if cost is not None:
                self.choices.append((cost, choice, frozenset(self.planner.unmet_after(choice))))

    def both(self, slot):
        again = self.space.options(slot, True) if self.resetters[slot] else ()
        return {option.value: option for option in (*self.space.options(slot), *again)}.values()

    def own(self, choice, slot):
        """Return whether the slot is changed by its own work, not reset by other work."""
        return slot in choice and (self.space.current_value(slot) is not None or self.space.certain) and not self.anew(choice, slot)

    def anew(self, choice, slot):
        return any(self.own(choice, by) for by in self.resetters[slot])

    def cost(self, choice):
        """Return the cost of a choice, or `None` if a slot cannot take its value."""
        total = 0
        for slot, value in choice.items():
            options = {option.value: option.cost for option in self.space.options(slot, self.anew(choice, slot))}
            if value not in options:
                return None
            total += options[value]
        return total

    @cached_property
    def cheapest(self):
        return min((cost for cost, _, left in self.choices if not left), default=INFINITE_COST)

    @cached_property
    def cores(self):
        """The smallest sets of requirements that no cheaper choice meets together."""
        to_hit = {left for cost, _, left in self.choices if cost < self.cheapest and NO_POLICY_APPLIES not in left}
        numbers = sorted(set(chain.from_iterable(to_hit)))
        for size in range(len(numbers) + 1):
            found = [combination for combination in combinations(numbers, size) if all(not left.isdisjoint(combination) for left in to_hit)]
            if found:
                return found
        raise AssertionError("a cheaper choice has nothing in its way")


def at_the_level(space, deployment):
    """Whether the reference evaluator puts every relevant issuer at the level, and every required issuer applies."""
    requirement_set, ends = space.requirement_set, {}
    for issuer in requirement_set.issuers:
        judged = [pack.pack for pack in requirement_set.packs if pack.pack.issuer == issuer]
        ends[issuer] = merge_bounds([(pack, judge_by_reference(pack, deployment)[0]) for pack in judged])
    speaking = [issuer for issuer, end in ends.items() if end is not None and end[2]]
    enough = all(issuer in speaking for issuer in requirement_set.named_issuers) if requirement_set.named_issuers else bool(speaking)
    return enough and all(end is None or end[1].level >= requirement_set.level for end in ends.values())


def broken_rules(space, deployment):
    return {
        rule.id
        for rule in space.model.rules
        if [evaluate(condition, deployment, {}).truth for condition in rule[1:3]] == [Truth.TRUE, Truth.FALSE]
    }


@pytest.fixture(scope="module")
def everything(part):
    """Return the exhaustive enumeration of each test space."""
    return [Everything(space_of(seed)) for seed in part.of(SEEDS, one_in=5)]


def test_nothing_is_unmet_if_and_only_if_the_level_is_reached(everything):
    """After a choice, nothing is unmet exactly if the reference evaluator finds the level reached and no rule newly broken."""
    for seed, every in enumerate(everything):
        space, broken = every.space, broken_rules(every.space, every.space.deployment)
        for _, choice, left in Random(seed).sample(every.choices, min(10, len(every.choices))):
            after = space.deployment_with(choice, every.planner.reset_fact_refs(choice))
            assert (not left) == (at_the_level(space, after) and broken_rules(space, after) <= broken), seed


@pytest.mark.parametrize("way", [Planner.cheapest, maxsat.cheapest], ids=["search", "maxsat"])
def test_the_cheapest_choice_matches_exhaustive_search(everything, way):
    """Search and MaxSAT find a choice exactly when one exists, at the lowest cost, and the reference evaluator accepts it."""
    for seed, every in enumerate(everything):
        found = way(every.planner)
        assert found.proven, seed
        assert (found.choice is None) == (every.cheapest == INFINITE_COST), seed
        assert found.cost == every.cheapest, seed
        if found.choice is not None:
            assert every.cost(found.choice) == every.planner.cost(found.choice) == found.cost, seed
            after = every.space.deployment_with(found.choice, every.planner.reset_fact_refs(found.choice))
            assert at_the_level(every.space, after), seed
            assert broken_rules(every.space, after) <= broken_rules(every.space, every.space.deployment), seed


def bound_at_start(planner, numbers):
    """Return the search's lower bound on the cost of meeting some unmet requirements, before any choice."""
    state, total = PartialPlan({}, frozenset(), frozenset()), 0
    for number in numbers:
        bound = planner._bound_for(number, state)
        total = min(INFINITE_COST, total + bound.cost)
        planner._claim(bound, state.claimed_costs)
    return total


def test_a_bound_never_exceeds_what_a_choice_costs(everything):
    """The lower bound for the unmet requirements, singly and together, never exceeds the cost of a choice that meets them."""
    for seed, every in enumerate(everything):
        now = every.planner.unmet_after({})
        for number in now:
            alone = min((cost for cost, _, left in every.choices if number not in left), default=INFINITE_COST)
            assert bound_at_start(every.planner, [number]) <= alone, seed
        assert bound_at_start(every.planner, now) <= every.cheapest, seed


def test_the_core_is_a_smallest_set_that_cannot_be_met_for_less(everything):
    """The core of the least cost is one of the smallest sets of requirements that no cheaper choice meets."""
    for seed, every in enumerate(everything):
        core, smallest = find_conflict(every.planner, every.cheapest)
        assert smallest, seed
        assert core in every.cores, seed


@pytest.mark.parametrize("way", [find_equally_cheap, maxsat.others], ids=["search", "maxsat"])
def test_the_alternatives_are_all_plans_of_the_least_cost(everything, way):
    """The first plan and its alternatives are all the cheapest plans without unneeded work, each with distinct work."""
    for seed, every in enumerate(everything):
        if every.cheapest == INFINITE_COST:
            continue
        first = every.planner.cheapest()
        more, all_listed = way(every.planner, first, 100)
        work_sets = [signature_of(every.planner, choice) for choice in (first.choice, *more)]
        every_work = {signature_of(every.planner, choice) for cost, choice, left in every.choices if cost == every.cheapest and not left}
        needed = {tasks for tasks in every_work if not any(other < tasks for other in every_work)}
        assert all_listed, seed
        assert len(work_sets) == len(set(work_sets)), seed
        assert needed <= set(work_sets) <= every_work, seed
