"""Compares the systems before and after a change, and decides its effect, and so its exit code. No other module does.

The *result* is the changed system, whatever the way there. The *effect* also counts the way.
"""

from collections.abc import Sequence

from supportable.answer.problem import Problem
from supportable.answer.problems.comparing import find_new_or_worse, subtract_problems
from supportable.answer.stack_row import Layer, RowStatus
from supportable.answer.status import LIMITED, NOT_COVERED, NOT_SUPPORTED, OPEN, SUPPORTED
from supportable.change.applying import differing_fields, node_views
from supportable.change.checker import CheckedState, StateChecker
from supportable.change.parts import Change, ChangeResult, Effect, FirstEnd, Permission, Replacement, Ruling, Shift
from supportable.facts.dates import add_days
from supportable.facts.fact import ABSENT
from supportable.facts.field_names import CLOUD, EXTENDED_RELEASES
from supportable.policy.engine.compile import CODE_UNKNOWN

_RANKS = {NOT_SUPPORTED: 0, LIMITED: 1, OPEN: 2, NOT_COVERED: 2, SUPPORTED: 3}


def compare_results(before: CheckedState, after: CheckedState, end: FirstEnd) -> ChangeResult:
    """Return how the changed system compares. Its effect is that of the first test that fits."""
    new_problems = _new_problems(before, after)
    eased = _eased_problems(before, after)
    remaining = {problem.text for problem in after.answer.findings}
    fixed = tuple(problem for problem in eased if problem.text not in remaining)
    has_only_old_gaps = _has_only_old_gaps(before, after)
    is_decided = has_only_old_gaps or after.answer.status not in (OPEN, NOT_COVERED)
    gain = _RANKS[after.answer.status] - _RANKS[before.answer.status]

    if new_problems or (is_decided and gain < 0):
        effect = Effect.WORSE
    elif not is_decided:
        effect = Effect.UNKNOWN
    elif gain > 0 or eased or end.shift is Shift.LATER:
        effect = Effect.BETTER
    elif end.shift is Shift.EARLIER:
        effect = Effect.WORSE
    else:
        effect = Effect.SAME
    return ChangeResult(effect, new_problems, fixed, end, has_only_old_gaps)


def _new_problems(before: CheckedState, after: CheckedState) -> tuple[Problem, ...]:
    """Return the problems that the change brings or makes worse."""
    problems = find_new_or_worse(before.answer.findings, after.answer.findings)
    if after.answer.status != OPEN or before.answer.status not in (LIMITED, NOT_SUPPORTED):
        return problems
    # Problems on every operating system are not looked for beside a certain failure, so they may be old.
    touched = _changed_fields(before, after)
    return tuple(problem for problem in problems if problem.unless or not touched.isdisjoint(dict(problem.cause)))


def _eased_problems(before: CheckedState, after: CheckedState) -> tuple[Problem, ...]:
    """Return the problems that are gone or milder. One whose rule can no longer be decided is not among them."""
    gone = subtract_problems(before.answer.findings, after.answer.findings)
    if not gone or after.answer.status == SUPPORTED:
        return gone
    undecided = {rule.clause.id for rule in after.assessment.evaluated.strict if rule.code == CODE_UNKNOWN and rule.can_lower_status}
    return tuple(problem for problem in gone if problem.clause not in undecided)


def _has_only_old_gaps(before: CheckedState, after: CheckedState) -> bool:
    """Return whether the changed system would be supported but for gaps in the rules that the change cannot affect."""
    if after.answer.status != NOT_COVERED or after.answer.not_understood:
        return False
    if any(row.layer.is_essential and row.status is RowStatus.NOT_CHECKED and not row.program for row in after.answer.stack):
        return False
    review = after.assessment.assumed.outcome_with_defaults
    if review is None or review.needs_facts:
        return False
    touched = _changed_fields(before, after)
    old_gaps = before.assessment.statuses.gaps
    return all(gap in old_gaps and touched.isdisjoint(gap.fields) for gap in after.assessment.statuses.gaps)


def _changed_fields(before: CheckedState, after: CheckedState) -> set[str]:
    fields: set[str] = set()
    for old, new in zip(node_views(before.judgement.deployment), node_views(after.judgement.deployment), strict=False):
        fields |= differing_fields(new, old) | differing_fields(old, new)
    return fields


def compare_ends(before: CheckedState, after: CheckedState, checker: StateChecker) -> FirstEnd:
    """Return the first end of support after a change, and how it moves. An end that is not known is neither later nor earlier.

    Extended support that was bought counts: where it lifts the first end, the end after that is compared.
    """
    if after.answer.until is None or after.answer.status == NOT_SUPPORTED:
        return FirstEnd()
    extended = _with_extended_support(after, checker)
    old = _with_extended_support(before, checker) or before
    new = extended or after
    end = FirstEnd(new.answer.until, extended=extended.answer if extended else None)
    if old.answer.until is None or old.answer.until == end.day:
        return end
    if end.day is not None and end.day < old.answer.until:
        # An old product without a known end may have ended even earlier.
        return end if _unknown_ends(old, in_place_of=new) else end._replace(shift=Shift.EARLIER)
    unknown = _unknown_ends(new, in_place_of=old)
    # Extended support lasts longer than what it extends, even if its own end is not known.
    is_later = not unknown or (extended is not None and old.answer.until == after.answer.until)
    return end._replace(shift=Shift.LATER if is_later else Shift.NONE, unknown=unknown)


def _with_extended_support(system: CheckedState, checker: StateChecker) -> CheckedState | None:
    """Return the system on the day after the first end, if a purchase lifts that end. Today's rules have no offer that begins later."""
    deployment, today = system.judgement.deployment, system.answer
    node = node_views(deployment)[0]
    if today.until is None or all(node.get(field, ABSENT) is ABSENT for field in EXTENDED_RELEASES):
        return None
    after_end = checker.on(add_days(today.until, 1)).check(deployment)
    is_lifted = after_end.answer.status == today.status and not subtract_problems(after_end.answer.findings, today.findings)
    return after_end if is_lifted and after_end.answer.outlook.bought_offers else None


def _unknown_ends(system: CheckedState, *, in_place_of: CheckedState) -> tuple[str, ...]:
    """Return the products without a known end that stand where the other system has its first end. A supported cloud has no end."""
    layers = {row.layer for row in in_place_of.answer.stack if row.until == in_place_of.answer.until}
    is_in_cloud = node_views(system.judgement.deployment)[0].get(CLOUD, ABSENT) is not ABSENT
    products = []
    for row in system.answer.stack:
        is_endless = is_in_cloud and row.layer is Layer.PLATFORM and row.status is RowStatus.SUPPORTED
        if row.layer in layers and row.layer is not Layer.COMPONENT and row.until is None and not is_endless:
            products.append(row.product)
    return tuple(products)


def effect_of(changes: Sequence[Change], result: ChangeResult, in_place: Ruling | None, replacements: Sequence[Replacement]) -> Effect:
    """Return the effect of the changes. The way can only lower that of the result.

    A result that needs another way is not worse, but neither may it pass: scripts upgrade in place after the exit code 0.
    """
    if result.effect is Effect.WORSE:
        return Effect.WORSE
    if in_place is not None and in_place.permission is Permission.FORBIDDEN:
        can_go_around = in_place.has_other_way and not any(change.must_be_in_place for change in changes)
        return Effect.UNKNOWN if can_go_around else Effect.WORSE
    if (in_place is not None and (in_place.objects or in_place.is_second_hand)) or replacements:
        return Effect.UNKNOWN
    return result.effect
