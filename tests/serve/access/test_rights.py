"""Every route, with every role, without credentials, and with another owner's systems.

The role that a route requires is derived here from its method and path, never from the permission that it declares.
"""

import re
from hashlib import sha256
from io import BytesIO
from types import SimpleNamespace

import pytest
from openpyxl import load_workbook

from mail_server import MailServer
from running_console import FENCING_OFF, MAIL, REUSE_WORKERS, consoles_time
from supportable.serve.access.roles import Requester
from supportable.serve.running.application import ROUTES
from supportable.serve.storage import keys
from supportable.serve.storage.database import open_database
from team_server import ACCESS, Server, bundle, call_tool, filed_under, token_of, until_judged

pytestmark = pytest.mark.system("tries every route with every role")

API = "/api/v1/local"
PUBLIC = ("/sign-in", "/sign-out", "/static/", "/healthz", "/api/v1/openapi.json")
FOR_ADMINISTRATORS = ("/access/people", "/access/audit", "/access/messages", "/audit-log")
READ_ONLY_POSTS = (
    "/output",
    "/judgements",
    "/packets",
    "/hand-over",
    "/export",
    "/access",
    "/access/revoke",
    "/mcp",
    "/advice/mail",
)
SLOW = ("/plan", "/timeline", "/report", "/courses")
RANKS = {"nobody": 0, "viewers": 1, "contoso-viewers": 1, "engineers": 2, "contoso-engineers": 2, "administrators": 3}
GUARDED = [route for route in ROUTES if not route.path.startswith(PUBLIC)]
HEADER = "Customer,Cluster,Server,OS,Cluster software,Hypervisor\n"


def rank_needed(route):
    if any(part in route.path for part in FOR_ADMINISTRATORS):
        return 3
    return 1 if route.method == "GET" or route.path.endswith(READ_ONLY_POSTS) else 2


def spans_owners(route):
    return route.path.endswith(("/fleets", "/case-imports")) or route.endpoint == "POST /cases"


def path_of(route, parts=None):
    return re.sub(r"{(\w+)}", lambda found: {"tenant": "local", **(parts or {})}.get(found[1], "missing"), route.path)


class Sender:
    """A user with every privileged kind of token, all created while the user was an administrator."""

    def __init__(self, server, name, *groups):
        before = server.person(name, "administrators")
        self.api, self.audit = server.program(before, "write"), server.program(before, "audit")
        self.node = server.program(before, "send", deployment=f"of {name}", owner="Contoso")
        self.enrol = server.program(before, "enrol", owner="Contoso")
        self.pages = server.person(name, *groups)

    def send(self, route, parts=None, query=None):
        special = {"/api/v1/reports": self.node, "/api/v1/enrolments": self.enrol, "/api/v1/{tenant}/audit-log": self.audit}
        client = special.get(route.path, self.api if route.path.startswith(("/api/", "/mcp", "/metrics")) else self.pages)
        return client.request(route.method, path_of(route, parts), params=query)


def add_systems(team, owner, system, rows):
    """Give an owner a deployment with a case, a node that reports, and rows in the shared fleet; return their ids."""
    api, name = team.administrators.api, owner.lower()
    files = [("files", file) for file in (MAIL if owner == "Zeta" else [("today.yaml", FENCING_OFF)])]
    deployment = api.post(f"{API}/deployments", data={"name": f"{name} app", "owner": owner}, files=files).raise_for_status().json()["id"]
    opening = {"deployment": deployment, "issue": f"{name} is down", "related": "yes", "owner": "contoso-engineers"}
    case = api.post(f"{API}/cases", json=opening | ({"as_of": "2009-06-30"} if owner == "Zeta" else {})).raise_for_status().json()["id"]
    node = team.server.program(team.administrators.pages, "send", deployment=f"{name} web", owner=owner)
    for minute, fencing in enumerate((True, False)):
        node.post(
            "/api/v1/reports", content=bundle(f"{name}1", (f"{name}1", f"{name}2"), fencing=fencing, minute=minute)
        ).raise_for_status()
    team.export += "".join(f"{owner},{name}-{row},{name}-{row}{side},{system},WSFC,physical\n" for row in range(rows) for side in "ab")
    export = {"export": ("shared.csv", team.export.encode())}
    (api.patch(f"{API}/fleets/shared", files=export) if owner == "Zeta" else api.post(f"{API}/fleets", files=export)).raise_for_status()
    until_judged(api)
    row = api.get(f"{API}/systems", params={"owner": owner, "fleet": "shared"}).json()["items"][0]["id"]
    decision = {"reason": f"{name} moves soon", "until": "2027-06-30"}
    problem = api.get(f"{API}/system-counts", params={"owner": owner}).json()["problems"][0]["text"]
    risk = api.post(f"{API}/risks", json={"problem": problem, "owner": owner, **decision}).raise_for_status().json()["id"]
    if owner == "Zeta":
        only_theirs = api.get(f"{API}/systems/{row}").json()["problems"][0]["text"]
        api.post(f"{API}/risks", json={"problem": only_theirs, "system": row, **decision}).raise_for_status()
        (words,) = [found["problem"] for found in api.get(f"{API}/risks").json()["items"] if found["system"]]
        api.post(f"{API}/risks", json={"problem": words, **decision}).raise_for_status()
    return {"risk": risk, "deployment": deployment, "case": case, "system": row, "fleet": "shared", "pack": "suse-sap-ha"}


