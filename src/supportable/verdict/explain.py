"""Computes the facts behind every finding, identical to the reference evaluator's and in the same order.

`Explainer` evaluates one condition at a time with caching, and has no set-up cost. `Explanation` generates one function for all clauses of
a pack and delegates conditions on listings to an `Explainer`. As in `compile`, names and literals are passed as constants, never as program
text. Conditions are keyed by identity, so neither object may outlive its pack.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping

from supportable.facts.conditions import All, Always, Any, Condition, Every, InMatrix, Is, Matrix, Not, Order, Present, Row, Some, holds
from supportable.facts.deployment import Deployment, Item, reads_of
from supportable.facts.fact import ABSENT, NO_EVIDENCE, Known, Unknown, Value, _Absent
from supportable.facts.fields import FIELDS
from supportable.facts.truth import FALSE, TRUE, UNKNOWN, Truth
from supportable.facts.tuples import NamedTuple
from supportable.policy.clauses import Clause, Pack
from supportable.policy.compile import Writer, execute
from supportable.policy.evaluate import Evaluation, Read, completeness, evaluate

_MEMO_MAX = 4096
_LOOKUPS_WITHOUT_INDEX = 16
"""Generating the function takes as long as explaining about twenty deployments without it (packs of 40 to 200 clauses)."""
_Found = tuple[Truth, tuple[int, ...]]


class MatrixIndex:
    """For each column and value, the rows whose cell is not TRUE, as bits: a row a bit, the first row the lowest."""

    def __init__(self, matrix: Matrix) -> None:
        self.matrix = matrix
        self.all_rows = (1 << len(matrix.rows)) - 1
        self.listed = sum(1 << number for number, row in enumerate(matrix.rows) if row.listed)
        self.filled = [
            sum(1 << number for number, row in enumerate(matrix.rows) if row.cells[column] is not None)
            for column in range(len(matrix.columns))
        ]
        self.cells: list[dict[object, tuple[int, int]]] = [{} for _ in matrix.columns]
        self.memo: dict[object, _Found] = {}

    def evaluate(self, deployment: Deployment, item: Item | None) -> Evaluation:
        """Return "no row rules it out, and a row lists it or the table is open" with the facts it rests on."""
        reads = tuple(_read(name, deployment, item) for name in self.matrix.columns)
        return Evaluation(*self.look_up(tuple(_value_of(read) for read in reads), reads))

    def look_up(self, values: tuple[Value | _Absent | None, ...], reads: tuple[Read, ...]) -> tuple[Truth, tuple[Read, ...]]:
        """Return the truth for the values of the columns (`None` where one is unknown), and those of `reads` that it rests on."""
        found = self.memo.get(values)
        if found is None:
            if len(self.memo) >= _MEMO_MAX:
                self.memo.clear()
            found = self.memo[values] = self._found(values)
        return found[0], tuple([reads[number] for number in found[1]])

    def rows_that_list(self, deployment: Deployment, item: Item | None) -> list[Row]:
        """Return the rows that list what is known."""
        rows = self.listed
        for number, name in enumerate(self.matrix.columns):
            false, unknown = self._column(number, _value_of(_read(name, deployment, item)))
            rows &= ~(false | unknown)
        return [row for number, row in enumerate(self.matrix.rows) if rows >> number & 1]

    def _found(self, values: tuple[Value | _Absent | None, ...]) -> _Found:
        columns = [self._column(number, value) for number, value in enumerate(values)]
        false_rows = unknown_rows = 0
        for false, unknown in columns:
            false_rows |= false
            unknown_rows |= unknown
        unknown_rows &= ~false_rows
        true_rows = self.all_rows & ~false_rows & ~unknown_rows
        in_list, in_list_rows = self._any(self.listed, true_rows, unknown_rows, self.matrix.unlisted)
        out, out_rows = self._any(self.all_rows & ~self.listed, true_rows, unknown_rows, FALSE)
        not_out = Truth(2 - out)
        truth = min(in_list, not_out)
        # The list is read before what is ruled out, as the reference does, and each part only if it has the truth of the whole.
        groups = [(rows, part) for rows, part, own in ((in_list_rows, in_list, in_list), (out_rows, out, not_out)) if own is truth]
        return truth, tuple(dict.fromkeys(number for rows, part in groups for number in self._columns(rows, part, columns)))

    def _any(self, rows: int, true_rows: int, unknown_rows: int, otherwise: Truth) -> tuple[Truth, int]:
        """Return whether any of `rows` is true (or `otherwise`), and the rows that have that truth."""
        if rows & true_rows or otherwise is TRUE:
            return TRUE, rows & true_rows
        if rows & unknown_rows or otherwise is UNKNOWN:
            return UNKNOWN, rows & unknown_rows
        return FALSE, rows & ~true_rows & ~unknown_rows

    def _columns(self, rows: int, truth: Truth, columns: list[tuple[int, int]]) -> list[int]:
        """The columns that these rows rest on, in the order in which the rows read them first."""
        order = []
        for number, (false, unknown) in enumerate(columns):
            matching = false if truth is FALSE else unknown if truth is UNKNOWN else self.filled[number]
            first = matching & rows
            if first:
                order.append(((first & -first).bit_length(), number))
        return [number for _, number in sorted(order)]

    def _column(self, number: int, value: Value | _Absent | None) -> tuple[int, int]:
        """Return the rows whose cell in this column is FALSE, and those where it is UNKNOWN."""
        if value is None:
            return 0, self.filled[number]
        known = self.cells[number]
        found = known.get(value)
        # Use the local variable: another thread may clear the cache.
        if found is None:
            truths = [
                (row, holds(cell, value))
                for row, entry in enumerate(self.matrix.rows)
                for cell in [entry.cells[number]]
                if cell is not None
            ]
            if len(known) > 1000:
                known.clear()
            found = known[value] = (
                sum(1 << row for row, truth in truths if truth is FALSE),
                sum(1 << row for row, truth in truths if truth is UNKNOWN),
            )
        return found


def _read(name: str, deployment: Deployment, item: Item | None) -> Read:
    if item is not None and FIELDS[name].listing is not None:
        return Read(name, item.name, item.fact(name))
    return Read(name, None, deployment.fact(name))


def _value_of(read: Read) -> Value | _Absent | None:
    return read.fact.value if isinstance(read.fact, Known) else None if isinstance(read.fact, Unknown) else ABSENT


_INDEXES: dict[int, MatrixIndex] = {}
"""By the identity of the matrix, which an index keeps alive; emptied when it grows."""


def index_of(matrix: Matrix) -> MatrixIndex:
    """Return the index of a matrix, made once."""
    found = _INDEXES.get(id(matrix))
    if found is None:
        if len(_INDEXES) > 256:
            _INDEXES.clear()
        found = _INDEXES[id(matrix)] = MatrixIndex(matrix)
    return found


class Explainer:
    """Evaluates the clauses of one pack over one deployment, each condition once."""

    def __init__(self, deployment: Deployment, matrices: tuple[Matrix, ...]) -> None:
        self.deployment = deployment
        self.matrices: Mapping[str, Matrix] = {matrix.id: matrix for matrix in matrices}
        self.known: dict[tuple[int, int], Evaluation] = {}

    def evaluate_clause(self, clause: Clause) -> tuple[Evaluation, Evaluation]:
        """Return the evaluations of `applies` and `requires` (TRUE where a clause requires nothing)."""
        requires = self.evaluate(clause.requires) if clause.requires is not None else Evaluation(TRUE, ())
        return self.evaluate(clause.applies), requires

    def evaluate(self, condition: Condition, item: Item | None = None) -> Evaluation:
        """Return what the reference evaluator returns."""
        key = (id(condition), id(item))
        found = self.known.get(key)
        if found is None:
            if isinstance(condition, _ATOMS):
                read = _read(condition.field, self.deployment, item)
                value = _value_of(read)
                found = Evaluation(UNKNOWN if value is None else holds(condition, value), (read,))
            elif isinstance(condition, _JOINED) and condition.parts:
                found = _joined([self.evaluate(part, item) for part in condition.parts], every=isinstance(condition, All))
            elif isinstance(condition, _OVER_ITEMS) and (listing := self.deployment.listing(condition.listing)).items:
                every = isinstance(condition, Every)
                whole = completeness(condition.listing, listing, TRUE if every else FALSE)
                found = _joined([*[self.evaluate(condition.part, member) for member in listing.items], whole], every=every)
            elif isinstance(condition, InMatrix):
                found = index_of(self.matrices[condition.matrix]).evaluate(self.deployment, item)
            else:
                found = evaluate(condition, self.deployment, self.matrices, item, self.evaluate)
            self.known[key] = found
        return found


_ATOMS, _JOINED, _OVER_ITEMS = (Is, Order, Present), (All, Any), (Every, Some)
"""Nine in ten conditions are of these types, which have a fast path."""


def _joined(parts: list[Evaluation], *, every: bool) -> Evaluation:
    """Return "every part" or "some part", of one part or more; it rests on those that have its truth."""
    truths = [part.truth for part in parts]
    truth = min(truths) if every else max(truths)
    if truths.count(truth) == 1:
        return parts[truths.index(truth)]
    return Evaluation(truth, tuple({read: None for part in parts if part.truth is truth for read in part.reads}))


Reads = tuple[Read, ...]
Explained = tuple[list[Reads], list[Reads]]
"""For each clause the facts that its finding rests on, and for each clause the facts that are missing."""


class Explanation:
    """A pack and the function that explains all its findings, generated once enough deployments make it worthwhile."""

    def __init__(self, pack: Pack) -> None:
        self.pack = pack
        self.lookups = 0
        self.run: Callable[..., Explained] | None = None

    def explain(self, explainer: Explainer) -> Explained | None:
        """Return the facts of every clause for the deployment of `explainer`; `None` when it is cheaper to ask that for each."""
        self.lookups += 1
        if self.run is None:
            if self.lookups <= _LOOKUPS_WITHOUT_INDEX:
                return None
            self.run = generate(self.pack)
        return self.run(explainer.deployment.values, reads_of(explainer.deployment.facts), explainer.evaluate)


_EXPLANATIONS_MAX = 64
"""Room for the packs of several days."""
_EXPLANATIONS: dict[int, Explanation] = {}
"""By the identity of the pack, which an explanation keeps alive; emptied when it grows."""


def explanation_of(pack: Pack) -> Explanation:
    """Return the explanation of a pack, made once."""
    found = _EXPLANATIONS.get(id(pack))
    if found is None:
        if len(_EXPLANATIONS) >= _EXPLANATIONS_MAX:
            _EXPLANATIONS.clear()
        found = _EXPLANATIONS[id(pack)] = Explanation(pack)
    return found


def generate(pack: Pack) -> Callable[..., Explained]:
    """Generate the function that maps a deployment's values, its reads and `Explainer.evaluate` to the facts behind each clause."""
    writer = _ExplainWriter(pack)
    source = writer.write()
    names: dict[str, object] = {"split": _split, "once": _once, "once_by_identity": _once_by_identity}
    return execute(source, writer.constants | names)["explain"]  # type: ignore[no-any-return]


