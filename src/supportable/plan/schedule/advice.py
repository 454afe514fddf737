"""Turns a plan into advice: what to fix now, what is due later, and the extended support that can be bought meanwhile.

For SQL Server 2016 on Windows Server 2016 in December 2026, the advice is one move to a new cluster, with an offer of security updates
for each of the two. `timetable.py` makes the phases. A `solution` is what the search found, and `None` if there is none.
"""

from collections.abc import Callable, Collection, Iterator, Sequence
from typing import NamedTuple

from supportable.answer.answer import Answer
from supportable.answer.caveats import EndedFixes
from supportable.answer.recommendation import BUILD_LEAD_DAYS, UPGRADE_LEAD_DAYS
from supportable.answer.stack_row import Layer
from supportable.answer.status import NOT_SUPPORTED
from supportable.facts.dates import add_days, next_date
from supportable.facts.deployment import Deployment
from supportable.facts.fact import Value
from supportable.facts.field_names import OS_SERVICE_PACK, WORKLOAD_RELEASE
from supportable.facts.fields import FIELDS
from supportable.facts.single_server import implies_cluster, is_machine, is_single_server
from supportable.plan.model.estimates import HOURS_A_DAY
from supportable.plan.schedule.due import BroughtForward, Deadline, Now, earliest, own_deadline
from supportable.plan.schedule.due_dates import deadline_of, first_deadline
from supportable.plan.schedule.evaluator import ResultEvaluator
from supportable.plan.schedule.hazards import Hazard, find_hazards
from supportable.plan.schedule.migration import MIGRATION_FIELDS, list_migration_steps
from supportable.plan.schedule.offers import Offer, Renewal, offers_of
from supportable.plan.schedule.partial_work import fact_refs_set_by
from supportable.plan.schedule.route import NewCluster, Route
from supportable.plan.schedule.scheduled_step import Interim, ScheduledStep, Site
from supportable.plan.schedule.target_result import TargetResult
from supportable.plan.schedule.timetable import IMMINENT_DAYS, Phase, schedule_phases
from supportable.plan.search.search import Planner
from supportable.plan.search.simplify import complete_choice, simplify_choice
from supportable.plan.search.steps import PlanStep, Solution, StepKind, build_solution
from supportable.upgrades.releases import is_later

OFFER_DAYS_MIN = 30
"""Extended support that ends within fewer days buys no time."""


class ShortTime(NamedTuple):
    """The first deadline that the work is likely to miss, and the day on which all late work may be finished."""

    deadline: Deadline
    finished: str

    def needs(self, offer: Offer) -> bool:
        """Return whether an offer is still to be bought, for a product whose support ends before the work is finished."""
        return not offer.bought and (offer.ends is None or offer.ends < self.finished)


