"""Parses the vocabulary keys `fields`, `topics`, `listings` and `order`.

A *field* is a property of a deployment, such as `cluster.fencing_enabled`. A *topic* is something that it uses, and is stored as a
field whose name begins with `uses.`. A *listing* is a list in it, such as its nodes. `docs/packs/vocabulary.md` describes the keys.
"""

import re
from collections.abc import Iterator

from supportable.facts.collection_methods import ASK
from supportable.facts.field_names import OS_RELEASE, WORKLOAD_RELEASE
from supportable.facts.field_types import Field, ListingKind
from supportable.facts.fields import FIELDS, LISTINGS, TOPIC_PREFIX
from supportable.files.yaml_checks import Problems, check_keys, one_of, place_of, typo_hint
from supportable.files.yaml_nodes import YamlMapping, YamlScalar
from supportable.policy.parsing import parse_values
from supportable.policy.parsing.parse_collect import COLLECT, parse_collect
from supportable.policy.parsing.parse_moves import CHANGE
from supportable.policy.parsing.parse_names import OWN_VALUE, VALUE_NAMES, check_identifier, entries_of
from supportable.policy.parsing.shapes import ANY_TEXT, ANY_TEXTS, TEXT, Keys, by_name, choice, either, mapping, one_or_several, required

FIELD_KINDS = ("boolean", "integer", "version", "date", "text", "name")
TOPIC_KINDS = ("boolean", "integer", "version")
GROUPS = ("workload", "cluster", "nodes", "hardware", "replication", "directory")

_FIELD_NAME = re.compile(rf"(?:{'|'.join((*GROUPS, *LISTINGS))})(?:\.[a-z][a-z0-9_]*)+")

LISTING: Keys = {"meaning": required(TEXT), "question": TEXT, "collect": COLLECT}
FIELD: Keys = {
    "kind": required(choice(FIELD_KINDS)),
    "meaning": required(TEXT),
    "question": TEXT,
    "collect": COLLECT,
    "label": TEXT,
    "keys": ANY_TEXTS,
    "or_else": ANY_TEXTS,
    "values": one_or_several(either(TEXT, mapping(OWN_VALUE))),
    "families": by_name(ANY_TEXTS),
    "like": TEXT,
    "runs_on": TEXT,
    "from": ANY_TEXTS,
    "names": by_name(mapping(VALUE_NAMES)),
    "none_is": ANY_TEXT,
    "exclusive_limits": ANY_TEXTS,
    "defaulted": ANY_TEXT,
    "feature": ANY_TEXT,
    "safeguard": ANY_TEXT,
    "change": mapping(CHANGE),
}


def parse_field(key: YamlScalar, entry: YamlMapping, problems: Problems) -> Field:
    """Return one entry of `fields`."""
    check_keys(entry, FIELD, problems)
    if not _FIELD_NAME.fullmatch(key.text) or key.text == "nodes.name":
        hint = f"write GROUP.some_words, where GROUP is one of {', '.join(GROUPS)}"
        problems.add(f"`{key.text}` is not a valid field name", key.place, hint)
    kind = parse_values.choice_of(entry, "kind", FIELD_KINDS, problems)
    has_values = any(entry.get(name) is not None for name in ("values", "families", "like"))
    if kind and has_values != (kind == "name"):
        problems.add("a field has `values` if and only if its kind is `name`", entry.place, "write `kind: name` and `values: [one, two]`")
    # The values are either ordered, in one list for each family, or unordered, in the one list `values`.
    families = parse_values.mapping_of(entry, "families", problems)
    family_names: tuple[str, ...] = ()
    value_lists = []
    if families is not None:
        family_names = tuple(name.text for name, _ in families.pairs)
        value_lists = [(families, name) for name in family_names]
    elif entry.get("values"):
        value_lists = [(entry, "values")]
    none_is = parse_values.optional_text(entry, "none_is")
    if none_is is not None and not (kind == "integer" and none_is.isdecimal()):
        problems.add("`none_is` must be the whole number that `none` stands for", place_of(entry, "none_is"), "write `none_is: 0`")
    limits = parse_values.texts_of(entry, "exclusive_limits", problems)
    if not all(map(str.isdecimal, limits)):
        problems.add("`exclusive_limits` must be whole numbers", place_of(entry, "exclusive_limits"), "write `exclusive_limits: [5]`")
    exclusive_limits = tuple(int(limit) for limit in limits if limit.isdecimal())
    number_for_none = int(none_is) if none_is and none_is.isdecimal() else None
    # A field that is `like` another has all its values, unless it lists its own or selects some with `from`.
    like = parse_values.text_or_empty(entry, "like")
    takes_all_values = like and not value_lists and entry.get("from") is None
    return Field(
        name=key.text,
        kind=kind,
        meaning=parse_values.text_of(entry, "meaning", problems),
        collect=parse_collect(entry, problems),
        families=tuple(_parse_value_ids(table, name, problems) for table, name in value_lists),
        ordered=families is not None,
        none_is=number_for_none,
        question=parse_values.text_or_empty(entry, "question"),
        family_names=family_names,
        feature=parse_values.flag_of(entry, "feature", problems),
        like=like,
        runs_on=_parse_runs_on(entry, problems),
        takes=None if takes_all_values else tuple(parse_values.texts_of(entry, "from", problems)),
        label=parse_values.text_or_empty(entry, "label"),
        keys=tuple(parse_values.texts_of(entry, "keys", problems)),
        or_else=tuple(parse_values.texts_of(entry, "or_else", problems)),
        safeguard=parse_values.text_or_empty(entry, "safeguard"),
        exclusive_limits=exclusive_limits,
        defaulted=parse_values.flag_of(entry, "defaulted", problems),
    )


