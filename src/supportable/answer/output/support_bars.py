"""The bar of each product's remaining support, on one scale for all reports."""

from typing import NamedTuple

from supportable.answer.answer import Answer
from supportable.answer.groups import Group, group_for, is_soon
from supportable.answer.stack_row import RowStatus, StackRow
from supportable.facts.dates import days_between

YEARS = 5
_WIDTH_MIN = 2
"""In per cent, so that the last days of support can still be seen."""


class SupportBar(NamedTuple):
    """The group of one product, and its remaining support in per cent of `YEARS`; `None` if no end is known."""

    group: Group
    width: int | None


def support_bar(row: StackRow, answer: Answer) -> SupportBar:
    """Return the bar of a row of the stack."""
    is_supported = row.status is RowStatus.SUPPORTED
    # One rule dates all releases, so it may pass for this row and fail for another node's.
    has_problem = not is_supported and any(problem.clause in row.clauses for problem in answer.findings)
    group = group_for(needs_action=has_problem, ends_soon=is_soon(row.first_end, answer.as_of), is_confirmed=is_supported)
    if not is_supported or not row.first_end or not answer.as_of:
        return SupportBar(group, 0 if row.ended else None)
    share = round(100 * days_between(answer.as_of, row.first_end) / (YEARS * 365))
    return SupportBar(group, min(100, max(_WIDTH_MIN, share)))
