"""The steps of a check that come before and after `decide`, and shorter ways to an answer.

`checking.check.check_reading` shows all steps in order.
"""

from collections.abc import Hashable, Sequence

from supportable.answer.answer import Answer
from supportable.answer.assessment import RuleEvaluation, assess, assessment_of
from supportable.answer.decision import Decision
from supportable.answer.details import add_details
from supportable.answer.due_releases import find_next_steps
from supportable.answer.evaluation.context import ContextFor, on_day
from supportable.answer.groups import URGENT
from supportable.answer.judgement import Judgement, make_judgement
from supportable.answer.status import Status
from supportable.answer.steps.decide import decide, decide_by_rules
from supportable.answer.steps.put_into_words import put_into_words
from supportable.evidence.read import Reading
from supportable.facts.contracts import with_active_contracts
from supportable.facts.deployment import Deployment
from supportable.facts.extras import NO_EXTRAS, EvidenceExtras
from supportable.facts.field_names import OS_RELEASE
from supportable.policy.engine.compile import Compiled
from supportable.policy.engine.topics import add_topic_packs
from supportable.policy.question import PolicyQuery
from supportable.verdict.issuers import select_issuers
from supportable.verdict.waivers import WaiverStatus, check_waivers


def judge_strictly(reading: Reading, packs: Sequence[Compiled], query: PolicyQuery, issuers: Sequence[str] = ()) -> Judgement:
    """Return the strict verdicts for evidence, with its waivers applied. They assume nothing, and have no answer yet."""
    deployment = reading.deployment
    packs = add_topic_packs(packs, deployment)
    # Waivers are looked up in all packs, so that one from a vendor who was not selected is still recognised.
    waivers = check_waivers(reading.waivers, [compiled.pack for compiled in packs], deployment.name, query)
    if issuers:
        packs = select_issuers(packs, issuers)

    judgement = make_judgement(deployment, packs, as_of=query.as_of, known=query.known, waivers=waivers)
    has_mentions = bool(reading.asides.mentioned) and not query.documents
    return judgement._replace(read=reading.read, unread=reading.unread, silent=reading.silent, has_mentions=has_mentions)


def complete_decision(decision: Decision, assessment: RuleEvaluation, judgement: Judgement, extras: EvidenceExtras = NO_EXTRAS) -> Decision:
    """Add all that `check` shows for a single system.

    `extras` are what the evidence holds besides facts, such as a release that is only mentioned. Of all that is added here, only they can
    take the status "supported" away.
    """
    decision = add_details(decision, assessment, judgement)
    decision = add_outlook(decision, assessment, judgement)
    if decision.status is Status.LIMITED:
        # Imported lazily for fast startup: few systems have limited support.
        from supportable.answer.apart_from_limits import assess_apart_from_limits

        ignoring_limits = assess_apart_from_limits(assessment, judgement.in_effect)
        without_limits = decide(ignoring_limits, as_of=judgement.as_of)
        without_limits = with_extras(without_limits, extras, judgement.in_effect, ignoring_limits.normalised.context_for)
        decision = decision._replace(apart_from_limits=without_limits)
    return with_extras(decision, extras, judgement.in_effect, assessment.normalised.context_for)


def with_extras(decision: Decision, extras: EvidenceExtras, deployment: Deployment, context_for: ContextFor) -> Decision:
    """Add what the evidence holds besides the facts that were judged, such as other releases."""
    if extras == NO_EXTRAS and not deployment.is_disputed(OS_RELEASE):
        return decision
    # Imported lazily for fast startup: most evidence has none.
    from supportable.answer.extras import add_extras

    return add_extras(decision, extras, deployment, context_for)


def add_outlook(decision: Decision, assessment: RuleEvaluation, judgement: Judgement) -> Decision:
    """Add what needs further runs of the rules: the releases to move to, and the result apart from an end of support."""
    decision = decision._replace(next_steps=find_next_steps(decision, assessment, judgement.waivers))
    if not assessment.evaluated_with_programs.ended:
        return decision
    # Imported lazily for fast startup: most systems are in support.
    from supportable.answer.apart_from_end import decide_apart_from_end

    return decision._replace(apart_from_end=decide_apart_from_end(assessment))


def answer_of(judgement: Judgement) -> Answer:
    """Return the answer with its details, but without the slow outlook. Timelines, plans and cases need many of these."""
    assessment = assessment_of(judgement)
    decision = decide(assessment, as_of=judgement.as_of)
    decision = add_details(decision, assessment, judgement)
    return put_into_words(decision)


def decide_in_context(
    deployment: Deployment,
    context_for: ContextFor,
    *,
    as_of: str,
    names_releases: bool = False,
    needs_rows: bool = True,
    sharing: Hashable = None,
    waivers: Sequence[WaiverStatus] = (),
) -> Decision:
    """Return the decision for a row of a fleet, which needs no strict verdicts or details. `with_terms` completes it.

    With `names_releases`, an urgent system gets the releases to move to, which takes several times as long as the rest. They depend on the
    day, so there are none without `as_of`. Without `needs_rows`, an unsupported system may lack its rows of products. `sharing` is a cache
    key under which systems with the same facts share their evaluation. `waivers` are those of the context.
    """
    outlines = [term.outline(as_of) for term in deployment.terms]
    in_effect, context_for = with_active_contracts(deployment, as_of).with_terms(outlines), on_day(context_for, as_of)
    assessment = assess(in_effect, context_for, sharing)
    decision = decide_by_rules(assessment, as_of=as_of, needs_rows=needs_rows or bool(deployment.terms or waivers))
    if names_releases and as_of and decision.group in URGENT:
        decision = decision._replace(next_steps=find_next_steps(decision, assessment, waivers, among_many=True))
    return with_extras(decision, NO_EXTRAS, in_effect, context_for)
