"""Maps PowerShell objects to observations, for all four formats: CLIXML, JSON, CSV and printed text.

The reader of each format passes pairs of a kind and an object, such as `("node", one row of Get-ClusterNode)`. This module groups
them by kind, and hands them to the modules that know Windows, Exchange, SQL Server and vSphere.

Output with several Exchange servers covers an organisation and does not show which are cluster nodes, so it gives no node facts.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence

from supportable.evidence.readers.databases.sql_server_objects import sql_server_facts
from supportable.evidence.readers.exchange import clixml_exchange as exchange
from supportable.evidence.readers.exchange.exchange_copies import database_copy_facts
from supportable.evidence.readers.exchange.health_checker_objects import health_checker_facts
from supportable.evidence.readers.marks import ONLY_SERVER_LABEL, label_with_server
from supportable.evidence.readers.naming.installed_programs import list_windows_programs
from supportable.evidence.readers.parsing.clixml_objects import PowerShellObject, observe_at
from supportable.evidence.readers.parsing.completeness import valid_for_partial_text
from supportable.evidence.readers.platforms.vsphere import guest_memory_facts, vsphere_host_facts
from supportable.evidence.readers.reader import ConditionalObservation, GroupName, ReaderOutput
from supportable.evidence.readers.windows import clixml_windows as windows
from supportable.evidence.readers.windows.active_directory import directory_facts
from supportable.evidence.readers.windows.cluster_roles import cluster_role_facts
from supportable.evidence.readers.windows.computer_info import as_wmi_objects, observe_other_properties
from supportable.evidence.readers.windows.failover_cluster import failover_cluster_facts
from supportable.evidence.readers.windows.node_views import list_field_parts
from supportable.evidence.readers.windows.service_lists import service_facts
from supportable.evidence.readers.windows.windows_settings import read_object_signs
from supportable.evidence.readers.windows.windows_software_objects import driver_signature_facts, feature_facts, software_facts
from supportable.evidence.readers.windows.windows_storage import application_storage_facts, storage_facts
from supportable.facts.fact import THIS_MACHINE, Observation, Source

ObjectsByKind = Mapping[str, Sequence[PowerShellObject]]
"""The objects of one output by kind (`powershell_kinds`); a missing kind gives an empty list."""
_GROUP_PROPERTIES = (
    ("availability-group", "Name"),
    ("mailbox-server", "DatabaseAvailabilityGroup"),
    ("sql-group", "Name"),
    ("sql-group", "AvailabilityGroup"),
    ("sql-replica", "AvailabilityGroup"),
)


def observe_objects(ps_objects: Iterable[tuple[str, PowerShellObject]]) -> Iterator[ReaderOutput]:
    """Yield the facts from the objects of one output, each given with its kind."""
    objects: defaultdict[str, list[PowerShellObject]] = defaultdict(list)
    for kind, ps_object in ps_objects:
        objects[kind].append(ps_object)
        if kind == "computer-info":
            for own_kind, part in as_wmi_objects(ps_object):
                objects[own_kind].append(part)
    yield from _exchange_facts(objects)
    yield from _windows_facts(objects)
    yield from failover_cluster_facts(objects)
    yield from cluster_role_facts(objects["resource"])
    yield from directory_facts(objects)
    yield from storage_facts(objects)
    yield from application_storage_facts(objects)
    yield from list_field_parts(objects)
    yield from read_object_signs(objects)
    yield from sql_server_facts(objects)
    yield from vsphere_host_facts(objects["vsphere-host"])
    yield from _group_names(objects)


def observe_rows(ps_objects: Sequence[tuple[str, PowerShellObject]], *, whole: bool) -> Iterator[ReaderOutput]:
    """Yield the facts of printed or CSV objects. Unless the text is `whole`, there are no complete lists, counts or absences.

    Other Exchange servers may have been cut off, so a single server is not assumed to be a cluster node.
    """
    servers = [ps_object for kind, ps_object in ps_objects if kind == "exchange-server"]
    if len(servers) == 1 and (name := exchange.server_name(servers[0])):
        # Mark the server's facts, so that a later step can pick its availability group among several.
        server_facts = exchange.exchange_server_facts(servers[0], f"Get-ExchangeServer {name}", None)
        yield from (ConditionalObservation(ONLY_SERVER_LABEL, name, entry.source) for entry in server_facts)
    facts = observe_objects(ps_objects)
    if servers:
        facts = (entry for entry in facts if not isinstance(entry, Observation) or entry.item is None)
    if whole:
        yield from facts
        return
    # A host whose line was not recognised may have another version.
    facts = (entry for entry in facts if not isinstance(entry, Observation) or entry.field != "nodes.hypervisor_version")
    yield from valid_for_partial_text(facts)


def _group_names(objects: ObjectsByKind) -> Iterator[GroupName]:
    for kind, key in _GROUP_PROPERTIES:
        for ps_object in objects[kind]:
            name = ps_object.get(key)
            if name is not None and name.text:
                yield GroupName(name.text.strip(), Source(name.file, name.line))


def _exchange_facts(objects: ObjectsByKind) -> Iterator[ReaderOutput]:
    for result in objects["health-checker"]:
        yield from health_checker_facts(result)
    servers = objects["exchange-server"]
    for server in servers:
        name = exchange.server_name(server)
        facts = exchange.exchange_server_facts(server, f"Get-ExchangeServer {name}".rstrip(), name if len(servers) == 1 else None)
        yield from facts if len(servers) == 1 else label_with_server(name, facts)
    for server in objects["mailbox-server"]:
        name = exchange.server_name(server)
        facts = exchange.mailbox_server_facts(server, f"Get-MailboxServer {name}".rstrip())
        yield from facts if len(objects["mailbox-server"]) == 1 else label_with_server(name, facts)
    yield from exchange.dag_facts(objects["availability-group"])
    yield from database_copy_facts(objects["database-copy"])
    for health in objects["service-health"][:1]:
        # One object for each role that the server has.
        yield observe_at("workload.product", "exchange-server", health, "Test-ServiceHealth")
    for setup in filter(exchange.is_setup_file, objects["file-version"]):
        yield from exchange.setup_file_facts(setup, "ExSetup.exe", THIS_MACHINE)


def _windows_facts(objects: ObjectsByKind) -> Iterator[ReaderOutput]:
    for system in objects["operating-system"]:
        yield from windows.operating_system_facts(system, "Win32_OperatingSystem", windows.named_machine(system, "CSName"))
    for system in objects["computer-system"]:
        yield from windows.computer_system_facts(system, "Win32_ComputerSystem", windows.named_machine(system, "Name"))
    yield from service_facts(objects["service"])
    yield from software_facts(objects["service"], objects["driver"])
    yield from driver_signature_facts(objects["driver-signature"])
    yield from feature_facts(objects["feature"])
    yield from list_windows_programs(objects["program"])
    for kind, observe in (
        ("computer-info", observe_other_properties),
        ("enclosure", windows.enclosure_facts),
        ("feature", windows.cluster_feature_facts),
        ("device-guard", windows.device_guard_facts),
        ("forest", windows.forest_facts),
        ("guest-memory", guest_memory_facts),
        ("registry-key", windows.dotnet_facts),
    ):
        for ps_object in objects[kind]:
            yield from observe(ps_object)
