"""Reports the keys and values of a deployment file that mean nothing, each with what may have been meant."""

from __future__ import annotations

from supportable.errors import ErrorDetail, nearest
from supportable.evidence.names.written import PRODUCT_FIELDS
from supportable.evidence.readers.written.deployment_facts import Line, WrittenFacts
from supportable.evidence.readers.written.deployment_keys import (
    USUAL_AT_TOP,
)
from supportable.facts.fact import Interpretation
from supportable.facts.fields import FIELDS, LISTINGS, TOPIC_LIST, TOPICS, USES, Field
from supportable.files.yaml_nodes import Scalar

_FIELDS_HINT = (
    "Write what the system has or does as `uses: [WORDS]`, and what is no part of it as a comment. All keys: `supportable facts --fields`"
)
_VALID_FILE = """A valid file:
  deployment: orders
  application: SQL Server 2022 Enterprise
  os: Windows Server 2022
  cluster: Windows Failover Clustering
  nodes: 2"""
_VALUES_LISTED = 12
"""A hint lists the values of a key only if there are no more than these."""
_TOPICS_HINT = "All topics: `supportable facts --topics`"
_NEAR_KEY = 0.75
_MISSPELT = 0.85
"""How similar a name must be to a topic's id to be taken for a typo."""


def report_topic(key: Scalar, facts: WrittenFacts, *, in_pack: bool) -> None:
    """Report a misspelt topic. Any other name is listed as not recognised, because no list of features is complete."""
    from supportable.evidence.phrases.features import has_phrase

    near = nearest(key.text.lower(), [topic.removeprefix(USES) for topic in TOPICS], _MISSPELT)
    if in_pack or (near is not None and not has_phrase(key.text)):
        hint = f"did you mean `{near}`? {_TOPICS_HINT}" if near else _TOPICS_HINT
        facts.problems.append(ErrorDetail(f"unknown topic `{key.text}`", key.place, hint))
    else:
        facts.add(Interpretation(key.text, near or "", (), Line(key.place, TOPIC_LIST).source, field=TOPIC_LIST))


def describe_unknown_key(key: Scalar, prefix: str, *, shows_valid_file: bool) -> ErrorDetail:
    """Return the mistake of a key that nothing reads."""
    if (prefix + key.text).casefold() in ("waiver", "waivers"):
        hint = "move `waivers:` to a file of its own, and check both: `supportable check FILE waivers.yaml`"
        return ErrorDetail("a deployment file cannot have waivers", key.place, hint)
    near = [known[len(prefix) :].partition(".")[0] for known in FIELDS if known.startswith(prefix)]
    candidates = sorted({*near, *(() if prefix else (*LISTINGS, *USUAL_AT_TOP, "deployment", "uses"))})
    hint = _nearest_field(key.text, candidates, prefix)
    return ErrorDetail(f"unknown field `{prefix}{key.text}`", key.place, f"{hint}. {_VALID_FILE}" if shows_valid_file else hint)


def suggest_value(text: str, field: Field) -> str:
    """Return the hint for a text that is no value of a field."""
    near = nearest(text, field.values)
    return f"did you mean `{near}`? {_values_hint(field)}" if near else _values_hint(field)


def _values_hint(field: Field) -> str:
    """Return what a key takes, including the values of the fields that it may also stand for."""
    if len(field.values) > _VALUES_LISTED and field.name in PRODUCT_FIELDS:
        return f"Write the name that its vendor uses. All values of `{field.name}`: `supportable facts --fields`"
    named = [FIELDS[name] for name in field.or_else if FIELDS[name].values and name not in PRODUCT_FIELDS]
    lists = [f"values of `{option.name}`: {_list_values(option)}" for option in (field, *named)]
    return "; ".join(lists)


def _list_values(field: Field) -> str:
    if field.kind == "boolean":
        return "true, false"
    return ", ".join(field.values) or field.kind


def _nearest_field(key: str, candidates: list[str], prefix: str) -> str:
    """Return the hint for an unknown key: the closest field name, or else the closest alias."""
    from supportable.evidence.names.aliases import closest_alias
    from supportable.evidence.names.keys import closest_field

    near = nearest(key.casefold(), candidates, _NEAR_KEY)
    meant = prefix + near if near else closest_field(prefix, key) or closest_alias(key)
    return f"did you mean `{meant}`? {_FIELDS_HINT}" if meant else _FIELDS_HINT
