"""Typical systems: how many are decided, that public questions are answered as the vendors answer, and what the table says."""

import json
import shutil

import pytest

from shipped import CACHE
from supportable.authoring.commands import lint, maintenance
from supportable.authoring.commands.maintenance import typical_systems
from supportable.authoring.commands.work_lists import load_systems
from supportable.authoring.coverage.systems import parse_systems
from supportable.authoring.coverage.systems_report import summary
from supportable.files.strict_yaml import parse_yaml_tree
from supportable.files.yaml_checks import Problems
from supportable.policy.folders.pack_files import SHIPPED

VENDORS_SAY_NO = (
    "Exchange SE, database availability group of 17 members",
    "Exchange SE, database availability group with a cloud witness",
    "Exchange SE, members on Windows Server 2022 and 2025",
    "Exchange 2019 CU10 on Windows Server 2022, in September 2021",
    "Exchange 2019 with its witness on a Windows 10 workstation, in June 2025",
    "Exchange 2016 CU23 with .NET Framework 4.7.1, in December 2023",
    "Exchange 2016 with its witness on a DFS share, in June 2018",
    "Exchange 2007 SP1 on Veritas Cluster Server, in June 2009",
    "SQL Server 2016 SP2 with its witness on a DFS share, in June 2018",
    "SQL Server 2022, failover cluster instance on a workgroup cluster",
    "SQL Server 2025, failover cluster instance on Windows Server 2016",
    "SQL Server 2022, failover cluster instance on Windows Server 2012 R2, in September 2023",
    "SQL Server 2022, availability group on domain controllers",
    "SQL Server 2025, availability group on SLES 15 SP7",
    "File server on domain controllers, Windows Server 2019",
    "SLE High Availability 15 SP7, two nodes, diskless SBD and no quorum device",
)
"""Systems of which somebody asked in public, and a vendor's document says no, or "only with limits"."""
VENDORS_SAY_YES = (
    "Exchange 2010 SP1, members moved by vMotion, in September 2011",
    "SQL Server 2022, failover cluster instance on Windows Server 2025",
    "SQL Server 2022 in Hyper-V guests, moved by Live Migration",
    "SQL Server 2022, availability group on RHEL 9 with Pacemaker",
    "File server on domain controllers, Windows Server 2003, in June 2008",
    "File server on Windows Server 2022",
    "RHEL 9 High Availability on vSphere 8, disks shared with the multi-writer flag",
    "RHEL 9 High Availability in Azure",
    "RHEL 9 High Availability in AWS",
    "SLE High Availability 16.0",
)


@pytest.fixture(scope="module")
def outcomes():
    """Return the outcome of each typical system with the built-in packs."""
    return {system.system: system for system in typical_systems((), CACHE)}


@pytest.mark.system("needs many answers")
def test_most_typical_systems_are_decided(outcomes):
    """Of at least 40 systems, 75% are decided, and 90% are either decided or have a recorded search for a missing document."""
    assert len(outcomes) >= 40
    assert sum(outcome.decided for outcome in outcomes.values()) >= 0.75 * len(outcomes)
    assert sum(outcome.decided or bool(outcome.answer.looked_for) for outcome in outcomes.values()) >= 0.9 * len(outcomes)


def test_public_questions_are_answered_as_the_vendors_answer(outcomes):
    """From the facts alone, the answer is unsupported or limited if the vendor says no, and supported if it says yes."""
    assert [name for name in VENDORS_SAY_NO if outcomes[name].answer.status not in ("not-supported", "limited")] == []
    assert [name for name in VENDORS_SAY_YES if outcomes[name].answer.status != "supported"] == []


def test_an_undecided_system_names_the_missing_fact(outcomes):
    """Every system with the status "open" has a question, which is given as the reason."""
    waiting = [outcome for outcome in outcomes.values() if outcome.answer.status == "open"]

    assert [outcome.system for outcome in waiting if not (outcome.answer.questions and outcome.because.endswith("?"))] == []


