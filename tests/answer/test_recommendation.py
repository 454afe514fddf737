"""`check` recommends one route, which `plan` takes, and names the second with how long it lasts. The sweep `stacks` has all cases."""

import json
from pathlib import Path

import pytest

from schema_checks import validator
from supportable import Advisor, plan_upgrade
from supportable.answer.output.next_step_words import next_entries

MIXED = Path(__file__).parents[1] / "inputs" / "mixed"
DATES = {"as_of": "2027-01-02", "known": "2027-01-02"}
ENDED = {"application": "SQL Server 2016 SP3 Enterprise", "type": "availability group", "os": "Windows Server 2016", "nodes": 3}
FILES = {"application": "file server", "cluster": "WSFC", "os": "Windows Server 2016", "nodes": 2}


@pytest.fixture(scope="module")
def advisor():
    return Advisor()


def test_an_ended_application_on_an_ending_system_gets_the_extension_and_then_one_migration(advisor):
    advice = advisor.check(ENDED, **DATES)
    text = " ".join(advice.render("text").split())
    in_order = [
        "Arrange Extended Security Updates",
        "Migrate to a new cluster: SQL Server 2025 on Windows Server 2025.",
        "Or upgrade in place, node by node: SQL Server 2022, then Windows Server 2019. That lasts until 9 January 2029.",
    ]

    places = [text.index(sentence) for sentence in in_order]
    assert places == sorted(places)
    assert {"Next", "Later"}.isdisjoint(dict(next_entries(advice.answer)))
    html = advice.render("html")
    assert html.index("Arrange Extended") < html.index("Migrate to a new cluster")


@pytest.mark.system("writes the strict verdicts")
def test_json_keeps_the_order_of_the_targets_and_names_the_recommended_one(advisor):
    report = json.loads(advisor.check(ENDED, **DATES).render("json"))
    application, system = report["answer"]["next_steps"]

    validator("verdict").validate(report)
    assert [target["release"] for target in system["targets"]] == ["Windows Server 2019", "Windows Server 2025"]
    assert application["recommended"]["facts"] == system["recommended"]["facts"] == system["targets"][1]["facts"]
    assert (application["extend_first"], system["extend_first"]) == (False, True)


@pytest.mark.parametrize(
    ("facts", "day", "is_short"),
    [
        (FILES, "2026-11-13", False),
        (FILES, "2026-11-14", True),
        ({**FILES, "application": "SQL Server 2019", "cluster": "none", "nodes": 1}, "2026-12-13", False),
        ({**FILES, "application": "SQL Server 2019", "cluster": "none", "nodes": 1}, "2026-12-14", True),
    ],
)
def test_time_is_short_60_days_before_an_end_for_a_new_cluster_and_else_30(advisor, facts, day, is_short):
    entries = dict(next_entries(advisor.check(facts, as_of=day, known=day).answer))

    assert ("Now" in entries, "Or extend" in entries) == (is_short, not is_short)


def test_all_that_is_due_moves_with_a_new_cluster(advisor):
    """MariaDB alone could be upgraded in place, but the cluster is replaced anyway, and not by one under Debian LTS."""
    facts = {"application": "MariaDB 10.5", "type": "Galera Cluster", "os": "Debian 11", "nodes": 3}
    fixes = {problem.move for problem in advisor.check(facts, **DATES).answer.findings}

    assert fixes == {"Migrate to a new cluster: MariaDB 11.8 on Debian 13."}


def test_the_hosts_that_are_behind_are_named(advisor):
    nodes = [{"name": name, "os": f"ESXi {version} U3"} for name, version in (("esx1", "8.0"), ("esx2", "7.0"), ("esx3", "7.0"))]
    problem, *_ = advisor.check({"cluster": "vSphere HA", "nodes": nodes}, **DATES).answer.findings

    assert problem.fix.startswith("Finish the upgrade: move esx2 and esx3 to vSphere 8.0.3")


def test_later_moves_start_from_the_finished_upgrade(advisor):
    """On PostgreSQL 13, the next Ubuntu would need a new cluster."""
    entries = dict(next_entries(advisor.check(MIXED / "patroni-primary-done.yaml", **DATES).answer))

    assert entries["Later"] == "By 1 June 2027, move to Ubuntu 24.04 (in place)."


