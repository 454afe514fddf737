"""Proposes the key of an inventory: the columns whose cells say which rows belong to one deployment (a cluster, or a single machine).

With the columns `Cluster` and `Server`, the key is `Cluster`, and each row is one node. Without a cluster column, the key is `Server`.
The rows are needed as well as the headers: several columns can name a machine, and different customers can use the same cluster id.
"""

import re
from collections import Counter
from collections.abc import Mapping, Sequence
from itertools import pairwise
from typing import NamedTuple

from supportable.fleet.inventory.columns.header_roles import ColumnsByRole
from supportable.fleet.inventory.mapping.model import NO_CLUSTER_PATTERN, NOT_CLUSTERED
from supportable.fleet.inventory.row_kinds import FOOTER_PATTERN, has_no_text
from supportable.formatting.numbers import many

SampleRow = Mapping[str, str | None]

_NEARLY_ALL = 0.95
_ROWS_PER_CLUSTER_AT_LEAST = 1.5
"""With this many rows for each cluster, rows that give an operating system are taken for its nodes, even if no column names a machine."""


class KeyProposal(NamedTuple):
    """The proposed `key` columns and `machine` column; `why` describes the resulting grouping."""

    rows: str
    """What one row describes: "node" or "deployment"."""
    key: tuple[str, ...]
    machine: str | None
    why: str
    without_key: str | None = None
    """What a row without a cluster is: a machine on its own ("alone"), or a node of the cluster in the row above ("above")."""
    no_cluster: tuple[str, ...] = ()
    """Further cells that mean "no cluster", for the mapping to list."""

    @property
    def groups_machines(self) -> bool:
        """Whether the key names a cluster, and not each machine by itself."""
        return self.machine not in self.key


def propose_key(roles: ColumnsByRole, rows: Sequence[SampleRow]) -> KeyProposal | None:
    """Return the key that fits the rows, or `None` if no column identifies a machine or a cluster.

    `roles` has the candidate columns for "cluster", "machine", "customer" and "system" (operating system), most likely first.
    """
    clusters = [name for name in roles.get("cluster", ()) if any(names_cluster(row[name]) for row in rows)]
    other_columns = [name for name in roles.get("machine", ()) if name not in clusters]
    machines = [name for name in other_columns if any(row[name] for row in rows)]
    if not clusters and not machines:
        return None
    machine = _choose_machine_column(machines, rows)
    customer = next((name for name in roles.get("customer", ()) if name != machine), None)
    if clusters:
        key = _propose_cluster_key(clusters[0], machine, customer, rows, has_os="system" in roles)
        says_not_clustered = any((row[clusters[0]] or "").lower() in NOT_CLUSTERED for row in rows)
        return key._replace(no_cluster=NOT_CLUSTERED) if key.without_key and says_not_clustered else key
    why = "no cluster column found: each machine is checked on its own"
    if customer and _customers_share_machine_names(customer, machine, rows):
        return KeyProposal("node", (customer, machine or ""), machine, why, without_key="alone")
    return KeyProposal("node", (machine or "",), machine, why)


def _choose_machine_column(columns: Sequence[str], rows: Sequence[SampleRow]) -> str | None:
    """Return the first of the columns that identify nearly all machines. A DNS name may not, because a powered-off machine has none."""
    name_counts = {column: len({row[column] for row in rows} - {None}) for column in columns}
    enough = _NEARLY_ALL * max(name_counts.values(), default=0)
    return next((column for column in columns if name_counts[column] >= enough), None)


