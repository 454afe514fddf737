"""The JSON Schemas (2020-12) of deployment files, pack files and the output formats.

Those of deployment files and packs are generated from `FIELDS`, so they include every new field. Editors parse YAML before validating
it, so `2003` is a number there but a string here; both are accepted.
"""

from __future__ import annotations

import json
from pathlib import Path

from supportable.authoring.table_schemas import RELEASE_DATING, TABLE_SCHEMAS
from supportable.facts.conditions import OPERATORS, PARITIES
from supportable.facts.fields import FIELDS, LISTINGS, Field
from supportable.facts.schema import DIALECT, SCALAR, WORD, Schema, closed_object, deployment_schema, facts_schema, list_of, value_schema
from supportable.policy.clauses import CASE_CONDITIONS, CONFIDENCES, KINDS, MODALITIES, PARTIES, STANCES, Basis, Level
from supportable.policy.moves import KINDS_OF_WORK
from supportable.policy.parse_fields import FIELD_KINDS
from supportable.policy.parse_phrases import KEYS as PHRASE_KEYS

_TEXTS: Schema = {"anyOf": [SCALAR, {"type": "array", "items": SCALAR}]}
_TOPIC_FIELD = r"^uses\."
_DAY: Schema = {"type": "string", "pattern": "^[0-9]{4}-[0-9]{2}-[0-9]{2}$"}
_PERIOD: Schema = {"type": "object", "properties": {"from": _DAY, "until": _DAY}, "additionalProperties": False}
_DATE: Schema = {"type": ["string", "integer"], "pattern": "^[0-9]{4}(-[0-9]{2}(-[0-9]{2})?)?$|^none$"}


_WRITTEN = {
    "verdict": "report/schema.json",
    "timeline": "timeline/schema.json",
    "plan": "plan/schema.json",
    "packet": "case/packet_schema.json",
    "other-readings": "waivers/schema.json",
    "fleet-plan": "fleet/reports/plan_schema.json",
}


def schema(name: str) -> str:
    """Return the generated schema `deployment` or `pack`, or one of the schema files."""
    if name in _WRITTEN:
        return (Path(__file__).parents[1] / _WRITTEN[name]).read_text(encoding="utf-8")
    made = {"deployment": deployment_schema, "pack": pack_schema}[name]()
    return json.dumps(made, indent=2, ensure_ascii=False) + "\n"


def pack_schema() -> Schema:
    """Return the schema of the files of a pack: `pack.yaml`, `clauses/*.yaml`, `matrices/*.yaml` and `vocabulary.yaml`."""
    vocabulary = _vocabulary()
    in_vocabulary = {"anyOf": [{"required": [key]} for key in vocabulary["properties"]]}
    rest = {"if": in_vocabulary, "then": {"$ref": "#/$defs/vocabulary"}, "else": {"$ref": "#/$defs/clauses"}}
    rest = {"if": {"required": ["parts"]}, "then": _topic_rules(), "else": rest}
    rest = {"if": {"required": ["rewritten"]}, "then": closed_object({"rewritten": _mapping(list_of(SCALAR))}), "else": rest}
    return {
        "$schema": DIALECT,
        "$id": "urn:supportable:pack:1",
        "title": "A file of a `supportable` pack",
        "description": "Identified by its first key: `pack:` in pack.yaml, `document:` in clauses/*.yaml, `matrix:` in matrices/*.yaml.",
        "type": "object",
        # An editor picks the branch by the first key, so that it shows only that branch's errors.
        "if": {"required": ["pack"]},
        "then": {"$ref": "#/$defs/head"},
        "else": {"if": {"required": ["matrix"]}, "then": {"$ref": "#/$defs/matrix"}, "else": rest},
        "$defs": {
            "head": _head(),
            "clauses": _clauses(),
            "vocabulary": vocabulary,
            "clause": _clause(),
            "matrix": _matrix(),
            "condition": _condition(),
            "example": _example(),
            **{f"value:{field.name}": value_schema(field) for field in FIELDS.values()},
            **{f"test:{field.name}": _test(field) for field in FIELDS.values()},
        },
    }


def _one_or_more(item: Schema) -> Schema:
    return {"anyOf": [item, list_of(item)]}


def _mapping(values: Schema) -> Schema:
    return {"type": "object", "additionalProperties": values}


