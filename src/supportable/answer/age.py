"""Says how old the end dates are. Their age is that of their sources, not of the day on which a copy was read."""

from functools import cache

from supportable.facts.dates import add_days
from supportable.formatting.words import day_in_words
from supportable.policy.tables.release_dates import source_dates

STALE_AFTER_DAYS = 183
UPDATE_DATES = "Run `supportable policy update --dates`."


@cache
def stale_from(current_on: str) -> str:
    """Return the first day on which data is over six months old. A month or a year counts from its beginning.

    >>> stale_from("2026-08-22"), stale_from("2026")
    ('2027-02-22', '2026-07-04')
    """
    return add_days(f"{current_on}-01-01"[:10], STALE_AFTER_DAYS + 1)


def is_stale(current_on: str, as_of: str) -> bool:
    """Return whether data has a date, and is over six months old on the day `as_of`."""
    return bool(current_on) and as_of >= stale_from(current_on)


def installed_life_cycles_date() -> str:
    """Return the date of the least current life cycle that `policy update` renews, for outputs that are not about one system."""
    return min(source_dates().values(), default="")


def describe_dates_age(dates_as_of: str, minor_dates_as_of: str = "") -> str:
    """Return the sentence that closes an answer; empty if no life cycle has a date. Minor releases are named if their month differs."""
    if dates_as_of and minor_dates_as_of and dates_as_of[:7] != minor_dates_as_of[:7]:
        return f"End dates last updated {day_in_words(dates_as_of)} (minor releases: {day_in_words(minor_dates_as_of)})."
    day = dates_as_of or minor_dates_as_of
    return f"End dates last updated {day_in_words(day)}." if day else ""


def describe_stale_dates(dates_as_of: str) -> str:
    """Return the words of the warning that the end dates are stale."""
    return f"end dates over six months old, last updated {day_in_words(dates_as_of)}"


def age_warnings(as_of: str, renewable_as_of: str | None = None) -> list[str]:
    """Return a warning if the life cycles that the user can renew are too old for the day `as_of`. The default is all installed ones."""
    day = installed_life_cycles_date() if renewable_as_of is None else renewable_as_of
    return [f"Warning: {describe_stale_dates(day)}. {UPDATE_DATES}"] if is_stale(day, as_of) else []
