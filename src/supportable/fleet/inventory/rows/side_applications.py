"""Choose the main application where the rows of one cluster or machine name several, such as SQL Server in one and IIS in another.

Rows that disagree would make the application unknown. So a row that names a lower-ranking *side* application loses its facts about it,
and only the name is recorded in the tally. If that name has a release, it is judged as a further application.
Rows of equal rank, such as those of two databases, are left to `node_versions.py`.

`clear_side_cells` does this by columns, for rows that are machines. `clear_side_rows` does it for rows that are whole clusters.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from supportable.evidence.names import name_of
from supportable.evidence.names.applications import Rank, name_application, rank_application
from supportable.evidence.names.side_applications import describes_application
from supportable.facts.field_names import EDITION, PRODUCT, RELEASE
from supportable.facts.instances import EXPRESS
from supportable.fleet.inventory.cells import Cells, differing_runs, only_where, stated_rows
from supportable.fleet.inventory.report import Tally
from supportable.fleet.inventory.rows.mapped_rows import MappedRows
from supportable.fleet.rows import KEY, unread_mark

_UNSTATED = -1


def clear_side_cells(fleet: MappedRows, cells: Mapping[str, Cells], *, starts: Any, runs: Any, keys: Any) -> dict[str, Cells]:
    """Return the cells about the application, emptied in the rows of side applications; nothing if no cluster names several.

    The rows of one cluster form a run. `starts` has the first row of each run, `keys` its key, and `runs` the run of each row.
    """
    import numpy

    if PRODUCT not in cells or not differing_runs(PRODUCT, cells[PRODUCT], starts).any():
        return {}
    coder, codes = fleet.codes[PRODUCT], cells[PRODUCT].codes
    ranks = numpy.full(len(codes), _UNSTATED)
    nowhere = numpy.zeros(len(codes), bool)
    names_release = stated_rows(cells[RELEASE]) if RELEASE in cells else nowhere
    is_express = cells[EDITION].codes == fleet.codes[EDITION].code(EXPRESS) if EDITION in cells else nowhere
    for product in coder.values:
        is_of_product = codes == coder.code(product)
        has_release = numpy.logical_or.reduceat(is_of_product & names_release, starts)
        is_only_express = ~numpy.logical_or.reduceat(is_of_product & ~is_express, starts)
        ranks[is_of_product] = _rank(str(product), has_release, is_only_express)[runs[is_of_product]]
    is_side = (ranks != _UNSTATED) & (ranks < numpy.maximum.reduceat(ranks, starts)[runs])

    rows = numpy.flatnonzero(is_side)
    fields = [field for field in (PRODUCT, RELEASE, EDITION) if field in cells]
    columns = [fleet.codes[field].decoded(cells[field].codes[rows]).to_pylist() for field in fields]
    for key, *values in zip(keys.take(runs[rows]).to_pylist(), *columns, strict=True):
        for mark in _list_marks(dict(zip(fields, values, strict=True))):
            fleet.tally.dispute(mark, [key])
    return {field: only_where(cells[field], ~is_side) for field in cells if describes_application(field)}


def clear_side_rows(rows: Sequence[dict[str, Any]], tally: Tally) -> list[dict[str, Any]]:
    """Return the normalised rows of one deployment, without the facts of such applications."""
    products = {row[PRODUCT] for row in rows if row.get(PRODUCT)}
    released = {row.get(PRODUCT) for row in rows if row.get(RELEASE)}
    in_full_edition = {row.get(PRODUCT) for row in rows if row.get(EDITION) != EXPRESS}
    ranks = {product: _rank(product, product in released, product not in in_full_edition) for product in products}
    side = {product for product, rank in ranks.items() if rank < max(ranks.values())}
    cleared = []
    for row in rows:
        if row.get(PRODUCT) not in side:
            cleared.append(row)
            continue
        for mark in _list_marks(row):
            tally.dispute(mark, [row[KEY]])
        cleared.append({column: value for column, value in row.items() if not describes_application(column)})
    return cleared


def _rank(product: str, has_release: Any, is_only_express: Any) -> Any:
    """Return a number that is highest for the main application, for one cluster or an array of them.

    At equal rank, one with a release wins: a row for SAP has none, and must not hide that of its database. SQL Server Express drops one
    rank, because it often just comes with a tool.
    """
    return 2 * (int(rank_application(product)) - is_only_express * 1) + has_release


def _list_marks(row: Mapping[str, Any]) -> Iterator[str]:
    if row.get(RELEASE):
        yield unread_mark(PRODUCT, name_application(row))
    elif rank_application(row[PRODUCT]) is not Rank.NOTHING:
        yield unread_mark(PRODUCT, name_of(PRODUCT, row[PRODUCT]))
