"""Splitting a change between its causes."""

from fractions import Fraction
from itertools import permutations, product

from hypothesis import given
from hypothesis import strategies as st

from supportable.fleet.comparing.changes import COMBINATIONS, classify_level_change, split_by_cause
from supportable.fleet.results import LEVEL_CHANGE_KINDS, NOT_THERE
from supportable.formatting.levels import LEVELS

STATES = st.fixed_dictionaries({mix: st.sampled_from("abc") for mix in COMBINATIONS})


@given(STATES)
def test_shares_add_up_to_the_change(states):
    """The three shares sum to 1 if the deployment's state changed, and to 0 otherwise."""
    assert sum(split_by_cause(states)) == (states[0, 0, 0] != states[1, 1, 1])


@given(STATES)
def test_shares_are_the_mean_over_all_orders(states):
    """Each share is its factor's contribution to the final state, averaged over the six orders in which three factors can change."""
    expected = [Fraction(0)] * 3
    for order in permutations(range(3)):
        mix = (0, 0, 0)
        for factor in order:
            after = tuple(1 if at == factor else side for at, side in enumerate(mix))
            expected[factor] += Fraction((states[after] == states[1, 1, 1]) - (states[mix] == states[1, 1, 1]), 6)
            mix = after
    changed = states[0, 0, 0] != states[1, 1, 1]
    assert list(split_by_cause(states)) == (expected if changed else [0, 0, 0])


@given(STATES, st.integers(0, 2))
def test_an_irrelevant_factor_has_no_share(states, factor):
    """A factor that never changes the state gets a share of zero."""
    same = {mix: states[tuple(0 if at == factor else side for at, side in enumerate(mix))] for mix in COMBINATIONS}
    assert split_by_cause(same)[factor] == 0


def test_every_state_change_has_a_kind_and_its_reverse_has_the_opposite_kind():
    """For example, "falls" is the opposite of "rises". Only an unchanged state has no kind."""
    opposite = {"falls": "rises", "becomes undecided": "becomes decided", "becomes silent": "is spoken of", "is new": "is gone"}
    opposite |= {value: key for key, value in opposite.items()} | {"moves within undecided": "moves within undecided"}
    levels = LEVELS[:3]
    states = [*((worst, best) for worst, best in product(levels, levels) if levels.index(worst) >= levels.index(best))]
    states += [("silent", "silent"), (NOT_THERE, NOT_THERE)]
    for before, after in product(states, states):
        kind = classify_level_change(before, after)
        assert (kind is None) == (before == after)
        if kind is not None:
            assert kind in LEVEL_CHANGE_KINDS and opposite[kind] == classify_level_change(after, before)
