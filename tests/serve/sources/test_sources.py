"""A system with several sources: exports, reports, uploads and statements."""

from datetime import UTC, datetime, timedelta

import pytest
import time_machine

from console_in_process import advisor, console_in_process
from running_console import DAY, FENCING_OFF
from supportable.evidence.exported_values import values_from
from supportable.evidence.read import read_files
from team_server import bundle, filed_under

HEADER = "Customer,Cluster,Server,Operating system,Cluster software,Application,Hypervisor\n"
NODES = ("fs1", "fs2")


def rows(cluster, nodes, system="RHEL 9.6,Pacemaker,", owner="Storage"):
    return "".join(f"{owner},{cluster},{node},{system},Physical\n" for node in nodes)


def sql(windows, release):
    return rows("sql-a", ("sql-a1", "sql-a2"), f"Windows Server {windows},WSFC,SQL Server {release}", "Databases")


FILES = rows("fs", NODES)


@pytest.fixture
def console(tmp_path):
    with time_machine.travel(f"{DAY}T12:00:00Z"), console_in_process(tmp_path) as running:
        yield running


def statuses(console):
    return {system["name"]: system["status"] for system in console.systems()}


def kinds(console, system):
    return [(source["kind"], source["name"]) for source in console.get(f"/systems/{system}/sources")["sources"]]


@pytest.mark.system("waits for a console to judge several exports")
def test_a_saved_row_follows_its_export_beneath_what_was_stated(console):
    """The next export changes its answer and is announced; an answer stays, also while the row is missing; each fact names its source."""
    console.export("cmdb", HEADER + sql(2022, 2022) + FILES)
    (row,) = console.systems(name="SQL-A1.corp.example")
    console.post(f"/systems/{row['id']}/deployment")
    console.post("/deployments/sql-a/readings", field="workload.edition", value="Enterprise")
    console.export("cmdb", HEADER + FILES)
    assert "nodes" not in console.get("/deployments/sql-a")["facts"]
    console.export("cmdb", HEADER + sql("2012 R2", 2012) + FILES)

    origins = {
        fact["field"]: [(source["kind"], source["name"]) for source in fact["from"]]
        for fact in console.get("/deployments/sql-a/facts")["facts"]
    }
    assert statuses(console)["sql-a"] == "not-supported" and len(console.systems()) == 2
    assert (origins["workload.edition"], origins["workload.release"]) == ([("people", "Eva")], [("export", "cmdb")])
    with time_machine.travel(datetime.now(UTC) + timedelta(days=1)):
        assert [item["status"] for item in console.announcements() if item["name"] == "sql-a"][-1] == "not-supported"
    console.send("DELETE", "/fleets/cmdb")
    assert statuses(console) == {"sql-a": "not-supported"}


@pytest.mark.system("a long session with a console")
def test_an_upload_joins_the_row_of_its_owner_and_is_offered_to_another(console):
    """Without an owner it is only offered. Joined, the cluster counts once; split, both have their own answer and stay apart."""
    console.export("cmdb", HEADER + FILES)
    before, upload = statuses(console), console.post("/deployments", pasted=FENCING_OFF.decode())
    ((row, why),) = [(match["id"], match["why"]) for match in upload["matches"]]
    assert (why, len(console.systems())) == ("both have the nodes fs1, fs2", 2)

    console.post(f"/systems/{row}/join", other=upload["system"])
    assert [(system["owner"], system["status"]) for system in console.systems(name="fs1")] == [("Storage", "not-supported")]
    assert console.post(f"/systems/{row}/split", other=row)["matches"] == []
    console.export("cmdb", HEADER + rows("fs", (*NODES, "fs3")))
    assert statuses(console) == before | {"file server": "not-supported"}

    again = console.post("/deployments", name="again", owner="Storage", pasted=FENCING_OFF.decode())
    assert ("export", "cmdb") in kinds(console, again["system"]) and "fs3" in str(again["facts"]["nodes"])


