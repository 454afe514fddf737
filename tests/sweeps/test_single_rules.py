"""No supported system fails any single rule through `ask --rule`."""

from pathlib import Path
from unittest.mock import patch

import pytest
import yaml

import supportable
from supportable.answer.evaluation.context import RuleContext
from supportable.ask.replying.one_rule import judge_rule
from supportable.policy.engine.compile import CODE_UNKNOWN

pytestmark = pytest.mark.system("a sweep")

ADVISOR = supportable.Advisor()
DAY = {"as_of": "2026-12-18", "known": "2026-12-18"}
TYPICAL = Path(supportable.__file__).parent / "packs" / "systems.yaml"
QUESTIONS = Path(__file__).parent.parent / "ask"


def descriptions():
    for typical in yaml.load(TYPICAL.read_bytes(), yaml.CSafeLoader)["systems"]:
        yield typical["system"]
    for path in sorted(QUESTIONS.glob("questions*.yaml")):
        for case in yaml.load(path.read_bytes(), yaml.CSafeLoader):
            if case["is"] == "yes":
                yield case["ask"]


def decide_each_rule(words):
    """Yield the decision on each requirement of any vendor that may apply, and does not wait for a fact."""
    # The words are read and searched once, not for each rule.
    with patch("supportable.ask.reply.judge_rule", wraps=judge_rule) as spy:
        ADVISOR.ask(words, rule="exchange-manage-dags.witness-windows", **DAY)
    _, asked, kind = spy.call_args.args
    system = judge_rule(*spy.call_args.args, **spy.call_args.kwargs).judgement.deployment
    system = system.with_all_nodes(system.nodes) if system.nodes else system
    for clause, _, code in RuleContext(system, (), tuple(asked.compiled), {}).run(system):
        if clause.kind == "requirement" and code != CODE_UNKNOWN:
            yield clause.id, judge_rule(clause.id, asked, kind, passages=(), given={}).decision


def test_no_supported_system_fails_a_single_rule(sweep):
    failed, runs = [], 0
    for words in sweep.of(descriptions(), sample=20):
        answer = ADVISOR.ask(words, **DAY).answer
        if answer.status != "supported":
            continue
        for clause, decision in decide_each_rule(words):
            runs += 1
            if decision.problems or decision.status in ("not-supported", "limited"):
                failed.append(f"{words}: {clause}")

    sweep.report(f"single rules: {len(failed)} failures in {runs} runs")
    assert runs
    assert not failed, "\n".join(failed)
