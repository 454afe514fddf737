"""The slips and habits of ordinary input: broken YAML, empty values, and members that are not named like their hosts."""

import json
from itertools import product

import pytest

from command_runs import this_process
from evidence_samples import CRM_CONFIGURE, PATRONI_LIST, PCS_STATUS
from stacks import DAY, list_stacks
from supportable import SupportableError, deployment_from, read_files
from supportable.facts.fields import FIELDS

pytestmark = pytest.mark.system("a sweep")

SLIPS = {
    "an indent": lambda line: f" {line}",
    "a tab": lambda line: f"\t{line}",
    "no space": lambda line: line.replace(": ", ":", 1),
    "an open quote": lambda line: line.replace(": ", ': "', 1),
    "an open bracket": lambda line: line.replace(": ", ": [", 1),
    "a merge conflict": lambda line: f"<<<<<<< HEAD\n{line}\n=======\n>>>>>>> main",
}
SHORT_KEYS = ("name", "application", "os", "version", "edition", "cluster", "nodes", "fencing", "witness", "third_party")


def list_slips():
    """Yield a stack of each design with each slip in each line. It has aliases instead of the usual keys."""
    by_design = {stack.design: stack for stack in list_stacks()}
    for stack, slip in product(by_design.values(), SLIPS.values()):
        lines = ["name: stack", *stack.lines.replace("nodes:", "hosts:").splitlines()]
        for at, line in enumerate(lines):
            yield "\n".join([*lines[:at], slip(line), *lines[at + 1 :], ""])


def test_a_gate_skips_no_file_because_of_a_slip(sweep, tmp_path):
    texts = sweep.of(list_slips(), sample=40)
    skipped = []
    for text in texts:
        (tmp_path / "stack.yaml").write_text(text)
        done = this_process("check", "stack.yaml", "--each", "--skip-unrelated", "--as-of", DAY, cwd=tmp_path)
        if done.returncode == 0 or "skipped" in done.stderr:
            skipped.append(text)

    sweep.report(f"ordinary input: the gate skips {len(skipped)} of {len(texts)} files with a slip")
    assert skipped == []


def test_a_gate_skips_no_json_file_because_of_a_slip(sweep, tmp_path):
    whole = json.dumps({"application": "Exchange 2016", "os": "Windows Server 2016", "hypervisor": "VMware"}, indent=1)
    lost_signs = {whole[:at] + whole[at + 1 :]: sign for at, sign in enumerate(whole) if sign in '{}",:'}
    skipped = []
    for text in sweep.of(lost_signs, sample=6, kind=lost_signs.get):
        (tmp_path / "stack.json").write_text(text)
        done = this_process("check", "stack.json", "--each", "--skip-unrelated", "--as-of", DAY, cwd=tmp_path)
        if done.returncode == 0 or "skipped" in done.stderr:
            skipped.append(text)

    assert skipped == []


def read_both_ways(values):
    """Return the facts and unread words of plain values, and of the same values as a file."""
    try:
        both = [deployment_from(values), read_files({"a.json": json.dumps(values)}).deployment]
    except SupportableError as error:
        return str(error)
    return [(list(each.node_views()), [words.typed for words in each.parsed_phrases]) for each in both]


def test_an_empty_value_is_as_good_as_an_omitted_one(sweep):
    system = {"workload": "PostgreSQL 17"}
    keys = sweep.of([*SHORT_KEYS, *FIELDS], sample=60, kind=lambda key: FIELDS[key].kind if key in FIELDS else "short key")
    omitted = read_both_ways(system)
    different = [key for key in keys if read_both_ways({**system, key: ""}) != omitted]

    sweep.report(f"ordinary input: {len(different)} of {len(keys)} empty values differ from omitted ones")
    assert different == []


@pytest.mark.parametrize("output", [PATRONI_LIST, PCS_STATUS, CRM_CONFIGURE], ids=["patronictl", "pcs", "crm"])
def test_the_terminals_of_all_members_add_no_node(output):
    members = read_files({"list": output}).deployment.nodes
    terminals = {}
    for number in range(len(members)):
        prompt = f"[root@vm{number} ~]#"
        terminals[f"{number}.txt"] = f"{prompt} uname -m\nx86_64\n{prompt} cat members\n{output.decode()}"

    nodes = read_files(terminals).deployment.nodes

    assert [node.values.get("nodes.os.architecture") for node in nodes] == ["x64"] * len(members)
