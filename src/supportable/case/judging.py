"""A deployment is judged for a case: by whose policy, with what answer, and what that obliges whom to do.

In: a deployment, and a question or the policy that a case keeps. Out: a verdict with the answer of its issuer, and duties. A case is run by
the policy it was opened under, which is kept with it, whatever ships today.
"""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from hashlib import sha256
from pathlib import Path
from typing import Any, NamedTuple, Protocol

from supportable.answer.ground import ground_of
from supportable.answer.make import answer_of
from supportable.answer.parts import Answer
from supportable.case.outcomes import OPEN, SUPPORTED, with_outcome
from supportable.case.rules import Duty
from supportable.errors import CaseError, StoreError, UsageError
from supportable.facts.deployment import Deployment, deployment_of
from supportable.facts.fact import Absent
from supportable.facts.snapshot import deployment_from
from supportable.facts.truth import FALSE, TRUE, UNKNOWN, Truth
from supportable.policy.clauses import Level, select
from supportable.policy.compile import Compiled, compile_pack
from supportable.policy.load import compiled_packs, opened_pack
from supportable.policy.pack_copies import copy_pack, load_copy
from supportable.policy.pack_files import pack_folders
from supportable.policy.question import Question
from supportable.verdict.judge import Judgement, Verdict
from supportable.verdict.judge import judge as judge_deployment

_TRUTHS: tuple[Truth, ...] = (FALSE, UNKNOWN, TRUE, FALSE, UNKNOWN)
"""Whether a duty applies, by the outcome code of its finding."""


class Contents(Protocol):
    """What keeps the deployments and packs of a case, as a store does."""

    def content(self, digest: str) -> bytes:
        """The bytes of a digest."""


class Policy(NamedTuple):
    """What a case is run by: compiled packs of one issuer, narrowed to documents and dates."""

    issuer: str
    compiled: tuple[Compiled, ...]
    others: tuple[Compiled, ...] = ()
    """The packs of the other issuers that are involved: they answer what this one's documents are not about, and give no duties."""


def judged(deployment: Deployment, question: Question, issuer: str, compiled: Sequence[Compiled] = ()) -> tuple[Policy, Verdict]:
    """Return the policy of the one issuer that speaks about a deployment, and its verdict; `compiled`: the packs, if open already."""
    compiled = compiled or compiled_packs(question)
    verdicts = judge_deployment(deployment, compiled)
    speaking = [one for one in verdicts if one.applies and (not issuer or one.issuer == issuer)]
    if not speaking:
        whose = f" of {issuer}" if issuer else ""
        raise CaseError(
            f"no document{whose} says anything about `{deployment.name}`",
            None,
            "a case is run by a policy: `supportable check` shows what is known and what is missing",
        )
    # A document that may apply, for all that is known, is no reason to ask whose policy is meant.
    applying = tuple(one for one in verdicts if one.applies)
    involved = ground_of(Judgement(deployment=deployment, verdicts=applying, as_of=question.as_of, known=question.known)).involved
    speaking = [one for one in speaking if one.issuer in involved] or speaking
    if len(speaking) > 1:
        names = ", ".join(one.issuer for one in speaking)
        raise UsageError(
            f"several issuers speak about `{deployment.name}`: {names}", None, "a case is with one of them: say which, with `--issuer`"
        )
    chosen = speaking[0]
    others = tuple(one for one in compiled if one.pack.issuer != chosen.issuer and one.pack.issuer in involved)
    return Policy(chosen.issuer, tuple(one for one in compiled if one.pack.issuer == chosen.issuer), others), chosen


def by_policy(deployment: Deployment, policy: Policy) -> Verdict:
    """Return the verdict of the issuer of a policy."""
    return next(one for one in judge_deployment(deployment, policy.compiled) if one.issuer == policy.issuer)


def answer_by(verdict: Verdict, deployment: Deployment, asked: Mapping[str, Any], others: Sequence[Compiled] = ()) -> dict[str, Any] | None:
    """Return the answer of one issuer, as a case keeps it; `None` where only some documents were asked, which answer for themselves.

    Red Hat says nothing of the life cycle of SQL Server: the packs of `others` fill such gaps, but a fault that they find is not this
    issuer's reason to refuse help.
    """
    if asked["documents"] or not verdict.applies:
        return None
    alone = Judgement(deployment=deployment, verdicts=(verdict,), as_of=asked["as_of"], known=asked["known"])
    answer = answer_of(alone)
    if answer.status == "not-covered" and others:
        whole = answer_of(alone._replace(verdicts=(verdict, *judge_deployment(deployment, others))))
        if whole.status in (SUPPORTED, OPEN) and verdict.issuer in whole.involved:
            answer = whole
    return kept_answer(answer)


def kept_answer(answer: Answer) -> dict[str, Any]:
    """Return what a case keeps of an answer: plain values, without the places where facts were read."""
    return {
        "status": answer.status,
        "headline": answer.headline,
        "findings": [
            {"clause": one.clause, "status": one.status, "text": one.text, "fix": one.fix, "unless": one.unless} for one in answer.findings
        ],
        "questions": [{"text": one.text, "fields": list(one.fields), "how": one.how} for one in answer.questions],
        "assumed": list(dict.fromkeys(one.text for one in answer.assumed)),
        "not_covered": list(answer.not_covered),
        "until": answer.until,
        "ends": answer.ends,
    }


def duties_of(verdict: Verdict, deployment: Deployment, policy: Policy, answer: Mapping[str, Any] | None = None) -> tuple[Duty, ...]:
    """Return the duties of a verdict, with whether each would apply once the cluster service is removed, and those of its outcome."""
    without = deployment_of(deployment.name, {**deployment.facts, "cluster.service": Absent()}, deployment.listings)
    removed = {finding.clause.id: finding.code for one in judge_deployment(without, policy.compiled) for finding in one.findings}
    duties = tuple(
        Duty(finding.clause, _TRUTHS[finding.code], _TRUTHS[removed[finding.clause.id]])
        for finding in verdict.findings
        if finding.clause.kind == "duty"
    )
    return with_outcome(duties, verdict, answer)


def level_word(level: Level | None) -> str | None:
    """Return a level as a case keeps it."""
    return level.word if level is not None else None


def ends_of(verdict: Verdict) -> dict[str, str | None]:
    """Return the ends of a verdict as a case keeps them."""
    return {"level": level_word(verdict.level), "worst": level_word(verdict.worst), "best": level_word(verdict.best)}


def kept_deployment(store: Contents, digest: str) -> Deployment:
    """Return a deployment that a case keeps."""
    try:
        return deployment_from(json.loads(store.content(digest)))
    except (ValueError, KeyError, TypeError):
        raise StoreError("a deployment of this case is kept in a form that this version does not know") from None


def kept_policy(store: Contents, opening: Mapping[str, Any], cache: Path | None) -> Policy:
    """Return the policy that a case was opened under, each pack opened once."""
    question = Question(documents=tuple(opening["documents"]), as_of=opening["as_of"], known=opening["known"], cache=cache)
    shipped = {folder.name: folder for folder in pack_folders()}
    made = []
    for one in (*opening["packs"], *opening.get("other_packs", ())):
        folder = shipped.get(one["id"])
        if folder is not None and sha256(copy_pack(folder)).hexdigest() == one["digest"]:
            made.append(opened_pack(folder, question))
        else:
            made.append(compile_pack(select(load_copy(store.content(one["digest"])), question.documents, question.as_of, question.known)))
    own = len(opening["packs"])
    return Policy(opening["issuer"], tuple(made[:own]), tuple(made[own:]))
