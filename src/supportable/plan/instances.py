"""Keeps the plan for one instance from moving the cluster to an operating system that the other instances cannot run on."""

from __future__ import annotations

from collections.abc import Iterable

from supportable.answer.moved_deployment import moved
from supportable.checking import check_reading
from supportable.evidence.read import Reading
from supportable.facts.field_names import RELEASE, SYSTEM
from supportable.facts.fields import FIELDS
from supportable.facts.short_term import long_term_only
from supportable.policy.engine.clauses import fields_read
from supportable.policy.question import PolicyQuery


def find_unfit_systems(others: Iterable[Reading], question: PolicyQuery) -> list[str]:
    """Return the later releases of the operating system on which an instance would get a new problem."""
    unfit: dict[str, None] = {}
    for reading in others:
        deployment = reading.deployment
        installed = {node.values.get(SYSTEM) for node in deployment.nodes}
        failed = _list_failed_rules(reading, question)
        for family in FIELDS[SYSTEM].families:
            newest = max((position for position, release in enumerate(family) if release in installed), default=len(family))
            for release in long_term_only(SYSTEM, family[newest + 1 :]):
                upgraded = moved(deployment, {SYSTEM: release})
                if _list_failed_rules(reading._replace(deployment=upgraded), question) - failed:
                    unfit[release] = None
    return list(unfit)


def _list_failed_rules(reading: Reading, question: PolicyQuery) -> set[str]:
    """Return the failed requirements that read both the application's release and the operating system."""
    failed = set()
    for verdict in check_reading(reading, question).verdicts:
        for finding in verdict.opened_findings:
            is_failure = finding.clause.kind == "requirement" and finding.outcome == "false"
            if is_failure and {RELEASE, SYSTEM} <= set(fields_read(finding.clause, finding.pack.matrices)):
                failed.add(finding.clause.id)
    return failed
