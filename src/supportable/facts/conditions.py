"""The condition tree: a closed set of nodes that every evaluator, printer and planner handles by `match`.

A condition is about the facts of a deployment, or of one item of a listing below `Every` and `Some`.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Union

from supportable.facts.dates import UNDATED, Dates
from supportable.facts.fact import ABSENT, Value, _Absent, of_its_kind
from supportable.facts.fields import FIELDS
from supportable.facts.truth import FALSE, TRUE, UNKNOWN, Truth
from supportable.facts.tuples import NamedTuple


@of_its_kind
class Always(NamedTuple):
    """A condition that reads nothing: `always` or `never`."""

    truth: Truth


@of_its_kind
class Is(NamedTuple):
    """The field has one of these values; `ABSENT` among them stands for `none`. An absent field equals nothing else."""

    field: str
    values: tuple[Value | _Absent, ...]


@of_its_kind
class Order(NamedTuple):
    """The field is `at_least`, `at_most`, `above` or `below` the bound. An absent field, or one of another family, is not."""

    field: str
    operator: str
    bound: Value


@of_its_kind
class Present(NamedTuple):
    """The field has a value at all."""

    field: str


@of_its_kind
class All(NamedTuple):
    """Every part holds."""

    parts: tuple[Condition, ...]


@of_its_kind
class Any(NamedTuple):
    """At least one part holds."""

    parts: tuple[Condition, ...]


@of_its_kind
class Not(NamedTuple):
    """The part does not hold."""

    part: Condition


@of_its_kind
class Every(NamedTuple):
    """The part holds for every item; `if_empty` is the truth over a complete empty listing."""

    listing: str
    part: Condition
    if_empty: Truth = Truth.UNKNOWN


@of_its_kind
class Some(NamedTuple):
    """The part holds for at least one item."""

    listing: str
    part: Condition


@of_its_kind
class Same(NamedTuple):
    """All items of the field's listing have the same value; an absent value is a value of its own."""

    field: str


@of_its_kind
class Count(NamedTuple):
    """The listing has `at_least`, `at_most`, `above` or `below` so many items, or an `even` or `odd` number (with the bound 0)."""

    listing: str
    operator: str
    bound: int


@of_its_kind
class InMatrix(NamedTuple):
    """A row of the matrix lists this combination."""

    matrix: str


Condition = Union[Always, Is, Order, Present, All, Any, Not, Every, Some, Same, Count, InMatrix]  # noqa: UP007 - forward references

OPERATORS = ("at_least", "at_most", "above", "below")
PARITIES = ("even", "odd")
"""In the order of their remainders."""


class Row(NamedTuple):
    """One row: one cell a column, `None` where the row says nothing. `listed` is false for a combination that is ruled out.

    `over`: the row listed its combination until the last of its days, and rules it out now.
    """

    id: str
    cells: tuple[Is | Order | Present | None, ...]
    listed: bool = True
    dates: Dates = UNDATED
    over: bool = False


class Matrix(NamedTuple):
    """A published table. `unlisted` is the truth for what no row mentions: FALSE a closed list, TRUE an open one.

    `lapses`: after its last day a row says nothing, and what it listed is as unlisted as the rest; by default it rules that out.
    `ended` are rows that have lapsed on the day the table stands for; they are only shown.
    """

    id: str
    columns: tuple[str, ...]
    rows: tuple[Row, ...]
    unlisted: Truth
    lapses: bool = False
    ended: tuple[Row, ...] = ()

    @property
    def dated(self) -> bool:
        """Whether what the table says depends on the day."""
        return any(row.dates != UNDATED for row in self.rows)

    def on(self, as_of: str, known: str) -> Matrix:
        """Return the table as it stands for the day `as_of`, by what was known on `known`.

        A row that is not known yet, or not in force yet, is not there. What a row listed until a day that has passed is ruled out
        from then on, unless rows lapse; a row that ruled something out until then is gone.
        """
        if not self.dated:
            return self
        rows: list[Row] = []
        ended: list[Row] = []
        for row in self.rows:
            # The three tests of `Dates`, written out: every run asks them of a thousand rows.
            since, until, published, withdrawn = row.dates
            if (since and as_of < since) or (published and known < published) or (withdrawn and withdrawn <= known):
                continue
            if not until or as_of <= until:
                rows.append(row)
            elif row.listed:
                (ended if self.lapses else rows).append(Row(row.id, row.cells, False, row.dates, True))
        return self._replace(rows=tuple(rows), ended=tuple(ended))


def compare(operator: str, left: object, right: object) -> bool:
    """Apply an ordering operator to two order keys of one kind."""
    if operator == "at_least":
        return bool(left >= right)  # type: ignore[operator]
    if operator == "at_most":
        return bool(left <= right)  # type: ignore[operator]
    if operator == "above":
        return bool(left > right)  # type: ignore[operator]
    return bool(left < right)  # type: ignore[operator]


def count_holds(operator: str, bound: int, number: int, complete: bool) -> Truth:
    """Return the truth of `Count` for a listing of `number` items.

    A partial listing can only grow: a lower bound that is reached stays reached, an upper bound that is passed stays passed.
    """
    if operator in PARITIES:
        return UNKNOWN if not complete else TRUE if PARITIES[number % 2] == operator else FALSE
    now, later = compare(operator, number, bound), compare(operator, number if complete else number + bound + 1, bound)
    return UNKNOWN if now is not later else TRUE if now else FALSE


def holds(atom: Is | Order | Present, value: Value | _Absent) -> Truth:
    """Return the truth of a one-field condition for a field that is known or absent.

    UNKNOWN only for an ordering of a value that its field cannot order (a text without a version, a name that it does not list).
    """
    if isinstance(atom, Is):
        return TRUE if value in atom.values else FALSE
    if value is ABSENT:
        return FALSE
    if isinstance(atom, Present):
        return TRUE
    field = FIELDS[atom.field]
    left, right = field.order_key(value), field.order_key(atom.bound)
    if left is None or right is None:
        return UNKNOWN
    if field.kind == "name" and left[0] != right[0]:  # type: ignore[index]
        return FALSE
    return TRUE if compare(atom.operator, left, right) else FALSE


def shared(condition: Condition, known: dict[Condition, Condition]) -> Condition:
    """Return the condition with equal parts made one object, over all conditions that are given the same `known`."""
    match condition:
        case All(parts) | Any(parts):
            condition = type(condition)(tuple(shared(part, known) for part in parts))
        case Not(part):
            condition = Not(shared(part, known))
        case Every() | Some():
            condition = condition._replace(part=shared(condition.part, known))
        case _:
            pass
    return known.setdefault(condition, condition)


def conjuncts(condition: Condition) -> list[Condition]:
    """Return the parts that all must hold, down through every `all`."""
    return [conjunct for part in condition.parts for conjunct in conjuncts(part)] if isinstance(condition, All) else [condition]


def walk(condition: Condition) -> Iterator[Condition]:
    """Yield the condition and everything below it."""
    left = [condition]
    while left:
        node = left.pop()
        yield node
        if isinstance(node, (All, Any)):
            left += node.parts[::-1]
        elif isinstance(node, (Not, Every, Some)):
            left.append(node.part)
