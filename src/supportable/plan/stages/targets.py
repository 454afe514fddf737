"""Chooses the releases and settings on which a plan ends, without their order.

The search runs twice: for the cheapest fix of today's problems, and then for a result that lasts. Nothing fails on Windows Server 2019
in January 2027, but it ends in January 2029, so the second search chooses a later release. It follows the *route* where it can: the
releases that `check` advises for the same system.
"""

from collections.abc import Sequence
from functools import partial
from typing import NamedTuple

from supportable.answer.due_releases import find_next_steps
from supportable.answer.evaluation.context import context_for_packs
from supportable.answer.steps.decide import decide
from supportable.facts.dates import years_after
from supportable.facts.field_names import OS_RELEASE, OS_SERVICE_PACK
from supportable.plan.schedule.ended_targets import EndedTarget, find_ended_targets
from supportable.plan.schedule.lasting import find_lasting_plan
from supportable.plan.schedule.minor_updates import with_due_update
from supportable.plan.schedule.result import deployment_after
from supportable.plan.schedule.route import NewCluster, Route, choose_route
from supportable.plan.schedule.target_result import TargetResult
from supportable.plan.schedule.target_search import PLATFORMS
from supportable.plan.schedule.today import plan_despite_blockers, plan_for_today
from supportable.plan.search.search import Planner
from supportable.plan.search.steps import Plan, Solution, build_plan, build_solution
from supportable.plan.stages.request import Request
from supportable.plan.stages.scope import Scope, apply_limits
from supportable.plan.stages.shared_work import SharedWork
from supportable.upgrades.releases import RELEASE_FIELD_OF

PREFERRED_YEARS = (6, 4)
"""The lifetimes of a plan, in years, that are preferred to the default one if they cost little more."""


class Targets(NamedTuple):
    """The cheapest fix for `today`, the `lasting` changes, and the latter as a `plan` with prices and reasons."""

    scope: Scope
    route: Route
    today: TargetResult
    lasting: TargetResult
    plan: Plan
    ended: tuple[EndedTarget, ...] = ()
    """If there is no plan: the wanted releases whose own support has ended."""
    partly: TargetResult | None = None
    """If there is no plan for another reason: the changes that resolve the other problems."""

    @property
    def solution(self) -> Solution | None:
        """The solution to advise, of those that are equally cheap."""
        return self.plan.solutions[0] if self.plan.solutions else None


def choose_targets(shared: SharedWork, scope: Scope) -> Targets:
    """Fix today's problems, and then make the result last, on the releases that `check` names."""
    request, start = shared.request, scope.start
    shared.on_progress(f"searching for changes that stay supported until {scope.until}")
    scope, today = _find_fix_for_today(shared, scope)
    search, evaluator = scope.search, scope.evaluator

    route = _choose_route(request, scope)
    later_horizons = () if request.until else tuple(years_after(evaluator.as_of, years) for years in PREFERRED_YEARS)
    make_last = partial(find_lasting_plan, search, until=scope.until, later_horizons=later_horizons, evaluator=evaluator, route=route)
    lasting = make_last(today)

    if request.reasons:
        shared.on_progress("searching for alternatives and ruling out cheaper plans")
    planner, must_ask = lasting.planner, start.baseline.waits_for_system
    plan = build_plan(planner, evaluator.packs, lasting.found, first=start.missing, must_ask=must_ask, reasons=request.reasons)
    plan = with_due_update(plan, planner, evaluator, scope.until)
    plan = plan._replace(solutions=tuple(_name_allowed_updates(solution, request, planner, scope) for solution in plan.solutions))
    if request.rebuilds:
        route = Route(NewCluster.ALWAYS)
    targets = Targets(scope, route, today, lasting, plan)

    # If there is no plan, say why or what can be done anyway. A fleet's report has no room for that.
    is_blocked = bool(plan.conflict) and not plan.solutions
    if not is_blocked or start.among_many:
        return targets
    if ended := find_ended_targets(request.want, evaluator):
        return targets._replace(ended=ended)
    return targets._replace(partly=make_last(plan_despite_blockers(search, today, evaluator, scope.before)))


def _find_fix_for_today(shared: SharedWork, scope: Scope) -> tuple[Scope, TargetResult]:
    """Return the scope and the cheapest fix. If that brings in a vendor, as a move from KVM to vSphere does, its rules count too."""
    joining: tuple[str, ...] = ()
    while True:
        fix = plan_for_today(scope.search, scope.evaluator, scope.before)
        new_issuers = [issuer for issuer in _list_vendors_after(fix, shared, scope) if issuer not in (*scope.involved, *joining)]
        if not new_issuers:
            return scope, fix
        joining = (*joining, *new_issuers)
        scope = apply_limits(shared, scope.start._replace(answer=scope.before), in_place=scope.search.constraints.in_place, joining=joining)


def _list_vendors_after(fix: TargetResult, shared: SharedWork, scope: Scope) -> Sequence[str]:
    """Return the vendors after a move to another platform, operating system or service pack, unless the user named the vendors."""
    if scope.search.constraints.issuers or not fix.exists or fix.changed_fields.isdisjoint((*PLATFORMS, OS_RELEASE, OS_SERVICE_PACK)):
        return ()
    result = deployment_after(scope.evaluator.deployment, fix.planner, fix.choice)
    return context_for_packs(result, shared.selected_packs, applying=()).involved


def _name_allowed_updates(solution: Solution, request: Request, planner: Planner, scope: Scope) -> Solution:
    """Give a new release the update that the user allows. The search chooses one only where a rule asks for it."""
    choice = dict(solution.choice)
    for update, release in RELEASE_FIELD_OF.items():
        if update not in request.allow:
            continue
        for field, node in planner.direct_changes(solution.choice):
            if field == release:
                choice.setdefault((update, node), request.allow[update][-1])
    if choice == solution.choice:
        return solution
    return build_solution(planner, choice, scope.evaluator.packs, scope.search.constraints.issuers)


def _choose_route(request: Request, scope: Scope) -> Route:
    """Return the route that `check` names, within the user's limits. If one of three rules fits, the search chooses instead."""
    start, new_cluster = scope.start, _choose_new_cluster(request, scope)
    decision = decide(start.baseline.assessment, as_of=start.judgement.as_of)
    steps = find_next_steps(decision, start.baseline.assessment, start.judgement.waivers)
    route = choose_route(steps, scope.until, request.limits, new_cluster)
    if any(value in start.model.unreleased_values.get(field, ()) for field, value in route.destinations.items()):
        return Route(new_cluster)  # The route leads to a release that was not out on the day of `--known`.
    if request.cost:
        return Route(new_cluster, easiest=route.easiest)  # `check` does not know the prices of `--cost`.
    if request.until:
        return route.without_targets()  # Nor does it know the day of `--until`.
    return route


def _choose_new_cluster(request: Request, scope: Scope) -> NewCluster:
    if scope.search.constraints.in_place:
        return NewCluster.NEVER
    # With `--in-place`, the first attempt has no such constraint. Neither it nor a fleet shows a new cluster as an alternative.
    return NewCluster.IF_NEEDED if request.in_place or scope.start.among_many else NewCluster.OFFERED
