"""One token enrols all of an owner's nodes, with each collector; the scripts that make a node report every day."""

import json
import os
import re
import shlex
import subprocess
from concurrent.futures import ThreadPoolExecutor

import pytest

import mock_nodes
from mail_server import WebhookReceiver, certificate, status
from prerequisites import program
from running_console import DAY, consoles_time
from shell_collecting import SHELLS, run_script
from supportable.evidence.collectors import sending, token_files
from supportable.evidence.collectors.linux import ITEMS
from supportable.serve import clock
from supportable.serve.running.application import ROUTES
from supportable.serve.storage.database import open_database
from team_server import Server, bundle, token_of, until_judged

pytestmark = pytest.mark.system("enrols nodes with a team server")

API = "/api/v1/local"


@pytest.fixture(scope="module")
def team(tmp_path_factory):
    with Server(tmp_path_factory.mktemp("enrolment") / "data") as server:
        server.pages = server.person("eva", "engineers")
        server.api = server.program(server.pages, "write")
        yield server


def post(team, token, data):
    path = sending.ENROLMENT_PATH if token.startswith(token_files.ENROLMENT_PREFIX) else sending.PATH
    return team.client(authorization=f"Bearer {token}").post(path, content=data)


def enrolled(team, owner, node, nodes):
    return post(team, token_of(team.pages, "enrol", owner=owner), bundle(node, nodes)).raise_for_status().json()


def readings(team, deployment):
    return team.api.get(f"{API}/deployments/{deployment}/readings").json()["items"]


def systems(team, owner):
    until_judged(team.api)
    return team.api.get(f"{API}/systems", params={"owner": owner}).json()["items"]


def days_after_the_servers_day(days):
    return f"{clock.add_days(DAY, days)}T00:00:00Z"


def set_last_report(team, node, days_ago):
    with open_database(team.database) as database:
        database.write("UPDATE keys SET ends_at = ? WHERE node = ?", days_after_the_servers_day(366 - days_ago), node)
        database.commit()


def test_one_token_enrols_several_clusters_at_once(team):
    """Each cluster becomes one system of the token's owner, and each node gets a token that reports for it."""
    token = token_of(team.pages, "enrol", owner="Many")
    nodes = [(node, cluster) for cluster in (("a1", "a2", "a3"), ("b1", "b2")) for node in cluster]
    with ThreadPoolExecutor(5) as pool:
        receipts = list(pool.map(lambda given: post(team, token, bundle(*given)).raise_for_status().json(), nodes))
    later = [post(team, receipt["token"], bundle(*given, minute=1)).json() for receipt, given in zip(receipts, nodes, strict=True)]

    assert len(systems(team, "Many")) == len({receipt["deployment"] for receipt in receipts}) == 2
    assert [receipt["deployment"] for receipt in later] == [receipt["deployment"] for receipt in receipts]
    assert len({receipt["token"] for receipt in receipts}) == 5 and "Tokens of enrolled nodes" in team.pages.get("/access").text


def test_neither_token_can_do_anything_else(team):
    """An enrolment token only enrols, and a node's token only reports. Revoking the first leaves the second."""
    person = team.person("ida", "contoso-engineers")
    enrolment = token_of(person, "enrol")
    own = post(team, enrolment, bundle("c1", ("c1", "c2"))).json()["token"]
    for token, allowed in ((enrolment, sending.ENROLMENT_PATH), (own, sending.PATH)):
        client = team.client(authorization=f"Bearer {token}")
        others = [route for route in ROUTES if route.for_programs and not route.path.endswith((allowed, "/openapi.json"))]
        assert {client.request(route.method, route.path.replace("{tenant}", "local")).status_code for route in others} == {403}
    person.post("/access/revoke", data={"token": re.search(r'name="token" value="(\w+)"', person.get("/access").text)[1]})

    assert [post(team, token, bundle("c1", ("c1", "c2"), minute=1)).status_code for token in (enrolment, own)] == [401, 200]
    assert len(systems(team, "Contoso")) == 1
    assert person.post("/access", data={"name": "x", "may": "enrol", "owner": "Zeta"}).status_code == 403


