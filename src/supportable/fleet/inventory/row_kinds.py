"""Removes the rows of an inventory that describe no machine: repeated headers, totals, footers, empty rows, and what the mapping excludes.

`Total,42` and `Page 1 of 3` are removed. A cluster can be called "Total", so a row counts as a total only if its other cells are empty or
numeric. Tables are Arrow record batches, and the mapping is the user's file that says what each column means.

Each removed row is recorded in the `InventoryTally`. It counts as `lost` if it may have been a node, so that a cluster's list of nodes may
be incomplete. That is only so for a row without a key (the cells that say which cluster or machine it belongs to).
"""

import re
from collections.abc import Iterable, Mapping, Sequence
from functools import reduce
from typing import Any

from supportable.errors import Place
from supportable.facts.field_names import WORKLOAD_PRODUCT
from supportable.facts.fields import fold_name
from supportable.fleet.inventory.cells import any_filled, count_texts, is_among, mask_filled, text_column, texts_if_any
from supportable.fleet.inventory.lazy_libraries import numpy, pc, pyarrow
from supportable.fleet.inventory.mapping.model import ROW_INDEX, ROW_NUMBER, InventoryMapping
from supportable.fleet.inventory.report import InventoryTally

_SUMS = (
    "(grand |sub[ -]?|sous-)?totals?|gesamt(summe|zahl|anzahl|ergebnis)?|insgesamt|(zwischen|end)?summe|ergebnis|total[ei]|totales|"
    "totale?t|(sub|eind)?totaal|razem|łącznie|ogółem|celkem|összesen|yhteensä|i alt|(genel )?toplam|итого|всего|合计|总计|小计|合計|総計|"
    "總計|小計|합계|총계"
)
_TOTALS = (
    f"{_SUMS}|sum|count|average|number of|all|anzahl|mittelwert|somme|nombre|moyenne|suma|recuento|somma|conteggio|aantal|soma|contagem|"
    "summa|antal"
)
_FOOTERS = "exported|generated|created|printed|as of|confidential|exportiert|erstellt|vertraulich|completion time"
_COUNTED_THINGS = (
    "rows?|records?|entries|items|servers?|systems?|hosts?|machines?|nodes?|clusters?|vms?|computers?|devices?|zeilen|einträge|systeme|"
    "rechner|lignes|serveurs?|filas|servidores|righe"
)
# French puts a no-break space before a colon.
_SPACE = " \t\u00a0\u202f"
_END = rf"([{_SPACE}:：=(),]|[-.*#]*$|[-.*#]+[{_SPACE}])"
"""What follows a word of a label. A host name goes on with a letter, a digit, or one of these after `-`, `.` or `_`."""
_LABELS = (
    rf"({_TOTALS}|{_FOOTERS}){_END}",  # "Total:", "Exported by Ann"
    # These words also start the names of machines, such as "Report Server".
    rf"(report|source|page|bericht|quelle|stand|seite)([{_SPACE}]*:| ({_FOOTERS}|date|run|of|for|from|vom){_END})",
    r"(page|seite|stand|report|bericht) \d+( ?[-./]| of | von )|(page|seite) \d+$",  # "Page 1 of 3"
    rf"\d[\d.,]* ({_COUNTED_THINGS}){_END}",  # "42 servers"
    rf".+ ({_SUMS})[{_SPACE}:=\d]*$",  # "Berlin subtotal"
)
_LABEL = rf"[-=*#(\s]*({'|'.join(_LABELS)})"
_SEPARATOR_LINE = r"[-=_*#~`.\s]+$"  # Also the fence that ends a table in Markdown.
FOOTER_PATTERN = rf"(?i)^({_LABEL}|{_SEPARATOR_LINE})"
"""Matches the start of a total, footer or separator line. DuckDB, Arrow and Python interpret the expression identically."""
_FILLER_IN_NAME_COLUMN = rf"{FOOTER_PATTERN}|^\d+([-./,]\d+){{0,2}}$"
"""Matches a label, a count or a date, but no IP address."""
_FILLER = rf"{_FILLER_IN_NAME_COLUMN}|^[-+(]?[\d.,'\s]+[%€$£)]?(\s?[a-z]{{1,3}})?$|^\d{{1,3}} [a-z]"
"""Also matches an amount, such as `12.5%` or `64 GB`."""
_BARE_TOTAL = rf"(?i)^({_TOTALS})[{_SPACE}:]*$"
_ADDED_COLUMNS = frozenset({ROW_INDEX, ROW_NUMBER})
"""The columns that this program adds to those of the file."""


def without_headers(table: Any, place: Place, tally: InventoryTally) -> Any:
    """Remove repeated headers, which occur where pages or exports were concatenated."""
    has_several_columns = len(set(table.schema.names) - _ADDED_COLUMNS) > 1
    is_header = pyarrow.repeat(has_several_columns, table.num_rows)
    for name, column in zip(table.schema.names, table.columns, strict=True):
        if name in _ADDED_COLUMNS:
            continue
        if not pyarrow.types.is_string(column.type):
            return table
        is_header = pc.and_(is_header, pc.equal(pc.utf8_trim(column, ' "\ufeff'), name).fill_null(False))
        if not is_header.true_count:
            return table
    tally.set_aside(place, "a repeated header", rows=is_header.true_count, lost=False)
    return table.filter(pc.invert(is_header))


