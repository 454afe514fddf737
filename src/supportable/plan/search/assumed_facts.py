"""Finds the facts whose value a plan assumes, and the values that they may take.

If the user states no value for a fact, a pack's default may give the usual ones, and a plan switches between them at no cost. A default is
"doubted" if there is a sign that it is wrong; the plan then sets the value as a step.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from supportable.answer.assuming.defaults import is_assumed
from supportable.facts import field_names
from supportable.facts.catalogue import per_catalogue
from supportable.facts.conditions import All, Condition, Order, conjuncts
from supportable.facts.deployment import Deployment, Item, Values
from supportable.facts.derived import derivation_rules, is_derived
from supportable.facts.fact import Absence, Fact, Value
from supportable.facts.fields import FIELDS
from supportable.facts.scopes import atoms_of, fits, is_family_test
from supportable.plan.model.cost_model import CostModel
from supportable.plan.search.requirements import RequirementSet
from supportable.policy.tables.defaults import AS_REQUIRED, Default, defaults
from supportable.policy.tables.products import cluster_service
from supportable.verdict.deciding import FactRef

DefaultsByField = dict[str, list[tuple[FactRef, tuple[Default, ...]]]]
"""For each field, the facts without a stated value, each with the defaults that apply now or after a change."""

ValuesByFact = dict[FactRef, tuple[Value | Absence, ...]]

RELEASES = (field_names.WORKLOAD_RELEASE, field_names.OS_RELEASE)
"""The fields that plans change most often. After such a change, the new release's defaults apply."""

SMALL_WORK_KINDS = ("setting", "cluster-setting", "fencing", "offline-setting", "update")
"""The kinds of work that are small enough to do without first checking whether they are needed."""


class _Owner(NamedTuple):
    """A node, or the whole deployment if it has no name. The same defaults apply to all owners of one `kind`."""

    name: str | None
    kind: object
    facts: Mapping[str, Fact]
    view: Values


def find_defaults_by_field(deployment: Deployment) -> DefaultsByField:
    """Return the facts whose value is missing, assumed or derived, with the defaults that may apply to each."""
    service = cluster_service(deployment.values.get(field_names.CLUSTER_SOFTWARE))
    changing_fields = RELEASES if service.kept_by_plans else (*RELEASES, field_names.CLUSTER_SOFTWARE)
    nodes = [_Owner(node.name, kind_of_node(node), node.facts, {**deployment.values, **node.values}) for node in deployment.nodes]
    whole_deployment = _Owner(name=None, kind=None, facts=deployment.facts, view=deployment.values)
    defaults_by_field: DefaultsByField = {}
    for field, field_defaults in _defaults_ignoring(changing_fields).items():
        owners = nodes if FIELDS[field].listing == "nodes" else [whole_deployment]
        by_kind: dict[object, tuple[Default, ...]] = {}
        for owner in owners:
            fact = owner.facts.get(field)
            if fact is not None and not _changes_without_work(field, fact):
                continue
            if owner.kind not in by_kind:
                by_kind[owner.kind] = tuple([default for default in field_defaults if fits(default.when, owner.view)])
            applicable = by_kind[owner.kind]
            if applicable:
                fact_ref = (field, owner.name)
                defaults_by_field.setdefault(field, []).append((fact_ref, applicable))
    return defaults_by_field


def _changes_without_work(field: str, fact: Fact) -> bool:
    # A derived fact changes with its inputs.
    return is_assumed(fact) or (field in _derived_fields() and is_derived(field, fact))


@per_catalogue
def _defaults_ignoring(changing_fields: tuple[str, ...]) -> dict[str, list[Default]]:
    by_field: dict[str, list[Default]] = {}
    for default in defaults():
        widened = default._replace(when=_without_tests_of(changing_fields, default.when))
        for field in default.values:
            if field in FIELDS:
                by_field.setdefault(field, []).append(widened)
    return by_field


def _without_tests_of(changing_fields: Collection[str], when: Condition) -> Condition:
    """Return a condition without its tests of these fields. Tests of the family, such as RHEL, remain: a plan stays within it."""
    kept = []
    for part in conjuncts(when):
        if is_family_test(part) or all(atom.field not in changing_fields for atom in atoms_of(part)):
            kept.append(part)
    return All(tuple(kept))


