"""Says how old the end dates are. Their age is that of their sources, not of the day on which a copy was read."""

from collections.abc import Iterable, Set
from functools import cache
from itertools import groupby

from supportable.answer.answer import LifeCycleAge, PolicyDataAge
from supportable.facts.dates import add_days
from supportable.formatting.words import day_in_words, joined, shortened
from supportable.policy.tables.release_dates import source_dates

STALE_AFTER_DAYS = 183
UPDATE_DATES = "Run `supportable policy update --dates`."
_NAMED_MAX = 3
_MONTH_DAYS = 31


@cache
def stale_from(current_on: str) -> str:
    """Return the first day on which data is over six months old. A month or a year counts from its beginning.

    >>> stale_from("2026-08-22"), stale_from("2026")
    ('2027-02-22', '2026-07-04')
    """
    return add_days(_first_day(current_on), STALE_AFTER_DAYS + 1)


def is_stale(current_on: str, as_of: str) -> bool:
    """Return whether data has a date, and is over six months old on the day `as_of`."""
    return bool(current_on) and as_of >= stale_from(current_on)


def installed_life_cycles_date() -> str:
    """Return the date of the least current life cycle that `policy update` renews, for outputs that are not about one system."""
    return min(source_dates().values(), default="")


def join_life_cycles(ages: Iterable[PolicyDataAge]) -> PolicyDataAge:
    """Return the age of the end dates of several systems."""
    distinct = set(ages)
    life_cycles = frozenset(life_cycle for age in distinct for life_cycle in age.life_cycles)
    minor_days = [age.minor_dates_as_of for age in distinct if age.minor_dates_as_of]
    return PolicyDataAge(life_cycles=life_cycles, minor_dates_as_of=min(minor_days, default=""))


def describe_dates_age(age: PolicyDataAge) -> str:
    """Return the sentence that closes a report; empty if no life cycle has a date. Those over a month older are named.

    >>> life_cycles = {LifeCycleAge("2027-01-02", "SLES 15", True), LifeCycleAge("2026-10-05", "SAP HANA 2.0", False)}
    >>> describe_dates_age(PolicyDataAge(life_cycles=frozenset(life_cycles)))
    'End dates last updated 2 January 2027 (SAP HANA 2.0: 5 October 2026).'
    """
    if not age.life_cycles:
        return f"End dates last updated {day_in_words(age.minor_dates_as_of)}." if age.minor_dates_as_of else ""
    last_update = _find_last_update(age.life_cycles)
    earliest, latest = add_days(last_update, -_MONTH_DAYS), add_days(last_update, _MONTH_DAYS)
    day = min(life_cycle.as_of for life_cycle in age.life_cycles if _first_day(life_cycle.as_of) >= earliest)
    older = sorted(life_cycle for life_cycle in age.life_cycles if _first_day(life_cycle.as_of) < earliest)
    exceptions = []
    for older_day, of_day in groupby(older, lambda life_cycle: life_cycle.as_of):
        names = list(dict.fromkeys(life_cycle.name for life_cycle in of_day))
        exceptions.append(f"{joined(shortened(names, _NAMED_MAX, spare=1))}: {day_in_words(older_day)}")
    exceptions = shortened(exceptions, _NAMED_MAX, spare=1)
    if age.minor_dates_as_of and not earliest <= age.minor_dates_as_of <= latest:
        exceptions.append(f"minor releases: {day_in_words(age.minor_dates_as_of)}")
    brackets = f" ({'; '.join(exceptions)})" if exceptions else ""
    return f"End dates last updated {day_in_words(day)}{brackets}."


def _find_last_update(life_cycles: Set[LifeCycleAge]) -> str:
    """Return the day that half of the renewable life cycles have reached. An update of Tomcat alone does not make a fleet current."""
    renewable = [life_cycle for life_cycle in life_cycles if life_cycle.is_renewable]
    days = sorted(life_cycle.as_of for life_cycle in renewable or life_cycles)
    return _first_day(days[len(days) // 2])


def _first_day(date: str) -> str:
    """Return the day on which a year or a month begins. A document may be dated by one alone."""
    return f"{date}-01-01"[:10]


def describe_stale_dates(dates_as_of: str) -> str:
    """Return the words of the warning that the end dates are stale."""
    return f"end dates over six months old, last updated {day_in_words(dates_as_of)}"


def describe_open_end(release: str, dates_as_of: str) -> str:
    """Say why a release without an announced end may have ended."""
    when = f"on {day_in_words(dates_as_of)}" if dates_as_of else "when its dates were imported"
    return f"{release} had no announced end {when}, but earlier releases ended when newer ones came out."


def age_warnings(as_of: str, renewable_as_of: str | None = None) -> list[str]:
    """Return a warning if the life cycles that the user can renew are too old for the day `as_of`. The default is all installed ones."""
    day = installed_life_cycles_date() if renewable_as_of is None else renewable_as_of
    return [f"Warning: {describe_stale_dates(day)}. {UPDATE_DATES}"] if is_stale(day, as_of) else []
