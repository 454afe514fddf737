"""Extracts facts about a Windows machine from WMI objects such as Win32_OperatingSystem, and from a few cmdlets and registry keys.

An operating system with `Caption: Microsoft Windows Server 2019 Standard` gives that release and edition. Each public function takes
one kind of object. `command` says where the object is from, for citing it, and `machine` is the node that the facts are about.

HypervisorPresent is ignored, because it is also true on physical hosts that run a hypervisor.
"""

import re
from collections.abc import Iterator

from supportable.evidence.readers.naming import windows_releases
from supportable.evidence.readers.naming.hypervisors import cloud_of_chassis, observe_platform
from supportable.evidence.readers.naming.machines import machine_name, short_printable_text
from supportable.evidence.readers.naming.windows_releases import AZURE_LOCAL, windows_release_in
from supportable.evidence.readers.parsing.clixml_objects import PowerShellObject, observe_at, text_of
from supportable.evidence.readers.parsing.texts import SourcedText
from supportable.facts.fact import ABSENT, Observation, Source
from supportable.facts.fields import FIELDS


def named_machine(ps_object: PowerShellObject, *names: str) -> str:
    """Return the host name from the first of these properties that has one, or else from those that remoting and WMI add."""
    return machine_name(*(value.text for value in map(ps_object.get, (*names, "PSComputerName", "__SERVER")) if value is not None))


def operating_system_facts(system: PowerShellObject, command: str, machine: str) -> Iterator[Observation]:
    """Yield the facts from one Win32_OperatingSystem object."""
    product_type = system.get("ProductType")
    if product_type is None or product_type.number != windows_releases.WORKSTATION:
        yield from _release_facts(system, command, machine)
        yield from _edition_facts(system, command, machine)
    if product_type is not None and product_type.number == windows_releases.DOMAIN_CONTROLLER:
        yield observe_at("nodes.domain_role", "domain-controller", product_type, f"{command}.ProductType", machine)
    version = system.get("Version")
    if version is not None and re.fullmatch(r"[0-9]{1,3}(\.[0-9]{1,6}){2,3}", version.text or ""):
        yield observe_at("nodes.os.build", _with_revision(version.text or "", system), version, f"{command}.Version", machine)
    service_pack = system.get("ServicePackMajorVersion")
    if service_pack is not None and service_pack.number is not None and 0 <= service_pack.number < 100:
        yield observe_at("nodes.os.service_pack", service_pack.number, service_pack, f"{command}.ServicePackMajorVersion", machine)
    bits = system.get("OSArchitecture")
    if bits is not None:
        architecture = windows_releases.architecture_of(bits.text or "", text_of(system.get("Caption")))
        if architecture is not None:
            yield observe_at("nodes.os.architecture", architecture, bits, f"{command}.OSArchitecture", machine)


def _with_revision(version: str, system: PowerShellObject) -> str:
    """Append the registry's UBR, which the collector adds, on Azure Local: there it identifies the release.

    Elsewhere no rule reads it, and the build would contradict the three numbers that other commands print.
    """
    revision = system.word("UBR")
    is_needed = windows_release_in(system.word("Caption")) == AZURE_LOCAL and version.count(".") == 2
    return f"{version}.{revision}" if is_needed and re.fullmatch("[0-9]{1,6}", revision) else version


def _release_facts(system: PowerShellObject, command: str, machine: str) -> Iterator[Observation]:
    """Yield the release. If the caption and the build number disagree, yield both so that the conflict is reported."""
    caption = system.get("Caption")
    by_caption = windows_release_in(text_of(caption))
    if by_caption == "windows-server-2003":
        by_caption = _release_of_2003(system)
    if caption is not None and by_caption is not None:
        yield observe_at("nodes.os.release", by_caption, caption, f"{command}.Caption", machine)
        yield from windows_releases.observe_evaluation(text_of(caption), Source(caption.file, caption.line, f"{command}.Caption"))

    build = system.get("BuildNumber")
    if build is None or by_caption == AZURE_LOCAL:
        return
    by_build = windows_releases.server_builds().get(build.number or 0)
    if by_build is None or by_build.release == by_caption:
        return
    # Desktops have the same build numbers, so the caption must show a server or, if there is none, the product type.
    if caption is not None:
        is_server = by_caption is not None
    else:
        product_type = system.get("ProductType")
        is_server = product_type is not None and product_type.number in (windows_releases.DOMAIN_CONTROLLER, windows_releases.SERVER)
    if is_server:
        yield observe_at("nodes.os.release", by_build.release, build, f"{command}.BuildNumber", machine)


def _edition_facts(system: PowerShellObject, command: str, machine: str) -> Iterator[Observation]:
    """Yield the edition by the SKU number, and by the caption if that differs."""
    sku, caption = system.get("OperatingSystemSKU"), system.get("Caption")
    by_sku = windows_releases.EDITIONS_BY_SKU.get(sku.number or 0) if sku is not None else None
    by_caption = windows_releases.edition_in(text_of(caption))
    if sku is not None and by_sku is not None:
        yield observe_at("nodes.os.edition", by_sku, sku, f"{command}.OperatingSystemSKU", machine)
    if caption is not None and by_caption is not None and by_caption != by_sku:
        yield observe_at("nodes.os.edition", by_caption, caption, f"{command}.Caption", machine)


