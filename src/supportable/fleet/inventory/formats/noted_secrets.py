"""Finds the cells that may be a secret because of where they stand, such as `summer` in the row `Root password,summer`.

Nothing here changes what a cell says about a system. `ShownCells` keeps such cells out of every output, and `stored_notes.py` out of
a stored upload. A text that also stands in an ordinary place is no secret, like the cluster in `vault-token,c1` beside `web1,c1`.

The mapping is the user's file that says what each column means. A row is *understood* if it reads a fact from it, other than a name.
It *describes a machine* if it is understood, or names a system that has no rules here, such as `FortiOS 7.0` or `Junos`.
"""

import re
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import cached_property, partial
from typing import Any

from supportable.facts.field_names import OS_RELEASE
from supportable.facts.fields import fold_name
from supportable.facts.programs import Program
from supportable.fleet.inventory.cells import count_texts, list_texts, map_texts, text_column
from supportable.fleet.inventory.columns.secret_columns import PSEUDONYM, hide_name
from supportable.fleet.inventory.columns.shown_cells import ACCOUNTS, hide_cell, list_releases, show_cell
from supportable.fleet.inventory.formats import secret_labels
from supportable.fleet.inventory.formats.opening import Inventory
from supportable.fleet.inventory.formats.source import RowSource
from supportable.fleet.inventory.lazy_libraries import numpy, pc, pyarrow
from supportable.fleet.inventory.mapping.column_names import is_untitled, resolve_column
from supportable.fleet.inventory.mapping.installed_software import has_dates
from supportable.fleet.inventory.mapping.known_exports import export_pattern, uncovered_system
from supportable.fleet.inventory.mapping.model import NO_CLUSTER_PATTERN, Column, InventoryMapping
from supportable.fleet.inventory.report import NOT_SHOWN, InventoryTally, is_shown
from supportable.fleet.inventory.row_kinds import rows_without_text
from supportable.fleet.rows.normal_form import INVENTORY
from supportable.names.newer import newer_releases_in
from supportable.products.catalogue import is_appliance
from supportable.products.lists import split_list
from supportable.redaction.text import SECRET, redact_with_accounts

_ACCOUNT_NAME = rf"(^|\s)({ACCOUNTS}):?$"
"""`root`, `iDRAC login`"""
_ADDRESS_OR_BUILD = re.compile(r"\d+(\.\d+){3}|[\w.-]+@[\w.-]+\.[a-z]+|\d+\.\d\.\d{4,5}")
"""`192.0.2.1`, `ops@example.org`, `6.3.9600`"""


class ShownCells:
    """What may be shown of the cells of one inventory. It reads the inventory once, and again if a cell is in doubt."""

    def __init__(self, inventory: Inventory, mapping: InventoryMapping) -> None:
        noted: Counter[tuple[str, str]] = Counter()
        doubted: set[str] = set()
        trusted: set[str] = set()
        # The mapped columns in the order of the file, each after the one that may have its label.
        names, mapped = name_as_mapped(list(inventory.columns()), mapping), mapping.columns_read()
        columns_to_read = [name for place, name in enumerate(names) if not mapped.keys().isdisjoint(names[place : place + 2])]
        for table in _read_tables(inventory, columns_to_read):
            is_understood = find_understood_rows(table, mapping)
            is_machine = find_machine_rows(table, mapping, is_understood)
            noted.update(count_noted_secrets(table, mapping, is_understood, may_be_note=_find_unexplained_rows(table, mapping, is_machine)))
            has_two_cells = sum(~_match_rows(text_column(cells).fill_null(""), "^$") for cells in table.columns) <= 2
            for column in list_fact_columns(table, mapping):
                texts = text_column(list_texts(column, table)).fill_null("")
                is_doubted = _select_rows(texts, _may_be_password, ~is_machine)
                # `Zugangscode,Summer` is like a note. With an owner beside them, `gw1,Zentyal` is a machine.
                is_doubted |= _select_rows(texts, lambda text: " " not in text, ~is_machine & has_two_cells)
                doubted.update(texts.filter(is_doubted).unique().to_pylist())
                if not column.ignore_others:  # Notes may differ in every row.
                    trusted.update(texts.filter(~is_doubted).unique().to_pylist())
        self._noted = select_secrets(noted, _read_tables(inventory, [name for name, _ in noted]))
        self._cells = list(filter(None, doubted | trusted))
        self._unexplained = {fold_name(text) for text in doubted - trusted if not names_system(text)}
        self.hidden_names = make_pseudonyms(noted, self._noted, mapping)
        """By column, the pseudonym of each name that may be a secret."""

    def show(self, text: str, cell: str = "") -> str:
        """Return what `show_cell` does, unless the place of the cell speaks against showing it."""
        if fold_name(cell or text) in self._unexplained or self.is_noted(cell or text):
            return hide_cell(text)
        return show_cell(text, cell)

    def is_noted(self, cell: str) -> bool:
        """Whether a cell stands where a secret would."""
        folded = fold_name(cell)
        # A cell may have been joined with that of its version.
        return not self._noted.isdisjoint([folded, *folded.split()])

    def show_anywhere(self, text: str) -> str:
        """Like `show`, for a cell or a piece of a list whose place is not known. It is shown if it would be in any place."""
        return show_cell(text) if fold_name(text) in self._shown_texts else hide_cell(text)

    @cached_property
    def _shown_texts(self) -> set[str]:
        pieces = ((piece, cell) for cell in self._cells for piece in (cell, *split_list(cell)))
        return {fold_name(piece) for piece, cell in pieces if is_shown(self.show(piece, cell))}

    def show_name(self, column: str, text: str) -> str:
        """Return a cell of a column of names, such as clusters or owners, or else its placeholder."""
        return NOT_SHOWN if text in self.hidden_names.get(column, ()) else redact_with_accounts(text)


