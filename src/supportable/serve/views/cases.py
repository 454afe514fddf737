"""The case pages: the list, one case with its current duties and options, its letter, and its hand-over."""

from __future__ import annotations

from functools import partial

from starlette.responses import Response

from supportable.case import casework, words
from supportable.case.duties import actions
from supportable.case.duties.answers import overall_of, stack_of, vendor_line
from supportable.case.duties.case_policy import case_vendors
from supportable.case.duties.components import describe_component
from supportable.case.duties.relationships import is_third_party_cluster
from supportable.case.evidence import case_headline
from supportable.case.letters.letter_due import is_about, letters_due
from supportable.case.letters.letter_forms import FORMS
from supportable.case.log.case_file import CaseFile
from supportable.case.log.date_input import local_time
from supportable.case.log.events import REMOVED_TEXT
from supportable.case.log.state import reproduction_of
from supportable.case.log.timeline import effective_events, retracted_events
from supportable.case.output import brief, html, ticket_fields
from supportable.evidence.names import issuer_name
from supportable.evidence.names.keys import label
from supportable.facts.component import CLUSTER_SERVICE
from supportable.facts.third_party import components_of
from supportable.serve import clock
from supportable.serve.use_cases import cases, components, deployments, entries, letters
from supportable.serve.use_cases.intake import EVIDENCE_MAX
from supportable.serve.views.case_form import entry_form, with_names
from supportable.serve.views.case_step import list_step_buttons
from supportable.serve.views.deployments import in_frame
from supportable.serve.views.frame import PAGE, SAVE, go_to, show, show_report
from supportable.serve.web.calls import Call, Route, download
from supportable.serve.web.inputs import Input
from supportable.serve.work import tasks

_SHOW = Input("show", "Show", choices={"mine": "My work", "open": "All open", "late": "Late", "all": "All"}, default="mine")
_WORDS = Input(
    "words",
    "Or describe the deployment",
    "text",
    required=True,
    maximum=1_000,
    help="Such as `RHEL 9 Pacemaker with DRBD`.",
    is_redacted=True,
)
_SYSTEM = Input("system", "Ticket system", required=True, choices={key: system.name for key, system in ticket_fields.SYSTEMS.items()})
_OWN = tuple(Input(name, f"For {system.name}: {what}") for system in ticket_fields.SYSTEMS.values() for name, what in system.needs.items())

_CAUSE = {
    "unknown": "not known whether it is the cause",
    "suspected": "may be the cause",
    "shown": "believed to be the cause",
    "unrelated": "ruled out",
}
_REMOVAL = {
    "suggested": "removal was suggested",
    "requested": "removal was requested",
    "declined": "removal was declined",
    "done": "removed",
}
_WITHOUT = {"requested": "a reproduction was requested", "appears": "the issue appears without it", "gone": "the issue is gone without it"}


def _list(call: Call) -> Response:
    today, sought = clock.today(), call.given.get("find", "")
    every = [
        row
        for row in brief.by_urgency(cases.listed(call), today)
        if any(sought.casefold() in str(text).casefold() for text in (row.case, *map(row.summary.get, ("title", "ticket", "deployment"))))
    ]
    still = [row for row in every if row.summary["status"] == "open"]
    # Cases without an owner are in everybody's list.
    mine = [row for row in still if str(row.summary.get("owner", "")).casefold() in ("", call.who.person.casefold())]
    lists = {"mine": mine, "open": still, "late": [row for row in still if brief.is_late(row.summary, today)], "all": every}
    given = {"show": "mine", "page": 1, "find": "", **call.given}
    stored = cases.OPENING[0]._replace(label="Affected deployment", choices=deployments.names(call))
    owner = [deployments.owner_field(call)] if call.who.acting("write").owners else []
    return show(
        call,
        "cases",
        owner=owner,
        lists=lists,
        names=_SHOW.choices,
        given=given,
        today=today,
        chooser=stored,
        described=_WORDS,
        exported=cases.EXPORTED,
    )


def _choose(call: Call) -> Response:
    return go_to("deployments", call["deployment"], "new-case")


def _describe(call: Call) -> Response:
    return go_to("deployments", deployments.create(call).id, "new-case")


def _new(call: Call) -> Response:
    stored = deployments.load(call)
    answer = deployments.advice_for(call, stored.known).answer
    fields = {field.name: field for field in cases.OPENING}
    issuer = fields["issuer"]._replace(choices={vendor: issuer_name(vendor) for vendor in answer.involved}, required=True, help="")
    other_issuer = issuer._replace(required=False, help="Leave it empty for the vendor of the application or the cluster.")
    deployment = stored.known.reading.deployment
    vendors = case_vendors(deployment, answer.involved)
    there = {component.id: describe_component(component) for vendor in vendors or [""] for component in components_of(deployment, vendor)}
    first = [fields["issue"], fields["related"], *([issuer] if len(vendors) > 1 else [])]
    first += [*([fields["component"]._replace(choices=there, help="")] if there else []), fields["ticket"], fields["priority"]]
    other = [field._replace(choices=components.kinds()) if field.name == "component_kind" else field for field in entries.NEW_COMPONENT]
    more = [fields["owner"], fields["as_of"], fields["document"], *([] if issuer in first else [other_issuer])]
    return show(call, "case_new", fields=first, other=other, more=more, **in_frame(call, stored))


def _open(call: Call) -> Response:
    return go_to("cases", cases.open_case(call).id)


def _import(call: Call) -> Response:
    return go_to("cases", cases.import_case(call))


def _shown(case: CaseFile) -> str:
    """Return the component id to pass on in links and forms, or an empty string if the case has only one."""
    return case.component.id if len(case.components) > 1 else ""


