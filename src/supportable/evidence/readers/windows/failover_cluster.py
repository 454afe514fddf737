"""Extracts facts from `Get-Cluster`, `Get-ClusterNode`, `-Quorum`, `-Resource`, `-Group` and `-SharedVolume` objects.

A quorum with `QuorumType: Majority` and `QuorumResource: File Share Witness` gives the model `node-and-file-share-majority` and a
file share as the witness. `word(name)` returns a property's text, or an empty string; `get(name)` returns it with its line.

No sample was available. The types follow the FailoverClusters module as listed in the stubs of dsccommunity/FailoverClusterDsc, and the
cmdlet reference (learn.microsoft.com/powershell/module/failoverclusters).

JSON has the quorum type as a number, and the types changed in Windows Server 2012 R2 (where `Majority` replaced one type per kind of
witness), so the number alone does not determine the model.
"""

import re
from collections.abc import Iterator, Mapping, Sequence

from supportable.evidence.readers.naming.machines import machine_name, short_printable_text
from supportable.evidence.readers.naming.signs import NamedResource, read_signs
from supportable.evidence.readers.naming.windows_releases import functional_levels
from supportable.evidence.readers.parsing.clixml_objects import PowerShellObject, observe_at
from supportable.evidence.readers.parsing.completeness import observe_nodes
from supportable.evidence.readers.reader import ReaderOutput
from supportable.evidence.readers.windows.windows_software import observe_in_use, product_at_start
from supportable.facts.fact import ABSENT, Absence, Observation, Source, Value
from supportable.facts.health import FaultKind, observe_fault
from supportable.facts.named_components import of_product

_KINDS = ("cluster", "node", "quorum", "resource", "group", "network", "shared-volume")
_MODELS = {
    "NodeMajority": "node-majority",
    "NodeAndFileShareMajority": "node-and-file-share-majority",
    "NodeAndDiskMajority": "node-and-disk-majority",
    "DiskOnly": "disk-only",
}
_CORE_GROUP = "Cluster Group"

WORKGROUP = {"Dns": True, "ActiveDirectoryAndDns": False}
"""Whether the cluster was created without Active Directory, by `AdministrativeAccessPoint`."""

_SETTINGS: tuple[tuple[str, str, Mapping[str, Value]], ...] = (
    ("cluster.workgroup", "AdministrativeAccessPoint", WORKGROUP),
    ("cluster.storage_spaces_direct", "S2DEnabled", {"0": False, "1": True}),
)
_ONLINE = ("Online", "2", "")
"""The states of a running resource: by name, as a JSON number, or not shown."""
_OFFLINE_OR_FAILED = ("Offline", "3", "Failed", "4")
_NODE_DOWN = ("Down", "1")

# The default witness names. A printed table shows only the name, not the type.
_DEFAULT_NAMES = (
    (re.compile(r"File Share Witness(?: \(.*\))?"), "File Share Witness"),
    (re.compile(r"Cloud Witness"), "Cloud Witness"),
    (re.compile(r"Cluster Disk [0-9]{1,3}"), "Physical Disk"),
)
_WITNESSES: Mapping[str, str | Absence] = {
    "File Share Witness": "file-share",
    "Physical Disk": "disk",
    "Cloud Witness": "cloud",
    "node-majority": ABSENT,
    "node-and-file-share-majority": "file-share",
    "node-and-disk-majority": "disk",
}
"""The kind of witness, by resource type or else by quorum model."""


def failover_cluster_facts(objects: Mapping[str, Sequence[PowerShellObject]]) -> Iterator[ReaderOutput]:
    """Yield the facts from the objects of one output, which are grouped by kind."""
    cluster_objects = [ps_object for kind in _KINDS for ps_object in objects[kind]]
    if cluster_objects:
        first = min(cluster_objects, key=lambda ps_object: ps_object.line)
        yield observe_at("cluster.service", "mscs", first, "objects of the failover cluster cmdlets")
    for cluster in objects["cluster"]:
        yield from _cluster_facts(cluster)
    for nodes in _split_by_cluster(objects["node"]):
        yield from _observe_node_list(nodes)
    for quorum in objects["quorum"]:
        yield from _quorum_facts(quorum)
    for resource in objects["resource"]:
        yield from _resource_facts(resource)
    yield from _find_offline_nodes(objects["node"])
    yield from _find_failed_witness(objects["quorum"], objects["resource"])
    yield from _resource_signs(objects["resource"])
    yield from _observe_failback(objects["group"])
    for volume in objects["shared-volume"][:1]:
        yield observe_at("cluster.shared_volumes", True, volume, "Get-ClusterSharedVolume")
    # Our collector writes such an object for a command that succeeded and returned nothing.
    for empty_result in objects["no-objects"]:
        if empty_result.word("Command") == "Get-ClusterSharedVolume":
            place = "no volume in Get-ClusterSharedVolume"
            yield observe_at("cluster.shared_volumes", False, empty_result, place)._replace(from_absence=True)
        elif empty_result.word("Command") == "validation":
            yield observe_at("cluster.validation_report", ABSENT, empty_result, "no validation report on this node")


