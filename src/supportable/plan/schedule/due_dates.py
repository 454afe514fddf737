"""Finds when the result of some work expires, and by when a step is due.

The dates are the ends of support that `check` lists. A plan looks years ahead, so it also counts the day before the rules themselves
change, and the end of the application's update where `check` only assumes a current one. A `choice` is the values that the work has set.
"""

from collections.abc import Iterable

from supportable.answer.answer import describe_release_end
from supportable.answer.caveats import EndKind
from supportable.answer.evaluation.required_questions import fields_required
from supportable.answer.life_cycle.end_dates import EndDate
from supportable.answer.problems.sentences import Placeholders, reads_that_fail
from supportable.facts.deployment import Deployment
from supportable.facts.fact import ABSENT
from supportable.facts.item_names import placeholder_name
from supportable.plan.path.deadlines import fields_of_releases
from supportable.plan.schedule.due import Deadline, earliest
from supportable.plan.schedule.evaluator import ResultEvaluator
from supportable.plan.schedule.result import deployment_after
from supportable.plan.search.search import Choice, Planner
from supportable.plan.search.steps import PlanStep
from supportable.policy.engine.clauses import Clause, Pack
from supportable.policy.engine.templates import placeholders_of, render_template
from supportable.policy.tables.products import find_expiry_phrase
from supportable.upgrades.releases import RELEASE_FIELD_OF, release_name, releases_for
from supportable.verdict.explain import Explainer


def expiry_of(choice: Choice, planner: Planner, evaluator: ResultEvaluator) -> Deadline | None:
    """Return the first end after the work of a choice, if the nodes keep updating their minor release."""
    ends = evaluator.end_dates(deployment_after(evaluator.deployment, planner, choice))
    listed = _describe_end(ends[0], choice, planner, as_in_answer=True) if ends else None
    return earliest([listed, _find_unlisted_end(choice, planner, evaluator)])


def first_deadline(choice: Choice, planner: Planner, evaluator: ResultEvaluator) -> Deadline | None:
    """Return the first end after the work of a choice, if nothing more is done."""
    end = evaluator.stream_end(deployment_after(evaluator.deployment, planner, choice))
    return earliest([expiry_of(choice, planner, evaluator), Deadline(end.day, end.text) if end else None])


def deadline_of(step: PlanStep, choice: Choice, planner: Planner, evaluator: ResultEvaluator) -> Deadline | None:
    """Return the last day on which the rules that require a step are met, if only the work of a choice is done."""
    clauses = {requirement.clause.id for requirement in step.unmet_without}
    ends = [end for end in evaluator.end_dates(deployment_after(evaluator.deployment, planner, choice)) if end.rule.clause.id in clauses]
    listed = _describe_end(ends[0], choice, planner, as_in_answer=False) if ends else None
    return earliest([listed, _find_unlisted_end(choice, planner, evaluator, only=clauses)])


def end_of_replaced(steps: Iterable[PlanStep], choice: Choice, planner: Planner, evaluator: ResultEvaluator) -> Deadline | None:
    """Return the first end of what some steps replace, after the work of a choice. A later phase of a life cycle does not count."""
    fields = {step.field for step in steps}
    for end in evaluator.end_dates(deployment_after(evaluator.deployment, planner, choice)):
        if not end.is_later_phase and not fields.isdisjoint((end.field, *end.rule.required)):
            return _describe_end(end, choice, planner, as_in_answer=True)
    return None


def _describe_end(end: EndDate, choice: Choice, planner: Planner, *, as_in_answer: bool) -> Deadline:
    """Put an end into words, by the first rule that fits."""
    if end.kind in (EndKind.OFFER, EndKind.WAIVER):
        return Deadline(end.day, end.text)
    deployment = planner.space.deployment_with(choice, planner.reset_fact_refs(choice))
    deployment = deployment.with_nodes(node for node in deployment.nodes if end.concerns([node.name]))
    # By the application's update: "SAP HANA 2.0 SPS 07 reaches end of support".
    if description := _describe_ending_update(end.rule.clause, end.rule.pack, deployment):
        return Deadline(end.day, description)
    # As in the answer of `check`: "RHEL 8 reaches end of support".
    if as_in_answer and end.kind is EndKind.LIFE_CYCLE:
        return Deadline(end.day, end.text)
    # In the words of the vendor's pack: "General Support for vSphere 8.0 ends".
    return Deadline(end.day, _describe_from_pack(end.rule.clause, end.rule.pack, deployment) or end.text)


def _find_unlisted_end(choice: Choice, planner: Planner, evaluator: ResultEvaluator, only: set[str] | None = None) -> Deadline | None:
    """Return the first end that `check` may not list: of a document, an assumed update or another rule. `only` limits it to some rules."""
    if evaluator.expiry_finder is None:
        return None
    deployment = planner.space.deployment_with(choice, planner.reset_fact_refs(choice))
    # A choice may exchange one assumed release for another.
    assumed = {field for field, owner in choice.keys() & planner.space.exceptions.usual if choice[field, owner] is not ABSENT}
    last = evaluator.expiry_finder.find_last_day(deployment, only, assumed.intersection(fields_of_releases()))
    if last.day is None:
        return None
    if not last.unmet_afterwards:
        return Deadline(last.day, "a policy document expires")
    if description := _describe_ending_update(last.unmet_afterwards[0].clause, last.unmet_afterwards[0].pack, deployment):
        return Deadline(last.day, description)
    for rule in last.unmet_afterwards:
        if not rule.clause.life_cycle:  # `check` lists the other ends of life cycles.
            description = _describe_from_pack(rule.clause, rule.pack, deployment)
            return Deadline(last.day, description or f"this rule stops being met: {rule.clause.says.rstrip('.')}")
    return None


def _describe_from_pack(clause: Clause, pack: Pack, deployment: Deployment) -> str | None:
    """Say what ends: from the table `endings`, or else with the rule's sentence for a failure. `None` if neither fits."""
    future_template = find_expiry_phrase(clause.id)
    # A sentence with the end date is in the past tense, so it does not fit here.
    template = future_template or (None if "end" in placeholders_of(clause.failed) else clause.failed)
    if not template:
        return None
    deployment = without_node_names(deployment)  # The steps already name the affected nodes.
    reads = reads_that_fail(*Explainer(deployment, pack.matrices).evaluate_clause(clause))
    description = render_template(template, Placeholders(pack.issuer, deployment, reads).value, capital=not future_template)
    return description.rstrip(".") if description else None


def _describe_ending_update(clause: Clause, pack: Pack, deployment: Deployment) -> str | None:
    """Say that the life cycle of the application's numbered update ends; `None` if something else ends."""
    values = deployment.values
    for field in fields_required(clause, pack) if clause.life_cycle else ():
        if field in RELEASE_FIELD_OF and field in values and releases_for(field, values) is not None:
            return describe_release_end(release_name(field, values))
    return None


def without_node_names(deployment: Deployment) -> Deployment:
    """Return the deployment with placeholder node names, which sentences omit, so that several deployments can share a plan."""
    if any(program.node for program in deployment.programs):
        return deployment  # Such a program finds its node by name.
    return deployment.with_nodes(node._replace(name=placeholder_name(number)) for number, node in enumerate(deployment.nodes, 1))
