"""Compares a support case with the vendor's policy: what each party has to do now, and which recorded actions the policy objects to.

A duty is a rule of the policy on what a party (the customer, the support provider, another vendor) must, may or must not do. Its `when`
and `until` say at which stage of a case it is in effect. If the provider may request the removal of a third-party component only after
other efforts have failed, and requests it at once, the result is a problem with the number of that event.
"""

from collections.abc import Iterator, Sequence
from itertools import takewhile
from typing import NamedTuple

from supportable.case.duties.actions import ACTS, HELP, ONGOING_ACTS, PROVIDER, act_words, demand_kind_of
from supportable.case.duties.components import is_about
from supportable.case.duties.objections import NOT_MET, Objection, is_permission, is_promise
from supportable.case.duties.rules import CaseState, Duty, DutyStatus, after_act, duty_statuses
from supportable.case.duties.ruling import Ruling, may_refuse_all_help, ruling_on
from supportable.case.log.events import Event
from supportable.case.log.ledger import Ledger
from supportable.case.log.state import LedgerBuilder
from supportable.case.log.timeline import DatedEvent, effective_events
from supportable.facts.component import CLUSTER_SERVICE, Component
from supportable.facts.truth import FALSE, TRUE
from supportable.policy.engine.clauses import PARTIES, VENDORS


class ComplianceProblem(NamedTuple):
    """A compliance problem and the event that caused it. Something left undone has no event: its `number` is 0, and `when` is ""."""

    number: int
    when: str
    objection: Objection


class ActionInDoubt(NamedTuple):
    """A recorded action that is questionable, or for which no rule is known. It is no compliance problem."""

    number: int
    when: str
    party: str
    ruling: Ruling
    component: Component


_STATUSES = ("now", "not_yet", "unclear", "done", "ended", "always")
"""The key of each group of duties, in the order of the fields of `PartyDuties`."""


class PartyDuties(NamedTuple):
    """A party's duties, grouped by status.

    `unclear` duties may be in effect: a condition is not recorded, or it is unknown whether the clause applies. `always` duties do not
    depend on the state of a case.
    """

    party: str
    now: tuple[DutyStatus, ...]
    not_yet: tuple[DutyStatus, ...]
    unclear: tuple[DutyStatus, ...]
    done: tuple[DutyStatus, ...]
    ended: tuple[DutyStatus, ...]
    always: tuple[DutyStatus, ...]

    @property
    def by_status(self) -> dict[str, tuple[DutyStatus, ...]]:
        return dict(zip(_STATUSES, self[1:], strict=True))


_FINISHABLE_MODALITIES = ("must", "will-try", "should")
"""Modalities whose duties are finished once they are done, unlike permissions and prohibitions."""


def group_duties_by_party(state: CaseState, duties: Sequence[Duty]) -> tuple[PartyDuties, ...]:
    """Return each party's duties by status, in the order of `PARTIES`."""
    statuses = [_end_if_moot(duty, duties, state) for duty in duty_statuses(duties, state)]
    by_party = []
    for party in PARTIES:
        party_duties = [duty for duty in statuses if duty.clause.party == party]
        if party_duties:
            groups = (tuple(duty for duty in party_duties if _status_group(duty) == status) for status in _STATUSES)
            by_party.append(PartyDuties(party, *groups))
    return tuple(by_party)


def _end_if_moot(duty: DutyStatus, duties: Sequence[Duty], state: CaseState) -> DutyStatus:
    """End the permission for a demand that has no point any more, such as the removal of a component that is already gone."""
    clause = duty.clause
    if duty.ended or not demand_kind_of(clause.act) or not is_permission(duty, clause.act):
        return duty
    moot = ruling_on(duties, state, clause.act, duty.component, clause.party).moot
    return duty._replace(truth=FALSE, ended=moot) if moot else duty


def _status_group(duty: DutyStatus) -> str:
    clause = duty.clause
    if not clause.when and not clause.until:
        return "always"
    if duty.ended:
        return "ended"
    if duty.truth is TRUE:
        can_be_finished = clause.modality in _FINISHABLE_MODALITIES and clause.act not in ONGOING_ACTS
        return "done" if duty.done and can_be_finished else "now"
    if clause.modality == "may" or duty.truth is FALSE:
        return "not_yet"
    # A duty with unrecorded conditions is not due yet, but one that may or may not apply could be.
    return "not_yet" if duty.open_conditions and duty.applies is TRUE else "unclear"


