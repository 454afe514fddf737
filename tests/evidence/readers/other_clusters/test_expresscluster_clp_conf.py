"""The reader of EXPRESSCLUSTER's clp.conf: servers, and the encodings it is written in."""

import pytest

from prerequisites import EVIDENCE, needs_evidence
from supportable.errors import UnreadableEvidence
from supportable.evidence.file_text import text_of
from supportable.evidence.readers.other_clusters.expresscluster_clp_conf import READER
from supportable.evidence.readers.reader import Evidence
from supportable.facts.fact import NameList, Observation

REAL_FILES = EVIDENCE / "expresscluster"


def sample(encoding: str = "UTF-8", name: str = "sample", codec: str = "utf-8", declared: bool = True) -> bytes:
    """A configuration written for this project, in the encoding that it declares."""
    head = f'<?xml version="1.0" encoding="{encoding}" standalone="no"?>' if declared else ""
    body = f"""{head}
<root>
<all>
<charset>{encoding}</charset>
<encode>{encoding}</encode>
</all>
<cluster>
<name>{name}</name>
<comment>山</comment>
</cluster>
<server name="sv1"><priority>0</priority></server>
<server name="sv2"><device id="0"><info>192.0.2.1</info></device></server>
<mail><address>ops@example.org</address><pwd>hunter2</pwd></mail>
</root>
"""
    return body.encode(codec, "replace")


def read(data: bytes) -> list[Observation | NameList]:
    evidence = Evidence("clp.conf", text_of(data))
    assert READER.recognises(evidence)
    return list(READER.read(evidence))


def facts(data: bytes) -> dict[str, object]:
    return {entry.field if isinstance(entry, Observation) else entry.listing: entry[1] for entry in read(data)}


@pytest.mark.parametrize(
    ("encoding", "codec"), [("SJIS", "cp932"), ("EUC-JP", "euc_jp"), ("GB2312", "gb2312"), ("UTF-8", "utf-8"), ("UTF-8", "utf-8-sig")]
)
@pytest.mark.parametrize("declared", [True, False])
def test_every_encoding_gives_the_same_facts(encoding: str, codec: str, declared: bool):
    """The encoding is taken from the XML declaration or from the file's own element; names and lines stay the same."""
    data = sample(encoding, "大山", codec, declared)

    assert facts(data) == {"cluster.service": "expresscluster", "cluster.name": "大山", "nodes": ("sv1", "sv2")}
    assert [entry.source.line for entry in read(data)] == [7, 8, 11]


@pytest.mark.parametrize(
    ("encoding", "name", "codec"), [("KOI8-R", "узел", "koi8_r"), ("SJIS", "大山", "utf-8"), ("unicode_escape", r"a\x41", "ascii")]
)
def test_other_declarations(encoding: str, name: str, codec: str):
    """A code page is used as declared, unless pasting has converted the text. A codec that is no code page is never run."""
    assert facts(sample(encoding, name, codec))["cluster.name"] == name


def test_nothing_else_is_extracted():
    """Mail addresses, passwords and network addresses are skipped."""
    assert not [secret for secret in ("example.org", "hunter2", "192.0.2.1") if secret in repr(read(sample()))]


def test_a_server_without_a_name_leaves_no_list():
    """A list that may be short is not a list of all."""
    assert "nodes" not in facts(sample().replace(b' name="sv2"', b""))


@pytest.mark.parametrize(
    ("data", "line"),
    [
        (sample("SJIS", "大", "cp932").replace("山".encode("cp932"), b"\x81\n"), 9),
        (sample().removesuffix(b"</root>\n"), 14),
        (b"<root>\n<all>\n<charset>ASCII</charset></all></root>", 1),
    ],
)
def test_damage_is_named_with_its_line(data: bytes, line: int):
    """Bytes that are invalid in the declared encoding and a truncated file are unreadable."""
    with pytest.raises(UnreadableEvidence) as caught:
        read(data)
    assert caught.value.place is not None
    assert caught.value.place.line == line


def test_other_documents_with_the_same_root_are_left_alone():
    """`root` alone is not enough."""
    assert not READER.recognises(Evidence("a", "<root><cluster><name>a</name></cluster></root>"))


@needs_evidence
def test_the_real_configuration_gives_the_expected_facts():
    """NEC's own two-node Windows cluster."""
    assert facts((REAL_FILES / "windows_clp.conf").read_bytes()) == {
        "cluster.service": "expresscluster",
        "cluster.name": "cluster",
        "nodes": ("ws2016-197", "ws2016-198"),
    }
