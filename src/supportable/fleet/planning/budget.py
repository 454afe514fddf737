"""Adds up the plans of a fleet into a budget: what each owner needs for which product, and in which quarter.

    2027 Q1  DBA  New release  SQL Server 2016  SQL Server 2022  2 systems  4 servers  64 cores

One sheet has the next twelve months, and another the later years. A server counts in each line that it has work in.
The hosts below guests (virtual machines) are upgraded once, when the first needs it.
"""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from supportable.answer.groups import URGENT, is_soon
from supportable.fleet.planning.configuration_plans import ConfigurationPlan, Outcome
from supportable.fleet.planning.tasks import MoveKind, ReleaseMove
from supportable.fleet.reports.plan_words import name_item
from supportable.fleet.statement import YEAR_DAYS, ListedSystem
from supportable.fleet.workbooks.columns import Cell, Column, Sheet
from supportable.formatting.numbers import many, number
from supportable.plan.schedule.due import due_day
from supportable.report.system_rows import ROWS_MAX, list_names

_TOTAL = "Total"
_NOT_PLANNED = ReleaseMove("", "See the fix on the first sheet", MoveKind.NOT_PLANNED)


class _Booking(NamedTuple):
    """One move of one server, or of the host below it."""

    move: ReleaseMove
    day: str
    system: ListedSystem
    server: str
    owner: str
    is_on_hosts: bool = False
    is_below_guest: bool = False


class _Line(NamedTuple):
    """A row of a sheet, and the bookings that it adds up."""

    quarter: str
    owner: str
    move: ReleaseMove
    bookings: Sequence[_Booking]

    @property
    def systems(self) -> set[str]:
        """The names of its systems, without guests whose hosts have the work."""
        return {booking.system.name for booking in self.bookings if not booking.is_below_guest}

    @property
    def cores(self) -> list[int | None]:
        """The cores of each of its servers."""
        servers = {(booking.system.name, booking.server): booking.system for booking in self.bookings if not booking.is_below_guest}
        return [system.cores.get(server) for (_, server), system in servers.items()]


def make_budget(
    systems: Sequence[ListedSystem], planned: Iterable[tuple[ConfigurationPlan | None, Sequence[str]]], today: str
) -> list[Sheet[_Line]]:
    """Return the sheets of the budget. `planned` has the plan of each system, if any, and its nodes in the order of that plan."""
    bookings: list[_Booking] = []
    for system, (plan, nodes) in zip(systems, planned, strict=True):
        bookings += _skip_stops(_list_bookings(system, plan, nodes or [system.name], today))
    bookings = list(_share_hosts(bookings))
    columns: list[Column[_Line]] = [
        Column("Quarter", 10, lambda line: line.quarter),
        Column("Owner", 17, lambda line: line.owner),
        Column("Kind", 19, lambda line: line.move.kind),
        Column("Product", 30, lambda line: line.move.product),
        Column("Target", 32, lambda line: line.move.target),
        Column("Systems", 10, lambda line: len(line.systems) or ""),
        Column("Servers", 10, lambda line: len(line.cores) or ""),
        Column("Cores", 12, _add_cores),
        Column("Price", 12, lambda _: ""),  # The reader fills it in.
        Column("Which", 34, _name_systems),
    ]
    near = [booking for booking in bookings if is_soon(booking.day, today, YEAR_DAYS)]
    sheets = [Sheet("Budget", columns, _list_lines(near), _list_totals(near, "All in the next twelve months"))]
    if later := [booking for booking in bookings if not is_soon(booking.day, today, YEAR_DAYS)]:
        sheets.append(Sheet("Later years", columns, _list_lines(later), _list_totals(later, "All in later years")))
    return sheets


