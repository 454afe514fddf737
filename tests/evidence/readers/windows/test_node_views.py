"""The collector's own objects, where they are incomplete or ambiguous. `test_windows_run.py` has the complete ones."""

import pytest

from supportable.evidence.concluding.finished_upgrades import with_finished_upgrade
from supportable.evidence.concluding.node_views import join_node_views
from supportable.evidence.dispatch import read_file
from supportable.evidence.file_text import text_of
from supportable.evidence.readers.reader import Evidence
from supportable.evidence.records import EvidenceRecords
from supportable.facts.fact import NameList, NodeReport, Observation, Source

PLAIN = "ClusterName=F1 Compressed=false IsClustered"
SIZES = "LogicalSectorSize=512 PhysicalSectorSize"


def export(kind: str, objects: str) -> bytes:
    """Return CLIXML for objects written as `Name=value Name=value; Name=value`."""
    text = "<Objs>"
    for properties in objects.split(";"):
        text += f"<Obj><TN><T>Supportable.{kind}</T></TN><MS>"
        for name, value in (word.split("=") for word in properties.split()):
            tag = "U64" if value.isdigit() else "S"
            text += f'<{tag} N="{name}">{value.replace("_", " ")}</{tag}>'
        text += "</MS></Obj>"
    return f"{text}</Objs>".encode()


@pytest.mark.parametrize(
    ("kind", "nodes", "values"),
    [
        ("RoundTrip", ["From=a To=B ResponseTime=9", "From=b To=A ResponseTime=10"], [10]),
        ("RoundTrip", ["From=a To=b ResponseTime=1; From=a To=c ResponseTime=1", "From=b To=a ResponseTime=1"], []),
        ("RoundTrip", ["From=a To=b ResponseTime=soon", "From=b To=a ResponseTime=1"], []),
        ("ClusterDisk", ["Name=1 InFolder=false; Name=2"], []),
        ("ClusterDisk", ["Name=1 InFolder=true; Name=2"], [True]),
        ("ClusterDisk", ["Name=1 InFolder=false; Name=2", "Name=1; Name=2 InFolder=false"], [False]),
        ("CopyDisk", [f"Database=1 Server=a {SIZES}=512; Database=2 Server=a {SIZES}=4096"], [True]),
        ("CopyDisk", [f"Database=1 Server=a {SIZES}=512", f"Database=1 Server=b {SIZES}=0"], []),
        ("DatabaseStorage", [f"{PLAIN}=true", "ClusterName=F1"], [False, False]),
        ("DatabaseStorage", [f"{PLAIN}=true; {PLAIN}=false", "ClusterName=F1"], [False]),
        ("DatabaseStorage", [f"{PLAIN}=true", "ClusterName=F1; ClusterName=F2"], [False]),
        ("DriverSignature", ["Status=Valid; Status="], []),
        ("DriverSignature", ["Status=Valid; Status=NotSigned Name=a DisplayName=PowerPath"], []),
        ("DriverSignature", ["Status=Valid SignatureType=Catalog; Status=NotSigned Name=a DisplayName=Mouse"], []),
        ("GuestMemory", ["balloon=0_MB memres=1023_MB TotalPhysicalMemory=1073741824"], []),
        ("GuestMemory", ["balloon=0_MB memres=1024_MB TotalPhysicalMemory=1073741824"], [False]),
        ("WitnessNamespace", ["IsRoot=false Services=DFSR_LanmanServer"], []),
        ("WitnessNamespace", ["IsRoot=false Services="], []),
    ],
)
def test_a_value_follows_only_from_enough_evidence(kind: str, nodes: list[str], values: list[object]):
    """Each text is the output of one node."""
    files = [Evidence(f"{number}/a.xml", text_of(export(kind, objects))) for number, objects in enumerate(nodes)]
    found = [entry for file in files for entry in read_file(file)[1]]

    assert [entry.value for entry in join_node_views(EvidenceRecords(found))] == values


@pytest.mark.parametrize(("level", "build", "is_shown"), [("2022", "1", True), ("2019", "1", False), ("2022", "2", False)])
def test_an_old_functional_level_or_another_build_may_be_an_upgrade(level: str, build: str, is_shown: bool):
    """Both nodes run Windows Server 2022."""
    source = Source("a", 1)
    bundle = NodeReport(**dict.fromkeys(NodeReport._fields, ""))
    found = [bundle, NameList("nodes", ("a", "b"), source), Observation("cluster.functional_level", f"windows-server-{level}", source)]
    for node, own in (("a", "1"), ("b", build)):
        found += [
            Observation("nodes.os.release", "windows-server-2022", source, node),
            Observation("nodes.workload_build", own, source, node),
        ]

    assert bool(with_finished_upgrade(EvidenceRecords(found)).showing("cluster.rolling_upgrade")) == is_shown
