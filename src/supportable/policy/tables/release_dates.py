"""The dates in the vocabularies' entries for releases, and the rows that a table takes from them.

A date is written only there. Plans read it directly, other rules and examples refer to it
(`policy/parsing/date_references.py`), and lint finds a copy.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from supportable.facts.catalogue import per_catalogue
from supportable.facts.conditions import Is, Order, Present, Row
from supportable.facts.dates import ValidityPeriod, add_days, next_date, years_after
from supportable.facts.fact import Value
from supportable.facts.vocabulary import release_date_tables

OUT = "out"
"""The name of the release date, where a table asks for an end."""

GRACE_DAYS = 90
"""An end that was only planned counts as reached this many days later."""

SHORT_TERM = "short_term"
"""The key that marks the entry of a short-term release."""

_SHORT_TERM_YEARS = 2

Cell = Is | Order | Present


class DatedRelease(NamedTuple):
    """A release with its dates, and the documents that give them. `row` is its id in a table, and `out` is empty if it is not known.

    `narrowed_by` limits the entry to an update, an edition or a range of versions. Each of `ends` has the dates that were published
    for it, oldest first. `as_of` is the day on which they were last compared with endoflife.date, and `revision` cites that comparison.
    """

    documents: tuple[str, ...]
    row: str
    field: str
    value: Value
    narrowed_by: tuple[Cell, ...]
    out: str
    ends: Mapping[str, tuple[ValidityPeriod, ...]]
    as_of: str = ""
    revision: str = ""
    planned: tuple[str, ...] = ()
    """The names of the ends that were only planned."""
    short_term: bool = False

    @property
    def cells(self) -> dict[str, Cell]:
        """The tests that select the release, by field."""
        return {self.field: Is(self.field, (self.value,)), **{cell.field: cell for cell in self.narrowed_by}}

    @property
    def cells_when_out(self) -> dict[str, Cell]:
        """The tests that select what became available on `out`. Update 0 is the release itself."""
        updates = (cell for cell in self.narrowed_by if cell.field != self.field and cell != Is(cell.field, (0,)))
        return {self.field: Is(self.field, (self.value,)), **{cell.field: cell for cell in updates}}


class RowsFrom(NamedTuple):
    """What a table takes from the releases of `documents`, or from those whose row or value is in `only`.

    A row lasts until the first end in `until` that its release has. With `after`, it begins on the day after that end.
    """

    documents: tuple[str, ...]
    until: tuple[str, ...]
    after: str
    only: tuple[str, ...]


@per_catalogue
def dated_releases() -> tuple[DatedRelease, ...]:
    """Return the releases of all packs. Where two packs have the dates of one document, those of the later pack count.

    A pack that dates only other releases adds to them.
    """
    dated: list[DatedRelease] = []
    seen: set[str] = set()
    for releases in release_date_tables():
        documents = {document for release in releases for document in release.documents}
        repeated = documents & seen
        replaced = {document for document in repeated if _have_same_release(_dated_by(document, releases), _dated_by(document, dated))}
        if replaced:
            dated = [release for release in dated if replaced.isdisjoint(release.documents)]
        dated += releases
        seen |= documents
    return tuple(dated)


@per_catalogue
def source_dates() -> dict[tuple[str, object], str]:
    """Return the day on which each release, by field and value, was last compared with endoflife.date."""
    return {(release.field, release.value): release.as_of for release in dated_releases() if release.as_of}


def _dated_by(document: str, releases: Iterable[DatedRelease]) -> list[DatedRelease]:
    return [release for release in releases if document in release.documents]


def _have_same_release(first: Sequence[DatedRelease], second: Sequence[DatedRelease]) -> bool:
    return any((release.value, release.narrowed_by) == (other.value, other.narrowed_by) for release in first for other in second)


def _list_added_releases(document: str, own: Sequence[DatedRelease]) -> list[DatedRelease]:
    """Return the releases that later packs add to a pack's own. A pack that has one of the same releases is another copy instead."""
    tables = [_dated_by(document, releases) for releases in release_date_tables()]
    added: list[DatedRelease] = []
    for releases in reversed(tables):
        if releases == own:
            return added
        if not _have_same_release(releases, [*own, *added]):
            added = [*releases, *added]
    return []


