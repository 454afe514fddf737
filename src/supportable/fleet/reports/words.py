"""Words the changes in a vendor's level of support, for forecasts and comparisons of a fleet in every format.

A "move" is the systems that go from one level to another. A comparison splits each move into
`Shares` by its three possible causes: the inventory, the vendors' policies or the date changed.
"""

from collections import Counter
from collections.abc import Iterable
from fractions import Fraction

from supportable.facts.fields import FIELDS, LISTINGS, collect_hint
from supportable.fleet.results import AttributedChange, ChangeDate, IssuerForecast, LevelChange, Shares
from supportable.formatting.levels import level_words
from supportable.formatting.numbers import format_tenths, number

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


def describe_kind(kind: str, count: int) -> str:
    """Return the verb phrase for a kind of change, in singular or plural.

    >>> describe_kind("is gone", 1), describe_kind("is gone", 2)
    ('was removed', 'were removed')
    """
    return _CHANGE_VERBS.get(kind, (kind, kind))[count != 1]


def change_in_words(move: LevelChange) -> str:
    """Describe a level change, with the levels before and after."""
    verb = describe_kind(move.kind, move.deployments)
    if move.before != move.after:
        return f"{verb}: {level_words(move.before)} to {level_words(move.after)}"
    return f"{verb} at best (still undecided)" if move.kind in ("falls", "rises") else verb


def how_to_get(field: str) -> str:
    """Return the hint on how to collect a fact, or an empty string for an unknown field."""
    return collect_hint(field) if field in FIELDS or field in LISTINGS else ""


CAUSES = ("evidence", "policy", "calendar")
"""The possible causes of a change, in the order of `Shares`."""


CAUSE_LABELS = {"evidence": "inventory", "policy": "policy", "calendar": "date"}


def round_causes(shares: Shares) -> tuple[tuple[str, str], ...]:
    """Return each cause with its share in deployments, rounded so that the shares add up."""
    return tuple(zip(CAUSES, format_tenths(shares), strict=True))


def total_causes(changes: Iterable[AttributedChange]) -> Shares:
    """Sum the shares of all changes."""
    sums = [sum(parts, Fraction(0)) for parts in zip(*(change.shares for change in changes), strict=True)]
    return Shares(*sums) if sums else Shares(Fraction(0), Fraction(0), Fraction(0))


def turn_words(change_date: ChangeDate) -> str:
    """Summarise the level changes on one date in one line."""
    counts = Counter[str]()
    for move in change_date.moves:
        counts[move.kind] += move.deployments
    return ", ".join(f"{number(count)} {describe_kind(kind, count)}" for kind, count in counts.items()) or "no changes"


def next_drop(issuer_forecast: IssuerForecast) -> ChangeDate | None:
    """Return the first date on which any deployment drops to a lower level."""
    return next((change_date for change_date in issuer_forecast.turns if change_date.falling), None)
