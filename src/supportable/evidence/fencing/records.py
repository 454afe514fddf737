"""The records that describe Pacemaker's fencing, by which a cluster cuts off a failed node. No record holds a password.

A reader turns one output, such as `pcs config`, into a `FencingSetup` with its devices, levels and location constraints. From that and
`Sbd`, `decide.py` makes a `FencingResult` for each member.
"""

from enum import Enum, IntEnum
from typing import NamedTuple

INFINITY = 1_000_000
"""Pacemaker's highest score."""


class Device(NamedTuple):
    """A fence device. One without an `agent` is a resource that may be a device. A parameter that is not set is `None`."""

    name: str
    agent: str
    host_list: str | None = None
    host_map: str | None = None
    host_check: str | None = None
    own_hosts: str | None = None
    """The hosts that the agent itself would list, where one of its parameters has them."""
    disabled: bool = False
    parents: tuple[str, ...] = ()


class LocationScore(NamedTuple):
    """The score that a location constraint gives a resource on a node. What could not be evaluated is `None`."""

    resource: str
    score: int | None
    node: str | None
    is_pattern: bool = False
    """Whether `resource` is a regular expression."""
    on_other_nodes: bool = False
    """Whether the score is for all nodes except `node`."""


UNREAD_CONSTRAINT = LocationScore("", score=None, node=None, is_pattern=True)
"""Stands for a constraint that could not be read, and so may ban any device from any node."""


class TargetKind(Enum):
    """How a fencing level selects its nodes. An attribute is written as `NAME=VALUE`."""

    NAME = "name"
    PATTERN = "pattern"
    ATTRIBUTE = "attribute"


class Level(NamedTuple):
    """A fencing level, which succeeds if all its devices do."""

    target: str
    devices: tuple[str, ...]
    kind: TargetKind = TargetKind.NAME


class FencingDetail(IntEnum):
    """How much an output shows, the least first."""

    EXCERPT = 0
    """Some of the resources."""
    STATUS = 1
    """All devices, without their parameters."""
    DEVICES = 2
    """All devices with their parameters, but no constraints."""
    CONFIGURATION = 3


class FencingSetup(NamedTuple):
    """The fencing of a cluster as one output shows it. `members` is empty if that output does not name them."""

    devices: tuple[Device, ...]
    members: tuple[str, ...] = ()
    levels: tuple[Level, ...] = ()
    placements: tuple[LocationScore, ...] = ()
    attributes: tuple[tuple[str, str], ...] = ()
    """The node attributes by which levels select, each as a node and `NAME=VALUE`."""
    is_opt_in: bool = False
    """Whether a resource may run only where a constraint allows it (`symmetric-cluster=false`)."""
    remote_nodes: tuple[str, ...] = ()
    detail: FencingDetail = FencingDetail.CONFIGURATION

    def as_excerpt(self) -> FencingSetup:
        """Return what remains of it if the text may lack lines."""
        return self._replace(detail=FencingDetail.EXCERPT)


class Sbd(NamedTuple):
    """What all the evidence shows of SBD, the daemon by which a node resets itself; `None` where it is silent or disagrees."""

    runs: bool | None = None
    has_disk: bool | None = None
    fences_by_watchdog: bool | None = None


class FencingObstacle(Enum):
    """Why a member cannot be fenced. The value is that of `nodes.fencing_obstacle`."""

    NO_DEVICE = "no-device"
    NOT_LISTED = "not-listed"
    MISNAMED = "misnamed"
    INVALID_CHECK = "invalid-host-check"
    DISABLED = "device-disabled"
    BANNED = "device-banned"
    LEVELS = "no-working-level"
    ONLY_ASSISTS = "assisting-agent"
    FOR_TESTING = "testing-agent"
    SELF_FENCING = "self-fencing-agent"
    SBD_NOT_RUNNING = "sbd-not-running"
    SBD_WITHOUT_DISK = "sbd-without-disk"
    SBD_UNUSED = "sbd-unused"


class FencingResult(NamedTuple):
    """Whether a member can be fenced, or `None` if that is not shown. `device` is the one that fences it, or the one to correct."""

    can_fence: bool | None
    device: str = ""
    obstacle: FencingObstacle | None = None


NOT_SHOWN = FencingResult(None)