def test_a_node_never_changes_another_cluster_or_another_owners_system(team):
    """Not with its own token, not with a copy of another node's, not under a name that is taken, and not through another owner."""
    first, second = enrolled(team, "Ours", "d1", ("d1", "d2")), enrolled(team, "Ours", "e1", ("e1", "e2"))
    before = [readings(team, receipt["deployment"]) for receipt in (first, second)]
    broken = bundle("d1", ("d1", "d2"), fencing=False, minute=1)
    wrong_token = post(team, second["token"], broken)
    copied_token = post(team, first["token"], bundle("d2", ("d1", "d2"), fencing=False, minute=1))
    same_name = post(team, token_of(team.pages, "enrol", owner="Ours"), broken)
    post(team, token_of(team.pages, "enrol", owner="Theirs"), broken).raise_for_status()

    assert [reply.status_code for reply in (wrong_token, copied_token, same_name)] == [409, 409, 409]
    assert "already enrolled" in same_name.json()["detail"] and len(systems(team, "Theirs")) == 1
    assert [readings(team, receipt["deployment"]) for receipt in (first, second)] == before


def test_a_node_enrols_again_after_a_lost_reply_or_a_silence(team):
    """Its earlier token then stops working."""
    first, again = enrolled(team, "Again", "f1", ("f1", "f2")), enrolled(team, "Again", "f1", ("f1", "f2"))
    set_last_report(team, "f1", days_ago=4)
    rebuilt = post(team, token_of(team.pages, "enrol", owner="Again"), bundle("f1", ("f1", "f2"), minute=1)).json()

    assert [post(team, receipt["token"], bundle("f1", ("f1", "f2"))).status_code for receipt in (first, again, rebuilt)] == [401, 401, 200]
    assert len(systems(team, "Again")) == 1


def test_a_nodes_token_renews_itself_and_survives_a_restore(team, command, tmp_path):
    """No other token returns unasked."""
    enrolment = token_of(team.pages, "enrol", owner="Lasting")
    own = post(team, enrolment, bundle("g1", ("g1", "g2"))).json()["token"]
    set_last_report(team, "g1", days_ago=364)
    post(team, own, bundle("g1", ("g1", "g2"))).raise_for_status()
    assert command("serve", "backup", tmp_path / "backup.zip", *team.data_options).returncode == 0
    assert command("serve", "restore", tmp_path / "backup.zip", "--data", tmp_path / "data").returncode == 0
    with open_database(tmp_path / "data/console.sqlite") as database:
        ends = {row["node"]: row["ends_at"] for row in database.rows("SELECT node, ends_at FROM keys")}

    assert "" not in ends and ends["g1"] > days_after_the_servers_day(365)
    with Server(tmp_path / "data") as restored:
        assert [post(restored, token, bundle("g1", ("g1", "g2"), minute=1)).status_code for token in (own, enrolment)] == [200, 401]


@pytest.mark.system("needs shells and awks")
def test_the_shell_script_enrols_and_then_reports(team, tmp_path):
    """In each shell, from a file or the variable. No token is in curl's arguments or environment, and no bundle stays."""
    token, nodes = token_of(team.pages, "enrol", owner="Shell"), mock_nodes.mock_cluster("proxmox-ve", tmp_path)
    nodes[0].write(token_files.TOKEN_FILE, "").write_text(f"{token}\r\n", "utf-16")
    nodes[1].write(token_files.TOKEN_FILE, token)
    nodes[2].variables["SUPPORTABLE_TOKEN"] = token
    for node, shell in zip(nodes, SHELLS, strict=True):
        node.write("/usr/bin/curl", f'#!/bin/sh\n(echo "$@"; env) >> {tmp_path}/seen\nexec {program("curl")} "$@"\n').chmod(0o755)
        ran = run_script(node, shell, "--send", team.address)
        saved = node.root / token_files.TOKEN_FILE[1:]
        assert ran.returncode == 0 and "Enrolled" in ran.stdout and f"Sent the evidence of {node.host} for the deployment lab" in ran.stdout
        assert saved.stat().st_mode & 0o777 == 0o600 and re.fullmatch(r"sup_(?!enrol_)\S+\n", saved.read_text())
    again = run_script(nodes[2], "dash", "--send", team.address)

    assert (again.returncode, again.stdout) == (0, "Sent the evidence of n3 for the deployment lab: nothing changed.\n")
    assert len(systems(team, "Shell")) == 1 and "sup_" not in (tmp_path / "seen").read_text() and not list(tmp_path.glob("*.tar.gz"))


