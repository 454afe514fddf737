"""Renders the files of a packet, with which another vendor takes over a support case. The case is already redacted.

- `packet.html` and `details.html`: a summary, and the whole case;
- `packet.json`: the same as data, from `packet_json.py`;
- `tsanet.json`: a collaboration request for TSANet Connect, a channel between vendors' support teams;
- `MANIFEST.json`: the size and hash of each other file.

The output is identical on every machine: times are UTC and floats have six significant digits. Compliance results are never included.
"""

import json
from collections.abc import Iterator, Sequence
from hashlib import sha256
from typing import Any

from supportable.answer.judgement import make_judgement
from supportable.case.duties.components import describe_component
from supportable.case.duties.rules import DutyStatus
from supportable.case.loading import latest_evidence
from supportable.case.log.events import Event
from supportable.case.log.state import reproduction_of
from supportable.case.output.html import DUTY_HEADINGS, Report, interval
from supportable.case.packets.packet_json import count_pseudonyms, list_duties, list_facts, packet_to_json, receipt_of
from supportable.case.packets.packet_parts import Packet, Referral
from supportable.case.packets.summary import ITEMS_MAX, list_documents, list_efforts, summarise
from supportable.case.words import CONDITION_LABELS, cause_rows, describe_event, in_time_order, missing_facts_by_clause, the_party
from supportable.facts.component import CLUSTER_SERVICE
from supportable.facts.truth import TRUE
from supportable.formatting.words import counted, printable, shortened
from supportable.report.content import build_report, fact_lines
from supportable.verdict.words import describe_strict_level

TO_FILL = (
    "documentId",
    "receiverInternalCaseNumber",
    "priority",
    "escalationInstructions",
    "submitterContactDetails.name",
    "submitterContactDetails.email",
    "submitterContactDetails.phone",
)
"""Fields of a collaboration request that only its sender knows."""
_NAMES_SHOWN = 20
MAX_SUMMARY, MAX_DESCRIPTION = 500, 5000
"""The limits that TSANet states for the summary and description of a note; a request states none of its own."""


def render_members(packet: Packet, events: Sequence[Event]) -> Iterator[tuple[str, bytes]]:
    """Yield the files of a packet, with the manifest last. `events` are those that concern the recipient."""
    ordered_events = in_time_order(events)
    pages = _Pages(width=0, local=utc)
    documents = [
        ("packet.html", pages.summary(packet, ordered_events)),
        ("details.html", pages.details(packet, ordered_events)),
        ("packet.json", _to_json_text(packet_to_json(packet, ordered_events))),
        ("tsanet.json", _to_json_text(tsanet_request(packet, ordered_events))),
    ]
    files = [(name, text.encode()) for name, text in documents]
    yield from files
    manifest_entries = []
    for name, data in files:
        to_fill = _list_fields_to_fill(packet) if name == "tsanet.json" else []
        manifest_entries.append({"name": name, "bytes": len(data), "sha256": sha256(data).hexdigest(), "to_fill": to_fill})
    manifest = {
        "schema": "supportable/packet-manifest/1",
        "case": packet.case.id,
        "receipt": receipt_of(packet),
        "members": manifest_entries,
    }
    yield "MANIFEST.json", _to_json_text(manifest).encode()


def _to_json_text(value: object) -> str:
    return json.dumps(value, indent=2, ensure_ascii=False) + "\n"


def utc(at: str) -> str:
    """Format a log time in UTC.

    >>> utc("2026-11-25T15:46:00Z")
    '2026-11-25 15:46 UTC'
    """
    return f"{at[:10]} {at[11:16]} UTC"


def tsanet_request(packet: Packet, events: Sequence[Event]) -> dict[str, Any]:
    """Return a TSANet Connect collaboration request. Fields that the case does not know are empty, for the sender to complete."""
    case = packet.case
    stored_answer, reply = latest_evidence(case.log).get("answer"), case.ledger.vendor_reply
    level = stored_answer["status"].replace("-", " ").upper() if stored_answer else describe_strict_level(case.verdict)
    summary = f"{case.opening['title']} ({case.opening['issuer']}: {level})"
    lines = [f"Issue: {case.opening['title']}"]
    if case.component != CLUSTER_SERVICE:
        lines.append(f"Third party: {describe_component(case.component)}")
    # The overall status includes the policies of other vendors.
    if stored_answer and stored_answer["overall"]["status"] != stored_answer["status"]:
        lines.append(stored_answer["overall"]["headline"])
    headline = stored_answer["headline"] if stored_answer else case.verdict.label
    lines.append(f"Policy: {case.opening['issuer']}, {level}: {headline}")
    lines += map(_describe_referral, packet.referrals)
    lines.append("History:")
    lines += [f"- {utc(event.body['when'])}: {describe_event(event)}" for event in events]
    lines.append("Facts, trials and duties: packet.html and packet.json.")
    recipients_ticket = reply.number if reply is not None and reply.party == packet.recipient else ""
    return {
        "documentId": "",
        "internalCaseNumber": case.ledger.about.ticket or case.id,
        "receiverInternalCaseNumber": recipients_ticket,
        "problemSummary": cut(printable(summary), MAX_SUMMARY),
        "problemDescription": cut("\n".join(map(printable, lines)), MAX_DESCRIPTION),
        "priority": _PRIORITY.get(case.ledger.about.priority, ""),
        "adminNote": "",
        "escalationInstructions": "",
        "submitterContactDetails": {"name": "", "email": "", "phone": ""},
        "customFields": [],
        "internalNotes": [],
        "testSubmission": False,
    }


