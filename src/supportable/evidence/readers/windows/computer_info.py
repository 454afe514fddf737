"""Converts `Get-ComputerInfo` output to Win32_OperatingSystem (`Os...`) and Win32_ComputerSystem (`Cs...`) objects.

`OsName` becomes `Caption`, and `CsManufacturer` becomes `Manufacturer`, so that the code for those WMI objects can read them.

The format follows published examples. Empty properties are ones that the command could not retrieve, and are ignored.
"""

from collections.abc import Iterator

from supportable.evidence.readers.naming.machines import machine_name
from supportable.evidence.readers.naming.windows_releases import IS_SERVER_CORE
from supportable.evidence.readers.parsing.clixml_objects import PowerShellObject, observe_at, printed_object
from supportable.facts.fact import Observation

# If two properties map to the same name, the later one wins.
_WMI_NAMES = {
    "CsName": "CSName",
    "WindowsProductName": "Caption",
    "OsName": "Caption",
    "OsVersion": "Version",
    "OsBuildNumber": "BuildNumber",
    "OsArchitecture": "OSArchitecture",
    "OsServicePackMajorVersion": "ServicePackMajorVersion",
}
_ROLE_NUMBERS = {"StandaloneServer": "2", "MemberServer": "3", "BackupDomainController": "4", "PrimaryDomainController": "5"}


def as_wmi_objects(info: PowerShellObject) -> list[tuple[str, PowerShellObject]]:
    """Return the operating system and the computer, each with its kind."""
    properties: dict[str, tuple[str, int]] = {}  # The text and line of each property.
    for name in info.names:
        value = info.get(name)
        if value is not None and value.text:
            text = value.text if value.truth is None else str(value.truth)
            properties[name] = (text, value.line)
    os_properties = {wmi_name: properties[name] for name, wmi_name in _WMI_NAMES.items() if name in properties}
    computer_properties = {name.removeprefix("Cs"): cell for name, cell in properties.items() if name.startswith("Cs")}
    role, line = computer_properties.get("DomainRole", ("", 0))
    if role in _ROLE_NUMBERS:
        computer_properties["DomainRole"] = (_ROLE_NUMBERS[role], line)
        computer_properties.setdefault("PartOfDomain", (str(role != "StandaloneServer"), line))
    return [
        ("operating-system", printed_object(info.file, os_properties)),
        ("computer-system", printed_object(info.file, computer_properties)),
    ]


def observe_other_properties(info: PowerShellObject) -> Iterator[Observation]:
    """Yield the facts that neither of those objects has."""
    machine = machine_name(info.word("CsName"))
    installation = info.get("WindowsInstallationType")
    if installation is not None and installation.text in IS_SERVER_CORE:
        place = "Get-ComputerInfo WindowsInstallationType"
        yield observe_at("nodes.os.server_core", IS_SERVER_CORE[installation.text], installation, place, machine)
    running = info.get("DeviceGuardSecurityServicesRunning")
    # JSON has the number of the service.
    if running is not None and {"CredentialGuard", "1"}.intersection(running.members()[0]):
        yield observe_at("nodes.credential_guard", True, running, "Get-ComputerInfo DeviceGuardSecurityServicesRunning", machine)
