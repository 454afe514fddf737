"""The README's table of statements has every rule of the article, and names tests that exist. It needs no copy of the article."""

import re
from pathlib import Path

from shipped import shipped_packs

README = Path(__file__).with_name("README.md")
GUIDE = Path(__file__).parents[2] / "docs" / "guide" / "kb810986.md"
SENTENCES = 41
"""tests/policy/test_packs.py counts them in the article itself, where a copy is available."""


def read_rows() -> list[list[str]]:
    section = README.read_text("utf-8").partition("\n## Statements, rules and tests\n")[2].partition("\n## ")[0]
    return [line.strip("|").split("|") for line in section.splitlines() if line.startswith("| ")][2:]


def find_article():
    pack = next(pack for pack in shipped_packs() if pack.id == "microsoft-exchange-clusters")
    clauses = [clause for clause in pack.clauses if clause.citation.document == "KB810986" and not clause.part_of]
    return pack, {clause.id.removeprefix("kb810986."): clause for clause in clauses}


def test_the_table_has_every_rule_and_marks_our_reading():
    _, clauses = find_article()
    marks = {rule: "our reading" in statement.lower() for statement, rules, _ in read_rows() for rule in re.findall("`(.+?)`", rules)}

    assert marks == {rule: clause.our_reading for rule, clause in clauses.items()}


def test_the_guide_opens_with_every_rule():
    _, clauses = find_article()
    opening = GUIDE.read_text("utf-8").partition("\n## ")[0]

    assert [rule for rule in clauses if f"`{rule}`" not in opening] == []


def test_each_row_links_to_a_test_that_exists():
    for statement, _, tests in read_rows():
        links = re.findall(r'\]\((\S+) "(\w+)"\)', tests)
        assert links, statement
        for file, name in links:
            assert f"\ndef {name}(" in (README.parent / file).read_text("utf-8"), name


def test_every_sentence_has_a_rule_or_a_reason_for_having_none():
    pack, clauses = find_article()
    stated = {sentence for clause in clauses.values() if not clause.our_reading for sentence in clause.citation.sentences}
    in_table = {sentence for document, sentence, _ in pack.row_sentences if document == "KB810986"}
    without_rule = {entry.sentence for entry in pack.no_rules if entry.document == "KB810986"}

    assert len(stated | in_table | without_rule) == SENTENCES
    assert f"all {SENTENCES} sentences" in README.read_text("utf-8")


def test_the_clause_file_says_in_words_what_each_rule_is_for():
    _, clauses = find_article()
    text = (README.parents[2] / "src/supportable/packs/microsoft-exchange-clusters/clauses/kb810986.yaml").read_text("utf-8")

    assert re.findall(r"(?m)^  # .*(?:sentence|table).*\n  - id: kb810986\.(.+)", text) == list(clauses)
