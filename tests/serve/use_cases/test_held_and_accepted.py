"""A real console holds suspect exports, and lets people accept risks, through its API and its pages."""

import html
import re

import pytest

from mail_server import MailServer, eventually
from running_console import REUSE_WORKERS, Console

pytestmark = pytest.mark.system("waits for a console to judge several exports")

HEADER = "Customer,Cluster,Server,Operating system,Cluster software,Hypervisor\n"
ENDED = "Support for Windows Server 2008 R2 ended on 14 January 2020."
EVENTS = "[import.failed, risk.returned]"
DECISION = {"reason": "<b>Replaced</b> in June", "ticket": "CHG-1", "until": "2027-06-30"}


def export(clusters, header=HEADER):
    rows = (f"Red,{name},{name}{side},Windows Server 2008 R2,WSFC,physical\n" for name in clusters for side in "12")
    return {"export": ("cmdb.csv", header + "".join(rows))}


@pytest.fixture(scope="module")
def smtp():
    with MailServer() as running:
        yield running


@pytest.fixture(scope="module")
def console(tmp_path_factory, smtp):
    folder = tmp_path_factory.mktemp("held")
    (folder / "team.yaml").write_text(f"notifications: {{mail: {smtp.settings}, recipients: [{{mail: a@example.com, events: {EVENTS}}}]}}")
    with Console(folder / "data", "--config", str(folder / "team.yaml"), before=REUSE_WORKERS) as running:
        yield running


def names(console, **filters):
    console.ready("/systems.csv")
    return sorted(system["name"] for system in console.api.get("/systems", params=filters).json()["items"])


def test_a_suspect_export_changes_nothing_until_it_is_confirmed(console, smtp):
    """The request fails with the cause, a mail is sent, and lists say so. A confirmation or a usable export ends that."""
    api, sent = console.api, len(smtp.mails)
    api.post("/fleets", files=export("abcd")).raise_for_status()
    assert names(console, fleet="cmdb") == [*"abcd"]
    before = api.get("/fleets/cmdb").json()
    for files, status, reason, words in (
        (export(""), 422, "no-rows", "no rows"),
        (export("abcd", HEADER.replace("Operating system", "OS")), 422, "unreadable", "`Operating system`"),
        (export("a"), 409, "smaller", "only 1 system, and the fleet has 4"),
    ):
        refused, fleet, sent = api.patch("/fleets/cmdb", files=files), api.get("/fleets/cmdb").json(), sent + 1
        assert (refused.status_code, fleet["held"]["reason"], fleet | {"held": None}) == (status, reason, before)
        assert words in refused.json()["detail"] and words in smtp.wait_for(sent)[-1].text
        assert words in api.get("/system-counts").json()["pending"][0]["errors"][0]
    assert names(console, fleet="cmdb") == [*"abcd"] and "is held" in console.pages.get("/systems").text
    assert 'fleet_export_held{fleet="cmdb"} 1.0' in api.get(f"{console.origin}/metrics").text

    assert console.pages.post("/fleets/cmdb/held", data={"held": "confirm", "state": "another"}).status_code == 412
    state = re.search(r'name="state" value="(\w+)"', console.pages.get("/fleets/cmdb/files").text)[1]
    console.pages.post("/fleets/cmdb/held", data={"held": "confirm", "state": state}).raise_for_status()
    assert names(console, fleet="cmdb") == ["a"]
    assert api.patch("/fleets/cmdb", json={"held": "confirm"}).status_code == 409

    for ending in ({"json": {"held": "discard"}}, {"files": export("ab")}):
        assert "was not imported" in console.pages.post("/fleets/cmdb/files", files=export("")).text
        assert api.patch("/fleets/cmdb", **ending).json()["held"] is None
    assert names(console, fleet="cmdb") == [*"ab"]
    api.delete("/fleets/cmdb")


def test_a_risk_is_accepted_for_one_system_or_all_and_changes_no_status(console, smtp):
    """The same problem is found on rows and on deployments, whose text names their nodes. Withdrawing it is announced."""
    api = console.api
    api.post("/fleets", data={"name": "risky"}, files=export("vwxy")).raise_for_status()
    api.post("/deployments", json={"name": "z", "facts": {"nodes": [{"name": "z1", "os": "Windows Server 2008 R2"}]}}).raise_for_status()
    assert names(console, accepted="no") == [*"vwxyz"]
    row, counts = api.get("/systems", params={"name": "x"}).json()["items"][0]["id"], api.get("/system-counts").json()["statuses"]

    link = html.unescape(re.search(r'href="(/risks/new[^"]*)"', console.pages.get(f"/systems/{row}").text)[1])
    assert ENDED in console.pages.get(link).text
    page = console.pages.post("/risks/new", data={"problem": ENDED, "system": row, "scope": "system", **DECISION}).text
    assert "until 30 June 2027" in page and "&lt;b&gt;Replaced" in page
    assert names(console, accepted="yes") == ["x"]
    assert api.get(f"/systems/{row}").json()["accepted_until"] == "2027-06-30"
    api.post(f"/systems/{row}/deployment").raise_for_status()
    assert names(console, accepted="yes") == ["x"]

    named = api.get("/systems", params={"name": "z"}).json()["items"][0]["problems"][0]["text"]
    for_all = api.post("/risks", json={"problem": named, **DECISION}).json()
    assert "z1" in named and (for_all["problem"], for_all["systems"], for_all["person"]) == (ENDED, 5, "Eva")
    assert names(console, accepted="no") == [] and api.get("/system-counts").json()["statuses"] == counts
    assert 'accepted_systems{owner="Red",status="not-supported"} 4.0' in api.get(f"{console.origin}/metrics").text

    for mistake in ({"until": "2026-01-01"}, {"problem": "Something else."}, {"owner": "Nobody"}, {"reason": " "}):
        assert api.post("/risks", json={"problem": ENDED, **DECISION, **mistake}).status_code == 422
    console.pages.post(f"/risks/{for_all['id']}/withdraw").raise_for_status()
    assert names(console, accepted="no") == [*"vwyz"]
    eventually(lambda: any(mail.subject == "4 risks are no longer accepted" for mail in smtp.mails))
