"""Finds the components that cause an issue, using few trials (attempts to reproduce it) in mixed environments.

The issue appears in one environment, the *subject*, and not in another, the *reference*. Say they differ in cluster software, operating
system and storage. A *configuration* such as {"cluster"} is a mixed environment: the subject's cluster software, and the rest as in the
reference. `attribute` takes the trials so far, and returns the causes or the configuration to try next.

"Cause" is meant as in delta debugging (Zeller and Hildebrandt 2002): the issue appears with these components as in the subject, and not if
any one of them is as in the reference. Another set may have the same property.

Nothing is kept between calls. The search is replayed over the existing trials, and stops at the first configuration that they leave
undecided.
"""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from itertools import combinations
from typing import NamedTuple

from supportable.errors import UsageError, nearest
from supportable.facts.fact import equal_by_type
from supportable.formatting.words import joined
from supportable.trials.decision import REPRODUCED, UNDECIDED, TrialDecision, decide
from supportable.trials.goal import TrialThresholds

Configuration = frozenset[str]
"""The components that are as in the subject; all others that differ are as in the reference."""

Impossible = Collection[Configuration] | Callable[[Configuration], str | None]
"""Configurations that cannot be built, or a function that says why one cannot (`None`: it can)."""

ABSENT = "absent"
# Inseparable components are removed in groups of at most this size, because the number of groups grows exponentially with it.
TOGETHER_MAX = 3


@equal_by_type
class Difference(NamedTuple):
    """One component that is not the same in both environments: `cluster.service`, `veritas-cluster-server`, `mscs`."""

    component: str
    subject: str
    reference: str


@equal_by_type
class SearchStep(NamedTuple):
    """The causes, or the configuration to try next.

    `tried` has the configurations in search order, with their results. `skipped` has those that cannot be built, with the reason. A
    `contradiction` means that no cause can be identified and the search is over.
    """

    causes: tuple[str, ...] | None
    next: Configuration | None
    more_at_least: int
    """Fewest further trials that could decide `next`."""
    why: str
    tried: tuple[tuple[Configuration, TrialDecision], ...]
    contradiction: str | None
    skipped: tuple[tuple[Configuration, str], ...] = ()


def differences(subject: Mapping[str, str], reference: Mapping[str, str]) -> tuple[Difference, ...]:
    """Return the components that differ, by name; one that only one environment has is `absent` in the other.

    Pass only components that are known in both environments, because an unknown one would count as absent.

    >>> differences({"cluster": "vcs", "os": "2003"}, {"cluster": "mscs", "os": "2003", "agent": "7"})
    (Difference(component='agent', subject='absent', reference='7'), Difference(component='cluster', subject='vcs', reference='mscs'))
    """
    return tuple(
        Difference(name, subject.get(name, ABSENT), reference.get(name, ABSENT))
        for name in sorted({*subject, *reference})
        if subject.get(name, ABSENT) != reference.get(name, ABSENT)
    )


def goal_for_configuration(goal: TrialThresholds, number: int) -> TrialThresholds:
    """Return the goal at which the configuration tried as `number` (from 1) is decided.

    Its risks are alpha / (i (i + 1)) and beta / (i (i + 1)), which sum to alpha and beta over all i however many there
    are: the probability that any configuration is decided wrongly is at most alpha + beta (union bound). The number does not depend
    on the trials of the configuration itself, only on the decisions before it.
    """
    share = number * (number + 1)
    return goal._replace(alpha=goal.alpha / share, beta=goal.beta / share)


