"""The result of a change and the way there: prerequisites, gaps, unknown ends, new platforms and purchases."""

import json
from pathlib import Path

import pytest

from command_runs import without_verdicts
from schema_checks import validator
from supportable import Advisor, check_change, read_evidence
from supportable.errors import UsageError
from supportable.facts.derived import derivation_rules
from supportable.facts.fields import FIELDS
from supportable.mcp.answers import change_reply
from supportable.policy.tables.platform_values import platform_values
from supportable.serve.views.planned_change import comparison_values

DAY = "2026-12-28"
INPUTS = Path(__file__).parent / "inputs"
PLATFORMS = [(key, value) for key in ("hypervisor", "cloud") for value in FIELDS[f"nodes.{key}"].values]


@pytest.fixture(scope="module")
def advisor():
    """One advisor for all tests."""
    return Advisor()


@pytest.fixture
def checked(advisor, monkeypatch):
    """Check changes to an input or to plain values, without asking the planner what else must change."""
    monkeypatch.setattr("supportable.change.further.further_changes", lambda *_: ())

    def check(facts, *changes):
        return check_change(advisor, facts if isinstance(facts, dict) else read_evidence([INPUTS / facts]), changes, as_of=DAY, known=DAY)

    return check


def cluster(workload, settings, os, **platform):
    """Return the plain values of a cluster of two nodes."""
    nodes = [{"name": name, "os": os, **(platform or {"virtual": False})} for name in "ab"]
    return {"workload": workload, "cluster": settings, "nodes": nodes}


def linux(os, settings=None, workload="other", **platform):
    """Return a Pacemaker cluster."""
    return cluster(workload, {"service": "Pacemaker", "fencing_enabled": True, **(settings or {})}, os, **platform)


def fci(settings, **platform):
    """Return a failover cluster instance."""
    return cluster("SQL Server 2022 FCI", {"service": "WSFC", **settings}, "Windows Server 2022", **platform)


@pytest.mark.system("checks many changes")
@pytest.mark.parametrize(
    ("name", "change", "effect", "headline"),
    [
        ("payroll.yaml", "Windows Server 2022", "unknown", "Supported until 8 January 2030, but only on a new cluster"),
        ("payroll.yaml", "Windows Server 2022 in place", "worse", "Worse: not allowed in place; supported until 8 January 2030"),
        ("proxmox-reef", "Proxmox VE 9", "unknown", "only by way of Ceph 19"),
        ("hana-sles-sp4.yaml", "SLES for SAP 15 SP7", "better", "but not one node at a time"),
        ("hana-sles-sp4.yaml", "SLES 16", "unknown", "only by way of SLES 15 SP7"),
        ("hana-defender.yaml", "SLES for SAP 15 SP7", "same", "The same"),
        ("hana-aws.yaml", "Azure", "unknown", "but the fence agent must change too"),
        ("sql-ag-vmware.yaml", "vSphere 9", "better", "until 12 August 2028"),
        ("sql-ag-vmware.yaml", "vSphere 9.0", "worse", "support ends earlier"),
        ("sql-ag-vmware.yaml", "vSphere 8", "same", "The same: still supported"),
        ("sql-2016-ag.yaml", "Extended Security Updates", "better", "supported until 11 October 2027"),
        ("payroll.yaml", "buy ESU", "better", "support ends later"),
    ],
)
@without_verdicts()
def test_every_interface_has_the_result_and_the_way(advisor, checked, name, change, effect, headline):
    """The library, the text, JSON, MCP and the pages have one headline."""
    result = checked(name, change)
    assert result.effect == effect and headline in result.headline
    document = json.loads(result.render("json"))
    validator("verdict").validate(document | {"verdicts": []})
    page = comparison_values(advisor, advisor.question(DAY, DAY), read_evidence([INPUTS / name]), change)
    shown = {reply["headline"] for reply in (document["change"], change_reply(result, full=False), page["effect"])}
    assert shown == {result.headline} and result.render(width=400).startswith(result.headline)


