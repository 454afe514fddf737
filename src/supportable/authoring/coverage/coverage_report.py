"""Renders `policy coverage`: a table that tells the authors of packs how well each product's rules are backed.

A pack is a folder with one vendor's rules on one subject. For a product such as "SQL Server", the row has three numbers:

- `rules`: the rules of its packs that forbid or limit something;
- `reached`: those of them that can fail on a cluster's files alone, without a fact that a person states;
- `tested`: those of them that a test case, written from the vendor's document, makes fail.
"""

from collections.abc import Sequence
from typing import NamedTuple

from supportable.authoring.coverage.evidence_reach import DetectableFacts, find_detectable_facts, reach_of
from supportable.authoring.coverage.product_scopes import ProductScope, tested_rules
from supportable.formatting.words import wrap_lines
from supportable.policy.engine.clauses import Pack


class _Row(NamedTuple):
    product: str
    rules: int
    reached: int
    tested: int


def render(packs: Sequence[Pack], scopes: Sequence[ProductScope], width: int) -> str:
    """Return the totals, then a row for each product. `scopes` say which packs belong to a product; any other pack has its own row."""
    packs_by_product = {scope.product: scope.own(packs) for scope in scopes}
    grouped_ids = {pack.id for product_packs in packs_by_product.values() for pack in product_packs}
    packs_by_product |= {pack.id: [pack] for pack in packs if pack.id not in grouped_ids}
    evidence = find_detectable_facts()
    rows = [_row(product, product_packs, evidence) for product, product_packs in packs_by_product.items()]
    total = _row("", packs, evidence)
    summary = (
        f"Evidence can reach {total.reached:,} of the {total.rules:,} rules that forbid or limit something. "
        f"{total.tested:,} of the {total.rules:,} were tested with cases written from their document alone."
    )
    table = ["reached  rules  tested  product"]
    table += [f"{row.reached:>7}  {row.rules:>5}  {row.tested:>6}  {row.product}" for row in rows if row.rules]
    footnote = "A rule that is not reached needs a fact that no file shows. `supportable policy lint --notes` lists the topics among those."
    return "\n".join([*wrap_lines(summary, width), "", *table, "", *wrap_lines(footnote, width)]) + "\n"


def _row(product: str, packs: Sequence[Pack], evidence: DetectableFacts) -> _Row:
    reaches = [reach_of(pack, evidence) for pack in packs]
    rules, reached = sum(reach.rules for reach in reaches), sum(reach.reached for reach in reaches)
    return _Row(product, rules, reached, tested_rules(packs))
