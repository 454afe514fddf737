"""Encodes, compares and merges the cells of one batch of inventory rows, a whole column at a time.

A cell gives one field (a property such as `nodes.virtual`) a value, or leaves it unknown, or says that the thing is absent, as "none"
does. Fields with few values are stored as codes: 0 is unknown, 1 absent, and values begin at 2. The others are strings with a mask.

Several columns or rows may state the same field. They agree if their lowest and highest codes, ignoring unknown ones, are equal:
the codes 3, 0, 3 merge to 3, and 3, 4 to unknown. A run is a stretch of adjacent rows that are merged, such as those of one cluster.
"""

import math
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Any, NamedTuple

from supportable.facts.fact import Absence, Value
from supportable.facts.fields import FIELDS
from supportable.facts.versions import version_key
from supportable.fleet.inventory.lazy_libraries import numpy, pc, pyarrow
from supportable.fleet.inventory.mapping.cell_values import WHOLE_WITH_POINT
from supportable.fleet.inventory.mapping.model import Column, is_name_of_item
from supportable.fleet.inventory.report import InventoryTally

UNKNOWN, IS_ABSENT, FIRST_VALUE_CODE = 0, 1, 2
_INTEGERS_BELOW = 10**12
"""Twelve digits, as `facts/fields.py` reads them."""


class FieldCells(NamedTuple):
    """One field for all rows: `codes` (numpy integers), or `texts` (Arrow, NULL if unknown) with an `absent` mask."""

    codes: Any = None
    texts: Any = None
    absent: Any = None

    def take(self, positions: Any) -> FieldCells:
        if self.codes is not None:
            return FieldCells(self.codes[positions])
        return FieldCells(None, self.texts.take(positions), None if self.absent is None else self.absent[positions])

    @property
    def is_absent(self) -> Any:
        """A mask of the rows that say that there is no such thing."""
        if self.codes is not None:
            return self.codes == IS_ABSENT
        return numpy.zeros(len(self.texts), bool) if self.absent is None else self.absent


def unknown_cells(field: str, rows: int) -> FieldCells:
    """Return cells that say nothing about a field."""
    if is_stored_as_text(field):
        return FieldCells(texts=pyarrow.nulls(rows, pyarrow.string()))
    return FieldCells(numpy.zeros(rows, numpy.int64))


def is_stored_as_text(field: str) -> bool:
    """Whether a field is stored as text because it has too many distinct values for stable codes."""
    return is_name_of_item(field) or field not in FIELDS or FIELDS[field].kind in ("text", "version")


class FieldCoder:
    """Assigns codes to one field's values, across batches. An integer has its value plus 2; other values are numbered in turn."""

    def __init__(self, field: str) -> None:
        self.kind = FIELDS[field].kind
        self.values: list[Value] = list(FIELDS[field].values) or ([False, True] if self.kind == "boolean" else [])
        self._codes = {value: number for number, value in enumerate(self.values, FIRST_VALUE_CODE)}

    def code(self, value: Value | Absence) -> int:
        if isinstance(value, Absence):
            return IS_ABSENT
        if self.kind == "integer":
            return int(value) + FIRST_VALUE_CODE
        number = self._codes.get(value)
        if number is None:
            number = self._codes[value] = len(self.values) + FIRST_VALUE_CODE
            self.values.append(value)
        return number

    def decoded(self, codes: Any) -> Any:
        """Return the values of codes as an Arrow array, NULL where unknown or absent."""
        if self.kind == "integer":
            return _list_positions(codes)
        arrow_type = pyarrow.bool_() if self.kind == "boolean" else pyarrow.string()
        return pyarrow.array(self.values, arrow_type).take(_list_positions(codes))


def _list_positions(codes: Any) -> Any:
    """Return the position of each code among the values, or NULL if it is unknown or absent."""
    return pyarrow.array(codes - FIRST_VALUE_CODE, pyarrow.int64(), mask=codes < FIRST_VALUE_CODE)


def text_column(array: Any) -> Any:
    """Return a column as trimmed strings, with NULL for empty cells."""
    if pyarrow.types.is_dictionary(array.type):
        array = array.dictionary_decode()
    if pyarrow.types.is_floating(array.type):
        array = pyarrow.array(format_as_texts(array), pyarrow.string())
    texts = pc.utf8_trim_whitespace(array.cast(pyarrow.string()))
    return pc.if_else(pc.equal(texts, ""), None, texts)


def texts_if_any(array: Any) -> Any:
    """Like `text_column`, but a column that holds no text, such as one of lists, counts as empty."""
    try:
        return text_column(array)
    except pyarrow.ArrowException:
        return pyarrow.nulls(len(array), pyarrow.string())


def cell_type(array: Any) -> Any:
    """Return the Arrow type of a column's cells, whether or not it is in dictionary encoding."""
    return array.type.value_type if pyarrow.types.is_dictionary(array.type) else array.type


