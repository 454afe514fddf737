"""Makes the deployment that a system would be with other releases, so that the rules can be tried on it.

Setting the new release is not enough: facts that belonged to the old one, such as its build, have to go.
"""

from collections.abc import Iterator

from supportable.answer.problems.what_if import suppose_values
from supportable.facts.catalogue import per_catalogue
from supportable.facts.conditions import Condition
from supportable.facts.deployment import Deployment
from supportable.facts.fact import Source
from supportable.facts.field_names import WORKLOAD_PRODUCT, WORKLOAD_RELEASE
from supportable.facts.scopes import KnownValues
from supportable.facts.truth import FALSE, TRUE
from supportable.facts.updating import derive_again
from supportable.facts.vocabulary import table
from supportable.policy.engine.clauses import fields_in
from supportable.policy.engine.evaluate import evaluate
from supportable.policy.tables.moves import COMPATIBILITY, fields_reset_by
from supportable.upgrades.outdated import carries_over, outdated_by_upgrade

_PROPOSED = Source("the proposed release")


def with_new_releases(deployment: Deployment, facts: KnownValues) -> Deployment:
    """Return the deployment with other releases, and without what belonged to the old ones. Editions stay if they still exist."""
    outdated_fields = set(facts)
    for node in deployment.node_views():
        outdated_fields.update(outdated_by_upgrade(node, facts))
    for field in facts:
        # A target is not ruled out by an architecture or a mode that its setup chooses.
        setup_fields = [reset for reset in fields_reset_by(field) if carries_over(reset, field)]
        outdated_fields.update(setup_field for setup_field in setup_fields if not setup_field.endswith(".edition"))
    # The application may have been derived from a build that is now gone.
    kept_values = {field: deployment.values[field] for field in (WORKLOAD_PRODUCT, WORKLOAD_RELEASE) if field in deployment.values}
    if WORKLOAD_RELEASE not in kept_values:
        nodes_by_release = deployment.nodes_by_release()
        if len(nodes_by_release) == 1:
            kept_values[WORKLOAD_RELEASE] = next(iter(nodes_by_release))
    changed = suppose_values(deployment.without(outdated_fields), {**kept_values, **facts}, source=_PROPOSED)
    changed = changed.without(list(discontinued_editions(changed)))
    return derive_again(changed, newer=list(facts), before=deployment)


def discontinued_editions(deployment: Deployment) -> Iterator[str]:
    """Yield the fields whose edition does not exist for the release."""
    for applies, requires, editions in _rules_on_editions():
        if evaluate(applies, deployment, {}).truth is TRUE and evaluate(requires, deployment, {}).truth is FALSE:
            yield from editions


@per_catalogue
def _rules_on_editions() -> list[tuple[Condition, Condition, list[str]]]:
    """Return what each rule on editions applies to, what it requires, and the fields of the editions."""
    rules = []
    for rule in table(COMPATIBILITY):
        editions = [field for field in fields_in(rule.requires, ()) if field.endswith(".edition")]
        if editions:
            rules.append((rule.applies, rule.requires, editions))
    return rules
