"""The short text is short, keeps what limits the answer, and leaves out nothing that `--full` does not have."""

import re
from itertools import product
from statistics import median

import pytest

from answer_laws import list_contradictions
from supportable.advisor import Advice, Advisor
from supportable.answer.answer import Answer
from supportable.answer.output import text
from supportable.answer.output.entries import list_shown_questions
from supportable.answer.output.full_text import full_lines
from supportable.answer.output.problem_words import list_problems
from supportable.answer.output.rule_text import painter
from supportable.answer.parts import Rule
from supportable.answer.problem import group_alike
from supportable.answer.status import OPEN, RULES
from supportable.authoring.commands.work_lists import load_systems
from supportable.evidence.read import read_files
from supportable.formatting.words import day_in_words, wrap_lines

ADVISOR = Advisor()
DAY = "2026-12-28"
WIDTH = 100
COMMAND_INDENT = " " * 15
SQL_SERVER = "deployment: a\napplication: SQL Server 2022\nos: Windows Server 2022\ncluster: WSFC\nnodes: 2\n"


@pytest.fixture(scope="module")
def typical() -> list[Answer]:
    return [ADVISOR.check(system.deployment, as_of=system.day or DAY, known=DAY).answer for system in load_systems()]


def short(answer: Answer, width: int = WIDTH, *, colour: bool = False) -> str:
    return text.render(answer, "system", DAY, width, colour)


def full(answer: Answer) -> str:
    return "\n".join(full_lines(answer, "system", DAY, 10_000, painter(False)))


def sql_server(windows: str, *, as_of: str = DAY, **more: object) -> Advice:
    nodes = [{"name": name, "os": f"Windows Server {windows}"} for name in "ab"]
    return ADVISOR.check({"workload": "SQL Server 2019", "cluster": "WSFC", "nodes": nodes, **more}, as_of=as_of, known=DAY)


@pytest.mark.system("needs many answers")
def test_typical_answers_are_short(typical):
    """At 100 columns the median is at most 16 lines, an answer with at most one problem takes 24, and a headline two."""
    assert median(short(answer).count("\n") for answer in typical) <= 16
    assert [short(answer) for answer in typical if len(group_alike(answer.findings)) <= 1 and short(answer).count("\n") > 24] == []
    assert [answer.headline for answer in typical if len(wrap_lines(answer.headline, WIDTH, 0, 2)) > 2] == []


def test_only_an_address_is_wider_than_the_screen(typical):
    """An address stays whole, so that it can be opened, and so does a command on a line of its own."""
    for answer, width in product(typical, (60, 80, WIDTH)):
        wide = [line.removeprefix("  Source ") for line in short(answer, width).splitlines() if len(line) > width]
        assert [line for line in wide if len(line.split()) > 1 and not line.startswith(COMMAND_INDENT)] == []


def test_the_short_text_keeps_what_a_reader_needs(typical):
    """It has the group, every product and condition, the worst problem with its link and weak source, and the number of assumptions."""
    for answer in typical:
        needed = [
            answer.headline,
            *set(answer.notes) - set(answer.remarks.side_notes),
            *answer.conditions,
            *(row.product for row in answer.stack),
        ]
        is_doubtful_yes = (answer.status, answer.group) == ("supported", "unknown")
        assert (f"[{answer.group.label}]" in short(answer)) != is_doubtful_yes
        for problem in answer.findings[:1]:
            needed += [problem.brief_text, problem.with_second_route("").fix or "", problem.second_route, problem.address]
            is_copied_date = problem.last_day and problem.author == "endoflife.date"
            needed.append("endoflife.date (unofficial" if is_copied_date else problem.source_note)
        if answer.assumed:
            needed.append(f"{len({assumption.text for assumption in answer.assumed})} assumption")
        assert [words for words in needed if words.lower() not in short(answer, 10_000).lower()] == [], answer.headline


def test_no_line_of_a_typical_answer_contradicts_another(typical):
    assert [text for answer in typical for text in list_contradictions(answer)] == []


