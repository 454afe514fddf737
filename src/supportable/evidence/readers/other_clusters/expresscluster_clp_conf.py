"""Reads `clp.conf` of NEC EXPRESSCLUSTER (CLUSTERPRO): the cluster service, its name and the complete server list.

    <root>
      <all><charset>ASCII</charset></all>
      <cluster><name>web</name></cluster>
      <server name="server1"/>
    </root>

All other content, including email addresses, accounts and passwords, is ignored.
"""

import re
from collections.abc import Iterator

from supportable.errors import Place, UnreadableEvidence
from supportable.evidence.readers.naming.machines import machine_name, short_printable_text
from supportable.evidence.readers.parsing.xml import read_xml, root_tag
from supportable.evidence.readers.reader import Evidence, Reader
from supportable.facts.fact import NameList, Observation, Source

_SECTION = re.compile(r"<all>\s{0,200}<(?:charset|serveros|encode)>")


def recognises(evidence: Evidence) -> bool:
    """Match an XML document `root` that starts with the section `all` of an EXPRESSCLUSTER configuration."""
    return root_tag(evidence.head) == "root" and _SECTION.search(evidence.head) is not None


def read(evidence: Evidence) -> Iterator[Observation | NameList]:
    """Yield the cluster and its servers; raise `UnreadableEvidence` when it is damaged."""
    before, replacement, _ = evidence.text.partition("\ufffd")
    if replacement:
        place = Place(evidence.name, before.count("\n") + 1)
        raise UnreadableEvidence("it is not valid in the encoding that it declares", place, "collect the file again; it may be damaged")
    root = read_xml(evidence)
    cluster = root.child("cluster")
    servers = [child for child in root.children if child.tag == "server"]
    first_definition = cluster if cluster is not None else next(iter(servers), None)
    if first_definition is None:
        raise UnreadableEvidence("it defines no cluster or server", Place(evidence.name, root.line), "collect `clp.conf` again")
    yield Observation("cluster.service", "expresscluster", Source(evidence.name, first_definition.line, first_definition.tag))
    if name_element := root.at("cluster", "name"):
        name = short_printable_text(name_element.text)
        if name is not None:
            yield Observation("cluster.name", name, Source(evidence.name, name_element.line, "cluster/name"))
    names = [machine_name(server.get("name")) for server in servers]
    if names and all(names):
        yield NameList("nodes", tuple(dict.fromkeys(names)), Source(evidence.name, servers[0].line, "server"))


READER = Reader(name="expresscluster-clp-conf", reads="the configuration of EXPRESSCLUSTER (`clp.conf`)", recognises=recognises, read=read)
