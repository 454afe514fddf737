"""Writes the clause (a rule of a pack) which says that releases older than all those in endoflife.date's data have ended.

The data for PostgreSQL may begin with 9.3. Once all support for 9.3 has ended, `postgresql-9.2-or-earlier` has none either, although
the data has no date for it. A product's `earlier` names such releases.
"""

from supportable.authoring.importing.life_cycle_tables import day_after
from supportable.authoring.importing.life_cycles import OPENEOX, LifeCycle
from supportable.facts.dates import NO_DATE
from supportable.policy.tables.release_dates import numbers_in


def earlier_releases(life_cycle: LifeCycle, tier: str) -> str | None:
    """Return the clause file, or `None` if the product has no value for such releases or the data gives no end for the oldest one.

    The clause has no end date of its own. It counts from the day after the last support for the oldest release, paid or not.
    `tier` is the vendor's grade of support that the oldest release has from then on; the earlier ones get it too.
    """
    product, document = life_cycle.product, life_cycle.document
    field, _ = life_cycle.fields
    if not product.earlier or life_cycle.origin == OPENEOX:
        return None
    oldest = min((row.release for row in life_cycle.rows), key=numbers_in)
    rows_of_oldest = [row for row in life_cycle.rows if row.release == oldest]
    last_day = max(row.extended_until or row.until or NO_DATE for row in rows_of_oldest)
    earlier = list(product.earlier)
    if oldest in earlier:
        # The data reaches further back than usual, and dates some of these releases itself.
        earlier = [release for release in earlier if numbers_in(release) < numbers_in(oldest)]
    if last_day == NO_DATE or not earlier:
        return None
    since = day_after(life_cycle, oldest, last_day)
    test = f"{field}: {earlier[0]}" if len(earlier) == 1 else f"{field}: [{', '.join(earlier)}]"
    if product.workload:
        applies = f"{{workload.product: {product.workload}, {test}}}"
        fails = [_write_workload(product.workload, release) for release in earlier]
        unknown = f"workload: {{product: {product.workload}}}"
        not_applicable = [_write_workload(product.workload, oldest), _write_workload("other", earlier[0])]
    else:
        applies = f"{{some: {{nodes: {{{test}}}}}}}"
        fails = [f"nodes: [{_write_node(release)}, {_write_node(oldest)}]" for release in earlier]
        unknown = "nodes: [{name: A}]"
        not_applicable = [f"nodes: [{_write_node(oldest)}]"]
    return f"""\
document: {document}
applies: {applies}
clauses:
  - id: {document}.earlier-releases
    kind: requirement
    says: "The release of {product.title} is not older than the oldest one whose dates are listed."
    section: releases
    words: "[the day its support ends, as the data says]"
    why: Once all support for the oldest listed release had ended, no older release had any left.
    effective: {{from: "{since}"}}
    requires: never
    caps: {tier}
    failed: "Support for {{{field}}} has ended."
    move: Move to a release that is still supported.
    asked:
      - "Is a very old release of {product.title} still supported?"
    examples:
      fails:
{_write_examples(fails, since)}
      unknown:
        - {{as_of: "{since}", {unknown}}}
      not-applicable:
{_write_examples(not_applicable, since)}
"""


def _write_workload(product: str, release: str) -> str:
    return f"workload: {{product: {product}, release: {release}}}"


def _write_node(release: str) -> str:
    return f"{{os: {{release: {release}}}}}"


def _write_examples(deployments: list[str], day: str) -> str:
    return "\n".join(f'        - {{as_of: "{day}", {facts}}}' for facts in deployments)
