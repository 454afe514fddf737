"""Runs the collector on seven kinds of mock cluster, then `check`: the facts found, the remaining questions, and redaction."""

import os
import subprocess
import tempfile
from pathlib import Path

import pytest

from collecting import Node, everything_in
from command_runs import json_answer
from mock_nodes import CLUSTERS, PASSWORD, SAP_SERVICE, mock_cluster, program
from prerequisites import require
from supportable.answer.assuming.defaults import find_doubted_defaults
from supportable.evidence.collectors.collect import report
from supportable.evidence.collectors.script import LINUX, products, script
from supportable.evidence.layouts.manifest import CollectedItem, Manifest, list_missing_items, list_remedies
from supportable.evidence.read import read_evidence
from supportable.facts.deployment import derive

DAY = ("--as-of", "2026-12-23")
FACTS = {
    "sap-hana": {"workload.release": "sap-hana-2.0", "workload.service_pack": 7, "cluster.service": "pacemaker"},
    "sql-server": {"workload.release": "sql-server-2022", "workload.cumulative_update": 21, "workload.replicas": 3},
    "proxmox-ve": {"cluster.name": "lab", "nodes.hypervisor": "proxmox-ve", "nodes.hypervisor_version": "9.0.11"},
    "patroni": {"workload.release": "postgresql-16", "cluster.service": "patroni", "cluster.version": "4.0.6"},
    "galera": {"workload.release": "mariadb-11.4", "workload.topology": "galera-cluster"},
    "oracle-rac": {"workload.release": "oracle-database-19c", "workload.edition": "enterprise", "cluster.service": "oracle-clusterware"},
    "expresscluster": {"cluster.service": "expresscluster", "cluster.name": "files"},
}
# No package, resource or command of these nodes names an application.
ONLY_PEOPLE_KNOW = {"expresscluster": [["workload.product"]]}
CLIENTS = {"sqlcmd", "psql", "mariadb", "sqlplus"}


def found_in(paths, product):
    deployment = derive(read_evidence(paths).deployment)
    nodes = deployment.listing("nodes")
    values = {**deployment.values, **nodes.items[0].values}
    return {field: values.get(field) for field in FACTS[product]}, nodes.complete and tuple(node.name for node in nodes.items)


@pytest.mark.sampled(one_in=7)
@pytest.mark.parametrize("product", CLUSTERS)
def test_no_question_is_asked_that_a_node_can_answer(product, tmp_path):
    """With all bundles the facts are known; with one, the only further question names the other nodes."""
    nodes = mock_cluster(product, tmp_path)
    collections = [node.collect(login=True) for node in nodes]
    places = [collection.place for collection in collections]
    whole, first = (json_answer("check", *given, *DAY) for given in (places, places[:1]))

    assert all(collection.cluster and not collection.manifest.with_outcome("failed", "not-asked") for collection in collections)
    assert not [word for collection in collections for word in PASSWORD.split() if word in everything_in(collection)]
    assert found_in(places, product) == (FACTS[product], CLUSTERS[product][1])
    assert [question["fields"] for question in whole["questions"]] == ONLY_PEOPLE_KNOW.get(product, [])
    assert first["status"] == whole["status"] and first["questions"][:-1] == whole["questions"]
    assert first["questions"][-1]["text"].endswith(f" {' and '.join(node.host for node in nodes[1:])} set up like n1?")
    assert first["assumed"][0]["ask"] and first["assumed"][0]["text"].endswith("set up like n1")


@pytest.mark.parametrize("product", ["sql-server", "patroni", "galera", "oracle-rac"])
def test_no_database_login_happens_without_the_option(product, tmp_path, command):
    """No client is even started, the summary says what the option would add, and the release is known all the same."""
    node = mock_cluster(product, tmp_path)[0]
    collection = node.collect()

    assert CLIENTS.isdisjoint((node.root / "ran").read_text().split())
    assert "`--login` would add" in report(collection, "text", 100, is_root=True)
    advised = "`supportable collect --login` may answer" in " ".join(command("check", collection.place, *DAY).stdout.split())
    assert advised == (product in ("sql-server", "oracle-rac"))  # Their editions need a login.
    assert found_in([collection.place], product)[0]["workload.release"] == FACTS[product]["workload.release"]


