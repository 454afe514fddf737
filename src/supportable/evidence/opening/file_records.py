"""Passes files and archives to the readers one by one, and keeps what each gave or why it gave nothing.

A record is anything that a reader reports, with its file and line: from `etc/os-release`, for example, that the release is RHEL 9.
Vendors' support archives, such as a sosreport, are read by their known paths. All other files are loose files, which the readers
recognise by content. A deployment file is the YAML in which a user describes a system.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from itertools import islice
from typing import TYPE_CHECKING, NamedTuple

from supportable.evidence.archives.members import LoadedFile
from supportable.evidence.dispatch import read_file, read_oversized
from supportable.evidence.file_text import as_evidence, text_of_beginning
from supportable.evidence.layouts.expected_items import describe_damaged, describe_lost_archive
from supportable.evidence.opening.integrity import ManifestVerifier
from supportable.evidence.pasted.unwrapping import unwrap_text
from supportable.evidence.reader_calls import PACKAGE_READERS, WHOLE_FILE_READERS, FileResult
from supportable.evidence.readers import open_reader
from supportable.evidence.readers.reader import INSTALLED_PROGRAM, ConditionalObservation, Evidence, ReaderOutput, UnopenedFile
from supportable.evidence.records import EvidenceRecords
from supportable.facts.extras import KeyNotes, Remark
from supportable.facts.fact import INFERRED, SPARE_COPY, THIS_MACHINE, ArchiveLoss, NodeReport, Source, UnclearInput, UnreadFile
from supportable.facts.namesakes import mark_namesake_entries
from supportable.names.own_names import OwnName, names_in_output

if TYPE_CHECKING:
    from supportable.evidence.archives.survey import ArchiveSurvey, SupportArchive
    from supportable.evidence.node_reports.items import ReportItem


_OpenFiles = Callable[[], Iterable[LoadedFile | UnopenedFile]]


class WrittenFile(NamedTuple):
    """What a deployment file gave besides the records that cite it: its deployment's name, notes on its keys, and the implied facts."""

    name: str | None
    keys: KeyNotes
    inferred: list[ReaderOutput]


