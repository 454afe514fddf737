"""Checks whether a combination of product, cluster service, operating system and topology can exist, supported or not.

Searches for example systems use this to skip absurd ones, such as Exchange on Pacemaker. The packs list those in the table `impossible`.
No verdict depends on that table, and anything that it omits counts as possible.
"""

from __future__ import annotations

from supportable.facts.fields import family_of
from supportable.facts.scopes import Known, fits
from supportable.policy.tables.products import impossible_combinations

OF_A_SYSTEM = ("workload.product", "cluster.service", "nodes.os.release", "workload.release", "workload.topology")
"""The fields that say what kind of system it is."""


def is_possible(known: Known) -> bool:
    """Return whether the parts of a system can be combined.

    >>> is_possible({"workload.product": "exchange-server", "cluster.service": "pacemaker"})
    False
    >>> is_possible({"workload.product": "sql-server", "cluster.service": "pacemaker", "nodes.os.release": "rhel-9"})
    True
    """
    product_of_release = family_of(known.get("workload.release"), "workload.release")
    if product_of_release not in ("", known.get("workload.product")):
        return False
    return not any(fits(when, known) for when in impossible_combinations())
