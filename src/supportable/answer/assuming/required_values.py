"""Finds values for fields that are assumed to be "as required", such that all clauses pass together.

A field is "as required" if the product's setup enforces an acceptable value, as the installer of Oracle RAC does for shared storage.
No single value is usual then, so one is searched for, by backtracking.

Clauses that share no such field are solved separately, to keep the search small. If a search reaches its limit, its fields are asked for.
"""

from collections.abc import Iterator, Sequence
from functools import partial
from typing import NamedTuple

from supportable.answer.assuming.defaults import with_values
from supportable.answer.evaluation.context import RuleContext
from supportable.answer.evaluation.evaluator import Evaluator
from supportable.answer.evaluation.outcomes import ClauseOutcome
from supportable.facts.conditions import Is
from supportable.facts.deployment import Deployment, Values
from supportable.facts.fact import Absence, Value
from supportable.policy.engine.compile import CODE_FALSE, CODE_UNKNOWN
from supportable.verdict.deciding import candidate_values

TRIES_MAX = 300
"""The maximum number of deployments tried for one group of clauses."""


class WaitingRule(NamedTuple):
    """A clause that depends only on "as required" fields, and those fields."""

    outcome: ClauseOutcome
    fields: frozenset[str]


def solve_required_values(evaluator: Evaluator, waiting: Sequence[WaitingRule], context: RuleContext) -> tuple[Values, set[str]]:
    """Return values with which the `waiting` clauses pass, and the fields for which none were found."""
    values: Values = {}
    unsolved: set[str] = set()
    for group in _group_by_shared_fields(waiting):
        rules = [rule.outcome for rule in group]
        task = (_search, context.ignores_ends and any(rule.clause.life_cycle for rule in rules))
        solution = evaluator.get_or_compute(task, rules, work=partial(_search, evaluator.deployment, group, context))
        if solution is None:
            unsolved |= {field for rule in group for field in rule.fields}
        else:
            values |= solution
    return values, unsolved


def _group_by_shared_fields(waiting: Sequence[WaitingRule]) -> list[list[WaitingRule]]:
    """Return the clauses in groups that share no field."""
    groups: list[list[WaitingRule]] = []
    for rule in waiting:
        separate_groups: list[list[WaitingRule]] = []
        merged_group: list[WaitingRule] = []
        for group in groups:
            if all(rule.fields.isdisjoint(other.fields) for other in group):
                separate_groups.append(group)
            else:
                merged_group += group
        groups = [*separate_groups, [*merged_group, rule]]
    return groups


def _search(deployment: Deployment, group: Sequence[WaitingRule], context: RuleContext) -> Values | None:
    """Return a value for each field with which no clause of a group is unmet; `None` if none is found in `TRIES_MAX` tries."""
    fields = sorted({field for rule in group for field in rule.fields})
    candidates = {field: list(_list_candidates(field, group, deployment)) for field in fields}
    # The field with the fewest values first: a dead end shows early.
    fields.sort(key=lambda field: len(candidates[field]))
    narrow_first = sorted(group, key=lambda rule: len(rule.fields))
    codes_of = context.make_runner([rule.outcome for rule in narrow_first])
    tries = 0
    # Partial assignments that failed a clause; they fail whatever the other fields are.
    dead_ends: list[Values] = []

    def assign_next_field(assigned: Values, partial_deployment: Deployment) -> Values | None:
        nonlocal tries
        field = fields[len(assigned)]
        for value in candidates[field]:
            tries += 1
            if tries > TRIES_MAX:
                return None
            values = {**assigned, field: value}
            if any(dead_end.items() <= values.items() for dead_end in dead_ends):
                continue
            extended = with_values(partial_deployment, {field: value})
            unmet = _find_unmet(narrow_first, codes_of(extended), extended, values)
            if unmet is not None:
                dead_ends.append({field: values[field] for field in unmet.fields if field in values})
                continue
            if len(values) == len(fields):
                return values
            solution = assign_next_field(values, extended)
            if solution is not None:
                return solution
        return None

    return assign_next_field({}, deployment)


def _find_unmet(group: Sequence[WaitingRule], codes: Iterator[int], deployment: Deployment, values: Values) -> WaitingRule | None:
    """Return the first clause that fails, or else one that stays unknown although all its fields have a value."""
    undecided = []
    for rule, code in zip(group, codes, strict=True):
        if code == CODE_FALSE:
            return rule
        if code == CODE_UNKNOWN and rule.fields <= values.keys():
            undecided.append(rule)
    if not undecided:
        return None
    evaluator = Evaluator(deployment)
    return next((rule for rule in undecided if not _waits_for_others(rule, evaluator)), None)


def _waits_for_others(waiting: WaitingRule, evaluator: Evaluator) -> bool:
    """Return whether an undecided clause needs a fact that has no default; these values can then do no more for it."""
    applies, requires = evaluator.evaluate_clause(waiting.outcome)
    return any(read.field not in waiting.fields for read in (*applies.missing, *requires.missing))


def _list_candidates(field: str, group: Sequence[WaitingRule], deployment: Deployment) -> Iterator[Value | Absence]:
    """Yield the values of a field that these clauses distinguish: those they name first, in descending order."""
    outcomes = [rule.outcome for rule in group if field in rule.fields]
    atoms = [atom for outcome in outcomes for atom in outcome.tests.get(field, ())]
    equalities = [atom for atom in atoms if isinstance(atom, Is)]
    named_values = {value for atom in equalities for value in atom.values}
    candidates = list(dict.fromkeys(candidate_values(field, list(dict.fromkeys(atoms)))))
    yield from (value for value in reversed(candidates) if value in named_values)
    yield from (value for value in reversed(candidates) if value not in named_values)
    # A clause that compares the nodes names no value, and only that of another node meets it.
    node_values = dict.fromkeys(node.values[field] for node in deployment.nodes if field in node.values)
    yield from (value for value in node_values if value not in candidates)