class Advice(NamedTuple):
    """The deployment and its answer before the plan, its phases in order, and the extended support on offer."""

    start: Deployment
    before: Answer
    phases: tuple[Phase, ...]
    offers: tuple[Offer, ...] = ()
    stopgap: Phase | None = None
    """A small temporary fix, for a plan that begins with a migration."""
    settled_fields: frozenset[str] = frozenset()
    """The fields that need no question, because they are known or the work resets them."""
    expires: Deadline | None = None
    """The first end after all phases."""
    is_single_machine: bool = False
    """Whether this is a single machine: neither its facts nor the steps imply a cluster."""
    meanwhile: tuple[Phase, ...] = ()
    """If there is no plan: the steps that resolve everything but the blockers."""
    newer_release: Value | None = None
    """A later release of the application than the plan's, which breaks no rule either."""
    ended_fixes: tuple[EndedFixes, ...] = ()
    """The minor releases that no step replaces, although they get fixes only with an offer."""
    hazards: tuple[Hazard, ...] = ()
    """What is wrong between the steps, if no safe order is known."""
    short_time: ShortTime | None = None
    renewals: tuple[Renewal, ...] = ()
    leaves_doubtful_program: bool = False
    """Whether a program may have ended even after the steps, as a kept PHP 7.4 on RHEL 8 that may be Red Hat's package."""

    @property
    def work(self) -> tuple[Phase, ...]:
        """The phases of the plan, or else those for the meantime."""
        return self.phases or self.meanwhile

    @property
    def steps(self) -> list[ScheduledStep]:
        return _steps_of(self.work)

    @property
    def steps_with_os_upgrade(self) -> list[ScheduledStep]:
        """The steps of each phase that changes the operating system of the present nodes."""
        return _steps_of([phase for phase in self.work if any(step.upgrades_os for step in phase.steps)])

    @property
    def step_on_ended_system(self) -> ScheduledStep | None:
        """The step that installs an application's release just before the ended system is replaced, as MySQL 8.4 on Ubuntu 20.04.

        Its vendor may no longer build for that system.
        """
        steps = self.steps_with_os_upgrade
        return steps[0] if steps and steps[0].step.field == WORKLOAD_RELEASE and has_ended_system(self.before) else None

    @property
    def finishes_upgrade(self) -> bool:
        """Whether the steps begin with the nodes that are behind the others."""
        return any(phase.finishes for phase in self.work)

    @property
    def first_required(self) -> Phase | None:
        """The first phase with a required step, without its optional updates and the steps of programs."""
        for phase in self.phases:
            required = tuple(step for step in phase.steps if step.purpose is not Interim.OPTIONAL_UPDATE and not step.program)
            if required:
                return phase._replace(steps=required)
        return None

    @property
    def last(self) -> Answer:
        """The answer of `check` after all phases."""
        return self.phases[-1].after if self.phases else self.before


class WorkOrder(NamedTuple):
    """The work in order, and the extended support that bears on its deadlines. The fields are as in `Advice`."""

    phases: tuple[Phase, ...] = ()
    offers: tuple[Offer, ...] = ()
    meanwhile: tuple[Phase, ...] = ()
    hazards: tuple[Hazard, ...] = ()


def has_ended_system(answer: Answer) -> bool:
    """Return whether the regular support for an operating system of the nodes is over."""
    return any(row.has_ended or row.ended for row in answer.stack if row.layer is Layer.OPERATING_SYSTEM)


def build_advice(solution: Solution | None, order: WorkOrder, planner: Planner, evaluator: ResultEvaluator, *, before: Answer) -> Advice:
    """Return the advice for a plan, or for the unchanged deployment if there is none."""
    kept_ends = {end.day for end in evaluator.end_dates(evaluator.deployment) if end.field in planner.space.keep}
    phases = tuple(_bring_deadlines_forward(order.phases, before, kept_ends))
    short_time = find_short_time(phases or order.meanwhile, evaluator)
    offers = tuple(offer for offer in order.offers if _is_worth_offering(offer, phases, before, short_time))
    is_one_server = is_machine(evaluator.known) or is_single_server(evaluator.deployment)
    works_on_a_cluster = any(implies_cluster(scheduled.step.field) for scheduled in _steps_of(phases))
    return Advice(
        start=evaluator.deployment,
        before=before,
        phases=phases,
        offers=offers,
        settled_fields=_find_settled_fields(solution, planner, evaluator),
        expires=phases[-1].expires if phases else first_deadline({}, planner, evaluator),
        is_single_machine=is_one_server and not works_on_a_cluster,
        newer_release=_find_newer_release(solution, planner),
        hazards=order.hazards,
        meanwhile=order.meanwhile,
        short_time=short_time,
    )


def _bring_deadlines_forward(phases: Sequence[Phase], before: Answer, kept_ends: Collection[str]) -> Iterator[Phase]:
    """Yield the phases, none due after the previous phase or the whole plan has expired, unless what expires is kept by the user."""
    end_of_previous = Deadline(before.until, before.ends) if before.until and before.ends else None
    for phase in phases:
        due, end_of_plan = phase.due, phases[-1].expires
        limit = earliest([end_of_plan, end_of_previous])
        if isinstance(due, Deadline) and limit is not None and limit.day < due.day and limit.day not in kept_ends:
            # Windows Server 2019 lasts until January 2029, but is replaced by August 2028, when its hosts' new vSphere 9.1 ends.
            due = BroughtForward(limit.day, own=due) if limit == end_of_plan else limit
        yield phase._replace(due=due)
        end_of_previous = phase.expires


