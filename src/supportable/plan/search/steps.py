"""Turns a search result into a plan: steps with prices and reasons, the verdicts after them, and why nothing is cheaper.

The search returns a choice: a value for some facts, each of which is a field of the deployment or of one item. Facts with the same work
become one step, so the same upgrade on two nodes is one step with two items.

A plan may rely on unknown facts, but says so: a step that checks a fact lists every value with which the plan still works, and the cost
of changing the fact otherwise.
"""

from collections.abc import Iterable, Iterator, Sequence
from enum import StrEnum
from typing import NamedTuple

from supportable.facts.deployment import Deployment
from supportable.facts.fact import Absence, Fact, Value
from supportable.facts.fields import LISTINGS, sort_field_names
from supportable.plan.model.chosen_values import FactValue, with_chosen_values
from supportable.plan.model.cost_model import CostModel, Price
from supportable.plan.model.releases import choose_new_minors
from supportable.plan.search.alternatives import find_equally_cheap
from supportable.plan.search.conflicts import find_conflict
from supportable.plan.search.obstacles import BlockedRequirement, explain_blocked
from supportable.plan.search.requirements import Requirement
from supportable.plan.search.search import NODES_MAX, Choice, Planner, SearchResult
from supportable.plan.search.search_facts import group_by_field, owners_of
from supportable.plan.search.search_space import NO_POLICY_APPLIES
from supportable.plan.search.simplify import simplify_choice
from supportable.plan.search.want_pack import is_wish
from supportable.policy.engine.clauses import Level
from supportable.policy.engine.compile import CODE_TRUE, Compiled, listings_of
from supportable.policy.tables.moves import FieldMove
from supportable.verdict.deciding import FactRef
from supportable.verdict.judge import Verdict, judge

ALTERNATIVES_MAX = 8
"""The most alternatives with the same cost that are listed."""


class StepKind(StrEnum):
    """What a step does, in the order of a plan. The values appear in JSON."""

    FIRST = "first"
    """Find out an identifying fact, which must be known before planning."""
    CHECK = "look"
    """Check an unknown fact: the plan works with the step's `values`, but not with its `other_values`."""
    CHANGE = "change"
    CHOOSE = "choose"
    """Give one of the step's `values` to a fact that other work resets."""


class PlanStep(NamedTuple):
    """One piece of work, for all items on which it is the same.

    `does` is the template of its title. `price_otherwise` is for changing a checked fact that turns out differently; `None` if impossible.
    """

    kind: StepKind
    field: str
    items: tuple[str, ...]
    old: tuple[tuple[str | None, Fact], ...]
    values: tuple[Value | Absence, ...]
    does: str = ""
    price: Price = Price()
    cost: int = 0
    unmet_without: tuple[Requirement, ...] = ()
    other_values: tuple[Value | Absence, ...] = ()
    price_otherwise: Price | None = None
    unusual: bool = False

    @property
    def is_wanted(self) -> bool:
        """Whether the user asked for it with `--want`."""
        return any(is_wish(requirement.clause) for requirement in self.unmet_without)


class Solution(NamedTuple):
    """One solution of the search: its steps and cost, the chosen values, and the resulting deployment with its verdicts."""

    steps: tuple[PlanStep, ...]
    price: Price
    cost: int
    choice: Choice
    after: Deployment
    verdicts: tuple[Verdict, ...]


class Plan(NamedTuple):
    """The search result for one deployment. `issuers` are those that the user named."""

    deployment: Deployment
    level: Level
    issuers: tuple[str, ...]
    current_verdicts: tuple[Verdict, ...]
    met: bool = False
    """Whether the deployment needs no change."""
    solutions: tuple[Solution, ...] = ()
    """Equally cheap solutions. It is empty if no plan exists, none was found, or no document applies and no issuer was named."""
    proven: bool = True
    """Whether the search has proven that nothing is cheaper."""
    all_listed: bool = True
    at_least: int = 0
    conflict: tuple[BlockedRequirement, ...] = ()
    """Requirements that cannot all be met more cheaply, or at all if there is no plan."""
    is_conflict_smallest: bool = True
    identity_checks: tuple[PlanStep, ...] = ()
    duties: tuple[Requirement, ...] = ()
    """The customer's duties before or after the changes, except those in a support case."""


