"""Compiles a type-checked pack into one Python function, `run(values, listings)`, that evaluates every clause in a single pass.

`values` has the known facts by field; a *listing* is a list in the deployment, such as its nodes. In the generated code a truth is
0 (false), 1 (unknown) or 2 (true), so "and" is the minimum, "or" the maximum, and "not" is `2 - truth`. `Compiled.source` shows the code:

    k0, m0     a constant, a matrix
    f1, t2     the value of a field (`None` if unknown), the truth of a condition under which clauses apply
    r, p3      the truth of what a clause requires, and of one part of a condition
    o          the outcome of each clause
    best, worst, literal     the tier ranks of `Outcomes`; rank 0 is the best tier

Clauses are nested under the conditions that they share, so one test can skip many. Names and literals from a pack are always constants,
never program text. Tests compare the result with `evaluate`, which this module never imports.
"""

from collections import Counter
from collections.abc import Callable, Hashable, Mapping
from functools import cache, cached_property, lru_cache, partial
from types import CodeType
from typing import Any as Anything
from typing import NamedTuple, cast

from supportable.facts import conditions
from supportable.facts.deployment import Deployment
from supportable.facts.fact import ABSENT, Absence, Value
from supportable.facts.fields import FIELDS
from supportable.policy.engine.clauses import Clause, Pack

CODE_FALSE, CODE_UNKNOWN, CODE_TRUE, NOT_APPLICABLE, UNKNOWN_BUT_HARMLESS = range(5)
"""Outcomes of a clause. Harmless: whether it applies is unknown, but where it does apply it holds."""

Listings = Mapping[str, tuple[tuple[Mapping[str, Anything], ...], bool]]
_MEMO_MAX = 4096


class Outcomes(NamedTuple):
    """The outcome of each clause in pack order, whether a requirement surely applies, and three tier ranks.

    `best`: every unknown holds. `worst`: every unknown fails that can. `worst_literal`: every unknown fails.
    """

    outcomes: list[int]
    applies: bool
    best: int
    worst: int
    worst_literal: int


def rank_outcomes(pack: Pack, codes: list[int], applies: bool) -> Outcomes:
    """Return outcomes with the tier ranks that they imply. `applies` is whether a requirement definitely applies."""
    best = worst = literal = 0
    for clause, code in zip(pack.clauses, codes, strict=True):
        if code not in (NOT_APPLICABLE, CODE_TRUE) and clause.kind == "requirement":
            rank = pack.tier_rank(clause.caps or "")
            best = max(best, rank if code == CODE_FALSE else 0)
            worst = max(worst, rank if code in (CODE_FALSE, CODE_UNKNOWN) else 0)
            literal = max(literal, rank)
    return Outcomes(outcomes=codes, applies=applies, best=best, worst=worst, worst_literal=literal)


Run = Callable[[Mapping[str, Anything], Listings], Outcomes]


class SkippedPack(NamedTuple):
    """A pack that was not loaded because none of its clauses applies: their number, their documents, and a function that loads it.

    `read_on` is the latest retrieval date of a document.
    """

    clauses: int
    documents: tuple[str, ...]
    open: Callable[[], Compiled]
    read_on: str = ""
    find_skippable: Callable[[Mapping[str, Anything], Listings], list[bool]] | None = None
    """Returns for each pack whether it can be skipped for some other facts. `number` is the index of this pack in that list."""
    number: int = 0


class _CompiledParts(NamedTuple):
    pack: Pack
    code: CodeType
    constants: dict[str, object]
    run: Run
    skipped: SkippedPack | None = None
    source: str = ""
    deferred: Callable[[], Compiled] | None = None
    """For a pack from `compile_when_run`, which has no code of its own: returns the compiled pack."""


class Compiled(_CompiledParts):
    """A pack with its generated code and constants. If it is `skipped`, `pack` has no clauses.

    `source` is the text of the code; it is empty for a cached pack. Like its function, a compiled pack is equal only to itself.
    """

    __eq__ = object.__eq__
    __ne__ = object.__ne__
    __hash__ = object.__hash__

    def cached_result[Result](self, make: Callable[..., Result], *arguments: Hashable) -> Result:
        """Return `make(pack, *arguments)`, which is computed once and then stored with this compiled pack."""
        key = (make, *arguments)
        if key not in self._derived:
            self._derived[key] = make(self.pack, *arguments)
        return cast("Result", self._derived[key])

    @cached_property
    def _derived(self) -> dict[Hashable, object]:
        return {}

    def __repr__(self) -> str:
        return f"<Compiled {self.pack.id}>"


