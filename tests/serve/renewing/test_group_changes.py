"""The list of changes has every change of group, for saved deployments and fleets. What reminders announce is not announced twice."""

import pytest

from moving_nodes import site_in

pytestmark = pytest.mark.system("judges a fleet by all packs")

CLUSTER = {"os": "Windows Server 2019", "workload": "SQL Server 2017 FCI", "cluster": "WSFC", "nodes": 2}


@pytest.fixture
def site(tmp_path):
    with site_in(tmp_path) as running:
        yield running


def export(site, **applications):
    rows = [f"{name},Windows Server 2022,{application}" for name, application in applications.items()]
    site.console.export("estate", "\n".join(["Hostname,OS,Application", *rows]))


def list_changes(site):
    return sorted((item["name"], item["kind"], item["cause"], item["why"].split(";")[0]) for item in site.console.get("/changes")["items"])


def test_the_day_on_which_an_end_becomes_soon_is_recorded_once(site):
    site.console.post("/deployments", name="saved", facts=CLUSTER)
    export(site, row="SQL Server 2017", other="SQL Server 2022")

    counts = []
    for day in ("2027-07-13", "2027-07-14", "2027-07-15"):
        site.time.move_to(f"{day}T12:00:00Z")
        site.console.work()
        counts.append(len(list_changes(site)))

    why = "Fine to Ends soon: SQL Server 2017 ends on 12 October 2027"
    assert counts == [0, 2, 2] and list_changes(site) == [("row", "worse", "day", why), ("saved", "worse", "day", why)]
    assert site.news() == []


def test_an_export_that_changes_only_groups_is_recorded_and_announced(site):
    """A change of release within one group is recorded too, but is no news."""
    site.time.move_to("2027-08-01T12:00:00Z")
    export(site, upgraded="SQL Server 2017", emptied="SQL Server 2017", unknown="", moves="SQL Server 2019")
    export(site, upgraded="SQL Server 2022", emptied="", unknown="Zorb", moves="SQL Server 2022")

    changes = {name: (kind, why.partition(":")[0]) for name, kind, _, why in list_changes(site)}
    assert changes == {
        "upgraded": ("better", "From SQL Server 2017 to SQL Server 2022. Ends soon to Fine"),
        "moves": ("changed", "From SQL Server 2019 to SQL Server 2022."),
        "emptied": ("open", "No longer listed"),
        "unknown": ("open", "Fine to Unknown"),
    }
    news = {item["name"]: item["summary"] for item in site.console.announcements()}
    assert news.keys() == changes.keys() - {"moves"} and news["upgraded"] == "Fine (was: Ends soon)"
