"""`check` and `plan` give one remedy, which fits the system and says what it interrupts."""

import json
import re
from pathlib import Path

import pytest

from command_runs import json_answer
from shipped_fixes import find_cluster_commands, list_fixes
from supportable import Advisor, read_evidence
from supportable.policy.engine.fixes import Impact
from supportable.serve.storage.summaries import summary_of

INPUTS = Path(__file__).parents[1] / "inputs" / "disruptive-fixes"
DAY = ("--as-of", "2026-12-29")
REMEDIES = [
    ("no-quorum.txt", "policy to stop", "or this stops all services at once", "none, if you do the first step"),
    ("ignore-quorum.yaml", "policy to stop", "no-quorum-policy=stop", "none, if you do the first step"),
    ("node-lost.txt", "Enable fencing", "Not safe now: a node is offline", "none, if you do the first step"),
    ("no-device.txt", "Set up fencing", "Move the node's services, then test it", "node restart"),
    ("dlm.yaml", "stop using live migration", "If DLM runs, first stop it", "cluster stop"),
    ("one-ring.yaml", "corosync links to 2", "`rrp_mode: passive`", "cluster stop"),
    ("multicast.yaml", "transport to udpu", "list every node under `nodelist`", "cluster stop"),
    ("multi-writer.yaml", "in physical mode", "First back up the shared disks", "cluster stop"),
    ("qdevice.yaml", "to 35 seconds", "First make sure that stonith-watchdog-timeout is at least 70", "cluster stop"),
    ("bond.yaml", "bonding mode to active-backup", "First stop the cluster on the node", "failover"),
    ("one-subnet.yaml", "its own network", "its own subnet", "cluster stop"),
    ("four-disks.yaml", "Reduce SBD to 3 disks", "Keep at most three disks", "cluster stop"),
    ("guest-without-watchdog.yaml", "load a watchdog driver", "or else softdog", "cluster stop"),
]
CONSEQUENCES = {
    r"(stonith-enabled|startup-fencing)=true": "fenced at once",
    r"no-quorum-policy=stop": "stops all services",
    r"stonith fence": "Impact: node restart",
    r"`(transport: )?(udpu|knet|knet_transport)`|init sbd|SBD_DEVICE": "Impact: cluster stop",
    r"cluster node remove|cluster stop NODE": "Impact: failover",
    r"Update-ClusterFunctionalLevel": "Impact: irreversible",
    r"Test-Cluster": "disks that are in use",
    r"[Rr]e-create (the group|it)": "First connect to the primary replica",
    r"(update|install) mssql-server": "the primary last",
    r"`(sudo|pcs|crm|pvecm|ALTER) |`(Set|Add|New|Remove|Install|Test)-": "Impact: ",
}
"""What a fix must say if it has such a command or setting."""
NO_MANUAL_TELLS = ("Set-VMReplication",)
"""The commands for which no manual was found that says what they interrupt. Their impact is not stated."""


@pytest.fixture
def printed(command):
    """Return a function that gives a command's text on one line."""
    return lambda verb, name, *options: " ".join(command(verb, INPUTS / name, *DAY, *options).stdout.split())


@pytest.mark.sampled(one_in=4)
@pytest.mark.parametrize(("name", "title", "words", "impact"), REMEDIES, ids=[remedy[0] for remedy in REMEDIES])
def test_check_and_plan_give_one_remedy(printed, name, title, words, impact):
    """The step sets the fix's value, with its words and its impact, each once."""
    problems = json_answer("check", INPUTS / name, *DAY)["findings"]
    (fix,) = {problem["fix"] for problem in problems if words in problem["fix"]}
    phases = json.loads(printed("plan", name, "--format", "json"))["advice"]["phases"]
    (step,) = [step for phase in phases for step in phase["steps"] if title in step["title"]]
    work = " ".join((*step["checklist"]["before"], *step["checklist"]["do"]))

    assert fix.endswith(f"Impact: {impact}.") and step["impact"] == impact
    assert fix.removesuffix(f" Impact: {impact}.") in work
    assert step["how"].count(words) == 1 and "mpact" not in step["how"]
    assert "a hardware watchdog" not in step["how"]


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize("verb", ["check", "plan"])
@pytest.mark.parametrize(
    ("name", "faults"),
    [
        ("no-quorum.txt", "the cluster has no quorum; node2 and node3 are offline; fence device f2 has failed"),
        ("node-lost.txt", "node3 is offline; fence device f2 has failed"),
        ("dead-device.txt", "fence device f2 has failed"),
    ],
)
def test_faults_are_named_before_any_command(printed, verb, name, faults):
    """That includes a cluster that breaks no rule."""
    text = printed(verb, name)
    assert f"The evidence shows that {faults}." in text.partition("`")[0]
    assert "change is needed" not in text


