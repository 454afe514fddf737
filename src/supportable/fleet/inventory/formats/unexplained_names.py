"""Replaces the clusters, owners and other names that stand only in rows in which nothing was understood.

Under `Server,Cluster,OS`, the row `Zugangscode,wombat77,` may be a note, so its system is called `cluster of Zugangscode`. A name is
explained, and stays, if it is part of its machine's name, or if an understood row has it apart from its numbers: `sql-7` beside `sql-1`.
"""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable
from typing import Any

from supportable.fleet.inventory.cells import text_column
from supportable.fleet.inventory.columns.shown_cells import show_cell
from supportable.fleet.inventory.lazy_libraries import pc, pyarrow
from supportable.fleet.inventory.mapping.model import InventoryMapping
from supportable.fleet.inventory.report import NOT_SHOWN
from supportable.fleet.inventory.row_kinds import rows_without_text


class UnexplainedNames:
    """Follows the `columns` of names through the batches of an inventory. The column that names each row is always shown."""

    def __init__(self, mapping: InventoryMapping, columns: Iterable[str]) -> None:
        self._mapping = mapping
        self._row_name = mapping.machine or mapping.key[-1]
        self._columns = set(columns) - {self._row_name}
        self._free_texts = {column.name for column in mapping.columns if column.field and column.field.name != "cluster.name"}
        self._understood_shapes: dict[str, set[str]] = defaultdict(set)
        self._machines: dict[tuple[str, str, str], set[str]] = defaultdict(set)
        """The machines of the other rows, by the column, text and shape of each name."""

    def take(self, table: Any, is_understood: Any) -> None:
        mapped = table.select([name for name in table.schema.names if name in self._mapping.columns_read()])
        is_unknown = ~is_understood
        # A total must keep its cells to be told from a machine.
        is_unknown[rows_without_text(mapped, [])] = False
        # If a row has no text but its key, that is its name.
        beside_key = table.select([name for name in table.schema.names if name != self._mapping.key[-1]])
        is_unknown[rows_without_text(beside_key, [])] = False
        has_machines = self._row_name in table.schema.names
        machines = table.column(self._row_name) if has_machines else pyarrow.nulls(table.num_rows)
        machines = text_column(machines.filter(is_unknown)).fill_null("").to_pylist()
        for column in self._columns.intersection(table.schema.names):
            texts = text_column(table.column(column))
            if self._mapping.without_key == "above" and column in self._mapping.key:
                texts = pc.fill_null_forward(texts)
            self._understood_shapes[column].update(_list_shapes(texts.filter(is_understood).unique()).unique().to_pylist())
            unknown = texts.filter(is_unknown)
            for text, shape, machine in zip(unknown.to_pylist(), _list_shapes(unknown).to_pylist(), machines, strict=True):
                if text:
                    self._machines[column, text, shape].add(machine)

    def list_placeholders(self, is_harmless: Callable[[str], bool], show_machine: Callable[[str], str]) -> dict[str, dict[str, str]]:
        """Return by column what is shown instead of each unexplained name. Different names stay different, or their systems would merge."""
        spellings: dict[tuple[str, str], list[str]] = defaultdict(list)
        machines: dict[tuple[str, str], set[str]] = defaultdict(set)
        for (column, text, shape), machine_names in self._machines.items():
            if shape in self._understood_shapes[column] or is_harmless(text):
                continue
            if column in self._free_texts and show_cell(text) == text:
                continue  # It is no name, but a fact in ordinary words, such as the vendor of the hardware.
            name = column, text.lower() if column == self._mapping.key[-1] else text  # Letter case does not split a cluster.
            spellings[name].append(text)
            machines[name].update(map(show_machine, filter(None, machine_names)))
        placeholders: dict[str, dict[str, str]] = {}
        uses: Counter[tuple[str, str]] = Counter()
        for (column, text), machine_names in machines.items():
            if any(text.lower() in machine.lower() for machine in machine_names):
                continue
            shown = f"cluster of {min(machine_names)}" if machine_names and column == self._mapping.key[-1] else NOT_SHOWN
            uses[column, shown.lower()] += 1
            number = uses[column, shown.lower()]
            numbered = shown if number == 1 else f"{shown} ({number})"
            placeholders.setdefault(column, {}).update(dict.fromkeys(spellings[column, text], numbered))
        return placeholders


def _list_shapes(texts: Any) -> Any:
    """Return the texts in lower case, with a 0 for each short number."""
    return pc.replace_substring_regex(pc.utf8_lower(texts), r"\d{1,3}", "0")
