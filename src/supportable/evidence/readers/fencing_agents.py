"""Decides which fencing agents count as real fencing devices.

Dummy agents, and agents that their authors describe as for testing only, do not count; each is listed with its source. All other agents
count. Names are as Pacemaker writes them, without `stonith:`.
"""

from __future__ import annotations

_NOT_FOR_PRODUCTION = {
    # ClusterLabs/pacemaker doc/crm_fencing.txt: claims to have shot a node "but never does anything".
    "null": "doc/crm_fencing.txt of Pacemaker",
    # The same: "still only for testing".
    "external/ssh": "doc/crm_fencing.txt of Pacemaker",
    # ClusterLabs/cluster-glue lib/plugins/stonith/ssh.c, the description of the device: "not suitable for production".
    "ssh": "lib/plugins/stonith/ssh.c of cluster-glue",
    # doc/crm_fencing.txt: checks for a dump that is being written, "in concert with another, real, fencing device".
    "external/kdumpcheck": "doc/crm_fencing.txt of Pacemaker",
    # fence_dummy(8) of fence-agents: it only records requests in a file.
    "fence_dummy": "fence_dummy(8)",
}


def fences(agent: str | None) -> bool:
    """Return whether a device with this agent counts; one without a name does.

    >>> fences("external/sbd"), fences("external/ssh")
    (True, False)
    """
    return agent not in _NOT_FOR_PRODUCTION


def counted(agents: list[str | None]) -> tuple[int, str]:
    """Return the number of real devices, and a note on those excluded.

    >>> counted(["fence_xvm", "null", "null"])
    (1, ', excluding 2 for testing only')
    """
    count = sum(map(fences, agents))
    others = len(agents) - count
    return count, f", excluding {others} for testing only" if others else ""
