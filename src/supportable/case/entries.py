"""Makes the entries of a support case from what a user gives the command or the library: the words, the time and the author.

A record is an entry that is no action, such as a finding, a deadline or a note. `by` is the party that it comes from.

>>> make_record(TypedRecord("effort", ["restart", "the", "node"]), "customer", "2026-11-25T15:46:00Z", read_due=str).details
{'text': '', 'effort': 'restart the node', 'outcome': 'pending'}
"""

import os
from collections.abc import Callable, Sequence
from datetime import UTC, datetime
from typing import Any, NamedTuple

from supportable.case.duties.actions import ACTS, CUSTOMER, PROVIDER
from supportable.case.duties.grounds import GROUNDS, NO_GROUND
from supportable.case.duties.rules import ATTRIBUTIONS, CASE_ENDS, RELATED_ANSWERS
from supportable.case.log.command_types import CloseCase, MakeRequest, RecordEntry
from supportable.case.log.commands import EVERY_TIME
from supportable.case.log.date_input import parse_time
from supportable.case.log.record_details import PRIORITIES
from supportable.errors import UsageError, require_choice
from supportable.policy.engine.clauses import PARTIES
from supportable.trials.goal import GOAL_KEYS

USAGE_BY_RECORD_KIND = {
    "effort": "WHAT --outcome resolved|not-resolved|pending",
    "attribution": "unrelated|unknown|suspected|shown --basis TEXT",
    "reproduction": "appeared|not-appeared (your own test without the component; for a test in support's lab, use `case trial`)",
    "grounds": f"{'|'.join(GROUNDS)} ..., or {NO_GROUND} (those that support gave for its demand)",
    "known-issue": "yes|no",
    "related": "yes|no|unknown",
    "vendor": "TEXT",
    "change": "TEXT",
    "deadline": "PARTY ACT DATE",
    "goal": "every-time, or rate=0.1 alpha=0.05 beta=0.05 background=0",
    "note": "TEXT",
    "issue": "TEXT",
    "owner": "NAME",
    "priority": "|".join(PRIORITIES),
    "ticket": "NUMBER",
}
"""The kinds of record, each with the form of its words."""


class TypedRecord(NamedTuple):
    """A record as a user gives it. `what` is a key of `USAGE_BY_RECORD_KIND`.

    `outcome` belongs to an effort (a troubleshooting step). `basis` and `evidence` (names and digests of files) belong to an attribution:
    a finding on whether a third-party component is the cause.
    """

    what: str
    words: Sequence[str]
    outcome: str = ""
    basis: str = ""
    text: str = ""
    evidence: tuple[tuple[str, str], ...] = ()


def normalise_choice(typed: str) -> str:
    """Normalise a typed choice to lower case with hyphens.

    >>> normalise_choice("Not resolved")
    'not-resolved'
    """
    return "-".join(typed.lower().split())


def find_author(typed: str | None) -> str:
    """Return the author of an entry."""
    if typed is not None:
        return typed
    return next((os.environ[name] for name in ("SUPPORTABLE_PERSON", "USER", "LOGNAME", "USERNAME") if os.environ.get(name)), "")


def now_in_utc() -> str:
    """Return the current time in the log's UTC format."""
    return datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")


def parse_entry_time(typed: str | None, now: str) -> str:
    """Convert a typed time to the log's UTC format, defaulting to `now`."""
    return now if typed is None else parse_time(typed, datetime.now().astimezone())


def make_closing(end: str, by: str, when: str, text: str) -> CloseCase:
    """Return the entry that closes a case. Without `by`, the provider closes it, or the customer withdraws it."""
    require_choice(end, CASE_ENDS, "way to end a case")
    usual_party = CUSTOMER if end == "withdrawn" else PROVIDER
    return CloseCase(end, by or usual_party, when, text)


def make_record(typed: TypedRecord, by: str, when: str, *, read_due: Callable[[str], str]) -> RecordEntry | MakeRequest:
    """Return the entry for a record. `read_due` turns the date of a deadline into YYYY-MM-DD."""
    if typed.what != "deadline":
        return RecordEntry(typed.what, by, when, {"text": typed.text, **_read_details(typed)})
    if len(typed.words) != 3:
        raise UsageError("a deadline needs a party, an action and a date", hint="for example: deadline customer engage-vendor 2026-12-01")
    party, act, due = typed.words
    require_choice(party, PARTIES, "party")
    if act not in ACTS:
        # A deadline for anything other than a known action is a request.
        return MakeRequest(party, _with_text(act, typed.text), by, when, read_due(due))
    return RecordEntry(typed.what, by, when, {"text": typed.text, "party": party, "act": act, "until": read_due(due)})


def _with_text(words: str, text: str) -> str:
    return f"{words}: {text}" if text else words


def _read_details(typed: TypedRecord) -> dict[str, Any]:
    words = " ".join(typed.words)
    if typed.what in ("attribution", "reproduction", "known-issue", "related", "priority", "goal"):
        words = normalise_choice(words)
    match typed.what:
        case "effort":
            return {"effort": words, "outcome": typed.outcome or "pending"}
        case "attribution":
            require_choice(words, ATTRIBUTIONS, "finding about the cause")
            # Without `--basis`, the free text is the basis.
            basis, text = (typed.basis, typed.text) if typed.basis else (typed.text, "")
            return {"attribution": words, "basis": basis, "text": text, "evidence": [list(file) for file in typed.evidence]}
        case "reproduction":
            return {"outcome": words}
        case "known-issue":
            return {"known": words}
        case "related":
            require_choice(words, RELATED_ANSWERS, "answer")
            return {"related": words}
        case "goal":
            return EVERY_TIME if words == "every-time" else _parse_goal(typed.words)
        case "grounds" | "owner" | "priority" | "ticket":
            return {typed.what: words}
    return {"text": _with_text(words, typed.text)}


def _parse_goal(words: Sequence[str]) -> dict[str, float]:
    """Parse words such as `rate=0.1`."""
    goal: dict[str, float] = {}
    for part in words:
        name, _, value = part.partition("=")
        require_choice(name, GOAL_KEYS, "part of a goal")
        try:
            goal[name] = float(value)
        except ValueError:
            raise UsageError(f"`{value}` is not a number", hint=f"use, for example, {name}=0.1") from None
    return goal
