"""Decides whether two answers have the same problem, for changes, `fleet diff` and notifications.

A problem is identified by its rule and the facts that break it. Its text names releases and nodes, and
so may change although the problem stays.
"""

from collections.abc import Sequence

from supportable.answer.problem import Problem
from supportable.answer.status import LIMITED, NOT_SUPPORTED


def find_same_problems(problem: Problem, own_problems: Sequence[Problem], others: Sequence[Problem]) -> list[Problem]:
    """Return those of `others`, the problems of another answer, that are the same fault as `problem`, however severe.

    `own_problems` are all problems of the answer that has `problem`.
    """
    same_rule = [other for other in others if other.clause == problem.clause]
    # Whether more applications break the problem's rule in its own answer than in the other.
    own_applications = {own.application for own in own_problems if own.clause == problem.clause}
    has_more_instances = 0 < len({other.application for other in same_rule}) < len(own_applications)
    if has_more_instances:
        # SQL Server 2016 was added beside 2014. Had it replaced that, the problem would be the same.
        return [other for other in same_rule if other.text == problem.text]
    if same_rule:
        return same_rule
    # After an upgrade, the rule for the new release reports a fault in place of the old rule.
    own_clauses = {own.clause for own in own_problems}
    under_other_rules = [other for other in others if other.clause not in own_clauses]
    return [other for other in under_other_rules if _is_same_fault(problem, other)]


def subtract_problems(problems: Sequence[Problem], others: Sequence[Problem]) -> tuple[Problem, ...]:
    """Return the problems that the others do not have, or have only with a milder status."""
    missing = []
    for problem in problems:
        if all(_has_worse_status(problem, other) for other in find_same_problems(problem, problems, others)):
            missing.append(problem)
    return tuple(missing)


def find_new_or_worse(before: Sequence[Problem], after: Sequence[Problem]) -> tuple[Problem, ...]:
    """Return the later problems that are new, more severe, or on more nodes."""
    new_or_worse = []
    for problem in after:
        earlier = find_same_problems(problem, after, before)
        if all(_is_more_severe(problem, old) for old in earlier) or has_spread(problem, before, after):
            new_or_worse.append(problem)
    return tuple(new_or_worse)


def has_spread(problem: Problem, before: Sequence[Problem], after: Sequence[Problem]) -> bool:
    """Return whether an earlier problem is now on more nodes. One rule gives a separate problem for each kind of node."""
    nodes_before = sum(old.node_count for old in find_same_problems(problem, after, before))
    nodes_after = sum(new.node_count for new in after if new.clause == problem.clause)
    return 0 < nodes_before < nodes_after


def _is_same_fault(problem: Problem, other: Problem) -> bool:
    # A pack gives two rules one sentence if they differ only in their scope. An answer shows one of them.
    if (problem.issuer, problem.text) == (other.issuer, other.text):
        return True
    # A rule that compares the nodes cites all their values, and one that forbids a value cites only that.
    cause, other_cause = set(problem.cause), set(other.cause)
    has_same_cause = dict(cause).keys() == dict(other_cause).keys() and (cause <= other_cause or other_cause <= cause)
    return bool(cause) and has_same_cause and bool(other.last_day) == bool(problem.last_day)


def _has_worse_status(problem: Problem, other: Problem) -> bool:
    return problem.status == NOT_SUPPORTED and other.status == LIMITED


def _is_more_severe(problem: Problem, other: Problem) -> bool:
    has_lost_offer = bool(other.unless) and not problem.unless
    has_ended_earlier = bool(problem.last_day) and problem.last_day < other.last_day
    return _has_worse_status(problem, other) or has_lost_offer or has_ended_earlier
