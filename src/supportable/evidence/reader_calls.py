"""Finds the reader for one piece of text and runs it, so that a failing reader stops no other.

A reader knows one format, and yields small *records*, most of which say "this field has this value, at this line".

>>> text = Evidence("os-release", 'NAME="SLES"\\nVERSION_ID="15.6"\\nID="sles"\\n')
>>> findings, problem = run_reader(find_reader(text), text)
>>> findings[0].field, findings[0].value, problem
('nodes.os.release', 'sles-15', None)
"""

from typing import NamedTuple

from supportable.errors import EvidenceError, WrittenEvidenceError
from supportable.evidence.readers import READERS, likely_readers, open_reader
from supportable.evidence.readers.reader import Evidence, GroupName, Reader, ReaderOutput
from supportable.facts.fact import UnclearInput

WHOLE_FILE_READERS = ("deployment-file", "waiver-file", "collected-manifest")
"""The readers whose format counts only as a whole file, never as a part of pasted text."""
OPTION_LINES = "pacemaker-option-lines"
"""The reader of single lines with Pacemaker's options."""
PACKAGE_READERS = ("package-list", "sbom")
"""A list that they read completely may still give no record."""
_LINE_PICKERS = ("database-version", "sql-server-version")
"""The readers that pick the lines about one product from any text."""


class FileResult(NamedTuple):
    """The result for one file: the names of the readers that recognised it, their records, and why it was not read completely, if so."""

    reader_names: tuple[str, ...]
    records: list[ReaderOutput]
    reason: str | None

    def split_unread_lists(self) -> tuple[FileResult, list[UnclearInput]]:
        """Return the result without the records of unread lists of software, and those records."""
        lists = [entry for entry in self.records if isinstance(entry, UnclearInput) and entry.is_unread_list]
        return self._replace(records=[entry for entry in self.records if entry not in lists]), lists

    def split_names(self) -> tuple[FileResult, list[str]]:
        """Return the result without the names of availability groups, and those names."""
        names = [entry.name for entry in self.records if isinstance(entry, GroupName)]
        other_records: list[ReaderOutput] = [entry for entry in self.records if not isinstance(entry, GroupName)]
        return self._replace(records=other_records), names


def find_reader(evidence: Evidence) -> Reader | None:
    """Return the first reader that recognises a text."""
    for module in likely_readers(evidence):
        reader: Reader = open_reader(module).READER
        if reader.recognises(evidence):
            return reader
    return None


def find_paragraph_reader(paragraph: Evidence) -> Reader | None:
    """Like `find_reader`, for a paragraph of pasted text. A format without keywords is tried only if the paragraph has a file name."""
    has_file_name = not paragraph.name.endswith("/")
    for module in likely_readers(paragraph):
        keywords = READERS[module]
        if has_file_name or all(keywords):
            reader: Reader = open_reader(module).READER
            if reader.name not in WHOLE_FILE_READERS and reader.recognises(paragraph):
                return reader
    return None


def reads_whole_output(reader: Reader | None) -> bool:
    """Whether the reader recognises a whole output, rather than single lines that may belong to a longer one."""
    return reader is not None and reader.name != OPTION_LINES


def run_reader(reader: Reader, evidence: Evidence, lines_before: int = 0) -> tuple[list[ReaderOutput], str | None]:
    """Return the reader's records and, if it failed, the reason. Records before the failure are kept.

    `lines_before` is added to the line number in the reason only. For those of the records, see `move_source`.
    """
    records: list[ReaderOutput] = []
    try:
        for entry in reader.read(evidence):
            records.append(entry)
    except WrittenEvidenceError:
        raise  # The author of a deployment file or a waiver can fix the mistake.
    except EvidenceError as error:
        where = f"line {error.place.line + lines_before}: " if error.place and error.place.line else ""
        return records, where + error.message
    except MemoryError, RecursionError:
        return records, "it is too large or nested too deeply"
    except Exception as error:  # a failure in one file must not stop the others
        return records, f"its reader failed ({type(error).__name__}); please report this as a bug"
    return records, None


def find_unread_list(evidence: Evidence, reader: Reader | None, records: list[ReaderOutput]) -> list[ReaderOutput]:
    """Return a record if an output is a list of software that its reader, which gave `records`, did not read as one."""
    if reader is not None:
        is_understood = bool(records) and reader.name not in _LINE_PICKERS
        # Ansible's facts may be only packages, so their reader decides by itself.
        if is_understood or reader.name in (*PACKAGE_READERS, *WHOLE_FILE_READERS, "ansible-facts"):
            return []
    # Imported lazily for fast startup: most output is understood.
    from supportable.evidence.readers.unread_lists import doubt_unread_list

    return list(doubt_unread_list(evidence, {entry.source.line for entry in records}))


def move_source(entry: ReaderOutput, file: str, lines_before: int) -> ReaderOutput:
    """Return a record from a piece of `file`, citing that file and its line numbers."""
    line = None if entry.source.line is None else entry.source.line + lines_before
    return entry._replace(source=entry.source._replace(file=file, line=line))
