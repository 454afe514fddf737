"""Decides which work can wait after an intermediate release or an update, so that it does not hold up what is more urgent.

Hosts on their way from release 7 through 8 to 9 can stay on 8 until its support ends, while an expired application is replaced.
"""

from collections.abc import Sequence

from supportable.answer.status import SUPPORTED
from supportable.facts.dates import add_days
from supportable.plan.schedule.carrying_out import fork_after, fork_until, needs_new_cluster
from supportable.plan.schedule.due import Deadline, due_day, due_order
from supportable.plan.schedule.interim import POSTPONED_DAYS_MIN
from supportable.plan.schedule.longest import GAIN_DAYS
from supportable.plan.schedule.migration import MIGRATION_FIELDS
from supportable.plan.schedule.minor_updates import MinorUpdate
from supportable.plan.schedule.phases import DueWork
from supportable.plan.schedule.schedule import Schedule
from supportable.plan.search.requirements import YOU
from supportable.plan.search.steps import PlanStep


def work_that_can_wait(schedule: Schedule, reached: PlanStep, work: DueWork, later: Sequence[DueWork]) -> DueWork | None:
    """Return the steps of a phase that can wait after the intermediate step `reached`, with their new deadline; `later` phases follow."""
    # All that remains: with MariaDB 10.11 reached, 11.4 waits until February 2028.
    remaining = schedule.list_unfinished(work.steps)
    if postponed := _try_to_postpone(remaining, schedule, work, later):
        return postponed
    if reached.field in MIGRATION_FIELDS and needs_new_cluster(schedule, remaining):
        return None  # A new cluster is built once, with its final releases.
    # Or the rest of that upgrade: with vSphere 8 reached, 9.1 waits until October 2027, but the guests' new cluster does not.
    same_upgrade = tuple(step for step in remaining if (step.field, step.items) == (reached.field, reached.items))
    return _try_to_postpone(same_upgrade, schedule, work, later) if 0 < len(same_upgrade) < len(remaining) else None


def _try_to_postpone(steps: tuple[PlanStep, ...], schedule: Schedule, work: DueWork, later: Sequence[DueWork]) -> DueWork | None:
    """Return the steps with a later deadline, if that gains enough time and no work until then needs them."""
    if any(rule.pack.issuer == YOU for step in steps for rule in step.unmet_without):
        return None  # These are the user's own requirements: what is wanted, and the end of a begun upgrade.
    without = fork_after(schedule, [step for step in schedule.list_unfinished(work.steps) if step not in steps])
    if _is_needed(steps, without):
        return None
    deadline = without.end_of_replaced(steps)
    today = schedule.evaluator.as_of
    worthwhile = add_days(due_day(work.due, today=today), GAIN_DAYS)
    if deadline is None or deadline.day < worthwhile:
        return None
    for phase in later:
        if due_order(phase.due) < due_order(deadline):
            without = fork_until(without, deadline.day, phase.steps)
            if _is_needed(steps, without):
                # They can wait until that work: MariaDB 11.4 stays until its nodes get Debian 13.
                return DueWork(phase.due, steps) if due_day(phase.due, today=today) >= worthwhile else None
    return DueWork(deadline, steps)


def _is_needed(steps: Sequence[PlanStep], without: Schedule) -> bool:
    """Whether these steps resolve a problem, or a question that no rule answers, at this point of a plan."""
    answer_without = without.answer()
    if not (answer_without.findings or answer_without.not_covered):
        return False
    answer_with = fork_after(without, steps).answer()
    resolved = {problem.clause for problem in answer_without.findings} - {problem.clause for problem in answer_with.findings}
    # An answer with a problem need not list the open questions.
    return bool(resolved) or (not answer_with.findings and len(answer_with.not_covered) < len(answer_without.not_covered))


def find_end_after_update(schedule: Schedule, update: MinorUpdate, migration: Sequence[PlanStep]) -> Deadline | None:
    """Return the new deadline of a migration, if an update such as that from RHEL 8.6 to 8.10 restores support for long enough."""
    updated = schedule.fork()
    updated.update_minor(update.minor, update.nodes)
    after = updated.answer()
    if after.findings:
        return None
    if after.status != SUPPORTED and fork_after(schedule, migration).answer().status == SUPPORTED:
        return None  # The rules confirm the result of the migration, but not that of the update.
    end = updated.end_of_replaced(migration)
    return end if end and end.day >= add_days(schedule.evaluator.as_of, POSTPONED_DAYS_MIN) else None


def with_postponed(phases: Sequence[DueWork], postponed: DueWork) -> list[DueWork]:
    """Return the phases in order of their deadlines, with postponed work. It comes first among the steps of its day."""
    same_day = [step for phase in phases if due_order(phase.due) == due_order(postponed.due) for step in phase.steps]
    others = [phase for phase in phases if due_order(phase.due) != due_order(postponed.due)]
    merged = postponed._replace(steps=(*postponed.steps, *same_day))
    return sorted([*others, merged], key=lambda phase: due_order(phase.due))
