"""A backup holds all tokens, and a restore brings back exactly those that it says."""

import re
import sqlite3
import zipfile
from contextlib import closing
from pathlib import Path

import pytest

from running_console import consoles_time
from supportable.evidence.collectors import sending
from supportable.serve.access.roles import TOKEN_RIGHTS, Requester
from supportable.serve.storage import keys
from supportable.serve.storage.database import open_database, upgrade
from team_server import Server, bundle, token_of

API = "/api/v1/local"
RELEASED = Path(__file__).parents[2] / "stored"
PATHS = {
    "read": f"{API}/systems",
    "write": f"{API}/systems",
    "judge": f"{API}/policies",
    "calendar": f"{API}/calendar.ics",
    "metrics": "/metrics",
    "audit": f"{API}/audit-log",
}
"""What each kind of token can read."""


def client(team, token):
    return team.client(authorization=f"Bearer {token}")


def statuses(team, tokens):
    """Use each token for its purpose."""
    replies = {may: client(team, tokens[may]).get(path) for may, path in PATHS.items()}
    replies["revoked later"] = client(team, tokens["revoked later"]).get(PATHS["read"])
    replies["revoked before"] = client(team, tokens["revoked before"]).get(PATHS["read"])
    replies["send"] = client(team, tokens["send"]).post(sending.PATH, content=bundle("solo1", ("solo1", "solo2")))
    replies["enrol"] = client(team, tokens["enrol"]).post(sending.ENROLMENT_PATH, content=bundle("duo2", ("duo1", "duo2")))
    replies["duo1"] = client(team, tokens["duo1"]).post(sending.PATH, content=bundle("duo1", ("duo1", "duo2"), minute=1))
    return {name: 200 if reply.is_success else reply.status_code for name, reply in replies.items()}


def revoke(team, token):
    with consoles_time(), open_database(team.database) as database:
        assert keys.end_key(database, token)
        database.commit()


def names_listed(paragraph):
    return set(re.findall(r"^  (.+) \(", paragraph, re.MULTILINE))


@pytest.mark.system("starts three team servers")
@pytest.mark.parametrize("kind", ["sqlite", "postgresql"])
def test_tokens_work_after_a_restore_if_it_says_so(kind, request, command, tmp_path):
    """With the option all do, within their limits; without it only the enrolled node's. None that was revoked before the backup does."""
    new_database = request.getfixturevalue("server").new_database if kind == "postgresql" else str
    backup = tmp_path / "backup.zip"
    with Server(tmp_path / "first", database=new_database()) as team:
        eva, bo = team.person("eva", "administrators"), team.person("bo", "contoso-engineers")
        tokens = {may: token_of(eva, may) for may in PATHS}
        tokens |= {name: token_of(bo, "read", name=name) for name in ("revoked later", "revoked before")}
        tokens |= {"send": token_of(bo, "send", deployment="solo"), "enrol": token_of(eva, "enrol", owner="Zeta")}
        enrolled = client(team, tokens["enrol"]).post(sending.ENROLMENT_PATH, content=bundle("duo1", ("duo1", "duo2"))).json()
        tokens["duo1"] = enrolled["token"]
        client(team, tokens["send"]).post(sending.PATH, content=bundle("solo1", ("solo1", "solo2"))).raise_for_status()
        revoke(team, tokens["revoked before"])
        assert command("serve", "backup", backup, *team.data_options).returncode == 0
        revoke(team, tokens["revoked later"])
    with zipfile.ZipFile(backup) as archive:
        assert not any(token.encode() in archive.read(name) for token in tokens.values() for name in archive.namelist())
    node, others = f"duo1 of {enrolled['deployment']}", {*TOKEN_RIGHTS, "revoked later"}

    def restore(name, *options):
        database = new_database()
        with consoles_time():
            printed = command("serve", "restore", backup, "--data", tmp_path / name, "--database", database, *options).stdout
        return printed.split("\n\n")[1:], Server(tmp_path / name, database=database)

    (restored, left_out), team = restore("plain")
    with team:
        assert statuses(team, tokens) == dict.fromkeys(tokens, 401) | {"duo1": 200}
    assert (names_listed(restored), names_listed(left_out)) == ({node}, others)
    assert "revoked since the backup works again" in restored
    assert "these nodes can no longer report: solo1 of solo." in left_out
    assert "--with-tokens" in left_out and "revoked since the backup would work again" in left_out

    (restored,), team = restore("all", "--with-tokens")
    with team:
        assert statuses(team, tokens) == dict.fromkeys(tokens, 200) | {"revoked before": 401}
        seen = client(team, tokens["revoked later"]).get(f"{API}/deployments").json()["items"]
        assert [deployment["name"] for deployment in seen] == ["solo"]
        assert client(team, tokens["metrics"]).get(PATHS["read"]).status_code == 403
    assert names_listed(restored) == {node, *others} and "revoked since the backup works again" in restored


