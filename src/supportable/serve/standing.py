"""Sums up how a selection of systems is doing, for the overview page and the weekly digest. That summary is their *standing*.

Each system is in one of four groups: act now, ends soon, unknown or fine. A standing has today's counts of these groups, the counts of
past weeks, and two sentences made from them: the headline and the trend.
"""

from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import NamedTuple

from supportable.answer.groups import SOON_DAYS, Group
from supportable.formatting.numbers import number
from supportable.formatting.words import day_in_words, joined
from supportable.report.system_rows import write_headline
from supportable.serve import clock
from supportable.serve.config import Settings
from supportable.serve.notify.settings import NotificationSettings
from supportable.serve.storage import acceptances, group_counts, sources, trend
from supportable.serve.storage.database import Database
from supportable.serve.storage.groups import Cutoffs, needs_action
from supportable.serve.storage.selection import OVERDUE, Selection
from supportable.serve.storage.trend import Counts

WEEKS = 12


class Standing(NamedTuple):
    """`statuses` counts the systems of each group by status, and `overdue` those of them that were not seen in time.

    `accepted` is the number of systems whose problems are all accepted risks. `earlier` has the counts of past weeks by date.
    """

    statuses: Mapping[Group, Mapping[str, int]]
    overdue: Mapping[Group, Mapping[str, int]]
    accepted: int = 0
    earlier: Mapping[str, Counts] = {}
    is_partial: bool = False
    """Whether a part of an inventory was left out."""
    skipped_ends: Sequence[str] = ()
    """The ended programs that a mapping skips."""

    @property
    def counts(self) -> Counts:
        return {group: sum(self.statuses[group].values()) for group in Group}

    @property
    def total(self) -> int:
        return sum(self.counts.values())

    @property
    def total_overdue(self) -> int:
        return sum(sum(statuses.values()) for statuses in self.overdue.values())

    @property
    def compared_with(self) -> str:
        """The date of the counts that `changes` refers to; empty if there are none yet."""
        return max(self.earlier, default="")

    @property
    def changes(self) -> Counts:
        """By how much each group has grown since last week."""
        before = self.earlier.get(self.compared_with, self.counts)
        return {group: count - before[group] for group, count in self.counts.items()}

    @property
    def headline(self) -> str:
        """The answer to "how are we doing?" in one sentence."""
        return write_headline(self.counts, accepted=self.accepted, is_partial=self.is_partial, skipped_ends=self.skipped_ends)

    @property
    def trend(self) -> str:
        """What has changed since last week, in one sentence; empty if no earlier day is recorded."""
        if not self.compared_with:
            return ""
        since = f"since {day_in_words(self.compared_with)}"
        movements = []
        for group, change in self.changes.items():
            if change:
                direction = "more" if change > 0 else "fewer"
                movements.append(f"{number(abs(change))} {direction} in “{group.label}”")
        return f"Change {since}: {joined(movements)}." if movements else f"The counts have not changed {since}."


def current_cutoffs(settings: Settings) -> Cutoffs:
    """Return the last date that counts as "soon", and the times before which a node's report or a fleet's export is overdue.

    A server without notifications uses their default limits.
    """
    limits = settings.notifications or NotificationSettings()
    return Cutoffs(
        soon=clock.add_days(clock.today(), SOON_DAYS),
        report=clock.now(-timedelta(hours=limits.silent_after_hours)),
        export=clock.now(-timedelta(days=limits.export_overdue_days)),
        upload=clock.now(-timedelta(days=limits.upload_overdue_days)),
    )


def describe_overdue(database: Database, settings: Settings, source: sources.AnswerSource) -> str:
    """Return why a fleet or deployment is overdue, or "" if it is not."""
    seen = sources.last_seen(database, source)
    return current_cutoffs(settings).describe_overdue(seen.seen_by, seen.seen_at) if seen else ""


def groups_of(database: Database, chosen: Selection) -> Standing:
    """Return the groups of any selection, without a trend."""
    overdue = group_counts.by_status(database, chosen._replace(seen=OVERDUE))
    notes = sources.FleetNotes() if chosen.kept else sources.notes_of(database, chosen.fleet)
    # They are stored for whole fleets, and may be those of other owners.
    skipped_ends = notes.skipped_ends if chosen.owners is None else ()
    return Standing(group_counts.by_status(database, chosen), overdue, is_partial=notes.is_partial, skipped_ends=skipped_ends)


def standing_of(database: Database, owners: tuple[str, ...] | None, limits: Cutoffs) -> Standing:
    """Return where the systems of some owners, or of all, stand today and stood before."""
    today = groups_of(database, Selection(owners=owners, cutoffs=limits))
    accepted = acceptances.accepted_counts(database, owners)
    accepted_urgent = sum(count for (_, answer), count in accepted.items() if needs_action(answer))
    recorded = trend.counts_by_day(database, owners)
    earlier = {day: recorded[day] for day in choose_weekly_days(list(recorded), clock.today())}
    return today._replace(accepted=accepted_urgent, earlier=earlier)


def choose_weekly_days(days: Sequence[str], today: str) -> list[str]:
    """Choose from sorted days the last one that is at least one week old, the last that is at least two weeks old, and so on.

    If none is a week old, choose the first day, unless that is today.

    >>> choose_weekly_days(["2027-01-01", "2027-01-02", "2027-01-09", "2027-01-15"], "2027-01-16")
    ['2027-01-02', '2027-01-09']
    >>> choose_weekly_days(["2027-01-13", "2027-01-14"], "2027-01-16"), choose_weekly_days(["2027-01-16"], "2027-01-16")
    (['2027-01-13'], [])
    """
    chosen = set()
    for weeks in range(1, WEEKS + 1):
        limit = clock.add_days(today, -7 * weeks)
        old_enough = [day for day in days if day <= limit]
        if old_enough:
            chosen.add(max(old_enough))
    if chosen:
        return sorted(chosen)
    return [day for day in days[:1] if day < today]


def record_today(database: Database, settings: Settings) -> None:
    """Store today's counts for the trend, and commit."""
    if trend.has_begun(database):
        by_owner = group_counts.by_owner(database, Selection(cutoffs=current_cutoffs(settings)))
        trend.store_day(database, clock.today(), by_owner)
    database.commit()
