"""Turns a plan into advice: what to fix now, what is due later, and the support status after each phase."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from typing import NamedTuple

from supportable.answer.machines import implies_cluster, is_machine
from supportable.answer.parts import NOT_SUPPORTED, Answer
from supportable.facts.dates import add_days, next_date
from supportable.plan.after import ResultEvaluator
from supportable.plan.aim import GAIN_DAYS, TargetResult
from supportable.plan.interim import minor_update, rolling_upgrade
from supportable.plan.offers import Offer, offers_of
from supportable.plan.phases import MIGRATION_FIELDS, TOPOLOGY, DueWork, is_for_new_system, phases_of, slots_of
from supportable.plan.procedures import RELEASE, SYSTEM
from supportable.plan.releases import MINOR
from supportable.plan.schedule import Schedule, ScheduledStep
from supportable.plan.search import Choice, Planner
from supportable.plan.search_space import YOU
from supportable.plan.simplify import simplified
from supportable.plan.steps import Alternative, Step, alternative_of

JUDGED_MAX = 8
"""Up to this many steps, the status is shown after each step; with more, only after each phase."""


class Phase(NamedTuple):
    """Steps with a common deadline, and the answer and chosen values after them.

    `by` is the deadline (`None`: now) and `because` says what ends on it. If the plan expires earlier, `by` is the plan's last date and
    `ends` the original deadline. `instead` is a rolling upgrade that postpones this phase's migration.
    """

    by: str | None
    steps: tuple[ScheduledStep, ...]
    after: Answer
    choice: Choice
    because: str = ""
    ends: str | None = None
    instead: tuple[ScheduledStep, ...] = ()


class Advice(NamedTuple):
    """The answer before the plan, its phases in order, and the extended support on offer.

    `stopgap` is a small temporary fix for a plan that begins with a migration. `settled` are the fields that need no question, because
    they are known or the work resets them.
    """

    before: Answer
    phases: tuple[Phase, ...]
    offers: tuple[Offer, ...] = ()
    stopgap: Phase | None = None
    settled: frozenset[str] = frozenset()
    unchanged: Answer | None = None
    """If nothing changes: `before`, with the end date from all dated rules."""
    machine: bool = False
    """Whether this is a single machine: neither its facts nor the steps imply a cluster."""

    @property
    def leading(self) -> Phase | None:
        """The first phase with a required step, without its optional updates."""
        required_phases = (phase._replace(steps=tuple(done for done in phase.steps if not done.optional)) for phase in self.phases)
        return next((phase for phase in required_phases if phase.steps), None)

    @property
    def first(self) -> tuple[Step, ...]:
        """The steps of the leading phase."""
        return tuple(done.step for done in self.leading.steps) if self.leading is not None else ()

    @property
    def last(self) -> Answer:
        """The answer after all phases."""
        return self.phases[-1].after if self.phases else self.unchanged or self.before


def advice_of(
    way: Alternative | None,
    planner: Planner,
    answers: ResultEvaluator,
    later: Callable[[str], ResultEvaluator],
    until: str,
    *,
    before: Answer,
) -> Advice:
    """Return the advice for the first plan, or for the unchanged deployment if there is none. `later` evaluates on another date."""
    offers = {(offer.name, offer.product): offer for offer in offers_of(answers)}
    needed = [
        {requirement.clause.id for requirement in step.needed}
        for step in (way.steps if way is not None else ())
        if step.field in MIGRATION_FIELDS
    ]
    ends = [end[0] for end in (answers.due(planner, {}, clauses) for clauses in needed) if end is not None]
    for day in sorted({day for day in (before.until, *ends) if day is not None and day < until}):
        for offer in offers_of(later(next_date(day)), ends=day):
            offers.setdefault((offer.name, offer.product), offer)
    bought = [offer for offer in offers.values() if offer.bought]
    phases = _within_the_plan(list(_phases(way, planner, answers=answers, bought=bought)), before) if way is not None else ()
    # Future extended support is of no use if a migration is due now anyway.
    urgent = before.status == NOT_SUPPORTED and all(phase.by is None for phase in phases)
    useful = tuple(offer for offer in offers.values() if offer.bought or offer.ends is None or not urgent)
    machine = is_machine(answers.known) and not any(implies_cluster(done.step.field) for phase in phases for done in phase.steps)
    advice = Advice(before, phases, useful, settled=_settled(way, planner, answers), machine=machine)
    if phases or before.status == NOT_SUPPORTED:
        return advice
    lasting = answers.answer(planner, {})
    return advice._replace(unchanged=before._replace(until=lasting.until, ends=lasting.ends))


def _settled(way: Alternative | None, planner: Planner, answers: ResultEvaluator) -> frozenset[str]:
    nodes = [node.values for node in answers.known.listing("nodes").items]
    everywhere = (field for values in nodes[:1] for field in values if all(field in other for other in nodes))
    moves = planner.space.model.moves
    worked = [field for field, _ in planner.direct_changes(way.choice)] if way is not None else []
    reset_fields = (other for field in worked if field in moves for other in moves[field].resets)
    return frozenset((*answers.known.values, *everywhere, *worked, *reset_fields))


def stopgap_of(advice: Advice, now: TargetResult, *, answers: ResultEvaluator) -> Phase | None:
    """Return the cheapest fix for today, if it needs no migration and the plan begins with one."""
    choice = now.found.choice or {}
    urgent = advice.leading is not None and advice.leading.by is None and any(step.field in MIGRATION_FIELDS for step in advice.first)
    if not urgent or any(field in MIGRATION_FIELDS for field, _ in choice):
        return None
    return next(
        _phases(alternative_of(now.planner, simplified(now.planner, choice), answers.packs, ()), now.planner, answers=answers), None
    )


def as_advised(way: Alternative, advice: Advice) -> Alternative:
    """Return a plan with its changes sorted into the order of the advice."""
    slots = [slot for phase in advice.phases for done in phase.steps for slot in slots_of(done.step)]
    places = {slot: at for at, slot in enumerate(slots)}
    return way._replace(steps=tuple(sorted(way.steps, key=lambda step: (step.kind != "look", places.get(slots_of(step)[0], len(slots))))))


def _phases(way: Alternative, planner: Planner, *, answers: ResultEvaluator, bought: Sequence[Offer] = ()) -> Iterator[Phase]:
    """Yield the phases of a plan, with the procedure and resulting status of each step."""
    changes = [step for step in way.steps if step.kind == "change"]
    moved = any(step.field == RELEASE for step in changes)
    # The topology is configured as part of installing a new release.
    work = [step for step in changes if not (moved and step.field == TOPOLOGY)]
    waiting = phases_of(way.choice, work, planner=planner, answers=answers, bought=bought)
    if waiting and waiting[0].by is not None:
        waiting.insert(0, DueWork(None, "", ()))
    schedule = Schedule(way, planner, answers)
    while waiting:
        due = waiting.pop(0)
        instead = _rolling_alternative(schedule.fork(), due)
        steps, rest = _scheduled_steps(schedule, due, answer_each=len(work) <= JUDGED_MAX)
        if due.by is None and all(step.field != SYSTEM for step in due.steps) and all(step.field != MINOR for step in work):
            update = minor_update(schedule, work[0])
            steps += [update] if update is not None else []
        if rest is not None:
            waiting = sorted([*waiting, rest], key=lambda phase: phase.by or "")
        if steps:
            after = steps[-1].after or schedule.answer()
            yield Phase(due.by, (*steps[:-1], steps[-1]._replace(after=after)), after, schedule.choice(), due.because, instead=instead)


def _scheduled_steps(schedule: Schedule, due: DueWork, *, answer_each: bool) -> tuple[list[ScheduledStep], DueWork | None]:
    """Return the steps of a phase, and the remainder that can wait because an intermediate release is supported long enough."""
    steps: list[ScheduledStep] = []
    wanted = any(requirement.pack.issuer == YOU for step in due.steps for requirement in step.needed)
    worth = add_days(due.by or schedule.answers.as_of, GAIN_DAYS)
    for done in schedule.carry_out(due.steps):
        left = schedule.left_of(due.steps)
        alone = answer_each and not done.beside and all(step.field != done.step.field for step in left)
        after = schedule.answer() if alone or done.interim else None
        steps.append(done._replace(after=after))
        if done.interim and after is not None and not (wanted or after.findings) and (after.until or "") >= worth:
            return steps, DueWork(after.until, after.ends or "", left)
    return steps, None


def _rolling_alternative(schedule: Schedule, due: DueWork) -> tuple[ScheduledStep, ...]:
    """Return the rolling upgrade that can replace a migration to a new operating system."""
    large = [step for step in due.steps if step.field in MIGRATION_FIELDS]
    if [step.field for step in large] != [SYSTEM] or not schedule.needs_new_cluster(due.steps):
        return ()
    small = [step for step in due.steps if step not in large and not is_for_new_system(step, due.steps, planner=schedule.planner)]
    list(schedule.carry_out(small))
    return rolling_upgrade(schedule, large[0], due.by)


def _within_the_plan(phases: Sequence[Phase], before: Answer) -> tuple[Phase, ...]:
    """Move deadlines forward so that no phase is due after the previous phase, or the whole plan, has expired."""
    found: list[Phase] = []
    for phase in phases:
        by, last, previous = phase.by or "", phases[-1].after.until, found[-1].after if found else before
        if last is not None and last < by and last <= (previous.until or last):
            found.append(phase._replace(by=last, ends=by))
        elif previous.until is not None and previous.until < by:
            found.append(phase._replace(by=previous.until, because=previous.ends or ""))
        else:
            found.append(phase)
    return tuple(found)
