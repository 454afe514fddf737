"""Confidence bounds on the rate at which an issue appears. They hold at all times, and agree with the sequential test of `walk.py`.

After 29 trials without an appearance, that test has reached its bottom ("not reproduced"), so the rate is below `goal.rate`:

>>> rate_bounds(TrialThresholds(rate=0.1), 0, 29, reached_top=False, reached_bottom=True)
(0.0, 0.1)

The upper bound is the lowest rate q that the trials exclude. The evidence against q is a mixture of likelihood ratios (Beta(1/2, 1/2); a
martingale at q, Robbins 1970).

- A q below `goal.rate` is excluded where the evidence has reached 1/alpha.
- Any other q is excluded where the walk has reached its bottom. At q, that happens with probability at most alpha ** h, where h is the
  power at which (likelihood ratio) ** -h has mean 1 a trial. It is also excluded where the evidence has reached 1/(alpha - alpha ** h).

In sum each rate is excluded wrongly with probability at most alpha. The lower bound is the mirror image, with beta and `goal.background`.
"""

from collections.abc import Callable
from functools import lru_cache
from math import exp, expm1, inf, isclose, lgamma, log, log1p, pi

from supportable.trials.goal import TrialThresholds
from supportable.trials.walk import walk_of

_HALVINGS = 60
_EXPONENT_MAX = 700  # e ** -700 is close to the smallest float.


@lru_cache(maxsize=4096)
def rate_bounds(goal: TrialThresholds, appeared: int, not_appeared: int, *, reached_top: bool, reached_bottom: bool) -> tuple[float, float]:
    """Return the lower and the upper bound, from the counts of the trials and the boundaries that the walk has ever reached."""
    walk = walk_of(goal)
    trials = appeared + not_appeared
    if not trials:
        return 0.0, 1.0
    observed_rate = appeared / trials
    log_observed_rate = log(observed_rate) if observed_rate else -inf
    log_mixture = lgamma(appeared + 0.5) + lgamma(not_appeared + 0.5) - lgamma(trials + 1) - log(pi)

    # A rate q is passed as log(q) and log(1 - q), because near 1 a float cannot hold q precisely enough.
    def has_evidence_against(log_rate: float, log_rest: float, risk: float) -> bool:
        of_appearances = appeared * log_rate if appeared else 0.0
        of_absences = not_appeared * log_rest if not_appeared else 0.0
        return log_mixture - of_appearances - of_absences >= -log(risk)

    def is_excluded(rate: float, risk: float) -> bool:
        log_rate = log(rate) if rate else -inf
        log_rest = log1p(-rate) if rate < 1 else -inf
        return has_evidence_against(log_rate, log_rest, risk)

    def is_too_high(log_rate: float, log_rest: float, power: float) -> bool:
        return log_rate > log_observed_rate and has_evidence_against(log_rate, log_rest, _remaining_risk(goal.alpha, power))

    def is_too_low(log_rest: float, log_rate: float, power: float) -> bool:
        return log_rate < log_observed_rate and has_evidence_against(log_rate, log_rest, _remaining_risk(goal.beta, power))

    upper = 1.0
    if reached_bottom and observed_rate < goal.rate:
        upper = _nearest_excluded_rate(observed_rate, goal.rate, lambda rate: is_excluded(rate, goal.alpha))
    elif reached_bottom:
        upper = goal.rate
    elif not_appeared:
        upper = _search_by_power(walk.down, walk.up, is_too_high)

    lower = 0.0
    if reached_top and observed_rate > goal.background:
        lower = _nearest_excluded_rate(observed_rate, goal.background, lambda rate: is_excluded(rate, goal.beta))
    elif reached_top:
        lower = goal.background
    elif appeared and goal.background:
        # With the steps swapped, the search bounds the rate of trials without an appearance.
        rest = _search_by_power(walk.up, walk.down, is_too_low)
        lower = 1 - rest if rest < 1 else 0.0
    return min(lower, upper), upper


def _remaining_risk(risk: float, power: float) -> float:
    """Return risk - risk ** power, precisely also where the power is near 1."""
    return -risk * expm1((power - 1) * log(risk))


def _nearest_excluded_rate(inside: float, outside: float, is_excluded: Callable[[float], bool]) -> float:
    """Return the excluded rate nearest to `inside`, or `outside` if none between the two is excluded."""
    for _ in range(_HALVINGS):
        middle = (inside + outside) / 2
        if is_excluded(middle):
            outside = middle
        else:
            inside = middle
    return outside


def _search_by_power(step: float, other_step: float, is_excluded: Callable[[float, float, float], bool]) -> float:
    """Return the lowest excluded rate q whose power h is above 1, or 1 if there is none. `is_excluded` takes log(q), log(1 - q) and h.

    The search is over h, because q has a closed form: q = (1 - e ** -(step h)) / (1 - e ** -((step + other_step) h)).
    """

    def logs_of_rate(power: float) -> tuple[float, float]:
        log_denominator = log1p(-exp(-(step + other_step) * power))
        log_rate = log1p(-exp(-step * power)) - log_denominator
        log_rest = log1p(-exp(-other_step * power)) - step * power - log_denominator
        return log_rate, log_rest

    low, high = 1.0, 2.0
    while not is_excluded(*logs_of_rate(high), high):
        if step * high > _EXPONENT_MAX:
            return 1.0
        low, high = high, high * 2
    while not isclose(low, high, rel_tol=1e-12):
        middle = (low + high) / 2
        if is_excluded(*logs_of_rate(middle), middle):
            high = middle
        else:
            low = middle
    log_rate, _ = logs_of_rate(high)
    return exp(log_rate)
