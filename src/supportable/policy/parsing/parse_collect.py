"""Parses the `collect` of a field or listing, and the `platforms` that it refers to: how to find a fact."""

from collections.abc import Iterator, Mapping

from supportable.facts.collection_methods import ASK, CollectionMethod, describe_methods
from supportable.facts.conditions import All, Condition
from supportable.facts.scopes import ALWAYS
from supportable.files.yaml_checks import Problems, check_keys, place_of, typo_hint
from supportable.files.yaml_nodes import YamlMapping, YamlScalar
from supportable.policy.parsing.parse_conditions import parse_scope
from supportable.policy.parsing.parse_names import entries_of
from supportable.policy.parsing.parse_values import mapping_or_empty, mappings_of, optional_text, text_of, text_or_empty
from supportable.policy.parsing.shapes import ANY_MAPPING, TEXT, Keys, either, mapping, one_or_several, required

_METHOD: Keys = {"how": required(TEXT), "platform": TEXT, "when": ANY_MAPPING, "read_by": TEXT}
COLLECT = one_or_several(either(TEXT, mapping(_METHOD)))


def parse_collect(entry: YamlMapping, problems: Problems) -> str:
    """Return all collection methods of an entry as one text."""
    if isinstance(entry.get("collect"), YamlScalar):
        return optional_text(entry, "collect") or ASK
    items = entries_of(entry, "collect", "how", problems)
    return describe_methods(CollectionMethod(text_of(item, "how", problems), special=item.get("when") is not None) for item in items)


def parse_platforms(file: YamlMapping, problems: Problems) -> list[tuple[str, Condition]]:
    """Return the conditions under `platforms` with their names."""
    platforms = mapping_or_empty(file, "platforms", problems)
    return [(key.text, parse_scope(platforms, key.text, problems)) for key, _ in platforms.pairs]


def parse_methods(
    file: YamlMapping, platforms: Mapping[str, Condition], problems: Problems
) -> Iterator[tuple[str, tuple[CollectionMethod, ...]]]:
    """Yield each field and listing whose `collect` is a list, with its collection methods."""
    # The shape of these entries was checked when the fields were read.
    ignored_problems = Problems()
    for name, entry in (pair for key in ("listings", "fields") for pair in mappings_of(file, key, ignored_problems)):
        if not isinstance(entry.get("collect"), YamlScalar | None):
            methods = entries_of(entry, "collect", "how", ignored_problems)
            yield name.text, tuple(_parse_method(method, platforms, problems) for method in methods)


def _parse_method(entry: YamlMapping, platforms: Mapping[str, Condition], problems: Problems) -> CollectionMethod:
    check_keys(entry, _METHOD, problems)
    when, platform = parse_scope(entry, "when", problems), optional_text(entry, "platform")
    if platform and platform not in platforms:
        hint = typo_hint(platform, platforms, f"one of {', '.join(platforms)}")
        problems.add(f"unknown platform `{platform}`", place_of(entry, "platform"), hint)
    return CollectionMethod(
        how=text_or_empty(entry, "how"),
        when=All((platforms.get(platform or "", ALWAYS), when)),
        read_by=text_or_empty(entry, "read_by"),
        special=entry.get("when") is not None,
    )
