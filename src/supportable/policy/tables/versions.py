"""The tables `current_builds` and `known_releases` of the vocabularies: which version numbers are up to date, and which exist.

For example, on SLES 15 a Pacemaker from 2.1.8 and below 3 shows that the service pack is current. `known` holds the values of the
fields that are known.
"""

import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from supportable.facts.conditions import Condition
from supportable.facts.field_names import NODE_FIELD_OF
from supportable.facts.scopes import KnownValues, atoms_of, fits
from supportable.facts.versions import version_key
from supportable.facts.vocabulary import table
from supportable.policy.tables.defaults import defaults

_BUILD = re.compile(r"\d+\.\d+\.\d+")


class VersionRange(NamedTuple):
    """The versions from `at_least` on and `below` another; an empty bound is open."""

    at_least: str
    below: str

    def has(self, version: str) -> bool:
        """Return whether a version is in the range."""
        key, first, after = version_key(version), version_key(self.at_least), version_key(self.below)
        if key is None:
            return False
        if first is not None and key < first:
            return False
        return after is None or key < after


class VersionRanges(NamedTuple):
    """Where `when` holds, the versions that these fields have in the `ranges` are current, or are known releases.

    A current build `shows` that some updates are current. Known releases are those of the product `name`, up to the `newest` one.
    """

    when: Condition
    fields: tuple[str, ...]
    ranges: tuple[VersionRange, ...]
    source: str
    shows: tuple[str, ...] = ()
    name: str = ""
    newest: str = ""

    def stated(self, known: KnownValues) -> Iterator[tuple[str, bool]]:
        """Yield each version that the fields have, and whether it is in one of the ranges."""
        for field in self.fields:
            version = known.get(field)
            if isinstance(version, str) and fits(self.when, known):
                yield version, any(span.has(version) for span in self.ranges)


def has_build(fields: Sequence[str], known: KnownValues) -> bool:
    """Return whether one of these fields has a build: three numbers or more. "13.0" and "19.0.0.0.0" only name a release."""
    for field in fields:
        version = known.get(field)
        if isinstance(version, str) and _BUILD.search(version):
            significant_numbers = version_key(version) or ()
            if len(significant_numbers) > 1:
                return True
    return False


def is_shown_current(update: str, known: KnownValues) -> bool:
    """Return whether the field `update`, such as a service pack, is current by all stated builds that show it. There must be one."""
    are_current: list[bool] = []
    for entry in table("current_builds"):
        if update in entry.shows:
            are_current += [in_range for _, in_range in entry.stated(known)]
    return bool(are_current) and all(are_current)


def unknown_releases(known: KnownValues) -> Iterator[tuple[VersionRanges, str]]:
    """Yield each entry of `known_releases` that does not know a stated version, with that version."""
    for entry in table("known_releases"):
        for version, is_known in entry.stated(known):
            if not is_known:
                yield entry, version


def fields_of_assumptions() -> set[str]:
    """Return the fields that determine the assumptions and whether a release is known."""
    tables: list[VersionRanges] = [*table("current_builds"), *table("known_releases")]
    conditions = [*(entry.when for entry in defaults()), *(entry.when for entry in tables)]
    versions = [*(entry.builds for entry in defaults()), *(entry.fields for entry in tables)]
    return {atom.field for condition in conditions for atom in atoms_of(condition)}.union(*versions, NODE_FIELD_OF.values())
