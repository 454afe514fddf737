"""The records that describe an upgrade from one release to another."""

from enum import StrEnum
from typing import NamedTuple

from supportable.facts.field_names import OS_RELEASE
from supportable.facts.scopes import KnownValues
from supportable.policy.engine.fixes import Impact
from supportable.policy.tables.procedures import NoteKind, Procedure, ProcedureSource, UpgradePath, WorkPhase

BACK_UP = "Back up, rehearse on a test system, and check that the cluster is healthy."
"""What every change of a cluster's release begins with."""

BACK_UP_MACHINE = "Back up, rehearse on a test system, and check that the server is healthy."
"""The same for a single server."""

REINSTALL = "One at a time, remove each node that is behind from the cluster, install the new release from scratch, and add the node again."
"""How a minority of nodes catches up with the others, if no upgrade in place leads there."""


class Method(StrEnum):
    """How a change is made."""

    ROLLING = "rolling"
    """In place, one node at a time."""
    OFFLINE = "offline"
    """In place, with the whole cluster stopped."""
    IN_PLACE = "in-place"
    """In place; the source does not say whether the cluster can keep running."""
    NEW_CLUSTER = "new-cluster"
    UNKNOWN = "unknown"
    """No pack has a procedure for it."""


class PrerequisiteState(StrEnum):
    """What the facts say about a prerequisite."""

    MET = "met"
    CONTRADICTED = "contradicted"
    UNCHECKED = "unchecked"


class Prerequisite(NamedTuple):
    """A line of a note on a change: what must be true, known or done, in this `part` of the work.

    `found` names the facts that contradict it. `part` is `None` if the note does not say where it belongs.
    """

    says: str
    source: ProcedureSource
    state: PrerequisiteState = PrerequisiteState.UNCHECKED
    found: str = ""
    kind: NoteKind = NoteKind.PREREQUISITE
    part: WorkPhase | None = WorkPhase.BEFORE
    purchase: str = ""
    beside: bool = False
    """Whether it is work on a new cluster."""

    @property
    def sentence(self) -> str:
        """The prerequisite, after its kind or part, or its state if the facts decide that."""
        if self.state is PrerequisiteState.CONTRADICTED:
            return f"Not met ({self.found}): {self.says}"
        if self.state is PrerequisiteState.MET:
            return f"Met: {self.says}"
        if self.kind is NoteKind.WARNING:
            return f"Warning: {self.says}"
        if self.kind is NoteKind.WAY_BACK:
            return f"Way back: {self.says}"
        if self.part in (WorkPhase.DO, WorkPhase.WAIT, WorkPhase.THEN, WorkPhase.DATA, WorkPhase.CLIENTS):
            return f"During the work: {self.says}"
        if self.part in (WorkPhase.AFTER, WorkPhase.RETIRE):
            return f"Afterwards: {self.says}"
        return self.says


class Hop(NamedTuple):
    """A change that can be made directly. Its first field is the one that changes; the others come with it.

    `path` is the upgrade path that requires an intermediate hop.
    """

    change: KnownValues
    path: UpgradePath | None = None
    procedure: Procedure | None = None
    prerequisites: tuple[Prerequisite, ...] = ()

    @property
    def method(self) -> Method:
        if self.procedure is None:
            return Method.UNKNOWN
        if self.procedure.beside:
            return Method.NEW_CLUSTER
        if self.procedure.rolling is None:
            return Method.IN_PLACE
        return Method.ROLLING if self.procedure.rolling else Method.OFFLINE

    @property
    def stops_cluster(self) -> bool:
        """Whether its procedure interrupts the service on all nodes at once."""
        return self.method is Method.OFFLINE or (self.procedure is not None and self.procedure.impact is Impact.CLUSTER_STOP)

    @property
    def is_in_place(self) -> bool:
        """Whether it is made on the present machines. An operating system is upgraded there only by a known procedure."""
        if self.procedure is None:
            return OS_RELEASE not in self.change
        return not self.procedure.beside


class HopChain(NamedTuple):
    """The hops that lead to a release, in order; none if the system has it already."""

    hops: tuple[Hop, ...]
    met_on_the_way: tuple[Prerequisite, ...] = ()
    """The prerequisites that are contradicted now, and that an intermediate hop meets."""

    @property
    def through(self) -> tuple[Hop, ...]:
        """The hops to the releases that cannot be skipped."""
        return self.hops[:-1]

    @property
    def procedure(self) -> Procedure | None:
        return self.hops[-1].procedure if self.hops else None

    @property
    def method(self) -> Method:
        return self.hops[-1].method if self.hops else Method.UNKNOWN

    @property
    def reinstalls(self) -> bool:
        """Whether a procedure on the way installs each node anew."""
        return any(hop.procedure is not None and hop.procedure.reinstalls for hop in self.hops)

    @property
    def prerequisites(self) -> tuple[Prerequisite, ...]:
        """The prerequisites of all hops, each once."""
        hop_prerequisites = (prerequisite for hop in self.hops for prerequisite in hop.prerequisites)
        return tuple(dict.fromkeys((*self.met_on_the_way, *hop_prerequisites)))
