"""Cases that involve current third-party products, run through the console's forms."""

import io
import re
import zipfile
from contextlib import closing
from email import message_from_bytes, policy
from html import unescape

import pytest

from running_console import DAY
from shipped import CACHE
from supportable.ask.system_description import read_description
from supportable.case import casework
from supportable.case.log.command_types import EntryDetails
from supportable.case.stores.places import open_store
from supportable.policy.question import PolicyQuery

pytestmark = pytest.mark.system("runs whole cases through a console")


def nodes(facts: str) -> str:
    return f"nodes: [{{name: n1, {facts}}}, {{name: n2, {facts}}}]\n"


SQL = "workload: SQL Server 2022 Enterprise\ncluster: WSFC\n" + nodes("os: Windows Server 2022, virtual: no")
ORACLE = "workload: {product: Oracle Database 19c, topology: Oracle RAC}\ncluster: Oracle Clusterware\n"
ORACLE += nodes("os: Oracle Linux 8, hypervisor: vSphere 8")
RHEL = "workload: {product: other}\ncluster: {service: Pacemaker, stonith: on}\n" + nodes("os: RHEL 9.6, virtual: no")
EXCHANGE = "workload: Exchange SE\ncluster: DAG\n" + nodes("os: Windows Server 2022, hypervisor: Nutanix AHV")
CASES = {
    "mirror": (SQL, {"product": "DataKeeper"}, "SIOS"),
    "orders": (ORACLE, {"component": "vSphere"}, "Broadcom"),
    "drbd": (RHEL, {"product": "DRBD"}, "LINBIT"),
    "mail": (EXCHANGE, {"component": "Nutanix"}, "Nutanix"),
    "scanner": (SQL, {"product": "Shield", "component_kind": "antivirus", "maker": "Acme"}, "Acme"),
}
ANSWERS = {
    "effort": {"effort": "a restart", "outcome": "not-resolved"},
    "attribution": {"basis": "the dump"},
    "reproduction": {"outcome": "not-appeared"},
    "known-issue": {"known": "no"},
    "reply": {"answer": "accepted"},
}


def offered(page, name="entry") -> dict[str, str]:
    """Return the data that a form on a page submits with its default values."""
    (form,) = (markup for markup in re.findall(r"(?s)<form.*?</form>", page.text) if f'name="form" value="{name}"' in markup)
    chosen = re.findall(r'<select id="[^"]*" name="(\w+)"(?:(?!</select>).)*?value="([^"]*)" selected', form, re.DOTALL)
    return {key: unescape(value) for key, value in (*re.findall(r'type="hidden" name="(\w+)" value="([^"]*)"', form), *chosen)}


def words(page) -> str:
    return " ".join(unescape(re.sub(r"<[^>]+>", "", page.text)).split())


def open_case(console, name: str, facts: str, suspect: dict[str, str]):
    path = f"/deployments/{console.keep(name, [('site.yaml', facts.encode())])}/new-case"
    form = {**offered(console.pages.get(path), "open"), "issue": "Failover hangs", "related": "yes", **suspect}
    page = console.pages.post(path, data=form)
    assert page.is_success, words(page)
    return page


@pytest.mark.parametrize("name", CASES)
def test_following_the_offered_forms_completes_a_case(console, name):
    """Each page suggests the next entry. The closed case, its packet and its letter name the component's vendor."""
    facts, suspect, maker = CASES[name]
    page, kinds = open_case(console, name, facts, suspect), []
    path = page.url.path
    while "Closed as" not in page.text:
        form = offered(page)
        later = {"attribution": "shown" if "attribution" in kinds else "suspected", **({"outcome": "resolved"} if "reply" in kinds else {})}
        kinds.append(form["kind"])
        assert len(kinds) < 12, kinds
        page = console.pages.post(path, data={**form, **ANSWERS.get(form["kind"], {}), **later})
        assert page.is_success and 'class="error"' not in page.text, (kinds, words(page))
        assert "cluster service" not in words(page).partition("Next,")[2].partition("Third-party components")[0]

    # No current rule gives a referral for a hypervisor, or on RHEL.
    assert f"Closed as {'referred' if name in ('mirror', 'scanner') else 'resolved'}" in page.text and f"by {maker})" in words(page)
    packet = console.pages.post(f"{path}/hand-over", data=offered(console.pages.get(f"{path}/hand-over"), "packet"))
    assert maker in zipfile.Path(io.BytesIO(packet.content), "packet.json").read_text()
    letter = console.api.get(f"{path}/letter").json()["letter"]
    assert letter is None or (maker in letter["subject"] and letter["words"] < 200)


