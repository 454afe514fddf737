"""Partitions the values of a field into classes that no *atom*, a condition on that field alone, tells apart.

If the only atom is "service pack at least 2", then 0 and 1 are in one class, and 2 and 9 in another. Fleets store the class of a fact
instead of its value.

Class 0 is that of an unknown fact. A known or absent value also falls into it if every atom is unknown for it, as when a text without a
version is compared by order.
"""

from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple

from supportable.facts.conditions import Condition, InMatrix, Is, Matrix, Order, Present, compare, holds
from supportable.facts.fact import ABSENT, Absence, Value
from supportable.facts.fields import FIELDS
from supportable.facts.scopes import list_equated_values

Atom = Is | Order | Present
UNKNOWN_CLASS = 0

_FALSE, _UNKNOWN, _TRUE = range(3)
_ClassNumbers = dict[tuple[int, ...], int]
"""The number of each class found so far, by the truths that the atoms have for its values."""


class ValueClasses(NamedTuple):
    """The classes of one field.

    A value gets the class of the first test that it passes: `named`; `unordered`, if the field is ordered but the value is not; `below`
    (its order key is less than the bound, or equal if the flag is `True`); otherwise `other`. `truths` has, for each atom, its truth (0,
    1 or 2) per class.
    """

    field: str
    size: int
    absent: int
    named: Mapping[Value, int]
    unordered: int
    below: tuple[tuple[Any, bool, int], ...]
    other: int
    truths: Mapping[Atom, tuple[int, ...]]

    def of(self, value: Value | Absence) -> int:
        """Return the class of a known or absent value.

        >>> made = classes_of("workload.service_pack", [Order("workload.service_pack", "at_least", 2)])
        >>> [made.of(number) for number in (0, 1, 2, 9)], made.truths[Order("workload.service_pack", "at_least", 2)]
        ([1, 1, 2, 2], (1, 0, 2))
        """
        if isinstance(value, Absence):
            return self.absent
        named_class = self.named.get(value)
        if named_class is not None:
            return named_class
        key = FIELDS[self.field].order_key(value) if self.below else None
        if key is None:
            return self.unordered
        for bound, includes_bound, number in self.below:
            if key < bound or (includes_bound and key == bound):
                return number
        return self.other


def classes_read(conditions: Iterable[Condition], matrices: Mapping[str, Matrix]) -> dict[str, ValueClasses]:
    """Return the classes of each field that these conditions test, directly or through a matrix."""
    atoms: dict[str, dict[Atom, None]] = {}
    matrix_ids: dict[str, None] = {}
    for condition in conditions:
        match condition:
            case Is(field) | Order(field) | Present(field):
                atoms.setdefault(field, {})[condition] = None
            case InMatrix(name):
                matrix_ids[name] = None
            case _:
                pass
    for matrix in map(matrices.__getitem__, matrix_ids):
        for column in matrix.columns:
            atoms.setdefault(column, {})
        for row in matrix.rows:
            for cell in row.cells:
                if cell is not None:
                    atoms[cell.field][cell] = None
    return {field: classes_of(field, field_atoms) for field, field_atoms in atoms.items()}


def classes_of(field: str, atoms: Iterable[Atom]) -> ValueClasses:
    """Return the classes that these atoms make of the values of the field."""
    distinct_atoms = tuple(dict.fromkeys(atoms))
    kind = FIELDS[field].kind
    # Classes are numbered in the order in which they are found below.
    numbers: _ClassNumbers = {(_UNKNOWN,) * len(distinct_atoms): UNKNOWN_CLASS}
    absent = _register_class(numbers, (int(holds(atom, ABSENT)) for atom in distinct_atoms))
    named: dict[Value, int] = {}
    for value in _list_named_values(field, distinct_atoms):
        named[value] = _register_class(numbers, (int(holds(atom, value)) for atom in distinct_atoms))

    below: list[tuple[Any, bool, int]] = []
    if kind == "boolean":
        unordered = other = _register_class(numbers, (int(holds(atom, False)) for atom in distinct_atoms))
    elif kind in ("integer", "date"):
        below, other = _register_ranges(numbers, field, distinct_atoms)
        unordered = other
    elif kind == "version":
        unordered = _register_class(numbers, map(_truth_for_other_text, distinct_atoms))
        below, other = _register_ranges(numbers, field, distinct_atoms)
    else:
        unordered = other = _register_class(numbers, map(_truth_for_other_text, distinct_atoms))
        named = {value: number for value, number in named.items() if number != other}

    truths = {atom: tuple(class_truths[index] for class_truths in numbers) for index, atom in enumerate(distinct_atoms)}
    return ValueClasses(
        field=field, size=len(numbers), absent=absent, named=named, unordered=unordered, below=tuple(below), other=other, truths=truths
    )


