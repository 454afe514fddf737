"""What a record of unsettled input does to an answer."""

import json

import pytest

from supportable import Advisor, read_files
from supportable.facts.fact import THIS_MACHINE, Source, UnclearInput
from supportable.facts.snapshot import restore_snapshot, snapshot_of

DAY = "2026-12-30"
FENCING = "cluster.fencing_enabled"
SYSTEM = "nodes.os.release"
PACEMAKER = "cluster: Pacemaker\nos: RHEL 9\nnodes: 3\n"
DAG = "workload: Exchange SE\ntopology: DAG\nos: Windows Server 2022\nnodes: 3\n"
PLACE = Source("other.txt", 7)
UNREAD = UnclearInput((FENCING,), "the properties are cut off", PLACE)


def half_read(field, value, **more):
    return UnclearInput((field,), "was not fully understood", PLACE, ((field, value),), "some words", **more)


def read(text, record):
    return read_files({"a.yaml": text}).deployment._replace(unclear_inputs=(record,))


def answer(deployment):
    return Advisor().check(deployment, as_of=DAY).answer


@pytest.mark.parametrize(
    ("text", "record"),
    [(PACEMAKER, UNREAD), (PACEMAKER, half_read(FENCING, False)), (DAG, half_read(SYSTEM, "windows-server-2019", item=THIS_MACHINE))],
)
def test_a_doubt_withholds_the_yes_and_makes_no_finding(text, record):
    found = answer(read(text, record))
    assert (found.status, found.findings) == ("open", ())
    assert "other.txt:7" in found.headline
    assert "open" in {row.status for row in found.stack}
    assert not any(record.fields[0] in assumption.fields for assumption in found.assumed)


@pytest.mark.parametrize("record", [UNREAD, half_read(FENCING, False)])
@pytest.mark.parametrize(("value", "status"), [("yes", "supported"), ("no", "not-supported")])
def test_a_plain_statement_settles_it(record, value, status):
    assert answer(read(f"{PACEMAKER}{FENCING}: {value}\n", record)).status == status


def test_a_fact_from_the_same_words_does_not_settle_it():
    text = f"{PACEMAKER}{FENCING}: yes\n"
    (source,) = read(text, UNREAD).fact(FENCING).sources
    assert answer(read(text, half_read(FENCING, False)._replace(source=source))).status == "open"


@pytest.mark.parametrize(("text", "record"), [(DAG, UNREAD), (DAG, half_read(FENCING, False)), (PACEMAKER, half_read(FENCING, True))])
def test_what_can_fail_no_rule_costs_nothing(text, record):
    assert answer(read(text, record)).status == "supported"


def test_a_record_is_stored_with_its_deployment():
    deployment = read(PACEMAKER, half_read(FENCING, False))
    assert restore_snapshot(json.loads(json.dumps(snapshot_of(deployment)))).unclear_inputs == deployment.unclear_inputs


def test_no_default_stands_in_for_a_value_that_was_not_recognised():
    found = answer(read_files({"a.yaml": f"{DAG}witness: Zork\n"}))
    assert found.status == "open" and found.questions[0].fields == ("cluster.witness.kind",)
    assert not any("cluster.witness.kind" in assumption.fields for assumption in found.assumed)
