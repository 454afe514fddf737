"""Deployments counted by level: the levels in their order, their words, and the largest groups."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from supportable.pages.numbers import number

LEVELS = ("full", "limited", "unsupported", "undecided", "silent")
"""What a deployment is counted as; silent: no document says anything about it."""


class Group(NamedTuple):
    """Deployments that have one value in common (`None` where it is not known), by level."""

    value: str | None
    levels: Mapping[str, int]

    @property
    def deployments(self) -> int:
        return sum(self.levels.values())


GROUPS_SHOWN = 20


LEVEL_WORDS = {"silent": "not covered", "not there": "not listed"}
"""Levels that a reader would not understand as they are called."""


def level_words(level: str) -> str:
    """Return what a level is called in a report."""
    return LEVEL_WORDS.get(level, level)


def by_level(levels: Mapping[str, int]) -> tuple[tuple[str, int], ...]:
    """Return the levels that are counted, in the order of the scale, and behind them what is counted under other names.

    >>> by_level({"limited": 1, "full": 2, "not there": 3})
    (('full', 2), ('limited', 1), ('not there', 3))
    """
    names = (*LEVELS, *(name for name in levels if name not in LEVELS))
    return tuple((name, levels[name]) for name in names if levels.get(name))


def levels_in_words(levels: Mapping[str, int]) -> str:
    """Return how many deployments are counted as what.

    >>> levels_in_words({"full": 1200, "silent": 1})
    '1 200 full, 1 not covered'
    """
    return ", ".join(f"{number(count)} {level_words(level)}" for level, count in by_level(levels)) or "no deployments"


def added_up(counted: Iterable[Mapping[str, int]]) -> dict[str, int]:
    """Return the sums of levels."""
    found: dict[str, int] = {}
    for levels in counted:
        for level, count in levels.items():
            found[level] = found.get(level, 0) + count
    return found


class Cut(NamedTuple):
    """The largest groups, and how many others there are, with their levels added up."""

    shown: tuple[Group, ...]
    others: int
    rest: Mapping[str, int]

    @property
    def rest_deployments(self) -> int:
        """How many deployments are in the others."""
        return sum(self.rest.values())


def largest(groups: Sequence[Group], at_most: int = GROUPS_SHOWN) -> Cut:
    """Return the largest groups, which stand first, and the others in sum."""
    others = groups[at_most:]
    return Cut(tuple(groups[:at_most]), len(others), added_up(one.levels for one in others))
