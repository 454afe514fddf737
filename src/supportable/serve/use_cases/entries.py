"""The kinds of entry in the log of a support case, with their inputs. The forms and the API share them.

`ENTRY_FORMS` declares each kind, and `command_of` turns the inputs of a request into the command that the log stores. For example, the
kind "reopen" has one input, the reason, and becomes a `ReopenCase`. A *party* is one of those involved, such as the customer or the
support provider.
"""

from collections.abc import Mapping
from typing import Any, NamedTuple

from supportable.case.duties.grounds import GROUNDS, NO_GROUND
from supportable.case.duties.rules import CASE_ENDS
from supportable.case.log import command_types
from supportable.case.log.next_step import OWN_PRODUCT
from supportable.case.log.record_details import PRIORITIES
from supportable.policy.engine.clauses import PARTIES, VENDORS
from supportable.serve.use_cases.deployments import MACHINE
from supportable.serve.use_cases.intake import FILES, PASTED
from supportable.serve.web.inputs import Input, label_choices
from supportable.trials.trial import OUTCOMES

PROVIDER = "support-provider"


class EntryForm(NamedTuple):
    """The title and inputs of one kind of entry. Pages replace `{component}` with the name of the component."""

    title: str
    inputs: tuple[Input, ...]


def _one_of(name: str, label: str, choices: Mapping[str, str]) -> Input:
    return Input(name, label, required=True, choices=choices)


def _text(label: str, *, required: bool = True, name: str = "text") -> Input:
    return Input(name, label, "text", required=required, maximum=20_000)


RELATED = _one_of("related", f"Does the issue involve {OWN_PRODUCT}?", {"yes": "yes", "no": "no", "unknown": "not known"})
PRIORITY = _one_of("priority", "Priority", label_choices(PRIORITIES))
_DETAILS, _WHY = _text("Details", required=False), _text("Reason")
_PARTY, _ACT = _one_of("party", "Party", label_choices(PARTIES)), Input("act", "Action", required=True)
_CAUSES = {
    "suspected": "{component} may be the cause",
    "shown": "{component} is believed to be the cause",
    "unrelated": "{component} is ruled out",
    "unknown": "not known",
}
COMPONENT = Input("component", "Third-party component", help="By id, product, maker or kind. Leave it empty for the suspected one.")
NEW_COMPONENT = (
    Input("product", "Product", help="Its name, if you know it."),
    Input("component_kind", "Kind of component", help="Not needed for a well-known product."),
    Input("maker", "Maker", help="Not needed for a well-known product."),
)
_ROLES = {"reference": "a fully supported lab", "subject": "the customer's own system", "other": "another system"}

