"""Translates requirements and facts for zen-engine. It has no "unknown", so a requirement is two formulas: surely true, surely false."""

import json
from bisect import bisect_left, bisect_right, insort
from collections.abc import Mapping
from typing import Any

from supportable.facts.conditions import (
    All,
    Always,
    Condition,
    Count,
    Every,
    InMatrix,
    Is,
    Matrix,
    Not,
    Order,
    Present,
    Row,
    Same,
    Some,
    holds,
)
from supportable.facts.conditions import Any as AnyOf
from supportable.facts.deployment import Deployment
from supportable.facts.fact import ABSENT
from supportable.facts.fields import FIELDS, LISTINGS
from supportable.facts.truth import FALSE, TRUE
from supportable.policy.engine.clauses import Pack, conditions_read

NONE = "(none)"
_SIGNS = {"at_least": (">=", "<"), "at_most": ("<=", ">"), "above": (">", "<="), "below": ("<", ">=")}
BOUNDS: dict[str, list[Any]] = {}
"""For each field of numbers, dates or versions, the order keys of the bounds that the pack compares it with, sorted."""


def rank(field: str, value: Any) -> int | None:
    """Return a small number that compares as the value does with every bound. zen-engine gets it ready-made: it cannot order versions."""
    key = None if value is ABSENT else FIELDS[field].order_key(value)
    return None if key is None else bisect_left(BOUNDS[field], key) + bisect_right(BOUNDS[field], key)


def facts_of(deployment: Deployment, read: set[str]) -> dict[str, Any]:
    """Return the facts that the pack reads as plain values, with a list and a flag for each listing."""

    def plain_values(values: Mapping[str, Any]) -> dict[str, Any]:
        own = {field: value for field, value in values.items() if field in read}
        found = {plain(field): NONE if value is ABSENT else value for field, value in own.items()}
        return found | {f"{plain(field)}_rank": rank(field, value) for field, value in own.items() if field in BOUNDS}

    found = plain_values(deployment.values)
    for name in read & LISTINGS.keys():
        listing = deployment.listing(name)
        found |= {name: [plain_values(item.values) for item in listing.items], f"{name}_whole": listing.complete}
    return found


def surely(condition: Condition, pack: Pack, wanted: bool, inside: bool = False) -> str:
    """Return the expression that is true where a condition is TRUE (`wanted`) or FALSE; `inside` a loop over the items of a listing."""
    match condition:
        case Always(truth):
            return str(truth is (TRUE if wanted else FALSE)).lower()
        case Is() | Present() | Order():
            return atom(condition, "#." if inside and FIELDS[condition.field].listing else "", wanted)
        case Not(part):
            return surely(part, pack, not wanted, inside)
        case All(parts) | AnyOf(parts):
            return joined([surely(part, pack, wanted, inside) for part in parts], every=isinstance(condition, All) is wanted)
        case InMatrix(name):
            matrix = next(matrix for matrix in pack.matrices if matrix.id == name)
            listed, out = (merged(matrix, [row for row in matrix.rows if row.listed is kind]) for kind in (True, False))
            return surely(All((AnyOf((listed, Always(matrix.unlisted))), Not(out))), pack, wanted, inside)
        case Every(listing, part) | Some(listing, part):
            per_item = surely(part, pack, wanted, inside=True)
            of_all = isinstance(condition, Every) is wanted
            found = f"({listing}_whole and all({listing}, {per_item}))" if of_all else f"some({listing}, {per_item})"
            if isinstance(condition, Some) or condition.if_empty is TRUE:
                return found
            return f"({listing}_whole and len({listing}) == 0 ? {surely(Always(condition.if_empty), pack, wanted)} : {found})"
        case Count(listing, operator, bound):
            sign = _SIGNS[operator][not wanted]
            return f"(len({listing}) {sign} {bound})" if ">" in sign else f"({listing}_whole and len({listing}) {sign} {bound})"
        case Same(field):
            listing, name = FIELDS[field].listing, plain(field)
            known = f"map(filter({listing}, #.{name} != null), #.{name})"
            differ = f"some({known}, # != {known}[0])"
            alike = f"(all({listing}, #.{name} != null) and not {differ})"
            return f"({listing}_whole and (len({listing}) < 2 or {alike}))" if wanted else differ


