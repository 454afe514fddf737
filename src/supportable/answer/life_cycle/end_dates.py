"""Makes the one list of end dates. The answer's `until`, the stack, passed checks, plans and fleets all read it.

SQL Server 2017 on Windows Server 2022 has two: 2027-10-12 and 2031-10-14. An end comes from a rule that passes until a day, from an
offer (extended support, which lifts a failed rule for a time), or from a waiver.

A release that was only assumed gives no date. The life cycle of a stated or derived release does, even if its update was assumed,
and `EndDate.assumed` then says so. Any other rule gives a date only if no assumption decides it.
"""

from collections.abc import Collection, Hashable, Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from supportable.answer.answer import describe_release_end
from supportable.answer.assuming.defaults import is_assumed
from supportable.answer.assuming.oldest_node import only_nodes
from supportable.answer.caveats import BoughtSupport, End, EndKind
from supportable.answer.evaluation.context import RuleContext
from supportable.answer.evaluation.evaluator import EvaluatedRules, Evaluator
from supportable.answer.evaluation.identity_questions import is_known
from supportable.answer.evaluation.outcomes import ClauseOutcome
from supportable.answer.groups import SOON_DAYS
from supportable.answer.life_cycle.dated_tables import ListedUntil, find_last_listed, last_day_sold, name_dated_release, release_field
from supportable.answer.problems.ended_extension import states_a_purchase
from supportable.answer.problems.failures import Failure, FailureBasis, list_failed_rules, make_failures, matrices_of
from supportable.answer.problems.release_pages import find_release_page
from supportable.evidence.waiver import Waiver
from supportable.facts.dates import next_date
from supportable.facts.deployment import Deployment, Item
from supportable.facts.field_names import OS_MINOR_RELEASE, OS_RELEASE
from supportable.facts.truth import FALSE
from supportable.policy.engine.clauses import Pack, fields_read
from supportable.policy.engine.compile import CODE_FALSE, CODE_TRUE
from supportable.policy.engine.evaluate import evaluate
from supportable.policy.engine.life_cycle_rules import life_cycle_parts
from supportable.verdict.expired_rows import find_expired_rows

TIME_TO_UPDATE = "the time to update from"


class EndDate(NamedTuple):
    """The last day on which a rule is met, or on which an offer or a waiver lifts its failure."""

    day: str
    kind: EndKind
    rule: ClauseOutcome
    text: str
    """What happens then: "RHEL 9 reaches end of support"."""
    field: str = ""
    """The field of the release that the rule is about, if there is one."""
    product: str = ""
    """The name of that release."""
    assumed: tuple[str, ...] = ()
    """The assumed fields that the day depends on."""
    nodes: tuple[str, ...] | None = None
    """Where nodes differ in their releases, one node of each kind that it concerns. `None` stands for all nodes."""
    is_later_phase: bool = False
    """Whether an earlier phase of the release's life cycle has already ended."""
    page: str = ""
    """The vendor's page for the release, if it has one of its own."""
    bought: BoughtSupport | None = None
    """The purchase that gives this day."""
    is_bought_ahead: bool = False
    """Whether its release is still in regular support."""
    soon_days: int = SOON_DAYS
    """For how many days before it a system counts as "Ends soon"."""
    is_margin: bool = False
    """Whether the day includes a margin: an end that the vendor has only planned counts as reached 90 days later."""
    postponed: End | None = None
    """For a waiver of a rule that is still met: the end that it takes the place of."""

    @property
    def bought_ahead(self) -> BoughtSupport | None:
        """The purchase that gives this day to a release that is still in regular support."""
        return self.bought if self.is_bought_ahead else None

    @property
    def ends_support(self) -> bool:
        """Whether a release that is in support, or has extended support, loses it then."""
        return self.kind in (EndKind.OFFER, EndKind.STREAM) or (self.kind is EndKind.LIFE_CYCLE and not self.is_later_phase)

    @property
    def address(self) -> str:
        """The page that gives the day."""
        return self.page or self.rule.document.address

    def as_end(self) -> End:
        """Return the end without its rule object, as a `Decision` stores it."""
        return End(
            day=self.day,
            kind=self.kind,
            clause=self.rule.clause.id,
            text=self.text,
            product=self.product,
            assumed=self.assumed,
            ends_support=self.ends_support,
            address=self.address,
            soon_days=self.soon_days,
            is_margin=self.is_margin,
            field=self.field,
            bought=self.bought,
        )

    def concerns(self, nodes: Iterable[str] | None) -> bool:
        """Return whether it concerns one of these nodes; `None` stands for all."""
        return self.nodes is None or nodes is None or not set(self.nodes).isdisjoint(nodes)


