"""Describes the missing or expired support contracts behind a failed clause.

A contract is not reported if the part of the condition that mentions it passes anyway, as with Microsoft's own cluster service.
"""

from __future__ import annotations

from collections.abc import Iterator

from supportable.facts.conditions import All, Any, Condition, Is, Some, walk
from supportable.facts.truth import FALSE
from supportable.verdict.judge import Finding

_PARTY = "contracts.party"


def missing_contracts(finding: Finding) -> Iterator[str]:
    """Yield a phrase for each party whose required contract is missing or has ended."""
    ended = finding.explainer.deployment.listing("contracts").ended
    for party in dict.fromkeys(_list_missing_parties(finding.clause.requires, finding)):
        days = [str(contract.values["contracts.until"]) for contract in ended if contract.values.get(_PARTY) == party]
        whom = f"the {party.replace('-', ' ')}"
        yield f"the contract with {whom} ended on {max(days)}" if days else f"no contract with {whom}"


def _list_missing_parties(condition: Condition | None, finding: Finding) -> Iterator[str]:
    if condition is None or finding.explainer.evaluate(condition).truth is not FALSE:
        return
    if isinstance(condition, All | Any):
        for part in condition.parts:
            yield from _list_missing_parties(part, finding)
    elif isinstance(condition, Some):
        parties = [str(value) for test in walk(condition) if isinstance(test, Is) and test.field == _PARTY for value in test.values]
        # An existing contract fails for another reason, which the finding's facts already show.
        contracted = {contract.values.get(_PARTY) for contract in finding.explainer.deployment.listing("contracts").items}
        yield from (party for party in parties if party not in contracted)
