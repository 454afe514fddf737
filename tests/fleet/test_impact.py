"""The ranking of changes counts the deployments that they fix, and the best sets match exhaustive search."""

from itertools import combinations

from hypothesis import given, settings
from hypothesis import strategies as st

from supportable.fleet.planning import impact
from supportable.fleet.planning.impact import Change, ChangeRanker, LiftableGroup

CHANGES = [Change("look", "cluster.service"), *(Change("change", "workload.service_pack", number) for number in range(5))]
WAYS = st.lists(st.frozensets(st.sampled_from(CHANGES), min_size=1, max_size=4), max_size=3).map(tuple)
FOUND = st.lists(st.builds(LiftableGroup, st.integers(1, 9), st.integers(1, 30), WAYS), max_size=8)


def lifted(found: list[LiftableGroup], done: set[Change]) -> int:
    """Return the number of deployments that have a plan whose changes are all in `done`."""
    return sum(liftable.deployments for liftable in found if any(done.issuperset(way) for way in liftable.solutions))


@settings(max_examples=60)
@given(FOUND)
def test_the_ranking_counts_the_deployments_it_fixes(found):
    """Each round counts the deployments fixed by the changes so far; the last includes all that have a plan, at their own cost."""
    done, points = set[Change](), 0
    for step in ChangeRanker(found).rounds():
        done.update(step.changes)
        points += step.points
        assert (step.lifted_so_far, step.steps) == (lifted(found, done), len(done))
        assert step.lifts > 0

    ways = [liftable for liftable in found if liftable.solutions]
    assert lifted(found, done) == sum(way.deployments for way in ways)
    assert points == sum(way.deployments * way.cost for way in ways)


@settings(max_examples=40)
@given(FOUND)
def test_the_best_sets_match_exhaustive_search(found):
    """No set of the same size fixes more deployments, and the reported set fixes the reported number."""
    for step in ChangeRanker(found).rounds():
        tried = [lifted(found, set(some)) for size in range(step.steps + 1) for some in combinations(CHANGES, size)]

        assert step.best_lifted == max(tried) == lifted(found, set(step.best_changes))
        assert len(step.best_changes) <= step.steps


@settings(max_examples=30)
@given(FOUND)
def test_each_plan_is_listed_with_the_number_of_deployments_it_fixes(found):
    """Each complete set of changes appears once, largest number first."""
    ranked_plans = ChangeRanker(found).alone()

    assert {frozenset(changes) for changes, _ in ranked_plans} == {way for liftable in found for way in liftable.solutions}
    assert all(count == lifted(found, set(changes)) for changes, count in ranked_plans)
    assert [count for _, count in ranked_plans] == sorted((count for _, count in ranked_plans), reverse=True)


def test_no_best_set_is_claimed_for_too_many_changes(monkeypatch):
    """With too many sets to try, no best set is reported, and the order is unchanged."""
    found = [LiftableGroup(at + 1, 1, (frozenset([change]),)) for at, change in enumerate(CHANGES)]
    whole = ChangeRanker(found).rounds()
    monkeypatch.setattr(impact, "TRIES_MAX", 10)

    assert ChangeRanker(found).rounds() == tuple(step._replace(best_lifted=None, best_changes=()) for step in whole)
