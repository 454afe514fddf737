"""Build the Arrow batches of the *normal form* (`fleet/rows/normal_form.py`), which has one row per deployment: a cluster or machine.

What goes in are `FieldCells`, the values of one field for all rows. A mapping for the name and the system of each node gives columns such
as `key`, `nodes` (a list of structs, one per node) and `nodes|complete` (whether no node is missing). Such a list is called a *listing*.
A field that can be known to be absent has a second column, such as `cluster.service|absent`.
"""

from collections.abc import Iterator, Mapping, Sequence
from functools import lru_cache, reduce
from typing import Any

from supportable.evidence.readers.written.deployment_inference import infer_software
from supportable.facts.deployment import derive
from supportable.facts.fact import ABSENT
from supportable.facts.field_names import CLUSTER_SOFTWARE, NODE_FIELD_OF, NODES, OS_RELEASE
from supportable.facts.fields import FIELDS
from supportable.facts.identity import CLUSTER_NAME
from supportable.fleet.inventory.cells import FieldCells, FieldCoder, unknown_cells
from supportable.fleet.inventory.lazy_libraries import numpy, pc, pyarrow
from supportable.fleet.inventory.mapping.cell_values import may_be_absent
from supportable.fleet.inventory.mapping.model import NAME_OF_ITEM, Column, InventoryMapping, is_name_of_item
from supportable.fleet.inventory.report import InventoryTally
from supportable.fleet.inventory.rows.everywhere import FleetWideFacts, find_unstated_rows
from supportable.fleet.rows.normal_form import DOUBTS, INFERRED_MARK, KEY, absent_column, complete_column, deployment_with_doubts


class BatchBuilder:
    """Builds the batches for one mapping, and fills gaps with its facts for the whole fleet and with inferred cluster software."""

    def __init__(self, mapping: InventoryMapping, codes: dict[str, FieldCoder], everywhere: FleetWideFacts, tally: InventoryTally) -> None:
        self._mapping, self._codes, self._everywhere = mapping, codes, everywhere
        self._inference = SoftwareInference(mapping.infer_cluster_software, tally)
        self.may_be_absent = _list_absent_fields(mapping)
        self.schema = self._make_schema()

    def build_batch(self, keys: Any, cells: dict[str, FieldCells], listings: Sequence[tuple[str, Any]]) -> Any:
        """Return a batch from the deployments' keys, their own cells, and the columns that `build_listing` gave."""
        columns = {KEY: keys}
        for field in (*self._mapping.label_columns, *self._mapping.fields_of(None)):
            columns |= self.build_field(field, cells.get(field), len(keys))
        if self._mapping.owner:
            owner_column = self._mapping.label_columns[0]
            columns[owner_column] = columns[owner_column].fill_null(self._mapping.owner)
        columns |= dict(listings)
        self._everywhere.fill(columns, cells, None)
        if _can_say_no_cluster(self._mapping):
            says_so = pyarrow.array([key in self._everywhere.unclustered_keys for key in keys.to_pylist()], pyarrow.bool_())
            is_alone = pc.and_(says_so, columns[CLUSTER_NAME].is_null())  # A cluster may have the name of such a machine.
            has_none = pc.and_(is_alone, find_unstated_rows(CLUSTER_SOFTWARE, columns, cells))
            columns[absent_column(CLUSTER_SOFTWARE)] = pc.or_(columns[absent_column(CLUSTER_SOFTWARE)], has_none)
        if self._mapping.infer_cluster_software:
            self._inference.fill(columns, find_unstated_rows(CLUSTER_SOFTWARE, columns, cells))
        return pyarrow.RecordBatch.from_pydict(columns)

    def build_listing(self, listing: str, cells: dict[str, FieldCells], offsets: Any, complete: Any) -> list[tuple[str, Any]]:
        """Return the two columns of a listing. `cells` has the items of all deployments, and `offsets` where those of each begin."""
        item_count = int(offsets[-1])
        members: dict[str, Any] = {}
        # The name of an item comes first, even if no column gives it.
        for field in dict.fromkeys([f"{listing}.{NAME_OF_ITEM}", *self._mapping.item_fields_of(listing)]):
            members |= self.build_field(field, cells.get(field), item_count)
        self._everywhere.fill(members, cells, listing)
        items = pyarrow.StructArray.from_arrays(list(members.values()), names=list(members))
        # An empty list that is not known to be complete becomes NULL.
        is_unknown = (numpy.diff(offsets) == 0) & ~complete
        item_lists = pyarrow.ListArray.from_arrays(pyarrow.array(offsets, pyarrow.int32()), items, mask=pyarrow.array(is_unknown))
        return [(listing, item_lists), (complete_column(listing), pyarrow.array(complete))]

    def build_field(self, field: str, cells: FieldCells | None, rows: int) -> list[tuple[str, Any]]:
        """Return a field's column of values, and its `|absent` column if it has one. Without `cells`, all values are unknown."""
        cells = cells or unknown_cells(field, rows)
        values = cells.texts if cells.codes is None else self._codes[field].decoded(cells.codes)
        columns = [(NAME_OF_ITEM if is_name_of_item(field) else field, values)]
        if field in self.may_be_absent:
            columns.append((absent_column(field), pyarrow.array(cells.is_absent)))
        return columns

    def _make_schema(self) -> Any:
        """Return the schema of a batch without rows, which all others share."""
        offsets, complete = numpy.zeros(1, int), numpy.zeros(0, bool)
        listings = [column for listing in self._mapping.listings for column in self.build_listing(listing, {}, offsets, complete)]
        return self.build_batch(pyarrow.array([], pyarrow.string()), {}, listings).schema


