"""Looks up whether an application's release runs on an operating system, in its vendor's tables.

A rule says whether a pair is supported today. An upgrade also passes through pairs whose support has ended, so an expired row counts here.
"""

from collections.abc import Iterable, Iterator
from enum import Enum, auto

from supportable.facts.conditions import Condition, Matrix, Row
from supportable.facts.field_names import OS_RELEASE, WORKLOAD_RELEASE
from supportable.facts.fields import FIELDS
from supportable.facts.scopes import KnownValues, truth_for
from supportable.facts.truth import FALSE, TRUE
from supportable.policy.engine.clauses import Pack, matrices_read
from supportable.policy.engine.compile import Compiled


class PairStatus(Enum):
    """What the tables say about an application's release on an operating system."""

    LISTED = auto()
    OMITTED = auto()
    """The release is listed for other releases of this operating system only."""
    NO_TABLE = auto()


def look_up_pair(node: KnownValues, packs: Iterable[Compiled]) -> PairStatus | None:
    """Return what the tables say about the two releases of a node; `None` if it lacks one."""
    release, os_release = node.get(WORKLOAD_RELEASE), node.get(OS_RELEASE)
    if not isinstance(release, str) or not isinstance(os_release, str):
        return None
    rows = [row for row in _rows_for(node, packs) if _admits(row, {WORKLOAD_RELEASE: release})]
    if any(_admits(row, {OS_RELEASE: os_release}) for row in rows):
        return PairStatus.LISTED
    # Vendors drop a release from their tables when it ends, so expired rows are no complete list.
    current = [row for row in rows if not row.has_expired]
    family = next((family for family in FIELDS[OS_RELEASE].families if os_release in family), ())
    has_table = any(_admits(row, {OS_RELEASE: other}) for row in current for other in family)
    return PairStatus.OMITTED if has_table else PairStatus.NO_TABLE


def _rows_for(node: KnownValues, packs: Iterable[Compiled]) -> Iterator[Row]:
    for compiled in packs:
        for applies, table in compiled.cached_result(_list_os_tables):
            if truth_for(applies, node) is not FALSE:
                yield from (row for row in (*table.rows, *table.ended) if row.listed or row.has_expired)


def _admits(row: Row, values: KnownValues) -> bool:
    return all(truth_for(cell, values) is not FALSE for cell in row.cells if cell is not None)


def _list_os_tables(pack: Pack) -> list[tuple[Condition, Matrix]]:
    """Return the tables that list operating systems for an application, each with the scope of its rule."""
    os_tables = {table.id: table for table in pack.matrices if OS_RELEASE in table.columns and table.unlisted is not TRUE}
    tables = []
    for clause in pack.clauses if os_tables else ():
        if clause.kind != "requirement" or clause.life_cycle:
            continue
        for name in matrices_read(clause):
            if name in os_tables and (WORKLOAD_RELEASE in os_tables[name].columns or "product-on-system" in clause.answers):
                tables.append((clause.applies, os_tables[name]))
    return tables