def atom(test: Is | Present | Order, prefix: str, wanted: bool) -> str:
    """Return the expression for a test of one field."""
    field, name = FIELDS[test.field], prefix + plain(test.field)
    if isinstance(test, Order) and field.kind != "name":
        compared = f"{name}_rank != null and {name}_rank {_SIGNS[test.operator][not wanted]} {rank(test.field, test.bound)}"
        return f"({compared})" if wanted else f'({name} == "{NONE}" or ({compared}))'
    if isinstance(test, Order):
        values, inside = [value for value in (*field.values, ABSENT) if holds(test, value) is (TRUE if wanted else FALSE)], True
    else:
        values, inside = ([ABSENT], not wanted) if isinstance(test, Present) else (test.values, wanted)
    written = [json.dumps(NONE if value is ABSENT else value) for value in values]
    if len(written) == 1:
        return f"{name} == {written[0]}" if inside else f"({name} != null and {name} != {written[0]})"
    return f"{name} in [{', '.join(written)}]" if inside else f"({name} != null and {name} not in [{', '.join(written)}])"


def joined(parts: list[str], *, every: bool) -> str:
    """Return all or any of some expressions, without constants."""
    neutral, deciding = ("true", "false") if every else ("false", "true")
    left = [part for part in parts if part != neutral]
    if deciding in left:
        return deciding
    operator = " and " if every else " or "
    return f"({operator.join(left)})" if left else neutral


def plain(name: str) -> str:
    """A field's name as one word, which zen-engine accepts."""
    return name.replace(".", "_")


def merged(matrix: Matrix, rows: list[Row]) -> Condition:
    """Rows as one condition: common cells once, values of equal continuations together. Exact: Kleene's tables distribute."""
    return _tree([row.cells for row in rows], len(matrix.columns))


def _tree(rows: list[tuple[Any, ...]], width: int) -> Condition:
    if not rows:
        return Always(FALSE)
    if width == 0:
        return Always(TRUE)
    below: dict[Any, list[tuple[Any, ...]]] = {}
    for cells in rows:
        below.setdefault(cells[0], []).append(cells[1:])
    same: dict[Condition, list[Any]] = {}
    for cell, rest in below.items():
        same.setdefault(_tree(rest, width - 1), []).append(cell)
    return AnyOf(tuple(All((AnyOf(tuple(_united(cells))), rest)) for rest, cells in same.items()))


def _united(cells: list[Any]) -> list[Condition]:
    values = tuple(value for cell in cells if isinstance(cell, Is) for value in cell.values)
    others = [cell or Always(TRUE) for cell in cells if not isinstance(cell, Is)]
    return [*([Is(next(cell.field for cell in cells if isinstance(cell, Is)), values)] if values else []), *others]


def implications(pack: Pack) -> list[Condition]:
    """Return each requirement as one condition."""
    return [AnyOf((Not(clause.applies), clause.requires)) for clause in pack.clauses]


def expression_of(pack: Pack) -> str:
    """Return one list of all formulas, which is zen-engine's fastest interface. Call this before `facts_of`, which needs the bounds."""
    for test in (part for clause in pack.clauses for part in conditions_read(clause, pack.matrices)):
        if isinstance(test, Order) and FIELDS[test.field].kind != "name":
            insort(BOUNDS.setdefault(test.field, []), FIELDS[test.field].order_key(test.bound))
    formulas = [surely(implication, pack, wanted) for implication in implications(pack) for wanted in (True, False)]
    return f"[{', '.join(formulas)}]"
