"""The three kinds of reply: a verdict, the closest rules, a support procedure; and the verdict on one rule."""

import json
import random
from pathlib import Path

import pytest
import yaml

from prerequisites import INPUTS
from schema_checks import validator
from shipped import shipped_packs
from supportable import Advisor, SupportableError
from supportable.policy.engine.clauses import fields_read

ADVISOR = Advisor()
DAY = {"as_of": "2026-12-18", "known": "2026-12-18"}
THEN = {"as_of": "2009-06-30", "known": "2026-12-18"}
STATEMENTS = yaml.safe_load((Path(__file__).parents[1] / "kb810986.yaml").read_text())
REMOVAL = "Microsoft says we must remove Veritas before they help, what now?"
WITNESS = "Is the operating system of the appliance that holds the witness share of our Exchange SE DAG acceptable?"
STORY = (
    "The auditors come next month and the zorblax team is nervous about the whole estate, since nobody has looked at it for ages. {} "
    "Could the quux appliance serve as the tiebreaker for it, or is there a snag?"
)


@pytest.mark.sampled(one_in=40)
@pytest.mark.parametrize(("statement", "words"), [(statement, words) for statement in STATEMENTS for words in statement["questions"]])
def test_each_statement_of_kb_810986_is_answered_within_15_lines(statement, words):
    """In each of four wordings, the whole sentence that answers the question is on the first screen."""
    advice = ADVISOR.ask(words, **THEN)
    first = " ".join(" ".join(advice.render().splitlines()[:15]).split())
    answer = advice.answer
    answering = [part.text for part in (*answer.passages, *answer.findings, *answer.fine) if part.clause in statement["rules"]]

    # A headline has no full stop.
    assert any(text.removesuffix(".") in first for text in (*answering, *filter(None, [statement.get("or_says")]))), first


@pytest.mark.system("needs many answers")
def test_public_questions_get_their_rule_and_never_the_opposite_status():
    """Three in four posts show their rule among the first three; no headline asks for a system, or lists a long post's unread words."""
    posts = yaml.safe_load((INPUTS / "questions/posts.yaml").read_bytes())
    answers = [(post, ADVISOR.ask(post["question"], as_of=str(post["as_of"])).answer) for post in posts]
    opposite = {"yes": ("not-supported", "limited"), "no": ("supported",), "limited": ("supported",), "depends": ()}

    assert sum(any(rule.clause in post["rules"] for rule in answer.passages[:3]) for post, answer in answers) >= 27
    assert [post["id"] for post, answer in answers if answer.status in opposite[post["expect"]]] == []
    assert [answer.headline for _, answer in answers if "Which operating system" in answer.headline] == []
    # A short text leads with its system's rows, below the words that withhold the yes.
    others = [answer for post, answer in answers if len(post["question"].split()) > 30 or not answer.stack]
    assert [answer.headline for answer in others if "recognised" in answer.headline] == []


def test_a_question_about_support_gets_the_procedure():
    """The policy is named; its sentences say who may do what and when, with the quotation; no system is asked for."""
    advice = ADVISOR.ask(REMOVAL, **THEN)
    answer, text = advice.answer, " ".join(advice.render().split())
    request = next(rule for rule in answer.passages if rule.clause == "kb810986.request-removal")

    assert (answer.kind, answer.status, advice.question) == ("process", "open", None)
    assert answer.headline == "What Microsoft support does when Exchange runs on third-party cluster software"
    assert answer.passages[0].clause == "kb810986.removal-is-no-precondition"
    assert (request.party, request.modality) == ("support-provider", "may")
    assert "less drastic efforts did not resolve the issue" in text and request.words in text
    assert "kb810986.not-the-primary-liaison" in [rule.clause for rule in answer.more_rules] and "case open" in text


def test_a_procedure_has_the_status_of_the_system_described():
    """The reply shows the procedure first, and its status still reports that the cluster has limited support."""
    answer = ADVISOR.ask("Can Microsoft ask us to remove Veritas from our Exchange 2007 cluster?", **THEN).answer

    assert (answer.kind, answer.status, answer.passages[0].clause) == ("process", "limited", "kb810986.request-removal")


