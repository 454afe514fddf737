"""Requests that the console refuses, tested on a console that the test starts."""

import html
import http.client
import io
import random
import re
import time
import zipfile
from contextlib import closing
from functools import partial
from operator import mul

import psutil
import pytest

from running_console import FENCING_OFF, INVENTORY, Console
from supportable.serve.refusals import Refusal
from supportable.serve.running.application import ROUTES
from supportable.serve.work.workers import QUEUED_MAX, RUNNING_MAX, TaskLimits, Workers

pytestmark = pytest.mark.system("long sessions with a console")


def path_of(route, **parts):
    return re.sub(r"{(\w+)}", lambda found: {"tenant": "local", **parts}.get(found[1], "x"), route.path)


def test_routes_require_authentication(console):
    """Only six routes are public; the cookie is not valid for the API, nor a token for the pages."""
    free = {route.path for route in ROUTES if console.anybody.request(route.method, path_of(route)).status_code != 401}

    assert free | {"/sign-in"} == {"/sign-in", "/sign-in/callback", "/sign-out", "/healthz", "/static/{name}", "/api/v1/openapi.json"}
    assert console.pages.get("/api/v1/local/cases").status_code == console.api.get(f"{console.origin}/cases").status_code == 401


def test_a_token_has_only_its_rights_until_it_is_revoked(console):
    """Only `write` tokens change data, only `calendar` tokens may be in a URL, and every token expires and is stored hashed."""
    tokens = {may: console.token(may) for may in ("read", "judge", "calendar")}

    def status(may, method, path):
        return console.anybody.request(method, path, headers={"authorization": f"Bearer {tokens[may]}"}).status_code

    writes = [
        route
        for route in ROUTES
        if route.path.startswith("/api") and route.method != "GET" and not route.path.endswith(("judgements", "packets"))
    ]
    assert {status(may, write.method, path_of(write)) for may in tokens for write in writes} == {403}
    assert [status(may, "GET", "/api/v1/local/cases") for may in tokens] == [200, 403, 403]
    assert [console.anybody.get(f"/api/v1/local/calendar.ics?token={token}").status_code for token in tokens.values()] == [401, 401, 200]
    as_outlook = {"authorization": "Bearer"}
    calendars = [console.anybody.get(f"/api/v1/local/calendar.ics?token={token}", headers=as_outlook) for token in tokens.values()]
    assert [reply.status_code for reply in calendars] == [401, 401, 200]
    assert re.search(r"expires on \d+ \w+ \d{4}", console.pages.post("/access", data={"name": "x", "may": "calendar", "days": 5}).text)
    assert {console.pages.post("/access", data={"name": "x", "days": days}).status_code for days in (0, 367)} == {422}
    assert not any(tokens["read"].encode() in path.read_bytes() for path in console.folder.glob("*.sqlite"))

    listed = re.search(r'(?s)<b>read</b>.*?name="token" value="(\w+)"', console.pages.get("/access").text)[1]
    console.pages.post("/access/revoke", data={"token": listed})
    assert status("read", "GET", "/api/v1/local/cases") == 401


def test_a_link_signs_in_once_and_signing_out_ends_it(console):
    """HEAD does not use up a link, a second GET is rejected, and the cookie is invalid after signing out."""
    link = console.link()
    console.anybody.head(link)
    cookie = console.anybody.get(link).headers["set-cookie"]
    console.anybody.cookies.clear()
    signed = {"cookie": cookie.partition(";")[0]}

    assert "HttpOnly" in cookie and "SameSite=lax" in cookie
    assert (console.anybody.get(link).status_code, console.anybody.get("/", headers=signed).status_code) == (401, 200)
    console.anybody.post("/sign-out", headers=signed)
    assert console.anybody.get("/", headers=signed).status_code == 401


def test_the_api_has_no_tenant_but_local(console):
    replies = [console.api.get(f"{console.origin}/api/v1/{tenant}/cases") for tenant in ("local", "other")]

    assert [reply.status_code for reply in replies] == [200, 404]


@pytest.mark.parametrize(
    ("method", "headers", "status"),
    [
        ("GET", {"host": "console.example"}, 400),
        ("GET", {"host": "127.0.0.1.example:8910"}, 400),
        ("POST", {"sec-fetch-site": "cross-site", "sec-fetch-mode": "navigate", "sec-fetch-dest": "document"}, 403),
        ("POST", {"sec-fetch-site": "same-site"}, 403),
        ("POST", {"origin": "http://127.0.0.1:1"}, 403),
        ("POST", {"origin": "null"}, 403),
        ("GET", {"sec-fetch-site": "cross-site", "sec-fetch-mode": "navigate", "sec-fetch-dest": "iframe"}, 403),
        ("GET", {"sec-fetch-site": "cross-site", "sec-fetch-mode": "navigate", "sec-fetch-dest": "document"}, 200),
        ("PUT", {}, 405),
    ],
)
def test_other_hosts_and_sites_are_refused(console, method, headers, status):
    """The check uses the W3C Fetch Metadata headers, or else Origin. The only cross-site request allowed is following a link."""
    assert console.pages.request(method, "/", headers=headers).status_code == status


