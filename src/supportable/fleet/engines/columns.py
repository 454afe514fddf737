"""Hold the facts of a batch as columns that can be tested and filled, for deriving facts a column at a time (`derived.py`).

A rule such as "if the topology is RAC, the product is Oracle Database" is one `test`, which gives a mask of rows, and one `add` with that
mask. A cell is in one of four states:

- *known*: it has a value;
- *absent*: it is NULL, and the column `FIELD|absent` says that there is no value, as for the hypervisor of a physical node;
- *disputed*: facts contradicted each other, so it was made NULL and must stay so;
- *unknown*: any other NULL. Only these cells are ever filled.
"""

from collections.abc import Iterable, Sequence
from functools import reduce
from typing import Any, NamedTuple

import numpy as np
import pyarrow as pa
import pyarrow.compute as pc
from numpy.typing import NDArray

from supportable.facts.conditions import Condition, Is, Present
from supportable.facts.fact import ABSENT
from supportable.facts.fields import FIELDS
from supportable.facts.scopes import fits
from supportable.fleet.engines.codes import read_flags
from supportable.fleet.rows.normal_form import absent_column

Flags = NDArray[np.bool_]
_TYPES = {"integer": pa.int64(), "boolean": pa.bool_()}


class FactColumns:
    """The columns of the deployments of a batch, or of their nodes. Methods change `columns` in place, and then set `changed`."""

    def __init__(self, columns: dict[str, Any], rows: int) -> None:
        self.columns, self.rows = columns, rows
        self.changed = False
        self._test_results: dict[tuple[str, Condition], Flags] = {}
        self._disputed: dict[str, Flags] = {}

    def has(self, field: str) -> bool:
        return field in self.columns or absent_column(field) in self.columns

    def absent(self, field: str) -> Flags:
        return read_flags(self.columns, absent_column(field), self.rows) & ~self.known(field)

    def known(self, field: str) -> Flags:
        return as_flags(self.columns[field].is_valid()) if field in self.columns else np.zeros(self.rows, np.bool_)

    def disputed(self, field: str) -> Flags:
        return self._disputed.get(field, np.zeros(self.rows, np.bool_))

    def test(self, field: str, test: Condition) -> Flags:
        """Return a mask of the rows in which a condition on one field holds."""
        mask = self._test_results.get((field, test))
        if mask is None:
            mask = self._test_results[field, test] = self._test(field, test)
        return mask

    def _test(self, field: str, test: Condition) -> Flags:
        fits_as_absent = self.absent(field) if fits(test, {field: ABSENT}) else np.zeros(self.rows, np.bool_)
        column = self.columns.get(field)
        if column is None or pa.types.is_null(column.type):
            return fits_as_absent
        if isinstance(test, Present):
            return self.known(field)
        if pa.types.is_dictionary(column.type):
            entry_fits = _test_values(column.dictionary, field, test)
            entries = column.indices.fill_null(0).to_numpy(zero_copy_only=False)
            cell_fits = entry_fits[entries] if len(entry_fits) else fits_as_absent
            return fits_as_absent | (as_flags(column.is_valid()) & cell_fits)
        return fits_as_absent | _test_values(column, field, test)

    def dispute(self, fields: Sequence[str], where: Flags) -> None:
        """Make contradictory fields unknown in these rows, and prevent deriving them again."""
        for field in fields:
            self._disputed[field] = self.disputed(field) | where
            if not where.any():
                continue
            if field in self.columns:
                self._put(field, pc.if_else(pa.array(where), pa.scalar(None, self.columns[field].type), self.columns[field]))
            if absent_column(field) in self.columns:
                self._put(absent_column(field), pa.array(self.absent(field) & ~where))
        self._forget_tests(fields)

    def add(self, field: str, value: Any, where: Flags) -> bool:
        """Fill the unknown cells in `where` with a value, or with those of an Arrow column.

        The column is created even if no cell is filled. Return whether the field is new or a cell was filled.
        """
        is_new = not self.has(field)
        where = where & ~self.known(field) & ~self.absent(field) & ~self.disputed(field)
        if value is ABSENT:
            if not where.any() and absent_column(field) in self.columns:
                return False
            self._put(absent_column(field), pa.array(self.absent(field) | where))
        else:
            column = self.columns.get(field)
            has_type = column is not None and not pa.types.is_null(column.type)
            kind = self.columns[field].type if has_type else _TYPES.get(FIELDS[field].kind, pa.string())
            # A column without a type, or with a dictionary, is converted even if no cell is filled.
            if has_type and not where.any() and not pa.types.is_dictionary(kind):
                return False
            plain_type = kind.value_type if pa.types.is_dictionary(kind) else kind
            old = pa.nulls(self.rows, plain_type) if column is None else column.cast(plain_type)
            new = value.cast(plain_type) if isinstance(value, pa.Array) else pa.scalar(value, plain_type)
            self._put(field, pc.if_else(pa.array(where), new, old))
        self._forget_tests((field,))
        return is_new or bool(where.any())

    def replace(self, field: str, values: Sequence[str], where: Flags) -> None:
        """Give a field of names these values, one for each row in which `where` holds."""
        plain_type = as_array(self.columns[field]).cast(pa.string())
        self._put(field, pc.replace_with_mask(plain_type, pa.array(where), pa.array(values, pa.string())))
        self._forget_tests((field,))

    def list_values(self, fields: Iterable[str], where: Flags) -> list[dict[str, Any]]:
        """Return the values of some fields in each row in which `where` holds. An unknown or absent one is `None`."""
        mask = pa.array(where)
        by_field = {field: self.columns[field].filter(mask).to_pylist() for field in fields if field in self.columns}
        return [{field: values[row] for field, values in by_field.items()} for row in range(int(where.sum()))]

    def replace_absent(self, field: str, value: Any) -> None:
        """Give a field a value where it is absent, and remove its `|absent` column."""
        if absent_column(field) in self.columns:
            where = self.absent(field)
            del self.columns[absent_column(field)]
            self.changed = True
            self.add(field, value, where)

    def _put(self, name: str, column: Any) -> None:
        self.columns[name], self.changed = column, True

    def _forget_tests(self, fields: Sequence[str]) -> None:
        for key in [key for key in self._test_results if key[0] in fields]:
            del self._test_results[key]


