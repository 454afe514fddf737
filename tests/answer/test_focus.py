"""The verdict on single facts or rules agrees with the answer for the whole system."""

from random import Random

import pytest
import yaml

from shipped import shipped_packs
from supportable import Advisor
from supportable.answer.focus import FAILED, Inspection
from supportable.authoring.testing.examples import example_deployment
from supportable.policy.folders.pack_files import SHIPPED

ADVISOR = Advisor()
DAY = "2026-12-18"
SEVERITY = {"not-supported": 2, "limited": 1}
EXAMPLES = 50


def typical_systems():
    systems = yaml.load((SHIPPED / "systems.yaml").read_bytes(), yaml.CBaseLoader)["systems"]
    return {system["system"]: system["facts"] for system in systems}


def failing_examples():
    """Return a fixed sample of the examples that break a requirement. Many leave the application or the system open."""
    clauses = [clause for pack in shipped_packs() for clause in pack.clauses if clause.kind == "requirement"]
    examples = [(clause.id, example) for clause in clauses for example in clause.examples if example.kind == "fails"]
    return {f"{name} {example.place}": example_deployment(example) for name, example in Random(1).sample(examples, EXAMPLES)}


def disagreements(advice):
    """Yield the ways in which a focus contradicts an answer."""
    answer, deployment = advice.answer, advice.judgement.deployment
    inspection, severity = Inspection(advice.judgement, answer), SEVERITY.get(answer.status, 0)
    for problem in (problem for problem in answer.findings if problem.unless is None):
        focus = inspection.focus([problem.rule])
        failed = [outcome.text for outcome in focus.rules if outcome.outcome == FAILED]
        if SEVERITY.get(focus.status, 0) < SEVERITY[problem.status] or problem.text not in failed:
            yield f"{problem.rule} is {problem.status}, but {focus.status} in focus"
    groups = ["workload", "cluster", "nodes", "nodes.os", *deployment.values]
    groups += [field for node in deployment.listing("nodes").items for field in node.values]
    everything = inspection.focus(
        [name for name in dict.fromkeys(groups) if deployment.values.get(name) is not False or name[:5] != "uses."]
    )
    if SEVERITY.get(everything.status, 0) != severity or (everything.status == "supported" and answer.status != "supported"):
        yield f"the system is {answer.status}, but {everything.status} with all its facts in focus"


def test_a_rule_that_fails_on_one_kind_of_node_fails_in_focus():
    nodes = [{"name": "a", "cloud": "aws"}, {"name": "b", "cloud": "none", "live_migration": True}]

    assert list(disagreements(ADVISOR.check({"cluster": "Pacemaker", "os": "RHEL 9", "nodes": nodes}, as_of=DAY, known=DAY))) == []


@pytest.mark.system("a sweep")
@pytest.mark.parametrize("systems", [typical_systems, failing_examples])
def test_a_focus_agrees_with_the_answer(systems, sweep):
    """A reported problem fails in focus too, and all facts together are neither better nor worse than the system."""
    chosen = sweep.of(systems().items(), sample=20, key=lambda named: named[0])
    advices = {name: ADVISOR.check(facts, as_of=DAY, known=DAY) for name, facts in chosen}

    assert sum(bool(advice.answer.findings) for advice in advices.values()) >= sweep.at_least(19)
    assert [f"{name}: {text}" for name, advice in advices.items() for text in disagreements(advice)] == []


def test_a_focus_does_not_pass_a_value_that_was_understood_in_part():
    """The rest of the value may be the point."""
    facts = {"cluster": {"service": "Pacemaker", "links": 3}, "nodes": ["a", "b"]}

    statuses = [
        ADVISOR.check({**facts, "os": system}, focus=["cluster.links"], as_of=DAY).focus.status for system in ("RHEL 9", "RHEL 9 zebra")
    ]

    assert statuses == ["supported", "open"]


def test_a_feature_has_the_same_name_as_in_uses():
    """Some features are fields, and not topics."""
    facts = {"application": "Exchange SE DAG", "os": "Windows Server 2022", "hypervisor": "Hyper-V", "uses": ["dynamic memory"]}

    assert ADVISOR.check(facts, focus=["dynamic memory"], as_of=DAY).focus.status == "not-supported"
