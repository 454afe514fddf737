"""The search for causes: agreement with brute force, the number of trials, error rates, and resuming."""

from itertools import chain, combinations
from random import Random

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from supportable.errors import UsageError
from supportable.trials.attribution import Difference, attribute, differences, goal_for_configuration
from supportable.trials.decision import decide
from supportable.trials.goal import TrialThresholds

NAMES = ("agent", "cluster", "driver", "firmware", "os", "storage")
GOAL = TrialThresholds(rate=0.5, alpha=0.05, beta=0.05, background=0.1)


def most_configurations(components: int, causes: int) -> int:
    """Return the maximum number of configurations tried, provided that no component of the subject masks the issue.

    That is the two environments, a binary search and a confirmation for each cause, and a test without each cause but the last. If a
    component can mask the issue, a cause may prove unnecessary, and the search restarts at most once per cause.
    """
    return min(1 << components, 2 + causes * ((components - 1).bit_length() + 1) + max(0, causes - 1))


def stack(names):
    return tuple(Difference(name, "theirs", "ours") for name in names)


def subsets(names):
    return [frozenset(some) for some in chain.from_iterable(combinations(names, size) for size in range(len(names) + 1))]


def run(names, shows, impossible=(), goal=GOAL):
    """Run the search to completion with a perfect oracle: `shows` gives the outcome of every trial of a configuration."""
    trials = []
    for _ in range(4 ** len(names) + 8):
        step = attribute(stack(names), trials, goal, impossible)
        if step.next is None:
            return step
        trials += [(step.next, "appeared" if shows(step.next) else "not-appeared")] * 100
    raise AssertionError("the search does not end")


def minimal(causes, shows, possible=lambda configuration: True):
    """Return whether the issue appears with all the causes, but in no feasible configuration that lacks one of them."""
    left = [frozenset(causes) - {cause} for cause in causes]
    return shows(frozenset(causes)) and not any(shows(some) for some in left if possible(some))


@st.composite
def monotone(draw):
    """Generate component names, and sets of components of which each is sufficient to cause the issue."""
    names = draw(st.permutations(NAMES).map(lambda order: tuple(order[: len(NAMES)])))
    names = names[: draw(st.integers(1, len(NAMES)))]
    enough = draw(st.lists(st.sets(st.sampled_from(names), min_size=1).map(frozenset), min_size=1, max_size=3))
    return names, enough


@pytest.mark.sampled(one_in=5)
@settings(max_examples=100)
@given(monotone())
def test_the_causes_are_a_minimal_sufficient_set(case):
    """If adding a component never hides the issue, the causes are one of the minimal sets that brute force finds."""
    names, enough = case
    smallest = [subset for subset in subsets(names) if any(some <= subset for some in enough) and not any(some < subset for some in enough)]

    step = run(names, lambda configuration: any(some <= configuration for some in enough))

    assert frozenset(step.causes) in smallest
    assert step.contradiction is None
    assert len(step.tried) <= most_configurations(len(names), len(step.causes))


@pytest.mark.sampled(one_in=5)
@settings(max_examples=100)
@given(st.integers(1, 5), st.data())
def test_no_single_cause_can_be_left_out_whatever_the_issue_depends_on(size, data):
    """For any dependence on the configuration, also one where a further component hides the issue, the causes are 1-minimal."""
    names = NAMES[:size]
    between = subsets(names)[1:-1]
    shown = set(data.draw(st.lists(st.sampled_from(between), unique=True))) if between else set()
    shown.add(frozenset(names))

    step = run(names, shown.__contains__)

    assert minimal(step.causes, shown.__contains__)
    assert len(step.tried) <= 2**size