@pytest.mark.system("works on all built-in packs")
def test_the_command_shows_every_system_and_succeeds_as_shipped(command, outcomes):
    """Text and JSON cover every system, and a system that needs more information is not a failure."""
    text = command("policy", "coverage", "--systems")
    report = json.loads(command("policy", "coverage", "--systems", "--format", "json").stdout)

    assert {system["system"]: system["answer"]["status"] for system in report["systems"]} == {
        name: outcome.answer.status for name, outcome in outcomes.items()
    }
    assert " ".join(text.stdout.split()).startswith(summary(list(outcomes.values())))
    assert text.returncode == 0


@pytest.mark.parametrize(
    ("status", "looked_for", "well"),
    [("not-covered", (), False), ("not-covered", ("a list",), True), ("open", (), True), ("limited", (), True)],
)
def test_only_an_uncovered_system_without_a_recorded_search_is_a_failure(outcomes, monkeypatch, status, looked_for, well):
    """The summary mentions "no recorded search" exactly when the check fails."""
    outcome = outcomes["RHEL 7 High Availability"]
    changed = outcome._replace(answer=outcome.answer._replace(status=status, looked_for=looked_for))
    monkeypatch.setattr(maintenance, "typical_systems", lambda *_: [changed])
    text, whole = maintenance.systems_coverage((), "text", 200)

    assert (whole, "no recorded search" not in text) == (well, well)


def test_every_mistake_in_a_list_of_systems_is_reported_at_once():
    """An unknown key, an invalid date or fact, a duplicate name and a wrong or missing status are reported with their locations."""
    problems = Problems()
    tree, _ = parse_yaml_tree(
        "systems:\n"
        "  - {system: a, status: open, facts: {cluster: Pacemaker}, colour: red}\n"
        "  - {system: b, day: 2026-02-30, status: open, facts: {cluster: Pacemaker}}\n"
        "  - {system: c, status: open, facts: {cluster: {service: pacemakr}}}\n"
        "  - {system: a, status: open, facts: {cluster: Pacemaker}}\n"
        "  - {system: d, status: fine, facts: {cluster: Pacemaker}}\n"
        "  - {system: e, facts: {cluster: Pacemaker}}\n",
        "systems.yaml",
    )
    parse_systems(tree, problems)

    assert [problem.place.line for problem in problems] == [2, 3, 4, 5, 6, 7]


@pytest.fixture
def expect_status(tmp_path, monkeypatch):
    """Replace the typical systems with one that is supported, and expect the given status of it."""

    def expect(status):
        facts = "{workload: PostgreSQL 17, cluster: Patroni, os: RHEL 9.6, nodes: [A, B, C]}"
        file = tmp_path / "systems.yaml"
        file.write_text(f"systems:\n  - system: Orders\n    status: {status}\n    day: 2026-12-31\n    facts: {facts}\n")
        monkeypatch.setattr(maintenance, "load_systems", lambda: load_systems(file))

    return expect


@pytest.mark.system("lints whole packs")
def test_lint_of_one_pack_fails_if_a_typical_system_has_another_status(command, expect_status):
    expect_status("limited")

    text = command("policy", "lint", "patroni")
    by_path = command("policy", "lint", "./patroni", "--format", "json", cwd=SHIPPED)

    (flaw,) = json.loads(by_path.stdout)["typical_systems"]["flaws"]
    assert text.returncode == by_path.returncode == 1
    assert flaw["place"].startswith("systems.yaml:3") and "`status: supported`" in flaw["hint"]
    assert 'error: "Orders" should be limited, but is supported' in text.stdout


@pytest.mark.system("lints whole packs")
def test_a_users_packs_and_dates_are_not_held_to_the_typical_systems(command, expect_status, tmp_path, monkeypatch):
    own = shutil.copytree(SHIPPED / "patroni", tmp_path / "patroni")
    expect_status("limited")
    assert command("policy", "lint", own).returncode == 0

    monkeypatch.setattr(lint, "installed_dates", lambda: ["newer dates"])
    with_dates = command("policy", "lint", "patroni")
    assert with_dates.returncode == 0 and 'note: "Orders"' in with_dates.stdout
