"""Rules that the built-in packs must contain, each tested on all releases to which it applies."""

import pytest

from supportable import Advisor
from supportable.answer.assuming.consistent_defaults import apply_defaults
from supportable.answer.evaluation.context import context_of
from supportable.answer.problems.sentences import question_of
from supportable.facts.fields import FIELDS

pytestmark = pytest.mark.quick

DAY = "2026-12-18"
ADVISOR = Advisor()
NO = ("not-supported", "limited")


def advice(system, workload=None, *, day=DAY, known=DAY, nodes=2, node=None, hardware=None, **cluster):
    """Return the advice for a cluster of identical nodes that runs the usual cluster software of their operating system."""
    facts = {
        "workload": workload or {"product": "other"},
        "cluster": {"service": "mscs" if "Windows" in system else "pacemaker", **cluster},
        "nodes": [{"name": f"n{number}", "os": system, **(node or {})} for number in range(nodes)],
    }
    return ADVISOR.check({**facts, **({"hardware": hardware} if hardware else {})}, as_of=day, known=known)


def sql_server(year, topology="failover-cluster-instance"):
    return {"product": "sql-server", "release": f"sql-server-{year}", "topology": topology}


DAG = {"product": "exchange-server", "release": "subscription-edition", "topology": "database-availability-group"}
NEWEST = [
    ("Windows Server 2025", DAG),
    ("Windows Server 2025", sql_server(2025)),
    ("Windows Server 2025", sql_server(2025, "availability-group")),
    ("Windows Server 2025", {"product": "hyper-v"}),
    ("Windows Server 2025", {"product": "file-server"}),
    ("RHEL 10", sql_server(2025, "availability-group")),
    ("RHEL 10", None),
    ("SLES 16.0", None),
    ("SLES for SAP 16.0", {"product": "sap-hana"}),
]


@pytest.mark.parametrize("node", [{}, {"cloud": "azure"}], ids=["physical", "azure"])
@pytest.mark.parametrize(("system", "workload"), NEWEST)
def test_defaults_break_no_clause_for_the_newest_release(system, workload, node):
    """No default has to be withdrawn, and the only finding comes from stated facts: Hyper-V hosts in virtual machines."""
    # Under Pacemaker an availability group needs a third server.
    found = advice(system, workload, node=node, nodes=3 if workload and system.startswith("RHEL") else 2)
    nested = ["nested-virtualization.hosts-of-clusters"] if node and workload == {"product": "hyper-v"} else []

    assert (apply_defaults(context_of(found.judgement)).unsolved, [finding.clause for finding in found.answer.findings]) == (
        frozenset(),
        nested,
    )


@pytest.mark.parametrize("year", ["2005", "2008", "2008-r2", "2012", "2014", "2016"])
def test_a_release_has_expired_if_all_its_service_packs_have(year):
    """The service pack is not asked for if it could not change the answer."""
    found = advice("Windows Server 2016", sql_server(year)).answer

    assert "endoflife-mssqlserver.within-life-cycle" in [finding.clause for finding in found.findings]


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize("known", ["2024-01-01", "2026-10-01"])
@pytest.mark.parametrize(("system", "workload"), [("Windows Server 2019", sql_server(2016)), ("RHEL 7.9", None), ("SLES 12 SP5", None)])
def test_an_expired_release_is_not_supported_by_older_policy_data(system, workload, known):
    """An end-of-support date applies from its publication; before that, a missing life cycle does not mean support."""
    found = advice(system, workload, day="2026-10-01", known=known).answer

    assert found.status != "supported"
    assert known < "2026" or any("ended" in finding.text for finding in found.findings)


@pytest.mark.parametrize(
    ("system", "workload"), [("Windows Server 2019", sql_server(2016)), ("RHEL 7.9", None), ("SLES 15 SP5", None), ("Ubuntu 20.04", None)]
)
def test_extended_support_offers_are_in_the_headline(system, workload):
    """Paid support after the end of support is named in the headline, not only in a note."""
    assert "unless you bought" in advice(system, workload).answer.headline


