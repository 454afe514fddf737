"""Adds the steps for a system's programs to the plan for its main application, and checks each state with all of them.

A *program* is any further application on the same machines, such as MySQL beside SQL Server. The main plan is made without them.
`program_work.py` then finds each program's steps, and `program_phases.py` puts them between those of the main plan.
"""

from collections.abc import Callable, Iterator, Sequence

from supportable.answer.answer import Answer
from supportable.answer.assessment import assessment_of
from supportable.answer.programs.judged import PROGRAM_DATES
from supportable.answer.programs.main_instance import list_instances, with_most_urgent_instance
from supportable.answer.programs.placing import choose_surest
from supportable.answer.status import SUPPORTED
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import OS_RELEASE, WORKLOAD_RELEASE
from supportable.facts.fields import FIELDS
from supportable.facts.programs import Presence, Program
from supportable.facts.short_term import long_term_only
from supportable.facts.system_roles import find_system_of_role
from supportable.plan.model.cost_model import Price
from supportable.plan.model.option_values import AllowedValues, parse_field_values
from supportable.plan.model.program_limits import is_other_instance, name_product, name_release
from supportable.plan.schedule.advice import Advice, find_short_time, has_ended_system
from supportable.plan.schedule.due import earliest
from supportable.plan.schedule.ended_targets import EndedTarget
from supportable.plan.schedule.evaluator import ResultEvaluator
from supportable.plan.schedule.hazards import Hazard, renumber_hazards
from supportable.plan.schedule.limits import Limits
from supportable.plan.schedule.planned import LimitEffects, Planned
from supportable.plan.schedule.scheduled_step import ScheduledStep, follow_steps
from supportable.plan.search.steps import Plan, Solution
from supportable.plan.stages.program_phases import interleave, join_by_day, split_phase
from supportable.plan.stages.program_work import Demand, PlanMain, ProgramPlanner, ProgramWork, find_first_end, is_as_wanted
from supportable.plan.stages.runtime_work import Work, join_runtime, list_with_runtimes_first
from supportable.plan.stages.shared_work import SharedWork
from supportable.plan.stages.start import answer_with_warnings
from supportable.policy.engine.topics import with_unused
from supportable.products.applications import read_application
from supportable.products.catalogue import find_listed_program
from supportable.products.ends import Machine, find_support
from supportable.products.main_application import make_main
from supportable.products.requirements import find_category
from supportable.products.undated import lacks_release

_WHY_NEW_MACHINES = "For this software, new machines are safer than an upgrade in place, even where `check` names one."


def plan_with_programs(
    shared: SharedWork, plan_main: PlanMain, deployment: Deployment, *, among_many: bool, before: Answer | None
) -> Planned:
    """Return the plan for a system that has programs. `among_many` says that it is one of a fleet, which may know its answer `before`."""
    request, main_limits = shared.request, shared.request.limits.without_programs()
    whole_system = deployment
    if list_instances(deployment):  # Otherwise the strict verdicts, which are slow, are not needed.
        whole_system = with_most_urgent_instance(deployment, assessment_of(shared.judge(deployment)).normalised.context_for)
    # A fleet has rules for all that its systems use, such as antivirus. What this one does not state counts as unused, as in `check`.
    in_effect = with_unused(whole_system, shared.topics) if among_many else whole_system
    evaluator = shared.evaluator_on(shared.question.as_of, in_effect, involved=shared.issuers, brief=among_many)
    evaluator.documents = shared.question.documents
    at_start = evaluator.answer_for(in_effect, before)

    def plan_allowing(allow: AllowedValues, *, rebuilds: bool = False) -> Planned:
        allow = {**main_limits.allow, **allow}
        main_request = request._replace(keep=main_limits.keep, allow=allow, want=main_limits.want, rebuilds=rebuilds)
        main = plan_main(main_request, whole_system.with_programs(()), among_many=among_many)
        return _add_programs(shared, plan_main, main, evaluator, at_start)

    planned = plan_allowing({})
    if OS_RELEASE not in main_limits.fields:
        planned = _avoid_unfit_os(planned, plan_allowing)
    if not request.in_place and _lacks_way_in_place(planned.advice):
        rebuilt = plan_allowing({}, rebuilds=True)
        if not rebuilt.falls_short and any(step.builds for step in rebuilt.advice.steps):
            planned = rebuilt._replace(warnings=(_WHY_NEW_MACHINES,))
    if not among_many and not shared.question.documents:
        before, warnings = answer_with_warnings(shared.judge(whole_system), shared.asides)
        planned = planned._replace(advice=planned.advice._replace(before=before), warnings=(*warnings, *planned.warnings))
    effects = planned.limit_effects._replace(options=tuple(request.limits.fields_by_option))
    return planned._replace(limits=request.limits, limit_effects=effects)


