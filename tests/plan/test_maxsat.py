"""MaxSAT against the search over the built-in policies: what both prove costs the same."""

from __future__ import annotations

from collections import Counter
from itertools import islice

import pytest

from plan_cases import deployment_for, spoilt_copies
from shipped import shipped_packs
from supportable.plan import maxsat
from supportable.plan.make import load_model
from supportable.plan.search import Planner, core_of, others
from supportable.plan.search_space import Requirements, SearchSpace
from supportable.policy.clauses import Level
from supportable.policy.load import prepare
from supportable.verdict.judge import judge
from supportable.verdict.undecided import with_placeholders

DATES = {"as_of": "2026-11-25", "known": "2026-11-25"}
NODES_MAX = 25


@pytest.fixture(scope="module")
def model():
    """The model of changes that ships."""
    return load_model(None)


@pytest.fixture(scope="module")
def ground(model):
    """The policies that ship, and the level `full`."""
    return Requirements(prepare(shipped_packs(), **DATES), Level.FULL, (), model.rules)


def drawn(requirement_set, model, numbers, copies=4):
    """Deployments of every kind: most with a few faults, several for each seed; some with facts drawn without regard to any policy."""
    for seed in numbers:
        found = list(islice(spoilt_copies(seed, requirement_set, model), copies)) if seed % 4 else []
        yield from ((seed, deployment) for deployment in found or [with_placeholders(deployment_for(seed, requirement_set))])


def test_search_and_solver_find_the_same_cost_and_the_level_is_reached(ground, model):
    """Over 500 deployments the search and RC2 find plans of the same cost, or none; every plan is at the level when it is judged."""
    compared = Counter()
    for seed, deployment in drawn(ground, model, range(720)):
        planner = Planner(SearchSpace(ground, deployment, model, certain=seed % 5 == 0))
        search, solver = planner.cheapest(nodes_max=NODES_MAX, quickly=False), maxsat.cheapest(planner)
        assert solver.proven
        if search.proven:
            compared["a plan" if search.choice is not None else "none"] += 1
            assert (search.cost, search.choice is None) == (solver.cost, solver.choice is None), seed
        else:
            assert search.at_least <= solver.cost
        for found in (solver,) if search.choice == solver.choice else (search, solver):
            if found.choice is not None:
                after = judge(planner.space.deployment_with(found.choice, planner.reset_slots(found.choice)), ground.packs)
                assert planner.cost(found.choice) == found.cost, seed
                assert any(verdict.surely_applies for verdict in after), seed
                assert all(verdict.worst is Level.FULL for verdict in after if verdict.applies), seed
        if compared.total() >= 500 and min(compared["a plan"], compared["none"]) >= 20:
            return
    pytest.fail(f"too few were compared: {compared}")


def test_a_planner_that_can_fall_back_proves_every_answer(ground, model):
    """With a solver to fall back on, every cheapest plan is proven, and no core can be met for less or made smaller by one."""
    for seed, deployment in drawn(ground, model, range(0, 40, 4)):
        space = SearchSpace(ground, deployment, model)
        planner = Planner(space, maxsat)
        found = planner.cheapest()
        assert found.proven, seed
        assert found.cost == maxsat.cheapest(planner).cost, seed
        core, _ = core_of(planner, found.cost)
        assert maxsat.cheapest(planner, found.cost, core).choice is None, seed
        for number in core:
            assert maxsat.cheapest(planner, found.cost, set(core) - {number}).choice is not None, seed
        if found.choice is not None:
            more, _ = others(planner, found, 3)
            assert all(planner.cost(choice) == found.cost and not planner.unmet_after(choice) for choice in more), seed