def find_short_time(phases: Sequence[Phase], evaluator: ResultEvaluator) -> ShortTime | None:
    """Return the first deadline that cannot be kept if the work begins today, and the day on which the last late phase is finished."""
    late: list[ShortTime] = []
    for count, phase in enumerate(phases, 1):
        deadline = own_deadline(phase.due)
        finished = _estimate_finish(_steps_of(phases[:count]), node_count=len(evaluator.known.nodes), start=evaluator.as_of)
        if deadline is not None and deadline.day < finished:
            late.append(ShortTime(deadline, finished))
    return ShortTime(late[0].deadline, late[-1].finished) if late else None


def _is_worth_offering(offer: Offer, phases: Sequence[Phase], before: Answer, short_time: ShortTime | None) -> bool:
    """Return whether extended support is worth naming beside these phases, by the first rule that fits."""
    if offer.bought or offer.ends is None:
        return True  # The customer has it, or regular support has already ended.
    if short_time and short_time.needs(offer):
        return True  # The work cannot be finished before regular support ends.
    is_all_due_now = bool(phases) and all(isinstance(phase.due, Now) for phase in phases)
    if before.status == NOT_SUPPORTED and is_all_due_now:
        return False  # The work is due now and can be finished in time, so future extended support buys nothing.
    # It is of no use once the plan has left the release. If it begins on a phase's deadline, it can postpone that phase.
    earlier_phases = [phase for phase in phases if isinstance(phase.due, Now) or phase.due.day < offer.ends]
    return not any(offer.is_replaced_in(phase.result) for phase in earlier_phases)


def _find_newer_release(solution: Solution | None, planner: Planner) -> Value | None:
    """Return the newest release of the application that would do too, if the plan chooses an earlier one."""
    space, fact_ref = planner.space, (WORKLOAD_RELEASE, None)
    if solution is None or fact_ref not in planner.direct_changes(solution.choice) or WORKLOAD_RELEASE in space.allow:
        return None
    for release in reversed(FIELDS[WORKLOAD_RELEASE].values):
        if not is_later(WORKLOAD_RELEASE, solution.choice[fact_ref], release) or release in space.avoided(fact_ref):
            continue
        if release in space.unreleased_values(WORKLOAD_RELEASE) or space.requirement_set.is_placeholder(WORKLOAD_RELEASE, release):
            continue
        if complete_choice(planner, {**solution.choice, fact_ref: release}) is not None:
            return release
    return None


def _find_settled_fields(solution: Solution | None, planner: Planner, evaluator: ResultEvaluator) -> frozenset[str]:
    """Return the fields that are known of the system or of every node, and those that the work sets or resets."""
    fields = set(evaluator.known.values)
    if evaluator.known.nodes:
        fields |= set.intersection(*(set(node.values) for node in evaluator.known.nodes))
    if solution is not None:
        moves = planner.space.model.moves
        for field, _ in planner.direct_changes(solution.choice):
            fields.add(field)
            if field in moves:
                fields.update(moves[field].resets)
    return frozenset(fields)


def list_offers(
    solution: Solution | None,
    planner: Planner,
    evaluator: ResultEvaluator,
    evaluator_on: Callable[[str], ResultEvaluator],
    until: str,
    *,
    before: Answer,
) -> list[Offer]:
    """Return the extended support for what has ended, and for what ends before `until` and is next, near, or replaced by a migration."""
    ends = evaluator.end_dates(evaluator.deployment)
    days = {end.bought_ahead.regular_end for end in ends if end.bought_ahead}
    days |= {end.day for end in ends if end.day <= add_days(evaluator.as_of, IMMINENT_DAYS)}
    if before.until:
        days.add(before.until)
    if solution is not None:
        for step in list_migration_steps(solution.steps):
            if deadline := deadline_of(step, {}, planner, evaluator):
                days.add(deadline.day)
    offers = {(offer.name, offer.product): offer for offer in offers_of(evaluator)}
    for day in sorted(day for day in days if day < until):
        # An offer shows on the day after regular support ends.
        for offer in offers_of(evaluator_on(next_date(day)), ends=day):
            offers.setdefault((offer.name, offer.product), offer)
    worthwhile_from = add_days(evaluator.as_of, OFFER_DAYS_MIN)
    return [offer for offer in offers.values() if offer.bought or offer.until is None or offer.until >= worthwhile_from]


