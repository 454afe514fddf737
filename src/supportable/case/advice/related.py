"""Finds the rules that bear on a demand of support without deciding it, and defines the state that advice without a case starts from.

If support makes the removal of a product a condition for help, the rule that forbids this decides. The rule that support may request the
removal later is related: the customer should know of it too. A "duty" is such a rule on what a party must or may do.
"""

from collections.abc import Sequence

from supportable.case.advice.support_process import Situation
from supportable.case.duties.actions import ACTS, PROVIDER, REFERRAL, REMOVAL, REPRODUCE, REPRODUCTION, WITH_OTHER_VENDOR, demand_kind_of
from supportable.case.duties.grounds import after_grounds
from supportable.case.duties.objections import is_permission
from supportable.case.duties.rules import CaseState, DutyStatus, duty_statuses
from supportable.case.duties.ruling import Ruling
from supportable.facts.truth import TRUE

NEW_CASE = CaseState(related="yes")
"""What is known without a case: the issue concerns the vendor's own product, and nothing else was recorded."""

WITH_VENDOR = NEW_CASE._replace(has_other_vendor=True)
"""The state for questions about dealings with the other vendor, which imply that it is involved."""

_CUSTOMERS_PART = {
    "remove-cluster-service": REMOVAL,
    "remove-component": REMOVAL,
    REPRODUCE: REPRODUCTION,
    "engage-vendor": REFERRAL,
}
"""The kind of demand that each action of the customer fulfils."""


def state_before(act: str, grounds: Sequence[str] = ()) -> CaseState:
    """Return the state of a new case in which support acts on some grounds. Some actions show that another vendor is involved."""
    return after_grounds(WITH_VENDOR if act in WITH_OTHER_VENDOR else NEW_CASE, grounds)


def list_related(situation: Situation, ruling: Ruling) -> tuple[DutyStatus, ...]:
    """Return the other duties that bear on an action: quoted ones first, then the provider's, and suggestions last."""
    statuses = duty_statuses(situation.duties, state_before(ruling.act, situation.grounds))
    others = [duty for duty in statuses if duty not in ruling.deciding]
    related = [duty for duty in others if _bears_on(duty, ruling.act)]
    related.sort(key=lambda duty: (not duty.is_quoted, duty.clause.party != PROVIDER, duty.clause.act.startswith("suggest")))
    return tuple(related)


def _bears_on(duty: DutyStatus, act: str) -> bool:
    """Whether a duty is about the same kind of demand, or is a right that the vendor reserves for this kind of component."""
    clause, kind = duty.clause, demand_kind_of(act)
    if is_permission(duty, act) and clause.party == PROVIDER:
        return True
    if duty.applies is not TRUE:
        return False
    if clause.party == PROVIDER and clause.act not in ACTS:
        # An action that only this vendor's rules name.
        return clause.modality == "may" and bool(clause.components)
    own_kind = demand_kind_of(clause.act) if clause.party == PROVIDER else _CUSTOMERS_PART.get(clause.act)
    return bool(kind) and own_kind == kind
