"""Cases through the real command: the same on both stores, atomic, and with one clear sentence if the store fails."""

import json
import os
import resource
import shutil
import sqlite3
import subprocess
import sys
import zipfile
from functools import partial
from pathlib import Path

import pytest

from command_runs import without_verdicts
from supportable.case.stores import places

STORIES = Path(__file__).parents[1] / "scenarios" / "cases"
RELEASED = Path(__file__).parents[1] / "stored" / "37ef321"
OPEN = ("case", "open", STORIES / "mail.yaml", "--issue", "Mail stops", "--related", "yes", "--document", "KB810986")


@pytest.fixture
def place(tmp_path) -> Path:
    """The location of the test's case store."""
    return tmp_path / "cases.sqlite"


@pytest.fixture
def case(command, place):
    """Run a `case` command on the store of the test."""

    def run(*arguments: object, **environment: str) -> subprocess.CompletedProcess[str]:
        return command(*arguments, SUPPORTABLE_STORE=str(place), TZ="UTC", **environment)

    return run


def assert_clear_error(done: subprocess.CompletedProcess[str], words: str) -> None:
    """One sentence and a hint, no traceback, and nothing on standard output."""
    assert done.returncode in (1, 2), done
    assert "Traceback" not in done.stderr
    assert words in done.stderr
    assert done.stdout == ""
    assert len(done.stderr.splitlines()) <= 3


def test_an_old_case_can_be_extended_and_erased(case, place):
    """A store from a released version is migrated on first write. Its old receipt stays valid, even after erasure."""
    shutil.copy(RELEASED / "cases.sqlite", place)
    receipt = case("case", "verify", "contoso-mail-1").stdout.split()[-1]
    state = json.loads(case("case", "show", "contoso-mail-1", "--format", "json").stdout)["case"]["state"]

    assert case("case", "ask", "contoso-mail-1", "customer", "logs", "--by", "tomorrow").returncode == 0
    assert case("case", "forget", "contoso-mail-1", "--why", "two years").returncode == 0

    verified = case("case", "verify", "contoso-mail-1", "--receipt", receipt)
    assert verified.returncode == 0, verified.stdout
    assert "were removed: two years" in verified.stdout
    now = json.loads(case("case", "show", "contoso-mail-1", "--format", "json").stdout)
    assert now["case"]["state"] == state
    assert now["case"]["opening"]["title"] == "[removed]"
    assert "does not come online" not in place.read_bytes().decode(errors="replace")


def test_a_second_case_about_the_same_issue_is_noticed(case):
    """Two open cases about one issue of one deployment are usually a mistake; the second is opened, and names the first."""
    assert case(*OPEN).stderr == ""
    assert "`contoso-mail-1` is already open for the same issue" in case(*OPEN).stderr


@pytest.mark.system("a long scenario of cases")
def test_a_packet_can_follow_new_evidence_after_a_removal(case, tmp_path):
    """The article still applies to the deployment after the removal, in the case and in its packet."""
    case(
        "case", "open", STORIES / "mail.yaml", "--issue", "Mail stops", "--related", "yes", "--as-of", "2009-03-02", "--issuer", "microsoft"
    )
    case("case", "act", "contoso-mail-1", "customer", "remove-cluster-service")
    after = tmp_path / "after.yaml"
    after.write_text("cluster: none\n")
    assert case("case", "evidence", "contoso-mail-1", after).returncode == 0

    assert "will try to help troubleshoot" in case("case", "next", "contoso-mail-1").stdout
    done = case("case", "packet", "contoso-mail-1", "--to", "customer", "-o", tmp_path / "packet.zip")
    assert done.returncode == 0, done.stderr


def test_an_attachment_is_stored_without_its_passwords(case, tmp_path):
    """An attachment can be retrieved with its secrets redacted, and one that is too large is refused."""
    case(*OPEN)
    case("case", "record", "contoso-mail-1", "note", "see the log", "--file", STORIES / "logs.log")
    large = tmp_path / "large.dmp"
    large.write_bytes(bytes(10_000_001))

    assert_clear_error(case("case", "record", "contoso-mail-1", "note", "see the dump", "--file", large), "too large")
    assert case("case", "files", "contoso-mail-1", "-o", tmp_path / "out").returncode == 0
    stored = (tmp_path / "out" / "2-logs.log").read_text()
    assert "volume F: offline" in stored
    assert "hunter2" not in stored


