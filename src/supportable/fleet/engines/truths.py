"""Evaluate a condition for all rows of a batch at once, as `policy/engine/evaluate.py` does for one deployment.

A truth is 0 (false), 1 (unknown) or 2 (true). So "and" is the minimum, "or" the maximum, and "not" is 2 minus the truth. The truth of a
test of one field is looked up by the class of its value (`codes.py`): "service pack at least 2" has the table [1, 0, 2].

A condition on a *listing*, such as "every node is virtual", first gets a truth for each *item* (node). If one node is listed and it is
virtual, the condition is true only if the list is known to be complete.
"""

from collections.abc import Mapping, Sequence
from functools import partial, reduce
from typing import Any

import numpy as np
from numpy.typing import NDArray

from supportable.facts import conditions
from supportable.facts.fields import FIELDS, LISTINGS
from supportable.facts.truth import FALSE, TRUE, Truth
from supportable.fleet.engines.codes import columns_of, encode_field, number_for_same
from supportable.fleet.engines.listings import ListingItems, unpack_items
from supportable.policy.engine.compile import CODE_FALSE, CODE_TRUE, CODE_UNKNOWN
from supportable.policy.engine.value_classes import ValueClasses

Truths = NDArray[np.uint8]


class BatchTruths:
    """Gives the truths of conditions for one batch. `classes` must cover all that these conditions test."""

    def __init__(self, batch: Any, classes: Mapping[str, ValueClasses], matrices: Mapping[str, conditions.Matrix]) -> None:
        self._columns, self._rows = columns_of(batch), batch.num_rows
        self._classes, self._matrices = classes, matrices
        self._items = {listing: unpack_items(self._columns, self._rows, listing) for listing in LISTINGS}
        # Many clauses share their fields, and parts of their conditions.
        self._codes: dict[tuple[str, str | None], NDArray[np.intp]] = {}
        self._truths: dict[tuple[conditions.Condition, str | None], Truths] = {}

    def of(self, condition: conditions.Condition, inside: str | None = None) -> Truths:
        """Return the truth of a condition for each row or, `inside` a listing, for each of its items."""
        truths = self._truths.get((condition, inside))
        if truths is None:
            truths = self._truths[condition, inside] = self._evaluate(condition, inside)
        return truths

    def _evaluate(self, condition: conditions.Condition, inside: str | None) -> Truths:
        match condition:
            case conditions.Is() | conditions.Order() | conditions.Present():
                return self._evaluate_atom(condition, inside)
            case conditions.All(parts):
                return self._join(np.minimum, parts, inside, neutral=TRUE)
            case conditions.Any(parts):
                return self._join(np.maximum, parts, inside, neutral=FALSE)
            case conditions.Not(part):
                return CODE_TRUE - self.of(part, inside)
            case conditions.Always(truth):
                return np.full(self._items[inside].total if inside else self._rows, truth, np.uint8)
            case conditions.InMatrix(name):
                return self.of(_spell_out(self._matrices[name]), inside)
            case conditions.Every(listing, part, if_empty):
                items = self._items[listing]
                of_listed = items.combine(np.minimum, self.of(part, listing), if_empty)
                # An unlisted item could be anything, so only a listed one for which the part is false decides an incomplete list.
                is_decided = items.complete | (items.has_items & (of_listed == CODE_FALSE))
                return np.where(is_decided, of_listed, CODE_UNKNOWN)
            case conditions.Some(listing, part):
                return CODE_TRUE - self.of(conditions.Every(listing, conditions.Not(part), if_empty=TRUE))
            case conditions.Same(field):
                return _evaluate_same(field, self._items[FIELDS[field].listing or ""])
            case conditions.Count(listing):
                return _evaluate_count(condition, self._items[listing])

    def _evaluate_atom(self, atom: conditions.Is | conditions.Order | conditions.Present, inside: str | None) -> Truths:
        field, classes = atom.field, self._classes[atom.field]
        if inside and FIELDS[field].listing is None:
            # A condition on nodes may also read a field of the deployment. Each node gets its deployment's truth.
            return np.repeat(self.of(atom), self._items[inside].counts)
        if (field, inside) not in self._codes:
            columns, count = (self._items[inside].columns, self._items[inside].total) if inside else (self._columns, self._rows)
            self._codes[field, inside] = encode_field(columns, field, count, classes.of).astype(np.intp)
        return np.array(classes.truths[atom], np.uint8).take(self._codes[field, inside])

    def _join(self, operation: np.ufunc, parts: Sequence[conditions.Condition], inside: str | None, neutral: Truth) -> Truths:
        truths = [self.of(part, inside) for part in parts or [conditions.Always(neutral)]]
        return reduce(operation, truths)


def _evaluate_count(count: conditions.Count, items: ListingItems) -> Truths:
    sizes, size_of_row = np.unique(items.counts, return_inverse=True)
    holds = partial(conditions.count_holds, count.operator, count.bound)
    if_partial = np.array([holds(size, complete=False) for size in sizes.tolist()], np.uint8)
    if_complete = np.array([holds(size, complete=True) for size in sizes.tolist()], np.uint8)
    return np.where(items.complete, if_complete[size_of_row], if_partial[size_of_row])


def _evaluate_same(field: str, items: ListingItems) -> Truths:
    """Return the truth of "all items have the same value in this field" for each row.

    Two known values that differ make it false. Otherwise it is true if the list is complete and no value is unknown. A complete list
    of a single node is true even if that node's value is unknown.
    """
    numbers = number_for_same(items.columns, field, items.total)
    is_unknown = numbers == 0
    # Unknown is 0, so a row's greatest number is a known value if it has any. The others are compared with that one.
    greatest = np.repeat(items.combine(np.maximum, numbers, 0), items.counts)
    differ = items.combine(np.logical_or, (numbers != greatest) & ~is_unknown, False)
    has_unknown = items.combine(np.logical_or, is_unknown, False)
    is_true = items.complete & (~has_unknown | (items.counts < 2))
    return np.select([differ, is_true], [CODE_FALSE, CODE_TRUE], CODE_UNKNOWN).astype(np.uint8)


def _spell_out(matrix: conditions.Matrix) -> conditions.Condition:
    """Return the condition for a vendor's table of combinations: a row lists the combination, and no row rules it out."""
    allowing: list[conditions.Condition] = [conditions.Always(matrix.unlisted)]
    excluding: list[conditions.Condition] = []
    for row in matrix.rows:
        matches = conditions.All(tuple(cell for cell in row.cells if cell is not None))
        (allowing if row.listed else excluding).append(matches)
    return conditions.All((conditions.Any(tuple(allowing)), conditions.Not(conditions.Any(tuple(excluding)))))
