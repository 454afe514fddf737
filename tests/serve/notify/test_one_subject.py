"""An acceptance stands beside its problem, a disagreement gets its outcome, and a token's maker is warned."""

from itertools import count

import pytest

from mail_server import MailServer, eventually
from running_console import MAIL as MAIL_FILES
from running_console import REUSE_WORKERS
from supportable.serve.access.roles import Grant, Requester
from supportable.serve.config import Settings
from supportable.serve.notify import routing, scans
from supportable.serve.notify.settings import NotificationSettings, Recipient
from supportable.serve.storage import keys, people
from supportable.serve.storage.database import open_database, upgrade
from supportable.serve.storage.outbox import MAIL
from team_server import ACCESS, Server, bundle

API = "/api/v1/local"
DUO = ("duo1", "duo2")
RHEL_7 = {"os-release": 'NAME="Red Hat Enterprise Linux Server"\nID="rhel"\nVERSION_ID="7.9"\n'}
GRANTS = (Grant("red", "engineer", ("Red",)), Grant("blue", "engineer", ("Blue",)), Grant("all", "administrator"))


@pytest.fixture(params=["sqlite", pytest.param("postgresql", marks=pytest.mark.system("needs PostgreSQL"))])
def url(request):
    return request.getfixturevalue("server").new_database() if request.param == "postgresql" else ""


@pytest.mark.parametrize("domains", [(), ("example.com",)])
def test_who_hears_that_a_token_expires(url, tmp_path, domains):
    """Its maker, unless it names a system that they no longer see; and a team only if the token can reach no other team's systems."""
    recipients = (Recipient(MAIL, "all"), Recipient(MAIL, "red", ("Red",)), Recipient(MAIL, "blue", ("Blue",)))
    settings = Settings(grants=GRANTS, notifications=NotificationSettings(recipients, personal_domains=domains))
    makers = {"Ann": ("red",), "Bo": ("red", "blue"), "Cy": ("all",), "Left": ()}
    cases = (
        (Requester("Ann", "read", "Ann"), keys.UNBOUND, {"red", "Ann@example.com"}),
        (Requester("Bo", "calendar", "Bo"), keys.UNBOUND, {"Bo@example.com"}),
        (Requester("Bo", "read", "Bo"), keys.TokenScope("Blue"), {"blue", "Bo@example.com"}),
        (Requester("Cy", "metrics", "Cy"), keys.UNBOUND, {"Cy@example.com"}),
        (Requester("Left", "read", "Left"), keys.UNBOUND, set()),
        (Requester("Ann", "send", "Ann"), keys.TokenScope(deployment="blue"), {"blue"}),
        (Requester("Ann", "send", "Ann"), keys.TokenScope(deployment="nobodys"), set()),
        (Requester("Ann", "read"), keys.UNBOUND, set()),  # From the command line of a namesake.
    )
    upgrade(address := url or tmp_path / "console.sqlite")
    with open_database(address) as database:
        for name, groups in makers.items():
            people.record(database, people.Person(name, name, f"{name}@example.com", groups))
        for name, owner in (("blue", "Blue"), ("nobodys", "")):
            database.write("INSERT INTO deployments (tenant, id, name, number, owner) VALUES ('local', ?, ?, 0, ?)", name, name, owner)
        for who, scope, expected in cases:
            keys.make_token(database, who, name="script", days=5, scope=scope)
            scans.scan_tokens(database, settings)
            routing.route(database, settings, "")
            targets = [row["target"] for row in database.rows("SELECT target FROM outbox")]
            database.write("DELETE FROM outbox")

            assert sorted(targets) == sorted({"all", *(target for target in expected if domains or "@" not in target)}), (who, scope)