def find_understood_rows(table: Any, mapping: InventoryMapping) -> Any:
    """Return a mask of the rows of which anything is recognised."""
    is_understood = numpy.zeros(table.num_rows, bool)
    # The operating system settles most rows.
    for column in sorted(list_fact_columns(table, mapping), key=lambda column: column.main_field != OS_RELEASE):
        texts = text_column(list_texts(column, table)).fill_null("")
        is_understood |= _select_rows(texts, partial(_is_recognised, column), ~is_understood)
    return is_understood


def find_machine_rows(table: Any, mapping: InventoryMapping, is_understood: Any) -> Any:
    """Return a mask of the rows that describe a machine."""
    is_machine = is_understood.copy()
    for column in list_fact_columns(table, mapping):
        if column.main_field == OS_RELEASE:
            is_machine |= _select_rows(text_column(list_texts(column, table)).fill_null(""), names_system, ~is_machine)
    return is_machine


def _find_unexplained_rows(table: Any, mapping: InventoryMapping, is_machine: Any) -> Any:
    """Return a mask of the rows that may be a note under any name, like `ilo-07,wombat77,` under `Server,Cluster,OS`."""
    # Without a column of facts, or with facts from elsewhere, a row that describes no machine is nothing unusual.
    needs_facts = bool(list_fact_columns(table, mapping)) and not mapping.lists and OS_RELEASE not in mapping.everywhere
    is_unexplained = ~is_machine & needs_facts
    # A total must keep its cells to be told from a machine. And if a row has no text but its key, that is its name.
    is_unexplained[rows_without_text(table.select([name for name in table.schema.names if name != mapping.key[-1]]), [])] = False
    return is_unexplained


def has_label(table: Any) -> bool:
    """Whether any cell may be the label of a secret, or the name of an account."""
    columns = [text_column(column).fill_null("") for column in table.columns]
    return any(_find_labels(texts).any() or _match_rows(texts, _ACCOUNT_NAME).any() for texts in columns)


