"""The page's logic in an ordinary Python: what the box holds, and what each form does."""

import json
import re
import subprocess
import sys
from html import unescape
from itertools import count
from pathlib import Path

import pytest

from cluster_files import INVENTORY, MOSS, OAK
from supportable.browser.session import Session

pytestmark = pytest.mark.quick

DAY = "2026-12-26"
FENCING_OFF = (Path(__file__).parents[2] / "examples" / "file-server" / "today.yaml").read_bytes()
SQL = "SQL Server 2019 availability group on Windows Server 2016"
VERSION = (
    "Microsoft SQL Server 2019 (RTM-CU18) (KB5017593) - 15.0.4261.1 (X64) Sep 12 2022 15:07:06 Copyright (C) 2019 Microsoft Corporation"
)
_NUMBERS = count()


@pytest.fixture(scope="module")
def reply():
    session = Session()

    def reply(text="", files=None, **inputs):
        contents = list((files or {}).values())
        listed = [{"name": name, "size": len(data or b"")} for name, data in (files or {}).items()]
        box = {"number": next(_NUMBERS), "text": text, "as_of": DAY, "files": listed}
        return json.loads(session.reply(json.dumps({"box": box, "inputs": inputs or None}), contents.__getitem__))

    return reply


def words_of(reply):
    return " ".join(unescape(re.sub(r"<[^>]*>", " ", reply["html"])).split())


def headline(reply):
    return unescape(re.search(r'class="(?:answer|tone)">(.*?)<', reply["html"])[1])


def test_the_facts_include_the_programs(reply):
    file = b"os: Windows Server 2022\nnodes: 2\nsoftware: [SQL Server 2022, PostgreSQL 12]\n"
    assert "Programs PostgreSQL 12 Ended 21 November 2024 Runs source Read from a.yaml:3" in words_of(reply(files={"a.yaml": file}))


def test_the_engine_needs_only_the_core_libraries():
    """Pyodide gets no web framework, database driver or compiled library, and the build leaves out some of the product's packages."""
    program = "import sys, supportable.browser.session; print(*sys.modules)"
    loaded = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, check=True).stdout.split()
    missing = ("starlette", "anyio", "psutil", "duckdb", "numpy", "pyarrow", "supportable.serve.console", "supportable.serve.notify")

    assert [name for name in loaded if name.startswith((*missing, "supportable.cli", "supportable.fleet", "supportable.authoring"))] == []


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    "words",
    [
        SQL,
        "Red Hat Enterprise Linux release 9.6 (Plow) Pacemaker cluster, fencing off",
        "Exchange SE DAG on Windows Server 2022\nwith a cloud witness",
        "Hello,\n\nwe run Exchange SE on Windows Server 2022.\nQuestion: is a cloud witness allowed?",
        "what does KB 810986 say",
        "RHEL 9.6 Pacemaker cluster: can we go to RHEL 9.8?",
        "Microsoft says we must remove Veritas before they help with Exchange. Can they?",
    ],
)
def test_a_question_gets_the_headline_of_ask(reply, command, words):
    """That includes questions in several lines, and those about a change or a demand, which open their own view."""
    printed = command("ask", words, "--quiet", "--as-of", DAY).stdout

    assert headline(reply(words)).casefold() in printed.casefold()


@pytest.mark.parametrize("text", [VERSION, FENCING_OFF.decode(), 'NAME="SLES"\r\nVERSION_ID="15.6"\r\nID="sles"\r\n'])
def test_pasted_output_is_read_as_the_same_file_would_be(reply, text):
    """The page says that it was read, and by which reader."""
    assert headline(reply(text)) == headline(reply(files={"output.txt": text.encode()}))
    assert "pasted text as" in words_of(reply(text))


def test_what_was_not_read_is_named_beside_the_answer(reply):
    """A file that no reader knows does not disappear among those that were read."""
    shown = words_of(reply(files={"today.yaml": FENCING_OFF, "notes.docx": b"\0\1\2"}))

    assert "Not read: no fact was found in notes.docx" in shown


@pytest.mark.parametrize(
    ("text", "files", "message"),
    [
        (" \n", {}, "There is nothing to check yet"),
        ("", {"node.zip": b"PK\3\4 cut off"}, "No facts were found, so nothing was checked"),
        ("", {"folder": None}, "folder cannot be read"),
        ("workload: Exchange SE DAG\ncluster:\n  fencing_enabld: no\n", {}, "pasted text, line 3"),
        ("lorem ipsum \ud800 " * 1000, {}, "No facts were found"),
        (INVENTORY, {}, "is an inventory of many systems"),
    ],
    ids=["empty", "damaged", "unreadable", "mistake", "long", "inventory"],
)
def test_a_box_that_cannot_be_checked_gets_a_reason_and_no_status(reply, text, files, message):
    """The reason is an alert."""
    shown = reply(text, files)

    assert message in words_of(shown) and 'role="alert"' in shown["html"] and 'class="answer"' not in shown["html"]


