"""The laws of the traversals that all code on conditions shares."""

from collections import Counter

from hypothesis import given

from strategies import conditions
from supportable.facts.conditions import InMatrix, rewrite_condition, walk, with_renamed_matrices


@given(conditions())
def test_a_fold_visits_what_a_walk_does_and_keeps_what_it_does_not_rewrite(condition):
    """The `repr` must be the same too, because the digests in waivers hash it."""
    visited = []

    def note(node):
        visited.append(node)
        return node

    assert repr(rewrite_condition(condition, note)) == repr(condition)
    assert Counter(visited) == Counter(walk(condition))
    assert visited[-1] == condition


@given(conditions())
def test_renaming_reaches_every_matrix_and_nothing_else(condition):
    """Renaming back gives the original condition."""
    before = [node.matrix for node in walk(condition) if isinstance(node, InMatrix)]

    renamed = with_renamed_matrices(condition, {name: f"{name}-new" for name in before})

    assert [node.matrix for node in walk(renamed) if isinstance(node, InMatrix)] == [f"{name}-new" for name in before]
    assert with_renamed_matrices(renamed, {f"{name}-new": name for name in before}) == condition
