"""Find the rows of an inventory that look retired, such as those with `Retired` in a column `Status`, to tell the user how to skip them.

They are checked all the same, because a status is often out of date.
"""

from collections import Counter
from collections.abc import Iterator
from typing import Any

from supportable.fleet.advised import AdvisedNote
from supportable.fleet.inventory.cells import count_texts, is_among, texts_if_any
from supportable.fleet.inventory.columns.header_roles import guess_roles
from supportable.fleet.inventory.formats.opening import Inventory
from supportable.fleet.inventory.lazy_libraries import pc, pyarrow
from supportable.fleet.inventory.mapping.model import InventoryMapping
from supportable.fleet.inventory.proposal.left_out_rows import means_retired, spell_leave_out
from supportable.formatting.numbers import many


class RetiredRows:
    """Reads the status columns that the mapping's `leave_out` does not name. Call `take` for each batch, and then `finish`.

    Only then does `keys` hold the clusters and machines all of whose rows look retired.
    """

    def __init__(self, inventory: Inventory, mapping: InventoryMapping) -> None:
        statuses = guess_roles(list(inventory.columns())).get("status", ())
        self.counts: dict[str, Counter[str]] = {name: Counter() for name in statuses if name not in dict(mapping.leave_out)}
        self.keys: set[str] = set()
        self._keys_in_use: list[Any] = []

    def take(self, cells: Any, keys: Any) -> None:
        """Count the retired rows of a batch, given the key (the cluster or machine) of each row."""
        is_retired = pyarrow.repeat(False, len(keys))
        for name in self.counts.keys() & cells.schema.names:
            statuses = texts_if_any(cells.column(name))
            words = {word: rows for word, rows in count_texts(statuses).items() if means_retired(word)}
            self.counts[name].update(words)
            is_retired = pc.or_(is_retired, is_among(statuses, words))
        if self.counts:
            self.keys.update(keys.filter(is_retired).to_pylist())
            self._keys_in_use.append(keys.filter(pc.invert(is_retired)))

    def finish(self) -> None:
        """Drop the keys that also have a row in use: a cluster with one retired node is not retired."""
        if not self.keys:
            return
        for keys in self._keys_in_use:
            self.keys.difference_update(keys.to_pylist())

    def describe(self) -> Iterator[str]:
        """Yield a sentence for each column that has such rows."""
        for column, counts in self.counts.items():
            if counts:
                look = "looks retired, but was" if counts.total() == 1 else "look retired, but were"
                setting = f"leave_out: {spell_leave_out({column: counts})}"
                yield AdvisedNote(f"{many(counts.total(), 'row')} {look} checked.", f"To skip such rows, set `{setting}` in the mapping.")
