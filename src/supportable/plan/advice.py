"""A plan -> what a specialist would say of it: what to mend now, what by which day, and what is supported after each.

In: the first way of a plan, its planner, and answers for what choices lead to. Out: `Advice`. What one would get wrong: nothing is
supported or not in the middle of a move to a new cluster; the answer comes with its last step.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import NamedTuple

from supportable.answer.parts import NOT_SUPPORTED, Answer
from supportable.facts.dates import day_after
from supportable.facts.scopes import Known, fits
from supportable.plan.after import After
from supportable.plan.aim import Reached
from supportable.plan.cost_model import Model, Price
from supportable.plan.offers import Offer, offers_of
from supportable.plan.phases import LARGE, TOPOLOGY, is_for_the_new, part_of, phases_of, slots_of
from supportable.plan.procedures import RELEASE, SYSTEM, procedure_for
from supportable.plan.search import Planner
from supportable.plan.steps import Step, Way, way_of
from supportable.plan.tidying import tidied
from supportable.policy.procedures import Procedure, Setting, new_system_settings
from supportable.verdict.deciding import FactRef

JUDGED_MAX = 8
"""So many steps are each followed by what is supported then; of more only the last of a phase is."""


class Done(NamedTuple):
    """A step, what else comes with its work, and the answer for what stands after it; `None` where the next one belongs to it.

    `price` is that of one node where `each`. `beside`: it is done on a new cluster.
    """

    step: Step
    along: tuple[Step, ...]
    after: Answer | None
    price: Price
    each: bool
    procedure: Procedure | None
    beside: bool
    settings: tuple[Setting, ...]


class Phase(NamedTuple):
    """Steps that belong together, with the answer after them.

    `by` is the last day for them, `None` where they are due now; `because` what ends on it.
    """

    by: str | None
    steps: tuple[Done, ...]
    after: Answer
    because: str = ""


class Advice(NamedTuple):
    """What is said of a deployment and its plan: the answer before, phases in their order, and what can be bought beside them.

    `stopgap` is small work that mends it for the time being, where the plan begins with a migration.
    """

    before: Answer
    phases: tuple[Phase, ...]
    offers: tuple[Offer, ...] = ()
    stopgap: Phase | None = None

    @property
    def first(self) -> tuple[Step, ...]:
        """The steps of the first phase."""
        return tuple(one.step for one in self.phases[0].steps) if self.phases else ()

    @property
    def last(self) -> Answer:
        """The answer after everything."""
        return self.phases[-1].after if self.phases else self.before


def advice_of(way: Way | None, planner: Planner, answers: After, later: Callable[[str], After], until: str) -> Advice:
    """Return what is said of the first way, or of the deployment where there is none; `later` answers for another day."""
    before = answers.answer(planner, {})
    offers = {(one.name, one.product): one for one in offers_of(answers, before)}
    needed = [{one.clause.id for one in step.needed} for step in (way.steps if way is not None else ()) if step.field in LARGE]
    ends = [end[0] for end in (answers.due(planner, {}, clauses) for clauses in needed) if end is not None]
    for day in sorted({day for day in (before.until, *ends) if day is not None and day < until}):
        then = later(day_after(day))
        for one in offers_of(then, then.answer_for(then.known), ends=day):
            offers.setdefault((one.name, one.product), one)
    bought = [one for one in offers.values() if one.bought]
    phases = tuple(_phases(way, planner, answers=answers, bought=bought)) if way is not None else ()
    # Time cannot be bought for later where a move is due now whatever is bought.
    urgent = before.status == NOT_SUPPORTED and all(one.by is None for one in phases)
    return Advice(before, phases, tuple(one for one in offers.values() if one.bought or one.ends is None or not urgent))


def stopgap_of(advice: Advice, now: Reached, *, answers: After) -> Phase | None:
    """Return the cheapest way for today, where that needs no migration and the plan begins with one."""
    choice = now.found.choice or {}
    urgent = any(one.field in LARGE for one in advice.first) and advice.phases[0].by is None
    if not urgent or any(field in LARGE for field, _ in choice):
        return None
    return next(_phases(way_of(now.planner, tidied(now.planner, choice), answers.packs, ()), now.planner, answers=answers), None)


def as_advised(way: Way, advice: Advice) -> Way:
    """Return a way with its changes in the order in which they are done."""
    done = [slot for phase in advice.phases for one in phase.steps for slot in slots_of(one.step)]
    places = {slot: at for at, slot in enumerate(done)}
    return way._replace(steps=tuple(sorted(way.steps, key=lambda one: (one.kind != "look", places.get(slots_of(one)[0], len(done))))))


def _phases(way: Way, planner: Planner, *, answers: After, bought: Sequence[Offer] = ()) -> Iterator[Phase]:
    """Yield the phases of a way, each step with how it is done and what is supported after it."""
    changes = [one for one in way.steps if one.kind == "change"]
    moved = any(one.field == RELEASE for one in changes)
    # A new release is set up in its way at once.
    work = [one for one in changes if not (moved and one.field == TOPOLOGY)]
    done: list[Done] = []
    for due in phases_of(way.choice, work, planner=planner, answers=answers, bought=bought):
        steps = list(_carried_out(due.steps, planner, way=way, done=[one.step for one in done]))
        for one, following in zip(steps, (*steps[1:], None), strict=True):
            alone = following is None or (len(work) <= JUDGED_MAX and not one.beside and one.step.field != following.step.field)
            after = _after([*done, one], way, planner=planner, answers=answers) if alone else None
            done.append(one._replace(after=after))
        assert after is not None
        yield Phase(by=due.by, steps=tuple(done[-len(steps) :]), after=after, because=due.because)


def _after(done: Sequence[Done], way: Way, *, planner: Planner, answers: After) -> Answer:
    """Return the answer for what some steps of a way lead to."""
    made: dict[FactRef, bool] = {(each.field, node): each.value for one in done for each in one.settings for node in one.step.items}
    return answers.answer(planner, part_of(planner, way.choice, [one.step for one in done]), made=made)


def _carried_out(steps: Sequence[Step], planner: Planner, *, way: Way, done: Sequence[Step]) -> Iterator[Done]:
    """Yield the steps of one phase with their procedures and prices, not yet judged."""
    deployment = planner.space.deployment
    nodes = deployment.listing("nodes").items

    def facts(step: Step, made: Iterable[Step]) -> Known:
        node = next((one.values for one in nodes if not step.items or one.name in step.items), {})
        return {**deployment.values, **node, **{one.field: one.values[0] for one in (*done, *made)}}

    def procedure(step: Step, beside: bool) -> Procedure | None:
        return procedure_for(step.field, before=facts(step, ()), after=facts(step, steps), beside=beside)

    systems = [one for one in steps if one.field == SYSTEM]
    # Nodes that catch up with the others stay in their cluster.
    whole = bool(systems) and all(one.values.get(SYSTEM) != systems[0].values[0] for one in nodes)
    both = whole and any(one.field == RELEASE for one in steps)
    new = both or (whole and any(how is not None and how.beside for how in (procedure(one, False) for one in systems)))
    for step in _one_system(steps) if new else steps:
        beside = new and (step.field == SYSTEM or is_for_the_new(step, steps, planner=planner))
        how = procedure(step, beside)
        if step.field == SYSTEM and (both or (how is not None and how.beside and not whole)):
            how = None
        takes_over = step.field == (RELEASE if both else SYSTEM)
        price, each = _price(step, how, model=planner.space.model, beside=beside, takes_over=takes_over)
        yield Done(
            step=step,
            along=tuple(_along(planner, step, way.steps)),
            after=None,
            price=price,
            each=each,
            procedure=how,
            beside=beside,
            settings=tuple(one for one in new_system_settings() if step.field == SYSTEM and fits(one.after, facts(step, steps))),
        )


def _one_system(steps: Sequence[Step]) -> list[Step]:
    """Return steps with those as one that replace nodes of different releases by the same."""
    found: list[Step] = []
    for step in steps:
        if found and step.field == found[-1].field == SYSTEM and step.values == found[-1].values:
            one = found[-1]
            found[-1] = one._replace(
                items=one.items + step.items, old=one.old + step.old, price=one.price.plus(step.price), cost=one.cost + step.cost
            )
        else:
            found.append(step)
    return found


def _price(step: Step, how: Procedure | None, *, model: Model, beside: bool, takes_over: bool) -> tuple[Price, bool]:
    """Return what a step takes, and whether for each node; with the step that `takes_over`, users move to a new cluster."""
    price, each = step.price.each(max(1, len(step.items))), len(step.items) > 1
    if how is not None and how.work in model.work:
        own = model.work[how.work].price
        return own._replace(effort=own.effort * how.times), each or not (step.items or how.beside)
    if beside and not takes_over:
        return price._replace(downtime=0, risk=0), each
    if beside and step.field == SYSTEM:
        return model.work["migration"].price.plus(Price(effort=step.price.effort)), False
    return price, each


def _along(planner: Planner, step: Step, steps: Iterable[Step]) -> Iterator[Step]:
    """Yield what the work of a step sets anew and must come out otherwise than it is."""
    done = slots_of(step)
    for one in steps:
        if one.field == TOPOLOGY and one.kind == "change" and step.field == RELEASE:
            yield one
        changes = any(planner.space.held_now(slot) not in (None, one.values[0]) for slot in slots_of(one))
        if one.kind == "choose" and changes and any(by in done for slot in slots_of(one) for by in planner.space.resetters(slot)):
            yield one
