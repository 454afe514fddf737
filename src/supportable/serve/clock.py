"""The console's clock. Timestamps are in UTC and sort as strings; dates are in the local time zone."""

from datetime import UTC, date, datetime, timedelta


def now(later: timedelta = timedelta()) -> str:
    """Return the current timestamp, plus an optional offset."""
    return (datetime.now(UTC) + later).strftime("%Y-%m-%dT%H:%M:%SZ")


def today() -> str:
    """Return the local date."""
    return date.today().isoformat()


def day_of(moment: str) -> str:
    """Return the local date of a timestamp."""
    return datetime.fromisoformat(moment).astimezone().date().isoformat()


def days_left(day: str) -> int:
    """Return the number of days from today to a date."""
    return (date.fromisoformat(day) - date.today()).days


def age_in_words(moment: str) -> str:
    """Return "today", "yesterday" or "3 days ago" for a timestamp, by the local calendar."""
    days = -days_left(day_of(moment))
    if days < 1:
        return "today"
    return "yesterday" if days == 1 else f"{days:,} days ago"


def add_days(day: str, days: int) -> str:
    """Add a number of days to a date."""
    return (date.fromisoformat(day) + timedelta(days=days)).isoformat()