def test_what_the_headline_says_is_said_once(typical):
    incomplete = [{"cluster": "WSFC"}, {"os": "Zorbix 4", "cluster": "WSFC"}, {"os": "RHEL 9", "cluster": "Pacemaker", "fencing": False}]
    for answer in (*typical, *(ADVISOR.check({**facts, "nodes": 2}, as_of=DAY).answer for facts in incomplete)):
        said, shown = answer.in_headline, short(answer._replace(notes=()), 10_000)
        once = [question.text.partition("? ")[0] for question in answer.questions if question.fields == said.question]
        once += answer.not_covered[len(answer.uncovered_products) : said.gaps]
        if answer.problem_groups and list_problems(answer)[0][0].clause == said.problem:
            once.append(answer.findings[0].brief_text)
        assert [words for words in once if shown.count(words) != 1] == [], shown
        assert said.gaps < len(answer.not_covered) or "  Open  " not in shown
        assert answer.status == "supported" or answer.remarks.machine_life_cycle or any(said), shown


def test_inferred_cluster_software_is_marked_in_its_row():
    written = read_files({"a.yaml": "deployment: a\nos: RHEL 9\nnodes: 2"})
    for advice in (ADVISOR.ask("2 node RHEL 9 cluster", as_of=DAY), ADVISOR.check(written, as_of=DAY)):
        shown = short(advice.answer)

        assert "RHEL 9 with Pacemaker (assumed)" in shown and "inferred" not in shown.lower()
        assert "Pacemaker (assumed)" in advice.render("html")


def test_a_yes_has_its_last_day_in_the_headline_and_in_a_row(typical):
    for answer in typical:
        if answer.status == "supported" and answer.until:
            until = f"until {day_in_words(answer.until)}"

            assert until in answer.headline and f"supported {until}" in short(answer, 10_000)
            assert "Valid until" not in full(answer)


def test_our_margin_after_a_planned_end_is_called_our_own():
    planned, actual = (ADVISOR.ask(f"Pacemaker on RHEL 9.6 {stream}", as_of=DAY).answer for stream in ("with ELC", "with EUS"))
    lapsed = ADVISOR.ask("Pacemaker on RHEL 9.8 without extended support", as_of=DAY).answer

    assert "until 13 February 2027 (our own deadline" in lapsed.headline
    assert "our own deadline" in planned.headline and "our own" not in actual.headline


@pytest.mark.parametrize("form", ["text", "markdown", "html"])
def test_all_that_was_not_checked_is_in_one_entry(form):
    lines = "owner: DBA\ntime_sync: chrony\nzork: 1\naccept_unchecked: [zork]\nthird_party: [Veeam]"
    advice = ADVISOR.check(read_files({"a.yaml": f"{SQL_SERVER}{lines}"}), as_of=DAY)
    (entry,) = re.findall("Unchecked.*", advice.render(form, width=300))

    assert [entry.count(item) for item in ("owner", "chrony", "zork", "Veeam")] == [1, 1, 1, 1]


@pytest.mark.parametrize("name", ["DAG01", "01"])
def test_a_half_read_word_is_quoted_whole_and_its_part_still_accepts_it(name):
    written = "deployment: a\napplication: Exchange SE\nos: Windows Server 2022\nnodes: 2\ndag: DAG01\n"
    unread = ADVISOR.check(read_files({"a.yaml": written}), as_of=DAY).answer
    accepted = ADVISOR.check(read_files({"a.yaml": f"{written}accept_unchecked: [{name}]"}), as_of=DAY).answer

    assert "`DAG01`" in unread.headline and unread.typed_words.acceptable == ("DAG01",)
    assert accepted.status == "supported"


def test_a_fact_that_we_asked_for_is_not_called_unchecked():
    facts = {"workload": "SAP HANA 2.0 SPS07", "os": "SLES for SAP 15 SP6", "cluster": "Pacemaker", "nodes": 2, "cloud": "Azure"}
    answer = ADVISOR.check({**facts, "nodes.instance_type_certified": True}, as_of=DAY).answer

    assert (answer.status, answer.unchecked_items) == ("supported", ())


def test_a_condition_is_said_once_and_keeps_its_source():
    shown = short(ADVISOR.ask("Is SQL Server 2022 on Windows Server 2022 with CrowdStrike supported?", as_of=DAY).answer, 300)

    assert shown.count("excluded from scanning") == 1 and "/antivirus-and-sql-server" in shown


