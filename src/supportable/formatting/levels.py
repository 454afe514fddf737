"""Orders, labels and sums counts of systems ("deployments") by level of support, such as `{"full": 1200, "limited": 3}`."""

from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from supportable.formatting.numbers import number

LEVELS = ("full", "limited", "unsupported", "undecided", "silent")
"""The categories in which a deployment is counted; `silent` means that no policy covers it."""


class LevelCounts(NamedTuple):
    """Counts by level for the deployments that share a value (`None` if unknown)."""

    value: str | None
    levels: Mapping[str, int]

    @property
    def deployments(self) -> int:
        return sum(self.levels.values())


GROUPS_SHOWN = 20


LEVEL_WORDS = {"silent": "not covered", "not there": "not listed"}
"""Labels for the levels whose JSON names would not be clear to a reader."""


def level_words(level: str) -> str:
    """Return the label of a level in a report."""
    return LEVEL_WORDS.get(level, level)


def target_words(level: str) -> str:
    """Name the level that a plan aims for. `limited` includes unmet requirements, so it is not called "limited support".

    >>> target_words("full"), target_words("limited")
    ('full support', 'the level "limited"')
    """
    return "full support" if level == "full" else f'the level "{level}"'


def by_level(levels: Mapping[str, int]) -> tuple[tuple[str, int], ...]:
    """Return the non-zero counts in the order of the scale, followed by any other categories.

    >>> by_level({"limited": 1, "full": 2, "not there": 3})
    (('full', 2), ('limited', 1), ('not there', 3))
    """
    names = (*LEVELS, *(name for name in levels if name not in LEVELS))
    return tuple((name, levels[name]) for name in names if levels.get(name))


def levels_in_words(levels: Mapping[str, int]) -> str:
    """Describe counts by level in one line.

    >>> levels_in_words({"full": 1200, "silent": 1})
    '1 200 full, 1 not covered'
    """
    return ", ".join(f"{number(count)} {level_words(level)}" for level, count in by_level(levels)) or "no systems"


def sum_levels(all_counts: Iterable[Mapping[str, int]]) -> dict[str, int]:
    """Sum several sets of counts by level."""
    totals: dict[str, int] = {}
    for levels in all_counts:
        for level, count in levels.items():
            totals[level] = totals.get(level, 0) + count
    return totals


class LargestGroups(NamedTuple):
    """The largest groups, the number of other groups, and the others' combined counts."""

    shown: tuple[LevelCounts, ...]
    others: int
    rest: Mapping[str, int]

    @property
    def rest_deployments(self) -> int:
        return sum(self.rest.values())


def keep_largest(groups: Sequence[LevelCounts], at_most: int = GROUPS_SHOWN) -> LargestGroups:
    """Keep the first `at_most` groups, which must be sorted largest first, and sum the rest."""
    others = groups[at_most:]
    return LargestGroups(tuple(groups[:at_most]), len(others), sum_levels(group.levels for group in others))
