"""Extracts facts from `Get-ExchangeServer`, `Get-MailboxServer`, `Get-DatabaseAvailabilityGroup` and the `ExSetup.exe` version.

A server with `AdminDisplayVersion: Version 15.2 (Build 858.5)` gives Exchange 2019, that build and its cumulative update.
The parameter `command` says where an object is from, for citing it. `machine` is the node that the facts are about.

AdminDisplayVersion identifies only the cumulative update; the file version also reflects security updates. A `Nil`
DatabaseAvailabilityGroup means that the server is in no group, whereas a missing property means unknown.
"""

import re
from collections.abc import Iterator, Sequence

from supportable.evidence.readers.exchange.exchange_builds import ExchangeBuild, parse_exchange_build
from supportable.evidence.readers.naming.machines import machine_name, short_printable_text
from supportable.evidence.readers.parsing.clixml_objects import PowerShellObject, observe_at
from supportable.evidence.readers.parsing.completeness import observe_nodes
from supportable.evidence.readers.reader import ConditionalObservation, ExchangeGroupRecord
from supportable.evidence.readers.windows.windows_settings import read_object_signs
from supportable.facts.fact import ABSENT, NameList, Observation, Source, SourceKind

# The texts of Microsoft.Exchange.Data.ServerEditionType that have a value in `workload.edition`.
EDITIONS = {
    "Standard": "standard",
    "Enterprise": "enterprise",
    "StandardEvaluation": "standard-evaluation",
    "EnterpriseEvaluation": "enterprise-evaluation",
    "Coexistence": "coexistence",
}

# Since Exchange 2016, every known build belongs to a cumulative update.
_WITHOUT_SERVICE_PACKS = (15, 1)

# Set-DatabaseAvailabilityGroup, -DatacenterActivationMode.
_ACTIVATION_MODES = {"Off": False, "DagOnly": True}


def exchange_server_facts(server: PowerShellObject, command: str, machine: str | None) -> Iterator[Observation]:
    """Yield the facts of a `Get-ExchangeServer` object. `machine` is `None` unless the server is known to be a cluster node.

    Domain is ignored: it is only the DNS suffix, which an Edge server outside any domain also has.
    """
    yield from _version_facts(server, f"{command}.AdminDisplayVersion")
    edition = server.get("Edition")
    if edition is not None and edition.text in EDITIONS:
        yield observe_at("workload.edition", EDITIONS[edition.text], edition, f"{command}.Edition")
    if machine is not None:
        yield from _node_facts(server, command, machine)


def _node_facts(server: PowerShellObject, command: str, machine: str) -> Iterator[Observation]:
    """Yield the roles, the release and the Active Directory site of a server that is a cluster node."""
    role = server.get("ServerRole")
    if role is not None:
        roles = {name.strip() for name in (role.text or "").split(",")} - {"", "None"}
        if roles and all(name.isalpha() for name in roles):
            yield observe_at("nodes.only_mailbox_role", roles == {"Mailbox"}, role, f"{command}.ServerRole", machine)
    # Since 2013, ServerRole shows only `Mailbox` for a server that also has this role, so the dedicated property is needed.
    messaging = server.get("IsUnifiedMessagingServer")
    if messaging is not None and messaging.truth is not None:
        yield observe_at("nodes.unified_messaging", messaging.truth, messaging, f"{command}.IsUnifiedMessagingServer", machine)
    version = server.get("AdminDisplayVersion")
    build = _build_of(version) if version is not None else None
    if version is not None and build is not None and build.release is not None:
        yield observe_at("nodes.workload_release", build.release, version, f"{command}.AdminDisplayVersion", machine)
    site = server.at("Site", "Name")
    if site is not None and (site_name := short_printable_text(site.text)):
        yield observe_at("nodes.ad_site", site_name, site, f"{command}.Site.Name", machine)


def mailbox_server_facts(server: PowerShellObject, command: str) -> Iterator[Observation]:
    """Yield the facts from one `Get-MailboxServer` object."""
    yield from _version_facts(server, f"{command}.AdminDisplayVersion")
    group = server.get("DatabaseAvailabilityGroup")
    if group is None:
        return
    place = f"{command}.DatabaseAvailabilityGroup"
    if group.is_nil:
        yield observe_at("workload.topology", ABSENT, group, place)
    elif (group.text or "").strip():
        yield observe_at("workload.topology", "database-availability-group", group, place)


def dag_facts(groups: Sequence[PowerShellObject]) -> Iterator[Observation | NameList | ExchangeGroupRecord]:
    """Yield the facts of `Get-DatabaseAvailabilityGroup`.

    With several groups, each fact is wrapped in an `ExchangeGroupRecord`, and a later step picks the user's group by other evidence.
    """
    if len(groups) == 1:
        yield from _group_facts(groups[0])
        return
    for group in groups:
        members, _ = _member_names(group)
        facts: tuple[Observation | NameList | ConditionalObservation, ...] = (
            *_group_facts(group),
            *read_object_signs({"availability-group": [group]}),
        )
        for entry in facts:
            yield ExchangeGroupRecord(machine_name(group.word("Name")), tuple(members), entry, entry.source)


