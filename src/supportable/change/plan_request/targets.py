"""Tells today's releases from the targets, and takes the targets out of a request so that the rest describes today's system.

Of two releases of one product, the later one is wanted, whatever the verb:

>>> move = split_targets("SQL Server 2017 availability group, we want 2022", "2027-01-02")
>>> move.target, move.rest.replace(GAP, "_")
({'workload.release': 'sql-server-2022'}, 'SQL Server 2017 availability group, we want _')
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from supportable.ask.deployments.reading import parse
from supportable.change.plan_request.finding_releases import list_releases
from supportable.change.plan_request.named_releases import LEVELS_BY_PART, LevelValues, NamedRelease
from supportable.change.plan_request.wording import FROM, WISH, is_aimed_at, is_asked_for, is_left_behind, may_be_wanted, words_before
from supportable.errors import UsageError
from supportable.facts.builds import VERSION
from supportable.facts.deployment import Deployment
from supportable.facts.fact import Absence
from supportable.facts.field_names import CLUSTER_SOFTWARE, HYPERVISOR, WORKLOAD_RELEASE
from supportable.facts.fields import FIELDS
from supportable.plan.model.program_limits import find_named_programs, name_product, name_release
from supportable.products.find import is_move_finished
from supportable.upgrades.releases import is_later, release_of, releases_for

GAP = "\N{OBJECT REPLACEMENT CHARACTER}"
"""Marks the place of a target that was taken out of a text."""
PAIRS_MAX = 4
"""The most pairs "A to B" that are tried. Each takes two readings of the text."""

_PAIR = re.compile(r"(?i)(?:\bfrom )?(?<![\w.])([\w.]+) to (\w+(?:\.\d+)*)")
_THROUGH = re.compile(r"(?i)\b(?:via|through)\b")
_TO_NEW_MACHINES = re.compile(r"(?i)\b(?:to|onto) (?:(?:\S+ ){0,6}(?:new|fresh) (?:\w+ ){0,2}|an? (?:\S+ ){1,4}(?:cluster|server) on )$")
_CHANGES_RELEASE = re.compile(r"(?i)grad(?:e|ing)\b|\b(?:back|from)\b")
_CHANGES_PRODUCT = re.compile(r"(?i)\b(?:replac|new\b|want)")


class TargetCandidates(NamedTuple):
    """For one part of a system: the releases that a text may ask for (`wanted`), the likeliest of them (`chosen`), and today's."""

    chosen: NamedRelease
    wanted: Sequence[NamedRelease]
    present: Sequence[NamedRelease]


class RequestedMove(NamedTuple):
    """The targets of a request, and the `rest` of its text, which has a `GAP` for each."""

    rest: str
    target: LevelValues
    candidates: tuple[TargetCandidates, ...] = ()


_Edit = tuple[NamedRelease, str]
"""A release in a text, and the words that take its place."""


def split_targets(text: str, today: str, *, needs_wish: bool = True) -> RequestedMove:
    """Take the targets out of a text. Raise `UsageError` if it names one without today's release.

    Without `needs_wish`, a later release counts even if the text has no word of wishing.
    """
    named_releases = list_releases(text, today)
    edits = [(release, GAP) for release in named_releases if is_left_behind(release, named_releases, text)]
    not_former = [release for release in named_releases if (release, GAP) not in edits]
    target: LevelValues = {}
    candidates = []
    for part, releases in _group_releases(not_former, text):
        successors = [release for release in releases if any(_replaces(release, other, text, needs_wish) for other in releases)]
        wanted = [release for release in successors if not _may_run_today(release, successors, text)]
        present = [release for release in releases if release not in wanted]
        if wanted and present:
            chosen = _choose_target(wanted, text)
            candidates.append(TargetCandidates(chosen, wanted, present))
            target |= list_new_values(chosen, present)
            edits += [(release, GAP) for release in wanted]
            edits += _spell_out_start(present, text)
        elif part != CLUSTER_SOFTWARE:
            _require_start(releases, text)
    if not target:
        return _split_other_version(text, today)
    return RequestedMove(_apply_edits(text, edits), target, tuple(candidates))


def _group_releases(named_releases: Sequence[NamedRelease], text: str) -> Iterator[tuple[str, list[NamedRelease]]]:
    """Yield the releases of each part. If several applications run today, each has its own."""
    for part in dict.fromkeys([*LEVELS_BY_PART, *(release.part for release in named_releases)]):
        releases = [release for release in named_releases if release.part == part]
        products = dict.fromkeys(release.product for release in releases)
        running = {release.product for release in releases if not is_asked_for(release, text)}
        if part == WORKLOAD_RELEASE and len(products) > 1 and running == products.keys():
            yield from ((part, [release for release in releases if release.product == product]) for product in products)
        else:
            yield part, releases


def _replaces(new: NamedRelease, old: NamedRelease, text: str, needs_wish: bool) -> bool:
    """Return whether a text asks for one release in place of another."""
    if not may_be_wanted(new, text):
        return False
    field = new.find_difference(old)
    leads_from_old_to_new = is_aimed_at(new, text) and old.start < new.start and not is_aimed_at(old, text)
    if not field:
        # "Exchange 2019 DAG, upgrade to CU15" does not say which update is installed.
        adds_update = new.values.keys() > old.values.keys()
        return leads_from_old_to_new and adds_update and not _lacks_version(old)
    if is_aimed_at(new, text):
        # "RHEL 9 cluster, downgrade to RHEL 8" has a target too. The plan refuses it, and says so.
        if leads_from_old_to_new and _CHANGES_RELEASE.search(words_before(new, text)):
            return True
        return not old.follows(new)

    if needs_wish and not WISH.search(text):
        return False
    if is_aimed_at(old, text) and new.start < old.start:
        return False  # The text leads the other way.
    if new.product != old.product:
        # "CentOS 7 cluster, we want RHEL 9"
        return old.start < new.start and _CHANGES_PRODUCT.search(words_before(new, text)) is not None
    # 7.4 does not replace 7: it says more exactly what 7 is.
    is_more_exact = str(new.values[field]).startswith(f"{old.values[field]}.")
    return new.follows(old) and not is_more_exact


