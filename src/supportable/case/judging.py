"""A deployment is judged for a case: by whose policy, and what that obliges whom to do.

In: a deployment, and a question or the policy that a case keeps. Out: a verdict and duties. A case is run by
the policy it was opened under, which is kept with it, whatever ships today.
"""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from hashlib import sha256
from pathlib import Path
from typing import Any, NamedTuple, Protocol

from supportable.answer.ground import ground_of
from supportable.case.acts import duty_for
from supportable.case.outcomes import with_outcome
from supportable.case.rules import Duty
from supportable.errors import CaseError, StoreError, UsageError
from supportable.evidence.names import issuer_name
from supportable.facts.component import CLUSTER_SERVICE, Component
from supportable.facts.deployment import Deployment
from supportable.facts.snapshot import deployment_from
from supportable.facts.third_party import components_of, without_component
from supportable.facts.truth import FALSE, TRUE, UNKNOWN, Truth, truth_of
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
    """The packs of the other issuers that are involved: they answer what this one's documents are not about. They give duties
    only to the maker of a component."""


def judged(deployment: Deployment, question: Question, issuer: str, compiled: Sequence[Compiled] = ()) -> tuple[Policy, Verdict]:
    """Return the policy of the one issuer that speaks about a deployment, and its verdict; `compiled`: the packs, if open already."""
    compiled = compiled or compiled_packs(question)
    verdicts = judge_deployment(deployment, compiled)
    speaking = [one for one in verdicts if one.applies and (not issuer or one.issuer == issuer)]
    if not speaking:
        whose = f" from {issuer_name(issuer)}" if issuer else ""
        raise CaseError(
            f"no document{whose} covers `{deployment.name}`",
            None,
            "a case needs a policy that applies; run `supportable check` to see which facts are missing",
        )
    # A document that may apply, for all that is known, is no reason to ask whose policy is meant.
    applying = tuple(one for one in verdicts if one.applies)
    involved = ground_of(Judgement(deployment=deployment, verdicts=applying, as_of=question.as_of, known=question.known)).involved
    speaking = [one for one in speaking if one.issuer in involved] or speaking
    vendors = case_vendors(deployment, [one.issuer for one in speaking])
    speaking = [one for one in speaking if one.issuer in vendors]
    if len(speaking) > 1:
        names = ", ".join(one.issuer for one in speaking)
        raise UsageError(
            f"several vendors' policies apply to `{deployment.name}`: {names}", None, "choose the vendor of the case with `--issuer`"
        )
    chosen = speaking[0]
    others = tuple(one for one in compiled if one.pack.issuer != chosen.issuer and one.pack.issuer in involved)
    return Policy(chosen.issuer, tuple(one for one in compiled if one.pack.issuer == chosen.issuer), others), chosen


def case_vendors(deployment: Deployment, involved: Sequence[str]) -> list[str]:
    """Return the vendors that a case may be with unless one is named: those whose products run on the others' components."""
    vendors = list(involved)
    # The last kind of component is the lowest.
    for component in reversed(components_of(deployment)):
        vendors = [issuer for issuer in vendors if issuer != component.issuer] or vendors
    return vendors


def by_policy(deployment: Deployment, policy: Policy) -> Verdict:
    """Return the verdict of the issuer of a policy."""
    return next(one for one in judge_deployment(deployment, policy.compiled) if one.issuer == policy.issuer)


def question_of(opening: Mapping[str, Any], today: Question | None = None) -> Question:
    """Return the question that a case was opened with; the packs and the cache are those of `today`."""
    return (today or Question())._replace(documents=tuple(opening["documents"]), as_of=opening["as_of"], known=opening["known"], now="")


def every_pack(policy: Policy, question: Question) -> list[Compiled]:
    """Return the packs of all issuers: those that a case keeps, and for the other issuers the installed ones."""
    if question.documents:
        return []
    kept = {compiled.pack.id: compiled for compiled in (*policy.compiled, *policy.others)}
    issuers = {compiled.pack.issuer for compiled in kept.values()}
    installed = [compiled for compiled in compiled_packs(question) if compiled.pack.id in kept or compiled.pack.issuer not in issuers]
    return [*(kept.pop(compiled.pack.id, compiled) for compiled in installed), *kept.values()]


def duties_of(
    verdict: Verdict,
    deployment: Deployment,
    policy: Policy,
    answer: Mapping[str, Any] | None = None,
    component: Component = CLUSTER_SERVICE,
) -> tuple[Duty, ...]:
    """Return the duties about a component, with whether each would apply once it is removed: the vendor's, the maker's, the outcome's."""
    makers = tuple(compiled for compiled in policy.others if compiled.pack.issuer == component.issuer)
    findings = [finding for finding in verdict.findings if finding.clause.kind == "duty"]
    findings += [
        finding
        for other in judge_deployment(deployment, makers)
        for finding in other.findings
        if finding.clause.kind == "duty" and finding.clause.party == component.party
    ]
    without = judge_deployment(without_component(deployment, component), (*policy.compiled, *makers))
    removed = {finding.clause.id: _TRUTHS[finding.code] for other in without for finding in other.findings}
    assumed = {name: truth_of(applies) for name, applies in (answer or {}).get("duties_assumed", {}).items()}
    duties = []
    for finding in findings:
        if (clause := duty_for(finding.clause, component)) is not None:
            if finding.pack.issuer != policy.issuer and clause.when:
                # The maker's policy is about its own case, which begins when it is drawn in.
                clause = clause._replace(when=tuple(dict.fromkeys(("vendor-involved", *clause.when))))
            applies, after = assumed.get(clause.id, _TRUTHS[finding.code]), removed.get(clause.id, FALSE)
            replaced = finding.pack.document(clause.citation.document).replaced
            duties.append(Duty(clause, applies, applies if after is UNKNOWN and clause.id in assumed else after, component, replaced))
    return with_outcome(duties, verdict, answer, component)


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
        raise StoreError("a deployment of this case is stored in a format that this version cannot read") from None


def kept_policy(store: Contents, opening: Mapping[str, Any], cache: Path | None) -> Policy:
    """Return the policy that a case was opened under, each pack opened once."""
    question = question_of(opening, Question(cache=cache))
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
