"""Extracts what only the complete list of a cluster's resources shows: the number of instances, other roles, and that no disk is shared.

A cluster whose only resources are a Network Name, an IP Address and a File Share Witness has no shared disk and no role.
A user's own `Get-ClusterResource` may be filtered, so only the list from our collector is used.

Each conclusion is conditional: a stronger source for its field overrules it, and it counts only if other evidence meets its `needs`.
"""

from collections.abc import Iterator, Sequence

from supportable.evidence.readers.parsing.clixml_objects import PowerShellObject
from supportable.evidence.readers.reader import INSTALLED, ConditionalObservation
from supportable.facts.fact import ABSENT, Absence, Source, Value

_Needs = tuple[tuple[str, tuple[Value | Absence, ...]], ...]
"""Pairs of a field and the values, one of which it must have."""

_INSTANCE = "SQL Server"
_CORE_TYPES = {"Network Name", "Distributed Network Name", "IP Address", "IPv6 Address", "File Share Witness", "Cloud Witness"}
_CORE_TYPES |= {"Storage QoS Policy Manager", "Virtual Machine Cluster WMI", "ClusterAwareUpdatingResource"}
_TYPES_WITHOUT_DISKS = {*_CORE_TYPES, "SQL Server Availability Group"}
_ROLES = {_INSTANCE, "SQL Server Availability Group", "Virtual Machine", "File Server", "Scale Out File Server", "DHCP Service"}
_ROLES |= {"Generic Service"}

_NEEDS_DAG: _Needs = (("workload.topology", ("database-availability-group",)),)
_NEEDS_SQL_SERVER: _Needs = (("workload.product", ("sql-server",)),)
# Cluster Shared Volumes are not among the resources.
_NO_SHARED_VOLUMES: _Needs = (("cluster.shared_volumes", (False,)),)


def cluster_role_facts(resources: Sequence[PowerShellObject]) -> Iterator[ConditionalObservation]:
    """Yield the facts from the resources of one output."""
    types = {resource.word("ResourceType") for resource in resources}
    if not resources or "" in types or not resources[0].is_collected_as("Get-ClusterResource"):
        return
    source = Source(resources[0].file, resources[0].line, "all resources of Get-ClusterResource")
    for field, value, needs in (*_infer_storage(types), *_infer_dag_only(types), *_infer_instances(resources)):
        yield ConditionalObservation(field, value, source, rank=INSTALLED, needs=needs, from_absence=True)


def _infer_storage(types: set[str]) -> Iterator[tuple[str, Value | Absence, _Needs]]:
    if "Storage Pool" not in types:
        yield "cluster.storage_spaces", False, (("cluster.storage_spaces_direct", (False,)),)
    if types <= _TYPES_WITHOUT_DISKS:
        yield "cluster.shared_storage", ABSENT, _NO_SHARED_VOLUMES
        yield "cluster.mounted_volumes", False, _NO_SHARED_VOLUMES + _NEEDS_SQL_SERVER
        yield "cluster.san_in_pool", False, _NEEDS_DAG


def _infer_dag_only(types: set[str]) -> Iterator[tuple[str, bool, _Needs]]:
    """Yield whether the cluster serves only its Exchange group (DAG). A resource of an unknown type may or may not be a role."""
    if types <= _CORE_TYPES:
        yield "cluster.used_only_by_dag", True, _NEEDS_DAG
    elif types & _ROLES:
        yield "cluster.used_only_by_dag", False, _NEEDS_DAG


def _infer_instances(resources: Sequence[PowerShellObject]) -> Iterator[tuple[str, int, _Needs]]:
    """Yield the number of SQL Server's failover cluster instances, and whether each has a resource group to itself."""
    groups = [resource.word("OwnerGroup") for resource in resources if resource.word("ResourceType") == _INSTANCE]
    if groups:
        yield "workload.instances", len(groups), _NEEDS_SQL_SERVER
    # Every instance's group must be known. With no instance at all, none shares its group, so the value is true.
    if all(groups):
        yield "workload.own_group", len(set(groups)) == len(groups) and "Cluster Group" not in groups, _NEEDS_SQL_SERVER
