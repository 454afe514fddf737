"""Reads a VMware `.vmx` file: the hypervisor and how the machine shares disks.

A setting belongs to a controller (`scsi1`) or to a disk on it (`scsi1:0`). A disk is shared if its controller shares the bus, or if it
is marked `multi-writer`:

    scsi1.virtualDev = "pvscsi"
    scsi1.sharedBus = "physical"
    scsi1:0.deviceType = "scsi-passthru-rdm"

No sample can be redistributed; the format follows published examples. Setting names are case-insensitive. "No shared storage" is never
inferred, because the guest may use iSCSI. Bus sharing alone does not distinguish a raw device mapping from a clustered VMDK. `displayName`
can differ from the host name, so the facts go to the node that the file is assigned to.
"""

import re
from collections.abc import Iterator, Mapping

from supportable.evidence.readers.parsing.completeness import LineChecker
from supportable.evidence.readers.parsing.texts import lines_of
from supportable.evidence.readers.reader import Evidence, Reader, head_has
from supportable.facts.fact import ABSENT, THIS_MACHINE, Observation, Source

_SETTING = re.compile(r'[ \t]{0,12}([\w.:-]{1,200})[ \t]{0,40}=[ \t]{0,40}"([^"]{0,4000})"[ \t]{0,40}')
# Recognises text with the version of the virtual hardware, or a setting of a SCSI controller.
_SIGNATURE = re.compile(
    r'^[ \t]{0,12}(?:virtualHW\.version|scsi[0-9](?::[0-9]{1,2}\.sharing|\.sharedBus|\.virtualDev)) {0,40}= {0,40}"',
    re.IGNORECASE | re.MULTILINE,
)
_DEVICE = re.compile(r"((?:scsi|nvme)[0-9])(?::[0-9]{1,3})?")
_CONTROLLERS = {"pvscsi": "pvscsi", "lsisas1068": "lsi-logic-sas", "lsilogic": "other", "buslogic": "other"}
_MAPPINGS = {"scsi-passthru-rdm": "rdm-physical", "scsi-nonpassthru-rdm": "rdm-virtual"}
_BUS_SHARING = ("physical", "virtual")
_AGAIN = "copy the `.vmx` file again from the datastore"

_Device = Mapping[str, tuple[str, Source]]
"""The lower-case settings of one controller or disk, each with its source."""


def read(evidence: Evidence) -> Iterator[Observation]:
    """Yield the hypervisor, and the facts about shared disks and their controllers."""
    checker = LineChecker(evidence.name, _AGAIN)
    devices: dict[str, dict[str, tuple[str, Source]]] = {}
    first_source, is_understood = None, True
    for number, line in enumerate(lines_of(evidence, _AGAIN), 1):
        match = _SETTING.fullmatch(line)
        if match is not None:
            device, _, setting = match[1].lower().partition(".")
            source = Source(evidence.name, number, match[1])
            devices.setdefault(device, {})[setting] = (match[2].lower(), source)
            first_source = first_source or source
        elif line.strip() and not line.lstrip().startswith("#"):
            checker.mark_unrecognised(number)
            is_understood = False
    if first_source is not None:
        yield Observation("nodes.hypervisor", "vmware", first_source._replace(place="a .vmx file"), THIS_MACHINE)
    # An unrecognised line could disable a device or make a disk a raw device mapping.
    if is_understood:
        present_devices = {name: settings for name, settings in devices.items() if _value(settings, "present") != "false"}
        # Disks on one controller repeat its facts.
        yield from dict.fromkeys(_shared_disk_facts(present_devices))
    checker.raise_if_unrecognised()


def _shared_disk_facts(devices: Mapping[str, _Device]) -> Iterator[Observation]:
    for name, disk in devices.items():
        match = _DEVICE.fullmatch(name)
        if match is None or name == match[1]:  # It is no disk, or is the controller itself.
            continue
        controller = devices.get(match[1], {})
        is_multi_writer, bus = _value(disk, "sharing") == "multi-writer", _value(controller, "sharedbus")
        if not is_multi_writer and bus not in _BUS_SHARING:
            continue
        if _value(disk, "devicetype") in _MAPPINGS:
            device_type, source = disk["devicetype"]
            yield Observation("cluster.shared_storage", _MAPPINGS[device_type], source)
        elif is_multi_writer:
            _, source = disk["sharing"]
            yield Observation("cluster.shared_storage", "vmdk-multi-writer", source)
        if name.startswith("nvme"):
            _, source = disk["sharing"] if is_multi_writer else controller["sharedbus"]
            yield Observation("cluster.shared_disk_controller", "nvme", source)
        elif _value(controller, "virtualdev") in _CONTROLLERS:
            model, source = controller["virtualdev"]
            yield Observation("cluster.shared_disk_controller", _CONTROLLERS[model], source)
        if bus in (*_BUS_SHARING, "none"):
            _, source = controller["sharedbus"]
            yield Observation("cluster.scsi_bus_sharing", ABSENT if bus == "none" else bus, source)
        if _value(controller, "releaseresvonpoweroff") in ("true", "false"):
            release, source = controller["releaseresvonpoweroff"]
            yield Observation("cluster.release_reservation_on_power_off", release == "true", source)


def _value(device: _Device, setting: str) -> str:
    return device[setting][0] if setting in device else ""


READER = Reader(name="vmx", reads="the `.vmx` file of a VMware virtual machine", recognises=head_has(_SIGNATURE), read=read)
