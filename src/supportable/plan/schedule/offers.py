"""Finds the extended support that can be bought for expired products: what it covers, and until when.

For RHEL 7.9, Red Hat sells selected urgent fixes until 31 May 2029. An offer applies to one product only; other problems remain.
"""

from collections.abc import Collection, Iterator
from typing import NamedTuple

from supportable.answer.problems.sentences import names_of
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import OS_RELEASE, OS_SERVICE_PACK, WORKLOAD_RELEASE
from supportable.formatting.words import joined
from supportable.plan.schedule.evaluator import ResultEvaluator
from supportable.policy.engine.clauses import Clause, Pack, fields_read
from supportable.policy.engine.clauses import Offer as OfferTerms
from supportable.policy.engine.compile import NOT_APPLICABLE, Compiled, listings_of
from supportable.verdict.expired_rows import rows_consulted


class Offer(NamedTuple):
    """Extended support for a `product` whose support has ended (`ends` is `None`) or ends on `ends`.

    `until` is `None` and `covers` is empty if no document gives them. `bought`: the customer already has it.
    """

    name: str
    issuer: str
    covers: str
    until: str | None
    ends: str | None = None
    product: str = ""
    bought: bool = False
    lifts: tuple[str, ...] = ()
    """The clauses that may fail for a customer who has it."""
    field: str = OS_RELEASE
    """The field that has the product's release."""

    def is_replaced_in(self, result: Deployment) -> bool:
        """Return whether all nodes are known to have another release than the one that it extends."""
        products = {_name_oldest_release(result, self.field, {node.name}) for node in result.nodes}
        products.add(_name_oldest_release(result, self.field, ()))
        is_any_unknown = "" in products
        return bool(self.product) and self.product not in products and not is_any_unknown


def offers_of(evaluator: ResultEvaluator, *, ends: str | None = None) -> Iterator[Offer]:
    """Yield the offers, bought or not, for products that have expired on the evaluator's date."""
    # Do not make offers for nodes that may exist but were not listed.
    deployment = evaluator.known.with_all_nodes(evaluator.known.nodes) if evaluator.known.nodes else evaluator.known
    failures = evaluator.failures(evaluator.deployment)
    if not failures:
        return
    ended = {failure.outcome.clause.id for failure in failures if not failure.bought}
    failures_covered = [failure for failure in failures if failure.bought]
    for compiled in evaluator.packs:
        for clause, terms in _list_applicable_offers(compiled, deployment):
            bought_names = [failure.offer_name for failure in failures_covered if failure.offer == terms]
            if not bought_names and ended.isdisjoint(terms.lifts):
                continue
            extension = _find_extension(clause, compiled.pack, deployment, evaluator.as_of)
            if extension is None:
                continue
            field, product, until = extension
            yield Offer(
                name=bought_names[0] if bought_names else terms.name,
                issuer=compiled.pack.issuer,
                covers=clause.says if terms.covers is None else terms.covers,
                until=until,
                ends=ends,
                product=product,
                bought=bool(bought_names),
                lifts=terms.lifts,
                field=field,
            )


def _list_applicable_offers(compiled: Compiled, deployment: Deployment) -> list[tuple[Clause, OfferTerms]]:
    """Return the clauses of a pack that sell extended support and may apply, each with its terms."""
    offers = [(index, clause, clause.offer) for index, clause in enumerate(compiled.pack.clauses) if clause.offer is not None]
    if not offers:
        return []
    outcomes = compiled.run(deployment.values, listings_of(deployment)).outcomes
    return [(clause, terms) for index, clause, terms in offers if outcomes[index] != NOT_APPLICABLE]


def _find_extension(clause: Clause, pack: Pack, deployment: Deployment, today: str) -> tuple[str, str, str | None] | None:
    """Return the field and the name of the release that a clause extends, and the last day that its tables give."""
    tables = {table.id: table for table in pack.matrices}
    rows = [(row, node) for _, row, node in rows_consulted(clause.applies, tables, deployment)]
    # If nodes run different releases, an offer may be on sale for only some of them.
    begun = [(row, node) for row, node in rows if row.dates.begun_by(today)]
    served_nodes = {node for row, node in begun if not row.dates.over_by(today)}
    served_rows = [(row, node) for row, node in rows if node in served_nodes]

    fields = fields_read(clause, pack.matrices)
    field = OS_RELEASE if OS_RELEASE in fields else WORKLOAD_RELEASE
    product = _name_oldest_release(deployment, field, served_nodes)
    if field in fields and not product:
        return None  # The release is not known, so the rows are those of any release.
    # The rows of the other nodes' releases have other dates.
    own_rows = [(row, node) for row, node in served_rows if _name_oldest_release(deployment, field, {node}) == product]
    dates = [row.dates for row, _ in own_rows or served_rows]
    return field, product, max((span.until for span in dates if span.until), default=None)


def _name_oldest_release(deployment: Deployment, field: str, names: Collection[str | None]) -> str:
    """Name the oldest release on these nodes, or on all if none matches; empty if it is not known. A sole service pack is added."""
    named_nodes = [node for node in deployment.nodes if node.name in names]
    all_values = [deployment.values, *(node.values for node in named_nodes or deployment.nodes)]
    releases = names_of(field, [values[field] for values in all_values if field in values])
    oldest = joined(releases[:1])
    if field != OS_RELEASE:
        return oldest
    numbers = []
    for values in all_values:
        has_other_release = field in values and oldest not in names_of(field, [values[field]])
        number = values.get(OS_SERVICE_PACK)
        if not has_other_release and isinstance(number, int) and number != 0:
            numbers.append(number)
    service_packs = names_of(OS_SERVICE_PACK, numbers)
    return f"{oldest} {service_packs[0]}" if len(service_packs) == 1 else oldest