def _split_by_cluster(nodes: Sequence[PowerShellObject]) -> list[Sequence[PowerShellObject]]:
    by_cluster: dict[str, list[PowerShellObject]] = {}
    for node in nodes:
        by_cluster.setdefault(node.word("Cluster").casefold(), []).append(node)
    if "" in by_cluster:
        # A node whose cluster is not shown may belong to any, so all stay together.
        return [nodes]
    return list(by_cluster.values())


def _observe_property(field: str, value: Value, ps_object: PowerShellObject, command: str, name: str) -> Observation:
    """Return the observation for one property, with its original text."""
    return observe_at(field, value, ps_object.get(name) or ps_object, f"{command} {name}")._replace(written=ps_object.word(name))


def _cluster_facts(cluster: PowerShellObject) -> Iterator[Observation]:
    name = short_printable_text(cluster.word("Name"))
    if name is not None:
        yield observe_at("cluster.name", name, cluster.get("Name") or cluster, "Get-Cluster Name")
    if level := functional_levels().get(cluster.word("ClusterFunctionalLevel")):
        yield _observe_property("cluster.functional_level", level, cluster, "Get-Cluster", "ClusterFunctionalLevel")
    for field, property_name, values in _SETTINGS:
        if cluster.word(property_name) in values:
            yield _observe_property(field, values[cluster.word(property_name)], cluster, "Get-Cluster", property_name)


def _observe_node_list(nodes: Sequence[PowerShellObject]) -> Iterator[ReaderOutput]:
    name_or_none = [node.get("Name") or node.get("NodeName") for node in nodes]
    properties = [name for name in name_or_none if name is not None]
    if not properties:
        return
    names = tuple(dict.fromkeys(machine_name(name.text) for name in properties))
    # A single node may have been selected by name.
    whole = len(names) > 1 and len(properties) == len(nodes)
    yield from observe_nodes(names, Source(properties[0].file, properties[0].line, "Get-ClusterNode"), whole=whole)


def _quorum_facts(quorum: PowerShellObject) -> Iterator[Observation]:
    witness = quorum.get("QuorumResource")
    cited_property = quorum.get("QuorumType") or witness
    if cited_property is None:
        return
    quorum_type, witness_type = quorum.word("QuorumType"), _witness_type(quorum)
    model = _quorum_model(quorum_type, witness_type, has_no_witness=witness is not None and witness.is_nil)
    if model is not None and quorum_type:
        written = f"{quorum_type}, {witness_type}" if witness_type else quorum_type
        yield observe_at("cluster.quorum", model, cited_property, "Get-ClusterQuorum QuorumType")._replace(written=written)
    witness_kind = _WITNESSES.get(witness_type or model or "")
    if witness_kind is not None:
        yield observe_at("cluster.witness.kind", witness_kind, cited_property, "Get-ClusterQuorum QuorumResource")


def _quorum_model(quorum_type: str, witness_type: str, *, has_no_witness: bool) -> str | None:
    """Return the value of `cluster.quorum`. The older types name it; with `Majority` or a number, the witness decides.

    >>> _quorum_model("Majority", "File Share Witness", has_no_witness=False)
    'node-and-file-share-majority'
    """
    witness_decides = quorum_type == "Majority" or quorum_type.isdigit()
    if has_no_witness and (witness_decides or not quorum_type):
        return "node-majority"
    if not witness_decides:
        return _MODELS.get(quorum_type)
    if witness_type == "File Share Witness":
        return "node-and-file-share-majority"
    # With a disk, a number could also stand for `DiskOnly`.
    if witness_type == "Physical Disk" and quorum_type == "Majority":
        return "node-and-disk-majority"
    return None


def _witness_type(quorum: PowerShellObject) -> str:
    """Return the witness's resource type, inferring it from the name if only that was printed."""
    witness = quorum.get("QuorumResource")
    if witness is not None and witness.word("ResourceType"):
        return witness.word("ResourceType")
    name = quorum.word("QuorumResource")
    return next((kind for form, kind in _DEFAULT_NAMES if form.fullmatch(name)), "")