@pytest.mark.system("needs shells and awks")
def test_the_shell_script_retries_and_explains_as_the_command_does(team, tmp_path, monkeypatch):
    """A busy server is retried. A refusal, a sign-in page, a redirect and an unknown certificate are reported at once."""
    monkeypatch.setattr(sending, "PAUSES_S", (0, 0))
    node = mock_nodes.mock_cluster("proxmox-ve", tmp_path)[0]
    node.link("/usr/bin/curl", program("curl"))
    node.variables["SUPPORTABLE_TOKEN"] = "sup_a"
    assert "refused the bundle: the token is missing" in run_script(node, "dash", "--send", team.address, items=ITEMS[:1]).stderr
    with WebhookReceiver(certificate(tmp_path / "ca.pem")) as server:
        assert "is not trusted" in run_script(node, "dash", "--send", server.url, items=ITEMS[:1]).stderr
        node.variables["SSL_CERT_FILE"] = str(tmp_path / "ca.pem")
        for reply, posts, message in (
            (status(503, content_length="0"), 3, "was not sent"),
            (status(302, content_length="0", location=f"{server.url}/elsewhere"), 1, "without a sign-in"),
            (status(200, content_length="0"), 1, "is not from supportable"),
        ):
            server.posts, server.replies = [], {sending.PATH: reply}
            ran = run_script(node, "dash", "--send", server.url, items=ITEMS[:1])

            assert (ran.returncode, len(server.posts)) == (1, posts) and message in ran.stderr


@pytest.mark.system("needs shells and awks")
@pytest.mark.parametrize("shell", SHELLS)
def test_the_shell_script_prints_the_servers_words_as_text(tmp_path, shell):
    """Also those of a proxy, which may be cut off or raw. Nothing in them controls the terminal."""
    node = mock_nodes.mock_cluster("proxmox-ve", tmp_path)[0]
    node.link("/usr/bin/curl", program("curl"))
    node.variables["SUPPORTABLE_TOKEN"] = "sup_a"
    words = '“Zoë’s” "db" C:\\new\\u0041 100%s $(id) `id` * ~ \xa1\u07ff\u0800数据\uffee \U00010000\U0001f600\U0010fffd.'
    controls = "".join(map(chr, (*range(0x20), *range(0x7F, 0xA0), 0x202E, 0x2066, 0xD800)))
    with WebhookReceiver() as server:
        for text, expected in (
            (json.dumps(words).encode(), words),
            (json.dumps(f"a{controls}b").encode(), f"a{' ' * len(controls)}b"),
            (b'"a\x1b[1m\xc2\x9b\\/\\u00C9\\u12"', "a[1m??/É 12"),
        ):

            def refuse(handler, body=b'{"detail": %s, "hint": %s}' % (text, text)):
                status(409, content_length=str(len(body)))(handler)
                handler.wfile.write(body)

            server.replies = {sending.PATH: refuse}
            ran = run_script(node, shell, "--send", server.url, items=ITEMS[:1])

            assert ran.stderr == f"collect.sh: {server.url} refused the bundle: {expected}\nhint: {expected}\n"