def _release_of_2003(system: PowerShellObject) -> str | None:
    """Distinguish Windows Server 2003 from 2003 R2, which differ only in OtherTypeDescription."""
    description = system.get("OtherTypeDescription")
    if description is None:
        return None
    return "windows-server-2003-r2" if (description.text or "").strip().casefold() == "r2" else "windows-server-2003"


def computer_system_facts(system: PowerShellObject, command: str, machine: str) -> Iterator[Observation]:
    """Yield the facts from one Win32_ComputerSystem object."""
    role = system.get("DomainRole")
    if role is not None and role.number in windows_releases.DOMAIN_ROLES:
        yield observe_at("nodes.domain_role", windows_releases.DOMAIN_ROLES[role.number], role, f"{command}.DomainRole", machine)
    member = system.get("PartOfDomain")
    if member is not None and member.truth is False:
        # Domain then holds the name of a workgroup.
        yield observe_at("nodes.domain", ABSENT, member, f"{command}.PartOfDomain", machine)
    elif member is not None and member.truth is True:
        domain = system.get("Domain")
        name = short_printable_text(domain.text) if domain is not None else None
        if domain is not None and name:
            # Domain names are case-insensitive (RFC 4343), and tools capitalise them differently.
            yield observe_at("nodes.domain", name.casefold(), domain, f"{command}.Domain", machine)
    yield from _hardware_facts(system, command, machine)


def _hardware_facts(system: PowerShellObject, command: str, machine: str) -> Iterator[Observation]:
    """Yield what the manufacturer and model show and, for a virtual machine, its number of processors."""
    vendor, model = system.get("Manufacturer"), system.get("Model")
    if vendor is None or model is None:
        return
    vendor_name = SourcedText(text_of(vendor), Source(vendor.file, vendor.line, f"{command}.Manufacturer"))
    model_name = SourcedText(text_of(model), Source(model.file, model.line, f"{command}.Model"))
    facts = list(observe_platform(vendor_name, model_name, machine))
    yield from facts
    is_virtual = any(fact.field == "nodes.virtual" and fact.value is True for fact in facts)
    count = system.get("NumberOfLogicalProcessors")
    if count is None or count.number is None:
        return
    if is_virtual and 0 < count.number < 10_000:
        yield observe_at("nodes.virtual_processors", count.number, count, f"{command}.NumberOfLogicalProcessors", machine)


def enclosure_facts(chassis: PowerShellObject) -> Iterator[Observation]:
    """Yield the cloud that the asset tag of Win32_SystemEnclosure names."""
    source = Source(chassis.file, (chassis.get("SMBIOSAssetTag") or chassis).line, "Win32_SystemEnclosure.SMBIOSAssetTag")
    return cloud_of_chassis(SourcedText(chassis.word("SMBIOSAssetTag"), source), named_machine(chassis))


def cluster_feature_facts(feature: PowerShellObject) -> Iterator[Observation]:
    """Yield whether Windows' own cluster feature is installed; its tools (RSAT-Clustering) are another feature."""
    name, state = feature.get("Name"), feature.get("InstallState")
    if name is None or state is None or text_of(name).casefold() != "failover-clustering":
        return
    installed = {"Installed": True, "Available": False}.get(state.text or "")
    if installed is not None:
        place = "Get-WindowsFeature Failover-Clustering.InstallState"
        yield observe_at("nodes.failover_clustering_installed", installed, state, place, _queried_server(feature))


def device_guard_facts(guard: PowerShellObject) -> Iterator[Observation]:
    """Yield whether Credential Guard runs: 1 among the running services (learn.microsoft.com, Win32_DeviceGuard)."""
    running = guard.get("SecurityServicesRunning")
    if running is None or running.is_nil:
        return
    if printed_list := re.fullmatch(r"\{([0-9, ]*)\}", text_of(running)):  # "{1, 2}"
        numbers = printed_list[1].replace(" ", "").split(",")
    elif running.is_string:
        return
    else:
        numbers = [str(value.number) for value in running.items()]
    if all(number.isdigit() for number in numbers):
        machine = named_machine(guard)
        yield observe_at("nodes.credential_guard", "1" in numbers, running, "Win32_DeviceGuard.SecurityServicesRunning", machine)


def forest_facts(settings: PowerShellObject) -> Iterator[Observation]:
    """Yield the functional level of a forest, which is called `Windows2016Forest` (Get-ADForest, ForestMode)."""
    mode = settings.get("ForestMode")
    match = re.fullmatch(r"Windows(20[0-9]{2})(R2)?Forest", text_of(mode))
    if match is None:
        return
    release = f"windows-server-{match[1]}{'-r2' if match[2] else ''}"
    if mode is not None and release in FIELDS["directory.forest_functional_level"].values:
        yield observe_at("directory.forest_functional_level", release, mode, "Get-ADForest.ForestMode")


def dotnet_facts(key: PowerShellObject) -> Iterator[Observation]:
    """Yield the version of .NET Framework from the registry key `NDP\\v4\\Full`."""
    release = key.get("Release")
    if release is None or key.word("PSChildName").casefold() != "full":
        return
    if version := windows_releases.dotnet_of(release.number or 0):
        yield observe_at("nodes.dotnet", version, release, "registry value Release", named_machine(key))


def _queried_server(feature: PowerShellObject) -> str:
    """Return the queried machine, which appears only in each feature's class metadata."""
    metadata = feature.at("ServerComponentDescriptor", "__ClassMetadata")
    entries = metadata.items() if metadata is not None else ()
    names = [entry.get("ServerName") for entry in entries]
    return machine_name(*(name.text for name in names if name is not None))
