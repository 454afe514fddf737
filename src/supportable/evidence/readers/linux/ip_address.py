"""Reads `ip -details address show`: each address, whether it is leased, and the bond or team below it.

    4: bond0: <BROADCAST,MULTICAST,MASTER,UP> mtu 1500 qdisc noqueue state UP
        bond mode active-backup miimon 100
        inet 192.0.2.5/24 brd 192.0.2.255 scope global dynamic bond0

The bond's ports are the devices whose first line has `master bond0`. It counts as redundant if it has two or more.

No sample can be redistributed; the format follows ip-address(8) and published output. A VLAN is followed to its parent. What lies below a
bridge or a tunnel stays unknown.
"""

import ipaddress
import re
from collections import Counter
from collections.abc import Iterator
from itertools import pairwise

from supportable.evidence.readers.parsing.completeness import Line
from supportable.evidence.readers.parsing.texts import lines_of
from supportable.evidence.readers.reader import Evidence, NetworkInterface, Reader
from supportable.facts.fact import ABSENT, Absence, Source
from supportable.facts.fields import FIELDS

_HEADER = re.compile(r"[0-9]{1,9}: (?P<name>[^\s@]{1,30})(?:@(?P<parent>\S{1,30}))?: <[A-Z_,-]{0,200}> mtu [0-9]+ (?P<rest>.*)")
_ADDRESS = re.compile(r"inet6? (?P<address>[0-9a-f.:]{3,45}/[0-9]{1,3}) .{0,80}scope global\b(?P<flags>.*)")
_ADAPTER_NAME = re.compile(r"(?:eth|en|em|p[0-9])\w+")
_REDUNDANCY = {"bond": "bonding", "team": "teaming"}


class _Device:
    """A network device. `settings` maps each word of its first line to the next."""

    def __init__(self, name: str, parent: str, settings: dict[str, str]) -> None:
        self.name = name
        self.parent = parent
        self.settings = settings
        self.kind = ""
        self.bonding_mode: str | None = None
        self.address_lines: list[Line] = []


def recognises(evidence: Evidence) -> bool:
    """Match text with the first line of a device."""
    return any(_HEADER.fullmatch(line.strip()) for line in evidence.head.split("\n"))


def read(evidence: Evidence) -> Iterator[NetworkInterface]:
    """Yield each global address."""
    devices = _parse_devices(evidence)
    by_name = {device.name: device for device in devices}
    ports = Counter(device.settings.get("master") for device in by_name.values())
    for device in devices:
        carrier = by_name.get(device.parent, device) if device.kind == "vlan" else device
        for number, line in device.address_lines:
            if interface := _parse_address(line, device, Source(evidence.name, number, f"interface {device.name}")):
                yield interface._replace(redundancy=_redundancy(carrier, ports[carrier.name]), bonding_mode=carrier.bonding_mode)


def _parse_devices(evidence: Evidence) -> list[_Device]:
    devices: list[_Device] = []
    for number, line in enumerate(lines_of(evidence, "run `ip -details address show` again and save its output"), 1):
        words = line[:1000].split()
        text = " ".join(words)
        if header := _HEADER.fullmatch(text):
            devices.append(_Device(header["name"], header["parent"] or "", dict(pairwise(header["rest"].split()))))
        elif not devices or not words:
            continue
        elif words[0] in ("inet", "inet6"):
            devices[-1].address_lines.append((number, text))
        elif words[0] in (*_REDUNDANCY, "vlan"):
            mode = dict(pairwise(words)).get("mode")
            devices[-1].kind = words[0]
            devices[-1].bonding_mode = mode if mode in FIELDS["cluster.bonding_mode"].values else None
    return devices


def _parse_address(line: str, device: _Device, source: Source) -> NetworkInterface | None:
    """Return the address in a line, without what carries it, or `None` if it is not global or the line is damaged."""
    match = _ADDRESS.fullmatch(line)
    if match is None:
        return None
    try:
        address = ipaddress.ip_interface(match["address"])
    except ValueError:
        return None
    flags = match["flags"].split()
    by_dhcp: bool | None = "dynamic" in flags
    # The line of an IPv4 address ends with its device, unless lines were wrapped or lost.
    if address.version == 4 and line.split()[-1].partition(":")[0] != device.name:
        return None
    if address.version == 6 and by_dhcp:
        # Router advertisements give such addresses too.
        by_dhcp = None
    network = str(address.network) if address.network.num_addresses > 1 else ""
    return NetworkInterface(str(address.ip), network, by_dhcp, redundancy=None, bonding_mode=None, source=source)


def _redundancy(device: _Device, ports: int) -> str | Absence | None:
    """Return `bonding` or `teaming`, `ABSENT` for a single physical adapter, or `None` if the output does not show it."""
    if device.kind in _REDUNDANCY:
        return _REDUNDANCY[device.kind] if ports > 1 else None
    # Devices in software have no queue, whatever they are called.
    has_queue = device.settings.get("qdisc", "noqueue") != "noqueue"
    stands_alone = not device.parent and not ports
    is_adapter = has_queue and stands_alone and _ADAPTER_NAME.fullmatch(device.name)
    return ABSENT if is_adapter else None


READER = Reader(name="ip-address", reads="`ip -details address show`, with `corosync-cfgtool -s`", recognises=recognises, read=read)
