"""A product with "Support ends" selects the systems on which that product ends: rows of a fleet and deployments, on both databases."""

import re

import pytest

from running_console import REUSE_WORKERS, Console

pytestmark = pytest.mark.system("starts a console")

FLEET = b"""Server,OS,Application
a,Windows Server 2019,SQL Server 2017
b,Windows Server 2016,.NET Framework 4.6.2; .NET 10
c,Windows Server 2019,SQL Server 2014
d,SLES 15 SP7,PostgreSQL 15
"""
DEPLOYMENT = b"""workload: SQL Server 2017
cluster: WSFC
nodes: [{name: e1, os: Windows Server 2019}, {name: e2, os: Windows Server 2019}]
programs: [Tomcat 9.0.85, .NET 10]
"""
EXPECTED = {
    ("", "365d"): "abde",
    ("Windows Server 2019", ""): "ace",
    ("Windows Server 2019", "365d"): "",
    ("Windows Server 2019", "2029-01"): "ace",
    ("Windows Server 2016", "365d"): "b",
    ("Windows Failover Clustering", "2029-01"): "e",
    ("SQL Server", "365d"): "ae",
    ("SQL Server 2017", "2027"): "ae",
    ("SLES 15", "2027"): "",
    ("SLES 15", "3000d"): "d",
    ("PostgreSQL", "2027"): "d",
    ("Apache Tomcat", "2027-03"): "e",
    (".NET", "2027"): "",
    (".NET", "2028"): "be",
    (".NET Framework", "2027"): "b",
}


@pytest.mark.parametrize("kind", ["SQLite", "PostgreSQL"])
def test_a_product_with_a_period_selects_the_systems_on_which_it_ends(request, tmp_path, kind):
    """The list and the counts then show that end. A link to one end still finds the systems that merely have the product."""
    database = request.getfixturevalue("server").new_database() if kind == "PostgreSQL" else ""
    with Console(tmp_path / "data", database=database, before=REUSE_WORKERS) as console:
        console.api.post("/fleets", files={"export": ("all.csv", FLEET)}).raise_for_status()
        console.keep("e", [("e.yaml", DEPLOYMENT)])
        console.ready("/systems.csv")

        def names(**filters):
            found = console.api.get("/systems", params={key: value for key, value in filters.items() if value}).json()["items"]
            return "".join(sorted(system["name"] for system in found))

        assert {(product, ends): names(product=product, ends=ends) for product, ends in EXPECTED} == EXPECTED
        assert names(product="Windows Server 2019", ends="2027-10-12", ending="SQL Server 2017 reaches end of support") == "ae"
        filters = {"product": "Windows Server 2019", "ends": "999d"}
        page = console.pages.get("/systems", params=filters).text
        assert re.findall(r'<td class="ends">.*?"help">(.*?) reaches', page) == ["Windows Server 2019"] * 3
        assert [end["day"] for end in console.api.get("/system-counts", params=filters).json()["endings"]] == ["2029-01-09"]
