"""Finds what a vendor's policy holds against an action in a support case.

The policy is a list of duties: rules on what a party must, may or must not do. Microsoft's KB 810986 shows the three sources of an
objection, each for a new case about third-party cluster software:

- A prohibition. Removal "is not a precondition" for help, so making it one is against the policy.
- A promise. Support "will try to help", so refusing help is against the policy.
- A burden on the customer without a permission. Support may request removal after less drastic efforts failed, so a request is "not shown
  to be allowed" until that is recorded. The article is a complete procedure (it is marked as describing all that support does), so asking
  for a test without the software, which it never mentions, is "not provided for".

Only the first two can be breaches: a sentence that allows something on a condition does not rule it out otherwise.
Only the vendor's own current words count. Anything else is a gap in what we know, and is never held against a party.
"""

from collections.abc import Sequence
from typing import NamedTuple

from supportable.case.duties import actions
from supportable.case.duties.rules import FALSE_CONDITION_WORDS, STAGE_CONDITIONS, CaseState, DutyStatus
from supportable.facts.component import CLUSTER_SERVICE, Component
from supportable.facts.truth import FALSE, TRUE, UNKNOWN, Truth, all_of
from supportable.policy.engine.case_conditions import CASE_CONDITIONS
from supportable.policy.engine.clauses import BINDING_MODALITIES, Clause

AGAINST, NOT_SHOWN, NOT_PROVIDED, NOT_MET = "against the policy", "not shown to be allowed", "not provided for", "not met"
NOT_RECORDED = "not recorded"

_PROHIBITIONS = ("must-not", "should-not")


class Objection(NamedTuple):
    """A compliance problem with an action or an omission, and the clause that it is based on.

    `kind` is `against the policy` (it breaks a prohibition or a promise), `not shown to be allowed` (the record does not show that the
    conditions were met), `not provided for` (a complete procedure has no such step) or `not met` (a duty was not fulfilled). Only a missed
    date that the parties agreed on has no clause.
    """

    kind: str
    party: str
    act: str
    clause: Clause | None
    why: str
    component: Component = CLUSTER_SERVICE
    not_recorded: bool = False
    """Whether a duty is `not met` only because nobody recorded it. It may well have been done."""

    @property
    def label(self) -> str:
        """Its kind as people see it."""
        return NOT_RECORDED if self.not_recorded else self.kind


def find_objections(party_duties: Sequence[DutyStatus], state: CaseState, act: str, component: Component) -> tuple[Objection, ...]:
    """Return the objections to an action, by the duties of the party that takes it. This is a step of `ruling_on`."""
    objections = _object_by_prohibitions(party_duties, act)
    if actions.refused_by(act):
        objections += _object_by_promises(party_duties, state, act)
    if actions.is_burden(act) and not objections:
        objections += _object_to_burden(party_duties, act, component)
    return tuple(objection._replace(component=component) for objection in objections)


def is_permission(duty: DutyStatus, act: str) -> bool:
    """Whether a duty allows an action while it is in effect."""
    stronger = actions.ACTS[act].implied_by if act in actions.ACTS else ()
    return duty.clause.act in (act, *stronger) and duty.clause.modality not in _PROHIBITIONS


def is_disclaimer(duty: Clause) -> bool:
    """Whether a duty only limits what the customer may expect, as "should not be considered the primary liaison" does."""
    return duty.party == actions.PROVIDER and duty.modality == "should-not" and actions.is_harmless(duty.act)


def is_implied(duty: DutyStatus, act: str) -> bool:
    """Whether we read a duty as allowing an action of support that it does not name. There are two such readings:

    - A customer who has to engage the component's vendor can be referred to it.
    - Removing software for a test and reproducing the issue without it are one step. That does not hold for a hypervisor.
    """
    clause = duty.clause
    if duty.complete or duty.replaced:
        return False  # Nothing is read into a complete procedure, or into a text that is no longer current.
    if not clause.components or clause.modality in _PROHIBITIONS:
        return False
    if act == duty.component.referral:
        return (clause.party, clause.act) == (actions.CUSTOMER, "engage-vendor") and clause.modality != "may"
    same_step = {"request-reproduction": ("request-removal",), "request-removal": actions.REPRODUCTION_REQUESTS}
    return clause.party == actions.PROVIDER and clause.act in same_step.get(act, ()) and "hypervisor" not in duty.component.kinds


def is_promise(duty: DutyStatus, state: CaseState) -> bool:
    """Whether a party can be held to a duty to act while it is in effect."""
    # A vendor promises help with its own product. Only a complete procedure says what is owed once another's product is the cause.
    is_others_fault = duty.clause.act == actions.HELP and state.attribution == "shown" and not duty.complete
    return duty.is_quoted and duty.clause.modality in BINDING_MODALITIES and not is_others_fault


def _objection_by_duty(kind: str, duty: DutyStatus, act: str, why: str) -> Objection:
    return Objection(kind, duty.clause.party, act, duty.clause, why, duty.component)


def _describe_party(duty: DutyStatus) -> str:
    return f"the {duty.clause.party.replace('-', ' ')}"