def is_text(arrow_type: Any) -> bool:
    """Whether a column of this Arrow type holds strings."""
    return arrow_type in (pyarrow.string(), pyarrow.large_string())


def join_columns(array: Any, beside: Any, separator: str = " ") -> Any:
    """Concatenate two columns, because many exports keep `Linux Red Hat` and `8.10` apart. NULL where the first is empty."""
    first, second = text_column(array), text_column(beside)
    return pc.coalesce(pc.binary_join_element_wise(first, second, separator), first)


def texts_with_fallback(array: Any, other: Any) -> Any:
    """Return the text of a column, falling back to another where it is empty."""
    return pc.coalesce(text_column(array), text_column(other))


def list_texts(column: Column, table: Any) -> Any:
    """Return the cells of a column, completed by the columns in its `or` and `with`."""
    array = table.column(column.name)
    if column.fallback_column is not None:
        array = texts_with_fallback(array, table.column(column.fallback_column))
    return array if column.version_column is None else join_columns(array, list_versions(column, table))


def list_versions(column: Column, table: Any) -> Any:
    """Return the versions for a column that has `with`: `8` and `6` give `8.6`, and `1.24` with the `release` `1` gives `1.24-1`."""
    versions = text_column(table.column(column.version_column))
    if column.minor_column is not None:
        parts = map(text_column, (versions, table.column(column.minor_column)))
        major, minor = (pc.replace_substring_regex(part, WHOLE_WITH_POINT.pattern, r"\1") for part in parts)  # `8.0` is `8`.
        versions = join_columns(major, minor, ".")
    return versions if column.release_column is None else join_columns(versions, table.column(column.release_column), "-")


def mask_filled(array: Any) -> Any:
    """Return a numpy mask of the cells that contain more than white space."""
    if pyarrow.types.is_dictionary(array.type):
        is_filled = pyarrow.array(mask_filled(array.dictionary)).take(array.indices)
    elif is_text(array.type):
        is_filled = pc.not_equal(pc.utf8_trim_whitespace(array), "")
    else:
        is_filled = array.is_valid()
    return is_filled.fill_null(False).to_numpy(zero_copy_only=False)


def any_filled(table: Any, names: Iterable[str]) -> Any:
    """Return a numpy mask of the rows in which any of these columns is filled."""
    return numpy.logical_or.reduce([numpy.zeros(table.num_rows, bool), *(mask_filled(table.column(name)) for name in names)])


def is_among(texts: Any, words: Iterable[str]) -> Any:
    """Return an Arrow mask of the cells that are one of these words."""
    return pc.is_in(texts, pyarrow.array(list(words), texts.type))


def count_texts(texts: Any) -> dict[str, int]:
    """Return the number of rows of each text in a column."""
    counts = texts.drop_null().value_counts()
    return dict(zip(counts.field("values").to_pylist(), counts.field("counts").to_pylist(), strict=True))


def map_texts(texts: Any, function: Callable[[str], object], arrow_type: str = "string") -> Any:
    """Return a function's result for each cell, as an Arrow array of the type `arrow_type`. Each distinct text is read once; NULL stays."""
    encoded = encoded_column(texts)
    return pyarrow.array(map(function, format_as_texts(encoded.dictionary)), arrow_type).take(encoded.indices)


def rows_by_text(array: Any, is_wanted: Callable[[str], object] = bool) -> Iterator[tuple[str, Any]]:
    """Yield each wanted text of a column with the numbers of its rows."""
    encoded = encoded_column(array)
    texts = format_as_texts(encoded.dictionary)
    wanted_indices = [number for number, text in enumerate(texts) if is_wanted(text)]
    if not wanted_indices:
        return
    # One sort finds the rows of all texts: those of text `n` lie between `starts[n]` and `starts[n + 1]`.
    positions = encoded.indices.fill_null(len(texts)).to_numpy(zero_copy_only=False)
    by_text = numpy.argsort(positions, kind="stable")
    starts = numpy.searchsorted(positions[by_text], numpy.arange(len(texts) + 1))
    for number in wanted_indices:
        rows = by_text[starts[number] : starts[number + 1]]
        # A value in the column's dictionary need not occur in this batch.
        if len(rows):
            yield texts[number], rows


def merge_cells(field: str, cells: Sequence[FieldCells], tally: InventoryTally, keys: Any) -> FieldCells:
    """Merge what several columns say about one field. Where they disagree, it is unknown, and the row's key gets a doubt."""
    if len(cells) == 1:
        return cells[0]
    numbers, texts = _comparable_codes(field, cells)
    lowest = numpy.minimum.reduce([numpy.where(codes == UNKNOWN, numpy.iinfo(numpy.int64).max, codes) for codes in numbers])
    return _keep_agreeing(field, lowest, numpy.maximum.reduce(numbers), texts, tally, keys)


