"""Upgrades a runtime before the server that needs it: Temurin 8 has not ended, but Tomcat 11 does not start on it.

The other way round, an old application may not run on a new runtime. So Zabbix 6.0, which ends soon, is upgraded when its PHP is.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence

from supportable.answer.programs.runtimes import list_old_runtimes
from supportable.facts.dates import add_days
from supportable.facts.deployment import Deployment
from supportable.facts.programs import Program
from supportable.formatting.words import day_in_words
from supportable.plan.schedule.due import Now, due_day, due_order
from supportable.plan.schedule.phases import SOON_DAYS
from supportable.plan.schedule.scheduled_step import follow_steps
from supportable.plan.stages.program_work import Demand, ProgramWork
from supportable.products.catalogue import Release, find_listed_program
from supportable.products.requirements import RuntimeNeed, find_runtime_need, runs_on

type Work = list[ProgramWork]
type ListWork = Callable[[Program, Sequence[Demand]], Iterator[ProgramWork]]


def list_with_runtimes_first(names: Mapping[Program, frozenset[str]], list_work: ListWork, system: Deployment) -> tuple[Work, list[Demand]]:
    """Return the work for the programs with these names, a runtime's first, and the unmet demands that leave a server without any."""
    work = {program: list(list_work(program, ())) for program in names}
    demands_on: dict[Program, list[Demand]] = {}
    demands = list(_list_demands([entry for entries in work.values() for entry in entries]))
    for server, entries in work.items():
        # Its Java may be too old already. That does not matter if the server is replaced today.
        if (need := _find_need(server)) and not any(isinstance(entry.due, Now) for entry in entries):
            demands.append(Demand(server, need, position=0, due=Now()))
    for demand in sorted(demands, key=lambda one: due_order(one.due)):
        too_old = list(list_old_runtimes(demand.need, demand.server, system))
        old_names = {program.full_name for program in system.programs if find_listed_program(program) in too_old}
        for runtime in (program for program, its_names in names.items() if its_names & old_names):
            demands_on.setdefault(runtime, []).append(demand)
    first = [entry for runtime, demands in demands_on.items() for entry in list_work(runtime, demands)]
    steps = [step for entry in first for step in entry.steps]
    upgraded = system.with_programs(follow_steps(program, steps) for program in system.programs)
    unmet: list[Demand] = []
    for program, entries in work.items():
        # With `--keep Temurin`, Tomcat gets no release that cannot start.
        if lacking := [demand for demand in _list_demands(entries) if any(list_old_runtimes(demand.need, demand.server, upgraded))]:
            unmet.append(lacking[0])
        elif program not in demands_on:
            first += entries
    return first, unmet


def join_runtime(entry: ProgramWork, work: Work, today: str) -> ProgramWork:
    """Return an application's work, brought forward to the upgrade of its runtime if it would follow that within a year."""
    if isinstance(entry.due, Now) or not (application := _find_upgraded(entry)):
        return entry
    for other in work:
        runtime, day = _find_upgraded(other), due_day(other.due, today=today)
        comes_soon_after = other.position == entry.position and day < entry.due.day <= add_days(day, SOON_DAYS)
        if runtime and comes_soon_after and runs_on(application, runtime):
            step, *later_steps = entry.steps
            assert step.program
            reason = f"{application.name} may not run on the new {runtime.product.title}, and ends on {day_in_words(entry.due.day)}."
            return entry._replace(due=other.due, steps=(step._replace(program=step.program._replace(reasons=(reason,))), *later_steps))
    return entry


def _find_upgraded(entry: ProgramWork) -> Release | None:
    change = entry.steps[0].program if entry.steps else None
    return find_listed_program(change.old) if change and not change.keeps_release else None


def _list_demands(work: Sequence[ProgramWork]) -> Iterator[Demand]:
    for entry in work:
        for server in (step.program.new for step in entry.steps if step.program):
            if need := _find_need(server):
                yield Demand(server, need, entry.position, entry.due)


def _find_need(server: Program) -> RuntimeNeed | None:
    release = find_listed_program(server)
    return find_runtime_need(release) if release else None
