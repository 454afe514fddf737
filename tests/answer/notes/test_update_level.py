"""What a build shows: the update level, a preview, a trial edition, the age of Azure Local. The expected results are model-labelled."""

import shutil
from pathlib import Path
from textwrap import wrap

import pytest

from supportable import Advisor, read_evidence
from supportable.answer.notes.update_level import find_update_level
from supportable.evidence.plain_values import deployment_from
from supportable.facts.builds import CUMULATIVE_UPDATE, Build, builds_by_release, dotted
from supportable.facts.deployment import derive

INPUTS = Path(__file__).with_name("update_level")
DAY = "2026-12-28"
CLUSTER = {"workload": "SQL Server 2022 FCI", "os": "Windows Server 2022", "nodes": 2, "cluster": {"service": "WSFC"}}


@pytest.fixture(scope="module")
def answer():
    advisor = Advisor()
    return lambda system, day=DAY: advisor.check(read_evidence([system]) if isinstance(system, Path) else system, as_of=day).answer


def with_builds(release, *builds):
    workload = {"product": builds_by_release()[release].product, "release": release}
    return derive(deployment_from({"workload": workload, "nodes": [{"workload_build": build} for build in builds]}))


def edited(name, folder, old, new):
    copy = shutil.copytree(INPUTS / name, folder / name)
    for file in copy.rglob("*.txt"):
        file.write_text(file.read_text().replace(old, new))
    return copy


@pytest.mark.parametrize(("name", "newest"), [("sql-never-patched", "CU32"), ("exchange-never-patched", "CU1 SU2 (")])
def test_a_server_that_was_never_patched_is_supported_with_a_note(answer, command, name, newest):
    """The short answer shows the note."""
    found = answer(INPUTS / name)

    assert (found.status, found.update_level.installed.name) == ("supported", "RTM")
    assert newest in found.update_level.text
    assert found.update_level.text in " ".join(command("check", INPUTS / name, "--as-of", DAY).stdout.split())


@pytest.mark.system("needs many answers")
def test_every_listed_build_gets_its_update_and_is_compared_within_its_branch():
    """The note fits two lines beside its label, and never calls a build up to date."""
    for release, table in builds_by_release().items():
        for build in table.builds:
            known = with_builds(release, dotted(build.numbers))
            level = find_update_level(known, table.as_of)

            assert (level.installed.name, level.branch or "") == (build.update, build.branch)
            assert build.named_level(CUMULATIVE_UPDATE) in (None, known.values.get(CUMULATIVE_UPDATE))
            assert "up to date" not in level.text and len(wrap(level.text, 67)) <= 2


@pytest.mark.parametrize(
    ("builds", "installed", "newest"),
    [
        (["15.0.2101.7"], "15.0.2101", "15.0.2104"),
        (["15.0.4322.2", "15.0.4123.1"], "15.0.4123", "15.0.4345"),
        (["15.0.2000.5"], "15.0.2000", "15.0.4345"),
    ],
)
def test_the_oldest_node_is_compared_with_what_was_out_on_the_day(builds, installed, newest):
    """Security updates are compared with security updates."""
    level = find_update_level(with_builds("sql-server-2019", *builds), "2024-01-01")

    assert (level.installed.build, level.newest.build, level.as_of) == (installed, newest, "2024-01-01")


@pytest.mark.parametrize("build", ["16.0.9000.1", "16.0", "16.0.0.0"])
def test_a_newer_or_incomplete_build_shows_no_update(build):
    """Nor is it taken for a preview."""
    assert with_builds("sql-server-2022", build).values.keys().isdisjoint({CUMULATIVE_UPDATE, "uses.preview-build"})


def test_no_preview_is_supported(answer):
    """That holds for collected and for written builds."""
    versions = ["14.0.1.246", "15.0.1900.25", "16.0.950.9", "17.0.925.4"]
    written = [{**CLUSTER, "workload": {"product": "SQL Server", "version": version}} for version in versions]
    for found in map(answer, [INPUTS / "sql-preview", *written]):
        assert found.status == "not-supported"
        assert any(finding.clause.startswith("sql-server-previews.") for finding in found.findings)


