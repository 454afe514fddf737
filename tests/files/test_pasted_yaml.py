"""A YAML error names the character or fence that causes it, on its own line."""

import pytest

from supportable.files.strict_yaml import parse_yaml_tree
from supportable.files.yaml_checks import Problems, check_keys

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("text", "line", "cause"),
    [
        ("a:\n\tb: 1\n", 2, "a tab"),
        ("a:\u00a0x\n\n# note\nb: 1\n", 1, "NO-BREAK SPACE (U+00A0)"),
        ("a: 1\nb:\u200b2\nc: 3\n", 2, "ZERO WIDTH SPACE (U+200B)"),
        ("```yaml\na: 1\n```\n", 1, "Markdown code fence"),
        ("a: 1\n```\n", 2, "Markdown code fence"),
        ("a: x\u00a0y\nb:\t1\nc: [\n", 4, "invalid YAML or JSON"),
    ],
)
def test_the_cause_is_named(text, line, cause):
    """An invisible character inside a value is harmless, so it is not blamed for another mistake."""
    tree, (problem,) = parse_yaml_tree(text, "f.yaml")
    assert (tree, problem.place.line) == (None, line)
    assert cause in problem.message


def test_an_unknown_key_names_its_invisible_character():
    """Such a key is valid YAML, and looks like a known one."""
    problems = Problems()
    check_keys(parse_yaml_tree("rows\u00a0: node\n", "f.yaml")[0], ("rows",), problems)
    assert "NO-BREAK SPACE" in problems[0].hint