def test_it_listens_on_this_machine_only(console, process, tmp_path):
    """The only socket is on 127.0.0.1, another address is rejected before anything is created, and only the owner can read the data."""
    refused = process("serve", "--host", "0.0.0.0", "--data", tmp_path / "new")

    assert [
        connection.laddr.ip for connection in psutil.Process(console.process.pid).net_connections() if connection.status == "LISTEN"
    ] == ["127.0.0.1"]
    assert refused.returncode == 2 and "this machine only" in refused.stderr and not (tmp_path / "new").exists()
    assert {path.stat().st_mode & 0o077 for path in (console.folder, *console.folder.iterdir())} == {0}


def test_oversized_or_truncated_requests_are_refused_and_store_nothing(console):
    """The size limit applies with or without a declared length; a truncated form, a zip bomb and too many nodes store nothing."""
    before, bomb, api = console.api.get("/deployments").json(), io.BytesIO(), console.api
    with zipfile.ZipFile(bomb, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("a.txt", bytes(70_000_000))
    whole = api.build_request("POST", "/deployments", files=[("files", (name, FENCING_OFF)) for name in "ab"])
    form = {"content-type": whole.headers["content-type"]}

    assert api.post("/judgements", json={"words": "x" * 40_000}).status_code == 413
    assert api.post("/deployments", content=iter([b" " * 600_000] * 2), headers={"content-type": "application/json"}).status_code == 413
    assert api.post("/fleets", files={"export": ("a.csv", bytes(64_000_001))}).status_code == 413
    assert api.post("/deployments", content=whole.read()[:-60], headers=form).status_code == 400
    assert api.post("/deployments", files={"files": ("a.zip", bomb.getvalue())}).status_code == 422
    for many in (
        {"facts": {"nodes": [{"name": f"n{number}"} for number in range(101)]}},
        {"words": "RHEL cluster", "answers": {"nodes": 101}},
    ):
        assert api.post("/deployments", json=many).status_code == api.post("/judgements", json=many).status_code == 413
    assert api.get("/deployments").json() == before and list((console.folder / "console-scratch").iterdir()) == []


def test_no_request_can_make_the_server_open_a_path(console, tmp_path):
    """A path sent instead of a file, as a file name or in a mapping is neither opened nor written."""
    mine = tmp_path / "mine.csv"
    mine.write_text("hidden,other\n1,2\n")
    fleet = console.api.post("/fleets", files={"export": (str(mine), INVENTORY)}).json()
    mapping = f"mapping: m\nrows: node\nkey: Server\ncolumns: {{Server: nodes.name}}\nclusters: {{file: {mine}, node: a, cluster: b}}\n"

    named = console.api.patch(f"/fleets/{fleet['id']}", json={"mapping": mapping})

    assert named.status_code == 422 and "hidden" not in named.text
    assert console.api.get(f"/fleets/{fleet['id']}").json() == fleet and mine.read_text().startswith("hidden")
    assert console.api.post("/deployments", json={"files": [str(mine)]}).status_code == 422
    assert console.anybody.get("/static/..%2Fframe.py").status_code == 404


def test_secrets_of_evidence_are_not_stored(console):
    """Only the facts of a file are stored: its password is nowhere in the data."""
    shown = b"node 1: a\nnode 2: b\nprimitive f stonith:fence_ipmilan \\\n\tparams passwd=Sesame123\n"
    shown += b"property cib-bootstrap-options: \\\n\tstonith-enabled=true\n"
    console.keep("secret", [("crm.txt", shown)])

    assert not any(b"Sesame123" in path.read_bytes() for path in console.folder.rglob("*") if path.is_file())


def test_markup_is_escaped_and_a_refused_form_keeps_its_input(console):
    """Markup in names, files, questions and entries is shown as text, including in a form that is redisplayed with an error."""
    odd = '"></main></textarea><i>{{7*7}}'
    kept, case = console.keep(odd, [(odd[1:], FENCING_OFF)]), console.open_case("text", issue=odd, ticket=odd)
    replies = [console.pages.get(f"/deployments/{kept}{tab}") for tab in ("", "/evidence", "/history", "/edit", "/new-case", "/report")]
    replies += [console.pages.get(path, params={"words": odd}) for path in ("/", "/policies", "/deployments", "/calendar", "/cases")]
    replies += [console.pages.get(f"/cases/{case}{tab}") for tab in ("", "/conduct", "/hand-over")]
    stale = console.pages.post(f"/cases/{case}", data={"form": "entry", "kind": "note", "text": f"my {odd}", "receipt": "0:0"})

    assert [str(page.url) for page in (*replies, stale) if "<i>" in page.text or odd not in html.unescape(page.text)] == []
    assert stale.status_code == 412 and f"my {odd}" in html.unescape(stale.text)


def test_no_input_causes_a_server_error(console):
    """Odd values of every type in the inputs of every route get an answer or a refusal, never 500."""
    draw, case = random.Random(1), console.open_case("odd")
    odd = [
        None,
        "",
        "x",
        "0",
        -1,
        10**30,
        1.5,
        True,
        [],
        [[]],
        {},
        {"nodes": []},
        {"nodes": "²"},
        {"a.b": 1},
        "\0",
        "{",
        "9999-12-31",
        "é" * 3000,
    ]
    seen = {"if-match": console.api.get(f"/cases/{case}").headers["etag"]}
    for route in ROUTES:
        slow = route.may_wait or route.path.endswith(("/plan", "/timeline", "/report", "/courses", "/delete"))
        for _ in range(0 if slow or not route.inputs else 40 if route.kinds else 6):
            kind = draw.choice(list(route.kinds) or [""])
            inputs = (*route.inputs, *route.kinds.get(kind, ()))
            sent = {field.name: next(iter(field.choices), "RHEL 9") for field in inputs if field.required or field.name == "words"}
            sent |= {**({"kind": kind} if kind else {}), draw.choice(inputs).name: draw.choice(odd)}
            client, path = console.api if route.path.startswith("/api") else console.pages, path_of(route, deployment="odd", case=case)
            reply = client.request(
                route.method, console.origin + path, headers=seen, **{"params" if route.method == "GET" else "json": sent}
            )
            seen["if-match"] = reply.headers.get("etag", seen["if-match"])
            assert reply.status_code < 500, (route.endpoint, sent, console.log())


@pytest.mark.parametrize(
    ("task", "limits", "said"),
    [
        (partial(time.sleep, 60), TaskLimits(0.2, 500), "longer than 0.2 seconds"),
        (partial(mul, b"x", 10**9), TaskLimits(60, 100), "more than 100 MB of memory"),
        (partial(exec, "open('a', 'w').truncate(10**9); import time; time.sleep(60)"), TaskLimits(60, 100), "unpacks to more than 100 MB"),
    ],
)
def test_a_worker_is_stopped_at_its_limits(tmp_path, task, limits, said):
    """A worker that uses too much time, memory or disk space is stopped with the reason, and its folder is removed."""
    with pytest.raises(Refusal, match=said):
        Workers(tmp_path, limits).start(task).result()
    assert list(tmp_path.iterdir()) == []


def test_long_plans_do_not_block_questions(tmp_path):
    """While endless plans fill their queue, further plans are rejected, but questions and uploads are still answered."""
    endless = "import time, functools, supportable.serve.console as c; c.WAIT_S = 0; report = c.Console.report\n"
    endless += "c.Console.report = lambda self, about, task: report(self, about, functools.partial(time.sleep, 500))"
    with Console(tmp_path / "data", before=endless) as busy:
        kept, room = busy.keep("slow"), RUNNING_MAX + QUEUED_MAX
        plans = [busy.api.get(f"/deployments/{kept}/plan?until={2030 + number}-01-01").status_code for number in range(room + 1)]

        assert plans == [202] * room + [503]
        assert busy.pages.get(f"/deployments/{kept}/plan?until=2030-01-01").headers["refresh"] == "1"
        assert busy.api.post("/judgements", json={"words": "RHEL 9"}).is_success and busy.keep("another")
        workers = psutil.Process(busy.process.pid).children()
    assert busy.process.returncode == 0 and len(workers) == RUNNING_MAX + 1 and not any(worker.is_running() for worker in workers)


def test_a_proxy_that_sends_a_whole_oversized_body_gets_the_refusal(console):
    """It closes the connection after each request, as nginx does, and gives up if sending fails."""
    headers = {"authorization": f"Bearer {console.token('write')}", "content-type": "application/json", "connection": "close"}
    with closing(http.client.HTTPConnection(console.origin.removeprefix("http://"))) as connection:
        connection.request("POST", "/api/v1/local/deployments", bytes(30_000_000), headers)
        assert connection.getresponse().status == 413
