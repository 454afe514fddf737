"""Detects evidence of more than one cluster. Its facts would add up to a system that does not exist, so none of them is used.

For example, one `cib.xml` lists the nodes db1 and db2, and another lists web1 and web2.
"""

import re
from collections.abc import Container

from supportable.evidence.records import EvidenceRecords
from supportable.facts.fact import NameList, UnreadFile
from supportable.facts.field_names import CLUSTER_SOFTWARE, NODES
from supportable.facts.item_names import item_key

# An IPv4 or IPv6 address in place of a node's name.
ADDRESS = re.compile(r"[0-9.]+|.*:.*")
_NAMES_SHOWN_MAX = 3


def detect_several_clusters(records: EvidenceRecords, *, written_files: Container[str]) -> UnreadFile | None:
    """Return why the evidence cannot be used, if two complete lists of nodes are of different clusters.

    `written_files` are the files that a person wrote. Their names need not be the real ones.
    """
    output_records = records.where(lambda entry: entry.source.file not in written_files)
    lists = [node_list for node_list in output_records.member_lists() if len(node_list.names) > 1]
    has_several_cluster_names = len(output_records.values_of("cluster.name")) > 1 and len(output_records.values_of(CLUSTER_SOFTWARE)) == 1
    first_of_format: dict[str | None, NameList] = {}
    for node_list in lists:
        # The `place` of a list's source says which part of which output it is from.
        earlier = first_of_format.setdefault(node_list.source.place, node_list)
        if _node_keys(node_list).isdisjoint(_node_keys(earlier)):
            return refuse_clusters(node_list.source.file, _describe_nodes(earlier), _describe_nodes(node_list))
        # Two formats may name the same machines differently. So lists of different formats count only if the clusters' names differ too.
        if has_several_cluster_names and _have_other_hosts(lists[0], node_list):
            return refuse_clusters(node_list.source.file, _describe_nodes(lists[0]), _describe_nodes(node_list))
    return None


def _node_keys(node_list: NameList) -> set[str]:
    return {item_key(NODES, name) for name in node_list.names}


def _have_other_hosts(one: NameList, other: NameList) -> bool:
    """Return whether two lists share no name. An address may be that of any host."""
    first, second = _node_keys(one), _node_keys(other)
    return first.isdisjoint(second) and not any(map(ADDRESS.fullmatch, first | second))


def refuse_clusters(file: str, first: str, second: str) -> UnreadFile:
    """Return why nothing was used, given words for two of the clusters and a file of the second."""
    advice = "give the files of one cluster at a time, or use `supportable check --each` with separate files for each"
    return UnreadFile(file, f"the input describes more than one cluster, so none of it was used: {first} and {second}; {advice}")


def _describe_nodes(node_list: NameList) -> str:
    more = ", ..." if len(node_list.names) > _NAMES_SHOWN_MAX else ""
    return f"{', '.join(node_list.names[:_NAMES_SHOWN_MAX])}{more} ({node_list.source._replace(place=None)})"
