"""Checks a saved deployment in the daily pass, which needs only the summary of its answer.

The facts about one cluster or machine go in, with the packs (the vendors' rules). The answer that comes out has the status and problems
of a full check, but lacks details that no summary shows, such as the passed checks.
"""

from collections.abc import Sequence
from functools import partial
from typing import NamedTuple

from supportable.answer.answer import Answer
from supportable.answer.assessment import RuleEvaluation, assess
from supportable.answer.due_releases import find_next_steps
from supportable.answer.evaluation.context import context_for_packs, on_day, own_issuers_applying
from supportable.answer.evaluation.evaluator import SharedCache
from supportable.answer.make import with_extras
from supportable.answer.notes.evidence import evidence_notes
from supportable.answer.steps.decide import decide
from supportable.answer.steps.put_into_words import put_into_words
from supportable.checking.check import interpret_remarks
from supportable.evidence.read import Reading
from supportable.facts.contracts import with_active_contracts
from supportable.policy.engine.compile import Compiled
from supportable.policy.engine.topics import add_topic_packs
from supportable.policy.question import PolicyQuery
from supportable.verdict.waivers import WaiverStatus, check_waivers


class QuickCheck(NamedTuple):
    """An answer without the details of a full check, and what it rests on."""

    answer: Answer
    assessment: RuleEvaluation
    waivers: tuple[WaiverStatus, ...]


def check_quickly(reading: Reading, packs: Sequence[Compiled], query: PolicyQuery, cache: SharedCache) -> QuickCheck:
    """Run the steps of `check_reading`. Similar deployments share work in `cache`.

    Strict verdicts, one vendor's result without assumptions, are computed only for packs that the user added.
    """
    deployment = with_active_contracts(reading.deployment, query.as_of)
    packs = add_topic_packs(packs, deployment)
    waivers = check_waivers(reading.waivers, [compiled.pack for compiled in packs], deployment.name, query)
    # Verdicts group the packs by vendor, and the answer follows that order.
    issuers = dict.fromkeys(compiled.pack.issuer for compiled in packs)
    places = {issuer: place for place, issuer in enumerate(issuers)}
    packs = sorted(packs, key=lambda compiled: places[compiled.pack.issuer])

    applying = own_issuers_applying(deployment, packs, waivers)
    context_for = partial(context_for_packs, packs=packs, applying=applying, waivers=waivers, memory=cache)
    assessment = assess(deployment, on_day(context_for, query.as_of))
    decision = decide(assessment, as_of=query.as_of)
    decision = decision._replace(evidence=evidence_notes(decision, reading.deployment, reading.unread, reading.silent))
    if decision.problems:
        decision = decision._replace(next_steps=find_next_steps(decision, assessment, waivers))
    decision = with_extras(decision, interpret_remarks(reading).asides, deployment, context_for)
    return QuickCheck(put_into_words(decision), assessment, waivers)
