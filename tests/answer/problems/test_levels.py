"""The level of a finding, and what it rests on: a grade that the vendor describes, a broken requirement, or a product that cannot work."""

import pytest

from shipped import shipped_packs
from supportable import Advisor
from supportable.policy.engine.clauses import Basis, Level

DAY = "2026-12-27"
ADVISOR = Advisor()
PAIR = ["a", "b"]

GRADES = {
    "commercially-reasonable", "commercially-reasonable-efforts", "customer-specific", "extended-life-phase", "extended-phase",
    "helps-to-analyse", "known-issues-only", "known-or-native-issues", "limited-error-correction", "limited-or-none", "limited-support",
    "long-term-support", "no-more-fixes", "nothing-after-live-migration", "other-vendor-supports-the-data", "past-maintenance",
    "product-alone", "reproduced-issues-only", "sustaining-support", "technical-guidance", "third-party-part", "will-investigate",
    "will-try-to-help", "with-a-proof", "eus-alone",
}  # fmt: skip
"""The limited tiers for which a document says what support remains. Any other limited tier needs `basis: requirement`."""


def answer(facts, day=DAY):
    return ADVISOR.check(facts, as_of=day, known=day).answer


def test_only_grades_that_a_vendor_describes_are_limited_support():
    """A new limited tier must either be listed as a grade or say that it is a broken requirement."""
    limited = [tier for pack in shipped_packs() for tier in pack.tiers if tier.level is Level.LIMITED]

    assert {tier.id for tier in limited if tier.basis is Basis.GRADE} == GRADES


@pytest.mark.parametrize(
    ("facts", "clause", "basis"),
    [
        (
            {"cluster": {"service": "pacemaker", "sbd": True}, "os": "RHEL 9", "watchdog": "none"},
            "article-2941601.watchdog",
            "requirement",
        ),
        (
            {"workload": "SQL Server 2022 FCI", "cluster": "LifeKeeper", "os": "Windows 2022"},
            "kb327518.own-cluster-service",
            "grade",
        ),
    ],
)
def test_a_finding_says_whether_the_vendor_describes_its_grade(facts, clause, basis):
    """Both kinds have the status `limited`; `basis` tells them apart."""
    found = answer({**facts, "nodes": PAIR})

    assert found.status == "limited"
    assert [finding.basis for finding in found.findings if finding.clause == clause] == [basis]


@pytest.mark.parametrize("form", ["text", "markdown", "html"])
def test_no_report_announces_a_grade_for_a_broken_requirement(form, command, tmp_path):
    """The strict reports say "requirements not met" beside such a tier."""
    (tmp_path / "a.yaml").write_text("cluster: {service: pacemaker, sbd: yes}\nos: RHEL 9.6\nwatchdog: none\nnodes: [a, b]\n")
    report = command("check", "a.yaml", "--full", "--format", form, "--as-of", DAY, cwd=tmp_path).stdout
    lines = [line.lower() for line in report.splitlines() if "a stated requirement" in line and "between" not in line]

    assert any("requirements not met" in line for line in lines)
    assert not any("limited support" in line for line in lines)


def test_no_plan_timeline_or_case_announces_a_grade_for_a_broken_requirement(command, tmp_path):
    """That includes a plan whose target is the level `limited`."""
    (tmp_path / "a.yaml").write_text("cluster: {service: pacemaker, sbd: yes}\nos: RHEL 9\nwatchdog: none\nnodes: [a, b]\n")
    for arguments in (
        ("plan", "a.yaml", "--to", "limited", "--format", "markdown", "--as-of", DAY),
        ("timeline", "a.yaml", "--as-of", DAY),
        ("case", "open", "a.yaml", "--issue", "it hangs", "--store", "cases.sqlite", "--as-of", DAY),
    ):
        report = " ".join(command(*arguments, cwd=tmp_path).stdout.lower().split())

        assert "requirements" in report and "limited support" not in report, arguments


