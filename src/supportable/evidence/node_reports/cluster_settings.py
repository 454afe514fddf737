"""Takes the settings of the whole cluster from the newest report of a node on which it was running.

A *report* is the bundle or archive of one machine at one time, and an *item* is one file or section of it. Each node's report has the
shared settings too. If Monday's report of db1 has fencing off and Friday's report of db2 has it on, the setting has changed: db1's finding
is removed, so that the two do not disagree. What db1 shows of its own machine stays.

Each *scope* is compared separately: the items of Pacemaker, those of Corosync, and those of other cluster software. A *claim* is a finding
without its source. The CIB is Pacemaker's configuration, and its *epoch* grows with each change.
"""

from collections.abc import Sequence

from supportable.evidence.node_reports.items import CIB, ItemScope
from supportable.evidence.node_reports.members import are_different, node_key
from supportable.evidence.node_reports.precedence import is_newer
from supportable.evidence.node_reports.replacing import Claim, ReportIndex, make_claim, states_fact
from supportable.evidence.node_reports.report import Report
from supportable.evidence.readers.reader import ConditionalObservation, FencingEvidence, ReaderOutput
from supportable.facts.fact import THIS_MACHINE, NameList, Observation, ReportUse
from supportable.facts.field_names import NODES

_QUORUM = "cluster.have_quorum"


def keep_newest_settings(reports: Sequence[Report]) -> None:
    """Remove from each report the shared settings that have changed since. Those that agree stay cited."""
    running_reports = [report for report in reports if _is_running(report)]
    for scope in (ItemScope.PACEMAKER, ItemScope.COROSYNC, ItemScope.OTHER_CLUSTER):
        for newest in _choose_newest(running_reports, scope):
            newest_view = ReportIndex(newest)
            for report in reports:
                if _are_peers(report, newest) and _is_behind(report, newest, scope):
                    _remove_outdated(report, newest, newest_view, scope)


def _is_running(report: Report) -> bool:
    """Return whether the node was part of a working cluster. One without quorum may have missed changes."""
    if False in report.findings.values_of(_QUORUM):
        return False
    return any(report.item_at[entry.source].is_live for entry in report.findings)


def _choose_newest(reports: Sequence[Report], scope: ItemScope) -> list[Report]:
    """Return the newest report for each subject (kind of item), because the newest of all may lack some."""
    in_order = sorted(reports, key=lambda report: (report.record.time or report.record.date, report.record.folder))
    by_subject = {}
    for report in in_order:
        for entry in report.findings:
            item = report.item_at[entry.source]
            if item.scope is scope:
                by_subject[item.subject] = report
    return [report for report in in_order if report in by_subject.values()]


def _are_peers(one: Report, other: Report) -> bool:
    """Return whether two reports are of different nodes of one cluster."""
    nodes = {node_key(one.record.machine), node_key(other.record.machine)}
    if len(nodes) == 1 or are_different(one.record.cluster, other.record.cluster):
        return False
    members, other_members = (set(map(node_key, report.findings.members())) for report in (one, other))
    if members and other_members and members.isdisjoint(other_members):
        return False
    # One list is enough: if db1 lists db1 and db2, the report of db2 need not list any.
    return nodes <= members | other_members


def _is_behind(report: Report, newest: Report, scope: ItemScope) -> bool:
    """Return whether a report shows an earlier state of a scope's settings than `newest` does."""
    if scope is ItemScope.COROSYNC:
        return _is_from_later_day(newest, report)
    if scope is ItemScope.PACEMAKER and _get_epoch(newest):
        if _get_epoch(report) > _get_epoch(newest) and not _is_from_later_day(newest, report):
            # On one day, db1 has epoch 12 at 09:00, and db2 has 10 at 10:00. The count of changes contradicts the clocks, so db1 stays.
            return False
        if _get_epoch(report) and not _is_running(report):
            # A stopped node has only the CIB on its disk. That gives way to the running cluster's, even if it was collected later.
            return True
    return is_newer(newest.record, report.record)


def _is_from_later_day(newer: Report, older: Report) -> bool:
    """Each node has its own `corosync.conf` and view of the quorum, so a difference on one day may be real."""
    return is_newer(newer.record, older.record) and newer.record.date > older.record.date


def _get_epoch(report: Report) -> tuple[int, ...]:
    return max((item.epoch for item in report.items), default=())


def _remove_outdated(report: Report, newest: Report, newest_view: ReportIndex, scope: ItemScope) -> None:
    """Remove from `report` the settings of one scope that `newest` shows differently or no longer has."""
    members = set(map(node_key, newest.findings.members()))
    # The claims that `newest` does not repeat, by their index in `report.found`.
    unconfirmed: dict[int, Claim] = {}
    for index, claim in _list_settings(report, scope).items():
        if claim in newest_view.claims or _names_a_member(claim, members):
            continue
        # If db1 has no quorum and db2 has it on the same day, the cluster may be split. Both findings stay.
        may_be_split = claim.point.field == _QUORUM and not _is_from_later_day(newest, report)
        if not may_be_split:
            unconfirmed[index] = claim

    unconfirmed_subjects = {report.item_at[report.found[index].source].subject for index in unconfirmed}
    both_have_cib = scope is ItemScope.PACEMAKER and bool(_get_epoch(report)) and CIB in newest_view.subjects
    have_same_cib = both_have_cib and CIB not in unconfirmed_subjects
    for index, claim in unconfirmed.items():
        entry = report.found[index]
        item = report.item_at[entry.source]
        if have_same_cib and item.subject not in newest_view.subjects:
            # Only this node ran `pcs status`, say. That is not outdated: it only shows more of the same CIB.
            continue
        has_other_value = newest_view.settles(entry, claim.point)
        # `newest` has the whole of the same output, without this finding. But outside Pacemaker, it may only omit a member that is down.
        may_be_omitted = scope is not ItemScope.PACEMAKER and claim.point.item in members
        is_gone = newest_view.covers(item) and not may_be_omitted
        if has_other_value or is_gone:
            report.remove([index])
            if states_fact(entry) and report.record.use is ReportUse.WHOLE:
                report.record = report.record._replace(use=ReportUse.WITHOUT_SETTINGS)


def _names_a_member(claim: Claim, members: set[str]) -> bool:
    """Return whether a claim only says that a node exists, and the newest list of members, if there is one, agrees."""
    if claim.point.field != NODES or claim.point.item is None:
        return False
    return not members or claim.point.item in members


def _list_settings(report: Report, scope: ItemScope) -> dict[int, Claim]:
    """Return what the items of a scope show, except about their own machine, by the index in `report.found`."""
    settings = {}
    for index, entry in report.found.items():
        if _is_shared(entry) and report.item_at[entry.source].scope is scope:
            settings[index] = make_claim(entry, report.record.machine)
    return settings


def _is_shared(entry: ReaderOutput) -> bool:
    if isinstance(entry, Observation | ConditionalObservation):
        return entry.item != THIS_MACHINE
    return isinstance(entry, NameList | FencingEvidence)