EarlierDuties = Sequence[tuple[str, Sequence[Duty]]]
"""The duties under previous evidence, each with the time at which it was superseded."""


def find_compliance_problems(
    log: Sequence[Event], duties: Sequence[Duty], today: str, earlier_duties: EarlierDuties = (), component: Component = CLUSTER_SERVICE
) -> tuple[ComplianceProblem, ...]:
    """Return the objections to recorded actions in chronological order, followed by the unfulfilled duties.

    Each action is checked against the evidence available at its time. Actions about other components are ignored. A duty is not met if it
    was still undone when the case closed without a solution, or when an agreed deadline passed (as of `today`, an ISO date).
    """
    builder = LedgerBuilder(log[0], component)
    problems = []
    for event, duties_then, state in _replay_actions(log, builder, duties, earlier_duties):
        for objection in _find_objections(duties_then, state, event, component):
            problems.append(ComplianceProblem(event.number, event.when, objection))
    # The builder has now taken the whole log.
    for objection in _find_omissions(log, builder.ledger(), duties, today):
        problems.append(ComplianceProblem(number=0, when="", objection=objection))
    return tuple(problem._replace(objection=problem.objection._replace(component=component)) for problem in problems)


def actions_in_doubt(
    log: Sequence[Event], duties: Sequence[Duty], earlier_duties: EarlierDuties, component: Component
) -> Iterator[ActionInDoubt]:
    """Yield the actions that were questionable, or had no known rule, in chronological order."""
    for event, duties_then, state in _replay_actions(log, LedgerBuilder(log[0], component), duties, earlier_duties):
        if event.kind == "acted":
            ruling = ruling_on(duties_then, state, event.body["act"], component, event.body["party"])
            if ruling.has_no_rule or (ruling.is_questionable and not ruling.compliance_problems):
                yield ActionInDoubt(event.number, event.when, event.body["party"], ruling, component)


def _replay_actions(
    log: Sequence[Event], builder: LedgerBuilder, duties: Sequence[Duty], earlier_duties: EarlierDuties
) -> Iterator[tuple[DatedEvent, Sequence[Duty], CaseState]]:
    """Feed the log to `builder`, and yield each action and closing with the duties and the state just before it."""
    events = [event for event in effective_events(log) if is_about(event.kind, event.body, builder.component)]
    for position, event in enumerate(events):
        if event.kind in ("acted", "closed"):
            duties_then = next((old_duties for superseded_at, old_duties in earlier_duties if event.when < superseded_at), duties)
            state = builder.state_now()
            if event.is_demand and ACTS[event.body["act"]].refuses:
                # "We cannot go on; please ask the vendor" is one message, in whichever order its parts are recorded.
                for later in takewhile(lambda later: later.is_providers_action, events[position + 1 :]):
                    state = after_act(state, PROVIDER, later.body["act"])
            yield event, duties_then, state
        builder.apply_event(event)


def merge_problems(problems_by_component: Sequence[Sequence[ComplianceProblem]]) -> tuple[ComplianceProblem, ...]:
    """Merge the objections for several components without duplicates. Those about events come first, in chronological order."""
    distinct: dict[tuple[object, ...], ComplianceProblem] = {}
    for problems in problems_by_component:
        for problem in problems:
            objection = problem.objection
            action = act_words(objection.act, objection.component)
            clause_id = objection.clause.id if objection.clause else None
            distinct.setdefault((problem.number, objection.kind, objection.party, action, clause_id), problem)
    return tuple(sorted(distinct.values(), key=lambda problem: (not problem.number, problem.when)))