def _list_bookings(system: ListedSystem, plan: ConfigurationPlan | None, servers: Sequence[str], today: str) -> Iterator[_Booking]:
    answer = system.answer
    tasks = plan.work if plan else ()
    lacks_full_plan = plan is None or not tasks or plan.outcome is Outcome.NO_WAY
    if lacks_full_plan and answer.group in URGENT:
        # It gets a line too, so that the budget does not look complete.
        day = today if answer.needs_action else answer.until or today
        yield from (_Booking(_NOT_PLANNED, day, system, server, system.owner) for server in servers)
    for task in tasks:
        other_work = [ReleaseMove("", "; ".join(task.titles), MoveKind.OTHER, node) for node in task.lagging_nodes or [None]]
        for move in task.moves or other_work:
            # Extended support makes time for the other steps, so it must be bought at once.
            day = today if move.kind is MoveKind.EXTENSION else max(due_day(task.due, today=today), today)
            for server in servers:
                if move.node is None or name_item(move.node, servers) == server:
                    yield _Booking(move._replace(node=None), day, system, server, system.owner, bool(task.hosts), task.is_on_hosts_of_guest)


def _skip_stops(bookings: Iterable[_Booking]) -> list[_Booking]:
    """Join the upgrades of a server within a year: A to B and B to C become A to C, which is needed on the day of the first."""
    joined: list[_Booking] = []
    for booking in bookings:
        recent = [earlier for earlier in joined if earlier.server == booking.server and is_soon(booking.day, earlier.day, YEAR_DAYS)]
        stops = [earlier for earlier in recent if booking.move.kind is MoveKind.UPGRADE and earlier.move.target == booking.move.product]
        joined = [earlier for earlier in joined if earlier not in stops]
        joined += [stop._replace(move=ReleaseMove(stop.move.product, booking.move.target)) for stop in stops] or [booking]
    return joined


def _share_hosts(bookings: Sequence[_Booking]) -> Iterator[_Booking]:
    """Move each upgrade of hosts to the first day on which it is needed. A guest's owner does not pay for it."""
    on_hosts = sorted((booking for booking in bookings if booking.is_on_hosts), key=lambda booking: booking.day, reverse=True)
    first_days = {booking.move: booking.day for booking in on_hosts}
    owners = {booking.move: booking.owner for booking in on_hosts if not booking.is_below_guest}
    for booking in bookings:
        if booking.is_below_guest:
            booking = booking._replace(owner=owners.get(booking.move, ""))
        yield booking._replace(day=first_days[booking.move]) if booking.is_on_hosts else booking


def name_quarter(day: str) -> str:
    """Return the quarter of a day, in a form that sorts.

    >>> name_quarter("2027-03-31"), name_quarter("2027-10-01")
    ('2027 Q1', '2027 Q4')
    """
    return f"{day[:4]} Q{(int(day[5:7]) + 2) // 3}"


def _list_lines(bookings: Iterable[_Booking]) -> list[_Line]:
    groups: dict[tuple[str, str, ReleaseMove], list[_Booking]] = {}
    for booking in bookings:
        groups.setdefault((name_quarter(booking.day), booking.owner, booking.move), []).append(booking)
    lines = [_Line(*key, group) for key, group in groups.items()]
    return sorted(lines, key=lambda line: (line.quarter, list(MoveKind).index(line.move.kind), line.move.product.casefold(), line[:3]))


def _list_totals(bookings: Sequence[_Booking], name_of_all: str) -> list[_Line]:
    """Return a total for each new release that has several lines, and for each kind."""
    upgrades = [booking for booking in bookings if booking.move.kind is MoveKind.UPGRADE]
    totals = []
    for target in sorted({booking.move.target for booking in upgrades}):
        of_target = [booking for booking in upgrades if booking.move.target == target]
        if len(_list_lines(of_target)) > 1:
            totals.append(_Line(_TOTAL, "", ReleaseMove("", target), of_target))
    for kind in MoveKind:
        if of_kind := [booking for booking in bookings if booking.move.kind is kind]:
            totals.append(_Line(_TOTAL, "", ReleaseMove("", name_of_all, kind), of_kind))
    return totals


def _add_cores(line: _Line) -> Cell:
    known = sum(filter(None, line.cores))
    is_partial = known and not all(line.cores)  # Exports write 0 where they do not know.
    return f"at least {number(known)}" if is_partial else known or ""


def _name_systems(line: _Line) -> list[str]:
    if line.quarter == _TOTAL:
        return ["Each server is counted once."]
    names = sorted(line.systems)
    texts = [list_names(names[:ROWS_MAX], len(names))] if names else []
    if guests := len({booking.system.name for booking in line.bookings if booking.is_below_guest}):
        texts.append(f"The hosts of {many(guests, 'guest')}; only hosts that the inventory lists are counted.")
    return texts