def everything_seen(sender, parts):
    """Return the reply to every quick GET, also with filters that name the other owner, and to the assistant's search."""
    filters = ({"owner": "Zeta"}, {"name": "*zeta"}, {"find": "zeta"}, {"fleet": "shared"}, {"fleet": "zeta-only"}, {"change": "new"})
    more = ({"save": "csv"}, {"save": "html"}, {"save": "ics"}, {"product": "Windows Server 2012 R2"}, {"show": "all"}, {"kind": "owner"})
    seen = {"mcp": call_tool(sender.api, "find_systems"), "mcp by owner": call_tool(sender.api, "find_systems", owner="Zeta")}
    for route in GUARDED:
        inputs = {field.name for field in route.inputs} | ({"kind"} if route.path == "/cases/{case}" else set())
        if route.method == "GET" and not route.path.endswith((*SLOW, "/export")) and "polic" not in route.path:
            for query in ({}, *(query for query in (*filters, *more) if set(query) <= inputs)):
                reply = sender.send(route, parts, query)
                while reply.status_code == 202 and "save" in query:
                    reply = sender.send(route, parts, query)
                seen[f"{route.path} {query}"] = (
                    reply.status_code,
                    re.sub(r'name="once" value="\w+"|"seen_at": "[^"]+"|(?<=_seconds\{)(.*\}) .*', "", reply.text),
                )
    for path in ("/systems", "/plan"):
        while (reply := sender.pages.get(path, params={"save": "xlsx"})).status_code == 202:
            pass  # Each request waits for a few seconds.
        seen[f"{path} workbook"] = (reply.status_code, str([list(sheet.values) for sheet in load_workbook(BytesIO(reply.content))]))
    return seen


@pytest.fixture(scope="module")
def team(tmp_path_factory):
    with Server(tmp_path_factory.mktemp("team") / "data", before=REUSE_WORKERS) as server:
        senders = {group: Sender(server, group, group) for group in RANKS}
        team = SimpleNamespace(server=server, senders=senders, export=HEADER, administrators=senders["administrators"])
        team.limited = senders["contoso-engineers"]
        team.own = add_systems(team, "Contoso", "Windows Server 2016", 2)
        team.seen_before = everything_seen(team.limited, team.own)
        team.other = add_systems(team, "Zeta", "Windows Server 2012 R2", 3)
        server.person("zeta's engineer", "zeta-engineers")
        private = {"export": ("zeta-only.csv", HEADER + "Zeta,zeta-x,zeta-xa,Windows Server 2019,WSFC,physical\n")}
        team.administrators.api.post(f"{API}/fleets", files=private).raise_for_status()
        until_judged(team.administrators.api)
        team.seen_after = everything_seen(team.limited, team.own)
        yield team


