"""The condition tree: a closed set of node types that evaluators, printers and planners handle with `match`.

Code that treats only some kinds of node uses `walk` to read a tree and `rewrite_condition` to rewrite it.

A condition tests the facts of a deployment or, under `Every` and `Some`, of one item of a listing. The digests in stored waivers depend
on the order of the fields of these classes (`policy/engine/digests.py`).
"""

from collections.abc import Callable, Iterator, Mapping
from functools import partial
from operator import ge, gt, le, lt
from typing import NamedTuple

from supportable.facts.catalogue import per_catalogue
from supportable.facts.dates import UNDATED, ValidityPeriod
from supportable.facts.fact import ABSENT, Absence, Value, equal_by_type
from supportable.facts.field_names import BOTH_LAYERS, OS_LAYER, ROLLING_UPGRADE, WORKLOAD_LAYER
from supportable.facts.fields import FIELDS
from supportable.facts.truth import FALSE, TRUE, UNKNOWN, Truth


@equal_by_type
class Always(NamedTuple):
    """A constant condition: `always` or `never`."""

    truth: Truth


@equal_by_type
class Is(NamedTuple):
    """The field has one of these values. `ABSENT` stands for `none`, and an absent field equals nothing else."""

    field: str
    values: tuple[Value | Absence, ...]

    @property
    def matching(self) -> tuple[Value | Absence, ...]:
        """The values for which it holds.

        A rolling upgrade of both the operating system and the application matches a condition that lists either of them. If the
        condition also lists `none`, it must list both.

        >>> BOTH_LAYERS in Is(ROLLING_UPGRADE, ("workload",)).matching, BOTH_LAYERS in Is(ROLLING_UPGRADE, (ABSENT, "workload")).matching
        (True, False)
        """
        if self.field != ROLLING_UPGRADE:
            return self.values
        has_layer = [layer in self.values for layer in (OS_LAYER, WORKLOAD_LAYER)]
        admits_both = all(has_layer) if ABSENT in self.values else any(has_layer)
        return (*self.values, BOTH_LAYERS) if admits_both else self.values


@equal_by_type
class Order(NamedTuple):
    """The field is `at_least`, `at_most`, `above` or `below` the bound. False if it is absent or its value is of another family."""

    field: str
    operator: str
    bound: Value


@equal_by_type
class Present(NamedTuple):
    """The field has a value."""

    field: str


@equal_by_type
class All(NamedTuple):
    """Every part holds."""

    parts: tuple[Condition, ...]


@equal_by_type
class Any(NamedTuple):
    """At least one part holds."""

    parts: tuple[Condition, ...]


@equal_by_type
class Not(NamedTuple):
    """The part does not hold."""

    part: Condition


@equal_by_type
class Every(NamedTuple):
    """The part holds for every item. `if_empty` is the result for a complete, empty listing."""

    listing: str
    part: Condition
    if_empty: Truth = Truth.UNKNOWN


@equal_by_type
class Some(NamedTuple):
    """The part holds for at least one item."""

    listing: str
    part: Condition


@equal_by_type
class Same(NamedTuple):
    """All items of the field's listing have the same value. Absence counts as a distinct value."""

    field: str


@equal_by_type
class Count(NamedTuple):
    """The number of items is `at_least`, `at_most`, `above` or `below` the bound, or is `even` or `odd` (with bound 0)."""

    listing: str
    operator: str
    bound: int


@equal_by_type
class InMatrix(NamedTuple):
    """A row of the matrix lists this combination."""

    matrix: str


Condition = Always | Is | Order | Present | All | Any | Not | Every | Some | Same | Count | InMatrix
_WITH_PARTS = frozenset({All, Any, Not, Every, Some})

_COMPARISONS = {"at_least": ge, "at_most": le, "above": gt, "below": lt}
OPERATORS = tuple(_COMPARISONS)
PARITIES = ("even", "odd")
"""Indexed by the remainder modulo 2."""


class Row(NamedTuple):
    """A matrix row with one cell per column (`None` matches anything). `listed` is false for an excluded combination.

    A row that `has_expired` listed its combination until its end date and now excludes it. An `imported` row has its dates from
    `policy update --dates` or from a formula, and one that `follows_source` can get them from that command.
    """

    id: str
    cells: tuple[Is | Order | Present | None, ...]
    listed: bool = True
    dates: ValidityPeriod = UNDATED
    has_expired: bool = False
    imported: bool = False
    follows_source: bool = False
    planned_end: str = ""
    """An end that was only planned. It may slip, so the row lasts longer."""