@per_catalogue
def _derived_fields() -> frozenset[str]:
    """Return the fields derived from facts that plans change.

    Other derived facts are fixed: a machine on a hypervisor stays virtual, even if that breaks a rule.
    """
    changing_fields = (*RELEASES, field_names.CLUSTER_SOFTWARE)
    fields = set()
    for rule in derivation_rules():
        tests = [test for field, test in rule.when if field in changing_fields]
        # No plan goes back to an earlier release.
        survives_upgrades = all(isinstance(test, Order) and test.operator in ("at_least", "above") for test in tests)
        # An estimate of how the cluster was set up stays true after an upgrade, so only real work can change it.
        is_lasting_estimate = rule.usual and survives_upgrades
        if tests and not is_lasting_estimate:
            fields.add(rule.field)
    # The product is derived from the release, but no upgrade changes it.
    return frozenset(fields - {field_names.WORKLOAD_PRODUCT})


def find_usual_values(
    deployment: Deployment, defaults_by_field: DefaultsByField, unassumed: Collection[str], requirement_set: RequirementSet
) -> ValuesByFact:
    """Return all usual values of each fact that has a default now or after a change."""
    values_by_fact_ref: ValuesByFact = {}
    for field, fact_refs in defaults_by_field.items():
        if not requirement_set.reads(field) or field in unassumed:
            continue
        # If nodes must match, another node's value is usual too.
        values_of_nodes = []
        if field in requirement_set.compared:
            values_of_nodes = [owner.values[field] for owner in _owners_of(field, deployment) if field in owner.values]
        for fact_ref, field_defaults in fact_refs:
            usual = [value for default in field_defaults for value in _list_usual_values(default, field, requirement_set)]
            values_by_fact_ref[fact_ref] = tuple(dict.fromkeys([*values_of_nodes, *usual]))
    return values_by_fact_ref


def _list_usual_values(default: Default, field: str, requirement_set: RequirementSet) -> Iterable[Value | Absence]:
    """Return a default's usual values; for `as-required`, the values that the documents name."""
    if default.values[field] is AS_REQUIRED:
        return [value for value in requirement_set.values(field) if not requirement_set.is_placeholder(field, value)]
    return default.usual(field)


def find_doubted_fields(deployment: Deployment, model: CostModel, certain: bool) -> Iterator[str]:
    """Yield the fields whose default is doubtful, because a related field is known to differ from its default.

    For example, a cluster with fencing disabled may have no fencing device. With `certain`, no such sign is needed.
    """
    node_views = deployment.node_views()
    for default in defaults():
        if not default.question or any(usual is AS_REQUIRED for usual in default.values.values()):
            continue
        if not any(fits(default.when, values) for values in node_views):
            continue
        has_unusual_switch = any(_has_unusual_switch(default, values) for values in node_views)
        if not (certain or has_unusual_switch):
            continue
        for field in default.values:
            move = model.moves.get(field)
            if move is not None and move.work in SMALL_WORK_KINDS:
                yield field


def _has_unusual_switch(default: Default, values: Values) -> bool:
    # Only a switch shows intent; an unusual number may have other reasons.
    switches = [field for field in default.values if isinstance(values.get(field), bool)]
    return any(values[field] not in default.usual(field) for field in switches)


def find_doubted_facts(deployment: Deployment, doubted: Collection[str], requirement_set: RequirementSet) -> ValuesByFact:
    """Return the unknown facts of the `doubted` fields, each with the usual values that a plan may set."""
    values_by_fact_ref: ValuesByFact = {}
    if not doubted:
        return values_by_fact_ref
    for default in defaults():
        if not default.question:
            continue
        for field in default.values:
            if field not in doubted or not requirement_set.reads(field):
                continue
            for owner in _owners_of(field, deployment):
                if field not in owner.facts and fits(default.when, {**deployment.values, **owner.values}):
                    node = owner.name if isinstance(owner, Item) else None
                    values_by_fact_ref[field, node] = default.usual(field)
    return values_by_fact_ref


def _owners_of(field: str, deployment: Deployment) -> Sequence[Item | Deployment]:
    return deployment.nodes if FIELDS[field].listing == "nodes" else (deployment,)


def kind_of_node(item: Item) -> object:
    """Return a key that is equal for nodes with the same values, and the same facts without a value."""
    return frozenset(item.values.items()), frozenset(name for name in item.facts if name not in item.values)
