"""The syntax of `docs/packs/phrases.md`: what a template matches, and how mistakes in a vocabulary are reported."""

import pytest

from supportable.evidence.phrases.idioms import text_of
from supportable.files.strict_yaml import parse_yaml_tree
from supportable.files.yaml_checks import Problems
from supportable.language.templates import TemplateError, parse_template
from supportable.policy.parsing.parse_phrases import parse_by_near, parse_phrases

TERMS = {"disk": parse_template("(disk|lun)", {})}


def matches(template, words):
    return text_of(words).matches(parse_template(template, TERMS))


@pytest.mark.parametrize(
    ("template", "matching", "other"),
    [
        ("(thin|thick lazy) <disk>", "Thick lazy LUNs", "thick disk"),
        ("simple [recovery] model", "simple model", "simple full model"),
        ("multi-writer", "multiwriter", "multi"),
        ("groups!", "two groups", "a group"),
        ("witness ~ share", "the witness is on a share", "witness without share"),
        ("witness {names} share", "witness RHEL 9 share", "witness on share"),
        ("witness ... share", "witness without any share", "witness. Share"),
        ("witness ... share", f"witness {'word ' * 10}share", f"witness {'word ' * 11}share"),
        ("{nodes.os.release=rhel}", "RHEL 9", "SLES 15"),
        ("disk {=witness}", "disk witness", "disk"),
        ("disk {!witness}", "disk", "disk witness"),
        ("{number} <disk>", "two disks", "x64 disks"),
        ("{number} host", "8 hosts", "ESXi 8 host"),
        ("in {town}", "in Rio de Janeiro", "in Rio"),
        ("one node {!{word}}", "one node, physical", "one node is down"),
        ("{other-town}", "Oslo and Paris", "Oslo and Oslo"),
    ],
)
def test_a_template_matches_what_it_says_and_no_more(template, matching, other):
    """Each syntax element matches its positive example and rejects its negative one."""
    assert matches(template, matching) and not matches(template, other)


@pytest.mark.parametrize(
    ("template", "words", "slots"),
    [
        ("{number} of {number}", "two of 3", (2, 3)),
        ("{ordinal} node", "third node", (3,)),
        ("{gb}", "1.5 TB", (1536,)),
        ("{ms}", "2 seconds", (2000,)),
        ("{days}", "two weeks", (14,)),
        ("{year}", "16 in 2028", (2028,)),
        ("{version}", "8.0.3", ("8.0.3",)),
        ("{domain}", "in east.example.com", ("east.example.com",)),
        ("{nodes.os.release}", "RHEL 9", ("rhel-9",)),
        ("in {town} {number}", "in Oslo 4", (4,)),
    ],
)
def test_a_slot_has_its_value(template, words, slots):
    """Amounts are converted to the unit of the slot."""
    assert [match.slots for match in matches(template, words)] == [slots]


def test_a_match_does_not_consume_gaps_or_context():
    """A match consumes only its own words and slots, so that other phrases can use the rest."""
    assert matches("{=add} {number} ... disk", "add two big disks")[0].taken == (1, 3)


@pytest.mark.parametrize("template", ["", "the", "(a|b", "b)", "[b)", "{number", "<other>", r"disks?", r"\d+", "(" * 500 + "b" + ")" * 500])
def test_a_malformed_template_is_refused(template):
    """Empty, unbalanced and too deeply nested templates, unknown terms and regular expressions raise `TemplateError`."""
    with pytest.raises(TemplateError):
        parse_template(template, TERMS)


@pytest.mark.parametrize(
    ("key", "mistake", "message"),
    [
        ("phrases", 'say: ["(thin|thick disk"]', "`)` is missing"),
        ("phrases", 'say: ["<nothing>"]', "unknown term `<nothing>`"),
        ("phrases", 'say: ["{amount}"]', "`{amount}` is not a slot"),
        ("phrases", 'say: ["{nodes.os.release=acme}"]', "`acme` is not a value or family"),
        ("phrases", "say: [{number}]", "put it in quotes"),
        ("phrases", "sets: {cluster.sdb: true}", "unknown field `cluster.sdb`"),
        ("phrases", "sets: {cluster.sbd: perhaps}", "perhaps"),
        ("phrases", "sets: {nodes: $1 - 1}", "is not a valid formula"),
        ("phrases", "cue: denies", "denies"),
        ("phrases", "release_of: acme", "unknown family `acme`"),
        ("phrases", "says: [disk]", "unknown key `says`"),
        ("implied", "uses: no-such-topic", "no-such-topic"),
        ("implied", "tries: {nodes.os.release: acme}", "acme"),
        ("implied", 'near: ["disk]"]', "has no opening bracket"),
        ("pairs", "pair: workload.relase", "unknown field `workload.relase`"),
        ("pairs", "keeps: latest", "latest"),
        ("pairs", "other: {workload.release: uses.nothing}", "unknown field `uses.nothing`"),
    ],
)
def test_a_mistake_in_a_vocabulary_is_reported_with_file_and_line(key, mistake, message):
    """The line is that of the mistake, not that of its entry."""
    tree, _ = parse_yaml_tree(f"{key}:\n  - also: [disk]\n    {mistake}\n", "words.yaml")
    problems = Problems()

    if key == "phrases":
        parse_phrases(tree, problems)
    else:
        parse_by_near(key, tree, problems)

    assert [problem.place[:2] for problem in problems if message in problem.message] == [("words.yaml", 3)]
