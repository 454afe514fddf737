"""A pack can define its own products and fields. Each test runs in a separate process, because the catalogue only grows."""

import json
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

from command_runs import without_verdicts
from running_console import Console
from schema_checks import validator

POWERHA = Path(__file__).parents[3] / "examples" / "powerha"
ON = ("--pack", POWERHA, "--as-of", "2026-12-18")
OLD = "deployment: billing\ncluster: {service: PowerHA, repository_disks: 1}\nnodes: [{name: a, os: AIX 7.1}, {name: b, os: IBM AIX 7.1}]\n"


@pytest.fixture
def old(tmp_path):
    """A deployment file with a new value and a new field."""
    (tmp_path / "old.yaml").write_text(OLD)
    return tmp_path / "old.yaml"


@pytest.mark.sampled(one_in=4)
@pytest.mark.parametrize(
    ("words", "status"),
    [
        ("PowerHA on AIX 7.3, 2 nodes", "supported"),
        ("PowerHA on AIX 7.3, 40 nodes", "not-supported"),
        ("HACMP cluster, AIX 7.1", "not-supported"),
        ("Informix on PowerHA, AIX 7.2", "not-covered"),
    ],
)
@without_verdicts()
def test_ask_and_check_of_the_saved_file_know_the_new_product(command, tmp_path, words, status):
    """Both give the same status; a product that no clause mentions is not covered."""
    ask_result = command("ask", words, *ON, "--keep", tmp_path / "kept.yaml", "--format", "json")
    checked = command("check", tmp_path / "kept.yaml", *ON, "--format", "json")

    assert [json.loads(done.stdout)["answer"]["status"] for done in (ask_result, checked)] == [status, status]


def test_without_the_pack_its_words_are_unknown_whatever_the_cache_holds(process, old):
    """The vocabulary of a pack used in one run does not leak into the next through the cache."""
    assert process("check", old, *ON).returncode == 10
    shown = process("check", old).stdout
    assert "by IBM: AIX 7.1 ended" in shown and "Contoso" not in shown and "Unchecked  `repository_disks`." in shown


def test_plan_search_facts_and_lint_know_the_new_product(command, old):
    """Each command recognises the product by the names that the pack defines."""
    assert "to AIX 7.3" in command("plan", old, *ON).stdout
    assert "power-care.nodes" in command("search", "how many LPARs in HACMP", *ON, "--limit", "1").stdout
    assert "cluster.repository_disks" in command("facts", old, "--pack", POWERHA).stdout
    assert command("policy", "lint", POWERHA).returncode == command("policy", "mutate", POWERHA).returncode == 0


@pytest.mark.system("judges a fleet by all packs")
def test_a_fleet_knows_the_new_product(command, tmp_path):
    """`fleet init` and `fleet check` take an export with the new product through to an answer for each cluster."""
    rows = "".join(
        f"{cluster},{cluster}{node},AIX {release},PowerHA\n" for cluster, release in (("new", 7.3), ("old", 7.1)) for node in "ab"
    )
    (tmp_path / "aix.csv").write_text(f"cluster,host,operating system,cluster software\n{rows}")

    command("fleet", "init", "aix.csv", "-o", "mapping.yaml", "--pack", POWERHA, cwd=tmp_path)
    done = command("fleet", "check", "aix.csv", "--mapping", "mapping.yaml", *ON, "--answers", "answers.csv", cwd=tmp_path)
    answers = (tmp_path / "answers.csv").read_text()

    assert done.returncode == 10
    assert "Supported by Contoso Power Care" in answers and "PowerHA on AIX 7.1 is not covered" in answers


def test_a_case_stores_the_vocabulary_of_its_pack(process, old, tmp_path):
    """The case can be shown later without the pack."""
    store = ("--store", tmp_path / "cases.sqlite")
    opened = process("case", "open", old, "--name", "billing", "--issue", "slow", "--related", "yes", *ON, *store)
    shown = process("case", "show", "billing", *store)

    assert (opened.returncode, shown.returncode) == (0, 0), opened.stderr + shown.stderr
    assert "AIX 7.1" in shown.stdout


