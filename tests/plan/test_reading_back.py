"""A plan says what it starts from and what was asked for. It guesses no target, and invents no step."""

import json
import shlex

import pytest

from schema_checks import validator
from supportable.change.plan_request.requested import read_request
from supportable.plan.stages.request import Request
from supportable.policy.question import PolicyQuery

DAY = "2027-01-02"
DATES = ("--as-of", DAY, "--known", DAY)
GROUP = "SQL Server 2017 AG on Windows Server 2022"
HANA = "app: SAP HANA 2.0 SPS05\nos: SLES for SAP 15 SP5\ntype: HANA system replication\ncluster: Pacemaker\nnodes: 2"
slow = pytest.mark.system("makes several plans")


def request(words):
    return read_request(words, PolicyQuery(as_of=DAY, known=DAY)).add_to(Request())


def pacemaker(system):
    return f"os: {system}\ncluster: Pacemaker\nnodes: 2"


@pytest.fixture
def plan(command, tmp_path):
    def run(text, *options):
        (tmp_path / "system.yaml").write_text(text)
        done = command("plan", str(tmp_path / "system.yaml"), *options, *DATES)
        return " ".join((done.stdout + done.stderr).split())

    return run


@pytest.mark.sampled(one_in=4)
@pytest.mark.parametrize(
    "words",
    [
        "Our application does not support SQL Server 2025. What should we do?",
        "SQL Server 2025 is not an option. What should we do?",
        "SQL Server 2025 is too new for us",
        "We want to avoid SQL Server 2025",
        "We don't want SQL Server 2025",
        "We need anything but SQL Server 2025",
        "Upgrade to 2022, not to 2025",
        "Should we take SQL Server 2022 or SQL Server 2025?",
    ],
)
def test_a_doubtful_target_is_a_choice(words):
    made = request(f"{GROUP}. {words}")

    assert not made.want and made.choices[-1].meaning.startswith("To avoid SQL Server 2025")


@pytest.mark.sampled(one_in=4)
@pytest.mark.parametrize(
    ("words", "target"),
    [
        ("RHEL 8.10 Pacemaker cluster, we want RHEL 9 because RHEL 10 is not certified", "rhel-9"),
        (f"{GROUP}. We want SQL Server 2022 rather than SQL Server 2025", "sql-server-2022"),
        (f"Upgrade our payroll {GROUP} to 2022 without downtime", "sql-server-2022"),
        ("SQL Server 2014 to SQL Server 2022 migration for our shop", "sql-server-2022"),
        ("Migration from SQL Server 2014 to SQL Server 2022 approved last week, Windows Server 2019 cluster", "sql-server-2022"),
    ],
)
def test_a_release_after_a_wish_or_move_is_no_guess(words, target):
    made = request(words)

    assert (list(made.want.values()), made.choices) == ([(target,)], ())


@slow
def test_a_choice_has_no_steps_and_its_commands_run_as_printed(command):
    arguments = ("plan", f"{GROUP}. Our application does not support SQL Server 2025. What should we do?", *DATES)
    done, plain = command(*arguments), json.loads(command(*arguments, "--format", "json").stdout)
    wanting, avoiding = (command(*shlex.split(line)[1:]).stdout for line in done.stdout.splitlines() if "supportable plan" in line)

    validator("plan").validate(plain)
    assert (done.returncode, plain["ways"], plain["advice"]["phases"]) == (11, [], [])
    assert "1. Upgrade to SQL Server 2025" in wanting and "1. Upgrade to SQL Server 2022" in avoiding


@slow
def test_an_overdue_upgrade_is_not_finished(command):
    done = command("ask", "Our SQL Server 2014 to SQL Server 2022 upgrade was due last year", "--accept-assumptions", *DATES)

    assert "What you run today has a problem" in done.stdout


def test_a_limit_that_may_be_about_something_else_is_unread():
    made = request(f"{GROUP}, keep the database online")

    assert (made.keep, [limit.words for limit in made.unread_limits]) == ((), ["keep the database online"])


