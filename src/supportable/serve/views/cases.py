"""The pages of support cases: the list, a new case, one case with its duties and options, its letter, and its hand-over.

A case is a log of entries about one issue of a saved deployment. The policy of one vendor (the *issuer*) says what each party must do
next. A *component* is a third-party product that may be the cause; a case with several is shown for one of them at a time.

A route's `show_again` shows a page again after an error. `call.given` is then empty, so such pages read it with `get`.
"""

from functools import partial

from starlette.responses import Response

from supportable.case import casework, words
from supportable.case.duties import actions
from supportable.case.duties.answers import overall_of, stack_of, vendor_line
from supportable.case.duties.case_policy import case_vendors
from supportable.case.duties.components import describe_component
from supportable.case.duties.contracts import is_third_party_cluster
from supportable.case.evidence import case_headline
from supportable.case.letters.letter_due import letters_due
from supportable.case.letters.letter_forms import LETTER_FORMATS
from supportable.case.log.case_file import CaseFile
from supportable.case.log.date_input import local_time
from supportable.case.log.events import REMOVED_TEXT
from supportable.case.log.state import reproduction_of
from supportable.case.log.timeline import retracted_events
from supportable.case.output import brief, html, ticket_fields
from supportable.case.packets.packets import preview_typed_text
from supportable.facts.component import CLUSTER_SERVICE
from supportable.facts.third_party import components_of
from supportable.names import issuer_name
from supportable.names.keys import label
from supportable.serve import clock
from supportable.serve.storage import case_records
from supportable.serve.use_cases import cases, components, deployments, entries, letters
from supportable.serve.use_cases.intake import EVIDENCE_MAX
from supportable.serve.views.case_form import entry_form, with_names
from supportable.serve.views.case_step import list_step_buttons
from supportable.serve.views.deployments import frame_values
from supportable.serve.views.frame import PAGE, SAVE_FORMAT, go_to, show, show_report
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
_TICKET_SYSTEM = Input(
    "system", "Ticket system", required=True, choices={key: system.name for key, system in ticket_fields.TICKET_SYSTEMS.items()}
)
_TICKET_DETAILS = tuple(
    Input(name, f"For {system.name}: {what}") for system in ticket_fields.TICKET_SYSTEMS.values() for name, what in system.needs.items()
)
_DEPLOYMENT = cases.OPENING_INPUTS[0]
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
_REPRODUCTION = {
    "requested": "a reproduction was requested",
    "appears": "the issue appears without it",
    "gone": "the issue is gone without it",
}


def _list_page(call: Call) -> Response:
    today = clock.today()
    search = call.given.get("find", "").casefold()
    matching = []
    for row in brief.by_urgency(cases.list_visible(call), today):
        texts = (row.case, row.summary.get("title"), row.summary.get("ticket"), row.summary.get("deployment"))
        if any(search in str(text).casefold() for text in texts):
            matching.append(row)
    still_open = [row for row in matching if row.summary["status"] == "open"]
    # Cases without an owner are in everybody's list.
    mine = [row for row in still_open if str(row.summary.get("owner", "")).casefold() in ("", call.who.person.casefold())]
    late = [row for row in still_open if brief.is_late(row.summary, today)]
    lists = {"mine": mine, "open": still_open, "late": late, "all": matching}
    given = {"show": "mine", "page": 1, "find": "", **call.given}
    chooser = _DEPLOYMENT._replace(label="Affected deployment", choices=deployments.visible_names(call))
    owner = [deployments.owner_field(call)] if call.who.acting("write").owners else []
    forms = {"owner": owner, "chooser": chooser, "described": _WORDS, "exported": cases.EXPORTED_CASE}
    return show(call, "cases", lists=lists, names=_SHOW.choices, given=given, today=today, **forms)


def _start_with_saved(call: Call) -> Response:
    return go_to("deployments", call["deployment"], "new-case")


def _start_with_description(call: Call) -> Response:
    return go_to("deployments", deployments.create(call).id, "new-case")


