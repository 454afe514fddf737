"""JSON forms of values and clauses, shared by the reports of plans and rollouts."""

from __future__ import annotations

from supportable.facts.fact import ABSENT, Value, _Absent
from supportable.pages.words import printable
from supportable.plan.search_space import Requirement
from supportable.verdict.judge import Finding
from supportable.verdict.words import cited

Json = dict[str, object]


def requirement(one: Requirement | Finding) -> Json:
    """Return a clause with its quotation and location, or a rule of the cost model."""
    if not one.clause.citation.document:
        return {"rule": one.clause.id, "says": one.clause.says}
    place = cited(one.clause, one.pack)
    return {
        "issuer": one.pack.issuer,
        "clause": one.clause.id,
        "says": printable(one.clause.says),
        "quote": place.quote,
        "place": place.place,
    }


def value(one: Value | _Absent) -> object:
    """Return a value, or null if it is known to be absent."""
    return None if one is ABSENT else one
