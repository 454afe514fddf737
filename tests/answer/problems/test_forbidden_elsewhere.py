"""Disabled fencing is a warning where this system's vendors have no rule on it."""

import json

import pytest

from answer.systems import DAY
from schema_checks import validator
from shipped import CACHE
from supportable.answer.steps import qualifiers
from supportable.checking.check import check
from supportable.report.rendering import render

WARNING = "Warning: Fencing (STONITH) is disabled"


@pytest.fixture
def checked(tmp_path):
    def run(system, settings="fencing_enabled: false", more=""):
        path = tmp_path / "cluster.yaml"
        path.write_text(f"os: {system}\nnodes: 2\ncluster: {{service: pacemaker, {settings}}}\n{more}")
        return check([path], as_of=DAY, known=DAY, cache=CACHE)

    return run


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize("more", ["", "workload: PostgreSQL 11", "hypervisor: ESXi 6.7"])
@pytest.mark.parametrize("system", ["Debian 12", "Debian 13", "Oracle Linux 9", "AlmaLinux 10", "Rocky Linux 9", "Zorblix 3"])
def test_the_warning_changes_no_status_and_its_opposite_is_not_assumed(checked, monkeypatch, system, more):
    """The answer differs from one without the warning only in its words."""
    answer = checked(system, more=more).answer
    monkeypatch.setattr(qualifiers, "try_settings_elsewhere", lambda *_: ())
    without = checked(system, more=more).answer

    assert answer.headline.endswith(WARNING) and "Red Hat, SUSE and Canonical forbid" in answer.notes[0]
    assert (answer.status, answer.findings, answer.involved) == (without.status, without.findings, without.involved)
    assert [entry.text for entry in answer.assumed if "fenced" in entry.text or "fencing is" in entry.text] == []


@pytest.mark.parametrize(
    ("system", "settings", "expected"),
    [
        ("RHEL 9", "fencing_enabled: false", 0),
        ("Debian 13", "fencing_enabled: true, fencing_devices: 2", 0),
        ("Debian 13", "transport: udpu, links: 2, resilient_storage: true", 0),
        ("Debian 13", "fencing_enabled: false, fencing_devices: 0, sbd: false", 1),
        ("Debian 13", "fencing_enabled: true, fencing_devices: 0, sbd: false, watchdog_fencing: false", 1),
        ("Ubuntu 24.04", "startup_fencing: false", 0),
        ("Ubuntu 24.04", "knet_transport: sctp, transport: knet", 0),
    ],
)
def test_only_a_cluster_that_cannot_fence_gets_a_warning(checked, system, settings, expected):
    """A setting that no pack marks, or that only follows from another fault, gets none."""
    assert len(checked(system, settings).answer.forbidden_elsewhere) == expected


@pytest.mark.system("writes several full reports")
@pytest.mark.parametrize("form", ["text", "json", "markdown", "html", "sarif", "junit"])
def test_every_format_warns_and_promises_no_validity_below_a_failure(checked, form):
    """The warning is in each report, and no "valid until" stands beside an ended system."""
    judgement = checked("Debian 12", more="workload: PostgreSQL 15")
    report = render(judgement, form, width=300, full=False)

    assert judgement.answer.until and WARNING in report and "Valid until" not in report
    if form == "json":
        validator("verdict").validate(json.loads(report))


def test_the_result_of_a_plan_keeps_the_warning(checked, tmp_path, command):
    """An upgrade does not switch fencing on."""
    checked("Debian 12")
    plan = " ".join(command("plan", tmp_path / "cluster.yaml", "--as-of", DAY).stdout.split())

    assert WARNING in plan.partition("Result ")[2]


@pytest.mark.parametrize("setting", ["storage_spaces_direct: false", "geographically_dispersed: true", "components_certified: false"])
def test_a_vendor_of_the_system_does_not_warn_with_a_rule_for_its_other_products(tmp_path, setting):
    """Microsoft's rules for Azure Local say nothing about a DAG on Windows Server."""
    path = tmp_path / "cluster.yaml"
    path.write_text(f"workload: Exchange SE\nos: Windows Server 2022\nnodes: 2\ncluster: {{service: mscs, {setting}}}\n")

    assert not check([path], as_of=DAY, known=DAY, cache=CACHE).answer.forbidden_elsewhere


def test_a_setting_with_a_warning_is_not_called_unchecked(checked):
    answer = checked("Debian 11", more="hypervisor: ESXi 6.7").answer
    assert answer.headline.endswith(WARNING)
    assert "cluster.fencing_enabled" in answer.not_judged
    assert not answer.unchecked_items