def _list_absent_fields(mapping: InventoryMapping) -> set[str]:
    """Return the fields that a column or `everywhere` can mark as absent."""
    by_columns = {field for column in mapping.all_columns for field in _absent_fields(column)}
    if mapping.rows == "node":
        by_columns |= {node_field for field, node_field in NODE_FIELD_OF.items() if field in by_columns}
    if _can_say_no_cluster(mapping):
        by_columns.add(CLUSTER_SOFTWARE)
    return by_columns | {field for field, value in mapping.everywhere.items() if value is ABSENT}


def _can_say_no_cluster(mapping: InventoryMapping) -> bool:
    """Whether the key may say `no cluster`, and is about the machines' own clusters rather than those of their hosts."""
    return bool(mapping.no_cluster) and CLUSTER_NAME in mapping.infer_cluster_software and CLUSTER_NAME in mapping.fields_of(None)


def _absent_fields(column: Column) -> Iterator[str]:
    yield from filter(may_be_absent, column.settable)
    for meaning in column.translations.values():
        yield from (field for field, value in meaning.items() if value is ABSENT)
    own_field = column.field
    # With `none_is`, "none" is an ordinary value: no service pack is service pack 0.
    if own_field is not None and own_field.none_is is None:
        understands_none = own_field.kind not in ("text", "boolean")
        if column.absent or understands_none:
            yield own_field.name


class SoftwareInference:
    """Fills in unstated cluster software by the rules for deployment files, and marks it as inferred: Windows Server nodes get WSFC.

    It infers once for each kind of cluster. A value in one of the fields `signs` shows that a system is a cluster. A mapping must name
    these in `infer_cluster_software`, because its "cluster" column may only group the guests of some hypervisors.
    """

    def __init__(self, signs: Sequence[str], tally: InventoryTally) -> None:
        self._signs, self._tally = signs, tally
        self._infer = lru_cache(maxsize=4096)(_infer)

    def fill(self, columns: dict[str, Any], is_unstated: Any) -> None:
        """Put the software into the columns of a batch. `is_unstated` marks the rows in which the inventory says nothing about it."""
        signs = [columns[field].is_valid() for field in self._signs if field in columns]
        if not signs or NODES not in columns or columns[NODES].type.value_type.get_field_index(OS_RELEASE) < 0:
            return
        needs_software = pc.and_(reduce(pc.or_, signs), is_unstated)
        if not needs_software.true_count:
            return
        software = pyarrow.array(self._infer_each(columns, needs_software), pyarrow.string())
        columns[CLUSTER_SOFTWARE] = pc.replace_with_mask(columns[CLUSTER_SOFTWARE], needs_software, software)
        self._tally.add_marks([INFERRED_MARK], columns[KEY].filter(needs_software).filter(software.is_valid()).to_pylist())

    def _infer_each(self, columns: Mapping[str, Any], row_mask: Any) -> Iterator[str | None]:
        names = [name for name in columns if _holds_choices(name)]
        nodes = columns[NODES].filter(row_mask)
        releases = pyarrow.ListArray.from_arrays(nodes.offsets, nodes.values.field(OS_RELEASE)).to_pylist()
        own_cells = [columns[name].filter(row_mask).to_pylist() for name in (KEY, *names)]
        for of_nodes, key, *cells in zip(releases, *own_cells, strict=True):
            yield self._infer(tuple(zip(names, cells, strict=True)), frozenset(of_nodes), self._tally.marks_by_key.get(key, frozenset()))


def _holds_choices(column: str) -> bool:
    """Whether a column has one of a few values. Others, such as the cluster's name, would make every cluster a kind of its own."""
    field = FIELDS.get(column.removesuffix("|absent"))
    return field is not None and field.kind in ("name", "boolean")


def _infer(cells: tuple[tuple[str, object], ...], releases: frozenset[str | None], doubts: frozenset[str]) -> str | None:
    """Return the software of a cluster, from its own cells, its nodes' operating systems, and its marks for unclear values."""
    nodes = [{OS_RELEASE: release} for release in releases]
    row = {**dict(cells), KEY: "", NODES: nodes, DOUBTS: " ".join(sorted(doubts))}
    software = infer_software(derive(deployment_with_doubts(row)))
    return software if isinstance(software, str) else None
