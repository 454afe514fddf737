"""Adds to the tasks of a plan what follows from a system's terms: renewals of paid support, and the time that an accepted risk gives."""

from collections.abc import Sequence

from supportable.answer.answer import Answer
from supportable.fleet.planning.tasks import MoveKind, Task, list_purchases, make_plain_step
from supportable.formatting.words import capitalised, printable
from supportable.plan.output.offer_words import describe_renewal, name_renewal
from supportable.plan.schedule.advice import Advice
from supportable.plan.schedule.due import Deadline, Now, due_order, earliest
from supportable.plan.schedule.offers import Renewal


def follow_terms(tasks: Sequence[Task], advice: Advice) -> tuple[Task, ...]:
    """Return the tasks with the renewals. If all problems are accepted, the urgent ones wait until an acceptance or product ends."""
    if end := _find_end_of_acceptance(advice.before):
        tasks = [task._replace(due=end, fixes_problem=False) if isinstance(task.due, Now) else task for task in tasks]
    elif not advice.renewals:
        return tuple(tasks)
    renewals = [_make_renewal(renewal, advice) for renewal in advice.renewals]
    return tuple(sorted((*renewals, *tasks), key=lambda task: due_order(task.due)))


def _find_end_of_acceptance(answer: Answer) -> Deadline | None:
    if not answer.findings or not all(problem.is_accepted for problem in answer.findings):
        return None
    acceptances = [Deadline(problem.acceptance.until, "the accepted risk ends") for problem in answer.findings if problem.acceptance]
    products = [Deadline(row.next_end, f"support for {row.product} ends") for row in answer.stack if row.next_end and not row.has_ended]
    return earliest([*acceptances, *products])


def _make_renewal(renewal: Renewal, advice: Advice) -> Task:
    due = Deadline(renewal.day, printable(f"the paid support for {renewal.product} ends"))
    step = make_plain_step(name_renewal(renewal), describe_renewal(renewal), impact="none")
    moves = list_purchases(renewal.product, capitalised(renewal.name), MoveKind.RENEWAL, advice)
    return Task(due, why=(f"{capitalised(due.because)}.",), steps=(step,), hours=0, moves=tuple(moves))
