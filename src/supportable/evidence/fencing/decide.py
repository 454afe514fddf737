"""Says for each member of a cluster whether Pacemaker can fence it (cut it off when it fails): yes; no, and why; or not shown.

>>> setup = FencingSetup(devices=(Device("ipmi", "fence_ipmilan", host_list="n1"),), members=("n1", "n2"))
>>> results = decide_fencing(setup, Sbd())
>>> results["n1"].can_fence, results["n2"].can_fence, results["n2"].obstacle.value
(True, False, 'not-listed')

A device fences a member if its agent counts (`agents.py`), it lists that member, it has no defect, and another member may execute it.
If fencing levels are configured for the member, all devices of one level must succeed. SBD is a daemon that resets its own node, on a
message on a disk or by a watchdog. Throughout, `None` means that the evidence does not show it.

It follows the chapter "Fencing" of Pacemaker Explained, and the fencer's source (daemons/fenced, commit 0a519a6e6b). A "yes" means
that Pacemaker would use a real device. Whether that device then works is in no configuration.
"""

from collections.abc import Sequence

from supportable.evidence.fencing.agents import SBD_AGENTS, SELF_FENCING_AGENT, WATCHDOG_AGENT, is_real_agent, only_assists
from supportable.evidence.fencing.hosts import Hosts, find_hosts, has_invalid_check, is_masked
from supportable.evidence.fencing.records import NOT_SHOWN, Device, FencingDetail, FencingObstacle, FencingResult, FencingSetup, Level, Sbd
from supportable.evidence.fencing.selecting import find_executors, list_topologies

WATCHDOG = "watchdog"
"""The device that Pacemaker adds for watchdog fencing. A resource of this name only limits its hosts."""
_STEPS_MAX = 1_000_000
"""Limits the work for one cluster. Enough for 32 members, each with three devices, their levels and their constraints."""


def decide_fencing(setup: FencingSetup, sbd: Sbd, members_elsewhere: Sequence[str] = ()) -> dict[str, FencingResult]:
    """Return the result for each member of the setup or, if it names none, for those that other evidence names.

    While it is not known whether the watchdog fences, a "no" is about the devices alone.
    """
    members = setup.members or members_elsewhere
    entries = len(members) + len(setup.placements) + sum(len(level.devices) for level in setup.levels)
    if setup.detail is FencingDetail.EXCERPT or len(members) * (len(setup.devices) + 1) * entries > _STEPS_MAX:
        return dict.fromkeys(members, NOT_SHOWN)
    fencer = _Fencer(setup, sbd, members)
    return {member: fencer.decide(member) for member in members}


def shows_usable_device(setup: FencingSetup, sbd: Sbd) -> bool:
    """Return whether a real device is visible that may fence some node. One that is only stopped is still used."""
    is_alone = len(setup.members) == 1
    return any(is_usable(device, sbd, is_alone=is_alone) for device in setup.devices)


def is_usable(device: Device, sbd: Sbd, *, is_alone: bool = False) -> bool:
    """Return whether a device may fence some node. `is_alone` says that the cluster has one member."""
    if device.agent == SELF_FENCING_AGENT and not is_alone:
        return False
    return bool(device.agent) and is_real_agent(device.agent) and not _find_defect(device, sbd)


def _find_defect(device: Device, sbd: Sbd) -> FencingObstacle | None:
    """Return why a device fences no node at all."""
    if device.disabled:
        return FencingObstacle.DISABLED
    if has_invalid_check(device):
        return FencingObstacle.INVALID_CHECK
    if device.agent in (*SBD_AGENTS, WATCHDOG_AGENT) and sbd.runs is False:
        return FencingObstacle.SBD_NOT_RUNNING
    if device.agent in SBD_AGENTS and sbd.has_disk is False:
        return FencingObstacle.SBD_WITHOUT_DISK
    if device.agent == WATCHDOG_AGENT and sbd.fences_by_watchdog is False:
        return FencingObstacle.SBD_UNUSED
    return None


def _refuse(obstacle: FencingObstacle, device: str = "") -> FencingResult:
    return FencingResult(False, device, obstacle)


def _choose_best(results: Sequence[FencingResult]) -> FencingResult | None:
    """Return the first success among alternatives; else `NOT_SHOWN` if one of them may succeed; else `None`."""
    for result in results:
        if result.can_fence:
            return result
    return NOT_SHOWN if NOT_SHOWN in results else None


