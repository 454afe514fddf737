"""Healthy Pacemaker clusters of each kind of fencing, the ways to break them, and their CIBs."""

from collections.abc import Callable, Iterator
from dataclasses import dataclass, field, replace
from itertools import count
from typing import NamedTuple

NODES = ("elm.example.org", "fir.example.org", "oak.example.org")
VICTIM = NODES[1]
DISK = "/dev/disk/by-id/scsi-1"
POWER = "power"
"""The device that fences `VICTIM`, in each design that has one."""


@dataclass(frozen=True)
class Design:
    """Each device is an agent with its parameters. A ban is a device, a node and a score; a level is a target and its devices."""

    devices: dict[str, tuple[str, dict[str, str]]] = field(default_factory=dict)
    levels: tuple[tuple[str, str], ...] = ()
    bans: tuple[tuple[str, str, str], ...] = ()
    bans_are_rules: bool = False
    is_cloned: bool = False
    is_disabled: bool = False
    options: dict[str, str] = field(default_factory=dict)
    sbd_disk: str | None = None
    """`None` without a configuration of SBD."""

    def with_options(self, options: dict[str, str]) -> Design:
        return replace(self, options=self.options | options)

    def with_power(self, agent: str, parameters: dict[str, str]) -> Design:
        return replace(self, devices=self.devices | {POWER: (agent, parameters)})


_OWN = dict(zip(NODES, ("power-elm", POWER, "power-oak"), strict=True))
_ONE_EACH = {name: ("fence_ipmilan", {"pcmk_host_list": node}) for node, name in _OWN.items()}
_SWITCH = {POWER: ("fence_apc_snmp", {"pcmk_host_map": ";".join(f"{node}:{port}" for port, node in enumerate(NODES, 1))})}
_KDUMP = {"kdump": ("fence_kdump", {"pcmk_host_list": " ".join(NODES)})}
_SBD = {"have-watchdog": "true"}
HEALTHY = {
    "one-each": Design(_ONE_EACH, bans=tuple((name, node, "-INFINITY") for node, name in _OWN.items())),
    "map": Design(_SWITCH),
    "clone": Design({POWER: ("fence_apc_snmp", {"pcmk_host_list": ",".join(NODES)})}, is_cloned=True),
    "hostname": Design({name: ("external/ipmi", {"hostname": node}) for node, name in _OWN.items()}),
    "levels": Design(_KDUMP | _ONE_EACH, levels=tuple((node, name) for node in NODES for name in ("kdump", _OWN[node]))),
    "sbd": Design({POWER: ("fence_sbd", {"devices": DISK})}, options=_SBD, sbd_disk=DISK),
    "diskless": Design(options=_SBD | {"stonith-watchdog-timeout": "10"}, sbd_disk=""),
    "watchdog-for-some": Design(
        {POWER: _ONE_EACH[POWER], "watchdog": ("fence_watchdog", {"pcmk_host_list": f"{NODES[0]} {NODES[2]}"})},
        options=_SBD | {"stonith-watchdog-timeout": "10"},
        sbd_disk="",
    ),
}


def _rename_victim(design: Design, name: str) -> Design:
    agent, parameters = design.devices[POWER]
    return design.with_power(agent, {key: text.replace(VICTIM, name) for key, text in parameters.items()})


def _ban(design: Design, score: str) -> Design:
    return replace(design, bans=(*design.bans, (POWER, NODES[0], score), (POWER, NODES[2], score)))


def _leave_only_kdump_in_levels(design: Design) -> Design:
    others = tuple(level for level in design.levels if level[0] != VICTIM)
    return replace(design, devices=design.devices | _KDUMP, levels=(*others, (VICTIM, "kdump")))


def _set_invalid_check(design: Design) -> Design:
    agent, parameters = design.devices[POWER]
    return design.with_power(agent, parameters | {"pcmk_host_check": "static"})


class Fault(NamedTuple):
    """A way to break some designs, and the obstacle that `VICTIM` then has."""

    designs: tuple[str, ...]
    apply: Callable[[Design], Design]
    obstacle: str | None


_LISTING = ("one-each", "map", "clone", "hostname", "levels", "watchdog-for-some")
_WITH_DEVICE = (*_LISTING, "sbd")
_SINGLE = ("map", "clone")
FAULTS = {
    "off": Fault(("map", "diskless"), lambda design: design.with_options({"stonith-enabled": "false"}), None),
    "no-device": Fault(("map",), lambda design: replace(design, devices={}), None),
    "short-name": Fault(_LISTING, lambda design: _rename_victim(design, "fir"), "misnamed"),
    "left-out": Fault(_LISTING, lambda design: _rename_victim(design, NODES[0]), "not-listed"),
    "invalid-check": Fault(("one-each", "sbd"), _set_invalid_check, "invalid-host-check"),
    "disabled": Fault(_WITH_DEVICE, lambda design: replace(design, is_disabled=True), "device-disabled"),
    "banned": Fault(_WITH_DEVICE, lambda design: _ban(design, "-INFINITY"), "device-banned"),
    "avoided-by-rule": Fault(("one-each", "clone"), lambda design: replace(_ban(design, "-5"), bans_are_rules=True), "device-banned"),
    "kdump-level": Fault(("map", "clone", "levels"), _leave_only_kdump_in_levels, "no-working-level"),
    "stale-level": Fault(("sbd", "diskless"), lambda design: replace(design, levels=((VICTIM, "gone"),)), "no-working-level"),
    "kdump-alone": Fault(_SINGLE, lambda design: design.with_power("fence_kdump", {}), "assisting-agent"),
    "test-agent": Fault(_SINGLE, lambda design: design.with_power("fence_dummy", {}), "testing-agent"),
    "no-daemon": Fault(("sbd",), lambda design: design.with_options({"have-watchdog": "false"}), "sbd-not-running"),
    "no-disk": Fault(("sbd",), lambda design: replace(design, sbd_disk=""), "sbd-without-disk"),
    "no-resource": Fault(("sbd",), lambda design: replace(design, devices={}), "sbd-unused"),
    "no-timeout": Fault(("diskless",), lambda design: replace(design, options=_SBD), "sbd-unused"),
}


