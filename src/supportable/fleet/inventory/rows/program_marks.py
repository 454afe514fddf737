"""Record the programs of each row in the tally, as marks on the key of its cluster or machine (`fleet/rows/normal_form.py`).

In a cluster, a program with dates belongs to the node in whose row it stands. Whether all nodes have it is known only when their rows
are merged, so it waits here until then. A program without dates never names a node, and so keeps no two systems apart.
"""

from collections import Counter
from collections.abc import Collection, Iterable, Sequence
from typing import Any

from supportable.facts.field_names import NODES
from supportable.facts.item_names import item_key
from supportable.facts.programs import Presence, Program
from supportable.fleet.inventory.cells import text_column
from supportable.fleet.inventory.lazy_libraries import pyarrow
from supportable.fleet.inventory.mapping.installed_software import has_dates
from supportable.fleet.inventory.mapping.model import Column, InventoryMapping
from supportable.fleet.inventory.report import InventoryTally
from supportable.fleet.rows.normal_form import INVENTORY, program_mark


class ProgramMarks:
    """Records the programs of one inventory. For rows of nodes, `add_waiting` must follow when those of a cluster are merged."""

    def __init__(self, mapping: InventoryMapping, tally: InventoryTally) -> None:
        self._tally = tally
        has_clusters = mapping.rows == "node" and (mapping.machine not in mapping.key or mapping.members is not None)
        self._machine = mapping.machine if has_clusters else None
        self.column = next((column.name for column in mapping.columns if column.lists_programs), "")
        """The first column of applications."""
        self.waiting: dict[str, dict[Program, set[str]]] = {}
        """By key, the names of the nodes that have each program."""

    def add_rows(self, programs: Sequence[Program], table: Any, keys: Any, rows: Any) -> None:
        """Record programs that all these rows of a batch have. `table` has the mapped columns, and `keys` the key of each row."""
        nodes = text_column(table.column(self._machine).take(rows)).to_pylist() if self._machine else None
        self.add(programs, keys.take(rows).to_pylist(), nodes)

    def add(self, programs: Sequence[Program], keys: Sequence[str], nodes: Sequence[str | None] | None = None) -> None:
        """Record programs for each key, with the node of its row."""
        if nodes is None or self._machine is None:
            self._tally.add_marks(map(_write_mark, programs), keys)
            return
        node_programs = [program for program in programs if program.presence is not Presence.MENTIONED and has_dates(program)]
        self.add([program for program in programs if program not in node_programs], keys)
        for key, node in zip(keys, nodes, strict=True) if node_programs else ():
            if node is None or node == key:
                self.add(node_programs, [key])
                continue
            for program in node_programs:
                self.waiting.setdefault(key, {}).setdefault(program, set()).add(node)

    def count_undated(self, counts: Any, table: Any, keys: Any) -> None:
        """Record how many installed programs without dates each row of a batch has."""
        nodes = text_column(table.column(self._machine)) if self._machine else keys
        rows = pyarrow.table({"key": keys, "node": nodes, "count": counts}).filter(counts > 0)
        for row in rows.group_by(["key", "node"]).aggregate([("count", "sum")]).to_pylist():
            self._tally.undated_by_key.setdefault(row["key"], Counter())[row["node"] or row["key"]] += row["count_sum"]

    def add_waiting(self, key: str, nodes_with_application: Iterable[str]) -> None:
        """Record the programs of a cluster. A node whose row names no software is taken to be like the others."""
        programs = self.waiting.pop(key, {})
        described_nodes = _node_keys([*nodes_with_application, *(node for nodes in programs.values() for node in nodes)])
        marks: set[str] = set()
        for program, nodes in programs.items():
            names = [""] if _node_keys(nodes) == described_nodes else nodes
            marks.update(_write_mark(program._replace(node=name)) for name in names)
        self._tally.add_marks(marks, [key])


def split_version(text: str, version: str | None, column: Column) -> Program:
    """Return the program of a name in a column. The cell of its `version` may have been appended to it."""
    if version and text.endswith(f" {version}"):
        return Program(text.removesuffix(f" {version}"), INVENTORY, version=version, column=column.name)
    return Program(text, INVENTORY, column=column.name)


def _node_keys(nodes: Collection[str]) -> set[str]:
    return {item_key(NODES, node) for node in nodes}


def _write_mark(program: Program) -> str:
    return program_mark(program.name, program.presence, version=program.version, node=program.node, column=program.column)
