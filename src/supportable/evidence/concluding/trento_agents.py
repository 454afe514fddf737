"""Joins the discoveries of each Trento agent to its host, and the hosts to their clusters.

Trento monitors SAP systems. Its agent on each host sends several JSON documents, the *discoveries*, which share the agent's id. Only one
names the host, so `join_by_agent` puts that name on what the others show. A set of discoveries covers a whole landscape: application
servers, storage servers and further replication sites are not nodes of its cluster.
"""

from collections.abc import Iterable, Iterator

from supportable.evidence.node_reports.members import find_member, find_unlisted
from supportable.evidence.readers.marks import AGENT_LABEL
from supportable.evidence.readers.reader import ConditionalObservation, ReaderOutput
from supportable.evidence.records import EvidenceRecords
from supportable.facts.fact import THIS_MACHINE, CollectedBy, NameList, NodeReport, Observation, ReportUse, Source, SourceKind


class _Agent:
    """The records from all discoveries of one agent."""

    def __init__(self, records: EvidenceRecords) -> None:
        self.records = records
        names = (entry.item for entry in records.of(Observation) if entry.source.kind is SourceKind.TRENTO_HOST)
        self.host = next(names, None) or THIS_MACHINE
        self.members = next((listed.names for listed in records.of(NameList)), ())
        self.cluster_name = next((str(entry.value) for entry in records.about("cluster.name", Observation)), "")

    def is_among(self, members: Iterable[str]) -> bool:
        return bool(find_member([self.host], members))


def join_by_agent(records: EvidenceRecords) -> EvidenceRecords:
    """Return the records with those of each agent on its host. Of a host outside the cluster, only a `NodeReport` is left."""
    agents, others = _split_by_agent(records)
    # An agent that reports a cluster is in it, whatever the cluster calls it.
    hosts_in_clusters = [agent.host for agent in agents if agent.members]
    unlisted = find_unlisted([agent.host for agent in agents], [*records.members(), *hosts_in_clusters])
    has_named_host = any(agent.host for agent in agents)
    joined: list[ReaderOutput] = []
    for agent in agents:
        # Nothing shows that an agent without a host name and without a cluster belongs to the cluster of the others.
        is_unplaced = bool(hosts_in_clusters) and not agent.host and not agent.members
        if agent.host not in unlisted and not is_unplaced:
            joined += _assign_to_host(agent, has_named_host=has_named_host)
        elif agent.host:
            first = next(iter(agent.records))
            joined.append(NodeReport(agent.host, Source(f"{first.source.file}/"), kind=CollectedBy.TRENTO, use=ReportUse.OUTSIDE))
    return others.plus(joined)


def files_by_system(records: EvidenceRecords) -> dict[str, list[str]]:
    """Return the files of each cluster, and then of each named host outside the clusters, by a name for it."""
    agents, _ = _split_by_agent(records)
    clusters: dict[tuple[str, ...], list[_Agent]] = {tuple(sorted(agent.members)): [] for agent in agents if agent.members}
    hosts: dict[str, list[_Agent]] = {}
    for agent in agents:
        members = tuple(sorted(agent.members)) or next(filter(agent.is_among, clusters), ())
        if members:
            clusters[members].append(agent)
        elif agent.host:
            hosts.setdefault(agent.host, []).append(agent)
    agents_by_system: dict[str, list[_Agent]] = {}
    for members, cluster_agents in sorted(clusters.items()):
        name = next((agent.cluster_name for agent in cluster_agents if agent.cluster_name), "cluster")
        agents_by_system[f"{name} on {', '.join(members)}"] = cluster_agents
    agents_by_system.update(sorted(hosts.items()))
    return {name: _list_files(system_agents) for name, system_agents in agents_by_system.items()}


def _list_files(agents: Iterable[_Agent]) -> list[str]:
    return sorted({file for agent in agents for file in agent.records.files()})


def _split_by_agent(records: EvidenceRecords) -> tuple[list[_Agent], EvidenceRecords]:
    """Return the agents, and the records of other readers. Before each record of an agent stands a mark: a hint with the agent's id."""
    if not records.about(AGENT_LABEL, ConditionalObservation):
        return [], records
    by_id: dict[object, list[ReaderOutput]] = {}
    others: list[ReaderOutput] = []
    mark: ConditionalObservation | None = None
    for entry in records:
        if isinstance(entry, ConditionalObservation) and entry.field == AGENT_LABEL:
            mark = entry
        elif mark is not None and mark.value and mark.source == entry.source:
            by_id.setdefault(mark.value, []).append(entry)
        else:
            others.append(entry)
    return [_Agent(EvidenceRecords(entries)) for entries in by_id.values()], EvidenceRecords(others)


def _assign_to_host(agent: _Agent, *, has_named_host: bool) -> Iterator[ReaderOutput]:
    """Yield an agent's records, with the name of its host in those about the machine."""
    host = agent.host
    # saptune sees only the technology, such as KVM for Nutanix.
    knows_provider = any(entry.source.kind is SourceKind.TRENTO_PROVIDER for entry in agent.records)
    for entry in agent.records:
        if knows_provider and entry.source.kind is SourceKind.TRENTO_SAPTUNE:
            continue
        if not isinstance(entry, (Observation, ConditionalObservation)) or entry.item != THIS_MACHINE:
            yield entry
        elif host or not has_named_host:
            # Beside a named host, the facts of an unnamed one would be taken for its facts.
            yield entry._replace(item=host)