def test_an_answer_about_nodes_does_not_replace_what_was_read(reply):
    """Stating the release of the unknown node leaves the outdated node as it is, and with it the problem."""
    file = b"workload: SQL Server 2016 FCI\ncluster: WSFC\nnodes: [{name: A, os: Windows Server 2012}, {name: B}]\n"
    shown = words_of(reply(files={"cluster.yaml": file}, field="nodes.os.release", value="Windows Server 2019"))

    assert "Windows Server 2012 on A" in shown and "Windows Server 2019 on B" in shown


def test_answers_reach_every_view_and_the_saved_facts(reply):
    """The saved facts, added again, give the same headline."""
    answers = json.dumps({"cluster.fencing_enabled": False})
    words = "RHEL 9.6 Pacemaker cluster, physical"
    saved = reply(words, answers=answers, save="cluster.yaml")["text"]

    assert "Fencing" not in headline(reply(words)) and "Fencing" in headline(reply(words, answers=answers))
    assert headline(reply(files={"cluster.yaml": saved.encode()})) == headline(reply(words, answers=answers))
    assert "Not supported by Red Hat" in words_of(reply(words, answers=answers, view="plan"))
    assert "Not supported by Red Hat" in words_of(reply(words, answers=answers, view="change", planned="RHEL 9.8"))


@pytest.mark.parametrize(
    ("inputs", "stays"),
    [
        ({"said": "a teapot"}, "Next 5 years"),
        ({"view": "change", "planned": "a teapot"}, "Planned changes"),
        ({"view": "plan", "until": "2020-01-01"}, "Supported until"),
        ({"view": "demand", "demand": "remove", "component": "a teapot"}, "What support told you"),
    ],
)
def test_a_mistake_in_a_form_leaves_the_form(reply, inputs, stays):
    """It can be corrected where it was made."""
    shown = reply(SQL, **inputs)

    assert 'role="alert"' in shown["html"] and stays in words_of(shown)


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    ("words", "shown"),
    [
        ("Can we go to RHEL 9.8?", "The same: still supported"),
        ("Red Hat told us to remove CrowdStrike. Can they?", "A reply that you can send"),
        ("Which SQL Server runs on it?", "for systems of this kind: RHEL 9: SQL Server 2022"),
        ("Is it still supported in 2040?", "Not supported by Red Hat"),
        ("RHEL 8 with SQL Server 2017", "Your text: not used, because it may describe another system"),
        ("This is Linux", "Your text: not used: This is Linux"),
        ("a = 1\nb = 2", "Pasted text: the file format was not recognised"),
    ],
)
def test_words_beside_files_get_what_they_ask_for(reply, words, shown):
    """Or the page says that they were not used."""
    assert shown in words_of(reply(words, MOSS))


def test_every_form_and_link_of_one_of_several_systems_stays_with_it(reply):
    """Only the way back leads to all of them."""
    html = reply(files=MOSS | OAK, part="1", answers='{"workload.product": "sql-server"}')["html"]

    assert all('name="part" value="1"' in form for form in html.split("<form")[1:])
    assert [link for link in re.findall(r'href="(#\?.*?)"', html) if "part=1" not in link] == ["#?"]


@pytest.mark.system("needs many answers")
def test_no_link_puts_input_into_an_address_for_the_server(reply):
    """A link that is opened in a new tab does not pass through the page's script, so inputs are only ever in a fragment."""
    answers = json.dumps({"nodes.virtual": False})
    pages = [reply(SQL, answers=answers, view=view)["html"] for view in ("answer", "plan", "change", "demand")]
    links = {link for html in (*pages, reply("what does KB 810986 say")["html"]) for link in re.findall(r'href="(.*?)"', html)}

    assert any(link.startswith("#?") for link in links)
    assert [link for link in links if not re.fullmatch(r"#.*|https?://.*|policies/policy-[\w-]+\.html#.*", link)] == []


def test_one_button_goes_on_without_an_unknown_word(reply):
    withheld = reply(f"{SQL} for our ERP")
    shorter = reply(f"{SQL} for our ERP", part="shorter")

    assert 'name="part" value="shorter"' in withheld["html"] and "12 January 2027" in words_of(withheld)
    assert headline(shorter) == headline(reply(SQL)) and "Back to your whole text" in words_of(shorter)


def test_unread_words_leave_no_steps_until_the_form_says_to_ignore_them(reply):
    words = f"{SQL}, Gisela objects"
    withheld, ignoring = words_of(reply(words, view="plan")), words_of(reply(words, view="plan", ignore_unread="true"))

    assert "no steps are given" in withheld and "--ignore-unread" in withheld and "Back up" not in withheld
    assert "This plan ignores Gisela objects" in ignoring and "Back up" in ignoring


def test_the_plan_for_a_request_leads_to_its_target(reply):
    page = words_of(reply("upgrade our Exchange 2019 CU15 DAG on Windows Server 2022 to Exchange SE", view="plan"))

    assert "Upgrade to Exchange Server SE in place" in page
