"""Nodes go on reporting when their system gets another owner or their engineer leaves: a real server, on SQLite and PostgreSQL."""

import re
from hashlib import sha256
from itertools import count

import pytest

from mail_server import MailServer, eventually
from running_console import REUSE_WORKERS
from team_server import ACCESS, Server, bundle, filed_under, token_of, until_judged

pytestmark = pytest.mark.system("long sessions with a team server")

API = "/api/v1/local"
RECIPIENTS = "[{mail: contoso@example.com, owners: [Contoso]}, {mail: zeta@example.com, owners: [Zeta]}]"


@pytest.fixture(scope="module", params=["SQLite", "PostgreSQL"])
def team(request, tmp_path_factory):
    database = request.getfixturevalue("server").new_database() if request.param == "PostgreSQL" else ""
    with MailServer() as smtp:
        config = f"sign_in: {{proxy: {{secret_file: secret}}}}{ACCESS}"
        config += f"notifications: {{settle_hours: 0, mail: {smtp.settings}, recipients: {RECIPIENTS}}}\n"
        with Server(tmp_path_factory.mktemp("tokens") / "data", config=config, database=database, before=REUSE_WORKERS) as running:
            running.smtp, running.ada = smtp, running.person("ada", "administrators")
            running.api, running.zoe = running.program(running.ada, "write"), running.person("zoe", "zeta-engineers")
            yield running


def post(team, token, data):
    path = "/api/v1/enrolments" if token.startswith("sup_enrol_") else "/api/v1/reports"
    return team.client(authorization=f"Bearer {token}").post(path, content=data)


def file_report(team, token, data):
    """Send a bundle, and return the deployment that has got it."""
    post(team, token, data).raise_for_status()
    return filed_under(team.database, data)


def enrol(team, person, nodes, **scope):
    """Enrol the nodes of a cluster, and return its deployment and their tokens."""
    token = token_of(person, "enrol", **scope)
    receipts = [post(team, token, bundle(node, nodes)).raise_for_status().json() for node in nodes]
    return filed_under(team.database, bundle(nodes[0], nodes)), [receipt["token"] for receipt in receipts]


def id_of(token):
    return sha256(token.encode()).hexdigest()[:16]


def described(team, deployment):
    return team.api.get(f"{API}/deployments/{deployment}").raise_for_status().json()


def set_owner(team, deployment, owner):
    team.api.patch(f"{API}/deployments/{deployment}", json={"owner": owner}).raise_for_status()


def upload(team, name, owner):
    return team.api.post(f"{API}/deployments", json={"name": name, "owner": owner, "words": "RHEL 9 cluster"}).raise_for_status().json()


def mails_to(team, owner, about):
    return [mail.text for mail in team.smtp.mails if mail.to == [f"{owner}@example.com"] and about in mail.text]


def test_a_system_with_a_new_owner_keeps_its_nodes(team):
    """Their news go to the new owner alone, who sees their tokens, and can revoke one to enrol its node again."""
    ida, nodes = team.person("ida", "contoso-engineers"), ("duo1", "duo2")
    duo, tokens = enrol(team, ida, nodes)
    team.ada.post(f"/deployments/{duo}/owner", data={"owner": "Zeta"})
    replies = [post(team, token, bundle(node, nodes, fencing=False, minute=1)) for node, token in zip(nodes, tokens, strict=True)]

    assert [(reply.status_code, reply.json().get("deployment")) for reply in replies] == [(200, duo)] * 2
    assert post(team, tokens[0], bundle("duo9", ("duo9",))).status_code == 409
    assert "A report of <bdi>duo9</bdi> was refused" in team.zoe.get(f"/deployments/{duo}").text
    eventually(lambda: mails_to(team, "zeta", "Fencing") and mails_to(team, "zeta", "duo9"))
    assert mails_to(team, "contoso", "duo") == []
    assert [id_of(tokens[0]) in person.get("/access").text for person in (team.zoe, ida)] == [True, False]
    assert ida.post("/access/revoke", data={"token": id_of(tokens[0])}).status_code == 404

    enrolment, rebuilt = token_of(team.zoe, "enrol"), bundle("duo1", nodes, minute=2)
    taken = post(team, enrolment, rebuilt)
    revoked = team.zoe.post("/access/revoke", data={"token": id_of(tokens[0])}, follow_redirects=True)
    assert taken.status_code == 409 and f"Revoked the token “duo1 of {duo}”." in revoked.text
    assert file_report(team, enrolment, rebuilt) == duo

    team.ada.post("/access/people", data={"name": "ida"})
    assert [post(team, token, bundle("duo2", nodes, minute=3)).status_code for token in tokens] == [401, 200]


def by_the_api(team, deployment):
    set_owner(team, deployment, "Zeta")
    return deployment


def by_clearing_the_owner(team, deployment):
    team.ada.post(f"/deployments/{deployment}/owner", data={"owner": ""})
    return deployment


