"""Facts that name a system -> whether anybody could build it, supported or not.

In: product, cluster service, operating system, release and topology, as far as they are known. Out: yes or no. The vocabularies' table
`impossible` only keeps absurd examples out of searches; no verdict rests on it, and what it does not name goes with everything.
"""

from __future__ import annotations

from supportable.facts.fields import family_of
from supportable.facts.scopes import Known, fits
from supportable.policy.products import impossible_combinations

OF_A_SYSTEM = ("workload.product", "cluster.service", "nodes.os.release", "workload.release", "workload.topology")


def is_possible(known: Known) -> bool:
    """Return whether the parts of a system go together.

    >>> is_possible({"workload.product": "exchange-server", "cluster.service": "pacemaker"})
    False
    >>> is_possible({"workload.product": "sql-server", "cluster.service": "pacemaker", "nodes.os.release": "rhel-9"})
    True
    """
    owner = family_of(known.get("workload.release"), "workload.release")
    return owner in ("", known.get("workload.product")) and not any(fits(when, known) for when in impossible_combinations())
