"""Search the cells of an inventory that gave no fact for releases, so that old software in an unmapped column is not overlooked.

Each find is recorded in the tally as a *mark* on the key (the cluster or machine) of its row, with its words and its column. Whether
the release has ended is decided later, when the system is judged:

- A piece of a cell that is nothing but a release (`is_alone`) is judged, like `SQL Server 2016` in `HR system + SQL Server 2016`.
- Any other mention, like `MySQL 8.0 for the shop`, prevents "supported" if the release has ended (`answer/mentioned_releases.py`).
- Notes may be out of date, so they are only quoted in the report, unless the whole note is one release.

Arrow sorts out the cells that cannot name a release, and Python reads each of the others once. A column's *role* is what its header
suggests: `machine`, `notes`, `system` (the operating system), `platform` (the hypervisor) and so on.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from functools import lru_cache
from typing import Any

from supportable.evidence.names.applications import read_application, split_list
from supportable.evidence.names.release_names import may_be_numbered, write_release_filter
from supportable.evidence.names.running_releases import Found
from supportable.facts.field_names import HYPERVISOR, PRODUCT, RELEASE, SYSTEM
from supportable.fleet.inventory.cells import concatenated, text_column
from supportable.fleet.inventory.columns.header_roles import is_listed, is_second_column, name_subject, roles_of, subject_of
from supportable.fleet.inventory.formats.opening import Inventory
from supportable.fleet.inventory.formats.parquet_and_json import AS_TEXT
from supportable.fleet.inventory.mapping.column_names import column_called, is_untitled
from supportable.fleet.inventory.mapping.model import InventoryMapping
from supportable.fleet.inventory.report import SHOWN_AT_MOST, Tally
from supportable.fleet.inventory.rows.mentioned_releases import find_role, may_hold_software, search_cell
from supportable.fleet.inventory.rows.translator import list_texts
from supportable.fleet.rows import mention_mark
from supportable.language.moves import remove_former_systems
from supportable.redaction.text import redact_with_accounts

_SOFTWARE = {PRODUCT, RELEASE, SYSTEM, HYPERVISOR, "cluster.witness.os.release"}
_VERSION = r"^[vV]?(?P<version>\d+(?:\.\d+)+|\d{1,4}[gci]?\b)"  # `8.0.36`, `v11`, `19c`
_VERSION_IN_JSON = r'^[\[{].*"(version|release)" ?:'
_REMEMBERED_AT_MOST = 100_000


class ReleaseSearch:
    """Searches the rows of one inventory, and records what it finds in a tally."""

    def __init__(self, inventory: Inventory, mapping: InventoryMapping, tally: Tally) -> None:
        self._inventory, self._mapping, self._tally = inventory, mapping, tally
        self.has_found_plain_release = False
        self._headers = list(inventory.columns())
        self._roles = roles_of(self._headers)
        is_named = any(mapping.key[-1] in self._roles.get(role, ()) for role in ("machine", "cluster"))
        self._guessed_key = mapping.key[-1] if mapping.is_proposed and not is_named else None
        """In a sheet without a column of names, any column of different cells may have become the key, also `Role`."""
        self._software_columns = [column for column in mapping.columns if _SOFTWARE.intersection(column.settable)]
        self._search_cached = lru_cache(_REMEMBERED_AT_MOST)(self._search_cell)
        self._read_cached = lru_cache(_REMEMBERED_AT_MOST)(self._read_cell)

    def choose_columns(self, headers: Sequence[str]) -> list[str]:
        """Return the columns of a file that are searched. Those that only complete a mapped one are searched with it."""
        mapping = self._mapping
        exempt = [*mapping.ignored, *mapping.key, *(column.name for column in mapping.columns if column.plain)]
        exempt = [name for name in exempt if name != self._guessed_key]
        for column in mapping.columns:
            exempt += filter(None, (column.minor_column, column.fallback_column, column.exact_column))
        configured = self._roles.get("configured system", [])
        # The guest type in a virtual machine's settings adds nothing to a column with the real operating system.
        if any(name not in configured for name in self._roles.get("system", ())):
            exempt += configured
        exempt = [column_called(name, headers) for name in exempt]
        mapped = {column_called(column.name, headers) for column in self._software_columns}
        chosen = []
        for name in headers:
            is_of_joined_sheet = mapping.join is not None and name.startswith(f"{mapping.join.sheet}.")
            if name in exempt or is_of_joined_sheet:
                continue
            if name in mapped or may_hold_software(name):
                chosen.append(name)
        return chosen

    def take(self, cells: Any, table: Any, keys: Any) -> None:
        """Search a batch. `cells` has the chosen columns, `table` those of the mapping, and `keys` the key of each row."""
        import pyarrow
        import pyarrow.compute as pc

        texts = dict(self._list_columns(cells, table))
        if not texts:
            return
        # One call for all columns compiles the expression only once.
        every_cell = pyarrow.concat_arrays([column.cast(pyarrow.large_string()) for column in texts.values()])
        is_candidate = pc.match_substring_regex(every_cell, f"{write_release_filter()}|{_VERSION_IN_JSON}")
        for number, (name, column) in enumerate(texts.items()):
            rows = pc.indices_nonzero(is_candidate.slice(number * len(keys), len(keys)))
            if len(rows):
                self._take_column(name, text_column(column.take(rows)), table.take(rows), keys.take(rows))
        for name, field in self._list_nameless_versions(cells.schema.names):
            self._doubt_versions(name, field, cells.column(name), table, keys)

    def _list_columns(self, cells: Any, table: Any) -> Iterator[tuple[str, Any]]:
        """Yield the texts of each column. A bare version gets the name in its header, or in the column before it."""
        import pyarrow.compute as pc

        mapped = {column_called(column.name, cells.schema.names): column for column in self._software_columns}
        versions = {column_called(column.version_column or "", cells.schema.names) for column in self._software_columns}
        previous = None
        for name in cells.schema.names:
            texts = self._convert_to_text(name, cells.column(name))
            if name in mapped:
                yield name, text_column(list_texts(mapped[name], table))
            elif texts is not None and name not in versions:
                is_version = pc.match_substring_regex(texts, _VERSION) if subject_of(name, "version") is not None else None
                if may_be_numbered(name_subject(name)):
                    yield name, pc.replace_substring_regex(texts, r"^\s*([vV]?\d)", f"{name_subject(name)} \\1")
                elif is_version is not None and previous is not None:
                    yield name, pc.if_else(is_version, concatenated(previous, texts), texts)
                else:
                    yield name.removeprefix(AS_TEXT), texts
            previous = texts if name not in mapped else None

    def _convert_to_text(self, name: str, column: Any) -> Any:
        """Return a column as text, a nested one as JSON; `None` if it holds neither, such as dates."""
        import pyarrow
        import pyarrow.compute as pc
        import pyarrow.types as types

        kind = column.type.value_type if types.is_dictionary(column.type) else column.type
        if types.is_nested(kind):
            connection = self._inventory.workspace.connect()
            column = connection.from_arrow(pyarrow.table({"cell": column})).project("to_json(cell)::VARCHAR").to_arrow_table().column(0)
            column = column.combine_chunks()
            connection.close()
        elif types.is_integer(kind) or types.is_floating(kind) or types.is_decimal(kind):
            return text_column(column) if may_be_numbered(name_subject(name)) else None
        elif not (types.is_string(kind) or types.is_large_string(kind)):
            return None
        texts = column.cast(pyarrow.string())
        for listing in self._mapping.lists:
            if column_called(listing.name, [name.removeprefix(AS_TEXT)]) == name.removeprefix(AS_TEXT):
                # The members that the mapping reads gave their facts.
                members = "|".join(re.escape(member.name) for member in listing.columns)
                texts = pc.replace_substring_regex(texts, rf'"({members})" *: *"[^"\\]*"', '"": null')
        return texts

    def _take_column(self, name: str, texts: Any, table: Any, keys: Any) -> None:
        """Mark the rows whose cell names a release that none of their mapped cells gives."""
        import pyarrow
        import pyarrow.compute as pc

        with_release = [text for text in texts.unique().to_pylist() if self._search_cached(name, text)]
        rows = pc.is_in(texts, pyarrow.array(with_release, texts.type))
        if not rows.true_count:
            return
        stated = self._list_stated(table.filter(rows))
        for text, key, values in zip(texts.filter(rows).to_pylist(), keys.filter(rows).to_pylist(), stated, strict=True):
            new = [found for found in self._search_cached(name, text) if not found.is_among(values)]
            if name in self._roles.get("notes", ()):
                is_one_release = len(new) == 1 and new[0].is_alone and len(split_list(text)) == 1
                if not is_one_release:
                    self._quote_note(name, text, new, key)
                    continue
            for found in new:
                self._tally.dispute(mention_mark(found.name, name, is_alone=found.is_alone), [key])
                self._tally.found_in.setdefault(name, found.name)
                self.has_found_plain_release |= found.is_alone

    def _search_cell(self, name: str, text: str) -> list[Found]:
        """Return the releases in a cell of the column `name`, without those that the mapping already reads from it or explains."""
        own = [column for column in self._mapping.columns if column_called(column.name, [name]) == name]
        if any(column.has_own_meaning(text) for column in own):
            return []
        unread = text
        if own:
            pieces = split_list(redact_with_accounts(text))
            for column in own:
                pieces = [piece for piece in pieces if not column.has_own_meaning(piece)]
            unread = "; ".join(pieces)
        if name in self._roles.get("notes", ()):
            unread = remove_former_systems(unread)
        releases = [found for found in search_cell(unread) if not is_second_column(name, find_role(found), self._headers)]
        if is_untitled(name) or name == self._guessed_key:
            # Nothing says that `Oracle12c` is no password, and no host.
            releases = [found for found in releases if " " in found.name]
        for column in own:
            if column in self._software_columns and not (column.is_extra or column.ignore_others):
                # What such a column cannot read, such as `AIX 7.2`, is reported anyway. Only a further, definite release adds to that.
                definite = [found for found in releases if len(found.releases) == 1]
                releases = [found for found in definite if found.is_alone]
                if column.main_field == SYSTEM:
                    releases = [found for found in releases if SYSTEM not in found.releases[0]]
        values: set[tuple[str, object]] = set()
        for number, column in enumerate(self._software_columns):
            if column in own:
                values |= self._read_cached(number, text)
        return [found for found in releases if not found.is_among(values)]

    def _read_cell(self, number: int, text: str | None) -> frozenset[tuple[str, object]]:
        """Return the fields and values that a cell gives in the column `_software_columns[number]`, also for further applications."""
        column = self._software_columns[number]
        programs = [column.meaning(text or ""), *map(read_application, column.list_further(text or ""))]
        return frozenset(fact for facts in filter(None, programs) for fact in facts.items())

    def _list_stated(self, table: Any) -> Iterator[set[tuple[str, object]]]:
        """Yield for each row what its mapped cells give."""
        columns = [text_column(list_texts(column, table)).to_pylist() for column in self._software_columns]
        for row in range(table.num_rows):
            yield set(self._mapping.everywhere.items()).union(
                *(self._read_cached(number, texts[row]) for number, texts in enumerate(columns))
            )

    def _quote_note(self, name: str, text: str, found: Sequence[Found], key: str) -> None:
        """Keep a note for the report if it names a definite release of an operating system or an application."""
        definite = [mention for mention in found if len(mention.releases) == 1]
        releases = [mention for mention in definite if find_role(mention) != "platform"]
        if releases:
            shown = " ".join(redact_with_accounts(text).split())[:SHOWN_AT_MOST]
            shown = shown if releases[0].name in shown else releases[0].name
            self._tally.noted.add(name, shown, [each.name for each in releases], key)

    def _list_nameless_versions(self, headers: Sequence[str]) -> Iterator[tuple[str, str]]:
        """Yield the columns such as `DB Version`, each with the field that says what they are the version of."""
        for name in headers:
            if is_listed(name, "product version"):
                yield name, PRODUCT
            elif subject_of(name, "version") is not None and is_listed(name_subject(name), "platform"):
                yield name, HYPERVISOR

    def _doubt_versions(self, name: str, field: str, column: Any, table: Any, keys: Any) -> None:
        """Mark the rows in which no cell says what a version is of."""
        import pyarrow.compute as pc

        versions = pc.struct_field(pc.extract_regex(text_column(column), _VERSION), "version")
        rows = versions.is_valid()
        if field == PRODUCT:
            for mapped in self._software_columns:
                if PRODUCT in mapped.fields and not mapped.of:
                    # A row that names an application, even an unknown one, is reported by that name.
                    rows = pc.and_(rows, text_column(table.column(mapped.name)).is_null())
        stated = self._list_stated(table.filter(rows))
        for version, key, values in zip(versions.filter(rows).to_pylist(), keys.filter(rows).to_pylist(), stated, strict=True):
            if not any(known == field and isinstance(value, str) for known, value in values):
                self._tally.dispute(mention_mark(version, name, is_alone=False), [key])
                self._tally.nameless_versions.setdefault(name, "products" if field == PRODUCT else "hypervisors")
