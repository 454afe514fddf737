"""Exceptions and scopes in Microsoft's documents that a rule must keep. The cases in each pack test the statuses more widely."""

import pytest

from supportable import Advisor

ADVISOR = Advisor()
DAG = {"workload": "Exchange SE DAG", "os": "Windows Server 2022", "nodes": 4}
HALF_UPGRADED = DAG | {"nodes": [{"name": "a", "workload_release": "SE"}, {"name": "b", "workload_release": "2019"}]}
WINDOWS = {"cluster": "WSFC", "os": "Windows Server 2022", "virtual": False, "nodes": 2}


def answer(facts, day="2026-12-27"):
    return ADVISOR.check(facts, as_of=day).answer


def failed(facts, day="2026-12-27"):
    return [finding.clause for finding in answer(facts, day).findings]


@pytest.mark.parametrize("system", ["Windows Server 2008 R2 SP1 Enterprise", "Windows Server 2012"])
def test_the_framework_that_setup_of_exchange_2013_requires_is_allowed(system):
    """The fact does not say which version was added, so the answer names the one that is allowed."""
    found = answer(DAG | {"workload": "Exchange 2013 CU20 DAG", "os": system, "windows_management_framework_added": True}, "2018-06-01")

    assert found.status == "supported"
    assert "the added Windows Management Framework is version 4.0" in found.conditions


def test_a_dag_may_be_mixed_only_while_it_is_upgraded_to_subscription_edition():
    """The fix for a stalled upgrade is to finish it, not to build a second DAG."""
    upgrading = answer(HALF_UPGRADED | {"cluster": {"rolling_upgrade": "workload"}}, "2025-09-01")
    stalled = answer(HALF_UPGRADED | {"cluster": {"rolling_upgrade": "none"}}, "2025-09-01")

    assert (upgrading.status, stalled.status) == ("supported", "not-supported")
    assert [finding.fix.startswith("Upgrade the remaining members") for finding in stalled.findings] == [True]


def test_no_upgrade_excuses_exchange_2016_in_a_newer_dag():
    """Only Exchange 2019 is upgraded in place."""
    nodes = [{"name": "a", "workload_release": "SE"}, {"name": "b", "workload_release": "2016"}]

    assert "exchange-dag.same-exchange-release" in failed(DAG | {"cluster": {"rolling_upgrade": "workload"}, "nodes": nodes}, "2025-09-01")


@pytest.mark.parametrize("product", ["SIOS DataKeeper", "StarWind VSAN"])
@pytest.mark.parametrize("workload", ["Hyper-V", "file server"])
def test_the_policy_on_storage_software_covers_the_roles_of_windows(workload, product):
    """KB 841696 names Exchange and SQL Server only as examples. A known product and an unknown one get the same answer."""
    facts = WINDOWS | {"workload": workload, "third_party": [product]}

    assert answer(facts).status == "supported"
    assert failed(facts | {"storage_drivers_signed": False}) == ["kb841696.signed-drivers"]


def test_the_policy_on_storage_software_does_not_speak_for_another_vendors_application():
    """Oracle has said nothing about DataKeeper."""
    assert answer(WINDOWS | {"workload": "Oracle Database 19c", "third_party": ["SIOS DataKeeper"]}).status == "not-covered"


def test_refs_on_jbod_is_supported_with_three_copies():
    """This is the preferred architecture. Two members cannot hold three copies."""
    facts = DAG | {"uses": ["ReFS", "JBOD"]}

    assert answer(facts).status == "supported"
    assert "every database has at least three highly available copies" in answer(facts).conditions
    assert failed(facts | {"nodes": 2}) == ["exchange-storage.three-members-without-raid"]


def test_jbod_as_the_storage_of_a_cluster_also_means_no_raid():
    """It is more than local disks for Exchange, and no obstacle for an application without a rule on it."""
    group = WINDOWS | {"workload": "SQL Server 2022 Enterprise availability group", "cluster": {"service": "WSFC", "storage": "JBOD"}}

    assert failed(DAG | {"cluster": {"storage": "JBOD"}, "nodes": 2}) == ["exchange-storage.three-members-without-raid"]
    assert answer(group).status == "supported"


@pytest.mark.parametrize("disks", ["dynamic-virtual-disk", "fixed-virtual-disk-on-smb-3"])
def test_what_exchange_allows_on_hyper_v_it_allows_on_azure_local(disks):
    """Its hypervisor is Hyper-V."""
    assert answer(DAG | {"hypervisor": "Azure Local", "data_storage": disks}).status == "supported"


def test_an_unsupported_windows_release_is_not_blamed_on_the_framework():
    """The table of .NET Framework has rows only for supported systems."""
    clauses = failed(DAG | {"os": "Windows Server 2016"})

    assert "exchange-matrix.windows" in clauses
    assert "exchange-matrix.dotnet" not in clauses