def _topic_rules() -> Schema:
    condition, example = {"$ref": "#/$defs/condition"}, {"$ref": "#/$defs/example"}
    examples = closed_object({kind: list_of(example) for kind in ("holds", "fails", "unknown", "not-applicable")})
    rule: Schema = {"uses": _TEXTS, "unless_uses": _TEXTS, "applies": condition, "requires": condition, "examples": examples}
    rule |= dict.fromkeys(("id", "caps", "failed", "fix", "provided"), WORD)
    rule |= dict.fromkeys(("columns", "rows"), _TEXTS)
    rule |= {"unquoted": {"type": "boolean", "description": "whether the clause's quotation is about something else"}}
    needs = {"requires": ["caps"], "caps": ["failed", "fix"], "rows": ["columns"]}
    rules = list_of(closed_object(rule, anyOf=[{"required": ["uses"]}, {"required": ["columns"]}], dependentRequired=needs))
    group: Schema = {"of": WORD, "matrix": WORD, "example": example, "examples": examples, "rules": rules}
    return closed_object({"parts": list_of(closed_object(group, ("of", "rules")))})


def _test(field: Field) -> Schema:
    """Return the test of one field in a condition: a value, a list of values, or a mapping of operators."""
    value = {"$ref": f"#/$defs/value:{field.name}"}
    many = {"type": "array", "items": value, "minItems": 1}
    one_or_many = {"anyOf": [value, many]}
    operators: Schema = {"is": one_or_many, "is_not": one_or_many, "one_of": one_or_many, "none_of": one_or_many}
    operators |= dict.fromkeys(OPERATORS, value) if field.comparable else {}
    families = {"enum": list(field.family_names)}
    operators |= {"family": {"anyOf": [families, list_of(families)]}} if field.family_names else {}
    operators["present"] = {"enum": [True, False, "true", "false"]}
    return {"anyOf": [value, many, closed_object(operators, minProperties=1)]}


def _condition() -> Schema:
    condition = {"$ref": "#/$defs/condition"}
    conditions = {"type": "array", "items": condition, "minItems": 1}
    per_listing = dict.fromkeys(LISTINGS, condition)
    bound = {"type": "integer", "minimum": 0}
    counts = {"anyOf": [closed_object(dict.fromkeys(OPERATORS, bound), minProperties=1), {"enum": list(PARITIES)}]}
    forms: Schema = {
        "all": conditions,
        "any": conditions,
        "not": condition,
        "every": closed_object({**per_listing, "if_empty": {"enum": ["holds", "fails", "unknown"]}}, minProperties=1, maxProperties=2),
        "some": closed_object(per_listing, minProperties=1, maxProperties=1),
        "same": {"enum": [name for name, field in FIELDS.items() if field.listing is not None]},
        "count": closed_object(dict.fromkeys(LISTINGS, counts), minProperties=1),
        "in_matrix": WORD,
        "uses": _TEXTS,
    }
    tests = {name: {"$ref": f"#/$defs/test:{name}"} for name in FIELDS}
    return {
        "anyOf": [{"enum": ["always", "never"]}, closed_object({**forms, **tests}, minProperties=1, patternProperties={_TOPIC_FIELD: {}})]
    }


def _head() -> Schema:
    tier: Schema = {"id": WORD, "label": WORD, "level": {"enum": [level.word for level in Level]}, "why": WORD}
    case = {"enum": list(CASE_CONDITIONS)}
    means = {
        "party": {"enum": list(PARTIES)},
        "modality": {"enum": list(MODALITIES)},
        "act": WORD,
        "when": {"anyOf": [case, list_of(case)]},
    }
    document: Schema = {"id": WORD, "title": WORD, "address": WORD, "revision": WORD, "published": _DATE, "not_before": _DATE}
    document |= {"effective": _PERIOD, "retrieved": _DATE, "confidence": {"enum": list(CONFIDENCES)}}
    document["note"] = SCALAR
    document["procedure"] = {**WORD, "description": "the headline for the support procedure that the document describes"}
    document["replaced"] = {**_DATE, "description": "when its issuer replaced it with a text that could not be read"}
    document["complete_for"] = {**_TEXTS, "description": "the kinds of component for which it describes all that support may ask"}
    needed = ("id", "title", "address", "revision", "retrieved", "confidence")
    properties: Schema = {"pack": WORD, "issuer": WORD, "subject": WORD, "revision": WORD}
    properties["life_cycle"] = {"type": "boolean", "description": "whether all its clauses give end-of-support dates"}
    meaning = {
        **list_of(closed_object(means, ("party", "modality", "act"))),
        "description": "what the grade means for the parties of a case",
    }
    basis = {"enum": [known.value for known in Basis], "description": "`requirement` if the issuer describes no such grade"}
    optional: Schema = {"basis": basis, "means": meaning, "provided": WORD}
    properties["tiers"] = {**list_of(closed_object({**tier, **optional}, tuple(tier))), "description": "best first"}
    properties["documents"] = list_of(closed_object(document, needed))
    return closed_object(properties, tuple(key for key in properties if key != "life_cycle"))