@slow
@pytest.mark.parametrize(
    ("system", "option", "value", "expected"),
    [
        (HANA, "--want", "workload.release=SAP HANA 2.0 SPS07", "1. Update to SAP HANA 2.0 SPS 07,"),
        (HANA, "--allow", "os=SLES 15 SP6", "2. Update both nodes to SLES 15 SP6,"),
        (
            pacemaker("RHEL 9.4"),
            "--want",
            "os=RHEL 9.8",
            "1. Update both nodes to RHEL 9.8,",
        ),
        (pacemaker("RHEL 8.10"), "--allow", "os=RHEL 9.8", "Build a new cluster on RHEL 9.8 "),
        (pacemaker("RHEL 8.10"), "--allow", "os=RHEL 9.8,RHEL 10", "has an update beside another release"),
    ],
    ids=["wanted stack", "allowed service pack", "wanted minor", "allowed minor", "two releases"],
)
def test_an_option_keeps_the_update_that_it_names(plan, system, option, value, expected):
    assert expected in plan(system, option, value)


@slow
def test_a_file_gets_no_update_of_another_release(plan):
    for wish in ("os=RHEL 6.8", "nodes.os.minor_release=8"):
        shown = plan(pacemaker("RHEL 6.4"), "--want", wish)
        assert "You asked for: RHEL 6.8" in shown and "RHEL 9.8" not in shown


@slow
def test_an_old_rac_in_a_file_is_not_upgraded_in_place(plan):
    shown = plan("type: Oracle RAC\nos: RHEL 6\nnodes: 2")

    assert "1. Build a new cluster" in shown and "In place" not in shown


@slow
def test_a_step_on_a_topic_is_the_fix_of_its_rule(plan, command):
    ceph = plan("os: Proxmox VE 8.4\nnodes: 2\nstorage: Ceph\nwitness: qdevice")
    galera = command("plan", "MariaDB 10.11 Galera cluster with 2 nodes on RHEL 9", "--full", *DATES).stdout

    assert "1. Use three hosts, or use ZFS replication." in ceph and "Warning - Back up first, and move the data" in ceph
    assert "Supported by Proxmox." in ceph
    assert "1. Add a node, or an arbitrator" in galera and "Stop using" not in ceph + galera


def test_a_denied_release_is_a_choice_without_a_word_of_wishing():
    made = request(f"{GROUP}. Our application does not support SQL Server 2025")

    assert not made.want and made.choices[-1].meaning.startswith("To avoid SQL Server 2025")


@pytest.mark.parametrize("words", ["The DR replica runs SQL Server 2022", "Node b has SQL Server 2022"])
def test_the_release_of_another_node_is_no_choice(words):
    made = request(f"{GROUP}. {words}, no idea why")

    assert not made.want and not made.choices


@pytest.mark.parametrize(
    "words",
    [
        "Patroni on Debian 12: the standbys have been moved to PostgreSQL 17, the poor leader is on 15",
        "MariaDB 10.6 Galera on RHEL 9, our shop breaks with MariaDB 11.4",
        f"{GROUP}, some databases still have the compatibility level of SQL Server 2012. Upgrade to SQL Server 2022",
    ],
)
def test_no_plan_starts_without_a_release_that_a_node_may_still_run(command, words):
    done = command("plan", words, *DATES)
    shown = " ".join(done.stdout.split())

    assert done.returncode == 11 and "not understood, so no steps are given" in shown
    assert "change is needed" not in shown and " 1. " not in shown


@pytest.mark.parametrize(("words", "in_place"), [("reusing our current servers", True), ("instead of reusing our current servers", False)])
def test_a_limit_on_machines_may_be_a_participle(words, in_place):
    assert request(f"Upgrade our {GROUP} to SQL Server 2022, {words}").in_place is in_place


@slow
def test_a_procedure_for_the_whole_cluster_does_not_take_the_node_that_is_behind_for_a_standby(plan):
    shown = plan("cluster: Patroni\nos: RHEL 9\nnodes: [{name: a, app: PostgreSQL 13}, {name: b, app: PostgreSQL 17}]")

    assert "On a:" in shown and "Find out which node has the current data" in shown
    assert "If the primary still has the old release, run `pg_upgrade` on the primary" in shown


@slow
def test_a_node_that_catches_up_is_given_one_target(plan):
    shown = plan("nodes: [{name: a, os: RHEL 9.0}, {name: b, os: RHEL 9.4}]")

    assert "1. Update a to RHEL 9.4," in shown and "Update to RHEL" not in shown