@pytest.mark.parametrize(
    ("line", "state", "effect"),
    [("ceph: 18.2.7-pve1\n", "contradicted", "unknown"), ("ceph: 19.2.3-pve1\n", "met", "better"), ("", "unchecked", "better")],
)
def test_the_ceph_server_is_a_prerequisite_and_its_client_is_not(checked, tmp_path, line, state, effect):
    """Every host lists ceph-fuse 18."""
    for file in (INPUTS / "proxmox-reef").iterdir():
        (tmp_path / file.name).write_text(file.read_text().replace("ceph: 18.2.7-pve1\n", line))
    result = checked(tmp_path, "Proxmox VE 9")
    assert [entry.state for entry in result.comparison.prerequisites if "Ceph 19" in entry.says] == [state]
    assert result.effect == effect and "to Ceph 19" in result.render(width=400)
    # The way to Ceph 19 depends on the installed release.
    assert checked(tmp_path, "Ceph 19", "Proxmox VE 9").effect == ("better" if line else "unknown")


def test_only_a_gap_that_the_change_cannot_affect_is_set_aside(checked):
    """A new gap, and an application that no rule covers, leave the effect unknown."""
    with_gap = checked(linux("RHEL 9.6", {"witness": "cloud witness"}), "RHEL 9.8")
    assert (with_gap.answer.status, with_gap.effect) == ("not-covered", "same")
    assert "supported" not in with_gap.headline.lower() and "not covered, as before" in with_gap.headline
    assert checked(linux("RHEL 9.6"), "cluster.witness.kind=cloud").effect == "unknown"
    assert checked(linux("RHEL 9.6", workload="Zorbledger"), "RHEL 9.8").effect == "unknown"


def test_a_fault_that_stays_is_neither_new_nor_fixed(checked):
    """Exchange 2010 and Exchange SE have different rules against domain controllers in a DAG."""
    facts = cluster("Exchange 2010 SP3 DAG", "WSFC", "Windows Server 2008 R2 SP1 Enterprise", domain_role="domain controller")
    comparison = checked(facts, "Windows Server 2025", "Exchange SE").comparison

    assert comparison.result.effect == "better" and comparison.after.findings
    assert not comparison.new_problems and all(problem.last_day for problem in comparison.fixed)


def test_the_functional_level_goes_with_the_old_system(checked):
    """No document mentions a level that is two releases behind."""
    facts = cluster("SQL Server 2019 FCI", {"service": "WSFC", "functional_level": "Windows Server 2016"}, "Windows Server 2016")
    assert checked(facts, "Windows Server 2025").answer.status == "supported"


def test_an_unknown_end_is_neither_later_nor_earlier(checked):
    """The date of the answer moves only because the platform's end is not known."""
    result = checked("sql-on-vsphere.yaml", "Nutanix AHV")
    assert result.effect == "same" and "later" not in result.headline and "2031" not in result.headline
    assert checked(fci({}, hypervisor="Nutanix AHV"), "vSphere 8").effect == "same"
    assert checked(fci({}), "vSphere 8").effect == "worse"


@pytest.mark.parametrize("start", [{"hypervisor": "vSphere 8"}, {"cloud": "Azure"}])
@pytest.mark.parametrize(("change", "platform"), [("Azure Local", "Azure Local"), ("Windows Server 2025 Hyper-V", "Hyper-V 2025")])
def test_the_system_of_hosts_replaces_the_platform_of_guests(checked, start, change, platform):
    """The guests keep their own system, and leave a cloud that is built on the same hypervisor."""
    products = [row.product for row in checked(fci({}, **start), change).answer.stack]
    assert products[-2:] == ["Windows Server 2022", platform]


