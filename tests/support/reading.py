"""Helpers for reader tests: the facts of a text as a plain table, and the location of the real evidence."""

from prerequisites import EVIDENCE
from supportable.evidence.concluding.hints import resolve_hints
from supportable.evidence.file_text import text_of
from supportable.evidence.read import read_unmerged
from supportable.evidence.readers import open_reader
from supportable.evidence.readers.reader import Evidence, GroupName
from supportable.evidence.records import EvidenceRecords
from supportable.facts.fact import NameList, UnclearInput


def said(module: str, data: str | bytes, name: str = "file") -> dict[str, object]:
    """Return a reader's output as a dict of values by field and names by listing. Facts of a named item use `FIELD of ITEM`."""
    evidence = Evidence(name, text_of(data if isinstance(data, bytes) else data.encode()))
    reader = open_reader(module).READER
    assert reader.recognises(evidence)
    return table(reader.read(evidence))


def table(found) -> dict[str, object]:
    """Return observations as a dict, and fail the test if two of them disagree on a field."""
    made: dict[str, object] = {}
    for entry in resolve_hints(EvidenceRecords(found)):
        if isinstance(entry, UnclearInput | GroupName):
            continue
        key = f"all {entry.listing}" if isinstance(entry, NameList) else f"{entry.field} of {entry.item}" if entry.item else entry.field
        value = entry.names if isinstance(entry, NameList) else entry.value
        assert made.setdefault(key, value) == value, (key, made[key], value)
    return made


def read_real(*names: str) -> dict[str, object]:
    """Return the facts of a real evidence file, using the reader that recognises it."""
    return table(read_unmerged([EVIDENCE.joinpath(*names)]).observations)
