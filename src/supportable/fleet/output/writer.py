"""The interface that each kind of output implements."""

from __future__ import annotations

from typing import TYPE_CHECKING, Protocol

if TYPE_CHECKING:
    import pyarrow


class Writer(Protocol):
    """Takes the rows of one output, in groups."""

    def write(self, rows: pyarrow.Table) -> None:
        """Write one group of rows."""
        ...