def test_the_current_procedure_ranks_above_the_one_it_replaced():
    """The 2020 revision of KB 897615 is preferred to the 2007 revision."""
    answer = ADVISOR.ask("Can Microsoft require us to reproduce a SQL Server 2022 problem without VMware?", **DAY).answer

    assert answer.kind == "process"
    assert answer.passages[0].clause in ("kb897615.reproduce-elsewhere", "kb956893.may-require-reproduction")


@pytest.mark.parametrize(
    ("words", "document"),
    [
        ("what does KB 810986 say?", "KB810986"),
        ("Summarise kb810986 for me", "KB810986"),
        ("https://support.microsoft.com/kb/810986", "KB810986"),
        ("Red Hat article 2881341", "article-2881341"),
        ('what is in "Manage database availability groups"?', "exchange-manage-dags"),
    ],
)
def test_a_named_document_gets_all_its_rules(words, document):
    """A document can be identified by its number, URL or title."""
    answer = ADVISOR.ask(words, **DAY).answer
    own = {clause.id for pack in shipped_packs() for clause in pack.clauses if clause.citation.document == document}

    assert answer.passages[0].clause in own
    assert own <= {rule.clause for rule in (*answer.passages, *answer.more_rules)}


@pytest.mark.parametrize(
    "words",
    [
        "Is it ok to put the file share witness for our Exchange SE DAG on a Synology NAS?",
        "Can the witness share of an Exchange SE DAG be on a NAS?",
        "Can the FSW of an Exchange SE DAG live on a QNAP NAS?",
    ],
)
def test_no_verdict_is_about_something_that_was_not_asked(words):
    """A NAS that hosts the witness is not evaluated as storage for the databases."""
    answer = ADVISOR.ask(words, **DAY).answer

    assert [finding.clause for finding in answer.findings] == ["exchange-manage-dags.witness-windows"]
    assert "exchange-manage-dags.witness-windows" in [rule.clause for rule in answer.passages[:3]]


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    ("told", "status"),
    [
        ("We run a RHEL 9 Pacemaker cluster and fencing is off.", "not-supported"),
        ("Our cluster runs Exchange 2013.", "not-supported"),
        ("A blogger once wrote something snarky about Exchange 2013.", "open"),
        ("We run a RHEL 9 Pacemaker cluster.", "open"),
    ],
)
def test_a_post_fails_only_because_of_the_system_that_it_describes(told, status):
    """A mere mention causes no failure, and a reply with rules is never "supported"."""
    advice = ADVISOR.ask(STORY.format(told), **DAY)

    assert (advice.answer.kind, advice.answer.status) == ("rules", status)
    assert ("About the system you named" in advice.render()) == (status != "open")
    assert "zorblax" not in advice.answer.headline and "zorblax" in advice.render(full=True)


def test_the_rule_that_was_asked_about_comes_first_even_if_it_passes():
    """The rule is shown before the end-of-support failure, which is not what the question is about."""
    advice = ADVISOR.ask("Is BitLocker supported on Exchange 2016 database volumes?", **DAY)
    text = advice.render()

    assert (advice.answer.kind, advice.answer.status) == ("verdict", "not-supported")
    assert advice.answer.asked_about == advice.answer.passages[0].clause
    assert "BitLocker" in " ".join(text[: text.index("  Fix  ")].split())


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(("system", "status"), [("other", "limited"), ("Windows Server 2022", "supported"), (None, "open")])
def test_one_rule_asks_for_its_fact_and_is_then_judged(system, status):
    """A rule can be selected by number or id; a question answered with "don't know" is not repeated."""
    rule = "exchange-manage-dags.witness-windows"
    number = [found.clause for found in ADVISOR.ask(WITNESS, **DAY).answer.passages].index(rule) + 1
    undecided = ADVISOR.ask(WITNESS, rule=number, **DAY)
    judged = ADVISOR.ask(WITNESS, rule=rule, answers=undecided.question.read(system), **DAY)

    assert [question.field for question in undecided.questions] == ["cluster.witness.os.release"]
    assert (judged.answer.status, judged.answer.only_rule, judged.question) == (status, rule, None)


