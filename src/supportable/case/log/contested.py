"""Finds the demands of the support provider to which its own policy still objects.

Say support requests the removal of a third-party component, although its policy allows that only after other efforts have failed.
The demand stays in the log and in the state, because it was made. But the next step of the case is chosen as if it had not been made.
The ledger is the summary of the log. Grounds are the reasons that support can give for a demand, such as `efforts-failed`.
"""

from collections.abc import Sequence
from typing import NamedTuple

from supportable.case.duties.actions import CUSTOMER, REMOVAL_REQUESTS, REPRODUCTION_REQUESTS, is_burden, refers_to_vendor
from supportable.case.duties.components import is_about
from supportable.case.duties.grounds import find_grounds
from supportable.case.duties.rules import Duty
from supportable.case.duties.ruling import ruling_on
from supportable.case.log.compliance import EarlierDuties, find_compliance_problems
from supportable.case.log.events import Event
from supportable.case.log.ledger import Ledger
from supportable.case.log.state import LedgerBuilder, ledger_of
from supportable.case.log.timeline import DatedEvent, effective_events
from supportable.facts.component import Component


class ContestedDemand(NamedTuple):
    """A demand, referral or refusal that is forbidden, or else not shown to be allowed.

    It `awaits_objection` if it was a compliance problem when it was made, and the provider has done no work since.
    """

    number: int
    act: str
    is_forbidden: bool
    awaits_objection: bool
    grounds: tuple[tuple[str, ...], ...] = ()
    """Each set of grounds that would allow it."""
    is_answered: bool = False
    """Whether the customer has recorded which grounds support gave."""


def find_contested(log: Sequence[Event], ledger: Ledger, duties: Sequence[Duty], earlier: EarlierDuties = ()) -> list[ContestedDemand]:
    """Return the contested demands about the ledger's component, the latest first."""
    component = ledger.component
    problems = find_compliance_problems(log, duties, today="", earlier_duties=earlier, component=component)
    events_with_problems = {problem.number for problem in problems}
    contested = []
    has_worked_since = False
    for event in reversed(effective_events(log)):
        if not is_about(event.kind, event.body, component):
            continue
        if _is_open_demand(event, ledger):
            act = event.body["act"]
            ruling = ruling_on(duties, ledger.state, act, component)
            # A permission may end by being used. So a demand that is not forbidden is contested only if it had none then, and has none now.
            was_never_permitted = ruling.compliance_problems and event.number in events_with_problems
            if ruling.is_forbidden or was_never_permitted:
                awaits_objection = event.number in events_with_problems and not has_worked_since
                contested.append(ContestedDemand(event.number, act, ruling.is_forbidden, awaits_objection))
                continue
        has_worked_since |= event.is_providers_work
    # Grounds that are recorded now would count for the latest demand, so only that one needs them.
    if contested and contested[0].awaits_objection:
        contested[0] = _with_grounds(contested[0], log, duties, component)
    return contested


def without_contested(contested: Sequence[ContestedDemand], log: Sequence[Event], ledger: Ledger) -> Ledger:
    """Return the ledger as it would be if these demands had not been made."""
    if not contested:
        return ledger
    numbers = {demand.number for demand in contested}
    remaining = [event for event in log if event.number not in numbers]
    return ledger_of(remaining, ledger.component)._replace(last_progress=ledger.last_progress)


def _is_open_demand(event: DatedEvent, ledger: Ledger) -> bool:
    """Whether an entry is a demand of the provider on which the customer has not yet acted."""
    if not event.is_providers_action:
        return False
    act, state = event.body["act"], ledger.state
    if act in REMOVAL_REQUESTS:
        # The provider asks again after the customer declined.
        is_repeated = state.removal_stage == "declined" and event.number > ledger.last_set_by["removal"]
        return is_repeated or state.removal_stage in ("suggested", "requested")
    if act in REPRODUCTION_REQUESTS:
        return state.test_without == "requested" and state.removal_stage != "done"
    if refers_to_vendor(act):
        contacts = {(CUSTOMER, "engage-vendor"), (CUSTOMER, "contact-hardware-vendor")}
        return contacts.isdisjoint(state.done) and ledger.vendor_reply is None
    return is_burden(act)


def _with_grounds(demand: ContestedDemand, log: Sequence[Event], duties: Sequence[Duty], component: Component) -> ContestedDemand:
    """Add the grounds that would have allowed a demand when it was made."""
    builder, is_answered = LedgerBuilder(log[0], component), False
    for event in effective_events(log):
        if event.number == demand.number:
            break
        builder.apply_event(event)
        is_answered |= event.body.get("demand") == demand.number
    grounds = find_grounds(duties, builder.state_now(), demand.act, component)
    return demand._replace(grounds=tuple(grounds), is_answered=is_answered)
