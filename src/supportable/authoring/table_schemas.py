"""The JSON schemas of the tables in a vocabulary, by their keys."""

from __future__ import annotations

from typing import Any

from supportable.facts.schema import closed_object
from supportable.policy.exports import ROLES

_TEXT = {"type": ["string", "number", "boolean"], "minLength": 1}
_TEXTS = {"anyOf": [_TEXT, {"type": "array", "items": _TEXT}]}
_FLAG = {"type": "boolean"}
_NUMBER = {"type": "integer", "minimum": 0}
_FACTS = {"type": "object", "minProperties": 1}
_CONDITION = {"$ref": "#/$defs/condition"}


def _entries(required: str, texts: str = "", lists: str = "", flags: str = "", **more: object) -> dict[str, Any]:
    """Return a list of mappings. The first four arguments are keys, separated by spaces; a required key is a text unless `more` has it."""
    kinds = ((f"{required} {texts}", _TEXT), (lists, _TEXTS), (flags, _FLAG))
    properties = {key: kind for keys, kind in kinds for key in keys.split()} | more
    entry = {"type": "object", "additionalProperties": False, "properties": properties, "required": required.split()}
    return {"type": "array", "items": entry}


_RANKED: dict[str, Any] = {"when": _CONDITION, "rank": _NUMBER}
_CHANGE: dict[str, Any] = {"before": _CONDITION, "after": _CONDITION}
_COMPONENT_FACTS: dict[str, Any] = dict.fromkeys(("implies", "other_product", "without"), _FACTS)
_VERSIONS: dict[str, Any] = {"when": _CONDITION, "fields": _TEXTS, "ranges": _entries("", "at_least below")}

_END = {"anyOf": [_TEXT, _entries("", "until published")["items"], _entries("", "until published")]}

RELEASE_DATING: dict[str, Any] = {"row": _TEXT, "with": _FACTS, "out": _TEXT, "ends": {"type": "object", "additionalProperties": _END}}
"""The keys that give a release its dates."""

TABLE_SCHEMAS: dict[str, Any] = {
    "involved": _CONDITION,
    "defaults": _entries(
        "says why source", "question if_so", "ask_for builds", "admits_exceptions list_if_derived", assume=_FACTS, **_RANKED
    ),
    "fewest_nodes": _entries("nodes", "one_for_each", nodes=_NUMBER, when=_CONDITION),
    "current_builds": _entries("fields ranges shows source", shows=_TEXTS, **_VERSIONS),
    "known_releases": _entries("fields ranges name newest source", **_VERSIONS),
    "derived": _entries("when then why", lists="formerly", flags="usual", then=_FACTS, **_RANKED),
    "questions": _entries("id text why", "fine ends", "requires requires_any reads reads_any", "life_cycle system by_product", **_RANKED),
    "node_differences": _entries("field text", **_RANKED),
    "not_covered": _entries("field text", "value"),
    "ask_first": _entries("field text", **_RANKED),
    "choices": _entries("field", "none", "values families", options=_entries("text facts", facts=_FACTS), **_RANKED),
    "procedures": _entries(
        "field how source",
        "title order work address",
        flags="beside next_only not_in_place no_vendor_document",
        times=_NUMBER,
        rank=_NUMBER,
        **_CHANGE,
    ),
    "upgrade_paths": _entries("field why source", "address", flags="beside no_vendor_document", via=_FACTS, rank=_NUMBER, **_CHANGE),
    "procedure_notes": _entries("field says source", "address", flags="beside no_vendor_document", most_nodes=_NUMBER, **_CHANGE),
    "numbered_releases": _entries(
        "field name source", "work", "document", "hosts", when=_CONDITION, releases=_entries("release", "name", **RELEASE_DATING)
    ),
    "new_system_settings": _entries("set how source", "address", flags="no_vendor_document", set=_FACTS, after=_CONDITION),
    "candidates": _entries("field", lists="values families", **_RANKED),
    "cluster_services": _entries("id", flags="built_in kept_by_plans"),
    "component_kinds": _entries(
        "id noun", "party", "aliases", "single", shown_by=_CONDITION, unless=_CONDITION, rank=_NUMBER, **_COMPONENT_FACTS
    ),
    "third_party_products": _entries(
        "id kinds",
        "name noun maker issuer source",
        "aliases kinds shipped_by packages modules drivers services libraries",
        when=_CONDITION,
        fact=_FACTS,
        implies=_FACTS,
    ),
    "signs": _entries(
        "source",
        "version version_in release",
        "agent resource_type property package kernel build module driver service feature company file settings application",
        "secondary",
        shows=_FACTS,
        parameters=_FACTS,
        numbers=_FACTS,
        when=_FACTS,
    ),
    "other_systems": _entries("name", lists="words"),
    "release_fields": _entries("field name"),
    "layers": _entries("layer field name", "other", lists="also"),
    "makers": _entries("field", "issuer name", flags="with_system", when=_CONDITION),
    "exports": _entries(
        "",
        "name hypervisor system product build_cells version_cells",
        "signs",
        headers=closed_object(dict.fromkeys(ROLES, _TEXTS)),
        aliases=_FACTS,
        hosts=_entries("sheet column matches version", lists="column matches version")["items"],
        managed=_FACTS,
    ),
    "minor_releases": _entries("family name document table", lists="offers", editions=_FACTS),
    "endings": _entries("says", clauses=_TEXTS),
    "impossible": _entries("when", "id why", when=_CONDITION, unless=_CONDITION),
}