def _component_summary(view: CaseFile) -> str:
    """Return a one-line summary of what is recorded about a component."""
    state = view.ledger.state
    parts = [_CAUSE[state.attribution], _REMOVAL.get(state.removal), _WITHOUT.get(state.without)]
    parts += [f"referred to {view.component.vendor}"] if (actions.PROVIDER, view.component.referral) in state.done else []
    return "; ".join(filter(None, parts))


def _case_page(call: Call) -> Response:
    case = cases.load(call)
    return show(
        call,
        "case",
        case=case,
        shown=_shown(case),
        views=[
            case.about(component)
            for component in case.components
            if component != CLUSTER_SERVICE or is_third_party_cluster(case.deployment)
        ],
        described=describe_component,
        course=_component_summary,
        letters=letters_due(case),
        step_buttons=list_step_buttons(case),
        acts=actions,
        headline=case_headline(case),
        overall_of=overall_of,
        stack_of=stack_of,
        vendor_line=vendor_line,
        receipt=cases.receipt_of(case),
        entry=entry_form(call, case),
        recorded=call.given.get("recorded") == case.log[-1].number,
        consequences=[*cases.consequences(call, case), *cases.warn_of_attachments(call, case)],
        objections=case.conduct(clock.today()),
        in_doubt=case.in_doubt(),
        struck=retracted_events(case.log),
        packs=case.sources,
        missing={
            finding.clause.id: tuple(dict.fromkeys(label(read.field) for read in finding.missing))
            for finding in case.verdict.findings
            if finding.clause.kind == "duty"
        },
        words=words,
        removed=REMOVED_TEXT,
    )


def _add(call: Call) -> Response:
    case = cases.add_entry(call, [call["receipt"]])
    return go_to("cases", case.id, component=_shown(case), recorded=case.log[-1].number)


def _hand_over(call: Call) -> Response:
    case = cases.load(call)
    with call.cases() as store:
        verified = casework.verify_case(store, case.id, "", call.console.question().cache)
    replies = [
        words.event_words(case.log[event.number - 1])
        for event in effective_events(case.log)
        if event.kind == "answered" and is_about(event, case)
    ]
    return show(
        call,
        "case_hand_over",
        case=case,
        overall_of=overall_of,
        shown=_shown(case),
        replies=replies,
        packet=(with_names(cases.PACKET[0], case)._replace(default=case.component.party, help=""), cases.PACKET[1]),
        ticket=(_SYSTEM, *_OWN),
        log=cases.download_log(call),
        verified=verified,
    )


def _letter(call: Call) -> Response:
    case = cases.load(call)
    choice, letter = letters.letter_of(call, case)
    if call.given.get("format"):
        return letters.as_file(case, choice, letter, call["format"])
    shown = letter.due.component.id if letter and _shown(case) else _shown(case)
    return show(
        call, "case_letter", case=case, shown=shown, overall_of=overall_of, choice=choice, letter=letter, people=letters.PEOPLE, forms=FORMS
    )


def _ticket(call: Call) -> Response:
    case = cases.load(call)
    return download(ticket_fields.document(case, call["system"], call.given), f"{case.id}-{call['system']}.json")


def _report(call: Call, *, kind: str) -> Response:
    case, reports, today = cases.load(call), html.Report(0, local_time), clock.today()
    if kind == "courses":
        store, cache = call.console.folder.cases_of(call.who.tenant), call.console.question().cache
        task = partial(tasks.rehearsal, store, case.id, component=case.component.id, cache=cache)
        report = call.console.report((kind, call.who.tenant, cases.receipt_of(case), case.component.id), task)
    elif kind == "conduct":
        report = {"html": reports.conduct(case, case.conduct(today), today)}
    else:
        report = {"html": reports.reproduction(case, reproduction_of(case.ledger))}
    return show_report(call, report, template="case_frame", name=f"{case.id}-{kind}", case=case, shown=_shown(case))


_CASE_PATH, _RECEIPT = "/cases/{case}", Input("receipt", "Receipt", required=True)
ROUTES = (
    Route("GET /cases", _list, (_SHOW, PAGE, Input("find", "Find"))),
    Route("POST /cases", _import, (cases.EXPORTED,), body_max=cases.EXPORTED_MAX, back=_list, all_owners=True),
    Route("GET /new-case", _choose, cases.OPENING[:1], back=_list),
    Route("POST /new-case", _describe, (_WORDS, deployments.NAME, deployments.OWNER), back=_list),
    Route("GET /deployments/{deployment}/new-case", _new),
    Route("POST /deployments/{deployment}/new-case", _open, cases.OPENING, back=_new),
    Route(f"GET {_CASE_PATH}", _case_page, (Input("recorded", "Entry", "number"),)),
    Route(
        f"POST {_CASE_PATH}",
        _add,
        (entries.KIND, *entries.COMMON_INPUTS, _RECEIPT),
        kinds=entries.KINDS,
        body_max=EVIDENCE_MAX,
        back=_case_page,
    ),
    Route(f"GET {_CASE_PATH}/letter", _letter, letters.TAKES, back=_letter),
    Route(f"GET {_CASE_PATH}/hand-over", _hand_over),
    Route(f"POST {_CASE_PATH}/hand-over", cases.packet, cases.PACKET, needs="read", back=_hand_over),
    Route(f"POST {_CASE_PATH}/export", cases.export, needs="read"),
    Route(f"GET {_CASE_PATH}/ticket", _ticket, (_SYSTEM, *_OWN), back=_hand_over),
    Route(f"GET {_CASE_PATH}/files/{{digest}}", cases.attached),
    *(Route(f"GET {_CASE_PATH}/{kind}", partial(_report, kind=kind), (SAVE,)) for kind in ("conduct", "trials", "courses")),
)