def count_noted_secrets(table: Any, mapping: InventoryMapping, is_understood: Any, *, may_be_note: Any = False) -> Counter[tuple[str, str]]:
    """Count, by column and text, the cells that follow a label, or are in a row that has a label for its name and is not understood.

    A cluster or owner also counts if it has the shape of a password, in such a row or in those of the mask `may_be_note`.
    """
    columns = {name: text_column(table.column(name)).fill_null("") for name in table.schema.names}
    filled = {name: ~_match_rows(texts, "^$") for name, texts in columns.items()}
    labels = {name: _find_labels(texts) for name, texts in columns.items()}
    name_column = next(name for name in (mapping.machine, *reversed(mapping.key), *columns) if name in columns)
    is_named_like_secret = labels[name_column] | _match_rows(columns[name_column], _ACCOUNT_NAME)
    has_label_and_no_name = ~filled[name_column] & numpy.logical_or.reduce(list(labels.values()))
    is_note = ~is_understood & (is_named_like_secret | has_label_and_no_name)
    is_machine = find_machine_rows(table, mapping, is_understood)
    is_only_cell = sum(filled.values()) == 1
    name_columns = list_naming_columns(mapping)

    noted: Counter[tuple[str, str]] = Counter()
    after_label = after_certain_label = nowhere = numpy.zeros(table.num_rows, bool)
    for place, (name, texts) in enumerate(columns.items()):
        if name == name_column:
            # `CentOS 7,needs a new key:,db1` is a machine.
            releases = [_select_rows(earlier, list_releases, after_certain_label) for earlier in list(columns.values())[:place]]
            is_noted = after_certain_label & ~numpy.logical_or.reduce([nowhere, *releases])
            is_noted |= _select_rows(texts, secret_labels.has_password_mark, after_label)
        elif name in name_columns:
            is_noted = after_certain_label | (is_note & ~is_machine)
            is_noted |= _select_rows(texts, secret_labels.has_mark_and_digit, after_label | ~is_understood)
            for row in numpy.flatnonzero(_select_rows(texts, secret_labels.has_password_shape, is_note | may_be_note)):
                # `galera12` is no password beside the machine `galera12-a`.
                is_noted[row] |= texts[row].as_py().lower() not in columns[name_column][row].as_py().lower()
        else:
            is_noted = after_certain_label | is_note | _select_rows(texts, _is_secret_and_no_release, after_label)
        # Outside the table, a secret may also stand below its label.
        is_aside = is_only_cell | is_untitled(name)
        is_open_label = _select_rows(texts, secret_labels.is_likely_label, labels[name] & is_aside)
        below_label = numpy.append(False, is_open_label[:-1])[: table.num_rows]
        is_noted |= _select_rows(texts, secret_labels.looks_like_secret, below_label & is_aside)
        noted.update((name, text) for text in texts.filter(is_noted & filled[name]).to_pylist())

        # `SSH key` in the middle of a row is mostly a way to log in. As the name of a row, or with a colon, it announces a secret.
        announces_secret = secret_labels.is_certain_label if name == name_column else lambda text: text.endswith(":")
        is_certain = _select_rows(texts, announces_secret, labels[name])
        after_label = numpy.where(filled[name], labels[name], after_label)
        after_certain_label = numpy.where(filled[name], is_certain, after_certain_label)
    mapping_words = _list_own_words(mapping)
    return Counter({cell: rows for cell, rows in noted.items() if not _is_harmless(cell[1], mapping_words)})


def select_secrets(suspects: Counter[tuple[str, str]], tables: Iterable[Any]) -> set[str]:
    """Return the case-folded texts of the suspects that their columns have nowhere else."""
    unexplained: Counter[str] = Counter()
    for (_, text), rows in suspects.items():
        unexplained[fold_name(text)] += rows
    columns = {name for name, _ in suspects}
    for table in tables:
        for name in columns.intersection(table.schema.names):
            for text, rows in count_texts(text_column(table.column(name))).items():
                if fold_name(text) in unexplained:
                    unexplained[fold_name(text)] -= rows
    return {text for text, rows in unexplained.items() if rows >= 0}


def make_pseudonyms(noted: Iterable[tuple[str, str]], secrets: set[str], mapping: InventoryMapping) -> dict[str, dict[str, str]]:
    """Return by column the pseudonym of each secret among its names."""
    name_columns = list_naming_columns(mapping)
    pseudonyms: dict[str, dict[str, str]] = {}
    for name, text in noted:
        if name in name_columns and fold_name(text) in secrets:
            is_cluster = name in mapping.key[-1:] and name != mapping.machine  # Letter case does not split a cluster.
            pseudonyms.setdefault(name, {})[text] = hide_name(text.lower() if is_cluster else text, mapping)
    return pseudonyms


def list_naming_columns(mapping: InventoryMapping) -> list[str]:
    """Return the columns whose text a mapping takes as it is."""
    plain = [column.name for column in mapping.columns if _takes_any_text(column)]
    return [*mapping.key, *mapping.instance, *dict(mapping.labels).values(), *plain]