def _may_run_today(release: NamedRelease, successors: Sequence[NamedRelease], text: str) -> bool:
    """Return whether a release is only mentioned, and a later one is asked for. It may then run today, beside an older one."""
    if is_asked_for(release, text) or _THROUGH.search(words_before(release, text)):
        return False
    return any(other.follows(release) and is_asked_for(other, text) for other in successors)


def _choose_target(wanted: Sequence[NamedRelease], text: str) -> NamedRelease:
    """Return the release on which the move ends: 2022 in "upgrade to 2019 and then to 2022"."""
    asked_for = [release for release in wanted if is_asked_for(release, text)] or wanted
    latest = [release for release in asked_for if not any(other.follows(release) for other in asked_for)]
    return _find_most_exact(latest or asked_for)


def _find_most_exact(releases: Iterable[NamedRelease]) -> NamedRelease:
    return max(releases, key=lambda release: len(release.values))


def aim_target(target: NamedRelease, present: Sequence[NamedRelease], system: Deployment) -> LevelValues:
    """Return a target in the form that `--want` takes. For a program, that is the release's name under its product."""
    if target.part == WORKLOAD_RELEASE and find_named_programs(target.product, system):
        return {name_product(target.product): target.name}
    return list_new_values(target, present)


def _lacks_version(release: NamedRelease) -> bool:
    """Return whether it is only the name of a hypervisor or a program."""
    return release.values.keys() <= {HYPERVISOR}


def list_new_values(target: NamedRelease, present: Sequence[NamedRelease]) -> LevelValues:
    """Return the levels of a target, from the largest one that changes: only the service pack, from SLES 15 SP4 to SLES 15 SP7."""
    if target.is_program:
        return {target.product: name_release(target.name)}
    values: LevelValues = {}
    for field, value in target.values.items():
        if isinstance(value, Absence):
            continue
        if not values and any(release.values.get(field) == value for release in present):
            continue
        if values and field == VERSION:
            continue  # From MySQL 8.0.30 to 8.4.5, the target is 8.4. Its patch level is left to the day of the work.
        listed = releases_for(field, target.values)
        release = release_of(listed, value) if listed else None
        # `8` stands for the release 8.0, and `8.0.3` for one of its updates.
        if release and str(release.value).startswith(str(value)):
            values[field] = release.value
        else:
            values[field] = value
    return values


def _spell_out_start(present: Sequence[NamedRelease], text: str) -> list[_Edit]:
    """Return the edits that give today's release one full name: "SLES 15 cluster from SP4" becomes "SLES 15 SP4 cluster"."""
    starts = [release for release in present if not is_aimed_at(release, text)] or present
    first, most_exact = starts[0], _find_most_exact(starts)
    # The second "PHP" of "PHP 7.4, upgrade PHP to 8.4" only says what the target is for.
    repeated_names = [(release, GAP) for release in starts[1:] if not release.values]
    if first == most_exact or first.find_difference(most_exact):
        return [(most_exact, most_exact.name), *repeated_names]
    return [(first, most_exact.name), (most_exact, GAP), *repeated_names]


def _apply_edits(text: str, edits: Iterable[_Edit]) -> str:
    """Replace releases in a text, each with any "from" before it."""
    # Two releases may have one place, as in "upgrade both to 2022".
    places = {(release.start, release.end, words) for release, words in edits}
    for start, end, words in sorted(places, reverse=True):
        text = FROM.sub("", text[:start]) + words + text[end:]
    return text


def _require_start(releases: Sequence[NamedRelease], text: str) -> None:
    """Raise `UsageError` if the only release of a product is a target, as in "Upgrade our Proxmox cluster to Proxmox VE 9"."""
    first = next((release for release in releases if not _lacks_version(release)), None)
    if first is None or any(first.find_difference(other) for other in releases):
        return
    is_destination = is_aimed_at(first, text) or _TO_NEW_MACHINES.search(words_before(first, text))
    if is_destination and WISH.search(text) and may_be_wanted(first, text):
        hint = f'which release of {first.product} runs today? Write "from ... to {first.name}"'
        raise UsageError(f"the text names the target `{first.name}`, but not today's release", hint=hint)


def _split_other_version(text: str, today: str) -> RequestedMove:
    """Take out the target of any further version that a pack lists, as in "Proxmox VE 8 cluster with Ceph 17 to 18".

    The text is read once with each number of a pair. A version that is later in the second reading is the target.
    """
    if is_move_finished(text):
        return RequestedMove(text, {})
    for pair in list(_PAIR.finditer(text))[:PAIRS_MAX]:
        before, after = text[: pair.start()], text[pair.end() :]
        old_words, new_words = pair.groups()
        old = parse(before + old_words + after, today).deployment.node_views()[0]
        new = parse(before + new_words + after, today).deployment.node_views()[0]
        for field, value in new.items():
            if FIELDS[field].kind != "version" or field not in old:
                continue
            if releases_for(field, old) and is_later(field, old[field], value):
                return RequestedMove(f"{before}{old_words} {GAP}{after}", {field: str(value)})
    return RequestedMove(text, {})
