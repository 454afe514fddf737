"""Finds the places where a question repeats a condition of an earlier answer, and so confirms it.

An answer may end with "if fencing is enabled". The user then asks "RHEL 9 cluster, fencing is enabled", and these words must give the
fact that the answer had assumed. They count only as a whole clause after the first, because a "not" before them may turn them around.
"""

import re
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from supportable.evidence.phrases.matching import Fields
from supportable.facts.catalogue import per_catalogue
from supportable.facts.fields import FIELDS
from supportable.policy.tables.defaults import Default, defaults, normalise_wording, traps

_CLAUSE = re.compile(r"(?i)[,;.?] +(?:and )?(?:that )?(?=((?:[^,;.?]|\.(?=\S))+)(?:[,;.]|$))")
"""A separator, and in group 1 the clause after it: ", and fencing is enabled". A dot within a number ends no clause."""
_CLAUSES_MAX = 12
"""Each clause that is found costs another reading of the text."""


class RepeatedCondition(NamedTuple):
    """A clause in our own wording that a question repeats, and the facts that it states. `start` includes the separator before it."""

    words: str
    start: int
    end: int
    facts: Fields


def find_repeated_conditions(text: str) -> list[RepeatedCondition]:
    """Return the clauses of a text that an answer could have printed."""
    conditions = []
    for clause in _CLAUSE.finditer(text):
        facts = _facts_by_words().get(normalise_wording(clause[1]))
        if facts is not None:
            conditions.append(RepeatedCondition(clause[1].strip(), clause.start(), clause.end(1), facts))
    return conditions[:_CLAUSES_MAX]


def remove_conditions(text: str, clauses: Sequence[RepeatedCondition]) -> str:
    """Return a text without some of its clauses. The mark that ends the sentence before one stays."""
    for clause in reversed(clauses):
        mark = text[clause.start] if text[clause.start] in ".?" else ""
        text = text[: clause.start] + mark + text[clause.end :]
    return text


@per_catalogue
def _facts_by_words() -> dict[str, Fields]:
    """Return the facts for each wording that an answer can print.

    These are the wordings of defaults (usual values that stand in for missing facts) and of traps (common faults), which state no fact.
    """
    by_words: dict[str, list[tuple[Default, Iterable[str]]]] = {}
    for entry in defaults():
        if entry.question and entry.values:
            by_words.setdefault(normalise_wording(entry.says), []).append((entry, entry.values))
            by_words.setdefault(normalise_wording(entry.if_so), []).append((entry, [entry.subject]))
    by_words.pop("", None)
    trap_wordings: dict[str, Fields] = {normalise_wording(trap.says): {} for trap in traps()}
    return trap_wordings | {words: _agree_on_facts(entries) for words, entries in by_words.items()}


def _agree_on_facts(entries: Sequence[tuple[Default, Iterable[str]]]) -> Fields:
    """Return the facts on which defaults with the same wording agree. Each default comes with the fields that the wording is about."""
    facts = {}
    for field in dict.fromkeys(field for _, fields in entries for field in fields):
        usual_values, *differing = {entry.usual(field) for entry, _ in entries if field in entry.values}
        if differing or len(usual_values) != 1:
            continue
        # A usual number is only an example.
        if field in FIELDS and FIELDS[field].kind != "integer":
            facts[field] = usual_values[0]
    return facts
