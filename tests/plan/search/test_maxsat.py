"""Compares MaxSAT with the planner's search on the built-in policies: proven results have the same cost."""

from collections import Counter
from itertools import islice

import pytest

from plan_cases import deployment_for, faulty_copies
from shipped import shipped_packs
from supportable.plan.model.loading import load_model
from supportable.plan.search import maxsat
from supportable.plan.search.alternatives import find_equally_cheap
from supportable.plan.search.conflicts import find_conflict
from supportable.plan.search.requirements import RequirementSet
from supportable.plan.search.search import Planner
from supportable.plan.search.search_space import SearchSpace
from supportable.policy.engine.clauses import Level
from supportable.policy.load import prepare
from supportable.verdict.judge import judge
from supportable.verdict.undecided import with_placeholders

pytestmark = pytest.mark.system("a sweep")

DATES = {"as_of": "2026-11-25", "known": "2026-11-25"}
NODES_MAX = 25


@pytest.fixture(scope="module")
def model():
    """Return the built-in cost model."""
    return load_model(None)


@pytest.fixture(scope="module")
def full_support(model):
    """Return the requirements of the built-in policies for the level `full`."""
    return RequirementSet(prepare(shipped_packs(), **DATES), Level.FULL, (), model.rules)


def random_deployments(requirement_set, model, numbers, copies=4):
    """Yield deployments by seed: mostly several copies with a few faults, and sometimes one with unconstrained random facts."""
    for seed in numbers:
        found = list(islice(faulty_copies(seed, requirement_set, model), copies)) if seed % 4 else []
        yield from ((seed, deployment) for deployment in found or [with_placeholders(deployment_for(seed, requirement_set))])


def test_search_and_solver_find_the_same_cost_and_the_level_is_reached(full_support, model, sweep):
    """For 500 deployments, the search and RC2 find plans of equal cost or none, and every plan reaches the level."""
    compared = Counter()
    for seed, deployment in random_deployments(full_support, model, sweep.of(range(720), sample=50)):
        planner = Planner(SearchSpace(full_support, deployment, model, certain=seed % 5 == 0))
        search, solver = planner.cheapest(nodes_max=NODES_MAX, quickly=False), maxsat.cheapest(planner)
        assert solver.proven
        if search.proven:
            compared["a plan" if search.choice is not None else "none"] += 1
            assert (search.cost, search.choice is None) == (solver.cost, solver.choice is None), seed
        else:
            assert search.at_least <= solver.cost
        for found in (solver,) if search.choice == solver.choice else (search, solver):
            if found.choice is not None:
                after = judge(planner.space.deployment_with(found.choice, planner.reset_fact_refs(found.choice)), full_support.packs)
                assert planner.cost(found.choice) == found.cost, seed
                assert any(verdict.surely_applies for verdict in after), seed
                assert all(verdict.worst is Level.FULL for verdict in after if verdict.applies), seed
        if compared.total() >= 500 and min(compared["a plan"], compared["none"]) >= 20:
            return
    assert compared and not sweep.is_whole, f"too few were compared: {compared}"


def test_a_planner_that_can_fall_back_proves_every_answer(full_support, model):
    """With MaxSAT as a fallback, every cheapest plan is proven, and its core is minimal and cannot be met at a lower cost."""
    for seed, deployment in random_deployments(full_support, model, range(0, 40, 4)):
        space = SearchSpace(full_support, deployment, model)
        planner = Planner(space, maxsat)
        found = planner.cheapest()
        assert found.proven, seed
        assert found.cost == maxsat.cheapest(planner).cost, seed
        core, _ = find_conflict(planner, found.cost)
        assert maxsat.cheapest(planner, found.cost, core).choice is None, seed
        for number in core:
            assert maxsat.cheapest(planner, found.cost, set(core) - {number}).choice is not None, seed
        if found.choice is not None:
            more, _ = find_equally_cheap(planner, found, 3)
            assert all(planner.cost(choice) == found.cost and not planner.unmet_after(choice) for choice in more), seed
