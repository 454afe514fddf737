"""No export stops the fleet commands, and each system gets the answer that `check` gives for its cells alone."""

import csv
import itertools
import json
import random
from pathlib import Path

import openpyxl
import pytest

from shipped import CACHE
from supportable.answer.judgement import Judgement
from supportable.answer.make import answer_of
from supportable.evidence.read import read_files
from supportable.fleet import judging
from supportable.fleet.engines.answers import AnswerCollector
from supportable.fleet.inventory.doubts import with_doubts
from supportable.policy.load import compiled_packs
from supportable.policy.question import PolicyQuery
from supportable.verdict.judge import judge

DAY = "2026-12-27"
SYSTEMS = [("Windows Server", "2012 R2"), ("Windows Server", "2022"), ("RHEL", "8.10"), ("RHEL", "7.9"), ("Ubuntu", "22.04")]
DATABASES = ["SQL Server 2014", "SQL Server 2022", "PostgreSQL 16", "Oracle 19c"]
TRUTHS = [("Y", "N"), ("TRUE", "FALSE"), ("yes", "no"), ("1", "0"), ("ja", "nein")]
KEYS = {"Hostname": "srv{}", "Application ID": "A-{}", "Asset #": "10{}", "name": "it's #{}: ü/%", "Ticket [ref]": "{}, x", None: ""}
FORMS = ("csv", "xlsx", "json")


@pytest.fixture(scope="module")
def packs():
    return compiled_packs(PolicyQuery(as_of=DAY, known=DAY, cache=CACHE))


def rows_of(chance: random.Random, key: str | None) -> list[dict[str, str]]:
    """Return rows with each combination of empty cells, full rows, rows that repeat a name, and a row without a name."""
    yes, no = chance.choice(TRUTHS)
    rows = []
    for number, filled in enumerate([*itertools.product((True, False), repeat=4), *[(True,) * 4] * 4]):
        cells = (*chance.choice(SYSTEMS), chance.choice(DATABASES), chance.choice((yes, no)))
        row = {name: cell * kept for name, cell, kept in zip(("OS", "OS Version", "Database", "Is Virtual"), cells, filled, strict=True)}
        rows.append({**({key: KEYS[key].format(number)} if key else {}), **row, "Cluster (Y/N)": no, "Backup": chance.choice((yes, no))})
    if key in ("Hostname", "name"):
        rows += [row | {"Database": ""} for row in chance.sample(rows, 3)]
    if key is not None:
        rows.append(rows[0] | {key: ""})
    chance.shuffle(rows)
    return rows


def save(rows: list[dict[str, str]], path: Path) -> None:
    table = [list(rows[0]), *(list(row.values()) for row in rows)]
    if path.suffix == ".json":
        path.write_text(json.dumps([{name: cell for name, cell in row.items() if cell} for row in rows]), encoding="utf-8")
    elif path.suffix == ".csv":
        with path.open("w", encoding="utf-8", newline="") as file:
            csv.writer(file).writerows(table)
    else:
        book = openpyxl.Workbook()
        wider = [[f"Cost {column}" for column in range(12)], list(range(12))]
        for title, lines in {"Costs": wider, "Servers": table, "Notes": [["Draft"], ["Do not share"]]}.items():
            sheet = book.create_sheet(title)
            for line in lines:
                sheet.append(line)
        book.save(path)


def checked_alone(rows: list[dict[str, str]], packs):
    """Return the answer for a deployment file with the cells of one system's rows."""
    cells = {name: cell for row in rows for name, cell in row.items() if cell}
    system = f"{cells['OS']} {cells.get('OS Version', '')}".strip() if "OS" in cells else None
    node = {"name": "(1)", "os": system, "virtual": cells.get("Is Virtual")}
    file = {"deployment": "alone", "workload": cells.get("Database"), "nodes": {"partial": True, "items": [node]}}
    deployment = read_files({"alone.json": json.dumps(file).encode()}).deployment
    return answer_of(Judgement(deployment=deployment, verdicts=judge(deployment, packs), as_of=DAY, known=DAY))


@pytest.mark.system("judges a fleet by all packs")
@pytest.mark.swept(sample=4)
@pytest.mark.parametrize(("seed", "key"), list(enumerate([*KEYS, *reversed(KEYS)])))
def test_each_system_gets_the_answer_of_its_cells_alone(seed, key, packs, tmp_path):
    """With empty cells, odd keys, truth words, repeated names and several sheets; through the saved mapping and without one."""
    rows, path = rows_of(random.Random(seed), key), tmp_path / f"export.{FORMS[seed % len(FORMS)]}"
    save(rows, path)
    question = judging.FleetQuestion(str(path))
    if seed % 2:
        question = question._replace(mapping=tmp_path / "mapping.yaml")
        question.mapping.write_text(judging.start_mapping(str(path)), encoding="utf-8")

    collector = AnswerCollector(packs, DAY)
    with judging.opened_fleet(question) as (fleet, _):
        for batch in with_doubts(fleet):
            collector.take(batch)
        skipped = fleet.report().rows_set_aside

    by_name: dict[str, list[dict[str, str]]] = {}
    for number, row in enumerate(rows, 1):
        by_name.setdefault(row[key] if key else f"row {number}", []).append(row)
    assert skipped == len(by_name.pop("", []))
    found = {name: (answer.status, answer.headline) for name, answer in collector.by_key().items()}
    for number in (number for number, row in enumerate(rows, 1) if key and not row[key]):
        status, _ = found.pop(f"row {number}" if path.suffix == ".json" else f"line {number + 1}")
        assert status == "open"
    alone = {name: checked_alone(own, packs) for name, own in by_name.items()}
    assert set(found.items()) ^ {(name, (answer.status, answer.headline)) for name, answer in alone.items()} == set()
