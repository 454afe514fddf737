"""Parses typed dates and times, such as `yesterday 14:30` or `2 Dec 2026`, and formats log times for the local time zone.

An ambiguous date is rejected, and the error lists both interpretations.
"""

import re
from contextlib import suppress
from datetime import UTC, date, datetime, time, timedelta

from supportable.errors import UsageError
from supportable.facts.written_dates import is_ambiguous, iso_date, read_date_argument

_DAYS = {"yesterday": -1, "today": 0, "this morning": 0, "tomorrow": 1}
_WEEKDAYS = ("monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday")
_IN_DAYS = re.compile(r"in (\d{1,3}) (day|week)s?")  # in 2 weeks
_AGO = re.compile(r"(\d{1,3}|an?) (minute|hour|day|week)s? ago")  # an hour ago
_AM_PM = re.compile(r"\b(1[0-2]|0?[1-9])(?:[:.](\d{2}))? ?([ap])\.?m\.?$")  # 2:30 pm
_TIME = re.compile(r"(?:^|\s+(?:at\s+)?)(\d{1,2})[:.](\d{2})(?::\d{2})?$")  # the end of "yesterday at 14:30"
_LONG_NAME = re.compile(r"([a-z]{3})[a-z]+")
_LEAP_YEAR = 2000  # Stands in for a missing year, so that "29 Feb" can be read.
_HINT = "use, for example, 2026-11-25, `25 Nov 2026` or `yesterday`, optionally with a time: `yesterday 14:30`"


def parse_date(text: str, today: date, *, ahead: bool = True, expected: str = "date") -> str:
    """Parse a date. A weekday, or a date across New Year, is in the future if `ahead` and otherwise in the past.

    >>> parse_date("2 Dec 2026", date(2026, 12, 10)), parse_date("tomorrow", date(2026, 12, 10))
    ('2026-12-02', '2026-12-11')
    >>> parse_date("13.12.2026", date(2026, 12, 10))
    '2026-12-13'
    """
    typed = " ".join(text.lower().split())
    if typed in _DAYS:
        return (today + timedelta(days=_DAYS[typed])).isoformat()
    if match := _IN_DAYS.fullmatch(typed):
        return (today + timedelta(**{f"{match[2]}s": int(match[1])})).isoformat()
    for number, name in enumerate(_WEEKDAYS):
        if typed in (name, name[:3]):
            offset = number - today.weekday()
            days = offset % 7 if ahead else offset % -7  # 0 to 6, or -6 to 0.
            return (today + timedelta(days=days)).isoformat()
    # Three letters decide a month, which also reads `Januar`.
    typed = _LONG_NAME.sub(r"\1", typed)
    # The second spelling has slashes, with which a number above 12 is the day wherever it stands.
    for spelling in (typed, re.sub("[-.]", "/", typed)):
        if is_ambiguous(spelling):
            return read_date_argument(spelling)  # Raises the error with both interpretations.
        with suppress(ValueError):
            return iso_date(spelling)
    if re.search("[a-z]", typed):
        with suppress(ValueError):
            return _complete_year(typed, today, ahead=ahead)
    raise UsageError(f"`{text}` is not a {expected}", hint=_HINT)


def _complete_year(typed: str, today: date, *, ahead: bool) -> str:
    """Return the date of a day and month; raise `ValueError` if there is none."""
    day = date.fromisoformat(iso_date(f"{typed} {_LEAP_YEAR}"))
    year = today.year
    if ahead and day.month < today.month - 6:
        year += 1
    elif not ahead and day.month > today.month + 6:
        year -= 1
    return day.replace(year=year).isoformat()


def parse_time(text: str, now: datetime) -> str:
    """Parse a time in the time zone of `now` and return it in UTC. A date without a time means midnight.

    >>> now = datetime(2026, 12, 10, 16, 0, tzinfo=UTC)
    >>> parse_time("14:30", now), parse_time("yesterday", now)
    ('2026-12-10T14:30:00Z', '2026-12-09T00:00:00Z')
    """
    with suppress(ValueError, OverflowError, OSError):
        return _format_as_utc(datetime.fromisoformat(text.strip()), now)
    typed = " ".join(text.lower().split())
    if match := _AGO.fullmatch(typed):
        count = int(match[1]) if match[1].isdigit() else 1
        return _format_as_utc(now - timedelta(**{f"{match[2]}s": count}), now)
    typed = _AM_PM.sub(_to_24_hours, typed)
    clock = _TIME.search(typed)
    typed_day = typed[: clock.start()] if clock else text
    try:
        at = time(int(clock[1]), int(clock[2])) if clock else time()
        day = date.fromisoformat(parse_date(typed_day, now.date(), ahead=False, expected="time")) if typed_day.strip() else now.date()
        return _format_as_utc(datetime.combine(day, at), now)
    except ValueError, OverflowError, OSError:
        raise UsageError(f"`{text}` is not a time", hint=_HINT) from None


def _to_24_hours(match: re.Match[str]) -> str:
    hour, minutes, half = match.groups()
    afternoon = 12 if half == "p" else 0
    return f"{int(hour) % 12 + afternoon}:{minutes or '00'}"


def local_time(at: str) -> str:
    """Return a UTC time of a log in the local time zone. In Berlin, `2026-11-25T15:46:00Z` gives `2026-11-25 16:46 CET`."""
    moment = datetime.fromisoformat(at).astimezone()
    return moment.strftime("%Y-%m-%d %H:%M ") + (moment.tzname() or "")


def _format_as_utc(moment: datetime, now: datetime) -> str:
    # A naive time uses the local offset on its own date, which may differ from today's because of daylight saving time.
    if moment.tzinfo is None:
        moment = moment.replace(tzinfo=UTC) if now.tzinfo is UTC else moment.astimezone()
    return moment.astimezone(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")
