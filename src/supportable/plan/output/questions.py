"""Chooses the questions below a plan: those that the user must answer, and the one for the vendors of third-party components."""

from collections.abc import Iterator

from supportable.answer.notes.hints import open_question
from supportable.answer.parts import OpenQuestion
from supportable.answer.problems.sentences import question_of
from supportable.answer.stack_row import Layer, RowStatus
from supportable.answer.status import OPEN
from supportable.facts.field_names import OS_RELEASE, ROLLING_UPGRADE, TOPOLOGY
from supportable.facts.scopes import fits
from supportable.formatting.words import joined
from supportable.plan.schedule.advice import Advice
from supportable.plan.schedule.planned import Planned
from supportable.policy.tables.defaults import defaults
from supportable.upgrades.unfinished import find_unfinished_upgrade


def list_open_questions(planned: Planned, advice: Advice) -> tuple[OpenQuestion, ...]:
    """Return the questions for the user. A plan that says to finish an upgrade does not ask whether one is in progress."""
    questions = _list_questions_on_result(planned, advice)
    if advice.phases and not any(TOPOLOGY in question.fields for question in questions):
        questions = (*questions, *_ask_for_topology(advice))
    says_to_finish = advice.finishes_upgrade or (planned.plan.met and find_unfinished_upgrade(advice.start))
    if says_to_finish:
        return tuple(question for question in questions if question.fields != (ROLLING_UPGRADE,))
    return questions


def _list_questions_on_result(planned: Planned, advice: Advice) -> tuple[OpenQuestion, ...]:
    """Return the questions to check. Known and reset fields are skipped unless the status depends on them."""
    result, plan = advice.last, planned.plan
    if plan.identity_checks and not result.questions:
        # These facts must be known before anything can be planned.
        return tuple(open_question(question_of(step.field), (step.field,), plan.deployment) for step in plan.identity_checks)
    if not advice.phases or result.status == OPEN:
        # A rule and an assumption may ask for the same fact. The assumption's question is kept: it comes later, and names the product.
        return tuple({question.fields or question.text: question for question in result.questions}.values())
    # A release that we chose needs no question: the result of the last step already names it as a condition.
    chosen_releases = {assumption.fields for assumption in result.assumed if assumption.is_release_choice}
    questions = []
    for question in result.questions:
        is_settled = question.fields and advice.settled_fields.issuperset(question.fields)
        if question.fields not in chosen_releases and not is_settled:
            questions.append(question)
    return tuple(questions)


def _ask_for_topology(advice: Advice) -> list[OpenQuestion]:
    """Ask for a topology that the steps only assume. The answer itself asks nothing else while the operating system is unknown."""
    node = advice.start.node_views()[0]
    if TOPOLOGY in node or OS_RELEASE in node:
        return []
    asking_defaults = [default for default in defaults() if default.question and TOPOLOGY in default.values and fits(default.when, node)]
    return [open_question(default.question, (TOPOLOGY,), advice.start) for default in asking_defaults[:1]]


def ask_about_components(advice: Advice) -> Iterator[str]:
    """Yield one question for all components that get new releases around them, or that no rule of their own vendor covers."""
    stack = advice.last.stack
    old_products = {row.product for row in advice.before.stack}
    essential_rows = [row for row in stack if row.layer.is_essential]
    new_products = {row.product for row in essential_rows} - old_products
    rows_to_name = (row for row in essential_rows if row.layer is Layer.OPERATING_SYSTEM or row.product in new_products)
    releases = joined([row.product for row in rows_to_name])
    components = [row for row in stack if row.layer is Layer.COMPONENT]
    if not new_products:
        components = [row for row in components if row.status is RowStatus.NOT_CHECKED or row.by]  # No rule of their own vendor.
    if not (components and releases):
        return
    products = list(dict.fromkeys(row.product for row in components))
    product, vendor = components[0].product, components[0].vendor
    if len(products) > 1:
        yield f"Are your versions of {joined(products)} supported with {releases}?"
    elif vendor in (None, product):
        yield f"Is your version of {product} supported with {releases}?"
    else:
        yield f"Does {vendor} support your version of {product} with {releases}?"
