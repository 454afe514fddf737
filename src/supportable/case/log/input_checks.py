"""Checks of single values in an entry for a support case. Each raises a `UsageError` that says what to type instead."""

from collections.abc import Mapping
from typing import Any

from supportable.case.log.events import is_time
from supportable.errors import UsageError


def require_text(details: Mapping[str, Any], name: str, hint: str) -> None:
    """Raise `UsageError` if the field `name` is missing or blank."""
    if not str(details.get(name, "")).strip():
        raise UsageError(f"`{name}` is missing", hint=hint)


def require_date(text: str) -> None:
    """Raise `UsageError` unless the text is a date such as 2026-12-01."""
    if not is_time(f"{text}T00:00:00Z"):
        raise UsageError(f"`{text}` is not a date", hint="use YYYY-MM-DD, for example 2026-12-01")
