"""Looks up the properties of PowerShell objects in the packs' table of signs, which says what a setting shows about a system.

A sign names a command, such as `Win32_PageFileSetting`, and values of its properties. It can also use three computed values:
`@memory-gb`, `@fixed` (the page file has one size) and `@percent` (the page file's maximum size, as a share of the memory).

Properties may hold anything. They are only compared, and never become part of a fact or its source.
"""

from collections.abc import Iterator, Mapping, Sequence

from supportable.evidence.readers.naming.signs import read_setting_signs
from supportable.evidence.readers.parsing.clixml_objects import PowerShellObject
from supportable.evidence.readers.reader import ConditionalObservation
from supportable.facts.fact import Observation

_Settings = dict[str, tuple[str, int]]

_COMMANDS = {
    "computer-system": "Win32_ComputerSystem",
    "page-file": "Win32_PageFileSetting",
    "group": "Get-ClusterGroup",
    "network": "Get-ClusterNetwork",
    "physical-disk": "Get-PhysicalDisk",
    "availability-group": "Get-DatabaseAvailabilityGroup",
    "registry-key": "Get-ItemProperty",
}
_SINGLE_OBJECT_KINDS = ("computer-system", "page-file", "availability-group")
"""The kinds that count only if the output has exactly one. Several may be of other machines or groups, and page files add up."""
_MEGABYTE, _GIGABYTE = 1024**2, 1024**3


def read_object_signs(objects: Mapping[str, Sequence[PowerShellObject]]) -> Iterator[Observation | ConditionalObservation]:
    """Yield what the objects of one output show by their signs."""
    for kind, command in _COMMANDS.items():
        kind_objects = objects.get(kind, ())
        if kind in _SINGLE_OBJECT_KINDS and len(kind_objects) > 1:
            continue
        for ps_object in kind_objects:
            yield from read_setting_signs(command, _read_settings(ps_object), ps_object.file)


def _read_settings(ps_object: PowerShellObject) -> _Settings:
    properties: dict[str, PowerShellObject] = {}
    for name in ps_object.names:
        if (value := ps_object.get(name)) is not None:
            properties[name] = value
    settings = {name: (value.text, value.line) for name, value in properties.items() if value.text}
    memory, initial, maximum = (properties.get(name) for name in ("TotalPhysicalMemory", "InitialSize", "MaximumSize"))
    if memory is not None and memory.number:
        # The firmware reserves a little of the memory.
        settings["@memory-gb"] = (str(round(memory.number / _GIGABYTE)), memory.line)
    if initial is None or maximum is None:
        return settings
    if initial.number is not None and maximum.number is not None:
        # Windows manages a page file whose sizes are 0.
        settings["@fixed"] = (str(initial.number == maximum.number != 0).lower(), initial.line)
        if memory is not None and memory.number:
            settings["@percent"] = (str(round(100 * maximum.number * _MEGABYTE / memory.number)), maximum.line)
    return settings
