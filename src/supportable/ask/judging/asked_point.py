"""Moves the advice or condition on the feature that was asked about to the headline of a "supported" answer.

The point is what a question states besides its products and platform: BitLocker in "Does Exchange SE support BitLocker?". If the vendor
advises against it, or allows it only under a condition, the headline must say that before anything else.
"""

from collections.abc import Sequence

from supportable.answer.decision import Decision
from supportable.answer.parts import Assumption, Passage
from supportable.answer.status import POINT, SUPPORTED
from supportable.ask.context.clauses import SUBJECT_FIELDS
from supportable.facts.deployment import Deployment
from supportable.facts.scopes import atoms_of
from supportable.policy.engine.clauses import fields_read
from supportable.policy.engine.compile import Compiled
from supportable.policy.engine.topics import add_topic_packs
from supportable.policy.tables.defaults import defaults

_PLATFORM_FIELDS = frozenset({"cluster.service", "nodes.hypervisor", "nodes.hypervisor_version", "nodes.cloud", "nodes.virtual"})


def point_fields_of(deployment: Deployment) -> set[str]:
    """Return the fields that a question states beyond the products and their releases."""
    return deployment.typed_facts.keys() - SUBJECT_FIELDS - _PLATFORM_FIELDS


def put_point_first(decision: Decision, deployment: Deployment, packs: Sequence[Compiled]) -> Decision:
    """Mark an unmet recommendation about the point for the headline, or else a condition on it."""
    point = point_fields_of(deployment)
    if decision.status != SUPPORTED or decision.about == POINT or not point:
        return decision
    advice = _advice_about(point, decision, deployment, packs)
    if advice is not None and not decision.caveats.bought:
        return decision._replace(asked_advice=advice)
    asked = [assumption for assumption in decision.assumed if _is_condition_on(point, assumption)]
    if not asked:
        return decision
    return decision._replace(assumed=tuple(dict.fromkeys((*asked, *decision.assumed))), asks_about_condition=True)


def _advice_about(point: set[str], decision: Decision, deployment: Deployment, packs: Sequence[Compiled]) -> Passage | None:
    """Return the first recommendation that the system does not follow, and that reads a field of the point."""
    unmet = {advice.clause: advice for advice in decision.details.advice}
    if not unmet:
        return None
    for compiled in add_topic_packs(packs, deployment):
        for clause in compiled.pack.clauses:
            if clause.id in unmet and not point.isdisjoint(fields_read(clause, compiled.pack.matrices)):
                return unmet[clause.id]
    return None


def _is_condition_on(point: set[str], assumption: Assumption) -> bool:
    """Return whether an assumption is a condition of the headline (it has a `condition`), and is there only because of the point."""
    if not assumption.condition:
        return False
    if not assumption.fields:
        return True  # The rule for a topic, such as BitLocker, states this condition itself.
    entries = (entry for entry in defaults() if entry.if_so == assumption.condition)
    return any(atom.field in point for entry in entries for atom in atoms_of(entry.when))
