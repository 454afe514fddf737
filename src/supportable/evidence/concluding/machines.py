"""Finds the machine that a record (a value that a reader found) is from.

The release of an application is a field of the whole cluster, so its record names no node. But to compare the nodes, one must know who
showed it: for `postgres --version` after the prompt `[root@db1 ~]#`, that is db1. Machines are compared by *key*: the name in lower case,
without its domain.
"""

from collections.abc import Collection, Iterable

from supportable.evidence.node_reports.members import node_key
from supportable.evidence.readers.reader import ConditionalObservation
from supportable.evidence.records import EvidenceRecords
from supportable.facts.fact import THIS_MACHINE, CollectedBy, NodeReport, Observation, Source, SourceKind
from supportable.facts.field_names import CLUSTER_FIELD_OF, NODES
from supportable.facts.item_names import UNNAMED_MACHINE


class MachineLookup:
    """Looks up the machines behind some records. `written_files` are the deployment files, which are from no machine."""

    def __init__(self, records: EvidenceRecords, written_files: Collection[str]) -> None:
        self._written_files = written_files
        self._listed_members = records.members()
        self._named_nodes = [name for name, _ in records.about_named_nodes()]
        # A log is of an instance, whose name need not be a node's.
        without_logs = records.without(report for report in records.of(NodeReport) if report.kind is CollectedBy.LOG)
        self._node_by_host: dict[str, str] = {}
        for report in without_logs.of(NodeReport):
            if report.host and report.machine:
                self._node_by_host[node_key(report.host)] = report.machine
        self._nodes_by_written_file: dict[str, set[str]] = {}
        for entry in records.about(NODES, Observation):
            if entry.item and entry.source.file in written_files:
                self._nodes_by_written_file.setdefault(entry.source.file, set()).add(node_key(entry.item))

        self._by_prompt = {entry.source: entry.seen_on for entry in records.of(Observation, ConditionalObservation) if entry.seen_on}
        # An output that names its server may have been queried from another machine.
        node_versions = [entry for entry in records.of(Observation) if entry.field in CLUSTER_FIELD_OF]
        self._by_output = {entry.source: entry.item for entry in node_versions if entry.item}
        self._by_file = _find_machines(records.files(), without_logs)

    def name(self, entry: Observation | ConditionalObservation) -> str:
        """Return the name of the machine that a record is about or from; nothing if that is not known.

        The first of these counts: the node or server that the output names, the host in its prompt, and the machine of its file.
        """
        if entry.source.file in self._written_files or entry.source.kind is SourceKind.LABELLED_LINE:
            return entry.seen_on
        named_in_output = entry.item if entry.field.startswith(NODES) else self._by_output.get(entry.source)
        name = named_in_output or self._by_prompt.get(entry.source) or self._by_file.get(entry.source.file)
        return self._name_node(name or "")

    def key_of(self, entry: Observation | ConditionalObservation) -> str:
        return node_key(self.name(entry))

    def list_described(self, file: str) -> set[str]:
        """Return the keys of a deployment file's nodes, if other deployment files describe the other nodes."""
        return self._nodes_by_written_file.get(file, set()) if len(self._nodes_by_written_file) > 1 else set()

    def list_members(self, observations: Iterable[Observation]) -> dict[str, str]:
        """Return the members' names by key: the listed ones, or else all nodes and the machines that showed something."""
        names = self._listed_members or [*map(self._name_node, self._named_nodes), *map(self.name, observations)]
        return {node_key(name): name for name in names if name}

    def _name_node(self, host: str) -> str:
        return self._node_by_host.get(node_key(host), host)


def _find_machines(files: Iterable[str], records: EvidenceRecords) -> dict[str, str | None]:
    """Return the machine of each file: the node to which an observation in it would be assigned if it named none."""
    probes = [Observation(field="", value="", source=Source(file), item=THIS_MACHINE) for file in files]
    assigned = records.assign_to_nodes([*records.of(Observation), *probes])
    assigned_probes = [entry for entry in assigned if not entry.field]
    return {probe.source.file: probe.item for probe in assigned_probes if probe.item != UNNAMED_MACHINE}
