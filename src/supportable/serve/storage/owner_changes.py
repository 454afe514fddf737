"""Says which accepted risks end when a system gets another owner. A team accepts a risk only for its own systems."""

from collections.abc import Iterable
from functools import cache
from typing import NamedTuple

from supportable.serve.notify.returned_risks import RiskHolder, make_risk_event
from supportable.serve.storage import events
from supportable.serve.storage.acceptances import AcceptedRisks
from supportable.serve.storage.database import Database
from supportable.serve.storage.differences import AnswerDifference
from supportable.serve.storage.sources import AnswerSource
from supportable.serve.storage.summaries import CHANGED


class NotedDifferences(NamedTuple):
    """Differences that name the risks which they end, and the notifications of those."""

    differences: list[AnswerDifference]
    returned_risks: list[events.Event]


def note_owner_changes(database: Database, source: AnswerSource, differences: Iterable[AnswerDifference], day: str) -> NotedDifferences:
    """Make each new owner a change. The decision itself is not quoted, because the new owner may not see it."""
    noted = NotedDifferences([], [])
    load_risks = cache(lambda: AcceptedRisks(database, day))  # Most runs change no owner.
    for difference in differences:
        system, row, now = difference.system, difference.row, difference.now
        if now is not None and difference.earlier_owner != row.owner:
            accepted = load_risks().find(system, difference.earlier_owner, now.problems)
            still_accepted = load_risks().find(system, row.owner, now.problems)
            ended = [acceptance._replace(ticket="") for text, acceptance in accepted.items() if text not in still_accepted]
            kind, why = difference.change or (CHANGED, "")
            sentences = [f"No longer an accepted risk: {acceptance.problem}" for acceptance in ended]
            difference = difference._replace(change=(kind, " ".join([*sentences, why]).rstrip()))
            holder = RiskHolder(system, row.name, row.owner, source.deployment, now)
            noted.returned_risks.extend(make_risk_event(holder, risk, ["Cause: it was accepted for another owner."]) for risk in ended)
        noted.differences.append(difference)
    return noted