ENTRY_FORMS = {
    "effort": EntryForm(
        "Troubleshooting step",
        (
            Input("effort", "What was tried", required=True),
            _one_of("outcome", "Did it help?", {"not-resolved": "no", "resolved": "yes, it is resolved", "pending": "not known yet"}),
            _DETAILS,
        ),
    ),
    "attribution": EntryForm(
        "Suspected cause", (_one_of("attribution", "Cause", _CAUSES), _text("Supporting evidence", name="basis", required=False))
    ),
    "reproduction": EntryForm(
        "Test without the component",
        (_one_of("outcome", "Without {component}, the issue", {"appeared": "still appeared", "not-appeared": "did not appear"}), _DETAILS),
    ),
    "grounds": EntryForm(
        "Grounds for a demand",
        (Input("grounds", "What support said", required=True, help=f"`{NO_GROUND}`, or some of: {' '.join(GROUNDS)}."), _DETAILS),
    ),
    "known-issue": EntryForm("Known issue", (_one_of("known", "Is it a known issue?", label_choices(("yes", "no"))), _DETAILS)),
    "component": EntryForm("Add a third-party component", NEW_COMPONENT),
    "related": EntryForm("Relation to the provider's product", (RELATED, _DETAILS)),
    "act": EntryForm("Action by a party", (_PARTY, _ACT, _DETAILS)),
    "ask": EntryForm(
        "New request", (_PARTY._replace(label="Requested from"), _text("What is requested"), Input("until", "Due date", "day"))
    ),
    "arrived": EntryForm("Request fulfilled", (Input("event", "Request", "number", default=0), _DETAILS)),
    "deadline": EntryForm("Agree on a deadline", (_PARTY, _ACT, Input("until", "Due date", "day", required=True))),
    "evidence": EntryForm("New evidence", (FILES, PASTED, MACHINE, Input("deployment", "Or use the facts of a saved deployment"))),
    "fact": EntryForm(
        "Fact about the deployment",
        (
            Input("field", "Fact", required=True),
            Input("value", "Value", required=True, help="For example: yes, none, VMware.", is_redacted=True),
        ),
    ),
    "trial": EntryForm(
        "Reproduction attempt",
        (
            Input("deployment", "Environment", required=True, help="Save the lab as a deployment first."),
            _one_of("role", "Type of environment", _ROLES),
            _one_of("outcome", "The issue", label_choices(OUTCOMES)),
            Input("count", "Number of attempts", "number", default=1),
            Input("every_time", "The customer sees it every time: two attempts without the issue are conclusive", "flag"),
            Input("vouched_by", "Who confirms that the lab is supported", help="Only needed if its facts do not show that."),
            _DETAILS,
        ),
    ),
    "reply": EntryForm(
        "Reply from the other vendor",
        (
            _one_of("party", "Vendor", label_choices(VENDORS)),
            _one_of("answer", "Reply", {"accepted": "accepted", "information": "requested more information", "rejected": "declined"}),
            Input("number", "Their case number"),
            Input("engineer", "Their engineer"),
            Input("until", "Next date", "day"),
            _DETAILS,
        ),
    ),
    "vendor": EntryForm("Another vendor is involved", (_text("Which vendor, and how"),)),
    "change": EntryForm("A major component was changed", (_text("What was changed"),)),
    "note": EntryForm("Note", (_text("Note"),)),
    "issue": EntryForm("Describe the issue", (_text("What does not work"),)),
    "owner": EntryForm("Assign to a colleague", (Input("owner", "Assigned to", required=True),)),
    "priority": EntryForm("Set the priority", (PRIORITY,)),
    "ticket": EntryForm("Set the ticket number", (Input("ticket", "Ticket number", required=True),)),
    "correct": EntryForm("Retract an entry", (Input("event", "Entry", "number", required=True), _WHY)),
    "close": EntryForm("Close the case", (_one_of("end", "Outcome", label_choices(CASE_ENDS)), _DETAILS)),
    "reopen": EntryForm("Reopen the case", (_WHY,)),
    "forget": EntryForm(
        "Remove names and free text",
        (_text("Reason or retention rule"), Input("sure", "Remove them from all entries; this cannot be undone", "flag", required=True)),
    ),
}
INPUTS_BY_KIND = {
    kind: tuple(field._replace(label=field.label.format(component="it")) for field in entry.inputs) for kind, entry in ENTRY_FORMS.items()
}
"""The inputs of each kind, with "it" in place of the component's name."""
KIND = _one_of("kind", "Kind of entry", {kind: entry.title for kind, entry in ENTRY_FORMS.items()})
COMMON_INPUTS = (
    Input("at", "When it happened", "moment", help="Such as `2026-01-31T14:30:00Z`, `14:30` or `yesterday`. Leave it empty for now."),
    Input("by", "Reported by", choices=label_choices(PARTIES)),
    Input("attached", "Attachments", "files", help="Stored with the case, up to 10 MB each."),
)
"""The inputs that every entry accepts."""


def party_of(given: Mapping[str, Any]) -> str:
    """Return the party that reports an entry: by default the provider, except for actions that only the customer takes."""
    if given["by"]:
        return str(given["by"])
    if given["kind"] in ("evidence", "fact", "component") or given.get("end") == "withdrawn":
        return "customer"
    return PROVIDER


def command_of(given: Mapping[str, Any], when: str) -> command_types.CaseCommand:
    """Return the command for an entry that depends only on its own inputs."""
    kind, by = given["kind"], party_of(given)
    inputs = {field.name: given[field.name] for field in INPUTS_BY_KIND[kind]}
    match kind:
        case "act":
            return command_types.PerformAct(when=when, **inputs)
        case "ask":
            return command_types.MakeRequest(by=by, when=when, **inputs)
        case "arrived":
            return command_types.FulfilRequest(by=by, when=when, **inputs)
        case "reply":
            return command_types.RecordReply(when=when, **inputs)
        case "close":
            return command_types.CloseCase(by=by, when=when, **inputs)
        case "correct":
            return command_types.RetractEntry(event=inputs["event"], why=inputs["text"], by=by, when=when)
        case "reopen":
            return command_types.ReopenCase(why=inputs["text"], by=by, when=when)
    return command_types.RecordEntry(what=kind, by=by, when=when, details=inputs)
