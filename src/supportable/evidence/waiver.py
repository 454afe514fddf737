"""The data type for a waiver: a vendor's written exception to one rule. `verdict/waivers` decides whether it applies."""

from collections.abc import Mapping
from typing import Any, NamedTuple

from supportable.facts.fact import Source


class Ending(NamedTuple):
    """The last fully covered date in the waiver's time zone, and the moment of expiry in UTC."""

    last_day: str
    over_at: str


class Waiver(NamedTuple):
    """An exception that a vendor (`issuer`) made to one of its rules (`clause`), for `deployments` (empty means all).

    `granted` is a date, `until` is the end as written, and `clause_digest` identifies the rule's content when the waiver was granted.
    `leaves` is the vendor's grade of support that remains with the waiver (empty means the highest).
    """

    clause: str
    issuer: str
    reference: str
    approver: str
    reason: str
    granted: str
    until: str
    ending: Ending
    clause_digest: str
    deployments: tuple[str, ...]
    leaves: str
    source: Source


def waiver_from(stored: Mapping[str, Any]) -> Waiver:
    """Rebuild a waiver from JSON. The console and normalised inventories store it under the names of its fields, so keep those."""
    parts = {"ending": Ending(*stored["ending"]), "deployments": tuple(stored["deployments"]), "source": Source(*stored["source"])}
    return Waiver(**{**stored, **parts})


_LAST_MINUTE = (23, 59)
_DATE_LENGTH = len("2026-12-31")


def parse_ending(text: str) -> Ending:
    """Parse a date or time with a UTC offset (XML Schema, RFC 3339). Raise `ValueError` if it is invalid or has no offset.

    >>> parse_ending("2026-12-31+01:00")
    Ending(last_day='2026-12-31', over_at='2026-12-31T23:00:00Z')
    >>> parse_ending("2026-12-31T17:00:00-05:00")
    Ending(last_day='2026-12-30', over_at='2026-12-31T22:00:00Z')
    """
    from datetime import UTC, date, datetime, timedelta

    has_time = "T" in text
    try:
        if has_time:
            expiry = datetime.fromisoformat(text)
            covers_whole_day = (expiry.hour, expiry.minute) >= _LAST_MINUTE
            last_day = expiry.date() if covers_whole_day else expiry.date() - timedelta(days=1)
        else:
            last_day, offset = date.fromisoformat(text[:_DATE_LENGTH]), text[_DATE_LENGTH:]
            expiry = datetime.fromisoformat(f"{last_day + timedelta(days=1)}T00:00:00{offset}")
        if expiry.tzinfo is None:
            raise ValueError
        return Ending(last_day.isoformat(), expiry.astimezone(UTC).strftime("%Y-%m-%dT%H:%M:%SZ"))
    except ValueError, OverflowError:
        raise ValueError(f"`{text}` is not a date or time with a time zone") from None
