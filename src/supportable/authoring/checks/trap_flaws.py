"""Finds traps that no rule objects to.

A trap is something that often ends support without showing in the evidence, so the user is asked about it. Its `fault` is the bad
answer with its facts: "The interconnect is a direct cable, without a switch." If those facts fail no rule, it would never be offered.
"""

from collections.abc import Iterable, Iterator, Sequence

from supportable.answer.problems.what_if import suppose_values
from supportable.authoring.checks.flaws import ERROR, Flaw
from supportable.facts.deployment import Deployment, derive
from supportable.facts.truth import FALSE, TRUE
from supportable.policy.engine.clauses import Pack, fields_in
from supportable.policy.engine.topics import all_topic_clauses
from supportable.policy.tables.choices import Choice
from supportable.policy.tables.defaults import Trap
from supportable.verdict.explain import Explainer


def trap_flaws(traps: Sequence[Trap], packs: Iterable[Pack]) -> Iterator[Flaw]:
    """Yield a flaw for each fault that can fail no rule of these packs. Only as many packs are read as that takes."""
    harmless_faults = {trap.place: trap.fault for trap in traps if trap.fault}
    for pack in packs:
        harmless_faults = {place: fault for place, fault in harmless_faults.items() if not _can_fail(fault, pack)}
        if not harmless_faults:
            return
    for place, fault in harmless_faults.items():
        hint = "give `facts` the values that a requirement forbids, or remove `fault`"
        yield Flaw(ERROR, "trap fails no rule", f'no rule fails by the facts of "{fault.text}"', hint, place)


def _can_fail(fault: Choice, pack: Pack) -> bool:
    """Whether a rule that lowers support reads one of the fault's facts, and may fail if nothing else is known."""
    deployment = suppose_values(Deployment("trap"), fault.as_values())
    if deployment.nodes:
        deployment = deployment.with_all_nodes(deployment.nodes)
    explainer = Explainer(derive(deployment), pack.matrices)
    for clause in (*pack.clauses, *all_topic_clauses(pack)):
        fields = (*fields_in(clause.applies, pack.matrices), *fields_in(clause.requires, pack.matrices))
        if clause.caps and not fault.facts.keys().isdisjoint(fields):
            applies, requires = explainer.evaluate_clause(clause)
            if applies.truth is not FALSE and requires.truth is not TRUE:
                return True
    return False
