"""Keeps a plan from escaping a rule instead of meeting it: by other software, by another setting than the fix, or without a feature.

A rule says "where A, B is required". The search can meet it by making A false, which is often cheaper, and seldom what anybody wants.
"""

from collections.abc import Iterable

from supportable.answer.evaluation.required_questions import fields_required
from supportable.facts.conditions import Always, Same
from supportable.facts.field_names import CLUSTER_SOFTWARE, HYPERVISOR
from supportable.facts.fields import FIELDS
from supportable.plan.schedule.migration import ARCHITECTURE, MIGRATION_FIELDS
from supportable.plan.schedule.target_result import TargetResult
from supportable.plan.schedule.target_search import PLATFORMS, TargetSearch
from supportable.plan.search.requirements import Requirement
from supportable.plan.search.search_space import SearchSpace
from supportable.policy.engine.compile import CODE_TRUE, listings_of
from supportable.verdict.deciding import FactRef

SETTING_WORK_KINDS = ("setting", "cluster-setting", "offline-setting")
"""The kinds of work that are preferred to the loss of a feature, on any number of nodes."""


def find_escapes(result: TargetResult) -> tuple[FactRef, ...]:
    """Return the facts of the software that a plan replaces although it is not the problem, only so that a rule no longer applies."""
    space = result.planner.space
    replaced = result.changed_fields.intersection((*MIGRATION_FIELDS, HYPERVISOR)).difference(space.allow)
    return space.fact_refs_of(field for field in sorted(replaced) if _only_escapes(field, result))


def _only_escapes(field: str, result: TargetResult) -> bool:
    """Return whether the rules that call for a migration of this field object to something else."""
    space = result.planner.space
    resets = space.model.moves[field].resets
    rules = result.list_unmet_without(space.fact_refs_of((field, *resets)))
    if not rules:
        return False
    if field == HYPERVISOR:
        # KVM has fewer rules here than VMware, which does not make a design right on it.
        return not any(_objects_to_platform(rule, {field, *resets}) for rule in rules)
    required = [_required_by([rule]) for rule in rules]
    if any(field in fields or not fields for fields in required):  # A rule that requires no field forbids the whole combination.
        return False
    # Other cluster software fixes nothing else, and no release makes machines with different processors alike.
    must_be_alike = {rule.clause.requires.field for rule in rules if isinstance(rule.clause.requires, Same)}
    if field == CLUSTER_SOFTWARE or ARCHITECTURE in must_be_alike:
        return True
    # A later release is a fix if it replaces what is wrong, or if one of its rules accepts that. SLES 16 merely has no rule on the
    # no-quorum policy.
    resolved_fields = _accepted_fields(result).union(resets)
    return resolved_fields.isdisjoint(_required_by(rules))


def _objects_to_platform(rule: Requirement, platform_fields: set[str]) -> bool:
    if rule.clause.life_cycle or isinstance(rule.clause.requires, Always):
        return True
    # A rule on a setting may name the platform only to exempt other nodes.
    return not rule.clause.effects.sets and not platform_fields.isdisjoint(_required_by([rule]))


def _required_by(rules: Iterable[Requirement]) -> set[str]:
    return {field for rule in rules for field in fields_required(rule.clause, rule.pack)}


def _accepted_fields(result: TargetResult) -> set[str]:
    """Return the fields that some rule requires, and finds right, after a plan."""
    space = result.planner.space
    after = space.deployment_with(result.choice, result.planner.reset_fact_refs(result.choice))
    accepted: set[str] = set()
    for compiled in space.requirement_set.packs:
        codes = compiled.run(after.values, listings_of(after)).outcomes
        for clause, code in zip(compiled.pack.clauses, codes, strict=True):
            if clause.kind == "requirement" and code == CODE_TRUE:
                accepted.update(fields_required(clause, compiled.pack))
    return accepted


def follow_fixes(search: TargetSearch, result: TargetResult) -> TargetResult:
    """Prefer the settings that the fixes name to cheaper ones with which the rules merely no longer fail. Later searches do so too.

    RHEL 9 nodes with SBD and no watchdog should load a watchdog driver, although the search would rather turn SBD off.
    """
    excluded_before, with_fixes = search.excluded, result
    while substitute_fields := [field for field in with_fixes.changed_fields if _replaces_a_fix(field, with_fixes)]:
        search.exclude_changes(with_fixes.planner.space.fact_refs_of(substitute_fields))
        with_fixes = search.cheapest(result.inconclusive_clauses)
    more_work = with_fixes.changed_fields - result.changed_fields
    if with_fixes.exists and more_work.issubset(result.planner.space.exceptions.values_from_fixes):
        return with_fixes
    # The user's options, or another rule, stand against the fix.
    search.excluded = excluded_before
    return result


def _replaces_a_fix(field: str, result: TargetResult) -> bool:
    """Return whether a setting is changed only for rules whose fixes set other fields."""
    space = result.planner.space
    move, values_from_fixes = space.move(field), space.exceptions.values_from_fixes
    is_named = field in values_from_fixes or field in space.allow
    if not values_from_fixes or is_named or move is None or field in PLATFORMS:
        return False
    rules = result.list_unmet_without(space.fact_refs_of([field]))
    fixes = [dict(rule.clause.effects.sets) for rule in rules]
    if move.later:
        # An update: the rule's general fix sets it, but the fix for this system's cause does not.
        return any(field in fix for fix in fixes)
    return bool(fixes) and all(fix and field not in fix for fix in fixes)


def keep_features(search: TargetSearch, result: TargetResult) -> TargetResult:
    """Keep each feature whose rules can be met by settings. Later searches do so too.

    A SLES cluster with SBD and too short a `stonith-watchdog-timeout` should raise the timeout, although removing SBD may cost less.
    """
    for fact_ref in list(result.choice):
        features = _find_features_at_stake(fact_ref, result)
        if not features:
            continue
        excluded_before = search.excluded
        search.exclude_changes(features)
        with_features = search.cheapest(result.inconclusive_clauses)
        further_moves = map(with_features.planner.space.move, with_features.changed_fields - result.changed_fields)
        if with_features.exists and all(move is not None and move.work in SETTING_WORK_KINDS for move in further_moves):
            result = with_features
        else:
            search.excluded = excluded_before
    return result


def _find_features_at_stake(fact_ref: FactRef, result: TargetResult) -> list[FactRef]:
    """If a plan turns this feature off only so that some rules no longer apply, return all features that make them apply.

    They are kept together, or the next search could evade the same rules by turning off another of them.
    """
    space = result.planner.space
    is_turned_off = result.choice.get(fact_ref) == 0
    if not is_turned_off or not _is_used_feature(fact_ref, space):
        return []
    evaded_rules = result.list_unmet_without([fact_ref])
    required_fields = _required_by(evaded_rules)
    feature_field, _ = fact_ref
    if feature_field in required_fields:
        return []  # A rule forbids the feature itself, so turning it off is the fix.
    condition_fields = {field for rule in evaded_rules for field in rule.fields} - required_fields
    return [other for other in space.fact_refs_of(condition_fields) if _is_used_feature(other, space)]


def _is_used_feature(fact_ref: FactRef, space: SearchSpace) -> bool:
    value = space.current_value(fact_ref)
    field, _ = fact_ref
    is_feature = field in FIELDS and FIELDS[field].feature
    is_in_use = isinstance(value, int) and value > 0
    return is_feature and is_in_use and space.is_change(fact_ref)
