"""Decides whether a party to a support case may take an action now, and by which rules.

`ruling_on` takes the duties (a vendor's rules on who must, may or must not do what), the state of the case and an action. Take Exchange
2003 on Veritas Cluster Server, a third-party "component" that Microsoft's article KB 810986 covers. In a new case in 2008, support gets:

- "require-removal-for-help": no, because the article says that removal is no precondition for help;
- "request-removal": depends, until failed efforts and a reason to suspect the component are recorded; then yes;
- "request-update": unknown, because no rule is about it.

That article is a "complete procedure": it is marked as describing all that support does about such a component. So its silence counts
too, and help that it no longer promises may be refused. All reports, letters and next steps only put the result of `ruling_on` into words.
"""

from collections.abc import Sequence
from enum import StrEnum
from typing import NamedTuple

from supportable.case.duties import actions
from supportable.case.duties.objections import AGAINST, NOT_PROVIDED, Objection, find_objections, is_disclaimer, is_implied, is_permission
from supportable.case.duties.rules import CaseState, Duty, DutyStatus, duty_statuses, find_appearance_elsewhere, has_complete_procedure
from supportable.facts.component import Component
from supportable.facts.truth import FALSE, TRUE, UNKNOWN
from supportable.policy.engine.clauses import BINDING_MODALITIES


class Allowed(StrEnum):
    """Whether support may make a demand."""

    YES = "yes"
    NO = "no"
    DEPENDS = "depends"
    UNKNOWN = "unknown"

    def __bool__(self) -> bool:
        """Only a yes is true, so that `if advice.allowed:` means what it says."""
        return self is Allowed.YES


class Moot(StrEnum):
    """Why a demand has become pointless. That is our own judgement, so it never counts as a breach."""

    REMOVED = "{component} was removed"
    TESTED = "the issue was tested without {component}"
    RULED_OUT = "{component} was ruled out as the cause"
    APPEARS_WITHOUT = "the issue also appears without {component}"
    ONLY_REFERRED = "the case was referred, but nobody has concluded that {component} is the cause"
    AWAITS_REMOVAL = "the request to remove {component} has not been answered yet"
    GONE_WITHOUT = "the issue did not appear without {component}, but nobody has concluded that it is the cause"
    RESOLVED = "the issue is resolved"
    CLOSED = "the case is closed"


class Excuse(StrEnum):
    """Why the objections to an action do not count as a breach. The customer then only asks about the action."""

    NO_HELP_OWED = "it is less than full help, but support may refuse to help with this issue"
    NOT_DECLINED = "as we read the policy, a referral on these grounds follows a declined removal, and none was declined"
    GONE_WITHOUT = Moot.GONE_WITHOUT.value


class Ruling(NamedTuple):
    """Whether an action is allowed, and why."""

    act: str
    allowed: Allowed
    """Without `objections`, "depends" is due to a missing fact, a later stage, a doubtful text or a `moot` demand."""
    deciding: tuple[DutyStatus, ...]
    """The duties to cite for `allowed`."""
    objections: tuple[Objection, ...]
    """What the vendor's own words hold against the action, if it takes the case. See also `compliance_problems`."""
    permits: tuple[DutyStatus, ...]
    """The rules under which the party can act now, the best to cite first."""
    moot: Moot | None
    has_reason: bool
    """False if nothing recorded speaks for the action yet, and it is at most allowed unconditionally."""
    has_no_rule: bool
    """Whether the action burdens the customer, and no rule allows it now or objects to it."""
    excuse: Excuse | None

    @property
    def compliance_problems(self) -> tuple[Objection, ...]:
        """The objections that a case raises if the action is taken."""
        return () if self.excuse else self.objections

    @property
    def is_forbidden(self) -> bool:
        """Whether the action is a breach: it breaks a prohibition or a promise, and has no excuse."""
        return any(objection.kind == AGAINST for objection in self.compliance_problems)

    @property
    def not_provided_for(self) -> bool:
        """Whether the vendor's complete procedure has no such step. Its silence is not a "no"."""
        return any(objection.kind == NOT_PROVIDED for objection in self.objections)

    @property
    def is_fulfilled(self) -> bool:
        """Whether the customer has done what the demand asks for."""
        return self.moot in (Moot.REMOVED, Moot.TESTED)

    @property
    def is_questionable(self) -> bool:
        """Whether a demand pursues a product that was cleared, ends the help before the findings are conclusive, or needs an excuse."""
        if self.moot:
            return not self.is_fulfilled and self.moot not in (Moot.RESOLVED, Moot.CLOSED)
        return self.excuse is not None

    @property
    def stated_permits(self) -> list[DutyStatus]:
        """The permits that name this very action. Steps and rehearsals leave out what a rule only includes or implies."""
        return [permit for permit in self.permits if permit.clause.act == self.act]


