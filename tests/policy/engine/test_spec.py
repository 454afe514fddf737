"""Runs every case in `spec/` with every evaluator."""

from pathlib import Path

import pytest

from strategies import DOCUMENT, TIERS, clause
from supportable.evidence.readers.written.deployment_file import observe
from supportable.facts.assembly import assemble
from supportable.facts.conditions import Always
from supportable.facts.truth import Truth
from supportable.files.strict_yaml import parse_yaml_tree
from supportable.files.yaml_checks import Problems
from supportable.policy.engine.clauses import Pack
from supportable.policy.engine.compile import compile_pack, listings_of
from supportable.policy.engine.evaluate import evaluate
from supportable.policy.parsing.parse_conditions import parse_condition

pytestmark = pytest.mark.quick

FILES = sorted((Path(__file__).parent / "spec").glob("*.yaml"))
CASES = [(file.stem, entry) for file in FILES for entry in parse_yaml_tree(file.read_text("utf-8"), file.name)[0].items]


@pytest.mark.parametrize(("file", "entry"), CASES, ids=[f"{file}: {entry.get('law').text}" for file, entry in CASES])
def test_every_evaluator_gives_the_expected_truth_value(file, entry):
    """The reference evaluator and the compiled one both give the value that the case specifies."""
    problems = Problems()
    condition = parse_condition(entry.get("condition"), problems)
    deployment = assemble("case", list(observe(entry.get("deployment"), problems)))
    expected = Truth[entry.get("truth").text.upper()]
    pack = Pack("p", "i", "s", "1", TIERS, (DOCUMENT,), (clause(0, "recommendation", Always(Truth.TRUE), condition, None),))

    assert problems == []
    assert evaluate(condition, deployment, {}).truth is expected
    assert compile_pack(pack).run(deployment.values, listings_of(deployment)).outcomes == [int(expected)]
