"""Find the rows of an inventory whose release is not what it seems.

- A managed cloud database reports a version of the product that it is built on, but that product's end dates do not apply to it.
- A hypervisor's export may have only the guest type in a virtual machine's settings, which need not be what is installed. The column
  that a mapping names under `exact` has the real release for some rows.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import partial
from typing import Any

from supportable.facts.field_names import PRODUCT, RELEASE, SYSTEM
from supportable.fleet.inventory.cells import VALUES_FROM, Cells, map_texts, non_empty, text_column
from supportable.fleet.inventory.columns.header_roles import header_ends_with, is_listed
from supportable.fleet.inventory.formats.opening import Inventory
from supportable.fleet.inventory.lazy_libraries import pc, pyarrow
from supportable.fleet.inventory.mapping.model import Column, InventoryMapping
from supportable.fleet.rows import unread_mark
from supportable.policy.tables.exports import exports


class ManagedServices:
    """Recognises the rows of managed services, which report the version of a product that they are not."""

    def __init__(self, mapping: InventoryMapping, inventory: Inventory) -> None:
        self._signs: list[tuple[str, str, tuple[str, ...]]] = []
        """The name of a service, a column, and the cells of that column that show it."""
        if not any(map(_is_about_workload, mapping.columns)):
            return
        shared = list(inventory.columns())
        for source in inventory.sources:
            shared = [name for name in shared if name in source.columns()]
        for export in exports():
            for header, cells in export.managed.items():
                self._signs += [(export.name, name, cells) for name in shared if header_ends_with(name, header)]

    @property
    def columns(self) -> list[str]:
        """The columns that must be read, whether or not the mapping uses them."""
        return [name for _, name, _ in self._signs]

    def without_versions(self, column: Column, array: Any, table: Any) -> Any:
        """Return a column about the application with empty cells in the rows of managed services."""
        for _, rows in self._find_rows(column, table):
            array = pc.if_else(rows, None, text_column(array))
        return array

    def doubts(self, column: Column, table: Any) -> Iterator[tuple[str, Any]]:
        """Yield the marks that make the application unknown and name the service instead, each with the numbers of its rows."""
        for service, rows in self._find_rows(column, table):
            for mark in (PRODUCT, unread_mark(PRODUCT, service)):
                yield mark, pc.indices_nonzero(rows)

    def _find_rows(self, column: Column, table: Any) -> Iterator[tuple[str, Any]]:
        """Yield each service in a batch with a mask of its rows, if the column is about the application."""
        for service, name, cells in self._signs if _is_about_workload(column) else ():
            rows = pc.is_in(pc.utf8_lower(text_column(table.column(name))), pyarrow.array([cell.lower() for cell in cells]))
            if rows.true_count:
                yield service, rows


def _is_about_workload(column: Column) -> bool:
    return column.main_field.startswith("workload.")


def read_exact_names(column: Column, table: Any) -> Any:
    """Return the name in each cell of a column's `exact`, or NULL where that is no known release; `None` without such a column."""
    if column.exact_column is None:
        return None
    return map_texts(text_column(table.column(column.exact_column)), partial(_find_exact_name, column))


def _find_exact_name(column: Column, text: str) -> str | None:
    matches = (export.exact_cells.search(text) for export in exports() if export.exact_cells)
    name = next((match[1] or "" for match in matches if match), text)
    facts = column.meaning(name) or {}
    return name if SYSTEM in facts or RELEASE in facts else None


def configured_only(column: Column, table: Any, cells: Mapping[str, Cells], exact_names: Any) -> Any:
    """Return a mask of the rows whose release is only the guest type in a virtual machine's settings, or `None` if there can be none."""
    if SYSTEM not in cells:
        return None
    has_release = cells[SYSTEM].codes >= VALUES_FROM
    column_is_setting, fallback_is_setting = (is_listed(name or "", "configured system") for name in (column.name, column.fallback_column))
    if not column_is_setting and not fallback_is_setting:
        return None
    if exact_names is not None:
        has_release &= ~non_empty(exact_names)
    filled = non_empty(table.column(column.name))
    return has_release & ((filled & column_is_setting) | (~filled & fallback_is_setting))
