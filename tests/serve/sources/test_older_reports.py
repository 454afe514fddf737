"""Older evidence never replaces newer, whichever way each of them arrives."""

import pytest
import time_machine

from console_in_process import console_in_process
from prerequisites import INPUTS
from running_console import DAY
from team_server import bundle

pytestmark = pytest.mark.system("long sessions with a console")

NODES = ("fs1", "fs2")


@pytest.fixture
def console(tmp_path):
    with time_machine.travel(f"{DAY}T12:00:00Z"), console_in_process(tmp_path) as running:
        yield running


def test_the_reply_and_the_page_say_what_was_set_aside(console):
    """Fencing was enabled in June, and is disabled in December."""
    folders = (INPUTS / "older-reports" / month for month in ("december", "june"))
    december, june = ([("files", (path.name, path.read_bytes())) for path in sorted(folder.iterdir())] for folder in folders)
    first = console.send("POST", "/deployments", data={"name": "web"}, files=december)

    reply = console.send("POST", "/deployments/web/readings", files=june, status=201)

    assert (reply["answer"]["status"], reply["facts"]) == ("not-supported", first["facts"])
    assert [change["what"] for change in reply["changes"]] == [f"report of {node} from 1 June 2026" for node in ("web1", "web2")]
    assert "set aside, because there is newer evidence" in console.page("/deployments/web?saved=2")
    assert console.get("/changes")["items"] == []
    assert console.send("POST", "/deployments/web/readings", files=june)["facts"] == first["facts"]
    assert console.send("POST", "/deployments/web/readings", files=june, data={"replace": "true"})["answer"]["status"] == "supported"


def arrive(console, way, data):
    files = [("files", ("bundle.zip", data))]
    if way == "report":
        console.report(console.token("send", deployment="fs"), data)
    elif way == "upload":
        console.send("POST", "/deployments/fs/readings", files=files)
    else:
        other = console.send("POST", "/deployments", data={"name": "other"}, files=files)
        if way == "merge":
            console.post("/deployments/fs/merge", other=other["id"])
        else:
            console.post(f"/systems/{console.get('/deployments/fs')['system']}/join", other=other["system"])
    return console.get("/deployments/fs")["facts"]["cluster"]["fencing_enabled"]


@pytest.mark.parametrize("node", NODES)
@pytest.mark.parametrize("ways", ["upload upload", "report upload", "upload report", "upload merge", "upload join"])
def test_the_newest_report_decides(console, ways, node):
    """An hour is enough, also between files of one name, and between the nodes of a cluster."""
    first, second = ways.split()
    console.post("/deployments", name="fs", facts={"cluster": {"service": "Pacemaker"}})

    assert arrive(console, first, bundle("fs1", NODES, fencing=False, minute=60)) is False
    assert arrive(console, second, bundle(node, NODES)) is False
    assert arrive(console, "upload", bundle(node, NODES, minute=120)) is True
