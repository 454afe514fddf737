"""Compares the systems of a fleet or deployment before and after they were judged again, for `answers.py`.

`list_differences` finds the systems that arrived, left, or have another answer. The other functions turn that list into the record of
changes, and into notifications. For example, a row that the latest export of a fleet lacks is a change of the kind `gone`.

An `AnswerBasis` is what answers were computed from: facts, mapping, date and policies.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cache
from typing import NamedTuple

from supportable.serve import clock
from supportable.serve.identifying.identity import identity_from_json
from supportable.serve.notify import causes, removals
from supportable.serve.notify.answer_changes import Transition, count_further_problems, moved_date_change
from supportable.serve.storage import events, joined
from supportable.serve.storage.database import Database
from supportable.serve.storage.sources import AnswerBasis, AnswerSource
from supportable.serve.storage.summaries import (
    CHANGE_KINDS,
    CHANGED,
    AnswerSummary,
    classify_change,
    describe_other_releases,
    under_later_policy,
)


class StoredSystem(NamedTuple):
    """A row of `systems`. `answer` is an id. `facts` (empty for a deployment) and the `names` of cluster and nodes are JSON."""

    answer: str
    name: str
    owner: str
    facts: str
    names: str


class AnswerDifference(NamedTuple):
    """A system with its two answers: `was` is `None` if it is new, `now` if it is gone.

    `cause` is the input that made the difference, such as `policy`. `change` is its kind, such as `worse`, and a sentence that says why;
    it is `None` if the answers differ in nothing that is worth recording.
    """

    system: str
    row: StoredSystem
    earlier_owner: str
    was: AnswerSummary | None
    now: AnswerSummary | None
    cause: str
    change: tuple[str, str] | None


SystemsById = Mapping[str, StoredSystem]
_NO_ROW = StoredSystem("", "", "", "", "")
BEFORE_EARLIER_OWNER = "\x1f"
"""If a system got another owner, its recorded `why` ends with this sign and the earlier one, whom not every reader may see."""


def has_come_to_end_soon(summary: AnswerSummary, earlier_day: str, day: str) -> bool:
    """Whether time alone has moved an answer to the group "Ends soon" between two days."""
    return summary.find_soon_day(earlier_day) <= day


def list_differences(
    before: AnswerBasis | None, after: AnswerBasis, *, old: SystemsById, new: SystemsById, summaries: Mapping[str, AnswerSummary]
) -> list[AnswerDifference]:
    """Return the systems that arrived, left, or have another answer, group or owner. `summaries` has the old and the new answers by id."""
    days = (before.day if before else after.day, after.day)
    ending_soon = {answer for answer, summary in summaries.items() if has_come_to_end_soon(summary, *days)}

    # Many systems share their answers, so each pair is compared once.
    @cache
    def compare(
        old_answer: str, new_answer: str, same_row: bool
    ) -> tuple[AnswerSummary | None, AnswerSummary | None, str, tuple[str, str] | None]:
        """Return the last four fields of an `AnswerDifference`."""
        was, now = summaries.get(old_answer), summaries.get(new_answer)
        if old_answer == new_answer:
            return was, now, causes.DAY, classify_change(was, now, days)
        cause = causes.cause_of(before, after, was, now, same_row=same_row) if before else causes.FACTS
        if was is None or now is None:
            return was, now, cause, classify_change(was, now, days)
        has_new_policy = before is not None and before.policy != after.policy
        if has_new_policy and cause in (causes.POLICY, causes.DAY):
            # A corrected rule that fails as it did before is no news.
            was = under_later_policy(was, now)
        change = classify_change(was, now, days)
        if change is None and cause == causes.POLICY:
            change = moved_date_change(was, now)
        if change is not None:
            kind, why = change
            change = kind, count_further_problems(why, was, now)
        if cause == causes.FACTS and (releases := describe_other_releases(was, now)):
            kind, why = change or (CHANGED, "")
            change = kind, f"{releases} {why}".rstrip()
        return was, now, cause, change

    differences = []
    for system, row in {**old, **new}.items():
        earlier, later = old.get(system, _NO_ROW), new.get(system, _NO_ROW)
        if earlier.answer == later.answer and earlier.owner != later.owner and later.answer not in ending_soon:
            cause = causes.cause_of(before or after, after._replace(day=days[0]), None, None, same_row=False)
            differences.append(AnswerDifference(system, row, earlier.owner, summaries[row.answer], summaries[row.answer], cause, None))
        elif earlier.answer != later.answer or later.answer in ending_soon:
            same_row = bool(row.facts) and earlier.facts == later.facts
            differences.append(AnswerDifference(system, row, earlier.owner or row.owner, *compare(earlier.answer, later.answer, same_row)))
    return differences


def record_changes(database: Database, source: AnswerSource, run: str, differences: Iterable[AnswerDifference]) -> None:
    """Record every answer that changed. Nothing else writes these rows, and this runs in the transaction of the change."""
    at, rows = clock.now(), []
    for system, row, earlier_owner, was, now, cause, change in differences:
        if change is not None:
            kind, why = change
            if earlier_owner != row.owner:
                why += BEFORE_EARLIER_OWNER + earlier_owner
            # `changes.py` lists by this id: by run, then the worst kind first, then by name.
            change_id = f"{run}{CHANGE_KINDS.index(kind)}{row.name.casefold()[:40]} {system}"
            statuses = (was.status if was else "", now.status if now else "")
            rows.append((change_id, run, at, source.id, source.fleet, system, row.name, row.owner, kind, cause, why, *statuses))
    if rows:
        database.write_each("INSERT INTO changes VALUES ('local', ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)", rows)


def list_transitions(
    database: Database, source: AnswerSource, run: str, differences: Sequence[AnswerDifference], day: str
) -> Iterator[Transition]:
    """Yield the differences of the systems that are still there, as notifications take them."""
    all_causes = {difference.cause for difference in differences}
    descriptions = {cause: causes.describe_cause(database, source, cause) for cause in all_causes}
    for system, row, earlier_owner, was, now, cause, _ in differences:
        if now is not None:
            # A deployment's owner is set without a step in its history.
            described = causes.NEW_OWNER if source.deployment and earlier_owner != row.owner else descriptions[cause]
            yield Transition(system, row.name, source.deployment, was, now, earlier_owner, row.owner, (described,), run, day)


def list_removals(database: Database, source: AnswerSource, differences: Sequence[AnswerDifference]) -> Iterator[events.Event]:
    """Yield an event for each row that left the export while it had a problem.

    A row is not reported if all its nodes arrived under another name, or if it is joined into a deployment, which lists show instead.
    """
    departures = []
    for difference in differences:
        if difference.now is None and difference.was and difference.was.problems:
            departures.append((difference, difference.was))
    if not departures:
        return
    arrived_machines: set[tuple[str, str]] = set()
    for difference in differences:
        if difference.was is None:
            arrived_machines |= _list_machines(difference.row)
    for difference, last_summary in departures:
        row = difference.row
        machines = _list_machines(row)
        is_renamed = bool(machines) and machines <= arrived_machines
        if not (is_renamed or joined.of_system(database, difference.system)):
            cause = causes.describe_cause(database, source, difference.cause)
            yield removals.removal_event(row.name, row.owner, last_summary, cause.words)


def _list_machines(row: StoredSystem) -> set[tuple[str, str]]:
    """Return the owner and host name of each node."""
    return {(row.owner, node) for node in identity_from_json(row.names).nodes}
