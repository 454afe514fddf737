"""Finds the steps for a *program*, which is an application beside the main one, and their place in the main application's plan.

That plan is cut into *parts*. *Position* 0 is before the first part, position 1 after it, and so on.

SQL Server 2017 ends in October 2027, and does not run on Windows Server 2025. If the main plan moves there in 2029, the upgrade of the
program is due in October 2027. If it moves there today, the upgrade is due today, and comes first.

A program with only end dates, such as PHP, is replaced by its end, or along with the operating system.
"""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple, Protocol

from supportable.answer.answer import Answer
from supportable.answer.problem import Problem
from supportable.answer.programs.dated import DatedProgram, describe_lasting, list_doubtful_programs
from supportable.answer.programs.judging import RuledProgram
from supportable.answer.programs.placing import place_other_machines
from supportable.answer.programs.sorting import sort_programs
from supportable.answer.stack_row import StackRow
from supportable.facts.dates import add_days
from supportable.facts.deployment import Deployment
from supportable.facts.fact import Absence, Value
from supportable.facts.field_names import OS_PREFIX, OS_RELEASE, TOPOLOGY, WORKLOAD_PRODUCT, WORKLOAD_RELEASE
from supportable.facts.fields import FIELDS
from supportable.facts.instances import OWN_FIELDS
from supportable.facts.programs import Presence, Program
from supportable.facts.short_term import long_term_only
from supportable.formatting.words import day_in_words
from supportable.names import name_of
from supportable.plan.model.cost_model import Price
from supportable.plan.model.program_limits import is_other_instance, name_release
from supportable.plan.schedule.advice import Advice
from supportable.plan.schedule.due import Deadline, Due, Now, due_day, due_order, earliest
from supportable.plan.schedule.evaluator import ResultEvaluator
from supportable.plan.schedule.limits import Limits
from supportable.plan.schedule.offers import Offer
from supportable.plan.schedule.partial_work import new_values
from supportable.plan.schedule.planned import Planned, is_below
from supportable.plan.schedule.scheduled_step import Goal, ProgramChange, ScheduledStep, Site, follow_steps
from supportable.plan.schedule.timetable import IMMINENT_DAYS, Phase
from supportable.plan.search.steps import PlanStep, StepKind
from supportable.plan.stages.request import Request
from supportable.plan.stages.shared_work import SharedWork
from supportable.products.applications import PROGRAM_FIELDS, name_application, read_application
from supportable.products.catalogue import find_listed_program, find_listed_release
from supportable.products.ends import Machine
from supportable.products.main_application import make_main
from supportable.products.requirements import RuntimeNeed
from supportable.products.standings import Standing
from supportable.products.targets import choose_active_release, choose_release, choose_role
from supportable.upgrades.releases import is_later
from supportable.upgrades.successors import longest_lasting
from supportable.upgrades.upgrade_paths import find_upgrade_path

_MAIN_APPLICATION_FIELDS = (WORKLOAD_PRODUCT, TOPOLOGY, *OWN_FIELDS)
_NEEDS_NEW_OS = "The new release needs the new operating system."
_LOST_WITH_OS = "Its support does not carry over to the new operating system."
_WITH_OS = "Do this together with the change of the operating system, and test it beforehand."


class PlanMain(Protocol):
    """Plans for the main application of a deployment, as if it had no programs."""

    def __call__(self, request: Request, main: Deployment, *, among_many: bool) -> Planned: ...


class ProgramWork(NamedTuple):
    """Steps for a program that are `due` together."""

    position: int
    due: Due
    steps: tuple[ScheduledStep, ...]
    """None are needed if the part before fixes the program, as RHEL 9 does for SQL Server 2025 on RHEL 8. Then that part is `due`."""
    offers: tuple[Offer, ...] = ()


class Demand(NamedTuple):
    """What a server's new release needs of its runtime, and when it comes."""

    server: Program
    need: RuntimeNeed
    position: int
    due: Due

    def is_met_by(self, name: str | None) -> bool:
        """Return whether a name is that of a release which will do."""
        release = find_listed_release(name, is_software=True) if name else None
        return release is not None and self.need.is_met_by(release)


