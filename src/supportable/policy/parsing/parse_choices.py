"""Parses the vocabulary key `choices`: the answers that the interview offers when it asks for a field."""

from supportable.facts.fact import ABSENT
from supportable.files.yaml_checks import Problems
from supportable.files.yaml_nodes import YamlMapping
from supportable.policy.parsing.parse_conditions import parse_scope
from supportable.policy.parsing.parse_entries import facts_of, families_of, field_of, names_of, number_of, table_entries
from supportable.policy.parsing.parse_values import text_of, text_or_empty
from supportable.policy.parsing.shapes import CONDITION, NUMBER, PAIRS, TEXT, TEXTS, Keys, entries, required
from supportable.policy.tables.choices import Choice, FieldChoices

_OPTION_LIST_KEYS = ("options", "values", "families")

OPTION: Keys = {"text": required(TEXT), "facts": required(PAIRS)}
CHOICES: Keys = {
    "field": required(TEXT),
    "when": CONDITION,
    "options": entries(OPTION),
    "values": TEXTS,
    "families": TEXTS,
    "none": TEXT,
    "rank": NUMBER,
}


def parse_choices(entry: YamlMapping, problems: Problems) -> FieldChoices:
    """Return one entry of `choices`."""
    field = field_of(entry, problems)
    if sum(entry.get(key) is not None for key in _OPTION_LIST_KEYS) > 1:
        problems.add("`options`, `values` and `families` are mutually exclusive", entry.place, "keep one of them")
    return FieldChoices(
        field=field,
        when=parse_scope(entry, "when", problems),
        options=tuple(parse_option(option, problems) for option in table_entries(entry, "options", OPTION, problems)),
        values=names_of(entry, "values", field, problems),
        families=families_of(entry, field, problems),
        none=text_or_empty(entry, "none"),
        rank=number_of(entry, "rank", problems),
    )


def parse_option(option: YamlMapping, problems: Problems) -> Choice:
    """Return a text with the facts that it states."""
    facts = facts_of(option, "facts", problems)
    return Choice(text_of(option, "text", problems), {field: "none" if value is ABSENT else value for field, value in facts.items()})
