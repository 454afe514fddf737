"""Keeps a report that arrives late from replacing what a newer one shows. A report is the evidence collected on one machine at one time.

Suppose that today's report of node1 is stored, and somebody uploads last month's reports of node1 and node2. As in `check`, the newer
report outdates what it shows of node1, and of the settings that all nodes share. The rest counts, such as the operating system of
node2.

Throughout, `sent` is the evidence that has just arrived, and `stored` what the deployment has. A sent report is *overtaken* if a stored one
is newer, of whichever machine. A report's *record* (`NodeReport`) has its machine and date, `holds` its files, and says in `use` how much
of it counts. A fact *cites* the files that it came from. `entered_facts.py` deals with sources that are no reports.
"""

from collections.abc import Iterator, Mapping, Sequence

from supportable.evidence.node_reports.items import ItemScope, ReportItem, describe_item
from supportable.evidence.node_reports.members import list_names, node_key
from supportable.evidence.node_reports.precedence import is_newer
from supportable.evidence.node_reports.replacing import ReportIndex
from supportable.evidence.node_reports.report import Report
from supportable.evidence.reader_calls import FileResult
from supportable.facts.deployment import Deployment, Listing
from supportable.facts.fact import Fact, NodeReport, ReportUse, Source
from supportable.facts.field_names import FROM_ANY_MEMBER
from supportable.facts.item_names import item_key
from supportable.facts.updating import outdated_by, stated_facts
from supportable.serve import clock
from supportable.serve.identifying.citations import is_live
from supportable.serve.sources.combining import list_stated_facts, with_deployment, without_sources
from supportable.serve.sources.program_changes import identify_installation
from supportable.serve.storage import reports
from supportable.serve.storage.collection_dates import make_report_record
from supportable.serve.storage.knowledge import StoredEvidence, evidence_from_json, with_collected, with_programs


def set_older_aside(sent: StoredEvidence, stored: StoredEvidence) -> StoredEvidence:
    """Return new evidence without what newer stored reports show. The record of each report says how it was used."""
    comparisons = [_ReportComparison(record, sent, stored) for record in sent.reading.deployment.collected]
    # A report that is `OUTSIDE` is of a machine that is no member of the cluster.
    overtaken = [report for report in comparisons if report.newer and report.record.use is not ReportUse.OUTSIDE]
    if not overtaken:
        return sent
    remaining = _drop_outdated(without_outdated_programs(sent, stored), stored.reading.deployment, overtaken)
    still_cited = [source for _, fact in list_stated_facts(remaining.reading.deployment) for source in fact.sources]
    contradicted_sources = list(_find_contradicted(sent.reading.deployment, stored.reading.deployment))

    updated_records = {}
    for report in overtaken:
        record = report.record
        if report.has_newer_of_machine and _cites(still_cited, [record]):
            # The machine has a newer report, but some fact is only in this one.
            updated_records[record] = record._replace(use=ReportUse.PARTLY_REPLACED, remedies=())
        elif report.has_newer_of_machine:
            # No fact is left of it, so its files are dropped too.
            remaining = without_sources(remaining, report.holds)
            updated_records[record] = record._replace(use=ReportUse.REPLACED, remedies=())
        elif record.use is ReportUse.WHOLE and any(map(report.may_be_outdated, contradicted_sources)):
            # It is its machine's newest report, but the cluster's shared settings are stored with other values.
            updated_records[record] = record._replace(use=ReportUse.WITHOUT_SETTINGS)
        if record in updated_records and any(newer.folder == record.folder for newer in report.newer):
            # Both reports were uploaded under one folder name, and the last record of a folder counts. So the older record gets its date
            # as a folder in front.
            updated_records[record] = updated_records[record]._replace(source=Source(f"{record.date}/{record.source.file}"))
    return with_collected(remaining, (updated_records.get(record, record) for record in sent.reading.deployment.collected))


