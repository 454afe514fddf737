"""The first date on which an answer can change while facts and policies stay the same. It may be too early, but is never too late.

An answer depends on the date through the documents, rules and table rows of packs, the age of the policy data, waivers and contracts.
The rows of a pack count only for deployments that one of its rules can apply to; the other dates of packs are rare, and count for all.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Iterable, Iterator, Sequence
from functools import cache
from typing import NamedTuple

from supportable.answer.headline import STALE_AFTER_DAYS
from supportable.evidence.read import Reading
from supportable.facts.conditions import Condition, InMatrix, conjuncts, walk
from supportable.facts.dates import NO_DATE, add_days
from supportable.facts.truth import Truth
from supportable.policy.clauses import Pack, calendar_of
from supportable.policy.evaluate import evaluate
from supportable.policy.topics import topics_of

_AROUND_A_MOMENT = range(-1, 3)
"""A waiver ends at a moment in UTC. In any time zone, the first pass after it is on one of these days from its date."""


class _DatedPack(NamedTuple):
    """The dates of a pack, and for each rule the numbers of the undated conditions without which it does not apply."""

    dates: Sequence[str]
    rules: frozenset[tuple[int, ...]]
    has_topics: bool


def _dates(pack: Pack) -> list[str]:
    calendar = calendar_of(pack)
    return sorted({*calendar.as_of, *calendar.known})


def _first_after(dates: Sequence[str], day: str) -> str:
    index = bisect_right(dates, day)
    return dates[index] if index < len(dates) else NO_DATE


def _own_dates(reading: Reading) -> Iterator[str]:
    for waiver in reading.waivers:
        yield from (waiver.granted, add_days(waiver.ending.last_day, 1))
        yield from (add_days(waiver.ending.over_at[:10], days) for days in _AROUND_A_MOMENT)
    for contract in reading.deployment.listing("contracts").items:
        if isinstance(until := contract.values.get("contracts.until"), str):
            yield add_days(until, 1)


class DueDates:
    """Made from packs with all their dates."""

    def __init__(self, packs: Iterable[Pack]) -> None:
        numbers: dict[Condition, int] = {}
        common: set[str] = set()
        self._packs: list[_DatedPack] = []
        for pack in packs:
            common.update(_dates(pack._replace(matrices=())))
            if pack.documents:
                common.add(add_days(max(document.retrieved for document in pack.documents), STALE_AFTER_DAYS + 1))
            if any(matrix.dated for matrix in pack.matrices):
                undated = (
                    [part for part in conjuncts(clause.applies) if not any(isinstance(inner, InMatrix) for inner in walk(part))]
                    for clause in pack.clauses
                )
                rules = frozenset(tuple(numbers.setdefault(part, len(numbers)) for part in parts) for parts in undated)
                self._packs.append(_DatedPack(_dates(pack), rules, bool(pack.topic_rules)))
        self._common, self._conditions = sorted(common), list(numbers)

    def for_anything(self, day: str) -> str:
        """Return the next date on which the answer for a system without waivers and contracts can change."""
        return min(_first_after(dates, day) for dates in (self._common, *(pack.dates for pack in self._packs)))

    def for_reading(self, reading: Reading, day: str) -> str:
        """Return the next date on which the answer for a deployment can change."""
        due = min([_first_after(self._common, day), *(date for date in _own_dates(reading) if date > day)])
        deployment = reading.deployment
        # Contracts end, so they rule nothing out.
        deployment = deployment._replace(listings={name: items for name, items in deployment.listings.items() if name != "contracts"})
        has_topics = bool(topics_of(deployment))

        @cache
        def is_possible(number: int) -> bool:
            return evaluate(self._conditions[number], deployment, {}).truth is not Truth.FALSE

        for date, pack in sorted(((_first_after(pack.dates, day), pack) for pack in self._packs), key=lambda pair: pair[0]):
            if date >= due:
                break
            if (has_topics and pack.has_topics) or any(all(map(is_possible, rule)) for rule in pack.rules):
                return date
        return due
