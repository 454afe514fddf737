"""Tests the readers on pasted texts, using the expected facts stored with them."""

import pytest
import yaml

from prerequisites import INPUTS
from supportable.evidence.read import read_evidence
from supportable.facts.fact import Absent, Known

FOLDER = INPUTS / "pasted-texts"
CASES = yaml.safe_load((FOLDER / "expected.yaml").read_text())

# Where the product says something better than the expectation, with the reason.
BETTER = {
    "nutanix/systeminfo.txt": ("nodes.hypervisor", "nutanix-ahv", "the fields have got a value for it since"),
    "utf-16/corosync.conf": ("cluster.two_node", None, "without `provider: corosync_votequorum` corosync passes `two_node` over"),
    "file-with-prompt/versions.txt": ("cluster.service", None, "an installed package need not be the cluster service that runs"),
    "azure": ("nodes.cloud", None, "no documentation of virt-what has `azure`; `collect` now brings the tag that names it"),
}


def shown(fact) -> object:
    return fact.value if isinstance(fact, Known) else "none" if isinstance(fact, Absent) else None


def normalised(value: object) -> object:
    """Return a value as lower-case text, for comparison."""
    return str(value).lower()


def test_the_expectations_exist():
    """With an empty file, the other tests here would silently have no cases."""
    assert CASES


@pytest.mark.parametrize("case", CASES, ids=[case["file"] for case in CASES])
def test_a_pasted_text_gives_its_expected_facts(case):
    """A fact that is allowed to stay unknown never has a wrong value."""
    found = read_evidence([FOLDER / case["file"]])
    better = {field: value for field, value, _ in [BETTER[case["file"]]]} if case["file"] in BETTER else {}
    deployment = found.deployment
    wrong = []

    def compare(place, want, fact):
        want, is_ = better.get(place.partition(" ")[0], want), shown(fact)
        if normalised(is_) != normalised(want) and not (is_ is None and case.get("or_unknown")):
            wrong.append(f"{place}: {is_!r}, not {want!r}")

    for field, want in case.get("facts", {}).items():
        compare(field, want, deployment.fact(field))
    nodes = {node.name.lower(): node for node in deployment.listing("nodes").items}
    for name, facts in case.get("nodes", {}).items():
        if name.lower() not in nodes:
            if not case.get("or_unknown"):
                wrong.append(f"no node {name}, only {list(nodes)}")
            continue
        for field, want in facts.items():
            compare(f"{field} of {name}", want, nodes[name.lower()].fact(field))
    for field, want in case.get("nodes_any", {}).items():
        want = better.get(field, want)
        if not any(normalised(shown(node.fact(field))) == normalised(want) for node in nodes.values()):
            wrong.append(f"{field}: {[shown(node.fact(field)) for node in nodes.values()]}, not {want!r}")
    if "nodes_complete" in case and deployment.listing("nodes").complete != case["nodes_complete"]:
        wrong.append(f"nodes complete: {deployment.listing('nodes').complete}")
    wrong += [
        f"{field}: {shown(deployment.fact(field))!r}, not unknown"
        for field in case.get("unknown", [])
        if shown(deployment.fact(field)) is not None
    ]
    if "message" in case and not ["`" in skipped.reason for skipped in found.unread]:
        wrong.append("nothing says what to give instead")

    assert wrong == [], [f"{skipped.file}: {skipped.reason}" for skipped in found.unread]
