"""A reply gives a verdict only on what was asked, and says why where it gives none."""

from pathlib import Path

import pytest
import yaml

from prerequisites import INPUTS
from supportable import Advisor

ADVISOR = Advisor()
DAY = "2026-12-18"
WORDINGS = yaml.safe_load((Path(__file__).parents[1] / "grammar.yaml").read_bytes())
YES, NO, OPEN, GAP = {"supported"}, {"not-supported", "limited"}, {"open"}, {"not-covered"}
STATUSES = {
    "yes": YES,
    "no": NO,
    "not-yes": NO | OPEN | GAP,
    "not-no": YES | OPEN | GAP,
    "no-gap": YES | NO | OPEN,
    "verdict": YES | NO | OPEN | GAP,
}


def ask(words, as_of=DAY):
    return ADVISOR.ask(words, as_of=str(as_of), known="2026-12-27")


def is_withheld(answer):
    return answer.status == "open" and (answer.kind == "rules" or bool(answer.not_understood))


def is_right(case):
    answer = ask(case["ask"], case.get("as_of", DAY)).answer
    if case.get("missed"):
        return is_withheld(answer)
    return answer.status in STATUSES[case["is"]] and (case["is"] != "verdict" or (answer.kind == "verdict" and not is_withheld(answer)))


@pytest.mark.system("needs many answers")
@pytest.mark.parametrize("rule", WORDINGS)
def test_a_rule_of_grammar_holds_in_any_wording(rule):
    """What is negated, removed, left behind or said of something else fails nothing; what is stated still does."""
    assert [case["ask"] for case in WORDINGS[rule] if not is_right(case)] == []


def test_no_short_question_gets_a_wrong_status(part):
    """Each has its right status, or at least not the one that is certainly wrong."""
    cases = part.of(yaml.safe_load((INPUTS / "questions/short.yaml").read_bytes()), one_in=10)
    found = [(case, ask(case["question"], case["as_of"]).answer.status) for case in cases]

    assert [case["question"] for case, status in found if status == case.get("not_status") or status != case.get("status", status)] == []


@pytest.mark.system("needs many answers")
def test_verdicts_on_public_posts_are_the_vendors_answer():
    """Nine in ten are right, and not because fewer are given: the released version had seven right ones."""
    posts = {post["id"]: post for post in yaml.safe_load((INPUTS / "questions/more-posts.yaml").read_bytes())}
    answers = {key: ask(post["question"], post["as_of"]).answer for key, post in posts.items()}
    verdicts = {key for key, answer in answers.items() if answer.kind == "verdict" and not is_withheld(answer)}
    right = {key for key in verdicts if answers[key].status in STATUSES[posts[key]["expect"]]}

    assert len(right) >= max(8, 0.9 * len(verdicts))
    assert {answers[key].status for key in ("n13", "n24", "n35", "n40")} == {"not-supported"}
    assert answers["n02"].findings[0].rule == "exchange-matrix-2022.no-windows-upgrade-in-place"
    assert answers["n11"].findings[0].rule == "server-cluster-requirements.32-or-64-bit"
    assert answers["n29"].passages[0].clause == "sql-server-requirements.storage" and not answers["n29"].questions
    assert all(is_withheld(answers[key]) for key in ("n06", "n38"))


def test_an_edition_given_to_one_replica_is_not_that_of_all():
    """Express may be the configuration-only replica, and no other."""
    assert ask("Is SQL Server 2022 Express allowed as config-only replica on Linux?").answer.status == "supported"
    assert ask("SQL Server 2022 Express AG on Linux with a config-only replica").answer.status == "not-supported"


@pytest.mark.sampled(one_in=4)
@pytest.mark.parametrize(
    ("words", "named"),
    [
        ("Can I use zorblax with Exchange SE on Windows Server 2022?", "`zorblax`"),
        ("We deleted the cloud witness of our Exchange DAG", "`deleted the cloud witness`"),
        ("Can I run SQL Server 2022 FCI with Veritas Volume Replicator?", "`Veritas Volume Replicator`"),
        ("Can SQL Server 2022 FCI on Windows Server 2022 use Zanium?", "`Zanium`"),
    ],
)
def test_the_words_that_withhold_a_verdict_are_named_below_the_headline(words, named):
    """They are in every format, and never in the headline."""
    advice = ask(words)

    assert advice.answer.details[0].startswith(f"No verdict: {named} was not recognised. Ask again")
    assert all(named.strip("`") in " ".join(advice.render(form).split()) for form in ("text", "markdown", "html"))


