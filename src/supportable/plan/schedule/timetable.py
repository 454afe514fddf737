"""Simulates the phases of a plan in order, to give each step its procedure and the answer after it.

A phase may be split on the way, if a small step lets the rest wait. RHEL 8.6 needs a new cluster, but an update restores support: so
the update to RHEL 8.10 is due now, and the new cluster by 31 May 2029.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from supportable.answer.answer import Answer
from supportable.facts.dates import add_days, next_date
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import OS_MINOR_RELEASE, OS_RELEASE, TOPOLOGY, WORKLOAD_RELEASE
from supportable.plan.schedule.alternatives import alternative_in_place, alternative_on_new_cluster
from supportable.plan.schedule.carrying_out import carry_out, go_to_first_stop
from supportable.plan.schedule.due import Deadline, Due, Now
from supportable.plan.schedule.due_dates import end_of_replaced, first_deadline
from supportable.plan.schedule.evaluator import ResultEvaluator
from supportable.plan.schedule.longest import GAIN_DAYS
from supportable.plan.schedule.merging import move_together
from supportable.plan.schedule.migration import MIGRATION_FIELDS, from_system_on, has_step_for
from supportable.plan.schedule.minor_updates import find_due_update, list_possible_updates
from supportable.plan.schedule.offers import Offer
from supportable.plan.schedule.phases import DueWork, group_by_deadline
from supportable.plan.schedule.postponing import find_end_after_update, with_postponed, work_that_can_wait
from supportable.plan.schedule.route import NewCluster, Route
from supportable.plan.schedule.schedule import Schedule
from supportable.plan.schedule.scheduled_step import Goal, Interim, ScheduledStep, Site
from supportable.plan.search.search import Choice, Planner
from supportable.plan.search.steps import PlanStep, Solution, StepKind
from supportable.upgrades.catching_up import CatchUp
from supportable.upgrades.releases import RELEASE_FIELD_OF

IMMINENT_DAYS = 183
"""An end within this many days is named beside "now". A later one would read as permission to wait."""

CHECKED_STEPS_MAX = 8
"""Up to this many steps, the status is shown after each step; with more, only after each phase."""


class Phase(NamedTuple):
    """Steps with a common deadline, and the answer, the chosen values and the deployment after them."""

    due: Due
    steps: tuple[ScheduledStep, ...]
    after: Answer
    choice: Choice
    result: Deployment
    expires: Deadline | None
    """The first end of support after these steps."""
    instead: tuple[ScheduledStep, ...] = ()
    """Upgrades in place that postpone this phase's migration."""
    finishes: CatchUp | None = None
    """The upgrade that some nodes have had already, if these steps finish it."""
    rebuilding: tuple[ScheduledStep, ...] = ()
    """The move to a new cluster that can replace this phase's upgrade of the operating system in place."""


def schedule_phases(
    solution: Solution, planner: Planner, *, evaluator: ResultEvaluator, route: Route, offers: Sequence[Offer] = ()
) -> tuple[Phase, ...]:
    """Return the phases of a plan, with the procedure and resulting status of each step."""
    changes = _list_changes(solution)
    if has_step_for(WORKLOAD_RELEASE, changes):
        # The topology is configured as part of installing a new release.
        changes = [step for step in changes if step.field != TOPOLOGY]
    if not changes:
        return ()
    schedule = Schedule(solution, planner, evaluator, route)
    waiting = group_by_deadline(schedule, changes, bought=[offer for offer in offers if offer.bought])
    if isinstance(waiting[0].due, Deadline):
        waiting.insert(0, DueWork(Now(), steps=()))  # A minor update may be due now, even if nothing else is.
    return tuple(_Timetable(schedule, changes, waiting).run())


def schedule_at_once(solution: Solution, planner: Planner, evaluator: ResultEvaluator) -> Phase | None:
    """Return all changes as one phase in place that is due now; `None` if they need no step."""
    schedule = Schedule(solution, planner, evaluator, Route(NewCluster.NEVER))
    steps = [schedule.judge(scheduled) for scheduled in carry_out(schedule, _list_changes(solution))]
    return _make_phase(Now(_find_imminent_end(steps, schedule)), steps, schedule) if steps else None


