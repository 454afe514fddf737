"""Adds up the plans of a fleet into a budget: how many servers move from which product to which target, and in which quarter.

    2027 Q1  SQL Server 2016  SQL Server 2022  2 systems  4 servers

A system counts in each line that it has work in. The hosts below guests (virtual machines) are upgraded once, when the first needs it.
"""

from collections.abc import Iterable
from dataclasses import dataclass, field

from supportable.answer.groups import URGENT
from supportable.fleet.output.workbook import BudgetRow
from supportable.fleet.planning.configuration_plans import ConfigurationPlan
from supportable.fleet.planning.tasks import ReleaseMove
from supportable.fleet.statement import ListedSystem
from supportable.formatting.numbers import many
from supportable.report.system_rows import ROWS_MAX, list_names

_NOT_PLANNED = ReleaseMove("Not planned", "See the fix on the first sheet")
_OTHER_WORK = "Other work"


@dataclass
class _BudgetLine:
    """The first day on which a move is due, the systems that make it, and the number of guests whose hosts do."""

    day: str
    systems: list[ListedSystem] = field(default_factory=list)
    guests: int = 0


def list_budget(planned: Iterable[tuple[ListedSystem, ConfigurationPlan | None]], today: str) -> list[BudgetRow]:
    """Return the lines by quarter and product. What is urgent and has no steps gets one too, so that the budget does not look complete."""
    lines: dict[tuple[ReleaseMove, str], _BudgetLine] = {}
    for system, plan in planned:
        tasks = plan.work if plan else ()
        lacks_full_plan = plan is None or not tasks or plan.leaves_problem
        if lacks_full_plan and system.answer.group in URGENT:
            day = today if system.answer.needs_action else system.answer.until or today
            lines.setdefault((_NOT_PLANNED, name_quarter(day)), _BudgetLine(day)).systems.append(system)
        for task in tasks:
            day = task.by or today
            quarter = "" if task.hosts else name_quarter(day)
            for move in task.moves or [ReleaseMove(_OTHER_WORK, "; ".join(step.title for step in task.steps))]:
                # What makes time for the other steps must be bought at once.
                due, key = (today, name_quarter(today)) if move.is_extension else (day, quarter)
                line = lines.setdefault((move, key), _BudgetLine(due))
                line.day = min(line.day, due)
                if task.is_on_hosts_of_guest:
                    line.guests += 1
                else:
                    line.systems.append(system)
    rows = [_make_row(move, line) for (move, _), line in lines.items()]
    return sorted(rows, key=lambda row: (row.quarter, row.product.casefold(), row.target))


def name_quarter(day: str) -> str:
    """Return the quarter of a day, in a form that sorts.

    >>> name_quarter("2027-03-31"), name_quarter("2027-10-01")
    ('2027 Q1', '2027 Q4')
    """
    return f"{day[:4]} Q{(int(day[5:7]) + 2) // 3}"


def _make_row(move: ReleaseMove, line: _BudgetLine) -> BudgetRow:
    names = sorted(system.name for system in line.systems)
    system_names = [list_names(names[:ROWS_MAX], len(names))] if names else []
    if line.guests:
        system_names.append(f"The hosts of {many(line.guests, 'guest')}; only hosts that the inventory lists are counted.")
    servers = sum(len(system.machines) or 1 for system in line.systems)
    return BudgetRow(name_quarter(line.day), move.product, move.target, len(names), servers, system_names)