@pytest.mark.system("needs shells and awks")
def test_an_enrolment_token_is_not_used_where_the_nodes_own_could_not_be_saved(team, command, tmp_path):
    """That holds for another node's bundle, and for a token file that is a link."""
    (tmp_path / "shared").write_text(token_of(team.pages, "enrol", owner="Unsaved"))
    (tmp_path / "link").symlink_to("shared")
    node = mock_nodes.mock_cluster("proxmox-ve", tmp_path)[0]
    node.link("/usr/bin/curl", program("curl"))
    linked = ("--send", team.address, "--token-file", tmp_path / "link")

    assert "only the node itself can enrol" in command("collect", *linked, "--bundle", "a.zip").stderr
    assert all("cannot be saved" in ran.stderr for ran in (command("collect", *linked), run_script(node, "dash", *linked)))
    assert systems(team, "Unsaved") == []


def test_an_enrolment_token_in_the_environment_is_used_once(tmp_path, monkeypatch):
    """It can stay in a machine's start-up settings."""
    monkeypatch.setattr(token_files, "TOKEN_FILE", str(tmp_path / "etc/token"))
    environment = {"SUPPORTABLE_TOKEN": "sup_enrol_a"}
    first = token_files.read_token(None, environment)
    token_files.prepare_file(first.file)
    token_files.save_token(first.file, "sup_own")

    assert first.enrols and token_files.read_token(None, environment).secret == "sup_own"


@pytest.mark.system("needs systemd")
@pytest.mark.parametrize("collector", [(), ("--shell",)], ids=["python", "shell"])
def test_the_timer_is_valid_keeps_its_settings_and_enrols(collector, team, command, tmp_path):
    """systemd accepts the units. The service's own command line collects on this machine, enrols, and reports again."""
    analyze, token, owner = program("systemd-analyze"), tmp_path / "token", f"Timer {len(collector)}"
    token.write_text(token_of(team.pages, "enrol", owner=owner))
    script = command("collect", *collector, "--send", team.address, "--schedule", "--token-file", token, "--time-limit", "5").stdout
    installer = re.sub("/etc/systemd/system|/etc/supportable|/usr/local/libexec/supportable", str(tmp_path), script)
    for settings in ({"https_proxy": "old", "SSL_CERT_FILE": "/my ca.pem"}, {"https_proxy": 'a"$b\\', "PGPASSWORD": "x"}):
        variables = {"PATH": os.environ["PATH"], **settings}
        subprocess.run(["sh"], input="systemctl() { :; }\n" + installer, env=variables, text=True, capture_output=True, check=True)
    units = sorted(tmp_path.glob("supportable-report.*"))
    verified = subprocess.run([analyze, "verify", *units], capture_output=True, text=True)
    line = shlex.split(re.search("ExecStart=(.*)", units[0].read_text())[1])
    first, second = (subprocess.run(line, capture_output=True, text=True, cwd=tmp_path) for _ in range(2))

    assert (verified.returncode, len(units)) == (0, 2) and "supportable-report" not in verified.stderr
    assert f"EnvironmentFile=-{tmp_path}/environment\n" in units[0].read_text() and (tmp_path / "environment").stat().st_mode & 0o077 == 0
    assert (tmp_path / "environment").read_text() == 'SSL_CERT_FILE="/my ca.pem"\nhttps_proxy="a\\"\\$b\\\\"\n'
    assert all(sent.returncode in (0, 3, 10) and "Sent the evidence" in sent.stdout for sent in (first, second)), (first, second)
    assert ["Enrolled" in sent.stdout + sent.stderr for sent in (first, second)] == [True, False]
    assert len(systems(team, owner)) == 1 and not list(tmp_path.glob("*.tar.gz")) and token.read_text().strip() not in first.stdout


