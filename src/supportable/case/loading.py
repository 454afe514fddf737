"""Turns the stored log of a support case into a `CaseFile`: `load_case(store, "mail-1", cache)`.

A case stores the vendor's policy when it is opened, and a snapshot of the system's facts with each piece of evidence. Loading checks each
snapshot under that stored policy, not today's. This gives the verdict (the policy's strict result), and the duties (its rules on what
each party must or may do) for each component: a third party's product that may cause the issue.
"""

from collections.abc import Mapping, Sequence
from itertools import accumulate
from pathlib import Path
from typing import Any, NamedTuple

from supportable.case.duties import case_policy
from supportable.case.duties.answers import vendor_answer
from supportable.case.duties.case_policy import CasePolicy, ContentSource
from supportable.case.duties.components import components_in
from supportable.case.duties.rules import Duty
from supportable.case.erasure import refill_emptied_events
from supportable.case.log.case_file import CaseFile, ComponentDuties
from supportable.case.log.causes import causes_of
from supportable.case.log.events import Event
from supportable.case.log.state import ledger_of
from supportable.case.log.timeline import entries_of, retracted_events
from supportable.case.stores.store import CaseStore
from supportable.facts.component import CLUSTER_SERVICE, Component
from supportable.facts.deployment import Deployment
from supportable.redaction.text import redact_values
from supportable.verdict.judge import Verdict


class CheckedEvidence(NamedTuple):
    """The facts of a system at one time, with the result of checking them."""

    deployment: Deployment
    verdict: Verdict
    answer: Mapping[str, Any] | None


class ContentsWithNew(NamedTuple):
    """The contents of a store, plus those about to be written."""

    store: ContentSource
    new: Mapping[str, bytes]

    def content(self, digest: str) -> bytes:
        return self.new[digest] if digest in self.new else self.store.content(digest)


def load_case(store: CaseStore, name: str, cache: Path | None) -> CaseFile:
    """Load a case with the policy that it was opened under."""
    log = read_log(store, name)
    return case_from_log(store, log, case_policy.stored_policy(store, log[0].body, cache))._replace(store=store.option)


def read_log(store: CaseStore, name: str) -> tuple[Event, ...]:
    """Return a log as it may be shown. Secrets that earlier versions stored are redacted on reading, because the hashes cover them."""
    return tuple(event._replace(body=redact_values(event.body)) for event in refill_emptied_events(store.events(name)))


def latest_evidence(log: Sequence[Event]) -> Mapping[str, Any]:
    """Return the body of the latest evidence event that has not been retracted."""
    return _evidence_of(log)[-1]


def _evidence_of(log: Sequence[Event]) -> list[Mapping[str, Any]]:
    """Return the bodies of the opening and of later evidence events. Each includes the facts of those before it."""
    retracted = retracted_events(log)
    later_evidence = [event for event in log[1:] if event.kind == "judged"]
    return [log[0].body, *(event.body for event in later_evidence if event.number not in retracted)]


def with_longer_log(store: ContentSource, case: CaseFile, log: tuple[Event, ...]) -> CaseFile:
    """Update a case for a longer log. The duties are recomputed if the log has new evidence."""
    if any(event.kind == "judged" for event in log):
        return case_from_log(store, log, case.policy).view_for(case.component)._replace(store=case.store)
    ledger = ledger_of(log, case.component)
    return case._replace(log=log, ledger=ledger, causes=causes_of(store, ledger))


def case_from_log(store: ContentSource, log: tuple[Event, ...], policy: CasePolicy) -> CaseFile:
    """Check each piece of evidence in a log under the policy, and build the case."""
    checks = [_check_evidence(store, log[0].body, evidence, policy) for evidence in _evidence_of(log)]
    case = build_case(log, checks, policy)
    return case._replace(causes=causes_of(store, case.ledger))


def _check_evidence(store: ContentSource, opening: Mapping[str, Any], evidence: Mapping[str, Any], policy: CasePolicy) -> CheckedEvidence:
    deployment = case_policy.stored_deployment(store, evidence["deployment"]["digest"])
    verdict = case_policy.verdict_under(deployment, policy)
    if "answer" in evidence:
        return CheckedEvidence(deployment, verdict, evidence["answer"])
    # Cases from earlier versions have no stored answer. Their duties still depend on the known facts alone.
    answer = vendor_answer(verdict, case_policy.question_of(opening))
    if answer is not None:
        answer.pop("duties_assumed", None)
    return CheckedEvidence(deployment, verdict, answer)


def build_case(log: tuple[Event, ...], checks: Sequence[CheckedEvidence], policy: CasePolicy) -> CaseFile:
    """Build the case, as seen for its default component. `checks` has the result of each piece of evidence, the oldest first."""
    # Entries about the cluster service are always possible, even if it is not third-party.
    components = {CLUSTER_SERVICE.id: CLUSTER_SERVICE} | {component.id: component for component in components_in(entries_of(log))}
    by_component = tuple(_find_duties(log, checks, policy, component) for component in components.values())
    latest, ledger = checks[-1], ledger_of(log)
    case = CaseFile(log[0].case, log, latest.deployment, latest.verdict, (), ledger, policy, latest.answer, component_duties=by_component)
    return case.view_for(ledger.component)


def _find_duties(log: Sequence[Event], checks: Sequence[CheckedEvidence], policy: CasePolicy, component: Component) -> ComponentDuties:
    as_of = log[0].body["as_of"]
    duty_sets = [case_policy.duties_of(check.verdict, check.deployment, policy, check.answer, component, as_of) for check in checks]
    if len(duty_sets) > 1 and ledger_of(log, component).state.removal_stage == "done":
        duty_sets = list(accumulate(duty_sets, duties_after_removal))
    # Each set of duties holds until the next evidence arrives.
    superseded_at = [str(evidence["when"]) for evidence in _evidence_of(log)[1:]]
    return ComponentDuties(component, duty_sets[-1], earlier_duties=tuple(zip(superseded_at, duty_sets, strict=False)))


def duties_after_removal(earlier: tuple[Duty, ...], later: tuple[Duty, ...]) -> tuple[Duty, ...]:
    """Return the duties under new evidence, for a component that was removed during the case.

    The new evidence no longer shows the component, so the rules about it would stop applying. Two kinds are kept: those on what follows
    a removal, and those of a `complete` procedure (a document that states every step of such a case).
    """
    if any(duty.complete for duty in later):
        return later
    kept = [duty for duty in earlier if _follows_removal(duty) or (duty.complete and duty.clause.components)]
    procedure_ids = {duty.clause.id for duty in kept if duty.complete}
    others = [duty for duty in later if not _follows_removal(duty) and duty.clause.id not in procedure_ids]
    return (*others, *kept)


def _follows_removal(duty: Duty) -> bool:
    return "removal-done" in duty.clause.when
