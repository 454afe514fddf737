"""Offline nodes and failed fence devices, in each form of Pacemaker's status."""

import os
import subprocess

import pytest

from prerequisites import program
from supportable import read_evidence
from supportable.facts.health import Fault, FaultKind, find_faults
from supportable.facts.updating import update_deployment

STATUS = """\
Cluster name: lab
Cluster Summary:
  * Stack: corosync
  * Current DC: a (version 2.1.5-a3f44794f94) - partition with quorum

Node List:
{}
"""
DEVICE = "  * f (stonith:fence_xvm): "
FAILURE = "\n\nFailed Resource Actions:\n  * f_start_0 on a 'error' (1): call=6"
B_IS_OFFLINE = Fault(FaultKind.OFFLINE_NODE, ("b",))
F_HAS_FAILED = Fault(FaultKind.FAILED_DEVICE, ("f",))
CIB = """\
<cib validate-with="pacemaker-3.0" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1" dc-uuid="1">
<configuration><crm_config/>
<nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes>
<resources><primitive id="f" class="stonith" type="fence_xvm"/></resources>
<constraints/></configuration><status/></cib>
"""


@pytest.fixture
def read(tmp_path):
    """Return a function that reads texts as the files of one cluster."""

    def read_texts(*texts):
        files = [tmp_path / f"status-{number}.txt" for number in range(len(texts))]
        for file, text in zip(files, texts, strict=True):
            file.write_text(text)
        return read_evidence(files).deployment

    return read_texts


@pytest.mark.parametrize(
    ("lines", "faults"),
    [
        ("  * OFFLINE: [ b ]", [B_IS_OFFLINE]),
        ("OFFLINE: [ b (2) ]", [B_IS_OFFLINE]),
        ("  * Node b (2): UNCLEAN (offline)", [B_IS_OFFLINE]),
        ("  * Node b: OFFLINE (standby)", [B_IS_OFFLINE]),
        ("  * Node b: standby", []),
        ("  * RemoteOFFLINE: [ b ]", []),
        (DEVICE + "FAILED a", [F_HAS_FAILED]),
        (DEVICE + "Stopped" + FAILURE, [F_HAS_FAILED]),
        (DEVICE + "Stopped", []),
        (DEVICE + "Started b" + FAILURE, []),
        (DEVICE + "Stopped (disabled)" + FAILURE, []),
        ("  * f (ocf:heartbeat:IPaddr2): Stopped" + FAILURE, []),
    ],
)
def test_only_present_faults_count(read, lines, faults):
    """A device that runs again, or was disabled, has not failed."""
    assert list(find_faults(read(STATUS.format(lines)))) == faults


def test_the_sides_of_a_split_cluster_add_up(read):
    """Each sees the other offline, which is no contradiction."""
    both = read(STATUS.format("OFFLINE: [ a ]"), STATUS.format("OFFLINE: [ b ]"))
    assert find_faults(both) == (Fault(FaultKind.OFFLINE_NODE, ("a", "b")),)


def test_only_a_newer_status_clears_a_fault(read):
    """The console adds uploads to what it knows."""
    old = read(STATUS.format("OFFLINE: [ b ]"))

    assert find_faults(update_deployment(old, read(STATUS.format("Online: [ a b ]")))) == ()
    assert find_faults(update_deployment(old, read("totem {\n  version: 2\n}\n"))) == (B_IS_OFFLINE,)


@pytest.mark.system("needs Pacemaker's tools")
@pytest.mark.parametrize(
    ("event", "faults"),
    [("--node-down b --op-fail", (B_IS_OFFLINE, F_HAS_FAILED)), ("--node-up b --op-inject", ())],
    ids=["lost", "recovered"],
)
def test_the_forms_of_a_real_status_agree(read, tmp_path, event, faults):
    """In a simulation on files, the device fails to start, or is started again after a failure."""
    start, cib = tmp_path / "start.xml", tmp_path / "cib.xml"
    start.write_text(CIB)

    def run(name, *arguments):
        return subprocess.check_output([program(name), *arguments], env={**os.environ, "CIB_file": str(cib)}, text=True)

    run("crm_simulate", "-x", start, "-u", "a", *event.split(), "f_start_0@a=1", "-S", "-O", cib)
    forms = [run("crm_mon", "-1", "--inactive", option) for option in ("--output-as=xml", "--output-as=text", "--show-detail")]
    for text in (cib.read_text(), *forms):
        assert find_faults(read(text)) == faults, text