def test_a_failed_item_is_named_with_its_remedy_and_the_answer_is_no_plain_yes(tmp_path, command):
    """The other files of the bundles would be enough for "supported"."""
    nodes = mock_cluster("oracle-rac", tmp_path)
    program(nodes[0], "rpm", "", first="echo 'error: Permission denied' >&2; exit 1")
    said = " ".join(command("check", *(node.collect(login=True).place for node in nodes), *DAY).stdout.split())

    assert "Supported by Oracle until 31 July 2029, but some evidence could not be collected" in said
    assert "Not collected: rpm-qa.txt. Collect again as root or an administrator." in said


def test_an_empty_output_in_an_earlier_bundle_is_no_failure():
    """Earlier collectors recorded one on every physical machine, and for an empty fencing history."""
    names = ("commands/virt-what.txt", "commands/stonith_history.txt")
    items = tuple(CollectedItem(name, "", "failed", "produced no output", exit_code=0) for name in names)
    manifest = Manifest("supportable", "linux", "n1", "n1", "", items)

    assert (list_missing_items("MANIFEST.json", manifest), list_remedies(manifest)) == ((), ())


def test_a_refused_login_is_tried_once_and_the_answer_names_what_is_missing(tmp_path, command):
    """More tries could lock the account. A file that no reader knows is named, too."""
    node = mock_cluster("sql-server", tmp_path)[0]
    del node.variables["SQLCMDPASSWORD"]
    program(node, "hastatus", "An output of a later version\n")
    collection = node.collect(login=True)
    said = " ".join(command("check", collection.place, *DAY).stdout.split())

    assert (node.root / "ran").read_text().split().count("sqlcmd") == 1
    assert [entry.reason.endswith("Login failed for user") for entry in collection.manifest.with_outcome("failed")] == [True]
    assert "Not collected: sqlcmd_version.txt." in said and "not fully read: hastatus.txt." in said


@pytest.mark.parametrize("systems", [("PRD",), ("PRD", "QAS")])
def test_facts_that_the_nodes_leave_uncertain_are_not_assumed(tmp_path, systems):
    """A second database on one node may mean a cost-optimised system."""
    nodes = mock_cluster("sap-hana", tmp_path / "hana")
    nodes[1].write("/usr/sap/sapservices", "".join(SAP_SERVICE.format(system=system, host="n2") for system in systems))
    found = read_evidence([node.collect(login=True).place for node in nodes]).deployment

    assert ("workload.hana_scenario" in find_doubted_defaults(found)) == (len(systems) > 1)


def test_a_node_without_a_device_and_a_disabled_device_are_reported(tmp_path):
    """A device with a map fences only the nodes in it, and a disabled one fences none."""

    def answer(name: str, old: str, new: str):
        node = mock_cluster("sql-server", tmp_path / name)[0]
        node.write("/usr/sbin/cibadmin", (node.root / "usr/sbin/cibadmin").read_text().replace(old, new))
        return json_answer("check", node.collect(login=True).place, *DAY)

    stopped = '</instance_attributes><meta_attributes id="m"><nvpair id="t" name="target-role" value="Stopped"/></meta_attributes>'
    unnamed, disabled = answer("unnamed", ";n3:vm-n3", ""), answer("disabled", "</instance_attributes>", stopped)

    assert unnamed["status"] == "not-supported" and "The cluster cannot fence n3," in unnamed["headline"]
    assert disabled["status"] == "not-supported" and "the fencing device is disabled" in disabled["headline"].lower()


def test_a_machine_with_another_node_name_is_one_node(tmp_path):
    """What `uname` says under the host name belongs to the node that the cluster lists."""
    node = mock_cluster("sql-server", tmp_path)[0]
    node.host = "db-17.example.net"
    program(node, "uname", "Linux db-17 5.14.0-570.12.1.el9_6.x86_64 #1 SMP x86_64 x86_64 x86_64 GNU/Linux\n")
    nodes = read_evidence([node.collect().place]).deployment.listing("nodes")

    assert nodes.complete and [(item.name, item.values.get("nodes.os.architecture")) for item in nodes.items][:2] == [
        ("n1", "x64"),
        ("n2", None),
    ]


