"""The overview, the systems table and its downloads, in a real console with an updated fleet and a saved deployment."""

import csv
import html
import io
import re
from datetime import timedelta

import pytest
from icalendar import Calendar

from running_console import DAY, FIXED, INVENTORY

pytestmark = pytest.mark.system("long sessions with a console")

ODD = "=1+<script>"
FIRST = INVENTORY.replace(b"Fabrikam", b"@Fabrikam") + b"".join(
    f"Contoso,{name},{name}{node},Windows Server 2016 Standard,WSFC,,physical,Installed\n".encode()
    for name in (ODD, "gone")
    for node in "12"
)
NEWER = FIRST.replace(b"SQL Server 2019 Enterprise", b"SQL Server 2012").replace(b"gone", b"new")


@pytest.fixture(scope="module")
def systems(console):
    console.api.post("/fleets", files={"export": ("all.csv", FIRST)}).raise_for_status()
    console.keep("share")
    console.api.post("/deployments/share/readings", files={"files": ("fixed.yaml", FIXED)}).raise_for_status()
    console.ready("/systems.csv")
    console.api.patch("/fleets/all", files={"export": ("all.csv", NEWER)}).raise_for_status()
    console.ready("/systems.csv")
    return {system["name"]: system for system in console.api.get("/systems").json()["items"]}


def page_of(console, path):
    while (reply := console.pages.get(path)).status_code == 202:
        pass
    return reply.raise_for_status().text


def test_the_stored_answer_matches_a_fresh_evaluation(console, systems):
    """Each row has the status and headline of a fresh answer for its facts, and of the deployment that is created from it."""
    for system in systems.values():
        fresh = console.api.get(f"/systems/{system['id']}").json()["answer"]
        # One answer serves many rows of a fleet, so it names no node.
        headline = re.sub(r" on \w+1 and \w+2", "", fresh["headline"]) if system["fleet"] else fresh["headline"]
        assert (system["status"], system["headline"], system["as_of"]) == (fresh["status"], headline, DAY)
        assert html.escape(system["name"]) in page_of(console, system["page"])

    def counted():
        replies = [
            console.api.get(path, params=filters).json() for path in ("/system-counts", "/changes") for filters in ({}, {"fleet": "all"})
        ]
        return [(reply["count"], reply["endings"], reply["owners"]) for reply in replies[:2]], [
            len(reply["items"]) for reply in replies[2:]
        ]

    row, before = systems["sql-a"], counted()
    case_form = console.pages.post(row["page"], data={"then": "case"})
    again = console.api.post(f"/systems/{row['id']}/deployment").json()["id"]
    (saved_system,) = console.api.get("/systems", params={"kept": True, "owner": "Contoso"}).json()["items"]
    by_status = [console.api.get("/deployments", params={"status": status}).json()["items"] for status in ("not-supported", "limited")]
    # The deployment is counted in place of the row, whose one change is left to its fleet.
    assert counted() == (before[0], [before[1][0] - 1, before[1][1]]) and 'href="/deployments/sql-a"' in page_of(console, row["page"])
    console.api.delete("/deployments/sql-a").raise_for_status()

    assert (case_form.url.path, again, saved_system["headline"]) == ("/deployments/sql-a/new-case", "sql-a", row["headline"])
    assert [[item["id"] for item in items] for items in by_status] == [["sql-a"], []]
    assert console.api.get("/system-counts").json()["count"] == len(systems) == 8 and counted() == before


def test_every_count_links_to_that_many_systems(console, systems):
    """On the overview, the calendar and the pages of fleets, each link with a number opens the table with that many rows."""
    for path in (
        "/",
        "/calendar",
        "/fleets",
        "/fleets/all",
        "/fleets/all/forecast",
        "/fleets/all/plan",
        "/deployments",
        "/owners",
        "/plan",
    ):
        links = re.findall(r'<a [^>]*href="(/(?:systems|changes)(?:\?[^"]*)?)">(.*?)</a>', page_of(console, path))
        counts = {html.unescape(to): re.search(r"(?:^|<b[^>]*>|\(|: |All )(\d+)\b", words) for to, words in links}
        wanted = {to: int(found[1]) for to, found in counts.items() if found}

        assert wanted and {to: page_of(console, to).count('<th scope="row">') for to in wanted} == wanted


