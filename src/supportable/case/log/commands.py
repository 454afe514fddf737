"""Validates a command against the log of a support case, and turns it into the next event of that log.

`make_opening_event` makes the first event, and `make_event` each later one. `CloseCase("resolved", by, when)` becomes a `closed` event with
the body `{"end": "resolved", "by": ..., "when": ..., "text": ""}`. Neither stores anything.

An action that the policy does not allow is recorded like any other, because it happened. Only invalid input is rejected.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from supportable.case.duties.actions import ACTS
from supportable.case.duties.components import components_in, is_of_a_component
from supportable.case.duties.rules import CASE_ENDS, RELATED_ANSWERS, Duty
from supportable.case.log import command_types
from supportable.case.log.act_names import act_named, check_act, normalise_name
from supportable.case.log.events import Event, chain_event, is_time
from supportable.case.log.input_checks import require_date, require_text
from supportable.case.log.ledger import Environment
from supportable.case.log.record_details import read_record_details
from supportable.case.log.state import ledger_of, open_requests
from supportable.case.log.timeline import entries_of, retracted_events
from supportable.case.printed_commands import case_command
from supportable.errors import CaseError, UsageError, require_choice
from supportable.facts.component import CLUSTER_SERVICE, Component
from supportable.policy.engine.clauses import PARTIES, VENDORS
from supportable.redaction.text import redact_values
from supportable.trials.trial import OUTCOMES

ROLES = ("subject", "reference", "other")
"""What the environment of a trial is: the system with the issue, a lab that is meant to be fully supported, or neither."""
VENDOR_REPLIES = ("accepted", "information", "rejected")
"""The replies of another vendor, in the terms of TSANet Connect."""
TRIALS_MAX = 10_000
EVERY_TIME = {"rate": 0.9}
"""The goal for an issue that appears every time. Two trials without it are conclusive, without assuming a rate of exactly 1."""


ERASABLE_FIELDS = (
    "title",
    "text",
    "basis",
    "reason",
    "effort",
    "person",
    "owner",
    "engineer",
    "evidence",
    "files",
    "read",
    "unread",
    "vouched_by",
)
"""The body fields with names or free text. They are hashed separately so that they can be erased."""


_NO_DETAILS = command_types.EntryDetails()


def make_opening_event(
    case: str, at: str, opening: Mapping[str, Any], salt: str = "", entry_details: command_types.EntryDetails = _NO_DETAILS
) -> Event:
    """Return the first event of a case. Raise `UsageError` if the issue is empty."""
    if not str(opening.get("title", "")).strip():
        raise UsageError("a case needs a description of the issue", hint='describe it in one sentence: `--issue "..."`')
    related = str(opening.get("related", "unknown"))
    require_choice(related, RELATED_ANSWERS, "answer to whether the issue is related to the provider's product")
    return chain_event((), case, at, "opened", redact_values({**opening, **_author_and_files(entry_details)}), salt, ERASABLE_FIELDS)


def _author_and_files(entry_details: command_types.EntryDetails) -> dict[str, Any]:
    details = {"person": entry_details.person, "files": [list(entry) for entry in entry_details.files]}
    return {name: value for name, value in details.items() if value}


def make_event(
    log: Sequence[Event],
    duties: Iterable[Duty],
    command: command_types.CaseCommand,
    at: str,
    salt: str = "",
    entry_details: command_types.EntryDetails = _NO_DETAILS,
    component: Component = CLUSTER_SERVICE,
    store: str = "",
) -> Event:
    """Return the event that a command adds at time `at`.

    `duties` are the policy's rules for the parties; they may name actions of their own. `component` is the third-party product that the
    entry is about, if it is about one. `salt` makes the event's free text erasable, and `store` is only for commands in error messages.
    Raises `UsageError` for invalid values, and `CaseError` if the state of the case does not allow the command.
    """
    _check_open_or_closed(log, command, store)
    if not is_time(command.when):
        raise UsageError(f"`{command.when}` is not a time", hint="use the format 2026-11-25T15:46:00Z")
    if command.when > at:
        raise CaseError(f"{command.when} is in the future (it is now {at})", hint="record it after it has happened")
    if not isinstance(command, command_types.PerformAct | command_types.RecordReply):
        require_choice(command.by, PARTIES, "party")

    duties = tuple(duties)
    kind, body = _make_body(log, duties, command, component)
    # The policy may define further actions for certain kinds of component.
    component_acts = {duty.clause.act for duty in duties if duty.clause.components} - ACTS.keys()
    # An entry that names no component is read as one about the cluster service.
    if component != CLUSTER_SERVICE and (is_of_a_component(kind, body) or body.get("act") in component_acts):
        body["component"] = component.plain()
    if isinstance(command, command_types.ReopenCase | command_types.CloseCase):
        previous = _last_close_or_reopen(log)
        if previous is not None:
            # Closing and reopening must alternate, even if the writers' clocks disagree.
            body["when"] = max(command.when, str(previous.body["when"]))
    return chain_event(log, log[0].case, at, kind, redact_values({**body, **_author_and_files(entry_details)}), salt, ERASABLE_FIELDS)


def _check_open_or_closed(log: Sequence[Event], command: command_types.CaseCommand, store: str) -> None:
    """Refuse to reopen an open case, or to go on working on a closed one."""
    case, closing = log[0].case, closed_by(log)
    is_note = isinstance(command, command_types.RecordEntry) and command.what in ("note", "issue")
    is_amendment = isinstance(command, command_types.RetractEntry | command_types.ReopenCase | command_types.EraseTexts)
    if closing is not None and not is_note and not is_amendment:
        reopen = case_command("reopen", case, "--why", "...", store=store)
        raise CaseError(
            f"case `{case}` was closed on {str(closing.body['when'])[:10]}",
            hint=f"only notes and corrections can be added; to continue: `{reopen}`",
            form_hint="only notes and corrections can be added; to continue, reopen it",
        )
    if closing is None and isinstance(command, command_types.ReopenCase):
        raise CaseError(f"case `{case}` is already open", hint="see `supportable case --help` for the commands that add to it")


def closed_by(log: Sequence[Event]) -> Event | None:
    """Return the event that closed a case, `None` while it is open."""
    last = _last_close_or_reopen(log)
    return last if last is not None and last.kind == "closed" else None


def _last_close_or_reopen(log: Sequence[Event]) -> Event | None:
    retracted = retracted_events(log)
    for event in log[::-1]:
        if event.kind in ("closed", "reopened") and event.number not in retracted:
            return event
    return None


def _make_body(
    log: Sequence[Event], duties: tuple[Duty, ...], command: command_types.CaseCommand, component: Component
) -> tuple[str, dict[str, Any]]:
    """Validate what is particular to a command, and return the kind and body of its event."""
    match command:
        case command_types.RecordEntry():
            details = read_record_details(log, command, component)
            return "recorded", {"what": command.what, "by": command.by, "when": command.when, **details}
        case command_types.PerformAct():
            party = normalise_name(command.party, PARTIES)
            act = act_named(command.act, party, duties, component)
            check_act(party, act, duties, component)
            return "acted", {"party": party, "act": act, "when": command.when, "text": command.text}
        case command_types.RecordTrials():
            return "tried", _trial_body(log, command)
        case command_types.CloseCase():
            require_choice(command.end, CASE_ENDS, "way to end a case")
            if command.end == "withdrawn" and command.by != "customer":
                raise UsageError("only the customer can withdraw a case", hint=f"a case can end as: {', '.join(CASE_ENDS)}")
            return "closed", {"end": command.end, "by": command.by, "when": command.when, "text": command.text}
        case command_types.MakeRequest():
            require_choice(command.party, PARTIES, "party")
            require_text({"text": command.text}, "text", "describe what is requested")
            if command.until:
                require_date(command.until)
            return "asked", {"party": command.party, "text": command.text, "until": command.until, "by": command.by, "when": command.when}
        case command_types.FulfilRequest():
            request_number = _find_open_request(log, command.event)
            return "arrived", {"event": request_number, "by": command.by, "when": command.when, "text": command.text}
        case command_types.RecordReply():
            return "answered", _reply_body(command)
        case command_types.RetractEntry():
            _check_correction(log, command.event)
            require_text({"why": command.why}, "why", 'explain why it was a mistake: `--why "..."`')
            return "corrected", {"event": command.event, "by": command.by, "when": command.when, "text": command.why}
        case command_types.ReopenCase():
            require_text({"why": command.why}, "why", 'explain why the case is reopened: `--why "..."`')
            return "reopened", {"by": command.by, "when": command.when, "text": command.why}
        case command_types.AddEvidence():
            return "judged", {**command.event_body, "by": command.by, "when": command.when}
        case command_types.EraseTexts():
            return "removed", {**command.event_body, "by": command.by, "when": command.when, "text": command.why}


def _find_open_request(log: Sequence[Event], event: int) -> int:
    """Return the event number of the request being fulfilled. Raise if it is not open or is ambiguous."""
    text_by_event = open_requests(log)
    if event in text_by_event:
        return event
    if not event and len(text_by_event) == 1:
        return next(iter(text_by_event))
    if event:
        problem = f"event {event} is not an open request"
    elif text_by_event:
        problem = "several requests are open"
    else:
        problem = "no request is open"
    open_list = "; ".join(f"{number}: {text}" for number, text in text_by_event.items())
    hint = f"open requests: {open_list}" if open_list else "record it as a note: `record CASE note ...`"
    raise CaseError(problem, hint=hint)


def _reply_body(command: command_types.RecordReply) -> dict[str, Any]:
    require_choice(command.party, VENDORS, "vendor")
    require_choice(command.answer, VENDOR_REPLIES, "vendor reply")
    if command.until:
        require_date(command.until)
    return {**command._asdict(), "by": command.party}


def _check_correction(log: Sequence[Event], number: int) -> None:
    if number == 1:
        hint = "use `case evidence` to add evidence, or `case record CASE related ...`"
        raise CaseError("the opening event cannot be corrected", hint=hint)
    event = next((event for event in log if event.number == number), None)
    if event is None:
        raise UsageError(f"event {number} does not exist", hint=f"the last event is number {log[-1].number}")
    retracted = retracted_events(log)
    if number in retracted:
        raise CaseError(f"event {number} has already been corrected", hint="to restore it, correct the correction")
    if event.kind == "removed":
        raise CaseError("erased text cannot be restored", hint="record it again")
    if event.kind != "judged":
        return
    later_evidence = [later.number for later in log[number:] if later.kind == "judged"]
    unretracted = [later for later in later_evidence if later not in retracted]
    if unretracted:
        hint = f"correct event {unretracted[-1]} first, then this one, and add the later evidence again"
        raise CaseError(f"the facts of event {number} are included in the evidence of event {unretracted[-1]}", hint=hint)


def _trial_body(log: Sequence[Event], command: command_types.RecordTrials) -> dict[str, Any]:
    environment = command.environment
    require_choice(command.outcome, OUTCOMES, "outcome of a trial")
    require_choice(environment.role, ROLES, "role of an environment")
    if not 1 <= command.trials <= TRIALS_MAX:
        raise UsageError(f"{command.trials} trials cannot be recorded", hint=f"specify a count from 1 to {TRIALS_MAX:,}")
    _check_environment_unchanged(log, environment)
    body: dict[str, Any] = {
        "environment": environment.to_json(),
        "outcome": command.outcome,
        "by": command.by,
        "when": command.when,
        "trials": command.trials,
        "reason": command.reason,
        "evidence": [list(entry) for entry in command.evidence],
        "components": [list(entry) for entry in command.components],
    }
    if command.vouched_by:
        body["vouched_by"] = command.vouched_by
    return body


def _check_environment_unchanged(log: Sequence[Event], environment: Environment) -> None:
    """Refuse trials under the name of an environment that had other facts in earlier trials."""
    for component in components_in(entries_of(log)):
        ledger = ledger_of(log, component)
        earlier = ledger.environments.get(environment.name)
        if earlier is None or earlier.digest == environment.digest:
            continue
        if earlier.role == "reference" and not earlier.is_reference:
            continue  # A lab that did not count as fully supported can be described again.
        number = next(attempt.number for attempt in ledger.attempts if attempt.environment == earlier.name)
        raise CaseError(
            f"environment `{environment.name}` had a different deployment in the trials of event {number}",
            hint="use another name for the changed environment (`--environment NAME`); its trials are counted separately",
            form_hint="save the changed environment as another deployment; its trials are counted separately",
        )
