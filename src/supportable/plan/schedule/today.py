"""Searches for the cheapest plan that reaches the level today.

The search first requires every clause to hold. Only if that fails may a clause stay unknown because its document does not mention the
combination: only an explicit prohibition blocks a plan.
"""

from supportable.answer.answer import Answer
from supportable.facts.conditions import Count
from supportable.facts.field_names import OS_MINOR_RELEASE
from supportable.plan.schedule.escapes import find_escapes, follow_fixes, keep_features
from supportable.plan.schedule.evaluator import ResultEvaluator
from supportable.plan.schedule.minor_updates import prefer_newest_minor
from supportable.plan.schedule.target_search import PLATFORMS, TargetResult, TargetSearch
from supportable.plan.search.options import CHECK_ONLY
from supportable.plan.search.requirements import YOU, may_be_silent
from supportable.plan.search.simplify import simplify_choice

INCONCLUSIVE_ROUNDS_MAX = 5
"""The most rounds in which undecidable clauses are turned into questions for the vendor."""

BLOCKERS_MAX = 4
"""The most rounds in which failures that no change resolves are set aside."""

PLATFORMS_MAX = 4
"""The most plans with other platforms that are compared."""


def plan_for_today(search: TargetSearch, evaluator: ResultEvaluator, before: Answer) -> TargetResult:
    """Return the cheapest plan for today, preferring one that leaves no more questions uncovered than `before`.

    Later searches avoid the platforms that were rejected for that reason.
    """
    candidates: list[TargetResult] = []
    for _ in range(PLATFORMS_MAX):
        result = _cheapest_fix(search)
        if not result.exists:
            break
        if len({value for (field, _), value in result.choice.items() if field == OS_MINOR_RELEASE}) > 1:
            # Minor releases of equal cost may be mixed, which would raise a question of its own.
            result = result._replace(found=result.found._replace(choice=simplify_choice(result.planner, result.choice)))
        changed = result.planner.direct_changes(result.choice)
        new_platforms = {(fact_ref, result.choice[fact_ref]) for fact_ref in changed if fact_ref[0] in (*PLATFORMS, OS_MINOR_RELEASE)}
        # A single candidate needs no answer for comparison.
        has_rivals = bool(new_platforms or candidates)
        is_less_covered = has_rivals and len(result.answer(evaluator).not_covered) > len(before.not_covered)
        if not is_less_covered:
            candidates = [result]
            break
        candidates.append(result)
        if not new_platforms:
            break
        search.excluded |= new_platforms
    if not candidates:
        return result
    best = min(candidates, key=lambda candidate: candidate.cost)
    search.excluded -= set(best.choice.items())
    if not search.constraints.has_own_prices:
        best = follow_fixes(search, best)
    best = prefer_newest_minor(search, best, evaluator.as_of)
    return keep_features(search, best)


def plan_despite_blockers(search: TargetSearch, blocked: TargetResult, evaluator: ResultEvaluator, before: Answer) -> TargetResult:
    """Return the plan for today that leaves the failures which no change resolves. Later searches leave them too."""
    result = blocked
    for _ in range(BLOCKERS_MAX):
        if result.exists:
            break
        unmet_now = result.planner.unmet_after({})
        failing = [requirement for requirement in result.conflict() if requirement.number in unmet_now]
        if not failing:
            break
        # A `--want` that can be carried out keeps its steps, although support for the product has ended.
        ended = [requirement for requirement in failing if requirement.clause.life_cycle]
        is_want_blocked = ended and any(requirement.pack.issuer == YOU for requirement in failing)
        blockers = ended if is_want_blocked else failing
        # A later release may have its own rule for the same fault, which must not keep the system on the old one.
        faults = [rule.clause.requires for rule in blockers if isinstance(rule.clause.requires, Count)]
        repeating = [rule for rule in search.requirement_set.requirements if rule.clause.requires in faults]
        search.blockers |= {rule.clause.id for rule in (*blockers, *repeating)}
        result = plan_for_today(search, evaluator, before)
    return result


def _cheapest_fix(search: TargetSearch) -> TargetResult:
    """Return the cheapest plan that replaces no software merely to escape a rule."""
    excluded_before = search.excluded
    while True:
        result = search.cheapest()
        if not result.exists:
            result = _with_inconclusive_clauses(search, result)
        escapes = find_escapes(result)
        if not escapes:
            # Later searches may still replace a release because its support ends.
            search.excluded = excluded_before
            return result
        search.excluded = search.excluded | {(fact_ref, CHECK_ONLY) for fact_ref in escapes}


def _with_inconclusive_clauses(search: TargetSearch, blocked: TargetResult) -> TargetResult:
    """Return a plan that lets as few clauses as possible stay unknown, or `blocked` if there is none."""
    inconclusive: frozenset[str] = frozenset()
    result = blocked
    for _ in range(INCONCLUSIVE_ROUNDS_MAX):
        candidates = [rule.clause.id for rule in result.conflict() if may_be_silent(rule) and rule.clause.id not in inconclusive]
        if not candidates:
            break
        with_one_more = [search.cheapest(inconclusive=inconclusive | {clause}) for clause in candidates]
        if plans := [attempt for attempt in with_one_more if attempt.exists]:
            return min(plans, key=lambda plan: plan.cost)
        inconclusive = inconclusive.union(candidates)
        result = search.cheapest(inconclusive=inconclusive)
        if result.exists:
            return result
    return blocked
