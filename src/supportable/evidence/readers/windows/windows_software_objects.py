"""Extracts third-party software and features from `Get-Service`, Win32_Service, Win32_SystemDriver and `Get-WindowsFeature` objects.

A running service with the display name "Tanium Client" gives the software Tanium. Names are also looked up in the packs' table of
*signs*, which says what a service, driver or feature shows about a system.

A service's command line and account are never read. The collector adds `Company` and `HasDevice` to each driver.
"""

from collections.abc import Iterator, Sequence

from supportable.evidence.readers.naming.signs import NamedResource, read_signs
from supportable.evidence.readers.parsing.clixml_objects import PowerShellObject, observe_at
from supportable.evidence.readers.reader import INSTALLED, ConditionalObservation
from supportable.evidence.readers.windows.service_lists import service_state
from supportable.evidence.readers.windows.windows_software import SoftwareEntry, product_of, read_service_signs, software_in
from supportable.facts.component_tables import NameKind
from supportable.facts.fact import THIS_MACHINE, Observation, Source

# JSON has the numbers of ServiceStartMode and InstallState.
_START_TYPES = {"4": "Disabled"}
_INSTALL_STATES = {"0": "Available", "1": "Installed"}
# It coordinates all scans of Forefront Security for Exchange Server (Microsoft TechNet, bb795139).
_FOREFRONT_SERVICE = "fsccontroller"
_FOREFRONT = "workload.forefront_security"
_SIGNED = "nodes.storage_drivers_signed"
_EXCHANGE = ("exchange-server",)


def software_facts(
    services: Sequence[PowerShellObject], drivers: Sequence[PowerShellObject]
) -> Iterator[Observation | ConditionalObservation]:
    """Yield the components and the signs among the services and drivers of one output."""
    entries = [_make_software_entry(NameKind.SERVICE, service) for service in services]
    # The two WMI classes have the same properties, so a selection of them may be either.
    for driver in drivers:
        kind = NameKind.SERVICE if ".exe" in driver.word("PathName").casefold() else NameKind.DRIVER
        entries.append(_make_software_entry(kind, driver))
    yield from software_in(entries)
    yield from _cluster_parts(drivers)
    yield from _hint_at_forefront(services)
    yield from read_service_signs(map(_named_service, services))
    driver_entries = [entry for entry in entries if entry.trace == NameKind.DRIVER]
    yield from read_signs("driver", [(entry.name, entry.source) for entry in driver_entries if entry.is_running])


def feature_facts(feature_objects: Sequence[PowerShellObject]) -> Iterator[Observation | ConditionalObservation]:
    """Yield what the features show by their signs. Each has the parameter `state`."""
    states = ((feature, feature.word("InstallState")) for feature in feature_objects)
    named_features = (
        NamedResource(feature.word("Name"), _source(feature), {"state": _INSTALL_STATES.get(state, state)}) for feature, state in states
    )
    return read_signs("feature", named_features)


def driver_signature_facts(drivers: Sequence[PowerShellObject]) -> Iterator[Observation]:
    """Yield that storage drivers are signed if all drivers are, and the opposite only for a driver of known storage software."""
    place = "Get-AuthenticodeSignature Status"
    if {driver.word("Status") for driver in drivers} == {"Valid"}:
        yield observe_at(_SIGNED, True, drivers[0], place, THIS_MACHINE)._replace(from_absence=True)
    # A driver may be signed in a catalogue file only. It looks unsigned unless this PowerShell reads those.
    if not any(driver.word("SignatureType") == "Catalog" for driver in drivers):
        return
    for driver in drivers:
        product = product_of(_make_software_entry(NameKind.DRIVER, driver)) if driver.word("Status") == "NotSigned" else None
        if product and "storage-software" in product.kinds:
            yield observe_at(_SIGNED, False, driver, place, THIS_MACHINE)


def _cluster_parts(drivers: Sequence[PowerShellObject]) -> Iterator[Observation]:
    """Yield that the node has third-party cluster parts, if our collector found a running antivirus or storage driver.

    Their absence is never concluded, because an unknown driver may be one of them.
    """
    for driver in drivers:
        if not driver.is_collected_as("Win32_SystemDriver") or service_state(driver) != "Running":
            continue
        product = product_of(_make_software_entry(NameKind.DRIVER, driver))
        if product and product.issuer != "microsoft" and {"antivirus", "storage-software"} & set(product.kinds):
            yield observe_at("nodes.third_party_cluster_parts", True, driver, f"driver of {product.name}", THIS_MACHINE)
            return


def _hint_at_forefront(services: Sequence[PowerShellObject]) -> Iterator[ConditionalObservation]:
    """Yield whether Forefront runs, as a hint that counts only on an Exchange cluster.

    "No" needs our collector's unfiltered list. It has the lowest rank, so that a node which has Forefront overrules it.
    """
    by_name = {_name(service).casefold(): service for service in services}
    if _FOREFRONT_SERVICE in by_name:
        controller = by_name[_FOREFRONT_SERVICE]
        if service_state(controller) == "Running":
            yield ConditionalObservation(_FOREFRONT, True, _source(controller), applications=_EXCHANGE)
    elif services and "" not in by_name and services[0].is_collected_as("Get-Service"):
        source = Source(services[0].file, services[0].line, "no FSCController in Get-Service")
        yield ConditionalObservation(_FOREFRONT, False, source, rank=INSTALLED, applications=_EXCHANGE, from_absence=True)


def _name(ps_object: PowerShellObject) -> str:
    return ps_object.word("Name") or ps_object.word("ServiceName")


def _source(ps_object: PowerShellObject) -> Source:
    return Source(ps_object.file, (ps_object.get("Name") or ps_object).line)


def _make_software_entry(trace: NameKind, ps_object: PowerShellObject) -> SoftwareEntry:
    is_driver = trace == NameKind.DRIVER
    return SoftwareEntry(
        trace=trace,
        name=_name(ps_object),
        source=_source(ps_object),
        is_running=service_state(ps_object) == "Running",
        title=ps_object.word("DisplayName"),
        company=ps_object.word("Company").strip(),
        path=ps_object.word("PathName") if is_driver else "",
        has_device=ps_object.word("HasDevice") == "true",
    )


def _named_service(service: PowerShellObject) -> NamedResource:
    start = service.word("StartType") or service.word("StartMode")
    return NamedResource(_name(service), _source(service), {"state": service_state(service), "start": _START_TYPES.get(start, start)})
