"""Compile the conditions of rules into lookup tables, so that a few table lookups evaluate all of them for a row.

A condition is false (0), unknown (1) or true (2). So "and" is the minimum, "or" the maximum, and "not" is 2 minus the truth.

An *input* is an array with a small number, a *code*, for each row. The usual input is the class of a field's value (`codes.py`): if the
only test is "service pack at least 2", the codes 0, 1 and 2 mean unknown, below 2, and 2 or more. Each input is computed by a `LookupStep`
(`lookup_steps.py`), and is known by that step's index. This module only plans the steps and fills the tables; `run_tables.py` runs them.

`compile_layer` is the entry point:

1. Each condition comes as a `Formula`: an "and" of parts. An "or" is stored negated, because "not any" is "all not".
2. The inputs are divided into small groups, so that each part reads only one group. A part that does not fit becomes an input of its own
   (`InputScope.derive`), computed by one table or, if that would be too large, in several steps.
3. Each group gets a table. For every combination of its codes, it has two bits for each formula: "its parts in this group are not false"
   and "they are true". The bitwise "and" of a row's entries in all groups gives the truth of every formula.

For example, let bit 0 be "service pack at least 2, and fencing is enabled", and bit 1 "fencing is enabled". The two inputs have three codes
each and share one group, so its table has 9 entries, and a row's index is 3 * the code of the service pack + the code of fencing:

    service pack    fencing         index    not false    true
    1 (code 1)      enabled (2)     5        0b10         0b10    bit 0 is false, bit 1 true
    4 (code 2)      unknown (0)     6        0b11         0b00    both are unknown
    4 (code 2)      enabled (2)     8        0b11         0b11    both are true

A *listing* is a list in a deployment, such as its nodes. A *matrix* is a vendor's table of supported combinations.
"""

from collections.abc import Iterable, Mapping
from functools import reduce
from math import prod
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from supportable.facts import conditions
from supportable.facts.fields import FIELDS
from supportable.fleet.engines import lookup_steps
from supportable.fleet.engines.codes import smallest_type
from supportable.policy.engine.compile import CODE_FALSE, CODE_TRUE, CODE_UNKNOWN
from supportable.policy.engine.value_classes import ValueClasses

GROUP_BYTES = 1 << 17
GROUP_MAX, GROUP_MIN = 4096, 256
"""A group may have as many combinations of codes as fit in `GROUP_BYTES`, but that limit is kept between these two."""
DERIVED_MAX = 1 << 18
"""The most entries in the table of a part that becomes an input of its own."""
STATES_MAX = 1 << 13
"""The most states while a large matrix is read column by column."""
Truths = NDArray[np.uint8]
_IDENTITY = np.array([0, 1, 2], np.uint8)
"""The truth for each code of an input whose codes are truths already."""


class Formula(NamedTuple):
    """A conjunction of parts, each with its required truth value. If `negated`, it represents the opposite of the condition."""

    parts: tuple[tuple[conditions.Condition, bool], ...]
    negated: bool


def formula_of(condition: conditions.Condition, either_way: bool = True) -> Formula:
    """Return the condition as an "and" of parts, or its opposite where that has more parts (and `either_way` allows it).

    "A and not B" has the parts (A, True) and (B, False). "A or B" would be a single part that reads the inputs of both, so it becomes
    the negated formula with the parts (A, False) and (B, False), which can go into different groups.
    """
    straight, opposite = tuple(_conjuncts(condition, True)), tuple(_conjuncts(condition, False))
    if either_way and len(straight) == 1 and len(opposite) > 1:
        return Formula(opposite, negated=True)
    return Formula(straight, negated=False)


def _conjuncts(condition: conditions.Condition, wanted_truth: bool) -> Iterable[tuple[conditions.Condition, bool]]:
    match condition:
        case conditions.All(parts) if wanted_truth:
            for part in parts:
                yield from _conjuncts(part, True)
        case conditions.Any(parts) if not wanted_truth:
            for part in parts:
                yield from _conjuncts(part, False)
        case conditions.Not(part):
            yield from _conjuncts(part, not wanted_truth)
        case _:
            yield condition, wanted_truth