def releases_by_row(document: str, own_releases: Sequence[DatedRelease]) -> list[DatedRelease]:
    """Return the latest entry for each row of a document; `own_releases` win. A copy that lacks a row or an end does not remove it."""
    by_row: dict[str, DatedRelease] = {}
    for releases in (*release_date_tables(), own_releases):
        for release in _dated_by(document, releases):
            by_row[release.row] = release._replace(ends={**by_row.get(release.row, release).ends, **release.ends})
    return list(by_row.values())


def numbers_in(release: str) -> tuple[int, ...]:
    """Return the numbers in the id of a release, by which releases are sorted."""
    return tuple(int(number) for number in re.findall(r"[0-9]+", release))


def is_later_release(release: str, known: Sequence[str]) -> bool:
    """Return whether an id continues a series: it begins like the newest one, has a higher number, and is no minor release.

    >>> [is_later_release(release, ["acme-9", "acme-10"]) for release in ("acme-11", "acme-8", "amce-11", "acme-10.2")]
    [True, False, False, False]
    """
    if release.rpartition(".")[0] in known:
        return False
    newest = max(known, key=numbers_in, default="")
    prefix = re.split(r"[0-9]", newest)[0]
    return re.fullmatch(rf"{re.escape(prefix)}[0-9][a-z0-9.-]*", release) is not None and numbers_in(release) > numbers_in(newest)


def may_be_short_term(out: str, until: str | None) -> bool:
    """Return whether the dates of a release fit a short-term one. Those from before a vendor had both kinds lasted for years.

    >>> [may_be_short_term("2023-04-20", until) for until in ("2024-01-20", None, "2028-04-20")]
    [True, True, False]
    """
    return until is None or until < years_after(out, _SHORT_TERM_YEARS)


def next_number(releases: Sequence[str]) -> str:
    """Return the first version after the newest of these numbered releases.

    >>> next_number(["8.0", "9.1"]), next_number(["9"])
    ('9.2', '10')
    """
    *first, last = max(map(numbers_in, releases)) or (0,)
    return ".".join(map(str, (*first, last + 1)))


def releases_of(documents: Iterable[str], own: Sequence[DatedRelease]) -> list[DatedRelease]:
    """Return the releases that these documents date: a pack's `own` if it has the document, and otherwise those of other packs."""
    releases: list[DatedRelease] = []
    for document in documents:
        in_own = _dated_by(document, own)
        releases += [*in_own, *_list_added_releases(document, in_own)] if in_own else _dated_by(document, dated_releases())
    return releases


def rows_from(request: RowsFrom, releases: Iterable[DatedRelease], columns: Sequence[str]) -> Iterator[Row]:
    """Yield a table's rows. A release is omitted if it lacks the date, or if the columns cannot tell it from the others."""
    for release in releases:
        cells = release.cells_when_out if request.until == (OUT,) else release.cells
        is_wanted = not {release.row, release.value}.isdisjoint(request.only) if request.only else cells.keys() <= set(columns)
        used_ids: set[str] = set()
        for dates in _periods(release, request) if is_wanted else ():
            suffix = "-projected" if dates.until else "-without-end"
            row_id = release.row + suffix if dates.withdrawn else release.row
            if row_id in used_ids:
                row_id += f"-{dates.published}"
            used_ids.add(row_id)
            in_columns = tuple(cells.get(column) for column in columns)
            row = Row(row_id, in_columns, dates=dates, imported=bool(release.revision), follows_source=bool(release.as_of))
            if dates.until and _choose_end(release, request) in release.planned:
                with_grace = dates._replace(until=add_days(dates.until, GRACE_DAYS))
                row = row._replace(dates=with_grace, planned_end=dates.until)
            yield row


def _choose_end(release: DatedRelease, request: RowsFrom) -> str:
    return next((name for name in request.until if name in release.ends), "")


def _periods(release: DatedRelease, request: RowsFrom) -> list[ValidityPeriod]:
    if request.until == (OUT,):
        return [ValidityPeriod(until=add_days(release.out, -1))] if release.out else []
    history = release.ends.get(_choose_end(release, request), ())
    if not request.after:
        return list(history)
    earlier_end = release.ends[request.after][-1].until if request.after in release.ends else None
    if earlier_end is None:
        return []
    return [dates._replace(since=next_date(earlier_end)) for dates in history if dates.until is None or dates.until > earlier_end]
