"""An inventory that is uploaded once a month: the offer to update its fleet, what changed, when it is overdue, and what can be saved."""

import csv
import html
import io
import re
from datetime import timedelta

import pytest
import time_machine
from openpyxl import load_workbook

from console_in_process import console_in_process
from supportable.files.strict_yaml import parse_yaml_tree
from supportable.files.yaml_checks import Problems
from supportable.serve import clock
from supportable.serve.config import Settings
from supportable.serve.notify import imports
from supportable.serve.notify.settings import read_notifications
from supportable.serve.standing import current_cutoffs
from supportable.serve.storage.database import open_database

HEADER = "Hostname,Operating system,Software,Owner\n"
JANUARY = f"""{HEADER}\
a07,Windows Server 2022,,Web
old,Windows Server 2008 R2,,Web
file,Windows Server 2019,,Web
sql,Windows Server 2022,SQL Server 2019,DBA
pg,Windows Server 2022,SQL Server 2022; PostgreSQL 16,DBA
pg12,Windows Server 2022,SQL Server 2022; PostgreSQL 12,DBA
gone,Windows Server 2008 R2,,DBA
"""
FEBRUARY = f"""{HEADER}\
A07,Windows Server 2022,,Web
old,Windows Server 2012 R2,,Web
file,Windows Server 2025,,Web
sql,Windows Server 2022,SQL Server 2022,DBA
pg,Windows Server 2022,SQL Server 2022; PostgreSQL 17,DBA
pg12,Windows Server 2022,SQL Server 2022; PostgreSQL 12,DBA
fresh,Windows Server 2025,,DBA
"""
SMALL = f"{HEADER}a07,Windows Server 2022,,Web\nold,Windows Server 2008 R2,,Web\n"


@pytest.fixture
def time():
    with time_machine.travel("2027-01-05 12:00") as traveller:
        yield traveller


@pytest.fixture
def team(tmp_path, time):
    with console_in_process(tmp_path) as running:
        running.page("/fleets")
        yield running


def upload(team, file, text, **form):
    reply = team.upload("/fleets", export=(file, text), **form)
    return reply.raise_for_status().text


def choose(team, page, button):
    reply = team.press(page, button).raise_for_status()
    team.work()
    return reply


def wait(team, time, days):
    time.shift(timedelta(days=days))
    team.work()
    team.sign_out()
    team.page("/fleets")


def words(page):
    return " ".join(html.unescape(re.sub(r"<style.*?</style>|<[^>]+>", " ", page, flags=re.DOTALL)).split())


def table(reply):
    return list(csv.DictReader(io.StringIO(reply.raise_for_status().text.removeprefix("\ufeff"))))


def sheets(reply):
    return [list(sheet.values) for sheet in load_workbook(io.BytesIO(reply.raise_for_status().content))]


def ids(team):
    return {system["name"]: system["id"] for system in team.systems()}


def fleet_ids(team):
    return [fleet["id"] for fleet in team.get("/fleets")["items"]]


def test_next_months_file_updates_its_fleet_and_every_change_of_release_is_listed(team):
    upload(team, "servers.csv", JANUARY)
    before = ids(team)

    offer = upload(team, "servers-feb.csv", FEBRUARY)
    assert "6 of its 7 names" in words(offer)
    assert (ids(team), fleet_ids(team), team.announcements("import.failed")) == (before, ["servers"], [])
    choose(team, offer, "Update this fleet")

    assert fleet_ids(team) == ["servers"] and ids(team)["A07"] == before["a07"]
    changes = {change["name"]: (change["kind"], change["why"]) for change in team.get("/changes")["items"]}
    assert {name: changes.pop(name)[0] for name in ("gone", "fresh")} == {"gone": "gone", "fresh": "new"}
    assert changes == {
        "old": ("changed", "From Windows Server 2008 R2 to Windows Server 2012 R2."),
        "file": ("changed", "From Windows Server 2019 to Windows Server 2025."),
        "sql": ("changed", "From SQL Server 2019 to SQL Server 2022."),
        "pg": ("changed", "From PostgreSQL 16 to PostgreSQL 17."),
    }
    assert "4 changed" in words(team.page("/fleets/servers")) and "From PostgreSQL 16" in team.page("/changes?change=changed")

    choose(team, upload(team, "servers-mar.csv", FEBRUARY), "Update this fleet")
    assert ids(team)["A07"] == before["a07"]