class _Permissions(NamedTuple):
    """The duties that could allow an action: `express` ones say so, and `implied` ones do as we read them."""

    express: list[DutyStatus]
    implied: list[DutyStatus]
    in_effect: list[DutyStatus]


class _Refusal(NamedTuple):
    """The assessment of a refusal, such as "refuse-help". Other actions get the defaults, which do not affect the ruling."""

    promises: Sequence[DutyStatus] = ()
    """The steps of a complete procedure that promise what is refused."""
    is_allowed: bool = False
    """Whether nothing is owed, so that the refusal needs no permission."""
    doubt: Moot | None = None
    """Why it is neither a breach nor a plain yes."""


def ruling_on(duties: Sequence[Duty], state: CaseState, act: str, component: Component, party: str = actions.PROVIDER) -> Ruling:
    """Rule on an action of a party, by default the vendor's support. `state` is the state before the action."""
    if act in actions.WITH_OTHER_VENDOR:
        state = state._replace(has_other_vendor=True)
    statuses = duty_statuses(duties, state)
    party_duties = [duty for duty in statuses if duty.clause.party == party]
    permissions = _find_permissions(statuses, party_duties, act, party)
    objections = find_objections(party_duties, state, act, component)
    excuse = _find_excuse(party_duties, state, act) if objections and party == actions.PROVIDER else None
    disclaimers = [duty for duty in party_duties if duty.clause.act == act and duty.truth is TRUE and is_disclaimer(duty.clause)]
    refusal = _assess_refusal(duties, party_duties, state, act, has_objections=bool(objections))

    # The examples are for a current Exchange on Veritas Cluster Server.
    deciding: Sequence[DutyStatus]
    if refusal.doubt:
        # "refuse-help" after support blamed the component, although the issue also appears without it.
        allowed, deciding = Allowed.DEPENDS, refusal.promises
        objections, excuse = (), None  # A doubt is our own judgement, so nobody is accused of a breach.
    elif objections:
        # "request-removal" in a new case.
        allowed, deciding = _rule_by_objections(objections, party_duties, permissions.express, excuse)
    elif disclaimers:
        # "act-as-primary-liaison": support may do so, but the customer cannot expect it.
        allowed, deciding = Allowed.YES, disclaimers
    elif refusal.is_allowed and not permissions.in_effect:
        # "refuse-help" for an issue that is not related to Exchange.
        allowed, deciding = Allowed.YES, refusal.promises
    else:
        # "request-removal" after failed efforts and a reason to suspect the component.
        allowed, deciding = _rule_by_permissions(permissions)

    # A demand that has no point any more, such as the removal of what is already removed, gets no plain yes.
    moot = None
    if party == actions.PROVIDER:
        moot = refusal.doubt or _find_moot(duties, state, act, component)
    if moot and allowed is Allowed.YES:
        allowed = Allowed.DEPENDS
    permits = () if objections or moot else tuple(permissions.in_effect)
    has_rule = bool(permissions.in_effect or objections or refusal.is_allowed or refusal.doubt)
    return Ruling(
        act=act,
        allowed=allowed,
        deciding=tuple(deciding),
        objections=objections,
        permits=permits,
        moot=moot,
        has_reason=_has_reason(state, permissions.in_effect),
        has_no_rule=actions.is_burden(act) and not has_rule,
        excuse=excuse,
    )


def may_refuse_all_help(providers_duties: Sequence[DutyStatus], state: CaseState) -> bool:
    """Whether support owes nothing: the issue is not about its product, or a rule lets it refuse, as after the end of support."""
    return state.related == "no" or _is_permitted(providers_duties, "refuse-help")


