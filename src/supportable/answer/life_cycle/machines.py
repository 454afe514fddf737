"""Finds the life-cycle dates of a machine that is not known to be in a cluster.

For "Windows Server 2022" alone, the answer leads with its end of support, 14 October 2031.

The status does not change: a supported release says nothing about a cluster, so the text always states what is unknown.
"""

from collections.abc import Collection, Iterator, Sequence

from supportable.answer.caveats import EndKind, LoneMachine
from supportable.answer.evaluation.context import RuleContext
from supportable.answer.evaluation.identity_questions import is_known
from supportable.answer.life_cycle.dated_tables import find_last_listed, name_dated_release, release_field
from supportable.answer.life_cycle.end_dates import EndDate
from supportable.answer.life_cycle.rules_alone import evaluate_life_cycles
from supportable.answer.life_cycle.streams import needs_later_minor
from supportable.answer.problems.failures import matrices_of
from supportable.answer.status import NOT_COVERED, OPEN, Status
from supportable.facts.deployment import Deployment
from supportable.facts.fact import ABSENT, Unknown
from supportable.facts.field_names import CLUSTER_SOFTWARE, OS_RELEASE, WORKLOAD_PRODUCT, WORKLOAD_RELEASE
from supportable.facts.fields import FIELDS
from supportable.facts.single_server import implies_cluster, is_machine, may_be_a_machine
from supportable.policy.engine.compile import CODE_TRUE
from supportable.program_dates.own_lists import is_listed_product


def leads_with_life_cycle(status: Status, known: Deployment) -> bool:
    """Return whether a status is that of one machine for which no cluster rule could be checked."""
    status_without_cluster = NOT_COVERED if known.values.get(CLUSTER_SOFTWARE) is ABSENT else OPEN
    return status == status_without_cluster and may_be_a_machine(known)


def find_machine(context: RuleContext, end_dates: Sequence[EndDate]) -> LoneMachine | None:
    """Return the life cycles of a machine, if its releases are all in support."""
    known = context.known
    releases = _list_first_ends(end_dates)
    known_fields = {field for field in (OS_RELEASE, WORKLOAD_RELEASE) if is_known(field, known)}
    undated_fields = known_fields - {end.field for end in releases}
    without_end = _name_releases_without_end(context, undated_fields) if undated_fields else {}
    if not known_fields or undated_fields - without_end.keys():
        return None
    os_ends = [end for end in releases if end.field == OS_RELEASE]
    needing_updates = [end.product for end in os_ends if needs_later_minor(context, nodes=None, day=end.day)]
    may_be_clustered = CLUSTER_SOFTWARE not in known.values and is_machine(known) and not no_cluster_found(known)
    return LoneMachine(
        releases=tuple(end.as_end() for end in releases),
        unknown=tuple(_list_unknown_parts(known)),
        may_be_clustered=may_be_clustered,
        to_keep_updated=next(iter(needing_updates), ""),
        without_end=tuple(without_end.values()),
    )


def no_cluster_found(known: Deployment) -> bool:
    """Return whether the machine's whole package list has no cluster software, and nothing else speaks of a cluster."""
    has_none = any(node.values.get("nodes.cluster_software_installed") is False for node in known.nodes)
    is_named = CLUSTER_SOFTWARE in known.facts or any(implies_cluster(phrase.field) for phrase in known.parsed_phrases)
    return has_none and not is_named and is_machine(known)


def _list_first_ends(end_dates: Sequence[EndDate]) -> list[EndDate]:
    """Return the first end of each release, the earliest first."""
    by_field: dict[str, EndDate] = {}
    for end in end_dates:
        is_waived_release = end.kind is EndKind.WAIVER and end.rule.gives_end_date
        if end.kind in (EndKind.LIFE_CYCLE, EndKind.OFFER) or is_waived_release:
            by_field.setdefault(end.field, end)
    return sorted(by_field.values(), key=lambda end: (end.day, end.product))


def _name_releases_without_end(context: RuleContext, fields: Collection[str]) -> dict[str, str]:
    """Return, by field, the names of the releases that a life cycle lists as in support without a last day."""
    rules = evaluate_life_cycles(context)
    names = {}
    for rule in rules.outcomes:
        field = release_field(rule)
        if field is None or field not in fields:
            continue
        # A user's list may have only `none`.
        is_own_list = field == WORKLOAD_RELEASE and is_listed_product(context.known.values.get(WORKLOAD_PRODUCT))
        is_passed_life_cycle = rule.code == CODE_TRUE and rule.can_lower_status and (rule.has_end_dates or is_own_list)
        if not is_passed_life_cycle:
            continue
        if find_last_listed(rule.clause, matrices_of(rule), rules.evaluator.deployment) is None:
            names[field] = name_dated_release(rule, context.known)
    return names


def _list_unknown_parts(known: Deployment) -> Iterator[str]:
    """Yield the fields of the unknown parts of the machine that have a life cycle of their own."""
    if not is_known(OS_RELEASE, known):
        yield OS_RELEASE
    product = known.fact(WORKLOAD_PRODUCT)
    if isinstance(product, Unknown) and product.sources:
        yield WORKLOAD_PRODUCT
    elif WORKLOAD_RELEASE not in known.values and FIELDS[WORKLOAD_RELEASE].family(str(known.values.get(WORKLOAD_PRODUCT))):
        yield WORKLOAD_RELEASE
    if not is_machine(known):
        yield CLUSTER_SOFTWARE