def test_a_cluster_that_cannot_fence_is_not_fine(tmp_path):
    """No rule fails, so the status stays. The console groups it in the same way. A node may be offline on purpose."""
    offline = tmp_path / "offline.yaml"
    offline.write_text("workload: other\nos: RHEL 9.8\nnodes: [a, b, c]\ncluster: {service: Pacemaker, node_offline: true}\n")
    for path, group in ((INPUTS / "dead-device.txt", "unknown"), (offline, "fine")):
        advice = Advisor().check(read_evidence([path]), as_of=DAY[1], known=DAY[1])
        listed = summary_of(advice.answer, advice.judgement.deployment, ())

        assert (advice.answer.status, advice.answer.group, listed.group(DAY[1])) == ("supported", group, group)


@pytest.mark.parametrize(("service", "group"), [("none", "fine"), ("Pacemaker", "unknown")])
def test_only_a_cluster_can_lose_its_quorum(tmp_path, service, group):
    path = tmp_path / "one.yaml"
    path.write_text(f"workload: file server\nos: RHEL 9\nnodes: 1\ncluster: {{service: {service}, have_quorum: false}}\n")
    answer = Advisor().check(read_evidence([path]), as_of=DAY[1], known=DAY[1]).answer

    assert answer.group == group
    assert ("has no quorum" in " ".join(answer.notes)) == (group == "unknown")


@pytest.mark.parametrize(
    ("name", "fitting", "unfit"),
    [
        ("rhel-7.yaml", "heuristics remove", "heuristics delete"),
        ("sles-12.yaml", "crm configure primitive", "init sbd"),
        ("proxmox.yaml", "corosync.conf", "pcs "),
        ("no-device.txt", "pcs stonith create", "Not safe now"),
    ],
)
def test_advice_fits_the_system(printed, name, fitting, unfit):
    """Old releases lack some commands, other distributions the whole tool, and a healthy cluster needs no alarm."""
    text = printed("check", name)
    assert fitting in text and unfit not in text


def test_the_users_options_outrank_the_fix(command):
    """If the fix's field must stay, another setting may meet the rule."""
    plan = command("plan", INPUTS / "one-subnet.yaml", *DAY, "--keep", "cluster.links_on_different_networks")
    assert "1. Set the number of corosync links to 1" in plan.stdout


def test_clusters_without_pacemaker_get_none_of_its_commands():
    """Red Hat's rules also cover rgmanager on RHEL 6."""
    node = {"cluster.service": "red-hat-cluster-suite", "nodes.os.release": "rhel-6"}
    for clause, _ in list_fixes():
        if clause.citation.document in ("article-2881341", "article-3069031", "article-3131111", "solution-300953"):
            assert find_cluster_commands(clause.choose_fix([node]).text) == [], clause.id


def test_every_fix_with_a_changing_command_names_the_consequence():
    """In every pack, also in topic rules and in the fixes for certain systems."""
    fixes = [fix.describe() for _, fix in list_fixes() if not any(command in fix.text for command in NO_MANUAL_TELLS)]
    for pattern, consequence in CONSEQUENCES.items():
        disruptive = [fix for fix in fixes if re.search(pattern, fix)]

        assert disruptive, pattern
        assert [fix for fix in disruptive if consequence not in fix] == []


def test_maintenance_is_harmless_only_without_dlm():
    """While that is not known, the fix warns of it."""
    (clause,) = {clause.id: clause for clause, fix in list_fixes() if "crm maintenance on" in fix.text}.values()

    assert "DLM" in clause.choose_fix([{}]).effects.first
    assert clause.choose_fix([{"cluster.resilient_storage": False}]).effects.impact is Impact.NONE


def test_a_missing_impact_is_not_none():
    """JSON has null for it, beside the values and precautions of a fix that states them."""
    problems = json_answer("check", INPUTS / "sles-12.yaml", *DAY)["findings"]
    (fencing,) = [problem for problem in problems if problem["sets"] == {"cluster.fencing_enabled": [True]}]
    (ended,) = [problem for problem in problems if problem["unless"]]

    assert fencing["impact"] == "none" and fencing["fix"].startswith(fencing["first"])
    assert ended["impact"] is None and "Impact" not in ended["fix"]
