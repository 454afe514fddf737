"""Plans for clusters that people described in public: no idle step, one rebuild, third parties named, and no dead end."""

import pytest

from shipped import CACHE
from supportable.evidence.read import read_evidence
from supportable.plan import make
from supportable.plan.output.summary import PlanSummary, summary_of
from supportable.plan.stages.request import Request
from supportable.policy.question import PolicyQuery

DAY = "2026-12-27"
PACEMAKER = "cluster: {service: Pacemaker, fencing_enabled: yes}\n"
EXCHANGE = """
workload: {product: Exchange Server, release: Exchange Server 2019, cumulative_update: 9}
cluster: {service: EXPRESSCLUSTER X, version: "4.3"}
os: Windows Server 2019
virtual: no
"""


@pytest.fixture
def plan(tmp_path):
    """Return a function that gives the plan summary for a deployment file with two nodes."""

    def summary(text: str, **options) -> PlanSummary:
        path = tmp_path / "cluster.yaml"
        path.write_text(f"{text}\nnodes: [a, b]\n")
        request = Request(reasons=False, **options)
        return summary_of(make.plan(read_evidence([path]), request, PolicyQuery(as_of=DAY, known=DAY, cache=CACHE)))

    return summary


def titles(summary: PlanSummary) -> list[list[str]]:
    return [[step.title for step in phase.steps] for phase in summary.phases]


def test_new_servers_are_built_once(plan):
    """New cluster software needs new servers, so they get the final system; the old ones get only the update for coexistence."""
    assert titles(plan(EXCHANGE)) == [
        [
            "Update to Exchange Server 2019 CU15",
            "Build a new cluster on Windows Server 2025 to replace a and b",
            "On the new cluster, use Windows Failover Clustering",
            "Migrate to Exchange Server SE",
        ]
    ]


def test_a_blocker_does_not_withhold_the_other_steps(plan):
    """If the cluster software must stay, that is the blocker, and the application's upgrade is still listed."""
    summary = plan(EXCHANGE, keep=("cluster.service",))
    assert "third-party cluster software" in summary.obstacles[0][0] and not summary.phases
    titles = [step.title for step in summary.meanwhile[0].steps]
    assert titles == ["Update to Exchange Server 2019 CU15", "Upgrade to Exchange Server SE in place"]


@pytest.mark.system("makes long plans")
def test_an_update_in_place_comes_before_a_rebuild(plan):
    """RHEL 8.10 lasts as long as SPS 07. SPS 08 is not listed for it, so one rebuild then brings both."""
    summary = plan(f"workload: {{release: SAP HANA 2.0, service_pack: 7, topology: HSR}}\n{PACEMAKER}os: RHEL 8.4\ncloud: Azure")
    now, later = titles(summary)
    assert now == ["Update a and b to RHEL 8.10"]
    assert summary.phases[1].title == "By 30 April 2028, when SAP HANA 2.0 SPS 07 reaches end of support"
    assert later[0].startswith("Build a new cluster on RHEL 9") and later[1].endswith("install SAP HANA 2.0 SPS 08")
    assert "until 30 November 2028" in summary.phases[1].steps[-1].after


def test_nothing_is_replaced_that_outlasts_the_plan(plan):
    """SLES for SAP 15 SP6 is supported for longer than the last stack of SAP HANA, whose end is named as such."""
    summary = plan(f"workload: {{release: SAP HANA 2.0, topology: HSR}}\n{PACEMAKER}os: SLES for SAP 15 SP3\ncloud: GCP")
    assert titles(summary) == [["Update a and b to SLES 15 SP6"]]
    assert "30 November 2028, when SAP HANA 2.0 SPS 08 reaches end of support" in summary.notes[0]


def test_a_revision_that_is_too_old_is_updated(plan):
    """The plan leads to the lowest revision for the system, not to a system about which the documents are silent."""
    summary = plan(f'workload: {{release: SAP HANA 2.0, service_pack: 8, version: "2.00.080"}}\n{PACEMAKER}os: RHEL 9.6\nvirtual: no')
    assert titles(summary) == [["Update the product to 2.00.085"]]


def test_third_party_cluster_software_limits_the_target(plan):
    """RHEL 10 would last longer, but the known table of LifeKeeper ends with RHEL 9.4."""
    summary = plan("cluster: {service: SIOS LifeKeeper}\nthird_party: [SIOS DataKeeper]\nos: RHEL 7.8\ncloud: AWS")
    assert titles(summary) == [["Move a and b to RHEL 9.4"]]


def test_a_component_is_named_with_the_planned_releases(plan):
    """Microsoft's support for using DataKeeper says nothing of what SIOS supports. The newer SQL Server is offered too."""
    text = "workload: SQL Server 2017 FCI\ncluster: WSFC\nthird_party: [SIOS DataKeeper]\nos: Windows Server 2019\ncloud: AWS"
    summary = plan(text, until="2032-12-27")
    assert summary.ask == ("Does SIOS support your version of SIOS DataKeeper with SQL Server 2022 and Windows Server 2025?",)
    assert "For SQL Server 2025 instead, add `--want workload.release=sql-server-2025`." in summary.notes


def test_a_component_is_named_if_nothing_changes(plan):
    """A plan without steps does not vouch for a component that no rule checked."""
    summary = plan("workload: Hyper-V\ncluster: WSFC\nthird_party: [StarWind VSAN]\nos: Windows Server 2022\nvirtual: no")
    assert not summary.phases
    assert summary.ask == ("Does StarWind support your version of StarWind Virtual SAN with Windows Server 2022?",)


def test_a_discontinued_system_is_replaced_by_its_successor(plan):
    """The result is judged by the successor's vendor, who was not involved before."""
    summary = plan(f"workload: NFS\n{PACEMAKER}third_party: [DRBD]\nos: CentOS 7.3")
    assert titles(summary) == [["Build a new cluster on RHEL 10 to replace a and b, and migrate"]]
    assert summary.phases[0].steps[0].after.startswith("supported by Red Hat")
    assert "Does LINBIT support your version of DRBD with RHEL 10?" in summary.ask


def test_no_method_is_claimed_without_a_procedure(plan):
    """The update within RHEL 8 postpones the next major release, to which its instructions do not apply."""
    now, later = plan("cluster: SIOS LifeKeeper\nos: RHEL 8.6\nvirtual: no").phases
    (move,) = later.steps

    assert now.steps[-1].title == "Update a and b to RHEL 8.10"
    assert move.title.startswith("Move a and b to RHEL") and move.impact == "not stated" and "at a time" not in move.how
    assert move.place == "Ask the vendor whether it can be done in place."
