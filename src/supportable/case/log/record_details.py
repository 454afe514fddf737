"""Validates the details of a `RecordEntry`: an entry in a support case that is no action, such as a finding, a deadline or a note.

An effort is a troubleshooting step. Its details `{"effort": "restart", "outcome": "pending"}` pass, and gain `first`: the number of the
event that first named the restart. An attribution says whether a third-party component is the cause. Grounds are the reasons that
support gave for a demand, and a goal says how rare an issue the attempts to reproduce it must detect.
"""

from collections.abc import Sequence
from typing import Any

from supportable.case.duties.components import is_about
from supportable.case.duties.grounds import COMMAND_BY_GROUND, GROUNDS, NO_GROUND, parse_grounds
from supportable.case.duties.rules import ATTRIBUTIONS, EFFORT_OUTCOMES, RELATED_ANSWERS
from supportable.case.log.command_types import RecordEntry
from supportable.case.log.events import Event
from supportable.case.log.input_checks import require_date, require_text
from supportable.case.log.state import ledger_of
from supportable.case.log.timeline import effective_events
from supportable.errors import CaseError, require_choice
from supportable.facts.component import Component
from supportable.policy.engine.clauses import PARTIES
from supportable.redaction.text import redact
from supportable.trials.goal import GOAL_KEYS, TrialThresholds, check_goal

PRIORITIES = ("urgent", "high", "normal", "low")
REPRODUCTIONS = ("appeared", "not-appeared")

_DETAILS: dict[str, tuple[str, ...]] = {
    "effort": ("effort", "outcome", "text"),
    "attribution": ("attribution", "basis", "evidence"),
    "grounds": ("grounds",),
    "related": ("related", "text"),
    "reproduction": ("outcome", "text"),
    "known-issue": ("known", "text"),
    "vendor": ("text",),
    "change": ("text",),
    "deadline": ("party", "act", "until"),
    "goal": GOAL_KEYS,
    "note": ("text",),
    "issue": ("text",),
    "owner": ("owner",),
    "priority": ("priority",),
    "ticket": ("ticket",),
}
"""The fields of each kind of record."""


def read_record_details(log: Sequence[Event], command: RecordEntry, component: Component) -> dict[str, Any]:
    """Return the fields of a record's event, or raise `UsageError` or `CaseError`. Details that its kind does not have are dropped."""
    require_choice(command.what, tuple(_DETAILS), "kind of record")
    details = {name: command.details[name] for name in _DETAILS[command.what] if name in command.details}
    if command.what == "effort":
        require_choice(str(details.get("outcome", "")), EFFORT_OUTCOMES, "outcome of an effort")
        require_text(details, "effort", "describe what was tried")
        details["first"] = _find_first_mention(log, redact(details["effort"]))
    elif command.what == "attribution":
        require_choice(str(details.get("attribution", "")), ATTRIBUTIONS, "finding about the cause")
    elif command.what == "grounds":
        require_text(details, "grounds", f"specify `{NO_GROUND}`, or some of: {', '.join(GROUNDS)}")
        grounds = list(parse_grounds(details["grounds"].split()))
        details = {"grounds": grounds, "demand": _find_demand(log, command.when, component, grounds)}
    elif command.what == "related":
        require_choice(str(details.get("related", "")), RELATED_ANSWERS, "answer to whether the issue is related to the provider's product")
    elif command.what == "reproduction":
        require_choice(str(details.get("outcome", "")), REPRODUCTIONS, "outcome of a reproduction without the component")
    elif command.what == "known-issue":
        require_choice(str(details.get("known", "")), ("yes", "no"), "answer to whether it is a known issue")
    elif command.what == "deadline":
        require_choice(str(details.get("party", "")), PARTIES, "party")
        require_text(details, "act", "specify the action that is due")
        require_date(str(details.get("until", "")))
    elif command.what == "goal":
        _check_no_trials(log)
        check_goal(TrialThresholds.from_json(details))
    elif command.what == "priority":
        require_choice(str(details.get("priority", "")), PRIORITIES, "priority")
    else:
        main_field = _DETAILS[command.what][0]
        require_text(details, main_field, "provide the text to record")
    # Every kind of record may have a remark.
    if command.details.get("text"):
        details["text"] = command.details["text"]
    return details


def _check_no_trials(log: Sequence[Event]) -> None:
    if ledger_of(log).state.reproduction != "none":
        raise CaseError(
            "the goal cannot be changed after trials have been recorded",
            hint="its error rates hold only if it is set first: go on without it, or retract the trials with `case correct`",
        )


def _find_demand(log: Sequence[Event], when: str, component: Component, grounds: Sequence[str]) -> int:
    """Return the number of the provider's latest demand at a time, for which it gave these grounds."""
    for event in reversed(effective_events(log)):
        if event.is_demand and event.when <= when and is_about(event.kind, event.body, component):
            return int(event.number)
    hint = "record the demand first, as an action of the provider"
    if grounds:
        entries = " and ".join(f"`{COMMAND_BY_GROUND[ground]}`" for ground in grounds)
        hint += f"; without a demand, use {entries}"
    raise CaseError("no demand of support is recorded up to that time", hint=hint)


def _find_first_mention(log: Sequence[Event], effort: str) -> int:
    """Return the event that first named an effort. This links its outcomes even after the names are erased."""
    for event in log:
        if event.body.get("what") == "effort" and event.body["effort"] == effort:
            return int(event.body.get("first", event.number))
    return log[-1].number + 1  # The event that is being written.
