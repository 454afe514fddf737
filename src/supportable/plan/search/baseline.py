"""Builds the starting point of a plan: the known facts, with assumptions in place of missing ones.

`build_baseline` starts from the answer of `check`. An assumed fact may change to any other usual value at no cost (`assumed_facts.py`).
If only one node of a cluster is known, an identical placeholder represents the others.
`build_search_exceptions` then tells a search what these assumptions allow, and what it need not meet (`excused_requirements.py`).
"""

from collections.abc import Collection, Iterable, Iterator, Sequence
from typing import NamedTuple

from supportable.answer.assessment import RuleEvaluation, assessment_of
from supportable.answer.assuming.consistent_defaults import WithDefaults, apply_defaults
from supportable.answer.assuming.defaults import is_assumed
from supportable.answer.evaluation.context import RuleContext, are_hosts
from supportable.answer.evaluation.evaluator import SharedCache
from supportable.answer.evaluation.identity_questions import IDENTITY_QUESTIONS
from supportable.answer.judgement import Judgement
from supportable.answer.locations import UNNAMED
from supportable.answer.moved_deployment import with_new_releases
from supportable.answer.problems.failures import Failure, FailureBasis, list_failed_rules, make_failures
from supportable.facts import field_names
from supportable.facts.collapsed_nodes import CollapsedNodes
from supportable.facts.deployment import Deployment, derive
from supportable.facts.derived import derivation_rules
from supportable.facts.fact import ABSENT, INFERRED, Absence, Value, fact_for
from supportable.facts.fields import FIELDS
from supportable.facts.rolling_upgrades import list_stated_layers
from supportable.facts.scopes import atoms_of, fits
from supportable.plan.model.cost_model import CostModel
from supportable.plan.model.option_values import AllowedValues
from supportable.plan.model.successors import on_successor, with_newest_software
from supportable.plan.search import assumed_facts
from supportable.plan.search.excused_requirements import find_unknown_and_lifted
from supportable.plan.search.requirements import Requirement, RequirementSet
from supportable.plan.search.search_facts import SearchExceptions
from supportable.policy.engine.clauses import Clause
from supportable.policy.engine.fixes import Fix
from supportable.policy.tables.causes import find_cause
from supportable.upgrades.releases import is_later
from supportable.upgrades.unfinished import find_unfinished_upgrade, nodes_differ_in
from supportable.verdict.judge import judge

ANOTHER_NODE = "another node"
"""The name of the placeholder for the nodes other than the only named one."""

PLACEHOLDER_NODES = frozenset((UNNAMED, ANOTHER_NODE))


class Baseline(NamedTuple):
    """The starting point of a plan, with the failures that `check` found.

    `deployment` has every named node and the assumed values. Nothing is assumed for the `unassumed_fields`. A plan sets the
    `doubted_fields` to their usual value. The `missing_identity` fields identify the system, and must be known before planning. `successor`
    is the starting point of the same deployment on the operating system that replaces a discontinued one.
    """

    assessment: RuleEvaluation
    context: RuleContext
    failures: tuple[Failure, ...]
    deployment: Deployment
    unassumed_fields: frozenset[str]
    doubted_fields: frozenset[str]
    missing_identity: tuple[str, ...]
    defaults_by_field: assumed_facts.DefaultsByField
    successor: Baseline | None = None
    updated: Deployment | None = None
    """`deployment` with the newest release of its cluster software, if a plan can update that."""

    @property
    def involved(self) -> tuple[str, ...]:
        """The issuers that are involved now, or after a discontinued operating system is replaced."""
        later = self.successor.involved if self.successor is not None else ()
        return tuple(dict.fromkeys((*self.context.involved, *later)))

    @property
    def waits_for_system(self) -> bool:
        """Whether there is a problem whose fix depends on the unknown operating system. A plan without that fix would hide it."""
        return any(failure.basis is FailureBasis.ON_EVERY_SYSTEM for failure in self.failures)


