"""The steps of a support case that look for the cause: troubleshooting, reproduction and removal.

Each function proposes a step, or returns `None` if it has none; `next_step` decides in which order they are asked. After the customer has
removed a suspected product, for example, `follow_test_without` asks whether the issue still appears without it.

The ledger sums up the log for one component (a third party's product). Its `state.attribution` says whether that is the cause: unrelated,
unknown, suspected, or shown (believed). An effort is a troubleshooting step.
`ledger.is_later` says which of two findings was recorded last. It names them by key: "without" is the test without the component.
`duties` has the policy's rules for every stage of a case, and `duties_now` those that are in effect at this stage.
"""

from collections.abc import Sequence

from supportable.case.duties.actions import CUSTOMER, PROVIDER, REPRODUCTION_REQUESTS, WORK_TOGETHER, act_words
from supportable.case.duties.rules import NOT_REPRODUCED, CaseState, Duty, DutyStatus, duty_statuses, find_appearance_elsewhere
from supportable.case.log import proposals
from supportable.case.log.causes import describe_causes
from supportable.case.log.ledger import Ledger
from supportable.case.log.vendor_steps import engage_vendor, find_permits, is_the_cause, offer_reply, propose_referral
from supportable.facts.component import CLUSTER_SERVICE
from supportable.facts.field_names import CLUSTER_SOFTWARE
from supportable.facts.truth import FALSE, TRUE
from supportable.policy.engine.clauses import Clause


def describe_appearance_elsewhere(ledger: Ledger, duties: Sequence[Duty]) -> str:
    """Return the finding that speaks against the component as the cause, or ""."""
    field = find_appearance_elsewhere(ledger.state, duties)
    place = " in a fully supported environment" if field == "reproduction" else ""
    return f"the issue also appears without {ledger.component.name}{place}" if field else ""


def ask_if_ruled_out(ledger: Ledger, duties: Sequence[Duty]) -> proposals.Proposal | None:
    """Ask for the provider's conclusion after the issue appeared without the component."""
    test_field = find_appearance_elsewhere(ledger.state, duties)
    if not test_field or ledger.state.attribution == "unrelated":
        return None
    # `test_field` names the lab's result first. The order may also be: that result, a conclusion, and then a test without the component.
    has_newer_test = ledger.state.test_without == "appears" and ledger.is_later("without", than="attribution")
    if ledger.is_later("attribution", than=test_field) and not has_newer_test:
        return None  # The provider has already drawn its conclusion.
    finding = describe_appearance_elsewhere(ledger, duties)
    return proposals.propose_attribution(f"{finding}: is it ruled out?", "unrelated", finding)


def follow_test_without(ledger: Ledger, duties: Sequence[Duty], duties_now: Sequence[DutyStatus]) -> proposals.Proposal | None:
    """Ask for the result of a test without the component, or for the conclusion if the issue stayed away."""
    state, name = ledger.state, ledger.component.name
    # The component was removed, and neither a test nor an effort was recorded since.
    is_removal_untested = state.removal_stage == "done" and all(ledger.is_later("removal", than=field) for field in ("without", "efforts"))
    if state.test_without == "requested" or is_removal_untested:
        return proposals.Proposal(CUSTOMER, f"does the issue still appear without {name}?", ("record", "reproduction", "not-appeared"))
    has_conclusion = state.attribution == "shown" or ledger.is_later("attribution", than="without")
    if state.test_without != "gone" or has_conclusion:
        return None
    if find_appearance_elsewhere(ledger.state, duties):
        return None  # The issue did appear without the component elsewhere, and one good test does not undo that.
    if any(NOT_REPRODUCED in duty.clause.when for duty in duties_now):
        return None  # The policy has a rule for an issue that was not reproduced, which needs no belief about the cause.
    finding = f"the issue does not appear without {name}"
    return proposals.propose_attribution(f"{finding}: do you believe it is the cause?", "shown", finding)


def follow_trials(ledger: Ledger, causes: Sequence[str]) -> proposals.Proposal | None:
    """Return the step that follows from a cause found by trials, until someone acts on it."""
    state = ledger.state
    last_trial = max((attempt.number for attempt in ledger.attempts), default=0)
    has_conclusion = state.attribution == "shown" or ledger.last_set_by.get("attribution", 0) > last_trial
    if not causes or has_conclusion or state.removal_stage != "none":
        return None
    finding = f"the trials point to {describe_causes(causes)}"
    if CLUSTER_SOFTWARE in causes and ledger.component.id == CLUSTER_SERVICE.id:
        return proposals.propose_attribution(f"{finding}: do you believe it is the cause?", "shown", finding)
    # The trials point to something else, such as a driver, and nothing was tried since.
    if ledger.last_set_by.get("efforts", 0) < last_trial:
        return proposals.propose_effort(f"{finding}: does changing it help?")
    return None


def finish_open_work(ledger: Ledger, duties: Sequence[Duty]) -> proposals.Proposal | None:
    """Ask for the answer to a request for removal, the result of an effort, or the rest of a finding."""
    state, name = ledger.state, ledger.component.name
    if state.removal_stage in ("suggested", "requested") and state.attribution != "unrelated":
        decline = proposals.propose_act(CUSTOMER, "decline-removal", ledger.component, f"remove {name}, or decline")
        remove = proposals.ProposedOption("if you remove it", ("act", CUSTOMER, "remove-component"))
        return decline._replace(other_command=remove.command, options=(remove, proposals.offer_letter("decline", "if you decline")))
    if ledger.pending:
        return proposals.propose_effort(f"did `{ledger.pending[0]}` help?", ledger.pending[0])
    if state.attribution in ("suspected", "shown") and not state.basis:
        return proposals.propose_attribution(f"what evidence points to {name}?", state.attribution, "what points to it")
    has_rule_on_known_issues = any("known-issue" in duty.clause.when for duty in _list_applicable(duties, state))
    if has_rule_on_known_issues and "known_issue" not in ledger.last_set_by and state.attribution == "unknown":
        return proposals.Proposal(PROVIDER, "is this a known issue?", ("record", "known-issue", "no"))
    return None


