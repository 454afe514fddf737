"""Divides the findings of all files (the values that readers found) among the reports that they come from.

A *report* is the evidence of one machine at one time: our collector's bundle, or a vendor's archive such as a sos report. The findings from
`sosreport-db1/etc/os-release` go to the report whose folder is `sosreport-db1`. Those from loose files go to none.
"""

import posixpath
from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence

from supportable.evidence.node_reports.items import ItemScope, ReportItem
from supportable.evidence.node_reports.members import rename_nodes, rename_record
from supportable.evidence.readers.reader import ReaderOutput
from supportable.evidence.records import EvidenceRecords
from supportable.facts.fact import CollectedBy, NodeReport, Source


class Report:
    """One machine at one time. The steps in `selecting.py` change it in place.

    `record` says which machine and when. `found` has the findings that still count, by their index among those of all files.
    `items` are its files and sections, and `item_at` has the item of each finding's source.
    """

    def __init__(self, record: NodeReport) -> None:
        self.record = record
        self.found: dict[int, ReaderOutput] = {}
        self.items: list[ReportItem] = []
        self.item_at: dict[Source, ReportItem] = {}

    @property
    def findings(self) -> EvidenceRecords:
        return EvidenceRecords(self.found.values())

    @property
    def is_damaged(self) -> bool:
        """Whether its archive was not read to the end."""
        return bool(self.record.losses)

    def remove(self, indices: Iterable[int]) -> None:
        for index in indices:
            del self.found[index]

    def rename(self, names: Mapping[str, str]) -> None:
        """Give the nodes new names, which are listed by the key of the old ones."""
        self.record = rename_record(self.record, names)
        for index, entry in self.found.items():
            self.found[index] = rename_nodes(entry, names)


def split_reports(evidence: EvidenceRecords, items: Sequence[ReportItem], incomplete_files: Collection[str]) -> list[Report]:
    """Return the reports. `incomplete_files` are the files that were not fully read."""
    records = list(dict.fromkeys(evidence.of(NodeReport)))
    # The findings of different reports that were given under one name cannot be told apart.
    counts = Counter(record.folder for record in records)
    by_folder = {record.folder: Report(record) for record in records if counts[record.folder] == 1}
    by_file = _assign_files(by_folder, items)
    for item in items:
        if report := by_file.get(item.file):
            # Only its manifest tells that the collector got part of an item.
            is_partial = report.record.kind is CollectedBy.COLLECT and item.file in incomplete_files
            checked_item = item._replace(is_whole=item.is_whole and not is_partial and not report.is_damaged)
            report.items.append(checked_item)
            report.item_at.update(dict.fromkeys(item.sources, checked_item))
    for index, entry in enumerate(evidence):
        if (report := by_file.get(entry.source.file)) and entry.source in report.item_at:
            report.found[index] = entry
    return list(by_folder.values())


def _assign_files(by_folder: Mapping[str, Report], items: Sequence[ReportItem]) -> dict[str, Report]:
    """Return the report of each file. A bundle has only the files in its manifest, and any other report all below its folder."""
    by_file: dict[str, Report] = {}
    above_nodes: dict[str, Report] = {}
    for folder, report in by_folder.items():
        by_file.update({posixpath.join(folder, name): report for name, _ in report.record.file_hashes})
        if report.record.kind is CollectedBy.CRM_REPORT and posixpath.basename(folder) == report.record.host:
            above_nodes.setdefault(posixpath.dirname(folder), report)
    for item in items:
        path = item.file
        while path and path not in by_folder:
            path = path.rpartition("/")[0]
        if path and by_folder[path].record.kind is not CollectedBy.COLLECT:
            by_file.setdefault(item.file, by_folder[path])
        elif item.scope is not ItemScope.MACHINE and (first := above_nodes.get(posixpath.dirname(item.file))):
            # A crm report keeps what all nodes share above their folders.
            by_file[item.file] = first
    return by_file