def make_safe(order: WorkOrder, solution: Solution, planner: Planner, evaluator: ResultEvaluator, route: Route) -> WorkOrder:
    """Check the state after each step. If one cannot run, use new machines; if that does not help, name the hazards."""
    hazards = tuple(find_hazards(_steps_of(order.phases), evaluator))
    if hazards and not route.in_place:
        rebuilding = Route(NewCluster.ALWAYS, easiest=route.easiest)
        phases = schedule_phases(solution, planner, evaluator=evaluator, route=rebuilding, offers=order.offers)
        if not any(find_hazards(_steps_of(phases), evaluator)):
            return order._replace(phases=phases)
    return order._replace(hazards=hazards)


def find_stopgap(advice: Advice, fix_for_today: TargetResult, *, evaluator: ResultEvaluator) -> Phase | None:
    """Return the cheapest fix for today, if it needs no migration and the plan begins with one."""
    first = advice.first_required
    if first is None or not isinstance(first.due, Now):
        return None
    begins_with_migration = any(scheduled.step.field in MIGRATION_FIELDS for scheduled in first.steps)
    needs_migration_today = any(field in MIGRATION_FIELDS for field, _ in fix_for_today.choice)
    if not begins_with_migration or needs_migration_today:
        return None
    return next(phases_for(fix_for_today, evaluator, Route()), None)


def phases_for(result: TargetResult, evaluator: ResultEvaluator, route: Route) -> Iterator[Phase]:
    """Yield the phases of a search result; none if it changes nothing."""
    planner = result.planner
    if result.choice:
        solution = build_solution(planner, simplify_choice(planner, result.choice), evaluator.packs, issuers=())
        order = WorkOrder(schedule_phases(solution, planner, evaluator=evaluator, route=route))
        yield from make_safe(order, solution, planner, evaluator, route).phases


def sort_as_advised(solution: Solution, advice: Advice) -> Solution:
    """Return the solution with its checks first, then its steps in the order of the advice, and last those that the advice leaves out."""
    fact_refs = [fact_ref for scheduled in _steps_of(advice.phases) for fact_ref in fact_refs_set_by(scheduled.step)]
    positions = {fact_ref: position for position, fact_ref in enumerate(fact_refs)}

    def rank(step: PlanStep) -> tuple[bool, int]:
        return step.kind is not StepKind.CHECK, positions.get(fact_refs_set_by(step)[0], len(fact_refs))

    return solution._replace(steps=tuple(sorted(solution.steps, key=rank)))


def _steps_of(phases: Sequence[Phase]) -> list[ScheduledStep]:
    return [scheduled for phase in phases for scheduled in phase.steps]


def _estimate_finish(steps: Sequence[ScheduledStep], *, node_count: int, start: str) -> str:
    """Return the day on which some steps can be finished, one after the other."""
    hours = lead_days = 0
    for scheduled in steps:
        times = (len(scheduled.step.items) or node_count) if scheduled.per_node else 1
        hours += scheduled.price.effort * times
        if scheduled.builds:
            lead_days = BUILD_LEAD_DAYS
        elif scheduled.site is Site.HOSTS or scheduled.step.field in (*MIGRATION_FIELDS, OS_SERVICE_PACK):
            lead_days = max(lead_days, UPGRADE_LEAD_DAYS)
    working_days = hours // HOURS_A_DAY
    return add_days(start, lead_days + working_days * 7 // 5)
