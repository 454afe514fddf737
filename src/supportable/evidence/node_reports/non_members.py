"""Sets aside the reports (bundles or archives) of machines that are certainly not in the cluster, such as a client or a quorum server.

If the cluster lists db1 and db2, a report of app1 may still be one of them under another name. The report's `MembershipSign` decides:

- `LIKELY`: it has a cluster's configuration, or is damaged. It stays, unless newer reports show that the machine has left.
- `POSSIBLE`: it has a member's software, or does not show its software. It stays while some member is *unreported*: has no report.
- `NO_SIGN`: it stays only if its name is part of an unreported member's, or the reverse.
"""

from collections.abc import Sequence

from supportable.evidence.node_reports.members import find_unlisted, node_key
from supportable.evidence.node_reports.report import Report
from supportable.evidence.readers.reader import INSTALLED, ConditionalObservation, NodeIdentity
from supportable.evidence.records import EvidenceRecords
from supportable.facts.fact import ABSENT, THIS_MACHINE, MembershipSign, NodeReport, ReportUse
from supportable.facts.field_names import CLUSTER_SOFTWARE, WORKLOAD_PRODUCT

_CLUSTER_FIELDS = (CLUSTER_SOFTWARE, "cluster.name", "cluster.stack")
_MEMBER_SOFTWARE_FIELDS = (
    WORKLOAD_PRODUCT,
    CLUSTER_SOFTWARE,
    "nodes.cluster_software_installed",
    "nodes.cluster_stack_version",
    "nodes.cman_version",
    "nodes.corosync_version",
    "nodes.failover_clustering_installed",
    "nodes.hypervisor_host",
)


def set_non_members_aside(reports: Sequence[Report], loose: EvidenceRecords) -> None:
    """Empty the reports of non-members, if all complete lists of members agree. `loose` are the findings that are in no report."""
    lists = loose.plus(entry for report in reports for entry in report.findings).member_lists()
    if len({frozenset(map(node_key, listed.names)) for listed in lists}) != 1:
        return
    by_machine: dict[str, list[Report]] = {}
    for report in reports:
        by_machine.setdefault(node_key(report.record.machine), []).append(report)
    unreported = set(map(node_key, lists[0].names)) - by_machine.keys()

    for machine in find_unlisted(by_machine, lists[0].names) - {THIS_MACHINE}:
        current = [report for report in by_machine[machine] if report.record.use is not ReportUse.REPLACED]
        if not any(may_belong(report.record, unreported) and not _has_left(report, unreported) for report in current):
            for report in by_machine[machine]:
                report.found.clear()
                report.record = mark_outside(report.record)


def _has_left(report: Report, unreported: set[str]) -> bool:
    """Return whether newer reports of all members have replaced its list of them."""
    is_outdated = report.record.use is ReportUse.WITHOUT_SETTINGS
    return is_outdated and not unreported and not report.findings.members()


def may_belong(record: NodeReport, unreported: set[str]) -> bool:
    """Return whether an unlisted machine may be a member, such as one of the `unreported` under another name."""
    if record.belonging is MembershipSign.LIKELY:
        return True
    if record.belonging is MembershipSign.POSSIBLE:
        return bool(unreported)
    name = node_key(record.machine)
    return any(name in member or member in name for member in unreported)


def mark_outside(record: NodeReport) -> NodeReport:
    """Return the record of a non-member. Its missing or damaged files no longer matter to the answer."""
    return record._replace(use=ReportUse.OUTSIDE, remedies=(), losses=(), unclear_inputs=())


def find_belonging(report: Report) -> MembershipSign:
    """Return how strongly a report suggests that its machine is in any cluster."""
    evidence = report.findings
    if report.is_damaged or _shows_a_cluster(evidence):
        return MembershipSign.LIKELY
    software = [entry.value for entry in evidence.showing(*_MEMBER_SOFTWARE_FIELDS)]
    has_packages = any(item.subject == "package-list" and item.is_whole for item in report.items)
    is_software_known = has_packages or bool(software)
    if is_software_known and all(value in (ABSENT, False) for value in software):
        return MembershipSign.NO_SIGN
    return MembershipSign.POSSIBLE


def _shows_a_cluster(evidence: EvidenceRecords) -> bool:
    if evidence.has(NodeIdentity) or evidence.member_lists():
        return True
    in_use = evidence.without(hint for hint in evidence.of(ConditionalObservation) if hint.rank == INSTALLED)
    return any(entry.value is not ABSENT for entry in in_use.showing(*_CLUSTER_FIELDS))
