"""Extracts SQL Server's version and edition from the registry, and its availability groups from dbatools.

An instance with `PatchLevel: 13.3.6300.2` and `Edition: Standard Edition` gives version 13.0.6300.2, service pack 3 and that edition.

The inputs are each instance's `Setup` key (from `Get-ItemProperty` or the collector), `Get-DbaAvailabilityGroup` and `Get-DbaAgReplica`.
The registry puts the service pack in the second number (13.3.6300.2), whereas the server reports 13.0.6300.2. Clustered instances take
precedence, because others may only serve a backup or monitoring tool.
"""

from collections.abc import Iterator, Mapping, Sequence

from supportable.evidence.readers.databases.database_servers import product_facts
from supportable.evidence.readers.databases.sql_server_version import observe_edition
from supportable.evidence.readers.naming.machines import short_printable_text
from supportable.evidence.readers.naming.signs import no_application
from supportable.evidence.readers.parsing.clixml_objects import PowerShellObject, observe_at
from supportable.evidence.readers.reader import INSTALLED, ConditionalObservation
from supportable.evidence.readers.windows.clixml_windows import named_machine
from supportable.facts.fact import Observation, Source
from supportable.facts.instances import UNCLUSTERED
from supportable.products.sql_server_names import PATCH_LEVEL, reported_version

_CLUSTER_TYPES = {"wsfc": "mscs"}
"""`External` is mostly Pacemaker, but not always."""


def sql_server_facts(objects: Mapping[str, Sequence[PowerShellObject]]) -> Iterator[Observation | ConditionalObservation]:
    """Yield the facts from the PowerShell objects of one output, which are grouped by kind."""
    yield from _registry_facts(objects["sql-instance"])
    for group in objects["sql-group"]:
        yield from _group_facts(group)
    yield from _replica_facts(objects["sql-replica"])


def _registry_facts(instances: Sequence[PowerShellObject]) -> Iterator[Observation | ConditionalObservation]:
    """Yield the facts of the clustered instances or, if there are none, of all instances but Express."""
    clustered = [instance for instance in instances if any(_cluster_setup(instance))]
    common_topology = list(_topology_hints(clustered))
    relevant_instances = clustered
    if not clustered:
        relevant_instances = [instance for instance in instances if not instance.word("Edition").startswith("Express")]
    if instances and not relevant_instances:
        # Only Express is installed, so SQL Server's services must not make it the cluster's application either.
        yield no_application(Source(instances[0].file, instances[0].line))
    for instance in relevant_instances:
        name = (short_printable_text(instance.word("InstanceName")) or "").upper()
        if not clustered:
            name = UNCLUSTERED + name
        facts = list(_instance_facts(instance))
        if facts and len(clustered) > 1 and not common_topology:
            # The instances are set up differently, so each gets its own topology.
            facts += [Observation(hint.field, hint.value, hint.source) for hint in _topology_hints([instance])]
        yield from (observation._replace(instance=name) for observation in facts)
    yield from common_topology


def _cluster_setup(instance: PowerShellObject) -> tuple[bool, bool]:
    """Return whether an instance has a network name in a cluster, and whether Always On is enabled."""
    return bool(instance.word("ClusterName")), instance.word("HADR_Enabled") == "1"


def _instance_facts(instance: PowerShellObject) -> Iterator[Observation]:
    level = PATCH_LEVEL.fullmatch(instance.word("PatchLevel"))
    cited = instance.get("PatchLevel") or instance
    name = short_printable_text(instance.word("InstanceName")) or "Setup"
    source = Source(cited.file, cited.line, f"registry, {name}")
    edition = list(observe_edition(instance.word("Edition"), source))
    version, machine = reported_version(instance.word("PatchLevel")), named_machine(instance)
    if level is None or version is None or not edition:
        return
    for observation in product_facts("sql-server", version, source):
        yield observation
        if observation.field == "workload.release":
            yield observation._replace(field="nodes.workload_release", item=machine)
    yield Observation("nodes.workload_build", version, source, machine)
    yield Observation("workload.service_pack", int(level["service_pack"]), source, written=level[0])
    yield from edition


def _topology_hints(clustered: Sequence[PowerShellObject]) -> Iterator[ConditionalObservation]:
    """Yield the topologies that all these instances are set up for.

    They are hints of the rank `INSTALLED`, which a stronger source overrules: the cluster's resources show what is really in use.
    """
    if not clustered or any(instance.get("ClusterName") is None for instance in clustered):
        return
    setups = {_cluster_setup(instance) for instance in clustered}
    if len(setups) > 1:
        return
    has_network_name, has_always_on = setups.pop()
    places = {}
    if has_network_name:
        places["failover-cluster-instance"] = "registry, ClusterName"
    if has_always_on:
        places["availability-group"] = "registry, HADR_Enabled"
    for topology, place in places.items():
        source = Source(clustered[0].file, clustered[0].line, place)
        yield ConditionalObservation("workload.topology", topology, source, rank=INSTALLED, applications=("sql-server",))


def _product_and_topology(cited: PowerShellObject, command: str) -> Iterator[Observation]:
    yield observe_at("workload.product", "sql-server", cited, command)
    yield observe_at("workload.topology", "availability-group", cited, command)


def _group_facts(group: PowerShellObject) -> Iterator[Observation]:
    command = "Get-DbaAvailabilityGroup"
    yield from _product_and_topology(group, command)
    service = _CLUSTER_TYPES.get(group.word("ClusterType").casefold())
    if service is not None:
        yield observe_at("cluster.service", service, group.get("ClusterType") or group, f"{command} ClusterType")
    for field, name in (
        ("workload.basic_availability_group", "BasicAvailabilityGroup"),
        ("workload.distributed_availability_group", "IsDistributedAvailabilityGroup"),
    ):
        if (flag := group.get(name)) is not None and flag.truth:
            yield observe_at(field, True, flag, f"{command} {name}")
    replicas = group.get("AvailabilityReplicas")
    names, whole = replicas.members() if replicas is not None else ([], False)
    # The replicas of a distributed group are groups.
    if replicas is not None and whole and group.word("IsDistributedAvailabilityGroup") != "true":
        yield observe_at("workload.replicas", len(names), replicas, f"{command} AvailabilityReplicas")


def _replica_facts(replicas: Sequence[PowerShellObject]) -> Iterator[Observation]:
    """Yield each group's number of replicas, if its primary is listed. Each queried instance repeats the replicas."""
    command = "Get-DbaAgReplica"
    groups: dict[str, dict[str, PowerShellObject]] = {}
    for replica in replicas:
        groups.setdefault(replica.word("AvailabilityGroup"), {}).setdefault(replica.word("Name").casefold(), replica)
    if replicas:
        yield from _product_and_topology(replicas[0], command)
    for members in groups.values():
        first = next(iter(members.values()))
        modes = [member.word("AvailabilityMode") for member in members.values()]
        if "ConfigurationOnly" in modes:
            yield observe_at("workload.configuration_only_replica", True, first, f"{command} AvailabilityMode")
        # Without the name of the group, a second primary shows a second group.
        primaries = [member for member in members.values() if member.word("Role") == "Primary"]
        has_unnamed_replica = "" in members
        if len(members) > 1 and not has_unnamed_replica and len(primaries) == 1:
            yield observe_at("workload.replicas", len(members), first, command)
            if all(mode.endswith(("Commit", "Only")) for mode in modes):
                yield observe_at("workload.synchronous_replicas", modes.count("SynchronousCommit"), first, f"{command} AvailabilityMode")