def without_outdated_programs(evidence: StoredEvidence, other: StoredEvidence) -> StoredEvidence:
    """Return a state without the programs of its reports for which a newer report of the same machine is among `other`.

    A program stays unless that has the whole of the same file, such as the list of packages, or names its product again.
    """
    programs = evidence.reading.deployment.programs
    if not programs:
        return evidence
    comparisons = [_ReportComparison(record, evidence, other) for record in evidence.reading.deployment.collected]
    replaced = [report for report in comparisons if report.has_newer_of_machine]
    outdated = set()
    for report in replaced:
        newer = [program for program in other.reading.deployment.programs if _cites([program.source], report.newer)]
        restated = set(map(identify_installation, newer))
        for program in programs:
            is_shown_anew = identify_installation(program) in restated or program.source.file in report.covered_files
            if report.holds(program.source) and is_shown_anew:
                outdated.add(program)
    return with_programs(evidence, (program for program in programs if program not in outdated))


def current_facts_of_report(report: reports.StoredReport, stored: StoredEvidence) -> Deployment:
    """Return the facts of a node's report, without those that a newer upload shows."""
    sent = with_collected(evidence_from_json(report.known), [make_report_record(report.node, report.collected_at)])
    uploads = [record for record in stored.reading.deployment.collected if not is_live(record.source)]
    # An upload from a machine whose clock ran ahead must not silence the nodes.
    plausible = [record for record in uploads if record.date <= clock.today()]
    return set_older_aside(sent, with_collected(stored, plausible)).reading.deployment


class _ReportComparison:
    """A report that was sent, beside the stored reports that are `newer`.

    `has_newer_of_machine` says that one of those is of the same machine. `covered_files` are the files of this report for which a
    newer report shows the same things.
    """

    def __init__(self, record: NodeReport, sent: StoredEvidence, stored: StoredEvidence) -> None:
        self.record = record
        current = [other for other in stored.reading.deployment.collected if other.use.is_current]
        self.newer = [other for other in current if is_newer(other, record)]
        self.has_newer_of_machine = any(map(self._is_of_machine, self.newer))
        items = _list_items(record, sent) if self.newer else []
        # The files about the whole cluster, such as Pacemaker's configuration. Any node's report can outdate them.
        self._shared_files = {item.file for item in items if item.scope is not ItemScope.MACHINE}
        self.covered_files: set[str] = set()
        for other in self.newer:
            view = _view_of(other, stored)
            for item in filter(view.covers, items):
                # A newer report of the same machine outdates any file that it covers. That of another machine outdates only files about
                # the cluster, and only from a later day: on the same day, a tool that only one node ran shows more, and nothing older.
                if self._is_of_machine(other) or (item.scope is not ItemScope.MACHINE and other.date > record.date):
                    self.covered_files.add(item.file)

    def holds(self, source: Source) -> bool:
        return self.record.holds(source.file)

    def may_be_outdated(self, source: Source) -> bool:
        """Whether a source is about something that a newer report can speak for."""
        return source.file in self._shared_files or (self.has_newer_of_machine and self.holds(source))

    def _is_of_machine(self, other: NodeReport) -> bool:
        # The reports of one deployment have been placed among its nodes, so a name is enough.
        return not list_names(other).isdisjoint(list_names(self.record))


def _list_items(record: NodeReport, evidence: StoredEvidence) -> list[ReportItem]:
    """Return what each file of a report is about. Its content is not stored, so this goes by the readers (parsers) that read it."""
    items = []
    for file, readers in evidence.reading.read:
        if record.holds(file):
            items += [describe_item(file, "", FileResult((reader,), [], None)) for reader in readers.split(", ")]
    return items


def _view_of(record: NodeReport, evidence: StoredEvidence) -> ReportIndex:
    """Return what a stored report shows, so that `ReportIndex.covers` can tell whether it has all that an older file has."""
    report = Report(record)
    report.items = _list_items(record, evidence)
    return ReportIndex(report)