class InputScope:
    """Collects the inputs that conditions read: those on the deployment, or on the items of a listing (`above` is then the deployment's).

    `slots` maps each "every" or "some" condition to its listing and to its bit in that listing's words. `counts` has the numbers with which
    each listing's length is compared. A *leaf* is a condition whose truth follows from one input, such as "service pack at least 2".

    Asking what a condition reads (`field`, `leaf`, `reads`) adds the steps for those inputs. After `derive`, the condition reads only its
    new input.
    """

    def __init__(
        self,
        classes: Mapping[str, ValueClasses],
        matrices: Mapping[str, conditions.Matrix],
        above: InputScope | None = None,
        slots: Mapping[conditions.Condition, tuple[str, int]] | None = None,
        counts: Mapping[str, tuple[int, ...]] | None = None,
    ) -> None:
        self.classes = classes
        self.matrices = matrices
        self.above = above
        self.slots = slots or {}
        self.counts = counts or {}
        self.steps: list[lookup_steps.LookupStep] = []
        self.sizes: list[int] = []
        self._index_by_step: dict[tuple[type, lookup_steps.LookupStep], int] = {}
        self._leaves: dict[conditions.Condition, tuple[int, Truths] | None] = {}
        self._reads: dict[conditions.Condition, frozenset[int]] = {}

    def _add_input(self, step: lookup_steps.LookupStep, size: int) -> int:
        """Return the index of the input that a step computes, with `size` codes. An equal step is reused, unless it is a table."""
        next_index = len(self.steps)
        # Named tuples of different types compare equal if their values do, so the type is part of the key.
        step_index = (
            next_index if isinstance(step, lookup_steps.TableCodes) else self._index_by_step.setdefault((type(step), step), next_index)
        )
        if step_index == len(self.steps):
            self.steps.append(step)
            self.sizes.append(size)
        return step_index

    def field(self, name: str) -> int:
        """Return the input that holds the codes of a field."""
        size = self.classes[name].size
        if self.above is not None and FIELDS[name].listing is None:
            return self._add_input(lookup_steps.DeploymentCodes(self.above.field(name)), size)
        return self._add_input(lookup_steps.FieldCodes(name), size)

    def leaf(self, condition: conditions.Condition) -> tuple[int, Truths] | None:
        """Return the single input that determines a condition and the truth for each code, or `None` for a compound condition.

        If "service pack at least 2" is the only test of its field, its truths are [1, 0, 2]: unknown, false and true.
        """
        if condition not in self._leaves:
            self._leaves[condition] = self._find_leaf(condition)
        return self._leaves[condition]

    def _find_leaf(self, condition: conditions.Condition) -> tuple[int, Truths] | None:
        match condition:
            case conditions.Is(field) | conditions.Order(field) | conditions.Present(field):
                return self.field(field), np.array(self.classes[field].truths[condition], np.uint8)
            case conditions.Same(field):
                return self._add_input(lookup_steps.SameCodes(field), 3), _IDENTITY
            case conditions.Count(listing, "even" | "odd" as parity):
                return self._add_input(lookup_steps.OddCodes(listing), 3), _IDENTITY if parity == "odd" else 2 - _IDENTITY
            case conditions.Count(listing, operator, bound):
                bounds = self.counts[listing]
                truths = np.array([_truth_of_count(operator, bound, code, bounds) for code in range(2 * (len(bounds) + 1))], np.uint8)
                return self._add_input(lookup_steps.SizeCodes(listing, bounds), len(truths)), truths
            case conditions.Every() | conditions.Some():
                listing, slot = self.slots[condition]
                # The slot of "some node is virtual" holds "every node is not virtual", so its truth is inverted.
                truths = _IDENTITY if isinstance(condition, conditions.Every) else 2 - _IDENTITY
                return self._add_input(lookup_steps.ItemTestCodes(listing, slot), 3), truths
            case conditions.Always() | conditions.All() | conditions.Any() | conditions.Not() | conditions.InMatrix():
                return None

    def reads(self, condition: conditions.Condition) -> frozenset[int]:
        """Return the inputs that a condition reads."""
        if condition not in self._reads:
            self._reads[condition] = self._reads_of(condition)
        return self._reads[condition]

    def _reads_of(self, condition: conditions.Condition) -> frozenset[int]:
        leaf = self.leaf(condition)
        if leaf is not None:
            input_index, _ = leaf
            return frozenset((input_index,))
        match condition:
            case conditions.All(parts) | conditions.Any(parts):
                return frozenset[int]().union(*(self.reads(part) for part in parts))
            case conditions.Not(part):
                return self.reads(part)
            case conditions.InMatrix(name):
                all_cells = [cell for row in self.matrices[name].rows for cell in row.cells]
                cells = {cell for cell in all_cells if cell is not None}
                return frozenset(self.field(cell.field) for cell in cells)
            case _:
                return frozenset()

    def size(self, inputs: Iterable[int]) -> int:
        """Return how many combinations of codes these inputs have."""
        return prod(self.sizes[input_index] for input_index in inputs)

    def strides(self, inputs: tuple[int, ...]) -> tuple[int, ...]:
        """Return each input's multiplier in the index of a combination; the last input varies fastest."""
        return tuple(self.size(inputs[at + 1 :]) for at in range(len(inputs)))

    def table(self, condition: conditions.Condition, inputs: tuple[int, ...]) -> Truths:
        """Return the truth of a condition for every combination of the codes of `inputs`, among which are all it reads."""
        shape = tuple(self.sizes[input_index] for input_index in inputs)
        return np.broadcast_to(self._truths(condition, inputs), shape).ravel()

    def _truths(self, condition: conditions.Condition, inputs: tuple[int, ...]) -> Truths:
        """Return the truths of a condition with an axis for each input. The axis of an input that it does not read has length 1."""
        leaf = self.leaf(condition)
        if leaf is not None:
            input_index, truths = leaf
            # The truths lie along their input's axis, so that NumPy broadcasts them over the codes of the other inputs.
            axis = inputs.index(input_index)
            return truths.reshape(tuple(len(truths) if at == axis else 1 for at in range(len(inputs))))
        all_true = np.full((1,) * len(inputs), 2, np.uint8)
        match condition:
            case conditions.All(parts):
                return reduce(np.minimum, (self._truths(part, inputs) for part in parts), all_true)
            case conditions.Any(parts):
                return reduce(np.maximum, (self._truths(part, inputs) for part in parts), all_true * 0)
            case conditions.Not(part):
                return 2 - self._truths(part, inputs)
            case conditions.InMatrix(name):
                return self._matrix_truths(self.matrices[name], inputs, all_true)
            case conditions.Always(truth):
                return np.full_like(all_true, int(truth))
        raise AssertionError(condition)

    def _matrix_truths(self, matrix: conditions.Matrix, inputs: tuple[int, ...], all_true: Truths) -> Truths:
        """A matrix holds if a row lists the combination and no row rules it out. `matrix.unlisted` is the truth if none lists it."""
        listed, ruled_out = np.full_like(all_true, int(matrix.unlisted)), all_true * 0
        for row in matrix.rows:
            truth = reduce(np.minimum, (self._truths(cell, inputs) for cell in row.cells if cell is not None), all_true)
            if row.listed:
                listed = np.maximum(listed, truth)
            else:
                ruled_out = np.maximum(ruled_out, truth)
        return np.minimum(listed, 2 - ruled_out)

    def derive(self, condition: conditions.Condition) -> None:
        """Turn the condition into a leaf, by adding an input whose codes are its three truths.

        It then adds only a factor of 3 to the size of its group, however many inputs it read before. That takes one table if they have
        at most `DERIVED_MAX` combinations; a larger condition is taken apart.
        """
        if self.leaf(condition) is not None:
            return
        inputs = tuple(sorted(self.reads(condition)))
        if len(inputs) == 1 or self.size(inputs) <= DERIVED_MAX:
            step_index = self._add_input(lookup_steps.TableCodes(inputs, self.strides(inputs), self.table(condition, inputs)), 3)
        elif isinstance(condition, conditions.InMatrix):
            step_index = self._derive_large_matrix(self.matrices[condition.matrix], inputs)
        elif isinstance(condition, conditions.Not):
            self.derive(condition.part)
            inner, truths = self._derived_leaf(condition.part)
            step_index = self._add_input(lookup_steps.TableCodes((inner,), (1,), 2 - truths), 3)
        else:
            assert isinstance(condition, conditions.All | conditions.Any)
            step_index = self._derive_in_batches(condition)
        self._leaves[condition] = (step_index, _IDENTITY)
        self._reads.clear()  # Each condition that contains this one now reads other inputs.

    def _derived_leaf(self, condition: conditions.Condition) -> tuple[int, Truths]:
        leaf = self.leaf(condition)
        assert leaf is not None  # `derive` has made it one.
        return leaf

    def _derive_in_batches(self, condition: conditions.All | conditions.Any) -> int:
        """Return the input for a large "and" or "or": each batch of its parts gets a table, and their results are joined."""
        batches: list[list[conditions.Condition]] = []
        for part in condition.parts:
            if len(self.reads(part)) > 1 and self.size(self.reads(part)) > DERIVED_MAX:
                self.derive(part)
            extended_batch = [*batches[-1], part] if batches else []
            if extended_batch and self.size(frozenset[int]().union(*map(self.reads, extended_batch))) <= DERIVED_MAX:
                batches[-1] = extended_batch
            else:
                batches.append([part])
        inputs = []
        for batch in batches:
            combined = type(condition)(tuple(batch))
            self.derive(combined)
            input_index, _ = self._derived_leaf(combined)
            inputs.append(input_index)
        return self._add_input(lookup_steps.JoinCodes(tuple(inputs), isinstance(condition, conditions.All)), 3)

    def _derive_large_matrix(self, matrix: conditions.Matrix, inputs: tuple[int, ...]) -> int:
        """Return the input for a matrix of which the dense table would be too large: "a row lists it" and "no row rules it out"."""
        listed = self._derive_any_row([row for row in matrix.rows if row.listed], inputs)
        ruled_out = self._derive_any_row([row for row in matrix.rows if not row.listed], inputs)
        # The formula of `_matrix_truths`, for the 3 * 3 combinations of these two truths.
        is_listed, is_not_ruled_out = np.meshgrid(np.maximum(_IDENTITY, int(matrix.unlisted)), 2 - _IDENTITY, indexing="ij")
        return self._add_input(lookup_steps.TableCodes((listed, ruled_out), (3, 1), np.minimum(is_listed, is_not_ruled_out).ravel()), 3)

    def _derive_any_row(self, rows: list[conditions.Row], inputs: tuple[int, ...]) -> int:
        """Return the input for "any of these rows of a matrix matches", read column by column.

        After each column, a *state* has two bits for each row: its cells so far are not false, and they are true. One table for each column
        leads from the previous state and the column's code to the next state. Equal states are merged, which keeps the tables small. With
        too many states, the rows are split in half; eight rows have at most 3 ** 8 states.
        """
        if not rows:
            return self._add_input(lookup_steps.TableCodes(inputs[:1], (1,), np.zeros(self.sizes[inputs[0]], np.uint8)), 3)
        # `states` has a line of bytes for each distinct state, with four rows of the matrix to a byte.
        states = np.full((1, (len(rows) + 3) // 4), 255, np.uint8)  # At first, every row is true.
        state_input = None  # The input that holds the state after the previous column.
        for column in inputs:
            size = self.sizes[column]
            cells = self._cell_bits(rows, column, size)
            # One line for each pair of a state and a code, at the index `state * size + code`.
            next_states = (states[:, None, :] & cells[None, :, :]).reshape(-1, states.shape[1])
            # View each line as a single value, so that `unique` compares whole states.
            as_bytes = next_states.view(np.dtype((np.void, next_states.shape[1])))
            distinct_states, state_numbers = np.unique(as_bytes, return_inverse=True)
            if len(distinct_states) > STATES_MAX and len(rows) > 8:
                halves = rows[: len(rows) // 2], rows[len(rows) // 2 :]
                return self._add_input(lookup_steps.JoinCodes(tuple(self._derive_any_row(half, inputs) for half in halves), least=False), 3)
            states = distinct_states.view(np.uint8).reshape(len(distinct_states), states.shape[1])
            step_inputs, strides = ((column,), (1,)) if state_input is None else ((state_input, column), (size, 1))
            table = state_numbers.reshape(-1).astype(smallest_type(len(states)))
            state_input = self._add_input(lookup_steps.TableCodes(step_inputs, strides, table), len(states))
        assert state_input is not None
        # The truth of a final state: 1 if any row is not false (the even bits), plus 1 if any is true (the odd bits).
        flags = np.unpackbits(states, axis=1)[:, : 2 * len(rows)]
        truths = flags[:, 0::2].max(axis=1, initial=0) + flags[:, 1::2].max(axis=1, initial=0)
        return self._add_input(lookup_steps.TableCodes((state_input,), (1,), truths.astype(np.uint8)), 3)

    def _cell_bits(self, rows: list[conditions.Row], column: int, size: int) -> NDArray[np.uint8]:
        """Return the truth of one column's cells for each of its codes, as two bits per row: not false, and true."""
        flags = np.ones((size, 2 * len(rows)), np.uint8)
        for row_index, row in enumerate(rows):
            for cell in row.cells:
                leaf = self.leaf(cell) if cell is not None else None
                if leaf is None:
                    continue
                input_index, truths = leaf
                if input_index == column:
                    flags[:, 2 * row_index] &= truths != CODE_FALSE
                    flags[:, 2 * row_index + 1] &= truths == CODE_TRUE
        return np.packbits(flags, axis=1)


def _truth_of_count(operator: str, bound: int, code: int, bounds: tuple[int, ...]) -> int:
    """Return the truth of a condition such as "at least 2 nodes" for a code of `SizeCodes`.

    Fewer than 2 nodes (the codes 0 and 1) make it false only if the list is complete:

    >>> [_truth_of_count("at_least", 2, code, (2, 3)) for code in range(6)]
    [1, 0, 2, 2, 2, 2]
    """
    bounds_reached, complete = divmod(code, 2)
    # All counts with this code compare alike, so any will do; -1 stands for those below the first bound.
    sample_count = bounds[bounds_reached - 1] if bounds_reached else -1
    holds_as_listed = conditions.compare(operator, sample_count, bound)
    # An incomplete list may have any number of further items.
    holds_with_more = holds_as_listed if complete else conditions.compare(operator, bound + 1, bound)
    if holds_as_listed is not holds_with_more:
        return CODE_UNKNOWN
    return CODE_TRUE if holds_as_listed else CODE_FALSE


def compile_layer(scope: InputScope, formulas: Mapping[int, Formula], words: int) -> lookup_steps.LookupLayer:
    """Return the tables of formulas by the number of their bit; `words` is how many 64-bit words hold all bits."""
    parts = list(dict.fromkeys(part for formula in formulas.values() for part, _ in formula.parts))
    # An entry takes 16 bytes for each word: 8 for "not false" and 8 for "true".
    combinations_max = min(GROUP_MAX, max(GROUP_MIN, GROUP_BYTES // (16 * words)))
    clusters = _find_clusters(scope, parts, combinations_max)
    groups = _pack_groups(scope, clusters, combinations_max)
    group_of_input = {input_index: group_index for group_index, group in enumerate(groups) for input_index in group}
    # The parts by group, and then by their formula's bit. Those that read no input are under `None`.
    by_group: dict[int | None, dict[int, list[tuple[conditions.Condition, bool]]]] = {}
    for bit, formula in formulas.items():
        for part, wanted_truth in formula.parts:
            reads = scope.reads(part)
            group_index = group_of_input[next(iter(reads))] if reads else None
            by_group.setdefault(group_index, {}).setdefault(bit, []).append((part, wanted_truth))
    constant = _fill_group_table(scope, by_group.pop(None, {}), (), words)[0]
    group_tables = [
        lookup_steps.GroupTable(inputs, scope.strides(inputs), _fill_group_table(scope, by_group.get(group_index, {}), inputs, words))
        for group_index, inputs in enumerate(groups)
    ]
    return lookup_steps.LookupLayer(steps=tuple(scope.steps), groups=tuple(group_tables), words=words, constant=constant)


def _find_clusters(scope: InputScope, parts: list[conditions.Condition], limit: int) -> list[frozenset[int]]:
    """Return the sets of inputs that must share a group. A part that would make its set too large becomes an input.

    If one part reads the inputs 0 and 1, another 1 and 2, and a third only 3, the clusters are {0, 1, 2} and {3}. If 0, 1 and 2 have more
    than `limit` combinations, one of the first two parts is derived, and its new input is a cluster of its own.
    """
    cluster_of_input: dict[int, frozenset[int]] = {}
    # Smallest first: each part that fits saves one step per row.
    for part in sorted(parts, key=lambda part: scope.size(scope.reads(part))):
        reads = scope.reads(part)
        merged = reads.union(*(cluster_of_input.get(input_index, frozenset((input_index,))) for input_index in reads))
        if len(reads) > 1 and scope.size(merged) > limit:
            scope.derive(part)
            merged = scope.reads(part)
        if len(reads) == 1 and scope.size(reads) > limit:
            merged = reads
        cluster_of_input.update(dict.fromkeys(merged, merged))
    # Deriving a part can also derive a subcondition of an earlier part, which then reads different inputs.
    for part in parts:
        reads = scope.reads(part)
        if reads and not reads <= cluster_of_input.get(min(reads), frozenset()):
            return _find_clusters(scope, parts, limit)
    return list(dict.fromkeys(cluster_of_input.values()))


def _pack_groups(scope: InputScope, clusters: list[frozenset[int]], limit: int) -> list[tuple[int, ...]]:
    """Pack clusters into groups within the size limit, largest first, each into the fullest group in which it fits."""
    groups: list[frozenset[int]] = []
    for cluster in sorted(clusters, key=lambda cluster: (-scope.size(cluster), sorted(cluster))):
        fitting = [at for at, group in enumerate(groups) if scope.size(group | cluster) <= limit]
        if fitting:
            best = max(fitting, key=lambda at: scope.size(groups[at]))
            groups[best] |= cluster
        else:
            groups.append(cluster)
    return [tuple(sorted(group)) for group in groups]


def _fill_group_table(
    scope: InputScope, by_bit: Mapping[int, list[tuple[conditions.Condition, bool]]], inputs: tuple[int, ...], words: int
) -> NDArray[np.uint64]:
    """Return the "not false" and the "true" words for every combination of the codes of `inputs`. All bits start as 1."""
    size = scope.size(inputs)
    tables: dict[tuple[conditions.Condition, bool], Truths] = {}
    # The axes: not false or true, the byte within the words, and the combination of codes.
    octets = np.full((2, 8 * words, size), 0xFF, np.uint8)
    for bit, parts in by_bit.items():
        for part, wanted_truth in parts:
            if (part, wanted_truth) not in tables:
                table = scope.table(part, inputs)
                tables[part, wanted_truth] = table if wanted_truth else 2 - table
        truth = reduce(np.minimum, (tables[part] for part in parts))
        # Clear the "not false" bit where the formula is false, and the "true" bit where it is not true.
        mask = np.uint8(1 << bit % 8)
        octets[0, bit // 8] ^= (truth == CODE_FALSE) * mask
        octets[1, bit // 8] ^= (truth != CODE_TRUE) * mask
    return np.ascontiguousarray(octets.reshape(16 * words, size).T).view(np.uint64)