def test_a_failure_comes_before_the_closest_rules():
    """The rules are only related to the question; the failure is certain."""
    text = ask("can Exchange 2013 on VMware use a zorblax appliance for the witness quorum").render()

    assert text.index("not a verdict") < text.index("  Problem  ") < text.index("  1  ")


@pytest.mark.sampled(one_in=6)
@pytest.mark.parametrize("form", ["text", "markdown", "html"])
@pytest.mark.parametrize(("sentence", "failure_is_first"), [("can we run {}", True), ("Can we run {}?", False)])
def test_every_format_orders_failures_and_rules_alike(form, sentence, failure_is_first):
    """The rules come first only if they may answer a question."""
    advice = ask(sentence.format("Exchange 2013 on VMware with a zorblax appliance for the witness quorum"))
    shown = " ".join(advice.render(form).split())

    assert (shown.index("About the system you named") < shown.index(advice.answer.passages[1].text[:30])) == failure_is_first


def test_the_number_of_nodes_is_shown():
    """A reader can see what a failure rests on."""
    advice = ask("Exchange SE DAG of seventeen servers")

    assert advice.answer.status == "not-supported" and "`seventeen servers` is 17 nodes" in " ".join(advice.render(full=True).split())


def test_releases_that_are_ruled_out_are_no_passed_check():
    """They stand below the headline, not behind "ok"."""
    answer = ask("Which Windows versions do I need for an Exchange 2003 cluster?").answer

    assert answer.details[1].startswith("Not listed: Windows NT 4.0") and not any("NT 4.0" in check.text for check in answer.fine)


def test_disks_without_raid_are_supported_with_three_copies():
    """Two members cannot hold three copies."""
    answer = ask("Exchange SE DAG on Windows Server 2022, ReFS on JBOD").answer

    assert "every database has at least three highly available copies" in answer.conditions
    assert ask("Exchange SE DAG on Windows Server 2022, two members, ReFS on JBOD").answer.status == "limited"


@pytest.mark.parametrize(
    ("words", "point"),
    [
        ("Can qnetd run on one of the nodes of my RHEL 9 cluster?", "should not run on a node"),
        ("Can the Exchange SE DAG witness be on a domain controller?", "advises against a witness on a domain controller"),
        ("Exchange SE DAG on JBOD", "three highly available copies"),
    ],
)
def test_the_headline_is_about_the_point_of_the_question(words, point):
    """The conditions on the rest of the system follow below it."""
    answer = ask(words).answer

    assert answer.status == "supported" and point in answer.headline
    assert all(condition in " ".join((answer.headline, *answer.details)) for condition in answer.conditions)


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(("day", "is_inferred"), [("2009-06-30", False), ("2021-06-30", False), (DAY, True)])
def test_nothing_is_inferred_from_a_system_that_did_not_exist_yet(day, is_inferred):
    """Only Windows Server 2025 enables Credential Guard by default."""
    advice = ask("Exchange cluster on Windows Server with iSCSI", day)

    assert advice.answer.status == "supported"
    assert ("credential guard" in " ".join(advice.render().lower().split())) == is_inferred


def test_dynamic_disks_get_no_plain_yes():
    """The headline names them."""
    assert "dynamic" in ask("Can I use dynamic disks in a Windows 2022 failover cluster?").answer.headline.lower()


def test_a_verdict_on_several_named_systems_shows_the_rows_of_all():
    """The rows of one would read as the answer for all."""
    products = {row.product for row in ask("SQL 2022 FCI on Windows Server 2019 or 2022").answer.stack}

    assert {"SQL Server 2022", "Windows Server 2019", "Windows Server 2022"} <= products


def test_a_reply_neither_echoes_the_question_nor_blames_it_for_an_inferred_fact():
    """The number of possible owners follows from the number of nodes, and nobody asked about it."""
    answer = ask("SQL Server 2022 with Pacemaker on RHEL 9, 9 nodes").answer

    assert [part.words for part in answer.understood if not part.implied] == []
    assert any("workload.possible_owners" in part.fields for part in answer.understood)
    assert "workload.possible_owners" not in answer.not_judged
