"""Finds the releases that a list of programs, or a few words, name as running.

>>> [(found.name, found.is_alone) for found in list_running("HR + SQL Server 2016; MySQL 8.0 for the shop; was MySQL 5.7")]
[('SQL Server 2016', True), ('MySQL 8.0', False)]

Each release counts, unless the words directly beside it say that it is gone, or that it is only a part, such as a driver.
"""

import re
from collections.abc import Collection, Iterator
from functools import partial
from typing import NamedTuple

from supportable.evidence.names.applications import split_list
from supportable.evidence.names.named_values import Facts
from supportable.evidence.names.product_parts import is_add_on, is_only_part
from supportable.evidence.names.release_names import RELEASE_FIELDS, is_only_release, locate_releases, read_release_name
from supportable.facts.catalogue import per_catalogue
from supportable.facts.field_names import OS_RELEASE, WORKLOAD_RELEASE

_CONTEXT_CHARS = 80
"""How many letters before and after a name are looked at."""
_ASSET_TAG = re.compile(r"(?i)(?:[a-z]|srv|server)[_-]?\d{4}")
"""An asset tag or a host, such as `E2010` or `srv2012`."""
_TOO_SHORT = re.compile(r"(?i)[a-z]{1,2}[ _-]?\d\d?$")
"""Among other words, `OL 7` may be anything."""
_ANY_SERVER, _NAME_BEFORE = re.compile(r"(?i)server\b"), re.compile(r"\b[A-Z]\w* $")
"""`Server 2016` is Windows, but not in `BizTalk Server 2016`."""

_MOVED = r"(?:upgraded|updated|migrated|moved|rebuilt|cloned|converted)"
_REMOVED = r"(?:removed|uninstalled|decommissioned|retired|deinstalliert|entfernt|désinstallé|supprimé)"
_FORMER_BEFORE = re.compile(
    rf"(?i)\b(?:(?-i:[Ww]as)|replace[sd]|former(?:ly)?|previously|used to (?:run|be)|no longer (?:runs|has)|{_REMOVED}"
    rf"|{_MOVED}(?: in place| away)? (?:from|off)|ehemals|früher|vorher|migriert von|anciennement|migré de(?:puis)?)"
    r"(?: (?:on|ran|running|an?|the|old|template|of))*:? *$"
)
"""Before a name: `was `, `migrated from the old `. `WAS` is WebSphere."""
_FORMER_AFTER = re.compile(rf"(?i) *[-:(]? *(?:(?:was|is|has been|now|already|wurde) )*(?:{_REMOVED}|replaced (?:by|with))\b")
"""After a name: ` was removed`, ` (uninstalled)`."""
_MOVED_BEFORE, _TARGET_AFTER = re.compile(rf"(?i)\b{_MOVED} $"), re.compile(rf"(?i)(?P<verb> (?:was )?{_MOVED})? to (?P<target>.+)")
_NOT_DONE = re.compile(
    r"(?i)\?|n't\b|\b(?:not|never|be|being|gets?|getting|will|if|once|until|when|next|soon|partly|partially|half|mostly|nicht|wird|pas)\b"
)
"""Beside those words, it says that the release is still there: `must be migrated from `, ` is removed next year`."""


class NamedRelease(NamedTuple):
    """The name of a release as it was written, and whether a piece of the list is nothing else."""

    name: str
    is_alone: bool

    @property
    def releases(self) -> tuple[Facts, ...]:
        """The facts of each release that the name may stand for."""
        return read_release_name(self.name)

    def is_among(self, stated: Collection[tuple[str, object]]) -> bool:
        """Return whether it only repeats one of these facts. That may be the system of a witness, or a more exact version."""
        values = [value for _, value in stated]
        for release in self.releases:
            field = next(field for field in RELEASE_FIELDS if field in release)
            if field in (WORKLOAD_RELEASE, OS_RELEASE) and release[field] in values:
                return True
            if any(stated_field == field and f"{value}.".startswith(f"{release[field]}.") for stated_field, value in stated):
                return True
        return False


def list_running(text: str) -> Iterator[NamedRelease]:
    """Yield each release, except a former one and that of a client, a driver, a tool or an update."""
    for piece in split_list(text):
        for start, end in locate_releases(piece):
            before, name, after = _cut_out(piece, start, end)
            if _ASSET_TAG.fullmatch(name) or not _may_run(before, name, after):
                continue
            is_alone = is_only_release(piece, name)
            is_vague = _TOO_SHORT.match(name) or (_ANY_SERVER.match(name) and _NAME_BEFORE.search(before))
            if is_alone or not is_vague:
                yield NamedRelease(name, is_alone)


@partial(per_catalogue, maxsize=16384)
def list_mentioned_programs(name: str) -> list[str]:
    """Return the programs that have only end dates, in a name that is more than one of them.

    >>> [list_mentioned_programs(name) for name in ("Shop on Tomcat 8.5", "Shop (was Tomcat 8.5)", "Tomcat 8.5")]
    [['Tomcat 8.5'], [], []]
    """
    # Imported lazily for fast startup: most systems have no such name.
    from supportable.evidence.names.dated_names import locate_dated_names
    from supportable.program_dates.own_dates import known_table

    if known_table().match(name):
        return []
    cuts = [_cut_out(name, start, end) for start, end in locate_dated_names(name)]
    return [program for before, program, after in cuts if _may_run(before, program, after)]


def _cut_out(text: str, start: int, end: int) -> tuple[str, str, str]:
    """Return the words before a name, the name, and the words after it."""
    return text[max(start - _CONTEXT_CHARS, 0) : start], text[start:end], text[end : end + _CONTEXT_CHARS]


def _may_run(before: str, name: str, after: str) -> bool:
    return not (_is_former(before, name, after) or is_only_part(before, after) or is_add_on(before))


def is_name_of_part(text: str) -> bool:
    """Return whether a text has releases, and each is that of a client, a driver or a tool, as in `MySQL 5.7 connector`."""
    spans = list(locate_releases(text))
    return bool(spans) and all(is_only_part(text[:start], text[end:]) for start, end in spans)


def _is_former(before: str, name: str, after: str) -> bool:
    """Return whether the words before or after a name say that this release is gone."""
    # A later sentence is about something else.
    before, after = before.rpartition(". ")[2], after.partition(". ")[0]
    if _NOT_DONE.search(f"{before} {after}"):
        return False
    if _FORMER_BEFORE.search(before) or _FORMER_AFTER.match(after):
        return True
    move = _TARGET_AFTER.match(after)
    if move is None or not (move["verb"] or _MOVED_BEFORE.search(before)):
        return False
    return _is_successor(name, move["target"])


def _is_successor(name: str, target: str) -> bool:
    """Return whether the words after "to" begin with a release that takes the place of this one.

    >>> [_is_successor("SQL Server 2012", target) for target in ("2022", "PostgreSQL 17", "Windows Server 2022", "rack 3", "SP4")]
    [True, True, False, False, False]
    """
    if target[:1].isdigit():
        target = re.split(r"\d", name)[0] + target
    start, end = next(locate_releases(target), (-1, -1))
    if start != 0:
        return False
    new = read_release_name(target[:end])[0]
    return any(
        field in old and field in new and old[field] != new[field] for old in read_release_name(name)[:1] for field in RELEASE_FIELDS
    )