def compile_pack(pack: Pack) -> Compiled:
    """Return the pack with its generated function."""
    writer = _CodeWriter(pack)
    source = writer.write()
    code = compile_source(source)
    return Compiled(pack=pack, code=code, constants=writer.constants, run=load_function(code, writer.constants), source=source)


def compile_when_run(pack: Pack) -> Compiled:
    """Return a pack whose function is generated on its first call. A fleet's tables read only the clauses."""
    compile_once = cache(partial(compile_pack, pack))

    def run(values: Mapping[str, Anything], listings: Listings) -> Outcomes:
        return compile_once().run(values, listings)

    return Compiled(pack=pack, code=run.__code__, constants={}, run=run, deferred=compile_once)


def with_matrices(compiled: Compiled, matrices: tuple[conditions.Matrix, ...]) -> Compiled:
    """Return a compiled pack with different table rows, such as those of another date, without recompiling it."""
    if all(new is old for new, old in zip(matrices, compiled.pack.matrices, strict=True)):
        return compiled
    compiled = compiled.deferred() if compiled.deferred else compiled
    constants = compiled.constants | {f"m{index}": table for index, table in enumerate(matrices) if f"m{index}" in compiled.constants}
    pack = compiled.pack._replace(matrices=matrices)
    return compiled._replace(pack=pack, constants=constants, run=load_function(compiled.code, constants))


@lru_cache(maxsize=256)
def compile_source(source: str) -> CodeType:
    """Compile generated source, with a cache: most packs are the same on many dates, and compiling costs more than generating."""
    return compile(source, "<compiled pack>", "exec")


def load_function(code: CodeType, constants: dict[str, object]) -> Run:
    """Return the function of generated code; the code must come from `compile_pack`."""
    evaluators = {"same": _evaluate_same, "count": _evaluate_count, "matrix": _evaluate_matrix, "holds": conditions.holds}
    memos: dict[str, object] = {f"memo_{name}": {} for name in constants if name.startswith("m")}
    names: dict[str, Anything] = {**constants, **evaluators, **memos, "new": tuple.__new__, "Outcomes": Outcomes, "ABSENT": ABSENT}
    exec(code, names)  # noqa: S102 - only code generated by `_CodeWriter`, from the closed set of condition nodes
    return cast("Run", names["run"])


def _evaluate_matrix(table: conditions.Matrix, memo: dict[object, int], values: tuple[Anything, ...]) -> int:
    """Return whether some row lists these values and none rules them out. The generated code looks the result up in `memo` next time."""
    listed, ruled_out = [int(table.unlisted)], [CODE_FALSE]
    for row in table.rows:
        first = row.cells[0] if values else None
        if type(first) is conditions.Is and values[0] is not None and values[0] not in first.matching:
            # Most rows are about another release.
            continue
        truth = CODE_TRUE
        for cell, value in zip(row.cells, values, strict=True):
            if cell is not None:
                truth = min(truth, CODE_UNKNOWN if value is None else int(conditions.holds(cell, value)))
                if truth == CODE_FALSE:
                    break
        (listed if row.listed else ruled_out).append(truth)
    if len(memo) >= _MEMO_MAX:
        memo.clear()
    memo[values] = result = min(max(listed), CODE_TRUE - max(ruled_out))
    return result


def _evaluate_same(field: str, items: tuple[Mapping[str, Anything], ...], complete: bool) -> int:
    """Return whether all items have the same value. `complete` is whether the listing has no further items."""
    values = [item.get(field) for item in items]
    keys = {value for value in values if value is not None}
    if FIELDS[field].kind == "version":
        keys = {value if value is ABSENT else FIELDS[field].order_key(value) for value in keys}
    if len(keys) > 1:
        return CODE_FALSE
    if complete and len(items) < 2:
        return CODE_TRUE
    return CODE_UNKNOWN if None in values or not complete else CODE_TRUE


@lru_cache(maxsize=1024)
def _evaluate_count(operator: str, bound: int, number: int, complete: bool) -> int:
    return conditions.count_holds(operator, bound, number, complete).value


class _Guard:
    """A node in the tree of the conditions under which clauses apply. Each edge becomes an `if` in the generated code."""

    def __init__(self) -> None:
        self.below: dict[conditions.Condition, _Guard] = {}
        self.clauses: list[int] = []  # the indexes of those that need no further condition
        self.fields: set[str] | None = None  # the cache of `_CodeWriter._fields_below`


