"""Finds the secrets that someone noted among the machines of a table, such as `hunter2` in the row `Root password,hunter2`.

A machine may be named like a secret too, and must keep its cells: `vault-token,RHEL 7`. So a cell after a label stays if it reads as
data. The mapping (the user's file that says what each column means) and the other rows help to tell that. The less certain the label,
the more the cell must look like a secret: `Root PW,summer` is a note, and `rsa-token,Appliance` is a machine.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Sequence
from functools import lru_cache
from itertools import pairwise

from supportable.evidence.names.release_names import locate_releases, read_release_name
from supportable.facts.fact import Absence, Value
from supportable.facts.field_names import PRODUCT
from supportable.facts.fields import fold
from supportable.fleet.inventory.columns.header_roles import roles_of
from supportable.fleet.inventory.columns.name_columns import RELEASES, has_release
from supportable.fleet.inventory.formats.header import Header
from supportable.fleet.inventory.formats.secret_labels import (
    has_password_mark,
    has_secret_word,
    is_certain_label,
    is_likely_label,
    looks_like_secret,
    may_be_label,
)
from supportable.fleet.inventory.mapping.column_names import column_called
from supportable.fleet.inventory.mapping.model import NO_CLUSTER, InventoryMapping

_NO_MAPPING = InventoryMapping("", "node", key=(), columns=())
_IP_ADDRESS = re.compile(r"\d+(\.\d+){3}")
_SOFTWARE_FIELDS = {PRODUCT, *RELEASES.values()}


class SecretNotes:
    """Searches the rows below `header`, in order. `read_rows` gives all of them, and is called only if one seems to have a secret."""

    def __init__(self, header: Header, mapping: InventoryMapping | None, read_rows: Callable[[], Iterable[Sequence[str]]]) -> None:
        self._mapping = mapping or _NO_MAPPING
        self._names = header.name_columns(self._mapping.columns_read())
        self._read_rows = read_rows
        self._titled_places = {place for place, name in enumerate(header.names) if name or header.is_missing}
        self.open_label: int | None = None
        """The index of a label in the previous row that had nothing beside it. Its secret may stand below it."""
        self._own_words = _list_own_words(self._mapping)
        self._ordinary_cells: dict[int, set[str]] = {}
        self._has_release = lru_cache(maxsize=4096)(has_release)
        self._find_place = lru_cache(maxsize=None)(self._look_up_place)
        roles = roles_of(self._names)
        machines = roles.get("machine", [None])
        self._machine_place = self._find_place(self._mapping.machine or machines[0])
        naming = [*machines, *roles.get("cluster", ()), *_list_naming_columns(self._mapping)]
        self._naming_places = set(map(self._find_place, naming))

    def find(self, texts: Sequence[str]) -> set[int]:
        """Return the indices of the secrets in a row."""
        # In `vault-token,c1`, the second cell is no secret if other machines are in the cluster `c1`.
        secrets = {place for place in self._find_suspects(texts) if texts[place] not in self._list_ordinary_cells(place)}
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

    def _find_cell_aside(self, texts: Sequence[str]) -> int | None:
        """Return the index of a row's last cell if it is outside the table: alone in its row, or in a column without a title."""
        *others, last = (place for place, text in enumerate(texts) if text)
        return None if others and last in self._titled_places else last

    def _list_ordinary_cells(self, place: int) -> set[str]:
        """Return the cells of a column that are shown in any case."""
        if place not in self._ordinary_cells:
            long_rows = (row for row in self._read_rows() if place < len(row))
            self._ordinary_cells[place] = {row[place] for row in long_rows if place not in self._find_suspects(row)}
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
            if not may_be_label(label) or self._is_surely_data(texts, place):
                continue
            if label.endswith(":"):
                is_suspect = True
            elif label_place == filled[0]:
                is_suspect = self._is_note(texts, filled)
            elif suspects and is_likely_label(label):
                is_suspect = True  # `Root PW,abc,iLO PW,def`
            else:
                is_suspect = self._is_secret_within_row(texts, place)
            if is_suspect:
                suspects.add(place)
        return suspects

    def _is_surely_data(self, texts: Sequence[str], place: int) -> bool:
        """Whether a cell is a word of the mapping, a word for nothing, an address or a release. A hidden release could pass a gate."""
        text = texts[place]
        if fold(text) in self._own_words or re.match(NO_CLUSTER, text) or _IP_ADDRESS.fullmatch(text):
            return True
        if has_password_mark(text):
            return False
        if " " in text:
            return self._has_release(text) or _is_release_name(text)
        if text[0].isdigit():
            # Only the mapping knows whose version `7.9` is.
            return not self._read_facts(texts, place).keys().isdisjoint(RELEASES.values())
        # One word must be nothing but a release, perhaps with the next cell: `CentOS7` or `RHEL,8`.
        return _is_release_name(text) or self._has_release(" ".join(texts[place : place + 2]), whole=True)

    def _is_note(self, texts: Sequence[str], filled: Sequence[int]) -> bool:
        """Whether a row that begins like a label has a secret next. `filled` has the indices of its cells that are not empty."""
        label_place, place, *remark_places = filled
        label, value = texts[label_place], texts[place]
        # Under `Purpose,Server,OS`, the row `Self-service password,db1,RHEL 7` is a machine's.
        has_other_name = self._machine_place in filled[1:]
        if is_certain_label(label) and not has_other_name:
            return True
        if self._is_understood(texts, place) or self._names_software(texts, remark_places):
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
        """Whether the mapping makes a fact of a cell, or it has a release among other words."""
        if has_password_mark(texts[place]):
            return False  # `Windows2016!`
        return bool(self._read_facts(texts, place)) or self._has_release(texts[place])

    def _names_software(self, texts: Sequence[str], places: Sequence[int]) -> bool:
        """Whether any of these cells names an application or a release."""
        if any(_SOFTWARE_FIELDS & self._read_facts(texts, place).keys() for place in places):
            return True
        cells = [texts[place] for place in places]
        releases_in_two_cells = [f"{name} {version}" for name, version in pairwise(cells)]
        return any(map(self._has_release, [*cells, *releases_in_two_cells]))

    def _read_facts(self, texts: Sequence[str], place: int) -> dict[str, Value | Absence]:
        """Return what the mapping makes of a cell, unless it takes any text there, as in a column of names."""
        facts: dict[str, Value | Absence] = {}
        for column in self._mapping.columns:
            places = map(self._find_place, (column.name, column.fallback_column, column.exact_column))
            if column.plain or place not in places:
                continue
            text = texts[place]
            version_place = self._find_place(column.version_column)
            if version_place is not None and version_place < len(texts):
                text = f"{text} {texts[version_place]}".strip()
            facts.update(column.meaning(text) or {})
        return facts

    def _look_up_place(self, name: str | None) -> int | None:
        """Return the index of the column that the mapping calls so, if this table has it."""
        if name is None:
            return None
        if self._mapping.join:
            name = name.removeprefix(f"{self._mapping.join.sheet}.")
        column = column_called(name, self._names)
        return self._names.index(column) if column in self._names else None


@lru_cache(maxsize=4096)
def _is_release_name(text: str) -> bool:
    """Whether a text is nothing but a release, which may be a hypervisor's.

    >>> [_is_release_name(text) for text in ("CentOS7", "ESXi6.5", "vmware123")]
    [True, True, False]
    """
    return bool(read_release_name(text)) and any(locate_releases(text))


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
