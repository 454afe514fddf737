"""Translate one column of a batch of inventory rows into the values of its fields, as `RHEL 8.6` gives a release and a minor release.

Python reads each distinct text once, and Arrow and numpy spread the result over the rows. Throughout, `texts` are the distinct texts of
the batch, and `positions` has each row's index into them. Texts that are used verbatim, such as names, never leave Arrow.

What is not understood is counted in the tally for the report, and gives *doubts*: marks that go with the row's system, so that its answer
assumes no default in their place (`fleet/rows.py` lists their forms).
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any, NamedTuple

from supportable.answer.programs.main_program import is_appliance
from supportable.errors import InventoryError, Place
from supportable.evidence.names.written import OTHER, is_system_role
from supportable.facts.fact import ABSENT, Absence
from supportable.facts.field_names import PRODUCT, SYSTEM
from supportable.facts.fields import FIELDS, fold
from supportable.facts.programs import Program
from supportable.facts.written_dates import is_ambiguous
from supportable.fleet.inventory.cells import (
    UNKNOWN,
    Cells,
    FieldCoder,
    distinct_texts,
    encoded_column,
    stored_as_text,
    text_column,
)
from supportable.fleet.inventory.lazy_libraries import numpy, pc, pyarrow
from supportable.fleet.inventory.mapping.cell_values import CellValue, is_numbered_name
from supportable.fleet.inventory.mapping.installed_software import has_dates
from supportable.fleet.inventory.mapping.known_exports import uncovered_system
from supportable.fleet.inventory.mapping.model import Column
from supportable.fleet.inventory.report import Tally
from supportable.fleet.inventory.rows.program_columns import SideCell
from supportable.fleet.rows import INVENTORY, assumed_mark, uncovered_mark, unread_mark
from supportable.redaction.text import WORDS, redact_with_accounts

_REMEMBERED_AT_MOST = 100_000


class Translated(NamedTuple):
    """The cells of a column by field, and its doubts, each with the numbers of its rows."""

    cells: dict[str, Cells]
    doubts: tuple[tuple[str, Any], ...] = ()
    roles: tuple[tuple[str, Any], ...] = ()
    """Likewise the roles of an operating system, such as `IIS 10`."""
    programs: tuple[tuple[list[str], Any], ...] = ()
    """Likewise the names of the programs in a cell, apart from the one that gave the facts."""


class Translator:
    """Applies one column of a mapping, caching the meaning of each text."""

    def __init__(self, column: Column, codes: dict[str, FieldCoder], tally: Tally) -> None:
        self.column = column
        self._codes = codes
        self._tally = tally
        self._reset_cache()

    def translate(self, array: Any, place: Place) -> Translated:
        """Translate a column of one batch."""
        _check_type(array.type, self.column, place)
        if self.column.plain and not pyarrow.types.is_decimal(array.type):
            return Translated({self.column.fields[0]: self._take_verbatim(array)})
        return self._translate_distinct(array)

    def translate_side_cell(self, cell: SideCell) -> Translated:
        """Return the programs and roles of a cell, which all run beside the application of another column."""
        names = self.column.list_all(cell.text, cell.main)
        programs = self._show_programs(names, cell.text, len(cell.rows))
        self._count_other_software(cell.text, len(cell.rows))
        return Translated({}, roles=tuple((role, cell.rows) for role in self._list_roles(names)), programs=((programs, cell.rows),))

    def _reset_cache(self) -> None:
        """Empty the cache. It is a table with one entry for each text, of which `_readings` and the lists by field are the columns.

        Entry 0 is the empty cell.
        """
        fields = self.column.settable
        self._entry_of_text: dict[str, int] = {"": 0}
        self._readings = [CellValue({})]
        self._main_program: dict[str, str] = {}
        self._further_programs: dict[str, list[str]] = {}
        """Only cells that list programs are in these two. `IIS 10; SharePoint Server 2019` has SharePoint as its main one."""
        self._values_by_field: dict[str, list[Any]] = {field: [None if stored_as_text(field) else UNKNOWN] for field in fields}
        """By field, each entry's text or code."""
        self._absent_by_field: dict[str, list[bool]] = {field: [False] for field in fields if stored_as_text(field)}
        """Only for the fields that are stored as text: whether each entry says that there is none."""

    def _look_up(self, text: str) -> int:
        """Return the index of a text in the cache, reading it first if it is new."""
        entry = self._entry_of_text.get(text)
        if entry is not None:
            return entry
        cell, main, further = self.column.read_list(text)
        entry = self._entry_of_text[text] = len(self._readings)
        self._readings.append(cell)
        if main != text:
            self._main_program[text] = main
        if further:
            self._further_programs[text] = further
        for field, entries in self._values_by_field.items():
            value = (cell.facts or {}).get(field)
            if field in self._absent_by_field:
                self._absent_by_field[field].append(value is ABSENT)
                entries.append(None if value is None or isinstance(value, Absence) else _redacted_if_text(field, str(value)))
            else:
                entries.append(UNKNOWN if value is None else self._codes[field].code(value))
        return entry

    def _translate_distinct(self, array: Any) -> Translated:
        encoded = encoded_column(array)
        texts = distinct_texts(encoded.dictionary)
        if len(self._readings) + len(texts) > _REMEMBERED_AT_MOST:
            self._reset_cache()
        # Empty cells point to one more text at the end.
        batch_entries = numpy.fromiter((self._look_up(text) for text in [*texts, ""]), numpy.int64, len(texts) + 1)
        positions = encoded.indices.fill_null(len(texts)).to_numpy(zero_copy_only=False)
        entry_of_row = batch_entries[positions]
        cells = {}
        for field, entries in self._values_by_field.items():
            if field in self._absent_by_field:
                absent = numpy.asarray(self._absent_by_field[field])[entry_of_row]
                row_texts = pyarrow.array(entries, pyarrow.string()).take(entry_of_row)
                cells[field] = Cells(None, row_texts, absent if absent.any() else None)
            else:
                cells[field] = Cells(numpy.asarray(entries, numpy.int64)[entry_of_row])
        roles: tuple[tuple[str, Any], ...] = ()
        if PRODUCT in self._values_by_field:
            for text, rows in zip(texts, numpy.bincount(positions, minlength=len(texts)).tolist(), strict=False):
                self._count_other_software(text, rows)
            roles = tuple(self._find_roles(texts, positions))
        doubts, programs = [], []
        for text, cell, rows in self._find_doubtful(texts, positions):
            names = self._show_programs(self._further_programs.get(text, []), text, len(rows))
            if self._is_unknown_program(cell):
                # Its name is kept like that of any other program.
                names += self._show_programs([" ".join(self._main_program.get(text, text).split())], text, len(rows))
                if cell.facts is None:
                    doubts.append((PRODUCT, rows))
            else:
                doubts += [(mark, rows) for mark in self._mark_main(text, cell, len(rows))]
            programs.append((names, rows))
        return Translated(cells, tuple(doubts), roles, tuple(programs))

    def _is_unknown_program(self, cell: CellValue) -> bool:
        """Whether a cell of applications names none that has rules: `Acme 7`, or `Tomcat 9`, which reads as the product `other`."""
        has_no_product = cell.facts is None or cell.facts.get(PRODUCT) == OTHER
        return self.column.main_field == PRODUCT and has_no_product and cell.has_unread and not cell.choices

    def _find_roles(self, texts: list[str], positions: Any) -> Iterator[tuple[str, Any]]:
        """Yield each role of an operating system, such as `IIS 10`, with its rows, so that `foreign_roles.py` can doubt it on Linux.

        A role reads as the product `other`. A name that the mapping itself translates is accepted on any system.
        """
        for number, text in enumerate(texts):
            is_other = (self._readings[self._entry_of_text[text]].whole or {}).get(PRODUCT) == OTHER
            main = [self._main_program.get(text, text)] if is_other else []
            for role in self._list_roles([*main, *self._further_programs.get(text, ())]):
                yield role, numpy.flatnonzero(positions == number)

    def _list_roles(self, names: list[str]) -> list[str]:
        if self.column.ignore_others:
            return []
        return [" ".join(name.split()) for name in names if is_system_role(name) and fold(name) not in self.column.translations]

    def _count_other_software(self, text: str, rows: int) -> None:
        """Count for the report the names with a version that read as the product `other`: `Acme 3`, if the mapping says so.

        They are not stored as facts, because that would multiply the distinct configurations to judge.
        """
        entry = self._look_up(text)
        name = " ".join(self._main_program.get(text, text).split())
        is_other = (self._readings[entry].whole or {}).get(PRODUCT) == OTHER
        if rows and is_other and is_numbered_name(name) and not is_system_role(name):
            self._tally.called_other(name, rows)

    def _find_doubtful(self, texts: list[str], positions: Any) -> Iterator[tuple[str, CellValue, Any]]:
        """Yield each text that says more than its facts, with its reading and the numbers of its rows."""
        cells = [self._readings[self._entry_of_text[text]] for text in texts]
        doubtful = []
        for number, cell in enumerate(cells):
            if cell.whole is None or cell.assumption or texts[number] in self._further_programs:
                doubtful.append(number)
        if not doubtful:
            return
        # One sort finds the rows of all texts: those of text `n` lie between `starts[n]` and `starts[n + 1]`.
        by_text = numpy.argsort(positions, kind="stable")
        starts = numpy.searchsorted(positions[by_text], numpy.arange(len(texts) + 1))
        for number in doubtful:
            rows = by_text[starts[number] : starts[number + 1]]
            # A value in the column's dictionary need not occur in this batch.
            if len(rows):
                yield texts[number], cells[number], rows

    def _show_programs(self, names: list[str], text: str, row_count: int) -> list[str]:
        """Return what may be shown of these programs in the cell `text`, and count those that are not recognised."""
        shown = []
        for name in names:
            if is_system_role(name):
                continue  # `_list_roles` takes these.
            cell = self.column.read(name)
            if cell.whole or has_dates(Program(name, INVENTORY)):
                shown.append(name)
                continue
            self._tally.unknown(self.column.name, name, row_count, text)
            shown.append(self._tally.show(name, text))
        return shown

    def _mark_main(self, written: str, cell: CellValue, row_count: int) -> Iterator[str]:
        """Yield the doubts for a cell's main name, and count its rows in the tally if it was not fully understood."""
        column, text = self.column, " ".join(self._main_program.get(written, written).split())
        if cell.assumption:
            yield assumed_mark(cell.assumption)
        if cell.whole is not None:
            return
        if cell.facts is None and SYSTEM in column.fields:
            if is_appliance(text):
                # The table of programs dates it when the row is judged.
                yield from (unread_mark(SYSTEM, text, ""), *_list_doubted_fields(column, cell))
                return
            system = uncovered_system(text)
            if system:
                # `Windows 11 Pro` has no policy here, but is no unknown name that the user could explain.
                yield uncovered_mark(system)
                return
        if cell.has_unread:  # A placeholder such as `n/a` has no facts either, but nothing to quote.
            mark = unread_mark(column.main_field, text if cell.is_release_set else self._tally.show(text, written), cell.choices)
            if cell.is_release_set:
                self._tally.release_sets.add(mark)
            yield mark
        if cell.facts is not None:
            # `RHEL 8.6 hardened` gave its release, so no field is in doubt.
            self._tally.unknown(column.name, text, row_count, written)
            self._tally.partly_read[column.name] += row_count
            return

        # The cell gave no fact at all.
        if cell.is_release_set:  # `Windows Server 2016 or later`
            self._tally.note(f"some values in `{column.name}` name several releases: state the installed one for an exact result")
        else:
            self._tally.unknown(column.name, text, row_count, written)
        if column.field is not None and column.field.kind == "date" and is_ambiguous(text):
            self._tally.note(f"`{column.name}` has ambiguous dates: write `dates: DD/MM/YYYY` or `dates: MM/DD/YYYY` in the mapping")
        yield from _list_doubted_fields(column, cell)

    def _take_verbatim(self, array: Any) -> Cells:
        texts = text_column(array)
        mask = None
        if self.column.absent or self.column.unknown:
            folded = pc.utf8_lower(pc.replace_substring_regex(texts, r"\s+", " "))
            absent = _is_among(folded, self.column.absent)
            texts = pc.if_else(pc.or_(absent, _is_among(folded, self.column.unknown)), None, texts)
            mask = absent.to_numpy(zero_copy_only=False)
        if self.column.field is not None:
            texts = _without_secrets(texts)
        return Cells(None, texts, mask if mask is not None and mask.any() else None)


