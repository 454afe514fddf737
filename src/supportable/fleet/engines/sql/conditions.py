"""Translates the conditions of vendors' rules into SQL expressions over the columns of a fleet. `query.py` assembles the query.

A truth value is 0 (false), 1 (unknown) or 2 (true), and never NULL. So "and" is `least`, "or" is `greatest`, and "not" is `2 - x`.
Expressions are strings, and one that is only digits is a constant, which is folded away where possible:

>>> least(["a", "2", "b"]), least(["a", "0"])
('least(a, b)', '0')

Only `Same` compares the values themselves. Other conditions on a field read its *class code* (see `classes.py`). The expressions use
these columns, made in three stages:

1. `v0`, `v1`, ...: the sort key of each version.
2. `f0`, ...: the class code of each field. For each listing (a list of items, such as the nodes): `n0` is its length, `w0` whether it is
   complete, and `p0` a list with the class codes of each item, packed into the bits of integers.
3. `c0`, ...: conditions that are computed once and then read. This takes further stages if one reads another.

A *whole* field or condition is about the deployment as a whole, rather than one item. Within `p0`, a *word* is an integer that holds the
codes of several fields of one item. `_write_` methods return the SQL that computes something, and `_read_` methods the column that has it.
"""

from collections import Counter
from collections.abc import Callable, Iterable, Mapping
from functools import partial
from itertools import chain
from typing import NamedTuple

from supportable.facts import conditions
from supportable.facts.fields import FIELDS
from supportable.fleet.engines.sql import syntax
from supportable.fleet.engines.sql.classes import class_code
from supportable.fleet.engines.sql.matrix_walk import compile_walk
from supportable.fleet.rows.normal_form import absent_column, complete_column
from supportable.policy.engine.value_classes import UNKNOWN_CLASS, ValueClasses, classes_read

_DEPTH_MAX = 20
"""A condition that is nested more deeply gets a column of its own."""
_BITS_IN_WORD = 30
_SIGNS = {"at_least": ">=", "at_most": "<=", "above": ">", "below": "<"}

ColumnWriter = Callable[[], str]
"""Writes the expression of a column. It is a function, so that `ConditionWriter.traced` can record which columns it reads."""


class TableColumns(NamedTuple):
    """The columns that a relation has: those of the whole row, and the members of the structs of each listing."""

    whole: frozenset[str]
    items: Mapping[str, frozenset[str]]


class _BitPosition(NamedTuple):
    """The location of an item field's code in the item's words: the word, the first bit and the number of bits."""

    word: int
    first: int
    bits: int


def least(parts: Iterable[str]) -> str:
    """Return the least of numbers from 0 to 2 that are never NULL (or of other numbers, when none of them is a literal)."""
    operands = [part for part in dict.fromkeys(parts) if part != "2"]
    return "0" if "0" in operands else _write_call("least", operands, "2")


def greatest(parts: Iterable[str]) -> str:
    """Return the greatest of numbers from 0 that are never NULL."""
    operands = [part for part in dict.fromkeys(parts) if part != "0"]
    return _write_call("greatest", operands, "0")


def _any_true(truths: list[str]) -> str:
    return "2" if "2" in truths else greatest(truths)


def _negate(truth: str) -> str:
    return str(2 - int(truth)) if truth.isdigit() else f"(2 - {truth})"


def _write_call(function: str, parts: list[str], neutral: str) -> str:
    if len(parts) > 1:
        return f"{function}({', '.join(parts)})"
    return parts[0] if parts else neutral


def table_of_two(table: tuple[tuple[int, ...], ...], row: str, column: str) -> str:
    """Return the entry of a table of three by three."""
    if row.isdigit():
        return syntax.lookup(table[int(row)], column)
    if column.isdigit():
        return syntax.lookup(tuple(line[int(column)] for line in table), row)
    return syntax.lookup(tuple(chain.from_iterable(table)), f"3 * {row} + {column}")


