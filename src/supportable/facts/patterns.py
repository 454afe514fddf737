"""Matches names against shell wildcards."""

from fnmatch import fnmatchcase


def matches_wildcard(text: str, pattern: str) -> bool:
    """Return whether a short text matches a shell wildcard pattern."""
    return len(text) <= 300 and fnmatchcase(text, pattern)