def _new_case_page(call: Call) -> Response:
    """Show the form that opens a case. It asks for the vendor at the top only if there are several to choose from."""
    stored = deployments.load(call)
    deployment = stored.known.reading.deployment
    answer = deployments.advice_for(call, stored.known).answer
    fields = {field.name: field for field in cases.OPENING_INPUTS}
    issuer = fields["issuer"]._replace(choices={vendor: issuer_name(vendor) for vendor in answer.involved})
    vendors = case_vendors(deployment, answer.involved)
    known_components = {}
    for vendor in vendors or [""]:
        for component in components_of(deployment, vendor):
            known_components[component.id] = describe_component(component)

    main = [fields["issue"], fields["related"]]
    more = [fields["owner"], fields["as_of"], fields["document"]]
    if len(vendors) > 1:
        main.append(issuer._replace(required=True, help=""))
    else:
        more.append(issuer._replace(required=False, help="Leave it empty for the vendor of the application or the cluster."))
    if known_components:
        main.append(fields["component"]._replace(choices=known_components, help=""))
    main += [fields["ticket"], fields["priority"]]
    other = [field._replace(choices=components.kinds()) if field.name == "component_kind" else field for field in entries.NEW_COMPONENT]
    return show(call, "case_new", fields=main, other=other, more=more, **frame_values(call, stored))


def _open_case(call: Call) -> Response:
    return go_to("cases", cases.open_case(call).id)


def _import_case(call: Call) -> Response:
    return go_to("cases", cases.import_case(call))


def _component_in_links(case: CaseFile) -> str:
    """Return the component id to pass on in links and forms, or an empty string if the case has only one."""
    return case.component.id if len(case.components) > 1 else ""


def _component_summary(view: CaseFile) -> str:
    state = view.ledger.state
    parts = [_CAUSE[state.attribution], _REMOVAL.get(state.removal_stage), _REPRODUCTION.get(state.test_without)]
    if (actions.PROVIDER, view.component.referral) in state.done:
        parts.append(f"referred to {view.component.vendor}")
    return "; ".join(filter(None, parts))


def _case_page(call: Call) -> Response:
    case = cases.load(call)
    return show(
        call,
        "case",
        case=case,
        shown=_component_in_links(case),
        views=_component_views(case),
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
        consequences=[*cases.describe_last_entry(call, case), *case.describe_newly_allowed(), *cases.warn_of_attachments(call, case)],
        objections=case.conduct(clock.today()),
        in_doubt=case.in_doubt(),
        struck=retracted_events(case.log),
        packs=case.sources,
        missing=_missing_facts(case),
        words=words,
        removed=REMOVED_TEXT,
    )


def _component_views(case: CaseFile) -> list[CaseFile]:
    """Return the case as seen for each component. The cluster software counts only if it comes from a third party."""
    views = []
    for component in case.components:
        if component != CLUSTER_SERVICE or is_third_party_cluster(case.deployment):
            views.append(case.view_for(component))
    return views


def _missing_facts(case: CaseFile) -> dict[str, tuple[str, ...]]:
    """Return, by the id of each rule that states a duty, the labels of the facts that it lacks."""
    missing = {}
    for finding in case.verdict.findings:
        if finding.clause.kind == "duty":
            labels = [label(read.field) for read in finding.missing]
            missing[finding.clause.id] = tuple(dict.fromkeys(labels))
    return missing


def _add_entry(call: Call) -> Response:
    """Add an entry. The `receipt` names the last entry that the user saw, so that a stale form is refused."""
    case = cases.add_entry(call, [call["receipt"]])
    return go_to("cases", case.id, component=_component_in_links(case), recorded=case.log[-1].number)


def _hand_over_page(call: Call) -> Response:
    """Show the ways to pass a case on, such as a packet for another vendor, or the fields for a ticket system."""
    case = cases.load(call)
    with call.cases() as store:
        verified = casework.verify_case(store, case.id, "", call.console.question().cache)
        typed_text = preview_typed_text(store, case)
    replies = [words.describe_event(case.log[event.number - 1]) for event in case.component_events if event.kind == "answered"]
    recipient, keep_names, omit_typed_text, *_ = cases.PACKET_INPUTS
    return show(
        call,
        "case_hand_over",
        case=case,
        overall_of=overall_of,
        shown=_component_in_links(case),
        replies=replies,
        packet=(with_names(recipient, case)._replace(default=case.component.party, help=""), keep_names, omit_typed_text),
        typed_text=typed_text,
        ticket=(_TICKET_SYSTEM, *_TICKET_DETAILS),
        log=case_records.list_downloads(call.database, call.part("case")),
        verified=verified,
    )


