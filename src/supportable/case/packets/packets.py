"""Builds a packet: the ZIP file with which another vendor can take over a support case, without secrets and, by default, without names.

`supportable case packet mail --to cluster-vendor -o packet.zip` takes these steps:

1. Find the names in the case, and give each a pseudonym: the node `EXN1` becomes `node-1`.
   A typed name that no evidence has can be missed, so the sender is shown the typed text, and can leave it out.
2. Redact the deployment (the facts about the system) and the log, and drop the facts that no clause (a rule of the policy) or trial uses.
3. Judge the redacted case again. If its verdict, its state or a party's duties differ, raise an error.
4. Choose the events that concern the recipient, and render the files.

A component is a third party's product in the case. The `sides` are the provider, the customer and the recipient.
"""

import json
from collections.abc import Mapping, Sequence
from pathlib import Path

from supportable.case.duties.actions import ACTS
from supportable.case.duties.case_policy import duties_of, stored_deployment, verdict_under
from supportable.case.duties.components import components_in, is_about, list_version_fields
from supportable.case.duties.rules import Duty, DutyStatus, duty_statuses
from supportable.case.loading import duties_after_removal
from supportable.case.log.case_file import CaseFile
from supportable.case.log.events import Event
from supportable.case.log.state import ledger_of
from supportable.case.log.timeline import effective_events, entries_of, retracted_events
from supportable.case.packets.packet_parts import Packet, Referral
from supportable.case.packets.pseudonyms import assign_pseudonyms, guess_names
from supportable.case.packets.redaction import (
    ClausesWithTables,
    Pseudonym,
    RedactedDeployment,
    Redaction,
    fields_to_include,
    redact_deployment,
    redact_event,
    strings_in,
)
from supportable.case.stores.store import CaseStore
from supportable.errors import CaseError
from supportable.facts.component import CLUSTER_SERVICE, Component
from supportable.facts.truth import FALSE, TRUE
from supportable.files.archive import build_zip
from supportable.files.save import save_files
from supportable.policy.engine.clauses import PARTIES
from supportable.policy.engine.topics import add_topic_packs, topics_of
from supportable.verdict.judge import Verdict

RECIPIENTS = tuple(party for party in PARTIES if party != "support-provider")


def build_packet(store: CaseStore, case: CaseFile, recipient: str, keep_names: bool, *, omit_typed: bool = False) -> Packet:
    """Build the packet of a case. Raise `CaseError` if redaction would change its verdict, duties or state."""
    if case.component.party != recipient:
        case = next((case.view_for(component) for component in case.components if component.party == recipient), case)
    rules = _collect_rules(case)
    environments = {name: stored_deployment(store, environment.digest) for name, environment in case.ledger.environments.items()}
    redaction = Redaction(_find_names(store, case, recipient, rules), rules, keep_names=keep_names, omit_typed=omit_typed)

    included_fields = _choose_fields(case, rules, recipient)
    sides = frozenset(("support-provider", "customer", recipient))
    redacted = _redact_keeping_verdict(case, redaction, included_fields, sides)
    log = _redact_log(case, redaction)
    # The component under the name that the redacted log has for it.
    component = next((other for other in components_in(entries_of(log)) if other.id == case.component.id), case.component)
    redacted_case = _replay_redacted(case, log, component, redacted, redaction)
    events_for_recipient = _choose_events(log, component, recipient, sides)

    typed_names = tuple(name for _, name in guess_names(case.log) if redaction.text(name) != name)
    redacted_environments = {
        redaction.keep_distinct("environment", name): redact_deployment(deployment, redaction, included_fields, sides)
        for name, deployment in environments.items()
    }
    bare_packet = Packet(
        case=redacted_case,
        stored_id=case.id,
        recipient=recipient,
        renamed=redaction.renamed,
        typed_names=typed_names,
        typed_text=_list_typed_text(events_for_recipient, redaction),
        left_out=redacted.left_out,
        events_left_out=len(log) - len(events_for_recipient),
        referrals=tuple(_list_referrals(redacted_case, recipient)),
        possible=_list_possible_referrals(redacted_case, recipient),
        environments=redacted_environments,
    )
    # Imported late, because only building a packet needs the page templates.
    from supportable.case.packets import packet_files

    return bare_packet._replace(members=tuple(packet_files.render_members(bare_packet, events_for_recipient)))


def preview_typed_text(store: CaseStore, case: CaseFile) -> tuple[str, ...]:
    """Return the redacted free text that a packet can have, whoever its recipient is."""
    rules = _collect_rules(case)
    redaction = Redaction(_find_names(store, case, case.component.party, rules), rules)
    events = _choose_events(_redact_log(case, redaction), case.component, "customer", frozenset(PARTIES))
    return _list_typed_text(events, redaction)


