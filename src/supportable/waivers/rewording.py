"""Searches for the smallest edits that stop a condition from having the unwanted result for a deployment.

If a clause requires at least service pack 2 and the deployment has 1, one edit moves the bound to 1. Only parts that the facts contradict
are edited: `value_edits.py` changes a test of one field, `table_edits.py` a table, and this module combines their edits.
Costs add up, so a best-first search can stop early.

An unknown fact never causes an edit. A rewording that leaves the condition UNKNOWN is accepted, and `truth` shows that.
"""

import heapq
from collections import Counter
from collections.abc import Iterator, Mapping
from itertools import count
from typing import NamedTuple

from supportable.facts.conditions import All, Always, Any, Condition, Count, Every, InMatrix, Is, Matrix, Not, Order, Present, Same, Some
from supportable.facts.deployment import Deployment, Item
from supportable.facts.truth import FALSE, TRUE, UNKNOWN, Truth
from supportable.policy.engine.evaluate import evaluate
from supportable.waivers.edits import EditCost, RewordingStep, RuleEdit, cost_of
from supportable.waivers.table_edits import TableEditor
from supportable.waivers.value_edits import list_variants, operator_for, value_of

REWORDINGS_MAX = 4
_TRIED_MAX = 200


class Rewording(NamedTuple):
    """A modified condition with its modified tables, the edits, and its truth for the deployment."""

    condition: Condition
    tables: Mapping[str, Matrix]
    edits: tuple[RuleEdit, ...]
    truth: Truth


def find_rewordings(condition: Condition, desired: bool, tables: Mapping[str, Matrix], deployment: Deployment) -> tuple[Rewording, ...]:
    """Return the rewordings with the fewest edits under which a condition no longer contradicts `desired`, cheapest first."""
    desired_truth, unwanted_truth = (TRUE, FALSE) if desired else (FALSE, TRUE)
    solutions: list[Rewording] = []
    unedited = Rewording(condition=condition, tables={}, edits=(), truth=evaluate(condition, deployment, tables).truth)
    # The cheapest comes first. At equal cost a decided rewording precedes an unknown one, and then the order of arrival counts.
    arrivals = count()
    queue: list[tuple[EditCost, bool, int, Rewording]] = [(EditCost(), False, next(arrivals), unedited)]
    seen: set[frozenset[tuple[RuleEdit, int]]] = set()
    for _ in range(_TRIED_MAX):
        if not queue or len(solutions) == REWORDINGS_MAX:
            break
        *_, current = heapq.heappop(queue)
        if solutions and len(current.edits) > len(solutions[0].edits):
            break
        if current.truth is not unwanted_truth:
            solutions.append(current)
            continue
        editor = _ConditionEditor({**tables, **current.tables}, deployment)
        for step in editor.steps(current.condition, desired, item=None, negated=False):
            if step.condition == Always(desired_truth):
                continue  # A condition that has become constant is a waiver, not a rewording.
            edits = _add_edits(current.edits, step.edits)
            unordered_edits = frozenset(Counter(edits).items())
            if unordered_edits in seen:
                continue
            seen.add(unordered_edits)
            edited_tables = {**current.tables, step.table.id: step.table} if step.table is not None else current.tables
            truth = evaluate(step.condition, deployment, {**tables, **edited_tables}).truth
            rewording = Rewording(step.condition, edited_tables, edits, truth)
            heapq.heappush(queue, (cost_of(edits), truth is UNKNOWN, next(arrivals), rewording))
    return tuple(solutions)


def _add_edits(edits: tuple[RuleEdit, ...], more: tuple[RuleEdit, ...]) -> tuple[RuleEdit, ...]:
    """Combine edits. Moving the same bound again, for another machine, extends the earlier edit."""
    combined = list(edits)
    for edit in more:
        moves_bound = edit.kind == "bound" or (edit.kind == "cell" and isinstance(edit.after, Order))
        for place, earlier in enumerate(combined):
            is_same_place = (earlier.kind, earlier.table, earlier.row) == (edit.kind, edit.table, edit.row)
            if moves_bound and is_same_place and earlier.after == edit.before:
                combined[place] = edit._replace(before=earlier.before, steps=earlier.steps + edit.steps)
                break
        else:
            combined.append(edit)
    return tuple(combined)


