"""The word lists beside this file, and the forms of a word."""

import re
from collections.abc import Iterator, Sequence
from functools import cache
from pathlib import Path

_ENDING = re.compile(r"(?:s|es|ed|ing|ly)$")
_EXPRESSION_WORDS = 3
_APOSTROPHE = re.compile(r"'(?:s|re|ve|ll|d|m)$")


@cache
def word_list(name: str) -> frozenset[str]:
    """Return the words of `NAME.txt`."""
    lines = (Path(__file__).parent / f"{name}.txt").read_text("utf-8").splitlines()
    return frozenset(" ".join(line for line in lines if not line.startswith("#")).split())


def is_filler_word(word: str) -> bool:
    """Return whether a word, in any of its forms, says nothing of a system.

    >>> [is_filler_word(word) for word in ("We're", "planning", "officially", "DAS", "iSCSI", "different")]
    [True, True, True, False, False, False]
    """
    if word in word_list("not_plain") or word.casefold() in word_list("not_plain"):
        return False
    forms = word_forms(word)
    return any(not word_list(name).isdisjoint(forms) for name in ("frame", "plain", "parts"))


def is_system_part(word: str) -> bool:
    """Return whether a filler word names a part that every system has."""
    return not word_list("parts").isdisjoint(word_forms(word))


def is_everyday(words: str) -> bool:
    """Return whether these are everyday words, which name nothing that a system has or does."""
    return all(is_filler_word(word) or not word_list("everyday").isdisjoint(word_forms(word)) for word in re.split("[ /-]", words))


def find_expressions(words: Sequence[str], name: str) -> Iterator[tuple[int, int]]:
    """Yield where the words and expressions of a list begin and end among some words.

    >>> list(find_expressions(["double", "checking", "DAS"], "frame"))
    [(0, 2), (1, 2)]
    """
    for first in range(len(words)):
        for last in range(first + 1, min(first + _EXPRESSION_WORDS, len(words)) + 1):
            expression = "_".join(words[first:last])
            if expression not in word_list("not_plain") and not word_list(name).isdisjoint(word_forms(expression)):
                yield first, last


def word_forms(word: str) -> tuple[str, ...]:
    """Return a word in lower case, and its possible base forms."""
    stripped = _APOSTROPHE.sub("", word.casefold())
    stem = _ENDING.sub("", stripped)
    if stem == stripped or len(stem) < 2:
        return (stripped,)
    return stripped, stem, f"{stem}e", stem.removesuffix("al"), re.sub("i$", "y", stem), stem[:-1] if stem[-1] == stem[-2] else stem
