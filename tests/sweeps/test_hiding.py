"""Hiding passwords changes no result: with it switched off, each machine has the same group, risks, system and owner.

A name may become a pseudonym, but the same one in every export. The cases combine each name of a machine with each kind of row.
"""

import csv
import io
from contextlib import ExitStack
from itertools import product
from types import SimpleNamespace
from unittest.mock import patch

import pytest

from console_in_process import console_in_process
from supportable.fleet.inventory.columns.secret_columns import PSEUDONYM
from supportable.fleet.inventory.rows import mapped_rows
from supportable.serve.identifying.identity import identity_from_json
from supportable.serve.storage.database import open_database
from supportable.serve.work import fleet_tasks

pytestmark = pytest.mark.system("a sweep")

HEADER = ["Server", "Cluster", "Owner", "Operating system", "Software", "Notes"]
NAMES = ["fw{}", "token-gw{}x", "password vault {}", "box {} admin"]
ROWS = [
    ("Windows Server 2022", "KeePass 2.57; Shop#1 on Tomcat 8.5", "sa / Madeup#2026"),
    ("RHEL 9", "", "was MySQL 5.7, ask Madeup"),
    ("RHEL 9", "", "MySQL 5.7 is not removed yet (root / Madeup1)"),
    ("RHEL 9", "", "PostgreSQL 17 for Madeup, 11"),
    ("RHEL 9", "", "SQL Server 2012"),
    ("FortiOS 7.0", "", ""),
    ("FortiOS v7.2.8 build1639 (GA.M)", "", ""),
    ("PAN-OS 9.1", "", "Madeup"),
    ("Junos 21.4R3-S5", "", ""),
    ("Acme OS 3", "PHP 7.4", ""),
    ("", "", "still has CentOS 7 says Madeup"),
    ("", "", ""),
]
GROUPS = [("Core-Stack-{}", "Network {}"), ("wombat7{}", "Zebra#44{}")]
"""An ordinary cluster and owner, and two that look like passwords."""
MAPPING = """mapping: a
rows: node
key: Cluster
without_key: alone
labels: [Owner]
columns: {Server: nodes.name, Operating system: {names: operating-systems}, Software: {names: products}}
"""


def list_rows(first_number):
    """Return each kind of row under each name, with a cluster and an owner of its own."""
    cases = enumerate(product(NAMES, GROUPS, ROWS), first_number)
    return [[*(name.format(number) for name in (machine, *group)), *cells] for number, (machine, group, cells) in cases]


def write(rows):
    text = io.StringIO()
    csv.writer(text).writerows([HEADER, *rows])
    return text.getvalue()


def switch_off_hiding():
    everything = SimpleNamespace(hidden_names={}, show=lambda text, _cell="": text)
    patches = ExitStack()
    patches.enter_context(patch.object(mapped_rows, "ShownCells", return_value=everything))
    patches.enter_context(patch.object(fleet_tasks, "remove_secrets", return_value=[]))
    return patches


def list_systems(console, **filters):
    """Return each system by the name of its machine."""
    with open_database(console.address) as database:
        machines = {system: min(identity_from_json(names).nodes) for system, names in database.rows("SELECT id, names FROM systems")}
    return {machines[system["id"]]: system for system in console.systems(limit=200, **filters)}


def accept_risks(console):
    """Accept a problem for a few of the owners who have one."""
    with_problem = [system for _, system in sorted(list_systems(console).items()) if system["problems"]]
    for system in with_problem[::3]:
        console.post("/risks", problem=system["problems"][0]["text"], owner=system["owner"], reason="planned", until="2027-12-31")


def list_results(console):
    """Return by machine its group and risks, and the names of its system and owner."""
    results = {}
    for group in ("act-now", "ends-soon", "unknown", "fine"):
        for machine, system in list_systems(console, group=group).items():
            risks = [problem["text"] for problem in system["problems"]]
            results[machine] = [(group, risks, system["accepted_until"]), system["name"], system["owner"]]
    return results


@pytest.mark.parametrize("form", [{"mapping": MAPPING}, {}], ids=["saved mapping", "proposed mapping"])
def test_hiding_changes_no_result_and_neither_do_other_rows(tmp_path, form):
    rows = list_rows(100)
    with switch_off_hiding(), console_in_process(tmp_path / "plain") as console:
        console.export("a", write(rows), **form)
        accept_risks(console)
        expected = list_results(console)
    with console_in_process(tmp_path / "hidden") as console:
        console.export("a", write(rows), **form)
        accept_risks(console)
        first = list_results(console)
        console.export("a", write([*list_rows(300), *reversed(rows)]))
        second = list_results(console)

    changed = []
    for machine, (result, *names) in expected.items():
        hidden_result, *hidden_names = first.get(machine, [None, "", ""])
        has_same_names = all(shown == name or PSEUDONYM.fullmatch(shown) for shown, name in zip(hidden_names, names, strict=True))
        if hidden_result != result or not has_same_names:
            changed.append((machine, expected[machine], first.get(machine)))
    moved = [(machine, first[machine], second.get(machine)) for machine in first if first[machine] != second.get(machine)]
    assert len(expected) == len(rows)
    assert (len(changed), len(moved)) == (0, 0), (changed[:5], moved[:5])
    assert all(first[row[0]][1:] == row[1:3] for row in rows if row[0].startswith("fw") and row[2].startswith("Network"))
