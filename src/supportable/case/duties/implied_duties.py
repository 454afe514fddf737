"""Adds the duties that a vendor's policy implies without stating them. A duty says what a party to a support case must or may do.

They come from two places:

- The support status of the system. If its release is past its end of support, the vendor may refuse help; if it is supported, the vendor
  must help. A tier (the vendor's own grade of support) can define such duties in its `means`. Otherwise, defaults apply.
- A policy with a gap, such as one that lets support request a removal and does not say what follows. We add that help continues.

An added duty is a copy of the clause (the cited rule) that it follows from. It is marked as our reading, so it is never held against a
party. In all else it is an ordinary duty, so that `case next`, `case conduct` and `case rehearse` share one set of rules.
"""

from collections.abc import Mapping, Sequence
from typing import Any

from supportable.answer.problems.failures import describe_failure
from supportable.case.duties.actions import ACTS, HELP, PROVIDER
from supportable.case.duties.rules import Duty
from supportable.facts.component import CLUSTER_SERVICE, Component
from supportable.facts.truth import FALSE, TRUE, UNKNOWN
from supportable.policy.engine.clauses import Clause, Level, TierDuty
from supportable.verdict.judge import Finding, Verdict

_IN_A_RELATED_CASE = ("case-open", "issue-related-to-workload")

SUPPORTED, LIMITED, NOT_SUPPORTED, OPEN = "supported", "limited", "not-supported", "open"
_STATUS_OF_LEVEL = {Level.FULL: SUPPORTED, Level.LIMITED: LIMITED, Level.UNSUPPORTED: NOT_SUPPORTED}

DEFAULT_DUTIES = {
    SUPPORTED: (TierDuty(PROVIDER, "must", HELP, _IN_A_RELATED_CASE),),
    LIMITED: (TierDuty(PROVIDER, "will-try", HELP, _IN_A_RELATED_CASE),),
    NOT_SUPPORTED: (TierDuty(PROVIDER, "may", "refuse-help"), TierDuty("customer", "may", "change-deployment")),
}
"""The default duties by level: full support means help, limited support an attempt to help, and no support no obligation."""


def status_of(verdict: Verdict, answer: Mapping[str, Any] | None) -> str:
    """Return `supported`, `limited`, `not-supported`, `open` or `not-covered`: by the answer, else by the strict verdict."""
    if answer is not None:
        return str(answer["status"])
    return _STATUS_OF_LEVEL[verdict.level] if verdict.level is not None else OPEN


def with_implied_duties(
    duties: Sequence[Duty], verdict: Verdict, answer: Mapping[str, Any] | None, component: Component = CLUSTER_SERVICE
) -> tuple[Duty, ...]:
    """Return the stated `duties` with the implied ones. If the status lets support refuse help, its promises of help are dropped.

    `verdict` is the vendor's strict result, and `answer` the stored result that also assumes usual values for unknown facts.
    """
    # If the vendor's documents merely do not cover a third-party component, it owes what it would owe without that component.
    status = (answer or {}).get("without_third_parties") or status_of(verdict, answer)
    policy_duties = (*duties, *_imply_referral(duties), *_imply_help_after_removal(duties))

    needs_information = answer is not None and status == OPEN
    if not needs_information and status not in DEFAULT_DUTIES:
        return policy_duties
    finding = _find_decisive(verdict, answer, status)
    if finding is None:
        return policy_duties

    meanings = _find_tier_meanings(finding, status)
    if not meanings:
        # While information is missing, the help for a supported system may be owed.
        meanings = DEFAULT_DUTIES[SUPPORTED if needs_information else status]
    applies = UNKNOWN if needs_information else TRUE
    kept = _drop_refusable(policy_duties, meanings)
    added = []
    for meaning in meanings:
        if not any(_makes_redundant(duty, meaning, status) for duty in kept):
            added.append(Duty(_make_clause(finding, meaning), applies, component=component))
    return (*kept, *added)


def _find_decisive(verdict: Verdict, answer: Mapping[str, Any] | None, status: str) -> Finding | None:
    """Return the finding (the result of one requirement) to cite for the status."""
    requirements = [finding for finding in verdict.findings if finding.clause.kind == "requirement"]
    if status in (SUPPORTED, OPEN):
        # Nothing failed. Cite a requirement that is met, preferably one about the life cycle.
        met = [finding for finding in requirements if finding.outcome == "true"]
        return min(met, key=lambda finding: "lifecycle" not in finding.pack.id, default=None)
    # Cite the failure that the answer names first, or else the one that caps support at the lowest tier.
    failures = [finding for finding in requirements if _caps_support(finding)]
    for problem in (answer or {}).get("findings", ()):
        for failure in failures:
            if failure.clause.id == str(problem["clause"]):
                return failure
    return min(failures, key=lambda finding: finding.pack.tier(str(finding.clause.caps)).level, default=None)


