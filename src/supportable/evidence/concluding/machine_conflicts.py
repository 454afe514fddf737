"""Resolves apparent conflicts between files from the same machine, by dropping the records (values with their source) that mislead.

For example, `/etc/os-release` says Oracle Linux, and `/etc/redhat-release` says RHEL. Without this step, the two would leave the operating
system unknown.
"""

from supportable.evidence.readers.reader import INSTALLED, ConditionalObservation, ReaderOutput
from supportable.evidence.records import EvidenceRecords
from supportable.facts.fact import Observation, SourceKind, UnclearInput
from supportable.facts.field_names import HYPERVISOR, OS_RELEASE
from supportable.facts.field_types import THIRD_PARTY
from supportable.facts.named_components import LOADED

_IS_HOST = "nodes.hypervisor_host"


def without_conflicts(records: EvidenceRecords) -> EvidenceRecords:
    """Drop the records that another file of the same machine overrides."""
    return records.without([*_find_below_hypervisors(records), *_find_borrowed_from_rhel(records)])


def _find_below_hypervisors(records: EvidenceRecords) -> list[ReaderOutput]:
    """A hypervisor host is built on Debian and runs on some platform, but neither is the product that its vendor supports."""
    sources_of_hosts = {entry.source for entry in records.about(_IS_HOST, Observation) if entry.value is True}
    platforms = records.about(HYPERVISOR, Observation)
    hypervisor_by_host = {records.machine_of(entry): entry.value for entry in platforms if entry.source in sources_of_hosts}
    if not hypervisor_by_host:
        return []
    os_records: list[Observation | UnclearInput] = [*_list_os_records(records, "debian-"), *records.about(OS_RELEASE, UnclearInput)]
    base_os_records = [entry for entry in os_records if records.machine_of(entry) in hypervisor_by_host]
    platforms_of_hosts = [entry for entry in platforms if records.machine_of(entry) in hypervisor_by_host]
    outer_platforms = [entry for entry in platforms_of_hosts if entry.value != hypervisor_by_host[records.machine_of(entry)]]
    return [*base_os_records, *outer_platforms]


def _find_borrowed_from_rhel(records: EvidenceRecords) -> list[Observation]:
    """Oracle Linux ships RHEL's `/etc/redhat-release`."""
    oracle_machines = set(map(records.machine_of, _list_os_records(records, "oracle-linux-")))
    if not oracle_machines:
        return []
    from_redhat_release = [entry for entry in records.of(Observation) if entry.source.kind is SourceKind.REDHAT_RELEASE]
    return [entry for entry in from_redhat_release if records.machine_of(entry) in oracle_machines]


def _list_os_records(records: EvidenceRecords, family: str) -> list[Observation]:
    return [entry for entry in records.about(OS_RELEASE, Observation) if str(entry.value).startswith(family)]


def without_only_installed(records: EvidenceRecords) -> EvidenceRecords:
    """Drop what a package suggests about a machine, such as its kernel, where the same machine reports what it runs."""
    from_packages = [hint for hint in records.of(ConditionalObservation) if hint.rank == INSTALLED]
    suggested = [hint for hint in from_packages if hint.field.startswith("nodes.")]
    fields = {hint.field for hint in suggested}
    reported = {(entry.field, records.machine_of(entry)) for entry in records.of(Observation) if entry.field in fields}
    return records.without(hint for hint in suggested if (hint.field, records.machine_of(hint)) in reported)


def without_overruled(records: EvidenceRecords) -> EvidenceRecords:
    """Drop the hint that a product is only installed (`LOADED` is false), if another file shows that it is loaded, or names it."""
    component_names = {str(entry.item).casefold() for entry in records.about(THIRD_PARTY, Observation)}
    return records.without(hint for hint in records.about(LOADED, ConditionalObservation) if str(hint.item).casefold() in component_names)
