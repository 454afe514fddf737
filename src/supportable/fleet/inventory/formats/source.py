"""What every file or database table of an inventory offers, whatever its format: its columns, and its rows as Arrow record batches."""

from abc import ABC, abstractmethod
from collections.abc import Collection, Iterator, Sequence
from itertools import count, repeat
from typing import Any

from supportable.errors import Place
from supportable.fleet.inventory.cells import texts_if_any
from supportable.fleet.inventory.lazy_libraries import pyarrow
from supportable.fleet.inventory.report import InventoryTally


class RowSource(ABC):
    """One file or table. For JSON Lines, only the columns in the first lines are known."""

    place: Place
    has_all_columns = True
    """Whether `columns` is known to be complete, so that any other column is missing."""
    unit = "row"
    """What `number_rows` counts."""

    @abstractmethod
    def columns(self) -> dict[str, str]:
        """Return the columns with their types."""

    @abstractmethod
    def batches(self, names: Sequence[str], lists: dict[str, tuple[str, ...]], tally: InventoryTally) -> Iterator[Any]:
        """Yield record batches of the columns `names`, and count the rows, also those that are skipped, in `tally`.

        For each column that holds lists of objects, `lists` names the keys to read in those objects.
        """

    def number_rows(self, tally: InventoryTally) -> Iterator[int]:  # noqa: ARG002
        """Yield the line or number of each row that `batches` gave when it filled this tally."""
        return count(1)

    def expect_columns(self, mapped: Collection[str], deciding: Collection[str]) -> None:  # noqa: B027
        """Name the columns as the mapping (the user's description of the file) does. An uneven row must have all `deciding` ones."""

    def describe_missing_header(self) -> str | None:
        """Return the words for a file that has no header, or `None` if it has one."""
        return None

    def close(self) -> None:  # noqa: B027
        """Release any open resources."""


def read_rows(source: RowSource, names: Sequence[str]) -> Iterator[dict[str, str | None]]:
    """Yield the rows of a source as texts. A cell is `None` if it is empty, holds no text, or the source lacks its column."""
    present = [name for name in names if name in source.columns()]
    for batch in source.batches(present, {}, InventoryTally()) if present else ():
        cells = {name: texts_if_any(column).to_pylist() for name, column in zip(present, batch.columns, strict=True)}
        columns = [cells.get(name) or [None] * batch.num_rows for name in names]
        yield from map(dict, map(zip, repeat(names), zip(*columns, strict=True)))


def make_text_batch(rows: Sequence[Sequence[str | None]], names: Sequence[str]) -> Any:
    """Return rows of texts as a record batch."""
    columns = [pyarrow.array(column, pyarrow.string()) for column in zip(*rows, strict=True)]
    return pyarrow.RecordBatch.from_arrays(columns, names=list(names))