def _propose_cluster_key(
    cluster: str, machine: str | None, customer: str | None, rows: Sequence[SampleRow], *, has_os: bool
) -> KeyProposal:
    """Return the key of an inventory that has a column for the cluster."""
    rows = [row for row in rows if _is_data_row(row, cluster, machine)]
    blocks = _measure_blocks(cluster, rows) if machine else None
    if blocks:
        why = f"{describe_clusters(blocks, 0)}, each with its name in the first row only"
        return KeyProposal("node", (cluster,), machine, why, without_key="above")
    lone_rows = [row for row in rows if not names_cluster(row[cluster])]
    member_rows = [row for row in rows if row[cluster] and names_cluster(row[cluster])]
    key: tuple[str, ...] = (cluster,)
    if customer and (
        _customers_share_clusters(customer, cluster, member_rows) or _customers_share_machine_names(customer, machine, lone_rows)
    ):
        key = (customer, cluster)
    sizes: Counter[str | None] = Counter("/".join(str(row[name]) for name in key) for row in member_rows)
    are_clusters_repeated = bool(sizes) and sizes.total() >= _ROWS_PER_CLUSTER_AT_LEAST * len(sizes)
    has_row_per_node = machine or (has_os and are_clusters_repeated)
    row_kind = "node" if has_row_per_node else "deployment"
    without = "alone" if machine and lone_rows else None
    return KeyProposal(row_kind, key, machine, why=describe_clusters(sizes, len(lone_rows)), without_key=without)


def _is_data_row(row: SampleRow, cluster: str, machine: str | None) -> bool:
    """Whether a row names a machine or a cluster, and is no repeated header or total."""
    is_named = row[machine] if machine else not re.match(FOOTER_PATTERN, row[cluster] or "-")
    if not is_named or row[cluster] == cluster:
        return False
    # A row with only labels and numbers, and without a cluster, is a total.
    return bool(row[cluster]) or not has_no_text(row.values())


def _measure_blocks(cluster: str, rows: Sequence[SampleRow]) -> Counter[str | None] | None:
    """Return the number of rows of each cluster, if the inventory names each cluster in its first row only.

    The cells `c1`, empty, `c2`, empty are two such blocks. Most blocks must have several rows, and no name may come twice.
    """
    starts = [index for index, row in enumerate(rows) if row[cluster]]
    if starts[:1] != [0]:
        return None
    sizes = Counter({rows[start][cluster]: end - start for start, end in pairwise([*starts, len(rows)])})
    is_each_named_once = len(sizes) == len(starts) > 1
    with_several_rows = sum(size > 1 for size in sizes.values())
    return sizes if is_each_named_once and with_several_rows >= 0.8 * len(sizes) else None


def _customers_share_clusters(customer: str, cluster: str, rows: Sequence[SampleRow]) -> bool:
    """Whether different customers use the same cluster ids. Among numbers, one such case is enough; among names, it must be common."""
    ids = {row[cluster] or "" for row in rows}
    pairs = {(row[customer], row[cluster]) for row in rows if row[customer]}
    return len(pairs) > len(ids) and (all(map(str.isdigit, ids)) or len(pairs) > 1.2 * len(ids))


def _customers_share_machine_names(customer: str, machine: str | None, rows: Sequence[SampleRow]) -> bool:
    first_customer: dict[str, str] = {}
    for row in rows:
        name, owner = row.get(machine or ""), (row[customer] or "").casefold()
        if name and owner and first_customer.setdefault(name, owner) != owner:
            return True
    return False


def names_cluster(text: str | None) -> bool:
    """Whether a cell contains a cluster name, as opposed to a word for "no cluster"."""
    return text is not None and not re.match(NO_CLUSTER_PATTERN, text) and text.lower() not in NOT_CLUSTERED


def describe_clusters(sizes: Counter[str | None], without: int) -> str:
    """Describe the number of clusters and their sizes in rows.

    >>> describe_clusters(Counter({"a": 2, "b": 2, "c": 3}), 1)
    '3 clusters, 2 or 3 rows each; 1 row without a cluster'
    """
    distinct_sizes = sorted(set(sizes.values()))
    size_text = " or ".join(map(str, distinct_sizes)) or "0"
    if len(distinct_sizes) > 2:
        size_text = f"{distinct_sizes[0]} to {distinct_sizes[-1]}"
    unit = "row" if distinct_sizes == [1] else "rows"
    each = " each" if len(sizes) > 1 else ""
    rest = f"; {many(without, 'row')} without a cluster" if without else ""
    return f"{many(len(sizes), 'cluster')}, {size_text} {unit}{each}{rest}"