def test_a_newer_export_shows_what_got_better_and_worse(console, systems):
    """The change list has exactly the systems that changed, across all its pages."""
    reply = console.api.get("/changes", params={"limit": 3}).json()
    found = reply["items"] + console.api.get(console.origin + reply["next"]).json()["items"]

    assert [(change["name"], change["kind"]) for change in found] == [
        ("sql-a", "worse"),
        ("new", "new"),
        ("gone", "gone"),
        ("share", "better"),
    ]
    assert "SQL Server 2012 ended" in found[0]["why"] and {change["cause"] for change in found} == {"facts"}


def test_downloads_for_one_owner_have_only_their_systems_and_are_escaped(console, systems):
    """This covers CSV, HTML and the calendar; no cell is a formula, and no name becomes markup."""
    own = {name for name, system in systems.items() if system["owner"] == "Contoso"}
    assert "sql-a" in page_of(console, "/systems?owner=Contoso&save=html")
    table, page = (console.pages.get("/systems", params={"owner": "Contoso", "save": form}) for form in ("csv", "html"))
    rows = {row["name"]: row for row in csv.DictReader(io.StringIO(table.content.decode("utf-8-sig")))}
    calendar = console.api.get("/calendar.ics", params={"owner": "Contoso"}).text
    event = Calendar.from_ical(calendar).events[0]
    cells = [cell for row in csv.reader(io.StringIO(console.api.get("/systems.csv").text)) for cell in row]

    assert set(rows) == own - {ODD} | {f"'{ODD}"} and "'@Fabrikam" in cells and not any(cell.startswith(tuple("=+-@")) for cell in cells)
    assert [rows["sql-a"][name] for name in ("product", "system", "nodes")] == ["SQL Server 2012", "Windows Server 2016", "2"]
    assert not any(f"{name}<" in page.text or f"{name}:" in calendar for name in set(systems) - own) and "Fabrikam" not in page.text
    assert "<script" not in page.text + page_of(console, "/systems").partition("<main")[2]
    assert re.findall('href="(?!https?://|#|data:)', page.text) == [] and console.origin not in page.text, "it links only to sources"
    assert [alarm["trigger"].dt for alarm in event.subcomponents] == [timedelta(days=-days) for days in (180, 90, 30)]
    assert page_of(console, event["url"]).count('<th scope="row">') == 3 and event["summary"].endswith(
        "2016 reaches end of support: 3 systems"
    )


def test_a_wrong_filter_is_refused_with_a_hint(console, systems):
    """No value of a filter or cursor causes a server error."""
    wrong = [{"ends": "January"}, {"ends": "2027-13"}, {"status": "fine"}, {"after": "x"}, {"after": "WzEsMiwzXQ=="}, {"colour": "red"}]

    assert {console.api.get("/systems", params=query).status_code for query in wrong} == {422}
    assert "No system matches" in page_of(console, "/systems?ends=2027-02-31&name=%25&fleet=none")


def test_the_table_shows_an_end_of_support_that_has_passed(console, systems):
    """A row says its status and that date once, and does not claim that no date is known."""
    row = re.sub("<[^>]*>", " ", page_of(console, "/systems?name=old").partition("<tbody>")[2].partition("</tbody>")[0])

    assert (row.count("14 January 2020"), row.count("Not supported")) == (1, 1) and "Already ended" in row


def test_every_system_can_be_checked_with_a_change(console, systems):
    """Fleet rows and deployments have the tab. A change that is not recognised is refused, and its words stay text."""
    for system in systems.values():
        assert f'{system["page"]}/change"' in page_of(console, system["page"])
        assert "Check the change" in page_of(console, f"{system['page']}/change")
    tab = f"{systems['sql-a']['page']}/change"
    page = console.pages.get(tab, params={"planned": "Windows Server 2025"}).text
    assert "Worse: " in page and "In place: not allowed" in page
    refused = console.pages.get(tab, params={"planned": "<b>Frobnicator"})
    assert refused.status_code == 422 and "not recognised" in refused.text and "<b>Frobnicator" not in refused.text
