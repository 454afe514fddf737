"""Turn rows that each describe one machine into rows that each describe a deployment: a cluster with the list of its nodes.

The rows `c1, a1`, `c2, b1` and `c1, a2` (cluster, machine) become `c1` with the nodes `a1` and `a2`, and `c2` with `b1`.
`NodeRows.batches` encodes the rows, `grouping.py` sorts them by key (the cluster), and `NodeRows.deployments` merges them.

After sorting, the rows with one key form a *run*. For the keys `c1, c1, c2`, `starts` is `[0, 2]`, the first row of each run, and `runs`
is `[0, 0, 1]`, the run of each row.
A fact about the cluster on which the rows of a run disagree is unknown. Of these facts, only the application's version may differ.
"""

from collections.abc import Iterator
from typing import Any

from supportable.facts.field_names import CLUSTER_FIELD_OF, NODES, WORKLOAD_PRODUCT
from supportable.facts.fields import FIELDS
from supportable.fleet.inventory.cells import (
    FIRST_VALUE_CODE,
    UNKNOWN,
    FieldCells,
    any_filled,
    is_stored_as_text,
    merge_runs,
    stated_rows,
    unknown_cells,
)
from supportable.fleet.inventory.lazy_libraries import numpy, pc, pyarrow
from supportable.fleet.inventory.mapping.model import NODE_NAME, is_name_of_item, label_column
from supportable.fleet.inventory.rows.mapped_rows import COMPLETE_CODE, MappedRows
from supportable.fleet.inventory.rows.node_versions import NodeVersions, mark_disputed_releases
from supportable.fleet.inventory.rows.side_applications import clear_side_cells


