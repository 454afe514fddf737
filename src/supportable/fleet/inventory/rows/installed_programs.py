"""Read a scanner's list of installed software (`installed: true` in a mapping), which has drivers and desktop tools too.

An entry that is, or may be, a release with end dates is recorded as installed.
Any other is only counted: it changes no result, and a machine has hundreds.
"""

import re
from typing import Any, NamedTuple

from supportable.facts.field_names import WORKLOAD_PRODUCT, WORKLOAD_RELEASE
from supportable.facts.programs import Presence, Program
from supportable.fleet.inventory.cells import join_columns, list_versions, rows_by_text, text_column
from supportable.fleet.inventory.columns.tool_lists import VERSION_AFTER_DASH
from supportable.fleet.inventory.lazy_libraries import numpy, pc, pyarrow
from supportable.fleet.inventory.mapping.cell_values import is_placeholder
from supportable.fleet.inventory.mapping.installed_software import has_dates
from supportable.fleet.inventory.mapping.model import Column
from supportable.fleet.inventory.report import InventoryTally, is_shown
from supportable.fleet.inventory.rows.program_marks import ProgramMarks, split_version
from supportable.fleet.inventory.rows.unchecked_programs import find_reason
from supportable.fleet.rows.normal_form import INVENTORY
from supportable.fleet.rows.unchecked import Reason, UncheckedProgram
from supportable.products.applications import write_program
from supportable.products.installed import read_installed
from supportable.products.lists import LINE_BREAK

_LOWER_CASE_WORD = re.compile(r"[^\sA-Z]+")


class _Entries(NamedTuple):
    """Arrays with one place for each entry of the lists in a batch. A text ends with its version, if it has one apart."""

    texts: Any
    versions: Any
    publishers: Any
    rows: Any


def take_installed(
    column: Column, array: pyarrow.Array, table: pyarrow.RecordBatch, keys: pyarrow.Array, *, marks: ProgramMarks, tally: InventoryTally
) -> pyarrow.Array:
    """Record the programs in `array`, a column of `table`, under their rows' `keys`. Return it with only the cluster software left."""
    entries = _list_entries(column, text_column(array), table)
    cluster_software: dict[int, list[str]] = {}
    undated = numpy.zeros(len(keys), int)
    for _, places in rows_by_text(join_columns(entries.texts, entries.publishers, "\n")):
        text, version, publisher = (cells[places[0]].as_py() for cells in (entries.texts, entries.versions, entries.publishers))
        rows = entries.rows[places]
        programs = []
        # Beside its version, a text is one name, whatever commas it has.
        for name in filter(None, [column.rename(text)] if version or column.version_column else column.split(text)):
            if _is_cluster_software(column, name, version):  # Such as `Pacemaker`, which is read later like any other cell.
                for row in rows:
                    cluster_software.setdefault(row, []).append(name)
                continue
            program = _read_dated_program(column, name, version, publisher, tally)
            if program is None and is_placeholder(name):
                continue
            tally.count_installed(column.name, name, is_dated=program is not None)
            if program:
                programs.append(program._replace(presence=Presence.INSTALLED, column=column.name))
            elif skipped := _find_skipped(column, split_version(name, version, column)):
                tally.add_unchecked([skipped], keys.take(rows).to_pylist())
            else:
                undated[rows] += 1
        if programs:
            marks.add_rows(programs, table, keys, rows)
    marks.count_undated(undated, table, keys)
    remaining = numpy.full(len(keys), None)
    for row, names in cluster_software.items():
        remaining[row] = "; ".join(names)
    return pyarrow.array(remaining, pyarrow.string())


def _list_entries(column: Column, texts: pyarrow.Array, table: pyarrow.RecordBatch) -> _Entries:
    """Return the entries of a column: its cells if another column has the versions, and otherwise their lines."""
    if column.version_column:
        versions, rows = list_versions(column, table), numpy.arange(len(texts))
    else:
        lines_by_row = pc.split_pattern_regex(texts, LINE_BREAK)
        lines, rows = text_column(lines_by_row.flatten()), pc.list_parent_indices(lines_by_row).to_numpy()
        versions = pc.struct_field(pc.extract_regex(lines, VERSION_AFTER_DASH), "version")
        texts = pc.replace_substring_regex(lines, VERSION_AFTER_DASH, r" \1")
    publishers = table.column(column.publisher_column).take(rows) if column.publisher_column else pyarrow.nulls(len(rows))
    return _Entries(texts, versions, text_column(publishers), rows)


def _is_cluster_software(column: Column, text: str, version: str | None) -> bool:
    if version and not column.has_own_meaning(text):
        return False  # No name of cluster software has a version, and reading each entry is slow.
    facts = column.read(text).whole
    return bool(facts and WORKLOAD_PRODUCT not in facts)


def _find_skipped(column: Column, program: Program) -> UncheckedProgram | None:
    """Return a program that has dates, but to which the mapping gives another meaning."""
    mapped_name = next(filter(column.has_own_meaning, (program.full_name, program.name)), None)
    if mapped_name is None or not has_dates(program):
        return None
    return UncheckedProgram(program.name, find_reason(column, mapped_name) or Reason.UNKNOWN, program.version)


def _read_dated_program(column: Column, text: str, version: str | None, publisher: str | None, tally: InventoryTally) -> Program | None:
    """Return the program that a text is or may be, or `None` if no end dates are known for it. The text may end with `version`."""
    as_typed = split_version(text, version, column)._replace(presence=Presence.INSTALLED)
    # The user's mapping may define the text itself (translated, unknown or absent), with or without its version.
    if mapped_text := next(filter(column.has_own_meaning, (text, as_typed.name)), None):
        facts = column.read(mapped_text).facts
        return write_program(facts, INVENTORY) if facts and WORKLOAD_RELEASE in facts else None
    readings = (read_installed(as_typed._replace(name=name), publisher) for name in _list_spellings(as_typed.name, publisher))
    reading = next(filter(None, readings), None)
    if reading is None:
        return None
    if reading.is_sure:
        return reading.program
    # The answer quotes a possible match, so its other words must be harmless.
    return as_typed if is_shown(tally.show(as_typed.name, text)) else as_typed._replace(name=f"{reading.program.name} with other words")


def _list_spellings(name: str, publisher: str | None) -> list[str]:
    """Return the names to try for an entry. Defender writes it in lower case and with underscores, and its vendor apart.

    >>> _list_spellings("http_server", "apache"), _list_spellings("node_exporter", "Red Hat, Inc.")
    (['http server', 'apache http server'], ['node_exporter'])
    """
    if publisher is None or not _LOWER_CASE_WORD.fullmatch(name + publisher):
        return [name]
    return [text.replace("_", " ") for text in (name, f"{publisher} {name}")]
