"""Determines when the customer of a support case has a letter of their own to write, and which rule of the policy it cites.

The provider is the vendor whose support has the case, and the component is a third party's product. There are three such letters:

- `decline`: the provider asked to remove the component, and the customer keeps it;
- `engage`: the customer opens a case with the component's vendor, for example after a referral;
- `return`: that vendor rejected the case, so the customer asks the provider for assistance.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from supportable.case.duties.actions import ASSIST, CUSTOMER, PROVIDER, REMOVAL_REQUESTS
from supportable.case.duties.rules import CaseState, DutyStatus, duty_statuses
from supportable.case.duties.ruling import ruling_on
from supportable.case.log.case_file import CaseFile
from supportable.case.log.timeline import DatedEvent
from supportable.facts.truth import TRUE

DECLINE, ENGAGE, RETURN = "decline", "engage", "return"
DUE_WHEN = {
    DECLINE: "while support's request or suggestion to remove it stands",
    ENGAGE: "after a referral, or while {component} may be the cause",
    RETURN: "once it is recorded that they declined the case",
}


class Occasion(NamedTuple):
    """A kind of letter, the provider's action that it concerns, the duty to cite, and the event that it answers."""

    kind: str
    act: str
    rule: DutyStatus | None
    done: DatedEvent | None


def find_occasions(case: CaseFile, wanted_kind: str) -> list[Occasion]:
    """Return the letters that the case's next step offers, and the `wanted_kind` if it can be written at all."""
    possible = list(_list_possible_letters(case, case.component_events, wanted_kind))
    step = case.next_step() if possible else None
    offered_kinds = step.letters if step else ()
    return [occasion for occasion in possible if occasion.kind in (wanted_kind, *offered_kinds)]


def _list_possible_letters(case: CaseFile, log: Sequence[DatedEvent], wanted_kind: str) -> Iterator[Occasion]:
    state, reply, referral = case.ledger.state, case.ledger.vendor_reply, case.component.referral
    if reply is not None and (reply.party, reply.answer) == (case.component.party, "rejected"):
        rejection = next(event for event in log if event.number == reply.event)
        yield Occasion(RETURN, ASSIST, _find_rule(case, state, PROVIDER, ASSIST), rejection)
    request = _find_demand(log, REMOVAL_REQUESTS)
    if request and state.removal_stage in ("suggested", "requested", "declined"):
        # Prefer the rule on what follows if the component stays: "removal is no condition for help" does not forbid asking for it.
        rule = find_referral_if_kept(case) or _find_rule(case, state, PROVIDER, "require-removal-for-help")
        yield Occasion(DECLINE, request.body["act"], rule, request)
    has_reason = state.has_other_vendor or state.attribution in ("suspected", "shown") or state.removal_stage == "done"
    # After this letter, the other vendor will be involved.
    rule = _find_rule(case, state._replace(has_other_vendor=True), CUSTOMER, "engage-vendor")
    if has_reason or (rule and wanted_kind == ENGAGE):
        yield Occasion(ENGAGE, referral, rule, _find_demand(log, (referral,)))


def find_referral_if_kept(case: CaseFile) -> DutyStatus | None:
    """Return the vendor's own rule that allows a referral once the customer declines the removal."""
    declined = case.ledger.state._replace(is_open=True, removal_stage="declined")
    permits = ruling_on(case.duties, declined, case.component.referral, case.component).permits
    return next((rule for rule in permits if rule.is_quoted), None)


def _find_demand(log: Sequence[DatedEvent], acts: Sequence[str]) -> DatedEvent | None:
    """Return the latest event in which the provider took one of these actions."""
    demands = (event for event in reversed(log) if event.is_demand)
    return next((event for event in demands if event.body["act"] in acts), None)


def _find_rule(case: CaseFile, state: CaseState, party: str, act: str) -> DutyStatus | None:
    """Return the most specific duty on an action that is in effect, and in the vendor's own words."""
    duties = [duty for duty in case.duties if (duty.clause.party, duty.clause.act) == (party, act)]
    in_effect = [duty for duty in duty_statuses(duties, state._replace(is_open=True)) if duty.truth is TRUE]
    rules = [duty for duty in in_effect if duty.is_quoted]
    return max(rules, key=lambda duty: len(duty.clause.when), default=None)