def test_another_owners_data_changes_no_reply(team):
    """Pages, counts, search, downloads, calendar, metrics and the assistant show the same before and after another owner arrives."""
    assert [request_key for request_key, reply in team.seen_before.items() if team.seen_after[request_key] != reply] == []
    pages = ("/systems {}", "/cases {}", "/changes {}", "/calendar {}", "/metrics {}", "/api/v1/{tenant}/calendar.ics {}")
    for request_key in (*pages, "/systems {'save': 'html'}", "/systems workbook", "/plan workbook"):
        status, text = team.seen_after[request_key]
        assert status == 200 and "contoso" in text.lower(), request_key
    assert team.seen_after["mcp"]["structuredContent"]["count"] == 4
    assert call_tool(team.senders["viewers"].api, "find_systems")["structuredContent"]["count"] == 10


def test_every_route_requires_authentication(team):
    """Requests need the proxy's secret or a token; the secret is not valid for the API, nor a token for the pages."""
    claimed = team.server.client(x_forwarded_user="administrators", x_forwarded_groups="administrators", x_supportable_secret="wrong")
    swapped = SimpleNamespace(pages=team.administrators.api, **dict.fromkeys(("api", "audit", "node", "enrol"), team.administrators.pages))

    assert {
        client.request(route.method, path_of(route)).status_code for route in GUARDED for client in (team.server.client(), claimed)
    } == {401}
    assert {Sender.send(swapped, route).status_code for route in GUARDED} == {401}


@pytest.mark.parametrize("group", RANKS)
def test_every_route_needs_its_role(team, group):
    """A route is refused exactly when the role is too low, or it spans owners and the person is limited. Old tokens follow the role."""
    refused = {route.endpoint for route in GUARDED if team.senders[group].send(route).status_code in (401, 403)}

    limited = group.startswith("contoso")
    assert refused == {route.endpoint for route in GUARDED if RANKS[group] < rank_needed(route) or (limited and spans_owners(route))}


def test_another_owners_resources_appear_not_to_exist(team):
    """Every route that names another owner's deployment, case or system, or a fleet, answers as it does for an unknown name."""
    naming = [route for route in GUARDED if re.search("{(deployment|case|system|fleet|risk)}", route.path)]
    pairs = {route.endpoint: (team.limited.send(route, team.other), team.limited.send(route)) for route in naming}

    assert [at for at, (other, unknown) in pairs.items() if (other.status_code, other.text) != (404, unknown.text)] == []
    assert call_tool(team.limited.api, "get_system", system=team.other["system"])["isError"]
    assert call_tool(team.limited.api, "get_system", system=team.own["system"])["structuredContent"]["owner"] == "Contoso"


def test_request_bodies_cannot_refer_to_another_owners_resources(team):
    """Ids in bodies are checked like those in URLs, and a restricted engineer can assign only their own owners."""
    api, own, other = team.limited.api, team.own, team.other["deployment"]
    evidence = {"kind": "evidence", "deployment": other}

    assert api.post(f"{API}/cases", json={"deployment": other, "issue": "x"}).status_code == 404
    assert api.post(f"{API}/deployments/{own['deployment']}/merge", json={"other": other}).status_code == 404
    assert api.post(f"{API}/cases/{own['case']}/events", json=evidence, headers={"if-match": "*"}).status_code == 404
    assert api.patch(f"{API}/deployments/{own['deployment']}", json={"owner": "Zeta"}).status_code == 403
    assert api.post(f"{API}/deployments", json={"words": "RHEL 9 cluster", "owner": "Zeta"}).status_code == 403
    assert team.limited.pages.post("/access", data={"name": "x", "may": "send", "deployment": other, "owner": "Zeta"}).status_code == 403
    risk = {"problem": "Fencing (STONITH) is disabled.", "reason": "x", "until": "2027-06-30"}
    assert api.post(f"{API}/risks", json={**risk, "system": team.other["system"]}).status_code == 404
    assert api.post(f"{API}/risks", json={**risk, "owner": "Zeta"}).status_code == 403
    assert team.limited.pages.get("/risks/new", params={"system": team.other["system"]}).status_code == 404
    assert team.limited.pages.post("/risks/new", data={**risk, "scope": "owner Zeta"}).status_code == 403
    assert api.post(f"{API}/risks", json=risk).json()["owner"] == "Contoso"

    twin = api.post(f"{API}/deployments", data={"name": "zeta app"}, files=[("files", file) for file in MAIL]).json()
    node = team.server.program(team.limited.pages, "send", deployment="zeta web")
    sent = bundle("zeta1", ("zeta1", "zeta2"), minute=5)
    reported = node.post("/api/v1/reports", content=sent).json()
    assert (twin["name"], twin["owner"], twin["looks_like"]) == ("zeta app (Contoso)", "Contoso", [])
    assert (reported["deployment"], filed_under(team.server.database, sent)) == ("zeta-web", "zeta-web-contoso")


