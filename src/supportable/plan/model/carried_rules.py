"""Carries the failing rules of a hypervisor's last known guide over to later releases.

A guide's rules apply only up to the last hypervisor release that it covers. A search would therefore take an upgrade beyond that release
for a fix, although the setting is as wrong as before. So the rules that fail today lose their upper bound on the version.
"""

from collections.abc import Iterable
from typing import NamedTuple

from supportable.answer.evaluation.context import RuleContext
from supportable.answer.problems.failures import Failure, FailureBasis
from supportable.answer.problems.last_guide import find_last_guide
from supportable.facts.conditions import Condition, Order, Present, holds, rewrite_condition
from supportable.facts.field_names import HYPERVISOR_VERSION
from supportable.facts.truth import TRUE
from supportable.policy.engine.clauses import Pack
from supportable.policy.engine.compile import Compiled, compile_pack


class CarriedRules(NamedTuple):
    """The ids of the clauses that still apply after `version`, the last hypervisor release that their guide covers."""

    clauses: frozenset[str] = frozenset()
    version: str = ""

    def apply_to(self, packs: Iterable[Compiled]) -> list[Compiled]:
        """Return the packs in which these clauses have no last release."""
        return [compiled.cached_result(_carry_over, self) or compiled for compiled in packs] if self.clauses else list(packs)


def find_carried_rules(context: RuleContext, failures: Iterable[Failure]) -> CarriedRules:
    """Return the rules that a system could escape by an upgrade of its hosts."""
    guide = find_last_guide(context)
    if guide is None or guide.is_outgrown:
        return CarriedRules()
    carried = guide.list_failures(context)
    for failure in failures:
        # This failure appears only once a missing fact has a value, so the guide is run on the deployment that has one.
        if failure.basis is FailureBasis.FOR_EVERY_VALUE and failure.fails_in is not None:
            tried = guide.list_failures(context._replace(known=failure.fails_in))
            carried += [other for other in tried if other.outcome.required == failure.outcome.required]
    return CarriedRules(frozenset(failure.outcome.clause.id for failure in carried), guide.version)


def _carry_over(pack: Pack, rules: CarriedRules) -> Compiled | None:
    if rules.clauses.isdisjoint(clause.id for clause in pack.clauses):
        return None

    def remove_upper_bound(test: Condition) -> Condition:
        if not isinstance(test, Order) or test.field != HYPERVISOR_VERSION or test.operator not in ("below", "at_most"):
            return test
        return Present(test.field) if holds(test, rules.version) is TRUE else test

    clauses = []
    for clause in pack.clauses:
        is_carried = clause.id in rules.clauses
        clauses.append(clause._replace(applies=rewrite_condition(clause.applies, remove_upper_bound)) if is_carried else clause)
    return compile_pack(pack._replace(clauses=tuple(clauses)))