def test_credentials_reach_only_their_own_client(tmp_path):
    """No other command finds them in its environment."""
    node = mock_cluster("sql-server", tmp_path)[0]
    program(node, "virt-what", "", first='echo "seen=${SQLCMDPASSWORD:+yes}${SQLCMDUSER:+yes}."')

    assert "seen=." in everything_in(node.collect(login=True))


@pytest.mark.system("needs root")
def test_root_runs_a_program_of_another_account_as_that_account():
    """A user who can replace a database's program must not gain root access through it."""
    require(os.geteuid() == 0, "only root can run a program as another account: run the tests as root")
    # Not below pytest's folder, which no other account may enter.
    with tempfile.TemporaryDirectory() as folder:
        Path(folder).chmod(0o755)
        node = Node(Path(folder) / "n1", "n1")
        node.real("runuser")
        path = node.write("/usr/sap/PRD/HDB10/HDB", '#!/bin/sh\necho "uid=$(id -u)."\n')
        path.chmod(0o755)
        os.chown(path.parent, 65534, 65534)

        assert "uid=65534." in everything_in(node.collect())


@pytest.mark.parametrize("product", CLUSTERS)
def test_the_pasted_output_of_a_script_gives_the_same_facts(product, tmp_path):
    """Each line is run as printed, behind a prompt; only files are looked for below the test's root."""
    node = mock_cluster(product, tmp_path)[0]
    folders = dict.fromkeys(str(path.parent) for path in node.root.rglob("*") if path.is_file() and os.access(path, os.X_OK))
    variables = {**node.variables, "PATH": os.pathsep.join(folders)}
    pasted = ""
    for line in script(product, windows=False, width=100).partition("\n\n")[2].splitlines():
        typed = ["/bin/sh", "-c", line.replace("cat /", "cat ./")]
        ran = subprocess.run(typed, cwd=node.root, env=variables, input="", capture_output=True, text=True, check=False)
        pasted += f"[root@n1 ~]# {line}\n{ran.stdout}{ran.stderr}"
    (tmp_path / "n1.txt").write_text(pasted)

    assert PASSWORD not in pasted
    assert found_in([tmp_path / "n1.txt"], product) == (FACTS[product], CLUSTERS[product][1])


def test_every_script_is_short(command):
    """A name that has left a collector's list would fail here."""
    for windows, names in ((False, LINUX), (True, products(windows=True))):
        for name in names:
            ran = command("collect", "--script", name, *["--windows"] * windows)
            assert ran.returncode == 0 and 3 <= len(ran.stdout.partition("\n\n")[2].splitlines()) <= 10, name


def test_oracle_homes_come_from_the_inventory_if_oratab_has_none(tmp_path):
    """The Grid home and a removed home are left out, although each has its own release."""
    node = mock_cluster("oracle-rac", tmp_path)[0]
    node.write("/etc/oratab", "+ASM1:/u01/app/19.0.0/grid:N\n")
    node.write("/etc/oraInst.loc", "inventory_loc=/u01/app/oraInventory\ninst_group=oinstall\n")
    homes = {"/u01/app/19.0.0/grid": ' CRS="true"', "/u01/app/oracle/old": ' REMOVED="T"'}
    for home in homes:
        program(node, f"{home}/OPatch/opatch", "36352352;Database Release Update : 21.14.0.0.240416 (36352352)\n\nOPatch succeeded.\n")
    listed = [f'<HOME NAME="h" LOC="{home}" TYPE="O"{flag}/>\n' for home, flag in {**homes, "/u01/app/oracle/db": ""}.items()]
    node.write("/u01/app/oraInventory/ContentsXML/inventory.xml", "".join(listed))

    assert found_in([node.collect().place], "oracle-rac")[0]["workload.release"] == "oracle-database-19c"


def test_the_status_of_a_proxmox_host_without_quorum_is_kept(tmp_path):
    """`pvecm status` then exits with 2."""
    node = mock_cluster("proxmox-ve", tmp_path)[0]
    pvecm = node.root / "usr/bin/pvecm"
    pvecm.write_text(pvecm.read_text().replace("Quorate:          Yes", "Quorate:          No") + "exit 2\n")

    assert read_evidence([node.collect().place]).deployment.values["cluster.have_quorum"] is False