def test_ended_releases_are_called_compatible_only_if_that_was_asked():
    system = "SQL Server 2016 on Windows Server 2019"
    asked, told = (ADVISOR.ask(words, as_of=DAY).answer for words in (f"Is {system} supported?", system))

    assert "as compatible" in short(asked) and "as compatible" in full(told)
    assert "as compatible" not in short(told)


def test_a_vendor_with_the_name_of_its_product_is_named_once():
    answer = ADVISOR.check({"os": "Rocky Linux 9", "cluster": "Zorbcluster", "nodes": 2}, as_of=DAY).answer

    assert answer.headline == "Rocky Linux 9 is supported, but no rule here covers Zorbcluster"


def test_the_full_text_has_all_that_the_short_one_leaves_out(typical):
    """No list of the answer is cut there."""
    for answer in typical:
        notes = (*answer.third_party, *answer.other_advice, *answer.contradictions)
        parts = (*answer.findings, *answer.assumed, *list_shown_questions(answer), *answer.other_checks, *notes)
        needed = [*(part.text.rstrip(".") for part in parts), *(problem.about_the_source for problem in answer.findings)]
        needed += [*answer.notes, *answer.conditions]
        whole = full(answer)
        assert [words for words in needed if words not in whole] == [], answer.headline


@pytest.mark.parametrize(("day", "left"), [("2026-10-13", ""), ("2026-10-14", "in 90 days"), (DAY, "in 15 days"), ("2027-01-12", "today")])
def test_an_end_within_90_days_is_given_in_days_and_is_not_green(day, left):
    """The headline, which the console stores, is the same on each of these days."""
    answer = sql_server("2016", as_of=day).answer
    lines = short(answer, 200, colour=True).splitlines()

    assert answer.headline == sql_server("2016").answer.headline
    assert (f"Support for Windows Server 2016 ends {left}" in lines[2]) is bool(left)
    assert lines[1].startswith("\x1b[1;33m" if left else "\x1b[1;32m")


def test_unchecked_agents_share_one_entry_and_unknown_words_stay_visible():
    """A vendor's sentence on the agents is given once."""
    shown = short(sql_server("2022", third_party=["CrowdStrike", "Veeam"], uses=["frobnication"]).answer, 300)

    assert "  Unchecked  CrowdStrike; Veeam.\n" in shown
    assert shown.count("disable or remove") == 1 and "remove CrowdStrike or Veeam" in shown
    assert "`frobnication` was not recognised" in shown


def test_the_stack_keeps_its_columns_on_a_narrow_screen():
    """The cluster software then gets a row of its own."""
    answer = sql_server("2022").answer

    assert "\n  Windows Server 2022 with Failover Clustering  Microsoft  " in short(answer)
    assert "\n  Windows Server 2022  Microsoft  " in short(answer, 80)


def test_a_reply_shows_at_most_three_rules_and_prefers_those_that_apply():
    """Each keeps the number that `--rule` takes, and the full text has them all."""
    for applying in product((True, False, None), repeat=5):
        rules = {n: Rule("suse", f"a.{n}", f"Text {n}.", "Guide", "", "allowed", fits, "", None) for n, fits in enumerate(applying, 1)}
        answer = Answer(OPEN, "Closest rules", kind=RULES, passages=tuple(rules.values()))
        reply = short(answer)
        shown = [rule for number, rule in rules.items() if f"{number}  ALLOWED: {rule.text}" in reply]

        assert 1 <= len(shown) == reply.count("ALLOWED") <= 3
        assert True not in applying or all(rule.applies is not False for rule in shown)
        assert f"{5 - len(shown)} more rules" in reply and full(answer).count("ALLOWED") == 5


def test_a_described_system_gets_its_fix_before_anything_that_is_allowed():
    """Nobody asked about the antivirus software."""
    words = "Exchange 2016 CU23 DAG on four physical Windows Server 2016 servers with Symantec Endpoint Protection"
    above_the_fix, fix, _ = ADVISOR.ask(words, as_of=DAY, known=DAY).render().partition("  Fix  ")

    assert fix and "Antivirus" not in above_the_fix