class NodeRows:
    """Encodes node rows for sorting, and merges the sorted rows. The encoded rows have these columns:

    - `k`, `n`: the key, and the row's position in the inventory.
    - `x`: whether the row describes a node at all, and not just its cluster.
    - `whole`, `number`: whether the row says that all nodes are listed, and how many there are.
    - For the field at position 3 in `_fields`: its codes in `c3`, or its texts in `t3` with `a3` for "known to be absent".
    """

    def __init__(self, fleet: MappedRows) -> None:
        self.fleet = fleet
        mapping = fleet.mapping
        self._labels = [label_column(label) for label, _ in mapping.labels]
        self._cluster_fields = [*mapping.fields_of(None), *fleet.everywhere.marks(None)]
        self._node_fields = [*mapping.fields_of(NODES), *fleet.everywhere.marks(NODES)]
        self._fields = [*self._labels, *self._cluster_fields, *self._node_fields]
        parts = [("k", "string"), ("n", "int64"), ("x", "bool"), ("whole", "int64"), ("number", "int64")]
        parts += [(name, array.type) for name, array in self._encode_fields({}, 0)]
        self.schema = pyarrow.schema(parts)

    def batches(self) -> Iterator[Any]:
        """Yield the rows of the inventory in this layout."""
        fleet, rows_before = self.fleet, 0
        node_columns = [column.name for column in fleet.mapping.columns if column.listing == NODES]
        for raw, keys in fleet.read_batches():
            rows = len(keys)
            cells = fleet.cells_of(list(fleet.mapping.columns), raw.columns, raw.place, keys) | fleet.labels_of(raw.columns)
            is_node = any_filled(raw.columns, node_columns)
            flag_codes, count_codes = fleet.completeness(NODES, raw.columns, raw.place)
            arrays = [keys, pyarrow.array(numpy.arange(rows_before, rows_before + rows)), pyarrow.array(is_node), pyarrow.array(flag_codes)]
            arrays.append(pyarrow.array(numpy.full(rows, UNKNOWN) if count_codes is None else count_codes))
            arrays += [array for _, array in self._encode_fields(cells, rows)]
            rows_before += rows
            yield pyarrow.RecordBatch.from_arrays(arrays, schema=self.schema)

    def _encode_fields(self, by_field: dict[str, FieldCells], rows: int) -> Iterator[tuple[str, Any]]:
        """Yield the one or two columns of each field, with their names."""
        for number, field in enumerate(self._fields):
            cells = by_field.get(field) or unknown_cells(field, rows)
            if is_stored_as_text(field):
                yield f"t{number}", cells.texts
                if field in self.fleet.builder.may_be_absent:
                    yield f"a{number}", pyarrow.array(cells.is_absent)
            else:
                # Narrow rows sort faster, and only integer fields need wide codes.
                yield f"c{number}", pyarrow.array(cells.codes.astype(numpy.int64 if FIELDS[field].kind == "integer" else numpy.int32))

    def deployments(self, batches: list[Any]) -> Iterator[Any]:
        """Yield the deployments in sorted batches, which must contain all rows of each of their keys."""
        table = pyarrow.Table.from_batches(batches, self.schema).combine_chunks()
        if not table.num_rows:
            return
        fleet, tally = self.fleet, self.fleet.tally
        row_keys = table.column("k").combine_chunks()
        starts = find_run_starts(row_keys)
        runs = numpy.repeat(numpy.arange(len(starts)), numpy.diff([*starts, len(row_keys)]))
        cells = {field: self._decode_field(table, field) for field in self._fields}
        run_keys = row_keys.take(starts)

        # Merging makes a field unknown where rows differ, so two harmless differences are taken out first:
        # a row for IIS beside one for SQL Server, and nodes with different versions of one application.
        has_application = stated_rows(cells[WORKLOAD_PRODUCT]) if WORKLOAD_PRODUCT in cells else numpy.zeros(len(runs), bool)
        cells |= clear_side_cells(fleet, cells, starts=starts, runs=runs, keys=run_keys)
        self._add_waiting_programs(row_keys, cells.get(NODE_NAME), has_application)
        versions = NodeVersions(fleet, cells, starts, run_keys)
        if versions.differ and NODES in fleet.mapping.listings:
            cells |= versions.move(runs, _number_machines(cells.get(NODE_NAME), runs))
        cluster_fields = [*self._labels, *self._cluster_fields]
        cluster_cells = {field: merge_runs(field, cells[field], starts, tally, run_keys) for field in cluster_fields}

        is_node = table["x"].to_numpy()
        node_rows = numpy.flatnonzero(is_node)
        node_fields = {*self._node_fields, *CLUSTER_FIELD_OF}  # `CLUSTER_FIELD_OF` has the fields that `versions.move` adds.
        node_cells = {field: cells[field].take(node_rows) for field in cells if field in node_fields}
        node_cells, runs_of_nodes = self._merge_repeated_nodes(node_cells, runs[is_node], run_keys)
        node_counts = numpy.bincount(runs_of_nodes, minlength=len(starts))
        listings: list[tuple[str, Any]] = []
        if NODES in fleet.mapping.listings:
            offsets = numpy.concatenate([[0], numpy.cumsum(node_counts)])
            listings = fleet.builder.build_listing(NODES, node_cells, offsets, self._find_complete(table, starts, node_counts))
        yield fleet.builder.build_batch(run_keys, cluster_cells, listings)

    def _add_waiting_programs(self, row_keys: Any, names: FieldCells | None, has_application: Any) -> None:
        """Record the programs of single nodes, now that all rows of their clusters are known."""
        programs = self.fleet.programs
        if not programs.waiting or names is None:
            return
        is_waiting = pc.is_in(row_keys, pyarrow.array(list(programs.waiting), row_keys.type)).to_numpy(zero_copy_only=False)
        nodes: dict[str, list[str]] = {key: [] for key in row_keys.filter(is_waiting).to_pylist()}
        rows = is_waiting & has_application
        for key, name in zip(row_keys.filter(rows).to_pylist(), names.texts.filter(rows).to_pylist(), strict=True):
            nodes[key] += filter(None, [name])
        for key, with_application in nodes.items():
            programs.add_waiting(key, with_application)

    def _find_complete(self, table: Any, starts: Any, node_counts: Any) -> Any:
        """Return a mask of the deployments whose nodes are known to be all listed."""
        rule, tally = self.fleet.mapping.completeness_of(NODES), self.fleet.tally
        complete = merge_runs("whether all nodes are listed", FieldCells(table["whole"].to_numpy()), starts, tally).codes == COMPLETE_CODE
        if rule.always:
            complete &= node_counts > 0  # An empty list may just be unknown.
        if tally.has_lost_rows and not rule.despite_lost_rows:
            # A row that could not be read may be a node of any deployment.
            tally.lists_in_doubt += int(complete.sum())
            complete = numpy.zeros(len(starts), bool)
        count_codes = merge_runs("the number of nodes", FieldCells(table["number"].to_numpy()), starts, tally).codes
        if (count_codes != UNKNOWN).any():
            # A stated number of nodes that matches counts even if rows were lost. Its code is that number plus `FIRST_VALUE_CODE`.
            complete = complete | (node_counts == count_codes - FIRST_VALUE_CODE)
        return complete

    def _decode_field(self, table: Any, field: str) -> FieldCells:
        number = self._fields.index(field)
        if is_stored_as_text(field):
            absent = table[f"a{number}"].to_numpy() if field in self.fleet.builder.may_be_absent else None
            return FieldCells(None, table.column(f"t{number}").combine_chunks(), absent)
        return FieldCells(table[f"c{number}"].to_numpy().astype("int64"))

    def _merge_repeated_nodes(self, row_cells: dict[str, FieldCells], runs: Any, run_keys: Any) -> tuple[dict[str, FieldCells], Any]:
        """Merge the rows that name the same node of a deployment. Return each node's cells and run, in order of first appearance.

        The rows `a1`, `a2`, `A1` become the nodes `a1` and `a2`.
        """
        if NODE_NAME not in row_cells or not len(runs):
            return row_cells, runs
        names, tally = row_cells[NODE_NAME], self.fleet.tally
        machines = _number_machines(names, runs)
        # Both have one entry for each machine, sorted by its number.
        _, first_rows, row_counts = numpy.unique(machines, return_index=True, return_counts=True)
        if (row_counts == 1).all():
            return row_cells, runs
        has_row_for_each_program = any(column.is_installed for column in self.fleet.mapping.columns)
        for repeated in () if has_row_for_each_program else numpy.flatnonzero(row_counts > 1):
            row = int(first_rows[repeated])
            tally.count_duplicate(run_keys[int(runs[row])].as_py(), int(row_counts[repeated]), names.texts[row].as_py())
        mark_disputed_releases(self.fleet, row_cells, machines, run_keys.take(runs))

        # Bring each machine's rows together, merge them like the rows of a cluster, and put the machines back in order.
        rows_by_machine = numpy.argsort(machines, kind="stable")
        machine_starts = numpy.concatenate([[0], numpy.cumsum(row_counts)[:-1]])
        original_order = numpy.argsort(first_rows, kind="stable")
        node_cells = {}
        for field, cells in row_cells.items():
            if is_name_of_item(field):
                node_cells[field] = cells.take(first_rows[original_order])  # The first spelling is used.
            else:
                merged = merge_runs(field, cells.take(rows_by_machine), machine_starts, tally, run_keys.take(runs[first_rows]))
                node_cells[field] = merged.take(original_order)
        return node_cells, runs[first_rows[original_order]]


