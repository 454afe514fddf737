"""The ranking of changes counts the deployments that they fix, and the best sets match exhaustive search."""

from itertools import combinations

from hypothesis import given, settings
from hypothesis import strategies as st

from supportable.fleet.planning import impact
from supportable.fleet.planning.impact import Change, ChangeRanker, LiftableGroup
from supportable.plan.search.steps import StepKind

CHANGES = [Change(StepKind.CHECK, "cluster.service"), *(Change(StepKind.CHANGE, "workload.service_pack", number) for number in range(5))]
PLANS = st.frozensets(st.sampled_from(CHANGES), max_size=4)
FOUND = st.lists(st.builds(LiftableGroup, st.integers(1, 9), st.integers(1, 30), PLANS), max_size=8)


def lifted(found: list[LiftableGroup], done: set[Change]) -> int:
    """Return the number of deployments that have a plan whose changes are all in `done`."""
    return sum(liftable.deployments for liftable in found if done.issuperset(liftable.plan))


@settings(max_examples=60)
@given(FOUND)
def test_the_ranking_counts_the_deployments_it_fixes(found):
    """Each round counts the deployments fixed by the changes so far; the last includes all, at their own cost."""
    done, points = set[Change](), 0
    for step in ChangeRanker(found).list_rounds():
        done.update(step.changes)
        points += step.cost
        assert (step.lifted_so_far, step.changes_so_far) == (lifted(found, done), len(done))
        assert step.lifts > 0

    assert lifted(found, done) == sum(way.deployments for way in found)
    assert points == sum(way.deployments * way.cost for way in found)


@settings(max_examples=40)
@given(FOUND)
def test_the_best_sets_match_exhaustive_search(found):
    """No set of the same size fixes more deployments, and the reported set fixes the reported number."""
    for step in ChangeRanker(found).list_rounds():
        tried = [lifted(found, set(some)) for size in range(step.changes_so_far + 1) for some in combinations(CHANGES, size)]

        assert step.best.deployments == max(tried) == lifted(found, set(step.best.changes))
        assert len(step.best.changes) <= step.changes_so_far


@settings(max_examples=30)
@given(FOUND)
def test_each_plan_is_listed_with_the_number_of_deployments_it_fixes(found):
    """Each complete set of changes appears once, largest number first."""
    ranked_plans = ChangeRanker(found).list_complete_sets()

    assert {frozenset(changes) for changes, _ in ranked_plans} == {liftable.plan for liftable in found}
    assert all(count == lifted(found, set(changes)) for changes, count in ranked_plans)
    assert [count for _, count in ranked_plans] == sorted((count for _, count in ranked_plans), reverse=True)


def test_no_best_set_is_claimed_for_too_many_changes(monkeypatch):
    """With too many sets to try, no best set is reported, and the order is unchanged."""
    found = [LiftableGroup(at + 1, 1, frozenset([change])) for at, change in enumerate(CHANGES)]
    whole = ChangeRanker(found).list_rounds()
    monkeypatch.setattr(impact, "TRIES_MAX", 10)

    assert ChangeRanker(found).list_rounds() == tuple(step._replace(best=None) for step in whole)


@given(FOUND, st.integers(1, 9))
def test_plans_that_only_upgrade_programs_come_first_and_leave_the_order_alone(found, deployments):
    """Such a plan has no changes, so no change gets the credit for it."""
    others = [group for group in found if group.plan]

    rounds = ChangeRanker([*others, LiftableGroup(deployments, 0, frozenset())]).list_rounds()

    expected = [((), deployments), *((step.changes, step.lifts) for step in ChangeRanker(others).list_rounds())]
    assert [(step.changes, step.lifts) for step in rounds] == expected
