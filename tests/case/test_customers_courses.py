"""Whole cases as the customer keeps them, by the printed steps alone."""

import json
import re
from zipfile import ZipFile

import pytest

pytestmark = pytest.mark.system("long scenarios of cases")

DAY = "--as-of 2026-12-31 --known 2026-12-31"
FREE_TEXT = {
    "ticket number": "S-2041",
    "their reason": "The LifeKeeper logs show no fault; this is an Exchange issue",
    "what was tried": "reseed database DB01",
    "NUMBER": "2612310040001234",
}


class Customer:
    """Runs only commands that were printed since the last entry."""

    def __init__(self, typed) -> None:
        self.typed = typed
        self.screen = ""

    def run(self, line: str, code: int = 0) -> str:
        done = self.typed(line)
        print_only = line.split()[1] in ("letter", "packet", "conduct")
        self.screen = self.screen * print_only + done.stdout + done.stderr
        assert done.returncode == code, self.screen
        return " ".join(done.stdout.split())

    def follow(self, words: str) -> str:
        commands = [line.partition("supportable ")[2] for line in self.screen.splitlines()]
        command = next((command for command in commands if words in command), "")
        assert command, self.screen
        for placeholder, text in FREE_TEXT.items():
            command = command.replace(placeholder, text)
        return self.run(command)

    def open_case(self, options: str) -> str:
        return self.run(f"case advise lifekeeper.yaml {options} --open --name m {DAY}")


@pytest.fixture
def customer(typed, systems):
    return Customer(typed)


def test_a_justified_referral_leads_to_the_vendor_without_an_objection(customer):
    opened = customer.open_case("--mail referral.txt --demand refer")
    assert "is there a ground" not in opened and "--kind objection" not in opened  # The mail states the ground.
    customer.follow("--kind engage")
    customer.follow("ticket NUMBER")
    customer.follow("--kind engage")
    customer.follow("record m effort")
    letter = customer.follow("--kind engage")
    assert customer.run("case letter m") == letter
    customer.follow("packet")
    for step in ("engage-vendor", "assist-customer", "--end referred"):
        customer.follow(step)

    assert "Dear SIOS Support" in letter and "LifeKeeper 8.10.2" in letter and "ticket 2612310040001234" in letter
    assert "Microsoft told us that the issue could not be reproduced" in letter and "completely responsible" in letter
    assert "Tried without success: “reseed database DB01”" in letter
    with ZipFile("packet.zip") as packet:
        page = packet.read("packet.html").decode()
    assert "8.10.2" in page and "2612310040001234" in page and "could not be reproduced" in page and "database name-1" in page
    assert "no compliance problems found" in customer.run("case conduct m")
    customer.run("case verify m")


def test_an_unjustified_demand_is_questioned_and_support_goes_on(customer):
    customer.open_case("--demand remove --issue 'Store hangs after a switchover'")
    customer.follow("grounds none")
    letter = customer.follow("--kind objection")
    customer.follow("record m effort")
    customer.run("case record m effort 'install the latest update' --outcome resolved")
    customer.follow("--end resolved")

    assert "Is it the case that less drastic efforts" in letter and "seen nothing" not in letter
    assert "not shown to be allowed" in customer.run("case conduct m", 10)


def test_two_vendors_point_to_each_other(customer):
    customer.open_case("--mail removal.txt --demand remove")
    customer.follow("grounds efforts-failed suspected")
    declined = customer.follow("--kind decline")
    for step in ("ticket NUMBER", "decline-removal", "case refer", "--kind engage", "engage-vendor", "rejected"):
        customer.follow(step)
    returned = customer.follow("--kind return")
    for step in ("assist-customer", "accepted", "--end referred"):
        customer.follow(step)

    assert "We have decided to keep" in declined and "Otherwise, PSS may have to refer" in declined
    assert "SIOS declined the case (their reference: S-2041): “The LifeKeeper logs" in returned
    assert "will try to provide the customer with reasonable assistance" in returned and "troubleshoot" not in returned
    assert "no compliance problems found" in customer.run("case conduct m")


