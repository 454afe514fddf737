"""A mail from support gives the same facts in every form, only proposes a demand, and is never trusted."""

import json
import random
import sys
from contextlib import suppress
from datetime import UTC, datetime
from email.message import EmailMessage

import pytest

from outlook_files import outlook_message
from supportable.ask.deployments.reading import deployment_of_words
from supportable.case.mail.mail import BYTES_MAX, read_mail
from supportable.case.mail.mail_facts import read_mail_facts
from supportable.errors import UsageError
from supportable.facts.component_tables import products
from supportable.facts.third_party import components_of
from text_encodings import ENCODINGS

SENDER, SUBJECT, SENT = "support@mail.microsoft.com", "RE: Störung - TrackingID#2612220040009876", datetime(2026, 12, 22, 10, tzinfo=UTC)
BODY = """Hello,

you run Exchange SE on Windows Server 2022, with Sophos. Please uninstall SIOS
LifeKeeper on both nodes before we continue.

Grüße
"""
LATER = datetime(2026, 12, 24, tzinfo=UTC)
QUOTED = f"From: {SENDER}\nSent: Tuesday, December 22, 2026 10:00 AM\nSubject: {SUBJECT}\n\n{BODY}".replace("\n", "\r\n")
HTML = "<html><head><style>p {font: Veeam}</style></head><p>" + BODY.replace("\n\n", "</p><p>") + "<img src='https://example.org/Zerto'>"


def message(body: str = BODY, **content: str) -> EmailMessage:
    mail = EmailMessage()
    mail["From"], mail["Subject"], mail["Date"] = f"Support <{SENDER}>", SUBJECT, "Tue, 22 Dec 2026 11:00:00 +0100"
    mail.set_content(body, **content)
    return mail


def with_other_parts() -> EmailMessage:
    mail = message()
    mail.add_alternative(HTML, subtype="html")
    mail.add_attachment("Reproduce it without Veeam.", filename="notes.txt")
    return mail


def forwarded() -> EmailMessage:
    mail = message("See below.")
    mail.add_attachment(message())
    return mail


FORMS = {
    "plain": bytes(message()),
    "from Windows": b"\xef\xbb\xbf\r\n" + bytes(message()).replace(b"\n", b"\r\n"),
    "saved as Unicode": bytes(message(cte="8bit")).decode().encode("utf-16"),
    "base64": bytes(message(cte="base64", charset="windows-1252")),
    "html": bytes(message(HTML, subtype="html", cte="quoted-printable")),
    "with other parts": bytes(with_other_parts()),
    "forwarded": bytes(forwarded()),
    "outlook": outlook_message(SENDER, SUBJECT, BODY, SENT),
    "attached in outlook": outlook_message("desk@example.org", "FW: crash", "Is it Veeam?", LATER, (SENDER, SUBJECT, BODY, SENT)),
    "inline in outlook": outlook_message("desk@example.org", "FW: crash", f"Is it Veeam?\r\n\r\n{QUOTED}", LATER),
}


@pytest.mark.parametrize("form", FORMS)
def test_every_form_of_a_mail_gives_the_same_facts(form):
    """Styles, addresses and attachments are not read, and the product beside the demand comes first."""
    facts = read_mail_facts(read_mail(FORMS[form], "mail"))

    assert (facts.subject, facts.sent, facts.ticket, facts.issuer) == (SUBJECT, "2026-12-22T10:00:00Z", "2612220040009876", "microsoft")
    assert facts.system == "Exchange SE, Windows Server 2022, Sophos, SIOS LifeKeeper"
    assert (facts.components[0].name, facts.proposed_demand) == ("SIOS LifeKeeper", "remove-before-help")


@pytest.mark.parametrize(("mark", "encoding"), ENCODINGS)
@pytest.mark.parametrize("text", [BODY, QUOTED, bytes(message(cte="8bit")).decode()], ids=["text", "no label", "labelled"])
def test_a_mail_is_the_same_in_every_encoding(text, mark, encoding):
    mail = read_mail((mark + text).encode(encoding), "mail")

    assert mail == read_mail(text.encode(), "mail") and "Grüße" in mail.text


@pytest.mark.parametrize("saved_as", ["koi8-r", "utf-8-sig", "utf-16"])
def test_the_charset_of_a_mail_counts_until_it_is_saved_as_unicode(saved_as):
    text = bytes(message("Удалите Sophos.", cte="8bit", charset="koi8-r")).decode("koi8-r")

    assert read_mail(text.encode(saved_as), "mail").text.strip() == "Удалите Sophos."


def test_the_newest_message_of_a_thread_decides_the_proposal():
    """Text without headers has no date and no vendor."""
    facts = read_mail_facts(read_mail(f"Case 04123456: please contact Sophos now.\n\n> {BODY}".encode("cp1252"), "mail"))

    assert (facts.proposed_demand, facts.ticket, facts.sent, facts.issuer) == ("refer", "04123456", "", "")


