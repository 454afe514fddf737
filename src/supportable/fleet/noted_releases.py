"""Counts the releases that an inventory names in free text, such as a column `Description`, and warns of those that have ended.

A note such as "still runs Windows Server 2008 for payroll" may be out of date, so it does not become a fact. The report only quotes it.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import NamedTuple

from supportable.evidence.names.release_names import read_release_name
from supportable.facts.field_names import PRODUCT, RELEASE, SYSTEM
from supportable.pages.numbers import many

_DIFFERENT_AT_MOST = 100_000
_SYSTEMS_NAMED = 8


class Mention(NamedTuple):
    """A cell of free text, with its number of rows and the facts of each release that it names."""

    column: str
    text: str
    rows: int
    releases: tuple[dict[str, object], ...]


class FreeText(NamedTuple):
    """The mentions of releases, the most frequent first, and whether all were counted."""

    mentions: tuple[Mention, ...] = ()
    is_whole: bool = True


class NotedReleases:
    """The running count. `systems` has the keys of the first systems with each text."""

    def __init__(self) -> None:
        self.systems: dict[str, list[str]] = {}
        self._rows: Counter[tuple[str, str, tuple[str, ...]]] = Counter()
        self._is_whole = True

    def add(self, column: str, text: str, names: Iterable[str], system: str) -> None:
        """Record a system's note, with the names of its releases."""
        note = (column, text, tuple(names))
        if note not in self._rows and len(self._rows) >= _DIFFERENT_AT_MOST:
            self._is_whole = False
            return
        self._rows[note] += 1
        self.systems[text] = [*self.systems.get(text, ()), system][: _SYSTEMS_NAMED + 1]

    def list_mentions(self) -> FreeText:
        """Return what was counted."""
        mentions = []
        for (column, text, names), rows in self._rows.most_common():
            mentions.append(Mention(column, text, rows, tuple(map(_identify_release, names))))
        return FreeText(tuple(mentions), self._is_whole)


def _identify_release(name: str) -> dict[str, object]:
    release = read_release_name(name)[0]
    return {field: release[field] for field in (SYSTEM, PRODUCT, RELEASE) if field in release}


def describe_ended(notes: FreeText, systems: Mapping[str, Sequence[str]], has_ended: Callable[[dict[str, object]], bool]) -> str:
    """Return the sentences on the notes that name an ended release; empty if none does."""
    ended = [mention for mention in notes.mentions if any(map(has_ended, mention.releases))]
    if not ended:
        return ""
    cells = ("" if notes.is_whole else "at least ") + many(sum(mention.rows for mention in ended), "cell")
    keys = list(dict.fromkeys(key for mention in ended for key in systems.get(mention.text, ())))
    more = " and others" if len(keys) > _SYSTEMS_NAMED else ""
    return (
        f"Not checked: an ended release in {cells} of free text, such as `{ended[0].text}` in `{ended[0].column}`. "
        f"If it still runs, give it a column of its own. See {', '.join(keys[:_SYSTEMS_NAMED])}{more}."
    )
