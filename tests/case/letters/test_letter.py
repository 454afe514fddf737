"""`case letter`: which letter is due, what it says, and that it stays short and escapes user input."""

import json
import re
from contextlib import closing
from email import message_from_bytes, policy
from pathlib import Path
from zipfile import ZipFile

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st
from markdown_it import MarkdownIt

from supportable.case import casework
from supportable.case.letters.letter import write_letter
from supportable.case.letters.letter_due import choose_letter, letters_due
from supportable.case.letters.letter_forms import as_mail, as_markdown, as_text, letter_to_json
from supportable.case.letters.letter_parts import person_from
from supportable.case.loading import load_case
from supportable.case.log.command_types import CloseCase, PerformAct, RecordEntry, RetractEntry
from supportable.case.log.state import ledger_of
from supportable.case.stores.places import open_store
from supportable.cli.case.shared import pack_cache

MAIL = Path(__file__).parents[2] / "scenarios" / "cases" / "mail.yaml"
OPEN = f"case open {MAIL} --name c --issue 'The store stays offline' --related yes --ticket 4711 --as-of 2009-03-02 --at 2009-03-02"
WHEN, LATER = "2009-03-03T12:00:00Z", "2009-04-01T12:00:00Z"
EFFORT = RecordEntry("effort", "support-provider", WHEN, {"effort": "a restart", "outcome": "not-resolved"})
SUSPECTED = RecordEntry("attribution", "support-provider", WHEN, {"attribution": "suspected", "basis": "a dump"})


def act(name: str, party: str = "microsoft") -> PerformAct:
    return PerformAct(party, name, WHEN, "in a call")


@pytest.fixture
def enter(typed):
    """Open the case `c`; each call adds entries to it, and returns it."""
    typed(OPEN)
    with closing(open_store("cases.sqlite")) as store:
        case = load_case(store, "c", pack_cache())

        def add(*commands):
            nonlocal case
            case = casework.record_entries(store, case, commands, LATER)
            return case

        yield add


def test_the_letter_follows_the_case(enter):
    """After each entry the letter is the one that the policy calls for, and no support engineer's letter is offered unless allowed."""
    course = (
        (act("help-troubleshoot"), None, None, "once it is recorded that less drastic efforts"),
        (act("require-removal-for-help"), "objection", "against the policy", "solution is not a precondition"),
        (RetractEntry(3, "a mistake", "customer", WHEN), None, None, "An objection is due once"),
        (act("request-reproduction"), "objection", "not provided for", "Your request is not provided for"),
        (RetractEntry(5, "a mistake", "customer", WHEN), None, None, "An objection is due once"),
        (act("refuse-help"), "objection", "against the policy", "you will resume troubleshooting"),
        (act("help-troubleshoot"), None, None, "An objection is due once"),
        (act("request-removal"), "objection", "not shown to be allowed", "Is it the case that less drastic"),
        (EFFORT, "objection", "not shown to be allowed", "Is it the case that there is a reasonable basis"),
        (SUSPECTED, "removal", None, "may be the cause: “a dump”"),
        (act("refuse-to-assist-with-vendor"), "objection", "against the policy", "you will assist us in working with Veritas"),
        (act("assist-customer-with-vendor"), "removal", None, "If you keep it, we may have to refer you to Veritas"),
        (act("decline-removal", "customer"), "referral", None, "We are referring you to Veritas. Please open a case"),
        (act("refer-to-vendor"), "referral", None, "On 3 March 2009 one troubleshooting step was tried"),
        (act("engage-vendor", "customer"), "referral", None, "Please continue with them"),
        (CloseCase("resolved", "customer", WHEN), None, None, "closed as resolved"),
    )
    for entry, kind, finding, words in course:
        case = enter(entry)
        choice = choose_letter(case)
        found = letter_to_json(choice, choice.due and write_letter(case, choice.due))
        letter = found["letter"] or {"kind": None, "finding": None, "body": " ".join(found["not_yet"])}
        assert (letter["kind"], letter["finding"]) == (kind, finding), entry
        assert words in letter["body"] and not re.search(r"kb810986\.|event \d|[{}]", letter["body"]), letter["body"]
        assert ("against" in letter["body"]) == (finding == "against the policy")
        if kind:
            assert letter["subject"].startswith("Ticket 4711: ") and "On 2 March 2009" in letter["body"]
            assert letter["source"]["title"] in letter["body"] and "https://support.microsoft.com/kb/810986" in letter["body"]


def test_a_letter_acknowledges_a_recorded_test_and_asks_whether_it_qualifies(enter, typed):
    """A referral that one rule may allow is no breach of the other rules."""
    enter(RecordEntry("reproduction", "support-provider", WHEN, {"outcome": "not-appeared"}), act("refer-to-vendor"))
    letter, conduct = typed("case letter c"), typed("case conduct c").stdout
    text = " ".join(letter.stdout.split())

    assert "We note that the issue did not appear without Veritas Cluster Server" in text and "seen nothing" not in text
    assert "whether that test ran in a fully supported environment" in text
    assert "case trial c LAB" in letter.stderr and "case trial c LAB" in conduct
    assert "not shown to be allowed" in conduct and "against the policy" not in conduct


