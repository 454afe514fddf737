"""For each third-party component, one line on what a vendor's support will and will not do."""

from __future__ import annotations

from collections.abc import Sequence

from supportable.answer.evaluation.judged import ClauseOutcome
from supportable.answer.evaluation.required_questions import IDENTIFYING_FIELDS
from supportable.answer.parts import ComponentNote
from supportable.facts.deployment import Deployment
from supportable.pages.words import capitalised
from supportable.policy.engine.clauses import fields_in
from supportable.policy.engine.compile import CODE_TRUE


def component_notes(
    deployment: Deployment, judged: Sequence[ClauseOutcome], fatal: Sequence[ClauseOutcome] = ()
) -> tuple[ComponentNote, ...]:
    """Return for each component the `brief` of the first clause that names its kind and applies, unless it is that vendor's own.

    Where `fatal` requirements leave the system unsupported, a promise of help would mislead: only a clause about their cause counts.
    """
    briefs = [
        entry for entry in judged if entry.clause.brief and entry.code == CODE_TRUE and all(_is_about(entry, other) for other in fatal)
    ]
    if not briefs:
        return ()
    # Imported here because many deployments meet no such clause, and the command must start fast.
    from supportable.facts.third_party import components_of

    foreign = {issuer: components_of(deployment, issuer) for issuer in {entry.pack.issuer for entry in briefs}}
    first: dict[str, ComponentNote] = {}
    for component in components_of(deployment):
        for entry in briefs:
            clause, issuer, document = entry.clause, entry.pack.issuer, entry.document
            if component in foreign[issuer] and not set(clause.components).isdisjoint(component.kinds):
                text = capitalised(component.fill(clause.brief))
                note = ComponentNote(component, issuer, clause.id, text, document.title, document.address, clause.brief)
                first.setdefault(component.id, note)
    return tuple(first.values())


def _is_about(entry: ClauseOutcome, failed: ClauseOutcome) -> bool:
    cause = failed.required.difference(IDENTIFYING_FIELDS)
    return not cause.isdisjoint(fields_in(entry.clause.applies, entry.pack.matrices))