def attribute(
    differences: Iterable[Difference], trials: Iterable[tuple[Configuration, str]], goal: TrialThresholds, impossible: Impossible = ()
) -> SearchStep:
    """Return the components that cause the issue, or the configuration to try next.

    Causes are found one at a time. With the known causes retained, a binary search finds the shortest prefix of the other components that
    makes the issue appear; its last component is a cause. Finally each cause is removed once on its own. For n components and k causes this
    takes at most about k (log2 n + 2) configurations. Interacting components need no special handling.

    The result is wrong with probability at most alpha + beta (see `goal_for_configuration`), if trials are independent and each true
    rate is at least `goal.rate` or at most `goal.background`. Configurations that cannot be built are skipped. A component that
    can only be removed together with one or two others is tested with them.

    >>> stack = differences({"cluster": "vcs", "os": "2003", "storage": "a"}, {"cluster": "mscs", "os": "2008", "storage": "b"})
    >>> step = attribute(stack, [], TrialThresholds())
    >>> sorted(step.next), step.why
    (['cluster', 'os', 'storage'], 'the issue must be reproduced in the subject environment first')
    >>> clean = [(frozenset(parts), "not-appeared") for parts in ([], ["os"], ["os", "storage"]) for _ in range(80)]
    >>> shown = [(frozenset(parts), "appeared") for parts in (["cluster", "os", "storage"], ["cluster", "os"], ["cluster"])]
    >>> attribute(stack, clean + shown, TrialThresholds()).causes
    ('cluster',)
    """
    names = tuple(difference.component for difference in differences)
    search = _Search(names, _group_outcomes(names, trials), goal, impossible)
    try:
        return search.run()
    except _Undecided as undecided:
        more_at_least = search.tried[undecided.configuration].more_at_least
        return search.report(undecided.why)._replace(next=undecided.configuration, more_at_least=more_at_least)


def _group_outcomes(names: tuple[str, ...], trials: Iterable[tuple[Configuration, str]]) -> dict[Configuration, list[str]]:
    """Return the outcomes of the trials by configuration. `names` are the components that differ."""
    for index, name in enumerate(names):
        if name in names[:index]:
            raise UsageError(f"component `{name}` is listed twice among the differences", hint="list each component once")
    outcomes: dict[Configuration, list[str]] = {}
    for components, outcome in trials:
        configuration = frozenset(components)
        if unknown_names := configuration - set(names):
            raise _unknown_component_error(min(unknown_names), names)
        outcomes.setdefault(configuration, []).append(outcome)
    return outcomes


def _unknown_component_error(name: str, names: tuple[str, ...]) -> UsageError:
    closest = nearest(name, names)
    valid = ", ".join(f"`{other}`" for other in names) or "none"
    hint = f"did you mean `{closest}`?" if closest else f"components that differ: {valid}"
    return UsageError(f"a trial names component `{name}`, which is not among the differences", hint=hint)


class _Undecided(Exception):
    """The trials so far do not decide this configuration. `why` tells the user what trying it is for."""

    def __init__(self, configuration: Configuration, why: str) -> None:
        super().__init__(why)
        self.configuration = configuration
        self.why = why


