"""Cuts the main application's phases into *parts*, and puts them together again with the work on other programs between them.

A part ends in a state that was checked, so that other work may follow it. Whatever is due on one day becomes one phase.
"""

from collections.abc import Iterator, Sequence

from supportable.facts.deployment import Deployment
from supportable.facts.fact import INFERRED, fact_for
from supportable.facts.field_names import OS_RELEASE
from supportable.facts.fields import FIELDS
from supportable.facts.programs import Program
from supportable.formatting.words import joined
from supportable.plan.schedule.due import Deadline, Due, Now, due_order, earliest
from supportable.plan.schedule.evaluator import CheckedState, ResultEvaluator
from supportable.plan.schedule.partial_work import new_value
from supportable.plan.schedule.scheduled_step import ProgramChange, ScheduledStep, Site, follow_steps, with_cutover_last
from supportable.plan.schedule.timetable import Phase
from supportable.plan.stages.program_work import ProgramWork, builds_cluster, with_only
from supportable.products.applications import read_application


def split_phase(phase: Phase) -> Iterator[Phase]:
    """Yield the parts of a phase. Only the last has the alternatives to the phase (`instead` and `rebuilding`)."""
    steps: list[ScheduledStep] = []
    for step in phase.steps[:-1]:
        steps.append(step)
        if step.after is not None:
            yield phase._replace(steps=tuple(steps), result=step.after.deployment, instead=(), rebuilding=())
            steps = []
    yield phase._replace(steps=(*steps, phase.steps[-1]))


def interleave(parts: Sequence[Phase], work: list[ProgramWork], states: list[Deployment], evaluator: ResultEvaluator) -> Iterator[Phase]:
    """Yield the parts with the programs' work between them. `states` are those of the main plan before, between and after the parts."""
    finished: list[ScheduledStep] = []
    other_machine_steps = [scheduled.step for entry in work for scheduled in entry.steps if FIELDS[scheduled.step.field].runs_on]

    def list_programs() -> list[Program]:
        return [follow_steps(program, finished) for program in evaluator.deployment.programs]

    def check(main: Deployment, change: ProgramChange | None = None) -> CheckedState:
        """Check a state of the main plan with the programs, and machines such as a witness, as the `finished` steps leave them."""
        forgotten = {step.field: states[0].fact(step.field) for step in other_machine_steps if step.field not in main.values}
        done = [scheduled.step for scheduled in finished]
        upgraded = {step.field: fact_for(new_value(step), INFERRED) for step in other_machine_steps if step in done}
        state = main.with_facts(forgotten | upgraded).with_programs(list_programs())
        is_last = main is states[-1] and all(step in finished for entry in work for step in entry.steps)
        if is_last or not evaluator.is_brief:
            return evaluator.check(state)
        # A fleet shows no state on the way, and only a program with rules can fail there. Without the others, systems share the check.
        if change and change.has_only_dates:
            needed = with_only([change.new], state)  # The step names its vendor.
        else:
            needed = state.with_programs(program for program in state.programs if read_application(program.full_name))
        return evaluator.check(needed)._replace(deployment=state)

    def check_again(steps: Sequence[ScheduledStep], programs: tuple[Program, ...]) -> tuple[ScheduledStep, ...]:
        return tuple(step._replace(after=step.after and check(step.after.deployment), other_programs=programs) for step in steps)

    # What moves to the new machines comes before any other work there, and the rest by its deadline.
    in_order = sorted(work, key=lambda entry: (all(step.site is not Site.NEW_CLUSTER for step in entry.steps), due_order(entry.due)))
    for position, main in enumerate(states):
        for program_work in (entry for entry in in_order if entry.position == position):
            steps = []
            for step in program_work.steps:
                if step not in finished:  # Otherwise it was a step of the move.
                    finished.append(step)
                    steps.append(step._replace(after=check(main, step.program)))
            state = check(main)
            yield Phase(program_work.due, tuple(steps), state.answer, choice={}, result=state.deployment, expires=None)
        if position < len(parts):
            part = parts[position]._replace(instead=()) if evaluator.is_brief else parts[position]  # A fleet shows no alternatives.
            running = tuple(part.result.with_programs(list_programs()).list_running_programs())
            instead, rebuilding = check_again(part.instead, running), check_again(part.rebuilding, running)
            # What goes to the new machines is installed there before the cutover.
            following = [step for entry in in_order if entry.position == position + 1 for step in entry.steps]
            installed = [step for step in following if step.site is Site.NEW_CLUSTER and builds_cluster(part)]
            finished += installed
            without_step = tuple(program for program in running if follow_steps(program, installed) == program)
            main_steps = with_cutover_last(check_again(part.steps, without_step), [step._replace(after=None) for step in installed])
            if any(step.program and step.program.has_stops for step in installed):
                instead = ()  # No way in place is known to work.
            elif installed:  # The alternative has no steps for these programs, so its results would be of their old releases.
                instead = tuple(step._replace(after=None) if step.step.field == OS_RELEASE else step for step in instead)
            state = check(part.result)
            yield part._replace(steps=main_steps, instead=instead, rebuilding=rebuilding, result=state.deployment, after=state.answer)


def join_by_day(parts: Sequence[Phase]) -> tuple[Phase, ...]:
    """Return the phases. A part joins what follows it unless it is due earlier, so urgent work brings forward all that precedes it."""
    phases: list[Phase] = []
    for part in reversed(parts):
        later = phases[0] if phases else None
        # The heading "Finish the upgrade" stands only above its own steps.
        if later is None or due_order(part.due) < due_order(later.due) or (later.steps and part.finishes != later.finishes):
            phases.insert(0, part)
            continue
        steps = list(part.steps)
        if steps and later.steps and later.steps[0].site is Site.NEW_CLUSTER and later.steps[0].program:
            # The old release of that program never runs on the new machines, so that state does not exist.
            steps[-1] = steps[-1]._replace(after=None)
        joint = later._replace(due=_join_due(part.due, later.due), steps=(*steps, *later.steps), finishes=part.finishes)
        phases[0] = joint._replace(instead=later.instead or part.instead, rebuilding=later.rebuilding or part.rebuilding)
    return tuple(phase for phase in phases if phase.steps)


def _join_due(part: Due, later: Due) -> Due:
    """Return when a `later` phase is due once a part has joined it: as before, but with both reasons if both end on its day."""
    if isinstance(later, Now):
        return Now(earliest([part.at_latest, later.at_latest])) if isinstance(part, Now) else later
    if isinstance(part, Now) or part.day != later.day or part.because in later.because:
        return later
    because = joined([part.because, later.because])
    return later._replace(because=because) if isinstance(later, Deadline) else later._replace(own=Deadline(later.own.day, because))
