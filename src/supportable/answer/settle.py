"""Applies defaults to a deployment as far as they are consistent with all clauses.

A default that would make a clause fail is withdrawn and its fact is asked for, so an assumption never makes an answer worse.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from supportable.answer.coverage import Judged
from supportable.answer.ground import Ground
from supportable.answer.looks import Looks
from supportable.answer.required import Waiting, solve
from supportable.answer.suppose import REQUIRED, Supposed, doubted, is_supposed, put, suppose
from supportable.answer.unreleased import with_updates_of_the_day
from supportable.facts.deployment import Deployment
from supportable.facts.fact import Unknown
from supportable.facts.fields import FIELDS, LISTINGS
from supportable.facts.tuples import NamedTuple
from supportable.policy.compile import FALSE, UNKNOWN
from supportable.policy.evaluate import Read

ROUNDS_MAX = 25


class Settled(NamedTuple):
    """The deployment with its defaults, the outcomes of its clauses, and the fields (`asked`) that have no acceptable default."""

    supposed: Supposed
    deployment: Deployment
    looks: Looks
    judged: tuple[Judged, ...]
    asked: frozenset[str]

    def open(self, ground: Ground) -> Iterator[tuple[Judged, tuple[Read, ...]]]:
        """Yield each undecided requirement with its missing facts, which are empty if the document itself is silent."""
        for outcome in self.judged:
            if outcome.code == UNKNOWN and ground.counts(outcome):
                yield outcome, self.looks.of(outcome, _missing)


def settle(ground: Ground, *, mending: bool = False, strict: Sequence[Judged] = ()) -> Settled:
    """Apply the defaults that break no clause. `strict` are the outcomes by known facts, if already computed.

    With `mending`, used for plans, defaults that only make a clause apply are kept, because the plan will fix the known facts that break
    it.
    """
    strict = strict or ground.run(ground.known)
    failing = {outcome.clause.id for outcome in strict if outcome.code == FALSE}
    asked = set(doubted(ground.known))
    for _ in range(ROUNDS_MAX):
        supposed = with_updates_of_the_day(suppose(ground.known, asked), ground, strict=strict)
        looks, judged = Looks(supposed.deployment, ground.memory), ground.run(supposed.deployment)
        broken = _broken(ground, judged, failing, looks, mending)
        if not broken:
            solved = solve(looks, list(_waiting(ground, judged, looks)), ground)
            broken = set(solved.asked)
            if not broken and solved.values:
                looks = Looks(put(looks.deployment, solved.values), ground.memory)
                judged = ground.run(looks.deployment)
                broken = _broken(ground, judged, failing, looks, mending)
        if not broken - asked:
            break
        asked |= broken
    return Settled(supposed=supposed, deployment=looks.deployment, looks=looks, judged=tuple(judged), asked=frozenset(asked))


def _broken(ground: Ground, judged: Iterable[Judged], failing: set[str], looks: Looks, mending: bool) -> set[str]:
    """Return the assumed fields that make an otherwise undecided requirement fail."""
    found: set[str] = set()
    for outcome in judged:
        if outcome.code == FALSE and ground.counts(outcome) and outcome.clause.id not in failing:
            applies, requires = looks.at(outcome)
            found |= supposed_in(requires.reads) or (set() if mending else supposed_in(applies.reads))
    return found


def _waiting(ground: Ground, judged: Iterable[Judged], looks: Looks) -> Iterator[Waiting]:
    """Yield the requirements that depend only on "as required" fields."""
    for outcome in judged:
        if outcome.code != UNKNOWN or not ground.counts(outcome):
            continue
        missing = looks.of(outcome, _missing)
        if missing and all(read.fact is REQUIRED for read in missing):
            yield Waiting(outcome, frozenset(read.field for read in missing))


def _missing(judged: Judged, looks: Looks) -> tuple[Read, ...]:
    """Return the facts that a clause waits for."""
    applies, requires = looks.at(judged)
    return tuple(dict.fromkeys(read for read in (*applies.reads, *requires.reads) if isinstance(read.fact, Unknown)))


def supposed_in(reads: Iterable[Read]) -> set[str]:
    """Return the assumed fields among these reads."""
    return {read.field for read in reads if is_supposed(read.fact) and (read.field in FIELDS or read.field in LISTINGS)}