class _Timetable:
    """A simulation of a plan's `changes`. `schedule` is the point after the phases so far, and `waiting` the work that is left."""

    def __init__(self, schedule: Schedule, changes: Sequence[PlanStep], waiting: list[DueWork]) -> None:
        self.schedule, self.changes, self.waiting = schedule, changes, waiting

    def run(self) -> Iterator[Phase]:
        """Yield the phases. Updates of the minor release are added to the work where they keep the system supported."""
        # An update restores support, so the new operating system can wait: RHEL 8.6 gets 8.10 now.
        yield from self._update_instead_of_migrating_now()
        while self.waiting:
            # An update prolongs support, so the new operating system can wait: SAP HANA's RHEL 8.8 gets 8.10 by May 2027.
            yield from self._update_instead_of_migrating_later()
            work = self.waiting.pop(0)
            # Fixes end before the next work: RHEL 9.6 with extended updates gets 9.8 by May 2027, and PostgreSQL 15 is due in November.
            if isinstance(work.due, Deadline) and not has_step_for(OS_MINOR_RELEASE, work.steps):
                yield from _update_in_time(self.schedule, before=work.due.day)
            yield from self._carry_out_phase(work)
        # Fixes end after all the work, but before the day until which the plan should last.
        if self.schedule.route.until:
            yield from _update_in_time(self.schedule, before=self.schedule.route.until)

    def _carry_out_phase(self, work: DueWork) -> Iterator[Phase]:
        """Advance by some work, and yield its phase if it has steps."""
        at_start = self.schedule.fork()
        steps = self._carry_out_urgent(work, answer_each=len(self.changes) <= CHECKED_STEPS_MAX)
        rebuilding = alternative_on_new_cluster(at_start, work, steps)
        instead = alternative_in_place(at_start, work, steps)
        due = work.due
        if isinstance(due, Now):
            due = Now(at_latest=_find_imminent_end(steps, self.schedule))
            # Fixes have ended, and no step brings them back: RHEL 9.6 gets 9.9 once its fencing works, although no rule asks for that.
            if not has_step_for(OS_MINOR_RELEASE, self.changes) and not has_step_for(OS_RELEASE, work.steps):
                steps += _update_for_fixes(self.schedule)
        if steps:
            yield _make_phase(due, steps, self.schedule)._replace(instead=instead, rebuilding=rebuilding)

    def _carry_out_urgent(self, work: DueWork, *, answer_each: bool) -> list[ScheduledStep]:
        """Advance by some work, and return its steps. What can wait once an intermediate release is reached goes back to `waiting`."""
        schedule = self.schedule
        steps: list[ScheduledStep] = []
        for scheduled in carry_out(schedule, work.steps):
            unfinished = schedule.list_unfinished(work.steps)
            if isinstance(scheduled.purpose, Goal):
                # There is no answer in the middle of a move to a new cluster, or while other nodes still await the same change.
                is_complete = scheduled.site is not Site.NEW_CLUSTER and not has_step_for(scheduled.step.field, unfinished)
                steps.append(schedule.judge(scheduled) if answer_each and is_complete else scheduled)
                continue
            steps.append(schedule.judge(scheduled))
            if postponed := work_that_can_wait(schedule, scheduled.step, work, self.waiting):
                self.waiting = with_postponed(self.waiting, postponed)
                urgent = work._replace(steps=tuple(step for step in unfinished if step not in postponed.steps))
                return steps + self._carry_out_urgent(urgent, answer_each=answer_each)
        return steps

    def _update_instead_of_migrating_now(self) -> Iterator[Phase]:
        """Postpone a new operating system that is due now, if an update in place restores support for long enough."""
        work, *later = self.waiting
        migration = from_system_on(work.steps)
        if not migration or any(step.is_wanted for step in work.steps) or not list_possible_updates(self.schedule):
            return
        # The other problems are fixed first. An update of the application waits, because it may need the new operating system.
        urgent = tuple(step for step in work.steps if step not in migration and step.field not in RELEASE_FIELD_OF)
        postponed = tuple(step for step in work.steps if step not in urgent)
        trial = _Timetable(self.schedule.fork(), self.changes, later)
        steps = trial._carry_out_urgent(work._replace(steps=urgent), answer_each=True)
        for step in postponed:
            if RELEASE_FIELD_OF.get(step.field) == WORKLOAD_RELEASE:
                # The update of the application that `check` names may be all that is needed on the present OS.
                steps += [trial.schedule.judge(scheduled) for scheduled in go_to_first_stop(trial.schedule, step)]

        # Later steps that would be done with the new operating system limit how long it can wait.
        joining_fields = (*RELEASE_FIELD_OF, OS_RELEASE) if self.schedule.route.keeps_cluster else (*RELEASE_FIELD_OF, *MIGRATION_FIELDS)
        joining = [step for phase in trial.waiting for step in phase.steps if step.field in joining_fields]
        for update in list_possible_updates(trial.schedule):
            if end := find_end_after_update(trial.schedule, update, [*postponed, *joining]):
                self.schedule, self.waiting = trial.schedule, with_postponed(trial.waiting, DueWork(end, postponed))
                steps.append(self.schedule.update_minor(update.minor, update.nodes, required_by=migration[0].unmet_without))
                yield _make_phase(Now(), steps, self.schedule)
                return

    def _update_instead_of_migrating_later(self) -> Iterator[Phase]:
        """Postpone a new operating system that is due only because the fixes for the present minor release end."""
        work, *later = self.waiting
        if isinstance(work.due, Now) or not has_step_for(OS_RELEASE, work.steps):
            return
        trial = self.schedule.fork()
        for update in _update_in_time(trial, before=next_date(work.due.day)):
            if not update.after.findings and update.expires and update.expires.day >= add_days(work.due.day, GAIN_DAYS):
                self.schedule, self.waiting = trial, with_postponed(later, DueWork(update.expires, work.steps))
                yield update


