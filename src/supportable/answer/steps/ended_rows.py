"""Part of step 4: adds to the row of a product the day on which its support ended, such as 30 June 2024 for CentOS 7."""

from collections.abc import Sequence

from supportable.answer.assessment import RuleEvaluation
from supportable.answer.assuming.oldest_node import only_nodes
from supportable.answer.evaluation.evaluator import Evaluator
from supportable.answer.problem import Problem
from supportable.answer.problems.failures import Failure, problems_of
from supportable.answer.stack_row import RowStatus, StackRow
from supportable.policy.engine.clauses import Level
from supportable.policy.engine.compile import CODE_FALSE


def add_day_of_end(row: StackRow, problems: Sequence[Problem], assessment: RuleEvaluation) -> StackRow:
    """Return the row with the day on which support ended on the row's nodes, even if a waiver lifts that end."""
    # Other dated rules are about another product, or about a minor release, which the row outlasts.
    life_cycles = {failure.outcome.clause.id for failure in assessment.failures if failure.outcome.gives_end_date}
    release_clauses = life_cycles.intersection(row.clauses)
    row_problems = [problem for problem in problems if problem.clause in release_clauses]
    dated_problems = [problem for problem in row_problems if problem.last_day]
    if dated_problems and row.nodes is not None and row.program is None:
        # One rule gives the dates of all releases, also of one whose support is extended.
        clauses = {problem.clause for problem in dated_problems}
        evaluator = Evaluator(only_nodes(assessment.stated, row.nodes))
        dated_problems = []
        for failure in assessment.failures:
            if failure.outcome.clause.id in clauses and not failure.bought and failure.may_concern(row.nodes):
                dated_problems += problems_of(failure, evaluator)
    dated_problems += _list_waived_ends(row, assessment)
    # Once all support has ended, the headline gives that day.
    final_ends = [problem for problem in dated_problems if not any(map(problem.is_earlier_phase_of, dated_problems))]
    if first_end := min((problem for problem in final_ends if problem.last_day), key=lambda problem: problem.last_day, default=None):
        return row._replace(has_ended=True, ended=first_end.last_day, dates_page=first_end.address)
    # A release may be older than all that its life cycle dates.
    undated_problems = [problem for problem in row_problems if not problem.last_day and row.status is not RowStatus.SUPPORTED]
    return row._replace(has_ended=True, dates_page=undated_problems[0].address) if undated_problems else row


def _list_waived_ends(row: StackRow, assessment: RuleEvaluation) -> list[Problem]:
    """Return the problems that the row's life cycle would have without its waiver."""
    waived = assessment.context.waived.keys() & row.clauses
    if not waived:
        return []
    has_own_nodes = row.nodes is not None and row.program is None
    evaluator = Evaluator(only_nodes(assessment.stated, row.nodes or ()) if has_own_nodes else assessment.stated)
    problems = []
    for outcome in assessment.evaluated.strict:
        if outcome.clause.id in waived and outcome.code == CODE_FALSE and outcome.clause.life_cycle:
            problems += problems_of(Failure(outcome, Level.FULL), evaluator)
    return problems