def test_joining_neither_reveals_nor_changes_another_owners_system(team):
    """The same names are no match across owners, for uploads or enrolled nodes; and the other owner's ids do not exist for a join."""
    api, everybody, nodes = team.limited.api, team.administrators.api, ("zeta-0a", "zeta-0b")
    before = everybody.get(f"{API}/systems", params={"owner": "Zeta"}).json()["items"]
    upload = api.post(f"{API}/deployments", json={"facts": {"nodes": [{"name": node, "os": "RHEL 9"} for node in nodes]}}).json()
    with consoles_time(), open_database(team.server.database) as database:
        secret = keys.make_token(database, Requester("operator", "send"), name="enrol", days=30, scope=keys.TokenScope("Contoso"))
        database.commit()
    enrolled = team.server.client(authorization=f"Bearer {secret}")
    enrolled.post("/api/v1/reports", content=bundle(nodes[0], nodes)).raise_for_status()
    assert filed_under(team.server.database, bundle(nodes[0], nodes)) == upload["id"]

    own = f"/systems/{upload['system']}"
    for operation in ("join", "split"):
        for other in (system["id"] for system in before):
            assert api.post(f"{API}{own}/{operation}", json={"other": other}).status_code == 404
            assert team.limited.pages.post(f"{own}/{operation}", data={"other": other}).status_code == 404
    assert everybody.post(f"{API}{own}/join", json={"other": team.other["system"]}).status_code == 409
    assert upload["matches"] == [] and "export" not in api.get(f"{API}{own}/sources").text
    assert "Zeta" not in team.limited.pages.get("/duplicates").text
    assert everybody.get(f"{API}/systems", params={"owner": "Zeta"}).json()["items"] == before


def test_idempotency_keys_are_separate_for_each_person(team):
    """The same Idempotency-Key from two people makes two requests."""
    body, key = {"words": "SLES 15 cluster"}, {"idempotency-key": "1"}
    first, second = (sender.api.post(f"{API}/deployments", json=body, headers=key).json() for sender in (team.administrators, team.limited))

    assert (first["owner"], second["owner"]) == ("", "Contoso") and first["id"] != second["id"]


def test_roles_do_not_add_up_across_owners(team):
    """A viewer of everything who is an engineer for one owner changes only that owner's systems, and sees the other forms disabled."""
    mixed = Sender(team.server, "mixed", "viewers", "contoso-engineers")
    own, other = (f"/deployments/{parts['deployment']}" for parts in (team.own, team.other))

    assert [mixed.pages.post(f"{path}/owner", data={"owner": "Contoso"}).status_code for path in (own, other)] == [303, 403]
    assert ["<fieldset disabled" in mixed.pages.get(f"{path}/evidence").raise_for_status().text for path in (own, other)] == [False, True]


def test_nobody_creates_a_token_beyond_their_owners(team):
    """Every kind, for a foreign or misspelt owner and for a system that may only be viewed: it could never work as asked."""
    mixed = team.server.person("half", "viewers", "contoso-engineers")

    def status(person, may, **scope):
        return person.post("/access", data={"name": "x", "may": may, **scope}).status_code

    for may in ("read", "write", "calendar", "metrics", "enrol"):
        assert [status(team.limited.pages, may, owner=owner) for owner in ("Zeta", "contoso", "Contoso")] == [403, 403, 200], may
    assert [status(mixed, may, owner="Zeta") for may in ("read", "write", "enrol")] == [200, 403, 403]
    for name in (team.other["deployment"], "zeta app"):
        assert {status(mixed, "send", deployment=name, owner=owner) for owner in ("", "Contoso", "Zeta")} == {403}
    settings = [mixed.get(f"/deployments/{parts['deployment']}/edit").text for parts in (team.own, team.other)]
    assert ["Create a token for the nodes" in page for page in settings] == [True, False]


