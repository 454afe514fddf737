"""Apply a mapping's `everywhere`: facts for the whole fleet, which fill in what the inventory does not say.

With `everywhere: {cluster.service: WSFC}`, a Windows cluster whose cell for the software is empty gets WSFC. One whose cell was not
recognised, or whose rows disagree, stays unknown. To tell these cases apart, a marker column such as `cluster.service|mentioned` is filled
wherever a cell says anything about the field. If the mapping can set `nodes.virtual`, only machines known to be virtual get a hypervisor.
"""

from collections.abc import Mapping
from functools import lru_cache
from typing import Any

from supportable.facts.fact import ABSENT
from supportable.facts.field_names import CLUSTER_SOFTWARE, HYPERVISOR, NODES, OS_RELEASE, VIRTUAL
from supportable.fleet.inventory.cells import FieldCells, encoded_column, format_as_texts, is_among, text_column
from supportable.fleet.inventory.lazy_libraries import numpy, pc, pyarrow
from supportable.fleet.inventory.mapping.cell_values import IS_HOST, CellFacts, read_host
from supportable.fleet.inventory.mapping.model import NO_CLUSTER_PATTERN, Column, InventoryMapping, listing_of
from supportable.fleet.inventory.report import InventoryTally
from supportable.fleet.inventory.rows.keyless import SAYS_NO_CLUSTER
from supportable.fleet.rows.normal_form import KEY, absent_column, list_unread_systems
from supportable.products.catalogue import is_appliance

_ON_WINDOWS: dict[object, bool] = {"mscs": True, "pacemaker": False}
"""Whether cluster software runs only on Windows or never does; a list of all machines contains both kinds."""
_CLOSED_HOSTS = ("vmware", "nutanix-ahv")
"""No cluster software can be installed on these."""


class FleetWideFacts:
    """The facts for a whole fleet. A marker column for each fact records the rows in which the inventory mentions it."""

    def __init__(self, mapping: InventoryMapping, tally: InventoryTally) -> None:
        self._facts, self._tally = mapping.everywhere, tally
        self._lone_keys: set[str] = set()
        self.unclustered_keys: set[str] = set()
        """The machines whose cell for the cluster says `no cluster`."""
        self._cluster_column = _find_cluster_column(mapping) if CLUSTER_SOFTWARE in self._facts else None
        self._marked_fields = list(dict.fromkeys([*self._facts, CLUSTER_SOFTWARE]) if mapping.infer_cluster_software else self._facts)
        self._meanings: dict[object, Any] = {}

    def marks(self, listing: str | None) -> list[str]:
        """Return the names of the marker columns for deployments, or for the items of a listing."""
        return [_name_marker(field) for field in self._marked_fields if listing_of(field) == listing]

    def note_lone_machines(self, table: Any, keys: Any) -> None:
        """Remember the machines of a batch that a column of clusters shows to be in none."""
        if SAYS_NO_CLUSTER in table.schema.names:
            self.unclustered_keys.update(keys.filter(table.column(SAYS_NO_CLUSTER)).to_pylist())
        if self._cluster_column:
            is_lone = pc.match_substring_regex(text_column(table.column(self._cluster_column)), NO_CLUSTER_PATTERN).fill_null(True)
            self._lone_keys.update(keys.filter(is_lone).to_pylist())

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
            elif field == CLUSTER_SOFTWARE and value is not ABSENT and NODES in columns:
                needs_none = numpy.array([self._is_in_no_cluster(key) for key in columns[KEY].to_pylist()], bool)
                is_unstated = pc.and_not(is_unstated, needs_none | _find_unfit_systems(value, columns[NODES]))
            if value is ABSENT:
                columns[absent_column(field)] = pc.or_(columns[absent_column(field)], is_unstated)
            else:
                columns[field] = pc.if_else(is_unstated, pyarrow.scalar(value, columns[field].type), columns[field])

    def _is_in_no_cluster(self, key: str) -> bool:
        """Whether a system stands alone, or names an appliance or an unfit host in place of an operating system."""
        for name in list_unread_systems(" ".join(self._tally.marks_by_key.get(key, ()))):
            host = read_host(name)
            if is_appliance(name) or (host and not _can_run(self._facts[CLUSTER_SOFTWARE], str(host[HYPERVISOR]))):
                return True
        return key in self._lone_keys


def _find_cluster_column(mapping: InventoryMapping) -> str | None:
    """Return the column that has the cluster of each machine, if any."""
    if mapping.members is not None or mapping.machine is None:
        return None
    if mapping.machine not in mapping.key:
        return mapping.key[-1]
    return next((column.name for column in mapping.columns if column.fields == ("cluster.name",)), None)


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


def _find_unfit_systems(service: object, nodes: Any) -> Any:
    """Return which deployments have a node whose system this cluster software does not run on."""
    machines = dict(zip((field.name for field in nodes.type.value_type), nodes.flatten().flatten(), strict=True))
    systems = machines.get(OS_RELEASE, pyarrow.nulls(len(nodes.flatten()), "string"))
    if IS_HOST in machines and HYPERVISOR in machines:
        systems = pc.coalesce(systems, pc.if_else(machines[IS_HOST], machines[HYPERVISOR], None))
    unfit = [system for system in systems.drop_null().unique().to_pylist() if not _can_run(service, system)]
    is_mismatched = numpy.zeros(len(nodes), bool)
    is_mismatched[pc.list_parent_indices(nodes).filter(is_among(systems, unfit)).to_numpy()] = True
    return is_mismatched


def _can_run(service: object, system: str) -> bool:
    """Whether cluster software can run on an operating system, or on the host of a hypervisor."""
    is_windows = system.startswith(("windows", "hyper-v", "azure-local"))
    return system not in _CLOSED_HOSTS and _ON_WINDOWS.get(service, is_windows) == is_windows


def _name_marker(field: str) -> str:
    return f"{field}|mentioned"
