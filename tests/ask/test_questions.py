"""Questions as administrators type them, from `questions*.yaml`, each with the vendor document that answers it."""

import csv
from functools import cache
from operator import itemgetter
from pathlib import Path

import pytest
import yaml

from headline_rule import headline_faults
from supportable import Advisor, read_files

HERE = Path(__file__).parent
FILES = {path.name: yaml.load(path.read_bytes(), yaml.CSafeLoader) for path in sorted(HERE.glob("questions*.yaml"))}
ANSWERS = (HERE.parent / "stored" / "6a6ff35" / "answers.tsv").read_text("utf-8").splitlines()
RELEASED = {row["question"]: row for row in csv.DictReader(ANSWERS, delimiter="\t", quoting=csv.QUOTE_NONE)}
CHANGED = yaml.safe_load((HERE / "changed.yaml").read_bytes())
DAY = "2026-12-18"
ADVISOR = Advisor()
STATUS = {"yes": {"supported"}, "no": {"not-supported", "limited"}, "open": {"open", "not-covered"}}


@cache
def check_saved_file(text, as_of):
    answer = ADVISOR.check(read_files({"kept.yaml": text.encode()}), as_of=as_of, known=DAY).answer
    return answer.status, answer.headline


def faults_of(case):
    question, released = case["ask"], RELEASED.get(case["ask"])
    advice = ADVISOR.ask(question, as_of=DAY, known=DAY)
    answer = advice.answer
    if answer.status not in STATUS[case["is"]] | (STATUS["open"] if case.get("missed") or question in CHANGED else set()):
        yield f"is {answer.status}: {answer.headline}"
    yield from headline_faults(advice.plain())
    if released and released["status"] not in STATUS["open"] and (answer.status != released["status"]) != (question in CHANGED):
        yield f"is {answer.status}, was {released['status']}, and {'is' if question in CHANGED else 'is not'} in changed.yaml"
    shown = [*(finding.rule for finding in answer.findings), *(rule.clause for rule in answer.passages)]
    if CHANGED.get(question) and CHANGED[question] not in list(dict.fromkeys(shown))[:3]:
        yield f"does not show {CHANGED[question]} among {shown[:3]}"
    if (answer.kind, answer.about) == ("verdict", "system"):
        status, headline = check_saved_file(advice.deployment_file(), advice.judgement.as_of)
        if status != answer.status:
            yield f"is {answer.status}, and its file is {status}: {headline}"


@pytest.mark.parametrize("file", FILES)
def test_a_typed_question_agrees_with_the_document_and_with_check(file, part, sweep):
    """The status is as expected and as in the released version (or the deciding rule is shown), and the saved file gets the same."""
    chosen = sweep.of(FILES[file], sample=30, key=itemgetter("ask"))
    cases = part.of(chosen, one_in=15)

    assert [f"{case['ask']!r} {fault}" for case in cases for fault in faults_of(case)] == []


@pytest.mark.system("asks every changed question")
def test_few_questions_change_their_answer_since_the_released_version():
    """At most one in twenty changes. A move between limited and not supported follows the wording rule, so it is listed but not counted."""
    decided = [question for question, row in RELEASED.items() if row["status"] not in STATUS["open"]]
    statuses = {question: {RELEASED[question]["status"], ADVISOR.ask(question, as_of=DAY, known=DAY).answer.status} for question in CHANGED}

    assert set(CHANGED) <= set(decided) and sum(both != STATUS["no"] for both in statuses.values()) <= len(decided) / 20
