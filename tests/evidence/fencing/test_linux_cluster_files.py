"""The answers for the files of Linux clusters in `inputs/linux-clusters`. Those of Pacemaker 3 are saved outputs."""

import re

import pytest

from command_runs import json_answer, this_process
from prerequisites import INPUTS
from supportable.evidence.read import read_files
from supportable.evidence.readers.pacemaker.fencing_levels import pcs_levels
from supportable.evidence.readers.pacemaker.location_scores import pcs_placements
from supportable.facts.updating import update_deployment

FOLDER = INPUTS / "linux-clusters"
DAY = ("--as-of", "2026-12-30")
EXPECTED = {
    "status-with-clone": ("open", "No usable fence device is listed", "cibadmin --query"),
    "hana-status": ("open", "No usable fence device is listed"),
    "diskless-without-timeout": ("not-supported", "SBD is diskless", "stonith-watchdog-timeout=SECONDS"),
    "sbd-without-resource": ("not-supported", "no fencing resource", "stonith:external/sbd"),
    "sbd-not-running": ("not-supported", "SBD, which is not running", "systemctl enable sbd"),
    "short-names": ("not-supported", "fence n1.example.org and n2.example.org,", "pcs stonith update"),
    "only-kdump-in-levels": ("not-supported", "no fencing level", "pcs stonith level add"),
    "device-banned": ("not-supported", "fence n1,", "pcs constraint remove"),
    "one-external-ipmi": ("limited", "fence n2,"),
    "ssh-fencing.yaml": ("not-supported", "only for testing", "SUSE's Administration Guide"),
    "device-as-xml": ("supported",),
    "cib-folder": ("supported", "Set aside for the live file: cib-6.raw"),
    "example-file": ("supported", "Set aside for the live file: corosync.conf.example"),
    "galera": ("open", "Galera Cluster", "Find out Run `mariadbd --version`."),
    "startup-fencing-off": ("not-covered", "`startup-fencing=false`"),
    "maintenance-mode": ("supported", "maintenance mode"),
    "pair-without-two-node": ("supported", "`two_node`"),
    "two-pacemaker-versions": ("supported", "different versions"),
    "kvm-host": ("supported",),
    "pcs-all.txt": ("not-supported", "is disabled"),
    "sos-fencing-off": ("not-supported", "is disabled"),
    "crm-warning.txt": ("not-supported", "no fencing device"),
    "new-name.txt": ("not-supported", "pcs property set fencing-enabled=true"),
}


def print_out(command, *paths):
    return " ".join(this_process(command, *paths, *DAY).stdout.split())


def read_text(text):
    return read_files({"output.txt": text}).deployment


@pytest.mark.sampled(one_in=4)
@pytest.mark.parametrize("name", EXPECTED)
def test_the_status_the_reason_and_the_fix(name):
    status, *words = EXPECTED[name]
    text = print_out("check", FOLDER / name)

    assert json_answer("check", FOLDER / name, *DAY)["status"] == status
    assert all(word in text for word in words), text


@pytest.mark.sampled(one_in=4)
@pytest.mark.parametrize("name", ["diskless-without-timeout", "sbd-without-resource", "sbd-not-running", "short-names"])
def test_a_plan_has_the_fix_for_the_reason(name):
    assert EXPECTED[name][-1] in print_out("plan", FOLDER / name)


@pytest.mark.parametrize("build", ["2.0.5-9.el8_4.1", "2.1.2-150400.4.9.2", "2.1.10-150700.3.3.1"])
def test_the_printed_reply_gives_the_printed_result(tmp_path, build):
    (tmp_path / "cib.xml").write_text((FOLDER / "reply" / "cib.xml").read_text().replace("2.0.5-9.el8_4.1", build))
    promise, _, reply = print_out("check", tmp_path).partition("If so: ")[2].partition(" Reply ")
    (tmp_path / "reply.yaml").write_text("\n".join(re.findall(r"`([\w.]+: [^`]+)`", reply)))

    assert promise.startswith(json_answer("check", tmp_path, *DAY)["headline"])