def test_a_release_that_nodes_catch_up_with_is_replaced_in_turn_if_it_ends_soon(advisor):
    nodes = [{"name": "a", "os": "Windows Server 2012 R2"}, {"name": "b", "os": "Windows Server 2016"}]
    answer = advisor.check({"application": "file server", "cluster": "WSFC", "nodes": nodes}, **DATES).answer
    entries = dict(next_entries(answer))

    assert answer.findings[0].fix.startswith("Finish the upgrade: move a to Windows Server 2016")
    assert entries["Now"].startswith("Arrange Extended Security Updates for Windows Server 2016")
    assert "Windows Server 2025" in entries["Next"]


def test_old_nodes_beside_new_ones_get_the_extension_and_are_told_once_that_they_may_leave(advisor):
    text = " ".join(advisor.check(MIXED / "new-nodes.yaml", **DATES).render("text").split())

    assert "Arrange Extended Security Updates" in text
    assert text.count("are being replaced") == 1


def test_a_later_move_does_not_repeat_the_fix(advisor):
    answer = advisor.check({"application": "MariaDB 10.6", "cluster": "Galera", "os": "Ubuntu 22.04", "nodes": 3}, **DATES).answer

    assert answer.findings[0].fix.startswith("Move to MariaDB 10.11")
    assert dict(next_entries(answer))["Later"] == "By 1 June 2027, move to Ubuntu 24.04 (in place)."


@pytest.mark.system("makes plans")
@pytest.mark.parametrize(
    ("facts", "releases"),
    [
        ({"application": "Db2 11.5.9 HADR", "os": "SLES 15 SP7", "cluster": "integrated Pacemaker", "witness": "none"}, ["Db2 12.1"]),
        ({"application": "PostgreSQL 14", "cluster": "Patroni", "os": "Amazon Linux 2"}, ["PostgreSQL 18"]),
        ({"application": "SharePoint 2016", "os": "Windows Server 2016"}, ["Windows Server 2025", "SharePoint Subscription Edition"]),
    ],
)
def test_a_plan_reaches_the_recommended_releases_that_no_rule_confirms(advisor, facts, releases):
    system = {**facts, "nodes": 2}
    checked = " ".join(advisor.check(system, **DATES).render("text").split())
    titles = " ".join(step.title for step in plan_upgrade(advisor, system, **DATES).steps)

    assert all(release in checked for release in releases)
    assert sorted(releases, key=titles.index) == releases


def test_the_end_of_a_monthly_release_has_a_next_step(advisor):
    answer = advisor.check({"os": "Azure Local 2606", "nodes": 2}, as_of="2026-12-01", known="2026-12-30").answer

    assert dict(next_entries(answer))["Next"] == "By 31 December 2026: Update to a current release."


def test_a_fault_that_the_next_guide_forbids_too_does_not_change_the_target(advisor):
    healthy = {"os": "SLES 12 SP5", "cluster": {"service": "Pacemaker", "sbd": True}, "nodes": 3}
    answers = [advisor.check(system, **DATES).answer for system in (healthy, {**healthy, "uses": ["sbd-disk-not-shared"]})]

    assert [answer.next_steps[0].recommended.release for answer in answers] == ["SLES 15 SP7", "SLES 15 SP7"]


def test_a_fix_that_needs_the_newer_system_says_to_finish_its_upgrade_first(advisor):
    nodes = [{"name": "a", "os": "Windows Server 2016"}, {"name": "b", "os": "Windows Server 2019"}]
    answer = advisor.check({"application": "SQL Server 2016 SP3", "cluster": "WSFC", "nodes": nodes}, **DATES).answer

    assert answer.findings[0].fix.startswith("First finish the upgrade to Windows Server 2019. Then move to SQL Server 2025")


def test_a_second_route_names_the_application_once_if_the_new_system_needs_the_same_release(advisor):
    facts = {"application": "PostgreSQL 12", "os": "Ubuntu 20.04"}
    fix = advisor.check(facts, **DATES).answer.findings[0].fix

    assert "Or move to PostgreSQL 17, then Ubuntu 24.04 (" in fix
