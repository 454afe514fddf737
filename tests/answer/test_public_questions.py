"""Questions that people asked vendors in public, checked against the vendors' answers."""

from collections.abc import Mapping

import pytest
import yaml

from prerequisites import INPUTS
from supportable import Advisor
from supportable.checking.check import check

ADVISOR = Advisor()
QUESTIONS_FILE = INPUTS / "questions/with-deployments.yaml"
CASES = yaml.safe_load(QUESTIONS_FILE.read_text())
QUESTIONS = [case for case in (*CASES["questions"], *CASES["clusters"]) if "expect" in case]
DAY = "2026-12-18"
STATUS = {
    "full": {"supported"},
    "limited": {"limited"},
    "unsupported": {"not-supported", "limited"},
    "undecided": {"open", "not-covered", "limited", "not-supported"},
}
"""A vendor's "no" is `limited` where its document asks for something and names no grade for what does without."""
EXTRA_FACTS = {
    "cloud witness": {"cluster": {"witness": {"kind": "cloud"}}},
    "client system": {"cluster": {"witness": {"kind": "file-share", "os": {"release": "windows-10"}}}},
    "Proxmox VE is only": {"nodes": {"hypervisor": "proxmox-ve"}},
}
"""The point of a question that the fields could not hold when it was written down."""


def merged(facts: Mapping, more: Mapping) -> dict:
    """Return `facts` merged with `more`; a mapping under `nodes` is merged into each node."""
    made = dict(facts)
    for key, value in more.items():
        if key == "nodes" and isinstance(value, Mapping):
            made[key] = [merged(node, value) for node in facts.get(key, [])]
        else:
            made[key] = merged(facts.get(key, {}), value) if isinstance(value, Mapping) else value
    return made


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize("case", QUESTIONS, ids=[question.get("question") or question["cluster"] for question in QUESTIONS])
def test_a_public_question_gets_its_vendors_answer(case, tmp_path):
    """The status matches the vendor's answer, and is never "supported" if no document answers the question."""
    facts = case["deployment"]
    for point, more in EXTRA_FACTS.items():
        if point in case.get("cannot_be_written", ""):
            facts = merged(facts, more)
    path = tmp_path / "asked.yaml"
    path.write_text(yaml.safe_dump(facts))
    day = case.get("as_of", DAY)

    answer = check([path], as_of=day, known=DAY, issuers=(case["issuer"],) if "issuer" in case else ()).answer

    wanted = set().union(*(STATUS[status] for status in (case["expect"], *case.get("also", []))))
    assert answer.status in wanted, [finding.text for finding in answer.findings]


TYPED = [question for question in QUESTIONS if "question" in question]


@pytest.mark.sampled(one_in=10)
@pytest.mark.parametrize("case", TYPED, ids=[case["question"] for case in TYPED])
def test_a_public_question_as_typed_gets_its_vendors_answer(case):
    """The text of the question alone, without a deployment file, gives an expected status."""
    day = case.get("as_of", DAY)

    answer = ADVISOR.ask(case["question"], as_of=day, known=DAY, issuers=(case["issuer"],)).answer

    wanted = set().union(*(STATUS[status] for status in (case["expect"], *case.get("also", []))))
    assert answer.status in wanted, answer.headline