def build_baseline(
    judgement: Judgement, model: CostModel, wanted: Collection[str] = (), certain: bool = False, *, memory: SharedCache | None = None
) -> Baseline:
    """Return the starting point for a judged deployment. Nothing is assumed for the `wanted` fields.

    With `certain`, the plan sets the fields whose assumed values are often wrong.
    """
    assessment = assessment_of(judgement, memory)
    known, context = assessment.stated, assessment.context
    if field_names.WORKLOAD_RELEASE not in known.values and known.nodes_by_release():
        known = _on_oldest_release(known)
        context = assessment.normalised.context_for(known)
    doubted = frozenset(assumed_facts.find_doubted_fields(known, model, certain)).difference(wanted)
    with_defaults = apply_defaults(context, fixing=True)
    with_all_nodes = _expand_to_all_nodes(known, with_defaults, unassumed=doubted.union(wanted))
    expanded = _without_rolling_upgrade(with_all_nodes, assessment.failures)
    on_successor_os = on_successor(known, model)
    successor = None
    if on_successor_os is not None:
        moved = judgement._replace(deployment=on_successor_os, verdicts=judge(on_successor_os, judgement.packs))
        successor = build_baseline(moved, model, wanted, certain)
    return Baseline(
        assessment=assessment,
        context=context,
        failures=assessment.failures,
        deployment=expanded,
        unassumed_fields=with_defaults.unsolved.union(wanted, doubted, _find_derived_faults(assessment)),
        doubted_fields=doubted,
        missing_identity=_missing_identity(known, context),
        defaults_by_field=assumed_facts.find_defaults_by_field(expanded),
        successor=successor,
        updated=with_newest_software(expanded, model),
    )


def _missing_identity(known: Deployment, context: RuleContext) -> tuple[str, ...]:
    """Return the fields that say what the system is, and that are known neither of it nor of any node."""
    if are_hosts(known):
        return ()
    fields = {*context.known.values, *known.values}
    for node in known.nodes:
        fields.update(node.values)
    return tuple(entry.field for entry in IDENTITY_QUESTIONS if entry.field not in fields)


def _without_rolling_upgrade(deployment: Deployment, failures: Sequence[Failure]) -> Deployment:
    """Remove the fact that an operating system upgrade is under way, so that a plan does not end in the middle of one.

    That fact excuses nodes on different releases. It stays if the upgrade itself breaks a rule, which the plan must resolve, or if nothing
    fails and no procedure finishes the upgrade.
    """
    layers = list_stated_layers(deployment.values.get(field_names.ROLLING_UPGRADE))
    if field_names.ROLLING_UPGRADE in deployment.values:
        upgrade = find_unfinished_upgrade(deployment) if field_names.OS_LAYER in layers else None
        breaks_a_rule = any(field_names.ROLLING_UPGRADE in failure.outcome.fields for failure in failures)
        must_end = upgrade is not None and bool(upgrade.how or failures) and not breaks_a_rule
    else:
        must_end = nodes_differ_in(deployment, field_names.OS_RELEASE)
    if not must_end:
        return deployment
    remaining_layer = field_names.WORKLOAD_LAYER if field_names.WORKLOAD_LAYER in layers else ABSENT
    return deployment.with_facts({field_names.ROLLING_UPGRADE: fact_for(remaining_layer, INFERRED)})


def _find_derived_faults(assessment: RuleEvaluation) -> Iterator[str]:
    """Yield the fields that break a rule, and are derived from a yes/no fact or an absent one. No upgrade changes them."""
    failing_fields = {field for failure in assessment.failures for field in failure.outcome.required}
    nodes = assessment.context.known.node_views()
    for rule in derivation_rules():
        if rule.field not in failing_fields:
            continue
        follows_switch = any(FIELDS[field].kind == "boolean" for field, _ in rule.when if field in FIELDS)
        other_fields = [field for field, _ in rule.when if field not in (field_names.CLUSTER_SOFTWARE, field_names.OS_RELEASE)]
        for node in nodes:
            follows_absence = any(node.get(field) is ABSENT for field in other_fields)
            if not (follows_switch or follows_absence):
                continue
            if all(fits(test, node) for _, test in rule.when):
                yield rule.field
                break