def _update_in_time(schedule: Schedule, *, before: str) -> Iterator[Phase]:
    """Apply and yield the update of a minor release, if its fixes end before a day."""
    if due := find_due_update(schedule.choice(), schedule.planner, schedule.evaluator, before=before):
        scheduled = schedule.update_minor(due.update.minor, due.update.nodes)
        yield _make_phase(due.deadline, [scheduled._replace(purpose=Interim.DUE_UPDATE)], schedule)


def _update_for_fixes(schedule: Schedule) -> list[ScheduledStep]:
    """Apply and return the optional update of a minor release that gets no fixes any more, if one breaks no rule."""
    if schedule.evaluator.stream_end(schedule.result()) is None:  # Otherwise the update has a deadline, and a phase of its own.
        for update in list_possible_updates(schedule):
            if not update.breaks_a_rule(schedule.planner, after=schedule.choice()):
                return [schedule.update_minor(update.minor, update.nodes)]
    return []


def _list_changes(solution: Solution) -> list[PlanStep]:
    return move_together([step for step in solution.steps if step.kind is StepKind.CHANGE])


def _make_phase(due: Due, steps: Sequence[ScheduledStep], schedule: Schedule) -> Phase:
    """Return the steps that a schedule has just carried out, as a phase."""
    choice, state = schedule.choice(), schedule.evaluator.check(schedule.result())
    expires = first_deadline(choice, schedule.planner, schedule.evaluator)
    last = steps[-1]._replace(after=state)
    return Phase(due, steps=(*steps[:-1], last), after=state.answer, choice=choice, result=state.deployment, expires=expires)


def _find_imminent_end(steps: Sequence[ScheduledStep], schedule: Schedule) -> Deadline | None:
    """Return the first end of what the steps replace, if it is near."""
    end = end_of_replaced([scheduled.step for scheduled in steps], {}, schedule.planner, schedule.evaluator)
    return end if end and end.day <= add_days(schedule.evaluator.as_of, IMMINENT_DAYS) else None
