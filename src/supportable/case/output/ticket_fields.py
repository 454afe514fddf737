"""Exports a case as the JSON fields of another ticket system.

ServiceNow: an incident that is On Hold while another party works, with the other vendor's ticket in `correlation_id`. Zammad has no state
or field for another vendor. Jira Service Management has project-specific states, so none is set. The request for TSANet Connect is part of
the packet.

Text is truncated to each field's limit; docs/cases/letters.md lists the limits and their sources.
"""

import json
from collections.abc import Callable, Mapping
from typing import Any, NamedTuple

from supportable.case.evidence import case_headline
from supportable.case.log.case_file import CaseFile
from supportable.case.log.timeline import retracted_events
from supportable.case.short_texts import one_line, truncate
from supportable.case.words import describe_event, describe_findings, in_time_order, party_name
from supportable.errors import UsageError
from supportable.policy.engine.clauses import VENDORS

SiteValues = Mapping[str, str]
"""Site-specific values, keyed by the names in `TicketSystem.needs`."""

_DESCRIPTION_BYTES_MAX, _ENTRY_MAX = 32_767, 2_000
_LEFT_OUT = "(earlier entries are omitted)"


def _title(case: CaseFile, limit: int) -> str:
    return truncate(one_line(str(case.opening["title"])), limit)


def _description(case: CaseFile) -> str:
    """Return the status of a case and as many of its latest entries as fit."""
    step = case.next_step()
    next_step = f"Next step ({party_name(step.party)}): {step.words}" if step is not None else ""
    lines = [case_headline(case), describe_findings(case), next_step]
    omitted = retracted_events(case.log) | {event.number for event in case.log if event.kind == "corrected"}
    entries = [f"- {event.body['when'][:10]}: {describe_event(event)}" for event in in_time_order(case.log) if event.number not in omitted]
    head = truncate("\n".join(line for line in lines if line), 4 * _ENTRY_MAX)
    room = _DESCRIPTION_BYTES_MAX - len(f"{head}\n{_LEFT_OUT}".encode())
    included_lines = []
    for line in (truncate(entry, _ENTRY_MAX) for entry in reversed(entries)):
        room -= len(line.encode()) + 1
        if room < 0:
            included_lines.append(_LEFT_OUT)
            break
        included_lines.append(line)
    return "\n".join([head, *reversed(included_lines)])


def _other_vendors_ticket(case: CaseFile) -> str:
    return one_line(case.ledger.vendor_reply.number) if case.ledger.vendor_reply is not None else ""


def _service_now_fields(case: CaseFile, _own: SiteValues) -> dict[str, Any]:
    step = case.next_step()
    if step is None:
        state, reason = "Closed", ""
    elif step.party in VENDORS:
        state, reason = "On Hold", "Awaiting vendor"
    elif step.party == "customer":
        state, reason = "On Hold", "Awaiting Caller"
    else:
        state, reason = "In Progress", ""
    return {
        "short_description": _title(case, 160),
        "description": _description(case),
        "state": state,
        "hold_reason": reason,
        "correlation_id": truncate(_other_vendors_ticket(case), 100),
    }


def _zammad_fields(case: CaseFile, site_values: SiteValues) -> dict[str, Any]:
    step, number, title = case.next_step(), _other_vendors_ticket(case), _title(case, 250)
    # A reminder needs a date.
    waits = step is not None and step.party != "support-provider" and step.until
    open_state = "pending reminder" if waits else "open"
    pending_time = f"{step.until}T08:00:00Z" if step is not None and waits else None
    # `customer` must name a user who exists; with `guess:` Zammad finds or creates the user of an address.
    user = site_values["customer"]
    customer = {"customer_id": f"guess:{user}"} if "@" in user else {"customer": user}
    return {
        "title": title,
        "group": site_values["group"],
        **customer,
        "state": "closed" if step is None else open_state,
        "pending_time": pending_time,
        "note": truncate(f"ticket at the other vendor: {number}", 250) if number else "",
        "article": {"subject": title, "body": _description(case), "type": "note", "internal": True},
    }


def _jira_fields(case: CaseFile, site_values: SiteValues) -> dict[str, Any]:
    # Some versions want "less than 255 characters".
    values = {"summary": _title(case, 254), "description": _description(case)}
    return {"serviceDeskId": site_values["desk"], "requestTypeId": site_values["request_type"], "requestFieldValues": values}


class TicketSystem(NamedTuple):
    """A ticket system. `needs` maps its required site-specific values to their descriptions."""

    name: str
    fields: Callable[[CaseFile, SiteValues], dict[str, Any]]
    needs: Mapping[str, str] = {}


TICKET_SYSTEMS = {
    "servicenow": TicketSystem("ServiceNow", _service_now_fields),
    "jira": TicketSystem("Jira", _jira_fields, {"desk": "the id of your service desk", "request_type": "the id of the request type"}),
    "zammad": TicketSystem(
        "Zammad", _zammad_fields, {"group": "the group of the ticket", "customer": "the customer's email address or login"}
    ),
}


def render_ticket(case: CaseFile, system: str, site_values: SiteValues) -> str:
    """Return the fields for a system as JSON. Required values that are missing from `site_values` are left empty."""
    ticket_system = TICKET_SYSTEMS[system]
    for other in TICKET_SYSTEMS.values():
        for name, description in other.needs.items():
            if site_values.get(name) and other is not ticket_system:
                raise UsageError(f"{description} is for {other.name}, not for {ticket_system.name}", hint="omit it")
    fields = ticket_system.fields(case, {name: site_values.get(name, "") for name in ticket_system.needs})
    return json.dumps(fields, indent=2, ensure_ascii=False) + "\n"
