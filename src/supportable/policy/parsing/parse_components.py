"""Parses the vocabulary keys `component_kinds`, such as antivirus, and `third_party_products`, the known products of those kinds."""

from collections.abc import Iterable

from supportable.facts.component_tables import ComponentKind, FieldValues, Product, slug
from supportable.facts.conditions import Always, Condition
from supportable.facts.fields import FIELDS
from supportable.facts.truth import FALSE
from supportable.facts.vocabulary import table
from supportable.files.yaml_checks import Problems, one_of, place_of
from supportable.files.yaml_nodes import YamlMapping
from supportable.policy.engine.clauses import VENDORS
from supportable.policy.parsing.parse_conditions import parse_scope
from supportable.policy.parsing.parse_entries import facts_of, number_of
from supportable.policy.parsing.parse_values import flag_of, optional_text, tables_of, text_of, text_or_empty, texts_of
from supportable.policy.parsing.shapes import CONDITION, FLAG, NUMBER, PAIRS, TEXT, TEXTS, Keys, required

_NAME_KEYS = ("packages", "modules", "drivers", "services", "libraries")
_DEFAULT_RANK = 1000

COMPONENT_KIND: Keys = {
    "id": required(TEXT),
    "noun": required(TEXT),
    "party": TEXT,
    "aliases": TEXTS,
    "shown_by": CONDITION,
    "unless": CONDITION,
    "implies": PAIRS,
    "other_product": PAIRS,
    "without": PAIRS,
    "single": FLAG,
    "rank": NUMBER,
}
THIRD_PARTY_PRODUCT: Keys = {
    "id": required(TEXT),
    "name": TEXT,
    "noun": TEXT,
    "aliases": TEXTS,
    "kinds": required(TEXTS),
    "maker": TEXT,
    "issuer": TEXT,
    "shipped_by": TEXTS,
    "fact": PAIRS,
    "when": CONDITION,
    "implies": PAIRS,
    **dict.fromkeys(_NAME_KEYS, TEXTS),
    "source": TEXT,
}


def parse_component_kind(entry: YamlMapping, problems: Problems) -> ComponentKind:
    """Return one entry of `component_kinds`."""
    return ComponentKind(
        id=_parse_id(entry, problems),
        noun=text_of(entry, "noun", problems),
        party=one_of(optional_text(entry, "party") or "software-vendor", VENDORS, entry, "party", problems),
        aliases=tuple(texts_of(entry, "aliases", problems)),
        shown_by=_parse_optional_scope(entry, "shown_by", problems) or Always(FALSE),
        unless=_parse_optional_scope(entry, "unless", problems) or Always(FALSE),
        implies=_parse_facts(entry, "implies", problems),
        other_product=_parse_facts(entry, "other_product", problems),
        without=_parse_facts(entry, "without", problems),
        single=flag_of(entry, "single", problems),
        rank=number_of(entry, "rank", problems, _DEFAULT_RANK),
    )


def parse_third_party_product(entry: YamlMapping, problems: Problems) -> Product:
    """Return one entry of `third_party_products`."""
    name, noun, maker, issuer = (text_or_empty(entry, key) for key in ("name", "noun", "maker", "issuer"))
    aliases, kinds, shipped_by = (tuple(texts_of(entry, key, problems)) for key in ("aliases", "kinds", "shipped_by"))
    if not kinds or not (name or noun):
        problems.add("a product needs a `name` and `kinds`", entry.place, "write `{id: acme-shield, name: Acme Shield, kinds: antivirus}`")
    fact, when = _parse_facts(entry, "fact", problems), _parse_optional_scope(entry, "when", problems)
    implies = _parse_facts(entry, "implies", problems)
    product = Product(_parse_id(entry, problems), name, noun, aliases, kinds, maker, issuer, shipped_by, fact, when, implies)
    packages, modules, drivers, services, libraries = (tuple(map(str.casefold, texts_of(entry, key, problems))) for key in _NAME_KEYS)
    product = product._replace(packages=packages, modules=modules, drivers=drivers, services=services, libraries=libraries)
    return product._replace(source=text_or_empty(entry, "source"))


def check_product_kinds(files: Iterable[YamlMapping], problems: Problems) -> None:
    """Report products of a kind that neither these files nor the loaded packs define."""
    files = list(files)
    new_kinds = (optional_text(entry, "id") for file in files for entry in tables_of(file, "component_kinds", Problems(), optional=True))
    known_kinds = tuple(dict.fromkeys((*(kind.id for kind in table("component_kinds")), *filter(None, new_kinds))))
    for entry in (entry for file in files for entry in tables_of(file, "third_party_products", Problems(), optional=True)):
        for kind in texts_of(entry, "kinds", Problems()):
            one_of(kind, known_kinds, entry, "kinds", problems)


def _parse_id(entry: YamlMapping, problems: Problems) -> str:
    text = text_of(entry, "id", problems)
    if text != slug(text):
        problems.add("an `id` must be lower-case words joined by hyphens", place_of(entry, "id"), f"write `{slug(text)}`")
    return text


def _parse_optional_scope(entry: YamlMapping, key: str, problems: Problems) -> Condition | None:
    return None if entry.get(key) is None else parse_scope(entry, key, problems)


def _parse_facts(entry: YamlMapping, key: str, problems: Problems) -> FieldValues:
    facts = {} if entry.get(key) is None else facts_of(entry, key, problems)
    for name in (name for name in facts if FIELDS[name].listing not in (None, "nodes")):
        problems.add(f"`{name}` is not allowed in `{key}`", place_of(entry, key), "use topics, or fields of the deployment and its nodes")
    return facts