def _is_permitted(party_duties: Sequence[DutyStatus], act: str) -> bool:
    return any(is_permission(duty, act) and duty.truth is TRUE and not duty.replaced for duty in party_duties)


def _find_excuse(party_duties: Sequence[DutyStatus], state: CaseState, act: str) -> Excuse | None:
    """Return why the objections to an action do not count as a breach, or `None` if they do."""
    promises = [duty for duty in party_duties if duty.clause.act == actions.HELP and duty.clause.modality in BINDING_MODALITIES]
    has_help_ended = any(duty.is_step_of_procedure for duty in promises) and all(duty.ended for duty in promises)
    # Assistance with the other vendor is a promise of its own, which outlasts that of troubleshooting.
    if may_refuse_all_help(party_duties, state) or (has_help_ended and act != actions.REFUSE_TO_ASSIST):
        return Excuse.NO_HELP_OWED
    referrals = [duty for duty in party_duties if duty.clause.act == act and duty.is_step_of_procedure]
    if actions.demand_kind_of(act) != actions.REFERRAL or not referrals:
        return None
    if state.went_with_removal:
        return Excuse.GONE_WITHOUT
    # KB 810986 allows a referral "otherwise". That can mean after a request for removal, or in its place.
    lacks_only_refusal = any(duty.unmet == ("removal-not-done",) for duty in referrals)
    return Excuse.NOT_DECLINED if lacks_only_refusal and state.removal_stage != "done" else None


def _assess_refusal(
    duties: Sequence[Duty], party_duties: Sequence[DutyStatus], state: CaseState, act: str, *, has_objections: bool
) -> _Refusal:
    """Compare a refusal with the promises of what it refuses."""
    refused_act = actions.refused_by(act)
    if not refused_act:
        return _Refusal()
    promises = [duty for duty in party_duties if duty.clause.act == refused_act and duty.clause.modality in BINDING_MODALITIES]
    procedure_promises = [duty for duty in promises if duty.is_step_of_procedure]
    if refused_act == actions.HELP and state.related == "no":
        return _Refusal(procedure_promises, is_allowed=True)  # The issue is not related to the vendor's product.
    if not procedure_promises:
        return _Refusal()  # Outside a complete procedure, the end of a promise is no permission to refuse.
    have_promises_lapsed = all(duty.truth is not TRUE for duty in promises)
    doubt = None
    if refused_act == actions.HELP:
        doubt = _find_doubt_about_stopping(duties, party_duties, state, is_help_owed=has_objections)
    return _Refusal(procedure_promises, is_allowed=have_promises_lapsed, doubt=doubt)


def _find_permissions(statuses: Sequence[DutyStatus], party_duties: Sequence[DutyStatus], act: str, party: str) -> _Permissions:
    current_duties = [duty for duty in party_duties if not duty.replaced]
    express = [duty for duty in current_duties if is_permission(duty, act)]
    implied = []
    if party == actions.PROVIDER:
        implied = [duty for duty in statuses if is_implied(duty, act)]
    in_effect = [duty for duty in express if duty.truth is TRUE]
    if not in_effect:
        in_effect = [duty for duty in implied if duty.truth is TRUE]
    # Quoted rules first, then those on this very action, and the most specific of them.
    in_effect.sort(key=lambda duty: (not duty.is_quoted, duty.clause.act != act, -len(duty.conditions)))
    return _Permissions(express, implied, in_effect)


def _rule_by_objections(
    objections: Sequence[Objection], party_duties: Sequence[DutyStatus], express: Sequence[DutyStatus], excuse: Excuse | None
) -> tuple[Allowed, list[DutyStatus]]:
    """Return "no" for a breach or if the record rules out the permissions, or else "depends"; each with the duties to cite."""
    breaches = [objection for objection in objections if objection.kind == AGAINST]
    cited_duties = [duty for objection in breaches or objections for duty in party_duties if duty.clause == objection.clause]
    is_ruled_out = all(duty.truth is FALSE for duty in express) and any(duty.is_contradicted for duty in express)
    if breaches or (is_ruled_out and not excuse):
        return Allowed.NO, cited_duties
    # No objection cites a permission that we only read into the procedure, but it is one more way to a yes.
    inferred = [duty for duty in express if duty.complete and not duty.is_quoted]
    return Allowed.DEPENDS, cited_duties + [duty for duty in inferred if duty.awaits_conditions]


