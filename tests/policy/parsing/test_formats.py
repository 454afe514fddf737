"""The parsers and the pack schema agree on the keys of pack files."""

import re

import pytest
import yaml

from schema_checks import validator
from supportable.authoring.showing.schemas import pack_schema
from supportable.errors import PackError
from supportable.policy.folders.pack_files import is_vocabulary
from supportable.policy.packs import parse_files
from supportable.policy.parsing.parse_vocabulary import TABLES, WORD_TABLES, parse_vocabularies

pytestmark = pytest.mark.quick

HEAD = """
pack: acme
issuer: acme
subject: s
revision: "1"
tiers: [{id: yes, label: l, level: full, why: w}, {id: no, label: l, level: unsupported, why: w}]
documents: [{id: d, title: t, address: a, revision: r, retrieved: "2026", confidence: full}]
"""
CLAUSE = "document: d\nclauses:\n- {id: d.a, kind: statement, applies: always, says: s, section: s, words: w, MORE}"
MATRIX = "matrix: d.m\ndocument: d\nsection: s\nwords: w\nunlisted: fails\nunlisted_why: w\n"
VOCABULARY = "vocabulary.yaml"
FIELD = "fields: {cluster.colour: {kind: name, meaning: m, MORE}}"
LISTS = [key for key, written in (TABLES | WORD_TABLES).items() if written.shape.schema["type"] == "array"]

MAPPINGS = [
    ("pack.yaml", "ENTRY", "head"),
    ("pack.yaml", "tiers: [ENTRY]", "head tiers"),
    ("pack.yaml", "tiers: [{means: [ENTRY]}]", "head tiers means"),
    ("pack.yaml", "documents: [ENTRY]", "head documents"),
    ("clauses/d.yaml", "ENTRY", "clauses"),
    ("clauses/d.yaml", "no_rule: [ENTRY]", "clauses no_rule"),
    ("clauses/d.yaml", "applies: always\nclauses: [ENTRY]", "clause"),
    ("clauses/d.yaml", CLAUSE.replace("MORE", "offer: ENTRY"), "clause offer"),
    ("clauses/d.yaml", CLAUSE.replace("MORE", "cannot_work: ENTRY"), "clause cannot_work"),
    ("clauses/d.yaml", CLAUSE.replace("MORE", "yields_to: [ENTRY]"), "clause yields_to"),
    ("matrices/m.yaml", "document: endoflife-postgresql\nrows_from: ENTRY", "matrix rows_from"),
    (VOCABULARY, "issuer: ENTRY", "vocabulary issuer"),
    (VOCABULARY, "fields: {cluster.colour: ENTRY}", "vocabulary fields"),
    (VOCABULARY, FIELD.replace("MORE", "values: [red], names: {none: ENTRY}"), "vocabulary fields names"),
    (VOCABULARY, "topics: {colour: ENTRY}", "vocabulary topics"),
    (VOCABULARY, "choices: [{field: cluster.service, options: [ENTRY]}]", "vocabulary choices options"),
    (VOCABULARY, "numbered_releases: [{field: cluster.version, releases: [ENTRY]}]", "vocabulary numbered_releases releases"),
    (VOCABULARY, "exports: [{signs: Acme, hosts: ENTRY}]", "vocabulary exports hosts"),
    *((VOCABULARY, f"{key}: [ENTRY]", f"vocabulary {key}") for key in LISTS),
]
"""A file with `ENTRY` in place of a mapping, and the keys that lead to that mapping in the schema."""