def _drop_outdated(sent: StoredEvidence, stored: Deployment, overtaken: Sequence[_ReportComparison]) -> StoredEvidence:
    """Remove what newer reports outdate: facts of nodes, facts of the cluster, items of lists, and last whole files."""
    sent_deployment = sent.reading.deployment
    stored_nodes = {node_key(node.name): node.facts for node in stored.nodes}
    nodes = []
    for node in sent_deployment.nodes:
        name = node_key(node.name)
        stored_facts = stored_nodes.get(name, {})
        # What a machine's own report says of it is outdated only by a newer report of that same machine.
        replaceable = [report for report in overtaken if report.has_newer_of_machine or name not in list_names(report.record)]
        outdated_own = _find_outdated(node.facts, stored_facts, replaceable)
        # The exception: the cluster's configuration says whether a node is fenced, so any node's newer report outdates that.
        outdated_shared = _find_outdated(node.facts, stored_facts, overtaken).intersection(FROM_ANY_MEMBER)
        nodes.append(node.without(outdated_own | outdated_shared))
    outdated = _find_outdated(sent_deployment.facts, stored.facts, overtaken)
    remaining = sent_deployment.with_own_facts({field: fact for field, fact in sent_deployment.facts.items() if field not in outdated})
    remaining = remaining.with_nodes(nodes)

    # If a list comes only from older reports, and a newer one gave the stored list, the items that the stored list lacks are dropped.
    # So last month's list does not bring back a node that has left. What remains is no longer a complete list.
    for name, listing in remaining.listings.items():
        older_reports = _find_overtaken_among(listing.sources, overtaken)
        if any(_cites(stored.listing(name).sources, report.newer) for report in older_reports):
            stored_members = {item_key(name, item.name) for item in stored.listing(name).items}
            confirmed_items = tuple(item for item in listing.items if item_key(name, item.name) in stored_members)
            remaining = remaining.with_listing(name, Listing(confirmed_items))

    replaced_files: set[str] = set()
    for report in overtaken:
        if report.has_newer_of_machine:
            replaced_files |= report.covered_files
    return without_sources(with_deployment(sent, remaining), lambda source: source.file in replaced_files)


def _find_outdated(sent: Mapping[str, Fact], stored: Mapping[str, Fact], overtaken: Sequence[_ReportComparison]) -> set[str]:
    """Return the fields of a cluster or a node that a newer report states, or would have shown."""
    restated_fields_by_report = {}
    for report in overtaken:
        newer_facts = {field: fact for field, fact in stored.items() if _cites(fact.sources, report.newer)}
        restated_fields_by_report[report] = outdated_by(sent, newer_facts)
    outdated = set()
    for field, fact in sent.items():
        for report in _find_overtaken_among(fact.sources, overtaken):
            # Either a newer report states the field (or changes one that it depends on), or it has the same kinds of file as those that
            # the fact came from, and would have shown it.
            files = {source.file for source in fact.sources if report.holds(source)}
            if field in restated_fields_by_report[report] or files <= report.covered_files:
                outdated.add(field)
    return outdated


def _find_overtaken_among(sources: Sequence[Source], overtaken: Sequence[_ReportComparison]) -> list[_ReportComparison]:
    """Return the overtaken reports in which the sources of a fact or list may be outdated.

    Return none if one of the sources is in no overtaken report, because that evidence still supports the fact.
    """
    if not all(any(report.holds(source) for report in overtaken) for source in sources):
        return []
    return [report for report in overtaken if any(map(report.may_be_outdated, sources))]


def _find_contradicted(sent: Deployment, stored: Deployment) -> Iterator[Source]:
    """Yield the sources of the sent cluster-wide facts for which another value is stored."""
    for field, fact in stated_facts(sent.facts).items():
        if field in stored.values and stored.values[field] != sent.values.get(field):
            yield from fact.sources


def _cites(sources: Sequence[Source], records: Sequence[NodeReport]) -> bool:
    """Whether any of the sources is a file of one of these reports."""
    return any(record.holds(source.file) for record in records for source in sources)
