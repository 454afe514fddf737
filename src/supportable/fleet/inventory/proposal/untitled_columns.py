"""Refuse an inventory without a header row if the guessed mapping cannot read all of its columns.

Without a title, nothing shows that a column is unimportant: one with `yes` and `no` might say that fencing is off.
"""

from __future__ import annotations

from collections.abc import Sequence

from supportable.errors import InventoryError
from supportable.fleet.inventory.columns.key_columns import Row
from supportable.fleet.inventory.formats.opening import Inventory
from supportable.fleet.inventory.mapping.cell_values import is_placeholder
from supportable.fleet.inventory.mapping.model import InventoryMapping
from supportable.fleet.inventory.proposal.profiles import ROWS_SAMPLED, rows_of
from supportable.pages.words import joined, shortened

_SHOWN = 6


def refuse_untitled_columns(inventory: Inventory, mapping: InventoryMapping) -> None:
    """Raise `InventoryError` for filled columns that would be left out. It quotes no cell, because that may be a secret."""
    for source in inventory.sources:
        if source.place not in inventory.missing_headers:
            continue
        names = list(source.columns())
        rows = rows_of(inventory, names, ROWS_SAMPLED)
        unread = [name for name in names if not _is_read(name, rows, mapping)]
        if unread:
            message = f"{inventory.missing_headers[source.place]}, and it is not clear what is in {joined(shortened(unread, _SHOWN))}"
            hint = "add a first line with a title for each column, such as `Server`, `Cluster` or `Notes`, and save the file as UTF-8"
            raise InventoryError(message, source.place, hint)


def _is_read(name: str, rows: Sequence[Row], mapping: InventoryMapping) -> bool:
    """Whether none of a column's texts would be dropped without a word to the user."""
    texts = set(filter(None, (row[name] for row in rows)))
    if name not in mapping.columns_read():
        return not texts
    # These columns pass over what they do not understand. Any other reports it.
    columns = [column for column in mapping.columns if column.name == name]
    lenient = [column._replace(ignore_others=False) for column in columns if column.ignore_others or column.is_extra]
    if not lenient:
        return True
    stated = [text for text in texts if not is_placeholder(text)]
    return all(any(column.read(text).whole for column in lenient) for text in stated)
