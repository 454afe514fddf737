"""A clause that asks for support contracts and is not met -> with whom there is none, and which one has ended.

In: a finding. Out: one phrase a party. What one would get wrong: a contract that is missing in a part which holds otherwise (the cluster
service is Microsoft's own) is not asked for.
"""

from __future__ import annotations

from collections.abc import Iterator

from supportable.facts.conditions import All, Any, Condition, Is, Some, walk
from supportable.facts.truth import FALSE
from supportable.verdict.judge import Finding

_PARTY = "contracts.party"


def lacking_contracts(finding: Finding) -> Iterator[str]:
    """Yield for each party with which a contract is asked for in vain that there is none, or when it ended."""
    ended = finding.explainer.deployment.listing("contracts").ended
    for party in dict.fromkeys(_parties(finding.clause.requires, finding)):
        days = [str(one.values["contracts.until"]) for one in ended if one.values.get(_PARTY) == party]
        whom = f"the {party.replace('-', ' ')}"
        yield f"the contract with {whom} ended on {max(days)}" if days else f"no contract with {whom}"


def _parties(condition: Condition | None, finding: Finding) -> Iterator[str]:
    if condition is None or finding.explainer.evaluate(condition).truth is not FALSE:
        return
    if isinstance(condition, All | Any):
        for part in condition.parts:
            yield from _parties(part, finding)
    elif isinstance(condition, Some):
        asked = [str(value) for one in walk(condition) if isinstance(one, Is) and one.field == _PARTY for value in one.values]
        # Where there is a contract and something else is wrong with it, the facts of the finding say what.
        there = {one.values.get(_PARTY) for one in finding.explainer.deployment.listing("contracts").items}
        yield from (party for party in asked if party not in there)