def test_a_case_moves_between_stores_and_is_still_the_same(command, case, server, tmp_path):
    """A case exported from SQLite and imported into PostgreSQL gives the same answers, and its receipt stays valid."""
    case(*OPEN)
    case("case", "act", "contoso-mail-1", "support-provider", "request-removal")
    file = tmp_path / "case.jsonl"
    assert case("case", "export", "contoso-mail-1", "-o", file).returncode == 0
    where = server.new_database()

    done = command("case", "import", file, "--store", where)

    assert done.returncode == 0, done.stderr
    receipt = case("case", "verify", "contoso-mail-1").stdout.split()[-1]
    assert command("case", "verify", "contoso-mail-1", "--store", where, "--receipt", receipt).returncode == 0
    answers = [
        run("case", "next", "contoso-mail-1", "--format", "json").stdout for run in (case, lambda *a: command(*a, SUPPORTABLE_STORE=where))
    ]
    assert answers[0] == answers[1]


def test_the_verdict_is_unchanged_when_the_policy_changes(command, tmp_path):
    """A case follows its stored copy of the policy, even if the pack has since changed."""
    pack = tmp_path / "agreement"
    (pack / "clauses").mkdir(parents=True)
    (pack / "pack.yaml").write_text(
        "pack: agreement\nissuer: example\nsubject: a sample\nrevision: '1'\n"
        "tiers:\n  - {id: good, label: good, level: full, why: sample}\n  - {id: bad, label: bad, level: unsupported, why: sample}\n"
        "documents:\n  - {id: D1, title: t, address: a, revision: '1', published: '2009-01-01', retrieved: '2009-01-01',\n"
        "     confidence: full, note: n}\n"
    )
    clause = (
        "document: D1\nclauses:\n"
        "  - {id: d1.veritas, kind: requirement, says: s, section: '1', words: w, applies: always,\n"
        "     requires: {cluster.service: SERVICE}, caps: bad, why: sample}\n"
        "  - {id: d1.help, kind: duty, says: helps, section: '1', words: w, applies: always, party: support-provider, modality: must,\n"
        "     act: help-troubleshoot, when: [case-open]}\n"
    )
    (pack / "clauses" / "d1.yaml").write_text(clause.replace("SERVICE", "veritas-cluster-server"))
    store = {"SUPPORTABLE_STORE": str(tmp_path / "c.sqlite")}
    opened = command("case", "open", STORIES / "mail.yaml", "--issue", "x", "--pack", pack, "--document", "D1", **store)
    assert "Example: FULL" in opened.stdout, opened.stderr

    (pack / "clauses" / "d1.yaml").write_text(clause.replace("SERVICE", "mscs"))

    assert "Example: FULL" in command("case", "next", "contoso-mail-1", **store).stdout
    assert command("case", "verify", "contoso-mail-1", **store).returncode == 0


