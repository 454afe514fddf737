"""Decides which of two sources counts, for `check` and for the console.

A *report* (`NodeReport`) is the bundle or archive of one machine, with the time of collection. A *statement* (`EntryTime`) is a person's.

| one | other | counts |
| --- | --- | --- |
| a report or a statement | one that is certainly older | the newer |
| a report | an undated source that was there before the report was made | the report |
| anything else | | neither: where they differ, the sources disagree |
"""

from datetime import datetime, timedelta
from typing import NamedTuple

from supportable.evidence.layouts.times import UTC_ZONE
from supportable.facts.fact import NodeReport

_FROM_UTC_MAX = timedelta(hours=14)
_BETWEEN_ZONES_MAX = timedelta(hours=26)


class EntryTime(NamedTuple):
    """When somebody entered a fact. An answer or correction `is_dated` by that; a file or description may be much older."""

    date: str
    time: str
    is_dated: bool
    zone: str = UTC_ZONE


def is_newer(one: NodeReport | EntryTime, other: NodeReport | EntryTime) -> bool:
    """Return whether a source certainly shows a later state than another."""
    if isinstance(one, EntryTime) and not one.is_dated:
        return False
    if not (one.time and other.time):
        return bool(other.date) and one.date > other.date
    if one.zone == other.zone:
        return one.time > other.time
    # The name of a zone does not give its offset: there is a CST in America, and one in China.
    margin = _FROM_UTC_MAX if UTC_ZONE in (one.zone, other.zone) else _BETWEEN_ZONES_MAX
    return datetime.fromisoformat(one.time) - datetime.fromisoformat(other.time) > margin