def build_plan(
    planner: Planner, packs: Sequence[Compiled], search_result: SearchResult, *, first: Sequence[str], must_ask: bool, reasons: bool
) -> Plan:
    """Return the plan for a search result. `packs` are used for the verdicts before and after.

    `first` are fields that must be known before planning, unless something fails. With `must_ask`, they are asked for even then.
    Without `reasons`, neither alternatives nor the reason against a cheaper plan are searched for.
    """
    space = planner.space
    level, issuers = space.requirement_set.level, space.requirement_set.named_issuers
    now = judge_for(space.deployment, packs, issuers)
    plan = Plan(space.deployment, level, issuers=issuers, current_verdicts=now)
    unmet = planner.unmet_after({})
    has_unmet_requirement = any(number != NO_POLICY_APPLIES for number in unmet)
    if first and (must_ask or not has_unmet_requirement):
        checks = tuple(_list_identity_checks(planner, space.fact_refs_of(first)))
        return plan._replace(proven=False, all_listed=False, identity_checks=checks)
    if not unmet:
        return plan._replace(met=True)
    if not issuers and not any(verdict.applies for verdict in now):
        # The user did not ask for changes that merely make some policy apply.
        return plan
    unknown = tuple(_list_identity_checks(planner, planner.list_unknown_identity()))
    if unknown:
        return plan._replace(proven=False, all_listed=False, identity_checks=unknown)
    return _with_search_result(plan, planner, packs, search_result, reasons=reasons)


