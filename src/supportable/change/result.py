"""Compares the systems before and after a change, whatever the way between them."""

from __future__ import annotations

from supportable.answer.problem import Problem
from supportable.answer.problems.comparing import find_new_or_worse, not_among
from supportable.answer.stack_row import RowStatus
from supportable.answer.status import LIMITED, NOT_COVERED, NOT_SUPPORTED, OPEN, SUPPORTED
from supportable.change.applying import differing_fields, node_views
from supportable.change.checker import Checked
from supportable.change.parts import Effect, End, Result, Shift
from supportable.policy.engine.compile import CODE_UNKNOWN

_RANKS = {NOT_SUPPORTED: 0, LIMITED: 1, OPEN: 2, NOT_COVERED: 2, SUPPORTED: 3}


def result_of(before: Checked, after: Checked, end: End) -> Result:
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
    return Result(effect, new_problems, fixed, end, has_only_old_gaps)


def _new_problems(before: Checked, after: Checked) -> tuple[Problem, ...]:
    """Return the problems that the change brings or makes worse."""
    found = find_new_or_worse(before.answer.findings, after.answer.findings)
    if after.answer.status != OPEN or before.answer.status not in (LIMITED, NOT_SUPPORTED):
        return found
    # Problems on every operating system are not looked for beside a certain failure, so they may be old.
    touched = _changed_fields(before, after)
    return tuple(problem for problem in found if problem.unless or not touched.isdisjoint(dict(problem.cause)))


def _eased_problems(before: Checked, after: Checked) -> tuple[Problem, ...]:
    """Return the problems that are gone or milder. One whose rule can no longer be decided is not among them."""
    gone = not_among(before.answer.findings, after.answer.findings)
    if not gone or after.answer.status == SUPPORTED:
        return gone
    undecided = {rule.clause.id for rule in after.assessment.evaluated.strict if rule.code == CODE_UNKNOWN and rule.can_lower_status}
    return tuple(problem for problem in gone if problem.clause not in undecided)


def _has_only_old_gaps(before: Checked, after: Checked) -> bool:
    """Return whether the changed system would be supported but for gaps in the rules that the change cannot affect."""
    if after.answer.status != NOT_COVERED or after.answer.not_understood:
        return False
    if any(row.layer.is_essential and row.status is RowStatus.NOT_CHECKED and not row.program for row in after.answer.stack):
        return False
    review = after.assessment.assumed.review
    if review is None or review.needs_facts:
        return False
    touched = _changed_fields(before, after)
    old_gaps = before.assessment.statuses.gaps
    return all(gap in old_gaps and touched.isdisjoint(gap.fields) for gap in after.assessment.statuses.gaps)


def _changed_fields(before: Checked, after: Checked) -> set[str]:
    fields: set[str] = set()
    for old, new in zip(node_views(before.judgement.deployment), node_views(after.judgement.deployment), strict=False):
        fields |= differing_fields(new, old) | differing_fields(old, new)
    return fields