def _find_objections(duties: Sequence[Duty], state: CaseState, event: DatedEvent, component: Component) -> Iterator[Objection]:
    """Yield the objections to an action, or to the closing of the case."""
    body = event.body
    if event.kind == "acted":
        yield from ruling_on(duties, state, body["act"], component, body["party"]).compliance_problems
        return
    if body["end"] == "unresolved" and body["by"] != "customer":
        # Closing without a solution is judged like ending the help.
        objections = ruling_on(duties, state, "end-help", component, body["by"]).compliance_problems
        yield from (objection._replace(why=f"closed unresolved: {objection.why}") for objection in objections)
    if body["end"] == "referred" and not any(act.startswith("refer-to-") for _, act in state.done):
        # Only a document that states the whole procedure, in the vendor's own words, requires a referral before such a closing.
        procedure = [duty for duty in duty_statuses(duties, state) if duty.complete and duty.is_quoted]
        referral_duties = [duty for duty in procedure if duty.clause.act.startswith("refer-to-")]
        why = "closed as referred, and no referral is recorded"
        for duty in referral_duties[:1]:
            yield Objection(NOT_MET, body["by"], duty.clause.act, duty.clause, why, not_recorded=True)


def _find_omissions(log: Sequence[Event], ledger: Ledger, duties: Sequence[Duty], today: str) -> Iterator[Objection]:
    """Yield what was done late or not at all: agreed deadlines, then requests, then duties that were open when the case closed."""
    state = ledger.state
    # A closed case has no duties, so evaluate them as if it were still open.
    in_effect = [duty for duty in duty_statuses(duties, state._replace(is_open=True)) if duty.truth is TRUE]
    owes_nothing = may_refuse_all_help([duty for duty in in_effect if duty.clause.party == PROVIDER], state)
    promises = [duty for duty in in_effect if is_promise(duty, state) and not (owes_nothing and duty.clause.party == PROVIDER)]
    yield from _find_missed_deadlines(ledger, promises, today)
    yield from _find_late_requests(log, ledger, today)
    # Outstanding duties are irrelevant once the issue is resolved or the customer withdraws.
    if state.end in ("referred", "unresolved"):
        yield from _find_unkept_promises(ledger, promises, duties)


def _find_missed_deadlines(ledger: Ledger, promises: Sequence[DutyStatus], today: str) -> Iterator[Objection]:
    for deadline in ledger.deadlines:
        party, act = deadline.party, deadline.act
        done_on = ledger.first_done.get((party, act), "")[:10]
        if deadline.until >= (done_on or today):
            continue
        clause = next((duty.clause for duty in promises if (duty.clause.party, duty.clause.act) == (party, act)), None)
        why = f"was done on {done_on}, after {deadline.until}" if done_on else f"was due by {deadline.until}"
        why += f", as agreed in event {deadline.number}"
        if clause is None:
            why += "; the policy does not require it"
        not_recorded = not done_on and not _has_refused(ledger.state, party, act)
        yield Objection(NOT_MET, party, act, clause, why, not_recorded=not_recorded)


def _find_late_requests(log: Sequence[Event], ledger: Ledger, today: str) -> Iterator[Objection]:
    time_of_event = {event.number: event.when for event in effective_events(log)}
    for request in ledger.requests:
        if not request.until:
            continue
        last_open_day = time_of_event[request.met][:10] if request.met else today
        if request.until < last_open_day:
            why = f"was due by {request.until}, as requested in event {request.number}; the policy does not require it"
            yield Objection(NOT_MET, request.party, request.words, clause=None, why=why, not_recorded=not request.met)


def _find_unkept_promises(ledger: Ledger, promises: Sequence[DutyStatus], duties: Sequence[Duty]) -> Iterator[Objection]:
    state = ledger.state
    with_deadline = {(deadline.party, deadline.act) for deadline in ledger.deadlines}
    for duty in promises:
        clause = duty.clause
        if state.end == "referred" and clause.party in VENDORS:
            continue  # The other vendor's work starts where this case ends.
        depends_on_stage = clause.when or clause.until
        if duty.done or not depends_on_stage or (clause.party, clause.act) in with_deadline:
            continue
        verb = "done" if clause.modality == "must" else "tried"
        why = f"the case was closed with no record that it was {verb}"
        may_stop = clause.act == HELP and ruling_on(duties, state._replace(is_open=True), "end-help", duty.component).is_questionable
        # `not_recorded` claims only a gap in the log. Without it, the log shows that the party did not do it.
        not_recorded = may_stop or not _has_refused(state, clause.party, clause.act)
        yield Objection(NOT_MET, clause.party, clause.act, clause, why, not_recorded=not_recorded)


def _has_refused(state: CaseState, party: str, act: str) -> bool:
    refusals = {(actor, ACTS[action].refuses) for actor, action in state.done if action in ACTS}
    return (party, act) in refusals