def _group_facts(group: PowerShellObject) -> Iterator[Observation | NameList]:
    command = "Get-DatabaseAvailabilityGroup"
    yield observe_at("workload.topology", "database-availability-group", group, command)
    mode = group.get("DatacenterActivationMode")
    if mode is not None and mode.text in _ACTIVATION_MODES:
        yield observe_at("cluster.dac_mode", _ACTIVATION_MODES[mode.text], mode, f"{command}.DatacenterActivationMode")
    names, whole = _member_names(group)
    servers = _get_servers(group) or group
    yield from observe_nodes(names, Source(servers.file, servers.line, SourceKind.DAG_MEMBERS.value), whole=whole)
    witness = group.get("WitnessServer")
    if witness is None:
        return
    witness_host = machine_name((witness.text or "").partition(".")[0]).casefold()
    is_member = witness_host in {member.partition(".")[0].casefold() for member in names}
    # Only a complete list shows that the witness is no member.
    if witness_host and (is_member or whole):
        yield observe_at("cluster.witness.is_member", is_member, witness, f"{command}.WitnessServer")


def _get_servers(group: PowerShellObject) -> PowerShellObject | None:
    # The default table output calls this column MemberServers.
    return group.get("Servers") or group.get("MemberServers")


def _member_names(group: PowerShellObject) -> tuple[list[str], bool]:
    """Return the names of a group's servers, and whether the list is complete."""
    servers = _get_servers(group)
    if servers is None:
        return [], False
    paths, whole = servers.members()
    names = [machine_name(_last_part(path)) for path in paths]
    is_complete = whole and all(names)
    return [name for name in names if name], is_complete


def _last_part(path: str) -> str:
    return re.split(r"[/\\]", path)[-1]


def setup_file_facts(file: PowerShellObject, command: str, machine: str) -> Iterator[Observation]:
    """Yield the facts from the version of `ExSetup.exe`."""
    version = file.get("FileVersion")
    build = parse_exchange_build(version.text or "") if version is not None else None
    if version is None or build is None:
        return
    place = f"{command}.FileVersion"
    yield from _product_facts(build, version, place)
    yield from _update_facts(build, version, place)
    if file.is_collected_as("ExSetup") and build[:2] >= _WITHOUT_SERVICE_PACKS and build.cumulative_update is not None:
        yield observe_at("workload.service_pack", 0, version, place)
    yield observe_at("nodes.workload_build", str(build), version, place, machine)
    if build.release is not None:
        yield observe_at("nodes.workload_release", build.release, version, place, machine)


def is_setup_file(file: PowerShellObject) -> bool:
    """Return whether an object describes `ExSetup.exe`."""
    names = (file.get("OriginalFilename"), file.get("InternalName"), file.get("FileName"))
    paths = [name.text for name in names if name is not None]
    return any(_last_part(path).casefold() == "exsetup.exe" for path in paths if path)


def server_name(server: PowerShellObject) -> str:
    """Return the server name of a `Get-ExchangeServer` or `Get-MailboxServer` object."""
    return machine_name(*(name.text for name in (server.get("Name"), server.get("Fqdn")) if name is not None))


def _version_facts(server: PowerShellObject, place: str) -> Iterator[Observation]:
    version = server.get("AdminDisplayVersion")
    build = _build_of(version) if version is not None else None
    if version is None or build is None:
        # The default table cuts the version short.
        yield observe_at("workload.product", "exchange-server", server, place)
        return
    yield from _product_facts(build, version, place)
    yield observe_at("workload.build", str(build), version, place)
    yield from _update_facts(build, version, place)


def _build_of(version: PowerShellObject) -> ExchangeBuild | None:
    """Parse the version from its text, or else from its numeric properties."""
    build = parse_exchange_build(version.text or "")
    if build is not None:
        return build
    parts = [version.get(name) for name in ("Major", "Minor", "Build", "Revision")]
    return parse_exchange_build(".".join(str(part.number) if part is not None else "" for part in parts))


def _product_facts(build: ExchangeBuild, cited: PowerShellObject, place: str) -> Iterator[Observation]:
    yield observe_at("workload.product", "exchange-server", cited, place)
    if build.release is not None:
        yield observe_at("workload.release", build.release, cited, place)


def _update_facts(build: ExchangeBuild, cited: PowerShellObject, place: str) -> Iterator[Observation]:
    """Yield the update levels of a build, if the build is in the tables."""
    for field, number in (
        ("workload.cumulative_update", build.cumulative_update),
        ("workload.service_pack", build.service_pack),
        ("workload.update_rollup", build.update_rollup),
    ):
        if number is not None:
            yield observe_at(field, number, cited, place)
