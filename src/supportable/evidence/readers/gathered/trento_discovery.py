"""Reads the discoveries of SUSE's Trento agent: host, subscription, cloud, saptune, cluster, and SAP systems and databases.

A discovery is one JSON message of the agent. `_READER_BY_TYPE` has the function that reads the payload of each type:

    {"agent_id": "1", "discovery_type": "host_discovery", "payload": {"hostname": "db1", "os_version": "15-SP5"}}

The real samples are the fixtures of trento-project/agent and trento-project/web. Only the host discovery names its machine, so
`evidence/concluding/trento_agents.py` joins the others to it by the agent's id.
"""

import re
from collections.abc import Callable, Iterator

from supportable.evidence.readers.gathered.trento_cluster import cluster_facts
from supportable.evidence.readers.linux.suse_products import status_facts
from supportable.evidence.readers.marks import label_with_agent
from supportable.evidence.readers.naming.linux_releases import ARCHITECTURES, observe_linux_id
from supportable.evidence.readers.naming.machines import machine_name
from supportable.evidence.readers.naming.names import observe_by_name
from supportable.evidence.readers.pacemaker.pacemaker_attributes import HANA, TIMINGS
from supportable.evidence.readers.parsing import json_files
from supportable.evidence.readers.parsing.texts import observe_by_table
from supportable.evidence.readers.reader import INSTALLED, ConditionalObservation, Evidence, Reader, ReaderOutput
from supportable.facts.fact import THIS_MACHINE, Observation, Source, SourceKind
from supportable.files.yaml_nodes import YamlList, YamlNode

_KIND = re.compile(r'"discovery_type"\s{0,4}:\s{0,4}"\w{1,40}_discovery"')
_SUSE_VERSION = re.compile(r"([0-9]{2})-SP([0-9])")
_IN_CLUSTER = (("cluster.service", ("pacemaker",)),)
# The agent's `SystemType`: a database or an application server. It does not tell the products with application servers apart.
_APPLICATIONS = {"1": HANA, "2": ("sap-netweaver", "sap-s4hana")}


def recognises(evidence: Evidence) -> bool:
    """Match JSON with a kind of discovery, which may come after a long payload."""
    return json_files.opens_object(evidence.head) and _KIND.search(evidence.text) is not None


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield the facts from a discovery or a list of them; raise `UnreadableEvidence` for invalid JSON."""
    return json_files.read_document(evidence, _read_discoveries, again="export the discovery from the agent again")


def _read_discoveries(tree: YamlNode, file: str) -> Iterator[ReaderOutput]:
    for discovery in json_files.objects_in(tree):
        payload, facts_of = json_files.node_at(discovery, "payload"), _READER_BY_TYPE.get(json_files.text_at(discovery, "discovery_type"))
        if payload is not None and facts_of is not None:
            yield from label_with_agent(json_files.text_at(discovery, "agent_id"), facts_of(payload, file))


def _read_host(payload: YamlNode, file: str) -> Iterator[ReaderOutput]:
    name, version = json_files.scalar_at(payload, "hostname"), json_files.scalar_at(payload, "os_version")
    machine = machine_name(json_files.text_at(payload, "hostname"))
    if name is not None and machine:
        yield Observation("nodes", machine, Source(file, json_files.line_of(name), SourceKind.TRENTO_HOST.value), machine)
    yield from observe_by_table(
        "nodes.os.architecture", ARCHITECTURES, json_files.with_source(json_files.scalar_at(payload, "arch"), "arch"), machine
    )
    if version is not None and (numbers := _SUSE_VERSION.fullmatch(version.text)):
        # SUSE's desktop writes its version in the same way, but is no node of a cluster.
        for observation in observe_linux_id(
            "sles", f"{numbers[1]}.{numbers[2]}", Source(file, json_files.line_of(version), "os_version"), machine
        ):
            yield ConditionalObservation(*observation[:6], needs=_IN_CLUSTER)


def _read_provider(payload: YamlNode, file: str) -> Iterator[ReaderOutput]:
    if (name := json_files.scalar_at(payload, "Provider")) is not None:
        source = Source(file, json_files.line_of(name), SourceKind.TRENTO_PROVIDER.value)
        yield from observe_by_name("evidence/trento-providers", name.text, source, THIS_MACHINE)


def _read_cluster(payload: YamlNode, file: str) -> Iterator[ReaderOutput]:
    yield from cluster_facts(payload, file)
    yield from _read_provider(payload, file)


def _read_saptune(payload: YamlNode, file: str) -> Iterator[ReaderOutput]:
    if (name := json_files.scalar_at(payload, "status", "result", "virtualization")) is not None:
        source = Source(file, json_files.line_of(name), SourceKind.TRENTO_SAPTUNE.value)
        yield from observe_by_name("evidence/virtualisation", name.text, source, THIS_MACHINE)


def _read_sap_systems(payload: YamlNode, file: str) -> Iterator[ReaderOutput]:
    """Yield what is installed on the host. The cluster's own resources and attributes outrank it."""
    databases: set[str] = set()
    for system in json_files.objects_in(payload):
        applications = _APPLICATIONS.get(json_files.text_at(system, "Type"))
        if applications is not None:
            source = Source(file, json_files.line_of(json_files.node_at(system, "Type") or system), "SAP system")
            yield ConditionalObservation("workload.product", applications[0], source, rank=INSTALLED, applications=applications)
        if applications == HANA:
            databases.add(json_files.text_at(system, "SID"))
            yield from _replication(system, file)
    if isinstance(payload, YamlList):
        source = Source(file, json_files.line_of(payload), "SAP systems")
        yield ConditionalObservation("nodes.hana_systems", len(databases), source, THIS_MACHINE, applications=HANA, from_absence=True)


def _replication(database: YamlNode, file: str) -> Iterator[ConditionalObservation]:
    """Yield the mode in which this host follows its primary."""
    for instance in json_files.objects_in(json_files.node_at(database, "Instances")):
        mode = json_files.scalar_at(instance, "HdbnsutilSRstate", "mode")
        if mode is not None and mode.text in TIMINGS:
            source = Source(file, json_files.line_of(mode), "HdbnsutilSRstate mode")
            timing = TIMINGS[mode.text]
            yield ConditionalObservation("replication.timing", timing, source, rank=INSTALLED, applications=HANA, needs=_IN_CLUSTER)


_READER_BY_TYPE: dict[str, Callable[[YamlNode, str], Iterator[ReaderOutput]]] = {
    "host_discovery": _read_host,
    "subscription_discovery": status_facts,
    "cloud_discovery": _read_provider,
    "saptune_discovery": _read_saptune,
    "ha_cluster_discovery": _read_cluster,
    "sap_system_discovery": _read_sap_systems,
}

READER = Reader(name="trento-discovery", reads="the discoveries of SUSE's Trento agent, as JSON", recognises=recognises, read=read)
