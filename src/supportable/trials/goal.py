"""The goal of a series of trials: how rare an issue they must detect, and which risks of a wrong result are acceptable.

A trial is one attempt to reproduce an issue. `TrialThresholds(rate=0.1, alpha=0.05)` means: an issue that appears in one attempt in ten
may be called "not reproduced" at most 5 % of the time.
"""

from collections.abc import Mapping
from math import log, log1p
from typing import Any, NamedTuple

from supportable.errors import UsageError
from supportable.facts.fact import equal_by_type

TRIALS_MAX = 100_000
RISK_MIN = 1e-6
GOAL_KEYS = ("rate", "alpha", "beta", "background")
"""The key of each field of a goal in logs, lab files and JSON, in the order of the fields."""


@equal_by_type
class TrialThresholds(NamedTuple):
    """The rates to distinguish, and the acceptable risks.

    The defaults detect an issue that appears in one attempt in ten, accept one wrong result in twenty either way, and assume that nothing
    else causes the symptom. They need 29 trials without an appearance.
    """

    rate: float = 0.1
    """The lowest rate of appearance to detect."""
    alpha: float = 0.05
    """Risk of saying "not reproduced" although the issue appears at `rate` or more."""
    beta: float = 0.05
    """Risk of saying "reproduced" although it appears at `background` or less."""
    background: float = 0.0
    """Rate at which the symptom occurs for other reasons. With 0, one appearance is conclusive."""

    def to_json(self) -> dict[str, float]:
        return dict(zip(GOAL_KEYS, self, strict=True))

    @classmethod
    def from_json(cls, values: Mapping[str, Any]) -> TrialThresholds:
        """Read a goal. A missing key keeps its default, and other keys are ignored."""
        return cls(*(float(values.get(key, default)) for key, default in cls().to_json().items()))


def check_goal(goal: TrialThresholds) -> None:
    """Raise `UsageError` if a goal is impossible or needs an impractical number of trials.

    >>> check_goal(TrialThresholds())
    >>> check_goal(TrialThresholds(rate=0.1, background=0.2))
    Traceback (most recent call last):
    supportable.errors.UsageError: rate `0.1` is not above background `0.2`
    hint: the rate to detect must be higher than the rate at which the symptom occurs for other reasons
    """
    check_possible(goal)
    for name, risk in (("alpha", goal.alpha), ("beta", goal.beta)):
        if risk < RISK_MIN:
            raise UsageError(f"{name} `{risk:g}` is below {RISK_MIN:g}", hint=f"choose a risk such as `--{name} 0.05`")
    trials = log(1 / goal.alpha) / divergence(goal.background, goal.rate)
    if trials > TRIALS_MAX:
        raise UsageError(
            f"rate `{goal.rate:g}` against background `{goal.background:g}` needs about {trials:,.0f} trials, more than {TRIALS_MAX:,}",
            hint="choose a higher `--rate`, or eliminate other causes of the symptom and lower `--background`",
        )


def check_possible(goal: TrialThresholds) -> None:
    """Raise `UsageError` if a rate or a risk is out of range, however many trials the goal would need."""
    # Written so that "not a number" fails each comparison.
    if not 0 < goal.rate < 1:
        # At a rate of 1 a single trial would be conclusive, so one unusual run would mislead.
        hint = "use `--rate 0.9` for an issue that appears every time" if goal.rate == 1 else "use `--rate 0.1` for one attempt in ten"
        raise UsageError(f"rate `{goal.rate:g}` is not between 0 and 1", hint=hint)
    if not 0 <= goal.background < 1:
        raise UsageError(f"background `{goal.background:g}` is not between 0 and 1", hint="omit it if nothing else causes the symptom")
    if goal.background >= goal.rate:
        hint = "the rate to detect must be higher than the rate at which the symptom occurs for other reasons"
        raise UsageError(f"rate `{goal.rate:g}` is not above background `{goal.background:g}`", hint=hint)
    for name, risk in (("alpha", goal.alpha), ("beta", goal.beta)):
        if not 0 < risk <= 0.5:
            raise UsageError(f"{name} `{risk:g}` is not between 0 and 0.5", hint=f"use `--{name} 0.05` for one wrong result in twenty")


def divergence(true_rate: float, other_rate: float) -> float:
    """Return the mean gain in log likelihood ratio per trial, of the true rate against the other (Kullback-Leibler)."""
    from_appearances = true_rate * log(true_rate / other_rate) if true_rate else 0.0
    return from_appearances + (1 - true_rate) * (log1p(-true_rate) - log1p(-other_rate))