class Matrix(NamedTuple):
    """A published table. `unlisted` is the result for combinations in no row: FALSE for a closed list, TRUE for an open one.

    By default, an expired row excludes its combination. With `lapses`, the combination is treated as unlisted instead. `ended` holds the
    rows that have lapsed. Catalogues need this: firmware that is listed again would otherwise be refused by its old row. `upcoming`
    holds the published rows that take effect later.
    """

    id: str
    columns: tuple[str, ...]
    rows: tuple[Row, ...]
    unlisted: Truth
    lapses: bool = False
    ended: tuple[Row, ...] = ()
    upcoming: tuple[Row, ...] = ()

    @property
    def dated(self) -> bool:
        """Whether the table's contents depend on the date."""
        return any(row.dates != UNDATED for row in self.rows)

    def on(self, as_of: str, known: str) -> Matrix:
        """Return the table in effect on `as_of`, using what was published by `known`.

        Rows that are unpublished or not yet in effect are omitted. An expired listing becomes an exclusion, unless rows lapse. An expired
        exclusion is dropped.
        """
        if not self.dated:
            return self
        rows: list[Row] = []
        ended: list[Row] = []
        upcoming: list[Row] = []
        for row in self.rows:
            # The three `ValidityPeriod` checks are inlined because every run applies them to about a thousand rows.
            since, until, published, withdrawn = row.dates
            if (published and known < published) or (withdrawn and withdrawn <= known):
                continue
            if since and as_of < since:
                upcoming.append(row)
            elif not until or as_of <= until:
                rows.append(row)
            elif row.listed:
                (ended if self.lapses else rows).append(Row(row.id, row.cells, False, row.dates, True, planned_end=row.planned_end))
        return self._replace(rows=tuple(rows), ended=tuple(ended), upcoming=tuple(upcoming))

    def later_on(self, day: str) -> Matrix:
        """Return a table that was selected for one date as it will be on a later day, if nothing more is published."""
        rows = (row._replace(dates=ValidityPeriod(row.dates.since, row.dates.until)) for row in (*self.rows, *self.upcoming))
        return self._replace(rows=tuple(rows)).on(day, day)


def compare(operator: str, left: object, right: object) -> bool:
    """Apply an ordering operator to two order keys of one kind."""
    return bool(_COMPARISONS[operator](left, right))  # type: ignore[arg-type]


def count_holds(operator: str, bound: int, number: int, complete: bool) -> Truth:
    """Evaluate `Count` for a listing of `number` items.

    A partial listing can only grow, so a lower bound that is met stays met, and an upper bound that is exceeded stays exceeded.
    """
    if operator in PARITIES:
        if not complete:
            return UNKNOWN
        return TRUE if PARITIES[number % 2] == operator else FALSE
    now, later = compare(operator, number, bound), compare(operator, number if complete else number + bound + 1, bound)
    if now is not later:
        return UNKNOWN
    return TRUE if now else FALSE


def holds(atom: Is | Order | Present, value: Value | Absence) -> Truth:
    """Evaluate a single-field condition for a known or absent value.

    The result is UNKNOWN only if the value cannot be ordered: text that is not a version, or a name that the field does not list.
    """
    if isinstance(atom, Is):
        return TRUE if value in atom.matching else FALSE
    if value is ABSENT:
        return FALSE
    if isinstance(atom, Present):
        return TRUE
    return _order_holds(atom.field, atom.operator, atom.bound, value)


@partial(per_catalogue, maxsize=4096)
def _order_holds(name: str, operator: str, bound: Value, value: Value) -> Truth:
    field = FIELDS[name]
    left, right = field.order_key(value), field.order_key(bound)
    if left is None or right is None:
        return UNKNOWN
    if field.kind == "name" and left[0] != right[0]:  # type: ignore[index]
        return FALSE
    return TRUE if compare(operator, left, right) else FALSE


def parts_of(condition: Condition) -> tuple[Condition, ...]:
    """Return the conditions directly below a condition."""
    if isinstance(condition, (All, Any)):
        return condition.parts
    if isinstance(condition, (Not, Every, Some)):
        return (condition.part,)
    return ()


def rewrite_condition(condition: Condition, rewrite: Callable[[Condition], Condition]) -> Condition:
    """Rewrite a tree from its leaves up: `rewrite` gets each node once, with its parts already rewritten.

    >>> rewrite_condition(Not(Present("a")), lambda node: Present("b") if isinstance(node, Present) else node)
    Not(part=Present(field='b'))
    """
    if isinstance(condition, (All, Any)):
        condition = condition._replace(parts=tuple(rewrite_condition(part, rewrite) for part in condition.parts))
    elif isinstance(condition, (Not, Every, Some)):
        condition = condition._replace(part=rewrite_condition(condition.part, rewrite))
    return rewrite(condition)


def intern_condition(condition: Condition, interned: dict[Condition, Condition]) -> Condition:
    """Return the condition with equal subtrees interned in `interned`, which can be shared between conditions."""
    return rewrite_condition(condition, lambda node: interned.setdefault(node, node))


def with_renamed_matrices(condition: Condition, names: Mapping[str, str]) -> Condition:
    """Return the condition with new names for the matrices in `names`."""

    def renamed(node: Condition) -> Condition:
        return InMatrix(names.get(node.matrix, node.matrix)) if isinstance(node, InMatrix) else node

    return rewrite_condition(condition, renamed)


def is_for_later_releases(condition: Condition) -> bool:
    """Return whether the parser added this part so that releases newer than the rule's document stay undecided."""
    return isinstance(condition, All) and condition.parts[1:] == (Always(UNKNOWN),)


def conjuncts(condition: Condition) -> list[Condition]:
    """Return the parts that must all hold, flattening nested `all` nodes."""
    return [conjunct for part in condition.parts for conjunct in conjuncts(part)] if isinstance(condition, All) else [condition]


def walk(condition: Condition) -> Iterator[Condition]:
    """Yield the condition and all its descendants."""
    pending = [condition]
    while pending:
        node = pending.pop()
        yield node
        if type(node) in _WITH_PARTS:
            pending += parts_of(node)[::-1]
