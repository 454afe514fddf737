"""Adds up the plans of a fleet into a budget: how many servers move from which product to which target, and in which quarter.

    2027 Q1  SQL Server 2016  SQL Server 2022  2 systems  4 servers

A system counts in each line that it has work in. The hosts below guests (virtual machines) are upgraded once, when the first needs it.
"""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from supportable.answer.groups import URGENT
from supportable.fleet.answered import HostUpgrade
from supportable.fleet.planning.configuration_plans import ConfigurationPlan, Outcome
from supportable.fleet.planning.tasks import ReleaseMove
from supportable.fleet.statement import ListedSystem
from supportable.fleet.workbooks.columns import Column, Sheet
from supportable.formatting.numbers import many
from supportable.plan.schedule.due import due_day
from supportable.report.system_rows import ROWS_MAX, list_names

_NOT_PLANNED = ReleaseMove("Not planned", "See the fix on the first sheet")


class _Booking(NamedTuple):
    """One move of one system, or of the hosts below it."""

    move: ReleaseMove
    quarter: str
    system: ListedSystem
    hosts: HostUpgrade | None = None


class _Line(NamedTuple):
    """A move, the quarter in which it is first due, the systems that make it, and the number of guests whose hosts do."""

    move: ReleaseMove
    quarter: str
    systems: list[ListedSystem]
    guests: int


def make_budget(systems: Iterable[ListedSystem], plans: Iterable[ConfigurationPlan | None], today: str) -> Sheet[_Line]:
    """Return the sheet of the budget. `plans` has the plan of each system, or `None` if no rule covers it."""
    bookings: dict[object, list[_Booking]] = {}
    for system, plan in zip(systems, plans, strict=True):
        for booking in _skip_stops(_list_bookings(system, plan, today)):
            # An upgrade of hosts is one line, in whichever quarter each guest needs it.
            key = booking.move if booking.hosts else (booking.move, booking.quarter)
            bookings.setdefault(key, []).append(booking)
    lines = sorted(map(_add_up, bookings.values()), key=lambda line: (line.quarter, line.move.product.casefold(), line.move.target))
    columns: list[Column[_Line]] = [
        Column("Quarter", 10, lambda line: line.quarter),
        Column("Product", 34, lambda line: line.move.product),
        Column("Target", 40, lambda line: line.move.target),
        Column("Systems", 11, lambda line: len(line.systems)),
        Column("Servers", 11, lambda line: sum(len(system.machines) or 1 for system in line.systems)),
        Column("Price", 14, lambda _: ""),  # The reader fills it in.
        Column("Which", 60, _name_systems),
    ]
    return Sheet("Budget", columns, lines)


def _list_bookings(system: ListedSystem, plan: ConfigurationPlan | None, today: str) -> Iterator[_Booking]:
    answer = system.answer
    tasks = plan.work if plan else ()
    lacks_full_plan = plan is None or not tasks or plan.outcome is Outcome.NO_WAY
    if lacks_full_plan and answer.group in URGENT:
        # It gets a line too, so that the budget does not look complete.
        yield _Booking(_NOT_PLANNED, name_quarter(today if answer.needs_action else answer.until or today), system)
    for task in tasks:
        for move in task.moves or [ReleaseMove("Other work", "; ".join(task.titles))]:
            # Extended support makes time for the other steps, so it must be bought at once.
            day = today if move.is_extension else due_day(task.due, today=today)
            yield _Booking(move, name_quarter(day), system, task.hosts)


def _skip_stops(bookings: Iterable[_Booking]) -> list[_Booking]:
    """Join the moves of a system within a quarter: A to B and B to C become A to C."""
    joined: list[_Booking] = []
    for booking in bookings:
        stops = [earlier for earlier in joined if (earlier.quarter, earlier.move.target) == (booking.quarter, booking.move.product)]
        joined = [earlier for earlier in joined if earlier not in stops]
        joined += [stop._replace(move=ReleaseMove(stop.move.product, booking.move.target)) for stop in stops] or [booking]
    return joined


def name_quarter(day: str) -> str:
    """Return the quarter of a day, in a form that sorts.

    >>> name_quarter("2027-03-31"), name_quarter("2027-10-01")
    ('2027 Q1', '2027 Q4')
    """
    return f"{day[:4]} Q{(int(day[5:7]) + 2) // 3}"


def _add_up(bookings: Sequence[_Booking]) -> _Line:
    first = min(bookings, key=lambda booking: booking.quarter)
    systems = [booking.system for booking in bookings if not (booking.hosts and booking.hosts.is_guest)]
    return _Line(first.move, first.quarter, systems, guests=len(bookings) - len(systems))


def _name_systems(line: _Line) -> list[str]:
    names = sorted(system.name for system in line.systems)
    texts = [list_names(names[:ROWS_MAX], len(names))] if names else []
    if line.guests:
        texts.append(f"The hosts of {many(line.guests, 'guest')}; only hosts that the inventory lists are counted.")
    return texts
