"""Compiles a pack (a vendor's rules, or *clauses*) into one DuckDB query that evaluates every row of a normalised fleet.

A clause says when it `applies`, and what it then `requires`. For each row, the query gives each clause a mark of three bits (`_MARKS`),
and packs 21 marks into a 64-bit *word*. A pack with 30 clauses thus gives the columns `word_0` and `word_1`.

A truth value is 0 (false), 1 (unknown) or 2 (true), and never NULL: DuckDB's `least` and `greatest` ignore NULL, so using it for
"unknown" would silently give wrong results. NULL is handled in one place, where a value becomes its class code (`classes.py`).

The query consists of nested SELECTs, the *stages*. Each adds columns that later stages read: value codes, conditions shared by several
clauses, and the marks of a bounded number of clauses. Columns that no later stage reads are dropped. From the inside out:

1. The stages of `conditions.py`, whose columns are called `v0`, `f0`, `c0` and so on.
2. For every 210 clauses, one stage with their marks and one with their ten words. These columns are called `o0`, `o1`, ...
3. The outer SELECT, which renames the words.
"""

from collections.abc import Sequence
from functools import partial

from supportable.facts.conditions import Condition, intern_condition
from supportable.fleet.engines.sql import syntax
from supportable.fleet.engines.sql.conditions import ColumnWriter, ConditionWriter, TableColumns, table_of_two
from supportable.policy.engine.clauses import Pack

CODES_IN_WORD = 21
"""A mark takes three bits of a 64-bit integer, the first clause the lowest."""

_CLAUSES_AT_ONCE = 10 * CODES_IN_WORD
_APPLIES_ALONE = (3, 1, 2)
"""The mark of a clause without `requires`, by the truth of `applies`."""
_MARKS = ((3, 3, 3), (1, 1, 4), (0, 5, 2))
"""The mark of a clause is `_MARKS[truth of applies][truth of requires]`.

0: fails, 1: unknown, 2: holds, 3: does not apply, 4: holds if it applies, 5: applies, but unknown.

`engines/duckdb_masks.py` relies on the individual bits.
"""


def masks_query(pack: Pack, source: str, columns: TableColumns) -> str:
    """Return the query that marks each clause for each row, in one 64-bit column per 21 clauses: `word_0`, `word_1`, ...

    `source` is the SQL for the fleet's table, and `columns` are those that it has.
    """
    clauses, conditions = _shared_conditions(pack, columns)
    stages = _Stages(conditions)
    word_columns: list[str] = []
    for first in range(0, len(clauses), _CLAUSES_AT_ONCE):
        chunk = clauses[first : first + _CLAUSES_AT_ONCE]
        mark_columns = stages.add([partial(_write_mark, conditions, applies, requires) for applies, requires in chunk])
        word_columns += stages.add(_list_words(conditions, mark_columns))
    return stages.query(source, [(f"word_{number}", partial(conditions.read, name)) for number, name in enumerate(word_columns)])


def _shared_conditions(pack: Pack, columns: TableColumns) -> tuple[list[tuple[Condition, Condition | None]], ConditionWriter]:
    """Return each clause's `applies` and `requires`, in which equal parts are one object, and the translator for all of them."""
    distinct_parts: dict[Condition, Condition] = {}
    clauses = []
    roots: list[Condition] = []
    for clause in pack.clauses:
        applies = intern_condition(clause.applies, distinct_parts)
        requires = None if clause.requires is None else intern_condition(clause.requires, distinct_parts)
        clauses.append((applies, requires))
        roots += [applies] if requires is None else [applies, requires]
    # Each `applies` is listed a second time on purpose: `ConditionWriter` gives a column of its own to a compound condition used twice.
    roots += [applies for applies, _ in clauses]
    return clauses, ConditionWriter(roots, pack.matrices, columns)


def _write_mark(conditions: ConditionWriter, applies: Condition, requires: Condition | None) -> str:
    truth = conditions.truth(applies)
    if requires is None:
        return syntax.lookup(_APPLIES_ALONE, truth)
    return table_of_two(_MARKS, truth, conditions.truth(requires))


def _list_words(conditions: ConditionWriter, mark_columns: list[str]) -> list[ColumnWriter]:
    starts = range(0, len(mark_columns), CODES_IN_WORD)
    return [partial(_write_word, conditions, mark_columns[start : start + CODES_IN_WORD]) for start in starts]


def _write_word(conditions: ConditionWriter, mark_columns: list[str]) -> str:
    """Return the marks as the digits of one octal number, the first as the lowest."""
    word = f"CAST({conditions.read(mark_columns[-1])} AS BIGINT)"
    for name in reversed(mark_columns[:-1]):
        word = f"({word} * 8 + {conditions.read(name)})"
    return word


class _Stages:
    """The stages of a query: first those of the conditions, then any that are added.

    A stage maps the name of each new column to its SQL expression and the names of the columns that this reads.
    """

    def __init__(self, conditions: ConditionWriter) -> None:
        self.conditions = conditions
        self.stages = [{name: conditions.traced(column) for name, column in stage.items()} for stage in conditions.stages()]
        self.added_count = 0

    def add(self, columns: Sequence[ColumnWriter]) -> list[str]:
        """Add a stage with these columns and return their names."""
        names = [f"o{self.added_count + number}" for number in range(len(columns))]
        self.added_count += len(columns)
        self.stages.append({name: self.conditions.traced(column) for name, column in zip(names, columns, strict=True)})
        return names

    def query(self, source: str, results: Sequence[tuple[str, ColumnWriter]]) -> str:
        """Return the query that selects the named `results` from the table `source`."""
        outer_selection = []
        needed: list[str] = []
        for name, column in results:
            expression, inputs = self.conditions.traced(column)
            outer_selection.append(f"{expression} AS {syntax.identifier(name)}")
            needed += inputs
        query = f"{source} AS stage_0"
        for number, selection in enumerate(self._list_selections(needed), 1):
            query = f"(SELECT {selection}\nFROM {query}) AS stage_{number}"
        return f"SELECT {', '.join(outer_selection)}\nFROM {query}"

    def _list_selections(self, needed_at_end: Sequence[str]) -> list[str]:
        """Return what each stage selects, the innermost first. Going backwards shows which of its columns a later stage reads."""
        needed = dict.fromkeys(needed_at_end)
        selections = []
        for stage in reversed(self.stages):
            computed_columns = [name for name in needed if name in stage]
            if not computed_columns:
                continue
            passed_on = [name for name in needed if name not in stage]
            selection = [syntax.identifier(name) for name in passed_on]
            needed = dict.fromkeys(passed_on)
            for name in computed_columns:
                expression, inputs = stage[name]
                selection.append(f"{expression} AS {syntax.identifier(name)}")
                needed.update(dict.fromkeys(inputs))
            selections.append(", ".join(selection))
        return selections[::-1]