def end_dates_of(context: RuleContext, rules: EvaluatedRules, failed: Sequence[Failure]) -> tuple[EndDate, ...]:
    """Return the ends that lie ahead, the earliest first."""
    node_groups = _nodes_by_life_cycle(context)
    rule_ends = _ends_of_requirements(rules, node_groups, context)
    if states_a_purchase(context.known):
        # Extended support that is already bought postpones the regular end.
        rule_ends = [_find_extended_end(end, context) or end for end in rule_ends]
    rule_ends = [_postpone_by_waiver(end, context) for end in rule_ends]
    offer_ends = list(_ends_of_offers(failed, context.known))
    if len(node_groups) > 1:
        offer_ends = list(_split_by_os(offer_ends, failed, node_groups, context))
    return earliest_first([*rule_ends, *offer_ends, *_ends_of_waivers(rules, context)])


def _ends_of_requirements(rules: EvaluatedRules, node_groups: Sequence[list[str]], context: RuleContext) -> list[EndDate]:
    """Return the ends of the requirements that pass, for the whole cluster or for a group of nodes with the same releases.

    A life cycle is a rule on every node, so it does not pass for the whole cluster if one node's release has ended or is not known,
    or if the list of nodes is incomplete. Where that can happen, the life cycles are judged for each group on its own.
    """
    with_defaults = rules.evaluator.deployment
    cluster_ends = list(_ends_of_passed_rules(rules, context.known, context.waived))
    may_lack_nodes = bool(with_defaults.nodes) and not with_defaults.node_list.complete
    if len(node_groups) <= 1 and not may_lack_nodes:
        return cluster_ends
    other_ends = [end for end in cluster_ends if end.kind is not EndKind.LIFE_CYCLE]
    life_cycle_ends = [end for names in node_groups for end in _life_cycle_ends_of_nodes(names, context, with_defaults)]
    return other_ends + life_cycle_ends


def add_ends_of_kinds(cluster_ends: Sequence[EndDate], ends_by_nodes: Mapping[tuple[str, ...], Sequence[EndDate]]) -> tuple[EndDate, ...]:
    """Return the ends of a mixed cluster: those of each kind of node, and those that only the whole cluster has."""
    ends: list[EndDate] = []
    for names, kind_ends in ends_by_nodes.items():
        ends += [end._replace(nodes=end.nodes or names) for end in kind_ends]
    kind_keys = {(end.rule.clause.id, end.product) for end in ends}
    cluster_only_ends = [end for end in cluster_ends if (end.rule.clause.id, end.product) not in kind_keys]
    return earliest_first([*ends, *cluster_only_ends])


def earliest_first(ends: Iterable[EndDate]) -> tuple[EndDate, ...]:
    """Sort ends by their day. On one day, a cause stands before what follows from it."""
    return tuple(sorted(ends, key=lambda end: (end.day, end.kind.value)))


def find_first_rule_end(end_dates: Sequence[EndDate], passed: Iterable[ClauseOutcome], nodes: Collection[str] | None) -> EndDate | None:
    """Return the first date in the list after which one of these rules is no longer met, or lifted by an offer, on these nodes."""
    codes = {rule.clause.id: rule.code for rule in passed}
    for end in end_dates:
        has_failed_already = end.kind is EndKind.WAIVER and end.rule.code == CODE_FALSE
        if codes.get(end.rule.clause.id) == end.rule.code and not has_failed_already and end.concerns(nodes):
            return end
    return None


def _ends_of_passed_rules(rules: EvaluatedRules, known: Deployment, waived: Collection[str]) -> Iterator[EndDate]:
    """Yield the last day of each dated requirement that passes. `known` is the deployment without its assumptions."""
    status_rules = [rule for rule in rules.outcomes if rule.can_lower_status or rule.clause.id in waived]
    requirements = [rule for rule in status_rules if not rule.is_about_minor_updates]
    failed = [rule for rule in list_failed_rules(requirements) if rule.clause.life_cycle]
    ended_fields = {release_field(rule) for rule in failed}
    # The end of a minor release leaves the phases of its major release as they are.
    wholly_ended_fields = {release_field(rule) for rule in failed if not rule.clause.part_of}
    for rule in requirements:
        if rule.code != CODE_TRUE or not rule.has_end_dates:
            continue
        end = _end_of(rule, rules.evaluator, known)
        if end is None:
            continue
        if end.field in wholly_ended_fields and end.kind is EndKind.LIFE_CYCLE:
            # Its "end of support" is in the past.
            end = end._replace(text=f"{end.product} reaches the end of all support")
        yield end._replace(is_later_phase=end.field in ended_fields)


