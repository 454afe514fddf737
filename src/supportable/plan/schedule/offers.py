"""Finds the extended support that can be bought for expired products: what it covers, and until when.

An offer applies to one product only; other problems remain.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from typing import NamedTuple

from supportable.answer.problems.sentences import names_of
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import RELEASE, SYSTEM, SYSTEM_SERVICE_PACK
from supportable.pages.words import joined
from supportable.plan.schedule.after import ResultEvaluator
from supportable.policy.engine.clauses import fields_read
from supportable.policy.engine.compile import NOT_APPLICABLE, listings_of
from supportable.verdict.level_changes import rows_consulted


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
    field: str = SYSTEM
    """The field that has the product's release."""

    def is_replaced_in(self, result: Deployment) -> bool:
        """Return whether all nodes are known to have another release than the one that it extends."""
        products = {_product(result, self.field, ()), *(_product(result, self.field, {node.name}) for node in result.nodes)}
        return bool(self.product) and products.isdisjoint((self.product, ""))


def offers_of(answers: ResultEvaluator, *, ends: str | None = None) -> Iterator[Offer]:
    """Yield the offers, bought or not, for products that have expired on the date of these answers."""
    # Do not make offers for nodes that may exist but were not listed.
    known = answers.known.with_all_nodes(answers.known.nodes) if answers.known.nodes else answers.known
    failures = answers.failures(answers.read)
    ended = {failure.judged.clause.id for failure in failures if not failure.bought}
    for compiled in answers.packs if failures else ():
        selling = [(at, clause, clause.offer) for at, clause in enumerate(compiled.pack.clauses) if clause.offer is not None]
        codes = compiled.run(known.values, listings_of(known)).outcomes if selling else ()
        for at, clause, offer in selling:
            having = [failure.offered for failure in failures if failure.bought and failure.offer == offer]
            if codes[at] == NOT_APPLICABLE or not (having or ended.intersection(offer.lifts)):
                continue
            rows = list(rows_consulted(clause.applies, {matrix.id: matrix for matrix in compiled.pack.matrices}, known))
            # If nodes run different releases, an offer may be on sale for only some of them.
            served = {node for _, row, node in rows if row.dates.begun_by(answers.as_of) and not row.dates.over_by(answers.as_of)}
            rows = [(table, row, node) for table, row, node in rows if node in served]
            fields = fields_read(clause, compiled.pack.matrices)
            field = SYSTEM if SYSTEM in fields else RELEASE
            product = _product(known, field, served)
            if field in fields and not product:
                continue  # Without the release, the rows are those of any release.
            # The rows of the other nodes' releases have other dates.
            rows = [(table, row, node) for table, row, node in rows if _product(known, field, {node}) == product] or rows
            yield Offer(
                name=having[0] if having else offer.name,
                issuer=compiled.pack.issuer,
                covers=clause.says if offer.covers is None else offer.covers,
                until=max((row.dates.until for _, row, _ in rows if row.dates.until), default=None),
                ends=ends,
                product=product,
                bought=bool(having),
                lifts=offer.lifts,
                field=field,
            )


def _product(known: Deployment, field: str, nodes: Collection[str | None]) -> str:
    """Return the oldest release on these nodes, or on all nodes if none matches."""
    items = known.nodes
    around = (known.values, *(node.values for node in [item for item in items if item.name in nodes] or items))
    name = joined(names_of(field, [values[field] for values in around if field in values])[:1])
    having_it = [values for values in around if field not in values or name in names_of(field, [values[field]])]
    numbers = [values.get(SYSTEM_SERVICE_PACK) for values in having_it] if field == SYSTEM else []
    packs = names_of(SYSTEM_SERVICE_PACK, [number for number in numbers if isinstance(number, int) and number])
    return f"{name} {packs[0]}" if len(packs) == 1 else name
