"""Aggregate the distinct answers of a fleet into `FleetAnswers`.

An end of support that a purchase may have postponed does not make a cluster unsupported, so it ranks below all definite problems.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Container, Iterable, Sequence
from typing import NamedTuple

from supportable.answer.parts import LIMITED, NOT_SUPPORTED, OPEN, SUPPORTED, Answer, Problem
from supportable.fleet.answered import ENDED, IN_SUPPORT, KEYS_MAX, STATUSES, FleetAnswers, Matter, ranked, shown_standing, standing_of


class Alike(NamedTuple):
    """Deployments with the same relevant facts: example keys, and counts by label."""

    keys: list[str]
    labels: Counter[str | None]


def worst_finding(answer: Answer) -> Problem | None:
    """Return the finding that a deployment is counted under; definite ones rank above those that a purchase may have resolved."""
    return min(answer.findings, key=lambda one: (one.unless is not None, STATUSES.index(one.status)), default=None)


def _current(findings: Sequence[Problem], life_cycles: Container[str]) -> list[Problem]:
    """Return the distinct findings, omitting earlier phases of a life cycle that has ended completely."""
    over = {one.address for one in findings if one.clause in life_cycles and one.status == NOT_SUPPORTED and one.unless is None}
    once = {one.text: one for one in reversed(findings)}.values()
    return [one for one in once if not (one.status == LIMITED and one.clause in life_cycles and one.address in over)]


def counted(answers: Iterable[tuple[Answer, Alike]], life_cycles: Container[str] = ()) -> FleetAnswers:
    """Count deployments by status, problem, question and assumption. `life_cycles` holds the ids of the life-cycle clauses."""
    statuses, standings, questions, uncovered, assumed = (Counter[str]() for _ in range(5))
    matters: dict[tuple[str, str | None], list[tuple[Problem, Alike]]] = {}
    worst: dict[tuple[str, str | None], list[tuple[Problem, Alike]]] = {}
    also: dict[tuple[str, str | None], Counter[str]] = {}
    groups: dict[str, Counter[str]] = {}
    shown: dict[str | None, Counter[str]] = {}
    doubtful: set[str] = set()
    conditional: Counter[str | None] = Counter()
    for answer, alike in answers:
        count = alike.labels.total()
        statuses[answer.status] += count
        standings[standing_of(answer)] += count
        for name, own in alike.labels.items():
            shown.setdefault(name, Counter())[shown_standing(answer)] += own
            if name is not None:
                groups.setdefault(name, Counter())[answer.status] += own
        findings = _current(answer.findings, life_cycles)
        for one in findings:
            matters.setdefault((one.text, one.unless), []).append((one, alike))
        if (first := worst_finding(answer)) is not None:
            worst.setdefault((first.text, first.unless), []).append((first, alike))
            also.setdefault((first.text, first.unless), Counter()).update({one.text: count for one in findings if one.text != first.text})
        uncovered.update(dict.fromkeys(answer.not_covered, count))
        if answer.status == OPEN:
            questions.update({one.text: count for one in answer.questions[:1]})
        elif answer.status == SUPPORTED:
            assumed.update({one.text: count for one in answer.assumed})
            doubtful.update(one.text for one in answer.assumed if one.ask)
            conditional.update(alike.labels if answer.conditions else {})
    return FleetAnswers(
        statuses={status: statuses[status] for status in STATUSES},
        matters=_in_order(map(_matter, matters.values())),
        questions=ranked(questions),
        groups=tuple(
            (name, {status: own[status] for status in STATUSES})
            for name, own in sorted(groups.items(), key=lambda one: (-one[1][NOT_SUPPORTED], -one[1].total(), one[0]))
        ),
        not_covered=ranked(uncovered),
        assumed=tuple(sorted(ranked(assumed), key=lambda one: one[0] not in doubtful)),
        conditional=conditional.total(),
        conditional_by_group={name: count for name, count in conditional.items() if name is not None},
        in_support=standings[IN_SUPPORT],
        ended=standings[ENDED],
        worst=_in_order(_matter(having)._replace(also=ranked(also[key])) for key, having in worst.items()),
        standings_by_group=shown,
    )


def _in_order(matters: Iterable[Matter]) -> tuple[Matter, ...]:
    return tuple(sorted(matters, key=lambda one: (one.unless is not None, STATUSES.index(one.status), -one.deployments, one.text)))


def _matter(having: Sequence[tuple[Problem, Alike]]) -> Matter:
    worst = min((one for one, _ in having), key=lambda one: (STATUSES.index(one.status), one.fix is None, one.fix))
    labels: Counter[str | None] = Counter()
    for _, alike in having:
        labels.update(alike.labels)
    return Matter(
        status=worst.status,
        text=worst.text,
        fix=worst.fix,
        deployments=labels.total(),
        keys=tuple(sorted(key for _, alike in having for key in alike.keys)[:KEYS_MAX]),
        groups=ranked({name: own for name, own in labels.items() if name is not None}),
        unless=worst.unless,
    )
