"""Conditions outside clauses, which say where a default, a question or a phrase counts.

They are ordinary conditions without `every`, `some`, `same`, `count` and tables, asked of the whole deployment and one node together.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from supportable.facts.conditions import All, Always, Any, Condition, Is, Not, Order, Present, holds, walk
from supportable.facts.fact import Value, _Absent
from supportable.facts.fields import FIELDS
from supportable.facts.truth import FALSE, TRUE, UNKNOWN, Truth, all_of, any_of, negate

ALWAYS: Condition = Always(TRUE)
Known = Mapping[str, Value | _Absent]


def fits(condition: Condition, known: Known) -> bool:
    """Return whether a condition surely holds for known values.

    >>> fits(Not(Is("nodes.virtual", (True,))), {"nodes.virtual": False}), fits(Not(Is("nodes.virtual", (True,))), {})
    (True, False)
    """
    # An answer asks this several hundred times, mostly of these two kinds.
    if isinstance(condition, Is):
        return known.get(condition.field) in condition.values
    if isinstance(condition, All):
        for part in condition.parts:  # noqa: SIM110 - a generator would double the cost
            if not fits(part, known):
                return False
        return True
    return truth_for(condition, known) is TRUE


def truth_for(condition: Condition, known: Known) -> Truth:
    """Return the truth of a condition for known values."""
    if isinstance(condition, (Is, Order, Present)):
        return holds(condition, known[condition.field]) if condition.field in known else UNKNOWN
    if isinstance(condition, All):
        truths = []
        for part in condition.parts:
            truths.append(truth_for(part, known))
            if truths[-1] is FALSE:
                return FALSE
        return all_of(truths)
    if isinstance(condition, Any):
        return any_of([truth_for(part, known) for part in condition.parts])
    if isinstance(condition, Not):
        return negate(truth_for(condition.part, known))
    return condition.truth if isinstance(condition, Always) else UNKNOWN


def atoms_of(condition: Condition) -> Iterator[Is | Order | Present]:
    """Yield the tests of single fields in a condition."""
    return (part for part in walk(condition) if isinstance(part, (Is, Order, Present)))


def topic_test(topic: str) -> Condition:
    """Return "this topic is used"."""
    return Is(topic, (True,)) if FIELDS[topic].kind == "boolean" else Present(topic)


def is_family_test(condition: Condition) -> bool:
    """Return whether a condition asks only for the family of a release, as `{family: ...}` does."""
    if isinstance(condition, Any):
        return all(map(is_family_test, condition.parts))
    if not isinstance(condition, Order) or condition.operator != "at_least":
        return False
    return any(family[0] == condition.bound for family in FIELDS[condition.field].families)
