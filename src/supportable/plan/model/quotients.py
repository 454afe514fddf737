"""Lets a plan meet a limit on a derived quotient by changing its dividend or divisor. The quotient itself cannot be set.

The search treats all fields as independent. So each limit on a quotient is rewritten as one limit on the dividend for each possible
divisor.
"""

from collections.abc import Collection, Iterable, Mapping
from functools import partial
from typing import NamedTuple

from supportable.facts.catalogue import per_catalogue
from supportable.facts.conditions import All, Any, Condition, Is, Not, Order, Present, rewrite_condition
from supportable.facts.deployment import Deployment
from supportable.facts.derived import Quotient, derivation_rules, is_derived
from supportable.facts.fact import Absence, Known, Value
from supportable.plan.model.cost_model import CostModel
from supportable.policy.engine.clauses import Pack
from supportable.policy.engine.compile import Compiled, compile_pack


class Division(NamedTuple):
    """A derived field, its two numbers, and the values that the divisor can have in a plan."""

    field: str
    quotient: Quotient
    divisors: tuple[int, ...]


@per_catalogue
def quotients() -> dict[str, Quotient]:
    """Return the two numbers of each field that is derived by division."""
    return {rule.field: rule.quotient for rule in derivation_rules() if rule.quotient is not None}


def quotients_of(fields: Collection[str]) -> dict[str, Quotient]:
    """Return the quotients that depend on any of these fields."""
    return {field: quotient for field, quotient in quotients().items() if quotient.dividend in fields or quotient.divisor in fields}


def with_quotients(topics: Collection[str]) -> frozenset[str]:
    """Add the quotients of these topics. One that does not follow yet may do so after a change."""
    stated = frozenset(topics)
    return stated.union(field for field, numbers in quotients().items() if stated.issuperset(numbers))


def divisions_of(deployment: Deployment, model: CostModel, *requested: Mapping[str, tuple[Value | Absence, ...]]) -> tuple[Division, ...]:
    """Return the quotients whose two numbers are known. `requested` are the values that the user allows or wants."""
    divisions = []
    for field, quotient in quotients().items():
        fact = deployment.fact(field)
        is_stated = isinstance(fact, Known) and not is_derived(field, fact)
        if is_stated or not all(isinstance(deployment.values.get(number), int) for number in quotient):
            continue
        move = model.moves.get(quotient.divisor)
        values = [deployment.values[quotient.divisor], *(move.to or () if move is not None else ())]
        values += [value for by_field in requested for value in by_field.get(quotient.divisor, ())]
        divisions.append(Division(field, quotient, tuple(sorted({value for value in values if isinstance(value, int)}))))
    return tuple(divisions)


def multiply_out(packs: Iterable[Compiled], divisions: tuple[Division, ...]) -> list[Compiled]:
    """Return packs whose clauses test the two numbers instead of their quotient."""
    return [compiled.cached_result(_rewrite_pack, divisions) or compiled for compiled in packs] if divisions else list(packs)


def recompute_quotients(deployment: Deployment, changed: Collection[str]) -> Deployment:
    """Return a deployment whose derived quotients agree with its `changed` fields."""
    for field, quotient in quotients_of(changed).items():
        old = deployment.fact(field)
        value = quotient.of(deployment.values.get(quotient.dividend), deployment.values.get(quotient.divisor))
        if value is not None and is_derived(field, old):
            deployment = deployment.with_facts({field: Known(value, old.sources)})
    return deployment


def _rewrite_pack(pack: Pack, divisions: tuple[Division, ...]) -> Compiled | None:
    """Return the pack without tests of the quotients, or `None` if it has none."""
    rewrite = partial(_rewrite_test, divisions={division.field: division for division in divisions})
    clauses = tuple(
        clause._replace(
            applies=rewrite_condition(clause.applies, rewrite), requires=clause.requires and rewrite_condition(clause.requires, rewrite)
        )
        for clause in pack.clauses
    )
    return None if clauses == pack.clauses else compile_pack(pack._replace(clauses=clauses))


def _rewrite_test(test: Condition, divisions: Mapping[str, Division]) -> Condition:
    if not isinstance(test, Is | Order | Present) or test.field not in divisions:
        return test
    _, (dividend, divisor), divisors = divisions[test.field]
    if isinstance(test, Present):
        return Order(divisor, "above", 0)
    return Any(tuple(All((Is(divisor, (value,)), on_dividend(test, dividend, value))) for value in divisors))


def on_dividend(test: Is | Order, dividend: str, divisor: int) -> Condition:
    """Return the condition on the dividend under which the quotient, rounded down, passes a test."""

    def is_at_least(quotient: int) -> Condition:
        return Order(dividend, "at_least", quotient * divisor)

    if isinstance(test, Is):
        return Any(tuple(All((is_at_least(value), Not(is_at_least(value + 1)))) for value in test.values if isinstance(value, int)))
    limit = is_at_least(int(test.bound) + 1 if test.operator in ("above", "at_most") else int(test.bound))
    return limit if test.operator in ("above", "at_least") else Not(limit)