type Demands = Sequence[Demand]


class _Need(NamedTuple):
    """When a program must change, and the sentences that say why."""

    due: Due
    reasons: tuple[str, ...] = ()


class ProgramPlanner:
    """Plans for the programs of a system that is at `start`, and then goes through `parts`."""

    def __init__(
        self, shared: SharedWork, plan_main: PlanMain, evaluator: ResultEvaluator, start: Deployment, parts: Sequence[Phase]
    ) -> None:
        self._shared, self._plan_main, self._evaluator, self._parts = shared, plan_main, evaluator, parts
        self.states = [start, *(part.result for part in parts)]
        """The system at each position, without its programs."""

    def list_work(self, program: Program, limits: Limits, demands: Sequence[Demand] = ()) -> Iterator[ProgramWork]:
        """Yield the work for a program, each as late as its deadline and the main plan allow."""
        if not read_application(program.full_name):
            yield from self._list_work_by_dates(program, limits, demands)
            return
        waiting: _Need | None = None  # A need that no release meets on the operating systems so far.
        for position, state in enumerate(self.states):
            if waiting:
                remaining = self._find_own_need(program, with_only([program], state))
                if remaining is None or due_order(remaining.due) > due_order(waiting.due):
                    yield ProgramWork(position, waiting.due, steps=())
                    waiting = None
            while need := waiting or self._find_need(program, position, limits):
                work = self._plan_next_steps(program, position, limits, need)
                if not work:
                    waiting = need._replace(reasons=tuple(dict.fromkeys((*need.reasons, _NEEDS_NEW_OS))))
                    break
                yield from work
                program, waiting = follow_steps(program, (step for entry in work for step in entry.steps)), None

    def _list_work_by_dates(self, program: Program, limits: Limits, demands: Sequence[Demand]) -> Iterator[ProgramWork]:
        """Yield the upgrades of a program without rules. On new machines it is installed in its target, even if it could wait."""
        for position in range(0 if limits.keep else len(self.states)):
            if self._is_stop(position):
                continue
            move = self._find_move(position)
            while work := self._plan_by_dates(program, position, limits, demands, move):
                yield work
                program, move = follow_steps(program, work.steps), None  # A further upgrade has its own deadline.

    def _plan_by_dates(self, program: Program, position: int, limits: Limits, demands: Demands, move: Phase | None) -> ProgramWork | None:
        """Return the next upgrade of a program without rules, if that belongs at this position or joins a `move`."""
        system_due = self._find_system_due(position)
        target = self._choose_target(program, position, limits)
        need = target and self._find_need_by_dates(program, position, limits)
        demand = next((one for one in demands if one.position <= position and not one.is_met_by(program.full_name)), None)
        if demand and not demand.is_met_by(target):
            # Debian 12 has no package of Java 21, so any build will do.
            target = self._choose_target(Program(demand.need.name, program.source), position, limits) or demand.need.name
        if demand and demand.is_met_by(target):
            due = min(need.due, demand.due, key=due_order) if need else demand.due
            reasons = need.reasons[:1] if need else ()  # The others say that it may wait.
            reason = f"{demand.server.full_name} needs {demand.need.name} or later. Keep the old one while it is in use."
            need = _Need(due, (*reasons, reason))
        if not target or not need or target == program.full_name:
            return None
        if due_order(need.due) < due_order(system_due):
            need = _Need(system_due, (_LOST_WITH_OS,))  # Red Hat's PHP 7.4 lasts as long as RHEL 8, and RHEL 10 has none.
        if move:
            need = need._replace(due=move.due)
        elif position < len(self._parts) and due_order(need.due) >= due_order(self._parts[position].due):
            return None  # On the same day, the next part comes first.
        elif self._is_new_system(position) and due_order(need.due) == due_order(system_due):
            need = need._replace(reasons=(*need.reasons, _WITH_OS))
        return self._make_work(program, target, position, need)

    def _make_work(self, program: Program, target: str, position: int, need: _Need) -> ProgramWork:
        """Return the upgrade of a program without rules. If it is due with a move, it is done on the new machines."""
        upgrade = _make_step_without_procedure(program, target, need, field=WORKLOAD_RELEASE, value=target)
        today = self._evaluator.as_of
        if upgrade.program and not upgrade.program.leads_to_package and due_day(need.due, today=today) > add_days(today, 366):
            upgrade = upgrade._replace(program=upgrade.program._replace(is_provisional=find_listed_program(program) is not None))
        move = self._find_move(position)
        site = Site.NEW_CLUSTER if move and due_order(need.due) <= due_order(move.due) else Site.NODES
        return ProgramWork(position, need.due, (upgrade._replace(site=site, facts=self.states[position].node_views()[0]),))

    def _find_move(self, position: int) -> Phase | None:
        """Return the part before a position, if that moves the system to new machines."""
        return self._parts[position - 1] if position and builds_cluster(self._parts[position - 1]) else None

    def plan_active_release(self, program: Program, work: Sequence[ProgramWork]) -> Iterator[ProgramWork]:
        """Yield a step for a program that has left active support, with the first change around it: WordPress 5.8 on a new PHP."""
        changes = [(entry.position, entry.due) for entry in work if entry.steps]
        changes += [(position, part.due) for position, part in enumerate(self._parts, 1) if _changes_system(part)]
        release = find_listed_program(program)
        if not changes or release is None or release.product.has_rules or program.presence is not Presence.RUNNING:
            return
        position, due = min(changes, key=lambda change: due_order(change[1]))
        if target := choose_active_release(release, self._find_machine(program, position), self._evaluator.as_of):
            yield self._make_work(program, target, position, _Need(due, (f"Active support for {release.name} has ended.",)))

    def _is_stop(self, position: int) -> bool:
        """Return whether a new operating system is soon replaced in turn, so that programs wait for the next: Ubuntu 22.04 in 2027."""
        return self._is_new_system(position) and not self._find_move(position) and self._is_replaced_soon(position)

    def _find_system_due(self, position: int) -> Due:
        """Return when the operating system of a position arrives, or the first stop on the way to it."""
        for earlier in reversed(range(position)):
            if _changes_system(self._parts[earlier]) and not self._is_stop(earlier):
                return self._parts[earlier].due
        return Now()

    def _find_need_by_dates(self, program: Program, position: int, limits: Limits) -> _Need | None:
        """Return why a program without rules must change. It may have ended, too, for only some of those who maintain it."""
        state, is_new_system = self.states[position], self._is_new_system(position)
        sorted_alone = sort_programs([program], state, self._evaluator.as_of)
        release = find_listed_program(program)
        if sorted_alone.undated and release and is_new_system and program.presence is Presence.RUNNING:
            # It was the old distribution's package, which says nothing of the new one.
            program = program._replace(name=release.name, version="")
            sorted_alone = sort_programs([program], state, self._evaluator.as_of)
        need = self._find_own_need(program, with_only([program], state))
        if need and need.reasons:
            return need
        if not is_as_wanted(program, limits):
            return _Need(Now())
        doubts = [dating for dating in sorted_alone.doubtful if dating.support.standing in (Standing.WHOSE_PACKAGE, Standing.WHOSE_BUILD)]
        if not doubts:
            return need
        support, doubt = doubts[0].support, next(list_doubtful_programs(doubts, state)).doubt
        reasons = [f"{support.release} {doubt.reason}."]  # "PHP 7.4 ended on 28 November 2022, unless it is Red Hat's package."
        if support.standing is Standing.WHOSE_PACKAGE and self._is_replaced_soon(position):
            return None  # If it is the distribution's, the next system replaces it anyway.
        if not is_new_system:
            lasting = [describe_lasting(support.release, support.other_end)] if support.other_end else []
            reasons += [*lasting, "If yours is still maintained, this step can wait."]
        return _Need(Now(), tuple(reasons))

    def _is_replaced_soon(self, position: int) -> bool:
        soon = add_days(self._evaluator.as_of, IMMINENT_DAYS)
        return any(_changes_system(part) and due_day(part.due, today=soon) <= soon for part in self._parts[position:])

    def _is_new_system(self, position: int) -> bool:
        return any(map(_changes_system, self._parts[:position]))

    def _find_machine(self, program: Program, position: int) -> Machine:
        state = self.states[position]
        its_nodes = [node.values for node in state.nodes if node.name == program.node] or state.node_views()
        return Machine.from_facts(its_nodes[0])

    def _choose_target(self, program: Program, position: int, limits: Limits) -> str | None:
        """Return the name of the release to move to by end dates; `None` if there is none, or the program has that already."""
        if requested := limits.want.get(WORKLOAD_RELEASE) or limits.allow.get(WORKLOAD_RELEASE):
            return None if program.full_name in requested or name_release(program.full_name) in requested else str(requested[-1])
        release, machine = find_listed_program(program), self._find_machine(program, position)
        if release is None:
            return choose_role(program.full_name, machine)
        is_new_system, is_installed = self._is_new_system(position), program.presence is Presence.INSTALLED
        day = due_day(self._find_system_due(position), today=self._evaluator.as_of)  # A package may end before its system arrives.
        return choose_release(release, machine, day, is_new_system=is_new_system, is_installed=is_installed)

    def plan_other_machines(self) -> Iterator[ProgramWork]:
        """Yield a step for each machine outside the cluster, such as a witness, whose release ends too early."""
        start, last = self.states[0], self.states[-1]
        # A new cluster forgets its witness, which gets no newer by that.
        forgotten = [field for field in start.values if FIELDS[field].runs_on and field not in last.values]
        last = last.with_facts({field: start.facts[field] for field in forgotten})
        # An answer leaves out a release that ends after that of the nodes, so it must not see theirs.
        without_nodes = last.filter_facts(lambda field, _: not field.startswith(OS_PREFIX) and field not in _MAIN_APPLICATION_FIELDS)
        for placed in place_other_machines(last):
            program, machine = placed.program, placed.alone.node_views()[0]
            need = self._find_own_need(program, without_nodes)
            successor = longest_lasting(placed.field, machine, self._evaluator.as_of)
            if need is None or successor is None:
                continue
            # It gets the release of the nodes if that is later than its own, or else the one that lasts longest.
            release = last.node_views()[0].get(placed.field)
            if not release or not is_later(placed.field, machine[placed.field], release):
                _, release = successor.facts[0]
            field = next(name for name in last.values if FIELDS[name].runs_on == program.node)
            step = _make_step_without_procedure(program, name_of(placed.field, release), need, field=field, value=release)
            earlier_parts = [part for part in self._parts if due_order(part.due) <= due_order(need.due)]
            yield ProgramWork(len(earlier_parts), need.due, (step,))

    def list_problems(self, program: Program, state: Deployment) -> list[Problem]:
        """Return the problems that a program would have on the machines of a state."""
        return self._select_problems(program, self._evaluator.answer_for(with_only([program], state)))

    def _select_problems(self, program: Program, answer: Answer) -> list[Problem]:
        program_problems = [problem for problem in answer.shown_problems if problem.application == program.full_name]
        return [problem for problem in program_problems if is_below(problem, self._shared.request.level)]

    def _find_own_need(self, program: Program, system: Deployment) -> _Need | None:
        """Return the need to fix a program's problems, or else to replace it by its end, if that comes before the plan's last day."""
        answer = self._evaluator.answer_for(system)
        if problems := self._select_problems(program, answer):
            return _Need(Now(), tuple(map(_describe_problem, problems)))
        end = find_first_end(row for row in answer.stack if row.program and row.program.full_name == program.full_name)
        return _Need(end) if end and end.day < self._shared.until else None

    def _find_need(self, program: Program, position: int, limits: Limits) -> _Need | None:
        """Return why a program must change before the next part; `None` if it can wait. The first rule that fits decides."""
        state = self.states[position]
        own_need = self._find_own_need(program, with_only([program], state))
        if not is_as_wanted(program, limits) and not self.list_problems(program, state):
            own_need = _Need(Now())  # `--want MySQL=9.7` does not wait for the end of 8.4.
        if position == len(self._parts):
            return own_need  # No part is left to wait for.
        # It is due before the next part: SQL Server 2017 ends before Windows Server 2019. On the same day, the part comes first.
        part = self._parts[position]
        part_due = Now() if isinstance(part.due, Now) else part.due
        joins_move = own_need and position and _can_join(own_need, self._parts[position - 1])
        if own_need and (joins_move or due_order(own_need.due) < due_order(part_due)):
            return own_need
        # The next part would break it: SQL Server 2017 does not run on Windows Server 2025.
        failing = {problem.clause for problem in self.list_problems(program, state)}
        caused = [problem for problem in self.list_problems(program, part.result) if problem.clause not in failing]
        if not caused:
            return None
        reasons = [*(own_need.reasons if own_need else ()), *map(_describe_problem, caused)]
        if own_need and isinstance(own_need.due, Deadline) and not any(problem.last_day for problem in caused):
            reasons.append(f"Its support ends on {day_in_words(own_need.due.day)}.")
        return _Need(part_due, tuple(reasons))

    def _plan_next_steps(self, program: Program, position: int, limits: Limits, need: _Need) -> list[ProgramWork]:
        """Return a program's next upgrade; none if it is kept, or no better release runs on the operating system."""
        candidates = self._evaluator.list_programs(with_only([program], self.states[position]))
        judged = next((candidate for candidate in candidates if candidate.name == program.full_name), None)
        if limits.keep or judged is None:
            return []
        if isinstance(judged, DatedProgram):
            # The distribution's package of a database has that one's dates, so there is nothing to search for.
            if (target := self._choose_target(program, position, limits)) is None:
                return []
            upgrade = _make_step_without_procedure(program, target, need, field=WORKLOAD_RELEASE, value=target)
            return [ProgramWork(position, need.due, (upgrade,))]

        assert isinstance(judged, RuledProgram), "a program is judged by its dates or by rules"
        advice = self._plan_alone(program, judged.assessment.stated, position, limits)
        steps = _take_upgrades(advice, program, need, first_phase_only=not limits.allow)
        if not steps:
            return []
        offers = tuple(offer for offer in advice.offers if offer.field == WORKLOAD_RELEASE)
        if position and _can_join(need, self._parts[position - 1]) and (joined := _join_move(steps, advice.start)):
            # MySQL 5.7 gets 8.0 on the old machines, and then migrates to 8.4.
            *stops, migration = joined
            on_old_machines = [ProgramWork(position - 1, self._parts[position - 1].due, tuple(stops))] if stops else []
            return [*on_old_machines, ProgramWork(position, need.due, (migration,), offers)]
        return [ProgramWork(position, need.due, tuple(steps), offers)]

    def _plan_alone(self, program: Program, alone: Deployment, position: int, limits: Limits) -> Advice:
        """Plan for a program as the main application, because the search knows only one. The operating system stays as it is."""
        if is_other_instance(program, self.states[position]):
            alone = make_main(self.states[position], program).with_programs(())  # It is upgraded by the procedure of the cluster.
        allow = dict(limits.allow)
        # The target must also run on each operating system that follows.
        later_states = [part.result for part in self._parts[position:] if any(step.step.field.startswith(OS_PREFIX) for step in part.steps)]
        if later_states:
            product = str(read_application(program.full_name)[WORKLOAD_PRODUCT])
            family = long_term_only(WORKLOAD_RELEASE, FIELDS[WORKLOAD_RELEASE].family(product))
            releases = limits.want.get(WORKLOAD_RELEASE) or allow.get(WORKLOAD_RELEASE) or family
            targets = {release: Program(name_of(WORKLOAD_RELEASE, release), program.source) for release in releases}
            for state in later_states:
                answer = self._evaluator.answer_for(with_only(list(targets.values()), state))
                targets = {release: target for release, target in targets.items() if not self._select_problems(target, answer)}
            allow[WORKLOAD_RELEASE] = tuple(targets)
        request = self._shared.request._replace(keep=(OS_RELEASE,), allow=allow, want=limits.want, issuers=(), path=False, reasons=False)
        return self._plan_main(request, alone, among_many=False).advice


