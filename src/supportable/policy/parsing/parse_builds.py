"""Parses the vocabulary key `builds`, and makes the derived facts and current builds that follow from it."""

from collections.abc import Iterator

from supportable.facts import builds
from supportable.facts.conditions import All, Condition, Is, Order
from supportable.facts.derived import DerivationRule
from supportable.facts.fact import ABSENT
from supportable.facts.field_names import WORKLOAD_PRODUCT, WORKLOAD_RELEASE
from supportable.files.yaml_checks import Problems, check_keys, place_of
from supportable.files.yaml_nodes import YamlMapping
from supportable.policy.parsing.parse_entries import names_of, table_entries
from supportable.policy.parsing.parse_values import check_day, tables_of, text_of, text_or_empty
from supportable.policy.parsing.shapes import DAY, TEXT, Keys, entries, required
from supportable.policy.tables.versions import VersionRange, VersionRanges

_BUILD: Keys = {"build": required(TEXT), "update": TEXT, "out": DAY, "branch": TEXT}
RELEASE_BUILDS: Keys = {"product": required(TEXT), "release": required(TEXT), "as_of": required(DAY), "rows": required(entries(_BUILD))}

# Each reason has its earlier wording, because stored deployments are matched against both.
_RELEASE_REASONS = ("the version number identifies the release", "the version begins with the release")
_BUILD_REASONS = ("the build number determines it", "the build belongs to it")
_NODE_BUILD_REASONS = ("the oldest build among the nodes determines it", "the oldest build of a node belongs to it")
_REASONS_BY_BUILD_FIELD = {builds.NODE_BUILD: _NODE_BUILD_REASONS, builds.VERSION: _BUILD_REASONS, builds.DIRECTORY_BUILD: _BUILD_REASONS}
"""The fields that hold a build. The older of the first two counts. The directory's build lags behind them, so it comes last."""


def parse_builds(file: YamlMapping, problems: Problems) -> list[builds.ReleaseBuilds]:
    """Return the entries of `builds`."""
    parsed = [_parse_release(entry, problems) for entry in table_entries(file, builds.BUILDS, RELEASE_BUILDS, problems)]
    releases: list[builds.ReleaseBuilds] = []
    for release in sorted(filter(None, parsed), key=lambda release: (release.product, release.builds[0])):
        if releases and releases[-1].product == release.product and releases[-1].has(release.start):
            # Two releases share their first two numbers, so the third separates them.
            boundary = release.builds[0].numbers[:3]
            releases[-1] = releases[-1]._replace(end=boundary)
            releases.append(release._replace(start=boundary))
        else:
            releases.append(release)
    return releases


def parse_rules_of_builds(file: YamlMapping) -> Iterator[DerivationRule]:
    """Yield the rules that derive the release, the updates and a preview from a build. `parse_builds` reports mistakes."""
    for release in parse_builds(file, Problems()):
        is_product = (WORKLOAD_PRODUCT, Is(WORKLOAD_PRODUCT, (release.product,)))
        has_version = _match_range(builds.VERSION, release.start, release.end)
        yield _make_rule(WORKLOAD_RELEASE, (is_product, has_version), _RELEASE_REASONS)._replace(value=release.release)
        is_release = (WORKLOAD_RELEASE, Is(WORKLOAD_RELEASE, (release.release,)))
        for field, reasons in _REASONS_BY_BUILD_FIELD.items():
            for target in (*release.levels, builds.PREVIEW):
                in_range = _match_range(field, release.start, _end_of_range(release, field, target))
                yield _make_rule(target, (is_release, in_range), reasons)._replace(lookup=builds.BuildLookup(release.release, field))


def parse_newest_builds(file: YamlMapping) -> Iterator[VersionRanges]:
    """Yield an entry of `current_builds` for each release: its last service pack or, if it has none, its newest cumulative update."""
    for release in parse_builds(file, Problems()):
        first = release.first_with_newest(release.levels[0])
        yield VersionRanges(
            when=Is(WORKLOAD_RELEASE, (release.release,)),
            fields=tuple(_REASONS_BY_BUILD_FIELD),
            ranges=(VersionRange(builds.dotted(first.numbers[:3]), builds.dotted(release.end)),),
            source=f"the builds known on {release.as_of}",
            shows=(builds.SERVICE_PACK,) if builds.ROLLUP in release.levels else tuple(builds.LEVELS),
        )


def _end_of_range(release: builds.ReleaseBuilds, field: str, target: str) -> builds.BuildNumbers:
    """Return the first version in a field from which nothing follows about the target."""
    if target == builds.PREVIEW:
        return release.builds[0].numbers
    if (field, target) == (builds.NODE_BUILD, builds.SERVICE_PACK):
        # One node with the last service pack does not show that all have it.
        return release.first_with_newest(builds.SERVICE_PACK).numbers[:3]
    return release.end


def _make_rule(field: str, when: tuple[tuple[str, Condition], ...], reasons: tuple[str, ...]) -> DerivationRule:
    return DerivationRule(field, ABSENT, when, why=reasons[0], usual=False, value_of=None, rank=0, formerly=reasons[1:])


def _match_range(field: str, start: builds.BuildNumbers, end: builds.BuildNumbers) -> tuple[str, Condition]:
    return field, All((Order(field, "at_least", builds.dotted(start)), Order(field, "below", builds.dotted(end))))


def _parse_release(entry: YamlMapping, problems: Problems) -> builds.ReleaseBuilds | None:
    problems_before = len(problems)
    product, release, as_of = (text_of(entry, key, problems) for key in ("product", "release", "as_of"))
    names_of(entry, "product", WORKLOAD_PRODUCT, problems)
    names_of(entry, "release", WORKLOAD_RELEASE, problems)
    check_day(text_or_empty(entry, "as_of"), entry, "as_of", problems)
    sorted_builds = sorted(_parse_build(row, problems) for row in tables_of(entry, "rows", problems))
    if len(problems) > problems_before or not sorted_builds:
        return None
    levels = tuple(field for field in builds.LEVELS if any(build.named_level(field) for build in sorted_builds))
    major, minor = sorted_builds[-1].numbers[:2]
    start, end = sorted_builds[0].numbers[:2], (major, minor + 1)
    return builds.ReleaseBuilds(product, release, as_of, tuple(sorted_builds), levels or (builds.CUMULATIVE_UPDATE,), start, end)


def _parse_build(row: YamlMapping, problems: Problems) -> builds.Build:
    check_keys(row, _BUILD, problems)
    text = text_of(row, "build", problems)
    if text and not builds.build_numbers(text):
        problems.add(f"`{text}` is not a build", place_of(row, "build"), "write three or four numbers, as in 16.0.4265")
    check_day(text_or_empty(row, "out"), row, "out", problems)
    return builds.Build(builds.build_numbers(text), *(text_or_empty(row, key) for key in ("update", "out", "branch")))
