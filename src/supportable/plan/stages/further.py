"""Takes the further applications out of a system before it is planned, and finds the work for them afterwards.

The search knows one application. For `software: [Oracle Database 19c, PostgreSQL 12]`, the steps are those of Oracle alone, and the plan
quotes the fix that `check` gives for PostgreSQL 12.
"""

from __future__ import annotations

from collections.abc import Iterator

from supportable.answer.answer import Answer
from supportable.answer.assessment import Assessment, assessment_of
from supportable.answer.details import add_details
from supportable.answer.due_releases import find_further_steps
from supportable.answer.judgement import Judgement, make_judgement
from supportable.answer.output.route_words import describe_move, list_moves
from supportable.answer.programs.judging import RuledProgram
from supportable.answer.programs.main_instance import with_most_urgent_instance
from supportable.answer.steps.decide import decide
from supportable.answer.steps.put_into_words import put_into_words
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import RELEASE
from supportable.pages.words import capitalised
from supportable.plan.schedule.further_work import FurtherTask, FurtherWork
from supportable.plan.schedule.planned import Planned
from supportable.plan.stages.shared_work import SharedWork
from supportable.upgrades.successors import longest_lasting


def choose_main_instance(shared: SharedWork, known: Deployment) -> Deployment:
    """Return a row of an inventory with the instance that `check` lets stand for it. The others are further applications then."""
    context_for = assessment_of(_judge(shared, known)).normalised.context_for
    return with_most_urgent_instance(known, context_for)


def add_further_work(shared: SharedWork, planned: Planned, whole: Deployment) -> Planned:
    """Return the plan for the main application of a system with the work for the others."""
    assert planned.advice is not None, "`gather_report` always sets the advice"
    before, assessment = _check(shared, whole)
    after = before
    if phases := planned.advice.phases:
        result = phases[-1].result
        after, _ = _check(shared, result.with_programs(whole.programs))

    tasks = list(_list_problems(before, after))
    for application in assessment.ruled_programs:
        if all(task.application != application.name for task in tasks):
            tasks += _list_coming_end(application, before, until=planned.until)
    tasks.sort(key=lambda task: task.by or "")
    return planned._replace(further=FurtherWork(before, after, tuple(tasks)))


def _judge(shared: SharedWork, deployment: Deployment) -> Judgement:
    as_of, known = shared.question.as_of, shared.question.known
    return make_judgement(deployment, shared.selected_packs, as_of=as_of, known=known, waivers=shared.waivers_on(as_of))


def _check(shared: SharedWork, deployment: Deployment) -> tuple[Answer, Assessment]:
    """Return the answer of `check`, with the releases to move to only for the further applications."""
    judgement = _judge(shared, deployment)
    assessment = assessment_of(judgement)
    decision = add_details(decide(assessment, as_of=judgement.as_of), assessment, judgement)
    steps = tuple(find_further_steps(decision, assessment, judgement.waivers))
    return put_into_words(decision._replace(next_steps=steps)), assessment


def _list_problems(before: Answer, after: Answer) -> Iterator[FurtherTask]:
    """Yield a task for each problem of a further application, today or else after the steps."""
    quoted = set()
    for problem in (*before.findings, *after.findings):
        if problem.application and (problem.application, problem.clause) not in quoted:
            quoted.add((problem.application, problem.clause))
            why = f"{problem.text.removesuffix('.')}, unless {problem.unless}." if problem.unless else problem.text
            fix = problem.with_second_route("").fix or ""
            yield FurtherTask(problem.application, why, fix, problem=problem, follows_steps=problem not in before.findings)


def _list_coming_end(application: RuledProgram[Assessment], answer: Answer, *, until: str) -> Iterator[FurtherTask]:
    """Yield a task for the first end of an application, if the plan has to last beyond it."""
    end = next(iter(application.end_dates), None)
    if end is None or end.day >= until:
        return
    # `check` names a route once the end is less than a year away.
    moves = list_moves([step for step in answer.next_steps if step.application == application.name])
    if moves:
        fix = capitalised(describe_move(moves[0]))
    elif successor := longest_lasting(RELEASE, application.assessment.stated.node_views()[0], answer.as_of):
        fix = f"Move to a later release, such as {successor.name}."
    else:
        fix = "Move to a later release or update."
    yield FurtherTask(application.name, f"{end.text}.", fix, by=end.day)
