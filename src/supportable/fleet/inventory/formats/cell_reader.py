"""Reads a single cell of a row before the table is loaded, to tell a machine's data from a secret that someone noted beside it.

Under `Server,OS,Version`, the last cell of `db1,RHEL,7` is a release. The mapping (the user's file that says what each column means)
knows that best. But secrets are hidden before a mapping is proposed, so the titles of the columns count too.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Sequence
from functools import cached_property, lru_cache, partial
from itertools import pairwise, product

from supportable.evidence.names.release_names import locate_releases, read_release_name, write_release_filter
from supportable.facts.field_names import HYPERVISOR, HYPERVISOR_VERSION, PRODUCT
from supportable.fleet.inventory.columns.field_columns import find_header_field
from supportable.fleet.inventory.columns.header_roles import name_subject, roles_of
from supportable.fleet.inventory.columns.name_columns import RELEASES, has_release, version_columns
from supportable.fleet.inventory.columns.value_roles import TABLES
from supportable.fleet.inventory.mapping.cell_values import CellValue, Meaning
from supportable.fleet.inventory.mapping.column_names import column_called
from supportable.fleet.inventory.mapping.load import load_names
from supportable.fleet.inventory.mapping.model import Column, InventoryMapping

_RELEASE_FIELDS = set(RELEASES.values())
_SOFTWARE_FIELDS = {PRODUCT, *_RELEASE_FIELDS}
_VERSION_FIELDS = {HYPERVISOR_VERSION, *_RELEASE_FIELDS}
_LETTERS_OR_DIGITS = re.compile(r"[^\W\d_]+|\d+")
_WORD = re.compile(r"[\w.]+")
_WORD_WITH_NUMBER = re.compile(r"[A-Za-z]+[^A-Za-z\d ]?\d+\W*")
_BEFORE_NUMBER = re.compile(r"(?<=[A-Za-z])(?=\d+$)")
"""The gap before the number in `vSphere7`."""


class CellReader:
    """Answers questions about the cell at `place` in the row `texts`. `names` are those of the table's columns."""

    def __init__(self, names: Sequence[str], mapping: InventoryMapping) -> None:
        self._names = names
        self._mapping = mapping
        self.has_release = lru_cache(maxsize=4096)(_has_release)
        self.find_place = lru_cache(maxsize=None)(self._look_up_place)

    def is_release(self, texts: Sequence[str], place: int) -> bool:
        """Whether a cell is nothing but a release, or a part of one: `CentOS7`, the first of `RHEL,8`, or `2019` under `Exchange`."""
        if any(_gives_release(cell) and cell.whole for _, cell in self._read(texts, place)):
            return True
        text = texts[place].rstrip("?*")  # A doubt, or the sign of a footnote.
        if text[:1].isdigit():
            return self.has_release(self._complete_name(text, place), whole=True)
        next_cell = _get_cell(texts, place + 1)
        if next_cell[:1].isdigit() and self.has_release(f"{text} {next_cell}", whole=True):
            return True
        return _is_release_name(text)

    def fits_column(self, texts: Sequence[str], place: int) -> bool:
        """Whether the column is meant for such cells, and gets a release from this one or understands all of it."""
        cells = [cell for column, cell in self._read(texts, place) if not column.is_extra]
        return any(_gives_release(cell) or cell.whole for cell in cells)

    def is_value(self, texts: Sequence[str], place: int) -> bool:
        """Whether a cell is nothing but a value of its column, like `disabled` under `Fencing`."""
        return any(cell.whole for _, cell in self._read(texts, place))

    def find_release(self, texts: Sequence[str], place: int) -> str:
        """Return the part of a cell that names its releases, such as `CentOS7` of `CentOS7!x`, or an empty text."""
        part = _find_telling_part(texts[place], partial(self._list_releases, texts, place))
        row = _replace_cell(texts, place, part)
        if not part or self.is_release(row, place) or self.is_value(row, place):
            return part
        # `RHEL7+abc+SQL2012` has another word between its releases, and `VMware1` only resembles one.
        return " ".join(filter(_is_release_name, _WORD.findall(part)))

    def find_value(self, texts: Sequence[str], place: int) -> str:
        """Return the part of a cell that gives its fact, such as `disabled` of `disabled (x)` under `Fencing`, or an empty text."""
        if not self.gives_fact(texts, place):
            return ""
        parts = [*_list_beginnings(texts[place]), *_list_endings(texts[place])]
        values = [part for part in parts if self.is_value(_replace_cell(texts, place, part), place)]
        return max(values, key=len, default="")

    def gives_fact(self, texts: Sequence[str], place: int) -> bool:
        """Whether any part of a cell gives a fact in its column."""
        return any(cell.facts for _, cell in self._read(texts, place))

    def names_software(self, texts: Sequence[str], places: Sequence[int]) -> bool:
        """Whether any of these cells names an application or a release."""
        for place in places:
            if any(not _SOFTWARE_FIELDS.isdisjoint(cell.facts or ()) for _, cell in self._read(texts, place)):
                return True
        cells = [texts[place] for place in places]
        releases_in_two_cells = [f"{name} {version}" for name, version in pairwise(cells)]
        return any(map(self.has_release, [*cells, *releases_in_two_cells]))

    @cached_property
    def _columns(self) -> list[Column]:
        """The columns that give facts. None ignores other words, or it would seem to understand them."""
        columns = (*self._mapping.columns, *_guess_columns(self._names))
        return [column._replace(ignore_others=False) for column in columns if not _takes_any_text(column)]

    def _list_releases(self, texts: Sequence[str], place: int, text: str) -> list[Meaning]:
        """Return the readings that would have a release, if the cell were `text`."""
        row = _replace_cell(texts, place, text)
        readings = [cell.facts for _, cell in self._read(row, place)]
        name = self._complete_name(text, place)
        if _may_have_release(name):
            readings += [load_names()[table].meaning(name) for table in TABLES.values()]
        return [facts for facts in readings if facts and not _VERSION_FIELDS.isdisjoint(facts)]

    def _complete_name(self, text: str, place: int) -> str:
        """Put the column's subject before a bare version: `2019` under `Exchange Version` is `Exchange 2019`."""
        if not text[:1].isdigit():
            return text
        title = _get_cell(self._names, place)
        return f"{name_subject(title)} {text}"

    def _read(self, texts: Sequence[str], place: int) -> Iterator[tuple[Column, CellValue]]:
        """Yield what each column makes of a cell."""
        for column in self._columns:
            cell = self._read_by_column(column, texts, place)
            if cell and not _is_brand_with_number(texts[place], cell):
                yield column, cell

    def _read_by_column(self, column: Column, texts: Sequence[str], place: int) -> CellValue | None:
        """Return a column's reading of a row, if the cell has a part in it."""
        name = _get_cell(texts, self.find_place(column.name))
        version = _get_cell(texts, self.find_place(column.version_column))
        if place in map(self.find_place, (column.name, column.fallback_column, column.exact_column)):
            return _read_part(column, f"{texts[place]} {version}", rest=version)
        if place == self.find_place(column.minor_column):
            return _read_part(column, f"{name} {version}.{texts[place]}", rest=f"{name} {version}")
        if place == self.find_place(column.version_column):
            return _read_part(column, f"{name} {version}", rest=name)
        return None

    def _look_up_place(self, name: str | None) -> int | None:
        """Return the index of the column that the mapping calls so, if this table has it."""
        if name is None:
            return None
        if self._mapping.join:
            name = name.removeprefix(f"{self._mapping.join.sheet}.")
        column = column_called(name, self._names)
        return self._names.index(column) if column in self._names else None


