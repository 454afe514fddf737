"""Judges a system whose support has ended by all the other rules."""

from collections.abc import Collection

from supportable.answer.assessment import RuleEvaluation, assess
from supportable.answer.deciding_documents import find_objection, find_table
from supportable.answer.evaluation.context import RuleContext
from supportable.answer.evaluation.evaluator import Evaluator
from supportable.answer.partial_result import PartialResult
from supportable.answer.problem import Problem
from supportable.answer.problems.order import problems_in_order
from supportable.answer.status import OPEN
from supportable.answer.steps.decide import decide_status
from supportable.answer.steps.open_points import list_assumptions, list_questions
from supportable.facts.conditions import Matrix
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import WORKLOAD_PRODUCT
from supportable.policy.engine.compile import Compiled, with_matrices


def decide_apart_from_end(assessment: RuleEvaluation) -> PartialResult | None:
    """Return what the other rules say, or `None` if no life cycle has ended."""
    if not assessment.evaluated_with_programs.ended:
        return None
    ignoring_ends = assess_apart_from_end(assessment)
    failures = ignoring_ends.evaluated.certain
    problems = problems_in_order(failures, Evaluator(ignoring_ends.stated))
    status = decide_status(ignoring_ends)
    assumed = list_assumptions(ignoring_ends, status, editions=())
    review = ignoring_ends.assumed.outcome_with_defaults
    rules = review.with_defaults.outcomes if review else ignoring_ends.evaluated.strict
    # A table of releases is about an application, which this system may not have.
    has_application = WORKLOAD_PRODUCT in ignoring_ends.context.known.values
    ended_programs = [program for program in assessment.programs if any(failure.outcome.gives_end_date for failure in program.failures)]
    ends = list_ends(assessment)
    final_ends = {end.text for end in ends if not any(map(end.is_earlier_phase_of, ends))}
    return PartialResult(
        status=status,
        objection=find_objection(problems, failures),
        table=find_table(rules, assumed, ignoring_ends.context.known) if has_application else None,
        assumed=assumed,
        questions=list_questions(ignoring_ends, status, editions=(), guess=None) if status == OPEN else (),
        ended_releases=len(final_ends) + len(ended_programs),
    )


def assess_apart_from_end(assessment: RuleEvaluation) -> RuleEvaluation:
    """Return the assessment of the same system with its ended life cycles counted as passed."""
    if not assessment.evaluated_with_programs.ended:
        return assessment
    last_days = {problem.last_day for problem in list_ends(assessment)}

    def context_for(deployment: Deployment) -> RuleContext:
        context = assessment.normalised.context_for(deployment)
        packs = tuple(_restore_tables(compiled, last_days) for compiled in context.packs)
        return context._replace(packs=packs, ignores_ends=True)

    return assess(assessment.stated.with_programs(assessment.normalised.programs), context_for)


def list_ends(assessment: RuleEvaluation) -> tuple[Problem, ...]:
    """Return the problems that are an end of support."""
    return problems_in_order(assessment.evaluated.ended, Evaluator(assessment.stated))


def _restore_tables(compiled: Compiled, last_days: Collection[str]) -> Compiled:
    if compiled.pack.life_cycle:
        return compiled
    return with_matrices(compiled, tuple(_restore_rows(table, last_days) for table in compiled.pack.matrices))


def _restore_rows(table: Matrix, last_days: Collection[str]) -> Matrix:
    """List again the rows that lapsed together with a life cycle."""
    lapsed = [row for row in (*table.rows, *table.ended) if row.has_expired and row.dates.until in last_days]
    if not lapsed:
        return table
    others = [row for row in table.rows if row not in lapsed]
    restored = [row._replace(listed=True, has_expired=False) for row in lapsed]
    return table._replace(rows=(*others, *restored))