def _vocabulary() -> Schema:
    named: Schema = {"name": WORD, "full_name": WORD, "aliases": _TEXTS}
    implying = {**named, "formerly": _TEXTS, "implies": _mapping(SCALAR)}
    value = {"anyOf": [WORD, closed_object({"id": WORD, **implying, "built_on": WORD, "numbers": _TEXTS}, ("id",))]}
    releases = _one_or_more({"anyOf": [WORD, closed_object({"release": WORD, "id": WORD, **named, **RELEASE_DATING})]})
    numbers = {"minor_field": WORD, "version_field": WORD, "document": _TEXTS}
    series = closed_object({"family": WORD, "prefix": SCALAR, "releases": releases, **named, **numbers}, ("family", "releases"))
    way = closed_object({"how": WORD, "platform": WORD, "when": {"type": "object"}, "read_by": WORD}, ("how",))
    about = {"meaning": WORD, "question": WORD, "collect": _one_or_more({"anyOf": [WORD, way]})}
    field: Schema = {"kind": {"enum": list(FIELD_KINDS)}, **about, "label": WORD, "keys": _TEXTS, "or_else": _TEXTS}
    field |= {"values": _one_or_more({"anyOf": [WORD, closed_object({"id": WORD, **implying}, ("id",))]})}
    field |= {"families": _mapping(_TEXTS), "like": WORD, "from": _TEXTS, "names": _mapping(closed_object(implying, ("name",)))}
    change: Schema = {"work": {"enum": list(KINDS_OF_WORK)}, "later": SCALAR, "does": WORD, "records": WORD, "given": WORD}
    change["successors"] = _mapping(WORD)
    field["change"] = closed_object(change | dict.fromkeys(("to", "resets", "after", "usual"), _TEXTS))
    field |= dict.fromkeys(("none_is", "defaulted", "feature"), SCALAR)
    return closed_object(
        {
            "topics": _mapping(closed_object(dict.fromkeys(PHRASE_KEYS["topics"], True), ("name",))),
            "phrases": list_of(closed_object(dict.fromkeys(PHRASE_KEYS["phrases"], True), ("say",))),
            "implied": list_of(closed_object(dict.fromkeys(PHRASE_KEYS["implied"], True))),
            "pairs": list_of(closed_object(dict.fromkeys(PHRASE_KEYS["pairs"], True), ("keeps",))),
            "terms": _mapping(WORD),
            "context": {"type": "object"},
            "issuer": closed_object(named, ("name",)),
            "fields": {"type": "object", "additionalProperties": closed_object(field, ("kind", "meaning"))},
            "values": {"type": "object", "additionalProperties": list_of({"anyOf": [value, series]})},
            **TABLE_SCHEMAS,
            "synonyms": _mapping(_TEXTS),
            "platforms": _mapping({"type": "object"}),
            "listings": _mapping(closed_object(about, ("meaning",))),
            "order": _mapping(_TEXTS),
        }
    )


def _clauses() -> Schema:
    no_rule = closed_object({"sentence": WORD, "reason": WORD}, ("sentence", "reason"))
    properties: Schema = {
        "document": WORD,
        "applies": {"$ref": "#/$defs/condition", "description": "what the whole document is about; the clauses add to it"},
        "clauses": list_of({"$ref": "#/$defs/clause"}),
        "no_rule": {**list_of(no_rule), "description": "the sentences that contain no rule, each with the reason"},
    }
    return closed_object(properties, ("document", "clauses"))


