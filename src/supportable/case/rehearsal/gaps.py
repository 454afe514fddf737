"""Finds the moments in a support case at which no party is responsible for the customer's issue.

It searches an `Exploration`: all states that a case can reach under the duties, a vendor's rules (clauses) on who must or may do what.
Microsoft's KB 810986 on third-party cluster software leaves three such gaps. Nobody troubleshoots once Microsoft blames that software,
nobody is the liaison with its vendor, and that vendor's own policy is not known.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from supportable.case.duties.actions import HELP, refers_to_vendor
from supportable.case.duties.rules import CaseState, Duty, duty_statuses
from supportable.case.rehearsal.exploration import DOABLE_MODALITIES, Exploration, Transition
from supportable.facts.truth import FALSE, TRUE
from supportable.policy.engine.clauses import BINDING_MODALITIES, Clause


class Gap(NamedTuple):
    """A state in which no party is responsible, with a shortest path to it and the relevant clauses.

    `kind` is `no one troubleshoots` (no party must, should or will try to), `no primary liaison` (another vendor is involved, and no policy
    names a liaison), `silent vendor` (the customer is referred to a party with no known policy) or `circle` (two policies refer the
    customer to each other).
    """

    kind: str
    why: str
    course: tuple[Transition, ...]
    clauses: tuple[Clause, ...]


GAP_TITLES = {"silent vendor": "vendor's policy unknown", "circle": "circular referral"}
"""Headings for the kinds of gap whose JSON value does not explain itself."""


def support_gaps(exploration: Exploration, duties: Sequence[Duty]) -> tuple[Gap, ...]:
    """Return each kind of gap once, with the nearest state that shows it."""
    # Once the component is removed, the case is about another deployment.
    with_component = [state for state in exploration.steps if state.removal_stage != "done"]
    open_states = [state for state in with_component if state.is_open]
    gaps = (
        _find_no_troubleshooter(exploration, duties, open_states),
        _find_no_liaison(exploration, duties, open_states),
        *_find_referral_gaps(exploration, duties, open_states),
    )
    return tuple(gap for gap in gaps if gap is not None)


_REDIRECTING_ACTS = ("engage-vendor", "contact-hardware-vendor", "refer-to-support-provider")
"""Actions other than vendor referrals that send the customer to another party."""


def _find_no_troubleshooter(exploration: Exploration, duties: Sequence[Duty], states: Sequence[CaseState]) -> Gap | None:
    for state in states:
        statuses = duty_statuses(duties, state)
        on_help = [duty.clause for duty in statuses if duty.clause.act == HELP]
        # Help after a removal is about another deployment.
        promises = tuple(clause for clause in on_help if clause.modality in BINDING_MODALITIES and "removal-done" not in clause.when)
        in_effect = [duty.clause for duty in statuses if duty.truth is TRUE]
        if not any(clause in promises for clause in in_effect):
            return _describe_lack_of_help(promises, in_effect, exploration.course(state))
    return None


def _describe_lack_of_help(promises: tuple[Clause, ...], in_effect: Sequence[Clause], course: tuple[Transition, ...]) -> Gap:
    """Return the gap for a state in which none of the `promises` of help is in effect."""
    doable = [clause for clause in in_effect if clause.modality in DOABLE_MODALITIES]
    redirections = tuple(clause for clause in doable if clause.act in _REDIRECTING_ACTS or refers_to_vendor(clause.act))
    if promises:
        why = "no policy requires any party to troubleshoot the issue" + (" any longer" if course else "")
    elif redirections:
        why = "no policy requires any party to troubleshoot the issue, and the rules in effect point to another party"
    else:
        why = "no policy states who troubleshoots the issue (for a fully supported deployment this may go without saying)"
    return Gap(kind="no one troubleshoots", why=why, course=course, clauses=promises or redirections)


def _find_no_liaison(exploration: Exploration, duties: Sequence[Duty], states: Sequence[CaseState]) -> Gap | None:
    for state in states:
        in_effect = [duty for duty in duty_statuses(duties, state) if duty.truth is TRUE]
        liaison = [duty for duty in in_effect if duty.clause.act == "act-as-primary-liaison"]
        disclaimers = tuple(duty.clause for duty in liaison if duty.clause.modality in ("must-not", "should-not"))
        if disclaimers and len(disclaimers) == len(liaison):
            why = "another vendor is involved, and no policy makes any party the primary liaison"
            return Gap(kind="no primary liaison", why=why, course=exploration.course(state), clauses=disclaimers)
    return None


def _find_referral_gaps(exploration: Exploration, duties: Sequence[Duty], states: Sequence[CaseState]) -> Iterator[Gap]:
    component = exploration.component
    to_vendor, back_to_provider = component.referral, "refer-to-support-provider"
    referred_states = [state for state in states if _has_done(state, to_vendor)]
    if not referred_states:
        return
    clauses = [duty.clause for duty in duties if duty.applies is not FALSE]
    referrals = tuple(clause for clause in clauses if clause.act == to_vendor)
    if not any(clause.party == component.party for clause in clauses):
        why = f"the customer is referred to {component.vendor}, whose support policy is not in the packs"
        yield Gap(kind="silent vendor", why=why, course=exploration.course(referred_states[0]), clauses=referrals)
    sent_back = next((state for state in referred_states if _has_done(state, back_to_provider)), None)
    if sent_back is not None:
        referrals_back = tuple(clause for clause in clauses if clause.act == back_to_provider)
        why = "each party's policy refers the customer to the other"
        yield Gap(kind="circle", why=why, course=exploration.course(sent_back), clauses=(*referrals, *referrals_back))


def _has_done(state: CaseState, act: str) -> bool:
    return any(done_act == act for _, done_act in state.done)
