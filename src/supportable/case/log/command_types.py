"""The commands that add an entry to a support case. `commands.make_event` validates one and turns it into an event.

`PerformAct("customer", "decline-removal", "2026-11-25T15:46:00Z")` says that the customer declined to remove a third-party product.
`party` and `by` are ids such as `customer`, `support-provider` or `cluster-vendor`; `by` is the party that the entry comes from.
`when` is the time at which it happened, in UTC.
"""

from collections.abc import Mapping
from typing import Any, NamedTuple

from supportable.case.log.ledger import Environment


class RecordEntry(NamedTuple):
    """An entry that is not an action: `what` is effort, attribution, note, ... `record_details.py` lists the `details` of each."""

    what: str
    by: str
    when: str
    details: Mapping[str, Any]


class PerformAct(NamedTuple):
    """An action by a party."""

    party: str
    act: str
    when: str
    text: str = ""


class RecordTrials(NamedTuple):
    """One or more attempts, all with the same outcome, to reproduce the issue in an environment."""

    environment: Environment
    outcome: str
    by: str
    when: str
    trials: int = 1
    reason: str = ""
    evidence: tuple[tuple[str, str], ...] = ()
    components: tuple[tuple[str, str], ...] = ()
    vouched_by: str = ""


class CloseCase(NamedTuple):
    """Closes the case as resolved, referred, withdrawn or unresolved."""

    end: str
    by: str
    when: str
    text: str = ""


class MakeRequest(NamedTuple):
    """A request from one party to another, with an optional ISO due date."""

    party: str
    text: str
    by: str
    when: str
    until: str = ""


class FulfilRequest(NamedTuple):
    """The fulfilment of a request. `event` is its number, or 0 for the only open request."""

    by: str
    when: str
    event: int = 0
    text: str = ""


class RecordReply(NamedTuple):
    """Another vendor's reply to a hand-over, with its ticket number, its engineer and the date of the next update."""

    party: str
    answer: str
    when: str
    number: str = ""
    engineer: str = ""
    until: str = ""
    text: str = ""


class RetractEntry(NamedTuple):
    """Retracts an entry. It stays in the log but has no effect."""

    event: int
    why: str
    by: str
    when: str


class ReopenCase(NamedTuple):
    """Reopens a closed case."""

    why: str
    by: str
    when: str


class AddEvidence(NamedTuple):
    """New evidence about the system. `event_body` has its facts and result, in the same fields as the opening event."""

    event_body: Mapping[str, Any]
    by: str
    when: str


class EraseTexts(NamedTuple):
    """An erasure of names and free text. `event_body` is what `erasure.plan_erasure` returns."""

    event_body: Mapping[str, Any]
    why: str
    by: str
    when: str


CaseCommand = (
    RecordEntry
    | PerformAct
    | RecordTrials
    | CloseCase
    | MakeRequest
    | FulfilRequest
    | RecordReply
    | RetractEntry
    | ReopenCase
    | AddEvidence
    | EraseTexts
)


class EntryDetails(NamedTuple):
    """The author of an entry, and its attachments as names and digests."""

    person: str = ""
    files: tuple[tuple[str, str], ...] = ()
