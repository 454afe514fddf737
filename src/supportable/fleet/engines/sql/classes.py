"""Writes the SQL that turns a field's value into the number of its *class*: a set of values that no condition tells apart.

If the only condition is "service pack at least 2", then 0 and 1 are in one class, and 2 and 9 in another. Class 0 is "unknown".

>>> from supportable.facts.conditions import Order
>>> from supportable.policy.engine.value_classes import classes_of
>>> classes = classes_of("workload.service_pack", [Order("workload.service_pack", "at_least", 2)])
>>> class_code(classes, value="sp", absent=None, order="sp")
'CASE WHEN sp < 2 THEN 1 ELSE CASE WHEN sp IS NOT NULL THEN 2 ELSE 0 END END'
"""

from supportable.facts.fact import Value
from supportable.facts.versions import VersionKey
from supportable.fleet.engines.sql import syntax
from supportable.policy.engine.value_classes import UNKNOWN_CLASS, ValueClasses

_CHAIN_MAX = 8
"""Up to this many bounds are tested one after the other."""

_Cases = list[tuple[str, int]]
"""Tests in SQL, each with the class of a value that passes it. The first that passes counts."""


def class_code(classes: ValueClasses, value: str | None, absent: str | None, order: str | None) -> str:
    """Return the expression for the class of a field's value.

    The arguments are SQL too: the `value`, the flag that it is `absent` (each `None` if the fleet has no such column), and what to
    compare with bounds. That `order` is a sort key for a version, and otherwise the value itself.
    """
    equalities: _Cases = []
    bounds: _Cases = []
    fallbacks: _Cases = []
    if value is not None:
        # One test per value, because DuckDB turns longer IN lists into joins.
        equalities = [(f"{value} = {_literal(known)}", number) for known, number in classes.named.items()]
        for bound, is_inclusive, number in classes.below:
            operator = "<=" if is_inclusive else "<"
            bounds.append((f"{order} {operator} {_literal(bound)}", number))
        if bounds and value != order:
            fallbacks.append((f"{order} IS NOT NULL", classes.other))
        fallbacks.append((f"{value} IS NOT NULL", classes.unordered))
    if absent is not None:
        fallbacks.append((absent, classes.absent))
    # The final ELSE gives this class anyway.
    while fallbacks and fallbacks[-1][1] == UNKNOWN_CLASS:
        fallbacks.pop()
    otherwise = _write_cases(fallbacks, str(UNKNOWN_CLASS))
    return _write_cases(equalities, _search_bounds(bounds, otherwise))


def _literal(value: Value | VersionKey) -> str:
    if isinstance(value, tuple):
        return syntax.literal(syntax.version_text(value))
    if isinstance(value, bool):
        return "TRUE" if value else "FALSE"
    return str(value) if isinstance(value, int) else syntax.literal(value)


def _write_cases(cases: _Cases, otherwise: str) -> str:
    branches = "".join(f" WHEN {test} THEN {number}" for test, number in cases)
    return f"CASE{branches} ELSE {otherwise} END" if branches else otherwise


def _search_bounds(bounds: _Cases, otherwise: str) -> str:
    """Return the class of the first bound above the value, using binary search if there are many bounds."""
    if len(bounds) <= _CHAIN_MAX:
        return _write_cases(bounds, otherwise)
    middle = len(bounds) // 2
    middle_test, middle_class = bounds[middle]
    # Values that are not below the middle bound, including NULL, continue with the upper half.
    lower_half = _search_bounds(bounds[:middle], str(middle_class))
    upper_half = _search_bounds(bounds[middle + 1 :], otherwise)
    return f"CASE WHEN {middle_test} THEN {lower_half} ELSE {upper_half} END"
