"""Formats facts and lists of files for reports.

>>> format_fact(Known(True)), describe_fact_ref("nodes.os.release", "db1")
('true', 'nodes.os.release of db1')
>>> summarise_files_read((("a.txt", "os-release"), ("b.txt", "pcs-status")), silent=("b.txt",))
'a.txt (os-release), b.txt (pcs-status, no facts)'
"""

from supportable.facts.fact import Fact, Known, Unknown, spell_value
from supportable.facts.fields import LISTINGS
from supportable.formatting.words import and_more, counted, printable

_NAMED_FILES_MAX = 4
_SILENT_MAX = 3


def format_fact(fact: Fact) -> str:
    """Return the value of a fact as a deployment file writes it; for an unknown one the reason."""
    if isinstance(fact, Unknown):
        return f"unknown: {printable(fact.reason)}"
    return printable(spell_value(fact.value)) if isinstance(fact, Known) else "none"


def describe_fact_ref(field: str, item: str | None) -> str:
    """Return the display name of a missing fact."""
    if field in LISTINGS:
        return f"the complete list of {field}"
    return field if item is None else f"{field} of {printable(item)}"


def summarise_files_read(read: tuple[tuple[str, str], ...], silent: tuple[str, ...] = ()) -> str:
    """Summarise the files read, by name if there are few and otherwise by reader, and mention those without facts."""
    if not read:
        return "nothing"
    if len(read) <= _NAMED_FILES_MAX:
        return ", ".join(describe_file_read(file, reader, silent) for file, reader in read)
    readers = [reader for _, reader in read]
    text = f"{len(read)} files: " + ", ".join(f"{readers.count(name)} by {name}" for name in dict.fromkeys(readers))
    if silent:
        text += f"; no facts in {counted(len(silent), 'file')}: {', '.join(map(printable, silent[:_SILENT_MAX]))}"
        text += and_more(silent, _SILENT_MAX)
    return text


def describe_file_read(file: str, reader: str, silent: tuple[str, ...]) -> str:
    """Return a file's name with its reader. `silent` are the files that gave no fact."""
    note = ", no facts" if file in silent else ""
    return f"{printable(file)} ({reader}{note})"
