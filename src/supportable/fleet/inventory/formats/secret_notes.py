"""Finds the secrets that someone noted among the machines of a table, such as `hunter2` in the row `Root password,hunter2`.

A machine may be named like a secret too, and must keep its cells: `vault-token,RHEL 7`. So a cell after a label stays if it reads as
data. The mapping (the user's file that says what each column means) and the other rows help to tell that. The less certain the label,
the more the cell must look like a secret: `Root PW,summer` is a note, and `rsa-token,Appliance` is a machine.

Where a cell could be both, the rest of the row decides. In `db1,SSH key,CentOS7!`, it stays, because a lost fact could pass a gate.
In `Root PW,CentOS7!x`, nothing else speaks for a machine, so it is hidden. Only its release stays: `CentOS7; [secret]`.
If the system may have facts from elsewhere, any fact stays: with those, `Root PW,disabled` under `Cluster,Fencing` could fail a gate.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Iterable, Sequence
from functools import cached_property
from itertools import pairwise

from supportable.facts.fields import fold
from supportable.fleet.inventory.columns.header_roles import roles_of
from supportable.fleet.inventory.formats.cell_reader import CellReader
from supportable.fleet.inventory.formats.header import Header
from supportable.fleet.inventory.formats.secret_labels import (
    has_password_mark,
    has_secret_word,
    is_certain_label,
    is_likely_label,
    looks_like_secret,
    may_be_label,
)
from supportable.fleet.inventory.mapping.model import NO_CLUSTER, InventoryMapping
from supportable.redaction.text import SECRET

_NO_MAPPING = InventoryMapping("", "node", key=(), columns=())
_ADDRESS_OR_BUILD = re.compile(r"\d+(\.\d+){3}|\d+\.\d\.\d{4,5}")
"""Such as `192.0.2.1` or `6.3.9600`."""


class SecretNotes:
    """Searches the rows below `header`, in order. `read_rows` gives all of them, and is called only if one seems to have a secret."""

    def __init__(self, header: Header, mapping: InventoryMapping | None, read_rows: Callable[[], Iterable[Sequence[str]]]) -> None:
        mapping = mapping or _NO_MAPPING
        names = header.name_columns(mapping.columns_read())
        self._cells = CellReader(names, mapping)
        self._read_rows = read_rows
        self._titled_places = {place for place, name in enumerate(header.names) if name or header.is_missing}
        self.open_label: int | None = None
        """The index of a label in the previous row that had nothing beside it. Its secret may stand below it."""
        self._own_words = _list_own_words(mapping)
        self._mapping_adds_facts = any((mapping.everywhere, mapping.join, mapping.members))
        self._key_places = list(map(self._cells.find_place, mapping.key))
        self._ordinary_cells: dict[int, set[str]] = {}
        self._numbers_of_names: dict[str, int] = {}
        roles = roles_of(names)
        machines = roles.get("machine", [None])
        self._machine_place = self._cells.find_place(mapping.machine or machines[0])
        naming = [*machines, *roles.get("cluster", ()), *_list_naming_columns(mapping)]
        self._naming_places = set(map(self._cells.find_place, naming))

    def find(self, texts: Sequence[str]) -> set[int]:
        """Return the indices of the secrets in a row."""
        # In `vault-token,c1`, the second cell is no secret if other machines are in the cluster `c1`.
        secrets = {place for place in self._find_suspects(texts) if texts[place] not in self._list_ordinary_cells(place)}
        if secrets and self._may_have_other_facts(texts):
            secrets = {place for place in secrets if not self._cells.is_value(texts, place)}
        if not any(texts):
            return secrets
        label_above, self.open_label = self.open_label, None
        aside = self._find_cell_aside(texts)
        if aside is None or aside in secrets:
            return secrets
        if aside == label_above and looks_like_secret(texts[aside]):
            return {*secrets, aside}
        if is_likely_label(texts[aside]):
            self.open_label = aside
        return secrets

    def make_placeholder(self, texts: Sequence[str], place: int) -> str:
        """Return what is shown for a secret. It keeps a release or another fact, because the row may be a machine's after all.

        Different names get different numbers, or their machines would be merged.
        """
        if place in self._naming_places:
            number = self._numbers_of_names.setdefault(texts[place], len(self._numbers_of_names) + 1)
            return SECRET if number == 1 else f"{SECRET} {number}"
        kept_part = self._cells.find_release(texts, place)
        if not kept_part and self._may_have_other_facts(texts):
            kept_part = self._cells.find_value(texts, place)
        # Without the semicolon, `disabled [secret]` would not be recognised.
        return f"{kept_part}; {SECRET}" if kept_part else SECRET

    def _may_have_other_facts(self, texts: Sequence[str]) -> bool:
        """Whether a row's system may get further facts from the mapping, or from another row with its key."""
        if self._mapping_adds_facts:
            return True
        key = self._read_key(texts)
        return any(key) and self._rows_per_key[key] > 1

    @cached_property
    def _rows_per_key(self) -> Counter[tuple[str, ...]]:
        return Counter(map(self._read_key, self._read_rows()))

    def _read_key(self, texts: Sequence[str]) -> tuple[str, ...]:
        return tuple(fold(text) for place, text in enumerate(texts) if place in self._key_places)

    def _find_cell_aside(self, texts: Sequence[str]) -> int | None:
        """Return the index of a row's last cell if it is outside the table: alone in its row, or in a column without a title."""
        *others, last = (place for place, text in enumerate(texts) if text)
        return None if others and last in self._titled_places else last

    def _list_ordinary_cells(self, place: int) -> set[str]:
        """Return the cells that a column repeats, and shows in any case in one of its rows."""
        if place not in self._ordinary_cells:
            counts = Counter(row[place] for row in self._read_rows() if place < len(row))
            repeating = (row for row in self._read_rows() if place < len(row) and counts[row[place]] > 1)
            self._ordinary_cells[place] = {row[place] for row in repeating if place not in self._find_suspects(row)}
        return self._ordinary_cells[place]

    def _find_suspects(self, texts: Sequence[str]) -> set[int]:
        """Return the indices of the cells that follow a label, and do not read as data."""
        suspects: set[int] = set()
        if not has_secret_word(" ".join(texts)):
            return suspects
        filled = [place for place, text in enumerate(texts) if text]
        if filled[1:] == [self._machine_place] and is_certain_label(texts[filled[1]]):
            filled.reverse()  # Someone moved the columns: `hunter2,Root PW` under `OS,Server`.
        for label_place, place in pairwise(filled):
            label = texts[label_place]
            if not may_be_label(label):
                continue
            if label.endswith(":") and not self._is_name_after_software(texts, place):
                is_suspect = True
            elif label_place == filled[0]:
                is_suspect = self._is_note(texts, filled)
            elif suspects and is_likely_label(label):
                is_suspect = True  # `Root PW,abc,iLO PW,def`
            else:
                is_suspect = self._is_secret_within_row(texts, place)
            if is_suspect and not self._is_surely_data(texts, place) and not self._is_fact_of_machine(texts, label_place, place):
                suspects.add(place)
        return suspects

    def _is_name_after_software(self, texts: Sequence[str], place: int) -> bool:
        """Whether a cell is in the column of machines, and the row has named software: `CentOS 7,needs a new key:,db1`."""
        return place == self._machine_place and self._cells.names_software(texts, range(place))

    def _is_surely_data(self, texts: Sequence[str], place: int) -> bool:
        """Whether a cell is a word of the mapping, a word for nothing, an address or a release. A hidden release could pass a gate."""
        text = texts[place]
        if fold(text) in self._own_words or re.match(NO_CLUSTER, text) or _ADDRESS_OR_BUILD.fullmatch(text):
            return True
        if " " in text and self._cells.has_release(text):
            return True
        return not has_password_mark(text.rstrip("?*")) and self._cells.is_release(texts, place)

    def _is_fact_of_machine(self, texts: Sequence[str], label_place: int, place: int) -> bool:
        """Whether a cell states a fact, in a row that has a machine's name or another fact besides the label."""
        if not self._cells.fits_column(texts, place) and not self._is_understood(texts, place):
            return False
        filled = {other for other, text in enumerate(texts) if text}
        others = filled - {label_place, place}
        has_name = any(other == self._machine_place and not is_likely_label(texts[other]) for other in others)
        return has_name or any(self._cells.fits_column(texts, other) for other in others)

    def _is_note(self, texts: Sequence[str], filled: Sequence[int]) -> bool:
        """Whether a row that begins like a label has a secret next. `filled` has the indices of its cells that are not empty."""
        label_place, place, *remark_places = filled
        label, value = texts[label_place], texts[place]
        # Under `Purpose,Server,OS`, the row `Self-service password,db1,RHEL 7` is a machine's.
        has_other_name = self._machine_place in filled[1:]
        if is_certain_label(label) and not has_other_name:
            return True
        if self._is_understood(texts, place) or self._cells.names_software(texts, remark_places):
            return False
        if is_likely_label(label):
            return True
        if place == self._machine_place:
            return has_password_mark(value)  # `Password Manager,pwm-tst01`
        return looks_like_secret(value)

    def _is_secret_within_row(self, texts: Sequence[str], place: int) -> bool:
        """Whether a cell after a label in the middle of a row is a secret: that of `db1,Password,hunter2`, but not of `db1,SSH key,Ulm`."""
        if place in self._naming_places:
            return has_password_mark(texts[place])
        return looks_like_secret(texts[place]) and not self._is_understood(texts, place)

    def _is_understood(self, texts: Sequence[str], place: int) -> bool:
        """Whether a cell gives a fact, or has a release among other words."""
        if has_password_mark(texts[place]):
            return False  # `Windows2016!`
        return self._cells.gives_fact(texts, place) or self._cells.has_release(texts[place])


def _list_naming_columns(mapping: InventoryMapping) -> list[str]:
    """Return the columns whose text a mapping takes as it is."""
    plain = [column.name for column in mapping.columns if column.plain]
    return [*mapping.key, *mapping.instance, *dict(mapping.labels).values(), *plain]


def _list_own_words(mapping: InventoryMapping) -> set[str]:
    """Return the titles and cells that a mapping spells out, case-folded."""
    words = set(mapping.no_cluster)
    words.update(map(fold, mapping.columns_read()))
    for column in mapping.columns:
        words.update(column.translations, column.unknown, column.absent)
    for _, values in mapping.leave_out:
        words.update(values)
    for rule in mapping.complete:
        words.update(rule.words)
    return words