class ConditionWriter:
    """The SQL expressions of a set of conditions (`roots`). `matrices` are the vendors' tables of combinations to which they refer.

    `truth` reads the columns of `stages`. Writing an expression has one side effect: `read` records each column that it uses, for `traced`.
    """

    def __init__(self, roots: list[conditions.Condition], matrices: tuple[conditions.Matrix, ...], columns: TableColumns) -> None:
        self.columns = columns
        self.matrices = {matrix.id: matrix for matrix in matrices}
        # For each field: its classes, and the truth of each test for each class.
        self.classes = classes_read(_list_distinct_conditions(roots), self.matrices)
        self.item_bits = _pack_item_fields(self.classes, columns)
        self.listing_numbers = {listing: number for number, listing in enumerate(_find_listings(roots))}
        whole_fields = [field for field in self.classes if FIELDS[field].listing is None]
        self.code_columns = {field: f"f{number}" for number, field in enumerate(whole_fields)}
        numbered_versions = [(number, field) for number, field in enumerate(whole_fields) if FIELDS[field].kind == "version"]
        self.sort_key_columns = {field: f"v{number}" for number, field in numbered_versions if field in columns.whole}
        self._columns_read: dict[str, None] = {}
        self.own_columns, self.own_column_stages = self._choose_own_columns(roots)

    def read(self, name: str) -> str:
        """Return a column of an earlier stage."""
        self._columns_read[name] = None
        return syntax.identifier(name)

    def traced(self, column: ColumnWriter) -> tuple[str, tuple[str, ...]]:
        """Return the expression of a column, and the columns that it reads."""
        self._columns_read = {}
        text = column()
        return text, tuple(self._columns_read)

    def truth(self, condition: conditions.Condition) -> str:
        """Return the expression of a condition about a whole deployment."""
        return self._truth(condition, None)

    def stages(self) -> list[dict[str, ColumnWriter]]:
        """Return the columns to make, stage by stage; a stage reads only the stages before it."""
        sort_keys: dict[str, ColumnWriter] = {}
        class_codes: dict[str, ColumnWriter] = {}
        for field, name in self.code_columns.items():
            if field in self.sort_key_columns:
                sort_keys[self.sort_key_columns[field]] = partial(self._write_sort_key, field)
            class_codes[name] = partial(self._write_deployment_code, field)
        for listing, number in self.listing_numbers.items():
            class_codes[f"n{number}"] = partial(self._write_size, listing)
            class_codes[f"w{number}"] = partial(self._write_complete, listing)
            if listing in self.columns.whole and any(FIELDS[field].listing == listing for field in self.item_bits):
                class_codes[f"p{number}"] = partial(self._write_item_codes, listing)
        shared_conditions: list[dict[str, ColumnWriter]] = [
            {self.own_columns[condition]: partial(self._write, condition, None) for condition in stage} for stage in self.own_column_stages
        ]
        return [sort_keys, class_codes, *shared_conditions]

    # Layout and planning

    def _choose_own_columns(
        self, roots: list[conditions.Condition]
    ) -> tuple[dict[conditions.Condition, str], list[list[conditions.Condition]]]:
        """Return the conditions that get a column (`c0`, ...) with its name, and the same conditions stage by stage.

        These are the ones that are used twice, that would be computed again for each item, or that are nested too deeply.
        """
        uses: Counter[conditions.Condition] = Counter(roots)
        within_item_tests: set[conditions.Condition] = set()
        distinct = _list_distinct_conditions(roots)
        for condition in distinct:
            uses.update(conditions.parts_of(condition))
            if isinstance(condition, (conditions.Every, conditions.Some)):
                within_item_tests.update(self._list_deployment_parts(condition.part))

        names: dict[conditions.Condition, str] = {}
        stages: list[list[conditions.Condition]] = []
        # For each condition: the first of these stages that can use it, and how deeply its expression is nested there.
        first_stage: dict[conditions.Condition, int] = {}
        depths: dict[conditions.Condition, int] = {}
        for condition in distinct:
            stage = max((first_stage[part] for part in conditions.parts_of(condition)), default=0)
            depth = max((depths[part] for part in conditions.parts_of(condition)), default=0) + 1
            # A test of one field is a single lookup, and a condition on an item has no single truth for the row.
            can_be_column = not isinstance(
                condition, (conditions.Is, conditions.Order, conditions.Present, conditions.Always)
            ) and self._is_about_deployment(condition)
            needs_column = uses[condition] > 1 or condition in within_item_tests or depth > _DEPTH_MAX
            if can_be_column and needs_column:
                names[condition] = f"c{len(names)}"
                while len(stages) <= stage:
                    stages.append([])
                stages[stage].append(condition)
                first_stage[condition], depths[condition] = stage + 1, 0  # Only a later stage can read the column.
            else:
                first_stage[condition], depths[condition] = stage, depth
        return names, stages

    def _is_about_deployment(self, condition: conditions.Condition) -> bool:
        """Whether a condition concerns the whole deployment, wherever it appears."""
        match condition:
            case conditions.Is(field) | conditions.Order(field) | conditions.Present(field):
                return FIELDS[field].listing is None
            case conditions.InMatrix(name):
                return all(FIELDS[column].listing is None for column in self.matrices[name].columns)
            case conditions.All(parts) | conditions.Any(parts):
                return all(map(self._is_about_deployment, parts))
            case conditions.Not(part):
                return self._is_about_deployment(part)
            case _:
                return True  # `Every`, `Some`, `Count` and `Same` are about a listing as a whole, and `Always` is a constant.

    def _list_deployment_parts(self, condition: conditions.Condition) -> list[conditions.Condition]:
        """Return the largest parts of a condition that do not depend on an item."""
        if self._is_about_deployment(condition):
            return [condition]
        return [inner for part in conditions.parts_of(condition) for inner in self._list_deployment_parts(part)]

    # Class codes of values

    def _write_sort_key(self, field: str) -> str:
        return syntax.version(self.read(field))

    def _write_deployment_code(self, field: str) -> str:
        value = self.read(field) if field in self.columns.whole else None
        absent = self.read(absent_column(field)) if absent_column(field) in self.columns.whole else None
        order = self.read(self.sort_key_columns[field]) if field in self.sort_key_columns else value
        return class_code(self.classes[field], value, absent, order)

    def _write_item_code(self, field: str) -> str:
        members = self.columns.items[FIELDS[field].listing or ""]
        value = syntax.member("item", field) if field in members else None
        absent = syntax.member("item", absent_column(field)) if absent_column(field) in members else None
        if value is None or FIELDS[field].kind != "version":
            return class_code(self.classes[field], value, absent, value)
        return syntax.let("version", syntax.version(value), class_code(self.classes[field], value, absent, "version"))

    def _write_item_codes(self, listing: str) -> str:
        """Return the list of the items' codes: a number for each item, or a struct of numbers where one is too small."""
        words: dict[int, list[str]] = {}
        for field, place in self.item_bits.items():
            if FIELDS[field].listing == listing:
                words.setdefault(place.word, []).append(f"({self._write_item_code(field)}) * {1 << place.first}")
        sums = [" + ".join(terms) for terms in words.values()]
        body = sums[0] if len(sums) == 1 else syntax.struct_of({f"w{word}": text for word, text in zip(words, sums, strict=True)})
        return syntax.map_items(self.read(listing), "item", body)

    def _code(self, field: str, listing: str | None) -> str:
        """Return the class code of a field; inside a listing, that of the current item."""
        field_listing = FIELDS[field].listing
        if field_listing is None:
            return self.read(self.code_columns[field])
        if field_listing != listing or field not in self.item_bits:
            return str(UNKNOWN_CLASS)
        place = self.item_bits[field]
        has_one_word = all(place.word == 0 for name, place in self.item_bits.items() if FIELDS[name].listing == field_listing)
        word = "item" if has_one_word else syntax.member("item", f"w{place.word}")
        return syntax.shifted(word, str(place.first), (1 << place.bits) - 1)

    # Conditions

    def _truth(self, condition: conditions.Condition, listing: str | None) -> str:
        name = self.own_columns.get(condition)
        return self._write(condition, listing) if name is None else self.read(name)

    def _write(self, condition: conditions.Condition, listing: str | None) -> str:
        """Return the expression of a condition. Within a test of each item of a `listing`, the SQL variable `item` has its codes."""
        match condition:
            case conditions.Always(truth):
                return str(int(truth))
            case conditions.Is(field) | conditions.Order(field) | conditions.Present(field):
                return syntax.pick(self.classes[field].truths[condition], self._code(field, listing))
            case conditions.All(parts):
                return least(self._truth(part, listing) for part in parts)
            case conditions.Any(parts):
                return _any_true([self._truth(part, listing) for part in parts])
            case conditions.Not(part):
                return _negate(self._truth(part, listing))
            case conditions.Every(inner_listing, part, if_empty):
                # An incomplete list may have further items, about which nothing is known.
                complete = self._read_complete(inner_listing)
                further_items = f"CASE WHEN {complete} THEN 2 ELSE 1 END"
                no_items = f"CASE WHEN {complete} THEN {int(if_empty)} ELSE 1 END"
                items = self._write_over_items(inner_listing, part, syntax.smallest)
                return f"CASE WHEN {self._read_size(inner_listing)} = 0 THEN {no_items} ELSE {least([items, further_items])} END"
            case conditions.Some(inner_listing, part):
                further_items = f"CASE WHEN {self._read_complete(inner_listing)} THEN 0 ELSE 1 END"
                items = self._write_over_items(inner_listing, part, syntax.largest)
                return f"CASE WHEN {self._read_size(inner_listing)} = 0 THEN {further_items} ELSE {greatest([items, further_items])} END"
            case conditions.Same(field):
                return self._write_same(field)
            case conditions.Count(inner_listing, operator, bound):
                return self._write_count(inner_listing, operator, bound)
            case conditions.InMatrix(name):
                return self._write_in_matrix(self.matrices[name], listing)

    def _write_over_items(self, listing: str, part: conditions.Condition, join: Callable[[str], str]) -> str:
        """Return the truth of `part` over all items of a listing that has some."""
        body = self._truth(part, listing)
        if "item" not in body:
            return body  # It does not read the SQL variable `item`, so it is the same for all items.
        return join(syntax.map_items(self.read(f"p{self.listing_numbers[listing]}"), "item", body))

    def _write_size(self, listing: str) -> str:
        return f"coalesce({syntax.size(self.read(listing))}, 0)" if listing in self.columns.whole else "0"

    def _write_complete(self, listing: str) -> str:
        name = complete_column(listing)
        return f"coalesce({self.read(name)}, FALSE)" if name in self.columns.whole else "(1 = 0)"

    def _read_size(self, listing: str) -> str:
        return self.read(f"n{self.listing_numbers[listing]}")

    def _read_complete(self, listing: str) -> str:
        return self.read(f"w{self.listing_numbers[listing]}")

    def _write_count(self, listing: str, operator: str, bound: int) -> str:
        size, complete = self._read_size(listing), self._read_complete(listing)
        if operator in conditions.PARITIES:
            return f"CASE WHEN {complete} THEN CASE WHEN {size} % 2 = {conditions.PARITIES.index(operator)} THEN 2 ELSE 0 END ELSE 1 END"
        holds_so_far = f"{size} {_SIGNS[operator]} {bound}"
        # An incomplete list can only grow, so a lower bound that is met stays met, and an exceeded upper bound stays exceeded.
        if operator in ("at_least", "above"):
            return f"CASE WHEN {holds_so_far} THEN 2 WHEN {complete} THEN 0 ELSE 1 END"
        return f"CASE WHEN NOT ({holds_so_far}) THEN 0 WHEN {complete} THEN 2 ELSE 1 END"

    def _write_same(self, field: str) -> str:
        """Return whether all items have the same value, by comparing the least and greatest of their text representations.

        An item counts as `=VALUE`, as `absent`, or as NULL if its value is unknown. Two different texts make the result false. It is
        true for a complete list that has fewer than two items, or no NULL.
        """
        listing = FIELDS[field].listing or ""
        members = self.columns.items.get(listing, frozenset())
        size, complete = self._read_size(listing), self._read_complete(listing)
        if listing not in self.columns.whole:
            # The fleet has no column for the list, which is therefore empty.
            return f"CASE WHEN {complete} THEN 2 ELSE 1 END"
        value = syntax.member("item", field) if field in members else "NULL"
        when_branches = ""
        if field in members:
            is_version = FIELDS[field].kind == "version"
            # A text without a version in it has no order key; all such texts count as one value.
            value_as_text = f"coalesce({syntax.version(value)}, '?')" if is_version else f"CAST({value} AS VARCHAR)"
            when_branches = f" WHEN {value} IS NOT NULL THEN concat('=', {value_as_text})"
        if absent_column(field) in members:
            when_branches += f" WHEN {syntax.member('item', absent_column(field))} THEN 'absent'"
        if not when_branches:
            # The items have no column for the field, so each value is unknown.
            return f"CASE WHEN {complete} AND {size} < 2 THEN 2 ELSE 1 END"
        item_texts = syntax.map_items(self.read(listing), "item", f"CASE{when_branches} END")
        has_unknown = syntax.largest(syntax.map_items(item_texts, "shown", "CASE WHEN shown IS NULL THEN 1 ELSE 0 END"))
        return (
            f"CASE WHEN {syntax.smallest(item_texts)} <> {syntax.largest(item_texts)} THEN 0 "
            f"WHEN {complete} AND {size} < 2 THEN 2 WHEN NOT {complete} OR {has_unknown} = 1 THEN 1 ELSE 2 END"
        )

    def _write_in_matrix(self, matrix: conditions.Matrix, listing: str | None) -> str:
        """Return whether a vendor's table allows the combination, by one lookup for each of its columns (see `matrix_walk.py`)."""
        columns = tuple(self.classes[column] for column in matrix.columns)
        state_machine = compile_walk(matrix, columns)
        if state_machine is None:
            return self._write_matrix_formula(matrix, listing)
        if not state_machine.tables:
            return str(state_machine.truth)  # The matrix has no columns.
        state = "0"
        for column, table in zip(columns, state_machine.tables, strict=True):
            code = self._code(column.field, listing)
            if state == "0":
                index = code
            elif state.isdigit() and code.isdigit():
                index = str(int(state) * column.size + int(code))
            else:
                index = f"{state} * {column.size} + {code}"
            state = syntax.lookup(table, index)
        return state  # The last table holds truths instead of states.

    def _write_matrix_formula(self, matrix: conditions.Matrix, listing: str | None) -> str:
        """Return the same as a formula, for a large table: some row lists the combination, and none rules it out."""
        listed, ruled_out = [str(int(matrix.unlisted))], ["0"]
        for row in matrix.rows:
            cells = least(self._write(cell, listing) for cell in row.cells if cell is not None)
            (listed if row.listed else ruled_out).append(cells)
        return least([_any_true(listed), _negate(_any_true(ruled_out))])