@pytest.mark.system("a long session with a console")
def test_two_fleets_make_one_system_until_both_are_gone(console):
    """Names match with and without a domain, but not across domains or owners. What the server made, it also removes."""
    console.export("a", HEADER + FILES + rows("web", ["web1.test.example"]) + rows("db", ["db1"]))
    others = rows("web", ["web1.corp.example"]) + rows("db", ["db1"], owner="Databases")
    console.export("b", HEADER + rows("fs", [f"{node}.corp.example" for node in NODES], "RHEL 7.9,Pacemaker,") + others)

    (joined,) = console.systems(name="fs")
    offered = {system["name"]: len(console.get(f"/systems/{system['id']}/sources")["matches"]) for system in console.systems(fleet="a")}
    assert kinds(console, joined["id"]) == [("export", "a"), ("export", "b")] and joined["status"] != "supported"
    assert (len(console.systems()), offered) == (5, {"fs": 0, "web": 1, "db": 0})
    for fleet in "ab":
        console.send("DELETE", f"/fleets/{fleet}")
    assert console.systems() == []


@pytest.mark.system("a long session with a console")
def test_nodes_that_disagree_give_the_answer_of_check(console):
    """The status does not flip with each report. The nodes find their row, whatever the inventory calls the cluster."""
    console.export("cmdb", HEADER + FILES)
    token, named = console.token("send", owner="Storage"), {"corosync.conf": "totem {\n  version: 2\n  cluster_name: hacluster\n}\n"}
    answers = []
    for minute in (0, 1):
        bundles = {node: bundle(node, NODES, fencing=node == "fs1", minute=minute, more=named) for node in NODES}
        for data in bundles.values():
            console.report(token, data)
            answers.append(console.get(f"/deployments/{filed_under(console.address, data)}"))
    together = read_files(bundles)

    assert {answer["id"] for answer in answers} == {"fs"} and [answer["reading"] for answer in answers[1:]] == [3, 3, 3]
    assert answers[-1]["answer"]["status"] == advisor().check(together).answer.status == "open"
    assert answers[-1]["facts"]["cluster"] == values_from(together.deployment)["cluster"]
    assert answers[-1]["question"]["how"].startswith("Sources disagree")
    console.report(token, bundle("fs1", NODES, minute=2))
    console.report(token, bundle("fs2", NODES, minute=2))
    assert console.get("/deployments/fs")["facts"]["cluster"]["name"] == "fs"


def test_the_report_of_one_node_gets_the_answer_of_check_and_names_the_other(console):
    """The server assumes the missing node as the command does."""
    data = bundle("fs1", NODES)
    name = console.report(console.token("send", owner="Storage"), data)["deployment"]
    headline = console.get(f"/deployments/{name}")["answer"]["headline"]

    assert "fs2 is set up like fs1" in headline
    assert headline == advisor().check(read_files({"fs1": data})).answer.headline


def test_two_deployments_are_joined_only_on_request_and_keep_their_ids(console):
    """The id and token of the joined one lead to the whole. After a split each has its own facts, sources and history again."""
    token = console.token("send", owner="Storage", new_deployment="reporting")
    console.report(token, bundle("fs1", NODES))
    upload = console.post("/deployments", owner="Storage", pasted=FENCING_OFF.decode() + "hardware: {model: X}\n")
    reporting, before = console.get("/deployments/reporting"), statuses(console)

    console.post(f"/systems/{upload['system']}/join", other=reporting["system"])
    whole = console.get("/deployments/reporting")
    assert (list(statuses(console)), whole["id"]) == (["file server"], upload["id"])
    assert "Sources disagree" in str(whole["answer"]["questions"])
    later = bundle("fs1", NODES, minute=1)
    console.report(token, later)
    assert filed_under(console.address, later) == upload["id"]

    console.post(f"/systems/{upload['system']}/split", other=reporting["system"])
    assert statuses(console) == before
    assert [console.get(f"/deployments/{side['id']}")["facts"] for side in (upload, reporting)] == [upload["facts"], reporting["facts"]]


@pytest.mark.system("a long session with a console")
def test_a_row_that_moves_to_another_owner_leaves_its_deployment(console):
    """The new owner gets the row without the uploads, and the old one gets nothing that the export says afterwards."""
    console.export("cmdb", HEADER + FILES)
    console.post("/deployments", owner="Storage", pasted="cluster: {stonith: off}\nnodes: [{name: fs1}, {name: fs2}]")
    console.export("cmdb", HEADER + rows("fs", NODES, "RHEL 8.10,Pacemaker,", owner="Web"))

    facts = {system["owner"]: str(console.get(f"/systems/{system['id']}")["facts"]) for system in console.systems()}
    assert ["rhel-8" in facts[owner] for owner in ("Storage", "Web")] == [False, True] and "fencing" not in facts["Web"]
    one, other = (system["id"] for system in console.systems())
    console.send("POST", f"/systems/{one}/join", json={"other": other}, status=409)
