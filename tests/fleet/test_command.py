"""Fleet commands give each deployment the same verdict as `check`, and write their output table completely or not at all."""

import csv
import json
import os
import resource
import subprocess
import sys
from collections import Counter
from pathlib import Path

import pytest

from deciding_once import Searches
from sample_fleet import MAPPING, write_sample
from shipped import shipped_packs
from supportable.facts.conditions import conjuncts
from supportable.facts.deployment import derive
from supportable.facts.truth import FALSE
from supportable.fleet.inventory.formats.opening import open_inventory
from supportable.fleet.inventory.mapping.load import load_mapping
from supportable.fleet.inventory.normalise import MappedFleet
from supportable.fleet.judging import FleetQuestion, check_fleet
from supportable.fleet.rows.normal_form import KEY, deployment_of_row
from supportable.policy.engine.compile import CODE_UNKNOWN
from supportable.policy.engine.evaluate import evaluate
from supportable.policy.load import prepare
from supportable.verdict.judge import judge
from supportable.verdict.pack_runs import outcome_of


@pytest.fixture(scope="module")
def inventory(tmp_path_factory) -> tuple[Path, Path]:
    """A sample inventory, and its mapping."""
    return write_sample(tmp_path_factory.mktemp("fleet"))


@pytest.mark.system("judges a fleet by all packs")
@pytest.mark.parametrize("documents", [("KB810986",), ()], ids=["one-document", "all-documents"])
def test_every_deployment_matches_the_reference_evaluator(inventory, documents, tmp_path, sweep):
    """Each row has the same level, worst and best levels, and failing and unknown requirements, given its stated and derived facts."""
    table, mapping = inventory
    fleet_question = FleetQuestion(str(table), mapping, documents, (), "2026-11-25", "2026-11-25", searches=8, alone=False)
    found = check_fleet(fleet_question, tmp_path / "out.jsonl", lambda _: None, None)
    rows = {(row[KEY], row["issuer"]): row for row in map(json.loads, (tmp_path / "out.jsonl").read_text().splitlines())}
    compiled = prepare(shipped_packs(), documents, "2026-11-25", "2026-11-25")
    requiring = [prepared.pack.issuer for prepared in compiled if any(clause.kind == "requirement" for clause in prepared.pack.clauses)]
    # LINBIT has only topic rules, and a level in the stack of a system with DRBD.
    with_topic_rules = [] if documents else ["linbit"]
    counted: dict[str, Counter[str]] = {issuer: Counter() for issuer in (*requiring, *with_topic_rules)}
    searched, searches = 0, Searches()

    with open_inventory(str(table)) as opened:
        plain = [row for batch in MappedFleet(opened, load_mapping(mapping)) for row in batch.to_pylist()]

    assert len(plain) == 300
    assert len(rows) == 300 * len(counted)
    chosen = plain if documents else sweep.of(plain, sample=15, key=lambda row: row[KEY])
    deployments = map(derive, map(deployment_of_row, chosen))
    for deployment, verdict in ((facts, verdict) for facts in deployments for verdict in judge(facts, compiled)):
        if verdict.issuer not in counted:
            assert not verdict.applies
            continue
        row = rows[deployment.name, verdict.issuer]
        unknown = [name for prepared in compiled if prepared.pack.issuer == verdict.issuer for name in _unknown(prepared.pack, deployment)]
        assert row["level"] == (verdict.level.word if verdict.level is not None else None)
        assert (row["worst"], row["best"]) == tuple(level.word if level is not None else None for level in (verdict.worst, verdict.best))
        failed = [finding.clause.id for finding in verdict.findings if finding.clause.kind == "requirement" and finding.outcome == "false"]
        assert row["failed"] == failed
        assert row["unknown"] == unknown
        # NULL: it was not searched for, or the search was given up.
        if row["deciding"] is not None:
            assert row["deciding"] == ([] if verdict.decided else [_slot(slot) for slot in searches.slots(verdict)])
            searched += not verdict.decided
        counted[verdict.issuer]["silent" if not verdict.applies else verdict.level.word if verdict.level is not None else "undecided"] += 1
    if len(chosen) < len(plain):
        return
    assert searched >= 8
    assert {issuer.issuer: {level: count for level, count in issuer.levels.items() if count} for issuer in found.issuers} == counted


def _unknown(pack, deployment) -> list[str]:
    """Return the requirements that the reference evaluator leaves unknown. Only those that may apply are evaluated in full."""
    matrices = {matrix.id: matrix for matrix in pack.matrices}
    requirements = [clause for clause in pack.clauses if clause.kind == "requirement"]
    remembered = {}

    def is_false(condition) -> bool:
        if id(condition) not in remembered:
            remembered[id(condition)] = evaluate(condition, deployment, matrices).truth is FALSE
        return remembered[id(condition)]

    possible = (clause for clause in requirements if not any(map(is_false, conjuncts(clause.applies))))
    return [clause.id for clause in possible if outcome_of(clause, deployment, pack.matrices) == CODE_UNKNOWN]


def _slot(slot: tuple[str, str | None]) -> str:
    return slot[0] if slot[1] is None else f"{slot[0]} of {slot[1]}"