def _rule_by_permissions(permissions: _Permissions) -> tuple[Allowed, list[DutyStatus]]:
    """Rule on an action that nothing objects to, and return the duties to cite."""
    certain_permits = [duty for duty in permissions.in_effect if not duty.is_doubtful]
    if certain_permits:
        return Allowed.YES, certain_permits
    if permissions.in_effect:
        return Allowed.DEPENDS, permissions.in_effect  # All of them rest on a cut or second-hand text.
    # The case meets their conditions, but too little is known about the system to say that they cover it.
    awaiting_facts = [duty for duty in permissions.express if duty.applies is UNKNOWN and not duty.open_conditions and not duty.ended]
    if awaiting_facts:
        return Allowed.DEPENDS, awaiting_facts
    candidates = permissions.express or permissions.implied
    awaiting_conditions = [duty for duty in candidates if duty.awaits_conditions]
    if awaiting_conditions:
        return Allowed.DEPENDS, awaiting_conditions
    return Allowed.UNKNOWN, []


def _has_reason(state: CaseState, permits: Sequence[DutyStatus]) -> bool:
    """Whether a recorded finding speaks for an action, or a rule in effect that is more than an unconditional "may"."""
    if state.attribution in ("suspected", "shown") or state.efforts == "failed" or state.reproduction == "not-reproduced":
        return True
    return any(duty.conditions or duty.clause.modality != "may" for duty in permits)


def _find_doubt_about_stopping(
    duties: Sequence[Duty], party_duties: Sequence[DutyStatus], state: CaseState, *, is_help_owed: bool
) -> Moot | None:
    """Return why ending the help under a complete procedure is neither a breach nor a plain yes, or `None` if it is one of these."""
    appears_without = bool(find_appearance_elsewhere(state, duties))
    if not is_help_owed:
        # The promise of help may have ended because support blames the component, although a test speaks against that.
        return Moot.APPEARS_WITHOUT if appears_without else None
    # KB 810986 lets support request a removal "in order to continue troubleshooting", or refer the customer. It leaves open whether
    # the promise of help outlasts either.
    may_wait_for_removal = state.removal_stage != "done" and _is_permitted(party_duties, "require-removal-for-help")
    if may_wait_for_removal and state.removal_stage == "requested":
        return Moot.AWAITS_REMOVAL
    if may_wait_for_removal and state.is_referred:
        return Moot.ONLY_REFERRED
    if appears_without or state.attribution == "unrelated":
        return None
    if state.went_with_removal:
        return Moot.GONE_WITHOUT
    stayed_away_in_test = state.reproduction == "not-reproduced" or state.test_without == "gone"
    return Moot.ONLY_REFERRED if stayed_away_in_test and state.is_referred else None


def _find_moot(duties: Sequence[Duty], state: CaseState, act: str, component: Component) -> Moot | None:
    """Return the first reason why a referral, or a request to remove the component or to test without it, has no point any more."""
    kind = actions.demand_kind_of(act)
    if not kind:
        return None
    is_request = kind != actions.REFERRAL  # For a removal, or for a test without the component.
    is_referral_to_maker = act == component.referral
    if is_request and state.removal_stage == "done":
        return Moot.REMOVED
    if kind == actions.REPRODUCTION and state.test_without in ("appears", "gone"):
        return Moot.TESTED
    if (is_request or is_referral_to_maker) and state.attribution == "unrelated":
        return Moot.RULED_OUT
    is_referral_by_procedure = is_referral_to_maker and has_complete_procedure(duties)
    if (is_request or is_referral_by_procedure) and find_appearance_elsewhere(state, duties):
        return Moot.APPEARS_WITHOUT
    if state.efforts == "resolved":
        return Moot.RESOLVED
    # A referral is often written after the case was closed with it.
    if state.end and (is_request or state.end != "referred"):
        return Moot.CLOSED
    return None