class _Search:
    """One replay of the search.

    Two methods record what they are asked: `test` fills `tried`, and `admit` fills `skipped`. The order of the tests matters, because
    each new configuration is decided at smaller risks than the one before (see `goal_for_configuration`).
    """

    def __init__(
        self, names: tuple[str, ...], outcomes: Mapping[Configuration, Sequence[str]], goal: TrialThresholds, impossible: Impossible
    ) -> None:
        self.names, self.outcomes, self.goal, self.impossible = names, outcomes, goal, impossible
        self.tried: dict[Configuration, TrialDecision] = {}
        self.skipped: dict[Configuration, str] = {}

    def run(self) -> SearchStep:
        """Return the final result, or raise `_Undecided`."""
        if contradiction := self.find_contradiction():
            return self.report(contradiction)._replace(contradiction=contradiction)
        minimal = self.find_minimal_set()
        causes = tuple(name for name in self.names if name in minimal)
        why = f"the issue appears with {_join_names(causes)} as in the subject, and each listed component is needed"
        return self.report(why)._replace(causes=causes)

    def report(self, why: str) -> SearchStep:
        tried, skipped = tuple(self.tried.items()), tuple(self.skipped.items())
        return SearchStep(causes=None, next=None, more_at_least=0, why=why, tried=tried, contradiction=None, skipped=skipped)

    def find_contradiction(self) -> str | None:
        """Return the reason why no cause can be identified, or `None` if the issue appears in the subject alone."""
        if not self.names:
            return "the two environments do not differ in any component that is known"
        subject, reference = frozenset(self.names), frozenset[str]()
        for configuration, role in ((subject, "subject"), (reference, "reference")):
            reason = self.why_impossible(configuration)
            if reason is not None:
                return f"the {role} environment itself is marked as impossible to build: {reason}"
        if not self.test(subject, "the issue must be reproduced in the subject environment first"):
            return "the issue is not reproduced in the subject environment, so no cause can be identified"
        if self.test(reference, "the issue must not appear in the reference environment"):
            return "the issue is reproduced in the reference environment too, so no difference between the two causes it"
        return None

    def find_minimal_set(self) -> list[str]:
        """Return components with which the issue appears, and which are all necessary."""
        candidates = list(self.names)
        while True:
            causes = self.find_causes(candidates)
            fewer_causes = self.try_removing_each(causes)
            if fewer_causes is None:
                return causes
            candidates = fewer_causes

    def find_causes(self, candidates: list[str]) -> list[str]:
        """Return enough of the candidates to make the issue appear, found one at a time from the right."""
        causes: list[str] = []
        while candidates:
            causes_alone = frozenset(causes)
            why = f"is {_join_names(causes)} from the subject enough to cause the issue?"
            if self.admit(causes_alone) and self.test(causes_alone, why):
                break
            low, high = self.bisect(candidates, causes)
            causes = candidates[low:high] + causes
            candidates = candidates[:low]
        return causes

    def bisect(self, candidates: list[str], causes: list[str]) -> tuple[int, int]:
        """Return the slice of the candidates that is the next cause: one component, or several if no cut between them can be built.

        Together with `causes`, the issue appears with `candidates[:high]`. With `candidates[:low]` it does not, or that cannot be built.
        """
        low, high = 0, len(candidates)
        while True:
            cuts = [cut for cut in range(low + 1, high) if self.admit(frozenset(candidates[:cut] + causes))]
            if not cuts:
                return low, high
            # The cut nearest to the middle, and of two such cuts the lower.
            _, best_cut = min((abs(2 * cut - low - high), cut) for cut in cuts)
            why = f"one of {_join_names(candidates[low:high])} is needed for the issue; this trial narrows it down"
            if self.test(frozenset(candidates[:best_cut] + causes), why):
                high = best_cut
            else:
                low = best_cut

    def try_removing_each(self, causes: list[str]) -> list[str] | None:
        """Return the first smaller subset of `causes` with which the issue still appears, or `None`."""
        for name in causes:
            for group in self.removable_groups(name, causes):
                rest = [other for other in causes if other not in group]
                why = f"is {_join_names(sorted(group))} from the subject needed in addition to {_join_names(rest)}?"
                if rest and self.test(frozenset(rest), why):
                    return rest
        return None

    def removable_groups(self, name: str, causes: list[str]) -> list[set[str]]:
        """Return the smallest groups with `name` whose removal leaves a configuration that can be built. Usually that is `name` alone."""
        others = [other for other in causes if other != name]
        if self.admit(frozenset(others)):
            return [{name}]
        for size in range(1, min(len(others), TOGETHER_MAX)):
            groups = []
            for companions in combinations(others, size):
                if self.why_impossible(frozenset(others) - set(companions)) is None:
                    groups.append({name, *companions})
            if groups:
                return groups
        return []

    def test(self, configuration: Configuration, why: str) -> bool:
        """Return whether the issue is reproduced. Raise `_Undecided`, ending the replay, if more trials are needed."""
        if configuration not in self.tried:
            goal = goal_for_configuration(self.goal, len(self.tried) + 1)
            self.tried[configuration] = decide(self.outcomes.get(configuration, ()), goal)
        outcome = self.tried[configuration].outcome
        if outcome == UNDECIDED:
            raise _Undecided(configuration, why)
        return outcome == REPRODUCED

    def admit(self, configuration: Configuration) -> bool:
        """Return whether the configuration can be built, and record it as skipped if not."""
        reason = self.why_impossible(configuration)
        if reason is not None:
            self.skipped[configuration] = reason
        return reason is None

    def why_impossible(self, configuration: Configuration) -> str | None:
        """Return why the configuration cannot be built, `None` if it can."""
        if callable(self.impossible):
            return self.impossible(configuration)
        return "it is listed as impossible" if configuration in self.impossible else None


def _join_names(names: Collection[str]) -> str:
    return joined([f"`{name}`" for name in names]) or "nothing"
