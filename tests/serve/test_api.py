"""The API of a real console. `Console` validates every reply against the OpenAPI description."""

import hashlib
import io
import json
import re
import sqlite3
import zipfile
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing

import pytest
from icalendar import Calendar
from markupsafe import escape
from openapi_spec_validator import validate

from running_console import DAY, FENCING_OFF, FIXED, INVENTORY, MAIL, Console
from supportable import Advisor, read_files
from supportable.serve.use_cases.entries import ENTRY_FORMS
from team_server import bundle

pytestmark = pytest.mark.system("long sessions with a console")

SQL = "SQL Server 2019 availability group on Windows Server 2016"


def stored_rows(console):
    """Return the contents of the databases, without the day's trend, which the server renews by the clock."""
    rows = set()
    for path in console.folder.glob("*.sqlite"):
        with closing(sqlite3.connect(path, timeout=30)) as database:
            rows.update(row for row in database.iterdump() if not row.startswith('INSERT INTO "group_counts"'))
    return rows


def test_every_operation_matches_its_description_and_reads_write_nothing(console):
    """The description is valid OpenAPI 3.1, every operation succeeds, and no GET except an export changes the stored data."""
    api, document = console.api, console.anybody.get("/api/v1/openapi.json").json()
    validate(document)
    ids = {"deployment": console.keep("tour"), "case": console.open_case("tour mail"), "digest": hashlib.sha256(b"dump").hexdigest()}
    ids |= {"fleet": api.post("/fleets", files={"export": ("tour.csv", INVENTORY)}).json()["id"], "pack": "red-hat-rhel-ha"}
    case = f"/cases/{ids['case']}"
    seen = {"if-match": api.get(case).headers["etag"]}
    api.post(f"{case}/events", data={"kind": "note", "text": "a"}, files={"attached": ("a.txt", b"dump")}, headers=seen)
    api.post("/case-imports", files={"file": ("case.jsonl", api.get(f"{case}/export").content)})
    api.post(f"{case}/packets", json={"to": "cluster-vendor"})
    api.post("/deployments/tour/readings", json={"name": "Tour"})
    assert api.patch("/deployments/tour", json={"owner": "Contoso"}).json()["owner"] == "Contoso"
    api.post("/deployments/tour/undo", json={"step": 2})
    api.post("/deployments/tour/merge", json={"other": console.keep("tour again")})
    waiver = {"reference": "letter 1", "approver": "K", "reason": "moving", "granted": "2026-01-01", "until": "2026-06-30"}
    api.post("/deployments/tour/waivers", json={"clause": api.get("/deployments/tour").json()["answer"]["findings"][0]["clause"], **waiver})
    api.patch("/fleets/tour", files={"export": ("newer.csv", INVENTORY)})
    console.ready("/systems.csv")
    ids["system"] = api.get("/systems", params={"fleet": "tour"}).json()["items"][0]["id"]
    api.post(f"/systems/{ids['system']}/deployment")
    risk = {"problem": api.get("/system-counts").json()["problems"][0]["text"], "reason": "planned", "until": "2027-06-30"}
    api.delete(f"/risks/{api.post('/risks', json=risk).json()['id']}")
    other = {"other": api.post("/deployments", json={"pasted": "cluster: {fencing_devices: 2}"}).json()["system"]}
    for operation in ("join", "split"):
        api.post(f"/systems/{ids['system']}/{operation}", json=other)

    reporting = console.pages.post("/access", data={"name": "node", "may": "send", "deployment": "reporting"}).text
    node, auditor = {"authorization": f"Bearer {re.search(r'sup_[-0-9A-Za-z_]+', reporting)[0]}"}, console.bearer("audit")
    console.anybody.post("/api/v1/reports", content=bundle("n1", ("n1", "n2")), headers=node)
    console.anybody.post("/api/v1/enrolments", content=bundle("e1", ("e1", "e2")), headers=console.bearer("enrol"))

    before = stored_rows(console)
    judged_reply = api.post("/judgements", json={"words": "RHEL 9 Pacemaker, fencing off", "full": True}).json()
    console.anybody.get("/healthz").raise_for_status()
    api.get("/audit-log", headers=auditor)
    for path, operations in document["paths"].items():
        if "get" in operations and not path.endswith(("/export", "/healthz", "/audit-log")):
            console.ready(
                path.partition("{tenant}")[2].format(clause=judged_reply["answer"]["findings"][0]["clause"], **ids)
            ).raise_for_status()
    for page in ("/", "/systems", "/changes", "/deployments", "/calendar", case, f"{case}/hand-over", f"{case}/letter", "/access"):
        console.pages.get(page).raise_for_status()
    assert stored_rows(console) == before

    for path in ("/deployments/tour", "/fleets/tour"):
        assert (api.delete(path).status_code, api.get(path).status_code) == (204, 404)
    assert console.answered == {operation["operationId"] for path in document["paths"].values() for operation in path.values()}
    assert [entry["what"] for entry in api.get(case).json()["handed_out"]] == [
        "packet for the cluster vendor (Veritas)",
        "export of the whole case",
    ]


