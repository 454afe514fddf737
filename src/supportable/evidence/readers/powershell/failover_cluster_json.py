"""Reads `ConvertTo-Json` output of all supported PowerShell cmdlets.

`[{"Name": "N1", "NodeWeight": 1}, {"Name": "N2", "NodeWeight": 1}]` gives a Windows cluster with two nodes.

The document can be an object, a list, or several results under arbitrary keys. Objects are identified by their properties
(`powershell_kinds`). No sample was available. The reader's name appears in reports and is kept for compatibility.
"""

import re
from collections.abc import Iterator

from supportable.evidence.readers.parsing.clixml_objects import PowerShellObject, json_object
from supportable.evidence.readers.parsing.json_files import opens_object, read_document
from supportable.evidence.readers.powershell.powershell_kinds import kind_of_properties
from supportable.evidence.readers.reader import Evidence, Reader, ReaderOutput
from supportable.files.yaml_nodes import YamlList, YamlMapping, YamlNode

# Names of properties begin with a capital, which keeps out most JSON of other programs.
_KEY = re.compile(r'"([A-Z]\w{1,60})"\s{0,4}:')
# Cluster objects contain nested objects, so their identifying properties may lie beyond the start of the file.
_EARLY_PROPERTIES = {"QuorumResource", "NodeWeight", "AutoFailbackType", "OwnerGroup"}


def recognises(evidence: Evidence) -> bool:
    """Match JSON with properties that only objects of these cmdlets have."""
    head = evidence.head
    names = set(_KEY.findall(head)) if opens_object(head) else set()
    return kind_of_properties(names) is not None or not names.isdisjoint(_EARLY_PROPERTIES)


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield the facts from the objects; raise `UnreadableEvidence` for invalid JSON."""
    return read_document(evidence, _read_tree, again="export it again, as in `Get-ClusterNode | ConvertTo-Json -Depth 2`")


def _read_tree(tree: YamlNode, file: str) -> Iterator[ReaderOutput]:
    # Imported lazily: most candidate files have another format.
    from supportable.evidence.readers.powershell.powershell_facts import observe_objects

    return observe_objects(_list_objects(tree, file))


def _list_objects(tree: YamlNode, file: str) -> Iterator[tuple[str, PowerShellObject]]:
    """Yield the objects in a document: the root, list items, and values under its keys."""
    pending: list[YamlNode] = [tree]
    for depth in range(3):
        level, pending = pending, []
        for node in level:
            if isinstance(node, YamlList):
                pending += node.items
            elif isinstance(node, YamlMapping):
                kind = kind_of_properties([key.text for key, _ in node.pairs])
                if kind is not None:
                    yield kind, json_object(file, node)
                elif depth < 2:
                    pending += [value for _, value in node.pairs]


READER = Reader(
    name="failover-cluster-json",
    reads="`ConvertTo-Json` output of the supported PowerShell cmdlets",
    recognises=recognises,
    read=read,
)
