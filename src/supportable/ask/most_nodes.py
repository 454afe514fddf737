"""`How many nodes can a DAG have?` -> the greatest number with which the answer is yes, and the rule that one more would break."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Callable, Sequence

from supportable.answer.parts import LIMITED, NOT_COVERED, NOT_SUPPORTED, SUPPORTED, Answer, Fine
from supportable.ask.phrase import pattern_of
from supportable.facts.conditions import Count, walk
from supportable.policy.compile import Compiled

HOW_MANY = pattern_of(
    r"(?:how many|max(?:imum|\.)?(?: number of)?) (?:cluster )?(?:nodes|members|servers|hosts)|node limit|wie viele Knoten"
)


def most_nodes(text: str, packs: Sequence[Compiled], *, answer: Callable[[str], Answer]) -> Answer | None:
    """Return the limit; `None` where none is asked for, or no document names it. `answer` answers other words."""
    if not HOW_MANY.search(text) or pattern_of("need|needs|minimum|least|required?|without").search(text):
        return None
    clauses = {one.id: one for each in packs for one in each.pack.clauses}
    conditions = (part for one in clauses.values() if one.requires is not None for part in walk(one.requires))
    bounds = sorted({one.bound for one in conditions if isinstance(one, Count) and one.operator == "at_most" and one.bound > 1})

    def of_size(nodes: int) -> Answer:
        return answer(HOW_MANY.sub(f"{nodes} nodes", text))

    at = bisect_left(bounds, True, key=lambda bound: of_size(bound + 1).status != SUPPORTED)
    if at == len(bounds):
        return None
    within, beyond = of_size(bounds[at]), of_size(bounds[at] + 1)
    if (within.status, beyond.status) == (SUPPORTED, NOT_COVERED):
        return beyond._replace(headline=f"At least {bounds[at]} nodes; no document known here names the limit", fine=within.fine)
    if within.status != SUPPORTED or beyond.status not in (LIMITED, NOT_SUPPORTED):
        return None
    rule = beyond.findings[0]
    limit = Fine(rule.issuer, rule.clause, f"{clauses[rule.clause].says} ({rule.document})")
    return within._replace(headline=f"Up to {bounds[at]} nodes. {within.headline}", fine=(limit, *within.fine))
