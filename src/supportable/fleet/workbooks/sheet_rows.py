"""Fills a workbook with a row for each system: why it is in its group of urgency (such as "Act now"), and what to do about it.

An *answer* is what `check` says of a system. Many systems share one, which is put into words once.
"""

from collections.abc import Iterable, Iterator, Sequence

from supportable.answer.answer import Answer
from supportable.answer.groups import Group
from supportable.answer.output.next_step_words import describe_due, describe_extensions, describe_urgent_extensions, is_any_due_pressing
from supportable.answer.status import OPEN
from supportable.fleet.output.workbook import SheetRow, Sheets
from supportable.fleet.statement import ListedSystem
from supportable.fleet.undated_software import advise_on_software
from supportable.report.row_causes import worst_finding
from supportable.report.system_rows import make_row


def fill_with_answers(sheets: Sheets, systems: Sequence[ListedSystem]) -> None:
    """Add a row for each system, in their order, and the statement."""
    sheets.systems = list_sheet_rows(systems)
    sheets.listed = systems


def list_sheet_rows(systems: Iterable[ListedSystem]) -> list[SheetRow]:
    """Return each system with the date of its cause, its fixes, and its accepted risks and waivers."""
    by_answer: dict[int, SheetRow] = {}
    rows = []
    for system in systems:
        if id(system.answer) not in by_answer:
            by_answer[id(system.answer)] = _describe_answer(system.answer)
        answer_row = by_answer[id(system.answer)]
        exceptions = (*(f"{problem} {note}" for problem, note in system.accepted.items()), *answer_row.exceptions)
        system_row = answer_row._replace(system=system.name, owner=system.owner, machines=system.machines, labels=system.labels)
        rows.append(system_row._replace(exceptions=exceptions))
    return rows


def _describe_answer(answer: Answer) -> SheetRow:
    row = make_row(answer)
    products = list(dict.fromkeys(product.product for product in answer.stack if not product.is_only_mentioned))
    waivers = [check.text for check in answer.fine if check.by_waiver]
    return SheetRow(system="", owner="", row=row, deadline=row.day, fixes=list_fixes(answer), products=products, exceptions=waivers)


def list_fixes(answer: Answer) -> list[str]:
    """Return what `check` says to do, in its order."""
    fixes = [describe_urgent_extensions(answer), *(_list_fixes_of_problems(answer) if answer.findings else answer.remarks.remedies)]
    if is_any_due_pressing(answer):
        fixes += describe_due(answer)
    else:
        # Extended support is then mentioned only for what has ended, or cannot be upgraded in time.
        pressing_steps = [step for step in answer.next_steps if step.ended or step.is_time_short]
        answer = answer._replace(next_steps=tuple(pressing_steps))
    if extensions := describe_extensions(answer):
        fixes.append(f"Or extend: {extensions}")
    if answer.group is Group.UNKNOWN:
        if answer.status == OPEN and not answer.remarks.remedies and not answer.certainty.is_unknown_only_for_software:
            fixes.append("Add what is not known to the inventory, and check again.")
        fixes += advise_on_software(answer.typed_words.undated_software)
    return list(filter(None, fixes))


def _list_fixes_of_problems(answer: Answer) -> Iterator[str]:
    worst = worst_finding(answer)
    assert worst is not None
    yield worst.fix or ""
    # The row's cause names only the worst problem, and the reader has nothing but this sheet. So the others are listed here.
    moves = [worst.move]
    for similar_problems in answer.problem_groups:
        if worst in similar_problems:
            continue
        problem = similar_problems[0]
        if problem.general_fix and problem.move and problem.move in moves:
            fix = "The same move fixes that."
        else:
            fix = problem.fix or ""
        yield f"Also: {problem.text} {fix}".rstrip()
        moves.append(problem.move)