def test_a_nodes_token_is_revoked_by_those_who_may_change_its_system(team):
    """Everybody else neither sees it nor can revoke it."""
    mixed = team.server.person("half", "viewers", "contoso-engineers")
    people = {"mixed": mixed, "zeta": team.server.person("zeta's engineer", "zeta-engineers")}
    people |= {group: sender.pages for group, sender in team.senders.items()}
    for name, person in people.items():
        token = sha256(token_of(team.administrators.pages, "send", deployment=team.other["deployment"]).encode()).hexdigest()[:16]
        is_listed = token in person.get("/access").text
        is_revoked = person.post("/access/revoke", data={"token": token}).status_code == 303

        assert is_listed == is_revoked == (name in ("zeta", "engineers", "administrators")), name


def test_after_a_change_of_owner_the_old_one_sees_nothing_new(team):
    """No page, download, feed, metric or tool changes with what the system's nodes report, and none links to it."""
    nodes, everybody = ("sold1", "sold2"), team.administrators.api
    enrolled = team.server.program(team.limited.pages, "enrol").post("/api/v1/enrolments", content=bundle("sold1", nodes)).json()
    node, sold = team.server.client(authorization=f"Bearer {enrolled['token']}"), enrolled["deployment"]
    node.post("/api/v1/reports", content=bundle("sold1", nodes, fencing=False, minute=1)).raise_for_status()
    system = everybody.patch(f"{API}/deployments/{sold}", json={"owner": "Zeta"}).json()["system"]
    until_judged(everybody)
    parts = {**team.own, "deployment": sold, "system": system}
    before = everything_seen(team.limited, parts)

    node.post("/api/v1/reports", content=bundle("sold1", (*nodes, "sold3"), minute=2)).raise_for_status()
    assert node.post("/api/v1/reports", content=bundle("clone", ("clone", "twin"))).status_code == 409
    team.server.program(team.administrators.pages, "send", deployment=sold)
    team.administrators.pages.post(f"/deployments/{sold}/name", data={"name": "bought"}, follow_redirects=True).raise_for_status()
    until_judged(everybody)
    after = everything_seen(team.limited, parts)

    assert [request_key for request_key, reply in before.items() if after[request_key] != reply] == []
    assert "sold1" in after["/changes {}"][1] and "sold1" not in after["/access {}"][1]
    assert [key for key, reply in after.items() if re.search(f'href="/(systems/{system}|deployments/{sold})', str(reply))] == []


def test_a_handed_over_system_and_its_copy_reach_no_other_owner(tmp_path):
    """Neither by mail, nor on a page, nor in the reply to a node: that is the same whether or not another owner has the node."""
    recipients = "[{mail: all@example.com}, {mail: contoso@example.com, owners: [Contoso]}, {mail: zeta@example.com, owners: [Zeta]}]"
    with MailServer() as smtp:
        notifications = (
            f"notifications: {{settle_hours: 0, mail: {smtp.settings}, recipients: {recipients}, personal_domains: [example.com]}}"
        )
        config = f"sign_in: {{proxy: {{secret_file: secret}}}}{ACCESS}{notifications}"
        with Server(tmp_path / "data", config=config, before=REUSE_WORKERS) as server:
            ada, contoso, zeta = (server.person(group, group) for group in ("administrators", "contoso-engineers", "zeta-engineers"))
            for person in (ada, contoso, zeta):
                person.headers["x-forwarded-email"] = f"{person.headers['x-forwarded-user']}@example.com"
                person.get("/access")
            everybody, enrolling = server.program(ada, "write"), server.program(contoso, "enrol")
            bought = server.program(ada, "send", deployment="bought", owner="Fabrikam")
            bought.post("/api/v1/reports", content=bundle("old1", ("old1", "old2"), fencing=False)).raise_for_status()
            smtp.wait_for(1)
            everybody.patch(f"{API}/deployments/bought", json={"owner": "Zeta"}).raise_for_status()
            smtp.wait_for(2)
            paths = ("/", "/duplicates", "/owners", "/changes", "/deployments/bought")
            before = [re.sub(r'name="once" value="\w+"', "", zeta.get(path).text) for path in paths]

            replies = [
                enrolling.post("/api/v1/enrolments", content=bundle(f"{name}1", (f"{name}1", f"{name}2"))) for name in ("old", "new")
            ]
            mails = smtp.wait_for(4)

            assert [re.sub(r'name="once" value="\w+"', "", zeta.get(path).text) for path in paths] == before
            assert not re.search("Zeta|bought|possible duplicate", "".join(contoso.get(path).text for path in paths[:-1]))
            assert "bought" in ada.get("/duplicates").text
    known, unknown = (re.sub(r"sup_[\w-]+", "", reply.raise_for_status().text) for reply in replies)
    assert known == unknown.replace("new", "old")
    assert [to.removesuffix("@example.com") for mail in mails for to in mail.to] == ["all", "zeta", "all", "administrators"]
    assert "Fabrikam" not in mails[1].text and "two owners" in mails[2].subject


