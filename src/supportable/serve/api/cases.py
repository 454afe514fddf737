"""The API for support cases. A case is a log of entries about one issue, from which the vendor's policy derives each party's duties.

`POST .../cases` opens one, `POST .../cases/ID/events` adds an entry, and `GET .../cases/ID/next` says who must do what now. A case's
*receipt*, the number and hash of its last entry, is its ETag. An *objection* says that an entry goes against the policy.

Responses to writes contain no names or free text: they are stored for a day, in case the request is repeated, and would survive the
erasure of a person's data. The handlers' names and docstrings are published in the OpenAPI document.
"""

from collections.abc import Iterable
from typing import Any

from starlette.responses import Response

from supportable.case.duties.rules import DutyStatus
from supportable.case.evidence import case_headline
from supportable.case.letters import letter_forms
from supportable.case.log.case_file import CaseFile
from supportable.case.output.json import case_to_json, duty_status_to_json, event_to_json, problem_to_json
from supportable.case.words import duty_sentence, duty_words, provider_name
from supportable.serve import clock
from supportable.serve.api.replies import PAGING, TENANT_PATH, location, page_of_keys, reply
from supportable.serve.refusals import Refusal
from supportable.serve.storage import case_records
from supportable.serve.use_cases import cases, entries, letters
from supportable.serve.use_cases.intake import EVIDENCE_MAX
from supportable.serve.web.calls import MEDIA, Call, Route, address
from supportable.serve.web.forms import form_inputs

_FILTERS = form_inputs("case filter")


def _etag_header(case: CaseFile) -> dict[str, str]:
    return {"etag": f'"{cases.receipt_of(case)}"'}


def _reply_to_write(call: Call, case: CaseFile) -> Response:
    objections = [problem_to_json(objection) for objection in case.conduct(clock.today()) if objection.number == case.log[-1].number]
    body = {
        "id": case.id,
        "number": case.log[-1].number,
        "receipt": cases.receipt_of(case),
        "objections": objections,
        "warnings": cases.warn_of_attachments(call, case),
    }
    return reply(body, 201, headers={**_etag_header(case), **location("cases", case.id)})


def list_cases(call: Call) -> Response:
    """List cases with their owners and next steps."""
    matching = cases.list_visible(call, owner=call["owner"], is_open=call["open"], late=call["late"], ticket=call["ticket"])
    rows = {row.case: {"id": row.case, **row.summary} for row in matching}
    return page_of_keys(call, rows, items=lambda ids: map(rows.get, ids))


def open_case(call: Call) -> Response:
    """Open a case about a saved deployment."""
    return _reply_to_write(call, cases.open_case(call))


def get_case(call: Call) -> Response:
    """Get a case with all its entries and the policy's objections to them."""
    case = cases.load(call)
    events = [event_to_json(event) for event in case.log]
    objections = [problem_to_json(objection) for objection in case.conduct(clock.today())]
    downloads = [download._asdict() for download in case_records.list_downloads(call.database, call.part("case"))]
    body = {"case": case_to_json(case), "events": events, "objections": objections, "handed_out": downloads}
    return reply(body, headers=_etag_header(case))


def _duties_json(duties: Iterable[DutyStatus], issuer: str) -> list[dict[str, Any]]:
    return [
        {
            **duty_status_to_json(duty),
            "text": duty_words(duty.clause, duty.component),
            "sentence": duty_sentence(duty.clause, issuer, duty.component),
        }
        for duty in duties
    ]


def get_next(call: Call) -> Response:
    """Get what each party must, may and must not do now, for display in a ticket system."""
    case = cases.load(call)
    step = case.next_step()
    is_open = case.ledger.state.is_open
    issuer = case.opening["issuer"]  # The vendor whose policy governs the case.
    parties = [
        {
            "party": duties.party,
            "name": provider_name(duties.party, issuer, case.component),
            "now": _duties_json(duties.now, issuer),
            "not_yet": _duties_json((*duties.unclear, *duties.not_yet), issuer),
            "always": _duties_json(duties.always, issuer),
        }
        for duties in case.next_acts()
        if is_open
    ]
    body = {
        "id": case.id,
        "open": is_open,
        "headline": case_headline(case),
        "next_step": step.plain() if step else None,
        "parties": parties,
        "component": case.component.plain(),
        "components": [component.plain() for component in case.components],
        "page": address("cases", case.id),
    }
    return reply(body, headers=_etag_header(case))


def get_letter(call: Call) -> Response:
    """Get the letter that is due, or what would make one due. With `format`, download it (409 if none is due). Nothing is sent."""
    case = cases.load(call)
    choice, letter = letters.letter_of(call, case)
    if call["format"]:
        return letters.as_file(case, choice, letter, call["format"])
    return reply(letter_forms.letter_to_json(choice, letter), headers=_etag_header(case))


def add_event(call: Call) -> Response:
    """Add an entry. An action that the policy does not allow is still recorded, with the objections."""
    if "if-match" not in call.request.headers:
        raise Refusal(428, "an entry needs `If-Match`", "send the ETag of the case as you last saw it")
    # A weak tag keeps its `W/`, so it never matches (RFC 9110, 13.1.1).
    tags = [tag.strip() for tag in ",".join(call.request.headers.getlist("if-match")).split(",")]
    receipts = None if tags == ["*"] else [tag.strip('"') for tag in tags]
    return _reply_to_write(call, cases.add_entry(call, receipts))


def import_case(call: Call) -> Response:
    """Import an exported case, or add its newer entries to the existing case."""
    case = cases.import_case(call)
    return reply({"id": case}, 201, headers=location("cases", case))


_CASE_PATH, _BYTES = TENANT_PATH + "/cases/{case}", "application/octet-stream"
ROUTES = (
    Route(f"GET {TENANT_PATH}/cases", list_cases, (*_FILTERS, *PAGING), response="CaseRow[]"),
    Route(f"POST {TENANT_PATH}/cases", open_case, cases.OPENING_INPUTS, response="Recorded", status=201),
    Route(
        f"POST {TENANT_PATH}/case-imports",
        import_case,
        (cases.EXPORTED_CASE,),
        body_max=cases.EXPORTED_MAX,
        response="Imported",
        status=201,
        all_owners=True,
    ),
    Route(f"GET {_CASE_PATH}", get_case, (entries.COMPONENT,), response="Case"),
    Route(f"GET {_CASE_PATH}/next", get_next, (entries.COMPONENT,), response="Next"),
    Route(
        f"GET {_CASE_PATH}/letter",
        get_letter,
        letters.INPUTS,
        response="Letters",
        files=tuple(form.media for form in letter_forms.LETTER_FORMATS.values()),
    ),
    Route(
        f"POST {_CASE_PATH}/events",
        add_event,
        (entries.KIND, entries.COMPONENT, *entries.COMMON_INPUTS),
        kinds=entries.INPUTS_BY_KIND,
        body_max=EVIDENCE_MAX,
        response="Recorded",
        status=201,
    ),
    Route(f"POST {_CASE_PATH}/packets", cases.packet, cases.PACKET_INPUTS, needs="read", response=MEDIA["zip"]),
    Route(f"GET {_CASE_PATH}/export", cases.export, response=_BYTES),
    Route(f"GET {_CASE_PATH}/files/{{digest}}", cases.attached, response=_BYTES),
)
