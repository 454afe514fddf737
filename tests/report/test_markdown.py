"""Markdown has the same content as the text report, and evidence never becomes markup."""

import re
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st

from judgements import ALL, HOSTILE, contradicting, hostile, many_nodes, several, undecided
from supportable.report import markdown, text
from supportable.report.markdown import code, prose


def outside_code(line: str) -> str:
    """The line without its code spans, by the rule of CommonMark: a run of backticks closes at the next run of the same length."""
    left, rest = "", line
    while (opening := re.search(r"(?<!\\)(?<!`)(`+)(?!`)", rest)) is not None:
        closing = re.search(rf"(?<!`){opening.group(1)}(?!`)", rest[opening.end() :])
        if closing is None:
            break
        left += rest[: opening.start()] + "CODE"
        rest = rest[opening.end() + closing.end() :]
    return left + rest


def test_the_report_is_deterministic(judgement):
    """It depends only on the judgement, not on the clock, random ordering or local paths."""
    first = markdown.render(judgement)

    assert first == markdown.render(judgement)
    assert str(Path(__file__).parents[2]) not in first


@pytest.mark.parametrize("name", [name for name in ALL if name not in ("hostile", "nothing_asked")])
def test_the_sections_are_those_of_the_text_report(name):
    """Markdown has the sections of the text report in the same order, and what was checked at the end."""
    judgement = ALL[name]()
    titles = ("Reasons", "Not checked", "Recommended", "Responsibilities", "Vendor notes", "Skipped")
    plain = [line for line in text.render(judgement).splitlines() if line in titles]
    found = re.findall(r"(?m)^## (.+)$", markdown.render(judgement))

    assert found == [*plain, "Checked"]


def test_the_answer_comes_first():
    """The table of answers, with one row per issuer, comes before the reasons."""
    page = markdown.render(several())

    assert page.index("| Vendor | **undecided: 1 rule to check** |") < page.index("## Reasons")
    assert "| Other Vendor | **supported** | fully supported |" in page


def test_the_deciding_facts_are_listed_with_how_to_find_them():
    """An undecided verdict names the facts that decide it and how to get each."""
    page = markdown.render(undecided())

    assert "These 2 facts decide the result:" in page
    assert "nodes.domain_role` of `B`" in page
    assert "to find out: run `Get-CimInstance Win32_ComputerSystem | Export-Clixml computer.xml`" in page


def test_nodes_with_the_same_value_share_one_line():
    """64 nodes with one role are one line that names all of them."""
    lines = [line for line in markdown.render(many_nodes()).splitlines() if "`nodes.domain_role` = `member-server`" in line]

    assert len(lines) == 1
    assert "`NODE00` (`mail.yaml:10`)" in lines[0] and "`NODE63` (`mail.yaml:73`)" in lines[0]


def test_contradictions_name_both_clauses_and_the_rule():
    """An overridden clause is shown with the clause that takes precedence, the precedence rule and the reason."""
    page = markdown.render(contradicting())

    assert "two documents disagree; `doc1.listed` says otherwise" in page
    assert "`doc2.listed` takes precedence (later document): DOC2 is five years younger." in page


def test_hostile_text_never_becomes_markup():
    """Outside code spans there is no raw HTML, link, mention or issue number, and no control character anywhere."""
    page = markdown.render(hostile())

    assert "\x1b" not in page and "\u202e" not in page
    for line in page.splitlines():
        left = outside_code(line)
        assert re.search(r"(?<!\\)<", left) is None, line
        assert "](" not in left.replace("\\]", ""), line
        assert "@team" not in left and "#1" not in left and "://" not in left, line


@given(st.text(st.sampled_from("ab `|\\<>@#1[]()*_:/w.")))
def test_a_code_span_preserves_its_text(words):
    """A code span shows exactly its text: the fence is longer than any run of backticks inside."""
    made = code(words)
    fence = re.match("`+", made)

    assert fence is not None
    assert outside_code(made) == "CODE"
    assert words in made


@given(st.text(st.sampled_from("ab `|\\<>@#1[]()*_:/w.")))
def test_prose_is_fully_escaped(words):
    """For any text, no unescaped angle bracket, square bracket, asterisk, underscore or mention remains outside code spans."""
    left = outside_code(prose(words))

    assert re.search(r"(?<!\\)(\\\\)*[<>\[\]*_]", left.replace("CODE", "")) is None
    assert "@" not in left


def test_pipes_in_table_cells_are_escaped():
    """A pipe in a name does not add a column: every row has as many separators as the header."""
    rows = [line for line in markdown.render(hostile()).splitlines() if line.startswith("|")]

    assert HOSTILE.count("|") == 1
    assert {len(re.findall(r"(?<!\\)\|", row)) for row in rows} == {4}