def test_an_offer_can_be_declined_and_a_file_with_other_names_gets_none(team):
    upload(team, "servers.csv", SMALL)

    upload(team, "others.csv", SMALL.replace("a07", "b07").replace("old", "older"))
    choose(team, upload(team, "again.csv", SMALL), "Discard it")
    reply = choose(team, upload(team, "scan.csv", SMALL.upper(), name="Scanner"), "Add it as a new fleet")
    team.send("POST", "/fleets", files={"export": ("nightly.csv", SMALL)})

    assert reply.url.path == "/fleets/scanner/mapping"
    assert fleet_ids(team) == ["nightly", "others", "scanner", "servers"] and team.get("/fleets/servers")["held"] is None


def test_an_offer_that_is_taken_is_checked_like_any_update(team):
    upload(team, "servers.csv", JANUARY)

    reply = choose(team, upload(team, "part.csv", SMALL), "Update this fleet")

    assert "the export has only 2 systems, and the fleet has 7" in reply.text and len(team.systems()) == 7


def groups_of_a07(team):
    """Return its group in each place that shows one."""
    (listed,) = table(team.visit("/systems", name="a07", save="csv"))
    page = team.page(f"/systems/{ids(team)['a07']}")
    answers = {row["key"]: row["group"] for row in table(team.visit("/fleets/servers/answers.csv"))}
    report = words(team.visit("/fleets/servers", save="html").text)
    return {
        "list": listed["group"],
        "filter": "Fine" if team.systems(group="fine", name="a07") else "Unknown",
        "page": re.search(r"\b(Fine|Unknown)\b", words(page.partition("band single")[2]))[1],
        "answers": answers["a07"].capitalize(),
        "workbook": sheets(team.visit("/systems", name="a07", save="xlsx"))[0][1][0],
        "statement": "Unknown" if "is unknown" in words(team.visit("/systems", name="a07", save="html").text) else "Fine",
        "report": "Unknown" if "the status of 1 is unknown" in report else "Fine",
    }, (listed["cause"], words(page), report)


@pytest.mark.parametrize(("way", "days"), [("form", 40), ("api", 8)])
def test_an_export_is_overdue_everywhere_on_the_same_day(team, time, way, days):
    if way == "form":
        upload(team, "servers.csv", SMALL)
    else:
        team.export("servers", SMALL)

    for waited, group in ((days - 1, "Fine"), (2, "Unknown")):
        wait(team, time, waited)
        groups, texts = groups_of_a07(team)
        with open_database(team.address) as database:
            imports.scan_exports(database, current_cutoffs(Settings()))
            database.commit()

        assert set(groups.values()) == {group}, groups
        assert ["No export has arrived since 5 January 2027" in text for text in texts] == [group == "Unknown"] * 3
        assert len(team.announcements("import.overdue")) == (group == "Unknown")


def test_a_deployment_that_follows_an_upload_is_overdue_with_it(team, time):
    upload(team, "servers.csv", SMALL)
    team.submit(f"/systems/{ids(team)['a07']}")

    for waited, is_overdue in ((39, False), (2, True)):
        wait(team, time, waited)
        assert bool(team.systems(seen="overdue", name="a07")) == is_overdue
        for tab in ("", "/report"):
            assert ("No export has arrived since" in team.page(f"/deployments/a07{tab}")) == is_overdue