def without_rows_left_out(table: Any, leave_out: Sequence[tuple[str, frozenset[str]]], place: Place, tally: InventoryTally) -> Any:
    """Return the rows of a batch without those that have one of these words in these columns."""
    for name, words in leave_out:
        texts = text_column(table.column(name))
        excluded = {text: rows for text, rows in count_texts(texts).items() if fold_name(text) in words}
        for text, rows in excluded.items():
            tally.set_aside(place, f"excluded by the mapping: `{name}` is `{text}`", rows=rows, lost=False)
        if excluded:
            table = table.filter(pc.invert(is_among(texts, excluded)))
    return table


def without_totals(table: Any, name_columns: Sequence[str], place: Place, tally: InventoryTally) -> Any:
    """Remove totals, footers and separator lines. `name_columns` lists the columns that identify a row, the most specific first."""
    name_columns = [name for name in name_columns if name not in _ADDED_COLUMNS]
    is_kept = numpy.ones(table.num_rows, bool)
    rows = rows_without_text(table, name_columns)
    if not len(rows):
        return table
    # Only rows with a label or a separator remain, so that numbered systems are not examined one by one.
    labels = [pc.match_substring_regex(texts_if_any(column), FOOTER_PATTERN) for column in table.take(rows).columns]
    rows = rows[reduce(pc.or_kleene, labels).fill_null(False).to_numpy(zero_copy_only=False)]
    for row, cells in zip(rows.tolist(), table.take(rows).to_pylist(), strict=True):
        if label := _find_total_label(cells, name_columns):
            is_kept[row] = False
            reason = "a total, a footer or a separator line"
            # What follows the label, as in `Exported by ann summer`, is not needed and may be a password.
            start = re.match(FOOTER_PATTERN, label)
            words = start[0].strip() if start else label
            tally.set_aside(place, f"{reason}: `{tally.show(words, words)}`", reason, lost=False)
    return table if is_kept.all() else table.filter(pyarrow.array(is_kept))


def rows_without_text(table: Any, name_columns: Sequence[str]) -> Any:
    """Return the indices of the rows that have only labels and numbers. Most rows are ruled out by the first column that is read."""
    rows = numpy.arange(table.num_rows)
    for name in dict.fromkeys([*name_columns, *table.schema.names]):
        if name in _ADDED_COLUMNS or not len(rows):
            continue
        column = table.column(table.schema.get_field_index(name))
        column = column if len(rows) == table.num_rows else column.take(rows)
        try:
            texts = text_column(column)
        except pyarrow.ArrowException:
            rows = rows[~mask_filled(column)]
            continue
        is_filler = pc.match_substring_regex(texts, _FILLER_IN_NAME_COLUMN if name in name_columns else _FILLER).fill_null(True)
        rows = rows[is_filler.to_numpy(zero_copy_only=False)]
    return rows


def has_no_text(cells: Iterable[str | None]) -> bool:
    """Whether the cells of one row have only labels and numbers."""
    return all(re.match(_FILLER, cell) for cell in cells if cell)


def _find_total_label(cells: Mapping[str, object], name_columns: Sequence[str]) -> str | None:
    """Return the cell, such as `Total`, that makes a row of labels and numbers a total. Without one, the row is a numbered machine."""
    texts = {}
    for name, cell in cells.items():
        text = "" if cell is None else str(cell).strip()
        if text and name not in _ADDED_COLUMNS:
            texts[name] = text
    if all(re.match(_SEPARATOR_LINE, text) for text in texts.values()):
        return next(iter(texts.values()), None)
    # If the row has a name, only that can be a label, apart from a bare word such as `Total` in any cell.
    names = [texts[name] for name in name_columns if name in texts]
    candidates = names or texts.values()
    labels = [text for text in candidates if re.match(_LABEL, text, re.IGNORECASE)]
    labels += [text for text in texts.values() if re.match(_BARE_TOTAL, text)]
    return next(iter(labels), None)


def record_keyless_rows(table: Any, mapping: InventoryMapping, place: Place, tally: InventoryTally) -> None:
    """Record why each of these rows, which have no key, is skipped."""
    is_empty = ~any_filled(table, [name for name in table.schema.names if name != ROW_INDEX])
    node_columns = _list_node_columns(mapping)
    is_node = any_filled(table, node_columns) if node_columns else ~is_empty
    # A number in place of the machine, in a row without any text, is a count whose label is not mapped.
    is_count = numpy.zeros(table.num_rows, bool)
    if mapping.machine is not None:
        is_count[rows_without_text(table, [mapping.machine])] = True
        is_count &= any_filled(table, [mapping.machine])
    key_columns = " and ".join(f"`{name}`" for name in mapping.key)
    no_key = f"no key in {key_columns}"
    is_title = ~is_empty & ~is_node
    tally.set_aside(place, "an empty row", rows=int(is_empty.sum()), lost=False)
    tally.set_aside(place, no_key, rows=int(is_count.sum()))
    tally.set_aside(place, "a row with neither a key nor a node, such as a title or a total", rows=int(is_title.sum()), lost=False)
    tally.lose_rows(place, no_key, table.column(ROW_INDEX).filter(is_node & ~is_count).to_pylist())


def _list_node_columns(mapping: InventoryMapping) -> list[str]:
    """Return the columns that describe the machine of a row. If each machine is a system, its application does too."""
    if mapping.rows != "node":
        return []
    names = [column.name for column in mapping.columns if column.listing is not None]
    is_each_machine_a_system = mapping.machine in mapping.key
    if is_each_machine_a_system:
        applications = [column for column in mapping.columns if column.main_field == WORKLOAD_PRODUCT]
        names += [column.name for column in applications if not column.is_extra]
    return names