def _with_search_result(plan: Plan, planner: Planner, packs: Sequence[Compiled], search_result: SearchResult, *, reasons: bool) -> Plan:
    """Return the plan with the solutions that the search found, and with the requirements that rule out a cheaper one."""
    choices: list[Choice] = []
    all_listed = False
    if search_result.choice is not None:
        choices.append(search_result.choice)
        if search_result.proven and reasons:
            equally_cheap, all_listed = find_equally_cheap(planner, search_result, ALTERNATIVES_MAX, NODES_MAX // 3)
            choices += equally_cheap
    simple_choices = [simplify_choice(planner, choice) for choice in choices]
    solutions = tuple(build_solution(planner, choice, packs, plan.issuers) for choice in simple_choices)

    conflict: tuple[int, ...] = ()
    is_smallest = False
    # That no plan exists is explained even without `reasons`.
    if search_result.proven and (reasons or search_result.choice is None):
        conflict, is_smallest = find_conflict(planner, search_result.cost, NODES_MAX // 3)
    blocked = tuple(explain_blocked(planner.space, requirement) for requirement in planner.space.requirements(conflict))

    duties: tuple[Requirement, ...] = ()
    if solutions and any(step.kind is StepKind.CHANGE for step in solutions[0].steps):
        duties = tuple(list_duties((*plan.current_verdicts, *solutions[0].verdicts)))
    return plan._replace(
        solutions=solutions,
        proven=search_result.proven,
        all_listed=all_listed,
        at_least=search_result.at_least,
        conflict=blocked,
        is_conflict_smallest=is_smallest,
        duties=duties,
    )


def list_duties(verdicts: Iterable[Verdict]) -> Iterable[Requirement]:
    """Return the customer's duties that apply, outside a support case."""
    by_id: dict[str, Requirement] = {}
    for verdict in verdicts:
        for compiled in verdict.packs:
            for duty in _find_duties_in_pack(compiled, verdict.deployment):
                by_id.setdefault(duty.clause.id, duty)
    return by_id.values()


def _find_duties_in_pack(compiled: Compiled, deployment: Deployment) -> Iterator[Requirement]:
    pack = compiled.pack
    duty_positions = [position for position, clause in enumerate(pack.clauses) if clause.kind == "duty"]
    customer_positions = [position for position in duty_positions if pack.clauses[position].party == "customer"]
    if not customer_positions:
        return
    codes = compiled.run(deployment.values, listings_of(deployment)).outcomes
    for position in customer_positions:
        clause = pack.clauses[position]
        is_due_on_change = all(occasion == "component-changed" for occasion in clause.when)  # Also if it names no occasion.
        if codes[position] == CODE_TRUE and is_due_on_change:
            yield Requirement(number=position, clause=clause, pack=pack, fields=())


def judge_for(deployment: Deployment, packs: Sequence[Compiled], issuers: Sequence[str]) -> tuple[Verdict, ...]:
    """Return the verdicts of the `issuers`, or of all."""
    return tuple(verdict for verdict in judge(deployment, packs) if not issuers or verdict.issuer in issuers)


def build_solution(planner: Planner, choice: Choice, packs: Sequence[Compiled], issuers: Sequence[str]) -> Solution:
    """Return a choice as steps, with the verdicts of the `issuers`, or of all, after it."""
    space = planner.space
    steps = tuple(_list_steps(planner, choice))
    price = Price()
    for step in steps:
        price = price.plus(step.price)
    after = space.deployment_with(choice, planner.reset_fact_refs(choice))
    # A strict verdict needs the minor release, which a plan names only where a rule asks for one.
    minors = {fact_ref: minor for fact_ref, minor in choose_new_minors(choice, space.model.roadmap_day) if fact_ref not in choice}
    verdicts = judge_for(with_chosen_values(after, minors) if minors else after, packs, issuers)
    return Solution(steps=steps, price=price, cost=sum(step.cost for step in steps), choice=choice, after=after, verdicts=verdicts)


def _list_identity_checks(planner: Planner, asked_facts: Iterable[FactRef]) -> Iterator[PlanStep]:
    """Yield the facts that must be known before planning, one step per field."""
    space = planner.space
    unmet = space.requirements(planner.unmet_after({}))
    for field, fact_refs in group_by_field(asked_facts).items():
        unmet_without = tuple(requirement for requirement in unmet if field in requirement.fields)
        price = space.model.check_price.times(len(fact_refs))
        old = _facts_by_owner(planner, fact_refs)
        items, cost = owners_of(fact_refs), space.model.cost(price)
        yield PlanStep(StepKind.FIRST, field, items, old, values=(), price=price, cost=cost, unmet_without=unmet_without)


class _Work(NamedTuple):
    """What the facts of one step have in common."""

    kind: StepKind
    field: str
    values: tuple[Value | Absence, ...]
    old: FactValue


def _list_steps(planner: Planner, choice: Choice) -> Iterable[PlanStep]:
    """Yield the steps of a choice: checks, then changes, then reset fields, each in catalogue order."""
    space = planner.space
    fields = [*LISTINGS, *sort_field_names({field for field, _ in choice})]
    position_of = {field: position for position, field in enumerate(fields)}
    # Assumed values need no step: they already hold, or come with the work.
    fact_refs = [fact_ref for fact_ref in choice if fact_ref not in space.exceptions.usual]
    fact_refs_by_work: dict[_Work, list[FactRef]] = {}
    for fact_ref in sorted(fact_refs, key=lambda fact_ref: position_of[fact_ref[0]]):
        field, _ = fact_ref
        kind = _kind_of_step(planner, choice, fact_ref)
        values = _working_values(planner, choice, fact_ref) if kind is StepKind.CHECK else (choice[fact_ref],)
        fact_refs_by_work.setdefault(_Work(kind, field, values, space.current_value(fact_ref)), []).append(fact_ref)
    for work in sorted(fact_refs_by_work, key=lambda work: list(StepKind).index(work.kind)):
        yield _make_step(planner, choice, work, fact_refs_by_work[work])


def _kind_of_step(planner: Planner, choice: Choice, fact_ref: FactRef) -> StepKind:
    space = planner.space
    if planner.is_reset(fact_ref, planner.direct_changes(choice)):
        return StepKind.CHOOSE
    if space.current_value(fact_ref) is None and not space.is_set_by_plan(fact_ref):
        return StepKind.CHECK
    return StepKind.CHANGE


def _working_values(planner: Planner, choice: Choice, fact_ref: FactRef) -> tuple[Value | Absence, ...]:
    """Return the values of a fact with which the rest of the choice still works."""
    field, _ = fact_ref
    if field in LISTINGS:
        return (True,)
    values = planner.space.requirement_set.values(field)
    fitting = tuple(value for value in values if not planner.unmet_after({**choice, fact_ref: value}))
    return fitting or (choice[fact_ref],)


def _make_step(planner: Planner, choice: Choice, work: _Work, fact_refs: Sequence[FactRef]) -> PlanStep:
    space, field = planner.space, work.field
    move = space.move(field) if field not in LISTINGS else None
    price = Price()
    for fact_ref in fact_refs:
        if work.kind is StepKind.CHECK:
            price = price.plus(space.model.price_of_checking(field, choice[fact_ref]))
        elif work.kind is StepKind.CHANGE:
            price = price.plus(space.price(fact_ref, work.old, choice[fact_ref]))
    without_step = {fact_ref: value for fact_ref, value in choice.items() if fact_ref not in fact_refs}
    step = PlanStep(
        kind=work.kind,
        field=field,
        items=owners_of(fact_refs),
        old=_facts_by_owner(planner, fact_refs),
        values=work.values,
        does=move.does if move is not None else "",
        price=price,
        cost=space.model.cost(price),
        unmet_without=tuple(space.requirements(planner.unmet_after(without_step))),
    )
    if work.kind is not StepKind.CHECK:
        return step
    possible = space.requirement_set.values(field) if field not in LISTINGS else ()
    price_otherwise = _price_of_correcting(step, move, space.model, times=len(fact_refs)) if move is not None else None
    return step._replace(
        other_values=tuple(value for value in possible if value not in work.values),
        price_otherwise=price_otherwise,
        unusual=any(space.model.is_unusual(field, choice[fact_ref]) for fact_ref in fact_refs),
    )


def _price_of_correcting(check: PlanStep, move: FieldMove, model: CostModel, *, times: int) -> Price | None:
    """Return the price of the cheapest change to a value that a check accepts, or `None` if none can be reached."""
    prices = [model.price(move, None, value) for value in check.values if move.to is None or value in move.to]
    return min(prices, key=model.cost).times(times) if prices else None


def _facts_by_owner(planner: Planner, fact_refs: Iterable[FactRef]) -> tuple[tuple[str | None, Fact], ...]:
    return tuple((owner, planner.space.fact((field, owner))) for field, owner in fact_refs)
