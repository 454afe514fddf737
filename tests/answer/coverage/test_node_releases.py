"""Nodes that run different releases of the application."""

from supportable import Advisor

GROUP = {"workload": "SQL Server availability group", "service": "WSFC", "os": "Windows Server 2019"}


def answer(*releases, as_of="2026-12-27", **more):
    nodes = [{"name": f"n{number}", "workload_release": f"SQL Server {release}"} for number, release in enumerate(releases, 1)]
    return Advisor().check({**GROUP, "nodes": nodes, **more}, as_of=as_of).answer


def test_a_release_that_has_ended_is_named_whatever_the_other_nodes_run():
    """Only its own row is lowered."""
    found = answer(2012, 2022)
    rows = {row.product: row.status for row in found.stack}

    assert found.status == "not-supported" and "SQL Server 2012 on n1 ended on 12 July 2022" in found.headline
    assert (rows["SQL Server 2012"], rows["SQL Server 2022"] == "not-supported") == ("not-supported", False)


def test_the_question_is_whether_the_releases_may_differ():
    """The answer does not ask for the release that the nodes have named."""
    found = answer(2019, 2022)

    assert found.status == "open"
    assert found.questions[0].fields == ("cluster.rolling_upgrade",)
    assert ("workload.release",) not in [question.fields for question in found.questions]
    assert answer(2019, 2022, rolling_upgrade="none").findings[0].clause == "availability-groups-upgrades.one-release"
