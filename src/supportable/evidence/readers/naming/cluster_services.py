"""Maps Windows service names to values of `cluster.service`, each with its source.

Only names from a cited source are listed, so products whose sources mention only processes or commands are missing. Replication software
(SIOS DataKeeper, Double-Take) is not a cluster service.
"""

from typing import NamedTuple


class Signature(NamedTuple):
    """A case-insensitive service name, its product, and the source for that mapping."""

    service: str
    product: str
    source: str


_EXPRESSCLUSTER = "EXPRESSCLUSTER/Tools disableServiceAutoStart.bat"

SIGNATURES: tuple[Signature, ...] = (
    Signature("ClusSvc", "mscs", "[MS-CMRP] Failover Cluster: Management API protocol, section 1.3; ExBPA article dfe1f408"),
    *(
        Signature(name, "expresscluster", _EXPRESSCLUSTER)
        for name in (
            "clpstartup",
            "clpdiskagent",
            "clpevent",
            "clpjra",
            "clpwebmgr",
            "clpoldapi",
            "clppm",
            "clpsra",
            "clptrnsv",
            "clpwebalt",
        )
    ),
    Signature("Veritas High Availability Engine", "veritas-cluster-server", "Veritas article 100001133"),
    Signature("LifeKeeper", "lifekeeper", "SIOS portal article 360037845631"),
    Signature("LifeKeeper External Interfaces", "lifekeeper", "SIOS portal article 360037845631"),
)

_BY_NAME = {signature.service.casefold(): signature.product for signature in SIGNATURES}


def cluster_product(service: str) -> str | None:
    """Return the cluster product that this service or display name belongs to, or `None` if no source names it.

    >>> cluster_product("clusSVC")
    'mscs'
    """
    return _BY_NAME.get(service.casefold())
