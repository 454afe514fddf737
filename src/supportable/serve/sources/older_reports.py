"""Keeps a report that arrives late from replacing what a newer one shows. A report is the evidence collected on one machine at one time.

Suppose that today's report of node1 is stored, and somebody uploads last month's reports of node1 and node2. As in `check`, the newer
report outdates what it shows of node1, and of the settings that all nodes share. The rest counts, such as the operating system of
node2.

A report's *record* (`Collected`) has its machine and date, and `holds` its files. `entered_facts.py` deals with other sources.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from supportable.evidence.node_reports.items import ReportItem, Scope, describe_item
from supportable.evidence.node_reports.members import list_names, node_key
from supportable.evidence.node_reports.precedence import is_newer
from supportable.evidence.node_reports.replacing import View
from supportable.evidence.node_reports.report import Report
from supportable.evidence.reader_calls import FileResult
from supportable.facts.deployment import Deployment, Listing
from supportable.facts.fact import Collected, Fact, ReportUse, Source
from supportable.facts.field_names import FROM_ANY_MEMBER
from supportable.facts.item_names import item_key
from supportable.facts.updating import outdated_by, stated_facts
from supportable.serve import clock
from supportable.serve.identifying.citations import is_live
from supportable.serve.sources.combining import every_fact, without_sources
from supportable.serve.storage import reports
from supportable.serve.storage.collection_dates import date_report
from supportable.serve.storage.knowledge import Knowledge, knowledge_from_json, with_collected


def set_older_aside(sent: Knowledge, stored: Knowledge) -> Knowledge:
    """Return new evidence without what newer stored reports show. The record of each report says how it was used."""
    compared = [_Overtaken(record, sent, stored) for record in sent.reading.deployment.collected]
    # A report that is `OUTSIDE` is of a machine that is no member of the cluster.
    overtaken = [report for report in compared if report.newer and report.record.use is not ReportUse.OUTSIDE]
    if not overtaken:
        return sent
    kept = _drop_outdated(sent, stored.reading.deployment, overtaken)
    cited = [source for _, fact in every_fact(kept.reading.deployment) for source in fact.sources]
    contradicted_sources = list(_find_contradicted(sent.reading.deployment, stored.reading.deployment))

    updated_records = {}
    for report in overtaken:
        record = report.record
        if report.has_newer_of_machine and _cites(cited, [record]):
            updated_records[record] = record._replace(use=ReportUse.PARTLY_REPLACED, remedies=())
        elif report.has_newer_of_machine:
            kept = without_sources(kept, report.holds)
            updated_records[record] = record._replace(use=ReportUse.REPLACED, remedies=())
        elif record.use is ReportUse.WHOLE and any(map(report.may_be_outdated, contradicted_sources)):
            updated_records[record] = record._replace(use=ReportUse.WITHOUT_SETTINGS)
        if record in updated_records and any(newer.folder == record.folder for newer in report.newer):
            # The last record of a folder counts, and that must stay the newer one.
            updated_records[record] = updated_records[record]._replace(source=Source(f"{record.date}/{record.source.file}"))
    return with_collected(kept, (updated_records.get(record, record) for record in sent.reading.deployment.collected))


def current_part(report: reports.Report, stored: Knowledge) -> Deployment:
    """Return the facts of a node's report, without those that a newer upload shows."""
    sent = with_collected(knowledge_from_json(report.known), [date_report(report.node, report.collected_at)])
    uploads = [record for record in stored.reading.deployment.collected if not is_live(record.source)]
    # An upload from a machine whose clock ran ahead must not silence the nodes.
    plausible = [record for record in uploads if record.date <= clock.today()]
    return set_older_aside(sent, with_collected(stored, plausible)).reading.deployment


class _Overtaken:
    """A report that was sent, beside the stored reports that are `newer`.

    `has_newer_of_machine` says that one of those is of the same machine. `covered_files` are the files of this report for which a
    newer report shows the same things.
    """

    def __init__(self, record: Collected, sent: Knowledge, stored: Knowledge) -> None:
        self.record = record
        current = [other for other in stored.reading.deployment.collected if other.use.is_current]
        self.newer = [other for other in current if is_newer(other, record)]
        self.has_newer_of_machine = any(map(self._is_of_machine, self.newer))
        items = _list_items(record, sent) if self.newer else []
        self._shared_files = {item.file for item in items if item.scope is not Scope.MACHINE}
        self.covered_files: set[str] = set()
        for other in self.newer:
            view = _view_of(other, stored)
            for item in filter(view.covers, items):
                # On the same day, a tool that only one node ran shows more of the cluster, and nothing older.
                if self._is_of_machine(other) or (item.scope is not Scope.MACHINE and other.date > record.date):
                    self.covered_files.add(item.file)

    def is_newest_of(self, node: str) -> bool:
        """Whether this is a node's own report, and no newer one of that node is stored."""
        return not self.has_newer_of_machine and node in list_names(self.record)

    def holds(self, source: Source) -> bool:
        return self.record.holds(source.file)

    def may_be_outdated(self, source: Source) -> bool:
        """Whether a source is about something that a newer report can speak for."""
        return source.file in self._shared_files or (self.has_newer_of_machine and self.holds(source))

    def _is_of_machine(self, other: Collected) -> bool:
        # The reports of one deployment have been placed among its nodes, so a name is enough.
        return not list_names(other).isdisjoint(list_names(self.record))


