"""Selects the past and coming ends of support from an assessment's lists, as fleets and the console count them."""

from collections.abc import Iterable
from typing import NamedTuple

from supportable.answer.answer import Answer, describe_release_end
from supportable.answer.assessment import RuleEvaluation
from supportable.answer.caveats import End, EndKind
from supportable.answer.evaluation.evaluator import Evaluator
from supportable.answer.life_cycle.dated_tables import release_field
from supportable.answer.life_cycle.end_dates import TIME_TO_UPDATE
from supportable.answer.problem import Problem
from supportable.answer.problems.failures import FailureBasis, problems_of
from supportable.answer.status import LIMITED
from supportable.formatting.words import capitalised


class Ending(NamedTuple):
    """The last date of support, and a sentence about what ends."""

    day: str
    text: str


def name_deadline(text: str) -> str:
    """Return what happens on the day of an ending, for a subject line. The margin after a planned end is no end of support."""
    # The console stores only the day and the text of an ending.
    return "an update is due" if text.startswith(TIME_TO_UPDATE) else "support ends"


def list_coming_ends(assessment: RuleEvaluation) -> tuple[Ending, ...]:
    """Return the next end of each release that is in full or limited support, and the end of extended support that was bought."""
    limited_fields = _fields_with_limited_support(assessment) if any(end.is_later_phase for end in assessment.end_dates) else set()
    first_days: dict[str, str] = {}
    for end in assessment.end_dates_with_programs:
        if end.ends_support or (end.kind is EndKind.LIFE_CYCLE and end.field in limited_fields):
            first_days.setdefault(end.text, end.day)
    return tuple(sorted(Ending(day, text) for text, day in first_days.items()))


def list_system_ends(answer: Answer) -> list[End]:
    """Return the ends that no release shows by itself: of update streams, and of other dated tables on any other day."""
    ends = answer.outlook.deadlines
    explained_days = {end.day for end in ends if end.ends_support}
    return [end for end in ends if end.kind is EndKind.STREAM or (end.kind is EndKind.RULE and end.day not in explained_days)]


def with_paid_ends(release_ends: Iterable[Ending | Problem], answer: Answer) -> list[Ending | Problem]:
    """Return the ends that a system's releases have by themselves, with the last day of each purchase in place of the end that it moves."""
    running = [(row.product, row.paid) for row in answer.stack if row.paid and not row.paid.has_lapsed]
    # Another product, or a node without the purchase, may still end on that day.
    remaining_days = {problem.last_day for problem in answer.findings} | {row.next_end for row in answer.stack}
    moved_days = {day for _, paid in running for day in (paid.regular_end, paid.offered_until)} - remaining_days - {""}
    ends = [end for end in release_ends if (end.day if isinstance(end, Ending) else end.last_day) not in moved_days]
    for product, paid in running:
        deadlines = [end for end in answer.outlook.deadlines if end.day == paid.last_day and end.bought]
        if paid.last_day > paid.regular_end and set(deadlines).isdisjoint(list_system_ends(answer)):
            text = next((end.text for end in deadlines if end.product == product), paid.describe_end(product))
            ends.append(Ending(paid.last_day, capitalised(text)))
    return list(dict.fromkeys(ends))


def with_waived_ends(release_ends: Iterable[Ending | Problem], answer: Answer) -> list[Ending | Problem]:
    """Return the ends that a system's releases have by themselves, with the last day of each waiver in place of the end that it moves."""
    waivers = answer.outlook.waivers
    waived_rules = {end.clause for end in waivers} - {problem.clause for problem in answer.findings}
    moved = {describe_release_end(end.product) for end in waivers if end.product}
    ends = [end for end in release_ends if (end.text not in moved if isinstance(end, Ending) else end.clause not in waived_rules)]
    return [*ends, *(Ending(end.day, capitalised(end.text)) for end in waivers)]


def _fields_with_limited_support(assessment: RuleEvaluation) -> set[str | None]:
    """Return the fields of the releases that have limited support for certain, and no extended support."""
    evaluator = Evaluator(assessment.stated, assessment.context.cache)
    limited_fields, other_fields = set(), set()
    for failure in assessment.failures:
        if not failure.outcome.clause.life_cycle:
            continue
        if not failure.bought and all(problem.status == LIMITED and not problem.unless for problem in problems_of(failure, evaluator)):
            limited_fields.add(release_field(failure.outcome))
        else:
            other_fields.add(release_field(failure.outcome))
    return limited_fields - other_fields


def list_past_ends(assessment: RuleEvaluation) -> tuple[Problem, ...]:
    """Return a problem for each release whose support has ended."""
    evaluator = Evaluator(assessment.stated, assessment.context.cache)
    by_text: dict[str, Problem] = {}
    for failure in assessment.failures:
        # Which stream a node has depends on its application too.
        if failure.outcome.clause.life_cycle and not failure.bought and failure.basis is not FailureBasis.BY_OWN_STREAM:
            by_text |= {problem.text: problem for problem in problems_of(failure, evaluator)}
    for program in assessment.dated_programs:
        by_text |= {problem.text: problem for problem in program.list_problems()}
    return tuple(by_text.values())
