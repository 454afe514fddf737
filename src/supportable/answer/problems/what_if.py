"""Tries values for a fact that is not known. Each caller chooses the values, and combines the results in its own way."""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from supportable.answer.assuming.defaults import ASSUMED
from supportable.answer.evaluation.context import ContextFor, RuleContext
from supportable.answer.evaluation.outcomes import ClauseOutcome
from supportable.facts.deployment import Deployment, Item
from supportable.facts.fact import Absence, Source, Value, fact_for
from supportable.facts.field_names import WORKLOAD_RELEASE
from supportable.facts.fields import FIELDS


class WhatIf(NamedTuple):
    """A deployment with a tried value, its context, and the outcomes of its clauses without defaults."""

    deployment: Deployment
    context: RuleContext
    strict: Sequence[ClauseOutcome]


def suppose_values(deployment: Deployment, values: Mapping[str, Value | Absence], *, source: Source = ASSUMED) -> Deployment:
    """Return the deployment with these values. A node's field is set on every node, or on two placeholders if none is listed."""
    if not deployment.nodes and any(FIELDS[field].listing for field in values):
        deployment = deployment.with_nodes([Item("node 1", {}, {}), Item("node 2", {}, {})])
    facts = {field: fact_for(value, source) for field, value in values.items()}
    if WORKLOAD_RELEASE in facts:
        # Unlike an upgrade, a tried release does not replace those that the nodes state.
        deployment = deployment.with_own_facts({**deployment.facts, WORKLOAD_RELEASE: facts.pop(WORKLOAD_RELEASE)})
    return deployment.with_facts(facts)


def try_value(deployment: Deployment, field: str, value: Value, context_for: ContextFor) -> WhatIf:
    """Return what the rules say if a field has this value."""
    return try_deployment(suppose_values(deployment, {field: value}), context_for)


def try_deployment(supposed: Deployment, context_for: ContextFor) -> WhatIf:
    """Return what the rules say of a deployment that already has the value."""
    context = context_for(supposed)
    return WhatIf(supposed, context, context.run(context.known))