def find_first_end(stack: Iterable[StackRow]) -> Deadline | None:
    """Return the first end of a program that lies ahead."""
    rows = [row for row in stack if row.program and not row.is_only_mentioned]
    return earliest(Deadline(row.first_end, f"support for {row.product} ends") for row in rows if row.first_end)


def is_as_wanted(program: Program, limits: Limits) -> bool:
    """Return whether a program has what `--want` names."""
    facts = read_application(program.full_name) or {WORKLOAD_RELEASE: name_release(program.full_name)}
    return all(facts.get(field) in values for field, values in limits.want.items())


def with_only(programs: Sequence[Program], state: Deployment) -> Deployment:
    """Return the machines with only these programs. Beside the main application, a program with its release would count as that."""
    return state.without(_MAIN_APPLICATION_FIELDS).with_programs(programs)


def _describe_problem(problem: Problem) -> str:
    return f"{problem.text.removesuffix('.')}, unless {problem.unless}." if problem.unless else problem.text


def _make_step_without_procedure(program: Program, name: str, need: _Need, *, field: str, value: Value | Absence) -> ScheduledStep:
    step = PlanStep(StepKind.CHANGE, field, items=(), old=(), values=(value,))
    new = program._replace(name=name, version="")
    change = ProgramChange(program, new, need.reasons, is_alone=True, has_only_dates=field == WORKLOAD_RELEASE)
    return ScheduledStep(step, along=(), site=Site.NODES, purpose=Goal(), price=Price(), per_node=False, program=change)


