"""What the files of a cluster show reaches the short answer: their node, risky settings and faults."""

import pytest

from supportable import Advisor
from supportable.answer.output.entries import advice_entry
from supportable.answer.output.reply_entries import list_open_points
from supportable.evidence.collectors.script import script
from supportable.evidence.read import read_files
from supportable.facts.health import FaultKind, find_faults
from supportable.facts.updating import update_deployment

DAY = "2026-12-29"
ADVISOR = Advisor()
GFS2 = "primitive dlm ocf:pacemaker:controld\nprimitive data Filesystem params fstype=gfs2\n"


def os_release(version):
    return f'NAME="Red Hat Enterprise Linux"\nID="rhel"\nVERSION_ID="{version}"\n'


def configuration(*, hosts="ash elm", resources="", properties="have-watchdog=false"):
    return (
        f'node 1: ash\nnode 2: elm\nprimitive power stonith:fence_ipmilan params pcmk_host_list="{hosts}"\n{resources}'
        f"property cib-bootstrap-options: dc-version=2.1.9-1.el9-49aab9983 stonith-enabled=true {properties}\n"
    )


def corosync(*, token=3000, quorum="two_node: 1"):
    nodes = "nodelist {\nnode {\nname: ash\n}\nnode {\nname: elm\n}\n}\n"
    return f"totem {{\nversion: 2\ntoken: {token}\n}}\n{nodes}quorum {{\nprovider: corosync_votequorum\n{quorum}\n}}\n"


def answer_for(files, *, version="9.8"):
    systems = {f"{node}/os-release": os_release(version) for node in ("ash", "elm") if version}
    return ADVISOR.check(read_files({"corosync.conf": corosync(), **systems, **files}), as_of=DAY, known=DAY).answer


@pytest.mark.parametrize("hosts", ["ash elm", "ash", "ash elm.example.com"])
@pytest.mark.parametrize("folders", [("ash", "elm"), ("first", "second")])
def test_a_file_about_all_members_does_not_hide_whose_folder_it_is_in(folders, hosts):
    """The folder's name or its `hostname` decides, whichever nodes the configuration and the status mention."""
    files = {}
    for folder, node, version in zip(folders, ("ash", "elm"), ("8.10", "9.8"), strict=True):
        files[f"{folder}/os-release"] = os_release(version)
        files[f"{folder}/crm.txt"] = configuration(hosts=hosts)
        files[f"{folder}/members.txt"] = "Node  Node ID  Status\nash  1  Up\nelm  2  Up\n"
        if folder != node:
            files[f"{folder}/hostname"] = f"{node}\n"
    deployment = read_files(files).deployment

    assert {node.name: node.values.get("nodes.os.release") for node in deployment.nodes} == {"ash": "rhel-8", "elm": "rhel-9"}
    assert not deployment.unattributed


def test_the_reply_to_a_guess_is_the_guessed_release():
    answer = answer_for({"crm.txt": configuration()}, version="")

    assert "RHEL 9" in answer.questions[0].text and list_open_points(answer)[0].value == "rhel-9"


def test_systems_that_differ_and_name_no_node_are_not_guessed():
    answer = answer_for({"crm.txt": configuration(), "x/os-release": os_release("8.10"), "y/os-release": os_release("9.8")}, version="")

    assert all(words in answer.questions[0].how for words in ("x/os-release", "y/os-release", "a folder with its name"))
    assert not list_open_points(answer)[0].fields


@pytest.mark.parametrize("policy", ["", "no-quorum-policy=stop"])
def test_gfs2_without_freeze_gets_advice_and_keeps_its_status(policy):
    risky, healthy = (
        answer_for({"crm.txt": configuration(resources=GFS2, properties=f"have-watchdog=false {setting}")})
        for setting in (policy, "no-quorum-policy=freeze")
    )
    shown = " ".join(advice_entry(risky).paragraphs)

    assert "`pcs property set no-quorum-policy=freeze`" in shown and "https://docs.redhat.com/" in shown
    assert (risky.status, healthy.status, healthy.advice) == ("supported", "supported", ())


def test_a_short_token_in_azure_gets_advice_and_keeps_its_status():
    in_azure = {"crm.txt": configuration().replace("fence_ipmilan", "fence_azure_arm")}
    risky, healthy = (answer_for({**in_azure, "corosync.conf": corosync(token=token)}) for token in (10000, 30000))
    shown = " ".join(advice_entry(risky).paragraphs)

    assert "totem token=30000`" in shown and "https://learn.microsoft.com/" in shown
    assert risky.status == healthy.status and not healthy.advice
    assert not answer_for({"crm.txt": configuration()}).advice


@pytest.mark.parametrize(
    ("quorum", "flags", "status"), [("two_node: 0", "Quorate", "limited"), ("auto_tie_breaker: 1", "Quorate AutoTieBreaker", "supported")]
)
def test_only_the_tie_breaker_lets_two_nodes_do_without_a_disk(quorum, flags, status):
    """The file and the running cluster agree, and no disk is assumed."""
    running = f"Quorum information\n------\nQuorate: Yes\n\nVotequorum information\n------\nExpected votes:   2\nFlags:   {flags}\n"
    diskless = configuration(properties="have-watchdog=true stonith-watchdog-timeout=10")
    answer = answer_for({"crm.txt": diskless, "corosync.conf": corosync(quorum=quorum), "quorum.txt": running})

    assert answer.status == status
    assert not any("shared disk" in assumption.text for assumption in answer.assumed)


def resources(*rows):
    lines = [("Name", "State", "OwnerGroup", "ResourceType"), ("----", "-----", "----------", "------------"), *rows]
    return "PS C:\\> Get-ClusterResource\n\n" + "".join(f"{a:20}{b:10}{c:20}{d}\n" for a, b, c, d in lines)


def cloud(state):
    return ("Cloud Witness", state, "Cluster Group", "Cloud Witness")


@pytest.mark.parametrize(
    ("rows", "failed"),
    [
        ([cloud("Failed")], ["Cloud Witness"]),
        ([cloud("Offline"), ("Data", "Online", "Files", "Physical Disk")], ["Cloud Witness"]),
        ([("Quorum", "Failed", "Cluster Group", "Physical Disk")], ["Quorum"]),
        ([cloud("Online"), ("Spare", "Offline", "Available Storage", "Physical Disk")], []),
        ([cloud("Offline"), ("Quorum", "Online", "Cluster Group", "Physical Disk")], []),
    ],
)
def test_a_witness_that_is_not_online_is_a_fault_unless_it_was_replaced(rows, failed):
    faults = find_faults(read_files({"resources.txt": resources(*rows)}).deployment)

    assert faults == tuple((FaultKind.FAILED_WITNESS, (name,)) for name in failed)


def test_the_faults_of_a_windows_cluster_are_named_until_newer_evidence_lacks_them():
    nodes = "PS C:\\> Get-ClusterNode\n\nName  State Type\n----  ----- ----\nash   Up    Node\nelm   Down  Node\n"
    broken = read_files({"nodes.txt": nodes, "resources.txt": resources(cloud("Failed"))})
    repaired = read_files({"resources.txt": resources(cloud("Online"))})
    answer = ADVISOR.check(broken, as_of=DAY, known=DAY).answer

    assert "elm is offline; the quorum witness (Cloud Witness) is not online" in answer.remarks.fault_warning
    assert not find_faults(update_deployment(broken.deployment, repaired.deployment))


def test_the_script_for_sql_server_says_how_to_reach_an_instance():
    printed = script("sql-server", windows=True, width=1000)

    assert "localhost\\INSTANCE" in printed and "network name" in printed
