"""The starter deployment file reads back as the known facts, and asks the relevant questions."""

import json
import re

import jsonschema
import pytest
import yaml

from supportable import Advisor, deployment_from, read_files
from supportable.answer.parts import OpenQuestion
from supportable.ask.deployments.reading import deployment_of_words
from supportable.ask.starter_file.writing import write_starter_file
from supportable.authoring.commands.work_lists import load_systems
from supportable.evidence.read import read_evidence
from supportable.facts.fact import ABSENT


@pytest.mark.parametrize(
    "words",
    ["rhel ha", "exchange dag", "SQL Server 2022 failover cluster on Windows Server 2025, 3 nodes", "SLES 15 SP6, two nodes, diskless SBD"],
)
def test_the_file_reads_back_as_the_known_facts(words, tmp_path):
    """Every fact is written with a name that parses to the same value, and every question reads as unknown."""
    known = deployment_of_words(words)
    file = tmp_path / "cluster.yaml"
    questions = [
        OpenQuestion("Is it Server Core?", ("nodes.os.server_core",), ""),
        OpenQuestion("Which edition?", ("nodes.os.edition",), ""),
    ]
    file.write_text(write_starter_file(known, questions, "cluster.yaml"))
    made = read_evidence([file]).deployment

    assert {name: made.values.get(name) for name in known.values} == dict(known.values)
    for before, after in zip(known.listing("nodes").items, made.listing("nodes").items, strict=False):
        assert {name: after.values.get(name) for name in before.values} == dict(before.values)
    assert "Is it Server Core?" in file.read_text()
    assert all("nodes.os.server_core" not in node.values for node in made.listing("nodes").items)


def test_init_does_not_overwrite_a_file(command, tmp_path):
    """`init -o` writes a new file, and refuses one that exists."""
    file = tmp_path / "mine.yaml"
    runs = [command("init", "rhel ha", "-o", file) for _ in range(2)]

    assert [run.returncode for run in runs] == [0, 2]
    assert "already exists" in runs[1].stderr and file.read_text().startswith("# An omitted field")


ON_LINUX = ("rhel ha", "sles ha", "sap hana sles", "sap ascs", "oracle rac", "patroni", "galera", "serviceguard", "proxmox")
OTHERS = ("exchange", "sql server datakeeper", "hyper-v", "file server", "azure local", "infoscale", "lifekeeper", "vsphere")


def test_init_starts_every_covered_product_as_a_cluster(command, part):
    """With all sample lines uncommented too, the file is fully understood, has several nodes, and runs Linux software on Linux."""
    for words in part.of((*ON_LINUX, *OTHERS), one_in=10):
        text = command("init", words).stdout
        filled = re.sub(r"(?m)^( *)# ([\w.]+:)", r"\1\2", text)
        for file in (text, filled):
            made = deployment_from(yaml.load(file, yaml.BaseLoader))
            assert all(phrase.values for phrase in made.parsed_phrases), words
            assert len(made.listing("nodes").items) >= 2 and made.values.get("cluster.service") is not ABSENT, words
        assert words not in ON_LINUX or "Windows" not in text


def test_a_group_that_is_absent_is_written_in_one_line():
    text = write_starter_file(deployment_from({"os": "RHEL 9", "cluster": "none"}), [], "a.yaml")
    assert "\ncluster: none\n" in text and "null" not in text


def test_init_writes_the_short_form_with_the_traps(command):
    text = command("init", "sql server 2022 availability group").stdout
    assert "\napplication: SQL Server 2022\n" in text and "\nnodes: 2 " in text
    text = text.replace("# os:", "os:")
    jsonschema.validate(yaml.safe_load(text), json.loads(command("policy", "schema", "deployment").stdout))

    def check(file):
        return Advisor().check(read_files({"a.yaml": file}), as_of="2027-01-01")

    healthy = check(text)
    assert healthy.answer.status == "supported" and all("nodes.os.release" in node.values for node in healthy.judgement.deployment.nodes)
    assert "domain controllers" in check(text.replace("# nodes.domain_role:", "nodes.domain_role:")).answer.headline


def test_the_short_form_keeps_every_fact(part):
    for system in part.of(load_systems(), one_in=10):
        saved = read_files({"a.yaml": write_starter_file(system.deployment, [], "a.yaml")}).deployment
        for before, after in zip(system.deployment.node_views(), saved.node_views(), strict=False):
            assert before.items() <= after.items(), system.name
