"""Whichever way the table of secrets comes in, none goes out, and no status changes."""

import csv
import gzip
import json
import re
import shlex
import zipfile
from contextlib import contextmanager

import pytest

from secret_table import COMMON, LOOK_ALIKES, MARK, SECRETS, leaks, with_secrets
from supportable import Advisor
from supportable.browser.session import Session
from supportable.errors import SupportableError
from supportable.mcp.tools import Tools
from supportable.redaction.text import Redactor

pytestmark = pytest.mark.system("tries every secret on every way out")

DAY = "2026-12-29"
SYSTEM = "RHEL 9.6 with Pacemaker and CrowdStrike"
FACTS = {"deployment": "d", "os": "RHEL 9.6", "service": "Pacemaker", "nodes": 2}
TABLE = "\n".join([*SECRETS, *LOOK_ALIKES])
ISSUE = f"Fenced with token: 30000 after fence_ipmilan --password {MARK}0"
TYPED = with_secrets(COMMON)


@pytest.fixture(scope="module")
def advisor():
    return Advisor()


@pytest.fixture
def run(command, tmp_path):
    def output_of(*words, must_succeed=False):
        done = command(*words, cwd=tmp_path, SUPPORTABLE_STORE=str(tmp_path / "cases.sqlite"), SUPPORTABLE_PERSON="eva")
        assert not must_succeed or done.returncode == 0, done.stderr
        return done.stdout + done.stderr

    return output_of


@contextmanager
def no_redaction():
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Redactor, "redact", lambda _, text: text)
        yield


def damaged(text):
    joined = "".join(text.split())
    return [words for words in LOOK_ALIKES if "".join(words.split()) not in joined]


def test_commands_repeat_no_typed_secret(run, tmp_path):
    """Neither in answers and errors, nor in the file that `ask` saves."""
    (tmp_path / "d.json").write_text(json.dumps(FACTS))
    found = []
    for number, secret in enumerate(TYPED):
        for words in (
            ("ask", f"Is {SYSTEM} supported with {secret} ?", "--format", "html", "--keep", f"{number}.yaml"),
            ("ask", f"{SYSTEM}, {secret} . May Red Hat ask us to remove CrowdStrike?", "--format", "json"),
            ("check", "d.json", "--change", secret),
            ("check", "d.json", "--change", f"cluster.name=a {secret}", "--format", "json"),
            ("check", secret),
            ("plan", "d.json", "--keep", secret),
        ):
            found += [(words, line) for line in leaks(run(*words, "--as-of", DAY))]
        found += leaks((tmp_path / f"{number}.yaml").read_text())

    assert found == []


@pytest.mark.parametrize("key", ["uses", "third_party", "storage", "fence_agent", "workload", "cluster.name", "deployment", "sites"])
def test_a_deployment_file_repeats_no_secret(key, run, tmp_path):
    """Whether the value is a name, free text or a mistake."""
    value = TYPED if key in ("uses", "third_party", "storage") else "\n".join(TYPED)
    (tmp_path / "d.yaml").write_text(json.dumps({**FACTS, key: value}, indent=1))
    output = run("check", "d.yaml", "--format", "json", "--as-of", DAY) + run("facts", "d.yaml")

    assert "secret" in output and not leaks(output)


def test_redaction_changes_no_status(advisor):
    """Questions and facts get the status that they have with the redactor turned off."""

    def statuses(text):
        questions = (f"Is RHEL 9.6 with Pacemaker supported with {text} ?", f"We saw {text} today. Is RHEL 9.6 with Pacemaker supported?")
        answers = [advisor.ask(words, as_of=DAY).answer for words in questions]
        answers.append(advisor.check({**FACTS, "fence_agent": f"fence_ipmilan {text}"}, as_of=DAY).answer)
        return [answer.status for answer in answers]

    texts = [*TYPED, *LOOK_ALIKES]
    with no_redaction():
        before = {text: statuses(text) for text in texts}

    assert {text: statuses(text) for text in texts} == before


@pytest.mark.parametrize("label", ["New password:", "The password is", "Lost token:"])
def test_a_fact_after_a_label_is_read(label, advisor):
    """A release that stands where a password could is still judged."""
    answer = advisor.ask(f"{label} RHEL 6 with Pacemaker. Is this supported?", as_of=DAY).answer

    assert any("RHEL 6" in problem.text for problem in answer.findings)


def test_tools_for_assistants_repeat_no_secret(advisor):
    """As a value, a key, a change or pasted evidence."""
    tools = Tools(advisor)
    for secret in TYPED:
        for arguments in (
            {"facts": {**FACTS, "storage": secret}},
            {"facts": {**FACTS, secret: True}},
            {"facts": FACTS, "change": secret},
            {"facts": FACTS, "evidence": f"OS: RHEL 9.6 {secret}\n[root@a ~]# {secret}\nok\n"},
        ):
            try:
                reply = tools.check(**arguments, as_of=DAY, full=True)
            except SupportableError as error:
                reply = tools.refusal(error)

            assert not leaks(json.dumps(reply, indent=1)), arguments


