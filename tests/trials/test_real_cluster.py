"""The lab of `examples/lab-counter` on a real Pacemaker cluster: a fault of the failover, and a fault of the service itself."""

import datetime
import os
import subprocess
import sys
from pathlib import Path

import pytest

from real_cluster import SYSTEM, alone, cluster_script
from supportable.trials.lab_file import read_lab
from supportable.trials.perform import perform
from supportable.trials.trial import APPEARED, NOT_APPEARED
from trial_folders import changed_evidence

EXAMPLE = Path(__file__).parents[2] / "examples" / "lab-counter"


def utc_now() -> str:
    """The time, as a journal records it."""
    return datetime.datetime.now(datetime.UTC).strftime("%Y-%m-%dT%H:%M:%SZ")


@pytest.fixture
def one_at_a_time(monkeypatch):
    """Serialise runs of the example on this machine and clean up afterwards, because it uses fixed addresses and folders."""
    monkeypatch.setenv("PATH", f"{Path(sys.executable).parent}:{os.environ['PATH']}:{SYSTEM}")
    with alone():
        yield
        for kind in ("cluster", "alone"):
            command = [EXAMPLE / "lab", kind, "down"]
            subprocess.run(command, env={**os.environ, "LAB_STATE": f"/tmp/lab-counter-{kind}"}, capture_output=True, timeout=60)


@pytest.fixture
def cluster(monkeypatch, one_at_a_time):
    """Point the example to the script that starts the real cluster."""
    monkeypatch.setenv("SUPPORTABLE_LAB_CLUSTER", str(cluster_script()))


@pytest.mark.system("starts slow processes")
@pytest.mark.parametrize(("file", "outcome"), [("lab.yaml", NOT_APPEARED), ("lab-own-fault.yaml", APPEARED)])
def test_without_a_cluster_only_the_service_fault_appears(file, outcome, one_at_a_time, tmp_path):
    """This runs the reference environment of each lab file, which needs neither root nor a cluster."""
    lab = read_lab(EXAMPLE / file)
    alone = lab._replace(environments=tuple(environment for environment in lab.environments if environment.role == "reference"))
    trials = perform(alone, tmp_path, lambda _, outcomes: len(outcomes) >= 2, lambda _: None, utc_now)

    assert [trial.outcome for trial in trials] == [outcome] * 2, trials


@pytest.mark.system("needs Pacemaker")
@pytest.mark.xdist_group("real-clusters")
@pytest.mark.parametrize(
    ("file", "in_the_cluster", "alone"), [("lab.yaml", APPEARED, NOT_APPEARED), ("lab-own-fault.yaml", APPEARED, APPEARED)]
)
def test_a_failover_fault_appears_only_in_the_cluster_and_a_service_fault_in_both(file, in_the_cluster, alone, cluster, tmp_path):
    """Three trials in each environment have the same outcome every time, and their saved output is unmodified."""
    progress_reports = []
    trials = perform(read_lab(EXAMPLE / file), tmp_path, lambda _, outcomes: len(outcomes) >= 3, progress_reports.append, utc_now)

    reasons = [trial.reason for trial in trials if trial.reason] + [report.sentence for report in progress_reports if report.sentence]
    found = {name: [trial.outcome for trial in trials if trial.environment == name] for name in ("subject", "reference")}
    assert found == {"subject": [in_the_cluster] * 3, "reference": [alone] * 3}, reasons
    assert reasons == []
    assert changed_evidence(tmp_path, trials) == () and all(trial.evidence for trial in trials)
    moved = [
        (tmp_path / file.file).read_text()
        for trial in trials
        if trial.environment == "subject"
        for file in trial.evidence
        if "trigger.stdout" in file.file
    ]
    assert len(moved) == 3 and all("failover from node" in output for output in moved)