@pytest.mark.parametrize(("system", "status"), [("RHEL 7.9", "supported"), ("RHEL 7", "supported"), ("RHEL 7.6", "limited")])
def test_extended_life_cycle_support_is_for_the_last_minor_release(system, status):
    """Purchased support extends only the releases for which it is sold."""
    assert ADVISOR.ask(f"{system} cluster with ELS", as_of=DAY, known=DAY).answer.status == status


@pytest.mark.parametrize("topology", ["single-copy-cluster", "cluster-continuous-replication"])
@pytest.mark.parametrize("pack", [1, 2, 3])
def test_a_table_does_not_exclude_later_service_packs(pack, topology):
    """Every supported service pack of Exchange 2007 can be clustered, including those released after KB 810986."""
    exchange = {"product": "exchange-server", "release": "2007", "edition": "enterprise", "service_pack": pack, "topology": topology}

    found = advice("Windows Server 2008 SP2", exchange, day="2010-10-01", hardware={"catalog_listing": "cluster-system"}).answer

    assert found.status == "supported", found.headline


@pytest.mark.parametrize("hypervisor", ["proxmox-ve", "nutanix-ahv", "xcp-ng"])
def test_a_kvm_based_hypervisor_is_not_treated_as_kvm(hypervisor):
    """No Red Hat policy was found for these, regardless of its policy for its own KVM."""
    assert advice("RHEL 9", node={"hypervisor": hypervisor}).answer.status == "not-covered"


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize("nodes", range(1, 17))
def test_a_dag_with_an_even_number_of_members_needs_a_witness(nodes):
    """Without a witness, a DAG fails if and only if it has an even number of members."""
    assert (advice("Windows Server 2022", DAG, nodes=nodes, witness={"kind": "none"}).answer.status in NO) == (nodes % 2 == 0)


@pytest.mark.parametrize("system", ["RHEL 8", "RHEL 9", "SLES 15 SP7", "SLES 16.0"])
def test_sbd_needs_a_plain_disk(system):
    """Red Hat and SUSE both prohibit LVM, DRBD and RAID under the SBD device."""
    assert advice(system, sbd=True, sbd_devices=1, sbd_disk_plain=False).answer.status in NO


@pytest.mark.parametrize(("milliseconds", "status"), [(1, "supported"), (4, "supported"), (5, "not-covered"), (40, "not-covered")])
def test_two_sites_beyond_suses_description_are_not_covered(milliseconds, status):
    """A description neither limits support nor grants it for other configurations."""
    assert advice("SLES 15 SP7", geographically_dispersed=True, round_trip_ms=milliseconds).answer.status == status


@pytest.mark.parametrize(
    ("system", "workload", "facts"),
    [
        ("Windows Server 2022", DAG, {"writable_domain_controller": False}),
        ("Windows Server 2022", sql_server(2022), {"writable_domain_controller": False}),
        ("Windows Server 2022", {"product": "file-server"}, {"validation": "nie"}),
        ("SLES 15 SP7", None, {"startup_fencing": False}),
    ],
)
def test_a_fact_that_a_vendor_rules_out_is_never_supported(system, workload, facts):
    """A configuration that fails as a question also fails as a deployment file."""
    assert advice(system, workload, **facts).answer.status != "supported"


def test_a_count_field_has_its_own_question_text():
    """Putting "How many" before a field's description would be ungrammatical."""
    assert [field for field in FIELDS if not FIELDS[field].question and question_of(field).startswith(("How many", "Please specify"))] == []


@pytest.mark.parametrize("host", [2016, 2019, 2022, 2025])
@pytest.mark.parametrize(
    ("guest", "oldest"), [("Windows Server 2019", 2016), ("Windows Server 2022", 2019), ("Windows Server 2025", 2022), ("SLES 16.0", 2019)]
)
def test_a_guest_needs_a_host_that_is_new_enough(guest, oldest, host):
    """A guest is supported on Hyper-V only from the host release that the guest's vendor specifies."""
    found = advice(guest, node={"hypervisor": "hyper-v", "hypervisor_version": str(host), "cloud": "none"}).answer

    # SUSE lists hosts and refers the others to its certification database.
    assert found.status in (("supported",) if host >= oldest else ("not-covered",) if guest.startswith("SLES") else NO)


