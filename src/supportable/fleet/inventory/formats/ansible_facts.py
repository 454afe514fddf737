"""Reads the files that `ansible -m setup --tree FOLDER` writes, one for each host, as a table with a row for each file.

Each file is read as the `check` command would read it. The columns are `Host` (the name of the file), `Operating system`, `Software - Name`
with the result of `package_facts`, and one for each other field (property) that was found, by its full name, such as `nodes.virtual`.
"""

import json
from collections.abc import Iterator, Sequence
from functools import cached_property
from pathlib import Path
from typing import Any

from supportable.errors import Place, SupportableError
from supportable.evidence.concluding.installed_programs import list_installed_programs
from supportable.evidence.dispatch import read_file
from supportable.evidence.file_text import as_evidence
from supportable.evidence.read import read_files
from supportable.evidence.readers.gathered.ansible_facts import READER
from supportable.evidence.readers.reader import Evidence
from supportable.evidence.records import EvidenceRecords
from supportable.facts.derived import is_derived
from supportable.facts.fact import spell_value
from supportable.facts.field_names import OS_RELEASE
from supportable.files.decoding import decode
from supportable.fleet.inventory.formats.source import RowSource
from supportable.fleet.inventory.formats.workspace import BATCH_ROWS
from supportable.fleet.inventory.lazy_libraries import pyarrow
from supportable.fleet.inventory.report import InventoryTally
from supportable.names import name_of

_HOST, _SYSTEM = "Host", "Operating system"
_PACKAGES = "Software - Name"
"""The header and its cells are as GLPI writes them, so that the column is taken for a list of installed software."""
_HEAD_BYTES = 1 << 16
_BYTES_AT_MOST = 16 << 20
_FILES_TRIED = 20
_TABLE_SUFFIXES = (".json", ".jsonl", ".ndjson", ".csv", ".tsv")
_NO_FACTS = "a file without Ansible facts, such as that of an unreachable host"


def are_ansible_facts(files: Sequence[Path]) -> bool:
    """Whether at least half of the first files hold the facts of a host, other than as a plain row of JSON."""
    tried = files[:_FILES_TRIED]
    return bool(tried) and 2 * sum(map(_holds_facts, tried)) >= len(tried)


def _holds_facts(path: Path) -> bool:
    try:
        with path.open("rb") as file:
            head = file.read(_HEAD_BYTES)
            if not READER.recognises(Evidence(path.name, decode(head))):
                return False
            return path.suffix.lower() not in _TABLE_SUFFIXES or _is_about_one_host(decode(head + file.read(_BYTES_AT_MOST)))
    except OSError:
        return False


def _is_about_one_host(text: str) -> bool:
    """Whether a file is a single JSON document with facts at its top, and not a list of rows or one line of JSON Lines."""
    try:
        document = json.loads(text)
    except ValueError, RecursionError:
        return False
    keys = {key.removeprefix("ansible_") for key in document} if isinstance(document, dict) else set()
    return "facts" in keys or ("distribution" in keys and "\n" in text.strip())


class AnsibleFacts(RowSource):
    """The output of `ansible -m setup --tree`, or a fact cache."""

    def __init__(self, where: str, files: Sequence[Path]) -> None:
        self.place = Place(where)
        self._files = files

    def columns(self) -> dict[str, str]:
        return dict.fromkeys([_HOST, _SYSTEM, *(name for row in self._rows.values() for name in row)], "text")

    def batches(self, names: Sequence[str], lists: dict[str, tuple[str, ...]], tally: InventoryTally) -> Iterator[Any]:  # noqa: ARG002
        """Yield the rows of these columns, skipping files without facts."""
        tally.rows += len(self._files)
        for path in self._files:
            if not self._rows[path]:
                tally.lose_line(Place(str(path)), _NO_FACTS)
        rows = [row for row in self._rows.values() if row]
        schema = pyarrow.schema([(name, pyarrow.string()) for name in names])
        for start in range(0, len(rows), BATCH_ROWS):
            yield pyarrow.RecordBatch.from_pylist(rows[start : start + BATCH_ROWS], schema)

    @cached_property
    def _rows(self) -> dict[Path, dict[str, str]]:
        return {path: _row_of(path) for path in self._files}


def _row_of(path: Path) -> dict[str, str]:
    """Return the cells for one file, or none if it has no facts about exactly one host."""
    try:
        with path.open("rb") as file:
            data = file.read(_BYTES_AT_MOST)
        reading = read_files({path.name: data})
    except OSError, SupportableError:
        return {}
    nodes = reading.deployment.nodes
    if READER.name not in dict(reading.read).values() or len(nodes) > 1:
        return {}
    values = {entry.field: entry.value for entry in reading.deployment.unattributed}
    for node in nodes:
        values |= {field: value for field, value in node.values.items() if not is_derived(field, node.fact(field))}
    release = values.pop(OS_RELEASE, None)
    unknown_systems = [entry.typed for entry in reading.unrecognised if entry.field == OS_RELEASE]
    system = name_of(OS_RELEASE, release) if release is not None else "".join(unknown_systems[:1])
    cells = {field: spell_value(value) for field, value in values.items()}
    if b'packages"' in data:
        # With nothing resolved, the database that `check` takes for the main application is listed too.
        records = EvidenceRecords(read_file(as_evidence(path.name, data)).records)
        programs = list_installed_programs(records, resolved=EvidenceRecords(), written_files=())
        cells[_PACKAGES] = "\n".join(" - ".join(filter(None, (program.name, program.version))) for program in programs)
    host = path.stem if path.suffix.lower() == ".json" else path.name
    return {_HOST: host, _SYSTEM: system, **cells} if system or cells else {}
