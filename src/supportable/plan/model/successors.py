"""Moves a deployment to newer software on trial, to learn which vendors, assumptions and open questions its plan must consider."""

from collections.abc import Sequence

from supportable.facts.deployment import Deployment
from supportable.facts.fact import Absence, Value
from supportable.facts.field_names import OS_RELEASE
from supportable.facts.fields import FIELDS, family_of
from supportable.facts.short_term import long_term_only
from supportable.plan.model.chosen_values import with_chosen_values
from supportable.plan.model.cost_model import CostModel
from supportable.upgrades.releases import is_later, releases_for
from supportable.verdict.deciding import FactRef


def on_successor(deployment: Deployment, model: CostModel) -> Deployment | None:
    """Return the deployment on the newest release of the family that replaces its own; `None` if that is not discontinued."""
    move = model.moves.get(OS_RELEASE)
    successors = dict(move.successors) if move is not None else {}
    unreleased = model.unreleased_values.get(OS_RELEASE, ())
    available = [value for value in long_term_only(OS_RELEASE, FIELDS[OS_RELEASE].values) if value not in unreleased]
    newest = {family_of(value): value for value in available} if successors else {}
    chosen: dict[FactRef, Value] = {}
    for node in deployment.nodes:
        successor = successors.get(family_of(node.values.get(OS_RELEASE)) or "")
        if successor is not None and successor in newest:
            chosen[OS_RELEASE, node.name] = newest[successor]
    if move is None or not chosen:
        return None
    reset = [(field, name) for _, name in chosen for field in move.resets if FIELDS[field].listing == "nodes"]
    return with_chosen_values(deployment, chosen, reset)


def with_wanted_successor(model: CostModel, wanted: Sequence[Value | Absence]) -> CostModel:
    """Return the model in which a discontinued operating system is replaced by the one that the user wants."""
    move = model.moves.get(OS_RELEASE)
    family = family_of(wanted[0]) if len(wanted) == 1 else None
    if move is None or not family or family in dict(move.successors):
        return model
    successors = tuple((discontinued, family) for discontinued, _ in move.successors)
    return model._replace(moves={**model.moves, OS_RELEASE: move._replace(successors=successors)})


def with_newest_software(deployment: Deployment, model: CostModel) -> Deployment | None:
    """Return the deployment with the newest listed release of what runs on the whole cluster; `None` if it has that already."""
    newest: dict[FactRef, Value] = {}
    for field in sorted(model.listed_only.intersection(deployment.values)):
        listed = releases_for(field, deployment.values)
        for release in listed.releases if listed is not None else ():
            if release.out <= model.day and is_later(field, deployment.values[field], release.value):
                newest[field, None] = release.value
    return with_chosen_values(deployment, newest) if newest else None
