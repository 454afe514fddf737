"""The lines that several text reports about a support case share: its heading, and the source of a rule (a clause)."""

from collections.abc import Iterator, Mapping

from supportable.case.log.case_file import CaseFile
from supportable.case.log.commands import closed_by
from supportable.case.output import brief
from supportable.case.words import TimeFormatter
from supportable.formatting.words import printable, wrap_lines
from supportable.policy.engine.clauses import Clause, Pack
from supportable.verdict.words import cite_clause


def quotation_lines(clause: Clause, packs: Mapping[str, Pack], width: int, indent: int, text: str = "") -> Iterator[str]:
    """Yield the vendor's words for a clause, and their place. Without a quotation, yield our summary unless `text` already has it."""
    if clause.id in packs:
        quote, place = cite_clause(clause, packs[clause.id])
        if quote or clause.says not in text:
            yield from wrap_lines(f'"{quote}"' if quote else clause.says, width, indent, indent + 1)
        yield from wrap_lines(f"{place}; {clause.id}", width, indent, indent + 2)


def full_heading(case: CaseFile, format_time: TimeFormatter, width: int) -> Iterator[str]:
    """Yield the title of a case, whether it is open, the support status of its deployment, and its third-party products."""
    opening, state = case.opening, case.ledger.state
    yield from wrap_lines(f"{case.id}: {printable(opening['title'])}", width, 0, 2)
    closing = closed_by(case.log)
    if closing is not None:
        status = f"closed as {state.end} on {format_time(closing.body['when'])}"
    else:
        status = f"open since {format_time(opening['when'])}"
    yield from wrap_lines(f"{status}; {printable(opening['deployment']['name'])}, as of {opening['as_of']}", width, 0, 2)
    yield from brief.answer_lines(case.answer, case.verdict, width)
    yield from brief.component_lines(case, width)
