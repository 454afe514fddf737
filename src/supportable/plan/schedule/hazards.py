"""Finds the steps after which a system may not run. The search judges only where a plan ends, not the releases on the way."""

from collections.abc import Iterator, Sequence
from typing import Literal, NamedTuple

from supportable.answer.problem import Problem
from supportable.answer.problems.failures import Failure
from supportable.plan.schedule.evaluator import ResultEvaluator
from supportable.plan.schedule.scheduled_step import ScheduledStep
from supportable.upgrades.pairs import PairStatus


class Hazard(NamedTuple):
    """The number of a step, and what is wrong after it: a rule fails, or the vendor's table omits the application on that system."""

    number: int
    cause: Problem | Literal[PairStatus.OMITTED]


def find_hazards(steps: Sequence[ScheduledStep], evaluator: ResultEvaluator) -> Iterator[Hazard]:
    """Yield what is wrong only on the way. What is wrong before or after the whole plan is in its answers."""
    if not steps or steps[-1].after is None:
        return
    reported = (*evaluator.failures(evaluator.deployment), *steps[-1].after.failures)
    for number, scheduled in enumerate(steps[:-1], 1):
        # Oracle Database 19c is not listed for Oracle Linux 6. That is a hazard only if a later step replaces one of the two.
        if scheduled.pair is PairStatus.OMITTED and any(later.pair for later in steps[number:]):
            yield Hazard(number, PairStatus.OMITTED)
        elif scheduled.changes_release and scheduled.after is not None:
            new_failures = [failure for failure in scheduled.after.failures if is_new_failure(failure, reported, scheduled.step.field)]
            broken = {failure.outcome.clause.id for failure in new_failures}
            for problem in scheduled.after.answer.findings:
                if problem.clause in broken and not problem.last_day:
                    yield Hazard(number, problem)


def renumber_hazards(hazards: Sequence[Hazard], steps: Sequence[ScheduledStep]) -> tuple[Hazard, ...]:
    """Return the hazards of the main application's steps, once those of programs and the cutovers stand between them."""
    numbers = [number for number, step in enumerate(steps, 1) if not (step.program or step.only_cuts_over)]
    return tuple(hazard._replace(number=numbers[hazard.number - 1]) for hazard in hazards)


def is_new_failure(failure: Failure, reported: Sequence[Failure], changed_field: str) -> bool:
    """Return whether a change of a field has broken a rule. The life cycle of a stop on the way does not count."""
    clause = failure.outcome.clause
    is_reported = any(old.outcome.clause.id == clause.id or failure.repeats(old, [changed_field]) for old in reported)
    return not clause.life_cycle and not is_reported
