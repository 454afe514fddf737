"""Give a cluster one name where its rows spell it in different letter case: `SQL01` and `sql01` both become `SQL01`.

Spellings are compared only within one owner, because two customers may each have a cluster of that name.
"""

from collections.abc import Iterator
from typing import Any

from supportable.fleet.inventory.cells import is_among, text_column, texts_if_any
from supportable.fleet.inventory.formats.opening import Inventory
from supportable.fleet.inventory.formats.workspace import registered_batches
from supportable.fleet.inventory.lazy_libraries import pc, pyarrow
from supportable.fleet.inventory.mapping.model import NO_CLUSTER_PATTERN, InventoryMapping
from supportable.fleet.inventory.report import InventoryTally

_SEPARATOR = "\x1f"
# The chosen spelling does not depend on the order of the rows, so a cluster keeps its key from one export to the next.
_SPELLED_DIFFERENTLY = """
    SELECT folded, min(name) AS chosen, max(name) AS other FROM cluster_names
    GROUP BY folded HAVING min(name) != max(name) ORDER BY folded"""


def note_on_spellings(chosen: str, other: str) -> str:
    """Return the note that two spellings were taken for one cluster."""
    return f"names that differ only in letter case, such as `{chosen}` and `{other}`, are read as one cluster"


class ClusterSpellings:
    """The spelling to use for each cluster that has several. `find` reads the whole inventory; until then, `unify` changes nothing."""

    def __init__(self, mapping: InventoryMapping) -> None:
        self._column = mapping.key[-1]
        self._owner_columns = [*mapping.key[:-1], *(column for _, column in mapping.labels[:1] if column != self._column)]
        self._names_clusters = mapping.machine not in mapping.key
        self._no_cluster = mapping.no_cluster
        self._spellings: Any = None

    def find(self, inventory: Inventory, tally: InventoryTally) -> None:
        """Read the names of all clusters, and note it if any differ only in letter case."""
        if not self._names_clusters:
            return
        schema = pyarrow.schema([("folded", pyarrow.string()), ("name", pyarrow.string())])
        connection = inventory.workspace.connection
        with registered_batches(connection, "cluster_names", schema, self._read_names(inventory, schema)):
            spellings = connection.sql(_SPELLED_DIFFERENTLY).to_arrow_table()
        spellings = spellings.filter(pc.invert(pc.match_substring_regex(spellings["chosen"], NO_CLUSTER_PATTERN)))
        spellings = spellings.filter(pc.invert(is_among(pc.utf8_lower(spellings["chosen"]), self._no_cluster)))
        if spellings.num_rows:
            self._spellings = spellings
            tally.note(note_on_spellings(str(spellings["chosen"][0]), str(spellings["other"][0])))

    def unify(self, table: Any) -> Any:
        if self._spellings is None:
            return table
        names = text_column(table.column(self._column))
        places = pc.index_in(self._fold_names(table, names), self._spellings["folded"])
        chosen = self._spellings["chosen"].take(places).combine_chunks()
        return table.set_column(table.schema.get_field_index(self._column), self._column, pc.coalesce(chosen, names))

    def _read_names(self, inventory: Inventory, schema: Any) -> Iterator[Any]:
        columns = list(dict.fromkeys([self._column, *self._owner_columns]))
        for raw in inventory.batches(columns, {}, InventoryTally()):
            names = texts_if_any(raw.columns.column(self._column))  # Reading the rows reports a column that holds no text.
            yield pyarrow.RecordBatch.from_arrays([self._fold_names(raw.columns, names), names], schema=schema)

    def _fold_names(self, table: Any, names: Any) -> Any:
        """Return for each row what is equal for all spellings of its cluster: the owner, and the name in lower case."""
        owners = [texts_if_any(table.column(name)).fill_null("") for name in self._owner_columns]
        return pc.binary_join_element_wise(*owners, pc.utf8_lower(names), _SEPARATOR)
