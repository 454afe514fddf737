"""Handle the machines of an inventory whose cell for the cluster, the *key*, is empty or says `-`, `NULL` or the like.

The mapping's `without_key` chooses what happens to such a machine:

- `alone`: it is checked on its own, with its name as the key.
- `above`: an empty cell gets the cluster of the row above. A machine that still has none is checked on its own.
- `left-out`: its row is skipped.

A row without a machine may be a title or a total, so none of this applies to it: it keeps its own cell for the cluster.
"""

from typing import Any

from supportable.errors import Place
from supportable.fleet.inventory.cells import is_among, text_column
from supportable.fleet.inventory.formats.opening import RawBatch
from supportable.fleet.inventory.lazy_libraries import numpy, pc
from supportable.fleet.inventory.mapping.model import NO_CLUSTER_PATTERN, NOT_CLUSTERED, InventoryMapping
from supportable.fleet.inventory.report import PARTLY_UNGROUPED, InventoryTally
from supportable.fleet.inventory.row_kinds import rows_without_text
from supportable.formatting.numbers import many

OWN_KEY = "|key"
SAYS_NO_CLUSTER = "|no cluster"


class KeyFiller:
    """Fills in missing keys, remembering each file's last key between batches."""

    def __init__(self, mapping: InventoryMapping, tally: InventoryTally) -> None:
        self._mapping, self._tally = mapping, tally
        self._last_keys: dict[tuple[Place, str], str | None] = {}
        self._empty_cells = 0

    def fill_keys(self, raw: RawBatch) -> Any:
        """Return a batch in which every machine either has a key or has been excluded.

        The key of a machine that is checked on its own goes in the extra column `OWN_KEY`, because it is not a cluster name.
        Another, `SAYS_NO_CLUSTER`, tells those whose cell says so in these words from those whose cell may only be missing.
        """
        table, setting, cluster_column = raw.columns, self._mapping.without_key, self._mapping.key[-1]
        if setting is None or not table.num_rows:
            return table
        machines = text_column(table.column(self._mapping.machine))
        is_count = numpy.zeros(table.num_rows, bool)
        is_count[rows_without_text(table, [self._mapping.machine or ""])] = True  # A number in a row without any text is no machine.
        has_machine = pc.and_not(machines.is_valid(), is_count)
        cluster_cells = text_column(table.column(cluster_column))
        self._note_empty_cells(pc.and_(has_machine, cluster_cells.is_null()).true_count)
        for name in self._mapping.key if setting == "above" else ():
            key_part = text_column(table.column(name))
            filled_down = pc.fill_null_forward(key_part).fill_null(self._last_keys.get((raw.place, name)))
            self._last_keys[raw.place, name] = filled_down[-1].as_py()
            table = _replace_column(table, name, pc.if_else(has_machine, filled_down, key_part))
        clusters = text_column(table.column(cluster_column))
        says_no_cluster = is_among(pc.utf8_lower(clusters), NOT_CLUSTERED)
        for word in self._mapping.no_cluster:
            # Emptied only now, so that it is neither filled from above nor read as `cluster.name`.
            clusters = pc.if_else(pc.equal(pc.utf8_lower(clusters), word), None, clusters)
            table = _replace_column(table, cluster_column, clusters)
        has_no_cluster = pc.and_(has_machine, pc.match_substring_regex(clusters, NO_CLUSTER_PATTERN).fill_null(True))
        if not has_no_cluster.true_count:
            return table
        if setting == "left-out":
            reason = f"excluded by the mapping: no cluster in `{cluster_column}`"
            self._tally.set_aside(raw.place, reason, reason, has_no_cluster.true_count, lost=False)
            return table.filter(pc.invert(has_no_cluster))
        self._tally.note_grouping(PARTLY_UNGROUPED)
        table = table.append_column(SAYS_NO_CLUSTER, pc.and_(has_no_cluster, says_no_cluster))
        return table.append_column(OWN_KEY, pc.if_else(has_no_cluster, machines, clusters))

    def _note_empty_cells(self, count: int) -> None:
        """Tell the user how empty cells were read, if that was guessed. `above` can hide a machine in a cluster, so it is always told."""
        self._empty_cells += count
        if not self._empty_cells:
            return
        opening = f"An empty `{self._mapping.key[-1]}` ({many(self._empty_cells, 'row')}) was read as"
        tally = self._tally
        if self._mapping.without_key == "above":
            tally.empty_cluster_note = f"{opening} the cluster above. If it means no cluster, set `without_key: alone` in the mapping."
        elif self._mapping.is_proposed:
            tally.empty_cluster_note = f"{opening} no cluster. If it means the cluster above, set `without_key: above` in the mapping."


def _replace_column(table: Any, name: str, column: Any) -> Any:
    return table.set_column(table.schema.get_field_index(name), name, column)
