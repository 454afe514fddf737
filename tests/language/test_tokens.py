"""Which differences between words are significant when they are compared."""

import pytest

from supportable.language.tokens import tokens_of

pytestmark = pytest.mark.quick


def stems(text):
    return [token.stem for token in tokens_of(text)]


@pytest.mark.parametrize(
    ("text", "same"),
    [
        ("Multi-Site", "multi site"),
        ("the node of our cluster", "node of cluster"),
        ("the cluster's witnesses", "cluster witness"),
        ("copies", "copied"),
        ("running", "runs"),
        ("virtualised data centre", "virtualizing data center"),
        ("twenty-four", "24"),
        ("zwei", "two"),
        ("3rd", "third"),
        ("1,024GB", "1024 gb"),
        ("can't", "can not"),
        ("8 -> 9 & 10", "8 to 9 and 10"),
    ],
)
def test_spellings_of_the_same_words_have_the_same_stems(text, same):
    """Case, hyphens, articles, inflections, British spelling and number formats are ignored."""
    assert stems(text) == stems(same)


@pytest.mark.parametrize(("text", "other"), [("8.1", "8.10"), ("2nd", "2"), ("is", "isn't"), ("a, b", "a b"), ("9. 4", "9.4")])
def test_different_words_have_different_stems(text, other):
    """Versions, ordinals, negations and punctuation are significant."""
    assert stems(text) != stems(other)


def test_a_token_has_its_offsets_in_the_text():
    """Offsets index the original text, so that an answer can quote words as they were written."""
    text = "İs a Two-node FCI on x64 fine?"

    assert [text[token.start : token.end] for token in tokens_of(text)] == ["İs", "Two", "node", "FCI", "on", "x", "64", "fine", "?"]


@pytest.mark.parametrize(("text", "number"), [("sixteen", 16), ("1.5", 1.5), ("1.2.3", None), ("9" * 400, None), ("node", None)])
def test_only_a_plain_number_has_a_value(text, number):
    """A version, a word or an excessively long digit string has no numeric value."""
    assert tokens_of(text)[0].number == number


@pytest.mark.parametrize(
    ("text", "domains"),
    [("in East-1.example.com.", ["east-1.example.com"]), (".NET 4.8", []), ("corosync.conf", []), ("example.com/page", [])],
)
def test_a_domain_is_one_token(text, domains):
    """A domain name is a single token; file names and URLs with a path are not domains."""
    assert [token.text for token in tokens_of(text) if token.is_domain] == domains