def with_the_system_that_it_is_joined_into(team, deployment):
    whole = upload(team, f"{deployment} whole", "Contoso")
    team.api.post(f"{API}/systems/{whole['system']}/join", json={"other": described(team, deployment)["system"]}).raise_for_status()
    return by_the_api(team, whole["id"])


def by_a_join_after_it_had_none(team, deployment):
    whole = upload(team, f"{deployment} whole", "Zeta")
    part = described(team, by_clearing_the_owner(team, deployment))
    team.api.post(f"{API}/systems/{whole['system']}/join", json={"other": part["system"]}).raise_for_status()
    return whole["id"]


def by_a_merge(team, deployment):
    whole = upload(team, f"{deployment} whole", "Zeta")
    team.api.post(f"{API}/deployments/{whole['id']}/merge", json={"other": deployment, "fewer_nodes": True}).raise_for_status()
    return whole["id"]


@pytest.mark.parametrize(
    "change", [by_the_api, by_clearing_the_owner, with_the_system_that_it_is_joined_into, by_a_join_after_it_had_none, by_a_merge]
)
def test_every_kind_of_token_follows_every_change_of_owner(team, change):
    """An enrolled node's token, one for the deployment, and one that was made before it and has not been used yet."""
    ida, node = team.person("ida", "contoso-engineers"), change.__name__.replace("_", "-")
    early = token_of(ida, "send", deployment=f"RHEL 9 on {node}")
    deployment, (enrolled,) = enrol(team, ida, (node,))
    assert described(team, deployment)["name"] == f"RHEL 9 on {node}"
    tokens = (early, enrolled, token_of(ida, "send", deployment=deployment))
    now_at = change(team, deployment)
    filed = [file_report(team, token, bundle(node, (node,), minute=minute)) for minute, token in enumerate(tokens, 1)]

    assert filed == [now_at] * 3
    assert described(team, now_at)["owner"] != "Contoso" and not any(id_of(token) in ida.get("/access").text for token in tokens)


def test_nodes_go_on_reporting_when_an_export_renames_their_team(team):
    """The row leaves the deployment, and joins it again when that gets the new owner too."""
    export = "Customer,Cluster,Server,OS\n{},listed,row1,RHEL 9.6\n"
    team.api.post(f"{API}/fleets", files={"export": ("cmdb.csv", export.format("Contoso"))}).raise_for_status()
    until_judged(team.api)
    deployment, (token,) = enrol(team, team.person("ida", "contoso-engineers"), ("row1",))
    team.api.patch(f"{API}/fleets/cmdb", files={"export": ("cmdb.csv", export.format("Zeta"))}).raise_for_status()
    until_judged(team.api)
    assert file_report(team, token, bundle("row1", ("row1",), minute=1)) == deployment
    set_owner(team, deployment, "Zeta")

    assert file_report(team, token, bundle("row1", ("row1",), minute=2)) == deployment
    sources = f"{API}/systems/{described(team, deployment)['system']}/sources"
    eventually(lambda: {source["kind"] for source in team.api.get(sources).json()["sources"]} == {"report", "export"})


def test_tokens_that_followed_their_system_reach_no_other(team):
    """Two of them cannot confirm each other's move into a cluster of the new owner. A member of that cluster still can."""
    nodes, theirs = ("in1", "in2"), ("own1", "own2", "own3")
    deployment, tokens = enrol(team, team.person("ida", "contoso-engineers"), nodes)
    other, (member, *_) = enrol(team, team.zoe, theirs)
    set_owner(team, deployment, "Zeta")
    before, together = described(team, other)["reading"], (*theirs, *nodes)
    old, new = ({"corosync.conf": f"totem {{\n  version: 2\n  cluster_name: {name}\n}}\n"} for name in ("in", "own"))
    for node, token in zip(nodes, tokens, strict=True):
        post(team, token, bundle(node, nodes, minute=1, more=old)).raise_for_status()
    replies = [post(team, token, bundle(node, together, minute=2, more=new)) for node, token in zip(nodes, tokens, strict=True)]

    assert [reply.status_code for reply in replies] == [409, 409] and described(team, other)["reading"] == before
    assert team.client(authorization=f"Bearer {tokens[0]}").get(f"{API}/deployments/{deployment}").status_code == 403
    post(team, member, bundle("own1", together, minute=3, more=new)).raise_for_status()
    assert file_report(team, tokens[0], bundle("in1", together, minute=4, more=new)) == other


