"""Every real evidence file gives facts or is listed as unread with a reason, and none causes a crash."""

import time

import pytest

from prerequisites import EVIDENCE, needs_evidence
from supportable.evidence.read import read_evidence, read_unmerged

FILES = sorted(path for path in EVIDENCE.rglob("*") if path.is_file()) if EVIDENCE.is_dir() else []
KNOWN_FORMATS = {
    "css-exchange/healthchecker-output": 2,
    "css-exchange/setup-logs": 16,
    "pacemaker/cib-2.1.9": 100,
    "pacemaker/cib-head-fencing-names": 20,
    "pacemaker/crm_mon-xml": 15,
    "crmsh/crm-report-sles15sp1": 6,
    "insights-core": 15,
    "trento-agent": 10,
    "facterdb": 11,
    "ansible-cmdb": 1,
}


@pytest.mark.sampled(one_in=10)
@needs_evidence
@pytest.mark.parametrize("file", FILES, ids=[str(path.relative_to(EVIDENCE)) for path in FILES])
def test_every_file_is_read_or_listed_with_a_reason(file):
    """A file gives facts or is listed in `unread` with a reason, within seconds."""
    started = time.monotonic()
    reading = read_evidence([file])

    assert len(reading.read) + len(reading.unread) == 1
    assert all(skipped.reason and "report this as a bug" not in skipped.reason for skipped in reading.unread)
    assert time.monotonic() - started < 30


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize(("folder", "count"), KNOWN_FORMATS.items())
def test_supported_formats_are_read(folder, count, evidence_folder):
    """Each folder in a supported format has at least the expected number of files read."""
    reading = read_unmerged([evidence_folder / folder])

    assert len(reading.read) >= count, reading.unread


@pytest.mark.system("reads large or many inputs")
def test_the_entire_folder_can_be_read_at_once(evidence_folder):
    """With all evidence as one input, every loose file is read or listed, and its many clusters are not merged."""
    reading = read_evidence([evidence_folder])

    loose = [file for file, _ in reading.read + reading.unread if "/crm-report-" not in file]
    assert len(loose) == sum("/crm-report-" not in str(file) for file in FILES)
    assert "more than one cluster" in reading.unread[0].reason and reading.deployment.values == {}
