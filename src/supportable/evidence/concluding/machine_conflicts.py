"""Resolves apparent conflicts between files from the same machine, by dropping the findings (values with their source) that mislead.

For example, `/etc/os-release` says Oracle Linux, and `/etc/redhat-release` says RHEL. Without this step, the two would leave the operating
system unknown.
"""

from __future__ import annotations

from supportable.evidence.findings import Findings
from supportable.evidence.readers.reader import INSTALLED, Found, Hint
from supportable.facts.fact import Observation, SourceKind, Unsettled
from supportable.facts.field_names import HYPERVISOR, SYSTEM
from supportable.facts.fields import THIRD_PARTY
from supportable.facts.named_components import LOADED

_IS_HOST = "nodes.hypervisor_host"


def without_conflicts(found: Findings) -> Findings:
    """Drop the findings that another file of the same machine overrides."""
    return found.without([*_find_below_hypervisors(found), *_find_borrowed_from_rhel(found)])


def _find_below_hypervisors(found: Findings) -> list[Found]:
    """A hypervisor host is built on Debian and runs on some platform, but neither is the product that its vendor supports."""
    sources_of_hosts = {entry.source for entry in found.about(_IS_HOST, Observation) if entry.value is True}
    platforms = found.about(HYPERVISOR, Observation)
    hypervisor_by_host = {found.machine_of(entry): entry.value for entry in platforms if entry.source in sources_of_hosts}
    if not hypervisor_by_host:
        return []
    systems: list[Observation | Unsettled] = [*_list_systems(found, "debian-"), *found.about(SYSTEM, Unsettled)]
    base_systems = [entry for entry in systems if found.machine_of(entry) in hypervisor_by_host]
    platforms_of_hosts = [entry for entry in platforms if found.machine_of(entry) in hypervisor_by_host]
    outer_platforms = [entry for entry in platforms_of_hosts if entry.value != hypervisor_by_host[found.machine_of(entry)]]
    return [*base_systems, *outer_platforms]


def _find_borrowed_from_rhel(found: Findings) -> list[Observation]:
    """Oracle Linux ships RHEL's `/etc/redhat-release`."""
    oracle_machines = set(map(found.machine_of, _list_systems(found, "oracle-linux-")))
    if not oracle_machines:
        return []
    from_redhat_release = [entry for entry in found.of(Observation) if entry.source.kind is SourceKind.REDHAT_RELEASE]
    return [entry for entry in from_redhat_release if found.machine_of(entry) in oracle_machines]


def _list_systems(found: Findings, family: str) -> list[Observation]:
    return [entry for entry in found.about(SYSTEM, Observation) if str(entry.value).startswith(family)]


def without_only_installed(found: Findings) -> Findings:
    """Drop what a package suggests about a machine, such as its kernel, where the same machine reports what it runs."""
    from_packages = [hint for hint in found.of(Hint) if hint.rank == INSTALLED]
    suggested = [hint for hint in from_packages if hint.field.startswith("nodes.")]
    fields = {hint.field for hint in suggested}
    reported = {(entry.field, found.machine_of(entry)) for entry in found.of(Observation) if entry.field in fields}
    return found.without(hint for hint in suggested if (hint.field, found.machine_of(hint)) in reported)


def without_overruled(found: Findings) -> Findings:
    """Drop the hint that a product is only installed (`LOADED` is false), if another file shows that it is loaded, or names it."""
    named = {str(entry.item).casefold() for entry in found.about(THIRD_PARTY, Observation)}
    return found.without(hint for hint in found.about(LOADED, Hint) if str(hint.item).casefold() in named)
