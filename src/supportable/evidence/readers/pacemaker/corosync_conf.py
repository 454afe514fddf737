"""Reads `corosync.conf`: cluster name, transport, links, token timeout, votes, quorum device and nodes.

    totem {
        cluster_name: web
    }
    nodelist {
        node {
            name: n1
            ring0_addr: 10.0.0.1
        }
    }

The file does not identify the cluster service that runs on corosync. Defaults differ between versions and are not reported. `two_node` and
`expected_votes` apply only if votequorum is the provider. In truncated or damaged text, values are still read, but lists, counts and
absences come only from intact sections.
"""

import re
from collections.abc import Iterator, Mapping

from supportable.evidence.readers.naming.machines import machine_name, short_printable_text
from supportable.evidence.readers.naming.signs import read_setting_signs
from supportable.evidence.readers.pacemaker.corosync_sections import CorosyncConfig, Subsection, damaged_config_error, parse_sections
from supportable.evidence.readers.parsing.completeness import observe_nodes
from supportable.evidence.readers.reader import Evidence, NodeIdentity, Reader, ReaderOutput, head_has
from supportable.facts.addresses import is_address
from supportable.facts.fact import ABSENT, Observation, Source
from supportable.facts.fields import FIELDS

# Recognises text with a `totem` or `nodelist` section, or the provider of quorum, near its start.
_TYPICAL_LINE = re.compile(r"(?:^|\n)[ \t]*(?:(?:totem|nodelist)[ \t]*\{|provider: corosync_votequorum)")
_ADDRESS = re.compile("ring[0-7]_addr")
_HEURISTICS = {"on": True, "sync": True, "off": False}
"""Whether each mode of a quorum device's heuristics runs them."""
_UNSET = ("", 0)
"""The value and line of a missing key."""


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield the settings; raise `UnreadableEvidence` where corosync would refuse to start."""
    config = parse_sections(evidence)
    file = evidence.name
    nodes = config.all("nodelist.node")
    provider, _ = config.values.get("quorum.provider", _UNSET)
    has_votequorum = provider == "corosync_votequorum"

    first_line = min(config.first_lines.values(), default=1)
    yield Observation("cluster.stack", "corosync", Source(file, config.first_lines.get("totem", first_line), "totem"))
    yield from read_name_and_transport(config.values, file)
    yield from read_number(config.values, "totem.token", "cluster.token_timeout_ms", file)
    if has_votequorum:
        yield from read_number(config.values, "quorum.expected_votes", "cluster.expected_votes", file)
        is_pair = len(nodes) == 2 and not config.all("quorum.device")
        yield from observe_two_node_mode(config.values, file, is_whole_pair=is_pair and config.error is None)
    yield from _count_links(config, file)
    yield from _read_knet_protocols(config, file)
    yield from read_setting_signs("corosync", config.values, file)
    if has_votequorum:
        yield from _read_quorum_device(config, file)

    names = [machine_name(node.values.get("name")) for node in nodes]
    yield from observe_nodes(names, Source(file, config.first_lines.get("nodelist"), "nodelist"), whole="nodelist" not in config.damaged)
    if config.error is not None:
        message, line = config.error
        raise damaged_config_error(message, evidence, line)
    yield from (_read_node(node, file) for node in nodes)


def read_name_and_transport(settings: Mapping[str, tuple[str, int]], file: str) -> Iterator[Observation]:
    """Yield the cluster's name and its transport. `settings` has the value and the line of each key."""
    for field, key in (("cluster.name", "totem.cluster_name"), ("cluster.transport", "totem.transport")):
        text, line = settings.get(key, _UNSET)
        words = short_printable_text(text)
        if words is not None and (FIELDS[field].kind == "text" or words in FIELDS[field].values):
            yield Observation(field, words, Source(file, line, key))


def read_number(settings: Mapping[str, tuple[str, int]], key: str, field: str, file: str) -> Iterator[Observation]:
    """Yield the value of a key for a field, if it is a whole number."""
    text, line = settings.get(key, _UNSET)
    if re.fullmatch("[0-9]{1,9}", text):
        yield Observation(field, int(text), Source(file, line, key))