def _on_oldest_release(deployment: Deployment) -> Deployment:
    """Start from the oldest release that is stated. The answer leaves the cluster's release unknown if some nodes state none."""
    nodes = deployment.nodes_by_release()

    def is_oldest(release: Value) -> bool:
        return not any(is_later(field_names.WORKLOAD_RELEASE, other, release) for other in nodes)

    oldest = next(filter(is_oldest, nodes))
    fact = nodes[oldest][0].fact(field_names.NODE_WORKLOAD_RELEASE)
    return derive(deployment.with_own_facts({**deployment.facts, field_names.WORKLOAD_RELEASE: fact}))


def _expand_to_all_nodes(known: Deployment, with_defaults: WithDefaults, unassumed: Collection[str]) -> Deployment:
    """Return the deployment with its defaults on all named nodes, except for the `unassumed` fields.

    The answer keeps only one of several identical nodes, but a plan names each.
    """
    nodes = with_defaults.deployment.node_list
    kinds = dict.fromkeys(map(assumed_facts.kind_of_node, known.nodes))
    defaulted_by_kind = dict(zip(kinds, nodes.items, strict=False))
    items = [defaulted_by_kind[assumed_facts.kind_of_node(node)]._replace(name=node.name) for node in known.nodes]
    if not items:
        items = list(nodes.items)
    if isinstance(nodes.items, CollapsedNodes) and len(nodes.items) > len(items):
        items.append(items[0]._replace(name=ANOTHER_NODE))
    expanded = with_defaults.deployment.with_nodes(items)
    return expanded.filter_facts(lambda field, fact: field not in unassumed or not is_assumed(fact))


def build_search_exceptions(baseline: Baseline, requirement_set: RequirementSet) -> SearchExceptions:
    """Return the exceptions for a search: requirements that may stay unknown, those lifted by extended support, and assumed facts."""
    deployment = baseline.deployment
    packaged_until = min((end.day for end in baseline.assessment.main_package_ends), default="")
    unknown, lifted = find_unknown_and_lifted(deployment, requirement_set, packaged_until)
    successor = baseline.successor
    successor_exceptions = SearchExceptions() if successor is None else build_search_exceptions(successor, requirement_set)
    failed_ids = {failure.outcome.clause.id for failure in baseline.failures if not failure.bought}
    if not baseline.assessment.stated.node_list.complete:
        # The number of nodes is only a guess, which is no reason to give up a replica or a feature.
        lifted += [requirement.number for requirement in requirement_set.needing_more_nodes if requirement.clause.id not in failed_ids]
    may_stay_unknown = _find_allowed_unknowns(baseline, requirement_set, unknown, successor_exceptions.may_stay_unknown)
    # A failure may evaluate to unknown, if it occurs with every value of a missing fact. It must be resolved all the same.
    hidden_failures = [requirement for requirement in unknown if requirement.clause.id in failed_ids]
    usual = assumed_facts.find_usual_values(deployment, baseline.defaults_by_field, baseline.unassumed_fields, requirement_set)
    return SearchExceptions(
        may_stay_unknown=frozenset(may_stay_unknown - _numbers_of(hidden_failures)),
        lifted=frozenset(lifted),
        usual={**successor_exceptions.usual, **usual},
        doubted=assumed_facts.find_doubted_facts(deployment, baseline.doubted_fields, requirement_set),
        supposed=_find_supposed_values(baseline, hidden_failures),
        values_from_fixes=_find_values_from_fixes((*baseline.failures, *_failures_on_oldest_release(baseline)), deployment),
    )


