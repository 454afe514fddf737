"""The designs of `mock_estates.ps1`, collected under PowerShell 7 and judged."""

from pathlib import Path

import pytest

from supportable import Advisor
from supportable.evidence.collectors.script import script
from windows_mocks import run_mocks

pytestmark = pytest.mark.system("needs PowerShell")

DATES = {"as_of": "2026-12-31", "known": "2026-12-31"}


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    folder = tmp_path_factory.mktemp("estates")
    (folder / "commands.txt").write_text(script("exchange", windows=True, width=100).partition("\n\n")[2])
    return run_mocks(Path(__file__).with_name("mock_estates.ps1"), folder)


@pytest.fixture(scope="module")
def check(folder):
    """A function that checks a pasted terminal, or the bundles of a design."""
    advisor = Advisor()
    return lambda name: advisor.check(sorted(folder.glob(f"{name}/*.zip")) or folder / name, **DATES)


def list_applications(advice) -> list[str]:
    return [row.product for row in advice.answer.stack if row.layer == "application"]


def text_of(advice) -> str:
    return " ".join(advice.render().split())


def test_an_instance_that_hosts_a_replica_is_supported_with_manual_failover(check):
    """The network name of the instance is no fourth node."""
    advice = check("instance-in-group")

    assert advice.answer.status == "supported" and "failed over manually" in text_of(advice)
    assert list_applications(advice) == ["SQL Server 2022, availability group", "SQL Server 2022, failover cluster instance"]
    assert "Outdated" not in text_of(advice)
    assert [node.name for node in advice.judgement.deployment.nodes] == ["N1", "N2", "N3"]


def test_an_instance_on_other_nodes_than_the_group_has_its_own_release(check):
    """That is no group with mixed releases."""
    advice = check("instance-beside-group")

    assert list_applications(advice) == ["SQL Server 2016 SP3, instance BACKUP", "SQL Server 2022, instance MSSQLSERVER"]
    assert "different releases" not in text_of(advice) and "manually" not in text_of(advice)


@pytest.mark.parametrize("design", ["node-without-sql", "node-without-replica"])
def test_a_node_need_not_host_a_replica(check, design):
    """An ended instance that it has for another purpose is named."""
    advice = check(design)

    assert (advice.answer.status, list_applications(advice)) == ("supported", ["SQL Server 2022"])
    assert ("instance BACKUP runs SQL Server 2016" in text_of(advice)) == (design == "node-without-replica")


def test_each_instance_under_third_party_cluster_software_has_a_row(check):
    """The registry calls none of them clustered."""
    advice = check("veritas")

    assert list_applications(advice) == ["SQL Server 2016 SP3, instance BACKUP", "SQL Server 2022, instance MSSQLSERVER"]
    assert "14 July 2026" in text_of(advice) and "commercially reasonable support" in text_of(advice)


def test_the_cluster_feature_alone_is_no_lost_cluster(check):
    """A member whose service was disabled is one."""
    assert check("no-cluster-yet").answer.headline == "Supported by Microsoft until 14 October 2031"
    assert "configuration could not be read" in check("disabled-member").answer.headline


def test_a_32_bit_instance_is_found_beside_the_others(check):
    assert list_applications(check("32-bit-instance")) == ["SQL Server 2014 SP3, instance APP", "SQL Server 2022, instance MSSQLSERVER"]


def test_a_running_instance_counts_unless_the_registry_calls_it_express(check):
    assert list_applications(check("hidden-registry")) == ["SQL Server"]
    assert list_applications(express := check("express")) == [] and express.answer.group == "fine"


def test_a_32_bit_shell_is_refused_with_the_command_to_use(folder):
    refusal = (folder / "32-bit-shell" / "refusal.txt").read_text()

    assert "\\Sysnative\\WindowsPowerShell\\v1.0\\powershell.exe -NoProfile -File" in refusal and "windows.ps1" in refusal
    assert not list(folder.glob("32-bit-shell/*.zip"))


def test_installed_programs_are_listed_for_each_node(check):
    """Those of both views of the registry, also after a key that cannot be read."""
    advice = check("ended-programs")
    programs = {(program.node, program.name, program.version) for program in advice.judgement.deployment.programs}

    assert programs >= {("N1", "Node.js", "16.20.2"), ("N2", "MySQL Server 5.7", "5.7.44"), ("N2", "Example Tool", "7")}
    assert ("N2", "Node.js", "16.20.2") not in programs
    assert advice.answer.group == "act-now"


def test_what_setup_installs_with_sql_server_changes_nothing(check):
    advice = check("current-programs")

    assert (advice.answer.group, list_applications(advice)) == ("fine", ["SQL Server 2022"])


def test_a_bundle_shows_a_node_that_is_down(check):
    """As pasted output does."""
    assert "N2 is offline" in text_of(check("node-down"))


@pytest.mark.parametrize(
    ("host", "nodes", "words"),
    [
        ("N1", ["N1", "N2"], "witness server is a member"),
        ("X1", ["X1", "X2"], "Exchange Server 2016"),
        ("LONE", ["LONE"], "whether it is in a cluster is not known"),
    ],
)
def test_the_printed_commands_judge_the_group_of_their_host(check, host, nodes, words):
    """They list both groups and all database copies. A server in neither may still be under other cluster software."""
    advice = check(f"{host}.txt")
    deployment = advice.judgement.deployment

    assert [node.name for node in deployment.nodes] == nodes and words in advice.answer.headline
    assert deployment.values.get("workload.database_copies") == (None if host == "LONE" else 2)


def test_a_command_that_the_exchange_shell_lacks_is_named(check):
    """It is not taken for a product that is not installed."""
    assert "Not collected: Get-DatabaseAvailabilityGroup.xml. Run collect.ps1 with an account" in text_of(check("command-withheld"))