def observe_two_node_mode(settings: Mapping[str, tuple[str, int]], file: str, *, is_whole_pair: bool) -> Iterator[Observation]:
    """Yield whether votequorum is in two-node mode. `auto_tie_breaker` turns it off even where it is set (corosync exec/votequorum.c).

    `is_whole_pair` means that these are all settings of two nodes without a quorum device. With neither option on, the mode is then
    `ABSENT`: rules take `False` to mean that the tie breaker is used instead.
    """
    tie_breaker, tie_breaker_line = settings.get("quorum.auto_tie_breaker", _UNSET)
    text, line = settings.get("quorum.two_node", _UNSET)
    if tie_breaker == "1":
        yield Observation("cluster.two_node", False, Source(file, tie_breaker_line, "quorum.auto_tie_breaker"))
    elif text == "1":
        yield Observation("cluster.two_node", True, Source(file, line, "quorum.two_node"))
    elif is_whole_pair and text in ("", "0") and tie_breaker in ("", "0"):
        place = "quorum.two_node is 0, no quorum.auto_tie_breaker" if text else "no quorum.two_node"
        yield Observation("cluster.two_node", ABSENT, Source(file, line or settings["quorum.provider"][1], place))


def _read_node(node: Subsection, file: str) -> NodeIdentity:
    """Return a node's entry. Without a `name`, Pacemaker takes `ring0_addr`, unless that is an address."""
    name = machine_name(node.values.get("name"), node.values.get("ring0_addr"))
    number = node.values.get("nodeid", "")
    return NodeIdentity(
        name="" if is_address(name) else name,
        node_id=int(number) if re.fullmatch("[0-9]{1,10}", number) else None,
        addresses=tuple(text for key, text in node.values.items() if _ADDRESS.fullmatch(key)),
        source=Source(file, node.line, "nodelist.node"),
    )


def _count_links(config: CorosyncConfig, file: str) -> Iterator[Observation]:
    """Yield the number of links: the addresses (`ring0_addr`, ...) that all nodes have, or else the interfaces with a `bindnetaddr`."""
    nodes = config.all("nodelist.node")
    links_of_nodes = [frozenset(filter(_ADDRESS.fullmatch, node.values)) for node in nodes]
    if any(links_of_nodes):
        if len(set(links_of_nodes)) == 1 and "nodelist" not in config.damaged:
            yield Observation("cluster.links", len(links_of_nodes[0]), Source(file, nodes[0].line, "nodelist.node"))
        return
    interfaces = config.all("totem.interface")
    link_numbers = {
        interface.values.get("ringnumber", interface.values.get("linknumber", "0"))
        for interface in interfaces
        if "bindnetaddr" in interface.values
    }
    if link_numbers and config.error is None:
        yield Observation("cluster.links", len(link_numbers), Source(file, interfaces[0].line, "totem.interface"))


def _read_knet_protocols(config: CorosyncConfig, file: str) -> Iterator[Observation]:
    """Yield the protocols, such as `sctp`, that the links of the knet transport are set to."""
    transport, _ = config.values.get("totem.transport", _UNSET)
    if transport != "knet" or "totem" in config.damaged:
        return
    interfaces = config.all("totem.interface")
    protocols = {interface.values["knet_transport"]: interface.line for interface in interfaces if "knet_transport" in interface.values}
    if not protocols:
        yield Observation("cluster.knet_transport", ABSENT, Source(file, config.first_lines["totem"], "no knet_transport"))
    for protocol, line in protocols.items():
        if protocol in FIELDS["cluster.knet_transport"].values:
            yield Observation("cluster.knet_transport", protocol, Source(file, line, "totem.interface"))


def _read_quorum_device(config: CorosyncConfig, file: str) -> Iterator[Observation]:
    """Yield whether votequorum has a device and whether heuristics are on. An unset heuristics mode is `ABSENT`."""
    devices, heuristics = config.all("quorum.device"), config.all("quorum.device.heuristics")
    line = devices[0].line if devices else config.first_lines["quorum"]
    is_intact = "quorum" not in config.damaged
    if devices or is_intact:
        yield Observation("cluster.quorum_devices", 1 if devices else 0, Source(file, line, "quorum.device"))
    if devices:
        modes = [(section.values["mode"], section.line) for section in heuristics if "mode" in section.values]
        if not modes and is_intact:
            yield Observation("cluster.quorum_device_heuristics", ABSENT, Source(file, line, "no quorum.device.heuristics"))
        for mode, mode_line in modes:
            if mode in _HEURISTICS:
                source = Source(file, mode_line, "quorum.device.heuristics")
                yield Observation("cluster.quorum_device_heuristics", _HEURISTICS[mode], source)


READER = Reader(
    name="corosync-conf",
    reads="the configuration of corosync (`/etc/corosync/corosync.conf`)",
    recognises=head_has(_TYPICAL_LINE),
    read=read,
)
