"""Writes the beginning of the weekly digest, which comes before the week's events.

It says what the overview page says about the recipient's systems (their *standing*): a headline, how many are in each group, and the
change since last week. The next three ends of support follow.
"""

from collections.abc import Sequence
from typing import Any, NamedTuple

from supportable.answer.age import age_warnings
from supportable.formatting.numbers import many, number
from supportable.formatting.words import day_in_words
from supportable.serve import clock
from supportable.serve.config import Settings
from supportable.serve.notify.content import one_line
from supportable.serve.notify.settings import Recipient
from supportable.serve.standing import Standing, current_cutoffs, standing_of
from supportable.serve.storage import events, selection
from supportable.serve.storage.database import Database
from supportable.serve.storage.selection import Selection, Tally
from supportable.serve.storage.summaries import END

NEXT_ENDS = 3


class DigestOpening(NamedTuple):
    """The keys that the beginning adds to a digest's data, and the owners whose systems it tells of."""

    data: dict[str, Any]
    owners: tuple[str, ...]


def write_opening(database: Database, settings: Settings, entries: Sequence[Recipient]) -> DigestOpening | None:
    """Return the beginning for one address, which the configuration may list in several `entries`.

    It is `None` if they have no systems, or want no news about their status.
    """
    interested = [entry for entry in entries if {events.ANSWER_CHANGED, events.SUPPORT_ENDING} & set(entry.kinds)]
    owners = _owners_covered(interested)
    standing = standing_of(database, owners, current_cutoffs(settings))
    if not standing.total:
        return None
    chosen = Selection(owners=owners)
    data = {
        "headline": standing.headline,
        "lines": _write_lines(standing, selection.by_term(database, chosen, END)[:NEXT_ENDS]),
        "groups": {group.value: count for group, count in standing.counts.items()},
    }
    return DigestOpening(data, owners or tuple(tally.text for tally in selection.by_owner(database, chosen)))


def _owners_covered(entries: Sequence[Recipient]) -> tuple[str, ...] | None:
    """Return the owners whose systems any of the entries may hear about; `None` for all."""
    owners: set[str] = set()
    for entry in entries:
        if entry.owners is None:
            return None
        owners.update(entry.owners)
    return tuple(sorted(owners))


def _write_lines(standing: Standing, ends: Sequence[Tally]) -> list[str]:
    lines = [" ".join(f"{group.label}: {number(count)}." for group, count in standing.counts.items())]
    lines += age_warnings(clock.today())
    if standing.trend:
        lines.append(standing.trend)
    if standing.total_overdue:
        lines.append(f"Not seen recently: {many(standing.total_overdue)}.")
    return lines + [one_line(f"{day_in_words(end.day)}: {end.text} ({many(end.total)}).") for end in ends]
