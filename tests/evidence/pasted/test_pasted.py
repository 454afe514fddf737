"""Command output as it appears in forum threads and manuals."""

from pathlib import Path

import pytest
import yaml

from supportable.evidence.dispatch import read_file
from supportable.evidence.readers.reader import Evidence
from wrappings import facts

CASES = yaml.safe_load(Path(__file__).with_name("pasted.yaml").read_text())


@pytest.mark.parametrize("name", CASES)
def test_a_pasted_text_gives_only_the_facts_it_proves(name):
    """Output is read regardless of the surrounding text, and partial output is never treated as complete."""
    found = facts("pasted.txt", CASES[name]["text"].encode())
    reported = {f"{field}={' '.join(value) if isinstance(value, tuple) else value}" for field, value in found}

    assert set(CASES[name].get("gives", ())) - reported == set()
    assert {field for field, _ in found} & set(CASES[name].get("never", ())) == set()


@pytest.mark.parametrize(
    ("above", "output"),
    [
        (400, "[root@a1 ~]# uname -m\nx86_64"),
        (30, "Cluster  QuorumResource\n-------  --------------\nweb      Cloud Witness"),
        (1, "{code}\nx\n{code}\nand [code]# uname -m\nx86_64[/code]"),
    ],
)
def test_an_output_far_down_in_a_post_is_cited_by_its_line(above: int, output: str):
    """Text above an output neither hides it nor shifts the line number that is cited."""
    text = "We have tried many things since Monday.\n" * above + output + "\n"

    assert {entry.source.line for entry in read_file(Evidence("a", text)).records} == {text.count("\n")}
