"""Gives each node one name in all reports (the bundles or archives of single machines).

If the host `vm17` is the member `web2`, its report may use both names. Afterwards it says `web2` throughout, and so does another report of
`vm17` that does not show the cluster. The reports are changed in place.
"""

from __future__ import annotations

from collections.abc import Sequence

from supportable.evidence.findings import Findings
from supportable.evidence.node_reports.members import has_stand_in_name, identify, list_names, match_stand_ins, node_key
from supportable.evidence.node_reports.report import Report
from supportable.evidence.readers.reader import NodeEntry
from supportable.facts.fact import Listed, Source


def name_nodes(reports: Sequence[Report], found: Findings) -> None:
    """Record in each report which node it is. `found` are the findings of all collected files."""
    distinct = Findings(dict.fromkeys(entry._replace(source=Source("")) for entry in found.of(Listed, NodeEntry)))
    nodes_of_host: dict[str, set[str]] = {}
    for report in reports:
        report.record = identify(report.record, report.findings, distinct)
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
