"""Scores the readers on typical command outputs, using the expected facts stored with them."""

from collections.abc import Iterator

import yaml

from prerequisites import INPUTS
from supportable.evidence.read import read_evidence
from supportable.facts.deployment import Deployment

FOLDER = INPUTS / "command-outputs"
RIGHT, MISSING, FALSE = "right", "missing", "false"


def values(deployment: Deployment, key: str) -> list[object]:
    """Return the known values of a field, of any machine unless the key begins with the name of one."""
    machine, _, field = key.rpartition(" ")
    nodes = [node for node in deployment.listing("nodes").items if not machine or node.name.casefold() == machine.casefold()]
    return [owner.values[field] for owner in (deployment, *nodes) if field in owner.values]


def same(found: object, expected: object) -> bool:
    if isinstance(expected, str) and expected.endswith("*"):
        return str(found).startswith(expected[:-1])
    return str(found) == str(expected)


def scored(case: dict) -> Iterator[tuple[str, str]]:
    """Yield each expectation with its outcome. An expectation under `never` is yielded only if it is violated."""
    deployment = read_evidence([FOLDER / case["file"]]).deployment
    nodes = deployment.listing("nodes").items
    for key, expected in case.get("facts", {}).items():
        if key == "nodes":
            names, wanted = {node.name.casefold() for node in nodes}, {name.casefold() for name in expected}
            yield key, RIGHT if names == wanted else MISSING if names < wanted else FALSE
        else:
            found = values(deployment, key)
            yield key, MISSING if not found else RIGHT if all(same(value, expected) for value in found) else FALSE
    everything = [str(value) for owner in (deployment, *nodes) for value in owner.values.values()]
    for beginning in case.get("shows", ()):
        yield beginning, RIGHT if any(value.startswith(beginning) for value in everything) else MISSING
    for facts in case.get("never", ()):
        if all(any(same(value, expected) for value in values(deployment, key)) for key, expected in facts.items()):
            yield f"never {facts}", FALSE


def test_nearly_all_expected_facts_are_read_and_none_is_false():
    """At least 95% of the expected facts are read."""
    cases = yaml.safe_load((FOLDER / "expected.yaml").read_text())
    outcomes = [(case["file"], key, outcome) for case in cases for key, outcome in scored(case)]
    wrong = [entry for entry in outcomes if entry[2] != RIGHT]

    assert [entry for entry in wrong if entry[2] == FALSE] == []
    assert len(wrong) <= 0.05 * len(outcomes), wrong