class FactBatch(NamedTuple):
    """The columns of the deployments and of their nodes, if any. The nodes of row N lie between the offsets N and N + 1."""

    deployments: FactColumns
    nodes: FactColumns | None
    offsets: NDArray[np.int64]

    def of(self, field: str) -> FactColumns | None:
        """Return the columns among which a field belongs."""
        return self.nodes if FIELDS[field].listing else self.deployments

    def some(self, field: str, test: Condition) -> Flags:
        """Return a mask of the rows in which a condition on one field holds, for the deployment or for at least one node."""
        return self._count(field, test) > 0

    def every(self, field: str, test: Condition) -> Flags:
        """Return a mask of the rows in which a condition on one field holds, for the deployment or for each of its nodes."""
        count = self._count(field, test)
        holds: Flags = (count > 0) & (count == (np.diff(self.offsets) if FIELDS[field].listing else 1))
        return holds

    def any_of(self, masks: Iterable[Flags]) -> Flags:
        """Return a mask of the rows that are in at least one of these masks."""
        return reduce(np.logical_or, masks, np.zeros(self.deployments.rows, np.bool_))

    def spread(self, field: str, by_row: NDArray[Any]) -> NDArray[Any]:
        """Repeat each row's entry for each of its nodes, if the field is one of nodes. Otherwise return the entries as they are."""
        return np.repeat(by_row, np.diff(self.offsets)) if FIELDS[field].listing else by_row

    def _count(self, field: str, test: Condition) -> NDArray[np.int64]:
        """Return for how many nodes of each row a condition holds; 0 or 1 for a field of the deployment."""
        columns = self.of(field)
        if columns is None:
            return np.zeros(self.deployments.rows, np.int64)
        matches = columns.test(field, test).astype(np.int64)
        if columns is self.deployments:
            return matches
        sums = np.concatenate([[0], np.cumsum(matches)])
        counts: NDArray[np.int64] = sums[self.offsets[1:]] - sums[self.offsets[:-1]]
        return counts


def _test_values(column: Any, field: str, test: Condition) -> Flags:
    """Return which cells of a plain column have a value that meets a condition."""
    candidates = test.matching if isinstance(test, Is) else pc.unique(column).drop_null().to_pylist()
    values = [value for value in candidates if value is not ABSENT and fits(test, {field: value})]
    return as_flags(pc.is_in(column, value_set=pa.array(values, column.type)))


def as_array(column: Any) -> Any:
    """Return a column in one piece."""
    return column.combine_chunks() if isinstance(column, pa.ChunkedArray) else column


def as_flags(array: Any) -> Flags:
    """Return a boolean column as a mask, with NULL as false."""
    mask: Flags = array.fill_null(False).to_numpy(zero_copy_only=False)
    return mask
