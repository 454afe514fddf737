"""Plans whose route, deadline or instructions are easy to get wrong."""

from pathlib import Path

import pytest

from stack_laws import list_violations
from stack_runs import run_commands
from stacks import DAY
from supportable import Advisor
from supportable.plan.output.formats import render
from supportable.plan.output.step_instructions import OMITTED_PAIR, UNCONFIRMED_PAIR
from supportable.upgrades.outdated import outdated_by_upgrade

pytestmark = pytest.mark.system("makes many plans")

INPUTS = Path(__file__).parents[1] / "inputs" / "stacks"
ROUTES = {
    "rac-standard": (
        "now Upgrade to Oracle Database 19c (Enterprise edition, version 19.19 or later); now Reinstall with Oracle Linux 9",
        "2029-12-31",
    ),
    "rac-26ai": ("2029-07 Reinstall with Oracle Linux 9", "2031-12-31"),
    "galera-focal": ("now Upgrade to Ubuntu 22.04; 2027-06 Upgrade to Ubuntu 24.04; 2028-02 Upgrade to MariaDB 11.4", "2029-05-29"),
    "galera-jammy": ("now Upgrade to MariaDB 10.11; 2027-06 Upgrade to Ubuntu 24.04; 2028-02 Upgrade to MariaDB 11.4", "2029-05-29"),
    "sql-sp2": (
        "now Update to SQL Server 2016 SP3; now Upgrade to SQL Server 2025; "
        "2029-01 Build a new cluster on Windows Server 2025, and migrate",
        "2034-11-14",
    ),
    "db2": ("2027-04 Upgrade to Db2 12.1; 2029-05 Build a new cluster on RHEL 10, and migrate", "2035-05-31"),
    "single": ("2027-01 Upgrade to Windows Server 2025", "2033-01-11"),
    "single-2017": ("2027-10 Upgrade to SQL Server 2025", "2031-10-14"),
    "lifekeeper": ("now On db1: update the cluster software to 9.9.0; 2029-05 Move db1 and db2 to RHEL 9", "2032-05-31"),
    "ltss": ("2026-12 Update to SLES 15 SP7", "2031-07-31"),
    "els": ("2029-05 Build a new cluster on RHEL 10, and migrate", "2035-05-31"),
}
INSTRUCTIONS = {
    "galera-bookworm": ["`log_slave_updates`", "`mariadb-server-galera`"],
    "galera-jammy": ["`wsrep_local_state_comment`"],
    "patroni": ["with Leapp", "`patronictl switchover`", ", in place. Nodes restart."],
    "data-guard": ["Redo Apply", "its own standby"],
    "sql-sp2": ["Begin with the secondary replicas"],
    "hana-8.6": ["fully in sync"],
    "db2": [UNCONFIRMED_PAIR],
}


@pytest.fixture
def run(tmp_path):
    """Return a function that runs the commands on a copy of an input, with one text replaced."""

    def run_on_copy(name, old="", new="", **options):
        path = tmp_path / "stack.yaml"
        path.write_text((INPUTS / f"{name}.yaml").read_text().replace(old, new))
        return run_commands(Advisor(), path, **options)

    return run_on_copy


@pytest.mark.parametrize("name", sorted({*ROUTES, *INSTRUCTIONS}))
def test_route_and_instructions(run, name):
    result = run(name)

    assert not list_violations(result)
    full = " ".join(render(result.planned, "text", full=True).split())
    assert [words for words in INSTRUCTIONS.get(name, ()) if words not in full] == []
    if name in ROUTES:
        assert (result.route, result.last.until) == ROUTES[name]


@pytest.mark.parametrize("name", ["patroni", "single-2017"])
def test_change_knows_the_way_in_place_that_check_names(run, name):
    assert [change.permission for change in run(name).changes] == ["allowed"]


def test_a_kept_release_leaves_later_upgrades_to_the_next_plan(run):
    result = run("single-postgresql", keep=("workload.release",))

    assert result.route == "2027-06 Upgrade wiki1 to Ubuntu 24.04"
    assert "With `--keep workload.release`, nothing lasts much longer." in result.text


def test_new_machines_avoid_a_release_without_packages(run):
    """The way in place leads through MariaDB 11.4, which is not built for Debian 13."""
    result = run("galera-bookworm", "Debian 12", "Debian 13")

    assert [step.words.place for step in result.steps] == ["On new machines."]
    assert not list_violations(result)


def test_a_plan_says_that_no_safe_order_is_known(command, tmp_path):
    """Even a new cluster needs 19c on the old one first, and Oracle does not list that for Oracle Linux 6."""
    path = tmp_path / "stack.yaml"
    path.write_text((INPUTS / "data-guard.yaml").read_text().replace("7.9", "6.10"))
    done = command("plan", path, "--as-of", DAY, "--known", DAY, "--want", "workload.release=26ai")
    text = " ".join(done.stdout.split())

    assert "No safe order is known" in text and f"After step 1: {OMITTED_PAIR}" in text
    assert done.returncode == 10


@pytest.mark.parametrize(
    ("service", "changed", "field", "is_outdated"),
    [
        ("pacemaker", "nodes.os.release", "nodes.cluster_stack_version", True),
        ("lifekeeper", "nodes.os.release", "nodes.cluster_stack_version", False),
        ("pacemaker", "nodes.os.release", "nodes.os.extended_support", True),
        ("pacemaker", "nodes.os.minor_release", "nodes.os.extended_support", False),
        ("mscs", "workload.release", "workload.edition", False),
        ("mscs", "workload.service_pack", "workload.cumulative_update", True),
    ],
)
def test_what_an_upgrade_replaces(service, changed, field, is_outdated):
    assert (field in outdated_by_upgrade({"cluster.service": service}, [changed])) is is_outdated


def test_a_new_release_does_not_get_the_version_of_an_old_one(run):
    result = run("rac-26ai", "26ai\nos: Oracle Linux 8", "21c\nos: Oracle Linux 9\nhypervisor: VMware ESXi 7.0 U3")

    assert "Upgrade to Oracle Database 26ai;" in result.route
    assert not list_violations(result)