def test_the_console_gives_the_same_answers_as_the_library(console):
    """This holds for a question in words, and for files that were saved as a deployment."""
    advisor, days = Advisor(), {"as_of": DAY, "known": DAY}

    assert console.api.post("/judgements", json={"words": SQL}).json()["answer"] == advisor.ask(SQL, **days).plain()
    for name, files in (("same mail", MAIL), ("same files", [("fixed.yaml", FIXED)])):
        assert (
            console.api.get(f"/deployments/{console.keep(name, files)}").json()["answer"]
            == advisor.check(read_files(files), **days).plain()
        )


def test_search_and_single_rule_checks_match_the_library(console):
    """The API returns the same rules in the same order, and the same verdict for a selected rule."""
    advisor, days, words = Advisor(), {"as_of": DAY, "known": DAY}, "Can the witness of our Exchange SE DAG be a Synology box?"
    one_rule = {"rule": "exchange-manage-dags.witness-windows", "answers": {"cluster.witness.os.release": "other"}}

    rules = console.api.get("/rules", params={"words": words, "limit": 3}).json()["rules"]
    judged = console.api.post("/judgements", json={"words": words, **one_rule}).json()["answer"]

    assert [rule["clause"] for rule in rules] == [rule.clause for rule in advisor.search(words, limit=3, **days)]
    assert judged == advisor.ask(words, **one_rule, **days).plain() and judged["status"] == "limited"
    assert console.api.post("/judgements", json={"words": words, "rule": "9"}).status_code == 422


def test_all_errors_are_reported_with_their_locations(console):
    """One reply has every problem: by JSON pointer for values, by file and line for files."""
    wrong = console.api.post("/judgements", json={"word": "x", "as_of": "soon", "full": 3}).json()
    facts = console.api.post("/deployments", json={"facts": {"cluster": {"sites": -1, "servise": "mscs"}}}).json()
    file = console.api.post("/deployments", files={"files": ("a.yaml", FENCING_OFF.replace(b"stonith", b"stonth"))}).json()
    unread = console.api.post("/deployments", files={"files": ("a.txt", b"hello")}).json()

    assert {error["pointer"] for error in wrong["errors"]} == {"/word", "/as_of", "/full"}
    assert {error["pointer"] for error in facts["errors"]} == {"/facts/cluster/sites", "/facts/cluster/servise"}
    assert [(error["file"], error["line"]) for error in file["errors"]] == [("a.yaml", 2)]
    assert (unread["status"], unread["errors"][1]["file"]) == (422, "a.txt")


def test_pagination_is_stable_while_the_list_changes(console):
    """Every remaining deployment is listed once, even if the one at the cursor is deleted."""
    made = [console.api.post("/deployments", json={"words": SQL, "name": f"0 page {number}"}).json()["id"] for number in range(5)]
    reply = console.api.get("/deployments", params={"limit": 2})
    console.api.delete(f"/deployments/{made[1]}")
    found = [item["id"] for item in reply.json()["items"]]
    while reply.json()["next"]:
        reply = console.api.get(console.origin + reply.links["next"]["url"])
        found += [item["id"] for item in reply.json()["items"]]

    assert found[:5] == made and len(set(found)) == len(found)


def test_a_repeated_write_takes_effect_once(console):
    """One idempotency key creates one deployment or case, even for concurrent requests; a rejected request does not use it up."""

    def send(path, **body):
        return console.api.post(path, json=body, headers={"idempotency-key": path})

    assert send("/deployments", words="hello").status_code == 422
    with ThreadPoolExecutor(4) as threads:
        created = list(threads.map(lambda _: send("/deployments", words=SQL, name="once"), range(4)))
        assert all(send("/cases", deployment="once", issue="x", **wrong).is_error for wrong in ({"issuer": "SUSE"}, {"document": "no"}))
        opened = list(threads.map(lambda _: send("/cases", deployment="once", issue="x"), range(4)))

    assert {(response.status_code, response.json()["id"]) for response in created + opened} == {(201, "once"), (201, "once-1")}
    assert send("/deployments", words=SQL, name="twice").status_code == 422
    assert console.api.post("/deployments", json={"words": SQL, "name": "once"}).status_code == 409


