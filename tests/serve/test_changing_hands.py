"""Nothing changes in silence: a system's owner, the system that a node reports to, or facts that older output would replace."""

import html

import pytest
import time_machine

import console_in_process as in_process
from running_console import DAY, EXAMPLES, FENCING_OFF, FIXED
from supportable.serve.access.roles import ENGINEER, Grant
from supportable.serve.config import Settings
from supportable.serve.notify import routing
from supportable.serve.notify.settings import NotificationSettings, Recipient
from supportable.serve.storage import keys
from supportable.serve.storage.database import open_database
from supportable.serve.storage.outbox import MAIL
from team_server import bundle

pytestmark = pytest.mark.system("long sessions with a console")

RECIPIENTS = (Recipient(MAIL, "all"), Recipient(MAIL, "web", ("Web",)), Recipient(MAIL, "shop", ("Shop",)))
SETTINGS = Settings(grants=(Grant("mail", ENGINEER, ("Mail",)),), notifications=NotificationSettings(RECIPIENTS, settle_hours=0))
NODES = ("web1", "web2")


@pytest.fixture(params=["sqlite", "postgresql"])
def console(request, tmp_path, monkeypatch):
    url = request.getfixturevalue("server").new_database() if request.param == "postgresql" else ""
    monkeypatch.setattr(in_process, "SETTINGS", SETTINGS)
    with time_machine.travel(f"{DAY}T12:00:00Z"), in_process.console_in_process(tmp_path, url=url) as running:
        yield running


def new_mails(console):
    """Return the recipient and the subject of each new message."""
    with open_database(console.address) as database:
        routing.route(database, SETTINGS, "")
        mails = sorted((row["target"], row["subject"]) for row in database.rows("SELECT target, subject FROM outbox"))
        database.write("DELETE FROM outbox")
        database.commit()
    return mails


def upload(console, name, text, owner=""):
    return console.send("POST", "/deployments", data={"name": name, "owner": owner}, files={"files": ("cluster.yaml", text)})


def enrol(console, owner, node, **more):
    return console.send("POST", "/api/v1/enrolments", token=console.token("enrol", owner=owner), content=bundle(node, NODES, **more))


def test_a_new_owner_is_logged_and_hears_of_a_problem(console):
    """Of deployments and rows alike. A healthy system sends no mail, nor does a problem to those who know of it."""
    export = "Owner,Server,OS\n{0},old,Windows Server 2008 R2\n{0},new,Windows Server 2025\n"
    upload(console, "bad", FENCING_OFF, "Web"), upload(console, "good", FIXED, "Web")
    console.export("cmdb", export.format("Web"))
    new_mails(console)

    for name in ("bad", "good"):
        console.send("PATCH", f"/deployments/{name}", json={"owner": "Shop"})
    (item,) = console.announcements()
    console.export("cmdb", export.format("Shop"))

    assert (item["name"], item["owner"], item["change"], item["cause"]) == ("bad", "Shop", "new", "owner")
    assert "Web" not in str(item)
    assert new_mails(console) == [("shop", "old: Not supported (new owner)")]
    logged = {change["name"] for change in console.get("/changes")["items"] if "from Web to Shop" in change["why"]}
    assert logged == {"bad", "good", "old", "new"}


def test_an_owner_that_nothing_else_names_gets_a_warning(console):
    """Other systems, roles and recipients name owners. Both forms warn, and only once."""
    upload(console, "other", FIXED, "Files"), upload(console, "db", FIXED)

    pages = {owner: console.submit("/deployments/db/owner", owner=owner) for owner in ("Web", "Mail", "Files", "", "Nobody", "web")}

    assert [owner for owner, page in pages.items() if "role or recipient has the owner" in page] == ["Nobody", "web"]
    assert "did you mean “Web”" in pages["web"] and "did you mean" not in console.page("/deployments/db")
    assert "did you mean “Files”" in console.submit("/evidence", pasted="RHEL 9 cluster", owner="files")