def problems_of(name, text):
    """The problems of a small pack that has this file."""
    written = {"pack.yaml": HEAD, "clauses/d.yaml": CLAUSE.replace("MORE", "why: w"), name: text}
    files = [(f"acme/{file}", content.encode()) for file, content in written.items()]
    try:
        if is_vocabulary(f"acme/{name}"):
            parse_vocabularies([files])
        else:
            parse_files(files, "acme")
    except PackError as error:
        return error.problems
    return ()


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    ("name", "text", "is_valid"),
    [
        (VOCABULARY, "context: {cluster.service: pacemaker}", True),
        (VOCABULARY, "endings: [{says: support ends}]", True),
        (VOCABULARY, "exports: [{signs: Acme, hosts: {sheet: s, column: c, matches: m, version: v}}]", True),
        (VOCABULARY, "exports: [{signs: Acme, hosts: {sheet: s, column: c, matches: m, version: v, colour: c}}]", False),
        (VOCABULARY, "exports: [{signs: Acme, hosts: {sheet: s}}]", False),
        (VOCABULARY, "exports: [{headers: {colour: c}}]", False),
        (VOCABULARY, "fields: {cluster.colour: {kind: name, meaning: m, values: [{id: red, name: Red}]}}", True),
        (VOCABULARY, "fields: {cluster.colour: {kind: name, meaning: m, values: [blue, {id: red, name: Red, built_on: blue}]}}", False),
        (VOCABULARY, "phrases: [{weak: true}]", False),
        (VOCABULARY, "pairs: [{pair: workload.release}]", False),
        ("clauses/d.yaml", CLAUSE.replace("MORE", "offer: {name: n, bought: always}"), True),
        ("matrices/m.yaml", MATRIX + "rows: [{id: a}]", True),
        ("asked.yaml", "asked: {d.a: [why]}", True),
        ("asked.yaml", "asked: [why]", False),
    ],
)
def test_the_schema_and_the_parser_accept_the_same_keys(name, text, is_valid):
    """An editor marks a file if and only if it does not load."""
    assert (not problems_of(name, text)) == is_valid
    assert validator("pack").is_valid(yaml.safe_load(text)) == is_valid


def mapping_at(definitions, path):
    """The schema of the mapping that a path of keys leads to, past lists and names."""
    name, *keys = path.split()
    found = definitions[name]
    for key in keys:
        found = found["properties"][key]
        while "properties" not in found:
            found = found.get("items") or found["additionalProperties"]
    return found


def messages_about_an_empty_entry(name, text):
    """The messages that point at the place of `ENTRY` when it is an empty mapping."""
    lines = text.partition("ENTRY")[0].split("\n")
    place = (f"acme/{name}", len(lines), len(lines[-1]) + 1)
    problems = problems_of(name, text.replace("ENTRY", "{}"))
    return " ".join(problem.message for problem in problems if problem.place == place)


def test_the_parser_misses_exactly_the_required_keys():
    """For an empty mapping, the parser names each key that the schema requires, and calls no other key missing."""
    definitions = pack_schema()["$defs"]
    wrong = {}
    for name, text, path in MAPPINGS:
        required = set(mapping_at(definitions, path).get("required", ()))
        messages = messages_about_an_empty_entry(name, text)
        named = set(re.findall(r"`(\w+)`", messages))
        missing = set(re.findall(r"`(\w+)` is missing", messages))
        if not missing <= required <= named:
            wrong[path] = (required, messages)

    assert wrong == {}


def test_the_hint_for_an_unknown_key_lists_the_keys_of_the_schema():
    """Each parser checks its mapping against the description that the schema has in that place."""
    definitions = pack_schema()["$defs"]
    wrong = {}
    for name, text, path in MAPPINGS:
        problems = problems_of(name, text.replace("ENTRY", "{zzz: 1}"))
        hint = next(problem.hint for problem in problems if problem.message == "unknown key `zzz`")
        if set(hint.removeprefix("valid keys: ").split(", ")) != set(mapping_at(definitions, path)["properties"]):
            wrong[path] = hint

    assert wrong == {}


def test_example_questions_may_stand_in_the_clause_and_in_their_own_file():
    """Search gets both lists, a check skips the file, and a misspelt clause is reported."""
    written = {"pack.yaml": HEAD, "clauses/d.yaml": CLAUSE.replace("MORE", "asked: [how]"), "asked.yaml": "asked: {d.a: [why]}"}
    files = [(f"acme/{file}", content.encode()) for file, content in written.items()]

    assert parse_files(files, "acme", examples=False, asked=True).clauses[0].asked == ("how", "why")
    assert "why" not in parse_files(files, "acme", examples=False).clauses[0].asked
    assert [problem.message for problem in problems_of("asked.yaml", "asked: {d.b: [why]}")] == ["unknown clause `d.b`"]
