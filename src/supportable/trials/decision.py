"""Decides from trials whether an issue is reproduced, not reproduced or undecided, with error rates that hold however often one checks.

A trial is one attempt to make the issue appear. With the default `goal`, an appearance in the first 29 trials gives "reproduced", and none
gives "not reproduced". That means that the issue appears at a rate below `goal.rate`. An issue that appears at that rate or more often gets
this result with probability at most `goal.alpha`.

This is Wald's sequential likelihood ratio test (Wald 1945; see `walk.py`) with the boundaries 1/beta and 1/alpha. These guarantee each
error rate (Ville 1939), whereas Wald's slightly closer boundaries guarantee only their sum. For a true rate between the background and
`goal.rate`, either result is possible.
"""

from collections.abc import Iterable
from typing import NamedTuple

from supportable.errors import UsageError, nearest
from supportable.facts.fact import equal_by_type
from supportable.formatting.words import counted
from supportable.trials.goal import TrialThresholds, check_goal, check_possible
from supportable.trials.rate_bounds import rate_bounds
from supportable.trials.sample_sizes import expected_trials, smallest_fixed_test
from supportable.trials.trial import APPEARED, NO_OUTCOME, NOT_APPEARED, OUTCOMES
from supportable.trials.walk import Walk, walk_of

REPRODUCED, NOT_REPRODUCED, UNDECIDED = "reproduced", "not-reproduced", "undecided"


@equal_by_type
class OutcomeCounts(NamedTuple):
    """The number of trials with each outcome."""

    appeared: int
    not_appeared: int
    no_outcome: int = 0


@equal_by_type
class TrialDecision(NamedTuple):
    """The result of the trials in one environment.

    `count` includes trials made after the decision. `more_expected` is the mean number of further trials at the true rates
    (`goal.background`, `goal.rate`). Simultaneously at all times, the true rate is below `upper` with probability 1 - alpha, and above
    `lower` with probability 1 - beta. `upper` is at most `goal.rate` if the issue is not reproduced, and otherwise never below it. The same
    holds for `lower` and `goal.background`.
    """

    outcome: str
    count: OutcomeCounts  # type: ignore[assignment]  # hides the method of tuples, which nobody calls here
    goal: TrialThresholds
    more_at_least: int
    """Fewest further trials that could decide; 0 when decided."""
    more_expected: tuple[float, float]
    upper: float
    lower: float
    robust_to_missing: bool
    """Whether the result would be the same for any outcomes of the trials that had none."""
    more_with: int = 0
    """Further appearances in a row that would decide "reproduced"; 0 when decided."""
    more_without: int = 0
    """Further trials in a row without an appearance that would decide "not reproduced"; 0 when decided."""
    decided_after: int | None = None
    """How many trials, those without an outcome included, had been made when it was decided."""
    contested: bool = False
    """Whether later trials alone would give the opposite result."""


@equal_by_type
class TrialPlan(NamedTuple):
    """The number of trials that a goal needs.

    The fixed-size test runs `fixed_trials` trials and concludes "reproduced" if at least `critical` show the issue. The sequential test
    needs `when_none_appear` trials if none shows it, and on average `expected` at (`goal.background`, `goal.rate`).
    """

    goal: TrialThresholds
    fixed_trials: int
    critical: int
    when_none_appear: int
    expected: tuple[float, float]


class _WalkResult(NamedTuple):
    """Where the trials took the walk. The first boundary that it reached is the `outcome`; later trials may reach the other one too."""

    counts: OutcomeCounts
    outcome: str
    decided_after: int | None
    reached_top: bool
    reached_bottom: bool


def decide(outcomes: Iterable[str], goal: TrialThresholds) -> TrialDecision:
    """Evaluate the trials so far. This may be called after every trial, and a conclusive result is final.

    Let L be the likelihood ratio of `rate` against `background`. At every true rate of at most `background` each trial multiplies
    L by a factor with mean at most 1 (the mean grows with the true rate and is 1 at `background`), so L is a
    non-negative supermartingale that ever reaches 1/beta with probability at most beta (Ville's inequality). At every true
    rate of at least `rate` the same holds for 1/L, which ever reaches 1/alpha with probability at most alpha.

    Both hold whether or not the other boundary was reached before, and whenever the test is checked or stopped. Trials without an
    outcome count for neither side, which is right only where the reason was not the issue itself: see `robust_to_missing`.

    >>> decide(["not-appeared"] * 29, TrialThresholds(rate=0.1)).outcome
    'not-reproduced'
    >>> found = decide(["not-appeared"] * 20 + ["no-outcome"], TrialThresholds(rate=0.1))
    >>> found.outcome, found.more_without, found.more_at_least, found.robust_to_missing
    ('undecided', 9, 1, False)
    >>> decide(["not-appeared", "appeared"], TrialThresholds(rate=0.1)).outcome
    'reproduced'
    """
    check_possible(goal)
    trials = tuple(outcomes)
    walk = walk_of(goal)
    result = _follow_walk(trials, walk)
    appeared, not_appeared, _ = result.counts
    more_with = more_without = 0
    more_expected = (0.0, 0.0)
    if result.outcome == UNDECIDED:
        more_with = walk.appearances_to_top(appeared, not_appeared)
        more_without = walk.absences_to_bottom(appeared, not_appeared)
        more_expected = _expected_at_both_rates(goal, appeared, not_appeared)
    lower, upper = rate_bounds(goal, appeared, not_appeared, reached_top=result.reached_top, reached_bottom=result.reached_bottom)
    return TrialDecision(
        outcome=result.outcome,
        count=result.counts,
        goal=goal,
        more_at_least=min(more_with, more_without),
        more_expected=more_expected,
        upper=upper,
        lower=lower,
        robust_to_missing=_is_robust_to_missing(trials, walk, result),
        more_with=more_with,
        more_without=more_without,
        decided_after=result.decided_after,
        contested=result.reached_top and result.reached_bottom,
    )