class _CodeWriter:
    """Writes the lines of the function `run`, and collects the constants that they name. `write` can be called once."""

    def __init__(self, pack: Pack) -> None:
        self.pack = pack
        # The result.
        self.lines: list[str] = []
        self.constants: dict[str, object] = {}
        # The names that the generated code has so far. Asking for a name that it lacks adds it.
        self.constant_names: dict[object, str] = {}
        self.fields: dict[str, str] = {}
        self.listings: dict[str, str] = {}
        self.local_count = 0
        # What holds at the line being written: the locals of conditions that are evaluated already, and, only inside a loop over a
        # listing, the locals for the fields of its item.
        self.in_scope: dict[conditions.Condition, str] = {}
        self.item_fields: dict[str, str] | None = None

    def atom(self, atom: conditions.Is | conditions.Order | conditions.Present) -> str:
        """Return an expression for the truth (0, 1 or 2) of a condition about one field."""
        field = FIELDS[atom.field]
        local = self.field(atom.field)
        if isinstance(atom, conditions.Present):
            return f"1 if {local} is None else 0 if {local} is ABSENT else 2"
        if isinstance(atom, conditions.Order) and field.kind in ("integer", "date"):
            sign = {"at_least": ">=", "at_most": "<=", "above": ">", "below": "<"}[atom.operator]
            return f"1 if {local} is None else 0 if {local} is ABSENT else 2 if {local} {sign} {self.constant(atom.bound)} else 0"
        if isinstance(atom, conditions.Order) and field.kind != "name":
            return f"1 if {local} is None else int(holds({self.constant(atom)}, {local}))"
        if isinstance(atom, conditions.Order):
            listed: list[Value | Absence] = [*field.values, ABSENT]
            truths = {None: CODE_UNKNOWN} | {value: int(conditions.holds(atom, value)) for value in listed}
            table = self.constant(truths, atom)
            # A name that is not in the table may come from a vocabulary that was added later.
            return f"{table}[{local}] if {local} in {table} else int(holds({self.constant(atom)}, {local}))"
        if len(atom.matching) == 1:
            return f"1 if {local} is None else 2 if {local} == {self.constant(atom.values[0])} else 0"
        return f"1 if {local} is None else 2 if {local} in {self.constant(frozenset(atom.matching))} else 0"

    def field(self, name: str) -> str:
        """Return the local that holds the value of a field, `None` where it is unknown."""
        table = self.fields if FIELDS[name].listing is None or self.item_fields is None else self.item_fields
        if name not in table:
            table[name] = self.local("f")
        return table[name]

    def constant(self, value: Value | Absence | object, stands_for: object = None) -> str:
        """Return the name of a constant. An unhashable value is keyed by `stands_for`."""
        key = (type(value), value if stands_for is None else stands_for)
        if key not in self.constant_names:
            self.constant_names[key] = f"k{len(self.constant_names)}"
            self.constants[self.constant_names[key]] = value
        return self.constant_names[key]

    def local(self, prefix: str) -> str:
        """Return a new name for a local variable."""
        self.local_count += 1
        return f"{prefix}{self.local_count}"

    def line(self, depth: int, text: str) -> None:
        self.lines.append("    " * depth + text)

    def write(self) -> str:
        """Return the text of the function."""
        root = self._build_guard_tree()
        head = [
            "def run(values, listings):",
            "    get = values.get",
            f"    o = [{NOT_APPLICABLE}] * {len(self.pack.clauses)}",
            "    applies = False",
            "    best = worst = literal = 0",
        ]
        self._emit_guard(root, scope_truth=None, loaded=frozenset(), depth=1)
        for listing, items in self.listings.items():
            head += [
                f"    {items}, {items}_whole = listings.get({self.constant(listing)}, ((), False))",
                f"    {items}_count = len({items})",
                # Initial values for loops: one for "some", and one for "every" per truth of an empty listing.
                f"    {items}_some = 0 if {items}_whole else 1",
                *(f"    {items}_every{empty} = (2 if {items}_count else {empty}) if {items}_whole else 1" for empty in range(3)),
            ]
        tail = ["    return new(Outcomes, (o, applies, best, worst, worst if worst > literal else literal))"]
        return "\n".join([*head, *self.lines, *tail])

    def _build_guard_tree(self) -> _Guard:
        scopes = [tuple(dict.fromkeys(conditions.conjuncts(clause.applies))) for clause in self.pack.clauses]
        uses = Counter(part for parts in scopes for part in parts)
        root = _Guard()
        for number, parts in enumerate(scopes):
            guard = root
            # The most shared condition first; `sorted` is stable, so equal ones keep the order written.
            for part in sorted(parts, key=lambda part: -uses[part]):
                guard = guard.below.setdefault(part, _Guard())
            guard.clauses.append(number)
        return root

    def _emit_guard(self, guard: _Guard, scope_truth: str | None, loaded: frozenset[str], depth: int) -> None:
        """Write the clauses of a guard and all below it.

        `scope_truth` is the local with the truth of all conditions above, or `None` at the root. `loaded` are the fields read above.
        """
        new_fields = self._fields_to_load(guard) - loaded
        for name in sorted(new_fields):
            self.line(depth, f"{self.field(name)} = get({self.constant(name)})")
        if any(self.pack.clauses[number].kind == "requirement" for number in guard.clauses):
            self.line(depth, f"if {scope_truth} == 2: applies = True" if scope_truth else "applies = True")
        for number in guard.clauses:
            self._emit_clause(number, self.pack.clauses[number], scope_truth, depth)
        # Evaluate all conditions of this level first, because nested levels may reuse them.
        new_conditions = [condition for condition in guard.below if condition not in self.in_scope]
        for condition in new_conditions:
            truth = self.local("t")
            self._emit(condition, truth, depth)
            self.in_scope[condition] = truth
        for condition, below in guard.below.items():
            truth = self.in_scope[condition]
            self.line(depth, f"if {truth}:")
            if scope_truth is not None:
                both = f"both{depth}"
                self.line(depth + 1, f"{both} = {truth} if {truth} < {scope_truth} else {scope_truth}")
                truth = both
            self._emit_guard(below, truth, loaded | new_fields, depth + 1)
        for condition in new_conditions:
            del self.in_scope[condition]

    def _fields_to_load(self, guard: _Guard) -> set[str]:
        """Return the fields that a guard's own clauses and conditions read, or that are read below more than one of them."""
        direct = {name for number in guard.clauses for name in self._fields_of(self.pack.clauses[number].requires)}
        direct |= {name for condition in guard.below for name in self._fields_of(condition)}
        below = Counter(name for child in guard.below.values() for name in self._fields_below(child))
        return direct | {name for name, count in below.items() if count > 1}

    def _fields_below(self, guard: _Guard) -> set[str]:
        if guard.fields is None:
            guard.fields = self._fields_to_load(guard).union(*(self._fields_below(child) for child in guard.below.values()))
        return guard.fields

    def _fields_of(self, condition: conditions.Condition | None, of_item: bool = False) -> set[str]:
        """Return the fields that a condition reads, without those of the items of a listing, which are loaded for each item."""
        match condition:
            case conditions.Is(field) | conditions.Order(field) | conditions.Present(field):
                fields = {field}
            case conditions.InMatrix(name):
                tables = [table for table in self.pack.matrices if table.id == name]
                fields = {column for table in tables for column in table.columns}
            case conditions.All(parts) | conditions.Any(parts):
                return {name for part in parts for name in self._fields_of(part, of_item)}
            case conditions.Not(part):
                return self._fields_of(part, of_item)
            case conditions.Every() | conditions.Some():
                return self._fields_of(condition.part, of_item=True)
            case _:
                return set()
        if of_item:
            return {name for name in fields if FIELDS[name].listing is None}
        return fields

    def _emit_clause(self, number: int, clause: Clause, scope_truth: str | None, depth: int) -> None:
        if clause.requires is None:
            self.line(depth, f"o[{number}] = {scope_truth or CODE_TRUE}")
            return
        truth = "r"
        self._emit(clause.requires, truth, depth)
        rank = self.pack.tier_rank(clause.caps) if clause.kind == "requirement" and clause.caps else 0
        if scope_truth is None:
            self._emit_outcome(number, truth, rank, depth)
            return
        self.line(depth, f"if {scope_truth} == 2:")
        self._emit_outcome(number, truth, rank, depth + 1)
        self.line(depth, f"elif {truth} == 2:")
        self.line(depth + 1, f"o[{number}] = {UNKNOWN_BUT_HARMLESS}")
        if rank:
            self.line(depth + 1, f"if literal < {rank}: literal = {rank}")
        self.line(depth, "else:")
        self.line(depth + 1, f"o[{number}] = {CODE_UNKNOWN}")
        if rank:
            self.line(depth + 1, f"if worst < {rank}: worst = {rank}")

    def _emit_outcome(self, number: int, truth: str, rank: int, depth: int) -> None:
        """Write the outcome of a clause that surely applies. `rank` is the tier at which it caps, or 0 if it caps nothing."""
        self.line(depth, f"o[{number}] = {truth}")
        if rank:
            self.line(depth, f"if {truth} != 2 and best < {rank}:")
            self.line(depth + 1, f"if {truth} == 0: best = {rank}")
            # `worst` is never better than `best`.
            self.line(depth + 1, f"if worst < {rank}: worst = {rank}")

    def _emit(self, condition: conditions.Condition, target: str, depth: int) -> None:
        """Write lines that leave the truth of `condition` (0, 1 or 2) in `target`."""
        if self.item_fields is None and condition in self.in_scope:
            self.line(depth, f"{target} = {self.in_scope[condition]}")
            return
        match condition:
            case conditions.Always(truth):
                self.line(depth, f"{target} = {int(truth)}")
            case conditions.Is() | conditions.Order() | conditions.Present():
                self.line(depth, f"{target} = {self.atom(condition)}")
            case conditions.Not(part):
                self._emit(part, target, depth)
                self.line(depth, f"{target} = 2 - {target}")
            case conditions.All(parts):
                self._emit_joined(parts, target, depth, "<", f"if {target}:")
            case conditions.Any(parts):
                self._emit_joined(parts, target, depth, ">", f"if {target} != 2:")
            case conditions.Every(listing, part, if_empty):
                self._emit_loop(listing, part, target, depth, int(if_empty))
            case conditions.Some(listing, part):
                self._emit_loop(listing, part, target, depth, if_empty=None)
            case conditions.Same(field):
                items = self._listing(FIELDS[field].listing or "")
                self.line(depth, f"{target} = same({self.constant(field)}, {items}, {items}_whole)")
            case conditions.Count(listing, operator, bound):
                items = self._listing(listing)
                self.line(depth, f"{target} = count({self.constant(operator)}, {self.constant(bound)}, {items}_count, {items}_whole)")
            case conditions.InMatrix(name):
                self._emit_matrix(name, target, depth)

    def _emit_joined(self, parts: tuple[conditions.Condition, ...], target: str, depth: int, operator: str, continue_if: str) -> None:
        """Write the minimum (`<`) or maximum (`>`) of some truths. `continue_if` skips the remaining parts once the result is certain."""
        if not parts:
            self.line(depth, f"{target} = {CODE_TRUE if operator == '<' else CODE_FALSE}")
            return
        self._emit(parts[0], target, depth)
        # Temporaries are named by depth and reused: every extra local slows each call and the start-up.
        inner = f"p{depth}"
        for part in parts[1:]:
            # Side by side, not nested: Python refuses more than a hundred levels of indentation.
            self.line(depth, continue_if)
            self._emit(part, inner, depth + 1)
            self.line(depth + 1, f"if {inner} {operator} {target}: {target} = {inner}")

    def _listing(self, listing: str) -> str:
        return self.listings.setdefault(listing, f"items{len(self.listings)}")

    def _emit_loop(self, listing: str, part: conditions.Condition, target: str, depth: int, if_empty: int | None) -> None:
        """Write `every`, whose truth for an empty listing is `if_empty`, or `some` if that is `None`."""
        items = self._listing(listing)
        item, inner = f"item{depth}", f"p{depth}"
        every = if_empty is not None
        initial_truth = f"{items}_every{if_empty}" if every else f"{items}_some"
        self.line(depth, f"{target} = {initial_truth}")
        self.line(depth, f"for {item} in {items}:")
        # Only writing the body shows which fields of the item it reads. So it is written aside, and put after the lines that load them.
        outer_lines = self.lines
        body: list[str] = []
        item_fields: dict[str, str] = {}
        self.lines, self.item_fields = body, item_fields
        self._emit(part, inner, depth + 1)
        self.lines, self.item_fields = outer_lines, None
        for name, local in item_fields.items():
            self.line(depth + 1, f"{local} = {item}.get({self.constant(name)})")
        self.lines.extend(body)
        self.line(depth + 1, f"if {inner} {'<' if every else '>'} {target}: {target} = {inner}")

    def _emit_matrix(self, name: str, target: str, depth: int) -> None:
        table = next(matrix for matrix in self.pack.matrices if matrix.id == name)
        constant = f"m{[matrix.id for matrix in self.pack.matrices].index(name)}"
        self.constants[constant] = table
        self.line(depth, f"key = ({''.join(self.field(column) + ', ' for column in table.columns)})")
        self.line(depth, f"{target} = memo_{constant}.get(key)")
        self.line(depth, f"if {target} is None: {target} = matrix({constant}, memo_{constant}, key)")


def listings_of(deployment: Deployment) -> Listings:
    """Return the listings in the form that compiled packs read."""
    return {name: (tuple(item.values for item in listing.items), listing.complete) for name, listing in deployment.listings.items()}