class Case(NamedTuple):
    """A design by its name, healthy or with one fault."""

    kind: str
    fault: str = ""

    def __str__(self) -> str:
        return f"{self.kind}/{self.fault or 'healthy'}"

    @property
    def design(self) -> Design:
        return FAULTS[self.fault].apply(HEALTHY[self.kind]) if self.fault else HEALTHY[self.kind]


def list_cases() -> Iterator[Case]:
    yield from map(Case, HEALTHY)
    for name, fault in FAULTS.items():
        yield from (Case(kind, name) for kind in fault.designs)


def write_pairs(tag: str, name: str, pairs: dict[str, str]) -> str:
    lines = [f'<nvpair id="{name}-{key}" name="{key}" value="{text}"/>\n' for key, text in pairs.items()]
    return f'<{tag} id="{name}">\n{"".join(lines)}</{tag}>\n' if pairs else ""


def write_devices(design: Design) -> Iterator[str]:
    for name, (agent, parameters) in design.devices.items():
        meta = {"target-role": "Stopped"} if design.is_disabled and name == POWER else {}
        sets = write_pairs("instance_attributes", f"{name}-instance_attributes", parameters)
        sets += write_pairs("meta_attributes", f"{name}-meta_attributes", meta)
        primitive = f'<primitive id="{name}" class="stonith" type="{agent}">\n{sets}</primitive>\n'
        yield f'<clone id="{name}-clone">{primitive}</clone>' if design.is_cloned and name == POWER else primitive


def write_bans(design: Design) -> Iterator[str]:
    for device, node, score in design.bans:
        name = f"ban-{device}-{node}"
        resource = f"{device}-clone" if design.is_cloned else device
        if design.bans_are_rules:
            test = f'<expression id="{name}-rule-expression" attribute="#uname" operation="eq" value="{node}"/>'
            yield f'<rsc_location id="{name}" rsc="{resource}"><rule id="{name}-rule" score="{score}">{test}</rule></rsc_location>\n'
        else:
            yield f'<rsc_location id="{name}" rsc="{resource}" node="{node}" score="{score}"/>\n'


def _write_topology(design: Design) -> str:
    indexes = {node: count(1) for node in NODES}
    levels = ""
    for number, (node, devices) in enumerate(design.levels):
        levels += f'<fencing-level id="level-{number}" index="{next(indexes[node])}" target="{node}" devices="{devices}"/>\n'
    return f"<fencing-topology>{levels}</fencing-topology>" if levels else ""


def write_cib(design: Design) -> str:
    """Return a CIB whose other resources include a clone, as most real ones do."""
    options = {"have-watchdog": "false", "dc-version": "2.1.9", "cluster-infrastructure": "corosync", "stonith-enabled": "true"}
    nodes = states = ""
    for number, node in enumerate(NODES, 1):
        nodes += f'<node id="{number}" uname="{node}"/>\n'
        states += f'<node_state id="{number}" uname="{node}" in_ccm="true" crmd="online" join="member" expected="member"/>\n'
    return f"""\
<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
<configuration>
<crm_config>{write_pairs("cluster_property_set", "cib-bootstrap-options", options | design.options)}</crm_config>
<nodes>{nodes}</nodes>
<resources>
<primitive id="site" class="ocf" provider="heartbeat" type="apache"/>
<clone id="ping-clone"><primitive id="ping" class="ocf" provider="pacemaker" type="ping"/></clone>
{"".join(write_devices(design))}</resources>
<constraints>{"".join(write_bans(design))}</constraints>
{_write_topology(design)}
</configuration>
<status>{states}</status>
</cib>
"""


def write_corosync_conf() -> str:
    nodes = ""
    for number, node in enumerate(NODES, 1):
        nodes += f"node {{\nring0_addr: 192.0.2.{number}\nring1_addr: 198.51.100.{number}\nname: {node}\nnodeid: {number}\n}}\n"
    return f"totem {{\nversion: 2\ncluster_name: wood\n}}\nnodelist {{\n{nodes}}}\nquorum {{\nprovider: corosync_votequorum\n}}\n"
