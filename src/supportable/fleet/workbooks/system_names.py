"""Reads what reports pass on from an inventory without judging it: the machines of each system, and its labels.

A *label* is a column of the inventory that is only passed on, such as the customer or the site. In a batch (an Arrow table of normalised
rows), its name ends in `|label`. The first label is the system's owner, which the workbook has already.
"""

from collections.abc import Iterable, Iterator
from typing import Any

from supportable.facts.field_names import HYPERVISOR, HYPERVISOR_VERSION, NODE_FIELD_OF, NODES, OS_MINOR_RELEASE, OS_RELEASE
from supportable.fleet.inventory.columns.header_roles import guess_roles
from supportable.fleet.inventory.columns.secret_columns import is_secret_column
from supportable.fleet.inventory.lazy_libraries import pc, pyarrow
from supportable.fleet.inventory.normalise import MappedFleet
from supportable.fleet.inventory.rows.normal_form import NormalFleet
from supportable.fleet.rows.normal_form import KEY, LABEL_SUFFIX
from supportable.fleet.statement import ListedSystem
from supportable.redaction.text import redact

NODE_VERSIONS = (OS_RELEASE, OS_MINOR_RELEASE, "nodes.os.service_pack", HYPERVISOR, HYPERVISOR_VERSION, *NODE_FIELD_OF.values())


class NameCollector:
    """Collects the labels of each system, other than its owner, from the batches of a fleet, in their order."""

    def __init__(self) -> None:
        self.labels: list[str] = []
        self.systems: list[list[str]] = []
        self._keys: list[str] = []

    def record_names(self, batches: Iterable[Any]) -> Iterator[Any]:
        """Yield the batches, and add their systems on the way."""
        for batch in batches:
            self._take(batch)
            yield batch

    def add_environments(self, fleet: MappedFleet | NormalFleet) -> None:
        """Add the inventory's column of environments as a label, if the mapping has no labels. Call this after the last batch.

        It takes a second pass over the inventory: in the first, the only label would have counted as the owner.
        """
        if isinstance(fleet, NormalFleet):
            return
        mapping = fleet.mapping
        columns = [name for name in guess_roles(list(fleet.inventory.columns())).get("environment", ()) if name not in mapping.ignored]
        if mapping.labels or not columns:
            return
        column = columns[0]
        environments: dict[str, str] = {}
        for batch in MappedFleet(fleet.inventory, mapping._replace(labels=((column, column),), owner=None)):
            environments.update(zip(batch.column(KEY).to_pylist(), _list_texts(batch.column(column + LABEL_SUFFIX)), strict=True))
        self.labels = [column]
        self.systems = [[environments.get(key, "")] for key in self._keys]

    def add_to(self, systems: Iterable[ListedSystem]) -> list[ListedSystem]:
        """Return the same systems with their labels."""
        return [system._replace(labels=labels) for system, labels in zip(systems, self.systems, strict=True)]

    def _take(self, batch: Any) -> None:
        self._keys += batch.column(KEY).to_pylist()
        all_labels = [name.removesuffix(LABEL_SUFFIX) for name in batch.schema.names if name.endswith(LABEL_SUFFIX)]
        without_owner = all_labels[1:]
        # A workbook is passed on to other people, so it gets neither free-text notes nor secrets.
        notes = guess_roles(without_owner).get("notes", ())
        without_notes = [label for label in without_owner if label not in notes]
        self.labels = [label for label in without_notes if not is_secret_column(label)]
        columns = [_list_texts(batch.column(label + LABEL_SUFFIX)) for label in self.labels]
        self.systems += [[column[row] for column in columns] for row in range(batch.num_rows)]


def _list_texts(column: Any) -> list[str]:
    texts = column.cast("string").fill_null("").to_pylist()
    redacted_by_text = {text: redact(text) for text in set(texts)}
    return [redacted_by_text[text] for text in texts]


def list_machines(batch: Any) -> list[list[str]]:
    """Return the names of the nodes of each system in a batch."""
    return [list(filter(None, names)) for names in list_node_values(batch, "name")]


def order_nodes(batch: Any) -> list[list[int]]:
    """Return the positions of each system's nodes, sorted by their releases. That pairs the nodes of two systems with the same facts."""
    by_system = zip(*(list_node_values(batch, field) for field in NODE_VERSIONS), strict=True)
    versions_by_system = ([str(versions) for versions in zip(*fields, strict=True)] for fields in by_system)
    return [sorted(range(len(versions)), key=versions.__getitem__) for versions in versions_by_system]


def list_node_values(batch: Any, field: str) -> list[list[Any]]:
    """Return the value of a field on each node of each system in a batch. `None` is unknown."""
    systems: list[list[Any]] = [[] for _ in range(batch.num_rows)]
    nodes = batch.column(NODES) if NODES in batch.schema.names else None
    if nodes is None or not pyarrow.types.is_nested(nodes.type) or not pyarrow.types.is_struct(nodes.type.value_type):
        return systems
    items = nodes.flatten()
    values = items.field(field) if items.type.get_field_index(field) >= 0 else pyarrow.nulls(len(items))
    for row, value in zip(pc.list_parent_indices(nodes).to_pylist(), values.to_pylist(), strict=True):
        systems[row].append(value)
    return systems
