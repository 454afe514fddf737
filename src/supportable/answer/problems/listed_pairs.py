"""Words a table that pairs an application with operating systems by edition and service pack."""

from collections.abc import Iterable
from typing import NamedTuple

from supportable.answer.problems.sentences import cell_in_words
from supportable.facts.conditions import Is, Order, Present, Row, holds
from supportable.facts.field_names import OS_EDITION, OS_RELEASE, SERVICE_PACK, WORKLOAD_RELEASE
from supportable.facts.scopes import KnownValues
from supportable.facts.truth import FALSE
from supportable.formatting.words import joined
from supportable.policy.engine.clauses import Clause, Pack, matrices_read

_APPLICATION_FIELDS = (WORKLOAD_RELEASE, "workload.edition", SERVICE_PACK)
_OS_FIELDS = (OS_RELEASE, OS_EDITION)

_Cells = dict[str, Is | Order | Present]


class ListedPair(NamedTuple):
    """The two halves of a row, each with its cells by field."""

    application: _Cells
    system: _Cells

    def differences(self, values: KnownValues) -> set[str]:
        """Return the fields in which known values contradict the row."""
        cells = self.application | self.system
        known_fields = cells.keys() & values.keys()
        return {field for field in known_fields if holds(cells[field], values[field]) is FALSE}


def pairs_of(clause: Clause, pack: Pack) -> list[ListedPair]:
    """Return the rows of a clause's table, if that is a closed, undated list of such pairs."""
    table_ids = matrices_read(clause)
    tables = [matrix for matrix in pack.matrices if matrix.id in table_ids]
    if len(tables) != 1 or set(tables[0].columns) != {*_APPLICATION_FIELDS, *_OS_FIELDS}:
        return []
    table = tables[0]
    if table.dated or table.unlisted is not FALSE or not all(row.listed for row in table.rows):
        return []
    pairs = [ListedPair(_cells(row, _APPLICATION_FIELDS), _cells(row, _OS_FIELDS)) for row in table.rows]
    has_releases = all(WORKLOAD_RELEASE in pair.application and OS_RELEASE in pair.system for pair in pairs)
    return pairs if has_releases else []


def describe_pairs(pairs: Iterable[ListedPair]) -> list[str]:
    """Return a line for each application, with all its systems."""
    by_application: dict[str, list[ListedPair]] = {}
    for pair in pairs:
        by_application.setdefault(_name_application(pair), []).append(pair)
    return [f"{name} on {_name_systems(application_pairs)}" for name, application_pairs in by_application.items()]


def describe_nearest(pairs: Iterable[ListedPair], values: KnownValues) -> str | None:
    """Return what a node would have to run to be listed, without the half that already fits."""
    by_effort: dict[tuple[bool, bool, int], list[ListedPair]] = {}
    for pair in pairs:
        fields = pair.differences(values)
        # Another release of the application is the most work, then another of the system.
        effort = (WORKLOAD_RELEASE in fields, OS_RELEASE in fields, len(fields))
        by_effort.setdefault(effort, []).append(pair)
    if not by_effort:
        return None
    nearest = by_effort[min(by_effort)]
    changed_fields = {field for pair in nearest for field in pair.differences(values)}
    applications = list(dict.fromkeys(map(_name_application, nearest)))
    if changed_fields.isdisjoint(_OS_FIELDS):
        return joined(applications, "or")
    if changed_fields.isdisjoint(_APPLICATION_FIELDS) and WORKLOAD_RELEASE in values:
        return _name_systems(pair for pair in nearest if pair.application == nearest[0].application)
    return "; or ".join(describe_pairs(nearest))


def describe_unstated(pairs: Iterable[ListedPair], values: KnownValues) -> str:
    """Return the halves of a matching row, application or operating system, that the known values do not yet confirm."""
    fitting = [pair for pair in pairs if not pair.differences(values)]
    if not fitting:
        return ""
    best_confirmed = min(fitting, key=lambda pair: len(_named_cells(pair).keys() - values.keys()))
    halves = []
    if _named_cells(best_confirmed).keys() - values.keys():
        halves.append(_name_application(best_confirmed))
    if best_confirmed.system.keys() - values.keys():
        halves.append(_name_systems(pair for pair in fitting if pair.application == best_confirmed.application))
    return " on ".join(halves)


def _cells(row: Row, fields: tuple[str, ...]) -> _Cells:
    by_field = {cell.field: cell for cell in row.cells if cell is not None}
    return {field: by_field[field] for field in fields if field in by_field}


def _named_cells(pair: ListedPair) -> _Cells:
    # As in vendors' tables, the original release goes by its name alone.
    original = Is(SERVICE_PACK, (0,))
    return {field: cell for field, cell in pair.application.items() if cell != original}


def _name_application(pair: ListedPair) -> str:
    return " ".join(map(cell_in_words, _named_cells(pair).values()))


def _name_systems(pairs: Iterable[ListedPair]) -> str:
    by_release: dict[str, list[str]] = {}
    for pair in pairs:
        editions = by_release.setdefault(cell_in_words(pair.system[OS_RELEASE]), [])
        if OS_EDITION in pair.system:
            editions.append(cell_in_words(pair.system[OS_EDITION]))
    names = (f"{release} {joined(editions, 'or')}" for release, editions in by_release.items())
    return ", or ".join(map(str.rstrip, names))
