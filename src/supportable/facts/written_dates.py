"""Reads a date as people and spreadsheets write it. A date that could mean two days is refused, never guessed."""

import re
from datetime import date

from supportable.errors import UsageError
from supportable.facts.dates import MONTHS

_TIME = re.compile(r"(?:T|,? )[0-9]{1,2}:[0-9:.]+(?: ?[AaPp][Mm])?(?: ?(?:Z|UTC|[+-][0-9]{2}:?[0-9]{2}))?$")
_NUMBERS = re.compile(r"([0-9]{1,4})([-./ ]) ?([0-9]{1,2})\2 ?([0-9]{1,4})")
_DAY, _MONTH, _YEAR = r"(?P<d>[0-9]{1,2})(?:st|nd|rd|th|\.)?", r"(?P<m>[a-z]{3,9})\.?", r"(?P<y>[0-9]{4})"
_WITH_MONTH_NAME = (f"{_DAY}(?: of)?[-/ ]{_MONTH},?[-/ ]{_YEAR}", f"{_MONTH}[-/ ]{_DAY},?[-/ ]{_YEAR}", f"{_YEAR}[-/ ]{_MONTH}[-/ ]{_DAY}")

MONTH_NAME = "|".join((*MONTHS, "Sept", *(month[:3] for month in MONTHS)))
_NAME, _ORDINAL, _FULL_YEAR = rf"(?:{MONTH_NAME})\.?", r"\d\d?(?:st|nd|rd|th|\.)?", r"(?:19|20)\d\d"
_SHAPES = (
    rf"{_FULL_YEAR}[-./]\d\d?[-./]\d\d?",
    rf"\d\d?[-/]\d\d?[-/]{_FULL_YEAR}",
    # A zero or a later year makes it a build: 15.0.2000, 15.1.2044.
    r"\d\d?\. ?(?!0+\.)\d\d?\. ?20[0-3]\d",
    rf"{_ORDINAL}(?: of)?[-/ ]{_NAME},?[-/ ]{_FULL_YEAR}",
    rf"{_NAME}[-/ ]{_ORDINAL},?[-/ ]{_FULL_YEAR}",
    rf"{_FULL_YEAR}[-/]{_NAME}[-/]\d\d?",
)
WRITTEN_DATE = rf"(?<![\w./-])(?i:{'|'.join(_SHAPES)})(?![\w-]|[./]\d)"
"""The pattern of what looks like a whole date in a sentence. `iso_date` decides whether it is one."""


def iso_date(text: str, order: str | None = None) -> str:
    """Return a date as YYYY-MM-DD, without any time of day. Raise `ValueError` with a user-facing message if it is invalid or ambiguous.

    `order` is `dmy`, `mdy` or `ymd` if the file states it. Otherwise the year needs four digits, and dots mean that the day comes first.

    >>> iso_date("2026/03/04"), iso_date("4 Mar 2026"), iso_date("04.03.2026"), iso_date("3/31/2026"), iso_date("4/3/26", "dmy")
    ('2026-03-04', '2026-03-04', '2026-03-04', '2026-03-31', '2026-03-04')
    >>> iso_date("04/03/2026")
    Traceback (most recent call last):
    ValueError: `04/03/2026` is ambiguous: write 2026-03-04 or 2026-04-03
    """
    days = _list_possible_days(text, order)
    if not days:
        raise ValueError(f"`{text}` is not a date (YYYY-MM-DD)")
    if len(days) > 1:
        raise ValueError(f"`{text}` is ambiguous: write {' or '.join(days)}")
    return days[0]


def read_date_argument(text: str) -> str:
    """Return the date in an argument of a command or function; raise `UsageError` unless it is exactly one."""
    days = _list_possible_days(text, None)
    if not days:
        raise UsageError(f"`{text}` is not a date", hint="write year-month-day, for example 2026-01-31")
    if len(days) > 1:
        raise UsageError(f"`{text}` is ambiguous", hint=f"use {' or '.join(days)}")
    return days[0]


def is_ambiguous(text: str) -> bool:
    """Whether a date could mean two days, unless the order of day and month is stated."""
    return len(_list_possible_days(text, None)) > 1


def _list_possible_days(text: str, order: str | None) -> list[str]:
    written = _TIME.sub("", " ".join(text.split()))
    numbers = _NUMBERS.fullmatch(written)
    readings = _read_numbers(numbers, order) if numbers else _read_with_month_name(written.lower())
    return sorted({day for reading in readings if (day := _spell_if_valid(*reading)) is not None})


def _read_numbers(match: re.Match[str], order: str | None) -> list[tuple[int, int, int]]:
    """Return each year, month and day that three numbers could stand for."""
    first, separator, second, third = match.groups()
    if len(first) == 4:
        orders = ["ymd"]
    elif order is not None:
        orders = [order]
    elif len(third) == 4:
        orders = ["dmy"] if separator == "." else ["dmy", "mdy"]
    else:
        return []
    readings = []
    for letters in orders:
        parts = dict(zip(letters, (first, second, third), strict=True))
        if len(parts["y"]) in (2, 4):
            century = 2000 if len(parts["y"]) == 2 else 0
            readings.append((century + int(parts["y"]), int(parts["m"]), int(parts["d"])))
    return readings


def _read_with_month_name(written: str) -> list[tuple[int, int, int]]:
    for pattern in _WITH_MONTH_NAME:
        if match := re.fullmatch(pattern, written):
            months = [number for number, name in enumerate(MONTHS, 1) if name.lower().startswith(match["m"])]
            return [(int(match["y"]), month, int(match["d"])) for month in months]
    return []


def _spell_if_valid(year: int, month: int, day: int) -> str | None:
    try:
        return date(year, month, day).isoformat()
    except ValueError:
        return None
