"""Finds when the evidence of an answer was collected, and what it lacks.

Evidence is what the user's files show. A report is one machine's share of it: a bundle that a collector script wrote, with
a manifest, or a vendor's support archive. Their unread files are sorted by cause, so that the answer can say "Not collected: rpm.txt."
and "Too large to read: ha.txt." Files that no report accounts for are "other" files.
"""

from collections.abc import Collection, Sequence

from supportable.answer.assuming.missing_nodes import list_undescribed_nodes
from supportable.answer.decision import Decision
from supportable.answer.parts import EvidenceNotes
from supportable.facts.deployment import Deployment
from supportable.facts.fact import PASTED_TEXT, SPARE_COPY, TYPED_TEXT, FileGap, FileProblem, NodeReport, ReportUse, Unknown, UnreadFile
from supportable.facts.field_names import OS_RELEASE

_TYPED_INPUTS = (PASTED_TEXT, TYPED_TEXT)
"""These are no files, and the pages that take them say what became of them."""


def evidence_notes(decision: Decision, deployment: Deployment, unread: Sequence[UnreadFile], empty_files: Sequence[str]) -> EvidenceNotes:
    """Return the notes on the evidence. `deployment` is the deployment before its missing nodes were filled."""
    reports = [report for report in deployment.collected if report.use.is_current]
    # Nobody misses the files of a report that is not current.
    replaced_reports = [report for report in deployment.collected if not report.use.is_current]
    for replaced in replaced_reports:
        gap_files = {gap.file for gap in replaced.gaps}
        unread = [unread_file for unread_file in unread if not replaced.holds(unread_file.file) and unread_file.file not in gap_files]
    gaps = [gap for report in reports for gap in report.gaps]
    # What a damaged archive lacks may well have been collected.
    damaged_folders = tuple(f"{loss.what}/" for report in reports for loss in report.losses)
    unread = [unread_file for unread_file in unread if not unread_file.file.startswith(damaged_folders)]
    gaps = [gap for gap in gaps if not gap.file.startswith(damaged_folders)]

    unknown_os_files = _find_files_with_unknown_os(deployment)
    in_manifests = {_path(report, name) for report in reports for name, _ in report.file_hashes}
    lacking_files = {file for report in reports for file, _ in report.missing_items}  # A collector did not get these, or only in part.
    # Database queries that were skipped for lack of a login have a note of their own.
    needing_login = {_path(report, name) for report in reports for name in report.login_items}
    uncollected = lacking_files - in_manifests - needing_login - {report.source.file for report in reports}
    spare_copies = {unread_file.file for unread_file in unread if unread_file.reason == SPARE_COPY}
    expected_files = in_manifests | lacking_files | {gap.file for gap in gaps}
    accounted_for = unknown_os_files | spare_copies | expected_files | {doubt.source.file for doubt in decision.doubts}
    other_files = [unread_file.file for unread_file in unread if unread_file.file not in accounted_for]
    without_facts = _list_without_facts([*other_files, *(file for file in empty_files if file not in accounted_for)], deployment)
    other_unread = _name_unread(unread, set(other_files).difference(without_facts))
    nodes_without_report = list_undescribed_nodes(deployment) if reports else ()
    set_aside = tuple(report for report in deployment.collected if report.use is not ReportUse.WHOLE)
    shown_with_doubts = {doubt.remedy for doubt in decision.doubts}
    remedies = [remedy for report in reports for remedy in report.remedies if remedy not in shown_with_doubts]
    return EvidenceNotes(
        collected_on=tuple(sorted(_find_dates(reports))),
        missing=_distinct(_name_gaps(gaps, FileProblem.MISSING) + _name_unread(unread, uncollected)),
        too_large=_distinct(_name_gaps(gaps, FileProblem.TOO_LARGE)),
        not_fully_read=_distinct(_name_gaps(gaps, FileProblem.DAMAGED) + _name_unread(unread, in_manifests - unknown_os_files)),
        other_unread=len(other_unread),
        other_unread_names=_distinct(other_unread),
        missing_nodes=tuple(node.name for node in nodes_without_report if node.is_named),
        needs_login=bool(needing_login) and any(question.fields[0].startswith("workload.") for question in decision.questions),
        remedies=_distinct(remedies),
        set_aside=set_aside,
        spare_copies=_distinct(_name_unread(unread, spare_copies)),
        without_facts=without_facts,
        problems_from=_find_doubtful_sources(decision, deployment.collected),
    )


def _find_dates(reports: Sequence[NodeReport]) -> set[str]:
    return {report.date for report in reports if report.date}


def _find_doubtful_sources(decision: Decision, reports: Sequence[NodeReport]) -> tuple[NodeReport, ...]:
    """Return the reports that a problem cites and that may be outdated: partly replaced, or damaged among several dates."""
    problems = [*decision.problems, *(problem for group in decision.forbidden_elsewhere for problem in group)]
    locations = [location for problem in problems for location in problem.where]
    files = {location.file for location in locations if location.file}
    has_several_dates = len(_find_dates(reports)) > 1
    doubtful_reports = []
    for report in reports:
        is_damaged = has_several_dates and bool(report.losses)
        if (is_damaged or report.use is ReportUse.PARTLY_REPLACED) and any(map(report.holds, files)):
            doubtful_reports.append(report)
    return tuple(doubtful_reports)


def _path(bundle: NodeReport, name: str) -> str:
    return f"{bundle.folder}/{name}".removeprefix("/")


def _find_files_with_unknown_os(deployment: Deployment) -> set[str]:
    """Return the files that name an operating system without a policy. They were understood, and the answer is about it."""
    files: set[str] = set()
    for node in deployment.nodes:
        release = node.fact(OS_RELEASE)
        if isinstance(release, Unknown) and not release.disputed:
            files.update(source.file for source in release.sources)
    return files


def _name_gaps(gaps: Sequence[FileGap], problem: FileProblem) -> list[str]:
    return [gap.name for gap in gaps if gap.problem is problem]


def _name_unread(unread: Sequence[UnreadFile], files: Collection[str]) -> list[str]:
    """Return the names, without folders, of those of the files that are unread."""
    return [unread_file.file.rpartition("/")[2] for unread_file in unread if unread_file.file in files]


def _list_without_facts(files: Sequence[str], deployment: Deployment) -> tuple[str, ...]:
    """Return those of the files that are in no folder or archive, and that no fact cites."""
    loose_files = [file for file in files if "/" not in file]
    candidates = [file for file in loose_files if file not in _TYPED_INPUTS]
    if not candidates:
        return ()
    sources = [observation.source for observation in deployment.unattributed]
    facts = list(deployment.facts.values())
    for listing in deployment.listings.values():
        sources += listing.sources
        facts += [fact for item in listing.items for fact in item.facts.values()]
    sources += [source for fact in facts for source in fact.sources]
    # An archive is cited by its members.
    cited_files = {source.file.partition("/")[0] for source in sources}
    return _distinct([file for file in candidates if file not in cited_files])


def _distinct(names: Sequence[str]) -> tuple[str, ...]:
    return tuple(dict.fromkeys(names))
