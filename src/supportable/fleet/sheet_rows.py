"""Fills a workbook with a row for each system: why it is in its group of urgency (such as "Act now"), and what to do about it.

An *answer* is what `check` says of a system. Many systems share one, so each system has the index of its answer (`kind`).
"""

from __future__ import annotations

from collections.abc import Iterator

from supportable.answer.answer import Answer
from supportable.answer.groups import Group
from supportable.answer.output.next_step_words import describe_due, describe_extensions, describe_urgent_extensions, is_any_due_pressing
from supportable.answer.status import OPEN
from supportable.fleet.engines.answers import AnswerCollector
from supportable.fleet.output.workbook import SheetRow, Sheets
from supportable.fleet.sheet_columns import NameCollector, name_products
from supportable.fleet.undated_software import advise_on_software
from supportable.report.row_causes import worst_finding
from supportable.report.system_rows import make_row


def fill_with_answers(sheets: Sheets, answering: AnswerCollector, names: NameCollector) -> None:
    """Add each system with the date of its cause, and its fixes."""
    rows = [make_row(answer) for answer in answering.answers()]
    fixes = [list_fixes(answer) for answer in answering.answers()]
    products = [name_products(deployment) for deployment in answering.list_examples()]
    sheets.labels = names.labels
    sheets.unknown_only_for_software = count_unknown_only_for_software(answering)
    for (key, owner, kind), (machines, labels) in zip(answering.list_systems(), names.systems, strict=True):
        sheets.systems.append(SheetRow(key, owner or "", rows[kind], rows[kind].day, fixes[kind], machines, products[kind], labels))


def count_unknown_only_for_software(answering: AnswerCollector) -> int:
    """Return how many systems are Unknown only because they run software without dates."""
    return sum(alike.labels.total() for answer, alike in answering.kinds() if answer.is_unknown_only_for_software)


def list_fixes(answer: Answer) -> list[str]:
    """Return what `check` says to do, in its order."""
    fixes = [describe_urgent_extensions(answer), *(_list_fixes_of_problems(answer) if answer.findings else answer.remedies)]
    if is_any_due_pressing(answer):
        fixes += describe_due(answer)
    else:
        # Extended support is then mentioned only for what has ended, or cannot be upgraded in time.
        pressing_steps = [step for step in answer.next_steps if step.ended or step.is_time_short]
        answer = answer._replace(next_steps=tuple(pressing_steps))
    if extensions := describe_extensions(answer):
        fixes.append(f"Or extend: {extensions}")
    if answer.group is Group.UNKNOWN:
        if answer.status == OPEN and not answer.remedies and not answer.is_unknown_only_for_software:
            fixes.append("Add what is not known to the inventory, and check again.")
        fixes += advise_on_software(answer.undated_software)
    return list(filter(None, fixes))


def _list_fixes_of_problems(answer: Answer) -> Iterator[str]:
    worst = worst_finding(answer)
    assert worst is not None
    yield worst.fix or ""
    # The row's cause names only the worst problem, and the reader has nothing but this sheet. So the others are listed here.
    moves = [worst.move]
    for similar_problems in answer.problems:
        if worst in similar_problems:
            continue
        problem = similar_problems[0]
        if problem.general_fix and problem.move and problem.move in moves:
            fix = "The same move fixes that."
        else:
            fix = problem.fix or ""
        yield f"Also: {problem.text} {fix}".rstrip()
        moves.append(problem.move)