def test_evidence_adds_to_what_is_known(console):
    """Real nodes inherit the facts of a question's nodes, an answer only fills gaps, and earlier readings are preserved."""
    console.api.post("/deployments", json={"words": "RHEL 9 Pacemaker cluster, fencing off", "name": "grows"})
    nodes = [{"name": "a", "hypervisor": "KVM"}, {"name": "b"}]
    console.api.post("/deployments/grows/readings", json={"facts": {"cluster": {"stonith": True}, "nodes": nodes}})
    now = console.api.post("/deployments/grows/readings", json={"answers": {"nodes.hypervisor": "VMware"}}).json()["facts"]

    assert [(node["name"], node["os"]["release"], node["hypervisor"]) for node in now["nodes"]] == [
        ("a", "rhel-9", "kvm"),
        ("b", "rhel-9", "vmware"),
    ]
    assert now["cluster"]["fencing_enabled"] is True
    assert console.api.get("/deployments/grows?reading=1").json()["answer"]["status"] == "not-supported"


def test_a_waiver_applies_after_it_was_saved(console):
    """An uploaded waiver suppresses its finding until it expires."""
    clause = console.api.get(f"/deployments/{console.keep('waived')}").json()["answer"]["findings"][0]["clause"]
    waiver = {"clause": clause, "issuer": "Red Hat", "reference": "letter 1", "approver": "K", "reason": "moving", "granted": "2026-01-01"}
    waiver |= {"until": "2027-06-30+00:00", "clause_digest": console.api.get(f"/clauses/{clause}").json()["digest"]}
    assert waiver["clause_digest"] in console.pages.get("/deployments/waived/waiver-request", params={"clause": clause}).text

    console.pages.post("/deployments/waived/waivers", data={"pasted": f"waivers:\n  - {json.dumps(waiver)}\n"}).raise_for_status()

    answers = [console.api.get("/deployments/waived", params={"as_of": day}).json()["answer"] for day in (DAY, "2027-07-01")]
    assert [clause in [finding["clause"] for finding in answer["findings"]] for answer in answers] == [False, True]
    assert "valid until 30 June 2027" in console.pages.get("/deployments/waived/waivers").text
    assert "by waiver" in answers[0]["headline"] and "Warning" not in answers[0]["headline"]
    assert "does not count: it expired on 30 June 2027" in " ".join(answers[1]["details"])

    expired = json.dumps(waiver | {"until": "2026-06-30+00:00"})
    console.pages.post("/deployments/waived/waivers", data={"pasted": f"waivers:\n  - {expired}\n"}).raise_for_status()

    assert "does not count: it expired on 30 June 2026" in console.pages.get("/deployments/waived").text


def test_the_status_follows_the_calendar_and_keys_expire(tmp_path):
    """Weeks later the status is current, dated from the day after the end of support; a token and a sign-in have expired."""
    with Console(tmp_path / "data") as first:
        first.api.post("/deployments", json={"words": SQL, "name": "sql"})
        token, cookie = first.token("calendar", days=5), next(iter(first.pages.cookies.values()))
        events = Calendar.from_ical(first.anybody.get("/api/v1/local/calendar.ics", params={"token": token}).text).events
    assert (str(events[0].start), events[0]["summary"]) == ("2027-01-12", "Windows Server 2016 reaches end of support: 1 system")

    # Nothing sweeps old keys here, so it is their end that refuses them.
    unswept = "from supportable.serve.storage.database import Database as D; w = D.write\n"
    unswept += "D.write = lambda s, q, *v: 'ends_at <=' in q or w(s, q, *v)"
    with Console(tmp_path / "data", day="2027-02-01", before=unswept) as later:
        (row,) = later.api.get("/deployments").json()["items"]
        assert row["status"] != "supported" and row["since"] == "2027-01-13"
        assert later.api.get("/deployments/sql/readings").json()["items"][0]["status"] == "supported"
        assert later.anybody.get("/api/v1/local/calendar.ics", params={"token": token}).status_code == 401
        assert later.anybody.get("/", headers={"cookie": f"{next(iter(later.pages.cookies))}={cookie}"}).status_code == 401


