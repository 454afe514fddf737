"""Writes what is known about a system as the `facts` of a reply: plain values which, sent to `/judgements`, give the same answer."""

from __future__ import annotations

from supportable.answer.assuming.missing_nodes import fill_missing_nodes
from supportable.evidence.exported_values import values_from
from supportable.facts.deployment import Deployment
from supportable.facts.fact import NOT_UNDERSTOOD, USER_INPUT, Source, Unsettled
from supportable.facts.field_names import SERVICE, TOPOLOGY

_NO_SOFTWARE = Unsettled((SERVICE,), NOT_UNDERSTOOD, Source(USER_INPUT), words="cluster software not named")


def export_facts(deployment: Deployment) -> dict[str, object]:
    """Return a saved system as plain values."""
    if deployment.unattributed:
        # Plain values have no other place for the facts of files that name no machine.
        deployment = fill_missing_nodes(deployment).deployment
    if SERVICE not in deployment.facts and any(field.startswith(("cluster.", TOPOLOGY)) for field in deployment.values):
        # The cluster software is unknown, and the answer asks for it. From plain values it would be inferred, so mark it as open.
        deployment = deployment._replace(unsettled=(*deployment.unsettled, _NO_SOFTWARE))
    return values_from(deployment)
