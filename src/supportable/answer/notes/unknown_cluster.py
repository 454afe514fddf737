"""What a vendor's support would do if a name that no pack knows is the cluster software."""

from __future__ import annotations

from supportable.answer.evaluation.context import ContextFor
from supportable.answer.notes.third_party import component_notes
from supportable.answer.parts import ComponentNote
from supportable.answer.problems.trying import try_value
from supportable.evidence.names.cluster_software import find_mentioned_software, find_written_software
from supportable.facts.component import CLUSTER_SERVICE
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import SERVICE


def try_as_cluster_software(deployment: Deployment, context_for: ContextFor) -> ComponentNote | None:
    """Return the note that the system would then get, with the name as its component's product."""
    written = find_written_software(deployment)
    name = written or find_mentioned_software(deployment)
    if not name:
        return None
    tried = try_value(deployment, SERVICE, "other", context_for)
    # A name in a sentence may be anything, so only a whole procedure for cluster software is worth a remark.
    outcomes = [outcome for outcome in tried.strict if outcome.clause.brief]
    if not written:
        outcomes = [outcome for outcome in outcomes if CLUSTER_SERVICE.id in outcome.document.complete_for]
    for note in component_notes(tried.context.known, outcomes):
        if note.component.id == CLUSTER_SERVICE.id:
            return note._replace(component=note.component._replace(product=name))
    return None