def _letter_page(call: Call) -> Response:
    case = cases.load(call)
    choice, letter = letters.letter_of(call, case)
    if call.given.get("format"):
        return letters.as_file(case, choice, letter, call["format"])
    shown = _component_in_links(case)
    if letter and shown:
        shown = letter.due.component.id
    letter_values = {"choice": choice, "letter": letter, "people": letters.PEOPLE, "forms": LETTER_FORMATS}
    return show(call, "case_letter", case=case, shown=shown, overall_of=overall_of, **letter_values)


def _download_ticket(call: Call) -> Response:
    case = cases.load(call)
    return download(ticket_fields.render_ticket(case, call["system"], call.given), f"{case.id}-{call['system']}.json")


def _report_page(call: Call, *, kind: str) -> Response:
    """Show a report: the `courses` that the policy allows, the parties' `conduct`, or the `trials` to reproduce the issue."""
    case = cases.load(call)
    reports = html.Report(0, local_time)
    today = clock.today()
    if kind == "courses":
        store, cache = call.console.folder.cases, call.console.question().cache
        task = partial(tasks.rehearsal, store, case.id, component=case.component.id, cache=cache)
        report = call.console.report((kind, cases.receipt_of(case), case.component.id), task)
    elif kind == "conduct":
        report = {"html": reports.conduct(case, case.conduct(today), today)}
    else:
        report = {"html": reports.reproduction(case, reproduction_of(case.ledger))}
    return show_report(call, report, template="case_frame", name=f"{case.id}-{kind}", case=case, shown=_component_in_links(case))


_CASE_PATH = "/cases/{case}"
_RECEIPT = Input("receipt", "Receipt", required=True)
ROUTES = (
    Route("GET /cases", _list_page, (_SHOW, PAGE, Input("find", "Find"))),
    Route("POST /cases", _import_case, (cases.EXPORTED_CASE,), body_max=cases.EXPORTED_MAX, show_again=_list_page, all_owners=True),
    Route("GET /new-case", _start_with_saved, (_DEPLOYMENT,), show_again=_list_page),
    Route("POST /new-case", _start_with_description, (_WORDS, deployments.NAME, deployments.OWNER), show_again=_list_page),
    Route("GET /deployments/{deployment}/new-case", _new_case_page),
    Route("POST /deployments/{deployment}/new-case", _open_case, cases.OPENING_INPUTS, show_again=_new_case_page),
    Route(f"GET {_CASE_PATH}", _case_page, (Input("recorded", "Entry", "number"),)),
    Route(
        f"POST {_CASE_PATH}",
        _add_entry,
        (entries.KIND, *entries.COMMON_INPUTS, _RECEIPT),
        kinds=entries.INPUTS_BY_KIND,
        body_max=EVIDENCE_MAX,
        show_again=_case_page,
    ),
    Route(f"GET {_CASE_PATH}/letter", _letter_page, letters.INPUTS, show_again=_letter_page),
    Route(f"GET {_CASE_PATH}/hand-over", _hand_over_page),
    Route(f"POST {_CASE_PATH}/hand-over", cases.packet, cases.PACKET_INPUTS, needs="read", show_again=_hand_over_page),
    Route(f"POST {_CASE_PATH}/export", cases.export, needs="read"),
    Route(f"GET {_CASE_PATH}/ticket", _download_ticket, (_TICKET_SYSTEM, *_TICKET_DETAILS), show_again=_hand_over_page),
    Route(f"GET {_CASE_PATH}/files/{{digest}}", cases.attached),
    *(Route(f"GET {_CASE_PATH}/{kind}", partial(_report_page, kind=kind), (SAVE_FORMAT,)) for kind in ("conduct", "trials", "courses")),
)
