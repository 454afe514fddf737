"""What the trials of a case put the issue down to.

In: the trials of a case, and the deployments they were made in. Out: the components that the issue needs, or what to try next. That is a
finding, not yet the belief that ends a provider's help: a person records that.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from supportable.case.judging import Contents, kept_deployment
from supportable.case.state import Environment, Ledger
from supportable.errors import CaseError
from supportable.facts.deployment import Deployment
from supportable.facts.fact import Known
from supportable.facts.fields import FIELDS
from supportable.trials.attribution import Attributed, Configuration, Difference, attribute, differences

CLUSTER_FIELD = "cluster.service"


class Attribution(NamedTuple):
    """In what the subject and the reference differ, and what the trials of all environments say of it."""

    differences: tuple[Difference, ...]
    step: Attributed


def attribution_of(store: Contents, ledger: Ledger, *, case: str) -> Attribution:
    """Return which components the trials of a case put the issue down to, or which to try next."""
    parts = {name: _components(store, ledger, environment) for name, environment in ledger.environments.items()}
    subject, reference = (_only(ledger, role, case) for role in ("subject", "reference"))
    shared = parts[subject].keys() & parts[reference].keys()
    found = differences(
        {name: value for name, value in parts[subject].items() if name in shared},
        {name: value for name, value in parts[reference].items() if name in shared},
    )
    trials = [
        (configuration, one.outcome)
        for one in ledger.attempts
        if (configuration := _configuration(found, parts[one.environment])) is not None
        for _ in range(one.trials)
    ]
    return Attribution(found, attribute(found, trials, ledger.goal))


def causes_of(store: Contents, ledger: Ledger) -> tuple[str, ...]:
    """Return the components that the trials have shown the issue to need, none while they have not."""
    roles = [one.role for one in ledger.environments.values()]
    if (roles.count("subject"), roles.count("reference")) != (1, 1):
        return ()
    return attribution_of(store, ledger, case="").step.causes or ()


def causes_words(causes: Sequence[str]) -> str:
    """Return components as a sentence names them.

    >>> causes_words(["cluster.service", "driver"])
    'the cluster service together with driver'
    """
    return " together with ".join("the cluster service" if one == CLUSTER_FIELD else one for one in causes)


def _only(ledger: Ledger, role: str, case: str) -> str:
    names = [name for name, environment in ledger.environments.items() if environment.role == role]
    if len(names) != 1:
        many = f"{len(names)} environments are" if names else "no environment is"
        raise CaseError(
            f"{many} the {role} in the trials of case `{case}`",
            None,
            "finding the cause needs one subject and one reference: record trials of both, and use the role `other` for mixed ones",
        )
    return names[0]


def _components(store: Contents, ledger: Ledger, environment: Environment) -> Mapping[str, str]:
    """Return what an environment is made of: as its trials name it, else by the facts of its deployment."""
    named = next((dict(one.components) for one in ledger.attempts if one.environment == environment.name and one.components), None)
    if named is not None:
        return named
    return components_of(kept_deployment(store, environment.digest))


def components_of(deployment: Deployment) -> dict[str, str]:
    """Return the known values of a deployment by field, as texts; a field of nodes only where all nodes have one value. No free texts."""
    found = {name: str(fact.value) for name, fact in deployment.facts.items() if isinstance(fact, Known) and FIELDS[name].kind != "text"}
    items = deployment.listing("nodes").items
    for name in dict.fromkeys(name for item in items for name in item.facts if FIELDS[name].kind != "text"):
        values = {fact.value for item in items for fact in [item.fact(name)] if isinstance(fact, Known)}
        if len(values) == 1 and all(isinstance(item.fact(name), Known) for item in items):
            found[name] = str(values.pop())
    return found


def _configuration(found: Sequence[Difference], parts: Mapping[str, str]) -> Configuration | None:
    """Return which components are as in the subject; `None` for an environment that is neither in one of them."""
    if any(parts.get(one.component) not in (one.subject, one.reference) for one in found):
        return None
    return frozenset(one.component for one in found if parts[one.component] == one.subject)
