"""What every file or database table of an inventory offers, whatever its format: its columns, and its rows as Arrow record batches."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any, Protocol

from supportable.errors import Place
from supportable.fleet.inventory.report import Tally


class Source(Protocol):
    """One file or table. For JSON Lines, only the columns in the first lines are known."""

    place: Place
    whole: bool
    """Whether `columns` is known to be complete, so that any other column is missing."""

    def columns(self) -> dict[str, str]:
        """Return the columns with their types."""
        ...

    def batches(self, names: Sequence[str], lists: dict[str, tuple[str, ...]], tally: Tally) -> Iterator[Any]:
        """Yield record batches of the columns `names`, and count the rows, also those that are skipped, in `tally`.

        For each column that holds lists of objects, `lists` names the keys to read in those objects.
        """
        ...

    def close(self) -> None:
        """Release any open resources."""
        ...