_PRIORITY = {"urgent": "HIGH", "high": "HIGH", "low": "LOW"}
"""Maps case priorities to TSANet Connect. `normal` is omitted, because it is also the default when none was chosen."""


def _describe_referral(referral: Referral) -> str:
    reasons = "; ".join(duty.clause.says for duty in referral.clauses if duty.truth is TRUE)
    return f"Referred on {utc(referral.done.when)}" + (f": {reasons}" if reasons else "")


def _list_fields_to_fill(packet: Packet) -> list[str]:
    request = tsanet_request(packet, ())
    return [name for name in TO_FILL if not request.get(name)]


def cut(text: str, limit: int) -> str:
    """Truncate text to `limit` UTF-16 code units, which is how services count length, ending it with three dots.

    >>> cut("abcdef", 5), cut("abcde", 5)
    ('ab...', 'abcde')
    """
    units = text.encode("utf-16-le")
    return text if len(units) <= 2 * limit else units[: 2 * (limit - 3)].decode("utf-16-le", "ignore") + "..."


class _Pages(Report):
    """The pages of a packet, in the style of the other case pages."""

    def _packet_page(self, template: str, heading: str, packet: Packet, **values: object) -> str:
        case = packet.case
        return self._case_page(
            template,
            f"{heading} {_recipient(packet)}",
            case,
            packet=packet,
            stored_answer=latest_evidence(case.log).get("answer"),
            found=reproduction_of(case.ledger),
            **values,
        )

    def summary(self, packet: Packet, events: Sequence[Event]) -> str:
        return self._packet_page(
            "case/pages/packet.html.jinja",
            "For",
            packet,
            summary=summarise(packet, events),
            findings=cause_rows(packet.case),
            most=ITEMS_MAX,
        )

    def details(self, packet: Packet, events: Sequence[Event]) -> str:
        case = packet.case
        judgement = make_judgement(case.deployment, case.verdict.packs, as_of=case.opening["as_of"], known=case.opening["known"])
        opinion = build_report(judgement).opinions[0]
        reasons = {reason.clause for reason in opinion.why}
        cited_clauses = [finding.clause for finding in case.verdict.findings if finding.clause.id in reasons]
        cited_clauses += [duty.clause for duty in _cited_duties(packet)]
        return self._packet_page(
            "case/pages/packet_details.html.jinja",
            "Details for",
            packet,
            events=events,
            efforts=list_efforts(events),
            opinion=opinion,
            documents=list_documents(case, cited_clauses),
            nexts=list_duties(packet),
            places=DUTY_HEADINGS,
            missing=missing_facts_by_clause(case.verdict),
            labels=CONDITION_LABELS,
            interval=interval,
            lines=fact_lines(list_facts(case.deployment)),
            left_out=sum(packet.left_out.values()),
            names=sorted(count_pseudonyms(packet.renamed).items()),
            few=6,
        )


def _recipient(packet: Packet) -> str:
    return the_party(packet.recipient, "", packet.case.component)


def _cited_duties(packet: Packet) -> Iterator[DutyStatus]:
    for referral in packet.referrals:
        yield from referral.clauses
    if not packet.referrals:
        yield from packet.possible
    for party_duties in list_duties(packet):
        for duties in party_duties.by_status.values():
            yield from duties


def describe_packet(packet: Packet, output: str, form: str) -> str:
    """Summarise for the sender, as text or JSON, what a packet omits and replaces."""
    left_out, names = sum(packet.left_out.values()), count_pseudonyms(packet.renamed)
    if form == "json":
        parts = {"events": packet.events_left_out, "facts": left_out, "fields": dict(packet.left_out)}
        summary = {"packet": output, "recipient": packet.recipient, "left_out": parts, "names_replaced": dict(sorted(names.items()))}
        to_fill = _list_fields_to_fill(packet)
        return _to_json_text({"schema": "supportable/packet-summary/1", "case": packet.case.id, **summary, "to_fill": to_fill})
    replaced_counts = ", ".join(counted(count, kind) for kind, count in sorted(names.items()))
    typed_names = ", ".join(shortened(packet.typed_names, _NAMES_SHOWN))
    lines = [
        f"{output}: case {packet.case.id} for {_recipient(packet)}",
        "  redaction did not change the verdict",
        f"  names replaced: {replaced_counts or 'none'}",
        *([f"  taken for names in your text: {typed_names}"] if typed_names else []),
        f"  omitted: {counted(left_out, 'fact')} that no rule or trial uses, {counted(packet.events_left_out, 'event')} about others",
        f"  fields to complete in tsanet.json: {', '.join(_list_fields_to_fill(packet))}",
        f"  typed text: {counted(len(packet.typed_text), 'item') if packet.typed_text else 'none'}",
        "  read packet.html and details.html first. Unless the evidence names them, these are not detected:",
        "    people, companies, hosts without a number or domain, hosts in file names",
    ]
    return "\n".join(lines) + "\n"