@pytest.mark.system("starts two team servers")
@pytest.mark.parametrize("kind", ["sqlite", "postgresql"])
def test_tokens_that_belong_to_their_system_return_as_they_were(kind, request, command, tmp_path):
    """One system got a new owner, and the engineer of the other left. Neither engineer has a role any more."""
    new_database = request.getfixturevalue("server").new_database if kind == "postgresql" else str
    tokens, deployments = {}, {}
    with Server(tmp_path / "first", database=new_database()) as team:
        ada = team.person("ada", "administrators")
        for name in ("moved", "left"):
            engineer = team.person(name, "contoso-engineers")
            receipt = team.program(engineer, "enrol").post(sending.ENROLMENT_PATH, content=bundle(name, (name,))).json()
            deployments[name] = receipt["deployment"]
            tokens[name] = (receipt["token"], token_of(engineer, "send", deployment=receipt["deployment"]))
        ada.post(f"/deployments/{deployments['moved']}/owner", data={"owner": "Zeta"})
        ada.post("/access/people", data={"name": "left", "keep_nodes": "true"}, follow_redirects=True).raise_for_status()
        for name in tokens:
            team.person(name)
        command("serve", "backup", tmp_path / "backup.zip", *team.data_options)
    database = new_database()
    command("serve", "restore", tmp_path / "backup.zip", "--with-tokens", "--data", tmp_path / "new", "--database", database)

    with Server(tmp_path / "new", database=database) as team:
        for name, own in tokens.items():
            replies = [client(team, token).post(sending.PATH, content=bundle(name, (name,), minute=1)) for token in own]
            assert [reply.json().get("deployment") for reply in replies] == [deployments[name]] * 2
        page = team.person("zoe", "zeta-engineers").get("/access").text
        assert f"moved of {deployments['moved']}" in page and f"left of {deployments['left']}" not in page


@pytest.fixture
def backup(command, tmp_path):
    """The backup of a console with each kind of key."""
    (tmp_path / "data").mkdir()
    upgrade(tmp_path / "data/console.sqlite")
    eva = Requester("Eva", "read")
    with open_database(tmp_path / "data/console.sqlite") as database:
        keys.make_link(database, eva)
        keys.make_session(database, eva, keys.BROWSER_LASTS)
        keys.make_token(database, eva._replace(may="send"), name="n1 of db", days=9, scope=keys.TokenScope(deployment="db", node="n1"))
        for name in ("wiki\x1b[2J", "expired"):
            keys.make_token(database, eva, name=name, days=9, scope=keys.TokenScope(owner="Red"))
        database.write("UPDATE keys SET ends_at = '2020-01-01T00:00:00Z' WHERE name = 'expired'")
        database.commit()
    assert command("serve", "backup", tmp_path / "backup.zip", "--data", tmp_path / "data").returncode == 0
    return tmp_path / "backup.zip"


def key_names(file):
    with closing(sqlite3.connect(file)) as database:
        return sorted(name for (name,) in database.execute("SELECT name FROM keys"))


def test_a_version_that_reads_only_the_database_revives_no_other_token(backup, tmp_path):
    """Versions up to 0.8.0 restore that file as it is."""
    with zipfile.ZipFile(backup) as archive:
        assert key_names(archive.extract("console.sqlite", tmp_path)) == ["n1 of db"]


def test_sign_ins_never_return(backup, command, tmp_path):
    command("serve", "restore", backup, "--with-tokens", "--data", tmp_path / "new")

    assert key_names(tmp_path / "new/console.sqlite") == ["expired", "n1 of db", "wiki\x1b[2J"]
    assert not (tmp_path / "new/tokens.sqlite").exists()


def test_a_check_lists_the_valid_tokens_as_text(backup, command):
    printed = command("serve", "restore", backup, "--check").stdout

    assert names_listed(printed) == {"n1 of db", r"wiki\x1b[2J"} and "(read for Red; made by Eva; expires " in printed
    assert printed.count("revoked since the backup would work again") == 2 and "Restored" not in printed


@pytest.mark.parametrize("content", [b"", b"no database" * 100])
def test_damaged_tokens_restore_nothing(backup, command, tmp_path, content):
    with zipfile.ZipFile(backup) as archive, zipfile.ZipFile(tmp_path / "damaged.zip", "w") as damaged:
        for name in archive.namelist():
            damaged.writestr(name, content if name == "tokens.sqlite" else archive.read(name))
    ran = command("serve", "restore", tmp_path / "damaged.zip", "--with-tokens", "--data", tmp_path / "new")

    assert ran.returncode and "damaged" in ran.stderr and not (tmp_path / "new/console.sqlite").exists()


@pytest.mark.parametrize("commit", ["e48bb9c", "6cdb5850"])
def test_an_earlier_backup_is_restored_as_it_is(command, tmp_path, commit):
    """The option finds no further tokens in it."""
    ran = command("serve", "restore", RELEASED / commit / "console.zip", "--with-tokens", "--data", tmp_path / "new")

    with zipfile.ZipFile(RELEASED / commit / "console.zip") as archive:
        assert ran.returncode == 0 and (tmp_path / "new/console.sqlite").read_bytes() == archive.read("console.sqlite")
