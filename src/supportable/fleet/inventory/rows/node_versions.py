"""Give each node its own version of the application, where the rows of a cluster differ in it.

If one row has `SQL Server 2016` on `a1` and another `SQL Server 2019` on `a2`, the release moves from the cluster's field to the nodes'
field (`NODE_FIELD_OF` has the pairs). If both rows are about `a1`, no field can hold both. The releases are then recorded in the tally, as
marks on the cluster's key.

The rows are sorted, and those of one cluster form a *run*. `starts` has the first row of each run, `runs` the run of each row, and
`machines` a number for each row that is equal for the rows of one machine. A mask over runs becomes one over rows by `mask[runs]`.
The way back, "any row of the run", is `logical_or.reduceat(mask, starts)`.
"""

from collections.abc import Mapping
from typing import Any

from supportable.facts import field_names
from supportable.facts.builds import SERVICE_PACK, VERSION
from supportable.facts.instances import EXPRESS
from supportable.facts.node_releases import list_finer_fields
from supportable.fleet.inventory.cells import FieldCells, differing_runs, fill_unknown_cells, keep_cells_where, stated_rows
from supportable.fleet.inventory.lazy_libraries import numpy
from supportable.fleet.inventory.rows.mapped_rows import MappedRows
from supportable.fleet.rows.normal_form import INSTANCE_FIELDS, disputed_mark, mark_versions

_NOT_SHARED = {field_names.APPLICATION_EXTENDED_SUPPORT: field_names.WORKLOAD_RELEASE, SERVICE_PACK: VERSION}
"""An empty cell normally takes the value of the cluster's other rows. For these fields it does not, if its row has the second field.

If `a1` has a release with ESU and `a2` only a release, then only `a1` has ESU. And a row's own build shows its service pack.
"""