@pytest.mark.parametrize("host", ["2008", "2012 R2", "Windows Server 2016", "6.3", "10.0.14393"])
@pytest.mark.parametrize("guest", ["Windows Server 2025", "SLES 16.0"])
def test_an_old_host_is_not_supported_under_any_name(guest, host):
    """A guest is supported only on hosts that the vendor lists."""
    assert advice(guest, node={"hypervisor": "hyper-v", "hypervisor_version": host, "cloud": "none"}).answer.status != "supported"


@pytest.mark.parametrize(
    ("host", "day", "status"),
    [
        ("2012 R2", "2023-10-10", "supported"),
        ("2012 R2", DAY, "limited"),
        ("2016", "2027-01-12", "supported"),
        ("2016", "2027-01-13", "limited"),
    ],
)
def test_sql_server_needs_a_host_within_its_life_cycle(host, day, status):
    """Full support on Hyper-V ends when the host's Windows Server release reaches end of support."""
    node = {"hypervisor": "hyper-v", "hypervisor_version": host}

    assert advice("Windows Server 2019", sql_server(2019), day=day, node=node).answer.status == status


@pytest.mark.parametrize("reviewed", [True, False])
@pytest.mark.parametrize("release", [8, 9, 10])
def test_no_document_covers_stretched_clusters_after_rhel_7(release, reviewed):
    """An article neither refuses nor supports a release that it does not name."""
    assert advice(f"RHEL {release}", geographically_dispersed=True, architecture_reviewed=reviewed).answer.status == "not-covered"


@pytest.mark.parametrize(
    ("system", "workload"), [("Oracle Linux 6", None), ("Oracle Linux 8", {"product": "oracle-database", "release": "oracle-database-18c"})]
)
def test_expired_oracle_releases_have_sustaining_support(system, workload):
    """Sustaining Support is limited support, not none."""
    assert advice(system, workload).answer.status == "limited"


@pytest.mark.parametrize("topology", ["failover-cluster-instance", "availability-group"])
def test_sql_servers_own_policy_is_cited_for_its_cluster_software(topology):
    """A clause that declares the question it answers is cited in preference to one that only reads the same field."""
    fine = advice("Windows Server 2022", sql_server(2022, topology)).answer.fine

    assert [check.clause for check in fine if check.text.startswith("SQL Server is supported on")] == ["kb327518.own-cluster-service"]


def test_an_answer_is_valid_until_the_first_matching_row_expires():
    """An expired row overrides a wider row that still matches, so its date is the last one."""
    day = "2026-12-18"
    found = ADVISOR.ask("SQL Server 2022 AG on Windows Server 2022, Nutanix AOS 7.3", as_of=day, known=day).answer

    assert (found.until, found.ends) == ("2027-06-30", "Nutanix AOS 7.3 reaches end of support")


def test_azure_local_outside_its_catalogue_is_never_supported():
    """Unlisted hardware is not assumed to be certified."""
    found = advice("Azure Local", {"product": "hyper-v"}, service="mscs", hardware={"catalog_listing": "none"}).answer

    assert found.status in NO


@pytest.mark.parametrize(("product", "releases"), [("postgresql", ("16", "17")), ("mariadb", ("10.11", "11.4"))])
def test_mixed_database_releases_are_not_supported_without_a_rule(product, releases):
    """Where no clause compares the nodes' releases, the answer names that question."""
    nodes = [{"name": release, "os": "RHEL 9", "workload_release": f"{product}-{release}"} for release in releases]
    facts = {"workload": {"product": product, "release": f"{product}-{releases[0]}"}, "cluster": {"service": "pacemaker"}, "nodes": nodes}

    if product == "postgresql":
        facts["uses"] = ["logical replication"]  # Physical replication has a rule.

    assert [
        entry for entry in ADVISOR.check(facts, as_of=DAY, known=DAY).answer.not_covered if "different releases of the product" in entry
    ]
