"""Wald's sequential test as a walk between two boundaries.

The position is the log likelihood ratio of "the issue appears at `goal.rate`" against "it appears at `goal.background`". It starts at 0.
A trial in which the issue appears is a step up, and one in which it does not is a step down. The top means "reproduced", and the bottom
"not reproduced".

>>> walk = walk_of(TrialThresholds(rate=0.1, background=0.01))
>>> walk.appearances_to_top(0, 0), walk.absences_to_bottom(0, 0)
(2, 32)
"""

from collections.abc import Callable
from math import ceil, inf, log, log1p
from typing import NamedTuple

from supportable.trials.goal import TrialThresholds

TIE = 1e-9
"""Tolerance for rounding. It raises the risks by at most one part in 10^9, and makes 0.5 ** 2 reach 0.25 on every machine."""


class Walk(NamedTuple):
    """The sizes of the two steps, and the distances from 0 to the two boundaries. All are positive; `up` is infinite without a background.

    The methods take the numbers of trials so far in which the issue `appeared` and has `not_appeared`.
    """

    up: float
    down: float
    top: float
    bottom: float

    def position(self, appeared: int, not_appeared: int) -> float:
        # Computed from the counts, so that rounding does not add up over the trials; 0 * inf is NaN.
        return (appeared * self.up if appeared else 0.0) - not_appeared * self.down

    def is_at_top(self, appeared: int, not_appeared: int) -> bool:
        return self.position(appeared, not_appeared) >= self.top - TIE

    def is_at_bottom(self, appeared: int, not_appeared: int) -> bool:
        return self.position(appeared, not_appeared) <= TIE - self.bottom

    def appearances_to_top(self, appeared: int, not_appeared: int) -> int:
        """Return how many further appearances in a row would reach the top."""
        estimate = (self.top - self.position(appeared, not_appeared)) / self.up
        return _fewest_trials(lambda more: self.is_at_top(appeared + more, not_appeared), estimate)

    def absences_to_bottom(self, appeared: int, not_appeared: int) -> int:
        """Return how many further trials in a row without an appearance would reach the bottom."""
        estimate = (self.position(appeared, not_appeared) + self.bottom) / self.down
        return _fewest_trials(lambda more: self.is_at_bottom(appeared, not_appeared + more), estimate)


def walk_of(goal: TrialThresholds) -> Walk:
    """Return the walk that keeps the risks of a goal."""
    return Walk(
        up=log(goal.rate / goal.background) if goal.background else inf,
        down=log1p(-goal.background) - log1p(-goal.rate),
        top=-log(goal.beta),
        bottom=-log(goal.alpha),
    )


def _fewest_trials(is_enough: Callable[[int], bool], estimate: float) -> int:
    """Return the smallest positive number that is enough. Rounding can make the estimate one too high, so the search starts below it."""
    number = max(1, ceil(estimate) - 1)
    while not is_enough(number):
        number += 1
    return number