def _get_cell(row: Sequence[str], place: int | None) -> str:
    return row[place] if place is not None and place < len(row) else ""


def _replace_cell(row: Sequence[str], place: int, text: str) -> list[str]:
    return [*row[:place], text, *row[place + 1 :]]


def _find_telling_part(text: str, read: Callable[[str], list[Meaning]]) -> str:
    """Return a short part of a text from which `read` gets the same as from all of it, or an empty text if that is nothing."""
    readings = read(text)
    if not readings:
        return ""
    # Cut off as much as possible, first at the end and then at the start.
    beginning = next((part for part in _list_beginnings(text) if read(part) == readings), text)
    return next((part for part in _list_endings(beginning) if read(part) == readings), beginning)


def _list_beginnings(text: str) -> list[str]:
    """Cut a text after each run of letters or digits.

    >>> _list_beginnings("CentOS7!x"), _list_endings("CentOS7!x")
    (['CentOS', 'CentOS7', 'CentOS7!x'], ['x', '7!x', 'CentOS7!x'])
    """
    return [text[: run.end()] for run in _LETTERS_OR_DIGITS.finditer(text)]


def _list_endings(text: str) -> list[str]:
    endings = [text[run.start() :] for run in _LETTERS_OR_DIGITS.finditer(text)]
    return endings[::-1]


