"""Joins the option files of each MariaDB or MySQL server, and concludes what its options show.

The last value of an option counts. `!includedir` reads a folder at that line, in alphabetical order (MariaDB, "Configuring MariaDB with
Option Files"). So an option in an included file overrides one above that line in the main file, but not one below it.
The vendors' rule packs then say which facts follow from the final values (`read_setting_signs`).
"""

from collections.abc import Iterator, Sequence
from enum import IntEnum

from supportable.evidence.readers.naming.signs import read_setting_signs
from supportable.evidence.readers.reader import OptionFile, ReaderOutput, ServerOption
from supportable.evidence.records import EvidenceRecords
from supportable.facts.fact import Source


class _Phase(IntEnum):
    """When the server reads an option."""

    BEFORE_INCLUDED = 0
    INCLUDED = 1
    AFTER_INCLUDED = 2


def with_option_facts(records: EvidenceRecords) -> EvidenceRecords:
    """Return the records with what each server's options show, in place of its files."""
    files = records.of(OptionFile)
    facts = [fact for server_files in _group_by_server(files) for fact in _conclude(server_files)]
    return records.without(files).plus(facts)


def _group_by_server(files: Sequence[OptionFile]) -> Iterator[list[OptionFile]]:
    """Yield the files below each `etc`. In any other folder, each file with Galera's settings may be from another node."""
    by_root: dict[str, list[OptionFile]] = {}
    by_folder: dict[str, list[OptionFile]] = {}
    for file in files:
        root, etc, _ = f"/{file.source.file}".rpartition("/etc/")
        if etc:
            by_root.setdefault(root, []).append(file)
        else:
            by_folder.setdefault(file.source.file.rpartition("/")[0], []).append(file)
    yield from by_root.values()
    for loose in by_folder.values():
        shared = [file for file in loose if not file.has_galera]
        servers = [[*shared, file] for file in loose if file.has_galera]
        yield from servers or [[file] for file in shared]


def _conclude(files: Sequence[OptionFile]) -> Iterator[ReaderOutput]:
    options = [(file, option) for file in files for option in file.options]
    settings, sources = {}, {}
    for file, option in sorted(options, key=lambda pair: _reading_order(*pair)):
        line = (file.source.line or 1) + option.offset
        settings[option.name] = (option.value, line)
        sources[option.name] = Source(file.source.file, line, option.name)
    for entry in read_setting_signs("mysqld", settings, files[0].source.file):
        yield entry._replace(source=sources.get(entry.source.place or "", entry.source))


def _reading_order(file: OptionFile, option: ServerOption) -> tuple[_Phase, str]:
    if option.is_below_include:
        return _Phase.AFTER_INCLUDED, file.source.file
    return _Phase.BEFORE_INCLUDED if file.is_main else _Phase.INCLUDED, file.source.file
