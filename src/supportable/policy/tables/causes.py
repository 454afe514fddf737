"""The vocabulary table `causes`: why a field has the wrong value, with the fix for that reason, for the rules of all vendors."""

from typing import NamedTuple

from supportable.facts.conditions import Condition
from supportable.facts.scopes import KnownValues, atoms_of, fits
from supportable.facts.vocabulary import table
from supportable.policy.engine.clauses import Clause
from supportable.policy.engine.fixes import Fix, FixesFor


class Cause(NamedTuple):
    """Where `when` holds, it replaces the sentence and the fix of each rule whose own fix sets `field`."""

    field: str
    when: Condition
    failed: str
    fix: Fix
    fix_for: FixesFor

    def reword(self, clause: Clause) -> Clause:
        """Return the clause with this sentence and fix."""
        return clause._replace(failed=self.failed, fix=self.fix.text, effects=self.fix.effects, fix_for=self.fix_for)


def list_causes(clause: Clause) -> list[Cause]:
    """Return the causes for which a clause may fail."""
    fields = dict(clause.effects.sets)
    return [cause for cause in table("causes") if cause.field in fields] if fields else []


def find_cause(clause: Clause, node: KnownValues) -> Cause | None:
    """Return the first cause of a clause's failure that a node's values show."""
    return next((cause for cause in list_causes(clause) if fits(cause.when, node)), None)


def shows_cause(node: KnownValues) -> bool:
    """Return whether a node's values show any cause."""
    return any(fits(cause.when, node) for cause in table("causes"))


def list_selecting_fields(clause: Clause) -> list[str]:
    """Return the fields that decide which sentence and fix a clause has."""
    conditions = [when for when, _ in clause.fix_for]
    for cause in list_causes(clause):
        conditions += [cause.when, *(when for when, _ in cause.fix_for)]
    return [atom.field for condition in conditions for atom in atoms_of(condition)]
