"""Words the required questions that were answered with yes, each attributed to the clause that says so."""

from collections.abc import Iterator, Sequence
from functools import partial

from supportable.answer.assuming.oldest_node import has_own_version
from supportable.answer.evaluation.outcomes import ClauseOutcome
from supportable.answer.evaluation.required_questions import IDENTIFYING_FIELDS, fields_asked_about
from supportable.answer.life_cycle.end_dates import EndDate, find_first_rule_end
from supportable.answer.parts import PassedCheck
from supportable.answer.problems.failures import matrices_of
from supportable.answer.problems.sentences import Placeholders, node_groups
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import WORKLOAD_RELEASE
from supportable.facts.fields import LISTINGS
from supportable.facts.truth import FALSE
from supportable.policy.engine.evaluate import evaluate
from supportable.policy.engine.templates import placeholders_of
from supportable.policy.tables.required_questions import RequiredQuestion


def word_passed_checks(
    question: RequiredQuestion, answers: Sequence[ClauseOutcome], deployment: Deployment, end_dates: Sequence[EndDate]
) -> Iterator[PassedCheck]:
    """Yield the question's `fine` sentence once for each group of nodes that it describes alike, with their earliest end date."""
    relevant_answers = sorted((answer for answer in answers if _is_about_question(question, answer)), key=partial(_rank_answer, question))
    groups = node_groups(deployment, question.fine)
    for group in groups:
        group_answers = relevant_answers
        if len(groups) > 1:
            group_answers = [rule for rule in group_answers if evaluate(rule.clause.applies, group, matrices_of(rule)).truth is not FALSE]
        if not group_answers:
            continue
        # A sentence on the deployment's release must not take the date of a node that has another.
        names_release = WORKLOAD_RELEASE in placeholders_of(question.fine)
        names = [node.name for node in group.nodes if not names_release or not has_own_version(node, group)]
        end = find_first_rule_end(end_dates, group_answers, names) if "end" in placeholders_of(question.fine) else None
        source = end.rule if end else group_answers[0]
        text = Placeholders(source.pack.issuer, group, end=end.day if end else None).fill(question.fine)
        if text is not None:
            yield PassedCheck(source.pack.issuer, source.clause.id, text, in_stack=True)


def _is_about_question(question: RequiredQuestion, answer: ClauseOutcome) -> bool:
    """Return whether a clause is about the question. One that only has the question's subject in its scope is not."""
    if question.life_cycle or question.id in answer.clause.answers:
        return True
    return not fields_asked_about(question).isdisjoint(answer.required)


def _rank_answer(question: RequiredQuestion, answer: ClauseOutcome) -> tuple[bool, bool, int]:
    """Rank a clause: does it name the question, require nothing else, and read what the sentence names?"""
    other_subjects = answer.required.difference(fields_asked_about(question), IDENTIFYING_FIELDS, LISTINGS)
    unread_placeholders = set(placeholders_of(question.fine)).difference(answer.fields)
    return question.id not in answer.clause.answers, bool(other_subjects), len(unread_placeholders)
