"""Rules for Windows cluster nodes: how many may share disks, how they may differ, and which facts a strict verdict needs."""

import pytest

from supportable import Advisor

TODAY, THEN = "2026-12-18", "2009-06-01"
ADVISOR = Advisor()


def check(nodes, cluster=(), *, day=TODAY, product="file-server", **more):
    named = [{"name": f"N{number}", **node} for number, node in enumerate(nodes)]
    workload = {"workload": {"product": product}} if product else {}
    return ADVISOR.check({**workload, "cluster": {"service": "mscs", **dict(cluster)}, "nodes": named, **more}, as_of=day, known=TODAY)


def windows(release, **more):
    return {"os": {"release": f"windows-server-{release}", **more}}


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(("version", "day"), [("6.5", "2019-06-01"), ("8.0.3", TODAY), (None, TODAY)])
@pytest.mark.parametrize("cluster", [{}, {"shared_storage": "rdm-physical"}])
def test_unstated_facts_do_not_allow_eight_nodes_to_share_disks_on_vsphere(version, day, cluster):
    """An unstated vSphere release or sharing method is not assumed to be one without a limit."""
    node = {**windows(2016), "hypervisor": "vmware", **({"hypervisor_version": version} if version else {})}

    assert [check([node] * size, cluster, day=day).answer.status == "supported" for size in (5, 8)] == [True, False]


@pytest.mark.parametrize(
    ("first", "other", "day"),
    [
        (windows(2003, architecture="x86"), windows(2003, architecture="x64"), THEN),
        (windows(2008, architecture="x86"), windows(2008, architecture="x64"), THEN),
        ({**windows(2003), "domain_role": "domain-controller"}, {**windows(2003), "domain_role": "member-server"}, THEN),
        ({**windows(2008), "domain": "a.example"}, {**windows(2008), "domain": "b.example"}, THEN),
        (windows(2012), windows("2012-r2"), "2019-06-01"),
        (*({"os": {"release": "azure-local"}, "domain": name} for name in ("a.example", "b.example")), TODAY),
    ],
)
def test_nodes_that_must_match_may_not_differ(first, other, day):
    """Two identical nodes are supported, and a mixed pair fails with a citation."""
    alike, mixed = (check([first, second], day=day, product="other").answer for second in (first, other))

    assert (alike.status, bool(mixed.findings)) == ("supported", True)


@pytest.mark.parametrize("product", ["sql-server", "file-server", None])
def test_listed_parts_do_not_make_a_listed_cluster(product):
    """Before Windows Server 2008 only a cluster that is listed as a whole is supported."""
    found = check([windows(2003)] * 2, day=THEN, product=product, hardware={"catalog_listing": "components-only"})

    assert found.answer.status == "not-supported"


@pytest.mark.parametrize(
    ("release", "cluster", "needless"),
    [
        (2003, {}, "cluster.workgroup"),
        (2022, {"witness": {"kind": "cloud"}}, "cluster.witness."),
        (2022, {"storage_spaces": False}, "cluster.s"),
    ],
)
def test_a_strict_verdict_asks_for_no_impossible_fact(release, cluster, needless):
    """Facts that the release or another fact rules out are not reported as missing."""
    node = {**windows(release), "virtual": False, "domain_role": "member-server"}
    findings = [finding for verdict in check([node] * 2, cluster).judgement.verdicts for finding in verdict.findings]

    assert not [
        read.field
        for finding in findings
        if finding.clause.kind == "requirement"
        for read in finding.missing
        if read.field.startswith(needless)
    ]


@pytest.mark.parametrize(
    ("node", "cluster", "day"),
    [
        (windows(2022, edition="web"), {}, TODAY),
        ({**windows(2022), "cloud": "aws"}, {"shared_storage": "azure-shared-disk"}, TODAY),
        (windows(2008), {"witness": {"on_dfs": True}}, THEN),
        (windows(2003), {"geographically_dispersed": True}, THEN),
        ({"os": {"release": "azure-local"}}, {"workgroup": True}, TODAY),
    ],
)
def test_an_uncovered_point_names_a_document(node, cluster, day):
    """The answer says which page omits the point, or which could not be found."""
    found = check([node] * 2, cluster, day=day, product="hyper-v" if "workgroup" in cluster else "other").answer

    assert (found.status, bool(found.looked_for)) == ("not-covered", True)


@pytest.mark.parametrize(
    ("status", "words"),
    [
        ("not-supported", "all components are in the Windows Server Catalog but not the cluster as a whole"),
        ("not-supported", "built from parts that are individually on the HCL"),
        ("supported", "listed as a cluster solution in the Windows Server Catalog"),
        ("open", "all components are on the HCL"),
    ],
)
def test_questions_distinguish_listed_parts_from_a_listed_cluster(status, words):
    """Listed parts fail only if the cluster is stated to be unlisted, and are never enough for support."""
    assert ADVISOR.ask(f"Windows Server 2003 cluster, {words}", as_of=THEN, known=TODAY).answer.status == status
