"""Add a row for each hypervisor host on which no virtual machine (*guest*) of the inventory runs, so that its release is checked too.

An export such as that of RVTools has a sheet of guests and a sheet of hosts, which the mapping joins. A host with guests is checked
through them. `IdleHosts` is used in this order:

1. `extend_mapping`, before anything is read.
2. `note_guests`, for each batch of rows.
3. `list_rows`, after the last batch.
"""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from supportable.facts.field_names import HYPERVISOR, VIRTUAL
from supportable.facts.fields import fold_name
from supportable.fleet.inventory.cells import text_column
from supportable.fleet.inventory.formats.joins import JoinedSource
from supportable.fleet.inventory.formats.opening import Inventory, RawBatch
from supportable.fleet.inventory.lazy_libraries import pyarrow
from supportable.fleet.inventory.mapping.cell_values import IS_HOST, read_host
from supportable.fleet.inventory.mapping.column_names import resolve_column
from supportable.fleet.inventory.mapping.model import InventoryMapping, SheetJoin, sort_fields
from supportable.fleet.inventory.report import InventoryTally

_AS_HOST = "|host "
"""Before the cell with a host's version, it says that the row is the host itself, and no guest of it."""


class IdleHosts:
    """Follows the rows that are joined to another sheet. It has hosts only if the mapping reads the hypervisor from that sheet."""

    def __init__(self, inventory: Inventory, mapping: InventoryMapping) -> None:
        self._mapping = mapping
        self._prefix = f"{mapping.join.sheet}." if mapping.join else ""
        self._version_column = ""
        """The joined sheet's column with the hypervisor's version, if the mapping reads one."""
        if mapping.join and mapping.machine:
            host_columns = [column for column in mapping.columns if column.name.startswith(self._prefix)]
            self._version_column = next((column.name for column in host_columns if column.main_field == HYPERVISOR), "")
        sources = inventory.sources if self._version_column else ()
        self._hosts = {source.place: source.list_joined_rows() for source in sources if isinstance(source, JoinedSource)}
        self._with_guests: set[str] = set()

    def extend_mapping(self) -> InventoryMapping:
        """Return the mapping with the meaning of the cells that `list_rows` writes."""
        host_rows = [cells for hosts in self._hosts.values() for cells in hosts.values()]
        versions = {self._get_cell(cells, self._version_column) or "" for cells in host_rows}
        meanings = {fold_name(_AS_HOST + version): {**(read_host(version) or {}), IS_HOST: True, VIRTUAL: False} for version in versions}
        columns = []
        for column in self._mapping.columns:
            is_extended = bool(meanings) and column.name == self._version_column
            also = sort_fields({*column.further_fields, IS_HOST, VIRTUAL}.difference(column.fields))
            if is_extended:
                column = column._replace(translations={**column.translations, **meanings}, further_fields=also)
            columns.append(column)
        return self._mapping._replace(columns=tuple(columns))

    def note_guests(self, table: Any, join: SheetJoin) -> None:
        hosts = text_column(table.column(join.column)).drop_null().unique().to_pylist()
        self._with_guests.update(host.lower() for host in hosts)

    def list_rows(self, names: Sequence[str], tally: InventoryTally) -> Iterator[RawBatch]:
        """Yield the rows of the other hosts with these columns, once all guests are known."""
        schema = pyarrow.schema([(name, pyarrow.string()) for name in names])
        for place, hosts in self._hosts.items():
            rows = [self._make_row(host, cells, names) for host, cells in hosts.items() if host.lower() not in self._with_guests]
            if rows:
                tally.rows += len(rows)
                batch = pyarrow.RecordBatch.from_pylist(rows, schema)
                yield RawBatch(batch, place, batch.select([]))

    def _make_row(self, host: str, cells: Mapping[str, str | None], names: Sequence[str]) -> dict[str, str | None]:
        """Return a host as a machine. Of the columns that both sheets have, labels and those of `leave_out` keep their cell."""
        mapping = self._mapping
        row = {name: self._get_cell(cells, name) for name in names}
        version = _AS_HOST + (row[self._version_column] or "")
        row |= dict.fromkeys(column.name for column in mapping.columns)
        # The host is checked on its own: its cluster is one of hosts, and no failover cluster.
        row[mapping.key[-1]] = None if mapping.without_key == "alone" else host
        return row | {mapping.machine or "": host, self._version_column: version}

    def _get_cell(self, cells: Mapping[str, str | None], name: str) -> str | None:
        return cells.get(resolve_column(name.removeprefix(self._prefix), cells))