@pytest.mark.system("needs many answers")
def test_nothing_of_the_old_platform_moves_to_any_other(advisor, checked):
    """The answer is that of a file without the agent, and each replacement that is offered can be given as a change."""
    facts = linux("RHEL 9.6", {"fence_agent": "fence_aws"}, cloud="AWS")
    for key, value in (platform for platform in PLATFORMS if platform != ("cloud", "aws")):
        result = checked(facts, f"nodes.{key}={value}")
        (replacement,) = result.comparison.replacements
        assert replacement.old == "fence_aws" and result.effect in ("unknown", "worse")
        assert result.answer.headline == advisor.check(linux("RHEL 9.6", **{key: value}), as_of=DAY, known=DAY).answer.headline
        for option in replacement.options:
            assert not checked(facts, f"nodes.{key}={value}", option).comparison.replacements


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    ("facts", "changes", "option"),
    [
        ("hana-aws.yaml", ["Azure"], "fence_azure_arm"),
        ("hana-aws.yaml", ["Azure", "fence_gce"], "fence_azure_arm"),
        ("hana-aws.yaml", ["physical"], "power fencing"),
        (linux("RHEL 9.6", {"fence_agent": "iLO"}), ["vSphere 8"], "fence_vmware_rest"),
        (fci({"shared_storage": "physical RDM"}, hypervisor="vSphere 8"), ["Hyper-V"], "VHD Set"),
        (fci({"shared_storage": "vhd-set"}, hypervisor="Hyper-V"), ["Azure"], "Azure shared disk"),
        (fci({"storage": "Fibre Channel"}), ["AWS"], "EBS Multi-Attach"),
        (fci({"shared_storage": "physical RDM"}, hypervisor="vSphere 7"), ["vSphere 8"], None),
        (fci({"shared_storage": "in-guest-iscsi"}, hypervisor="vSphere 8"), ["Hyper-V"], None),
    ],
)
def test_a_new_platform_names_what_must_change_with_it(checked, facts, changes, option):
    """What works on both platforms stays."""
    replacements = checked(facts, *changes).comparison.replacements
    assert [option in replacement.options for replacement in replacements] == ([True] if option else [])


def test_each_agent_that_implies_a_platform_is_tied_to_it():
    """Otherwise the agent would bring the old platform back."""
    tied = {entry.value for entry in platform_values() if entry.field == "cluster.fence_agent"}
    of_platforms = [rule for rule in derivation_rules() if rule.field in ("nodes.hypervisor", "nodes.cloud")]
    assert {value for rule in of_platforms for field, test in rule.when if field == "cluster.fence_agent" for value in test.values} <= tied


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    ("facts", "change", "owners"),
    [
        (linux("RHEL 7.9"), "ELS", ["nodes.os"]),
        (linux("SLES 15 SP5"), "LTSS", ["nodes.os"]),
        (linux("SLES 15 SP4"), "SLES 15 SP5 with LTSS", ["nodes.os"]),
        (linux("Ubuntu 20.04"), "Ubuntu Pro", ["nodes.os"]),
        ("payroll.yaml", "ESU", ["nodes.os"]),
        ("sql-2016-ag.yaml", "ESU", ["workload", "nodes.os"]),
        ("sql-2016-ag.yaml", "ESU for SQL Server", ["workload"]),
    ],
)
def test_extended_support_is_bought_for_the_products_that_need_it(checked, facts, change, owners):
    """A named product is the only one."""
    result = checked(facts, change)
    bought = [field for field in result.comparison.changes[0].facts if field.endswith("extended_support")]
    assert (result.effect, bought) == ("better", [f"{owner}.extended_support" for owner in owners])


def test_extended_support_that_was_bought_ahead_counts_before_a_change_too(checked):
    """The updates for Windows Server 2016 outlast Windows Server 2019."""
    facts = cluster("SQL Server 2022 AG", "WSFC", {"release": "Windows Server 2016", "extended_support": "ESU"})
    assert "later" not in checked(facts, "Windows Server 2019").headline


def test_the_offer_of_another_vendor_is_an_error(checked):
    """It must not pass as a change that does no harm."""
    with pytest.raises(UsageError, match="LTSS"):
        checked("payroll.yaml", "LTSS")


def test_a_change_that_a_rule_allows_has_the_precautions_of_its_procedure(checked):
    """`plan` warns of the step that cannot be undone, and so does `--change`."""
    comparison = checked(cluster("file-server", "WSFC", "Windows Server 2019"), "Windows Server 2022").comparison

    assert comparison.in_place.permission == "allowed"
    assert any("`Update-ClusterFunctionalLevel`, cannot be undone" in reason.text for reason in comparison.in_place.reasons)
