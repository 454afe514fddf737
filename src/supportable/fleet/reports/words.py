"""The words and numbers that every report about a fleet shares, so that formats differ in form only.

In: values of `fleet/results.py`. Out: texts, and lists that were cut with what was cut off. What one would get wrong: numbers that
were rounded one by one need not add up; `tenths` rounds parts together, so that they do.
"""

from __future__ import annotations

from collections.abc import Iterable
from fractions import Fraction

from supportable.facts.fields import FIELDS, LISTINGS, collect_hint
from supportable.fleet.results import IssuerForecast, Move, Shares, Shift, Turn
from supportable.pages.levels import level_words
from supportable.pages.numbers import number, tenths

_CHANGE_VERBS = {
    "falls": ("drops to a lower level", "drop to a lower level"),
    "rises": ("rises to a higher level", "rise to a higher level"),
    "becomes undecided": ("becomes undecided", "become undecided"),
    "becomes decided": ("becomes decided", "become decided"),
    "moves within undecided": ("changes but stays undecided", "change but stay undecided"),
    "becomes silent": ("is no longer covered", "are no longer covered"),
    "is spoken of": ("is now covered", "are now covered"),
    "is new": ("is new", "are new"),
    "is gone": ("was removed", "were removed"),
}
"""Singular and plural wording for each kind of level change. The keys appear in JSON and must not change."""


def kind_of(kind: str, count: int) -> str:
    """Return a kind of move as the verb of so many deployments.

    >>> kind_of("is gone", 1), kind_of("is gone", 2)
    ('was removed', 'were removed')
    """
    return _CHANGE_VERBS.get(kind, (kind, kind))[count != 1]


def change_in_words(move: Move) -> str:
    """Describe a level change, with the levels before and after."""
    return f"{kind_of(move.kind, move.deployments)}: {level_words(move.before)} -> {level_words(move.after)}"


def how_to_get(field: str) -> str:
    """Return how to get a fact, or nothing where no field has that name."""
    return collect_hint(field) if field in FIELDS or field in LISTINGS else ""


OWED_TO = ("evidence", "policy", "calendar")
"""What a change may be owed to, as `Shares` names it."""


def owed(shares: Shares) -> tuple[tuple[str, str], ...]:
    """Return what a change is owed to, and to each how many deployments."""
    return tuple(zip(OWED_TO, tenths(shares), strict=True))


def owed_in_all(changes: Iterable[Shift]) -> Shares:
    """Return what all changes together are owed to."""
    sums = [sum(parts, Fraction(0)) for parts in zip(*(change.shares for change in changes), strict=True)]
    return Shares(*sums) if sums else Shares(Fraction(0), Fraction(0), Fraction(0))


def kinds_of(moves: Iterable[Move]) -> tuple[tuple[str, int], ...]:
    """Return the kinds of moves with how many deployments each takes, in the order of the moves."""
    found: dict[str, int] = {}
    for move in moves:
        found[move.kind] = found.get(move.kind, 0) + move.deployments
    return tuple(found.items())


def turn_words(turn: Turn) -> str:
    """Return in one line what a day does: `12 fall, 1 rises`."""
    return ", ".join(f"{number(count)} {kind_of(kind, count)}" for kind, count in kinds_of(turn.moves)) or "no changes"


def next_drop(one: IssuerForecast) -> Turn | None:
    """Return the first day on which deployments fall."""
    return next((turn for turn in one.turns if turn.falling), None)
