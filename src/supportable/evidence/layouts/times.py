"""Reads when the evidence of a machine was collected, from lines such as the output of `date`.

`Tue Mar  5 14:30:00 CET 2024` gives the day `2024-03-05`, the time `2024-03-05T14:30:00` and the zone `CET`. A time with a numeric
offset, such as `2024-03-05T14:30:00+01:00`, is converted to UTC.
"""

import re
from collections.abc import Iterable
from contextlib import suppress
from datetime import UTC, datetime

from supportable.facts.fact import NodeReport
from supportable.facts.written_dates import iso_date

UTC_ZONE = "UTC"
_LABEL = r" *(?:(?:Date|Time|Local time|Universal time): )?"
_DAYS = (
    # In this order: `Tue Mar  5 14:30:00 CET 2024`, `Tue, 05 Mar 2024` and `Tue 2024-03-05`.
    r"\w{3} (?P<month>\w{3}) +(?P<day>\d\d?) [\d:]{8} (?:\S+ ){0,2}(?P<year>\d{4})",
    r"\w{3},? +(?P<day>\d\d?) (?P<month>\w{3}) (?:[\d:]{8} \S+ )?(?P<year>\d{4})",
    r"(?:\w{3} )?(?P<year>\d{4})-(?P<month>\d\d)-(?P<day>\d\d)",
)
"""How `date`, `timedatectl` and logs write a day."""
# `14:30:00`, `02:30:00 PM CET` or `14:30:00.123+01:00`
_CLOCK = (
    r"(?P<hour>\d\d)(?P<rest>:\d\d:\d\d)(?:[.,]\d+)?(?: (?P<half>[APap][Mm])\b)?"
    r"(?: ?(?P<offset>Z\b|[+-]\d\d(?::?\d\d)?)| (?P<zone>[A-Z]{3,5})(?![\w:]))?"
)
_STATUS_TIME = re.compile(r'(?:Last updated: |<last_update time=")(.{1,40})')
"""In Pacemaker's status, as text and as XML."""


def list_status_times(text: str) -> list[str]:
    """Return when each status of a cluster in a text was printed, by the node's clock and without a zone.

    >>> list_status_times("  * Last updated: Tue Mar  5 14:30:00 2024 on web1")
    ['2024-03-05T14:30:00']
    """
    times = [_read_time(day, line)[0] for line in _STATUS_TIME.findall(text) if (day := _read_day(line))]
    return list(filter(None, times))


def add_time(record: NodeReport, lines: Iterable[str]) -> NodeReport:
    """Return the record with the day and time of the first line that begins with a day. A later line in UTC replaces the time."""
    for line in lines:
        day = _read_day(line)
        if not day:
            continue
        time, zone = _read_time(day, line)
        if not record.date or zone == UTC_ZONE:
            record = record._replace(date=record.date or day, time=time, zone=zone)
        if zone == UTC_ZONE:
            break
    return record


def _read_day(line: str) -> str:
    for form in _DAYS:
        if match := re.match(_LABEL + form, line):
            with suppress(ValueError):
                return iso_date(f"{match['year']}-{match['month']}-{match['day']}")
    return ""


def _read_time(day: str, line: str) -> tuple[str, str]:
    """Return the ISO time in a line and the name of its zone. What the line does not show is empty."""
    clock = re.search(_CLOCK, line)
    if clock is None:
        return "", ""
    hour = int(clock["hour"])
    if clock["half"]:
        hour = hour % 12 + (12 if clock["half"].upper() == "PM" else 0)
    try:
        time = datetime.fromisoformat(f"{day}T{hour:02}{clock['rest']}{clock['offset'] or ''}")
        if clock["offset"]:
            return time.astimezone(UTC).replace(tzinfo=None).isoformat(), UTC_ZONE
    except ValueError, OverflowError:
        return "", ""
    zone = clock["zone"] or ""
    return time.isoformat(), UTC_ZONE if zone == "GMT" else zone
