"""Concludes facts about a cluster's network from the interfaces that carry its links.

One output gives each node's addresses on the cluster's links (`LinkAddresses`), and another the addresses of a machine's interfaces
(`NetworkInterface`). If a link's address is on an interface with a DHCP lease, `nodes.address_by_dhcp` is true, except in a cloud.
A bond or a lease on any other interface says nothing about the cluster.
"""

from collections.abc import Iterator, Sequence

from supportable.evidence.readers import reader
from supportable.evidence.records import EvidenceRecords
from supportable.facts.fact import ABSENT, Observation

# Below the adapter of a virtual machine or a partition, the host may have several paths.
_PHYSICAL = (("nodes.virtual", (False,)), ("nodes.os.architecture", ("x64",)))


def with_link_facts(records: EvidenceRecords) -> EvidenceRecords:
    """Replace the addresses of links and interfaces with the facts that they show together."""
    if not records.has(reader.NetworkInterface, reader.LinkAddresses, reader.NodeIdentity):
        return records
    # The interfaces that carry the links of each node that shows all of them.
    interfaces = {interface.address: interface for interface in records.of(reader.NetworkInterface)}
    complete_nodes = [node for node in records.of(reader.LinkAddresses) if interfaces.keys() >= set(node.addresses)]
    links_by_node = [[interfaces[address] for address in node.addresses] for node in complete_nodes]
    in_a_cloud = bool(records.values_of("nodes.cloud") - {ABSENT})
    facts: list[reader.ReaderOutput] = []
    for links in links_by_node:
        facts += _observe_addresses(links, in_a_cloud=in_a_cloud)
    facts += _observe_redundancy([link for links in links_by_node for link in links])
    return records.without(records.of(reader.NetworkInterface, reader.LinkAddresses, reader.NodeIdentity)).plus(facts)


def _observe_addresses(links: Sequence[reader.NetworkInterface], *, in_a_cloud: bool) -> Iterator[Observation]:
    """Yield what the addresses of one node show. A cloud hands out fixed addresses by DHCP too, so a lease there shows nothing."""
    first = links[0]
    leased = next((link for link in links if link.by_dhcp), None)
    if leased and not in_a_cloud:
        yield Observation("nodes.address_by_dhcp", True, leased.source, leased.item)
    elif all(link.by_dhcp is False for link in links):
        yield Observation("nodes.address_by_dhcp", False, first.source, first.item)
    networks = {link.network for link in links}
    if len(links) > 1 and all(networks):
        yield Observation("cluster.links_on_different_networks", len(networks) == len(links), first.source)


def _observe_redundancy(links: Sequence[reader.NetworkInterface]) -> Iterator[reader.ReaderOutput]:
    """Yield how the links of all nodes are protected against the failure of an adapter."""
    unprotected = next((link for link in links if link.redundancy is ABSENT), None)
    if unprotected:
        # A hint of this rank gives way to what the user states, and counts only on a machine with the facts that it `needs`.
        yield reader.ConditionalObservation("cluster.link_redundancy", ABSENT, unprotected.source, rank=reader.INSTALLED, needs=_PHYSICAL)
    are_alike = len({link.redundancy for link in links}) == 1
    for link in links:
        if are_alike and isinstance(link.redundancy, str):
            yield Observation("cluster.link_redundancy", link.redundancy, link.source)
        if link.bonding_mode:
            yield Observation("cluster.bonding_mode", link.bonding_mode, link.source)