def _follow_walk(trials: Iterable[str], walk: Walk) -> _WalkResult:
    appeared = not_appeared = no_outcome = 0
    outcome, decided_after = UNDECIDED, None
    reached_top = reached_bottom = False
    for trial in trials:
        if trial == APPEARED:
            appeared += 1
            reached_top = reached_top or walk.is_at_top(appeared, not_appeared)
        elif trial == NOT_APPEARED:
            not_appeared += 1
            reached_bottom = reached_bottom or walk.is_at_bottom(appeared, not_appeared)
        elif trial == NO_OUTCOME:
            no_outcome += 1
        else:
            closest = nearest(str(trial), OUTCOMES)
            valid = ", ".join(f"`{name}`" for name in OUTCOMES)
            hint = f"did you mean `{closest}`? Valid values: {valid}" if closest else f"use {valid}"
            raise UsageError(f"unknown outcome of a trial `{trial}`", hint=hint)
        if decided_after is None and (reached_top or reached_bottom):
            outcome = REPRODUCED if reached_top else NOT_REPRODUCED
            decided_after = appeared + not_appeared + no_outcome
    return _WalkResult(OutcomeCounts(appeared, not_appeared, no_outcome), outcome, decided_after, reached_top, reached_bottom)


def _is_robust_to_missing(trials: tuple[str, ...], walk: Walk, result: _WalkResult) -> bool:
    if not result.counts.no_outcome:
        return True
    # Turning a non-appearance into an appearance raises the rest of the walk, so the two extremes bound all other cases.
    for substitute in (APPEARED, NOT_APPEARED):
        completed_trials = [substitute if trial == NO_OUTCOME else trial for trial in trials]
        if _follow_walk(completed_trials, walk).outcome != result.outcome:
            return False
    return True


def _expected_at_both_rates(goal: TrialThresholds, appeared: int, not_appeared: int) -> tuple[float, float]:
    return expected_trials(goal, appeared, not_appeared, goal.background), expected_trials(goal, appeared, not_appeared, goal.rate)


def plan_trials(goal: TrialThresholds) -> TrialPlan:
    """Return the number of trials that a goal needs, for the smallest fixed-size test and for the sequential test.

    >>> plan_trials(TrialThresholds(rate=0.1)).fixed_trials, plan_trials(TrialThresholds(rate=0.1)).when_none_appear
    (29, 29)
    >>> with_background = plan_trials(TrialThresholds(rate=0.1, background=0.01))
    >>> with_background.fixed_trials, with_background.critical, with_background.when_none_appear
    (61, 3, 32)
    >>> [round(trials, 1) for trials in with_background.expected]
    [40.6, 24.8]
    """
    check_goal(goal)
    fixed_trials, critical = smallest_fixed_test(goal)
    return TrialPlan(
        goal=goal,
        fixed_trials=fixed_trials,
        critical=critical,
        when_none_appear=walk_of(goal).absences_to_bottom(0, 0),
        expected=_expected_at_both_rates(goal, 0, 0),
    )


_IN_BOTH = {
    (REPRODUCED, REPRODUCED): "reproduced in both environments: the differences between them do not cause the issue",
    (REPRODUCED, NOT_REPRODUCED): "reproduced only in the subject environment: a difference between the two environments causes the issue",
    (NOT_REPRODUCED, REPRODUCED): "reproduced only in the reference environment: the subject does not show the reported issue",
    (NOT_REPRODUCED, NOT_REPRODUCED): "reproduced in neither environment: if the issue occurs, it is rarer than the rate to detect",
}


def describe_both_results(subject: TrialDecision, reference: TrialDecision) -> str:
    """Describe what two results mean together: that of the environment with the issue (the subject), and that of the one to compare with.

    >>> describe_both_results(decide(["appeared"], TrialThresholds()), decide(["not-appeared"] * 29, TrialThresholds()))
    'reproduced only in the subject environment: a difference between the two environments causes the issue'
    >>> describe_both_results(decide(["appeared"], TrialThresholds()), decide([], TrialThresholds()))
    'reproduced in the subject environment, undecided in the reference environment: at least 1 more trial needed there'
    """
    both = _IN_BOTH.get((subject.outcome, reference.outcome))
    if both is not None:
        return both
    if subject.outcome == reference.outcome == UNDECIDED:
        in_subject, in_reference = (counted(decision.more_at_least, "more trial") for decision in (subject, reference))
        return f"undecided in both environments: at least {in_subject} needed in the subject and {in_reference} in the reference"
    if reference.outcome == UNDECIDED:
        decided, decided_role = subject, "subject"
        undecided, undecided_role = reference, "reference"
    else:
        decided, decided_role = reference, "reference"
        undecided, undecided_role = subject, "subject"
    result = f"{decided.outcome.replace('-', ' ')} in the {decided_role} environment"
    more = counted(undecided.more_at_least, "more trial")
    return f"{result}, undecided in the {undecided_role} environment: at least {more} needed there"