class FileRecords:
    """What the readers have found so far. Call `add` or `add_loose_files` for each path, and then `set_aside_copies`."""

    def __init__(self) -> None:
        self.found: list[ReaderOutput] = []
        self.read: list[tuple[str, str]] = []  # Each file that was read to its end, with the names of its readers.
        self.unread: list[UnreadFile] = []  # The other files, with the reason.
        self.items: list[ReportItem] = []  # A description of each output that a reader recognised.
        self.remarks: list[Remark] = []  # The lines that a person wrote beside pasted output.
        self.unplaced: list[NodeReport] = []  # The damaged archives in which no machine's report was found.
        self.unopened: list[UnclearInput] = []  # The fields that skipped or damaged files might have shown.
        self.written: dict[str, WrittenFile] = {}  # The deployment files.
        self.keys = KeyNotes()  # The notes on the keys of all deployment files.
        self.names: dict[str, list[OwnName]] = {}  # By file, the names in it, such as those of hosts.
        self.status_times: list[str] = []  # When each status of a cluster was printed.
        self.inventories: list[str] = []  # The files that are tables of many systems.
        self.name: str | None = None  # The first name that a deployment file gave its deployment.

    @property
    def findings(self) -> EvidenceRecords:
        return EvidenceRecords(mark_namesake_entries(self.found))

    def only(self, names: set[str]) -> FileRecords:
        """Return what was found in some of the files."""
        part = FileRecords()
        # Inferred records cite no file. They are added below, with the deployment file that implies them.
        part.found = [entry for entry in self.found if entry.source.file in names and entry.source is not INFERRED]
        part.read = [entry for entry in self.read if entry[0] in names]
        part.unread = [entry for entry in self.unread if entry.file in names]
        part.items = [item for item in self.items if item.file in names]
        part.remarks = [remark for remark in self.remarks if remark.source.file in names]
        part.names = {file: file_names for file, file_names in self.names.items() if file in names}
        for file, written_file in self.written.items():
            if file in names:
                part._add_deployment_file(file, written_file)
                part.found += written_file.inferred
        part.unplaced = self.unplaced
        # A file that gave nothing may be from any of the systems.
        other_systems_files = {entry.source.file for entry in self.found} - names if self.unopened else set()
        part.unopened = [record for record in self.unopened if record.source.file not in other_systems_files]
        return part

    def set_aside_copies(self) -> None:
        """Drop what was found in the backups and examples of files that were read whole. What a user wrote always counts."""
        whole_files = [file for file, readers in self.read if readers not in WHOLE_FILE_READERS]
        if not whole_files:
            return
        # Imported lazily for fast startup: a deployment file needs none of it.
        from supportable.evidence.opening.spare_copies import find_spare_copies

        files_with_facts = {entry.source.file for entry in self.found}.intersection(whole_files)
        copies = set(find_spare_copies([*whole_files, *(entry.file for entry in self.unread)], files_with_facts))
        self.found = [entry for entry in self.found if entry.source.file not in copies]
        self.read = [entry for entry in self.read if entry[0] not in copies]
        self.items = [item for item in self.items if item.file not in copies]
        self.remarks = [remark for remark in self.remarks if remark.source.file not in copies]
        self.unopened = [record for record in self.unopened if record.source.file not in copies]
        self.unread = [entry for entry in self.unread if entry.file not in copies]
        self.unread += [UnreadFile(file, SPARE_COPY) for file in sorted(copies)]

    def add(self, survey: ArchiveSurvey, loose_files: _OpenFiles) -> None:
        """Read one path: its support archives by their layouts, and then its loose files by content."""
        first_record = len(self.found)
        for archive in survey.archives():
            self._add_archive(archive)
        self.unread += survey.unread
        for file, reason in survey.unread:
            self._add_unopened(UnopenedFile(file, reason))
        losses = survey.losses | self.add_loose_files(loose_files, survey)
        if losses:
            self._record_losses(losses, first_record)

    def add_loose_files(self, loose_files: _OpenFiles, survey: ArchiveSurvey | None = None) -> dict[str, ArchiveLoss]:
        """Read files by their content, and return the archives among them that are damaged."""
        losses = {}
        verifier = ManifestVerifier(loose_files)
        first_found, first_read, first_unread = len(self.found), len(self.read), len(self.unread)
        for member in loose_files():
            if isinstance(member, LoadedFile):
                verifier.see(member, self._add_file(as_evidence(member.name, member.data)))
            elif survey and (fragment := survey.fragment(member.name)):
                # A file from a supportconfig was not opened whole, but the survey has kept its useful sections.
                self._add_archive(fragment, is_fragment=True)
            else:
                beginning = unwrap_text(Evidence(member.name, text_of_beginning(member.beginning)))
                if self._add_inventory(beginning):
                    continue
                # Some formats have their facts at the start, as a server's log does.
                result, unread_lists = read_oversized(beginning, member.reason).split_unread_lists()
                self.unopened += unread_lists
                self._add_records(beginning, result)
                self.unread.append(UnreadFile(member.name, result.reason or member.reason))
                if member.damaged_archive:
                    losses[member.damaged_archive] = describe_lost_archive(member.damaged_archive)
                elif not result.reader_names:
                    self._add_unopened(member, beginning.text)
        # Of what this call has added, take back what came from files that do not match the manifest of our collector.
        verified = verifier.drop_unverified(self.found[first_found:], self.read[first_read:], self.unread[first_unread:])
        self.found[first_found:], self.read[first_read:], self.unread[first_unread:] = verified
        if self.unopened:
            self._drop_further_lists()
        return losses

    def _drop_further_lists(self) -> None:
        """Forget the unread lists of software in the bundles whose own list was read."""
        read_lists = {file for file, readers in self.read if readers in PACKAGE_READERS}
        read_lists |= {hint.source.file for hint in EvidenceRecords(self.found).about(INSTALLED_PROGRAM, ConditionalObservation)}
        bundles = [entry for entry in self.found if type(entry) is NodeReport and entry.file_hashes and any(map(entry.holds, read_lists))]
        for bundle in bundles:
            self.unopened = [record for record in self.unopened if not (record.is_unread_list and bundle.holds(record.source.file))]

    def _add_unopened(self, file: UnopenedFile, beginning: str = "") -> None:
        """Record the fields that a skipped file might have shown."""
        # Imported lazily for fast startup: most files can be opened.
        from supportable.evidence.opening.unopened import RECORDS_MAX, describe_unopened

        fields_to_skip = {record.field for record in self.unopened} if len(self.unopened) > RECORDS_MAX else ()
        self.unopened += [record for record in describe_unopened(file, beginning) if record.field not in fields_to_skip]

    def _record_losses(self, losses: Mapping[str, ArchiveLoss], first_record: int) -> None:
        """Note on each machine's report, from `first_record` on, if it is inside one of the damaged archives in `losses`.

        A damaged archive without any report gets a record of its own in `unplaced`.
        """
        from supportable.evidence.archives.roots import outermost_folder

        self.unopened = [record for record in self.unopened if not outermost_folder(record.source.file, losses)]
        unplaced = {name for name in losses if outermost_folder(name, losses) == name}
        for place, entry in enumerate(self.found[first_record:], first_record):
            if type(entry) is NodeReport and (archive := outermost_folder(entry.folder, losses)):
                self.found[place] = entry._replace(losses=(losses[archive],))
                unplaced.discard(archive)
        self.unplaced += [NodeReport(THIS_MACHINE, Source(f"{name}/"), losses=(losses[name],)) for name in sorted(unplaced)]

    def _add_archive(self, archive: SupportArchive, *, is_fragment: bool = False) -> None:
        # Imported lazily for fast startup: most paths have no archive.
        from supportable.evidence.archives.reading import ArchiveReading

        reading = ArchiveReading(archive, is_fragment=is_fragment)
        self.found += reading.found
        self.items += reading.items
        self.names |= reading.names
        self.read += reading.read
        self.unread += [entry for entry in reading.unread if entry not in self.unread]
        for evidence in reading.own_files:
            self._add_file(evidence)

    def _add_inventory(self, evidence: Evidence) -> bool:
        """List a file as an inventory if it is one, and return whether it is."""
        # Imported lazily for fast startup: most files are known.
        from supportable.evidence.opening.stray_inventories import as_inventory, is_inventory

        if not is_inventory(evidence.name, evidence.head):
            return False
        entry = as_inventory(evidence.name)
        if entry.file not in self.inventories:
            self.inventories.append(entry.file)
            self.unread.append(entry)
        return True

    def _add_file(self, evidence: Evidence) -> list[ReaderOutput]:
        """Read one whole file, keep the result, and return its records."""
        result, unread_lists = read_file(evidence).split_unread_lists()
        self.unopened += unread_lists
        readers, records, fault = result
        if not readers and self._add_inventory(evidence):
            return []
        if unread_lists and not records:
            fault = f"it is a list of software in a form that is not read. {unread_lists[0].remedy.removesuffix('.')}"
        self.remarks += _list_remarks(evidence, result, len(self.remarks), has_list=bool(unread_lists))
        self._add_records(evidence, result)
        if fault is not None:
            self.unread.append(UnreadFile(evidence.name, fault))
            self.unopened += describe_damaged(evidence.name, fault)
        else:
            self.read.append((evidence.name, ", ".join(readers)))
        if readers == ("deployment-file",):
            reader = open_reader("deployment_file")
            inferred = [entry for entry in records if entry.source is INFERRED]
            self._add_deployment_file(evidence.name, WrittenFile(reader.deployment_name(evidence), reader.key_notes(evidence), inferred))
            self.names[evidence.name] = list(reader.own_names(evidence))
        return records

    def _add_deployment_file(self, file: str, written_file: WrittenFile) -> None:
        self.written[file] = written_file
        self.keys = self.keys.join(written_file.keys)
        self.name = self.name or written_file.name

    def _add_records(self, evidence: Evidence, result: FileResult) -> None:
        """Keep a file's records. If it is a program's output, also keep its description and the names in it."""
        result, groups = result.split_names()
        self.found += result.records
        if not result.reader_names or result.reader_names[0] in WHOLE_FILE_READERS:
            return
        # Imported lazily for fast startup: a deployment file needs none of it.
        from supportable.evidence.layouts.times import list_status_times
        from supportable.evidence.node_reports.items import describe_item
        from supportable.evidence.node_reports.single_files import describe_file
        from supportable.evidence.opening.other_applications import find_other_applications

        self.found += find_other_applications(evidence, result.records)
        self.names[evidence.name] = names_in_output(evidence.text, groups)
        self.status_times += list_status_times(evidence.text)
        self.items.append(describe_item(evidence.name, evidence.text, result))
        if record := describe_file(evidence, result):
            self.found.append(record)


def _list_remarks(evidence: Evidence, result: FileResult, count: int, *, has_list: bool) -> Iterable[Remark]:
    """Return the file's prose lines, up to `REMARKS_MAX` over all files. Earlier files gave `count` of them."""
    if result.reader_names == ("deployment-file",):
        return ()
    # Imported lazily for fast startup: a deployment file needs none of it.
    from supportable.evidence.opening.remarks import REMARKS_MAX, remarks_in

    return islice(remarks_in(evidence, result, has_list=has_list), REMARKS_MAX - count) if count < REMARKS_MAX else ()