def _find_names(store: CaseStore, case: CaseFile, recipient: str, rules: ClausesWithTables) -> tuple[Pseudonym, ...]:
    environments = [stored_deployment(store, environment.digest) for environment in case.ledger.environments.values()]
    # Free text may still name machines that were replaced, so earlier evidence counts too.
    digests = dict.fromkeys(event.body["deployment"]["digest"] for event in case.log if event.kind in ("opened", "judged"))
    earlier = [stored_deployment(store, digest) for digest in digests] if len(digests) > 1 else []
    deployments = (case.deployment, *environments, *earlier)
    texts = [text for event in case.log for text in strings_in(event.body)]
    return assign_pseudonyms(deployments, texts, recipient, rules, guess_names(case.log))


def _list_typed_text(events: Sequence[Event], redaction: Redaction) -> tuple[str, ...]:
    texts = dict.fromkeys(text for event in events for text in strings_in(event.body))
    return tuple(text for text in texts if text in redaction.free_texts)


_BUG_HINT = "this is a bug in supportable; `--keep-names` may work around it"


def _collect_rules(case: CaseFile) -> ClausesWithTables:
    """Return the clauses whose facts a packet retains: those of the case's vendor, and the duties of the component's vendor."""
    vendor_rules = [
        (clause, compiled.pack.matrices)
        for compiled in add_topic_packs(case.policy.compiled, case.deployment)
        for clause in compiled.pack.clauses
    ]
    makers = [compiled.pack for compiled in case.policy.others if compiled.pack.issuer == case.component.issuer]
    makers_rules = [(clause, pack.matrices) for pack in makers for clause in pack.clauses]
    makers_duties = [(clause, matrices) for clause, matrices in makers_rules if clause.party == case.component.party]
    return [*vendor_rules, *makers_duties]


def _choose_fields(case: CaseFile, rules: ClausesWithTables, recipient: str) -> frozenset[str]:
    """Return the fields that a packet keeps: those for the rules and the trials, the topics, and the recipient's own versions."""
    in_trials: list[str] = []
    for attempt in case.ledger.attempts:
        for name_and_value in attempt.components:
            in_trials += name_and_value
    included = fields_to_include(rules, in_trials) | topics_of(case.deployment)
    if recipient == case.component.party:
        included |= frozenset(list_version_fields(case.component))
    return included


def _redact_log(case: CaseFile, redaction: Redaction) -> tuple[Event, ...]:
    """Return all events redacted, and without the other components that their evidence lists."""
    acts = frozenset((*ACTS, *(duty.clause.act for duty in case.duties)))
    return tuple(redact_event(_drop_other_components(event, case.component), redaction, acts) for event in case.log)


def _replay_redacted(
    case: CaseFile, log: tuple[Event, ...], component: Component, redacted: RedactedDeployment, redaction: Redaction
) -> CaseFile:
    """Rebuild a case from its redacted log and deployment. Raise `CaseError` if its state or duties then differ."""
    verdict = verdict_under(redacted.deployment, case.policy)
    duties = duties_of(verdict, redacted.deployment, case.policy, case.answer, component, case.opening["as_of"])
    if case.earlier_duties and case.ledger.state.removal_stage == "done":
        duties = duties_after_removal(case.duties, duties)
    redacted_case = CaseFile(redaction.text(case.id), log, redacted.deployment, verdict, duties, ledger_of(log, component), case.policy)
    if redacted_case.ledger.state != case.ledger.state or _without_sentences(redacted_case.duties) != _without_sentences(case.duties):
        raise CaseError("redaction would change the state of the case; nothing was written", hint=_BUG_HINT)
    return redacted_case


def _choose_events(log: Sequence[Event], component: Component, recipient: str, sides: frozenset[str]) -> tuple[Event, ...]:
    """Return the events that the recipient sees: those about its component and these parties, unless they were retracted."""
    retracted = retracted_events(log)
    events = [event for event in log if event.number not in retracted]
    about_component = [event for event in events if _is_about(event, component, recipient)]
    return tuple(event for event in about_component if _concerns_parties(event.kind, event.body, sides))


def _drop_other_components(event: Event, component: Component) -> Event:
    if "third_party" not in event.body:
        return event
    body = {name: value for name, value in event.body.items() if name != "suspects"}
    return event._replace(body={**body, "third_party": [stored for stored in body["third_party"] if component.has_id(stored["id"])]})


def _is_about(event: Event, component: Component, recipient: str) -> bool:
    """Whether an event concerns this component or the whole case. The customer gets the events of all components."""
    return recipient == "customer" or is_about(event.kind, event.body, component)


