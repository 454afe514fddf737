"""The orders in which systems can be listed, as SQL on a system `s`, its answer `a` and its source `r` (a fleet or deployment).

A *position* in a list is a value for each column of its order, and the next page begins after it. Each order ends in the system's id, so
a position is unique. Each follows indexes, so that the first page of a long list needs no sorting.

>>> ORDERS["-status"].clause
'ORDER BY a.id DESC, s.folded DESC, s.id DESC'

An answer's id begins with the rank of its status, and `folded` is a system's name in lower case.
"""

from typing import NamedTuple

from supportable.serve.storage.groups import NEXT_END

_ANSWERS_FIRST, _SYSTEMS_FIRST = "answers a CROSS JOIN systems s", "systems s CROSS JOIN answers a"
_LAST_SEEN = "coalesce(nullif(r.seen_at, ''), '~')"
"""When the last report or export arrived. A source that expects none has no time, and `~` sorts it last."""


class SortOrder(NamedTuple):
    """The columns to sort by, and the tables in the order whose indexes deliver the rows sorted."""

    columns: tuple[str, ...]
    tables: str
    descending: bool = False

    @property
    def clause(self) -> str:
        return "ORDER BY " + ", ".join(f"{column} DESC" if self.descending else column for column in self.columns)

    @property
    def without_index(self) -> SortOrder:
        """The same order in a form that no index delivers. SQLite would otherwise scan an index of all systems to list a few."""
        return self._replace(columns=tuple(f"{column} || ''" for column in self.columns))

    @property
    def after(self) -> str:
        """The condition for the rows after a position. Its values are the first value of the position, and then all of them."""
        sign = "<" if self.descending else ">"
        return f"{self.columns[0]} {sign}= ? AND ({', '.join(self.columns)}) {sign} ({', '.join('?' * len(self.columns))})"


_ASCENDING = {
    "status": SortOrder(("a.id", "s.folded", "s.id"), _ANSWERS_FIRST),
    "name": SortOrder(("s.folded", "s.answer", "s.owner", "s.id"), _SYSTEMS_FIRST),
    "owner": SortOrder(("s.owner", "s.answer", "s.folded", "s.id"), _SYSTEMS_FIRST),
    "ends": SortOrder((NEXT_END, "a.id", "s.folded", "s.id"), _ANSWERS_FIRST),
    "seen": SortOrder((_LAST_SEEN, "r.id", "a.id", "s.folded", "s.id"), f"sources r CROSS JOIN {_ANSWERS_FIRST}"),
}
ORDERS = _ASCENDING | {f"-{name}": order._replace(descending=True) for name, order in _ASCENDING.items()}
"""By the value of `sort`."""
DEFAULT_SORT = "status"
"""The order of the API."""
BY_GROUP = "group"
"""The order that people see: Act now, Ends soon, Unknown, Fine."""
WITHIN_GROUPS = {BY_GROUP: "ends", f"-{BY_GROUP}": "-ends"}
"""No index has the group, which changes as days pass. So the groups are listed one by one, each in one of the `ORDERS`."""


def count_columns(sort: str) -> int:
    """Return the number of values in a position. In an order by group, the first is the group's rank."""
    return len(ORDERS[WITHIN_GROUPS[sort]].columns) + 1 if sort in WITHIN_GROUPS else len(ORDERS[sort].columns)
