"""How vendors want a change carried out: in place, node by node, or on a new cluster, and over which releases.

In: a field, the facts of one node and of the whole before and after. Out: the first `Procedure` that fits. What one would get wrong:
clauses judge states, and two supported states need not have a direct way between them.
"""

from __future__ import annotations

from supportable.facts.scopes import Known, fits
from supportable.plan.cost_model import steps
from supportable.policy.procedures import Procedure, procedures

SYSTEM, RELEASE, SERVICE, ROLE = "nodes.os.release", "workload.release", "cluster.service", "nodes.domain_role"


def procedure_for(field: str, *, before: Known, after: Known, beside: bool = False) -> Procedure | None:
    """Return how a field is changed; `beside`: a new cluster is built anyway."""
    for one in procedures():
        if one.field != field or (beside and not one.beside) or not (fits(one.before, before) and fits(one.after, after)):
            continue
        if not one.next_only or steps(field, before.get(field), after[field]) == 1:
            return one
    return None
