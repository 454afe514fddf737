"""Says in words why support levels fall on a day of a forecast, as `check` would on that day.

A forecast knows only the id of the failing rule (*clause*) and the key of one example system. The rule's own text states what is
required, not what is wrong. So each example is looked up in the inventory, and its problem is described: that is the `finding`.
"""

from collections.abc import Iterable, Mapping, Sequence
from functools import cache
from typing import Any

from supportable.answer.problems.failures import describe_failure
from supportable.facts.deployment import Deployment, derive
from supportable.fleet.results import ChangeDate, ClauseReason, IssuerForecast
from supportable.fleet.rows.normal_form import KEY, deployment_with_doubts
from supportable.plan.schedule.due_dates import without_node_names
from supportable.policy.engine.clauses import Clause, Pack, PackSelector


def with_findings(
    forecasts: Sequence[IssuerForecast], packs: Mapping[str, Sequence[Pack]], batches: Iterable[Any], known: str
) -> tuple[IssuerForecast, ...]:
    """Return the forecasts with a finding for each reason of a drop. `packs` are by issuer and not filtered by date."""
    example_keys: set[str] = set()
    for forecast in forecasts:
        for change_date in forecast.turns:
            example_keys.update(reason.key for reason in change_date.falls_because)
    examples = _find_deployments(example_keys, batches)

    @cache
    def list_selectors(issuer: str) -> list[PackSelector]:
        return [PackSelector(pack) for pack in packs[issuer]]

    def add_findings(issuer: str, change_date: ChangeDate) -> ChangeDate:
        failing_ids = {reason.clause for reason in change_date.falls_because}
        clauses: dict[str, tuple[Clause, Pack]] = {}
        for selector in list_selectors(issuer):
            if any(clause.id in failing_ids for clause in selector.pack.clauses):
                pack = selector.on(as_of=change_date.day, known=known)
                clauses |= {clause.id: (clause, pack) for clause in pack.clauses}

        def finding(reason: ClauseReason) -> str | None:
            return describe_failure(*clauses[reason.clause], examples[reason.key]) if reason.clause in clauses else None

        return change_date._replace(falls_because=tuple(reason._replace(finding=finding(reason)) for reason in change_date.falls_because))

    return tuple(forecast._replace(turns=tuple(add_findings(forecast.issuer, turn) for turn in forecast.turns)) for forecast in forecasts)


def _find_deployments(keys: set[str], batches: Iterable[Any]) -> dict[str, Deployment]:
    """Return the deployments with these keys, stopping once all are found."""
    deployments: dict[str, Deployment] = {}
    for batch in batches if keys else ():
        for row_index, key in enumerate(batch.column(KEY).cast("string").to_pylist()):
            if key in keys:
                deployments[key] = without_node_names(derive(deployment_with_doubts(batch.slice(row_index, 1).to_pylist()[0])))
        if len(deployments) == len(keys):
            break
    return deployments
