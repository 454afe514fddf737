"""Finds when each end date first appeared in the git history of an endoflife.date product file.

Users can ask what was known on a past day. If the end of RHEL 9 first appears in a commit of 2022-05-19, it counts as known from then.
Old revisions use other names for releases and keys ("RHEL 7", `support`), so a date counts under any key except a release date.
"""

import re
from collections.abc import Iterable
from typing import NamedTuple

from supportable.authoring.importing.life_cycle_products import Product
from supportable.authoring.importing.life_cycles import LifeCycle, ReleaseRow, limit_extension
from supportable.facts.dates import is_date
from supportable.files.strict_yaml import parse_yaml_tree
from supportable.files.yaml_nodes import YamlList, YamlMapping, YamlScalar

FRONT_MATTER = re.compile(r"\A---\n(.*?\n)---\n", re.S)
"""The front matter: the YAML between the two `---` lines at the top of a Markdown file."""
_NOT_THE_NUMBER = re.compile(r"^\D+| '[^']*'")
"""The product's name and a code name: all but `20.04` in `Ubuntu 20.04 'Focal Fossa'`."""


class DatedCycle(NamedTuple):
    """A release in a product file, with every key whose value is a date or a boolean, except those of its latest patch."""

    cycle: str
    label: str
    days: dict[str, str]


class _ReleaseRevision(NamedTuple):
    """A release in one revision: the commit date, its identifiers, and its end dates."""

    day: str
    release: str
    service_pack: int | None
    ends: frozenset[str]


def read_dated_cycles(text: str) -> list[DatedCycle]:
    """Return the releases in a text's front matter; none if it is not a product file."""
    front_matter = FRONT_MATTER.match(text.replace("\r\n", "\n"))
    tree = parse_yaml_tree(front_matter[1], "front matter")[0] if front_matter else None
    releases = tree.get("releases") if isinstance(tree, YamlMapping) else None
    if not isinstance(releases, YamlList):
        return []
    release_entries = []
    for release in releases.items:
        if not isinstance(release, YamlMapping):
            continue
        values = {key.text: value.text for key, value in release.pairs if isinstance(value, YamlScalar)}
        if "releaseCycle" in values:
            dates_and_flags = {key: text for key, text in values.items() if is_date(text) or text in ("true", "false")}
            days = {key: text for key, text in dates_and_flags.items() if not key.startswith("latest")}
            release_entries.append(DatedCycle(values["releaseCycle"], values.get("releaseLabel", ""), days))
    return release_entries


def with_history(life_cycle: LifeCycle, revisions: Iterable[tuple[str, str]], default_day: str) -> LifeCycle:
    """Return a life cycle in which each date is known from the oldest revision that has it, or else from the day `default_day`.

    `revisions` are the day and the file's text of each commit. The life cycle is unchanged if no revision names a release.
    """
    history: list[_ReleaseRevision] = []
    for day, text in revisions:
        for entry in read_dated_cycles(text):
            if revision := _identify_release(life_cycle.product, entry, day):
                history.append(revision)
    if not history:
        return life_cycle
    rows = tuple(_add_known_days(row, history, life_cycle.product, default_day) for row in life_cycle.rows)
    return life_cycle._replace(rows=rows)


def _add_known_days(row: ReleaseRow, history: list[_ReleaseRevision], product: Product, default_day: str) -> ReleaseRow:
    """Return a row with the days on which its end of support, and its end of extended support, became known."""
    revisions = [revision for revision in history if _describes(revision, row)]
    days_with_end = [revision.day for revision in revisions if row.until is None or row.until in revision.ends]
    known_day = min(days_with_end, default=default_day)
    if not row.extended_until:
        return row._replace(known=known_day, extended_known=None)

    days_with_extension = []
    for revision in revisions:
        # The row's extension was cut to its maximum duration, so the old dates are cut in the same way.
        ends = {limit_extension(end, row.until, product.addition_years) for end in revision.ends}
        if row.extended_until in ends:
            days_with_extension.append(revision.day)
    extension_known = min(days_with_extension, default=default_day)
    return row._replace(known=known_day, extended_known=max(known_day, extension_known))


def _identify_release(product: Product, entry: DatedCycle, day: str) -> _ReleaseRevision | None:
    """Return what an entry of the commit of `day` says in our terms, or `None` if its name fits no release of the product."""
    cycle = _NOT_THE_NUMBER.sub("", entry.cycle) or entry.cycle
    identifiers = product.translate(cycle, entry.label or cycle) or product.translate(cycle, cycle)
    if identifiers is None:
        # SLES had one entry for a release (`15`) before it had one for each service pack (`15.0`, `15.1`).
        original = product.translate(f"{cycle}.0", cycle)
        if original is None:
            return None
        release, _ = original
        identifiers = release, None
    end_dates = [text for key, text in entry.days.items() if is_date(text) and not key.startswith("release")]
    return _ReleaseRevision(day, *identifiers, frozenset(map(product.last_day, end_dates)))


def _describes(revision: _ReleaseRevision, row: ReleaseRow) -> bool:
    """Whether a revision is about a row. One without a service pack covers all service packs that were out on its day."""
    if revision.release != row.release:
        return False
    if revision.service_pack is not None:
        return revision.service_pack == row.service_pack
    return not row.service_pack or (row.since or "") <= revision.day