@pytest.mark.swept(sample=30)
@pytest.mark.sampled(one_in=10)
@settings(max_examples=100)
@given(st.integers(2, 5), st.data())
def test_infeasible_configurations_are_skipped(size, data):
    """None is ever requested, and no feasible configuration with one cause fewer shows the issue."""
    names = NAMES[:size]
    between = subsets(names)[1:-1]
    impossible = set(data.draw(st.lists(st.sampled_from(between), unique=True)))
    shown = set(data.draw(st.lists(st.sampled_from(between), unique=True))) - impossible | {frozenset(names)}

    step = run(names, shown.__contains__, impossible)

    assert not {configuration for configuration, _ in step.tried} & impossible
    assert minimal(step.causes, shown.__contains__, lambda some: some not in impossible)
    assert {configuration for configuration, _ in step.skipped} <= impossible
    assert step == run(names, shown.__contains__, lambda some: "it is listed as impossible" if some in impossible else None)


def test_a_component_is_reported_with_its_dependency():
    """If the agent is at fault but cannot run without its cluster, both are reported, with the reason."""

    def needs(configuration):
        return "the agent runs only under its own cluster" if "agent" in configuration and "cluster" not in configuration else None

    step = run(NAMES, lambda configuration: "agent" in configuration, needs)

    assert step.causes == ("agent", "cluster")
    assert (frozenset({"agent"}), "the agent runs only under its own cluster") in step.skipped


def test_inseparable_components_are_removed_together():
    """If a third component is the cause, agent and cluster are both ruled out, although neither can be removed alone."""

    def needs(configuration):
        return "they are one product" if ("agent" in configuration) != ("cluster" in configuration) else None

    assert run(("agent", "os", "cluster"), lambda configuration: "os" in configuration, needs).causes == ("os",)


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize("number", [1, 2, 3, 8, 21, 40])
def test_the_number_of_configurations_is_logarithmic_per_cause(number):
    """For every single cause and many pairs among n components the number of configurations is within the bound, which is reached."""
    names = tuple(f"c{place}" for place in range(number))
    random = Random(number)
    wanted = [{name} for name in names] + [set(random.sample(names, 2)) for _ in range(20) if number > 1]
    counts = {1: set(), 2: set()}
    for causes in wanted:
        step = run(names, causes.issubset)
        assert set(step.causes) == causes
        counts[len(causes)].add(len(step.tried))

    assert all(max(found) <= most_configurations(number, causes) for causes, found in counts.items() if found)
    assert max(counts[1]) == most_configurations(number, 1)


@pytest.mark.sampled(one_in=5)
@settings(max_examples=30)
@given(monotone(), st.randoms(use_true_random=False), st.data())
def test_the_search_resumes_from_any_trials(case, random, data):
    """After any number of trials it requests the same next step, and the order of trials across configurations does not matter."""
    names, enough = case
    trials, requested_steps = [], []
    while (step := attribute(stack(names), trials, GOAL)).next is not None:
        shows = any(some <= step.next for some in enough)
        requested_steps.append((len(trials), step))
        true = 0.9 if shows else 0.02
        trials += [(step.next, "appeared" if random.random() < true else "not-appeared") for _ in range(random.randint(1, 8))]
    cut = data.draw(st.sampled_from([*requested_steps, (len(trials), step)]))
    blocks = {}
    for configuration, outcome in trials:
        blocks.setdefault(configuration, []).append((configuration, outcome))
    mixed = data.draw(st.permutations(list(blocks.values())))

    assert attribute(stack(names), trials[: cut[0]], GOAL) == cut[1]
    assert attribute(stack(names), chain.from_iterable(mixed), GOAL) == step


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    ("goal", "causes", "rate", "seed"),
    [
        (TrialThresholds(0.3, 0.1, 0.1, 0.05), {"driver"}, 0.3, 1),
        (TrialThresholds(0.3, 0.1, 0.1, 0.05), {"agent", "storage"}, 0.3, 2),
        (TrialThresholds(0.2, 0.1, 0.1), {"os"}, 0.2, 3),
    ],
)
def test_noisy_trials_lead_to_a_wrong_answer_no_more_often_than_stated(goal, causes, rate, seed):
    """With trials at exactly the rate and the background, the causes are wrong in at most alpha + beta of the simulated searches."""
    cases, wrong = 100, 0
    random = Random(seed)
    for _ in range(cases):
        trials = []
        while (step := attribute(stack(NAMES), trials, goal)).next is not None:
            true = rate if causes <= step.next else goal.background
            trials += [(step.next, "appeared" if random.random() < true else "not-appeared") for _ in range(40)]
        wrong += step.causes is None or set(step.causes) != causes

    risk = goal.alpha + goal.beta
    assert wrong <= risk * cases + 3.8 * (risk * (1 - risk) * cases) ** 0.5