def test_a_demand_is_never_presented_as_the_issue(typed):
    """The gap is shown with the command that fills it, and a packet redacts the later description like a title."""
    opened = typed(f"case advise {MAIL} --demand remove-before-help --as-of 2009-03-02 --open --name d").stdout
    before = typed("case letter d")
    typed("case record d issue 'The store at 10.1.2.3 stays offline'")
    after = typed("case letter d")
    typed("case packet d --to cluster-vendor -o p.zip")
    with ZipFile("p.zip") as packet:
        title = json.loads(packet.read("packet.json"))["case"]["title"]

    assert "d: [Issue not described yet]" in opened and "case record d issue" in opened and "case record d issue" in before.stderr
    assert "We reported an issue on a system that uses Veritas Cluster Server. On " in " ".join(before.stdout.split())
    assert "“The store at 10.1.2.3 stays offline”" in " ".join(after.stdout.split()) and "case record d issue" not in after.stderr
    assert title.endswith("stays offline") and "10.1.2.3" not in title


def test_the_command_lists_other_letters_and_infers_the_format_from_the_extension(enter, typed):
    """If the letter is not due, those that are get mentioned, and `-o` chooses the format from the file extension."""
    enter(EFFORT, SUSPECTED, act("refuse-help"))
    typed("case forget c --why private")
    first, refused = typed("case letter c"), typed("case letter c --kind referral -o no.txt")
    assert "(--kind removal)" in refused.stderr and "--kind" not in first.stderr
    assert "[removed]" not in first.stdout and "you declined to help." in first.stdout
    assert (refused.returncode, refused.stdout, Path("no.txt").exists()) == (10, "", False)
    for name in ("a.eml", "b.eml"):
        typed(f"case letter c --kind removal -o {name} --to 'Jörg Lee <j@example.org>' --from Eva")
    message = message_from_bytes(Path("a.eml").read_bytes(), policy=policy.default)

    assert Path("a.eml").read_bytes() == Path("b.eml").read_bytes()
    assert (message["To"], message["From"], message["X-Unsent"]) == ("Jörg Lee <j@example.org>", None, "1")
    assert message.get_content().startswith("Dear Jörg Lee,") and "\nEva" in message.get_content()
    assert "[removed]" not in message.get_content()
    assert typed("case letter c -o a.eml").returncode == typed("case letter c --to 'a@b.org, c@d.org'").returncode == 2


PIECES = (
    "\r\nBcc: x@example.org\r\n",
    "=?utf-8?q?a=0D=0ABcc:_x?=",
    "<b>",
    "[a](http://x.example)",
    "*",
    "`",
    "# ",
    "- ",
    "\x1b[31m",
    "\u2028",
)
PIECES += ("\u202e", "{maker}", "&amp;", "\\", '"', ",", "ü😀", "word " * 300, "x" * 2000, "[removed]")
TEXTS = st.lists(st.sampled_from(PIECES) | st.text(max_size=5), min_size=1, max_size=5).map("".join).filter(str.strip)


@pytest.mark.system("a long scenario of cases")
def test_a_letter_is_short_and_escaped_for_any_user_text(enter):
    """A letter has fewer than 200 words, and no name or free text can inject Markdown or a mail header."""
    case = enter(EFFORT, SUSPECTED, act("refuse-to-assist-with-vendor"), act("request-removal"), act("decline-removal", "customer"))
    due = letters_due(case)
    assert [letter.kind for letter in due] == ["objection", "referral"]

    @settings(max_examples=60, derandomize=True, deadline=None, database=None, suppress_health_check=list(HealthCheck))
    @given(TEXTS, TEXTS, st.sampled_from((0, 1)))
    def holds(text, name, which):
        log = tuple(
            event._replace(
                body={**event.body, **{key: text for key in ("title", "ticket", "text", "basis", "effort") if key in event.body}}
            )
            for event in case.log
        )
        typed_in = case._replace(log=log, ledger=ledger_of(log))
        chosen = letters_due(typed_in)[which]
        person = person_from(f"{name} <a@example.org>")
        letter = write_letter(typed_in, chosen._replace(component=chosen.component._replace(product=name, maker=text)), person, person)
        lines = [line for part in letter.parts for line in part.lines]

        assert len(as_text(letter).split()) < 200 and all(line.isprintable() for line in as_text(letter).split("\n"))
        raw = as_mail(letter).encode("ascii")
        message = message_from_bytes(raw, policy=policy.default)
        assert sorted(message) == ["Content-Transfer-Encoding", "Content-Type", "From", "MIME-Version", "Subject", "To", "X-Unsent"]
        assert message["Subject"] == letter.subject and max(map(len, raw.split(b"\r\n"))) < 998
        (to,) = message["To"].addresses
        assert (to.addr_spec, to.display_name.replace(" ", "")) == ("a@example.org", person.name.replace(" ", ""))
        assert all(line in message.get_content() for line in lines)
        inline = [child for token in MarkdownIt().parse(as_markdown(letter)) for child in token.children or ()]
        assert [child.attrs["href"] for child in inline if child.type == "link_open"] == [letter.source.address]
        assert {child.type for child in inline} <= {"text", "code_inline", "hardbreak", "link_open", "link_close"}
        assert re.sub("[ `]", "", "".join(child.content for child in inline)) == re.sub("[ `]", "", letter.subject + "".join(lines))

    holds()
