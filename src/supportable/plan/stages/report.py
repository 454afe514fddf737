"""The last stage of a plan: gathers everything that the output formats need in one record, so that they run no rule themselves."""

from itertools import takewhile

from supportable.answer.life_cycle.minor_fixes import find_ended_fixes
from supportable.facts.field_names import OS_MINOR_RELEASE, OS_RELEASE
from supportable.plan.path.path import Rollout, plan_rollout
from supportable.plan.schedule.advice import Advice, WorkOrder, build_advice, find_stopgap, sort_as_advised
from supportable.plan.schedule.due import Now
from supportable.plan.schedule.hazards import renumber_hazards
from supportable.plan.schedule.migration import MIGRATION_FIELDS
from supportable.plan.schedule.planned import Basis, LimitEffects, Planned
from supportable.plan.schedule.scheduled_step import with_cutover_last
from supportable.plan.search.steps import Solution
from supportable.plan.stages.request import Request
from supportable.plan.stages.scope import Scope
from supportable.plan.stages.shared_work import SharedWork
from supportable.plan.stages.targets import Targets


def gather_report(shared: SharedWork, targets: Targets, order: WorkOrder, *, kept_in_the_way: frozenset[str]) -> Planned:
    """Add the remarks on the steps, and the rollout node by node if it was asked for."""
    request, scope, plan, solution = shared.request, targets.scope, targets.plan, targets.solution
    evaluator = scope.evaluator
    advice = build_advice(solution, order, targets.lasting.planner, evaluator, before=scope.before)
    advice = advice._replace(stopgap=find_stopgap(advice, targets.today, evaluator=evaluator))
    if plan.met or _keeps_minor_release(advice):
        # No step replaces today's minor release, so say if it gets no more fixes.
        advice = advice._replace(ended_fixes=find_ended_fixes(scope.start.baseline.context, as_of=evaluator.as_of))
    path = None
    if solution is not None:
        plan = plan._replace(solutions=(sort_as_advised(solution, advice), *plan.solutions[1:]))
        if request.path:
            shared.on_progress("ordering the steps")
            path = order_rollout(request, scope, solution, advice, targets.lasting.inconclusive_clauses)
    has_own_prices = request.cost is not None
    basis = Basis(evaluator.as_of, evaluator.published, scope.until, scope.start.model, has_own_prices, request.certain)
    effects = LimitEffects(tuple(request.limits.fields_by_option), kept_in_the_way=kept_in_the_way, ended_targets=targets.ended)
    return Planned(plan, advice, basis, request.limits, effects, scope.warnings, path)


def _keeps_minor_release(advice: Advice) -> bool:
    """Return whether a plan has steps, and leaves the nodes on today's minor release for now."""
    fields = {scheduled.step.field for scheduled in advice.steps}
    fields_due_now = {scheduled.step.field for phase in advice.phases if isinstance(phase.due, Now) for scheduled in phase.steps}
    return bool(advice.phases) and OS_MINOR_RELEASE not in fields and OS_RELEASE not in fields_due_now


def with_cutovers_last(planned: Planned) -> Planned:
    """Return a finished plan in which each cutover follows all work on its new cluster. No stage sees the step that this may add."""
    advice = planned.advice
    phases = tuple(phase._replace(steps=with_cutover_last(phase.steps)) for phase in advice.work)
    advice = advice._replace(phases=phases) if advice.phases else advice._replace(meanwhile=phases)
    return planned._replace(advice=advice._replace(hazards=renumber_hazards(advice.hazards, advice.steps)))


def without_steps(planned: Planned) -> Planned:
    """Return only the system's answer, for a request that is unclear."""
    plan = planned.plan._replace(met=False, solutions=(), proven=False, all_listed=False, conflict=(), identity_checks=(), duties=())
    advice = Advice(planned.advice.start, planned.advice.before, phases=())
    return planned._replace(plan=plan, advice=advice, path=None, limit_effects=LimitEffects(planned.limit_effects.options))


def order_rollout(
    request: Request, scope: Scope, solution: Solution, advice: Advice, inconclusive: frozenset[str] = frozenset()
) -> Rollout:
    """Order the work that is due first, node by node. The `inconclusive` rules may stay undecided on the way."""
    first = advice.first_required
    due_values = first.choice if first else solution.choice
    first_fields = [scheduled.step.field for scheduled in first.steps] if first else []
    if OS_MINOR_RELEASE not in first_fields:
        # Leave out an optional update: the schedule added it, and the search did not choose it.
        optional = {(field, node) for field, node in due_values if field == OS_MINOR_RELEASE} - solution.choice.keys()
        due_values = {fact_ref: value for fact_ref, value in due_values.items() if fact_ref not in optional}
    before_migration = list(takewhile(lambda field: field not in MIGRATION_FIELDS, first_fields))
    space, work = scope.search.rollout_space(inconclusive, due_values, first=before_migration)
    return plan_rollout(space, work, request.out_at_once, scope.evaluator.find_last_day)
