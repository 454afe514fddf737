"""Finds evidence that a bundle (what our collector saves of one machine) lacks although its manifest records no failure.

Earlier Windows collectors took missing cluster cmdlets for a machine without a cluster. Such a bundle has `Get-Service.xml` with a
running cluster service, but neither `Get-ClusterNode.xml` nor a failure to collect it.
"""

from __future__ import annotations

from collections.abc import Sequence

from supportable.evidence.layouts.expected_items import lose_item
from supportable.evidence.readers.reader import Found
from supportable.facts.fact import Collected, Observation
from supportable.facts.field_names import SERVICE

_SERVICES, _NODES, _CLUSTER = "commands/Get-Service.xml", "commands/Get-ClusterNode.xml", "commands/Failover Clustering"
_REASON = "its nodes, quorum and resources need the cluster cmdlets"
_REMEDY = "Add the cluster cmdlets with `Install-WindowsFeature RSAT-Clustering-PowerShell`, and collect again."


def with_unrecorded_gaps(bundle: Collected, found: Sequence[Found]) -> Collected:
    """Return a bundle's entry with the missing cmdlets as a failure, if its list of services shows a running Windows cluster."""
    inside = f"{bundle.folder}/" if bundle.folder else ""
    recorded = {name for name, _ in bundle.file_hashes} | {file.removeprefix(inside) for file, _ in bundle.lacking}
    if _SERVICES not in recorded or recorded & {_NODES, _CLUSTER}:
        return bundle
    observations = [entry for entry in found if type(entry) is Observation]
    service_facts = {(entry.field, entry.value) for entry in observations if entry.source.file == inside + _SERVICES}
    if (SERVICE, "mscs") not in service_facts:
        return bundle
    return lose_item(bundle, _CLUSTER, _REASON, _REMEDY)._replace(
        lacking=(*bundle.lacking, (inside + _CLUSTER, f"not collected: {_REASON}")),
        remedies=(*bundle.remedies, _REMEDY),
    )
