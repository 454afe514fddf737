"""The result in the data files of cluster validations, and which run counts.

The elements, the bits and the words `Fail` and `Not Applicable` follow Microsoft's module AzStackHci.EnvironmentChecker.
"""

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from supportable import read_evidence
from supportable.evidence.merging import merge_deployments
from supportable.evidence.read import read_files
from supportable.facts.deployment import Deployment
from supportable.facts.fact import ABSENT
from windows_samples import VALIDATION_RESULT

DATA = """<?xml version="1.0" encoding="utf-8"?>
<Report><Channel><ValidationResult><Value><![CDATA[{}]]></Value></ValidationResult></Channel></Report>
"""
TEST = "<Channel><SummaryChannel/><Title><Value>{}</Value></Title><ResultDescription><Value>{}</Value></ResultDescription></Channel>"
CODES = {"passed": (1, 3, 65), "passed-with-warnings": (9, 11, 73), "failed": (4, 5, 7, 13), None: (0, 8, 33, "", "x")}
NO_REPORT = b'<Objs><Obj><TN><T>Supportable.NoObjects</T></TN><MS><S N="Command">validation</S></MS></Obj></Objs>'


def run(day: int, code: int | str, time: str = "", **tests: str) -> bytes:
    """Return a run in March, as the collector saves it."""
    text = DATA.format(code).replace("<Report>", f'<Report FileName="Validation Data" FileDate="2026-03-0{day}{time}">')
    return text.replace("</Channel>", "".join(TEST.format(*test) for test in tests.items()) + "</Channel>").encode()


def read(*files: bytes) -> Deployment:
    return read_files({f"{number}.xml": data for number, data in enumerate(files)}).deployment


def outcome(deployment: Deployment) -> tuple[object, ...]:
    """Return the known ones of the result, the date and the report."""
    fields = ("cluster.validation", "cluster.validated_on", "cluster.validation_report")
    return tuple(deployment.values[field] for field in fields if field in deployment.values)