def test_a_stated_limit_holds_for_uploads_too():
    section = "{recipients: [{mail: a@example.com}], mail: {host: localhost, from: b@example.com}, export_overdue_days: 8}"
    limits = current_cutoffs(Settings(notifications=read_notifications(parse_yaml_tree(section, "")[0], Problems())))

    assert limits.describe_overdue("upload", clock.now(-timedelta(days=9)))


def test_a_forecast_until_a_past_date_is_an_error_about_the_date(team):
    upload(team, "servers.csv", SMALL)

    for query in ({}, {"save": "html"}):
        reply = team.visit("/fleets/servers/forecast", until="2026-06-01", **query)
        assert reply.status_code == 422 and "2026-06-01 is not after today" in reply.text and "No upcoming end" not in reply.text


def test_every_file_of_a_filter_has_its_rows_and_deployments_and_todays_accepted_risks(team):
    upload(team, "servers.csv", JANUARY)
    team.post("/deployments", name="moss", owner="DBA", words="SQL Server 2014 on Windows Server 2016, two-node failover cluster")
    files = [("/systems", "csv"), ("/systems", "html"), ("/systems", "xlsx"), ("/plan", "xlsx")]

    def read(path, form, **filters):
        reply = team.visit(path, save=form, **filters)
        return str(sheets(reply)) if form == "xlsx" else words(reply.raise_for_status().text)

    assert "Accepted until" not in read("/systems", "html", owner="DBA")
    for name in ("pg12", "moss", "old"):
        (system,) = team.systems(name=name)
        team.post("/risks", problem=system["problems"][0]["text"], system=system["id"], reason=f"={name} goes", until="2027-06-01")

    for path, form in files:
        text = read(path, form, owner="DBA")
        assert all(f"Accepted until 1 June 2027 by Eva: ={name} goes" in text for name in ("pg12", "moss")), (path, form)
        assert "a07" not in text and "old goes" not in text
        assert "moss" not in read(path, form, owner="Nobody")
    for path, form in (("/fleets/servers", "html"), ("/fleets/servers", "xlsx"), ("/fleets/servers/plan", "xlsx")):
        assert "by Eva: =old goes" in read(path, form), (path, form)


def test_the_page_of_a_download_ends(team, monkeypatch):
    upload(team, "servers.csv", SMALL)

    with monkeypatch.context() as slow:
        slow.setattr("supportable.serve.console.Console.report", lambda *_: None)
        waiting = team.visit("/fleets/servers", save="html")
    ready = team.follow_refresh(waiting)
    file = team.follow_refresh(ready)

    assert (waiting.status_code, ready.status_code) == (202, 200) and "is ready" in ready.text
    assert file.headers["content-disposition"].endswith("servers-check.html")


def test_the_mapping_form_and_the_lists_speak_of_what_the_user_sees(team):
    rows = "Hostname,Operating system,Application,Owner,Environment\nd1,Debian 11,,Web,prod\nw1,Windows Server 2022,Intranet,Web,test\n"
    form = upload(team, "servers.csv", f"{rows}n1,Windows Server 2022,Node.js 24.9.0,Web,test\n")
    name_field = re.search(r'for="mapping-(m\d+)">“Intranet” is', form)[1]

    refused = team.press(form, "Save and check", **{name_field: "Blurb 9"})
    assert refused.status_code == 422 and "Blurb 9" in refused.text and "mapping.yaml" not in refused.text
    assert "enter “other”" in form and "Owner (also kept: Environment)" in form and "“Node.js 24.9.0” is" not in form
    assert "no dates for Intranet" in team.systems(name="w1")[0]["headline"]

    (problem,) = re.findall(r'<option value="([^"]*Debian 11 ended[^"]*)"', team.page("/systems"))
    team.post("/risks", problem=problem, reason="Replaced in May", until="2027-06-01")
    assert [system["name"] for system in team.systems(accepted="yes")] == ["d1"]
    assert "Accept the risk" not in team.page(f"/systems/{ids(team)['d1']}")