def _lacks_way_in_place(advice: Advice) -> bool:
    """Return whether the way in place is unknown, breaks a program, or leads through a system that has ended, as Ubuntu 20.04."""
    if advice.step_on_ended_system:
        return True
    alongside = advice.steps_with_os_upgrade
    upgrades = [step for step in alongside if step.upgrades_os]
    if not upgrades or not any(step.program for step in advice.steps):
        return False
    if any(step.program and step.program.has_stops for step in alongside):
        return True  # We do not know whether MongoDB 4.4, or the releases that its data must pass, run on Ubuntu 24.04.
    passes_ended_system = any(has_ended_system(step.after.answer) for step in upgrades if step.after)
    return bool(advice.hazards) or any(step.builds for step in upgrades) or passes_ended_system


def _avoid_unfit_os(planned: Planned, plan_allowing: Callable[[AllowedValues], Planned]) -> Planned:
    """Try other operating systems until no program gets a new problem. A kept SQL Server 2017 leads to Windows Server 2022, not 2025."""
    os_releases, attempt = list(long_term_only(OS_RELEASE, FIELDS[OS_RELEASE].values)), planned
    old_rules = {problem.clause for problem in planned.advice.before.findings}
    while attempt.advice.phases:
        if all(problem.clause in old_rules for problem in attempt.remaining_problems if problem.application):
            return attempt
        reached = attempt.advice.phases[-1].result.node_views()[0].get(OS_RELEASE)
        if reached not in os_releases:
            break
        os_releases.remove(reached)
        attempt = plan_allowing({OS_RELEASE: tuple(os_releases)})
    return planned


def _add_programs(shared: SharedWork, plan_main: PlanMain, main: Planned, evaluator: ResultEvaluator, before: Answer) -> Planned:
    """Return the main plan with the steps for the programs of `evaluator.deployment`."""
    advice, programs = main.advice, evaluator.deployment.programs
    parts = [part for phase in advice.work for part in split_phase(phase)]
    planner = ProgramPlanner(shared, plan_main, evaluator, advice.start, parts)
    work, effects = _find_work(planner, evaluator, shared.request.limits, main.limit_effects)

    phases = join_by_day(list(interleave(parts, work, planner.states, evaluator)))
    last = phases[-1].after if phases else before
    offers = (*advice.offers, *(offer for program_work in work for offer in program_work.offers))
    if stopgap := advice.stopgap:
        advice = advice._replace(stopgap=stopgap._replace(after=evaluator.answer_for(stopgap.result.with_programs(programs))))
    plan = _account_for_programs(main, has_steps=bool(phases), before=before)
    has_no_plan = not plan.solutions and not plan.met
    advice = advice._replace(
        start=advice.start.with_programs(programs),
        before=before,
        phases=() if has_no_plan else phases,
        meanwhile=phases if has_no_plan else (),
        offers=tuple({(offer.name, offer.product): offer for offer in offers}.values()),
        expires=earliest([advice.expires, find_first_end(last.stack)]),
        hazards=tuple(_list_hazards([step for phase in phases for step in phase.steps], advice, before)),
        short_time=find_short_time(phases, evaluator),
        leaves_doubtful_program=any(row.has_open_name and not lacks_release(row.product) for row in last.stack),
    )
    return main._replace(plan=plan, advice=advice, limit_effects=effects, warnings=())


def _find_work(planner: ProgramPlanner, evaluator: ResultEvaluator, limits: Limits, effects: LimitEffects) -> tuple[Work, LimitEffects]:
    """Return the work for all programs, and the `effects` of the limits with the programs' targets that it leaves out."""
    names_of = dict(sorted(_list_programs(evaluator).items(), key=lambda entry: find_category(entry[0].full_name)))
    limits_of = {program: _find_limits(limits, program, evaluator.deployment) for program in names_of}

    def list_work(program: Program, demands: Sequence[Demand]) -> Iterator[ProgramWork]:
        names = names_of[program]
        for entry in planner.list_work(program, limits_of[program], demands):
            steps = tuple(step._replace(program=step.program and step.program._replace(other_names=names)) for step in entry.steps)
            yield entry._replace(steps=steps)

    work, unmet = list_with_runtimes_first(names_of, list_work, evaluator.deployment)
    work = [join_runtime(entry, work, evaluator.as_of) for entry in work]
    upgraded = {step.program.old for entry in work for step in entry.steps if step.program}
    missed_targets = list(effects.ended_targets)
    for program, own_limits in limits_of.items():
        if program not in upgraded and own_limits == Limits():
            work += list(planner.plan_active_release(program, work))
        if not is_as_wanted(follow_steps(program, (step for entry in work for step in entry.steps)), own_limits):
            product = name_product(program.full_name)
            wanted = Program(str(limits.want[product][-1]), program.source)
            texts = (problem.text for problem in planner.list_problems(wanted, planner.states[-1]))
            missed_targets.append(EndedTarget(product, next(texts, f"No upgrade is known from {program.full_name} to {wanted.name}.")))
    lacking_runtimes = tuple((demand.server.name, demand.need.name) for demand in unmet)
    return [*work, *planner.plan_other_machines()], effects._replace(ended_targets=tuple(missed_targets), lacking_runtimes=lacking_runtimes)


