"""The parsers, the pack schema and the reference pages agree on the keys of pack files."""

from __future__ import annotations

import pytest
import yaml

from schema_checks import validator
from supportable.errors import PackError
from supportable.policy.pack_files import is_vocabulary
from supportable.policy.packs import parse_files
from supportable.policy.parse_vocabulary import parse_vocabularies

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
    ],
)
def test_the_schema_and_the_parser_accept_the_same_keys(name, text, is_valid):
    """An editor marks a file if and only if it does not load."""
    assert (not problems_of(name, text)) == is_valid
    assert validator("pack").is_valid(yaml.safe_load(text)) == is_valid