def _takes_any_text(column: Column) -> bool:
    return column.plain or (column.field is not None and column.field.kind == "text")


def _guess_columns(names: Sequence[str]) -> Iterator[Column]:
    """Yield the columns that the titles suggest: a field for `Fencing`, and a table of names for `OS`, alone or with `Version`."""
    for name in names:
        if field := find_header_field(name):
            yield Column(name, (field,))
    roles = roles_of(names)
    versions = [None, *version_columns(names)]
    for role, table_name in TABLES.items():
        table = load_names()[table_name]
        for name, version in product(roles.get(role, ()), versions):
            yield Column(name, table.fields, reads=table.targets, version_column=version)


def _read_part(column: Column, text: str, rest: str) -> CellValue | None:
    """Return the reading of a text that joins a cell with the `rest`, unless the cell adds nothing, as in `RHEL 8 hunter2`."""
    cell = column.read(text.strip())
    # That is the reading of the main program alone, if the text is a list such as `Oracle+abc`.
    _, *further_programs = column.split(text.strip())
    if any(column.read(name).whole is None for name in further_programs):
        cell = cell._replace(has_unread=True)
    return cell if cell.whole or cell.facts != column.meaning(rest) else None


def _is_brand_with_number(text: str, cell: CellValue) -> bool:
    """Whether a cell is a product with a number that gives no release, like the passwords `oracle123` and `VMware1!`."""
    has_brand = not {PRODUCT, HYPERVISOR}.isdisjoint(cell.facts or ())
    return has_brand and not _gives_release(cell) and _WORD_WITH_NUMBER.fullmatch(text) is not None


def _gives_release(cell: CellValue) -> bool:
    return cell.is_release_set or not _RELEASE_FIELDS.isdisjoint(cell.facts or ())


def _may_have_release(text: str) -> bool:
    """A quick test. Reading a name takes a millisecond, and each row may have another serial number after `SSH key`."""
    return re.search(write_release_filter(), text) is not None


def _has_release(text: str, *, whole: bool = False) -> bool:
    return _may_have_release(text) and has_release(text, whole=whole)


@lru_cache(maxsize=4096)
def _is_release_name(text: str) -> bool:
    """Whether a text is nothing but a release, which may be a hypervisor's.

    >>> [_is_release_name(text) for text in ("CentOS7", "ESXi6.5", "vSphere7", "vmware123")]
    [True, True, True, False]
    """
    if not _may_have_release(text):
        return False
    # Without its space, `vSphere 7` would be taken for the name of a host.
    spellings = (text, _BEFORE_NUMBER.sub(" ", text))
    return any(read_release_name(name) and any(locate_releases(name)) for name in spellings)