@pytest.mark.system("starts slow processes")
def test_concurrent_commands_lose_nothing(command, case, place):
    """Concurrent commands are either recorded or rejected with a conflict. Every acknowledged entry is in the log."""
    case(*OPEN)
    environment = {**os.environ, "SUPPORTABLE_STORE": str(place), "TZ": "UTC"}
    line = [sys.executable, "-m", "supportable", "case", "record", "contoso-mail-1", "note"]
    running = [
        subprocess.Popen([*line, f"note {number}"], env=environment, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
        for number in range(6)
    ]
    ended = [(process.communicate(), process.returncode) for process in running]

    events = json.loads(case("case", "show", "contoso-mail-1", "--format", "json").stdout)["events"]
    stored = [event["body"]["text"] for event in events if event["kind"] == "recorded"]
    acknowledged = [f"note {number}" for number, (_, code) in enumerate(ended) if code == 0]
    assert sorted(stored) == acknowledged and acknowledged
    for (_, errors), code in ended:
        assert code == 0 or ("first" in errors and "Traceback" not in errors), errors
    assert case("case", "verify", "contoso-mail-1").returncode == 0


def test_a_direct_change_to_the_database_is_detected(case, place):
    """`verify` detects an event that was rewritten in the database file, and names it."""
    case(*OPEN)
    case("case", "record", "contoso-mail-1", "effort", "restart", "--outcome", "not-resolved")
    database = sqlite3.connect(place)
    triggers = [name for (name,) in database.execute("SELECT name FROM sqlite_master WHERE type = 'trigger'")]
    tables = [name for (name,) in database.execute("SELECT name FROM sqlite_master WHERE type = 'table'")]
    for trigger in triggers:
        database.execute(f"DROP TRIGGER {trigger}")
    changed = 0
    for table in tables:
        for column in [row[1] for row in database.execute(f"PRAGMA table_info({table})")]:
            where = f'UPDATE {table} SET "{column}" = replace("{column}", ?, ?) WHERE typeof("{column}") = ?'
            changed += database.execute(where, ("not-resolved", "resolved", "text")).rowcount
    database.commit()
    database.close()

    done = case("case", "verify", "contoso-mail-1")

    assert changed
    assert done.returncode == 1
    assert "event 2" in done.stdout


def _corrupt(place: Path) -> None:
    place.write_bytes(place.read_bytes()[:5000] + b"\0" * 3000 + place.read_bytes()[8000:20000])


BROKEN = {
    "torn": (_corrupt, ""),
    "not a database": (lambda place: place.write_text("hello, this is no database at all" * 100), ""),
    "a folder": (lambda place: (place.unlink(), place.mkdir()), ""),
}


@pytest.mark.parametrize("name", BROKEN)
def test_a_store_that_cannot_be_used_is_reported_in_a_sentence(name, case, place):
    """A damaged file, a non-database file or a folder gives a short error without a traceback."""
    case(*OPEN)
    BROKEN[name][0](place)

    for arguments in (("case", "next", "contoso-mail-1"), OPEN):
        assert_clear_error(case(*arguments), "cases.sqlite")


def test_a_locked_store_is_reported_in_a_sentence(case, place, monkeypatch):
    """While another program locks the database, a command times out with a clear error; afterwards it succeeds."""
    monkeypatch.setattr(places, "open_store", partial(places.open_store, busy_s=0.1))
    case(*OPEN)
    holder = sqlite3.connect(place, isolation_level=None)
    holder.execute("BEGIN EXCLUSIVE")

    assert_clear_error(case("case", "record", "contoso-mail-1", "note", "x"), "cases.sqlite")

    holder.execute("ROLLBACK")
    holder.close()
    assert case("case", "record", "contoso-mail-1", "note", "x").returncode == 0


def test_a_full_disk_loses_nothing(case, place, tmp_path):
    """When the file cannot grow, the command says so in a sentence, and everything recorded before is still there."""
    case(*OPEN)
    size = place.stat().st_size
    environment = {**os.environ, "SUPPORTABLE_STORE": str(place), "TZ": "UTC"}
    line = [sys.executable, "-m", "supportable", "case", "record", "contoso-mail-1", "note", "x" * 60_000]

    done = subprocess.run(
        line, env=environment, capture_output=True, text=True, preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (size, size))
    )

    assert_clear_error(done, "cases.sqlite")
    assert case("case", "verify", "contoso-mail-1").stdout.startswith("contoso-mail-1: 1 event")


def test_a_server_that_is_down_is_reported_in_a_sentence(command, refusing_port):
    """An unreachable PostgreSQL server gives a clear error that omits the password in its URL."""
    done = command("case", "list", "--store", f"postgresql://eva:hunter2@127.0.0.1:{refusing_port}/base")

    assert_clear_error(done, "postgresql://")
    assert "hunter2" not in done.stderr


def test_json_and_text_say_the_same(case):
    """The text of `next` and `conduct` names the same clauses as the JSON."""
    case(*OPEN)
    case("case", "act", "contoso-mail-1", "support-provider", "refuse-help")
    for word in ("next", "conduct"):
        more = ["--all"] if word == "next" else []
        page, document = (case("case", word, "contoso-mail-1", *more, "--format", form).stdout for form in ("text", "json"))
        json.loads(document)
        words = {word for word in document.replace('"', " ").replace(",", " ").split() if word.startswith("kb810986.")}
        assert words and all(word in page for word in words), word


