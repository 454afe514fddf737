"""Windows failover clusters: every application is covered by documents and is subject to the general rules."""

from itertools import combinations

import pytest

from shipped import shipped_packs
from supportable import Advisor
from supportable.facts.fields import FIELDS
from supportable.policy.engine.clauses import fields_read
from written_clusters import requirements

ADVISOR = Advisor()
PACKS = [pack for pack in shipped_packs() if pack.issuer == "microsoft"]
PACK = next(pack for pack in PACKS if pack.id == "microsoft-failover-clusters")
READS = {clause.id: fields_read(clause, pack.matrices) for pack in PACKS for clause in pack.clauses}
PRODUCTS = FIELDS["workload.product"].values
WINDOWS = next(family for family in FIELDS["nodes.os.release"].families if "windows-server-2022" in family)
CLUSTERED = WINDOWS[WINDOWS.index("windows-server-2003") :]
OWN_DOCUMENTS = ("exchange-server", "sql-server")
"""Products whose clusters have documents of their own, which say more."""


def cluster(product: str, releases: tuple[str, str], of_cluster: str = "", of_nodes: str = "") -> str:
    """Return a one-line deployment of two nodes in a Windows failover cluster."""
    nodes = ", ".join(f"{{name: {name}, os: {{release: {release}}}{of_nodes}}}" for name, release in zip("AB", releases, strict=True))
    return f"{{workload: {{product: {product}}}, cluster: {{service: mscs{of_cluster}}}, nodes: [{nodes}]}}"


@pytest.mark.sampled(one_in=10)
@pytest.mark.parametrize("release", CLUSTERED)
@pytest.mark.parametrize("product", [product for product in PRODUCTS if product not in OWN_DOCUMENTS])
def test_every_application_is_covered_by_documents(product, release):
    """For any application on a Windows cluster, some clause checks the hardware and some clause checks the nodes' domain role."""
    asked = [READS[name] for name in requirements(PACK, cluster(product, (release, release)))]

    assert any({"cluster.validation", "hardware.catalog_listing"}.intersection(reads) for reads in asked)
    assert any("nodes.domain_role" in reads for reads in asked)


def test_the_newest_windows_has_the_rules_of_the_previous_one():
    """Every clause that applies to clusters on the previous Windows release also applies to the newest."""
    newest, before = (set(requirements(PACK, cluster("file-server", (release, release)))) for release in (WINDOWS[-1], WINDOWS[-2]))

    assert before <= newest


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize("product", PRODUCTS)
def test_a_witness_on_dfs_fails_for_every_application(product):
    """A witness share on DFS fails, under either the product's own documents or those on failover clusters."""
    topology = ", topology: database-availability-group, release: subscription-edition" if product == "exchange-server" else ""
    written = cluster(f"{product}{topology}", (WINDOWS[-2],) * 2, ", witness: {on_dfs: true}")
    found = [requirements(pack, written) for pack in PACKS]

    assert [
        name for results in found for name, outcome in results.items() if outcome == "fails" and "cluster.witness.on_dfs" in READS[name]
    ]


@pytest.mark.parametrize("releases", [*combinations(WINDOWS[WINDOWS.index("windows-server-2012-r2") :], 2)], ids="-and-".join)
def test_mixed_releases_are_allowed_only_during_a_rolling_upgrade(releases):
    """Adjacent releases pass only during a rolling upgrade; releases further apart always fail."""
    neighbours = WINDOWS.index(releases[1]) - WINDOWS.index(releases[0]) == 1

    def fails(upgrade: str) -> bool:
        found = requirements(PACK, cluster("hyper-v", releases, f", rolling_upgrade: {upgrade}"))
        return "fails" in [outcome for name, outcome in found.items() if "nodes.os.release" in READS[name]]

    assert fails("none")
    assert fails("operating-system") is not neighbours


@pytest.mark.parametrize("product", [product for product in PRODUCTS if product != "exchange-server"])
def test_only_listed_applications_are_supported_without_a_domain(product):
    """In a cluster without Active Directory only what the vendor names is supported; everything else fails or stays open."""
    found = requirements(PACK, cluster(product, (WINDOWS[-1],) * 2, of_nodes=", domain_role: stand-alone-server"))

    assert (found["workgroup-cluster.workloads"] == "holds") is (product == "hyper-v")


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    ("asked", "prevailing", "rule"),
    [
        ("1-node S2D on Windows Server 2022", "storage-spaces-direct.two-to-sixteen-servers", "narrower-subject"),
        ("1-node S2D on Windows Server 2025", "azure-local-comparison.single-machine", "narrower-subject"),
        ("Hyper-V 2022 cluster whose nodes are domain controllers", "create-failover-cluster.no-domain-controller", "later-document"),
        ("Hyper-V 2025 with S2D and a disk witness", "cluster-quorum.no-disk-witness-with-storage-spaces-direct", "narrower-subject"),
        ("Hyper-V 2022 with S2D over two sites", "storage-replica-faq.no-stretched-pool", "narrower-subject"),
        ("General use file server on S2D 2022", "pool-volumes.no-general-file-server", "later-document"),
        ("Azure Local with 32 nodes, disaggregated", "azure-local-requirements.at-most-64-machines", "narrower-subject"),
        ("RHEL 9 HA with multi-writer VMDKs on vSAN, vSphere 8", "kb433580.multi-writer", "narrower-subject"),
    ],
)
def test_conflicting_pages_are_shown_with_the_precedence_rule(asked, prevailing, rule):
    """Where two pages of a vendor disagree about a cluster, its verdict names the one that prevails, and by which rule."""
    verdicts = ADVISOR.ask(asked, as_of="2026-12-18").judgement.verdicts

    assert [(contradiction.prevailing.id, contradiction.rule) for verdict in verdicts for contradiction in verdict.contradictions] == [
        (prevailing, rule)
    ]


@pytest.mark.parametrize("release", WINDOWS[WINDOWS.index("windows-server-2012") :])
def test_no_release_since_2012_passes_with_a_clustered_print_server(release):
    """A role that was removed from failover clustering fails on the releases that the page names, and never passes on later ones."""
    outcome = requirements(PACK, cluster("print-server", (release, release)))["create-failover-cluster.roles-of-windows"]

    assert outcome == ("fails" if "2012" in release else "unknown")