def same_findings(first: Verdict, second: Verdict) -> bool:
    """Whether two verdicts have the same level, bounds and label, and the same outcome for every clause."""
    levels = [(verdict.level, verdict.worst, verdict.best, verdict.label, verdict.applies) for verdict in (first, second)]
    codes = [[(finding.clause.id, finding.code) for finding in verdict.findings] for verdict in (first, second)]
    return levels[0] == levels[1] and codes[0] == codes[1]


def _without_sentences(duties: Sequence[Duty]) -> list[Duty]:
    """Return duties without their sentences, which may name nodes."""
    return [duty._replace(clause=duty.clause._replace(says=""), component=CLUSTER_SERVICE) for duty in duties]


def _redact_keeping_verdict(case: CaseFile, redaction: Redaction, included: frozenset[str], sides: frozenset[str]) -> RedactedDeployment:
    """Redact the deployment, omitting other parties' contracts if no clause depends on them. Raise if the verdict changes."""
    # `None` keeps the contracts with all parties.
    for parties in (sides, None):
        # The verdict's deployment lacks expired contracts. Redaction may drop a contract's date, and it would then look active.
        redacted = redact_deployment(case.verdict.deployment, redaction, included, parties)
        if same_findings(case.verdict, verdict_under(redacted.deployment, case.policy)):
            return redacted
    raise CaseError("redaction would change the verdict; nothing was written", hint=_BUG_HINT)


def _concerns_parties(kind: str, body: Mapping[str, object], sides: frozenset[str]) -> bool:
    """Whether an event concerns these parties. Efforts and trials concern everyone."""
    if kind in ("corrected", "removed") or body.get("what") in ("owner", "priority", "ticket"):
        return False
    if kind in ("acted", "answered", "asked") or body.get("what") == "deadline":
        return body["party"] in sides
    if kind == "arrived":
        return body["by"] in sides
    return not (kind == "recorded" and body["what"] in ("note", "vendor") and body["by"] not in sides)


def refers(act: str, recipient: str) -> bool:
    """Whether an action refers the customer to the recipient. For the customer, any referral counts."""
    return act.startswith("refer-to-") if recipient == "customer" else act in (f"refer-to-{recipient}", f"contact-{recipient}")


def _list_referrals(case: CaseFile, recipient: str) -> list[Referral]:
    """Return the recorded referrals to the recipient, each with the duties that explain it at the time when it was made."""
    entries = effective_events(case.log)
    referrals = []
    for position, entry in enumerate(entries):
        if entry.kind != "acted" or not refers(entry.body["act"], recipient):
            continue
        # Events are numbered from 1.
        if not _is_about(case.log[entry.number - 1], case.component, recipient=""):
            continue
        earlier_events = [case.log[earlier.number - 1] for earlier in entries[:position]]
        state_before = ledger_of((case.log[0], *earlier_events), case.component).state
        quoted_duties = [duty for duty in duty_statuses(case.duties, state_before) if duty.is_quoted]
        act_duties = [duty for duty in quoted_duties if (duty.clause.party, duty.clause.act) == (entry.body["party"], entry.body["act"])]
        referrals.append(Referral(entry, tuple(_choose_reasons(act_duties))))
    return referrals


def _choose_reasons(duties: Sequence[DutyStatus]) -> list[DutyStatus]:
    """Return the duties that were in effect for a referral, or else the nearest ones of a procedure that its pack marks as complete."""
    in_effect = [duty for duty in duties if duty.truth is TRUE]
    # Only a complete procedure is the reason for a referral even where its conditions are not known to be met.
    procedure = [duty for duty in duties if duty.complete]
    not_ruled_out = [duty for duty in procedure if duty.truth is not FALSE]
    return in_effect or not_ruled_out or procedure


def _list_possible_referrals(case: CaseFile, recipient: str) -> tuple[DutyStatus, ...]:
    """Return the duties, in the vendor's own words, under which the case could be referred to the recipient."""
    on_referral = [duty for duty in duty_statuses(case.duties, case.ledger.state) if refers(duty.clause.act, recipient)]
    return tuple(duty for duty in on_referral if "not" not in duty.clause.modality and duty.is_quoted)


def save_packet(packet: Packet, output: Path, mapping: Path | None, replace: bool) -> None:
    """Write the packet and the optional pseudonym mapping: both files or neither."""
    files = [(output, build_zip(packet.members))]
    if mapping is not None:
        names = [{"kind": name.kind, "name": name.name, "pseudonym": name.pseudonym} for name in packet.renamed]
        document = {"schema": "supportable/packet-names/1", "case": packet.stored_id, "case_in_packet": packet.case.id, "names": names}
        files.append((mapping, (json.dumps(document, indent=2, ensure_ascii=False) + "\n").encode()))
    save_files(files, replace)