class _ConditionEditor:
    """Generates single steps. The caller evaluates the condition again after each.

    `item` is the node or other item that an enclosing `Every` or `Some` is looking at. `negated` says that the condition stands under a
    `Not`, which the edit must then show.
    """

    def __init__(self, tables: Mapping[str, Matrix], deployment: Deployment) -> None:
        self.tables = tables
        self.deployment = deployment

    def steps(self, condition: Condition, desired: bool, item: Item | None, negated: bool) -> Iterator[RewordingStep]:
        """Yield the edits that move a condition towards `desired`, or none if it does not contradict it."""
        if not self._contradicts(condition, desired, item):
            return
        match condition:
            case Is() | Order() | Present():
                value = value_of(condition.field, self.deployment, item)
                for after, kind, distance in list_variants(condition, desired, value):
                    yield _make_step(kind, distance, condition, after, negated)
            case Not(part):
                for step in self.steps(part, not desired, item, not negated):
                    yield step._replace(condition=_negate(step.condition))
            case All() | Any():
                yield from self._steps_in_parts(condition, desired, item, negated)
            case Every() | Some():
                yield from self._steps_in_items(condition, desired, negated)
            case Same():
                if desired:
                    yield _make_step("test", 1, condition, Always(TRUE), negated)
            case Count(operator="even" | "odd"):
                constant = Always(TRUE if desired else FALSE)
                yield _make_step("test", 1, condition, constant, negated)
            case Count(listing, _, bound):
                number = len(self.deployment.listing(listing).items)
                after = Count(listing, operator_for(condition.operator, desired), number)
                yield _make_step("bound", abs(number - bound) or 1, condition, after, negated)
            case InMatrix(name):
                yield from TableEditor(self.tables[name], self.tables, self.deployment, item).steps(desired)
            case Always():
                return

    def _contradicts(self, condition: Condition, desired: bool, item: Item | None) -> bool:
        return evaluate(condition, self.deployment, self.tables, item).truth is (FALSE if desired else TRUE)

    def _steps_in_parts(self, condition: All | Any, desired: bool, item: Item | None, negated: bool) -> Iterator[RewordingStep]:
        parts = condition.parts
        to_edit = [number for number, part in enumerate(parts) if self._contradicts(part, desired, item)]
        if isinstance(condition, All) is desired:
            # To make `All` true or `Any` false, every one of these parts must change, so starting with the first is sufficient.
            to_edit = to_edit[:1]
        for number in to_edit:
            for step in self.steps(parts[number], desired, item, negated):
                yield step._replace(condition=_replace_part(condition, number, step.condition))

    def _steps_in_items(self, condition: Every | Some, desired: bool, negated: bool) -> Iterator[RewordingStep]:
        items = self.deployment.listing(condition.listing).items
        to_edit = [item for item in items if self._contradicts(condition.part, desired, item)]
        if isinstance(condition, Every) is desired:
            # Likewise, to make `Every` true or `Some` false, all these items must change.
            to_edit = to_edit[:1]
        neutral = TRUE if isinstance(condition, Every) else FALSE
        for item in to_edit:
            for step in self.steps(condition.part, desired, item, negated):
                is_nothing_left_to_ask = step.condition == Always(neutral)
                yield step if is_nothing_left_to_ask else step._replace(condition=condition._replace(part=step.condition))


def _make_step(kind: str, distance: int, before: Condition, after: Condition, negated: bool) -> RewordingStep:
    """Return the step that replaces one test."""
    edit = RuleEdit(kind, distance, Not(before), Not(after)) if negated else RuleEdit(kind, distance, before, after)
    return RewordingStep(after, (edit,))


def _negate(part: Condition) -> Condition:
    if isinstance(part, Always):
        return Always(TRUE if part.truth is FALSE else FALSE)
    return Not(part)


def _replace_part(condition: All | Any, number: int, part: Condition) -> Condition:
    """Replace one part of an `all` or `any`, and simplify it if that part is constant."""
    neutral = TRUE if isinstance(condition, All) else FALSE
    if isinstance(part, Always) and part.truth is not neutral:
        return part
    kept = () if part == Always(neutral) else (part,)
    parts = (*condition.parts[:number], *kept, *condition.parts[number + 1 :])
    return type(condition)(parts) if parts else Always(neutral)