@pytest.mark.system("starts a team server and a mail server")
def test_a_disagreement_has_no_other_problems_acceptance_and_gets_its_outcome(url, tmp_path):
    """The outcome leaves the answer as it was. Also who omits accepted risks reads both; another owner reads nothing."""
    recipients = "[{mail: all@example.com}, {mail: new@example.com, accepted_risks: omit}, {mail: zeta@example.com, owners: [Zeta]}]"
    with MailServer() as smtp:
        config = f"sign_in: {{proxy: {{secret_file: secret}}}}{ACCESS}"
        config += f"notifications: {{mail: {smtp.settings}, settle_hours: 0, recipients: {recipients}}}"
        with Server(tmp_path / "data", config=config, database=url, before=REUSE_WORKERS) as team:
            eva, minutes = team.person("eva", "engineers"), count()
            nodes, api = team.program(eva, "send", deployment="duo", owner="Contoso"), team.program(eva, "write")

            def mails_after(node, *, fencing):
                """Return the subject and the lines of the new mail to each address."""
                earlier = len(smtp.mails)
                report = bundle(node, DUO, minute=next(minutes), fencing=fencing, more=RHEL_7)
                nodes.post("/api/v1/reports", content=report).raise_for_status()
                with open_database(team.database) as database:
                    waiting = "SELECT 1 FROM unsettled UNION SELECT 1 FROM outbox WHERE state = 'pending'"
                    eventually(lambda: not database.rows(waiting))
                news = [mail for mail in smtp.mails[earlier:] if mail.message["X-Supportable-Event"] == "answer.changed"]
                return {mail.to[0].partition("@")[0]: [line.strip() for line in mail.text.splitlines()] for mail in news}

            def accepted_in(lines):
                return [lines[number - 1] for number, line in enumerate(lines) if "accepted" in line.lower()]

            mails_after("duo1", fencing=False)
            mails_after("duo2", fencing=False)
            (system,) = api.get(f"{API}/systems").json()["items"]
            old_release = [problem["text"] for problem in system["problems"] if "Fencing" not in problem["text"]]
            for problem in old_release:
                decision = {"problem": problem, "system": system["id"], "reason": "planned", "until": "2027-03-01"}
                api.post(f"{API}/risks", json=decision).raise_for_status()

            disagreeing = mails_after("duo1", fencing=True)
            assert disagreeing.keys() == {"all", "new"} and "Nodes disagree" in disagreeing["all"][0]
            assert accepted_in(disagreeing["all"]) == []

            agreeing = mails_after("duo2", fencing=True)
            assert agreeing.keys() == {"all", "new"} and agreeing["all"][1] == "Now agreed: fencing is enabled."
            named = accepted_in(agreeing["all"])
            assert len(named) == len(old_release) and all(text.rstrip(".") in line for text, line in zip(old_release, named, strict=True))

            # This disagreement hides no problem and is not announced, so neither is its end.
            assert [mails_after("duo1", fencing=fencing) for fencing in (False, True)] == [{}, {}]


@pytest.mark.system("starts a team server")
def test_the_page_for_a_leaver_lists_their_open_cases(url, tmp_path):
    with Server(tmp_path / "data", database=url, before=REUSE_WORKERS) as team:
        ada = team.person("ada", "administrators")
        apis = {name: team.program(team.person(name, "engineers"), "write") for name in ("eva", "bo")}
        deployment = apis["eva"].post(f"{API}/deployments", files=[("files", file) for file in MAIL_FILES]).json()["id"]
        for name, issue in (("eva", "It hangs"), ("eva", "It was slow"), ("bo", "It stops")):
            opening = {"deployment": deployment, "issue": issue, "related": "yes", "as_of": "2009-06-30"}
            case = apis[name].post(f"{API}/cases", json=opening).raise_for_status().json()["id"]
            if issue == "It was slow":
                version = {"if-match": apis[name].get(f"{API}/cases/{case}/next").headers["etag"]}
                apis[name].post(
                    f"{API}/cases/{case}/events", json={"kind": "close", "end": "withdrawn"}, headers=version
                ).raise_for_status()
        page = ada.get("/access/people/revoke", params={"name": "eva"}).text

        assert [issue in page for issue in ("It hangs", "It was slow", "It stops")] == [True, False, False]
