"""Selects what counts of several reports: the newest state of each member, and of the cluster.

A *report* is the bundle or archive of one machine at one time, and its *findings* are the values that readers found in it. Given reports of
db1 from March and June, the result has June's findings, and those of March that June does not replace. A machine that is certainly no
member is left out (`non_members.py`). The steps below change the `Report` objects in place, and each relies on those before it.
"""

from collections.abc import Collection, Sequence

from supportable.evidence.node_reports.cluster_settings import keep_newest_settings
from supportable.evidence.node_reports.items import ReportItem
from supportable.evidence.node_reports.members import has_stand_in_name, identify_node, list_names, match_stand_ins, node_key
from supportable.evidence.node_reports.non_members import find_belonging, set_non_members_aside
from supportable.evidence.node_reports.replacing import replace_older
from supportable.evidence.node_reports.report import Report, split_reports
from supportable.evidence.readers.reader import NodeIdentity
from supportable.evidence.records import EvidenceRecords
from supportable.facts.fact import CollectedBy, NameList, NodeReport, Source


def select_findings(evidence: EvidenceRecords, items: Sequence[ReportItem], incomplete_files: Collection[str]) -> EvidenceRecords:
    """Return the findings that count, in their order. The record of each report says how it was used.

    Loose files and what people wrote have no date, so they neither replace anything nor are replaced.
    """
    reports = split_reports(evidence, items, incomplete_files)
    in_reports = {index for report in reports for index in report.found}
    entry_by_index = {index: entry for index, entry in enumerate(evidence) if index not in in_reports}
    # A log is of an instance, whose name need not be a node's.
    machine_reports = [report for report in reports if report.record.kind is not CollectedBy.LOG]

    _name_nodes(machine_reports, evidence)
    if len(reports) > 1:
        replace_older(reports)
        keep_newest_settings(machine_reports)
    for report in machine_reports:
        report.record = report.record._replace(belonging=find_belonging(report))
    set_non_members_aside(machine_reports, EvidenceRecords(entry_by_index.values()))

    for report in reports:
        entry_by_index.update(report.found)
    return _with_records_of(reports, EvidenceRecords(entry_by_index[index] for index in sorted(entry_by_index)))


def _with_records_of(reports: Sequence[Report], evidence: EvidenceRecords) -> EvidenceRecords:
    """Replace each report's record with the one that says how it was used."""
    records = {report.record.source: report.record for report in reports}
    evidence = evidence.replace((record, [records.get(record.source, record)]) for record in evidence.of(NodeReport))
    # The start of a log is no date of collection, so its record is kept only to say that the log was replaced.
    logs = [record for record in evidence.of(NodeReport) if record.kind is CollectedBy.LOG]
    return evidence.without(log for log in logs if log.use.is_current)


def _name_nodes(reports: Sequence[Report], evidence: EvidenceRecords) -> None:
    """Give each node one name in all reports. `evidence` are the findings of all collected files.

    If the host `vm17` is the member `web2`, its report may use both names. Afterwards it says `web2` throughout, and so does another
    report of `vm17` that does not show the cluster.
    """
    node_lists = EvidenceRecords(dict.fromkeys(entry._replace(source=Source("")) for entry in evidence.of(NameList, NodeIdentity)))
    nodes_of_host: dict[str, set[str]] = {}
    for report in reports:
        report.record = identify_node(report.record, report.findings, node_lists)
        if _has_two_names(report):
            nodes_of_host.setdefault(node_key(report.record.host), set()).add(report.record.machine)

    for report in reports:
        host = node_key(report.record.host)
        nodes = nodes_of_host.get(host, set())
        if _has_two_names(report):
            report.rename({host: report.record.machine})
        elif len(nodes) == 1 and not has_stand_in_name(report.record):
            # Another report of this host shows its node.
            report.rename({host: min(nodes)})
    _align_stand_ins(reports)


def _has_two_names(report: Report) -> bool:
    """Return whether the cluster calls the machine by another name than its host name."""
    return len(list_names(report.record)) > 1


def _align_stand_ins(reports: Sequence[Report]) -> None:
    """`sos clean` numbers the hosts anew in each report, so `host0` may be two nodes. Give all reports the names of the first."""
    with_id = [report for report in reports if report.record.node_id]
    cleaned = [report for report in with_id if has_stand_in_name(report.record)]
    if len(cleaned) < 2:
        return
    first = min(cleaned, key=lambda report: (report.record.node_id, report.record.folder))
    for report in cleaned:
        report.rename(match_stand_ins(report.record, first.record))