def list_fact_columns(table: Any, mapping: InventoryMapping) -> list[Column]:
    """Return the mapping's columns that give facts other than names, and that a table has."""
    present = {None, *table.schema.names}
    return [column for column in mapping.columns if not _takes_any_text(column) and present.issuperset(list_parts(column))]


def name_as_mapped(names: Sequence[str], mapping: InventoryMapping) -> list[str]:
    """Return the names of a file's columns as the mapping spells them."""
    spellings = {resolve_column(name, names): name for name in mapping.columns_read()}
    return [spellings.get(name, name) for name in names]


def read_columns(source: RowSource, names: Sequence[str], tally: InventoryTally) -> Iterator[Any]:
    """Yield batches with those of these columns that a file has, and that hold no lists."""
    columns = source.columns()
    spellings = {resolve_column(name, columns): name for name in names}
    present = [spelled for spelled in spellings if spelled in columns]
    for batch in source.batches(present, {}, tally) if present else ():
        flat = [field.name for field in batch.schema if not pyarrow.types.is_nested(field.type)]
        if flat:
            yield batch.select(flat).rename_columns([spellings[spelled] for spelled in flat])


def _read_tables(inventory: Inventory, names: Sequence[str]) -> Iterator[Any]:
    for source in inventory.sources:
        yield from read_columns(source, names, InventoryTally())


def list_parts(column: Column) -> tuple[str | None, ...]:
    """Return the names of the columns whose cells are read together."""
    return column.name, column.version_column, column.minor_column, column.fallback_column


def _takes_any_text(column: Column) -> bool:
    return column.is_verbatim or (column.field is not None and column.field.kind == "text")


def _is_recognised(column: Column, text: str) -> bool:
    cell = column.read(text)
    if cell.facts or cell.choices or any(newer_releases_in(text)):
        return True
    if column.lists_programs:
        return any(has_dates(Program(name, INVENTORY)) for name in column.split(text))
    return column.main_field == OS_RELEASE and uncovered_system(text) is not None


def _is_secret_and_no_release(text: str) -> bool:
    return secret_labels.looks_like_secret(text) and not list_releases(text)


def _may_be_password(text: str) -> bool:
    """Whether a cell is unlike the name of a product, which has a capital or a version: `summerly`, `tiger lily`, `Wombat77`."""
    return secret_labels.has_password_shape(text) or (text.islower() and not re.search(r" v?\d", text))


def names_system(text: str) -> bool:
    """Whether a text is an appliance's release, or ordinary words with a well-known system among them."""
    has_known_word = re.search(rf"(?i)(?<!\S){export_pattern('harmless', 'systems')}(?![^\s-])", text) is not None
    return (has_known_word and show_cell(text) == text) or is_appliance(text)


def _is_harmless(text: str, mapping_words: set[str]) -> bool:
    is_hidden = text.startswith(SECRET) or PSEUDONYM.fullmatch(text)  # The server stores a noted secret so.
    return fold_name(text) in mapping_words or bool(is_hidden or re.match(NO_CLUSTER_PATTERN, text) or _ADDRESS_OR_BUILD.fullmatch(text))


def _list_own_words(mapping: InventoryMapping) -> set[str]:
    """Return the titles and cells that a mapping spells out, case-folded."""
    words = {*mapping.no_cluster, *map(fold_name, mapping.columns_read())}
    for column in mapping.columns:
        words.update(column.translations, column.unknown, column.absent)
    for _, values in mapping.leave_out:
        words.update(values)
    for rule in mapping.complete:
        words.update(rule.words)
    return words


def _find_labels(texts: Any) -> Any:
    return _select_rows(texts, secret_labels.may_be_label, _match_rows(texts, secret_labels.SECRET_WORDS))


def _match_rows(texts: Any, pattern: str) -> Any:
    distinct = texts.dictionary_encode()
    return pc.match_substring_regex(distinct.dictionary, pattern, ignore_case=True).take(distinct.indices).to_numpy(zero_copy_only=False)


def _select_rows(texts: Any, test: Callable[[str], object], rows: Any) -> Any:
    """Return a mask of those `rows` whose text passes a test. Each distinct text is tested once."""
    selected = numpy.zeros(len(texts), bool)
    selected[rows] = map_texts(texts.filter(rows), lambda text: bool(text and test(text)), "bool").to_numpy(zero_copy_only=False)
    return selected