def test_the_sender_sees_the_typed_text_and_can_leave_it_out(console):
    facts, suspect, _ = CASES["mirror"]
    path = open_case(console, "typed text", facts, {**suspect, "issue": "Ask <b>Abel</b> about 203.0.113.57, +49 40 5550123"}).url.path
    page = console.pages.get(f"{path}/hand-over")

    def packet_text(**choices):
        packet = console.pages.post(f"{path}/hand-over", data={**offered(page, "packet"), **choices})
        with zipfile.ZipFile(io.BytesIO(packet.content)) as files:
            return b"".join(map(files.read, files.namelist())).decode()

    assert "<li>Ask &lt;b&gt;Abel&lt;/b&gt; about address-1, [phone number]</li>" in page.text
    assert "Abel" in packet_text() and "Abel" not in packet_text(omit_typed_text="true")


def test_each_component_has_its_own_entries_and_letter(console):
    """An entry and a letter apply to the component that is selected in the form."""
    page = open_case(console, "two", EXCHANGE, {"component": "Nutanix"})
    path = page.url.path
    form = offered(console.pages.get(path, params={"kind": "component"}))
    assert console.pages.post(path, data={**form, "product": "Shield"}).status_code == 422
    page = console.pages.post(path, data={**form, "product": "<b>Shield", "component_kind": "antivirus", "maker": "Acme"})
    assert "Current responsibilities and options about <b>Shield" in words(page) and "<b><b>" not in page.text
    console.pages.post(path, data={**offered(page), "kind": "act", "party": "support-provider", "act": "require-removal-for-help"})

    states = {name: console.api.get(path, params={"component": name}).json()["case"]["state"]["removal"] for name in ("Acme", "Nutanix")}
    assert states == {"Acme": "requested", "Nutanix": "none"}
    assert "Microsoft may require that the issue be reproduced without Nutanix AHV." in words(
        console.pages.get(f"{path}?component=nutanix")
    )
    assert "No rule is known" in words(shown := console.pages.get(path)) and 'class="error"' not in shown.text
    assert "you made the removal of <b>Shield a condition" in words(console.pages.get(f"{path}/letter"))
    letter_query = {"kind": "reproduction", "component": "nutanix", "to": "ann@example.org"}
    for form, media in (("text", "text/plain"), ("markdown", "text/markdown"), ("eml", "message/rfc822")):
        saved, by_api = (client.get(f"{path}/letter", params={**letter_query, "format": form}) for client in (console.pages, console.api))
        assert saved.content == by_api.content and saved.headers["content-type"].startswith(media)
    assert message_from_bytes(saved.content, policy=policy.default)["Subject"].endswith("without Nutanix AHV")
    assert console.api.get(f"{path}/letter", params={"kind": "removal", "component": "nutanix", "format": "eml"}).status_code == 409
    assert "is not a single email address" in console.pages.get(f"{path}/letter", params={"to": "a@b\r\nBcc: c@d"}).text
    assert console.api.get(f"{path}/next", params={"component": "nobody"}).status_code == 422


def test_a_case_can_be_opened_from_a_description(console):
    """The form accepts the same text as `ask` instead of a saved deployment."""
    page = console.pages.post("/new-case", data={"words": "Exchange SE DAG on Windows Server 2022 and Nutanix AHV"})
    assert "Nutanix AHV (hypervisor by Nutanix)" in page.text
    page = console.pages.post(page.url.path, data={**offered(page, "open"), "issue": "Failover hangs"})
    assert "Third-party components" in page.raise_for_status().text