SERVICES = {"Validate Required Services": "Success"}
MAIN_TESTS = {"Validate Network Communication": "Success", "Validate Disk Failover": "Not Applicable", **SERVICES}
BIOS = {"List BIOS Information": "Success"}
FAILED = run(1, 7, Network="Failed", Disks="Failed", Drivers="Success", **SERVICES)
STILL_FAILED, PASSED = ("failed", "2026-03-01"), ("passed", "2026-03-03")
HISTORIES = {
    "a complete run clears all": ([FAILED, run(3, 1)], PASSED),
    "the newest failed": ([run(1, 1), run(3, 5)], ("failed", "2026-03-03")),
    "other tests": ([FAILED, run(3, 3, Drivers="Success")], STILL_FAILED),
    "one of two": ([FAILED, run(3, 3, Network="Success", Disks="Not Applicable")], STILL_FAILED),
    "one after the other": ([FAILED, run(2, 3, Network="Success"), run(3, 3, Disks="Success")], PASSED),
    "the failed tests are unknown": ([run(1, 5), run(3, 3, Network="Success")], STILL_FAILED),
    "another language, some tests": ([run(1, 7, A="x", B="y"), run(3, 3, A="x")], STILL_FAILED),
    "another language, all tests": ([run(1, 7, A="x", B="y"), run(3, 3, A="x", B="x")], (ABSENT,)),
    "the main categories": ([run(3, 3, **MAIN_TESTS)], PASSED),
    "a single test": ([run(3, 3, **BIOS)], (ABSENT,)),
    "a single test, and none unselected": ([run(3, 1, **BIOS)], (ABSENT,)),
    "a single test with its report": ([run(3, 3, **BIOS), run(3, "", "T10:00:00")], (ABSENT,)),
    "a single test renews no validation": ([run(3, 1), run(4, 3, **BIOS)], PASSED),
    "a single test that failed": ([run(1, 7, Network="Failed")], STILL_FAILED),
    "a single test that passed at last": ([run(1, 7, Network="Failed"), run(3, 3, Network="Success")], (ABSENT,)),
    "disks were only listed": ([run(3, 3, Network="Success", **SERVICES, **{"List Disks": "Success"})], (ABSENT,)),
    "cancelled after a failure": ([FAILED, run(3, 17, Network="Success", Disks="Success")], STILL_FAILED),
    "cancelled after a pass": ([run(3, 1), run(4, 20)], PASSED),
    "only cancelled": ([run(3, 17), NO_REPORT], (ABSENT,)),
    "no node has one": ([NO_REPORT, NO_REPORT], (ABSENT,)),
    "one node has one": ([NO_REPORT, run(3, 1)], PASSED),
    "later that day": ([run(3, 5, "T09:00:00"), run(3, 1, "T10:00:00")], PASSED),
    "not known to be later": ([run(1, 5), run(1, 1, "T10:00:00")], STILL_FAILED),
    "a failure without a date": ([DATA.format(5).encode(), run(3, 1)], ("failed",)),
    "the report of the same run": ([run(3, 1), run(3, "", "T10:00:00")], PASSED),
    "a newer unread report": ([run(1, 1), run(3, "")], ("2026-03-03", "Validation Data")),
    "an unread report clears nothing": ([FAILED, run(3, "")], STILL_FAILED),
}


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_a_finished_run_without_a_failure_passes(tmp_path, encoding):
    """A run that did not finish, or has an unknown bit, is named as not read."""
    file = tmp_path / "Validation Data 1.xml"
    tests = "".join(TEST.format(*test) for test in MAIN_TESTS.items())
    for result, codes in CODES.items():
        for code in codes:
            file.write_text(DATA.format(code).replace("</Channel>", f"{tests}</Channel>"), encoding)
            reading = read_evidence([file])

            assert (reading.deployment.values.get("cluster.validation"), bool(reading.unread)) == (result, result is None), code


@pytest.mark.parametrize("history", HISTORIES)
def test_the_newest_run_counts_unless_it_leaves_a_failure(history):
    """The order of the files does not matter."""
    files, expected = HISTORIES[history]

    assert outcome(read(*files)) == outcome(read(*reversed(files))) == expected


def test_nodes_that_report_separately_give_the_newest_run_but_lose_no_failure():
    """A server keeps facts and not single tests, so a failure and another node's later pass disagree."""
    assert outcome(merge_deployments([read(NO_REPORT), read(run(3, 1)), read(run(1, 9))])) == PASSED
    assert outcome(merge_deployments([read(run(1, 1)), read(FAILED), read(NO_REPORT)])) == STILL_FAILED
    assert merge_deployments([read(FAILED), read(run(3, 3, **MAIN_TESTS))]).fact("cluster.validation").disputed


def test_printed_unselected_tests_matter_only_if_chosen_or_after_a_failure():
    """Published transcripts of a plain `Test-Cluster` have `HadUnselectedTests, ClusterConditionallyApproved`."""
    plain = VALIDATION_RESULT.replace(b"ClusterCond", b"HadUnselectedTests, ClusterCond")
    failed = VALIDATION_RESULT.replace(b"reported some warnings", b"failed")

    assert outcome(read(plain)) == ("passed-with-warnings", "2026-02-03")
    assert outcome(read(failed + plain)) == outcome(read(b"PS C:\\> Test-Cluster -Ignore Storage\n" + plain)) == ()


@settings(max_examples=60, deadline=None)
@given(st.integers(0, len(FAILED)), st.integers(0, 40), st.sampled_from([b"", b"<", b"\xff", b"<Value/>", b'"', b"\n"]))
def test_a_damaged_failure_never_becomes_a_pass(at, length, piece):
    """Nothing is raised either."""
    assert read(FAILED[:at] + piece + FAILED[at + length :]).values.get("cluster.validation") in (None, "failed")
