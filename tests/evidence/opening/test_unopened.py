"""A file that was not opened is never good news, unless it cannot be evidence."""

import gzip
import json
from pathlib import Path

import pytest

from support_archives import CIB, COROSYNC, packed
from supportable import Advisor, read_files
from supportable.serve.sources.changes import revert_step
from supportable.serve.storage.knowledge import StoredEvidence, evidence_from_json, evidence_to_json
from supportable.serve.use_cases.merging import add_evidence, apply_answers

DAY = "2026-12-30"
SHOP = {"shop.yaml": "os: RHEL 9\ncluster: Pacemaker\n"}
SEVEN_ZIP = b"7z\xbc\xaf\x27\x1c" + bytes(600)


def check(system):
    return Advisor().check(system, as_of=DAY).answer


def store(known):
    return evidence_from_json(evidence_to_json(known))


def test_an_archive_inside_an_archive_is_named_with_the_reason():
    answer = check(Path(__file__).parents[2] / "inputs" / "unopened" / "nested.zip")
    assert answer.status == "open"
    assert "shop1.zip` was skipped (a zip archive inside an archive" in answer.headline
    assert not any("fenc" in assumption.condition for assumption in answer.assumed)


@pytest.mark.parametrize(
    ("name", "data"), [("sos.7z", SEVEN_ZIP), ("cib.xml.gz", gzip.compress(CIB)), ("cib.xml", CIB[:110]), ("cib.xml", b"")], ids=range(4)
)
def test_the_headline_names_a_file_that_may_hold_the_configuration(name, data):
    answer = check(read_files({**SHOP, name: data}))
    assert answer.status == "open" and f"`{name}`" in answer.headline


@pytest.mark.parametrize("name", ["messages.1.gz", "pacemaker.log-20261201.gz", "logs.7z", "design.docx"])
def test_a_log_or_a_document_costs_nothing(name):
    answer = check(read_files({**SHOP, "more.zip": packed("zip", {name: SEVEN_ZIP})}))
    assert (answer.status, answer.evidence.other_unread_names) == ("supported", (name,))


def test_other_input_makes_up_for_it():
    files = {"shop.yaml": SHOP["shop.yaml"] + "fencing: yes\n", "corosync.conf": COROSYNC, "other.7z": SEVEN_ZIP}
    assert check(read_files(files)).status == "supported"


def test_the_console_keeps_the_doubt_until_it_is_answered_or_undone():
    before = store(StoredEvidence(read_files(SHOP)))
    after = store(add_evidence(before, StoredEvidence(read_files({"cib.xml": CIB[:110]})), {}, machine="", fewer=False))
    later = store(apply_answers(after, {"nodes.virtual": False}))

    assert check(later.reading).status == "open"
    assert check(store(apply_answers(later, {"cluster.fencing_enabled": True})).reading).status == "supported"
    assert check(revert_step(later, before=before, after=after).reading).status == "supported"


def test_a_failed_item_that_an_earlier_version_stored_keeps_its_effect():
    plain = json.loads(evidence_to_json(StoredEvidence(read_files(SHOP))))
    plain["lost"] = [["a", "b/MANIFEST.json", "", [["cib.xml", "no connection", "Start it.", "pacemaker", "cluster.fencing_enabled"]]]]
    answer = check(store(evidence_from_json(json.dumps(plain))).reading)
    assert answer.headline == "More information needed: The cluster's configuration could not be read (no connection). Start it"