def _parse_value_ids(table: YamlMapping, key: str, problems: Problems) -> tuple[str, ...]:
    if key != "values":
        return tuple(check_identifier(text, table, key, problems) for text in parse_values.texts_of(table, key, problems))
    values = entries_of(table, key, "id", problems)
    return tuple(check_identifier(parse_values.text_of(value, "id", problems), value, "id", problems) for value in values)


def check_other_fields(field: Field, entry: YamlMapping, problems: Problems) -> None:
    """Report an invalid `like`, `from` or `or_else`. Call this once the catalogue has the values of all packs."""
    for other in field.or_else:
        if other not in FIELDS:
            hint = typo_hint(other, FIELDS, "`or_else` lists fields or topics")
            problems.add(f"unknown field `{other}`", place_of(entry, "or_else"), hint)
    like = FIELDS.get(field.like)
    has_own_values = like is not None and like.kind == "name" and not like.like
    if field.like and not has_own_values:
        hint = typo_hint(field.like, FIELDS, "use a field of the kind `name` that has no `like` itself")
        problems.add(f"`{field.like}` is not a field with its own values", place_of(entry, "like"), hint)
        return
    releases = like.values if like and like.ordered else ()
    for first_release in field.takes or ():
        if first_release in releases:
            continue
        hint = typo_hint(first_release, releases, "`from` names releases of the field under `like`")
        problems.add(f"`{first_release}` is not a release of that field", place_of(entry, "from"), hint)


def parse_listings(file: YamlMapping, problems: Problems) -> Iterator[tuple[str, ListingKind]]:
    """Yield the texts of each entry of `listings`."""
    for key, entry in parse_values.mappings_of(file, "listings", problems):
        check_keys(entry, LISTING, problems)
        if one_of(key.text, LISTINGS, file, "listings", problems):
            texts = (
                parse_values.text_of(entry, "meaning", problems),
                parse_collect(entry, problems),
                parse_values.text_or_empty(entry, "question"),
            )
            yield key.text, ListingKind(*texts)


def parse_order(file: YamlMapping, problems: Problems) -> dict[str, list[str]]:
    """Return the lists under `order`: the names of fields under `fields`, and its values or families under the name of a field."""
    order = parse_values.mapping_or_empty(file, "order", problems)
    return {key.text: parse_values.texts_of(order, key.text, problems) for key, _ in order.pairs}


def parse_topic(key: YamlScalar, entry: YamlMapping, problems: Problems) -> Field:
    """Return one entry of `topics` as a field; its words are read with the phrases."""
    if not re.fullmatch(r"[a-z0-9]+(?:-[a-z0-9]+)*", key.text):
        problems.add(f"`{key.text}` is not a valid topic name", key.place, "use lower-case letters, digits and `-`")
    kind = one_of(parse_values.optional_text(entry, "kind") or "boolean", TOPIC_KINDS, entry, "kind", problems)
    like = parse_values.text_or_empty(entry, "like")
    if like and like not in FIELDS:
        hint = typo_hint(like, FIELDS, "specify the field whose values the topic takes")
        problems.add(f"unknown field `{like}`", place_of(entry, "like"), hint)
    name, question = parse_values.text_of(entry, "name", problems), parse_values.text_or_empty(entry, "question")
    formerly = tuple(parse_values.texts_of(entry, "formerly", problems))
    topic = Field(TOPIC_PREFIX + key.text, kind, name, ASK, like=like if like in FIELDS else "", question=question, formerly=formerly)
    return topic._replace(runs_on=_parse_runs_on(entry, problems))


def _parse_runs_on(entry: YamlMapping, problems: Problems) -> str:
    machine = parse_values.text_or_empty(entry, "runs_on")
    if machine and parse_values.text_or_empty(entry, "like") not in (WORKLOAD_RELEASE, OS_RELEASE):
        hint = f"add `like: {WORKLOAD_RELEASE}` or `like: {OS_RELEASE}`"
        problems.add("only a release can run on another machine", place_of(entry, "runs_on"), hint)
        return ""
    return machine
