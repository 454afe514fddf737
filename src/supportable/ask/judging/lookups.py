"""Answers two kinds of question that are not about a whole system.

`decide_node_limit` answers "How many nodes can a RHEL 9 cluster have?" with "Up to 32 nodes". `decide_product_alone` gives a vendor's
position on its product where the question names no operating system. A clause is one rule; its outcome is true, false or unknown.
"""

from bisect import bisect_left
from collections.abc import Iterable
from functools import cache

from supportable.answer.assuming.consistent_defaults import apply_defaults
from supportable.answer.combining import REFUSED
from supportable.answer.coverage.topics import conditions_of, passed_check_of
from supportable.answer.decision import Decision
from supportable.answer.evaluation.context import RuleContext, context_of
from supportable.answer.evaluation.outcomes import ClauseOutcome
from supportable.answer.evaluation.required_questions import IDENTIFYING_FIELDS
from supportable.answer.headline_subjects import NodeLimit
from supportable.answer.parts import Assumption, PassedCheck
from supportable.answer.problems.recommendations import leaves_full_support
from supportable.answer.stack_row import RowStatus
from supportable.answer.status import NOT_COVERED, POINT, SUPPORTED
from supportable.ask.deployments.reading import stated_facts
from supportable.ask.deployments.system_building import AskedSystem
from supportable.ask.judging.systems import QuestionEngine
from supportable.facts.conditions import Count, walk
from supportable.facts.deployment import Deployment, item_of
from supportable.facts.fact import ABSENT, Known
from supportable.facts.fields import TOPIC_PREFIX
from supportable.policy.engine.clauses import Clause
from supportable.policy.engine.compile import CODE_FALSE, CODE_TRUE, CODE_UNKNOWN
from supportable.policy.engine.topics import topics_of

_REST_IS_SUPPORTED = Assumption(
    "the operating system and the rest are supported; they were not checked", (), None, ask=False, why="None was specified."
)
_VERSION_FIELDS = ("workload.version", "cluster.version", "nodes.hypervisor_version", "workload.edition")


def decide_node_limit(system: AskedSystem, engine: QuestionEngine) -> Decision | None:
    """Return the largest supported node count and the rule that limits it; `None` if no limit is found."""
    clauses = {clause.id: clause for compiled in engine.packs for clause in compiled.pack.clauses}
    bounds = _list_upper_bounds(clauses.values())

    @cache
    def decide_size(nodes: int) -> Decision:
        return engine.decide_trying_values(_with_nodes(system.deployment, nodes), system.candidates)

    # Find the smallest bound at which one more node is no longer supported.
    index = bisect_left(bounds, True, key=lambda bound: decide_size(bound + 1).status != SUPPORTED)
    if index == len(bounds):
        return None
    within, beyond = decide_size(bounds[index]), decide_size(bounds[index] + 1)
    if (within.status, beyond.status) == (SUPPORTED, NOT_COVERED):
        # No rule forbids more nodes, but no document covers them either.
        covered = NodeLimit(bounds[index], is_stated=False)
        return beyond._replace(headline_subject=covered, passed_checks=within.passed_checks, stack=(), about=POINT)
    if within.status != SUPPORTED or beyond.status not in REFUSED or beyond.problems[0].clause not in clauses:
        return None
    rule = beyond.problems[0]
    limit = PassedCheck(rule.issuer, rule.clause, f"{clauses[rule.clause].says} ({rule.document})")
    checks = (limit, *within.passed_checks)
    return within._replace(headline_subject=NodeLimit(bounds[index], is_stated=True), passed_checks=checks, about=POINT)


def _list_upper_bounds(clauses: Iterable[Clause]) -> list[int]:
    """Return the numbers above 1 in all requirements of the form "at most N", in ascending order."""
    bounds = set()
    for clause in clauses:
        if clause.requires is None:
            continue
        for part in walk(clause.requires):
            if isinstance(part, Count) and part.operator == "at_most" and part.bound > 1:
                bounds.add(part.bound)
    return sorted(bounds)


def _with_nodes(deployment: Deployment, count: int) -> Deployment:
    first = deployment.nodes[0] if deployment.nodes else item_of("", {})
    resized = deployment.with_all_nodes(first._replace(name=f"node {number}") for number in range(1, count + 1))
    owners = deployment.fact("workload.possible_owners")
    return resized.with_facts({"workload.possible_owners": owners._replace(value=count)}) if isinstance(owners, Known) else resized


def decide_product_alone(system: AskedSystem, initial: Decision, engine: QuestionEngine) -> Decision | None:
    """Return "supported" for a question about one product; `None` unless its clauses read and allow everything stated.

    `initial` is the ordinary decision, which is open because it lacks the platform.
    """
    judgement = engine.judge(system.deployment)
    context = context_of(judgement)
    with_defaults = apply_defaults(context)
    packs = tuple(pack for pack in judgement.packs if pack.skipped is None)
    outcomes = RuleContext(known=with_defaults.deployment, involved=(), packs=packs, waived={}).run(with_defaults.deployment)
    # A clause that is `part_of` another is the rule for one topic, such as BitLocker. These come first.
    product_clauses = system.product_rule_ids or ()
    applicable = [outcome for outcome in outcomes if outcome.clause.part_of or outcome.clause.id in product_clauses]
    met_rules = [outcome for outcome in applicable if outcome.code == CODE_TRUE]
    met_rules.sort(key=lambda outcome: not outcome.clause.part_of)
    if not met_rules or initial.typed_words.not_understood or system.deployment.programs:
        return None
    if product_clauses and not any(outcome.clause.id in product_clauses for outcome in met_rules):
        return None

    passed = met_rules + [outcome for outcome in with_defaults.outcomes if outcome.code == CODE_TRUE]
    checked = {field for outcome in passed for field in outcome.fields}
    present = [field for field, value in stated_facts(system.deployment).items() if value is not ABSENT]
    stated = {field for field in present if not field.startswith(TOPIC_PREFIX)}
    stated |= topics_of(system.deployment)
    if not stated <= {*checked, *IDENTIFYING_FIELDS, *_VERSION_FIELDS}:
        return None
    if any(_rules_out(outcome, stated) for outcome in (*applicable, *with_defaults.outcomes)):
        return None

    issuers = tuple(sorted({outcome.pack.issuer for outcome in passed}))
    return Decision(
        status=SUPPORTED,
        as_of=initial.as_of,
        involved=issuers,
        supporting=issuers,
        stack=tuple(row for row in initial.stack if row.status is RowStatus.SUPPORTED),
        passed_checks=tuple(map(passed_check_of, met_rules)),
        ends=initial.ends,
        expiry=next(iter(initial.ends), None),
        assumed=(*conditions_of(met_rules, context.known), _REST_IS_SUPPORTED),
        typed_words=initial.typed_words,
        policy_data=initial.policy_data,
        about=POINT,
        asks_about_condition=True,
    )


def _rules_out(outcome: ClauseOutcome, stated: set[str]) -> bool:
    """Return whether a requirement fails, or a life cycle does not know a release that is stated."""
    if outcome.clause.stance == "allowed" and leaves_full_support(outcome):
        return False
    if outcome.clause.kind != "requirement":
        return False
    if outcome.code != CODE_UNKNOWN:
        return outcome.code == CODE_FALSE
    fields_read = stated.intersection(outcome.fields)
    return outcome.clause.life_cycle and any(field.endswith(("release", "version")) for field in fields_read)