def _once(reads: Reads) -> Reads:
    return tuple(dict.fromkeys(reads))


def _once_by_identity(reads: Reads) -> Reads:
    # Where every fact was read here, once a field, this is the same and three times faster.
    return tuple({id(read): read for read in reads}.values())


def _split(reads: Reads) -> tuple[Reads, Reads]:
    unknown = tuple(read for read in reads if isinstance(read.fact, Unknown))
    return (tuple(read for read in reads if not isinstance(read.fact, Unknown)), unknown) if unknown else (reads, ())


class _Part(NamedTuple):
    """An emitted condition: the local variable with its truth, and an expression for the facts behind it.

    `read` is the variable for an atom's single fact. `fields` are all the fields it may read, or `None` if an `Explainer` handles it.
    `plain` means that UNKNOWN can only come from unknown facts or from names that their field does not list (the generated `unlisted`
    flag), and not from a known text that cannot be ordered.
    """

    truth: str
    reads: str
    read: str | None
    fields: frozenset[str] | None
    plain: bool


class _ExplainWriter(Writer):
    """Writes `explain`. Clauses are grouped by the condition under which they apply; conditions about one field come first."""

    def __init__(self, pack: Pack) -> None:
        super().__init__(pack)
        self.known: dict[Condition, _Part] = {}

    def write(self) -> str:
        """Return the text of the function."""
        groups: dict[Condition, list[int]] = {}
        for number, clause in enumerate(self.pack.clauses):
            groups.setdefault(clause.applies, []).append(number)
        for applies, numbers in groups.items():
            self._group(applies, numbers)
        loads, unlisted = [], []
        for name, local in self.fields.items():
            constant, unread = self.constant(name), self.constant(Read(name, None, NO_EVIDENCE))
            loads += [f"    {local} = get({constant})", f"    r{local} = read({constant}, {unread})"]
            if FIELDS[name].ordered:
                unlisted.append(f"{local} not in {self.constant(frozenset([*FIELDS[name].values, ABSENT, None]))}")
        head = [
            "def explain(values, reads, ask):",
            "    get, read = values.get, reads.get",
            f"    known = [()] * {len(self.pack.clauses)}",
            f"    missing = [()] * {len(self.pack.clauses)}",
        ]
        found = f"    unlisted = {' or '.join(unlisted) or False}"
        return "\n".join([*head, *loads, found, *self.lines, "    return known, missing"])

    def _group(self, applies: Condition, numbers: list[int]) -> None:
        part = self._emit(applies, 1)
        self.line(1, f"if {part.truth} == 0:")
        self.line(2, "".join(f"known[{number}] = " for number in numbers) + part.reads)
        self.line(1, "else:")
        for number in numbers:
            self._clause(number, part, self.pack.clauses[number].requires)

    def _clause(self, number: int, applies: _Part, requires: Condition | None) -> None:
        part = _Part(truth="2", reads="()", read=None, fields=frozenset(), plain=True) if requires is None else self._emit(requires, 2)
        both = _both(applies, part)
        split = f"known[{number}], missing[{number}] = split({both})"
        if not (applies.plain and part.plain):
            self.line(2, split)
            return
        ordered = any(FIELDS[name].ordered for name in (applies.fields or frozenset()) | (part.fields or frozenset()))
        if ordered:
            self.line(2, f"if unlisted: {split}")
        self.line(2, f"{'elif' if ordered else 'if'} {applies.truth} == 2:")
        self.line(3, f"if {part.truth} == 1: known[{number}] = {applies.reads}; missing[{number}] = {part.reads}")
        self.line(3, f"else: known[{number}] = {both}")
        self.line(2, f"elif {part.truth} == 1: missing[{number}] = {both}")
        self.line(2, f"else: known[{number}] = {part.reads}; missing[{number}] = {applies.reads}")

    def _emit(self, condition: Condition, depth: int) -> _Part:
        """Write lines that leave the truth of `condition` and the facts it rests on in locals."""
        if condition in self.known:
            return self.known[condition]
        part = self._written(condition, depth)
        if depth == 1:
            # Top-level code always runs, so its result can be reused later.
            self.known[condition] = part
        return part

    def _written(self, condition: Condition, depth: int) -> _Part:
        match condition:
            case Always(truth):
                return _Part(truth=str(int(truth)), reads="()", read=None, fields=frozenset(), plain=True)
            case Is() | Order() | Present():
                return self._emit_atom(condition, depth)
            case Not(inner):
                part = self._emit(inner, depth)
                negated = self.local("t")
                self.line(depth, f"{negated} = 2 - {part.truth}")
                return part._replace(truth=negated)
            case All():
                return self._emit_joined(_flat(condition), depth, "<", TRUE)
            case Any():
                return self._emit_joined(_flat(condition), depth, ">", FALSE)
            case InMatrix(name):
                return self._emit_matrix(name, depth)
            case _:
                found = self.local("e")
                self.line(depth, f"{found} = ask({self.constant(condition)})")
                return self._assigned_part(f"int({found}.truth)", f"{found}.reads", depth, None, False)

    def _assigned_part(self, truth: str, reads: str, depth: int, fields: frozenset[str] | None, plain: bool) -> _Part:
        part = _Part(truth=self.local("t"), reads=self.local("x"), read=None, fields=fields, plain=plain)
        self.line(depth, f"{part.truth} = {truth}")
        self.line(depth, f"{part.reads} = {reads}")
        return part

    def _emit_atom(self, atom: Is | Order | Present, depth: int) -> _Part:
        truth, local = self.local("t"), self.field(atom.field)
        self.line(depth, f"{truth} = {self.atom(atom)}")
        plain = not isinstance(atom, Order) or FIELDS[atom.field].kind not in ("version", "text")
        return _Part(truth=truth, reads=f"(r{local},)", read=f"r{local}", fields=frozenset((atom.field,)), plain=plain)

    def _emit_joined(self, conditions: tuple[Condition, ...], depth: int, sign: str, neutral: Truth) -> _Part:
        """Write an `all` or `any`: it rests on the parts that have its truth."""
        parts = [self._emit(condition, depth) for condition in conditions]
        if not parts:
            return _Part(truth=str(int(neutral)), reads="()", read=None, fields=frozenset(), plain=True)
        if len(parts) == 1:
            return parts[0]
        truth, reads = self.local("t"), self.local("x")
        self.line(depth, f"{truth} = {parts[0].truth}; {reads} = {parts[0].reads}")
        whole = _Part(truth=truth, reads=reads, read=parts[0].read, fields=parts[0].fields, plain=parts[0].plain)
        for part in parts[1:]:
            self.line(depth, f"if {part.truth} == {truth}: {reads} = {_both(whole, part)}")
            self.line(depth, f"elif {part.truth} {sign} {truth}: {truth} = {part.truth}; {reads} = {part.reads}")
            fields = None if whole.fields is None or part.fields is None else whole.fields | part.fields
            whole = _Part(truth=truth, reads=reads, read=None, fields=fields, plain=whole.plain and part.plain)
        return whole

    def _emit_matrix(self, name: str, depth: int) -> _Part:
        table = next(matrix for matrix in self.pack.matrices if matrix.id == name)
        look_up = f"look_up_{[matrix.id for matrix in self.pack.matrices].index(name)}"
        self.constants[look_up] = index_of(table).look_up
        locals_ = [self.field(column) for column in table.columns]
        values, reads = (f"({''.join(f'{before}{local}, ' for local in locals_)})" for before in ("", "r"))
        truth, rests_on = self.local("t"), self.local("x")
        self.line(depth, f"{truth}, {rests_on} = {look_up}({values}, {reads})")
        plain = all(FIELDS[column].kind not in ("version", "text") for column in table.columns)
        return _Part(truth=truth, reads=rests_on, read=None, fields=frozenset(table.columns), plain=plain)


def _both(first: _Part, second: _Part) -> str:
    """Return an expression for the facts of both parts, each once."""
    both = f"{first.reads} + {second.reads}"
    if "()" in (first.reads, second.reads):
        return second.reads if first.reads == "()" else first.reads
    if first.fields is None or second.fields is None:
        return f"once({both})"
    if first.fields.isdisjoint(second.fields):
        return f"({first.read}, {second.read})" if first.read and second.read else both
    return f"({first.reads} if {second.read} in {first.reads} else {both})" if second.read else f"once_by_identity({both})"


def _flat(condition: All | Any) -> tuple[Condition, ...]:
    """Flatten nested conditions of the same type, which depend on the same facts in the same order."""
    return tuple(
        flattened
        for part in condition.parts
        for flattened in (_flat(part) if isinstance(part, All | Any) and type(part) is type(condition) else (part,))
    )
