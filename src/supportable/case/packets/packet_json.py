"""Turns a redacted support case into the values of `packet.json`, which another vendor receives. `packet_schema.json` describes them.

Secrets are already replaced, and so are names, unless the user keeps them. This module also leaves out the fields that only the sender
needs, such as the owner of the case.
A clause is one cited rule of a policy, a duty is a clause on what a party must or may do, and a trial is an attempt to reproduce the issue.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import Any

from supportable.case.log.compliance import PartyDuties, group_duties_by_party
from supportable.case.log.events import Event
from supportable.case.log.ledger import Environment, TrialBatch
from supportable.case.log.state import reproduction_of
from supportable.case.output.json import (
    case_to_json,
    clause_to_json,
    decision_to_json,
    duty_status_to_json,
    party_duties_to_json,
    verdict_to_json,
)
from supportable.case.packets.packet_parts import Packet, Referral
from supportable.case.packets.redaction import Pseudonym
from supportable.case.words import describe_event
from supportable.facts.deployment import Deployment
from supportable.facts.fact import FactUsed, Known, Unknown
from supportable.trials.decision import TrialDecision

SCHEMA = "supportable/packet/1"


def packet_to_json(packet: Packet, events: Sequence[Event]) -> dict[str, Any]:
    """Return a packet as plain values, schema `supportable/packet/1`."""
    case = packet.case
    opening = case.opening
    findings = [
        {"kind": finding.clause.kind, "outcome": finding.outcome, **(clause_to_json(finding.clause) or {})}
        for finding in case.verdict.findings
    ]
    trials = [_round_floats(_trial_of(environment, decision, packet)) for environment, decision in reproduction_of(case.ledger)]
    entries = [
        {"number": event.number, "when": event.body["when"], "kind": event.kind, "words": describe_event(event), "body": _body_of(event)}
        for event in events
    ]
    return {
        "schema": SCHEMA,
        "recipient": packet.recipient,
        "case": {
            "id": case.id,
            "title": opening["title"],
            "opened": opening["when"],
            "issuer": opening["issuer"],
            "as_of": opening["as_of"],
            "known": opening["known"],
            "state": case_to_json(case)["state"],
            "receipt": receipt_of(packet),
        },
        "verdict": {**verdict_to_json(case.verdict), "findings": findings},
        "referral": {
            "recorded": list(map(_referral_of, packet.referrals)),
            "possible": list(map(duty_status_to_json, packet.possible)),
        },
        "duties": [party_duties_to_json(party_duties, duty_status_to_json) for party_duties in list_duties(packet)],
        "events": entries,
        "trials": trials,
        "deployment": _deployment_of(case.deployment),
        "left_out": {
            "facts": sum(packet.left_out.values()),
            "fields": [{"field": field, "facts": count} for field, count in packet.left_out.items()],
            "events": packet.events_left_out,
        },
        "names_replaced": dict(sorted(count_pseudonyms(packet.renamed).items())),
    }


def _referral_of(referral: Referral) -> dict[str, Any]:
    return {
        "event": referral.done.number,
        "when": referral.done.when,
        "act": referral.done.body["act"],
        "text": referral.done.body["text"],
        "clauses": [clause_to_json(duty.clause) for duty in referral.clauses],
    }


def count_pseudonyms(renamed: Sequence[Pseudonym]) -> Counter[str]:
    """Count the pseudonyms of each kind. Several names can share one."""
    return Counter(kind for kind, _ in {(name.kind, name.pseudonym) for name in renamed})


def list_duties(packet: Packet) -> list[PartyDuties]:
    """Return the duties of the provider, the customer and the recipient. A closed case has none."""
    case = packet.case
    if not case.ledger.state.is_open:
        return []
    return [party_duties for party_duties in group_duties_by_party(case.ledger.state, case.duties) if party_duties.party in packet.sides]


_INTERNAL_ENVIRONMENT_FIELDS = ("digest", "supposed", "missing", "vouched", "without", "apart_from_end", "lacks")
"""Fields of an environment that are not sent."""
_INTERNAL_FIELDS = (
    "deployment",
    "read",
    "unread",
    "when",
    "answer",
    "person",
    "owner",
    "priority",
    "ticket",
    "files",
    "other_packs",
    "lacks_issue",
    "has_unclear_demand",
)
"""Event fields that are internal to the sender, or that refer to files which the recipient does not have."""


def _body_of(event: Event) -> dict[str, Any]:
    """Return the body of an event without its internal fields."""
    body = {name: value for name, value in event.body.items() if name not in _INTERNAL_FIELDS}
    if "environment" in body:
        body["environment"] = {name: value for name, value in body["environment"].items() if name not in _INTERNAL_ENVIRONMENT_FIELDS}
    return body


def _trial_of(environment: Environment, decision: TrialDecision, packet: Packet) -> dict[str, Any]:
    trial = decision_to_json(environment, decision)
    trial["environment"] = {name: value for name, value in trial["environment"].items() if name not in _INTERNAL_ENVIRONMENT_FIELDS}
    attempts = [attempt for attempt in packet.case.ledger.attempts if attempt.environment == environment.name]
    trial["attempts"] = list(map(_attempt_of, attempts))
    redacted = packet.environments.get(environment.name)
    trial["facts"] = _deployment_of(redacted.deployment)["facts"] if redacted is not None else []
    return trial


def _attempt_of(attempt: TrialBatch) -> dict[str, Any]:
    return {
        "event": attempt.number,
        "when": attempt.when,
        "by": attempt.by,
        "outcome": attempt.outcome,
        "trials": attempt.trials,
        "reason": attempt.reason,
        "evidence": [{"file": file, "sha256": digest} for file, digest in attempt.evidence],
        "components": [{"component": component, "value": value} for component, value in attempt.components],
    }


def _round_floats(value: Any) -> Any:
    """Round floats to six significant digits, so that they are identical on every machine."""
    if isinstance(value, float):
        return float(f"{value:.6g}")
    if isinstance(value, dict):
        return {name: _round_floats(inner) for name, inner in value.items()}
    return [_round_floats(inner) for inner in value] if isinstance(value, list | tuple) else value


def list_facts(deployment: Deployment) -> Iterator[FactUsed]:
    """Yield every recorded fact of a deployment, and the completeness of each list."""
    for name, fact in sorted(deployment.facts.items()):
        yield FactUsed(name, None, fact)
    for listing, listed in sorted(deployment.listings.items()):
        item_count = Known(len(listed.items), listed.sources) if listed.complete else Unknown(listed.reason, listed.sources)
        yield FactUsed(listing, None, item_count)
        for name in dict.fromkeys(name for item in listed.items for name in sorted(item.facts)):
            yield from (FactUsed(name, item.name, item.facts[name]) for item in listed.items if name in item.facts)


def _deployment_of(deployment: Deployment) -> dict[str, Any]:
    listings = [
        {"listing": name, "items": [item.name for item in listing.items], "complete": listing.complete}
        for name, listing in sorted(deployment.listings.items())
    ]
    return {"name": deployment.name, "listings": listings, "facts": [_fact_of(read) for read in list_facts(deployment)]}


def _fact_of(read: FactUsed) -> dict[str, Any]:
    fact = read.fact
    sources = [source.as_json() for source in fact.sources]
    state, value, reason = "absent", None, None
    if isinstance(fact, Known):
        state, value = "known", fact.value
    elif isinstance(fact, Unknown):
        state, reason = "unknown", fact.reason
    return {"field": read.field, "item": read.item, "state": state, "value": value, "reason": reason, "sources": sources}


def receipt_of(packet: Packet) -> dict[str, Any]:
    """Return the number and hash of the last event, with which the sender can later show that the log was not changed."""
    return {"number": packet.case.log[-1].number, "digest": packet.case.log[-1].digest}
