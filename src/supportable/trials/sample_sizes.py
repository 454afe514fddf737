"""How many trials (attempts to reproduce an issue) a goal needs: on average in the sequential test of `walk.py`, or in a fixed-size test.

>>> goal = TrialThresholds(rate=0.1, background=0.01)
>>> round(expected_trials(goal, 0, 0, goal.rate), 1), smallest_fixed_test(goal)
(24.8, (61, 3))
"""

from functools import lru_cache
from math import exp, expm1, log1p

from supportable.trials.goal import TrialThresholds, divergence
from supportable.trials.walk import TIE, Walk, walk_of

_CELLS_MAX = 300_000
"""How many positions of the walk the exact sum may visit, which takes about 0.1 s."""
_NEGLIGIBLE = 1e-9


@lru_cache(maxsize=4096)
def expected_trials(goal: TrialThresholds, appeared: int, not_appeared: int, true_rate: float) -> float:
    """Return the mean number of further trials until a decision, if the true rate is `goal.background` or `goal.rate`.

    That is the sum over k of the probability of being undecided after k more trials, exact to a millionth. Where that takes too long
    (goals of thousands of trials), the rest is Wald's formula, which leaves out by how much the last trial oversteps the boundary.
    Against the full sum it was too small by 0.1 to 1.3 % on five such goals.
    """
    walk = walk_of(goal)
    if not goal.background:
        # The first appearance decides, so the sum is a geometric series.
        absences = walk.absences_to_bottom(0, not_appeared)
        return -expm1(absences * log1p(-true_rate)) / true_rate if true_rate else float(absences)

    # `chances[i]` is the probability that the walk is still undecided and at `lowest + i * spacing`.
    chances = [1.0]
    lowest = walk.position(appeared, not_appeared)
    spacing = walk.up + walk.down  # One more of the trials so far was an appearance.
    undecided = 1.0
    total, cells = 0.0, 0
    while undecided > _NEGLIGIBLE and cells < _CELLS_MAX:
        total += undecided
        cells += len(chances) + 4
        # One more trial: every position goes down, and an appearance moves it to the next index.
        lowest -= walk.down
        moved = [chance * true_rate for chance in chances]
        stayed = [chance - move for chance, move in zip(chances, moved, strict=True)]
        chances = [stayed[0], *(stay + move for stay, move in zip(stayed[1:], moved, strict=False)), moved[-1]]
        # Positions that have reached a boundary are decided.
        while chances and lowest <= TIE - walk.bottom:
            chances.pop(0)
            lowest += spacing
        while chances and lowest + (len(chances) - 1) * spacing >= walk.top - TIE:
            chances.pop()
        undecided = sum(chances)
    if undecided <= _NEGLIGIBLE:
        return total
    return total + sum(chance * _estimate_by_wald(goal, walk, lowest + index * spacing, true_rate) for index, chance in enumerate(chances))


def _estimate_by_wald(goal: TrialThresholds, walk: Walk, start: float, true_rate: float) -> float:
    """Return the mean number of trials from the position `start`: the mean way to the final boundary, divided by the mean step."""
    if true_rate == goal.background:
        chance_of_top = (exp(start) - goal.alpha) / (1 / goal.beta - goal.alpha)
        mean_step = -divergence(goal.background, goal.rate)
    else:
        chance_of_top = 1 - (exp(-start) - goal.beta) / (1 / goal.alpha - goal.beta)
        mean_step = divergence(goal.rate, goal.background)
    return (chance_of_top * walk.top - (1 - chance_of_top) * walk.bottom - start) / mean_step


def smallest_fixed_test(goal: TrialThresholds) -> tuple[int, int]:
    """Return the fewest trials that keep both risks, and the critical number of appearances among them that means "reproduced".

    The risks are exact binomial tails, which are updated in each step: with one more trial, P(fewer than c of n) falls by p P(c - 1 of n).
    """
    if not goal.background:
        return walk_of(goal).absences_to_bottom(0, 0), 1
    trials, critical = 1, 1
    miss_risk = 1 - goal.rate  # P(fewer than `critical`) at `goal.rate`
    false_alarm_risk = goal.background  # P(`critical` or more) at `goal.background`
    # P(exactly `critical` - 1) at each of the two rates.
    one_short_at_rate, one_short_at_background = 1 - goal.rate, 1 - goal.background
    while True:
        # More trials make a miss less likely, and a false alarm more likely.
        while miss_risk > goal.alpha * (1 + TIE):
            miss_risk -= goal.rate * one_short_at_rate
            false_alarm_risk += goal.background * one_short_at_background
            trials += 1
            binomial_growth = trials / (trials - critical + 1)
            one_short_at_rate *= binomial_growth * (1 - goal.rate)
            one_short_at_background *= binomial_growth * (1 - goal.background)
        if false_alarm_risk <= goal.beta * (1 + TIE):
            return trials, critical
        # Asking for one more appearance does the opposite.
        binomial_growth = (trials - critical + 1) / critical
        one_short_at_rate *= binomial_growth * goal.rate / (1 - goal.rate)
        one_short_at_background *= binomial_growth * goal.background / (1 - goal.background)
        miss_risk += one_short_at_rate
        false_alarm_risk -= one_short_at_background
        critical += 1