@pytest.mark.parametrize("groups", [(), ("contoso-viewers",), ("zeta-engineers",)], ids=["none", "viewer", "other owner"])
def test_a_token_that_stopped_with_its_makers_role_is_shown_and_stays_stopped(team, groups):
    """The page, the mail and the node say why. A change of owner does not bring it back."""
    maker = f"maker{len(''.join(groups))}"
    person, node = team.person(maker, "contoso-engineers"), f"{maker}-node"
    deployment, (enrolled,) = enrol(team, person, (node,))
    tokens = (enrolled, token_of(person, "send", deployment=deployment))
    team.person(maker, *groups)
    replies = [post(team, token, bundle(node, (node,), minute=1)) for token in tokens]
    page, reason = team.ada.get(f"/deployments/{deployment}").text, f"belongs to {maker}, whose role no longer covers this system"

    assert all(reply.status_code == 403 and reason in reply.json()["detail"] for reply in replies)
    assert page.count(reason) == 2 and eventually(lambda: mails_to(team, "contoso", reason))
    set_owner(team, deployment, "Third")
    assert [post(team, token, bundle(node, (node,), minute=2)).status_code for token in tokens] == [403, 403]


def test_an_unreadable_bundle_with_a_shared_token_is_shown(team):
    """Although its node is unknown, and until the nodes have reported again."""
    deployment = upload(team, "shared", "Zeta")["id"]
    token, minutes = token_of(team.zoe, "send", deployment=deployment), count()

    def is_shown_after_a_report():
        post(team, token, bundle("s1", ("s1", "s2"), minute=next(minutes))).raise_for_status()
        return "was refused" in team.zoe.get(f"/deployments/{deployment}").text

    assert post(team, token, b"no archive").status_code == 422
    assert "A report of <bdi>a node</bdi> was refused" in team.zoe.get(f"/deployments/{deployment}").text
    eventually(lambda: not is_shown_after_a_report(), 10)


@pytest.mark.parametrize("choice", ["keep the nodes running", "stop the nodes"])
def test_revoke_all_says_what_will_stop_and_can_keep_the_nodes(team, choice, command, tmp_path):
    """Every other token stops either way. The collector of a stopped node says how to enrol again, and that works."""
    name, keeps = choice.split()[0], choice.startswith("keep")
    leaver, nodes = team.person(name, "contoso-engineers"), (f"{name}1", f"{name}2")
    deployment, tokens = enrol(team, leaver, nodes)
    tokens.append(token_of(leaver, "send", deployment=deployment, name="by hand"))
    script, enrolment = team.program(leaver, "write", name="nightly"), token_of(leaver, "enrol")
    link = re.search(rf'href="(/access/people/revoke\?name={name})"', team.ada.get("/access/people").text)[1]
    question = team.ada.get(link).text

    assert re.search(f"(?s)will stop working.*nightly.*will stop reporting.*{name}1, {name}2.*by hand.*has seen it", question)
    assert script.get(f"{API}/systems").status_code == 200
    button = re.search(rf'<button(?: name="(\w+)" value="(\w+)")?[^>]*>[^<]*{choice}', question)
    pressed = {button[1]: button[2]} if button[1] else {}
    done = team.ada.post("/access/people", data={"name": name, **pressed}, follow_redirects=True).text
    later = bundle(nodes[0], nodes, minute=1)

    assert f"tokens of {name}, {'except' if keeps else 'including'} 3 tokens of nodes" in done
    assert (script.get(f"{API}/systems").status_code, post(team, enrolment, later).status_code) == (401, 401)
    assert [post(team, token, later).status_code for token in (tokens[0], tokens[2])] == [200 if keeps else 401] * 2
    colleague = team.person("ida", "contoso-engineers")
    assert (id_of(tokens[0]) in colleague.get("/access").text) == keeps
    if not keeps:
        (tmp_path / "bundle.zip").write_bytes(later)
        said = command("collect", "--send", team.address, "--bundle", tmp_path / "bundle.zip", SUPPORTABLE_TOKEN=tokens[0]).stderr
        assert "enrol the node again" in said and "/etc/supportable/token" in said and "Authorization" not in said
        assert file_report(team, token_of(colleague, "enrol"), later) == deployment


def test_reloading_the_page_of_a_new_token_creates_no_second_one(team):
    """The secret is not shown again either."""
    person, form = team.person("reloader", "viewers"), {"name": "only one", "once": "1"}
    first, again = (person.post("/access", data=form, follow_redirects=True).text for _ in range(2))

    assert "sup_" in first and "sup_" not in again and "already created" in again and again.count("<b>only one</b>") == 1


def test_a_second_token_for_a_name_that_another_owner_has_works_too(team):
    """Both report to the deployment that the first created under a longer name."""
    upload(team, "taken", "Zeta")
    ida = team.person("ida", "contoso-engineers")
    replies = [post(team, token_of(ida, "send", deployment="taken"), bundle(node, ("t1", "t2"))) for node in ("t1", "t2")]

    assert [reply.json().get("deployment") for reply in replies] == ["taken"] * 2
    assert {filed_under(team.database, bundle(node, ("t1", "t2"))) for node in ("t1", "t2")} == {"taken-contoso"}
