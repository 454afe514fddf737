"""Reads a line of CSV that has too few or too many cells, if only unused cells at its end differ.

Under the header `Server,OS,Notes`, the lines `db1,RHEL 8` and `db1,RHEL 8,old, slow` can be read, provided that `Notes` affects no answer.
In a table with a column of secrets, no such line is read.
"""

import re
from collections.abc import Collection, Sequence
from functools import lru_cache

from supportable.fleet.inventory.columns.name_columns import has_release
from supportable.fleet.inventory.columns.secret_columns import is_secret_column
from supportable.fleet.inventory.row_kinds import FOOTER_PATTERN, has_no_text


class UnevenRows:
    """Fits rows to a header. `deciding` names the columns that affect an answer, and is empty while there is no mapping."""

    def __init__(self, headers: Sequence[str], deciding: Collection[str]) -> None:
        self._width = len(headers)
        self._deciding = {index for index, name in enumerate(headers) if name in deciding}
        self._has_secrets = any(map(is_secret_column, headers))
        self._names_release = lru_cache(maxsize=4096)(has_release)

    def fit(self, cells: Sequence[str]) -> list[str] | None:
        """Return one cell for each column, or `None` if the row is ambiguous."""
        # Any cell may be the secret, or the value after a label such as `Root password`.
        if len(cells) < 2 or self._has_secrets or any(map(is_secret_column, cells[:-1])):
            return None
        surplus = len(cells) - self._width
        fitted = [*cells, *[""] * -surplus][: self._width]
        if not self._deciding:
            # Without a mapping (the user's description of the columns), nothing says that the surplus cells are unused.
            return None if surplus > 0 else fitted
        # A short row lacks the columns from here on, and in a long one the last column takes the surplus. None of them may decide:
        # under `Server,Notes,OS`, the line `db1,RHEL 8` is ambiguous.
        first_differing = min(len(cells), self._width - 1)
        if any(index >= first_differing for index in self._deciding) or self._has_moved_release(cells, surplus):
            return None
        return fitted

    def _has_moved_release(self, cells: Sequence[str], surplus: int) -> bool:
        """Whether a release stands outside the deciding columns, so that the row may differ before its end.

        Under `Server,OS,Notes`, the line `db1,db2,RHEL 8,old` has its extra delimiter in `Server`, and not in `Notes`.
        """
        shifts = range(min(surplus, 0), max(surplus, 0) + 1)
        shifted_deciding = {index + shift for index in self._deciding for shift in shifts}
        for index, cell in enumerate(cells):
            if index in self._deciding:
                continue
            # Further from a deciding column, single words are mostly identifiers, and too many to look up.
            is_worth_looking_up = index in shifted_deciding or " " in cell
            if is_worth_looking_up and self._names_release(cell.strip()):
                return True
        return False


def is_footer(cells: Sequence[str]) -> bool:
    """Whether a line begins with a label such as `Total`, and has only numbers after it."""
    return bool(cells) and re.match(FOOTER_PATTERN, cells[0]) is not None and has_no_text(cells[1:])
