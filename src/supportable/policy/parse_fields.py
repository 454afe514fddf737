"""The keys `issuer`, `fields`, `values` and `topics` of a vocabulary -> what they add to the catalogue."""

from __future__ import annotations

import re
from collections.abc import Iterator

from supportable.facts.fields import FIELDS, LISTINGS, USES, Field
from supportable.facts.vocabulary import Family, Name
from supportable.files.yaml_checks import Problems, known_keys, near, one_of, place_of
from supportable.files.yaml_nodes import Scalar, Table
from supportable.policy.parse_values import flag_of, optional_text, tables_of, text_of, texts_of

FIELD_KINDS = ("boolean", "integer", "version", "date", "text", "name")
TOPIC_KINDS = ("boolean", "integer", "version")
GROUPS = ("workload", "cluster", "nodes", "hardware", "replication", "directory")
RELEASE = "{release}"

_FIELD = re.compile(rf"(?:{'|'.join((*GROUPS, *LISTINGS))})(?:\.[a-z][a-z0-9_]*)+")
_ID = re.compile(r"[a-z0-9]+(?:[-._][a-z0-9]+)*")
_RESERVED = ("none", "true", "false", "any", "null")
_PRODUCT, _PRODUCT_RELEASE = "workload.product", "workload.release"
_ASK = "ask the administrator"


def parse_issuer(file: Table, issuer: str, problems: Problems) -> list[Name]:
    """Return the name of the pack's issuer, if the file gives one."""
    named = mapping_of(file, "issuer", problems)
    if named is None:
        return []
    known_keys(named, ("name", "aliases"), problems)
    return [Name("issuer", issuer, _line(named, problems))]


def parse_field(key: Scalar, entry: Table, problems: Problems) -> Field:
    """Return one entry of `fields`."""
    known_keys(entry, ("kind", "meaning", "question", "collect", "values", "families", "none_is", "feature"), problems)
    if not _FIELD.fullmatch(key.text) or key.text == "nodes.name":
        hint = f"write GROUP.some_words, where GROUP is one of {', '.join(GROUPS)}"
        problems.say(f"`{key.text}` is no name for a field", key.place, hint)
    kind = one_of(text_of(entry, "kind", problems), FIELD_KINDS, entry, "kind", problems)
    ordered = mapping_of(entry, "families", problems)
    lists = [(ordered, name.text) for name, _ in ordered.pairs] if ordered else [(entry, "values")] if entry.get("values") else []
    families = tuple(tuple(_identifier(text, own, name, problems) for text in texts_of(own, name, problems)) for own, name in lists)
    if kind and (bool(lists) or ordered is not None) != (kind == "name"):
        problems.say("a field has `values` if and only if its kind is `name`", entry.place, "write `kind: name` and `values: [one, two]`")
    none_is = optional_text(entry, "none_is")
    if none_is is not None and not (kind == "integer" and none_is.isdecimal()):
        problems.say("`none_is` is the whole number that `none` stands for", place_of(entry, "none_is"), "write `none_is: 0`")
    return Field(
        name=key.text,
        kind=kind,
        meaning=text_of(entry, "meaning", problems),
        collect=optional_text(entry, "collect") or _ASK,
        families=families,
        ordered=ordered is not None,
        none_is=int(none_is) if none_is and none_is.isdecimal() else None,
        question=optional_text(entry, "question") or "",
        family_names=tuple(name for _, name in lists) if ordered else (),
        feature=flag_of(entry, "feature", problems),
    )


def parse_topic(key: Scalar, entry: Table, problems: Problems) -> Field:
    """Return one entry of `topics` as a field; its words are read with the phrases."""
    if not re.fullmatch(r"[a-z0-9]+(?:-[a-z0-9]+)*", key.text):
        problems.say(f"`{key.text}` is no name for a topic", key.place, "use small letters, digits and `-`")
    kind = one_of(optional_text(entry, "kind") or "boolean", TOPIC_KINDS, entry, "kind", problems)
    like = optional_text(entry, "like") or ""
    if like and like not in FIELDS:
        problems.say(f"unknown field `{like}`", place_of(entry, "like"), near(like, FIELDS, "name the field whose values the topic takes"))
    return Field(USES + key.text, kind, text_of(entry, "name", problems), _ASK, like=like if like in FIELDS else "")