def _list_doubted_fields(column: Column, cell: CellValue) -> set[str]:
    """Return the fields for which no default may be assumed if the column's text is not recognised."""
    if "nodes.hypervisor" in column.fields and column.main_field != SYSTEM:
        return {*column.fields, "nodes.virtual"}
    if "workload.product" in column.fields:
        # A dash means no value, not an unrecognised application.
        return {"workload.product"} if cell.has_unread else set()
    # The answer lists unknown cluster software as not checked.
    if column.field is None or (column.field.name == "cluster.service" and cell.has_unread):
        return set()
    return set(column.fields)


def _redacted_if_text(field: str, text: str) -> str:
    return redact_with_accounts(text) if field in FIELDS and FIELDS[field].kind == "text" else text


def _without_secrets(texts: Any) -> Any:
    """Redact passwords, keys and email addresses, inspecting only texts that can contain one."""
    suspect = pc.match_substring_regex(texts, "|".join(map(re.escape, sorted(WORDS))), ignore_case=True).fill_null(False)
    if not pc.any(suspect).as_py():
        return texts
    clean = pyarrow.array([redact_with_accounts(text) for text in texts.filter(suspect).to_pylist()], pyarrow.string())
    return pc.replace_with_mask(texts, suspect, clean)


def _is_among(texts: Any, words: frozenset[str]) -> Any:
    return pc.is_in(texts, pyarrow.array(sorted(words), pyarrow.string()))