def _end_of(rule: ClauseOutcome, evaluator: Evaluator, known: Deployment) -> EndDate | None:
    """Return until when a rule passes with the defaults of the evaluator; `known` is the deployment without them."""
    last_listed = evaluator.compute_cached(rule, _find_last_day)
    if last_listed is None:
        return None
    field = release_field(rule) or ""
    product = name_dated_release(rule, known, last_listed.item)
    if field and not product:
        return None  # The release was only assumed.
    assumed = tuple(name for name in evaluator.compute_cached(rule, _deciding_defaults) if not is_known(name, known))
    is_topic_rule = bool(rule.clause.part_of)  # It dates a feature, such as an update stream, and not the release as a whole.
    dates_minor_release = is_topic_rule and field == OS_RELEASE and OS_MINOR_RELEASE in rule.required
    if dates_minor_release:
        product += _minor_suffix(known, last_listed.item)
    if rule.clause.life_cycle and product:
        page = find_release_page(rule, known, [last_listed.item])
        end = EndDate(last_listed.day, EndKind.LIFE_CYCLE, rule, describe_release_end(product), field, product, assumed, page=page)
        rows = (row for matrix in rule.pack.matrices for row in matrix.rows)
        follows_planned_end = is_topic_rule and any(row.planned_end and row.dates.until == end.day for row in rows)
        return end._replace(kind=EndKind.STREAM, text=describe_margin(product), is_margin=True) if follows_planned_end else end
    if assumed:
        return None
    return EndDate(last_listed.day, EndKind.RULE, rule, f"this rule stops being met: {rule.clause.says.rstrip('.')}", field, product)


def _minor_suffix(known: Deployment, node_name: str | None) -> str:
    """Return ".4" for a node on RHEL 9.4; empty if its minor release is not known."""
    for node in known.nodes:
        if node.name == node_name and OS_MINOR_RELEASE in node.values:
            return f".{node.values[OS_MINOR_RELEASE]}"
    return ""


def describe_margin(release: str) -> str:
    """Say what happens when a planned end counts as reached. The vendor does not give that day, so it is not called an end of support."""
    return f"{TIME_TO_UPDATE} {release} runs out"


def _find_last_day(rule: ClauseOutcome, evaluator: Evaluator) -> ListedUntil | None:
    return find_last_listed(rule.clause, matrices_of(rule), evaluator.deployment)


def _deciding_defaults(rule: ClauseOutcome, evaluator: Evaluator) -> list[str]:
    """Return the assumed fields without which the rule's tables give another day, or none."""
    deployment = evaluator.deployment
    fact_holders: tuple[Deployment | Item, ...] = (deployment, *deployment.nodes)
    deciding_fields = []
    for field in sorted(rule.required):
        if any(is_assumed(holder.fact(field)) for holder in fact_holders):
            without_it = find_last_listed(rule.clause, matrices_of(rule), deployment.without([field]))
            if without_it != evaluator.compute_cached(rule, _find_last_day):
                deciding_fields.append(field)
    return deciding_fields


def _nodes_by_life_cycle(context: RuleContext) -> list[list[str]]:
    """Group the names of the nodes that no life-cycle rule tells apart."""
    fields: list[str] = []
    for compiled in life_cycle_parts(context.packs):
        fields += compiled.cached_result(_fields_of_rules)
    groups: dict[Hashable, list[str]] = {}
    for node in context.known.nodes:
        groups.setdefault(tuple(map(node.values.get, fields)), []).append(node.name)
    return list(groups.values())


def _fields_of_rules(pack: Pack) -> set[str]:
    return {field for clause in pack.clauses for field in fields_read(clause, pack.matrices)}


def _life_cycle_ends_of_nodes(names: Sequence[str], context: RuleContext, with_defaults: Deployment) -> Iterator[EndDate]:
    """Yield the ends of the life cycles of these nodes, judged as if they were the whole cluster."""
    subset = only_nodes(with_defaults, names)
    subset = subset.with_all_nodes(subset.nodes)
    outcomes = context._replace(packs=life_cycle_parts(context.packs)).run(subset)
    rules = EvaluatedRules(Evaluator(subset, context.cache), outcomes)
    for end in _ends_of_passed_rules(rules, only_nodes(context.known, names), context.waived):
        if end.kind is EndKind.LIFE_CYCLE:
            yield end._replace(nodes=tuple(names))


def _find_extended_end(end: EndDate, context: RuleContext) -> EndDate | None:
    """Return the end of the extended support that was bought to follow a regular end, as it is judged on the day after."""
    if end.kind is not EndKind.LIFE_CYCLE:
        return None
    known = context.known if end.nodes is None else only_nodes(context.known, end.nodes)
    known = known.with_all_nodes(known.nodes) if known.nodes else known
    for failure in make_failures(known, [end.rule], list(_offers_after(end, context, known))):
        for extended in _ends_of_offers([failure], known):
            if extended.bought and extended.day > end.day:
                bought = extended.bought._replace(product=end.product, regular_end=end.day)
                return extended._replace(assumed=end.assumed, nodes=end.nodes, bought=bought, is_bought_ahead=True)
    return None