def _object_by_prohibitions(party_duties: Sequence[DutyStatus], act: str) -> list[Objection]:
    objections = []
    for duty in party_duties:
        prohibits_act = duty.clause.act == act and duty.clause.modality in _PROHIBITIONS
        if not prohibits_act or not duty.is_quoted or is_disclaimer(duty.clause):
            continue
        verb = "must" if duty.clause.modality == "must-not" else "should"
        rule = f"{_describe_party(duty)} {verb} not {actions.act_words(act, duty.component)}"
        if duty.truth is TRUE:
            objections.append(_objection_by_duty(AGAINST, duty, act, rule))
        elif duty.truth is UNKNOWN:
            objections.append(_objection_by_duty(NOT_SHOWN, duty, act, f"{rule}, if the rule applies: {_why_not_in_effect(duty)}"))
    return objections


def _object_by_promises(party_duties: Sequence[DutyStatus], state: CaseState, act: str) -> list[Objection]:
    """Object to a refusal by the promises that it breaks, or else by those that it may break."""
    refused_act = actions.ACTS[act].refuses
    promises = [duty for duty in party_duties if duty.clause.act == refused_act and is_promise(duty, state)]
    breaches = [
        _objection_by_duty(AGAINST, duty, act, f"{_describe_party(duty)} {duty.clause.says}") for duty in promises if duty.truth is TRUE
    ]
    if breaches:
        return breaches
    doubts = []
    for duty in promises:
        if duty.truth is UNKNOWN:
            why = f"{_describe_party(duty)} {duty.clause.says}; the rule is not known to be in effect: {_why_not_in_effect(duty)}"
            doubts.append(_objection_by_duty(NOT_SHOWN, duty, act, why))
    return doubts


def _object_to_burden(party_duties: Sequence[DutyStatus], act: str, component: Component) -> list[Objection]:
    """Object to an action that burdens the customer, unless a permission for it is in effect."""
    permits = [duty for duty in party_duties if is_permission(duty, act)]
    if any(permit.truth is TRUE for permit in permits):
        return []
    # The steps of the complete procedure, if there is one. It is about another vendor's product, so it says nothing on whether support
    # may ask for an update of its own.
    procedure = []
    if act != actions.REQUEST_UPDATE:
        procedure = [duty for duty in party_duties if duty.is_step_of_procedure]

    # A permission that is not in effect counts against the action only if the vendor means it as "only if".
    unmet_permits = []
    for permit in permits:
        if permit in procedure:
            # A complete procedure lists all cases: KB 810986 allows a request for removal after failed efforts, and so not before.
            unmet_permits.append(permit)
        elif conditions := _unmet_conditions(permit, act):
            # Another document says "may ... if ...". Only those conditions count, and not the stage of the case (`STAGE_CONDITIONS`).
            unmet_permits.append(permit._replace(truth=all_of(truth for _, truth in conditions), open_conditions=conditions))
        elif permit.truth is UNKNOWN and not procedure:
            return []  # This rule may allow the action.
    if procedure and not unmet_permits:
        return _object_to_missing_step(procedure, act, component)
    # The permission for a stronger action (to request removal, where support only suggests it) is cited too, unless a permission
    # for this very action may still be in effect. Without a complete procedure, the vendor's silence is no objection.
    on_this_act = [permit for permit in unmet_permits if permit.clause.act == act]
    may_own_permit_hold = any(permit.truth is not FALSE for permit in on_this_act)
    cited = on_this_act if may_own_permit_hold else unmet_permits
    return [_objection_by_duty(NOT_SHOWN, permit, act, _why_not_in_effect(permit)) for permit in cited]


def _unmet_conditions(permit: DutyStatus, act: str) -> tuple[tuple[str, Truth], ...]:
    """Return the conditions under which the vendor says that it may take this very action, if they are not known to be met."""
    # "Will refer you if ..." is a promise. It does not say "only if".
    allows_this_act = (permit.clause.modality, permit.clause.act) == ("may", act)
    is_current_rule = permit.is_quoted and permit.applies is TRUE and not permit.ended
    if not (allows_this_act and is_current_rule):
        return ()
    return tuple((name, truth) for name, truth in permit.open_conditions if name not in STAGE_CONDITIONS)


def _object_to_missing_step(procedure: Sequence[DutyStatus], act: str, component: Component) -> list[Objection]:
    """Return the objections to an action that a complete procedure does not mention."""
    if actions.ACTS[act].refuses:
        return []  # What is no longer promised may be refused.
    promise = next((duty for duty in procedure if duty.clause.act == actions.HELP), procedure[0])
    why = f"no rule allows {_describe_party(promise)} to {actions.act_words(act, component)}"
    return [_objection_by_duty(NOT_PROVIDED, promise, act, why)]


def _why_not_in_effect(duty: DutyStatus) -> str:
    if duty.ended:
        return "the rule no longer applies at this stage"
    parts = [FALSE_CONDITION_WORDS[name] for name, truth in duty.open_conditions if truth is FALSE]
    parts += [f"the record does not show that {CASE_CONDITIONS[name]}" for name, truth in duty.open_conditions if truth is UNKNOWN]
    if duty.applies is UNKNOWN:
        parts.append("it is not known whether the rule applies to this deployment")
    return duty.component.fill("; ".join(parts)) or "it is not known whether the rule still applies at this stage"