def _register_class(numbers: _ClassNumbers, truths: Iterable[int]) -> int:
    """Return the number of the class with these truths, and add it to `numbers` if it is new."""
    return numbers.setdefault(tuple(truths), len(numbers))


def _truth_for_other_text(atom: Atom) -> int:
    """Return the truth of an atom for a text that no atom names, and that has no place in the field's order."""
    if isinstance(atom, Present):
        return _TRUE
    return _UNKNOWN if isinstance(atom, Order) else _FALSE


def _list_named_values(field: str, atoms: tuple[Atom, ...]) -> list[Value]:
    """Return the values that an atom tests by equality, and all values in the field's catalogue."""
    if FIELDS[field].kind in ("integer", "date"):
        # These are distinguished by order alone.
        return []
    if FIELDS[field].kind == "boolean":
        return [True]
    texts = [value for value in list_equated_values(atoms) if _is_valid_text(value)]
    return list(dict.fromkeys([*FIELDS[field].values, *texts]))


def _is_valid_text(value: Value) -> bool:
    # A lone half of a surrogate pair is in no UTF-8 text, so no fact equals it, and no table could hold it.
    return isinstance(value, str) and not any("\ud800" <= char <= "\udfff" for char in value)


def _register_ranges(numbers: _ClassNumbers, field: str, atoms: tuple[Atom, ...]) -> tuple[list[tuple[Any, bool, int]], int]:
    """Register the classes of an ordered field, and return `ValueClasses.below` and the class above its last bound.

    The values that the atoms mention are *points* on a line. Each point and each gap has a *rank*, within which no truth changes.
    With the points 2 and 5, the ranks 0 to 4 are: below 2, exactly 2, between the two, exactly 5, and above 5.
    """
    order_key = FIELDS[field].order_key
    # An `Is` of a version compares texts, not order keys, so its values are in `ValueClasses.named` instead.
    equates_by_key = FIELDS[field].kind != "version"
    mentioned = [atom.bound for atom in atoms if isinstance(atom, Order)]
    if equates_by_key:
        mentioned += list_equated_values(atoms)
    points: list[Any] = sorted({point for point in map(order_key, mentioned) if point is not None})
    rank_of_point: dict[Any, int] = {point: 2 * index + 1 for index, point in enumerate(points)}
    ranks = range(2 * len(points) + 1)

    def list_truths_by_rank(atom: Atom) -> list[int]:
        match atom:
            case Present():
                return [_TRUE] * len(ranks)
            case Is():
                values = list_equated_values([atom]) if equates_by_key else []
                equal_ranks = {rank_of_point[order_key(value)] for value in values}
                return [_TRUE if rank in equal_ranks else _FALSE for rank in ranks]
            case Order(_, operator, bound):
                bound_rank = rank_of_point.get(order_key(bound))
                if bound_rank is None:
                    return [_UNKNOWN] * len(ranks)
                return [_TRUE if compare(operator, rank, bound_rank) else _FALSE for rank in ranks]

    truths = [list_truths_by_rank(atom) for atom in atoms]
    classes = [_register_class(numbers, (atom_truths[rank] for atom_truths in truths)) for rank in ranks]
    below = []
    for rank in ranks[:-1]:
        if classes[rank] != classes[rank + 1]:
            is_point = rank % 2 == 1
            below.append((points[rank // 2], is_point, classes[rank]))
    return below, classes[-1]