@pytest.mark.parametrize("decision", ["join", "split"])
def test_the_old_owners_token_makes_no_copy_unnoticed(console, decision):
    """Those who hear of all owners are told, and the pair is listed until somebody decides."""
    first, _ = (enrol(console, "Web", node) for node in NODES)
    real = console.send("PATCH", f"/deployments/{first['deployment']}", json={"owner": "Shop"})
    assert "possible duplicate" not in console.page("/")
    new_mails(console)

    enrol(console, "Web", "web1", minute=1)
    (copy_id,) = {item["id"] for item in console.get("/deployments")["items"]} - {real["id"]}
    copy = console.get(f"/deployments/{copy_id}")

    assert [(target, "two owners" in subject) for target, subject in new_mails(console)] == [("all", True)]
    assert "1 possible duplicate" in console.page("/")
    assert [console.page("/duplicates").count(f'href="/deployments/{system["id"]}"') for system in (real, copy)] == [1, 1]
    if decision == "join":
        console.send("PATCH", f"/deployments/{copy['id']}", json={"owner": "Shop"})
    console.post(f"/systems/{real['system']}/{decision}", other=copy["system"])
    assert "possible duplicate" not in console.page("/") and "No two systems" in console.page("/duplicates")


@pytest.mark.parametrize("taken", ["by a report", "by an upload"])
def test_a_node_is_told_the_same_whether_or_not_another_owner_has_its_system(console, taken):
    """When it enrols, reports, or is refused because its name is in use. The collectors print only what is in these replies."""

    def hear_replies():
        enrolled = enrol(console, "Web", "web1")
        report = console.send("POST", "/api/v1/reports", token=enrolled.pop("token"), content=bundle("web1", NODES, minute=1))
        again = console.token("enrol", owner="Web")
        return (
            enrolled,
            report,
            console.send("POST", "/api/v1/enrolments", token=again, content=bundle("web1", NODES, minute=2), status=409),
        )

    alone = hear_replies()
    (system,) = console.get("/deployments")["items"]
    console.send("DELETE", f"/deployments/{system['id']}")
    if taken == "by a report":
        enrol(console, "Shop", "web1")
    else:
        upload(console, system["name"], FIXED, "Shop")

    assert hear_replies() == alone
    assert len(console.get("/deployments")["items"]) == 2


def test_a_system_says_which_nodes_are_cut_off(console):
    """Until they have a token again: their own, or one for the whole deployment."""
    (deployment,) = {enrol(console, "Web", node)["deployment"] for node in NODES}
    sources = f"/systems/{console.get(f'/deployments/{deployment}')['system']}/sources"
    assert console.get(sources)["cut_off"] == [] and "can no longer report" not in console.page(f"/deployments/{deployment}")

    with open_database(console.address) as database:
        keys.revoke(database, *keys.tokens_of_node(database, keys.TokenScope(deployment=deployment, node="web2")))
        database.commit()

    assert console.get(sources)["cut_off"] == ["web2"] and "can no longer report" in console.page(f"/deployments/{deployment}")
    console.token("send", deployment=deployment)
    assert console.get(sources)["cut_off"] == []


def output_of(folder, *names):
    return [("files", (name, (EXAMPLES / folder / name).read_bytes())) for name in names]


def test_older_output_replaces_newer_only_if_that_is_confirmed(console):
    """Fencing was off at 09:30, and on at 09:42. Older output that changes no value is just added."""
    older, newer = output_of("web", "web1.txt"), output_of("web-fixed", "web1.txt", "web2.txt")

    def add(files, status=0, **confirmed):
        reply = console.send("POST", "/deployments/web/readings", files=files, data=confirmed, status=status)
        return reply, console.get("/deployments/web")["facts"]["cluster"]["fencing_enabled"]

    console.send("POST", "/deployments", data={"name": "web"}, files=newer)
    refusal, is_fenced = add(older, status=409)
    assert is_fenced and all(words in html.unescape(refusal["detail"]) for words in ("09:30", "09:42", "yes → no"))

    harmless = [("files", ("early.txt", newer[0][1][1].replace(b"09:42:08", b"08:00:00")))]
    assert add(harmless)[1] is True and add(older, status=409)[1] is True
    other = console.send("POST", "/deployments", data={"name": "other"}, files=older)["id"]
    console.send("POST", "/deployments/web/merge", json={"other": other}, status=409)

    confirmed, is_fenced = add(older, older_files="true")
    assert is_fenced is False
    console.post("/deployments/web/undo", step=confirmed["reading"])
    assert add(older, status=409)[1] is True
    console.post("/deployments/web/merge", other=other, older_files=True)
    assert add(newer)[1] is True