@pytest.mark.parametrize(
    ("words", "condition"),
    [
        ("SQL Server 2022 Standard FCI on Windows Server 2022, validation passed", ""),
        ("SQL Server 2022, validation passed", ", if it applies"),
    ],
)
def test_a_rule_that_is_met_never_fails(words, condition):
    """The cluster software that follows from the words is not asked for."""
    answer = ADVISOR.ask(words, rule=1, **DAY).answer

    assert answer.status == "supported"
    assert answer.headline.startswith(f"Your system meets this rule of Microsoft{condition};")


def test_a_rule_that_leaves_full_support_is_no_failure():
    rule = "production-scope-of-coverage.third-party-software.drbd"
    answer = ADVISOR.ask("Is DRBD supported in a RHEL 9 cluster?", rule=rule, **DAY).answer

    assert (answer.status, answer.findings) == ("supported", ())
    assert "DRBD" in answer.headline


def test_a_statement_is_shown_and_never_counts_as_supported():
    """A statement has no requirement to pass, so the status stays open; it is shown even if the question alone would not find it."""
    advice = ADVISOR.ask("Exchange 2007 on Veritas Cluster Server", rule="kb810986.no-performance-information", **THEN)

    assert (advice.answer.status, advice.question) == ("open", None)
    assert "Microsoft says nothing about how" in advice.render()


def test_any_rule_asks_only_for_facts_that_it_reads(part):
    """For any answers, the questions cover only the rule's own fields and are never repeated, so the interview terminates."""
    rng = random.Random(32)
    clauses = [(clause, pack) for pack in shipped_packs() for clause in pack.clauses if clause.judged and clause.dates.until is None]
    for clause, pack in part.of(rng.sample(clauses, 40), one_in=10):
        answers = {}
        while question := ADVISOR.ask("hello", rule=clause.id, answers=answers).question:
            assert question.field in fields_read(clause, pack.matrices) and question.field not in answers
            answers |= question.read(rng.choice(question.choices).text if question.choices else None)


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize("rule", [0, 6, "9" * 5000, "no-such.rule", "²"])
def test_an_unknown_rule_is_refused_with_a_hint(rule):
    """An invalid rule number or id raises an error instead of selecting another rule."""
    with pytest.raises(SupportableError) as refused:
        ADVISOR.ask(WITNESS, rule=rule, **DAY)

    assert refused.value.hint


@pytest.mark.system("writes every format")
@pytest.mark.parametrize(("words", "rule"), [(REMOVAL, None), (WITNESS, None), (WITNESS, 1), ("RHEL 9 HA without fencing", None)])
def test_every_format_shows_the_same_reply(words, rule):
    """JSON conforms to its schema; text, Markdown and HTML show the headline and, unless it is a plain verdict, the top rule."""
    advice = ADVISOR.ask(words, rule=rule, **DAY)
    answer = advice.answer
    validator("verdict").validate(json.loads(advice.render("json")))

    assert 0 < len(answer.passages) <= 5
    for form in ("text", "markdown", "html"):
        shown = " ".join(advice.render(form).split())
        assert answer.headline[:20] in shown
        assert (answer.passages[0].text[:30] in shown) or (answer.kind == "verdict" and rule is None)


def test_the_command_goes_from_a_rule_to_a_verdict(command):
    """`ask --rule` shows how to supply the missing fact, and the exit code reflects that rule's outcome."""
    rule = ("ask", WITNESS, "--as-of", "2026-12-18", "--rule", "exchange-manage-dags.witness-windows")
    undecided, judged = command(*rule), command(*rule, "--answer", "cluster.witness.os.release=other")

    assert (undecided.returncode, judged.returncode) == (11, 10)
    assert "--answer cluster.witness.os.release=VALUE" in undecided.stdout
    assert command("ask", "--rule", "1").returncode == command(*rule, "--answer", "other").returncode == 2