def _resource_facts(resource: PowerShellObject) -> Iterator[Observation]:
    kind, group = resource.word("ResourceType"), resource.word("OwnerGroup")
    if kind == "Storage Pool":
        yield _observe_property("cluster.storage_spaces", True, resource, "Get-ClusterResource", "ResourceType")
    if kind == "Distributed Transaction Coordinator" and group:
        where = "in-default-group" if group == _CORE_GROUP else "in-other-group"
        yield _observe_property("cluster.msdtc", where, resource, "Get-ClusterResource", "OwnerGroup")
    # A witness that was replaced may be left behind offline, and a disk votes only as a core resource.
    has_vote = kind.endswith(" Witness") or (kind == "Physical Disk" and resource.word("IsCoreResource") == "true")
    if has_vote and kind in _WITNESSES and resource.word("State") in _ONLINE:
        yield observe_at("cluster.witness.kind", _WITNESSES[kind], resource, "Get-ClusterResource ResourceType")


def _find_offline_nodes(nodes: Sequence[PowerShellObject]) -> Iterator[Observation]:
    for node in nodes:
        name = machine_name(node.word("Name") or node.word("NodeName"))
        if name and node.word("State") in _NODE_DOWN:
            yield observe_fault(FaultKind.OFFLINE_NODE, name, Source(node.file, (node.get("State") or node).line))


def _find_failed_witness(quorums: Sequence[PowerShellObject], resources: Sequence[PowerShellObject]) -> Iterator[Observation]:
    """Yield a witness that is offline or has failed, unless another one has replaced it."""
    witnesses = []
    for quorum in quorums:
        witness = quorum.get("QuorumResource")
        if witness is not None and witness.word("State"):
            witnesses.append(witness)
    if not witnesses:
        # No quorum object shows its witness's state, so look among the resources.
        witnesses = list(filter(_may_be_witness, resources))
    if all(witness.word("State") in _OFFLINE_OR_FAILED for witness in witnesses):
        for witness in witnesses:
            name = short_printable_text(witness.word("Name")) or "unnamed"
            yield observe_fault(FaultKind.FAILED_WITNESS, name, Source(witness.file, (witness.get("State") or witness).line))


def _may_be_witness(resource: PowerShellObject) -> bool:
    kind, is_core = resource.word("ResourceType"), resource.word("IsCoreResource").lower()
    if kind == "Physical Disk":
        # A printed table shows only the group.
        return is_core == "true" or (not is_core and resource.word("OwnerGroup") == _CORE_GROUP)
    return kind in _WITNESSES and is_core != "false"


def _resource_signs(resources: Sequence[PowerShellObject]) -> Iterator[ReaderOutput]:
    """Look up the resources' types in the packs' table of signs, and yield the third-party products that types are named after.

    A sign says what a name shows about a system. It may also ask for all the types in the resource's group (`@group-types`).
    """
    groups = [resource.word("OwnerGroup") or resource.word("Group") for resource in resources]
    types: dict[str, set[str]] = {}
    for resource, group in zip(resources, groups, strict=True):
        types.setdefault(group, set()).add(resource.word("ResourceType"))
    group_types = {group: ",".join(sorted(kinds)) for group, kinds in types.items() if group}
    named_resources = []
    for resource, group in zip(resources, groups, strict=True):
        parameters = {"name": resource.word("Name"), "state": resource.word("State"), "@group-types": group_types.get(group, "")}
        source = Source(resource.file, (resource.get("ResourceType") or resource).line)
        named_resources.append(NamedResource(resource.word("ResourceType"), source, parameters))
    yield from read_signs("resource_type", named_resources)
    first_sources = {entry.name: entry.source for entry in reversed(named_resources)}
    for kind, source in first_sources.items():
        if product := product_at_start(kind):
            yield from observe_in_use(of_product(product), source._replace(place="Get-ClusterResource ResourceType"))


def _observe_failback(groups: Sequence[PowerShellObject]) -> Iterator[Observation]:
    """Yield whether any group fails back automatically. "No" requires an unfiltered list, indicated by the core cluster group."""
    setting_or_none = [group.get("AutoFailbackType") for group in groups]
    settings = [setting for setting in setting_or_none if setting is not None]
    values = [setting.text for setting in settings]
    if "1" in values:
        yield observe_at("cluster.failback", True, settings[values.index("1")], "Get-ClusterGroup AutoFailbackType")
    elif set(values) == {"0"} and any(group.word("Name") == _CORE_GROUP for group in groups):
        yield observe_at("cluster.failback", False, settings[0], "Get-ClusterGroup AutoFailbackType")._replace(from_absence=True)