@pytest.mark.system("needs PowerShell")
def test_the_windows_script_installs_itself_unattended_and_enrols(team, command, tmp_path):
    """Under PowerShell 7, with mocks for the collector and the task scheduler. Installing again keeps the node's own token."""
    pwsh, installed = program("pwsh"), tmp_path / "Program Files" / "supportable"
    token = token_of(team.pages, "enrol", owner="Windows")
    (tmp_path / "report.ps1").write_text(command("collect", "--send", team.address, "--schedule", "--windows").stdout)
    (tmp_path / "w1.zip").write_bytes(bundle("w1", ("w1", "w2")))
    (tmp_path / "collect.ps1").write_text(f"param($Destination, [switch] $Login) Copy-Item '{tmp_path}/w1.zip' $Destination")
    (tmp_path / "enrol.txt").write_text(f"{token}\r\n", "utf-16")
    mocks = f"""
        function icacls.exe {{ $global:LASTEXITCODE = 0 }}
        function New-ScheduledTaskAction($Execute, $Argument) {{ $global:Arguments = $Argument }}
        function New-ScheduledTaskTrigger {{}}; function New-ScheduledTaskSettingsSet {{}}; function Register-ScheduledTask {{}}
        function Start-ScheduledTask {{ & $global:Arguments.Split('"')[1] *> $null; $global:Runs++ }}
        $global:Runs = 0; function Get-ScheduledTaskInfo {{ @{{ LastRunTime = $Runs; LastTaskResult = 0 }} }}
        function Get-ScheduledTask {{ @{{ State = 'Ready' }} }}; function Start-Sleep {{}}
        function Own {{ 'own token ' + (Get-Content '{installed}/token') }}
        try {{ ./report.ps1 -Install -TokenFile collect.ps1 }} catch {{ "$_" }}
        ./report.ps1 -Install -TokenFile enrol.txt; Own
        $env:SUPPORTABLE_TOKEN = '{token}'; ./report.ps1 -Install; Own
        $env:SUPPORTABLE_TOKEN = ''; function Read-Host {{ ConvertTo-SecureString '{token}' -AsPlainText }}
        ./report.ps1 -Install -Proxy http://127.0.0.1:3128; Own; $global:Arguments"""
    quiet = {"POWERSHELL_TELEMETRY_OPTOUT": "1", "POWERSHELL_UPDATECHECK": "Off", "HOME": str(tmp_path), "no_proxy": "127.0.0.1"}
    environment = os.environ | quiet | {"ProgramFiles": str(installed.parent)}
    done = subprocess.run(
        [pwsh, "-NoProfile", "-NonInteractive", "-Command", mocks], cwd=tmp_path, env=environment, capture_output=True, text=True
    )

    assert done.stderr == "" and done.stdout.startswith("That is not a token") and done.stdout.endswith("-Proxy http://127.0.0.1:3128/\n")
    assert re.findall(r"Sent the evidence of w1 for the deployment \S+ (\w+)", done.stdout) == ["changed", "unchanged", "unchanged"]
    assert len(set(re.findall(r"own token (sup_\S+)", done.stdout))) == 1 and token not in done.stdout
    assert sorted(path.name for path in installed.iterdir()) == ["collect.ps1", "last-run.log", "report.ps1", "token"]


def test_an_owner_that_differs_in_letter_case_gets_a_warning_and_no_rights(team, command):
    """The command and the pages warn. A token from the command line acts under its own name."""
    enrolled(team, "Ledgers", "l1", ("l1", "l2"))
    with consoles_time():
        exact, other = (command("serve", "token", "nightly", "--owner", owner, *team.data_options) for owner in ("Ledgers", "ledgers"))
    administrator = team.person("ada", "administrators")

    assert exact.stderr == "" and "did you mean “Ledgers”" in other.stderr
    assert team.client(authorization=f"Bearer {other.stdout.strip()}").get(f"{API}/systems").json()["items"] == []
    assert "Token “nightly”: no system has the owner “ledgers”" in administrator.get("/owners").text
    assert "Belongs to <bdi>me<" not in administrator.get("/access").text
    form = {"name": "x", "may": "read", "owner": "ledgers"}
    assert "“Ledgers”" in team.pages.post("/access", data=form).text
    assert "Ledgers" not in team.person("ida", "contoso-engineers").post("/access", data=form).text
