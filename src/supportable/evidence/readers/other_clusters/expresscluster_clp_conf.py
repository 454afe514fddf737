"""Reads `clp.conf` of NEC EXPRESSCLUSTER (CLUSTERPRO): the cluster service, its name and the complete server list.

    <root>
      <all><charset>ASCII</charset></all>
      <cluster><name>web</name></cluster>
      <server name="server1"/>
    </root>

The file is decoded before parsing, because the XML parser supports few of its encodings (Shift JIS, EUC-JP, GB 2312, UTF-8). All other
content, including email addresses, accounts and passwords, is ignored.
"""

from __future__ import annotations

import re
from collections.abc import Iterator

from supportable.errors import Place, UnreadableEvidence
from supportable.evidence.readers.naming.machines import machine_name, plain_words
from supportable.evidence.readers.parsing.xml import read_xml, root_tag
from supportable.evidence.readers.reader import Evidence, Reader
from supportable.facts.fact import Listed, Observation, Source

_DECLARED = re.compile(rb"""\s*<\?xml[^>]{0,200}\bencoding\s?=\s?["']([A-Za-z0-9._-]{1,40})["']""")
_NAMED_INSIDE = re.compile(rb"<(?:encode|charset)>([A-Za-z0-9._-]{1,40})</")
_SECTION = re.compile(rb"<all>\s{0,200}<(?:charset|serveros|encode)>")
# Two Japanese or Chinese characters in UTF-8.
_WORD_IN_UTF_8 = re.compile(rb"(?:[\xe3-\xe9][\x80-\xbf]{2}){2}")
# The names that EXPRESSCLUSTER writes; the codecs are the supersets that Windows writes under these names.
_CODECS = {
    "sjis": "cp932",
    "shift_jis": "cp932",
    "shift-jis": "cp932",
    "euc-jp": "euc_jp",
    "eucjp": "euc_jp",
    "gb2312": "gb18030",
    "ascii": "ascii",
    "us-ascii": "ascii",
    "utf-8": "utf-8",
    "utf8": "utf-8",
}


def recognises(evidence: Evidence) -> bool:
    """Match an XML document `root` that starts with the section `all` of an EXPRESSCLUSTER configuration."""
    return root_tag(evidence.head) == "root" and _SECTION.search(evidence.head) is not None


def read(evidence: Evidence) -> Iterator[Observation | Listed]:
    """Yield the cluster and its servers; raise `UnreadableEvidence` when it is damaged or in an encoding that is not known."""
    root = read_xml(_convert_to_utf8(evidence), "utf-8")
    cluster = root.child("cluster")
    servers = [child for child in root.children if child.tag == "server"]
    first_definition = cluster if cluster is not None else next(iter(servers), None)
    if first_definition is None:
        raise UnreadableEvidence("it defines no cluster or server", Place(evidence.name, root.line), "collect `clp.conf` again")
    yield Observation("cluster.service", "expresscluster", Source(evidence.name, first_definition.line, first_definition.tag))
    if name_element := root.at("cluster", "name"):
        name = plain_words(name_element.text)
        if name is not None:
            yield Observation("cluster.name", name, Source(evidence.name, name_element.line, "cluster/name"))
    names = [machine_name(server.get("name")) for server in servers]
    if names and all(names):
        yield Listed("nodes", tuple(dict.fromkeys(names)), Source(evidence.name, servers[0].line, "server"))


def _convert_to_utf8(evidence: Evidence) -> Evidence:
    """Convert the file from the encoding that its XML declaration, or else its section `all`, names."""
    data = evidence.data.removeprefix(b"\xef\xbb\xbf")
    declared = _DECLARED.match(data) or _NAMED_INSIDE.search(evidence.head)
    name = declared[1].decode("ascii") if declared else "utf-8"
    codec = _CODECS.get(name.lower())
    if codec is None:
        raise UnreadableEvidence(f"its encoding `{name}` is not supported", Place(evidence.name, 1), "save the file as UTF-8")
    if _WORD_IN_UTF_8.search(data) and data.decode("utf-8", "replace").encode() == data:
        # Pasting converts the text to UTF-8 but leaves the declared encoding unchanged.
        codec = "utf-8"
    try:
        return Evidence(evidence.name, data.decode(codec).encode("utf-8"))
    except UnicodeDecodeError as error:
        line = data.count(b"\n", 0, error.start) + 1
        raise UnreadableEvidence(
            f"it declares the encoding `{name}` but is not valid in it",
            Place(evidence.name, line),
            "collect the file again; it may be damaged",
        ) from None
    except UnicodeEncodeError:
        raise UnreadableEvidence(
            f"it declares the encoding `{name}` but is not valid in it", Place(evidence.name), "save it as UTF-8"
        ) from None


READER = Reader(name="expresscluster-clp-conf", reads="the configuration of EXPRESSCLUSTER (`clp.conf`)", recognises=recognises, read=read)