def _list_items(record: Collected, known: Knowledge) -> list[ReportItem]:
    """Describe the files of a report by their readers, because their content is not stored."""
    items = []
    for file, readers in known.reading.read:
        if record.holds(file):
            items += [describe_item(file, b"", FileResult((reader,), [], None)) for reader in readers.split(", ")]
    return items


def _view_of(record: Collected, known: Knowledge) -> View:
    report = Report(record)
    report.items = _list_items(record, known)
    return View(report)


def _drop_outdated(sent: Knowledge, stored: Deployment, overtaken: Sequence[_Overtaken]) -> Knowledge:
    """Remove what newer reports outdate: facts of nodes, facts of the cluster, items of lists, and last whole files."""
    new = sent.reading.deployment
    stored_nodes = {node_key(node.name): node.facts for node in stored.nodes}
    nodes = []
    for node in new.nodes:
        name = node_key(node.name)
        stored_facts = stored_nodes.get(name, {})
        # What a machine's own report says of it is outdated only by a newer report of that same machine.
        replaceable = [report for report in overtaken if not report.is_newest_of(name)]
        own = _find_outdated(node.facts, stored_facts, replaceable)
        shared = _find_outdated(node.facts, stored_facts, overtaken).intersection(FROM_ANY_MEMBER)
        nodes.append(node.without(own | shared))
    outdated = _find_outdated(new.facts, stored.facts, overtaken)
    kept = new.with_own_facts({field: fact for field, fact in new.facts.items() if field not in outdated})
    kept = kept.with_nodes(nodes)

    for name, listing in kept.listings.items():
        older = _find_only_sources(listing.sources, overtaken)
        if any(_cites(stored.listing(name).sources, report.newer) for report in older):
            members = {item_key(name, item.name) for item in stored.listing(name).items}
            remaining = tuple(item for item in listing.items if item_key(name, item.name) in members)
            kept = kept.with_listing(name, Listing(remaining))

    replaced_files: set[str] = set()
    for report in overtaken:
        if report.has_newer_of_machine:
            replaced_files |= report.covered_files
    remaining_facts = sent._replace(reading=sent.reading._replace(deployment=kept))
    return without_sources(remaining_facts, lambda source: source.file in replaced_files)


def _find_outdated(sent: Mapping[str, Fact], stored: Mapping[str, Fact], overtaken: Sequence[_Overtaken]) -> set[str]:
    """Return the fields of a cluster or a node that a newer report states, or would have shown."""
    restated_by_report = {}
    for report in overtaken:
        newer_facts = {field: fact for field, fact in stored.items() if _cites(fact.sources, report.newer)}
        restated_by_report[report] = outdated_by(sent, newer_facts)
    outdated = set()
    for field, fact in sent.items():
        for report in _find_only_sources(fact.sources, overtaken):
            if field in restated_by_report[report] or all(
                source.file in report.covered_files for source in filter(report.holds, fact.sources)
            ):
                outdated.add(field)
    return outdated


def _find_only_sources(sources: Sequence[Source], overtaken: Sequence[_Overtaken]) -> list[_Overtaken]:
    """Return the reports in which these sources may be outdated; none if other evidence is among them."""
    if not all(any(report.holds(source) for report in overtaken) for source in sources):
        return []
    return [report for report in overtaken if any(map(report.may_be_outdated, sources))]


def _find_contradicted(sent: Deployment, stored: Deployment) -> Iterator[Source]:
    """Yield the sources of the sent cluster-wide facts for which another value is stored."""
    for field, fact in stated_facts(sent.facts).items():
        if field in stored.values and stored.values[field] != sent.values.get(field):
            yield from fact.sources


def _cites(sources: Sequence[Source], records: Sequence[Collected]) -> bool:
    """Whether any of the sources is a file of one of these reports."""
    return any(record.holds(source.file) for record in records for source in sources)
