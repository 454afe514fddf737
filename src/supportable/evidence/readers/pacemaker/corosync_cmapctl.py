"""Reads `corosync-cmapctl`: corosync's settings, its nodes, and the local node.

    nodelist.node.0.name (str) = n1
    nodelist.node.0.ring0_addr (str) = 10.0.0.1
    quorum.provider (str) = corosync_votequorum
    totem.cluster_name (str) = web

The real samples are from Trento and Red Hat Insights. Keys are printed alphabetically, so output that runs from the first node to a `totem`
key includes all of `nodelist` and `quorum`. Only then does a missing key mean that a setting is absent. The configured token timeout is
preferred to the effective one, which corosync increases for each additional node.
"""

import re
from collections.abc import Iterator

from supportable.evidence.readers.naming.machines import machine_name
from supportable.evidence.readers.naming.signs import read_setting_signs
from supportable.evidence.readers.pacemaker.corosync_conf import observe_two_node_mode, read_name_and_transport, read_number
from supportable.evidence.readers.parsing.completeness import LineChecker, numbered
from supportable.evidence.readers.parsing.texts import lines_of
from supportable.evidence.readers.reader import Evidence, NodeIdentity, Reader, ReaderOutput, head_has
from supportable.facts.fact import ABSENT, NameList, Observation, Source
from supportable.facts.fields import FIELDS

_KEY = re.compile(r"([a-z][\w.:/-]{2,255}) \((str|[iu](?:8|16|32|64)|flt|dbl|bin)\) = (.{0,400})")
# Recognises text with a key of corosync, its type in parentheses, and a value.
_TYPICAL_LINE = re.compile(
    r"(?:^|\n)(?:totem|nodelist|quorum|runtime|internal_configuration|config|stats|logging)\.[\w.:/-]{2,255}"
    r" \((?:str|[iu][0-9]{1,2}|flt)\) = "
)
_NODE = re.compile(r"nodelist\.node\.(?P<position>[0-9]{1,4})\.(?P<setting>name|ring[0-7]_addr)")
_PROTOCOL = re.compile(r"totem\.interface\.[0-9]{1,3}\.knet_transport")

_AGAIN = "run `corosync-cmapctl` again and save its output"


_Keys = dict[str, tuple[str, int]]
"""The value and the line number of each key."""
_UNSET = ("", 0)


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield the facts. Raise `UnreadableEvidence` for binary data, or if an unknown line makes a full output doubtful."""
    keys: _Keys = {}
    lines = numbered(lines_of(evidence, _AGAIN))
    for number, line in lines:
        match = _KEY.fullmatch(line.strip())
        if match is not None:
            keys.setdefault(match[1], (match[3].strip(), number))
    first_line = min((line for _, line in keys.values()), default=1)
    yield Observation("cluster.stack", "corosync", Source(evidence.name, first_line, "corosync keys"))
    yield from read_name_and_transport(keys, evidence.name)
    checker = LineChecker(evidence.name, _AGAIN)
    has_first_node = any(key.startswith("nodelist.node.0.") for key in keys)
    has_totem = any(key.startswith("totem.") for key in keys)
    is_complete = has_first_node and has_totem and checker.all_match(lines, _KEY)
    token_key = "totem.token" if "totem.token" in keys else "runtime.config.totem.token"
    yield from read_number(keys, token_key, "cluster.token_timeout_ms", evidence.name)
    yield from _read_quorum(keys, evidence.name, is_complete=is_complete)
    if is_complete:
        yield from _count_links(keys, evidence.name)
    yield from _read_knet_protocols(keys, evidence.name, is_complete=is_complete)
    yield from _read_nodes(keys, evidence.name, is_complete=is_complete)
    yield from read_setting_signs("corosync", keys, evidence.name)
    checker.raise_if_unrecognised()


def _read_quorum(keys: _Keys, file: str, *, is_complete: bool) -> Iterator[Observation]:
    """Yield the expected votes, the two-node mode and the quorum device, which apply only if votequorum is the provider."""
    provider, provider_line = keys.get("quorum.provider", _UNSET)
    if provider != "corosync_votequorum":
        return
    yield from read_number(keys, "quorum.expected_votes", "cluster.expected_votes", file)

    has_device = "quorum.device.model" in keys
    positions = {node["position"] for node in map(_NODE.fullmatch, keys) if node}
    yield from observe_two_node_mode(keys, file, is_whole_pair=is_complete and len(positions) == 2 and not has_device)
    if has_device:
        _, device_line = keys["quorum.device.model"]
        yield Observation("cluster.quorum_devices", 1, Source(file, device_line, "quorum.device.model"))
    elif is_complete and not any(key.startswith("quorum.device.") for key in keys):
        yield Observation("cluster.quorum_devices", 0, Source(file, provider_line, "no quorum.device"))


def _count_links(keys: _Keys, file: str) -> Iterator[Observation]:
    """Yield the number of links (`ring0_addr`, `ring1_addr`, ...), if all nodes have the same ones."""
    links_by_node: dict[str, set[str]] = {}
    first_line = 0
    for key, (_, line) in keys.items():
        node = _NODE.fullmatch(key)
        if node is not None and node["setting"] != "name":
            links_by_node.setdefault(node["position"], set()).add(node["setting"])
            first_line = first_line or line
    link_sets = {frozenset(links) for links in links_by_node.values()}
    if len(link_sets) == 1:
        yield Observation("cluster.links", len(link_sets.pop()), Source(file, first_line, "nodelist.node"))


def _read_knet_protocols(keys: _Keys, file: str, *, is_complete: bool) -> Iterator[Observation]:
    """Yield the protocols, such as `sctp`, that the links of the knet transport are set to."""
    transport, transport_line = keys.get("totem.transport", _UNSET)
    if transport != "knet":
        return
    protocols = {text: line for key, (text, line) in keys.items() if _PROTOCOL.fullmatch(key)}
    if not protocols and is_complete:
        yield Observation("cluster.knet_transport", ABSENT, Source(file, transport_line, "no knet_transport"))
    for protocol, line in protocols.items():
        if protocol in FIELDS["cluster.knet_transport"].values:
            yield Observation("cluster.knet_transport", protocol, Source(file, line, "totem.interface"))


def _read_nodes(keys: _Keys, file: str, *, is_complete: bool) -> Iterator[ReaderOutput]:
    """Yield the local node, and the node list if every node has a name."""
    node_keys = [key for key in keys if key.startswith("nodelist.node.")]
    # In the order of their numbers: `10` comes after `9`.
    positions = sorted({key.split(".")[2] for key in node_keys}, key=lambda digits: (len(digits), digits))
    names: dict[str, str] = {}
    for position in positions:
        raw_name, _ = keys.get(f"nodelist.node.{position}.name", _UNSET)
        names[position] = machine_name(raw_name)

    local_position, local_line = keys.get("nodelist.local_node_pos", _UNSET)
    if local_name := names.get(local_position):
        yield Observation(field="nodes", value=local_name, source=Source(file, local_line, "nodelist.local_node_pos"), item=local_name)
        yield NodeIdentity(name=local_name, node_id=None, addresses=(), source=Source(file, local_line), is_local=True)
    if is_complete and names and all(names.values()):
        _, first_line = keys[node_keys[0]]
        yield NameList("nodes", tuple(dict.fromkeys(names.values())), Source(file, first_line, "nodelist"))


READER = Reader(name="corosync-cmapctl", reads="the output of `corosync-cmapctl`", recognises=head_has(_TYPICAL_LINE), read=read)
