"""Fill in the cluster software of clusters for which an inventory states none, by the rules that also apply to a deployment file.

A cluster of Windows Server nodes, for example, gets WSFC. That is stored like any other fact, with a mark that it was inferred.
A mapping must ask for this with `infer_cluster_software`, because its "cluster" column may only group the guests of some hypervisors.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from functools import lru_cache, reduce
from typing import Any

from supportable.evidence.readers.written.deployment_inference import infer_software
from supportable.facts.deployment import derive
from supportable.facts.field_names import NODES, SERVICE, SYSTEM
from supportable.facts.fields import FIELDS
from supportable.fleet.inventory.lazy_libraries import pc, pyarrow
from supportable.fleet.inventory.report import Tally
from supportable.fleet.rows import DOUBTS, INFERRED_MARK, KEY, doubted_deployment


class SoftwareInference:
    """Infers once for each kind of cluster. A value in one of the fields `signs` shows that a system is a cluster."""

    def __init__(self, signs: Sequence[str], tally: Tally) -> None:
        self._signs, self._tally = signs, tally
        self._infer = lru_cache(maxsize=4096)(_infer)

    def fill(self, columns: dict[str, Any], is_unstated: Any) -> None:
        """Put the software into the columns of a batch. `is_unstated` marks the rows in which the inventory says nothing about it."""
        signs = [columns[field].is_valid() for field in self._signs if field in columns]
        if not signs or NODES not in columns or columns[NODES].type.value_type.get_field_index(SYSTEM) < 0:
            return
        needs_software = pc.and_(reduce(pc.or_, signs), is_unstated)
        if not needs_software.true_count:
            return
        software = pyarrow.array(self._infer_each(columns, needs_software), pyarrow.string())
        columns[SERVICE] = pc.replace_with_mask(columns[SERVICE], needs_software, software)
        self._tally.dispute(INFERRED_MARK, columns[KEY].filter(needs_software).filter(software.is_valid()).to_pylist())

    def _infer_each(self, columns: Mapping[str, Any], row_mask: Any) -> Iterator[str | None]:
        names = [name for name in columns if _holds_choices(name)]
        nodes = columns[NODES].filter(row_mask)
        releases = pyarrow.ListArray.from_arrays(nodes.offsets, nodes.values.field(SYSTEM)).to_pylist()
        own_cells = [columns[name].filter(row_mask).to_pylist() for name in (KEY, *names)]
        for of_nodes, key, *cells in zip(releases, *own_cells, strict=True):
            yield self._infer(tuple(zip(names, cells, strict=True)), frozenset(of_nodes), self._tally.disputed.get(key, frozenset()))


def _holds_choices(column: str) -> bool:
    """Whether a column has one of a few values. Others, such as the cluster's name, would make every cluster a kind of its own."""
    field = FIELDS.get(column.removesuffix("|absent"))
    return field is not None and field.kind in ("name", "boolean")


def _infer(cells: tuple[tuple[str, object], ...], releases: frozenset[str | None], doubts: frozenset[str]) -> str | None:
    """Return the software of a cluster, from its own cells, its nodes' operating systems, and its marks for unclear values."""
    nodes = [{SYSTEM: release} for release in releases]
    row = {**dict(cells), KEY: "", NODES: nodes, DOUBTS: " ".join(sorted(doubts))}
    software = infer_software(derive(doubted_deployment(row)))
    return software if isinstance(software, str) else None
