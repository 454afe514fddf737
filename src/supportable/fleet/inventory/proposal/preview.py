"""Show how each possible key would group the first rows of an inventory into clusters, to help the user choose one.

A key is the column, or columns, whose cells are equal for the machines of one cluster. A preview has the `key`, a `summary` in words,
and the first `clusters`, each like `{"name": "c1", "rows": 2, "machines": ["a1", "a2"]}`.
"""

from collections import Counter
from collections.abc import Sequence
from typing import Any

from supportable.errors import MappingError
from supportable.fleet.inventory.columns.key_columns import SampleRow, describe_clusters, names_cluster
from supportable.fleet.inventory.columns.secret_columns import PSEUDONYM
from supportable.fleet.inventory.formats.noted_secrets import ShownCells
from supportable.fleet.inventory.formats.opening import Inventory
from supportable.fleet.inventory.formats.secret_labels import has_password_mark
from supportable.fleet.inventory.mapping.load import read_mapping
from supportable.fleet.inventory.mapping.model import ROW_NUMBER
from supportable.fleet.inventory.proposal.profiles import read_first_rows
from supportable.fleet.inventory.report import NOT_SHOWN
from supportable.redaction.text import redact

ROWS_AT_MOST = 2_000
_COLUMNS_AT_MOST, _CLUSTERS_SHOWN, _MACHINES_SHOWN, _LETTERS = 150, 6, 4, 60


def cluster_previews(inventory: Inventory, proposed: str) -> list[dict[str, Any]]:
    """Return a preview for the key of the `proposed` mapping (as YAML), and for each other column that groups rows."""
    try:
        mapping = read_mapping(proposed, "")
    except MappingError:
        return []
    hidden_names = ShownCells(inventory, mapping).hidden_names
    if ROW_NUMBER in mapping.key:
        mapping = mapping._replace(key=(), columns=())
    columns = list(dict.fromkeys([*mapping.key, *filter(None, [mapping.machine]), *list(inventory.columns())[:_COLUMNS_AT_MOST]]))
    rows = read_first_rows(inventory, columns, ROWS_AT_MOST)
    for column in hidden_names.keys() & columns:
        for row in rows:
            row[column] = hidden_names[column].get(row[column] or "", row[column])
    # With `without_key: above`, the key's own cells do not show the clusters.
    skipped_key = mapping.key if mapping.without_key == "above" else None
    previews = []
    for key in dict.fromkeys([mapping.key, *((name,) for name in columns)]):
        if not key or key == skipped_key or mapping.machine in key:
            continue
        if preview := _preview(key, mapping.machine, rows):
            previews.append(preview)
    return previews


def _preview(key: Sequence[str], machine: str | None, rows: Sequence[SampleRow]) -> dict[str, Any] | None:
    """Return the preview for one key, or `None` if no two rows share it."""
    groups: dict[str, list[str]] = {}
    for row in rows:
        if names_cluster(row[key[-1]]):
            cluster = "/".join(row[name] or "" for name in key)
            member = row[machine] if machine else None
            groups.setdefault(cluster, []).append(member or "")
    sizes: Counter[str | None] = Counter({name: len(members) for name, members in groups.items()})
    if max(sizes.values(), default=0) < 2:
        return None
    summary = describe_clusters(sizes, len(rows) - sizes.total())
    if len(rows) == ROWS_AT_MOST:
        summary += f", in the first {len(rows)} rows"
    clusters = []
    for name, members in list(groups.items())[:_CLUSTERS_SHOWN]:
        machines = [member[:_LETTERS] for member in members[:_MACHINES_SHOWN] if member]
        shown_name = NOT_SHOWN if has_password_mark(name) or PSEUDONYM.search(name) else redact(name)[:_LETTERS]
        clusters.append({"name": shown_name, "rows": len(members), "machines": machines})
    return {"key": list(key), "summary": summary, "clusters": clusters}