def _pack_item_fields(classes_by_field: Mapping[str, ValueClasses], columns: TableColumns) -> dict[str, _BitPosition]:
    """Assign bits to the code of each field of an item, filling one word after the other."""
    places: dict[str, _BitPosition] = {}
    # For each listing: the word and the bit.
    next_free: dict[str, tuple[int, int]] = {}
    for field, classes in classes_by_field.items():
        listing, bits = FIELDS[field].listing, (classes.size - 1).bit_length()
        if listing is None or not bits:
            continue
        members = columns.items.get(listing, frozenset())
        if field not in members and absent_column(field) not in members:
            continue  # The fleet has no such column, so `_code` gives the constant for "unknown".
        word, first = next_free.get(listing, (0, 0))
        if first + bits > _BITS_IN_WORD:
            word, first = word + 1, 0
        places[field] = _BitPosition(word, first, bits)
        next_free[listing] = word, first + bits
    return places


def _list_distinct_conditions(roots: Iterable[conditions.Condition]) -> list[conditions.Condition]:
    """Return each condition once, the parts of a condition before it."""
    seen: dict[conditions.Condition, None] = {}

    def visit(condition: conditions.Condition) -> None:
        if condition in seen:
            return
        for part in conditions.parts_of(condition):
            visit(part)
        seen[condition] = None

    for root in roots:
        visit(root)
    return list(seen)


def _find_listings(roots: Iterable[conditions.Condition]) -> list[str]:
    listings: dict[str, None] = {}
    for root in roots:
        for condition in conditions.walk(root):
            match condition:
                case conditions.Every(listing) | conditions.Some(listing) | conditions.Count(listing):
                    listings[listing] = None
                case conditions.Same(field):
                    listings[FIELDS[field].listing or ""] = None
                case _:
                    pass
    return list(listings)
