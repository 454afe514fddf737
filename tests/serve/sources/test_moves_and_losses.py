"""Nodes move, clusters and teams are renamed, and exports lose rows and columns."""

from pathlib import Path

import pytest
import time_machine

from console_in_process import console_in_process
from moving_nodes import inventory, node_bundle, site_in
from prerequisites import POSTGRESQL
from running_console import DAY
from supportable.serve.storage.backup import restore_backup
from supportable.serve.storage.folder import Folder
from team_server import filed_under

pytestmark = pytest.mark.system("long sessions with a console")

OAK, ELM, LARGER_ELM = "oak1 oak2 oak3", "elm1 elm2", "elm1 elm2 oak3"
ESTATE = {
    "post": ("Mail", "Windows Server 2019", "WSFC", "Exchange 2016"),
    "ledger": ("Data", "Windows Server 2022", "WSFC", "SQL Server 2022"),
    "shop": ("Web", "RHEL 9.6", "Pacemaker", ""),
}


@pytest.fixture
def site(tmp_path):
    with site_in(tmp_path) as running:
        yield running


@pytest.fixture
def console(site):
    site.console.export("cmdb", inventory(ESTATE))
    site.news()
    return site.console


def save(console, name):
    return console.post(f"/systems/{console.systems(name=name)[0]['id']}/deployment")


@pytest.mark.parametrize(("oak", "elm"), [("oak", "elm"), ("hacluster", "hacluster"), ("", "")])
def test_a_move_changes_nothing_until_the_new_cluster_lists_the_node(site, oak, elm):
    """The refusal is announced once. Then the old cluster keeps its other nodes and its problem, whatever the two are called."""
    old, new = site.all_report(oak, OAK, fencing=False)[0], site.all_report(elm, ELM)[0]
    before = site.console.systems()

    assert [site.report("oak3", elm, LARGER_ELM) for _ in range(2)] == [None, None]
    assert site.console.systems() == before
    assert [(item["node"], item["owner"]) for item in site.news("node.refused")] == [("oak3", "Red")]
    assert site.report("elm1", elm, LARGER_ELM) == new
    assert site.clusters() == [LARGER_ELM, "oak1 oak2"]
    assert [site.report("oak1", oak, OAK, fencing=False), site.report("oak3", elm, LARGER_ELM)] == [old, new]
    assert site.console.get(f"/deployments/{old}")["answer"]["status"] == "not-supported"


@pytest.mark.parametrize(("owner", "expected"), [("Red", [LARGER_ELM, "oak1 oak2"]), ("Blue", [ELM, "oak1 oak2", "oak3"])])
def test_a_person_confirms_a_move_but_never_across_owners(site, owner, expected):
    """That another owner's nodes list it confirms nothing."""
    site.all_report("oak", OAK)
    site.all_report("elm", ELM, owner=owner)
    if owner == "Blue":
        site.report("elm1", "elm", LARGER_ELM)
    assert site.report("oak3", "elm", LARGER_ELM) is None
    (oak,) = site.console.systems(name="oak1")
    (refused,) = site.sources(oak)["refused"]

    assert site.console.post(f"/systems/{oak['id']}/split", other=refused["id"])["refused"] == []
    assert site.report("oak3", "elm", LARGER_ELM) and site.clusters() == expected


def test_a_renamed_cluster_stays_one_system_and_a_dissolved_one_does_not(site):
    """Its machines can form a cluster again, which leaves no empty system behind."""
    assert site.all_report("elm", ELM) == site.all_report("ash", ELM)
    for node in ELM.split():
        site.report(node, "", "")
    assert site.clusters() == ["elm1", "elm2"]
    site.all_report("fir", ELM)

    assert site.clusters() == [ELM]
    assert len(site.console.systems()) == 1


def test_enrolled_machines_that_form_a_cluster_become_one_system_with_its_name(site):
    """Nobody is told that information went missing, and both keep reporting."""
    for node in ("ash1", "ash2"):
        site.report(node, "", "")
    site.news()
    site.all_report("ash", "ash1 ash2")

    assert [system["name"] for system in site.console.systems()] == ["ash"]
    assert "missing" not in str(site.news())
    assert site.report("ash1", "ash", "ash1 ash2") == site.report("ash2", "ash", "ash1 ash2") is not None


def test_saving_a_row_changes_no_count_of_a_problem(site):
    """The filter finds what was counted."""
    site.console.export("cmdb", inventory(dict.fromkeys("abc", ("Files", "Windows Server 2008 R2", "WSFC", ""))))
    before = site.console.get("/system-counts")["problems"]
    save(site.console, "a")

    assert site.console.get("/system-counts")["problems"] == before
    assert len(site.console.systems(problem=before[0]["text"])) == 3


