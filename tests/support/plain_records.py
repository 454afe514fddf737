"""Small records and invented rules, for tables that test one deciding function."""

import pytest

import judgements
from supportable.answer.assessment import RuleEvaluation, assess
from supportable.answer.caveats import End, EndKind
from supportable.answer.evaluation.context import context_for_packs
from supportable.answer.problem import Problem
from supportable.answer.status import LIMITED, NOT_SUPPORTED
from supportable.facts.conditions import Every, Is
from supportable.facts.deployment import Deployment, Listing, deployment_of, item_of
from supportable.facts.fact import DISAGREE, Known, Source, Unknown, fact_for
from supportable.facts.field_names import NODES, OS_RELEASE
from supportable.policy.engine.clauses import Clause, select
from supportable.policy.engine.compile import compile_pack

DAY = "2026-12-31"
SOURCE = Source("system.yaml", 1)
DISPUTED = Unknown(DISAGREE, (SOURCE,))
FENCING = "cluster.fencing_enabled"

FAULT = Problem("acme", "a.fencing", LIMITED, "No fencing.", None, None, "", "", "", (), fields=(FENCING,), cause=((FENCING, "False"),))
GRAVE_FAULT = FAULT._replace(status=NOT_SUPPORTED)
ENDED = GRAVE_FAULT._replace(clause="a.life", text="A 2 ended.", last_day="2024-01-01", fields=(), cause=(("os", "2"),), node_count=2)
EXTENDABLE = ENDED._replace(unless="you bought more")


def table(columns: str, rows: dict[str, tuple]):
    """Parametrise a test with rows by name."""
    return pytest.mark.parametrize(columns, rows.values(), ids=rows)


def end_on(day: str, *, ends_support: bool = True) -> End:
    return End(day, EndKind.LIFE_CYCLE, "a.life", "A ends", "A", (), ends_support)


def facts_of(values: dict) -> dict:
    return {field: value if isinstance(value, Known | Unknown) else fact_for(value, SOURCE) for field, value in values.items()}


def cluster(values: dict, *nodes: dict, complete: bool = True) -> Deployment:
    """Return a deployment with exactly these values or facts. Its nodes are `a`, `b` and `c`."""
    items = tuple(item_of(name, facts_of(node)) for name, node in zip("abc", nodes, strict=False))
    return deployment_of("system", facts_of(values), {NODES: Listing(items, complete)})


def having(field: str, *values):
    """Return the condition that a field has one of these values, on every node if it is a node's."""
    condition = Is(field, values)
    return Every(NODES, condition) if field.startswith(f"{NODES}.") else condition


def rule(field: str, *values, **changes) -> Clause:
    """Return a requirement that is named after its field, and whose failure ends support."""
    return judgements.clause(field, requires=having(field, *values), caps="none")._replace(**changes)


def assess_by(rules: list[Clause], deployment: Deployment) -> RuleEvaluation:
    """Assess a cluster of RHEL by these rules, with the built-in defaults. Without any, it is supported."""
    answers = ("life-cycle-system", "cluster-on-system", "fencing")
    affirming = rule(OS_RELEASE, "rhel-8", "rhel-9", id="life", life_cycle=True, answers=answers)
    pack = compile_pack(select(judgements.pack("red-hat", (affirming, *rules)), (), DAY, DAY))
    return assess(deployment, lambda facts: context_for_packs(facts, [pack], applying=()))
