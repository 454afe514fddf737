"""No line of an answer contradicts another. Each law reads the answer's records, and yields what breaks it."""

from collections.abc import Iterator

from supportable.answer.answer import Answer
from supportable.answer.assuming.assumptions import FOR_OTHER_NODES
from supportable.answer.output.entries import choose_questions, list_risky_assumptions
from supportable.answer.problem import Problem
from supportable.facts.field_names import NODES, ROLLING_UPGRADE


def _list_certain(answer: Answer) -> list[Problem]:
    """A problem that a purchase would lift is rightly asked about."""
    return [problem for problem in answer.findings if not problem.unless]


def passed_problems(answer: Answer) -> Iterator[str]:
    for problem in _list_certain(answer):
        for check in answer.other_checks:
            is_its_condition = check.condition and check.clause.rpartition(".")[0] == problem.rule
            if not check.by_waiver and (check.clause == problem.clause or is_its_condition):
                yield f"{problem.clause} fails, and {check.clause} passes"


def unchecked_problems(answer: Answer) -> Iterator[str]:
    for problem in _list_certain(answer):
        causes = {field for field, _ in problem.cause}
        yield from (f"{field} fails {problem.clause}, and is unchecked" for field in causes.intersection(answer.not_judged))
        for words in filter(None, (place.words for place in problem.where)):
            quoting = [item for item in answer.unchecked_items if f" {words} " in item.replace("`", " ")]
            yield from (f"{item} fails {problem.clause}, and is unchecked" for item in quoting)


def problems_to_confirm(answer: Answer) -> Iterator[str]:
    for problem in _list_certain(answer):
        # What some nodes get wrong may still be unknown of the others.
        causes = {field for field, _ in problem.cause if not field.startswith(NODES) or not problem.without_nodes}
        for assumption in list_risky_assumptions(answer):
            if assumption.condition and not assumption.condition.endswith(FOR_OTHER_NODES) and causes.intersection(assumption.fields):
                yield f"{assumption.fields} fails {problem.clause}, and is to be confirmed"


def denied_problems(answer: Answer) -> Iterator[str]:
    apart = answer.apart_from_end
    if apart is None or apart.status != "supported" or len({problem.text for problem in answer.shown_problems}) < 2:
        return
    if (
        any(note.startswith(apart.headline) and note not in answer.remarks.side_notes for note in answer.notes)
        and "no problem" in apart.headline
    ):
        yield "no other problem is said to be found, above a second one"


def questions_taken_for_granted(answer: Answer) -> Iterator[str]:
    finishes = any(step.behind is not None for step in answer.next_steps)
    if finishes and any(question.fields == (ROLLING_UPGRADE,) for question in choose_questions(answer)):
        yield "it asks whether an upgrade is in progress, and says to finish it"


def list_contradictions(answer: Answer) -> Iterator[str]:
    for law in (passed_problems, unchecked_problems, problems_to_confirm, denied_problems, questions_taken_for_granted):
        yield from law(answer)
