"""Assign machines to clusters from a second file (`clusters` in a mapping), because lists of machines rarely name the failover cluster.

Rows with the same *key* are checked together. A machine's key is its cluster, or its own name if the file lists none for it.
`EX1.corp.example` and `ex1` are the same machine, and letter case does not split a cluster. A machine in two clusters gets no key.
"""

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from supportable.errors import InventoryError
from supportable.facts.item_names import item_key
from supportable.facts.namesakes import Namesakes
from supportable.fleet.inventory.cells import map_texts, text_column
from supportable.fleet.inventory.formats.opening import open_inventory
from supportable.fleet.inventory.mapping.model import NO_CLUSTER_PATTERN, MembersFile
from supportable.fleet.inventory.report import PARTLY_UNGROUPED, InventoryTally
from supportable.fleet.inventory.rows.letter_case import note_on_spellings
from supportable.formatting.numbers import many

_MACHINES_AT_MOST = 5_000_000


class ClusterLookup:
    """The clusters of machines, read once."""

    def __init__(self, members: MembersFile, tally: InventoryTally) -> None:
        self._members, self._tally = members, tally
        self._clusters: dict[str, str | None] = {}
        """The cluster of each machine, or `None` if it is listed in two."""
        spellings: dict[str, set[str]] = {}
        pairs = list(self._read_pairs())
        self._namesakes = Namesakes([[name for name, _ in pairs]])
        for name, cluster in pairs:
            machine = self._identify(name)
            folded = cluster.lower()
            spellings.setdefault(folded, set()).add(cluster)
            if self._clusters.setdefault(machine, folded) != folded:
                self._clusters[machine] = None
        # Of `SQL01` and `sql01`, always the same one is used, whatever the order of the rows.
        self._clusters = {machine: name and min(spellings[name]) for machine, name in self._clusters.items()}
        mixed_spellings = next((names for names in spellings.values() if len(names) > 1), None)
        if mixed_spellings:
            tally.note(note_on_spellings(min(mixed_spellings), max(mixed_spellings)))
        if len(self._clusters) > _MACHINES_AT_MOST:
            raise InventoryError(f"more than {_MACHINES_AT_MOST} machines", members.place, "join the two files in a database first")

    def keys(self, machines: Any) -> Any:
        """Return the key of each machine, or NULL if it is listed in two clusters."""
        return map_texts(machines, self._find_key)

    def _find_key(self, name: str) -> str | None:
        machine = self._identify(name)
        if machine not in self._clusters:
            self._tally.note_grouping(PARTLY_UNGROUPED)
        elif self._clusters[machine] is None:
            self._tally.note(f"{self._members.file}: `{name}` is listed in two clusters")
        return self._clusters.get(machine, name)

    def _identify(self, machine: str) -> str:
        return item_key("nodes", self._namesakes.mark(machine))

    def _read_pairs(self) -> Iterator[tuple[str, str]]:
        file_tally = InventoryTally()
        with open_inventory(str(Path(self._members.place.file).parent / self._members.file)) as inventory:
            names = [self._members.node, self._members.cluster]
            for source in inventory.sources:
                source.expect_columns(names, names)
            for batch in inventory.batches(names, {}, file_tally):
                machines, clusters = (text_column(column).to_pylist() for column in batch.columns.columns)
                for machine, cluster in zip(machines, clusters, strict=True):
                    if machine and cluster and not re.match(NO_CLUSTER_PATTERN, cluster):
                        yield machine, cluster
        if file_tally.has_lost_rows:
            self._tally.has_lost_rows = True
            self._tally.note(f"{self._members.file}: {many(file_tally.skipped_by_reason.total(), 'row')} could not be read")