@pytest.mark.system("starts slow processes")
def test_the_console_knows_the_new_product(tmp_path):
    """The product is recognised in the server process and in the workers that read uploads and make plans."""
    with Console(tmp_path / "data", "--pack", str(POWERHA)) as console:
        ask_result = console.api.post("/judgements", json={"words": "PowerHA on AIX 7.3, 2 nodes"}).json()
        kept = console.keep("billing", [("old.yaml", OLD.encode())])

        assert ask_result["answer"]["status"] == "supported"
        assert console.api.get(f"/deployments/{kept}").json()["answer"]["status"] == "not-supported"
        assert "aix-7.3" in console.ready(f"/deployments/{kept}/plan").text
        assert "at most 16 nodes" in console.pages.get("/policies?words=HACMP+LPARs").text


@pytest.mark.system("starts another process")
def test_only_the_advisor_with_the_pack_knows_its_product():
    """The earlier advisor answers as before."""
    program = f"""
from supportable import Advisor
status = lambda advisor, words: advisor.ask(words, as_of="2026-12-18").answer.status
first = Advisor()
print(status(first, "PowerHA on AIX 7.3, 2 nodes"), status(Advisor(packs=[{str(POWERHA)!r}]), "PowerHA on AIX 7.3, 2 nodes"))
print(status(first, "RHEL 9 cluster without fencing"), status(first, "PowerHA on AIX 7.3, 2 nodes"))
"""
    done = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, check=True)

    assert done.stdout.split() == ["open", "supported", "not-supported", "open"]


@pytest.mark.system("needs many answers")
def test_a_product_may_have_releases(command, tmp_path):
    """A pack can define releases for its product, and a question that names one is fully recognised."""
    pack = shutil.copytree(POWERHA, tmp_path / "powerha")
    words = yaml.safe_load((pack / "vocabulary.yaml").read_text())
    words["values"]["workload.release"] = [{"family": "informix", "name": "Informix {release}", "releases": ["11.5", "12.1"]}]
    (pack / "vocabulary.yaml").write_text(yaml.safe_dump(words))
    validator("pack").validate(words)

    answer = json.loads(command("ask", "Informix 11.5 on PowerHA, AIX 7.3", "--pack", pack, "--format", "json").stdout)

    assert answer["answer"]["not_understood"] == [] and "informix-11.5" in json.dumps(answer)


@pytest.mark.parametrize(
    ("vocabulary", "message"),
    [
        ("fields: {cluster.service: {kind: boolean, meaning: x}}", "every answer needs the built-in `cluster.service`"),
        ("fields: {nodes.os: {kind: boolean, meaning: x}}", "already exists"),
        ("fields: {disks: {kind: boolean, meaning: x}}", "not a valid field name"),
        ("fields: {cluster.colour: {kind: name, meaning: x}}", "has `values` if"),
        ("fields: [cluster.colour]", "must be a mapping"),
        ("values: {cluster.service: [{id: own, name: P}, own]}", "is already a value of `cluster.service`"),
        ("values: {cluster.sbd: [{id: a, name: A}]}", "not a field with named values"),
        ("values: {nodes.os.release: [{family: aix, name: AIX, releases: ['7']}]}", "{release} in its name"),
        ("values: {nodes.cloud: [{id: none, name: A}]}", "not a valid identifier"),
        ("values: {nodes.cloud: [{id: a, name: 'A; B'}]}", "cannot contain"),
        ("values: {workload.release: [{family: db3, name: 'D {release}', releases: ['1']}]}", "is not a product"),
        ("topic: {}", "did you mean `topics`"),
    ],
)
def test_a_mistake_in_a_vocabulary_is_reported_with_its_line(command, tmp_path, vocabulary, message):
    """The error gives the file and line, exits with 1 and shows no traceback."""
    pack = shutil.copytree(POWERHA, tmp_path / "powerha")
    (pack / "vocabulary.yaml").write_text(vocabulary)

    done = command("search", "x", "--pack", pack)

    assert done.returncode == 1 and message in done.stderr and "vocabulary.yaml:1" in done.stderr and "Traceback" not in done.stderr
