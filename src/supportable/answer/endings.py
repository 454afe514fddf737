"""Lists the end-of-support dates of a deployment's releases.

A requirement can pass by an assumption, such as the newest hypervisor version. Only releases that were actually stated are listed.
"""

from __future__ import annotations

from typing import NamedTuple

from supportable.answer.coverage import is_life_cycle
from supportable.answer.ends import End, last_day, what_ends
from supportable.answer.findings import failures, matrices_of, problem_of
from supportable.answer.ground import ground_of
from supportable.answer.looks import Looks
from supportable.answer.parts import Problem
from supportable.answer.settle import settle
from supportable.policy.compile import FALSE, TRUE
from supportable.verdict.judge import Judgement


class Ending(NamedTuple):
    """The last date of support, and a sentence about what ends."""

    day: str
    text: str


class LifeCycles(NamedTuple):
    """The next end of support for each release, and the releases whose support has already ended."""

    endings: tuple[Ending, ...]
    ended: tuple[Problem, ...]


def life_cycles_of(judgement: Judgement) -> LifeCycles:
    """Return the life-cycle information for a single machine or a single product."""
    ground = ground_of(judgement)
    strict = [one for one in ground.run(ground.known) if is_life_cycle(one.pack)]
    failed = failures(ground.known, [one for one in strict if one.code == FALSE and ground.counts(one)], strict)
    ended = {one.text: one for one in (problem_of(failure, Looks(judgement.deployment)) for failure in failed if not failure.bought)}
    gone = {what_ends(End("", None), failure.judged, ground.known) for failure in failed}
    settled = settle(ground)
    found: dict[str, str] = {}
    for one in settled.judged:
        if one.code == TRUE and is_life_cycle(one.pack) and ground.counts(one):
            end = last_day(one.clause, matrices_of(one), settled.deployment)
            text = what_ends(end, one, ground.known) if end is not None else None
            if end is not None and text is not None and text not in gone:
                found[text] = min(end.day, found.get(text, end.day))
    endings = tuple(Ending(day, text) for text, day in sorted(found.items(), key=lambda one: (one[1], one[0])))
    return LifeCycles(endings, tuple(ended.values()))