@pytest.mark.system("judges a fleet by all packs")
def test_explain_agrees_with_check(inventory, command, tmp_path):
    """The level that `fleet explain` gives one deployment is the one in the table."""
    table, mapping = inventory
    done = command("fleet", "check", table, "--mapping", mapping, "--document", "KB810986", "-o", tmp_path / "out.csv")
    assert done.returncode == 10, done.stderr
    with (tmp_path / "out.csv").open() as stream:
        rows = {row[KEY]: row for row in csv.DictReader(stream)}

    for key in ("c0", "c7", "c123"):
        shown = command("fleet", "explain", table, key, "--mapping", mapping, "--document", "KB810986", "--format", "json")
        assert json.loads(shown.stdout)["verdicts"][0]["level"] == (rows[key]["level"] or None)


def test_the_summary_lists_unrecognised_values(inventory, command):
    """Levels add up to the deployments, unrecognised values have counts, and the next fact to collect has its share."""
    table, mapping = inventory
    done = command("fleet", "check", table, "--mapping", mapping, "--document", "KB810986", "--format", "json", "--deciding")
    summary_json = json.loads(done.stdout)

    assert sum(summary_json["issuers"][0]["levels"].values()) == summary_json["deployments"] == 300
    assert [name["text"] for name in summary_json["unknown_names"]] == ["Xchange"]
    assert summary_json["issuers"][0]["decides_alone"][0]["deployments"] > 0
    assert summary_json["issuers"][0]["undecided_searched"] == summary_json["issuers"][0]["levels"]["undecided"]


@pytest.mark.system("judges a fleet by all packs")
def test_parquet_has_the_same_rows_as_json_lines(inventory, tmp_path):
    """The output format does not affect the results."""
    import pyarrow.parquet as pq

    table, mapping = inventory
    fleet_question = FleetQuestion(str(table), mapping, ("KB810986",), (), "2026-11-25", "2026-11-25")
    for name in ("out.parquet", "out.jsonl"):
        check_fleet(fleet_question, tmp_path / name, lambda _: None, None)

    lines = [json.loads(line) for line in (tmp_path / "out.jsonl").read_text().splitlines()]
    assert pq.read_table(tmp_path / "out.parquet").to_pylist() == lines


@pytest.mark.system("judges a fleet by all packs")
def test_bad_input_gives_a_clear_error_and_writes_nothing(inventory, command, tmp_path):
    """Covers a missing column, an unknown field, a wrong extension and a missing inventory."""
    table, mapping = inventory
    wrong = tmp_path / "wrong.yaml"
    for text, part in (
        (MAPPING.replace("host: nodes", "hots: nodes"), "hots"),
        (MAPPING.replace("workload.service_pack", "workload.servicepack"), "wrong.yaml:"),
        ("", "wrong.yaml"),
    ):
        wrong.write_text(text)
        done = command("fleet", "check", table, "--mapping", wrong, "-o", tmp_path / "out.csv")
        assert done.returncode in (1, 2) and part in done.stderr and "Traceback" not in done.stderr, done.stderr
    for arguments, part in (((table, "-o", tmp_path / "out.ods"), "extension"), ((tmp_path / "none.csv",), "none.csv")):
        done = command("fleet", "check", *arguments, "--mapping", mapping)
        assert done.returncode in (1, 2) and part in done.stderr and "Traceback" not in done.stderr, done.stderr

    assert sorted(path.name for path in tmp_path.iterdir()) == ["wrong.yaml"]


INTERRUPTED = """
import signal
from supportable.cli import run
from supportable.fleet import judging
from supportable.fleet.inventory.formats.workspace import Workspace

def endless(_):
    closed, room = Workspace(), Workspace()
    closed.close()
    query = room.connection.sql("SELECT sum(hash(range)) FROM range(1000000000000000)")
    # What Ctrl-C does, once the query has worked for a while.
    signal.signal(signal.SIGVTALRM, signal.getsignal(signal.SIGINT))
    signal.setitimer(signal.ITIMER_VIRTUAL, 0.1)
    with room:
        query.fetchall()

signal.signal(signal.SIGINT, signal.default_int_handler)
judging.start_mapping = endless
run()
"""


@pytest.mark.system("starts slow processes")
def test_an_interrupted_query_ends_with_one_line(inventory):
    """Ctrl-C during a DuckDB query is reported like any other interruption."""
    done = subprocess.run([sys.executable, "-c", INTERRUPTED, "fleet", "init", inventory[0]], capture_output=True, text=True, timeout=120)

    assert (done.returncode, done.stderr) == (130, "supportable: interrupted\n")


@pytest.mark.system("starts slow processes")
def test_a_full_disk_leaves_no_partial_table(inventory, tmp_path):
    """The command exits with 1 without a traceback, and removes what it had written."""
    table, mapping = inventory
    line = [sys.executable, "-m", "supportable", "fleet", "check", table, "--mapping", mapping, "-o", tmp_path / "out.csv"]
    line += ["--document", "KB810986"]
    environment = {**os.environ, "TMPDIR": str(tmp_path.parent)}

    done = subprocess.run(
        line, env=environment, capture_output=True, text=True, preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (4096, 4096))
    )

    assert done.returncode == 1 and "Traceback" not in done.stderr, done.stderr
    assert list(tmp_path.iterdir()) == []