def test_a_token_for_a_deployment_stays_bound_to_it(site):
    """A node that moves with it is refused, although it names itself and its new cluster lists it."""
    token = site.console.token("send", owner="Red", new_deployment="oak")
    for node in OAK.split():
        site.console.report(token, node_bundle(node, "oak", OAK.split()))
    site.report("elm1", "elm", LARGER_ELM)
    site.console.send("POST", "/api/v1/reports", token=token, content=node_bundle("oak3", "elm", LARGER_ELM.split()), status=409)

    assert site.clusters() == ["elm1", OAK] and len(site.news("node.refused")) == 1


def test_a_renamed_team_leaves_no_green_twin(site, console):
    """The saved system counts as unknown, and follows its row again once somebody gives it the new owner."""
    save(console, "shop")
    console.export("cmdb", inventory(ESTATE | {"shop": ("Online", "RHEL 6.10", "Pacemaker", "")}))
    (twin,) = console.systems(owner="Web", group="unknown")
    assert site.sources(twin)["lost_at"] and twin["status"] != "supported"
    console.send("PATCH", "/deployments/shop", json={"owner": "Online"})

    (shop,) = console.systems(name="shop")
    assert (shop["deployment"], shop["system"], site.sources(shop)["lost_at"]) == ("shop", "RHEL 6", None)


def test_the_facts_of_a_deleted_fleet_are_not_current_and_hide_no_later_export(site, console):
    """The owner of its row with a problem is told."""
    save(console, "shop")
    console.send("DELETE", "/fleets/cmdb")
    assert [system["name"] for system in console.systems(group="unknown")] == ["shop"]
    assert [item["name"] for item in site.news("system.removed")] == ["post"]
    console.export("other", inventory({"shop": ("Web", "RHEL 6.10", "Pacemaker", "")}))
    assert [system["system"] for system in console.systems()] == ["RHEL 6"]


def test_a_renamed_row_has_not_left(site, console):
    """Its deployment follows it, and no removal is announced."""
    save(console, "shop")
    console.export("cmdb", inventory(ESTATE).replace(",shop,", ",store,").replace(",post,", ",mail,"))

    assert [(system["deployment"], system["system"]) for system in console.systems(owner="Web")] == [("shop", "RHEL 9")]
    assert site.news("system.removed") == []


@pytest.mark.parametrize(("filler", "is_saved"), [("", False), ("", True), ("n/a", False), ("#REF!", False)])
def test_an_emptied_column_is_held_and_resolves_nothing(site, console, filler, is_saved):
    """Not even after somebody confirms the export."""
    if is_saved:
        save(console, "post")
    files = {"export": ("cmdb.csv", inventory(ESTATE, emptied="Application", filler=filler))}
    assert "`Application` has 0 usable values, and had 4" in console.send("PATCH", "/fleets/cmdb", files=files, status=409)["detail"]
    console.send("PATCH", "/fleets/cmdb", json={"held": "confirm"})

    (told,) = [item for item in site.news() if item["name"] == "post"]
    assert (told["change"], told["summary"].partition(" (")[0]) == ("open", "Information went missing")
    assert "better" not in {change["kind"] for change in console.get("/changes")["items"]}


@pytest.mark.parametrize("old", ["SQL Server 2012 SP4", "Exchange 2016 CU23"])
def test_an_upgrade_resolves_a_problem_although_the_patch_level_is_no_longer_known(site, old):
    """The patch level belonged to the earlier release."""
    for application in (old, "SQL Server 2022"):
        site.console.export("cmdb", inventory({"db": ("Data", "Windows Server 2019", "WSFC", application)}))
        told = site.news()
    assert [item["change"] for item in told] == ["better"]


def test_only_a_system_that_leaves_with_a_problem_is_announced(site, console):
    """It is its owner's only system."""
    console.export("cmdb", inventory({"shop": ESTATE["shop"]}), held="confirm")
    assert [(item["name"], item["owner"]) for item in site.news("system.removed")] == [("post", "Mail")]


@pytest.mark.parametrize("database", ["sqlite", POSTGRESQL])
def test_released_data_opens_whole_and_its_nodes_go_on_reporting(tmp_path, request, database):
    """No system has lost a source, and a node's stored report places its next one."""
    url = request.getfixturevalue("server").new_database() if database == "postgresql" else ""
    restore_backup(Path(__file__).parents[2] / "stored/a02f2cf6/console.zip", Folder(tmp_path / "data", url=url))
    with time_machine.travel(f"{DAY}T23:00:00Z"), console_in_process(tmp_path / "data", url=url) as console:
        token = console.token("send", deployment="reported", node="r1")
        sent = node_bundle("r1", "", ["r1", "r2"])
        console.report(token, sent)
        assert filed_under(console.address, sent) == "reported"
        assert [console.get(f"/systems/{system['id']}/sources")["lost_at"] for system in console.systems()] == [None] * 9
