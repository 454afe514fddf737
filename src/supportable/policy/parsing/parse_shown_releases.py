"""Parses `shown_as` in the entries for releases and their families: the texts by which evidence identifies an operating system."""

import re
from collections.abc import Iterator

from supportable.facts.field_names import OS_RELEASE
from supportable.facts.shown_releases import ShownBy, ShownRelease
from supportable.files.yaml_checks import Problems, check_keys, place_of
from supportable.files.yaml_nodes import YamlMapping
from supportable.policy.parsing.parse_names import FAMILY_SHOWN_AS, RELEASE_SHOWN_AS, entries_of, prefix_of, release_id
from supportable.policy.parsing.parse_values import mapping_or_empty, text_or_empty, texts_of
from supportable.policy.parsing.shapes import Keys

BUILD = re.compile(r"[0-9]{1,3}\.[0-9]{1,3}\.[0-9]{1,6}")


def parse_shown_releases(file: YamlMapping, problems: Problems) -> list[ShownRelease]:
    """Return how evidence shows the releases of a vocabulary file. The parser of `values` reports mistakes in their structure."""
    values = mapping_or_empty(file, "values", Problems())
    releases = []
    for field, _ in values.pairs:
        for family in entries_of(values, field.text, "id", Problems()):
            family_releases = list(_parse_family(family, problems))
            if family_releases and field.text != OS_RELEASE:
                problems.add(f"`shown_as` is read only for `{OS_RELEASE}`", family.place, "remove it, or use `signs`")
            releases += family_releases
    return releases


def _parse_family(family: YamlMapping, problems: Problems) -> Iterator[ShownRelease]:
    for kind, text in _parse_shown_as(family, FAMILY_SHOWN_AS, problems):
        yield ShownRelease(kind, text.lower(), prefix_of(family), text_or_empty(family, "minor_field"))
    for release in entries_of(family, "releases", "release", Problems()):
        for kind, text in _parse_shown_as(release, RELEASE_SHOWN_AS, problems):
            if kind is ShownBy.BUILD and not BUILD.fullmatch(text):
                problems.add(f"`{text}` is not a build", place_of(release, "shown_as"), "write three numbers, as in 10.0.20348")
            yield ShownRelease(kind, text, release_id(family, release))


def _parse_shown_as(entry: YamlMapping, keys: Keys, problems: Problems) -> list[tuple[ShownBy, str]]:
    shown_as = mapping_or_empty(entry, "shown_as", problems)
    check_keys(shown_as, keys, problems)
    return [(ShownBy(key), text) for key in keys for text in texts_of(shown_as, key, problems)]