def _find_allowed_unknowns(
    baseline: Baseline, requirement_set: RequirementSet, unknown: Sequence[Requirement], open_on_successor: frozenset[int]
) -> set[int]:
    """Return the requirements that may stay unknown. One that reads a doubted field may not, because the plan sets that field."""
    numbers = {requirement.number for requirement in unknown if baseline.doubted_fields.isdisjoint(requirement.fields)} | open_on_successor
    if baseline.updated is not None:
        # If newer cluster software decides a requirement, the plan updates it. That is better than a question for the vendor.
        still_unknown, _ = find_unknown_and_lifted(baseline.updated, requirement_set)
        numbers -= _numbers_of(unknown) - _numbers_of(still_unknown)
    return numbers | _numbers_of(requirement_set.reading_reset_facts)


def _numbers_of(requirements: Iterable[Requirement]) -> set[int]:
    return {requirement.number for requirement in requirements}


def find_extended_life_cycles(want: AllowedValues, baseline: Baseline, requirement_set: RequirementSet) -> set[str]:
    """Return the life cycles that have ended for a wanted service pack, and that the system's edition extends."""
    if len(want.get(field_names.OS_SERVICE_PACK, ())) != 1:
        return set()
    target = {field: want[field][0] for field in (field_names.OS_RELEASE, field_names.OS_SERVICE_PACK) if field in want}
    # Extended support that was bought for the current service pack does not cover the wanted one.
    on_target = with_new_releases(baseline.deployment.without([field_names.OS_EXTENDED_SUPPORT]), target)
    _, lifted = find_unknown_and_lifted(on_target, requirement_set)
    lifted_requirements = [requirement for requirement in requirement_set.requirements if requirement.number in lifted]
    return {requirement.clause.id for requirement in lifted_requirements if field_names.OS_SERVICE_PACK in requirement.fields}


def _failures_on_oldest_release(baseline: Baseline) -> list[Failure]:
    """Return the failures on the oldest release of the nodes. `check` leaves those rules undecided, as the cluster's release is unknown."""
    context = baseline.context
    if context is baseline.assessment.context:
        return []
    outcomes = context.run(context.known)
    return make_failures(context.known, list_failed_rules(outcomes), outcomes)


def _find_supposed_values(baseline: Baseline, hidden_failures: Iterable[Requirement]) -> dict[str, Value | Absence]:
    """Return the values that the answer tried for the missing facts of these requirements."""
    fields_read = {field for requirement in hidden_failures for field in requirement.fields}
    missing = fields_read.difference(*baseline.deployment.node_views())
    supposed: dict[str, Value | Absence] = {}
    for failure in baseline.failures:
        if failure.fails_in is not None:
            tried = failure.fails_in.node_views()[0]
            supposed |= {field: value for field, value in tried.items() if field in missing}
    return supposed


def _find_values_from_fixes(failures: Iterable[Failure], deployment: Deployment) -> dict[str, tuple[Value | Absence, ...]]:
    """Return the values that the fixes offer for each field, the preferred one first, so that a plan sets what `check` advises."""
    offered: dict[str, list[Value | Absence]] = {}
    for failure in failures:
        for fix in _list_possible_fixes(failure.outcome.clause, deployment):
            for field, values in fix.effects.sets:
                offered.setdefault(field, []).extend(values)
    return {field: tuple(dict.fromkeys(values)) for field, values in offered.items()}


def _list_possible_fixes(clause: Clause, deployment: Deployment) -> Iterator[Fix]:
    """Yield today's fix, and those for other releases, because the same plan may upgrade."""
    nodes = deployment.node_views()
    if causes := [cause for node in nodes if (cause := find_cause(clause, node))]:
        yield from (cause.reword(clause).choose_fix(nodes) for cause in causes)
        return
    yield clause.choose_fix(nodes)
    for when, fix in clause.fix_for:
        if any(atom.field in (field_names.OS_RELEASE, field_names.WORKLOAD_RELEASE) for atom in atoms_of(when)):
            yield fix