def test_a_trial_edition_is_named_as_a_condition(answer, tmp_path):
    """It changes no status."""
    for system, words in [
        (INPUTS / "sql-evaluation", "180-day trial"),
        ({**CLUSTER, "workload": "SQL Server 2022 Evaluation FCI"}, "180-day trial"),
        ({**CLUSTER, "os": "Windows Server 2022 Standard Evaluation"}, "Windows Server Evaluation"),
        (edited("sql-never-patched", tmp_path, "Datacenter", "Datacenter Evaluation"), "Windows Server Evaluation"),
        (edited("exchange-never-patched", tmp_path, "Enterprise", "StandardEvaluation"), "Trial Edition"),
    ]:
        found = answer(system)

        assert found.status == "supported" and words in " ".join(found.conditions), system


def test_azure_local_is_recognised_only_where_it_runs(answer, tmp_path):
    """Its caption outranks the build that it shares with Windows Server, and the UBR gives its age."""
    with_revision = edited(
        "azure-local-23h2",
        tmp_path,
        "25398\nBuildNumber             : 25398",
        "26100\nBuildNumber             : 26100\nUBR                     : 7171",
    )
    for system, rules in [
        (INPUTS / "azure-local-23h2", ["build-after-23h2"]),
        (with_revision, ["build-after-2602"]),
        ({**CLUSTER, "hypervisor": "Azure Local 23H2"}, ["hosts"]),
        ({**CLUSTER, "hypervisor": "Azure Local 24H2"}, []),
        (INPUTS / "hyper-v-server", []),
    ]:
        found = answer(system)

        assert [finding.clause.split(".")[1] for finding in found.findings if finding.clause.startswith("azure-local")] == rules
        assert not found.not_understood


@pytest.mark.parametrize(("release", "last", "after"), [(2604, "2026-10-31", "2026-11-01"), (2708, "2028-02-29", "2028-03-01")])
def test_a_release_of_azure_local_lasts_six_months(answer, release, last, after):
    """They are counted from the end of its month."""
    hosts = {"workload": "Hyper-V", "os": f"Azure Local {release}", "nodes": 2}

    assert (answer(hosts, last).status, answer(hosts, last).until) == ("supported", last)
    assert answer(hosts, after).status == "not-supported"


@pytest.mark.parametrize(("version", "build"), [("15.0.4123.1", "15.0.4430.1"), ("15.0.4430.1", "15.0.4123.1"), ("15.0", "15.0.4123.1")])
def test_the_oldest_build_counts_whether_it_is_of_a_node_or_of_the_application(version, build):
    """The application's version may have been read on a node whose own build is not known."""
    system = {"workload": {"product": "sql-server", "version": version}, "nodes": [{"workload_build": build}, {}]}

    assert derive(deployment_from(system)).values["workload.cumulative_update"] == 10


@pytest.mark.parametrize(
    ("update", "day", "is_fine"),
    [("RTM", "2027-01-02", True), ("RTM", "2027-01-03", False), ("CU1", "2027-01-03", True), ("", "2027-01-03", True)],
)
def test_exchange_se_is_not_fine_once_two_later_updates_are_out(answer, monkeypatch, update, day, is_fine):
    """It has no end date, so nothing else would warn. The two updates are invented."""
    table = builds_by_release()["subscription-edition"]
    later = (Build((15, 2, 2750, 12), "CU1", "2026-12-01"), Build((15, 2, 2901, 10), "CU2", "2027-01-03"))
    monkeypatch.setitem(builds_by_release(), table.release, table._replace(builds=table.builds + later))
    given = answer({"application": f"Exchange SE {update}", "os": "Windows Server 2022", "cluster": "DAG", "nodes": 2}, day)

    assert (given.group == "fine") == is_fine
    assert any("Install CU2" in remedy and "new-features/updates" in remedy for remedy in given.remarks.remedies) != is_fine
