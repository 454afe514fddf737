"""The steps of a support case that lead to the vendor of a third-party component, and those that end the case.

The public functions mostly propose a step, or return `None` if they have none; `next_step` decides in which order they are asked.
Once an effort (a troubleshooting step) has helped, for example, `propose_ending` proposes "close the case: the issue is resolved".

The provider is the vendor whose support handles the case. The ledger sums up the log for one component. Its `state.attribution` says
whether that is the cause (`shown`: believed to be).
`duties` has the policy's rules for every stage of a case, and `duties_now` those that are in effect at this stage.
"""

from collections.abc import Sequence

from supportable.case.duties.actions import ACTS, ASSIST, CUSTOMER, PROVIDER, WORK_TOGETHER, refers_to_vendor
from supportable.case.duties.objections import is_promise
from supportable.case.duties.rules import CaseState, Duty, DutyStatus
from supportable.case.duties.ruling import ruling_on
from supportable.case.log.ledger import Ledger
from supportable.case.log.proposals import Proposal, ProposedOption, offer_letter, propose_act, propose_closing, propose_effort
from supportable.facts.component import CLUSTER_SERVICE, Component


def propose_ending(ledger: Ledger, duties: Sequence[Duty], duties_now: Sequence[DutyStatus]) -> Proposal | None:
    """Return the last steps of a case that is resolved, or in which the provider rightly gives no help."""
    state = ledger.state
    if state.efforts == "resolved":
        closing = propose_closing("resolved", "the issue is resolved")
        if not _is_resolved_by_removal(ledger) or _is_engaged(ledger):
            return closing
        # The issue went with the component, and its vendor has not heard of it.
        engage = engage_vendor(ledger)
        words = f"the removal resolved the issue, but {engage.words}; or close the case"
        return engage._replace(words=words, other_command=closing.command)
    # Otherwise the case ends only if support gives no help, and no other vendor is involved. A case that came back forgets a refusal.
    is_refused = not ledger.came_back and bool({(PROVIDER, "refuse-help"), (PROVIDER, "end-help")} & state.done)
    gets_no_help = is_refused or state.related == "no"
    if not gets_no_help or state.has_other_vendor:
        return None
    if ruling_on(duties, state, "end-help", ledger.component).compliance_problems or state.removal_stage == "requested":
        return None  # The provider still owes help, or waits for an answer.
    if is_the_cause(ledger) or state.went_with_removal or (is_refused and state.removal_stage == "declined"):
        return engage_vendor(ledger)
    why = "help was refused" if is_refused else "the issue is not related to the provider's product"
    return _meet_open_duty(state, duties_now) or propose_closing("unresolved", why)


def _is_resolved_by_removal(ledger: Ledger) -> bool:
    """Whether the component was removed, and nothing shows that the issue went on without it."""
    state = ledger.state
    if state.removal_stage != "done" or state.attribution == "unrelated" or state.test_without == "appears":
        return False
    removal_event = ledger.last_set_by.get("removal", 0)
    return not any(number > removal_event and outcome == "not-resolved" for number, outcome in ledger.efforts.items())


def _is_engaged(ledger: Ledger) -> bool:
    """Whether the other vendor knows of the case: the customer contacted it, or it has replied."""
    return (CUSTOMER, "engage-vendor") in ledger.state.done or ledger.vendor_reply is not None


def engage_vendor(ledger: Ledger) -> Proposal:
    """Send the customer to the component's vendor, who alone can fix it."""
    component = ledger.component
    step = _propose_engaging(component)
    if ledger.state.removal_stage != "done":
        return step
    missing_part = "a cluster" if component.id == CLUSTER_SERVICE.id else f"its {component.noun}"
    return step._replace(words=f"the system now runs without {missing_part}: {step.words}, and ask how to restore {component.name}")


def _propose_engaging(component: Component) -> Proposal:
    step = propose_act(CUSTOMER, "engage-vendor", component)
    packet = ProposedOption("", ("packet", "--to", component.party, "-o", "packet.zip"))
    return step._replace(options=(offer_letter("engage"), packet, ProposedOption("", step.command)))


def return_to_provider(ledger: Ledger, duties_now: Sequence[DutyStatus]) -> Proposal | None:
    """Send the customer back to the provider after the component's vendor declined the case."""
    if not ledger.awaits_return:
        return None
    words = f"{ledger.component.vendor} declined the case: ask support for assistance; then record what it does"
    is_promised = any((duty.clause.party, duty.clause.act) == (PROVIDER, ASSIST) for duty in duties_now)
    step = propose_act(PROVIDER, ASSIST, ledger.component, words) if is_promised else propose_effort(words)
    return step._replace(party=CUSTOMER, options=(offer_letter("return"),))


def offer_reply(step: Proposal, component: Component, *, accepts: bool) -> Proposal:
    """Add the command for a reply of the component's vendor that would change the course."""
    if accepts:
        reply = ProposedOption(f"if {component.vendor} takes the case after all", ("reply", component.party, "accepted"))
    else:
        reply = ProposedOption(f"if {component.vendor} declines the case", ("reply", component.party, "rejected", "their reason"))
    return step._replace(options=(ProposedOption("", step.command), reply))


