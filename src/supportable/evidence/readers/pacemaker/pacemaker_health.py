"""Finds offline members and failed fence devices in the three forms of Pacemaker's status: text, the XML of `crm_mon`, and a CIB.

In text, these lines show that the member `n2` is offline and that the device `fence1` has failed:

    OFFLINE: [ n2 ]
    fence1 (stonith:fence_xvm): FAILED n1

A failure stays on record until it is cleaned up, so a device that runs again has not failed.
"""

import re
from collections.abc import Iterable, Iterator, Sequence

from supportable.evidence.readers.naming.machines import machine_name
from supportable.evidence.readers.pacemaker.pacemaker_resources import Resource, is_stopped, parse_status_resource
from supportable.evidence.readers.pacemaker.pacemaker_values import parse_boolean
from supportable.evidence.readers.parsing.completeness import Line
from supportable.evidence.readers.parsing.xml import Element
from supportable.facts.fact import Observation, Source
from supportable.facts.health import FaultKind, observe_fault

_OFFLINE_LIST = re.compile(r"OFFLINE: \[ (.*) \]")
_OFFLINE_NODE = re.compile(r"Node (\S{1,255})(?: \([0-9]{1,12}\))?: (?:OFFLINE|UNCLEAN \(offline\))")
# `f_start_0 on n1 ...`, or in plain words `f start on n1 ...` and `f 1m-interval monitor on n1 ...`.
_FAILED_ACTION = re.compile(r"(\S{1,200}?)(?:_(?:start|monitor)_[0-9]{1,12}| start| \S{1,40}-interval monitor) (?:on |\(node=)")
_NAME = re.compile(r"\w[\w.-]{0,255}")


def faults_in_text(lines: Iterable[Line], file: str) -> Iterator[Observation]:
    """Yield the faults in the logical lines of `crm_mon -1`, `crm status` or `pcs status`."""
    devices: dict[str, Source] = {}
    running_names: set[str] = set()
    failed_names: set[str] = set()
    for number, line in lines:
        source = Source(file, number)
        if offline := _OFFLINE_LIST.fullmatch(line) or _OFFLINE_NODE.match(line):
            for name in offline[1].split():
                yield from _observe(FaultKind.OFFLINE_NODE, machine_name(name), source)
        elif action := _FAILED_ACTION.match(line):
            failed_names.add(action[1])
        elif device := parse_status_resource(line, source):
            if not device.is_fencing_device or device.disabled:
                continue
            words = line.split()
            if "FAILED" in words:
                failed_names.add(device.name)
            elif "Started" in words:
                running_names.add(device.name)
            devices.setdefault(device.name, source)
    yield from _observe_failed_devices(devices, failed_names - running_names)


def faults_in_xml(root: Element, file: str) -> Iterator[Observation]:
    """Yield the faults in the output of `crm_mon --output-as=xml`."""
    nodes = root.child("nodes")
    for node in nodes.children if nodes is not None else ():
        if node.get("type") == "member" and parse_boolean(node.get("online")) is False:
            yield from _observe(FaultKind.OFFLINE_NODE, machine_name(node.get("name")), Source(file, node.line))
    # The key of an operation is RESOURCE_ACTION_INTERVAL.
    failed_names = {(failure.get("op_key") or "").rsplit("_", 2)[0] for failure in root.all("failure")}
    devices: dict[str, Source] = {}
    running_names: set[str] = set()
    for resource in filter(_is_device_in_use, root.all("resource")):
        name = _resource_name(resource)
        devices.setdefault(name, Source(file, resource.line))
        if parse_boolean(resource.get("failed")):
            failed_names.add(name)
        elif parse_boolean(resource.get("active")):
            running_names.add(name)
    yield from _observe_failed_devices(devices, failed_names - running_names)


def _is_device_in_use(resource: Element) -> bool:
    if parse_boolean(resource.get("orphaned")) or is_stopped({"target-role": resource.get("target_role") or ""}):
        return False
    return (resource.get("resource_agent") or "").startswith("stonith:")


def faults_in_cib(cib: Element, resources: Sequence[Resource], file: str) -> Iterator[Observation]:
    """Yield the faults in the status section of a CIB. The copy on disk has none."""
    nodes, status = cib.at("configuration", "nodes"), cib.child("status")
    if nodes is None or status is None or not status.children:
        return
    states = {state.get("uname"): state for state in status.children}
    failed_names: set[str] = set()
    running_names: set[str] = set()
    for node in nodes.children:
        if node.get("type") in ("remote", "ping"):
            continue
        # A node without a state was not seen since the cluster started.
        state = states.get(node.get("uname"))
        # For `crmd`, newer releases write the time of joining, or 0.
        if state is None or state.get("crmd") in ("offline", "0") or parse_boolean(state.get("in_ccm")) is False:
            source = Source(file, node.line if state is None else state.line)
            yield from _observe(FaultKind.OFFLINE_NODE, machine_name(node.get("uname")), source)
            continue
        for history in state.all("lrm_resource"):
            if _is_running(history):
                running_names.add(_resource_name(history))
            elif any(map(_is_failure, history.children)):
                failed_names.add(_resource_name(history))
    devices = {device.name: device.source for device in resources if device.is_fencing_device and not device.disabled}
    yield from _observe_failed_devices(devices, failed_names - running_names)


def _is_running(history: Element) -> bool:
    """Return whether the last operation on a node found or left the resource running."""
    last_operation = max(history.children, key=_order_operation, default=None)
    return last_operation is not None and last_operation.get("operation") != "stop" and last_operation.get("rc-code") == "0"


def _order_operation(operation: Element) -> tuple[int, str, bool]:
    """Return a key that sorts operations by their call number, and a failure after a success with the same number."""
    # A pending operation has -1. The failure of a recurring one shares its number with its success.
    number = (operation.get("call-id") or "").replace("-1", "")
    return len(number), number, _is_failure(operation)


def _is_failure(operation: Element) -> bool:
    # A probe that unexpectedly finds the resource running is recorded under this name too.
    return (operation.get("id") or "").endswith("_last_failure_0") and operation.get("rc-code") != "0"


def _resource_name(element: Element) -> str:
    """Return a resource's name without the number of a clone's instance."""
    return (element.get("id") or "").partition(":")[0]


def _observe_failed_devices(devices: dict[str, Source], failed_names: set[str]) -> Iterator[Observation]:
    for name, source in devices.items():
        if name in failed_names:
            yield from _observe(FaultKind.FAILED_DEVICE, name, source)


def _observe(kind: FaultKind, name: str, source: Source) -> Iterator[Observation]:
    if _NAME.fullmatch(name):
        yield observe_fault(kind, name, source)
