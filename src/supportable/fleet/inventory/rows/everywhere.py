"""Apply a mapping's `everywhere`: facts for the whole fleet, which fill in what the inventory does not say.

With `everywhere: {cluster.service: WSFC}`, a Windows cluster whose cell for the software is empty gets WSFC. One whose cell was not
recognised, or whose rows disagree, stays unknown. To tell these cases apart, a marker column such as `cluster.service|mentioned` is filled
wherever a cell says anything about the field. If the mapping can set `nodes.virtual`, only machines known to be virtual get a hypervisor.
"""

from collections.abc import Mapping
from functools import lru_cache
from typing import Any

from supportable.facts.fact import ABSENT
from supportable.facts.field_names import CLUSTER_SOFTWARE, HYPERVISOR, OS_RELEASE, VIRTUAL
from supportable.fleet.inventory.cells import FieldCells, encoded_column, format_as_texts
from supportable.fleet.inventory.lazy_libraries import numpy, pc, pyarrow
from supportable.fleet.inventory.mapping.cell_values import CellFacts
from supportable.fleet.inventory.mapping.model import Column, InventoryMapping, listing_of
from supportable.fleet.rows.normal_form import absent_column

_ON_WINDOWS: dict[object, bool] = {"mscs": True, "pacemaker": False}
"""Whether cluster software runs only on Windows or never does; a list of all machines contains both kinds."""


class FleetWideFacts:
    """The facts for a whole fleet. A marker column for each fact records the rows in which the inventory mentions it."""

    def __init__(self, mapping: InventoryMapping) -> None:
        self._facts = mapping.everywhere
        self._marked_fields = list(dict.fromkeys([*self._facts, CLUSTER_SOFTWARE]) if mapping.infer_cluster_software else self._facts)
        self._meanings: dict[object, Any] = {}

    def marks(self, listing: str | None) -> list[str]:
        """Return the names of the marker columns for deployments, or for the items of a listing."""
        return [_name_marker(field) for field in self._marked_fields if listing_of(field) == listing]

    def markers_for(self, column: Column, array: Any) -> dict[str, FieldCells]:
        fields = [field for field in column.settable if field in self._marked_fields]
        if not fields:
            return {}
        encoded = encoded_column(array)
        meaning = self._meanings.setdefault(column.identity, lru_cache(4096)(column.meaning))
        meanings = [meaning(text) for text in format_as_texts(encoded.dictionary)]
        markers = {}
        for field in fields:
            flags = ["x" if _mentions(field, meaning, column) else None for meaning in meanings]
            markers[_name_marker(field)] = FieldCells(texts=pyarrow.array(flags, pyarrow.string()).take(encoded.indices))
        return markers

    def fill(self, columns: dict[str, Any], cells: Mapping[str, FieldCells], listing: str | None) -> None:
        """Put the facts into `columns`, in place: those of deployments or, with a `listing` such as `nodes`, those of its items."""
        # Order matters: first whether a machine is virtual, then its hypervisor, then the hypervisor's details.
        fields = [field for field in self._facts if listing_of(field) == listing]
        for field in sorted(fields, key=lambda field: (field != VIRTUAL, field)):
            value, mark = self._facts[field], cells.get(_name_marker(field))
            is_unstated = (columns[field] if mark is None else mark.texts).is_null()
            if field.startswith(f"{HYPERVISOR}_") and isinstance(self._facts.get(HYPERVISOR), str):
                # The fleet's version of VMware is not for a machine on another hypervisor.
                is_unstated = pc.and_(is_unstated, pc.equal(columns[HYPERVISOR], self._facts[HYPERVISOR]).fill_null(False))
            elif field.startswith(HYPERVISOR) and VIRTUAL in columns:
                # A hypervisor is only for machines known to be virtual, and "no hypervisor" only for the others.
                is_unstated = pc.and_(is_unstated, pc.equal(columns[VIRTUAL], value is not ABSENT).fill_null(value is ABSENT))
            elif field == "cluster.service" and "nodes" in columns:
                is_unstated = pc.and_not(is_unstated, _runs_on_wrong_os(value, columns["nodes"]))
            if value is ABSENT:
                columns[absent_column(field)] = pc.or_(columns[absent_column(field)], is_unstated)
            else:
                columns[field] = pc.if_else(is_unstated, pyarrow.scalar(value, columns[field].type), columns[field])


def find_unstated_rows(field: str, columns: Mapping[str, Any], cells: Mapping[str, FieldCells]) -> Any:
    """Return a mask of the rows in which neither the inventory nor `everywhere` says anything about a field that has a marker."""
    is_unstated = columns[field].is_null()
    if _name_marker(field) in cells:
        is_unstated = pc.and_(is_unstated, cells[_name_marker(field)].texts.is_null())
    return pc.and_not(is_unstated, columns[absent_column(field)]) if absent_column(field) in columns else is_unstated


def _mentions(field: str, meaning: CellFacts | None, column: Column) -> bool:
    """Whether a cell says anything about a field. An unrecognised one is about its column's fields; a cloud has its own hypervisor."""
    if meaning is None:
        return field in column.fields
    return field in meaning or (field == HYPERVISOR and meaning.get("nodes.cloud", ABSENT) is not ABSENT)


def _runs_on_wrong_os(service: object, nodes: Any) -> Any:
    """Return which deployments have a node whose system this cluster software does not run on."""
    is_mismatched = numpy.zeros(len(nodes), bool)
    if service in _ON_WINDOWS and nodes.type.value_type.get_field_index(OS_RELEASE) >= 0:
        other = pc.not_equal(pc.starts_with(nodes.flatten().field(OS_RELEASE), "windows"), _ON_WINDOWS[service])
        is_mismatched[pc.list_parent_indices(nodes).filter(other).to_numpy()] = True
    return is_mismatched


def _name_marker(field: str) -> str:
    return f"{field}|mentioned"
