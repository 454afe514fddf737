"""Questions that people asked vendors in public, from their facts alone: the folder `shared` has them with the answers."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path

import pytest
import yaml

from supportable import Advisor
from supportable.checking import check

ADVISOR = Advisor()
ASKED = Path(__file__).parents[3] / "shared" / "findings" / "inputs" / "knowledge" / "questions.yaml"
CASES = yaml.safe_load(ASKED.read_text()) if ASKED.is_file() else {"questions": [], "clusters": []}
QUESTIONS = [case for case in (*CASES["questions"], *CASES["clusters"]) if "expect" in case]
DAY = "2026-12-18"
STATUS = {
    "full": {"supported"},
    "limited": {"limited"},
    "unsupported": {"not-supported", "limited"},
    "undecided": {"open", "not-covered", "limited", "not-supported"},
}
"""A vendor's "no" is `limited` where its document asks for something and names no grade for what does without."""
WRITTEN_NOW = {
    "cloud witness": {"cluster": {"witness": {"kind": "cloud"}}},
    "client system": {"cluster": {"witness": {"kind": "file-share", "os": {"release": "windows-10"}}}},
    "Proxmox VE is only": {"nodes": {"hypervisor": "proxmox-ve"}},
}
"""The point of a question that the fields could not hold when it was written down."""


def joined(facts: Mapping, more: Mapping) -> dict:
    """Return facts with others added; what stands for `nodes` is added to each node."""
    made = dict(facts)
    for key, value in more.items():
        if key == "nodes" and isinstance(value, Mapping):
            made[key] = [joined(node, value) for node in facts.get(key, [])]
        else:
            made[key] = joined(facts.get(key, {}), value) if isinstance(value, Mapping) else value
    return made


@pytest.mark.parametrize("case", QUESTIONS, ids=[question.get("question") or question["cluster"] for question in QUESTIONS])
def test_a_public_question_is_answered_as_its_vendor_does(case, tmp_path):
    """Yes is yes and no is no; where no document answers, the answer is never yes."""
    facts = case["deployment"]
    for point, more in WRITTEN_NOW.items():
        if point in case.get("cannot_be_written", ""):
            facts = joined(facts, more)
    path = tmp_path / "asked.yaml"
    path.write_text(yaml.safe_dump(facts))
    day = case.get("as_of", DAY)

    answer = check([path], as_of=day, known=DAY, issuers=(case["issuer"],) if "issuer" in case else ()).answer

    wanted = set().union(*(STATUS[status] for status in (case["expect"], *case.get("also", []))))
    assert answer.status in wanted, [finding.text for finding in answer.findings]


TYPED = [question for question in QUESTIONS if "question" in question]


@pytest.mark.parametrize("case", TYPED, ids=[case["question"] for case in TYPED])
def test_a_public_question_as_typed_is_never_answered_yes_where_its_vendor_says_no(case):
    """The words of the question alone are enough."""
    day = case.get("as_of", DAY)

    answer = ADVISOR.ask(case["question"], as_of=day, known=DAY, issuers=(case["issuer"],)).answer

    wanted = set().union(*(STATUS[status] for status in (case["expect"], *case.get("also", []))))
    assert answer.status in wanted, answer.headline