def _list_programs(evaluator: ResultEvaluator) -> dict[Program, frozenset[str]]:
    """Return one record of each release that may need a step, with all its names. One that has no date today may get one on the way."""
    # A program is listed again for each node whose operating system gives it another date.
    by_name = {judged.name: judged for judged in evaluator.list_further_programs(evaluator.deployment) if not judged.is_on_other_machine}
    judged_names = {name for judged in by_name.values() for name in (judged.name, *judged.names)}
    by_release: dict[str, list[Program]] = {}
    for program in evaluator.deployment.programs:
        if program.presence is Presence.MENTIONED or program.full_name in judged_names or read_application(program.full_name):
            continue
        release = find_listed_program(program)
        if release and not release.product.has_rules:
            by_release.setdefault(find_support(release, Machine(), evaluator.as_of).release, []).append(program)
        elif find_system_of_role(program.full_name):
            by_release.setdefault(program.full_name, []).append(program)
    others = {choose_surest(records): frozenset(record.full_name for record in records) for _, records in sorted(by_release.items())}
    return {judged.program: judged.names for judged in by_name.values()} | others


def _account_for_programs(main: Planned, *, has_steps: bool, before: Answer) -> Plan:
    """Return the search's result for the main application, corrected for the programs by the first rule that fits."""
    plan = main.plan
    has_own_problem = any(not problem.application for problem in before.findings)
    is_blocked = not plan.met and bool(plan.conflict or main.limits.want or has_own_problem)
    if plan.solutions or is_blocked:
        return plan  # The main application decides whether there is a plan.
    if has_steps:
        # Only programs change, such as MySQL 5.7 beside SQL Server 2022.
        no_change = Solution(steps=(), price=Price(), cost=0, choice={}, after=plan.deployment, verdicts=plan.current_verdicts)
        return plan._replace(met=False, identity_checks=(), proven=True, solutions=(no_change,), at_least=0)
    if before.findings:
        return plan._replace(met=True, identity_checks=())  # With `--keep MySQL`, its problem stays, and no question would change that.
    # No document applies to an appliance, such as FortiOS 7.6, and yet its date shows that it is supported.
    return plan._replace(met=plan.met or (before.status == SUPPORTED and not plan.identity_checks))


def _find_limits(limits: Limits, program: Program, whole_system: Deployment) -> Limits:
    """Return the limits on a program as if it were the main application: `--keep MySQL` becomes `--keep workload.release`."""
    product = name_product(program.full_name)
    if is_other_instance(program, whole_system):
        # Another instance goes to the release that was chosen for the main one, but only by its own deadline.
        releases = limits.want.get(WORKLOAD_RELEASE) or limits.allow.get(WORKLOAD_RELEASE)
        keep = (WORKLOAD_RELEASE,) if WORKLOAD_RELEASE in limits.keep else ()
        return Limits(keep=keep, allow={WORKLOAD_RELEASE: releases} if releases else {})

    def parse_limit(option: str, values_by_product: AllowedValues) -> AllowedValues:
        if product not in values_by_product:
            return {}
        if not read_application(program.full_name):  # Only its end dates are known.
            return {WORKLOAD_RELEASE: tuple(name_release(str(name)) for name in values_by_product[product])}
        arguments = [f"{WORKLOAD_RELEASE}={name}" for name in values_by_product[product]]
        return parse_field_values(arguments, (), option, make_main(Deployment(""), program))

    return Limits(
        keep=(WORKLOAD_RELEASE,) if product in limits.keep else (),
        allow=parse_limit("--allow", limits.allow),
        want=parse_limit("--want", limits.want),
    )


def _list_hazards(steps: Sequence[ScheduledStep], main: Advice, before: Answer) -> Iterator[Hazard]:
    """Yield the main plan's hazards with their new numbers, and the problems that a program has only on the way."""
    yield from renumber_hazards(main.hazards, steps)
    last = steps[-1].after.answer if steps and steps[-1].after else before
    reported = {problem.clause for answer in (before, last) for problem in answer.findings if problem.application}
    for number, step in enumerate(steps, 1):
        for problem in step.after.answer.findings if step.after else ():
            is_end = problem.last_day or problem.clause.startswith(PROGRAM_DATES)  # Some ends have no day.
            if problem.application and not is_end and problem.clause not in reported:
                reported.add(problem.clause)
                yield Hazard(number, problem)