def _number_machines(names: FieldCells | None, runs_of_nodes: Any) -> Any:
    """Return a number for each row, which is equal for the rows of one node of one deployment.

    As in `facts/namesakes.py`, `A1` and `a1.corp.example` are one node, unless the deployment also has an `a1` in another domain.
    """
    # A row without a name is a node of its own.
    unique_numbers = -1 - numpy.arange(len(runs_of_nodes))
    if names is None:
        return unique_numbers
    folded = pc.utf8_lower(names.texts)
    hosts = pc.list_element(pc.split_pattern(folded, ".", max_splits=1), 0)
    # An IP address is not cut at its first dot.
    hosts = pc.if_else(pc.match_substring_regex(folded, r"^[\d.:]+$"), folded, hosts)
    by_host, by_name = _number_in_runs(hosts, runs_of_nodes), _number_in_runs(folded, runs_of_nodes)

    # Count the different full names of each host. With `a1.east` and `a1.west`, only the whole name identifies a node.
    has_domain = pc.not_equal(folded, hosts).fill_null(False).to_numpy(zero_copy_only=False)
    _, one_row_per_name = numpy.unique(by_name[has_domain], return_index=True)
    hosts_with_domain, domain_counts = numpy.unique(by_host[has_domain][one_row_per_name], return_counts=True)
    has_namesake = numpy.isin(by_host, hosts_with_domain[domain_counts > 1])
    # Odd and even numbers keep the two ways of numbering apart.
    numbers = numpy.where(has_namesake, 2 * by_name + 1, 2 * by_host)
    return numpy.where(folded.is_null().to_numpy(zero_copy_only=False), unique_numbers, numbers)


def _number_in_runs(texts: Any, runs_of_nodes: Any) -> Any:
    """Return a number for each text, which is equal for equal texts in one run."""
    codes = texts.dictionary_encode().indices.fill_null(0).to_numpy(zero_copy_only=False)
    return runs_of_nodes.astype(numpy.int64) * (int(codes.max(initial=0)) + 1) + codes


def find_run_starts(keys: Any) -> Any:
    """Return the positions at which the runs of equal keys begin in a sorted column."""
    ends = pc.run_end_encode(keys).run_ends.to_numpy()
    return numpy.concatenate([[0], ends])[:-1]
