"""The faults of a running cluster that make changes dangerous. No rule reads them.

Readers report an offline node, or a failed device or witness, only where they see one, and name it in the source.
The two sides of a split cluster therefore add up, instead of contradicting each other.
"""

from enum import Enum
from typing import NamedTuple

from supportable.facts.deployment import Deployment
from supportable.facts.fact import Absent, Observation, Source
from supportable.facts.field_names import CLUSTER_SOFTWARE, WITNESS


class FaultKind(Enum):
    """A kind of fault. The value is its field."""

    NO_QUORUM = "cluster.have_quorum"
    OFFLINE_NODE = "cluster.node_offline"
    FAILED_DEVICE = "cluster.fence_device_failed"
    FAILED_WITNESS = "cluster.witness_failed"


class Fault(NamedTuple):
    """A fault, with the nodes or devices concerned if the evidence names them."""

    kind: FaultKind
    names: tuple[str, ...] = ()


_PLACE = "status of "


def observe_fault(kind: FaultKind, name: str, source: Source) -> Observation:
    """Return the observation that a node is offline, or that a device or the witness has failed."""
    return Observation(kind.value, True, source._replace(place=_PLACE + name))


def find_faults(deployment: Deployment) -> tuple[Fault, ...]:
    """Return the faults that a deployment's facts show."""
    faults = []
    # An inventory may say "quorum: no" of a machine that is in no cluster, and so has no quorum to lose.
    is_alone = isinstance(deployment.fact(CLUSTER_SOFTWARE), Absent) and len(deployment.nodes) == 1
    if deployment.values.get(FaultKind.NO_QUORUM.value) is False and not is_alone:
        faults.append(Fault(FaultKind.NO_QUORUM))
    kinds = [FaultKind.OFFLINE_NODE, FaultKind.FAILED_DEVICE]
    # The resource of a witness that was given up may be left behind.
    if not isinstance(deployment.fact(WITNESS), Absent):
        kinds.append(FaultKind.FAILED_WITNESS)
    for kind in kinds:
        if deployment.values.get(kind.value) is True:
            places = [source.place or "" for source in deployment.fact(kind.value).sources]
            names = {place.removeprefix(_PLACE) for place in places if place.startswith(_PLACE)}
            faults.append(Fault(kind, tuple(sorted(names))))
    return tuple(faults)


def forget_faults(old: Deployment, new: Deployment) -> Deployment:
    """Drop the old faults if the new evidence has a status, which always shows the quorum, or on Windows the witness."""
    if FaultKind.NO_QUORUM.value in new.facts:
        outdated = (FaultKind.OFFLINE_NODE.value, FaultKind.FAILED_DEVICE.value)
    elif WITNESS in new.facts and CLUSTER_SOFTWARE in new.facts:
        outdated = (FaultKind.OFFLINE_NODE.value, FaultKind.FAILED_WITNESS.value)
    else:
        return old
    return old.with_own_facts({field: fact for field, fact in old.facts.items() if field not in outdated})
