"""Engines that evaluate a whole fleet. Each module needs optional libraries and is imported only when used.

Rows arrive in Arrow batches, one row per deployment (`fleet/rows/normal_form.py`). Start with `tables.py`, which evaluates all rules for a
batch, or with `answers.py`, which gives each row the answer of `check`.
"""

from supportable.errors import UsageError
from supportable.files.installation import install_hint


def not_installed(what: str, extra: str) -> UsageError:
    """Return the error for an engine whose libraries are not installed."""
    return UsageError(f"{what} is not installed", hint=install_hint(extra))