def test_case_entries_use_optimistic_locking(console):
    """A missing If-Match gives 428, the second of two writers 412, and a disallowed action is recorded with its objection."""
    case = console.open_case("two writers")
    seen, act = (
        {"if-match": console.api.get(f"/cases/{case}").headers["etag"]},
        {"kind": "act", "party": "support-provider", "act": "request-removal"},
    )
    with ThreadPoolExecutor(2) as threads:
        replies = {
            response.status_code: response
            for response in threads.map(lambda _: console.api.post(f"/cases/{case}/events", json=act, headers=seen), "ab")
        }

    assert set(replies) == {201, 412} and replies[201].json()["objections"][0]["act"] == "request-removal"
    for tags, status in (("W/{now}", 412), ("{old}, *", 412), ("{old}, {now}", 201), ("*", 201)):
        tags = tags.format(old=seen["if-match"], now=console.api.get(f"/cases/{case}").headers["etag"])
        assert (
            console.api.post(f"/cases/{case}/events", json={"kind": "note", "text": "a"}, headers={"if-match": tags}).status_code == status
        )
    assert console.api.post(f"/cases/{case}/events", json=act).status_code == 428


def test_every_kind_of_entry_can_be_recorded_and_verified(console, command):
    """Each kind has a form and is stored with a valid hash chain; erased text is nowhere in the data."""
    case = console.open_case("all kinds")
    entries = {
        "ask": {"party": "customer", "text": "logs of Quetzal", "until": "tomorrow"},
        "arrived": {},
        "effort": {"effort": "restart", "outcome": "not-resolved", "at": "yesterday"},
        "attribution": {"attribution": "suspected", "basis": "a dump"},
        "reproduction": {"outcome": "not-appeared"},
        "known-issue": {"known": "no"},
        "component": {"component_kind": "antivirus"},
        "related": {"related": "yes"},
        "act": {"party": "support-provider", "act": "request-removal"},
        "grounds": {"grounds": "none"},
        "deadline": {"party": "customer", "act": "engage-vendor", "until": "2027-01-01"},
        "evidence": {"pasted": "cluster: {service: MSCS}\n"},
        "fact": {"field": "nodes.virtual", "value": "no"},
        "trial": {"deployment": "all-kinds", "role": "subject", "outcome": "appeared", "count": 2, "every_time": True},
        "reply": {"party": "cluster-vendor", "answer": "accepted", "engineer": "Quetzal"},
        **{kind: {"text": "Quetzal"} for kind in ("vendor", "change", "note", "issue")},
        **{kind: {kind: "high"} for kind in ("owner", "priority", "ticket")},
        "correct": {"event": 4, "text": "mistyped"},
        "close": {"end": "withdrawn"},
        "reopen": {"text": "it is back"},
        "forget": {"text": "two years", "sure": True},
    }
    for kind, values in entries.items():
        number = console.enter(case, kind=kind, **values).raise_for_status().json()["number"]
        page = console.pages.get(f"/cases/{case}", params={"kind": kind, "recorded": number}).raise_for_status().text
        assert f"<h2>{escape(ENTRY_FORMS[kind].title)}</h2>" in page and ("<p>Before: " in page) == (
            kind in ("evidence", "fact", "component")
        )

    assert set(entries) == set(ENTRY_FORMS)
    assert command("case", "verify", case, "--store", console.store).returncode == 0
    assert not any(b"Quetzal" in path.read_bytes() for path in console.folder.glob("*.sqlite"))


def test_a_case_opened_by_the_command_is_found_whatever_its_id(console, command, tmp_path):
    """A case with a slash and an umlaut in its id has a page and a packet."""
    (tmp_path / "a.yaml").write_bytes(FIXED)
    command("case", "open", tmp_path / "a.yaml", "--issue", "x", "--name", "Köln/7 %", "--store", console.store)
    path = "/cases/K%C3%B6ln%2F7%20%25"

    assert f'href="{path}"' in console.pages.get("/cases?show=all").text and console.pages.get(path).is_success
    assert zipfile.ZipFile(io.BytesIO(console.api.post(f"{path}/packets", json={"to": "customer"}).content)).testzip() is None


def test_an_export_is_read_however_it_was_saved(console):
    """An unusual file name, UTF-16 and semicolons give the same rows as the clean file."""
    saved = INVENTORY.decode().replace(",", ";").encode("utf-16")
    fleet = console.api.post("/fleets", files={"export": ("Übersicht [neu] #2.CSV", saved)}).json()["id"]

    rows = console.ready(f"/fleets/{fleet}/answers.csv").text.splitlines()

    assert (len(rows), sum("not-supported" in row for row in rows)) == (6, 2)
    assert console.pages.get(f"/fleets/{fleet}/answers.csv?save=html").text.splitlines() == rows, "it has no other format"


def test_the_check_as_json_is_the_same_for_the_api_and_the_page(console):
    fleet = console.api.post("/fleets", files={"export": ("a.csv", INVENTORY)}).json()["id"]

    summary = console.ready(f"/fleets/{fleet}/check").json()

    assert summary["deployments"] == 5 and summary["issuers"]
    assert console.pages.get(f"/fleets/{fleet}?save=json").json() == summary