def is_the_cause(ledger: Ledger) -> bool:
    """Whether the component is believed to be the cause. A later removal puts that in doubt, unless the issue went with it."""
    state = ledger.state
    is_in_doubt = state.removal_stage == "done" and state.test_without != "gone" and ledger.is_later("removal", than="attribution")
    return state.attribution == "shown" and not is_in_doubt


def _meet_open_duty(state: CaseState, duties_now: Sequence[DutyStatus]) -> Proposal | None:
    """Return a duty that would be unmet if the case closed without a solution now. The customer's duties come first."""
    for party in (CUSTOMER, PROVIDER):
        for duty in duties_now:
            clause = duty.clause
            if clause.party == party and is_promise(duty, state) and not duty.done:
                if (party, clause.act) == (CUSTOMER, "engage-vendor"):
                    return _propose_engaging(duty.component)
                return propose_act(party, clause.act, duty.component, "" if clause.act in ACTS else clause.says)
    return None


def work_with_vendor(ledger: Ledger, duties: Sequence[Duty], duties_now: Sequence[DutyStatus]) -> Proposal | None:
    """Return the step while another vendor has the case, or is to get it.

    `vendor` is that party. It is usually the component's vendor, but may be another, such as the hardware vendor.
    """
    state, reply, component = ledger.state, ledger.vendor_reply, ledger.component
    vendor = _find_involved_vendor(ledger)
    if not vendor:
        return None
    is_joint_work = (PROVIDER, WORK_TOGETHER) in state.done and not state.is_referred
    engage = engage_vendor(ledger)
    if vendor == component.party and not _is_engaged(ledger) and not is_joint_work:
        return engage  # Support referred the customer, for example, who has not contacted the vendor yet.
    if state.is_referred and (reply is None or reply.answer == "accepted"):
        # Referred: the case can be closed once no duty is open, such as support's to assist with the vendor.
        open_duty = _meet_open_duty(state, duties_now)
        if open_duty and open_duty.command == engage.command:
            # The vendor has accepted, but no entry says that the customer engaged it.
            return Proposal(PROVIDER, f"{component.vendor} has the case: is the customer in contact with them?", engage.command)
        step = open_duty or propose_closing("referred", f"{component.vendor} has taken over")
        return offer_reply(step, component, accepts=False) if vendor == component.party else step
    if reply is None or reply.answer != "accepted":
        # The customer engaged the vendor without a referral, for example, and has no answer yet.
        step = Proposal(vendor, "confirm whether it accepts the case", ("reply", vendor, "accepted", "--number", "NUMBER"))
        return offer_reply(step, component, accepts=False) if vendor == component.party else step
    # The vendor has accepted the case, but the provider has not referred the customer to it.
    command = ("record", "effort", "what the vendor did", "--by", vendor, "--outcome", "resolved")
    return propose_referral(ledger, duties, duties_now) or Proposal(vendor, "investigate the cause", command, until=reply.until)


def _find_involved_vendor(ledger: Ledger) -> str:
    """Return the other vendor's party, or "" if the case is with the provider."""
    state, maker = ledger.state, ledger.component.party
    if not state.has_other_vendor or ledger.came_back:
        return ""
    # A removal after the vendor was involved takes the case back, unless the component is still believed to be the cause.
    is_removed_since = state.removal_stage == "done" and not ledger.is_later("vendor", than="removal")
    if is_removed_since and not is_the_cause(ledger):
        return ""
    if ledger.vendor_reply is not None:
        vendor = ledger.vendor_reply.party
    elif (CUSTOMER, "contact-hardware-vendor") in state.done:
        vendor = "hardware-vendor"
    else:
        vendor = maker
    return "" if vendor == maker and state.attribution == "unrelated" else vendor


def find_permits(ledger: Ledger, duties: Sequence[Duty], act: str, party: str = PROVIDER) -> list[DutyStatus]:
    """Return the rules that allow an action at this stage of the case, if it is worth proposing and was not taken yet.

    A rule without `when` and `until` holds at every stage, and does not count.
    """
    ruling = ruling_on(duties, ledger.state, act, ledger.component, party)
    if not ruling.has_reason:
        return []  # It is allowed from the start, and nothing recorded speaks for it yet.
    unused_permits = [duty for duty in ruling.stated_permits if not duty.done]
    return [duty for duty in unused_permits if duty.clause.when or duty.clause.until]


def propose_referral(ledger: Ledger, duties: Sequence[Duty], duties_now: Sequence[DutyStatus]) -> Proposal | None:
    """Return a referral that the policy allows now, with the suggestion of a removal where that is the other choice."""
    component = ledger.component
    referrals = (duty.clause.act for duty in duties_now if refers_to_vendor(duty.clause.act))
    permit = next((permit for act in referrals for permit in find_permits(ledger, duties, act)), None)
    if permit is None:
        return None
    if permit.clause.act != component.referral:
        return propose_act(PROVIDER, permit.clause.act, component)  # To another vendor than the component's.
    verb = "may be" if permit.clause.modality == "may" else "is to be"
    reading = "" if permit.is_quoted else "as we read the policy, "
    step = Proposal(PROVIDER, f"{reading}the customer {verb} referred to {component.vendor} now", ("refer",))
    if ledger.state.removal_stage != "none" or not find_permits(ledger, duties, "suggest-removal"):
        return step
    return step._replace(words=f"removal may be suggested, or {step.words}", other_command=("act", PROVIDER, "suggest-removal"))
