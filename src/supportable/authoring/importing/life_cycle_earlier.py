"""Writes the clause by which the releases before the oldest one of a life cycle have ended, once that one has."""

from __future__ import annotations

from supportable.authoring.importing.life_cycle_tables import day_after
from supportable.authoring.importing.life_cycles import OPENEOX, LifeCycle
from supportable.facts.dates import NO_DATE
from supportable.policy.tables.release_dates import numbers_in


def earlier_releases(life_cycle: LifeCycle, tier: str) -> str | None:
    """Return the clause file, or `None` if the product has no value for such releases or the data gives no end for the oldest one.

    The clause has no end date of its own. It counts from the day after the last support for the oldest release, paid or not, and
    leaves the `tier` that this release has then.
    """
    product, document = life_cycle.product, life_cycle.document
    field, _ = life_cycle.fields
    if not product.earlier or life_cycle.origin == OPENEOX:
        return None
    oldest = min((row.release for row in life_cycle.rows), key=numbers_in)
    last_day = max(row.added_until or row.until or NO_DATE for row in life_cycle.rows if row.release == oldest)
    earlier = list(product.earlier)
    if oldest in earlier:
        # The data reaches further back than usual, and dates some of these releases itself.
        earlier = [release for release in earlier if numbers_in(release) < numbers_in(oldest)]
    if last_day == NO_DATE or not earlier:
        return None
    since = day_after(life_cycle, oldest, last_day)
    test = f"{field}: {earlier[0]}" if len(earlier) == 1 else f"{field}: [{', '.join(earlier)}]"
    if product.workload:
        applies, unknown = f"{{workload.product: {product.workload}, {test}}}", f"workload: {{product: {product.workload}}}"
        *fails, passes = (f"workload: {{product: {product.workload}, release: {release}}}" for release in (*earlier, oldest))
        others = [passes, f"workload: {{product: other, release: {earlier[0]}}}"]
    else:
        applies, unknown = f"{{some: {{nodes: {{{test}}}}}}}", "nodes: [{name: A}]"
        *older, listed = (f"{{os: {{release: {release}}}}}" for release in (*earlier, oldest))
        fails, others = [f"nodes: [{old}, {listed}]" for old in older], [f"nodes: [{listed}]"]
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
{_examples(fails, since)}
      unknown:
        - {{as_of: "{since}", {unknown}}}
      not-applicable:
{_examples(others, since)}
"""


def _examples(deployments: list[str], day: str) -> str:
    return "\n".join(f'        - {{as_of: "{day}", {facts}}}' for facts in deployments)
