"""Reads the facts about a Pacemaker cluster from the JSON that SUSE's Trento agent reports of it.

The payload has parts of Pacemaker's configuration (the CIB), of its status (`crm_mon`), and of the settings of the fencing daemon SBD:

    {"Cib": {"Configuration": {"CrmConfig": {"ClusterProperties": [...]}, "Nodes": [...], "Resources": {...}}},
     "Crmmon": {"Nodes": [...], "NodeAttributes": {...}}, "SBD": {"Config": {...}}}

They are converted to the records that the readers in `pacemaker/` use. `whole` tells those that a list is complete, so that a missing
entry means something. The agent keeps no colocations, bundles or templates, and of a cloned group only an empty resource
(trento-project/agent 04bedd7, internal/core/cluster/cib/data.go).
"""

from collections.abc import Iterator

from supportable.evidence.fencing.records import FencingDetail
from supportable.evidence.readers.naming.machines import machine_name
from supportable.evidence.readers.naming.signs import read_setting_signs
from supportable.evidence.readers.pacemaker import pacemaker_resources
from supportable.evidence.readers.pacemaker.pacemaker_attributes import Attribute, attribute_facts
from supportable.evidence.readers.pacemaker.pacemaker_fencing import fencing_facts
from supportable.evidence.readers.pacemaker.pacemaker_options import option_facts
from supportable.evidence.readers.pacemaker.pacemaker_resources import Resource, parse_operation
from supportable.evidence.readers.pacemaker.pacemaker_values import parse_field_value
from supportable.evidence.readers.pacemaker.sysconfig_sbd import count_sbd_disks
from supportable.evidence.readers.parsing.completeness import observe_nodes
from supportable.evidence.readers.parsing.json_files import line_of, node_at, objects_in, scalar_at, text_at
from supportable.evidence.readers.reader import ReaderOutput
from supportable.facts.fact import Observation, Source
from supportable.files.yaml_nodes import YamlList, YamlMapping, YamlNode, YamlScalar


def cluster_facts(payload: YamlNode, file: str) -> Iterator[ReaderOutput]:
    """Yield the facts. A node on which the cluster is stopped reports only its name, and a host outside any cluster nothing."""
    configuration = node_at(payload, "Cib", "Configuration")
    if configuration is None:
        yield from _stopped_cluster_facts(payload, file)
        return
    yield Observation("cluster.service", "pacemaker", Source(file, line_of(configuration), "Cib"))
    properties = node_at(configuration, "CrmConfig", "ClusterProperties")
    attributes = _read_attributes(properties, file)
    if properties is not None:
        # Reversed, so that the first value of a name counts.
        options = {option.name: (option.value, option.source) for option in reversed(attributes)}
        yield from option_facts(options, Source(file, line_of(properties), "ClusterProperties"), whole=isinstance(properties, YamlList))
    nodes = node_at(configuration, "Nodes")
    for node in objects_in(nodes):
        attributes += _read_attributes(node_at(node, "InstanceAttributes"), file, text_at(node, "Uname"))
    for node in objects_in(node_at(payload, "Crmmon", "NodeAttributes", "Nodes")):
        attributes += _read_attributes(node_at(node, "Attributes"), file, text_at(node, "Name"))
    yield from attribute_facts(attributes)
    remote_names = {text_at(node, "Name") for node in objects_in(node_at(payload, "Crmmon", "Nodes")) if text_at(node, "Type") == "remote"}
    members = [machine_name(text_at(node, "Uname")) for node in objects_in(nodes) if text_at(node, "Uname") not in remote_names]
    if nodes is not None:
        yield from observe_nodes(members, Source(file, line_of(nodes), "Cib Nodes"), whole=True)
    yield from _resource_facts(node_at(configuration, "Resources"), members, file)
    yield from _sbd_facts(node_at(payload, "SBD", "Config"), file)


def _stopped_cluster_facts(payload: YamlNode, file: str) -> Iterator[Observation]:
    name_node = scalar_at(payload, "Name")
    if name_node is not None and (name := parse_field_value("cluster.name", name_node.text)) is not None:
        source = Source(file, line_of(name_node), "Name")
        yield Observation("cluster.service", "pacemaker", source)
        yield Observation("cluster.name", name, source)


def _read_attributes(pairs: YamlNode | None, file: str, node: str = "") -> list[Attribute]:
    attributes = []
    for pair in objects_in(pairs):
        name, text = text_at(pair, "Name"), scalar_at(pair, "Value")
        if text is not None:
            attributes.append(Attribute(name, text.text, Source(file, line_of(text), f"property {name}"), node))
    return attributes


def _resource_facts(section: YamlNode | None, members: list[str], file: str) -> Iterator[ReaderOutput]:
    if not isinstance(section, YamlMapping):
        return
    resources = [_make_resource(primitive, None, file) for primitive in objects_in(node_at(section, "Primitives"))]
    for group in objects_in(node_at(section, "Groups")):
        resources += [_make_resource(primitive, group, file) for primitive in objects_in(node_at(group, "Primitives"))]
    for clone in (*objects_in(node_at(section, "Masters")), *objects_in(node_at(section, "Clones"))):
        resources.append(_make_resource(node_at(clone, "Primitive") or clone, clone, file)._replace(cloned=True))
    # The agent always writes this key, with `null` for an empty list.
    primitives = node_at(section, "Primitives")
    yield from pacemaker_resources.resource_facts(resources, whole=primitives is not None)
    if primitives is not None:
        source = Source(file, line_of(primitives), "primitives of class stonith")
        yield from pacemaker_resources.observe_no_resources(resources, source)
        yield from fencing_facts(resources, source, FencingDetail.DEVICES, members=members)


def _make_resource(primitive: YamlNode, parent: YamlNode | None, file: str) -> Resource:
    """Convert one resource. `parent` is its group or clone, if it has one."""
    agent = ":".join(text_at(primitive, key) for key in ("Class", "Provider", "Type"))
    return Resource(
        text_at(primitive, "Id"),
        pacemaker_resources.normalise_agent(agent),
        Source(file, line_of(node_at(primitive, "Type") or primitive)),
        _read_settings(primitive, "InstanceAttributes"),
        disabled=pacemaker_resources.is_stopped(_read_settings(primitive, "MetaAttributes"), _read_settings(parent, "MetaAttributes")),
        parents=() if parent is None else (text_at(parent, "Id"),),
        operations=tuple(parse_operation(text_at(row, "Name"), {}) for row in objects_in(node_at(primitive, "Operations"))),
    )


def _read_settings(resource: YamlNode | None, key: str) -> dict[str, str]:
    """Return the first value of each name."""
    return {text_at(pair, "Name"): text_at(pair, "Value") for pair in reversed(objects_in(node_at(resource, key)))}


def _sbd_facts(config: YamlNode | None, file: str) -> Iterator[ReaderOutput]:
    if not isinstance(config, YamlMapping) or not config.pairs:
        return
    settings = {name.text: (text.text.strip('"'), line_of(text)) for name, text in config.pairs if isinstance(text, YamlScalar)}
    yield from read_setting_signs("sbd", settings, file)
    if "SBD_DEVICE" in settings:
        devices, line = settings["SBD_DEVICE"]
        yield from count_sbd_disks(devices, Source(file, line, "SBD_DEVICE"))
    else:
        yield from count_sbd_disks(None, Source(file, line_of(config), "no SBD_DEVICE"))