@pytest.mark.parametrize(
    ("body", "subtype", "meant"),
    [
        ("The dump shows Sophos. Please uninstall it.\n\n> Please uninstall Zerto.", "plain", []),
        ("<p>The dump shows Sophos. Please uninstall it.</p><blockquote>Please uninstall Zerto.</blockquote>", "html", []),
        ("Now csagent.sys looks fine. Any news?\n\n> Please uninstall Zerto.", "plain", []),
        ("Please uninstall Sophos.\n\nFrom: Support\n\nPlease uninstall Zerto.", "plain", ["Sophos Antivirus"]),
    ],
)
def test_an_earlier_demand_in_a_thread_does_not_decide_the_product(body, subtype, meant):
    """Its product remains one that the user can choose."""
    facts = read_mail_facts(read_mail(bytes(message(body, subtype=subtype)), "mail"), "remove")

    assert [component.name for component in facts.demanded] == meant
    assert "Zerto" in facts.system


def test_a_demand_gets_no_reply_until_the_user_chooses_it(typed, tmp_path):
    """The case that is then opened has the mail's ticket, date and subject."""
    (tmp_path / "mail.eml").write_bytes(FORMS["plain"])
    proposed = typed("case advise --mail mail.eml").stdout
    refused = typed("case advise --mail mail.eml --open")
    found = json.loads(typed("case advise --mail mail.eml --demand remove-before-help --open --format json").stdout)

    assert "\nremove-before-help  No" in proposed and "Dear" not in proposed
    assert refused.returncode == 2 and found["advice"]["allowed"] == "no" and "ticket 2612220040009876" in found["advice"]["reply"]
    opening = found["case"]["opening"]
    assert (opening["title"], opening["when"], opening["ticket"]) == (SUBJECT, "2026-12-22T10:00:00Z", "2612220040009876")


def test_a_mail_names_the_product_for_a_system_that_is_given_apart(typed, tmp_path):
    """Its control characters reach no terminal."""
    (tmp_path / "mail.txt").write_text("Subject: \x1b[2Jcrash\n\nPlease disable Sophos.")
    shown = typed("case advise 'SQL Server 2022 on Windows Server 2022 on vSphere 8' --mail mail.txt --demand remove").stdout

    assert shown.startswith("Yes: Microsoft may request removal of Sophos") and "\x1b" not in shown
    assert "does not name the system" in typed("case advise --mail mail.txt --demand remove").stderr


@pytest.mark.parametrize(
    ("body", "demand"),
    [
        ("Please disable Sophos. There is no need to remove it, and we will keep working on this.", "remove"),
        ("Don't uninstall Sophos, but disable it.", "remove"),
        ("Disable Sophos for one hour only; we will continue to investigate in the meantime.", "remove"),
        ("Removing Sophos is not a precondition for our help.", None),
        ("We are not asking you to reproduce it.", None),
        ("You don't have to upgrade. Do not contact the vendor yet.", None),
        ("You no longer need to remove Sophos.\n\n> Uninstall Sophos before we continue.", None),
        ("If you do not uninstall Sophos, we cannot continue.", "remove-before-help"),
        ("You have not removed Sophos, so we cannot help.", "remove-before-help"),
        ("We cannot help until you uninstall Sophos.", "remove-before-help"),
        ("We couldn't reproduce it. Please contact Veritas.", "refer"),
        ("It could not be reproduced here. Please raise a ticket with VMware.", "refer"),
        ("We were able to reproduce it. Please send the logs to Microsoft.", None),
        ("We need you to reproduce it without Sophos.", "reproduce"),
        ("We need a reproduction without Sophos.", "reproduce"),
    ],
)
def test_what_support_waives_or_tried_itself_is_no_demand(body, demand):
    """A condition or a reminder with "not" is still one."""
    assert read_mail_facts(read_mail(bytes(message(body)), "mail")).proposed_demand == demand


def test_the_offered_demand_runs_and_the_lab_is_not_the_customers_system(typed, tmp_path):
    """Where the command would fail, the output says what is missing instead."""
    lab = "We failed to reproduce it with Exchange SE on Windows Server 2022 on a Windows failover cluster."
    (tmp_path / "a.eml").write_bytes(bytes(message(f"{lab} As you use SIOS LifeKeeper, please open a ticket with SIOS.")))
    (tmp_path / "b.eml").write_bytes(bytes(message("You run Exchange SE on Windows Server 2022. Please uninstall it.")))
    proposed, lacking = (typed(f"case advise --mail {name}.eml").stdout for name in "ab")

    assert "Products: Exchange SE, Windows Server 2022, SIOS LifeKeeper\n" in proposed
    assert "may do about SIOS LifeKeeper\n" in proposed
    assert "you referred us to SIOS" in typed("case advise --mail a.eml --demand refer").stdout
    assert "--demand remove" not in lacking and "remove" not in lacking.partition("No rule")[2] and "--component" in lacking


