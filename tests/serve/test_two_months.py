"""Two monthly uploads of 80 servers in Chromium. Each visit starts the console on a later day, with the same data."""

import csv
import io
import re
from collections import Counter
from contextlib import contextmanager

import pytest
from openpyxl import load_workbook

from accessibility import faults
from prerequisites import INPUTS, library, program
from running_console import REUSE_WORKERS, Console

pytestmark = pytest.mark.system("needs Chromium")
sync_api = library("playwright.sync_api")
expect = sync_api.expect
expect.set_options(timeout=120_000)

JANUARY, FEBRUARY = INPUTS / "monthly/servers-flat.csv", INPUTS / "monthly/servers-flat-feb.csv"
ACCEPTED = "Accepted until 30 June 2027 by Eva: Replaced in May"
OVERDUE = "No export has arrived since 4 February 2027"


@contextmanager
def visit(folder, day):
    chromium = program("chromium", "chromium-browser", "google-chrome")
    with Console(folder / "data", before=REUSE_WORKERS, day=day) as console, sync_api.sync_playwright() as playwright:
        page = playwright.chromium.launch(executable_path=chromium, args=["--disable-gpu"]).new_page(base_url=console.origin)
        page.set_default_timeout(120_000)
        console.ready("/systems.csv")
        page.goto(console.link())
        yield page


def press(page, name, role="button"):
    page.get_by_role(role, name=name, exact=True).click()


def upload(page, file):
    press(page, "Fleets", "link")
    page.get_by_label("Export").set_input_files(file)
    press(page, "Upload")


def inspect(page, picture):
    """Keep a picture of the page, and check its accessibility."""
    page.set_viewport_size({"width": 1280, "height": 900})
    page.emulate_media(color_scheme="light")
    page.screenshot(path=picture, full_page=True)
    assert faults(page) == []
    page.set_viewport_size({"width": 1280, "height": 900})


def save(page, link, folder):
    with page.expect_download() as started:
        press(page, link, "link")
    path = folder / started.value.suggested_filename
    started.value.save_as(path)
    expect(page.get_by_role("heading", level=1)).not_to_contain_text("Writing")
    return path


def groups_in_list(page, query=""):
    page.goto(f"/systems{query}")
    tabs = page.get_by_role("navigation", name="Groups").get_by_role("link").all_inner_texts()
    return {group: int(count) for count, _, group in (tab.partition(" ") for tab in tabs)}


def groups_in_workbook(path):
    return Counter(row[0] for row in load_workbook(path).worksheets[0].iter_rows(min_row=2, values_only=True))


def text_of_workbook(path):
    return str([list(sheet.values) for sheet in load_workbook(path)])


def groups_by_command(command, file, day, folder):
    command("fleet", "check", file, "--as-of", day, "--known", day, "--answers", folder / "answers.csv")
    rows = csv.DictReader(io.StringIO((folder / "answers.csv").read_text("utf-8-sig")))
    return Counter(row["group"].replace("-", " ").capitalize() for row in rows)


def test_two_months_of_an_inventory(command, tmp_path):
    with visit(tmp_path, "2027-01-05") as page:
        upload(page, JANUARY)
        page.screenshot(path=tmp_path / "mapping.png", full_page=True)
        press(page, "Save and check")
        expect(page.get_by_role("heading", level=1)).to_contain_text("of 80 systems need action now")
        assert groups_in_list(page) == groups_by_command(command, JANUARY, "2027-01-05", tmp_path)
        page.goto("/systems?name=pg03")
        page.get_by_role("rowheader").get_by_role("link").first.click()
        page.get_by_role("link", name="Accept the risk").first.click()
        page.get_by_label("Reason").fill("Replaced in May")
        page.get_by_label("Accepted until").fill("2027-06-30")
        press(page, "Accept the risk")

    with visit(tmp_path, "2027-02-04") as page:
        assert groups_in_list(page, "?name=dc02") == {"Fine": 1}
        upload(page, FEBRUARY)
        expect(page.get_by_role("main")).to_contain_text("79 of its 80 names are in this fleet")
        inspect(page, tmp_path / "offer.png")
        press(page, "Update this fleet")
        page.get_by_role("link", name="1 removed").wait_for()
        page.screenshot(path=tmp_path / "fleet.png", full_page=True)
        press(page, "All changes", "link")
        for name, change in (
            ("print01", "From Windows Server 2012 R2 to Windows Server 2025"),
            ("sql04", "From SQL Server 2016 to SQL Server 2022"),
            ("app05", "From Node.js 18 to Node.js 24"),
            ("jump01", "Removed"),
            ("new01", "New"),
        ):
            expect(page.get_by_role("row", name=name).first).to_contain_text(change)
        page.screenshot(path=tmp_path / "changes.png", full_page=True)
        everything = groups_in_list(page)
        assert everything == groups_by_command(command, FEBRUARY, "2027-02-04", tmp_path)

        of_owner = groups_in_list(page, "?owner=DBA")
        page.screenshot(path=tmp_path / "list.png")
        statement = save(page, "statement", tmp_path).read_text()
        page.goto("/systems?owner=DBA")
        workbook = save(page, "workbook", tmp_path)
        page.goto("/plan?owner=DBA")
        plan = save(page, "Save the plan as a workbook", tmp_path)
        assert groups_in_workbook(workbook) == groups_in_workbook(plan) == of_owner
        assert f"{of_owner['Act now']} of {sum(of_owner.values())} systems need action now" in " ".join(statement.split())
        assert "Budget" in load_workbook(plan).sheetnames
        for text in (statement, text_of_workbook(workbook), text_of_workbook(plan)):
            assert ACCEPTED in text and "sql04" in text and "print01" not in text
        page.goto("/systems?owner=DBA&save=html&waited=true")
        expect(page.get_by_role("heading", level=1)).to_have_text("statement-DBA-2027-02-04.html is ready")
        inspect(page, tmp_path / "download.png")

    with visit(tmp_path, "2027-03-18") as page:
        overdue = groups_in_list(page)
        assert "Fine" in everything and "Fine" not in overdue
        page.goto("/systems?group=unknown")
        expect(page.get_by_role("row", name="dc02")).to_contain_text(OVERDUE)
        page.screenshot(path=tmp_path / "overdue-list.png")
        press(page, "dc02", "link")
        expect(page.locator(".band")).to_contain_text(re.compile(f"Unknown.*{OVERDUE}", re.DOTALL))
        inspect(page, tmp_path / "overdue-system.png")
        page.goto("/fleets/servers-flat")
        report = " ".join(save(page, "Save the full report", tmp_path).read_text().split())
        assert f"the status of {overdue['Unknown']} is unknown" in report and OVERDUE in report and ACCEPTED in report
        page.goto("/fleets/servers-flat")
        assert groups_in_workbook(save(page, "Save the workbook", tmp_path)) == overdue