def test_a_mail_fills_in_the_form_for_advice_which_then_opens_a_case(console):
    """The mail alone gives no advice and stores nothing, and its markup stays text."""
    mail = "Subject: <script>alert(1)</script> ticket 1234567\n\nUninstall SIOS LifeKeeper before we continue with Exchange SE."
    read = console.pages.post("/advice/mail", data={"form": "mail"}, files={"mail": ("mail.eml", mail.encode())})
    question = dict(re.findall(r'name="(\w+)"[^<>]* value="([^"]+)"', read.text.split('action="/advice"')[1].split("</form>")[0]))
    advice = console.pages.get(
        "/advice", params={key: unescape(value) for key, value in question.items()} | {"demand": "remove-before-help"}
    )
    case = console.pages.post("/advice", data=offered(advice, "open") | {"issue": "The store stays offline"}, follow_redirects=True)

    assert "demand=remove-before-help" in read.text and '" selected' not in read.text and "Dear" not in read.text
    assert "<script>alert" not in read.text + advice.text
    assert "No: Microsoft says" in words(advice) and "In ticket 1234567" in words(advice)
    assert "/cases/" in str(case.url) and "against the policy" in words(case).lower()
    assert console.pages.get("/advice", params={"words": "Exchange SE", "demand": "remove"}).status_code == 422


@pytest.mark.parametrize(
    ("sender", "text", "shown"),
    [
        ("microsoft.com", "Please remove ThreatLocker.\n\nScanned by Sophos.", "Unknown until you say which product"),
        ("microsoft.com", "Please remove the tool from the guests on VMware vSphere 8.", "Unknown until you say which product"),
        ("example.org", "Please remove Sophos.", "Unknown until you say whose support"),
        ("microsoft.com", "Please disable Sophos.", "You asked us to disable Sophos."),
    ],
)
def test_the_form_asks_what_a_mail_leaves_open(console, sender, text, shown):
    """As the command does."""
    mail = f"From: support@{sender}\nSubject: Windows Server 2022 failover cluster\n\n{text}"
    read = console.pages.post("/advice/mail", data={"form": "mail"}, files={"mail": ("mail.eml", mail.encode())})
    question = dict(re.findall(r'name="(\w+)"[^<>]* value="([^"]+)"', read.text.split('action="/advice"')[1].split("</form>")[0]))

    assert shown in words(console.pages.get("/advice", params=question | {"demand": "remove"}))


def test_a_half_read_demand_leads_to_the_table_and_a_row_to_its_reply(console):
    """The product that the text names goes along."""
    text = "Exchange SE with SIOS LifeKeeper and Sophos. Microsoft said we need not remove LifeKeeper. Can they do that?"
    table = console.pages.get("/", params={"words": text})
    reply = console.pages.get(unescape(re.search(r'href="([^"]*demand=refer[^"]*)"', table.text)[1]))

    assert "Dear" not in table.text and "You referred us to SIOS." in words(reply)


def test_the_list_shows_the_present_step_of_a_case_that_an_earlier_version_stored(console, monkeypatch):
    """The stored step is that of its own day."""
    summary = casework.summarise_case
    monkeypatch.setattr(
        casework, "summarise_case", lambda case: (new := summary(case)) | {"version": 1, "next": new["next"] | {"words": "an old step"}}
    )
    question = PolicyQuery(as_of=DAY, known=DAY, cache=CACHE)
    opening = casework.CaseOpening(read_description("Exchange SE with SIOS LifeKeeper", question), "Hangs", question, name="earlier")
    with closing(open_store(str(console.store))) as store:
        case = casework.open_case(store, opening, f"{DAY}T00:00:00Z", EntryDetails())
        assert "an old step" in str(store.cases())
    shown = words(console.pages.get("/cases")).lower()

    assert case.next_step().words.lower() in shown and "an old step" not in shown


def test_the_console_asks_about_the_providers_product_as_the_command_does(console):
    """A fault in Pacemaker involves no application, and is still Red Hat's to help with."""
    path = f"/deployments/{console.keep('related', [('site.yaml', RHEL.encode())])}/new-case"
    page = console.pages.get(path)
    opened = console.pages.post(path, data={**offered(page, "open"), "issue": "Fencing hangs", "related": "unknown"}, follow_redirects=True)

    assert offered(page, "open")["related"] == "yes"
    assert "Does the issue involve a product of the vendor that handles the case?" in words(page)
    assert "Does the issue involve a product of Red Hat (Pacemaker, RHEL 9)?" in words(opened)