def test_check_does_not_import_the_code_for_cases(command):
    """`check` imports no module for cases, case stores or labs."""
    program = (
        "import sys; from supportable.cli import main; main(['check', sys.argv[1], '--exit-zero']); "
        "print('\\nLOADED', *sorted(name for name in sys.modules if name.startswith('supportable')))"
    )
    done = subprocess.run([sys.executable, "-c", program, str(STORIES / "mail.yaml")], capture_output=True, text=True)
    loaded = done.stdout.split("LOADED")[1]

    assert not [name for name in ("case", "labs", "ledger", "rehearsal", "reproduc", "events") if f".{name}" in loaded]


@pytest.mark.system("a long scenario of cases")
@without_verdicts()
def test_a_case_shows_the_overall_answer_but_follows_its_own_vendors_policy(case, tmp_path):
    """An expired host comes first, even if only new evidence names it; Microsoft must still help, and the packet omits why."""
    file, days = tmp_path / "shop.yaml", ("--as-of", "2026-12-18", "--known", "2026-12-18")
    written = "deployment: shop\nworkload: SQL Server 2022\ncluster: WSFC\nos: Windows Server 2022\nnodes: [a, b]\n"
    file.write_text(written)
    case("case", "open", file, "--issue", "It hangs", "--related", "yes", "--issuer", "microsoft", *days)
    file.write_text(written + "hypervisor: vSphere 6.7\n")
    headline = json.loads(case("check", file, *days, "--format", "json").stdout)["answer"]["headline"]

    assert "Broadcom" in headline and f"now: {headline}" in case("case", "evidence", "shop-1", file, COLUMNS="400").stdout
    for words in (("next",), ("show",), ("conduct",), ("show", "--format", "html"), ("conduct", "--format", "html")):
        text = " ".join(case("case", words[0], "shop-1", *words[1:]).stdout.split())
        assert 0 < text.index(headline.partition(": ")[2]) < text.index("s policy alone, which governs"), words
    assert "may refuse" not in case("case", "next", "shop-1").stdout
    assert "shop, not supported; Microsoft: " in case("case", "list").stdout
    assert case("case", "packet", "shop-1", "--to", "cluster-vendor", "-o", tmp_path / "p.zip").returncode == 0
    page = zipfile.ZipFile(tmp_path / "p.zip").read("packet.html").decode()
    assert "Not supported, considering all vendors involved" in page and headline.partition(": ")[2] not in page


@pytest.mark.system("a long scenario of cases")
def test_a_waiver_still_applies_after_new_evidence(case):
    """The case stores the effect of the waiver, but not who approved it."""
    evidence, days = STORIES.parent / "waivers" / "evidence", ("--as-of", "2009-06-01", "--known", "2026-12-18")
    checked = json.loads(case("check", evidence, *days, "--format", "json").stdout)["answer"]
    case("case", "open", evidence, "--issue", "Mail stops", "--issuer", "microsoft", *days)
    case("case", "evidence", "contoso-mail-1", evidence / "deployment.yaml")
    shown = case("case", "show", "contoso-mail-1", "--format", "json").stdout
    answers = [event["body"]["answer"] for event in json.loads(shown)["events"]]

    assert any("Waived" in entry["text"] for entry in checked["fine"])
    assert [(answer["headline"], answer["overall"]["headline"]) for answer in answers] == [(checked["headline"],) * 2] * 2
    assert "K. Example" not in shown


def test_the_reason_to_refuse_help_is_the_finding(case, tmp_path):
    """The finding is shown, because the rule's own text states the opposite; packets redact the node names in it."""
    file = tmp_path / "old.yaml"
    file.write_text("deployment: old\nworkload: other\ncluster: WSFC\nos: Windows Server 2008 R2\nnodes: [alpha7, beta7]\n")
    case("case", "open", file, "--issue", "It hangs")
    text = " ".join(case("case", "next", "old-1", "--all").stdout.split())

    assert text.partition("may refuse to help. ")[2].startswith("Support for Windows Server 2008 R2 on alpha7 and beta7 ended on")
    assert case("case", "packet", "old-1", "--to", "cluster-vendor", "-o", tmp_path / "p.zip").returncode == 0
    with zipfile.ZipFile(tmp_path / "p.zip") as packet:
        assert not [name for name in packet.namelist() if b"alpha7" in packet.read(name)]