def restore_if_ruled_out(ledger: Ledger, duties_now: Sequence[DutyStatus]) -> proposals.Proposal | None:
    """Propose to put back a component that was removed in vain. If no rule says so, it is our advice, and is dropped once work goes on."""
    if (ledger.state.attribution, ledger.state.removal_stage) != ("unrelated", "done"):
        return None
    step = proposals.propose_act(CUSTOMER, "restore-component", ledger.component)
    if any(duty.clause.act == "restore-component" for duty in duties_now):
        return step
    if all(ledger.is_later("efforts", than=field) for field in ("attribution", "removal")):
        return None  # Troubleshooting has gone on without the component.
    continue_option = proposals.ProposedOption("if troubleshooting continues without it", proposals.propose_effort("").command)
    options = (proposals.ProposedOption("", step.command), continue_option)
    return step._replace(words=f"{step.words}, which was ruled out (our advice)", options=options)


def make_allowed_request(ledger: Ledger, duties: Sequence[Duty], duties_now: Sequence[DutyStatus]) -> proposals.Proposal | None:
    """Return the first of these that the policy now allows: a removal, a test without the component, a referral, contact with its vendor.

    All but the referral need a finding, with its basis, that the component is or may be the cause.
    """
    state, component = ledger.state, ledger.component
    referral = propose_referral(ledger, duties, duties_now)
    if not state.basis or state.attribution not in ("suspected", "shown"):
        return referral
    if state.removal_stage == state.test_without == "none":  # Neither was asked for or done yet.
        if find_permits(ledger, duties, "request-removal"):
            return proposals.propose_act(PROVIDER, "request-removal", component, f"removal of {component.name} may be requested now")
        for request in REPRODUCTION_REQUESTS:
            if state.attribution == "suspected" and find_permits(ledger, duties, request):
                return proposals.propose_act(PROVIDER, request, component, f"may {act_words(request, component)}")
    if referral or state.has_other_vendor:
        return referral
    if find_permits(ledger, duties, "engage-vendor", CUSTOMER):
        return engage_vendor(ledger)
    return proposals.propose_act(PROVIDER, WORK_TOGETHER, component) if find_permits(ledger, duties, WORK_TOGETHER) else None


def troubleshoot(ledger: Ledger, duties: Sequence[Duty], duties_now: Sequence[DutyStatus]) -> proposals.Proposal:
    """Return the step for a case in which nothing else is due."""
    state = ledger.state
    if state.reproduction == "undecided":
        return proposals.Proposal(PROVIDER, "run more trials in the lab: the result is not conclusive yet", proposals.TRIAL_COMMAND)
    if is_the_cause(ledger) and not state.has_other_vendor and not ledger.came_back:
        return engage_vendor(ledger)
    if ledger.came_back:
        resume = proposals.propose_effort("resume troubleshooting, and record the next step and its result")
        reply = ledger.vendor_reply
        was_declined = reply is not None and (reply.party, reply.answer) == (ledger.component.party, "rejected")
        if was_declined and state.attribution != "unrelated":
            return offer_reply(resume, ledger.component, accepts=True)
        return resume
    if state.efforts == "none":
        return proposals.propose_effort("troubleshoot the issue, and record each step and its result")
    step = _ask_for_cause(ledger, duties) or proposals.propose_effort("continue troubleshooting, and record the next step and its result")
    if state.reproduction == "none" and any(allows_own_trials(duty.clause) for duty in duties_now):
        return step._replace(
            words=f"try to reproduce the issue in a fully supported lab, or {step.words}", other_command=proposals.TRIAL_COMMAND
        )
    return step


def allows_own_trials(clause: Clause) -> bool:
    """Whether a duty lets the provider try to reproduce the issue itself."""
    return (clause.party, clause.act) == (PROVIDER, "reproduce-issue") and "not" not in clause.modality


def _ask_for_cause(ledger: Ledger, duties: Sequence[Duty]) -> proposals.Proposal | None:
    """Ask about the component, if the case names one or a clause depends on the answer."""
    state, component = ledger.state, ledger.component
    if find_appearance_elsewhere(ledger.state, duties):
        return None
    is_named = component != CLUSTER_SERVICE  # A case without a named product has this nameless placeholder.
    applicable_duties = _list_applicable(duties, state)
    component_acts = {"request-removal", component.referral, "engage-vendor", WORK_TOGETHER, *REPRODUCTION_REQUESTS}
    has_rule_on_component = any(duty.clause.act in component_acts for duty in applicable_duties)
    if state.attribution == "unknown" and (is_named or has_rule_on_component):
        return proposals.propose_attribution("say what may be the cause", "suspected", f"what points to {component.name}")
    # A rule whose only unmet condition is that the component is believed to be the cause.
    waits_for_belief = any(duty.open_conditions == (("incompatibility-believed", FALSE),) for duty in applicable_duties)
    if state.attribution == "suspected" and (is_named or waits_for_belief):
        return proposals.propose_attribution(f"say whether {component.name} is believed to be the cause", "shown", "what shows it")
    return None


def _list_applicable(duties: Sequence[Duty], state: CaseState) -> list[DutyStatus]:
    """Return the duties that apply to this system, whether or not the case has reached their stage."""
    return [duty for duty in duty_statuses(duties, state) if duty.applies is TRUE]
