"""Gathers the signs of whether the first row of a table is its header or already data; `header.py` weighs them.

Each cell of the row is compared with the column below it. `Server,OS` above `srv02,RHEL 8` has known titles (a title is one cell of
a header). `srv01,RHEL 7` above the same row is data: `RHEL 7` is a release above releases, and `srv01` is shaped like `srv02`.
"""

import re
from collections.abc import Sequence
from typing import NamedTuple

from supportable.facts.fields import FIELDS
from supportable.fleet.inventory.columns.header_roles import guess_roles
from supportable.fleet.inventory.columns.name_columns import RELEASE_FIELD_BY_ROLE, has_release
from supportable.fleet.inventory.columns.secret_columns import is_secret_column
from supportable.fleet.inventory.mapping.cell_values import is_numbered_name

_NUMBER = re.compile(r"\d+")
_PERIOD = re.compile(r"(?:FY ?)?20\d\d|FY ?\d\d|Q[1-4]|H[12]")
"""A year, quarter or half year, such as `2026`, `FY26` or `Q3`."""
_NUMBERED = re.compile(r"(?P<stem>.*?)(?P<number>\d{1,4})")
_WORD_FOR_COLUMN = re.compile(
    r"(?i)(?:col|column|field|unnamed|spalte|feld|colonne|champ|columna|colonna|coluna|campo|kolom|kolumna|столбец|列|열)[ _:]*\d+"
)


class _Column(NamedTuple):
    """The first cell of a column, and the filled cells below it."""

    top: str
    below: list[str]

    def has_releases(self, *, whole: bool) -> bool:
        """Whether a cell below names a release. With `whole`, that cell says nothing else."""
        return any(has_release(cell, whole=whole) for cell in dict.fromkeys(self.below))

    def may_have_plain_title(self) -> bool:
        """Whether the first cell has no number, unlike `server01`, and is not the usual value below, unlike `VM` above `VM`."""
        is_usual_value = 2 * self.below.count(self.top) > len(self.below)
        return not _NUMBER.search(self.top) and not is_usual_value

    def has_top_shaped_like_values(self) -> bool:
        """Whether the first cell differs only in its numbers from one below, as `srv01` does from `srv02`."""
        return _NUMBER.sub("0", self.top) in {_NUMBER.sub("0", cell) for cell in self.below}


