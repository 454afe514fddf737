"""Parses the vocabulary keys `involved`, `questions`, `node_differences`, `not_covered`, `ask_first` and `ask_last`."""

from supportable.facts.conditions import Any
from supportable.facts.fields import FIELDS
from supportable.files.yaml_checks import Problems, place_of, typo_hint
from supportable.files.yaml_nodes import YamlMapping
from supportable.policy.engine.templates import PLACEHOLDERS, unknown_placeholders
from supportable.policy.parsing.parse_conditions import NEVER, parse_scope
from supportable.policy.parsing.parse_entries import check_placeholders, field_of, fields_of, number_of, value_of
from supportable.policy.parsing.parse_values import flag_of, optional_flag, text_of, text_or_empty
from supportable.policy.parsing.shapes import CONDITION, FLAG, NUMBER, TEXT, TEXTS, Keys, required
from supportable.policy.tables.required_questions import FieldQuestion, Involvement, NotCovered, RequiredQuestion

_FIELD_LISTS = ("requires", "requires_any", "reads", "reads_any")

QUESTION: Keys = {
    "id": required(TEXT),
    "when": CONDITION,
    "text": required(TEXT),
    "why": required(TEXT),
    **dict.fromkeys(_FIELD_LISTS, TEXTS),
    "life_cycle": FLAG,
    "fine": TEXT,
    "ends": TEXT,
    "system": FLAG,
    "by_product": FLAG,
    "confirmed_by": TEXT,
    "rank": NUMBER,
}
FIELD_QUESTION: Keys = {"field": required(TEXT), "when": CONDITION, "text": required(TEXT), "rank": NUMBER}
NOT_COVERED: Keys = {"field": required(TEXT), "value": TEXT, "text": required(TEXT)}


def parse_involved(file: YamlMapping, issuer: str, problems: Problems) -> list[Involvement]:
    """Return the condition under which the pack's issuer is involved, if the file has one."""
    if file.get("involved") is None:
        return []
    when = parse_scope(file, "involved", problems)
    if when == NEVER:
        return [Involvement(issuer, ())]
    return [Involvement(issuer, when.parts if isinstance(when, Any) else (when,))]


def parse_question(entry: YamlMapping, problems: Problems) -> RequiredQuestion:
    """Return one entry of `questions`."""
    for key in ("text", "fine", "ends"):
        for name in unknown_placeholders(text_or_empty(entry, key)):
            hint = typo_hint(name, (*FIELDS, *PLACEHOLDERS), f"use a field, or one of {', '.join(PLACEHOLDERS)}")
            problems.add(f"`{key}` has the unknown placeholder `{name}`", place_of(entry, key), hint)
    if not any(entry.get(key) for key in _FIELD_LISTS):
        problems.add("any requirement would answer this question", entry.place, f"list its fields under one of {', '.join(_FIELD_LISTS)}")
    return RequiredQuestion(
        id=text_of(entry, "id", problems),
        question=text_of(entry, "text", problems),
        why=text_of(entry, "why", problems),
        when=parse_scope(entry, "when", problems),
        requires=fields_of(entry, "requires", problems),
        reads=fields_of(entry, "reads", problems),
        reads_any=fields_of(entry, "reads_any", problems),
        requires_any=fields_of(entry, "requires_any", problems),
        life_cycle=optional_flag(entry, "life_cycle", problems),
        fine=text_or_empty(entry, "fine"),
        ends=text_or_empty(entry, "ends"),
        system=flag_of(entry, "system", problems),
        by_product=flag_of(entry, "by_product", problems),
        rank=number_of(entry, "rank", problems),
        confirmed_by=_parse_confirming_field(entry, problems),
    )


def _parse_confirming_field(entry: YamlMapping, problems: Problems) -> str:
    fields = fields_of(entry, "confirmed_by", problems)
    if len(fields) > 1 or any(FIELDS[field].kind != "boolean" for field in fields):
        problems.add("`confirmed_by` must be one yes/no field", place_of(entry, "confirmed_by"), "see `supportable facts --fields`")
    return fields[0] if fields else ""


def parse_field_question(entry: YamlMapping, problems: Problems) -> FieldQuestion:
    """Return one entry of `node_differences`, `ask_first` or `ask_last`."""
    return FieldQuestion(
        field=field_of(entry, problems),
        text=text_of(entry, "text", problems),
        when=parse_scope(entry, "when", problems),
        rank=number_of(entry, "rank", problems),
    )


def parse_not_covered(entry: YamlMapping, problems: Problems) -> NotCovered:
    """Return one entry of `not_covered`."""
    field, node = field_of(entry, problems), entry.get("value")
    check_placeholders(entry, "text", ("value",), problems)
    value = value_of(field, node, problems) if field and node is not None else None
    return NotCovered(field, value, text_of(entry, "text", problems))