def parse_values(file: Table, problems: Problems) -> Iterator[tuple[Family, Name, Table]]:
    """Yield each entry of `values`: what it adds, what that is called, and where it is written."""
    values = mapping_of(file, "values", problems) or Table([], file.place)
    for key, _ in values.pairs:
        if key.text not in FIELDS or FIELDS[key.text].kind != "name":
            hint = near(key.text, FIELDS, "a new field lists its own `values` under `fields:`")
            problems.say(f"`{key.text}` is no field that has named values", key.place, hint)
            continue
        for entry in tables_of(values, key.text, problems):
            yield (*_values(key.text, entry, problems), entry)


def _values(field: str, entry: Table, problems: Problems) -> tuple[Family, Name]:
    """Return one value, or a series of releases from the oldest on."""
    ordered = FIELDS[field].ordered
    if entry.get("family") is None:
        known_keys(entry, ("id", "name", "aliases"), problems)
        value = _identifier(text_of(entry, "id", problems), entry, "id", problems)
        return Family(field, value if ordered else "", (value,)), Name(field, value, _line(entry, problems))
    known_keys(entry, ("family", "name", "aliases", "releases"), problems)
    family = _identifier(text_of(entry, "family", problems), entry, "family", problems)
    releases = [_identifier(release, entry, "releases", problems) for release in texts_of(entry, "releases", problems)]
    line = _line(entry, problems)
    if not releases or RELEASE not in line.partition("|")[0]:
        problems.say(
            f"a family needs `releases`, and {RELEASE} in its name", entry.place, 'write `name: "Acme {release}", releases: ["7"]`'
        )
    line += f" | {_PRODUCT}={family}" if field == _PRODUCT_RELEASE else ""
    values = tuple(f"{family}-{release}" for release in releases)
    return Family(field, family if ordered else "", values), Name(field, f"{family}-*", line.replace(RELEASE, "*"))


def check_product(family: Family, entry: Table, problems: Problems) -> None:
    """Say so where a family of releases belongs to no product."""
    if family.field == _PRODUCT_RELEASE and entry.get("family") is not None and family.name not in FIELDS[_PRODUCT].values:
        problems.say(
            f"`{family.name}` is no product", place_of(entry, "family"), f"a family of `{family.field}` has the id of a `{_PRODUCT}`"
        )


def _line(entry: Table, problems: Problems) -> str:
    names = [text_of(entry, "name", problems), *(" ".join(alias.split()) for alias in texts_of(entry, "aliases", problems))]
    if any(sign in name for name in names for sign in "|;*"):
        problems.say("a name cannot contain `|`, `;` or `*`", entry.place, "write each other name as an item of `aliases`")
    return f"{names[0]} | | {'; '.join(names[1:])}"


def _identifier(text: str, entry: Table, key: str, problems: Problems) -> str:
    if text in _RESERVED or (text and not _ID.fullmatch(text)):
        problems.say(
            f"`{text}` is no identifier", place_of(entry, key), f"use small letters, digits, `-` and `.`, and not {', '.join(_RESERVED)}"
        )
    return text


def mapping_of(table: Table, key: str, problems: Problems) -> Table | None:
    """Return the mapping under a key, `None` where there is none."""
    node = table.get(key)
    if node is not None and not isinstance(node, Table):
        problems.say(f"`{key}` is a mapping", node.place, "see the example in docs/authoring.md")
    return node if isinstance(node, Table) else None


def mappings_of(table: Table, key: str, problems: Problems) -> Iterator[tuple[Scalar, Table]]:
    """Yield the mappings that stand by name under a key."""
    outer = mapping_of(table, key, problems) or Table([], table.place)
    for name, _ in outer.pairs:
        if (entry := mapping_of(outer, name.text, problems)) is not None:
            yield name, entry