def test_a_subject_that_states_the_demand_is_not_the_issue():
    """The case then asks for a description."""
    assert read_mail_facts(read_mail(b"Subject: Please uninstall Sophos\n\nThanks.", "mail")).issue == ""


def nested(depth: int) -> bytes:
    return b"Subject: x\n" + b"Content-Type: message/rfc822\n\n" * depth + b"Subject: y\n\ntext"


@pytest.mark.parametrize(
    ("data", "cause"),
    [
        (bytes(BYTES_MAX + 1), "larger than 25 MB"),
        (nested(12), "nested too deeply"),
        (nested(5_000), "nested too deeply"),
        (b"Content-Type: multipart/mixed; boundary=b\n\n" + b"--b\n\nx\n" * 300, "too many parts"),
        (b"Subject: x" + b"\n" * 600_000 + b"x", "more than 500,000 lines"),
        (b"%PDF-1.7", "neither a mail nor plain text"),
        (FORMS["outlook"][:600], "is damaged"),
        (b" \n", "has no text"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_what_exceeds_a_limit_or_is_no_mail_is_refused(data, cause):
    """The message names the file and the cause."""
    with pytest.raises(UsageError, match=f"`mail` .*{cause}"):
        read_mail(data, "mail")


def test_only_the_start_of_a_header_is_parsed():
    """A boundary after thousands of other parameters is not looked for."""
    mail = read_mail(b"Subject: x\nContent-Type: multipart/mixed; " + b"a=b;" * 5_000 + b"boundary=b\n\n--b\n\ntext\n--b--", "mail")

    assert (mail.subject, mail.text) == ("x", "")


def test_an_outlook_message_names_the_extra_that_it_needs(monkeypatch):
    """The library is imported only for such a file."""
    monkeypatch.setitem(sys.modules, "olefile", None)

    with pytest.raises(UsageError, match="`olefile` is not installed"):
        read_mail(FORMS["outlook"], "mail.msg")


PIECES = (
    b"\n",
    b"\n\n",
    b"=?",
    b"=?x?b?=?=",
    b"\xff",
    b"\0",
    b"<",
    b"&#",
    b";",
    b'"',
    b"*=",
    b"\xff" * 4,
    b"--",
    b"9" * 30,
    b"=?utf-7?q?+2AA-?=",
)


def damaged(data: bytes, chance: random.Random) -> bytes:
    for _ in range(chance.randint(1, 6)):
        place, piece = chance.randrange(min(len(data), 2_000)), chance.choice((*PIECES, chance.randbytes(2)))
        data = data[:place] + piece + data[place + chance.choice((0, len(piece), len(piece), 20)) :]
    return data


def test_a_damaged_mail_is_read_or_refused():
    """Nothing else is raised, and what was read can be written as UTF-8."""
    chance, read = random.Random(1), 0
    for data in [*FORMS.values()] * 12:
        with suppress(UsageError):
            json.dumps(read_mail_facts(read_mail(damaged(data, chance), "mail")).plain(), ensure_ascii=False).encode()
            read += 1

    assert read > 6 * len(FORMS)


def test_a_makers_name_never_becomes_another_of_its_products():
    """For every maker whose name alone is known, a mail, a question and a description keep the words for an unknown product."""
    makers = {product.maker for product in products() if product.maker in product.aliases and product.maker != product.name}
    assert {"Sophos", "McAfee", "Trend Micro"} <= makers
    for name in sorted(f"{maker} QuillGuard" for maker in makers):
        mail = read_mail_facts(read_mail(f"The dump shows {name}. Please uninstall it.".encode(), "mail"))
        assert [component.product for component in mail.demanded] == [name]
        assert [component.product for component in components_of(deployment_of_words(f"Is {name} allowed on RHEL 9?"))] == [name]


@pytest.mark.parametrize("words", ["Please contact McAfee Technical Support.", "Please remove McAfee Before Testing."])
def test_a_maker_alone_names_no_particular_product(words):
    """Nor do the ordinary words after it."""
    assert [component.product for component in read_mail_facts(read_mail(words.encode(), "mail")).demanded] == ["McAfee security software"]


@pytest.mark.parametrize(("time", "expected"), [("9:05 PM", "21:05"), ("12:30 AM", "00:30"), ("12:30:00 PM", "12:30")])
def test_the_date_is_also_read_as_outlook_writes_it(time, expected):
    """It has the label `Sent`, and twelve hours."""
    mail = read_mail(f"From: a@example.org\nSent: Tuesday, March 3, 2026 {time}\n\nHello".encode(), "mail")

    assert read_mail_facts(mail).sent == f"2026-03-03T{expected}:00Z"