def _offers_after(end: EndDate, context: RuleContext, known: Deployment) -> Iterator[ClauseOutcome]:
    """Yield the clauses that may offer to lift a rule on the day after its end, with the tables of that day."""
    for pack in (compiled.pack for compiled in context.packs):
        for clause in pack.clauses:
            if clause.offer is None or end.rule.clause.id not in clause.offer.lifts:
                continue
            tables = tuple(matrix.later_on(next_date(end.day)) for matrix in pack.matrices)
            offer_rule = ClauseOutcome(clause, pack._replace(matrices=tables), CODE_TRUE)
            if evaluate(clause.applies, known, matrices_of(offer_rule)).truth is not FALSE:
                yield offer_rule


def _ends_of_offers(failed: Sequence[Failure], known: Deployment) -> Iterator[EndDate]:
    """Yield the last day of each offer that the deployment has, and that lifts one of these failures."""
    for failure in failed:
        if not failure.bought:
            continue
        assert failure.offer is not None and failure.offer_rule is not None
        deployment = failure.fails_in if failure.fails_in and failure.basis is FailureBasis.ON_SOME_NODES else known
        expired_rows = find_expired_rows(failure.outcome.clause, failure.outcome.pack.matrices, deployment)
        if contract := failure.contract:
            last_day: ListedUntil | None = ListedUntil(contract.until, expired_rows[0].item if expired_rows else None)
        else:
            last_day = last_day_sold(failure.offer_rule, deployment)
        if last_day is not None and (product := name_dated_release(failure.outcome, deployment, last_day.item)):
            regular_end = max((row.until for row in expired_rows if row.item in (None, last_day.item)), default="")
            offered_until, provider = ("", contract.provider) if contract else (last_day.day, "")
            bought = None if failure.included else BoughtSupport(failure.offer_name, product, regular_end, offered_until, provider)
            text = f"{failure.offer.name} for {product} ends" if contract else f"{product} reaches end of {failure.offer.name}"
            field, page = release_field(failure.outcome) or "", find_release_page(failure.outcome, deployment, [last_day.item])
            yield EndDate(last_day.day, EndKind.OFFER, failure.outcome, text, field, product, page=page, bought=bought)


def _split_by_os(
    ends: Sequence[EndDate], failed: Sequence[Failure], groups: Sequence[list[str]], context: RuleContext
) -> Iterator[EndDate]:
    """Yield the ends of offers, with one for each group of nodes whose operating system rests on an offer."""
    yield from (end for end in ends if end.field != OS_RELEASE)
    lifted_rules = {end.rule for end in ends if end.field == OS_RELEASE}
    if not lifted_rules:
        return
    os_failures = [failure for failure in failed if failure.outcome in lifted_rules]
    for names in groups:
        subset = only_nodes(context.known, names)
        codes = {rule.clause.id: rule.code for rule in context.run(subset)}
        failed_here = [failure for failure in os_failures if codes.get(failure.outcome.clause.id) != CODE_TRUE]
        yield from (end._replace(nodes=tuple(names)) for end in _ends_of_offers(failed_here, subset))


def _postpone_by_waiver(end: EndDate, context: RuleContext) -> EndDate:
    """Return the end of a rule that is still met, or that of a waiver which will keep its support whole for longer."""
    waiver = context.waived.get(end.rule.clause.id)
    if waiver is None or end.rule.can_lower_status or waiver.ending.last_day <= end.day:
        return end
    return end_of_waiver(waiver, end.rule)._replace(field=end.field, product=end.product, nodes=end.nodes, postponed=end.as_end())


def _ends_of_waivers(rules: EvaluatedRules, context: RuleContext) -> Iterator[EndDate]:
    if not context.waived:
        return
    for rule in rules.outcomes:
        waiver = context.waived.get(rule.clause.id)
        if waiver is not None and rule.code == CODE_FALSE:
            field = release_field(rule) if rule.gives_end_date else None
            end = end_of_waiver(waiver, rule)
            yield end._replace(field=field, product=name_dated_release(rule, context.known)) if field else end


def end_of_waiver(waiver: Waiver, rule: ClauseOutcome) -> EndDate:
    """Return the last day on which a rule is waived."""
    return EndDate(waiver.ending.last_day, EndKind.WAIVER, rule, f"the waiver {waiver.reference} ends")
