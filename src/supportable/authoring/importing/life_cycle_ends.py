"""Reads the end dates of one release at endoflife.date, for `policy update --dates` and `policy import-dates`.

Each phase of support has an "end". We call them `support`, `extended` and so on; the source has them in columns such as `eol` and
`eoes`. A column holds a date, `false` (no end is announced) or `true` (it has passed, on a day that is not given).

>>> read_ends({"eol": "2024-06-30", "eoes": False}, {"support": "eol", "extended": "eoes"}, None)
{'support': '2024-06-30', 'extended': None}
"""

from collections.abc import Mapping, Sequence

from supportable.authoring.importing.life_cycle_products import Product
from supportable.facts.dates import is_date
from supportable.policy.tables.release_dates import may_be_short_term

Release = Mapping[str, object]
"""A release in a product file, or in a reply of either API."""

_IN_OLD_API = {"eoas": "support", "eoes": "extendedSupport"}
_EMPTY = ("none", "null", "~", "")


class InvalidEndError(Exception):
    """The value under `key` is neither a date, nor `true` or `false`."""

    def __init__(self, key: str) -> None:
        self.key = key


def choose_columns(product: Product, releases: Sequence[Release]) -> Mapping[str, str]:
    """Return the column of each of our ends. Saved replies and old clones still have a product's former layout."""
    support_column = next(iter(product.ends.values()))
    values = (release.get(find_key(release, support_column)) for release in releases)
    has_current_layout = any(is_date(str(value)) for value in values)
    return product.former_ends if product.former_ends and not has_current_layout else product.ends


def find_key(release: Release, column: str) -> str:
    """Return the key under which a release has a column; empty if it lacks the column. Each format spells the key differently.

    >>> find_key({"eolFrom": "2024-06-30", "isEol": True}, "eol"), find_key({"eolFrom": None, "isEol": True}, "eol")
    ('eolFrom', 'isEol')
    """
    spellings = (column, f"{column}From", _IN_OLD_API.get(column, column))
    keys = [key for key in (*spellings, f"is{column.title()}") if key in release]
    # Where version 1 of the API has no date, its flag says whether the end has passed.
    filled_keys = [key for key in keys if str(release[key]).lower() not in _EMPTY]
    return next(iter(filled_keys or keys), "")


def is_long_term(release: Release) -> bool:
    """Return whether the source calls a release LTS. `lts` is a flag, or the day on which that phase begins."""
    marks = [str(release.get(key)).lower() for key in ("lts", "isLts", "ltsFrom")]
    return any(mark == "true" or is_date(mark) for mark in marks)


def is_short_term(product: Product, release: Release, until: str | None) -> bool:
    """Return whether a release with this end of support is a short-term one."""
    if not product.has_short_term or is_long_term(release):
        return False
    release_date = str(release.get("releaseDate"))
    return is_date(release_date) and may_be_short_term(release_date, until)


def read_ends(release: Release, columns: Mapping[str, str], product: Product | None) -> dict[str, str | None]:
    """Return the last day of each end, or `None` if none is announced.

    An end is left out if the source does not give it, or says that it has passed without saying when.
    """
    ends: dict[str, str | None] = {}
    for end, column in columns.items():
        key = find_key(release, column)
        value = str(release.get(key)).lower()
        # Version 1 of the API has `eoesFrom: null`, and no flag, for a phase that is not offered.
        is_not_offered = key == f"{column}From" and value in _EMPTY
        if is_date(value):
            ends[end] = product.last_day(value) if product else value
        elif value == "false" or is_not_offered:
            ends[end] = None
        elif value == "true" or value in _EMPTY:  # A missing key reads as "none" too.
            continue
        else:
            raise InvalidEndError(key)
    return ends
