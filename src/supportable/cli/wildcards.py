"""Expands `*` and `?` in lists of paths on Windows, whose shells leave that to each program."""

import argparse
from collections.abc import Iterable
from glob import glob

_PATHS = {"PATH", "FILE", "SYSTEM", "PACK"}
"""What the usage calls an argument that may be a path."""


def expand_wildcards(actions: Iterable[argparse.Action], options: argparse.Namespace) -> None:
    """Replace the patterns in each list of paths by their matches. A question or a name filter stays as it is."""
    for action in actions:
        words = getattr(options, action.dest, None)
        if isinstance(words, list) and _PATHS.intersection(str(action.metavar).split("|")):
            setattr(options, action.dest, [path for word in words for path in _matches(word)])


def _matches(word: str) -> list[str]:
    """Like a POSIX shell, return the word itself if nothing matches. Brackets are ordinary characters on Windows."""
    if "*" not in word and "?" not in word:
        return [word]
    return sorted(glob(word.replace("[", "[[]"))) or [word]  # noqa: PTH207 - `Path.glob` refuses absolute patterns
