"""Recognise the titles that a program gave to columns without one, such as `Column1,Column2` of Excel or `F1,F2` of Access."""

from __future__ import annotations

import re
from collections.abc import Sequence

_NUMBERED = re.compile(r"(?P<stem>.*?)(?P<number>\d{1,4})")
_WORD_FOR_COLUMN = re.compile(
    r"(?i)(?:col|column|field|unnamed|spalte|feld|colonne|champ|columna|colonna|coluna|campo|kolom|kolumna|столбец|列|열)[ _:]*\d+"
)


def is_default_title(cell: str, place: int) -> bool:
    """Whether a cell is such a title even alone, as when only one title was empty. `place` counts from 0.

    >>> is_default_title("Spalte1", 4), is_default_title("F5", 4), is_default_title("F38", 4)
    (True, True, False)
    """
    return _WORD_FOR_COLUMN.fullmatch(cell) is not None or cell == f"F{place + 1}"


def find_series(cells: Sequence[str]) -> list[dict[int, int]]:
    """Return the groups of cells that differ only in the number at their end, each as those numbers by place.

    >>> find_series(["V1", "Notes", "V3", "srv01"])
    [{0: 1, 2: 3}]
    """
    by_stem: dict[str, dict[int, int]] = {}
    for place, cell in enumerate(cells):
        if numbered := _NUMBERED.fullmatch(cell):
            by_stem.setdefault(numbered["stem"], {})[place] = int(numbered["number"])
    return [series for series in by_stem.values() if len(set(series.values())) == len(series) > 1]
