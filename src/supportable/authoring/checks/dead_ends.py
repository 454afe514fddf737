"""Finds deployments that are supported today, and have no upgrade path when their support ends (`policy lint --dead-ends`).

For example, with only SUSE's life cycle: "a deployment with `nodes.os.release` sles-15 is supported from 2026-11-26 until 2031-07-31,
and no change in the cost model keeps it supported". The cost model lists the changes that a plan may make.

For each value of the main fields (a product with its release, a cluster service, an operating system), it builds a supported sample
deployment, finds the day on which that loses support, and asks the planner for a change that helps. The sample has only the facts that
it needs, and other facts count as unknown. So "no path" is certain, but a path may not exist for every real deployment.
"""

from collections.abc import Callable, Iterator, Sequence
from functools import cache, partial
from typing import NamedTuple

from supportable.authoring.checks.flaws import NOTE, Flaw
from supportable.authoring.checks.reachability import StartingFacts, describe_start, list_starts, query_for_best_tier, witness_of
from supportable.authoring.testing.witnesses import Witness, deployment_from
from supportable.facts.dates import NO_DATE, add_days
from supportable.facts.deployment import Deployment
from supportable.facts.truth import FALSE
from supportable.plan.model.cost_model import CostModel
from supportable.plan.search.conflicts import find_conflict
from supportable.plan.search.requirements import RequirementSet
from supportable.plan.search.search import Planner
from supportable.plan.search.search_space import NO_POLICY_APPLIES, SearchSpace
from supportable.policy.engine.clauses import Clause, Pack, calendar_of, list_clauses, select
from supportable.policy.engine.compile import compile_pack
from supportable.policy.engine.evaluate import evaluate
from supportable.verdict.pack_runs import evaluate_clause

YEARS_AHEAD = 5
"""How far ahead to look. Beyond that, every product ends without a published successor."""

TRIES_MAX = 4_000
"""The most partial combinations of facts tried when searching for one supported deployment."""


class DeadEnds(NamedTuple):
    """The result for one vendor: the flaws, the number of values whose support ends in time, and those whose search reached its limit."""

    issuer: str
    flaws: tuple[Flaw, ...]
    looked_at: int
    unfinished: tuple[str, ...]


class _Expiring(NamedTuple):
    """A deployment that is supported today and no longer on `end`, with the values of the main fields that it was built from."""

    start: StartingFacts
    witness: Witness
    deployment: Deployment
    end: str


class _DeadEnd(NamedTuple):
    """An expiring deployment, and the clauses that no change satisfies together."""

    expiring: _Expiring
    blocking: tuple[Clause, ...]


def dead_ends(packs: Sequence[Pack], day: str, model: CostModel, make_planner: Callable[[SearchSpace], Planner] = Planner) -> DeadEnds:
    """Return the values of the main fields whose supported deployments have no upgrade path.

    `make_planner` creates the planner; one with a solver proves more.
    """
    requirements_on = cache(partial(_compile_requirements, packs, model, known=day))
    all_expiring = list(_find_expiring_deployments(packs, day))
    proven_dead_ends, unfinished = [], []
    for expiring in all_expiring:
        planner = make_planner(SearchSpace(requirements_on(expiring.end), expiring.deployment, model))
        solution = planner.cheapest()
        if solution.choice is not None:
            continue
        if solution.proven:
            proven_dead_ends.append(_DeadEnd(expiring, _find_blocking_clauses(planner, solution.cost)))
        else:
            unfinished.append(describe_start(expiring.start))
    flaws = tuple(_dead_end_flaw(packs[0].issuer, same_cause, day) for same_cause in _group_by_cause(proven_dead_ends))
    return DeadEnds(packs[0].issuer, flaws, len(all_expiring), tuple(unfinished))


def _find_expiring_deployments(packs: Sequence[Pack], day: str) -> Iterator[_Expiring]:
    """Yield a supported deployment for each value of the main fields, if it loses support within `YEARS_AHEAD`."""
    todays_packs = [select(pack, as_of=day, known=day) for pack in packs]
    support_query = query_for_best_tier(todays_packs)
    last_day = f"{int(day[:4]) + YEARS_AHEAD}{day[4:]}"
    all_change_days = {change_day for pack in packs for change_day in calendar_of(pack).as_of} - {NO_DATE}
    change_days = sorted(change_day for change_day in all_change_days if day < change_day <= last_day)

    @cache
    def requirements_on(later_day: str) -> list[tuple[Clause, Pack]]:
        return list_clauses("requirement", [select(pack, as_of=later_day, known=day) for pack in packs])

    for start in list_starts(list_clauses("requirement", todays_packs)):
        witness = support_query.search(start, TRIES_MAX).witness
        if witness is None:
            continue
        deployment = deployment_from(witness)
        for end in change_days:
            if any(_fails(clause, pack, deployment) for clause, pack in requirements_on(end)):
                yield _Expiring(start, witness, deployment, end)
                break


def _compile_requirements(packs: Sequence[Pack], model: CostModel, day: str, *, known: str) -> RequirementSet:
    """Return the requirements for the issuer's best tier on a date."""
    compiled = [compile_pack(select(pack, as_of=day, known=known)) for pack in packs]
    best_level = max(tier.level for pack in packs for tier in pack.tiers)
    return RequirementSet(compiled, best_level, (packs[0].issuer,), model.rules)


def _find_blocking_clauses(planner: Planner, cost: int) -> tuple[Clause, ...]:
    """Return the clauses that together leave the planner no solution."""
    numbers, _ = find_conflict(planner, cost)
    requirements = planner.space.requirement_set.requirements
    return tuple(requirements[number].clause for number in numbers if number != NO_POLICY_APPLIES)


def _group_by_cause(proven_dead_ends: Sequence[_DeadEnd]) -> list[list[_DeadEnd]]:
    """Group the dead ends that have the same date and the same blocking clauses."""
    groups: dict[tuple[str, ...], list[_DeadEnd]] = {}
    for dead_end in proven_dead_ends:
        clause_ids = [clause.id for clause in dead_end.blocking]
        groups.setdefault((dead_end.expiring.end, *clause_ids), []).append(dead_end)
    return list(groups.values())


def _fails(clause: Clause, pack: Pack, deployment: Deployment) -> bool:
    matrices = {matrix.id: matrix for matrix in pack.matrices}
    if evaluate(clause.applies, deployment, matrices).truth is FALSE:
        return False
    requires = evaluate_clause(clause, deployment, matrices)[1]
    return requires.truth is FALSE


def _dead_end_flaw(issuer: str, same_cause: Sequence[_DeadEnd], day: str) -> Flaw:
    first, blocking = same_cause[0]
    values = "; ".join(describe_start(dead_end.expiring.start) for dead_end in same_cause)
    message = (
        f"{issuer}: a deployment with {values} is supported from {day} until {add_days(first.end, -1)}, and no change in the cost "
        "model keeps it supported"
    )
    return Flaw(
        severity=NOTE,
        kind="dead end",
        message=message,
        hint="expected if the issuer ends a product without a successor; otherwise check the listed clauses",
        place=blocking[0].place if blocking else None,
        clauses=tuple(clause.id for clause in blocking),
        facts=first.witness or witness_of(first.start),
    )