def _take_upgrades(advice: Advice, program: Program, need: _Need, *, first_phase_only: bool) -> list[ScheduledStep]:
    """Return the steps that give a program a new name, from the plan for it alone. The first one has the reasons."""
    upgrades: list[ScheduledStep] = []
    for phase in advice.work:
        for step in phase.steps:
            new = program._replace(name=name_application(step.facts), version="")
            if step.step.field in PROGRAM_FIELDS and new.name != name_application(read_application(program.full_name)):
                reasons = () if upgrades else need.reasons
                upgrades.append(step._replace(program=ProgramChange(program, new, reasons, is_alone=advice.is_single_machine)))
                program = new
        if upgrades and first_phase_only:
            break  # A further upgrade has its own deadline and position.
    return upgrades


def _changes_system(part: Phase) -> bool:
    return any(step.step.field == OS_RELEASE for step in part.steps)


def builds_cluster(part: Phase) -> bool:
    """Return whether a part moves the system to new machines, in one cutover."""
    return any(step.site is Site.NEW_CLUSTER for step in part.steps)


def _can_join(need: _Need, previous: Phase) -> bool:
    """Return whether the previous part moves to new machines, and an upgrade cannot wait any longer than that."""
    moves = any(step.builds and step.step.field == OS_RELEASE for step in previous.steps)
    return moves and due_order(need.due) <= due_order(previous.due)


def _join_move(upgrades: Sequence[ScheduledStep], start: Deployment) -> list[ScheduledStep]:
    """Return the upgrades with a migration to the new machines as the last; none if the vendor's way there has other stops."""
    first, last = upgrades[0], upgrades[-1]
    assert first.program and last.program
    if last.step.field != WORKLOAD_RELEASE:
        return []
    hops = find_upgrade_path(start.node_views(), new_values([last.step]), new_cluster=True).hops
    if len(hops) == 1:
        upgrades = [last._replace(program=first.program._replace(new=last.program.new))]
    elif len(hops) != len(upgrades):
        return []
    migration = upgrades[-1]._replace(site=Site.NEW_CLUSTER, procedure=hops[-1].procedure, prerequisites=hops[-1].prerequisites)
    return [*upgrades[:-1], migration]
