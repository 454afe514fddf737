"""Turns the values that a search chose into facts of a deployment."""

from collections.abc import Iterable, Mapping

from supportable.facts.deployment import Deployment
from supportable.facts.fact import Absence, Fact, Unknown, Value, fact_for
from supportable.facts.fields import LISTINGS
from supportable.plan.model.quotients import recompute_quotients
from supportable.verdict.deciding import FactRef

FactValue = Value | Absence | None
"""The value of a fact; `None` while it is unknown."""

_RESET = Unknown("another change resets it, and the plan does not choose a new value")


def with_chosen_values(deployment: Deployment, chosen: Mapping[FactRef, Value | Absence], unset: Iterable[FactRef] = ()) -> Deployment:
    """Return a deployment with the chosen values, which have no source. Choosing a listing says that it is complete."""
    facts_by_owner: dict[str | None, dict[str, Fact]] = {}
    for (field, owner), value in chosen.items():
        if field in LISTINGS:
            deployment = deployment.with_listing(field, deployment.listing(field)._replace(complete=True, reason=""))
        else:
            facts_by_owner.setdefault(owner, {})[field] = fact_for(value)
    for field, owner in unset:
        facts_by_owner.setdefault(owner, {})[field] = _RESET
    # The deployment's own facts come last, because its release also sets that of the nodes.
    own_facts = facts_by_owner.pop(None, {})
    for owner, facts in facts_by_owner.items():
        deployment = deployment.with_facts(facts, on=[str(owner)])
    return recompute_quotients(deployment.with_facts(own_facts), own_facts)


def apply_changes(values: Mapping[str, Value | Absence], changes: Mapping[str, FactValue]) -> Mapping[str, Value | Absence]:
    """Return the values with these changes. A field that becomes unknown is left out."""
    merged = dict(values)
    for field, value in changes.items():
        if value is None:
            merged.pop(field, None)
        else:
            merged[field] = value
    return merged
