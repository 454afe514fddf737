"""Find the rows of an inventory whose release is not what it seems.

- A managed cloud database reports a version of the product that it is built on, but that product's end dates do not apply to it.
- A hypervisor's export may have only the guest type in a virtual machine's settings, which need not be what is installed. The column
  that a mapping names under `exact` has the real release for some rows.
"""

from collections.abc import Mapping
from functools import partial
from typing import Any

from supportable.facts.field_names import OS_RELEASE, WORKLOAD_PRODUCT, WORKLOAD_RELEASE
from supportable.fleet.inventory.cells import (
    FIRST_VALUE_CODE,
    FieldCells,
    is_among,
    list_texts,
    map_texts,
    mask_filled,
    text_column,
    texts_with_fallback,
)
from supportable.fleet.inventory.columns.header_roles import header_ends_with, is_known_header
from supportable.fleet.inventory.formats.opening import Inventory
from supportable.fleet.inventory.lazy_libraries import pc
from supportable.fleet.inventory.mapping.model import Column, InventoryMapping
from supportable.fleet.inventory.report import InventoryTally
from supportable.fleet.rows.normal_form import unread_mark
from supportable.policy.tables.exports import exports


class ManagedServices:
    """Recognises the rows of managed services, which report the version of a product that they are not."""

    def __init__(self, mapping: InventoryMapping, inventory: Inventory) -> None:
        self.signs: list[tuple[str, str, tuple[str, ...]]] = []
        """The name of a service, a column, and the cells of that column that show it. The mapping need not use that column."""
        if not any(map(_is_about_workload, mapping.columns)):
            return
        common_columns = list(inventory.columns())
        for source in inventory.sources:
            common_columns = [name for name in common_columns if name in source.columns()]
        for export in exports():
            for header, cells in export.managed.items():
                self.signs += [(export.name, name, cells) for name in common_columns if header_ends_with(name, header)]

    def take_out(self, column: Column, array: Any, table: Any, keys: Any, tally: InventoryTally) -> Any:
        """Return a column about the application with empty cells in the rows of managed services, which are named in doubts instead."""
        for service, name, cells in self.signs if _is_about_workload(column) else ():
            rows = is_among(pc.utf8_lower(text_column(table.column(name))), map(str.lower, cells))
            if rows.true_count:
                array = pc.if_else(rows, None, text_column(array))
                tally.add_marks([WORKLOAD_PRODUCT, unread_mark(WORKLOAD_PRODUCT, service)], keys.filter(rows).to_pylist())
        return array


def _is_about_workload(column: Column) -> bool:
    return column.main_field.startswith("workload.")


def list_exact_texts(column: Column, table: Any) -> Any:
    """Return what `list_texts` does, but the name in the column's `exact` wherever that is a known release."""
    texts = list_texts(column, table)
    return texts if column.exact_column is None else texts_with_fallback(_read_exact_names(column, table), texts)


def _read_exact_names(column: Column, table: Any) -> Any:
    return map_texts(text_column(table.column(column.exact_column)), partial(_find_exact_name, column))


def _find_exact_name(column: Column, text: str) -> str | None:
    matches = (export.exact_cells.search(text) for export in exports() if export.exact_cells)
    name = next((match[1] or "" for match in matches if match), text)
    facts = column.meaning(name) or {}
    return name if OS_RELEASE in facts or WORKLOAD_RELEASE in facts else None


def mask_configured_only(column: Column, table: Any, cells: Mapping[str, FieldCells]) -> Any:
    """Return a mask of the rows whose release is only the guest type in a virtual machine's settings, or `None` if there can be none."""
    if OS_RELEASE not in cells:
        return None
    has_release = cells[OS_RELEASE].codes >= FIRST_VALUE_CODE
    column_is_setting = is_known_header(column.name, "configured system")
    fallback_is_setting = is_known_header(column.fallback_column or "", "configured system")
    if not column_is_setting and not fallback_is_setting:
        return None
    if column.exact_column is not None:
        has_release &= ~mask_filled(_read_exact_names(column, table))
    filled = mask_filled(table.column(column.name))
    return has_release & ((filled & column_is_setting) | (~filled & fallback_is_setting))
