"""Maps Windows captions, build numbers, SKUs and role numbers to values of `nodes.os.*` and `nodes.domain_role`.

A caption is the name that Windows gives itself, such as `Microsoft Windows Server 2019 Standard`.
Clients and semi-annual releases share build numbers with servers, so the caption takes precedence.
"""

import re
from collections.abc import Iterator
from typing import NamedTuple

from supportable.facts.catalogue import per_catalogue
from supportable.facts.fact import Observation, Source
from supportable.facts.field_names import OS_RELEASE
from supportable.facts.fields import FIELDS
from supportable.facts.shown_releases import ShownBy, shown_releases

# Win32_OperatingSystem.OperatingSystemSKU: https://learn.microsoft.com/windows/win32/cimwin32prov/win32-operatingsystem
EDITIONS_BY_SKU = {7: "standard", 8: "datacenter", 10: "enterprise"}

# Win32_ComputerSystem.DomainRole; 0 and 1 are workstations. A read-only domain controller says 4 as well.
DOMAIN_ROLES = {2: "stand-alone-server", 3: "member-server", 4: "domain-controller", 5: "domain-controller"}

# Least value of Release under HKLM\SOFTWARE\Microsoft\NET Framework Setup\NDP\v4\Full for each version: Microsoft,
# "Determine which .NET Framework versions are installed"; microsoft/CSS-Exchange, Get-NETFrameworkVersion.ps1, commit ae8aa973.
_DOTNET = (
    (378389, "4.5"), (378675, "4.5.1"), (379893, "4.5.2"), (393295, "4.6"), (394254, "4.6.1"), (394802, "4.6.2"),
    (460798, "4.7"), (461308, "4.7.1"), (461808, "4.7.2"), (528040, "4.8"), (533320, "4.8.1"),
)  # fmt: skip

DOMAIN_ROLE_WORDS = {
    "stand-alone server": "stand-alone-server",
    "standalone server": "stand-alone-server",
    "member server": "member-server",
    "backup domain controller": "domain-controller",
    "primary domain controller": "domain-controller",
    "additional/backup domain controller": "domain-controller",
}
"""The domain roles by lower-case name, as in Ansible's Windows setup module and `systeminfo` (OS Configuration)."""

WINDOWS_EVALUATION = "uses.windows-evaluation"
AZURE_LOCAL = "azure-local"
"""It shares build numbers with Windows Server, so only its caption identifies it."""

WORKSTATION, DOMAIN_CONTROLLER, SERVER = 1, 2, 3
"""Win32_OperatingSystem.ProductType."""

_TRADEMARKS = re.compile(r"®|™|\((?:R|TM)\)", re.IGNORECASE)
# The groups are the year, ` R2`, and `2000` for Windows 2000.
_SERVER = re.compile(r"Windows (?:Server ([0-9]{4})\b,?( R2\b)?|(2000)\b(?! Professional))", re.IGNORECASE)
_AZURE_LOCAL = re.compile(r"(?:Microsoft )?Azure (?:Stack HCI|Local)\b", re.IGNORECASE)
_EVALUATION = re.compile(r"\bEvaluation\b", re.IGNORECASE)
_EDITION = re.compile(r"\b(Standard|Enterprise|Datacenter|Advanced Server|Web)\b", re.IGNORECASE)

IS_SERVER_CORE = {"Server": False, "Server Core": True}
"""By the value `InstallationType` of Windows' registry key `CurrentVersion`."""


class ServerBuild(NamedTuple):
    """A version such as 10.0.20348, and the release of Windows Server that has it."""

    version: str
    release: str


@per_catalogue
def server_builds() -> dict[int, ServerBuild]:
    """Return the releases of the packs by their build numbers."""
    return {int(entry.text.rpartition(".")[2]): ServerBuild(entry.text, entry.release) for entry in shown_releases(ShownBy.BUILD)}


def functional_levels() -> dict[str, str]:
    """Return the release for each `ClusterFunctionalLevel`."""
    return {entry.text: entry.release for entry in shown_releases(ShownBy.FUNCTIONAL_LEVEL)}


def dotnet_of(release: int) -> str | None:
    """Return the version of .NET Framework that a Release number stands for, `None` before 4.5.

    >>> dotnet_of(528049)
    '4.8'
    """
    return next((version for least, version in reversed(_DOTNET) if release >= least), None)


def windows_release_in(caption: str) -> str | None:
    """Return the server release that a caption names, `None` if it names none.

    >>> windows_release_in("Microsoft(R) Windows(R) Server 2003, Enterprise Edition")
    'windows-server-2003'
    >>> windows_release_in("Microsoft Windows 10 Pro") is None
    True
    """
    if _AZURE_LOCAL.match(_without_trademarks(caption)):
        return AZURE_LOCAL
    match = _SERVER.search(_without_trademarks(caption))
    if match is None:
        return None
    if match[3]:
        return "windows-2000"
    release = f"windows-server-{match[1]}" + ("-r2" if match[2] else "")
    return release if release in FIELDS[OS_RELEASE].values else None


def edition_in(caption: str) -> str | None:
    """Return the edition that the caption of a Windows server names.

    >>> edition_in("Microsoft Windows 2000 Advanced Server")
    'advanced-server'
    """
    match = _EDITION.search(_without_trademarks(caption)) if windows_release_in(caption) else None
    return match[1].casefold().replace(" ", "-") if match else None


def observe_evaluation(caption: str, source: Source) -> list[Observation]:
    """Return the fact that a caption names an evaluation version of Windows Server, if it does."""
    if _EVALUATION.search(caption) and windows_release_in(caption) not in (None, AZURE_LOCAL):
        return [Observation(WINDOWS_EVALUATION, True, source)]
    return []


def observe_caption(caption: str, source: Source, machine: str) -> Iterator[Observation]:
    """Yield the release and edition in the caption of a Windows server, and that it is an evaluation version."""
    yield from observe_evaluation(caption, source)
    for field, value in (("nodes.os.release", windows_release_in(caption)), ("nodes.os.edition", edition_in(caption))):
        if value is not None:
            yield Observation(field, value, source, machine, written=caption)


def architecture_of(written: str, caption: str) -> str | None:
    """Return `nodes.os.architecture` for OSArchitecture. Itanium and x64 are both `64-bit`, so the caption distinguishes them.

    >>> architecture_of("64-bit", "Microsoft Windows Server 2016 Datacenter")
    'x64'
    """
    if re.search(r"\bARM", written, re.IGNORECASE):
        return "arm64"
    if re.search(r"\b64\b", written):
        return "itanium" if "itanium" in caption.casefold() else "x64"
    return "x86" if re.search(r"\b32\b", written) else None


def _without_trademarks(caption: str) -> str:
    return " ".join(_TRADEMARKS.sub(" ", caption).replace(" ,", ",").split()).replace(" ,", ",")