def fill_unknown_cells(cells: FieldCells, other: FieldCells) -> FieldCells:
    """Return the cells of one field, with those of `other` where they are unknown."""
    if cells.codes is not None:
        return FieldCells(numpy.where(cells.codes == UNKNOWN, other.codes, cells.codes))
    unknown = ~stated_rows(cells) & ~cells.is_absent
    return FieldCells(None, pc.if_else(unknown, other.texts, cells.texts), cells.is_absent | (unknown & other.is_absent))


def merge_runs(field: str, cells: FieldCells, starts: Any, tally: InventoryTally, keys: Any = None) -> FieldCells:
    """Merge each run of rows for one field, which is unknown if the rows disagree.

    `starts` holds the first index of each run, and `keys` its deployment.
    """
    (numbers,), texts = _comparable_codes(field, [cells])
    lowest = numpy.minimum.reduceat(numpy.where(numbers == UNKNOWN, numpy.iinfo(numpy.int64).max, numbers), starts)
    return _keep_agreeing(field, lowest, numpy.maximum.reduceat(numbers, starts), texts, tally, keys)


def differing_runs(field: str, cells: FieldCells, starts: Any) -> Any:
    """Return a mask of the runs whose rows state different values."""
    (numbers,), _ = _comparable_codes(field, [cells])
    lowest = numpy.minimum.reduceat(numpy.where(numbers == UNKNOWN, numpy.iinfo(numpy.int64).max, numbers), starts)
    return lowest < numpy.maximum.reduceat(numbers, starts)


def stated_rows(cells: FieldCells) -> Any:
    """Return a mask of the rows that have a value."""
    return cells.codes >= FIRST_VALUE_CODE if cells.codes is not None else cells.texts.is_valid().to_numpy(zero_copy_only=False)


def keep_cells_where(cells: FieldCells, mask: Any) -> FieldCells:
    """Return the cells, unknown outside a mask."""
    if cells.codes is not None:
        return FieldCells(numpy.where(mask, cells.codes, UNKNOWN))
    return FieldCells(None, pc.if_else(mask, cells.texts, None), None if cells.absent is None else cells.absent & mask)


def _keep_agreeing(field: str, lowest: Any, highest: Any, texts: Any, tally: InventoryTally, keys: Any) -> FieldCells:
    """Return the cells whose lowest and highest codes agree; the others are unknown, and are counted in the tally.

    If `texts` is given, the codes stand for its strings.
    """
    do_differ = (highest != UNKNOWN) & (lowest != highest)
    tally.disagreements[field] += int(do_differ.sum())
    if keys is not None and field in FIELDS and FIELDS[field].kind != "text":
        tally.add_marks([field], keys.filter(do_differ).to_pylist())
    codes = numpy.where(do_differ, UNKNOWN, highest)
    return FieldCells(codes) if texts is None else FieldCells(None, texts.take(_list_positions(codes)), codes == IS_ABSENT)


def _comparable_codes(field: str, cells: Sequence[FieldCells]) -> tuple[list[Any], Any]:
    """Return mutually comparable codes for these cells, and the texts that they represent (`None` for the field's own codes)."""
    if cells[0].texts is None:
        return [cell.codes for cell in cells], None
    texts = pyarrow.chunked_array([cell.texts for cell in cells], pyarrow.string()).combine_chunks().dictionary_encode()
    # NULL becomes 0, which is `UNKNOWN`.
    numbers = texts.indices.fill_null(-FIRST_VALUE_CODE).to_numpy(zero_copy_only=False).astype(numpy.int64) + FIRST_VALUE_CODE
    if field in FIELDS and FIELDS[field].kind == "version":
        # `15.01.2375.007` equals `15.1.2375.7`; the first spelling is kept.
        first_by_version: dict[object, int] = {}
        spellings = texts.dictionary.to_pylist()
        first_codes = [first_by_version.setdefault(version_key(text), code) for code, text in enumerate(spellings, FIRST_VALUE_CODE)]
        lookup = numpy.asarray([UNKNOWN, IS_ABSENT, *first_codes], numpy.int64)
        numbers = lookup[numbers]
    parts = numpy.split(numbers, len(cells))
    return [numpy.where(cell.is_absent, IS_ABSENT, part) for cell, part in zip(cells, parts, strict=True)], texts.dictionary


def encoded_column(array: Any) -> Any:
    """Return a column in dictionary encoding."""
    if pyarrow.types.is_dictionary(array.type):
        return array
    if pyarrow.types.is_boolean(array.type) or pyarrow.types.is_null(array.type):
        array = array.cast(pyarrow.string())
    return array.dictionary_encode()


def format_as_texts(distinct: Any) -> list[str]:
    """Format values of any type as they would appear in a text file."""
    texts = []
    for value in distinct.to_pylist():
        if isinstance(value, float) and math.isnan(value):
            texts.append("")
        elif isinstance(value, float) and value.is_integer() and abs(value) < _INTEGERS_BELOW:
            texts.append(str(int(value)))
        else:
            texts.append("" if value is None else str(value))
    return texts