def test_a_lesser_grade_of_full_support_is_supported_with_a_note():
    """SUSE calls this scenario "Supported, but undocumented"."""
    hana = {"product": "sap-hana", "topology": "scale-up-system-replication", "hana_scenario": "cost-optimised", "hana_agents": "angi"}
    found = answer({"workload": hana, "cluster": "pacemaker", "os": "SLES for SAP 15 SP7", "nodes": PAIR})

    assert (found.status, found.findings) == ("supported", ())
    assert "sap-ha-support.cost-optimised-with-angi" in [note.clause for note in found.advice]


DISKLESS = {"service": "pacemaker", "sbd": True, "sbd_devices": 0, "quorum_devices": 0, "fencing_devices": 0}
FOUR_DISKS = {"service": "pacemaker", "sbd": True, "sbd_devices": 4}


@pytest.mark.parametrize("system", ["SLES 15 SP7", "SLES 16.0"])
def test_a_product_that_cannot_work_is_not_supported_whatever_the_verb(system):
    """One guide says "can only" and the next "should"; both say that diskless SBD cannot resolve a split brain of two nodes."""
    found = answer({"cluster": DISKLESS, "os": system, "nodes": PAIR})

    assert found.status == "not-supported"
    assert found.findings[0].text == "Diskless SBD runs on fewer than three nodes, and there is no quorum device."


def test_the_finding_quotes_the_passage_by_which_the_product_cannot_work():
    """One release of Windows is a condition of membership in a DAG, which another page than the rule's says."""
    nodes = [{"name": "a", "os": "Windows Server 2019"}, {"name": "b", "os": "Windows Server 2022"}]
    found = answer({"workload": "Exchange SE DAG", "nodes": nodes})

    assert (found.status, found.findings[0].clause) == ("not-supported", "exchange-plan-ha.same-windows")
    assert found.findings[0].document.startswith("Manage database availability group membership")


@pytest.mark.parametrize("system", ["RHEL 9.6", "SLES 15 SP7"])
def test_a_product_maximum_ends_support(system):
    """SBD has at most three disks on both distributions."""
    assert answer({"cluster": FOUR_DISKS, "os": system, "nodes": PAIR}).status == "not-supported"


def test_a_softer_verb_in_a_later_revision_does_not_lift_a_rule():
    """The page on cluster disks went from "use basic disks" to "should"."""
    disks = {"cluster_disks": "dynamic", "storage_foundation": False}
    found = answer({"workload": "SQL Server 2022 Enterprise FCI", "cluster": "WSFC", "os": "Windows Server 2022", **disks, "nodes": PAIR})

    assert [(finding.clause, finding.status, finding.basis) for finding in found.findings] == [
        ("clustering-requirements.no-dynamic-disks", "limited", "requirement")
    ]


def test_advice_that_says_nothing_about_support_is_a_note():
    """Patroni advises three data nodes for synchronous replication, to keep writes available."""
    uses = ["postgresql-synchronous-replication"]
    found = answer({"workload": "PostgreSQL 17", "cluster": "Patroni", "os": "RHEL 9.6", "uses": uses, "nodes": PAIR})

    assert (found.status, found.requirements) == ("supported", ("Patroni is up to date",))
    assert [note.clause for note in found.advice] == ["patroni-replication.three.synchronous-nodes"]


@pytest.mark.parametrize("release", ["2017", "2019", "2022", "2025"])
def test_reworded_pages_give_one_answer_for_all_releases(release):
    """A single SQL Server on a domain controller is supported, against Microsoft's advice."""
    server = {"name": "a", "os": "Windows Server 2022", "domain_role": "domain-controller"}
    found = answer({"workload": f"SQL Server {release} Standard", "cluster": {"service": "none"}, "nodes": [server]})

    assert found.status == "supported"
    assert "sql-server-requirements.no-domain-controller" in [note.clause for note in found.advice]