def test_the_levels_of_all_configurations_add_up_to_the_goal():
    """The error rates of the first thousand configurations sum to just under alpha and beta."""
    levels = [goal_for_configuration(GOAL, number) for number in range(1, 1001)]

    assert 0.99 * GOAL.alpha < sum(level.alpha for level in levels) < GOAL.alpha
    assert 0.99 * GOAL.beta < sum(level.beta for level in levels) < GOAL.beta


def test_each_configuration_is_decided_at_its_own_level():
    """Each decision in `tried` equals that of `decide` at the significance level for its position."""
    step = run(NAMES, lambda configuration: {"os", "agent"} <= configuration)

    for number, (_, decision) in enumerate(step.tried, start=1):
        assert decision == decide(
            [("not-appeared", "appeared")[decision.outcome == "reproduced"]] * 100, goal_for_configuration(GOAL, number)
        )


@pytest.mark.parametrize(
    ("names", "shows", "impossible", "sentence"),
    [
        ((), lambda _: True, (), "the two environments do not differ in any component that is known"),
        (NAMES, lambda _: False, (), "the issue is not reproduced in the subject environment, so no cause can be identified"),
        (
            NAMES,
            lambda configuration: True,
            (),
            "the issue is reproduced in the reference environment too, so no difference between the two causes it",
        ),
        (NAMES, bool, (frozenset(),), "the reference environment itself is marked as impossible to build: it is listed as impossible"),
    ],
)
def test_a_search_that_cannot_find_a_cause_explains_why(names, shows, impossible, sentence):
    """A contradiction ends the search with a message and no causes."""
    step = run(names, shows, impossible)

    assert (step.contradiction, step.causes, step.next) == (sentence, None, None)


def test_a_step_gives_the_next_configuration_and_its_minimum_number_of_trials():
    """`next` is the last, undecided entry of `tried`, and the step has that entry's `more_at_least`."""
    step = attribute(stack(NAMES), [(frozenset(NAMES), "not-appeared")], GOAL)

    assert step.tried == ((frozenset(NAMES), decide(["not-appeared"], goal_for_configuration(GOAL, 1))),)
    assert (step.next, step.more_at_least) == (frozenset(NAMES), step.tried[0][1].more_at_least)
    assert step.causes is None and step.contradiction is None


def test_invalid_components_are_refused():
    """An unknown or duplicate component is rejected with a hint."""
    with pytest.raises(
        UsageError, match="a trial names component `clustr`, which is not among the differences\nhint: did you mean `cluster`"
    ):
        attribute(stack(NAMES), [(frozenset({"clustr"}), "appeared")], GOAL)
    with pytest.raises(UsageError, match="component `os` is listed twice"):
        attribute(stack(("os", "os")), [], GOAL)


@given(st.dictionaries(st.sampled_from(NAMES), st.sampled_from("ab")), st.dictionaries(st.sampled_from(NAMES), st.sampled_from("ab")))
def test_differences_turn_the_reference_into_the_subject(subject, reference):
    """Applying all of them to the reference gives the subject, and components that are equal are not listed."""
    found = differences(subject, reference)
    rebuilt = dict(reference) | {difference.component: difference.subject for difference in found}

    assert {name: value for name, value in rebuilt.items() if value != "absent"} == subject
    assert all(difference.subject != difference.reference for difference in found)
    assert differences(subject, subject) == ()