def _caps_support(finding: Finding) -> bool:
    """Whether a requirement failed, and so limits support to the tier that it names in `caps`."""
    return finding.outcome == "false" and bool(finding.clause.caps)


def _find_tier_meanings(finding: Finding, status: str) -> Sequence[TierDuty]:
    """Return the duties, if any, that the vendor defines for the tier at which a failed requirement caps support."""
    if not _caps_support(finding):
        return ()
    tier = finding.pack.tier(str(finding.clause.caps))
    # A waiver can leave a better status than that of the tier.
    return tier.means if _STATUS_OF_LEVEL[tier.level] == status else ()


def _drop_refusable(duties: Sequence[Duty], meanings: Sequence[TierDuty]) -> list[Duty]:
    """Drop support's duties to do what it may now refuse: "may refuse-help" drops those to help."""
    allowed_acts = [meaning.act for meaning in meanings if meaning.modality == "may"]
    refusable = {ACTS[act].refuses for act in allowed_acts if act in ACTS} - {""}
    return [duty for duty in duties if duty.clause.party != PROVIDER or duty.clause.act not in refusable]


def _makes_redundant(duty: Duty, meaning: TierDuty, status: str) -> bool:
    """Whether a duty of the policy already says what the status would add, and is known to apply."""
    clause = duty.clause
    if duty.applies is not TRUE or (clause.party, clause.act) != (meaning.party, meaning.act):
        return False
    if (clause.modality == "may") != (meaning.modality == "may"):
        return False  # One is a permission, and the other an obligation.
    if status == SUPPORTED:
        # A promise with further conditions does not replace the help that a supported system is owed from the start.
        return set(clause.when) <= set(meaning.when)
    return True


def _make_clause(finding: Finding, meaning: TierDuty) -> Clause:
    """Return the clause of a duty that follows from the status. It has the id and source of the finding's requirement."""
    clause = finding.clause._replace(kind="duty", requires=None, caps=None, until=(), our_reading=True)
    clause = clause._replace(party=meaning.party, modality=meaning.modality, act=meaning.act, when=meaning.when)
    if finding.outcome == "true":
        # A met requirement does not promise help, so do not quote it as if it did.
        citation = clause.citation._replace(words="[one of the requirements that are met]")
        return clause._replace(says='must help because it supports the deployment (our reading of "supported")', citation=citation)
    if meaning.act == HELP:
        return clause._replace(says="helps within the limits of this support level")
    # The rule's own sentence states the requirement. The reason for refusing is the failure to meet it.
    return clause._replace(says=describe_failure(finding.clause, finding.pack, finding.explainer.deployment))


def _imply_referral(duties: Sequence[Duty]) -> list[Duty]:
    """If help ends once support blames the component, and the policy has no referral for that moment, return one."""
    blamed = "incompatibility-believed"
    provider_duties = _list_provider_duties(duties)
    ending = [duty for duty in provider_duties if blamed in duty.clause.until]
    starting = [duty for duty in provider_duties if blamed in duty.clause.when]
    ending_help = [duty for duty in ending if duty.clause.act == HELP]
    has_referral = any(duty.clause.act == duty.component.referral for duty in starting)
    if not ending_help or has_referral:
        return []
    source = ending_help[0]
    says = "may refer the customer to the component's vendor once its help has ended (our reading: the text does not mention a referral)"
    return [_infer_from(source, "may", source.component.referral, when=(blamed,), says=says)]


def _imply_help_after_removal(duties: Sequence[Duty]) -> list[Duty]:
    """If support may request a removal, and the policy does not say what follows it, return the duty to keep helping."""
    provider_duties = _list_provider_duties(duties)
    if any("removal-done" in duty.clause.when for duty in provider_duties):
        return []
    says = "continues troubleshooting after the removal that it requested (our reading)"
    for duty in provider_duties:
        if duty.clause.act == "request-removal" and not duty.complete:
            return [_infer_from(duty, "must", HELP, when=("removal-done", "issue-related-to-workload"), says=says)]
    return []


def _list_provider_duties(duties: Sequence[Duty]) -> list[Duty]:
    return [duty for duty in duties if duty.clause.party == PROVIDER and duty.applies is not FALSE]


def _infer_from(source: Duty, modality: str, act: str, *, when: tuple[str, ...], says: str) -> Duty:
    return source._replace(clause=source.clause._replace(modality=modality, act=act, when=when, until=(), says=says, our_reading=True))
