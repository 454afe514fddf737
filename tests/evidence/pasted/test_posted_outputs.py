"""Output as people post it gives the facts and the answers in `inputs/posted-outputs/expected.yaml`."""

from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

from prerequisites import INPUTS
from supportable.evidence.read import read_evidence
from supportable.facts.deployment import Deployment

DAY = ("--as-of", "2026-12-27", "--known", "2026-12-27")
ONLY_NAMED = {"01-two-clusters.txt", "20-group.tf"}
"""These give no facts on purpose: two clusters, and Terraform. Their answers are checked."""
ANSWERS = {
    "01-two-clusters.txt": (["more than one cluster", "web-a, web-b", "old-a, old-b"], ["different releases"]),
    "03-changed-afterwards.txt": (["Not supported by Red Hat: Fencing (STONITH) is disabled"], []),
    "04-azure-sql.txt": (["Azure SQL, a managed service"], ["2014"]),
    "06-virtualbox-agent.txt": (["in guests on VirtualBox"], ["machines are physical"]),
    "07-no-fence-device.txt": (["Not supported by Red Hat: No fencing device"], []),
    "08-disabled-device.txt": (["Not supported by Red Hat"], ["Supported by"]),
    "09-device-beside-clone.txt": (["Supported by Red Hat"], ["No fencing device"]),
    "11-ticket.txt": (["Ubuntu 22.04 is not a listed platform for SQL Server 2017", "(lines 2 and 3)"], ["NOTHING TO CHECK"]),
    "18-exchange-with-edge.txt": (["EDGE-A runs Exchange Server 2016", "ended on 14 October 2025"], ["Not supported"]),
    "19-corosync-only.txt": (["Not supported by Red Hat", "SCTP", "Pacemaker"], ["cluster's configuration file"]),
    "20-group.tf": (["Terraform", "`supportable collect`"], []),
    "21-two-releases.yaml": (["2008 R2 on a ended on 14 January 2020", "2012 on b ended on 10 October 2023."], []),
}
"""What `check` must say, and what it must not."""


@pytest.fixture
def folder() -> Path:
    return INPUTS / "posted-outputs"


def entries(folder: Path) -> list[dict]:
    return yaml.safe_load((folder / "expected.yaml").read_text())


def values(deployment: Deployment, key: str) -> list[object]:
    """Return the value of a key of `facts`, or one for each node that it is about."""
    machine, _, field = key.rpartition(" ")
    nodes = deployment.listing("nodes").items
    if field == "nodes":
        return [[node.name for node in nodes]] if nodes else []
    owners = [node for node in nodes if machine in ("", node.name)] if field.startswith("nodes.") else [deployment]
    return [owner.values[field] for owner in owners if field in owner.values]


def faults(entry: dict, deployment: Deployment) -> Iterator[str]:
    is_read = entry["file"] not in ONLY_NAMED
    for key, expected in entry.get("facts", {}).items():
        found = values(deployment, key)
        if any(value != expected for value in found) or (is_read and not found):
            yield f"{key} is {found}, not {expected}"
    for key, wrong in (pair for never in entry.get("never", ()) for pair in never.items()):
        if wrong in values(deployment, key):
            yield f"{key} is {wrong}"
    every = [str(value) for owner in (deployment, *deployment.listing("nodes").items) for value in owner.values.values()]
    yield from (f"no {start}" for start in entry.get("shows", ()) if is_read and not any(text.startswith(start) for text in every))


def test_the_expected_facts_are_read_and_none_is_false(folder: Path):
    """A missing fact is reported like a false one."""
    found = {entry["file"]: list(faults(entry, read_evidence([folder / entry["file"]]).deployment)) for entry in entries(folder)}

    assert {file: wrong for file, wrong in found.items() if wrong} == {}
    assert [file for file in ONLY_NAMED if read_evidence([folder / file]).deployment.facts] == []


def test_each_expected_answer_holds(folder: Path, command):
    """Every entry with an `answer` has its words here."""
    wrong = []
    for file, (said, unsaid) in ANSWERS.items():
        text = " ".join(command("check", str(folder / file), *DAY).stdout.split())
        wrong += [(file, words) for words in said if words not in text] + [(file, words) for words in unsaid if words in text]

    assert wrong == []
    assert {entry["file"] for entry in entries(folder) if "answer" in entry} <= ANSWERS.keys()


def test_a_device_beside_a_clone_is_known_to_exist(folder: Path, command):
    """Its count is unknown, but not for lack of evidence."""
    file = folder / "09-device-beside-clone.txt"

    assert "there is at least one" in command("facts", str(file), "--why", "cluster.fencing_devices").stdout