class NodeVersions:
    """The versions in a batch of node rows, whose `cells` are given by field. `keys` has the key of each run."""

    def __init__(self, fleet: MappedRows, cells: Mapping[str, FieldCells], starts: Any, keys: Any) -> None:
        self._fleet, self._cells, self._starts, self._keys = fleet, cells, starts, keys
        self._differing_runs = {field: self._find_differing(field) for field in field_names.NODE_FIELD_OF if field in cells}
        for field, other_field in _NOT_SHARED.items():
            if field in cells and other_field in cells:
                self._differing_runs[field] |= self._find_gaps(field, other_field)
        self.differ = any(runs.any() for runs in self._differing_runs.values())
        """Whether the rows of any deployment differ."""

    def move(self, runs: Any, machines: Any) -> dict[str, FieldCells]:
        """Return the changed cells of the cluster and its nodes. Differing values that cannot move stay, and so become unknown."""
        # All masks here are over rows. A cluster whose rows name different products moves nothing.
        has_one_product = ~self._find_differing(field_names.WORKLOAD_PRODUCT)[runs]
        should_move = {field: differing[runs] & has_one_product for field, differing in self._differing_runs.items()}
        # It is unclear what a node has if its own rows disagree, or if the row is about an Express instance on the side.
        is_express = self._find_express(runs)
        is_unclear = {field: _find_conflicts(field, self._cells[field], machines) | is_express for field in should_move}
        # A service pack means nothing without its release, so finer fields move along.
        for field in should_move:
            for finer in should_move.keys() & list_finer_fields(field):
                should_move[finer] |= should_move[field]
                is_unclear[finer] |= is_unclear[field]

        changed_cells = {}
        for field, is_moving in should_move.items():
            node_field = field_names.NODE_FIELD_OF[field]
            moved = keep_cells_where(self._cells[field], is_moving & ~is_unclear[field])
            # A column that is mapped to the node's field comes first.
            mapped = self._cells.get(node_field)
            changed_cells[node_field] = moved if mapped is None else fill_unknown_cells(mapped, moved)
            # With one unclear row, the cluster's field keeps all its values, so that merging the rows reports their disagreement.
            is_in_unclear_run = numpy.logical_or.reduceat(is_unclear[field], self._starts)[runs]
            changed_cells[field] = keep_cells_where(self._cells[field], ~is_moving | is_in_unclear_run)
        if field_names.WORKLOAD_RELEASE in should_move:
            unmoved_runs = self._find_unmoved_versions(is_unclear[field_names.WORKLOAD_RELEASE] | ~has_one_product, machines)
            self._mark_versions(unmoved_runs, runs, machines)
        return changed_cells

    def _find_unmoved_versions(self, cannot_move: Any, machines: Any) -> Any:
        """Return a mask of the runs with several versions that no field can hold, given the rows whose release cannot move."""
        unmoved_runs = numpy.logical_or.reduceat(cannot_move, self._starts) & self._differing_runs[field_names.WORKLOAD_RELEASE]
        if SERVICE_PACK in self._cells:
            # SAP HANA 2.0 SPS 06 and SPS 08 on one machine are two instances of one release.
            conflicts = _find_conflicts(SERVICE_PACK, self._cells[SERVICE_PACK], machines)
            unmoved_runs |= numpy.logical_or.reduceat(conflicts, self._starts)
        return unmoved_runs

    def _find_differing(self, field: str) -> Any:
        if field not in self._cells:
            return numpy.zeros(len(self._starts), bool)
        return differing_runs(field, self._cells[field], self._starts)

    def _find_gaps(self, field: str, other_field: str) -> Any:
        """Return the runs in which one row states a field, and another states only `other_field`."""
        has_field = stated_rows(self._cells[field])
        has_only_beside = ~has_field & stated_rows(self._cells[other_field])
        return numpy.logical_or.reduceat(has_field, self._starts) & numpy.logical_or.reduceat(has_only_beside, self._starts)

    def _find_express(self, runs: Any) -> Any:
        """Return the rows with SQL Server Express in a cluster that also has rows without it."""
        if field_names.EDITION not in self._cells:
            return numpy.zeros(len(runs), bool)
        is_express = self._cells[field_names.EDITION].codes == self._fleet.codes[field_names.EDITION].code(EXPRESS)
        return is_express & numpy.logical_or.reduceat(~is_express, self._starts)[runs]

    def _mark_versions(self, run_mask: Any, runs: Any, machines: Any) -> None:
        """Record the versions on each machine in the tally, for the runs in the mask `run_mask`."""
        rows = numpy.flatnonzero(run_mask[runs])
        fields = [field for field in INSTANCE_FIELDS if field in self._cells]
        columns = [_list_values(self._fleet, field, self._cells[field], rows) for field in fields]
        by_run: dict[int, dict[int, list[dict[str, Any]]]] = {}
        for run, machine, *values in zip(runs[rows].tolist(), machines[rows].tolist(), *columns, strict=True):
            by_run.setdefault(run, {}).setdefault(machine, []).append(dict(zip(fields, values, strict=True)))
        for run, by_machine in by_run.items():
            self._fleet.tally.add_marks(mark_versions(by_machine.values(), self._fleet.programs.column), [self._keys[run].as_py()])


def mark_disputed_releases(fleet: MappedRows, cells: Mapping[str, FieldCells], machines: Any, keys: Any) -> None:
    """Keep the releases of systems and hypervisors on which the rows of one machine disagree, given each row's machine and key."""
    for field in cells.keys() & field_names.RELEASES_OF_A_NODE:
        rows = numpy.flatnonzero(_find_conflicts(field, cells[field], machines))
        for key, value in zip(keys.take(rows).to_pylist(), _list_values(fleet, field, cells[field], rows), strict=True):
            if value is not None:
                fleet.tally.add_marks([disputed_mark(field, value)], [key])


def _list_values(fleet: MappedRows, field: str, cells: FieldCells, rows: Any) -> list[Any]:
    """Return the cells of these rows as Python values, and not as codes."""
    (_, values), *_ = fleet.builder.build_field(field, cells.take(rows), len(rows))
    return list(values.to_pylist())


def _find_conflicts(field: str, cells: FieldCells, machines: Any) -> Any:
    """Return a mask of the rows whose machine has several values."""
    order = numpy.argsort(machines, kind="stable")
    numbers, starts = numpy.unique(machines[order], return_index=True)
    return numpy.isin(machines, numbers[differing_runs(field, cells.take(order), starts)])