def _clause() -> Schema:
    condition = {"$ref": "#/$defs/condition"}
    case = {"enum": list(CASE_CONDITIONS)}
    cases = {"anyOf": [case, list_of(case)]}
    prevails = {"clause": WORD, "rule": {"enum": ["later-document", "narrower-subject", "supersedes"]}, "why": WORD}
    examples = {kind: list_of({"$ref": "#/$defs/example"}) for kind in ("holds", "fails", "unknown", "not-applicable")}
    properties: Schema = {
        "id": WORD, "kind": {"enum": list(KINDS)}, "applies": condition, "requires": condition,
        "caps": {**WORD, "description": "the tier that applies if the clause does not hold"},
        "says": {**WORD, "description": "what the document says, in your own words"}, "why": SCALAR, "section": WORD,
        "words": {**WORD, "description": "at most twelve words of the document"}, "sentences": _TEXTS,
        "confidence": {"enum": list(CONFIDENCES)}, "party": {"enum": list(PARTIES)}, "modality": {"enum": list(MODALITIES)},
        "act": SCALAR, "layer": SCALAR, "when": cases, "until": cases, "documents": _TEXTS,
        "yields_to": list_of(closed_object(prevails, tuple(prevails))), "effective": _PERIOD, "examples": closed_object(examples),
        "failed": {**WORD, "description": "the problem if the requirement fails, with placeholders for values"},
        "fix": {**WORD, "description": "how to fix it, with commands where the platform's documents give them"}, "answers": _TEXTS,
        "offer": closed_object(
            {"name": WORD, "lifts": _TEXTS, "bought": condition, "included": WORD, "covers": WORD}, ("name", "bought")
        ),
        "stance": {"enum": list(STANCES), "description": "the label beside the rule in search results"},
        "asked": {**_TEXTS, "description": "example questions that this clause answers, as users would ask them"},
        "component": {**_TEXTS, "description": "the kinds of third-party component that it is about"}, "act_aliases": _TEXTS,
        "level_words": {**WORD, "description": "a quotation that sets the level, where `words` does not"},
        "cannot_work": {
            **closed_object({"document": WORD, "section": WORD, "words": WORD}, ("section", "words")),
            "description": "the passage by which the product cannot work if the requirement fails",
        },
        "our_reading": {"type": "boolean", "description": "whether a duty is inferred rather than stated in its quotation"},
        "life_cycle": {"type": "boolean", "description": "whether it says when support for a release begins or ends"},
        "evaluated_by": {**_TEXTS, "description": "the clauses that evaluate what this statement restates"},
        "brief": {**WORD, "description": "what support will and will not do about such a component, in one line for the answer"},
    }  # fmt: skip
    needed = {
        "requirement": ["requires", "caps", "examples"],
        "recommendation": ["requires"],
        "duty": ["party", "modality", "act"],
        "responsibility": ["party", "layer"],
        "include": ["documents"],
    }
    rules = [{"if": {"properties": {"kind": {"const": kind}}}, "then": {"required": keys}} for kind, keys in needed.items()]
    return closed_object(properties, ("id", "kind", "says", "section", "words"), allOf=rules)


def _example() -> Schema:
    """Return the schema of an example: a deployment with its `as_of` and `known` dates."""
    deployment = facts_schema()
    return {**deployment, "properties": {**deployment["properties"], "as_of": _DAY, "known": _DAY}}


def _matrix() -> Schema:
    """Return the schema of a table; a cell is a value, a list of values or one operator, and `any` leaves it open."""
    cells = {name: {"anyOf": [{"const": "any"}, {"$ref": f"#/$defs/test:{name}"}]} for name in FIELDS}
    days = dict.fromkeys(("from", "until", "published", "withdrawn"), _DAY)
    about_the_row = {"id": WORD, "sentences": _TEXTS, "listed": {"enum": [True, False, "true", "false"]}, **days}
    row = closed_object({**about_the_row, **cells}, ("id",), patternProperties={_TOPIC_FIELD: {}})
    column = {"anyOf": [{"enum": list(FIELDS)}, {"type": "string", "pattern": _TOPIC_FIELD}]}
    properties: Schema = {
        "matrix": WORD, "document": WORD, "section": WORD, "words": WORD,
        "unlisted": {"enum": ["holds", "fails", "unknown"]}, "unlisted_why": WORD, "after_until": {"enum": ["lapses", "rules-out"]},
        "columns": {"type": "array", "items": column}, "rows": list_of(row),
        "life_cycle": {"type": "boolean", "description": "whether its rows give the end-of-support dates of releases"},
    }  # fmt: skip
    properties["rows_from"] = closed_object({"document": _TEXTS, "until": _TEXTS, "after": WORD, "only": _TEXTS}, ("until",))
    needed = tuple(key for key in properties if key not in ("after_until", "columns", "life_cycle", "rows", "rows_from"))
    return closed_object(properties, needed, anyOf=[{"required": ["rows"]}, {"required": ["rows_from"]}])
