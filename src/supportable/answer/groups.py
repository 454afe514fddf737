"""The four groups into which every output sorts systems, with their words and colours."""

from enum import StrEnum

from supportable.facts.dates import days_between

SOON_DAYS = 90
GRACE_SOON_DAYS = 30
"""The shorter notice that applies after the standard updates of a minor release end, so that a routine update comes first."""


class Group(StrEnum):
    """The groups, the most urgent first."""

    ACT_NOW = "act-now"
    ENDS_SOON = "ends-soon"
    UNKNOWN = "unknown"
    FINE = "fine"

    @property
    def label(self) -> str:
        """The group in words."""
        return self.value.replace("-", " ").capitalize()

    @property
    def tone(self) -> str:
        """Its colour, as a CSS class."""
        return {Group.ACT_NOW: "unsupported", Group.ENDS_SOON: "limited", Group.UNKNOWN: "open", Group.FINE: "full"}[self]


URGENT = (Group.ACT_NOW, Group.ENDS_SOON)


def group_for(*, needs_action: bool, ends_soon: bool, is_confirmed: bool) -> Group:
    """Return a system's group. Known bad news comes first, and good news counts only if it was checked."""
    if needs_action:
        return Group.ACT_NOW
    if ends_soon:
        return Group.ENDS_SOON
    return Group.FINE if is_confirmed else Group.UNKNOWN


def is_soon(day: str | None, as_of: str, soon_days: int = SOON_DAYS) -> bool:
    """Return whether a last day of support is at most `soon_days` ahead."""
    if not day or not as_of:
        return False
    return 0 <= days_between(as_of, day) <= soon_days


def time_left(day: str | None, as_of: str) -> str:
    """Return the time until a day that is soon; empty for any other.

    >>> [time_left(day, "2027-01-01") for day in ("2026-12-31", "2027-01-01", "2027-01-02", "2027-04-01", "2027-04-02")]
    ['', 'today', 'tomorrow', 'in 90 days', '']
    """
    if day is None or not is_soon(day, as_of):
        return ""
    days = days_between(as_of, day)
    return {0: "today", 1: "tomorrow"}.get(days, f"in {days} days")
