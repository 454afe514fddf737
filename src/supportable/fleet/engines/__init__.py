"""Engines that evaluate a whole fleet. Each module needs optional libraries and is imported only when used."""

from supportable.errors import UsageError
from supportable.files.installation import install_command


def not_installed(what: str, extra: str) -> UsageError:
    """Return the error for an engine whose libraries are not installed."""
    return UsageError(f"{what} is not installed", None, f"run `{install_command(extra)}`")