def test_grounds_count_for_their_own_demand_until_they_are_retracted(customer, typed):
    def objected() -> list[bool]:
        conduct = customer.run("case conduct m", 10)
        return [f"event {number}," in conduct for number in (2, 3)]

    customer.open_case("--demand refer")
    customer.run("case act m microsoft suggest-removal")
    assert "did not say" not in customer.run("case letter m") and "Before you send it" in customer.screen
    customer.follow("grounds none")
    assert "You did not say that the issue could not be reproduced" in customer.follow("--kind objection")
    customer.follow("grounds not-reproduced")
    customer.run("case forget m --why retention")
    assert objected() == [True, False]
    customer.run("case correct m 5 --why misread")
    assert objected() == [True, True]
    for wrong in ("none believed", "hunch", "believed --at 2020-01-01"):
        assert typed(f"case record m grounds {wrong}").returncode != 0


@pytest.mark.parametrize(("demand", "grounds"), [("refer", 4), ("refuse", 3), ("remove-before-help", 2), ("reproduce", 0)])
def test_only_grounds_that_would_allow_the_demand_are_asked_for(customer, demand, grounds):
    step = json.loads(customer.open_case(f"--demand {demand} --format json"))["case"]["next_step"]

    assert sum(" grounds " in option["command"] for option in step["options"]) == grounds
    assert step["is_objection"] == (not grounds)


def test_innocent_software_is_put_back_or_named_at_the_end(customer):
    customer.open_case("--mail removal.txt --demand remove")
    customer.follow("grounds efforts-failed")
    customer.follow("remove-component")
    customer.run("case record m reproduction appeared")

    assert "restore SIOS LifeKeeper, which was ruled out (our advice)" in customer.follow("attribution unrelated")
    assert "restore-component" in customer.run("case record m effort update --outcome resolved")
    assert "still lacks SIOS LifeKeeper (our advice: restore it)" in customer.follow("--end resolved")


@pytest.mark.parametrize(
    ("said", "act"),
    [
        ("Microsoft suggests removing LifeKeeper.", "suggest-removal"),
        ("PSS cannot reproduce the issue, and suggested that we uninstall it.", "suggest-removal"),
        ("PSS requests that we remove the third-party solution.", "request-removal"),
        ("Microsoft refers us to the vendor.", "refer-to-cluster-vendor"),
        ("We were referred to SIOS.", "refer-to-cluster-vendor"),
        ("Microsoft could not reproduce the issue on a DAG and told us to contact SIOS", "refer-to-cluster-vendor"),
        ("Support says that it cannot be reproduced on MSCS, so they referred us to SIOS.", "refer-to-cluster-vendor"),
        ("Microsoft told us to reproduce it without LifeKeeper.", "request-reproduction"),
    ],
)
def test_the_articles_verbs_are_demands(customer, said, act):
    advice = json.loads(customer.run(f"case advise 'Exchange SE with SIOS LifeKeeper. {said}' --format json {DAY}"))["advice"]

    allowed = "yes" if re.search("not (be )?reproduce", said) else "depends"
    assert (advice["act"], advice["allowed"], advice["not_understood"]) == (act, allowed, []) and advice["reply"]


@pytest.mark.parametrize(
    ("mail", "beginning"),
    [
        ("LifeKeeper shows up in the dump. We have tried all else. Please uninstall and reboot.", "It depends: Microsoft may request"),
        ("We suggest removing the third-party clustering solution.", "Microsoft may suggest removing"),
        ("Please remove the backup agent.", "Unknown until you say which product"),
        ("Please remove Frobnix.", "Unknown until you say which product"),
    ],
)
def test_the_only_third_party_product_needs_no_question_unless_another_is_named(customer, tmp_path, mail, beginning):
    (tmp_path / "mail.txt").write_text(mail)

    assert beginning in customer.run(f"case advise lifekeeper.yaml --mail mail.txt --demand remove {DAY}")[:150]


@pytest.mark.parametrize(
    ("said", "rule"),
    [
        ("Microsoft refuses to act as liaison to SIOS.", "primary liaison"),
        ("They will not work on it unless we remove LifeKeeper.", "no precondition for help"),
    ],
)
def test_whatever_support_said_gets_the_rule_on_it(customer, said, rule):
    assert rule in customer.run(f"case advise 'Exchange SE with SIOS LifeKeeper. {said}' {DAY}")