def test_the_page_repeats_no_secret():
    """With words alone, and with words beside a file."""
    session, data = Session(), json.dumps(FACTS).encode()
    for number, secret in enumerate(TYPED):
        for listed in ([], [{"name": "d.json", "size": len(data)}]):
            box = {"number": 2 * number + len(listed), "text": f"We run {SYSTEM} with {secret}", "as_of": DAY, "files": listed}
            reply = session.reply(json.dumps({"box": box, "inputs": None}), lambda _: data)

            assert "RHEL" in reply and not leaks(reply), secret


def test_an_inventory_repeats_no_secret(run, tmp_path):
    """The report names the line of an unrecognised cell that may hold a secret."""
    with (tmp_path / "a.csv").open("w", newline="") as file:
        writer = csv.writer(file)
        writer.writerow(["Host", "OS", "Application", "Model"])
        writer.writerows([f"plain{number}", "RHEL 9.6", "PostgreSQL 16", "R750"] for number in range(100))
        writer.writerows([f"h{number}", f"RHEL 9.6 {text}", text, text] for number, text in enumerate(TYPED))
    output = run("fleet", "check", "a.csv", "--format", "json", "--as-of", DAY)

    assert "[not shown: line" in output and not leaks(output)


def open_case(run, folder, system=SYSTEM):
    """Put the table into the issue, a note and two attachments."""
    (folder / "a.txt").write_text(TABLE, encoding="utf-8")
    (folder / "b.txt").write_text(TABLE, encoding="utf-16")
    run("case", "open", system, "--name", "c", "--related", "yes", "--issue", f"{ISSUE}\n{TABLE}", "--as-of", DAY, must_succeed=True)
    run("case", "record", "c", "note", TABLE, must_succeed=True)
    run("case", "act", "c", "red-hat", "request-removal", "--file", "a.txt", "--file", "b.txt", must_succeed=True)


def check_ways_out(run, folder):
    for words in ("letter c", "show c", "show c --format json", "ticket c --for servicenow", "list --format json"):
        output = run("case", *words.split(), must_succeed=True)
        assert not leaks(output), words
        assert "token: 30000 after fence_ipmilan --password [secret]" in " ".join(output.split()), words
        # A letter and a ticket have only the start of a long issue.
        assert words.startswith(("letter", "ticket")) or not damaged(output), words
    run("case", "packet", "c", "-o", "p.zip", "--keep-names", must_succeed=True)
    with zipfile.ZipFile(folder / "p.zip") as packet:
        text = "\n".join(packet.read(name).decode() for name in packet.namelist())
    assert not leaks(text) and not damaged(text)


def is_stored(folder):
    data = b"".join(path.read_bytes() for path in folder.glob("cases.sqlite*"))
    return MARK.encode() in data or MARK.encode("utf-16-le") in data


def test_a_case_stores_and_sends_no_secret(run, tmp_path):
    """Look-alikes stay, and an archive is stored whole with a warning."""
    open_case(run, tmp_path, f"{SYSTEM} --password {MARK}1")
    check_ways_out(run, tmp_path)
    (tmp_path / "c.gz").write_bytes(gzip.compress(b"pwd=x"))

    assert "`c.gz` could not be redacted" in run("case", "record", "c", "note", "logs", "--file", "c.gz")
    assert "has a secret" not in run("case", "files", "c", "-o", "saved")
    assert (tmp_path / "saved/4-c.gz").read_bytes() == (tmp_path / "c.gz").read_bytes()
    for name, encoding in (("3-a.txt", "utf-8"), ("3-b.txt", "utf-16")):
        saved = (tmp_path / "saved" / name).read_text(encoding=encoding)
        assert not leaks(saved) and not damaged(saved)
    assert not is_stored(tmp_path)


def test_a_secret_that_was_stored_stays_in_the_log_until_it_is_erased(run, tmp_path):
    """Nothing sent has it, and the commands that `verify` prints remove it from the disk."""
    with no_redaction():
        open_case(run, tmp_path)
    exported = run("case", "export", "c")
    check_ways_out(run, tmp_path)

    assert run("case", "export", "c") == exported and is_stored(tmp_path)
    run("case", "record", "c", "note", "later", must_succeed=True)
    commands = re.findall(r"to erase it: supportable (.*)", run("case", "verify", "c", must_succeed=True))
    assert len(commands) == 3
    for words in commands:
        run(*shlex.split(words), must_succeed=True)
    assert "has a secret" not in run("case", "verify", "c", must_succeed=True)
    assert not is_stored(tmp_path)
