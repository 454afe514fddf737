"""Parses the vocabulary key `synonyms` into groups of equivalent search terms."""

from __future__ import annotations

from supportable.files.yaml_checks import Problems, place_of
from supportable.files.yaml_nodes import Table
from supportable.policy.parsing.parse_values import mapping_or_empty, texts_of


def parse_synonyms(file: Table, problems: Problems) -> list[tuple[str, ...]]:
    """Return each term together with its synonyms."""
    synonyms = mapping_or_empty(file, "synonyms", problems)
    groups = [(key.text, *texts_of(synonyms, key.text, problems)) for key, _ in synonyms.pairs]
    for group in groups:
        if len(group) < 2 or not all(any(character.isalnum() for character in term) for term in group):
            problems.add(f"`{group[0]}` needs synonyms, each with a word", place_of(synonyms, group[0]), "write `term: [other term]`")
    return groups