class FirstRow:
    """The first full row of a table, with the rows below it."""

    def __init__(self, cells: Sequence[str], rows: Sequence[Sequence[str]]) -> None:
        # Exports that were joined together repeat their header, perhaps with quotes and a byte order mark.
        other_rows = [row for row in rows if [cell.strip('"\ufeff') for cell in row[: len(cells)]] != list(cells)]
        self._columns = []
        for index, cell in enumerate(cells):
            below = [row[index] for row in other_rows if index < len(row)]
            self._columns.append(_Column(cell, list(filter(None, below))))

    def has_release_like_those_below(self) -> bool:
        """Whether a cell is a release above releases. A title may be a release too, but then mostly stands above counts or marks."""
        return any(has_release(column.top, whole=True) and column.has_releases(whole=False) for column in self._columns)

    def has_known_title(self) -> bool:
        """Whether a cell is a well-known title such as `Server`, the name of a field, or the title of a secret."""
        words = [column.top for column in self._columns if column.may_have_plain_title()]
        if guess_roles(words):
            return True
        if any(word in FIELDS or is_secret_column(word) for word in words):
            return True
        return self.has_title_above_releases()

    def has_title_above_releases(self) -> bool:
        """Whether it is certainly a header: a column of releases has a known title for them."""
        titles = []
        for column in self._columns:
            # A number alone does not rule a title out here, because databases number theirs, as in `Caption0`.
            is_numbered_phrase = " " in column.top and _NUMBER.search(column.top)
            if is_numbered_phrase or has_release(column.top):
                continue
            if column.has_releases(whole=False):
                titles.append(column.top)
        return not RELEASE_FIELD_BY_ROLE.keys().isdisjoint(guess_roles(titles))

    def resembles_rows_below(self) -> bool:
        """Whether any cell looks like a value of its column."""
        numbered_titles = self.find_numbered_titles()
        columns = [column for index, column in enumerate(self._columns) if index not in numbered_titles]
        like_values = [column for column in columns if _resembles_values(column)]
        unlike_values = [column for column in self._columns if column not in like_values]
        if any(column.has_releases(whole=True) for column in unlike_values):
            # A plain word above releases suggests a header, in which `2025` or `Q1` is a title too.
            return not all(_PERIOD.fullmatch(column.top) and column.top not in column.below for column in like_values)
        return bool(like_values)

    def find_numbered_titles(self) -> set[int]:
        """Return the places of titles such as `Column2`, which above releases would pass for a release that we do not know."""
        indices = set()
        for index, column in enumerate(self._columns):
            if _is_default_title(column.top, index) and column.has_releases(whole=True):
                indices.add(index)
        for series in _find_series([column.top for column in self._columns]):
            if self._is_series_of_titles(series):
                indices.update(series)
        return indices

    def _is_series_of_titles(self, series: dict[int, int]) -> bool:
        """Whether cells that differ only in their number, such as `V1,V2`, are titles. `series` has each number by its place."""
        columns = [self._columns[index] for index in series]
        others = [column for column in columns if not column.has_releases(whole=True)]
        if len(others) == len(columns):
            return False  # `web1,web2` may be the nodes of a cluster.
        numbers = list(series.values())
        if numbers[0] <= 1 and numbers == list(range(numbers[0], numbers[0] + len(numbers))):
            return True  # It counts 1, 2, 3 or 0, 1, 2 and so on.
        # `Zorbix 4,Zorbix 5` may be two releases, but no word names both a machine and its release.
        return any(column.below and not column.has_top_shaped_like_values() for column in others)


def _resembles_values(column: _Column) -> bool:
    if not column.below:
        return has_release(column.top)
    if column.has_top_shaped_like_values():
        return True
    # Above releases, an empty cell is a missing release, and a name with a number is a release that we do not know.
    return (not column.top or is_numbered_name(column.top)) and column.has_releases(whole=True)


def is_caption(cells: Sequence[str]) -> bool:
    """Whether a row above the first full one is a title or a remark, and no machine with few cells.

    >>> is_caption(["Our servers", "", ""]), is_caption(["srv01", "", ""]), is_caption(["Old box", "CentOS 7", ""])
    (True, False, False)
    """
    first = next(filter(None, cells), "")
    is_name = re.fullmatch(r"[^\s:]+", first) is not None and not is_secret_column(first)
    return not is_name and not any(has_release(cell, whole=True) for cell in cells)


def _is_default_title(cell: str, place: int) -> bool:
    """Whether a cell is a title that a program gave to a column without one: `Column1` of Excel, `F1` of Access. `place` counts from 0.

    >>> _is_default_title("Spalte1", 4), _is_default_title("F5", 4), _is_default_title("F38", 4)
    (True, True, False)
    """
    return _WORD_FOR_COLUMN.fullmatch(cell) is not None or cell == f"F{place + 1}"


def _find_series(cells: Sequence[str]) -> list[dict[int, int]]:
    """Return the groups of cells that differ only in the number at their end, each as those numbers by place.

    >>> _find_series(["V1", "Notes", "V3", "srv01"])
    [{0: 1, 2: 3}]
    """
    by_stem: dict[str, dict[int, int]] = {}
    for place, cell in enumerate(cells):
        if numbered := _NUMBERED.fullmatch(cell):
            by_stem.setdefault(numbered["stem"], {})[place] = int(numbered["number"])
    return [series for series in by_stem.values() if len(set(series.values())) == len(series) > 1]