def test_a_printed_default_gives_way_to_the_timeout_under_either_name():
    printed = (FOLDER / "pcs-all.txt").read_text().replace("have-watchdog=false", "have-watchdog=true")
    for name in ("stonith", "fencing"):
        text = printed.replace(f"{name}-watchdog-timeout=0 (default)", f"{name}-watchdog-timeout=10")
        assert read_text(text).values["cluster.watchdog_fencing"] is True
    assert read_text("fencing-enabled=true (default)\nstonith-enabled=false\n").values["cluster.fencing_enabled"] is False


def test_a_later_command_counts_only_with_the_name_in_effect():
    for name, is_enabled in (("stonith", False), ("fencing", True)):
        command = f"[root@shop1 ~]# pcs property set {name}-enabled=true\n[root@shop1 ~]# \n"
        assert read_text((FOLDER / "new-name.txt").read_text() + command).values["cluster.fencing_enabled"] is is_enabled


def test_a_node_of_crm_may_have_any_id():
    text = (FOLDER / "device-as-xml" / "crm-configure.txt").read_text().replace("node 2:", "node 5f0c-77ab-42:")

    assert [node.values["nodes.fencing_device"] for node in read_text(text).nodes] == [True, True]


def test_the_levels_and_constraints_of_newer_pcs():
    """The forms are those of pcs/cli/constraint/output/location.py, and of the tests of pcs 0.12."""
    levels = ["Target (regexp): n", "Level 1: a b"]
    bans = ["resource 'a' avoids node 'n1' with score 5 (id: l)", "Started resource 'b'", "Rules:", "Rule: boolean-op=and score=-7"]
    lines = list(enumerate([*bans, "Expression: #uname eq n2 (id: e)"]))

    assert [(level.kind.value, level.devices) for level in pcs_levels(enumerate(levels))] == [("pattern", ("a", "b"))]
    assert [placement[:3] for placement in pcs_placements(lines)] == [("a", -5, "n1"), ("b", -7, "n2")]


def test_newer_evidence_removes_the_obstacle_even_if_the_device_lists_no_hosts():
    broken = (FOLDER / "sbd-not-running" / "cib.xml").read_text()
    cured = update_deployment(read_text(broken), read_text(broken.replace('value="false"', 'value="true"')))

    assert [node.values.get("nodes.fencing_device") for node in cured.nodes] == [None, None]
    assert "uses.unfenceable-node" not in cured.values


def test_a_copy_counts_where_there_is_no_live_file():
    cib = (FOLDER / "reply" / "cib.xml").read_text()

    assert read_files({"cib.xml.bak": cib, "cib.xml": ""}).deployment.values["cluster.fencing_enabled"] is True


def test_a_device_is_visible_below_its_node_and_after_a_bullet():
    device = '<resource id="f" resource_agent="stonith:fence_xvm"/>'
    by_node = f'<crm_mon><summary/><nodes><node name="a" type="member">{device}</node></nodes><resources/></crm_mon>'
    bullets = (FOLDER / "hana-status" / "crm_mon.txt").read_text() + "  \u2022  f (stonith:fence_xvm): Started n1\n"

    assert [read_text(text).unclear_inputs for text in (by_node, bullets)] == [(), ()]


def test_a_timeout_of_zero_breaks_only_its_own_rule_so_that_one_waiver_is_enough(tmp_path):
    folder = FOLDER / "diskless-without-timeout"
    zero = '<nvpair id="w" name="stonith-watchdog-timeout" value="0"/></cluster_property_set>'
    (tmp_path / "cib.xml").write_text((folder / "cib.xml").read_text().replace("</cluster_property_set>", zero))
    answer = json_answer("check", tmp_path, folder / "os-release", folder / "sysconfig", *DAY)

    assert [finding["clause"] for finding in answer["findings"]] == ["doc-sleha-sbd.diskless.stonith-watchdog-timeout-seconds"]
    assert not answer.get("forbidden_elsewhere")
