"""Microsoft and Oracle deployments for which a requirement once gave another answer than the document."""

from supportable import Advisor

ADVISOR = Advisor()
TODAY = "2026-12-26"
NO = "not-supported"

Facts = dict[str, object]


def on_windows(release: str, workload: Facts, cluster: Facts, **node: object) -> Facts:
    return {"workload": workload, "cluster": cluster, "nodes": [{"os": {"release": f"windows-server-{release}"}, **node}] * 2}


def exchange(release: str, **more: object) -> Facts:
    return {"product": "exchange-server", "release": release, **more}


def web_group(databases: int) -> Facts:
    workload: Facts = {"product": "sql-server", "release": "sql-server-2022", "edition": "web", "topology": "availability-group"}
    return on_windows("2022", {**workload, "contained_availability_group": True, "databases": databases}, MSCS)


def in_another_cloud(topology: str) -> Facts:
    return {
        "workload": {"product": "oracle-database", "release": "oracle-database-19c", "topology": topology},
        "nodes": [{"cloud": "other"}],
    }


MSCS: Facts = {"service": "mscs"}
ALONE: Facts = {"service": "none"}
SCC = exchange("2007", service_pack=1, topology="single-copy-cluster")
DAG_OF_2010 = exchange("2010", service_pack=3, topology="database-availability-group")
GUEST_OF_2007 = on_windows("2008", exchange("2007", service_pack=3), ALONE, hypervisor="hyper-v")
SP1_OF_2013 = on_windows("2012-r2", exchange("2013", service_pack=1), ALONE)
CONTROLLERS = {"oldest_server_release": "windows-server-2019", "newest_server_release": "windows-server-2019"}

CASES = {
    "single copy cluster in a workgroup": (on_windows("2008", SCC, MSCS, domain_role="stand-alone-server"), "2008-12-01", "limited"),
    "single copy cluster of domain controllers": (on_windows("2008", SCC, MSCS, domain_role="domain-controller"), "2008-12-01", NO),
    "2003 on Windows Server 2008": (on_windows("2008", exchange("2003", service_pack=2), ALONE), "2008-06-01", NO),
    "clustered front end": (on_windows("2003", exchange("2003", service_pack=2), MSCS, front_end_server=True), "2008-06-01", NO),
    "shared cluster of a 2010 DAG": (on_windows("2008-r2", DAG_OF_2010, {**MSCS, "used_only_by_dag": False}), "2015-01-01", "not-covered"),
    "2007 on differencing disks": ({**GUEST_OF_2007, "uses": {"differencing-disks": True}}, "2011-01-01", NO),
    "2013 SP1 with domain controllers of 2019": ({**SP1_OF_2013, "directory": CONTROLLERS}, "2022-12-01", NO),
    "contained group of Web in 2022": (web_group(1), "2022-12-01", "supported"),
    "the same with two databases": (web_group(2), "2022-12-01", NO),
    "contained group of Web today": (web_group(1), TODAY, NO),
    "Oracle in another cloud": (in_another_cloud("none"), TODAY, "limited"),
    "RAC in another cloud": (in_another_cloud("real-application-clusters"), TODAY, NO),
}  # fmt: skip


def test_deployments_get_the_status_that_their_documents_give():
    """Each deployment is just outside a scope, an exception or a date range."""
    found = {name: ADVISOR.check(facts, as_of=day, known=TODAY).answer.status for name, (facts, day, _) in CASES.items()}

    assert found == {name: case[2] for name, case in CASES.items()}


def test_in_2008_an_unvalidated_hypervisor_is_limited_further_only_without_premier_support():
    """The answer is limited either way, but the additional finding applies only to customers without Premier support."""
    facts = on_windows("2008", {"product": "file-server"}, MSCS, hypervisor="kvm", hypervisor_validated=False)
    for premier in (True, False):
        contracts = [{"party": "support-provider", "premier": premier}]
        answer = ADVISOR.check({**facts, "contracts": contracts}, as_of="2008-07-01", known=TODAY).answer

        assert answer.status == "limited"
        assert ("kb897615-2007.premier-elsewhere" in repr(answer.findings)) is not premier