def test_a_case_follows_the_owner_of_its_deployment(team):
    """It moves with the deployment, and stays with the last owner when the deployment is deleted and its id is used again."""
    api, files = team.administrators.api, {"files": ("today.yaml", FENCING_OFF)}
    api.post(f"{API}/deployments", data={"name": "moving", "owner": "Contoso"}, files=files).raise_for_status()
    case = f"{API}/cases/" + api.post(f"{API}/cases", json={"deployment": "moving", "issue": "x"}).json()["id"]
    seen = [team.limited.api.get(case).status_code]
    api.patch(f"{API}/deployments/moving", json={"owner": "Zeta"})
    api.delete(f"{API}/deployments/moving")
    team.limited.api.post(f"{API}/deployments", data={"name": "moving"}, files=files).raise_for_status()
    team.limited.api.patch(f"{API}/deployments/moving", json={"owner": "Contoso"}).raise_for_status()

    assert [*seen, team.limited.api.get(case).status_code] == [200, 404]


def test_tokens_belong_to_their_person(team):
    """Nobody can create a token above their role or revoke another's; an administrator can revoke all of a person's tokens at once."""
    viewer, engineer = team.server.person("leaver", "viewers"), team.senders["engineers"].pages
    program = team.server.program(viewer, "read", owner="Contoso")
    (token,) = re.findall(r'name="token" value="(\w+)"', viewer.get("/access").text)

    assert {viewer.post("/access", data={"name": "x", "may": may}).status_code for may in ("write", "send", "enrol", "audit")} == {403}
    assert token not in engineer.get("/access").text and engineer.post("/access/revoke", data={"token": token}).status_code == 404
    assert [owner["text"] for owner in program.get(f"{API}/system-counts").json()["owners"]] == ["Contoso"]
    team.administrators.pages.post("/access/people", data={"name": "leaver"})
    assert program.get(f"{API}/system-counts").status_code == 401


def test_the_audit_log_records_what_happened_and_no_secret(team):
    """Sign-ins, tokens, changes, refusals and deletions are listed, newest first; entries outlive a deleted deployment."""
    person = team.server.person("<i>audited", "contoso-engineers")
    secret = token_of(person, "write")
    api = team.server.client(authorization=f"Bearer {secret}", x_forwarded_for="192.0.2.1, 192.0.2.7")
    api.post(f"{API}/deployments", json={"name": "brief", "words": "RHEL 9 cluster"})
    api.get(f"{API}/deployments/{team.other['deployment']}")
    api.delete(f"{API}/deployments/brief")

    first = team.administrators.audit.get(f"{API}/audit-log", params={"person": "<i>audited", "limit": 3}).json()
    entries = first["items"] + team.administrators.audit.get(first["next"]).json()["items"]
    page = team.administrators.pages.get("/access/audit").text
    assert [entry["kind"] for entry in entries] == ["deletion", "refusal", "change", "token", "sign-in"]
    assert (entries[0]["token"], entries[0]["client"], entries[0]["action"]) == (
        "write",
        "192.0.2.7 via 127.0.0.1",
        f"DELETE {API}/deployments/brief",
    )
    assert "Deleted the deployment “brief”" in page and "<i>" not in page and secret not in page


def test_refusals_cannot_fill_the_log(team):
    """At most 60 refusals of unauthenticated requests are recorded per minute."""
    anybody, log = team.server.client(), f"{API}/audit-log?kind=refusal&limit=200"
    for _ in range(200):
        anybody.get(f"{API}/cases/flood")

    assert sum(entry["action"].endswith("/flood") for entry in team.administrators.audit.get(log).json()["items"]) <= 120
