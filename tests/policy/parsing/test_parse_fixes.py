"""The keys beside a fix."""

import pytest

from supportable.files.strict_yaml import parse_yaml_tree
from supportable.files.yaml_checks import Problems
from supportable.policy.engine.fixes import NOT_STATED, Effects, Impact
from supportable.policy.parsing.parse_fixes import parse_effects, parse_fixes_for


def parse_rule(text):
    """Return a rule's effects, its fixes for certain systems, and the mistakes in it."""
    entry, problems = parse_yaml_tree(text, "rule.yaml")[0], Problems()
    effects = parse_effects(entry, problems)
    return effects, parse_fixes_for(entry, effects, problems), problems


def test_a_bare_fix_states_nothing():
    """Packs that were written without the keys print and plan as before."""
    assert parse_rule("fix: Do it.")[:2] == (NOT_STATED, ())


def test_a_fix_for_certain_systems_inherits_what_it_does_not_state():
    """So it cannot lose a precaution by omission."""
    general = "fix: Do it.\nfirst: First wait.\nimpact: failover\nsets: {cluster.links: [2, 1]}\n"
    _, [(_, fix)], problems = parse_rule(general + "fix_for: [{when: {nodes.virtual: true}, fix: Do that., impact: none}]")

    assert not problems
    assert fix.effects == Effects((("cluster.links", (2, 1)),), Impact.NONE, "First wait.")


@pytest.mark.parametrize(("written", "text"), [("Ask.", "Move. Ask."), ("Move. Ask.", "Move. Ask."), ("none", "Move.")])
def test_a_fix_for_certain_systems_keeps_the_move(written, text):
    """The answer replaces that sentence with the releases to move to."""
    _, [(_, fix)], problems = parse_rule(f"move: Move.\nfix: Pay.\nfix_for: [{{when: {{nodes.virtual: true}}, fix: {written}}}]")

    assert (fix.text, bool(problems)) == (text, False)


@pytest.mark.parametrize(
    "text",
    [
        "{impact: none}",
        "{fix: a, impact: reboot}",
        "{fix: a, impact: [none]}",
        "{fix: a, first: [b]}",
        "{fix: a, sets: cluster.links}",
        "{fix: a, sets: {cluster.linx: 2}}",
        "{fix: a, sets: {cluster.links: many}}",
        "{fix: a, sets: {cluster.links: {at_least: 2}}}",
    ],
)
def test_a_mistake_is_reported(text):
    """None is silently taken for "not stated"."""
    assert parse_rule(text)[2]