def _check_type(kind: Any, column: Column, place: Place) -> None:
    """Raise `InventoryError` if a column's type does not fit its field."""
    if pyarrow.types.is_dictionary(kind):
        kind = kind.value_type
    field = column.field
    wanted = field.kind if field is not None and not column.translations else "name"
    if _can_hold(kind, wanted):
        return
    field_names = ", ".join(f"`{name}`" for name in column.fields[:3])
    verb = "needs" if len(column.fields) == 1 else "need"
    values = {"name": "names", "integer": "whole numbers", "boolean": "true or false", "date": "dates"}.get(wanted, "text")
    message = f"the column `{column.name}` has the type {kind}, but {field_names} {verb} {values}"
    raise InventoryError(message, place, "map another column, or export it as text")


def _can_hold(kind: Any, wanted: str) -> bool:
    """Whether a column of an Arrow type can hold the values of a kind of field."""
    if pyarrow.types.is_string(kind) or pyarrow.types.is_large_string(kind) or pyarrow.types.is_null(kind):
        return True
    is_number = bool(pyarrow.types.is_integer(kind) or pyarrow.types.is_floating(kind) or pyarrow.types.is_decimal(kind))
    if wanted == "name":
        return bool(is_number or pyarrow.types.is_boolean(kind))
    if wanted == "integer":
        return is_number
    if wanted in ("text", "version"):
        return bool(pyarrow.types.is_integer(kind))
    if wanted == "boolean":
        return bool(pyarrow.types.is_boolean(kind))
    return bool(pyarrow.types.is_date(kind) or pyarrow.types.is_timestamp(kind))
