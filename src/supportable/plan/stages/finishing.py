"""Finishes an upgrade that has reached only some nodes, before anything else is planned.

If three Hyper-V nodes have Windows Server 2016, 2016 and 2019, the first two *catch up*: they go to 2019. These steps need no search,
because the newest node shows the target and the vendor's procedure says how to get there.
"""

from collections.abc import Mapping

from supportable.answer.assuming.defaults import is_assumed
from supportable.answer.assuming.oldest_node import only_nodes, with_oldest_version
from supportable.facts.builds import CUMULATIVE_UPDATE
from supportable.facts.field_names import OS_MINOR_RELEASE, OS_RELEASE, VIRTUAL, WORKLOAD_RELEASE
from supportable.facts.scopes import KnownValues
from supportable.plan.schedule.hazards import is_new_failure
from supportable.plan.schedule.limits import admits
from supportable.plan.schedule.scheduled_step import Site
from supportable.plan.schedule.target_search import make_planner
from supportable.plan.schedule.timetable import Phase, schedule_at_once
from supportable.plan.search.steps import build_solution
from supportable.plan.stages.preliminary import PreliminaryWork
from supportable.plan.stages.request import Request
from supportable.plan.stages.scope import Scope
from supportable.policy.tables.procedures import host_fields
from supportable.upgrades.catching_up import CatchUp, find_catch_up, find_catch_up_among, list_members
from supportable.upgrades.pairs import PairStatus
from supportable.upgrades.releases import RELEASE_FIELD_OF, is_later
from supportable.upgrades.routes import changed_field
from supportable.upgrades.successors import longest_lasting
from supportable.upgrades.upgrade_paths import can_skip_short_term


def finish_upgrade(request: Request, scope: Scope) -> PreliminaryWork | None:
    """Return the steps for the first product whose nodes can catch up in place, safely and within the limits."""
    members = list_members(scope.start.baseline.deployment.filter_facts(lambda _, fact: not is_assumed(fact)))
    for field in (WORKLOAD_RELEASE, OS_RELEASE, *sorted(host_fields())):
        catch_up = find_catch_up_among(field, members, in_place=scope.search.constraints.in_place)
        if catch_up is None or not catch_up.is_in_place:
            continue
        newest_node = members[catch_up.done[0]]
        if not _is_within_limits(catch_up.change, newest_node, request):
            continue
        preliminary = _schedule_catch_up(catch_up, scope)
        if preliminary is None:
            continue
        if find_catch_up(field, with_oldest_version(preliminary.phase.result)):
            continue  # The nodes would still differ, and the rest of the plan must start from nodes that are alike.
        if _is_safe(preliminary.phase, catch_up, scope) and not _is_detour(preliminary.phase, catch_up, members, scope.evaluator.as_of):
            return preliminary
    return None


def _is_within_limits(change: KnownValues, newest: KnownValues, request: Request) -> bool:
    """Return whether the user's limits let the other nodes follow the `newest`. In the examples, they go from SQL Server 2017 to 2022."""
    for field, value in change.items():
        # Not with `--keep workload.release`, nor with `--allow workload.release=2025`.
        if field in (*request.keep, *request.limits.kept_updates) or not admits(request.allow, field, value):
            return False
        # If the user wants a later release, an update that they want is one of that release, and no limit here.
        release = RELEASE_FIELD_OF.get(field)
        if release and release in request.want and all(is_later(release, newest.get(release), wanted) for wanted in request.want[release]):
            continue
        # They follow on the way to `--want workload.release=2025`, but not if 2019 is wanted.
        if not admits(request.want, field, value):
            return any(is_later(field, value, wanted) for wanted in request.want[field])
    return True


def _schedule_catch_up(catch_up: CatchUp, scope: Scope) -> PreliminaryWork | None:
    """Return the steps with which the nodes catch up; `None` if a plan cannot make this change."""
    space, evaluator = scope.search.space(), scope.evaluator
    main_field = changed_field(catch_up.change)
    if space.move(main_field) is None:
        return None
    choice = {}
    for field, node in space.fact_refs_of(catch_up.change):
        is_done = field == main_field and space.current_value((field, node)) == catch_up.change[field]
        if node in (None, *catch_up.behind) and not is_done:  # `None` is the system as a whole.
            choice[field, node] = catch_up.change[field]
    planner = make_planner(space.changing(choice))
    solution = build_solution(planner, choice, evaluator.packs, scope.search.constraints.issuers)
    # No step gives a rule as its reason that still fails afterwards.
    unmet = planner.unmet_after(choice)
    steps = [step._replace(unmet_without=tuple(rule for rule in step.unmet_without if rule.number not in unmet)) for step in solution.steps]
    solution = solution._replace(steps=tuple(steps))
    phase = schedule_at_once(solution, planner, evaluator)
    if phase is None:
        return None
    first, *others = phase.steps
    # The first step says that the nodes may be replaced instead. But replacing a virtual node does not upgrade its host.
    upgrades_hosts_of_guests = first.site is Site.HOSTS and any(node.values.get(VIRTUAL) for node in space.deployment.nodes)
    if not upgrades_hosts_of_guests:
        first = first._replace(replaceable_nodes=catch_up.behind)
    return PreliminaryWork(scope, planner, solution, phase._replace(steps=(first, *others), finishes=catch_up))


def _is_safe(phase: Phase, catch_up: CatchUp, scope: Scope) -> bool:
    """Return whether the nodes that catch up get no new problem. On Windows Server 2016, none follows to SQL Server 2025."""
    evaluator = scope.evaluator
    on_nodes_behind = evaluator.failures(only_nodes(scope.start.baseline.assessment.stated, catch_up.behind))
    failures = evaluator.failures(evaluator.deployment)
    unrelated = [failure for failure in failures if catch_up.change.keys().isdisjoint(failure.outcome.required)]
    old_failures = (*on_nodes_behind, *unrelated)
    for scheduled in phase.steps:
        if scheduled.pair is PairStatus.OMITTED:
            return False  # The vendor's table does not list this application on this operating system.
        if scheduled.after and any(is_new_failure(failure, old_failures, scheduled.step.field) for failure in scheduled.after.failures):
            return False
    return True


def _is_detour(phase: Phase, catch_up: CatchUp, members: Mapping[str, KnownValues], as_of: str) -> bool:
    """Return whether the newest node has an update or a short-term release that is itself out of date, and that the others can skip.

    Nodes with RHEL 9.4 and 9.5 both go straight to the current minor release.
    """
    main_field = changed_field(catch_up.change)
    after = phase.steps[-1].after
    is_out_of_date = after is not None and any(main_field in failure.outcome.required for failure in after.failures)
    if not is_out_of_date:
        return False
    if main_field in (OS_MINOR_RELEASE, CUMULATIVE_UPDATE):
        return True
    newest_node = members[catch_up.done[0]]
    target = longest_lasting(main_field, newest_node, as_of)
    return target is not None and can_skip_short_term(catch_up.change, members.values(), dict(target.facts))
