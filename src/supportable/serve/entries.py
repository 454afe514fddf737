"""The kinds of entry in a case, with what each takes: one table for the forms and the API; and checked values -> the command."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, NamedTuple

from supportable.case.commands import PRIORITIES, Arrive, Ask, Close, Command, Correct, Perform, Record, Reopen, Reply
from supportable.case.rules import ENDS
from supportable.policy.clauses import PARTIES, VENDORS
from supportable.serve.deployments import MACHINE
from supportable.serve.learning import FILES, PASTED
from supportable.serve.web.inputs import Input, worded
from supportable.trials.trial import OUTCOMES

PROVIDER = "support-provider"


class Entry(NamedTuple):
    """What the form of a kind is called, and what it takes. A page puts the name of the component in place of `{component}`."""

    title: str
    takes: tuple[Input, ...]


def _one_of(name: str, label: str, choices: Mapping[str, str]) -> Input:
    return Input(name, label, required=True, choices=choices)


def _text(label: str, *, required: bool = True, name: str = "text") -> Input:
    return Input(name, label, "text", required=required, most=20_000)


RELATED = _one_of("related", "Is the issue related to the application?", {"yes": "yes", "no": "no", "unknown": "not known"})
PRIORITY = _one_of("priority", "Priority", worded(PRIORITIES))
_MORE, _WHY = _text("More about it", required=False), _text("Why")
_PARTY, _ACT = _one_of("party", "Who", worded(PARTIES)), Input("act", "What they did", required=True)
_CAUSES = {
    "suspected": "{component} may be the cause",
    "shown": "{component} is believed to be the cause",
    "unrelated": "it is not {component}",
    "unknown": "not known",
}
COMPONENT = Input("component", "Third-party component", help="By id, product, maker or kind. Leave it empty for the suspected one.")
NEW_COMPONENT = (
    Input("product", "Product", help="Its name, if you know it."),
    Input("component_kind", "Kind of component", help="Not needed for a well-known product."),
    Input("maker", "Maker", help="Not needed for a well-known product."),
)
_ROLES = {"reference": "a fully supported laboratory", "subject": "the customer's own system", "other": "another system"}

ENTRIES = {
    "effort": Entry(
        "Something was tried",
        (
            Input("effort", "What was tried", required=True),
            _one_of("outcome", "Did it help?", {"not-resolved": "no", "resolved": "yes, it is resolved", "pending": "not known yet"}),
            _MORE,
        ),
    ),
    "attribution": Entry(
        "What may be the cause", (_one_of("attribution", "Cause", _CAUSES), _text("What points to it", name="basis", required=False))
    ),
    "reproduction": Entry(
        "An attempt without the component",
        (_one_of("outcome", "Without {component}, the issue", {"appeared": "still appeared", "not-appeared": "did not appear"}), _MORE),
    ),
    "known-issue": Entry("Whether it is a known issue", (_one_of("known", "Is it a known issue?", worded(("yes", "no"))), _MORE)),
    "component": Entry("Add a third-party component", NEW_COMPONENT),
    "related": Entry("Whether it is related to the application", (RELATED, _MORE)),
    "act": Entry("Somebody took a step", (_PARTY, _ACT, _MORE)),
    "ask": Entry("Ask for something", (_PARTY._replace(label="Who is asked"), _text("For what"), Input("until", "By which day", "day"))),
    "arrived": Entry("What was asked for has come", (Input("event", "Request", "number", default=0), _MORE)),
    "deadline": Entry("Agree on a deadline", (_PARTY, _ACT, Input("until", "By which day", "day", required=True))),
    "evidence": Entry("New evidence", (FILES, PASTED, MACHINE, Input("deployment", "Or take what is known of a saved deployment"))),
    "fact": Entry(
        "One fact about the deployment",
        (Input("field", "About", required=True), Input("value", "It is", required=True, help="As you would say it: yes, none, VMware.")),
    ),
    "trial": Entry(
        "An attempt to reproduce it",
        (
            Input("deployment", "Where", required=True, help="Keep the laboratory as a deployment first."),
            _one_of("role", "This is", _ROLES),
            _one_of("outcome", "The issue", worded(OUTCOMES)),
            Input("count", "How many attempts", "number", default=1),
            Input("every_time", "The customer sees it every time: two attempts without it decide", "flag"),
            Input("vouched_by", "Who vouches that the laboratory is supported", help="Only where its facts do not show it."),
            _MORE,
        ),
    ),
    "reply": Entry(
        "The other vendor answered",
        (
            _one_of("party", "Which vendor", worded(VENDORS)),
            _one_of("answer", "Its answer", {"accepted": "accepted", "information": "wants to know more", "rejected": "declined"}),
            Input("number", "Its number for the case"),
            Input("engineer", "Its engineer"),
            Input("until", "Next date", "day"),
            _MORE,
        ),
    ),
    "vendor": Entry("Another vendor is involved", (_text("Who, and how"),)),
    "change": Entry("A major component was changed", (_text("What was changed"),)),
    "note": Entry("A note", (_text("Note"),)),
    "owner": Entry("Hand it to a colleague", (Input("owner", "Owner", required=True),)),
    "priority": Entry("Set the priority", (PRIORITY,)),
    "ticket": Entry("Set the ticket number", (Input("ticket", "Number in your ticket system", required=True),)),
    "correct": Entry("Take an entry back", (Input("event", "Entry", "number", required=True), _WHY)),
    "close": Entry("Close the case", (_one_of("end", "How it ended", worded(ENDS)), _MORE)),
    "reopen": Entry("Reopen the case", (_WHY,)),
    "forget": Entry(
        "Remove names and free texts",
        (_text("By which rule"), Input("sure", "Remove them from all entries; this cannot be undone", "flag", required=True)),
    ),
}
KINDS = {kind: tuple(field._replace(label=field.label.format(component="it")) for field in entry.takes) for kind, entry in ENTRIES.items()}
KIND = _one_of("kind", "Kind of entry", {kind: entry.title for kind, entry in ENTRIES.items()})
BESIDE = (
    Input("at", "When it happened", "moment", help="Such as `2026-01-31T14:30:00Z`, `14:30` or `yesterday`. Leave it empty for now."),
    Input("by", "Who says so", choices=worded(PARTIES)),
    Input("attached", "Files that belong to it", "files", help="Kept with the case, up to 10 MB each."),
)
"""What every entry takes."""


def party_of(given: Mapping[str, Any]) -> str:
    """Return who says so: the provider, but for what only the customer does."""
    return str(
        given["by"] or ("customer" if given["kind"] in ("evidence", "fact", "component") or given.get("end") == "withdrawn" else PROVIDER)
    )


def command_of(given: Mapping[str, Any], when: str) -> Command:
    """Return the command of an entry that needs nothing but its own values."""
    kind, by = given["kind"], party_of(given)
    own = {field.name: given[field.name] for field in KINDS[kind]}
    match kind:
        case "act":
            return Perform(when=when, **own)
        case "ask":
            return Ask(by=by, when=when, **own)
        case "arrived":
            return Arrive(by=by, when=when, **own)
        case "reply":
            return Reply(when=when, **own)
        case "close":
            return Close(by=by, when=when, **own)
        case "correct":
            return Correct(event=own["event"], why=own["text"], by=by, when=when)
        case "reopen":
            return Reopen(why=own["text"], by=by, when=when)
    return Record(what=kind, by=by, when=when, details=own)