class _Fencer:
    """The devices as Pacemaker would register them, with their hosts and the members that may execute them."""

    def __init__(self, setup: FencingSetup, sbd: Sbd, members: Sequence[str]) -> None:
        self.setup, self.sbd = setup, sbd
        self.devices: dict[str, Device] = {}
        for device in setup.devices:
            # A device with the watchdog's agent counts only under the watchdog's name.
            if device.agent != WATCHDOG_AGENT or device.name == WATCHDOG:
                self.devices[device.name] = device
        if sbd.fences_by_watchdog and (WATCHDOG not in self.devices or self.devices[WATCHDOG].disabled):
            self.devices[WATCHDOG] = Device(WATCHDOG, WATCHDOG_AGENT)
        self.real_devices = [name for name, device in self.devices.items() if is_real_agent(device.agent)]
        self.node_names = {name.lower() for name in (*members, *setup.remote_nodes)}
        self.hosts = {name: self._find_hosts(device) for name, device in self.devices.items()}
        self.executors = {name: find_executors(device, members, setup) for name, device in self.devices.items()}

    def _find_hosts(self, device: Device) -> Hosts:
        if device.agent == WATCHDOG_AGENT and not device.host_list:
            return Hosts(others=self.sbd.fences_by_watchdog or None)
        hosts = find_hosts(device)
        unknown_hosts = hosts.listed - self.node_names
        # A listed host that is no node may still be one: its name may be masked, or the members may come from another file
        # that spells them differently. Then it is not shown whom else the device fences.
        if unknown_hosts and (not self.setup.members or any(map(is_masked, unknown_hosts | self.node_names))):
            return hosts._replace(others=None)
        return hosts

    def decide(self, member: str) -> FencingResult:
        by_device = {name: self._try_device(device, member) for name, device in self.devices.items()}
        without_levels = _choose_best([by_device[name] for name in self.real_devices]) or self._explain_refusal(member, by_device)
        results = []
        for levels in list_topologies(member, self.setup):
            results.append(self._try_levels(levels, by_device, without_levels) if levels else without_levels)
        # If it is open which levels Pacemaker would choose, all choices must agree.
        return results[0] if len({result.can_fence for result in results}) == 1 else NOT_SHOWN

    def _try_device(self, device: Device, member: str) -> FencingResult:
        if not device.agent:
            return NOT_SHOWN
        if device.agent == SELF_FENCING_AGENT and len(self.executors[device.name]) > 1:
            return _refuse(FencingObstacle.SELF_FENCING, device.name)
        hosts = self.hosts[device.name]
        is_listed = hosts.include(member)
        if is_listed is False:
            return _refuse(FencingObstacle.NOT_LISTED if hosts.listed <= self.node_names else FencingObstacle.MISNAMED, device.name)
        if defect := _find_defect(device, self.sbd):
            return _refuse(defect, device.name)
        # A member that has failed cannot execute its own fencing. Its watchdog needs nobody.
        peers_may_execute = {may for name, may in self.executors[device.name].items() if name != member}
        if device.agent == WATCHDOG_AGENT or not peers_may_execute or True in peers_may_execute:
            return FencingResult(True, device.name) if is_listed else NOT_SHOWN
        return NOT_SHOWN if None in peers_may_execute else _refuse(FencingObstacle.BANNED, device.name)

    def _try_levels(self, levels: Sequence[Level], by_device: dict[str, FencingResult], without_levels: FencingResult) -> FencingResult:
        """Return the result of a member's levels. `without_levels`, the result if any device could be used, only explains a failure.

        Pacemaker uses no device outside a member's levels, not even the watchdog (stonith_choose_peer()).
        """
        results = [self._try_level(level, by_device) for level in levels]
        if best := _choose_best(results):
            return best
        if without_levels.can_fence is False:
            return without_levels
        for result in results:
            # A device that is not listed for this member is more likely in the wrong level.
            if result.obstacle not in (FencingObstacle.LEVELS, FencingObstacle.NOT_LISTED):
                return result
        return _refuse(FencingObstacle.LEVELS, without_levels.device)

    def _try_level(self, level: Level, by_device: dict[str, FencingResult]) -> FencingResult:
        """A level succeeds if all its devices do, and one of them is real: not for testing, and not only assisting."""
        results = [by_device.get(name) or self._try_missing(name) for name in level.devices]
        # A name that is no known device's may be that of a real one.
        real_names = [name for name in level.devices if name in self.real_devices or name not in self.devices]
        if not real_names:
            return _refuse(FencingObstacle.LEVELS)
        for result in results:
            if result.can_fence is False:
                return result
        return NOT_SHOWN if NOT_SHOWN in results else FencingResult(True, real_names[0])

    def _try_missing(self, name: str) -> FencingResult:
        """Return the result for a name in a level that is no device's."""
        may_be_watchdog = name == WATCHDOG and self.sbd.fences_by_watchdog is None
        may_be_hidden = is_masked(name) or not all(device.agent for device in self.devices.values())
        return NOT_SHOWN if may_be_watchdog or may_be_hidden else _refuse(FencingObstacle.LEVELS)

    def _explain_refusal(self, member: str, by_device: dict[str, FencingResult]) -> FencingResult:
        """Return why no device fences a member: the fault of the device that comes nearest to working."""
        refusals = [by_device[name] for name in self.real_devices]
        if not refusals:
            return self._explain_no_real_device()
        # Nearest is a device that fails for another reason than its list of hosts.
        for refusal in refusals:
            if refusal.obstacle not in (FencingObstacle.MISNAMED, FencingObstacle.NOT_LISTED):
                return refusal
        # Next is one that lists a host which is no node, above all `db1.example.org` for the member `db1`.
        misnamed = [refusal for refusal in refusals if refusal.obstacle is FencingObstacle.MISNAMED]
        if misnamed:
            return max(misnamed, key=lambda refusal: self._lists_without_domain(refusal.device, member))
        for refusal in refusals:
            if not self.devices[refusal.device].disabled:
                return refusal
        return _refuse(FencingObstacle.DISABLED, refusals[0].device)

    def _explain_no_real_device(self) -> FencingResult:
        if self.sbd.runs:
            return _refuse(FencingObstacle.SBD_UNUSED) if self.sbd.fences_by_watchdog is False else NOT_SHOWN
        for name, device in self.devices.items():
            if not only_assists(device.agent):
                return _refuse(FencingObstacle.FOR_TESTING, name)
        return _refuse(FencingObstacle.ONLY_ASSISTS, next(iter(self.devices))) if self.devices else _refuse(FencingObstacle.NO_DEVICE)

    def _lists_without_domain(self, device: str, member: str) -> bool:
        short_name = member.lower().partition(".")[0]
        return any(name.partition(".")[0] == short_name for name in self.hosts[device].listed)
