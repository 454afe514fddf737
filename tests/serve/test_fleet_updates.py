"""What a newer export or mapping does: which sheet is read, which notes are there, and what becomes of owners and accepted risks."""

import html
import io
import json

import openpyxl
import pyarrow.parquet
import pytest

from console_in_process import console_in_process
from page_forms import find_form
from supportable.fleet.inventory.formats.opening import open_inventory
from supportable.fleet.inventory.proposal.profiles import read_first_rows
from supportable.fleet.inventory.secret_removal import remove_secrets
from supportable.serve.storage.database import open_database
from supportable.serve.storage.placeholders import end_risks_of_placeholders

pytestmark = pytest.mark.system("judges several exports")

LEGEND = [["Colour", "Meaning"], ["red", "old"]]
JANUARY, FEBRUARY = ([["Server", "OS"], ["db1", system], ["db2", "RHEL 9"]] for system in ("RHEL 9", "CentOS 7"))
FIREWALLS = "Server,Owner,OS\napp1,Finance,RHEL 9\nfw-1,Security,FortiOS 7.0\n"


@pytest.fixture
def console(tmp_path):
    with console_in_process(tmp_path / "data") as running:
        running.page("/fleets")
        yield running


def workbook(**sheets):
    book, data = openpyxl.Workbook(write_only=True), io.BytesIO()
    for title, rows in sheets.items():
        sheet = book.create_sheet(title)
        for row in rows:
            sheet.append(row)
    book.save(data)
    return ("estate.xlsx", data.getvalue())


def list_urgent(console):
    return [system["name"] for system in console.systems(group="act-now")]


def accept(console, name, scope):
    """Accept the problem of a system for that `system`, or for its `owner`."""
    (system,) = [system for system in console.systems() if system["name"] == name]
    scopes = {"system": system["id"], "owner": system["owner"]}
    console.post("/risks", problem=system["problems"][0]["text"], reason="planned", until="2027-12-31", **{scope: scopes[scope]})
    return system["problems"][0]["text"]


@pytest.mark.parametrize("path", ["/fleets", "/fleets/estate/files"])
def test_an_update_reads_the_sheet_that_the_form_names(console, path):
    console.upload("/fleets", export=workbook(January=JANUARY, Legend=LEGEND))

    page = console.upload(path, export=workbook(February=FEBRUARY, January=JANUARY, Legend=LEGEND), sheet="February").text
    if path == "/fleets":
        console.press(page, "Update this fleet")
        console.work()

    assert list_urgent(console) == ["db1"]


@pytest.mark.parametrize(
    ("first", "second"),
    [
        ({"January": JANUARY, "Legend": LEGEND}, {"February": FEBRUARY, "January": JANUARY, "Legend": LEGEND}),
        ({"January": JANUARY}, {"January": JANUARY, "February": FEBRUARY}),
        ({"January": JANUARY, "Legend": LEGEND}, {"February": FEBRUARY, "Legend": LEGEND}),
    ],
    ids=["added", "added to the only one", "renamed"],
)
def test_a_new_sheet_of_the_same_shape_is_asked_about_once(console, first, second):
    console.upload("/fleets", export=workbook(**first))

    page = console.upload("/fleets/estate/files", export=workbook(**second)).text
    assert console.get("/fleets/estate")["held"]["reason"] == "which-sheet" and list_urgent(console) == []
    console.press(page, "February")
    console.work()

    assert list_urgent(console) == ["db1"]
    assert console.send("PATCH", "/fleets/estate", files={"export": workbook(**second)})["held"] is None


def test_a_program_names_the_sheet_of_a_held_workbook(console):
    console.send("POST", "/fleets", files={"export": workbook(January=JANUARY)})
    newer = {"export": workbook(January=JANUARY, February=FEBRUARY)}

    console.send("PATCH", "/fleets/estate", files=newer, data={"held": "confirm"}, status=409)
    fleet = console.send("PATCH", "/fleets/estate", json={"sheet": "February"})

    assert fleet["held"] is None and list_urgent(console) == ["db1"]


@pytest.mark.parametrize("scope", ["system", "owner"])
def test_a_new_owner_is_a_change_that_names_the_risk_which_it_ends(console, scope):
    console.export("a", FIREWALLS)
    problem = accept(console, "fw-1", scope)

    console.export("a", FIREWALLS.replace("Security", "Retail").replace("Finance", "Sales"))

    changes = {change["name"]: change for change in console.get("/changes")["items"]}
    assert {name: change["kind"] for name, change in changes.items()} == {"app1": "changed", "fw-1": "changed"}
    assert all(word in changes["fw-1"]["why"] for word in ("Security", "Retail", problem)) and problem not in changes["app1"]["why"]
    assert [(item["name"], item["owner"]) for item in console.announcements("risk.returned")] == [("fw-1", "Retail")]
    assert ("fw-1" in console.page("/risks")) == (scope == "system")
    assert "Security" not in str(console.get("/changes", owner="Retail"))


@pytest.mark.parametrize("scope", ["system", "owner"])
def test_a_risk_that_was_accepted_for_a_placeholder_stays_with_its_system_or_ends(console, scope):
    """The export stands for what version 0.9.0 made of `FW-Pair` and `Security`."""
    export = "Server,Cluster,Owner,OS\nfw-a,{0},{1},FortiOS 7.0\nfw-b,{0},{1},FortiOS 7.0\n"
    mapping = "mapping: a\nrows: node\nkey: Cluster\nlabels: [Owner]\ncolumns: {Server: nodes.name, OS: {names: operating-systems}}"
    console.export("a", export.format("cluster of fw-a", "[not shown]"), mapping=mapping)
    accept(console, "cluster of fw-a", scope)
    (before,) = console.systems()
    with open_database(console.address) as database:
        database.write("UPDATE fleet_files SET data = ?", export.format("FW-Pair", "Security").encode())
        database.write("UPDATE sources SET policy = 'of 0.9.0'")
        database.commit()
        end_risks_of_placeholders(database, notify=True)
    console.work()

    (after,), (risk,) = console.systems(), console.get("/risks")["items"]
    assert (after["id"], after["name"], after["owner"]) == (before["id"], "FW-Pair", "Security")
    has_ended = scope == "owner"
    assert (after["accepted_until"] is None) == risk["ended"] == ("fw-a" in risk["reason"]) == has_ended
    assert len(console.announcements("risk.returned")) == has_ended


def test_a_mapping_that_needs_more_of_the_notes_asks_for_the_file(console):
    export = ("a.csv", "Server,OS,Notes\ndb1,RHEL 9,Payroll\ndb2,RHEL 9,Payroll still on MySQL 5.7\n")
    mapping = console.send("POST", "/fleets", files={"export": export})["mapping"]
    console.send("PATCH", "/fleets/a", json={"mapping": f"{mapping}\n# Reviewed"})
    with_owner = f"{mapping}\nlabels: [Notes]"

    refusal = console.press(console.page("/fleets/a/mapping"), "Save the text", mapping=with_owner)
    form = find_form(refusal.text, "Save the text")
    assert refusal.status_code == 422 and "export" in form.boxes and "a.csv" in html.unescape(refusal.text)
    console.upload(form.action, export=export, mapping=with_owner, **form.hidden)

    assert {system["name"]: system["owner"] for system in console.systems()}["db1"] == "Payroll"


@pytest.mark.parametrize("suffix", ["csv", "xlsx", "json", "parquet"])
def test_of_free_notes_only_the_releases_and_the_words_on_their_presence_are_stored(tmp_path, suffix):
    notes = ["sa / Madeup#2026", "madeup", "was MySQL 5.7; root madeup", "Shop on Tomcat 8.5 (ann/madeup)", "PostgreSQL 17 for madeup, 11"]
    records = [{"Server": f"db{number}", "OS": "RHEL 9", "Comments": note} for number, note in enumerate(notes)]
    rows, path = [list(records[0]), *(list(record.values()) for record in records)], tmp_path / f"a.{suffix}"
    if suffix == "parquet":
        pyarrow.parquet.write_table(pyarrow.Table.from_pylist(records), path)
    elif suffix == "xlsx":
        path.write_bytes(workbook(Servers=rows)[1])
    else:
        path.write_text(json.dumps(records) if suffix == "json" else "\n".join(map("\t".join, rows)))

    assert remove_secrets(path, None) == ["Comments"]

    with open_inventory(str(path)) as inventory:
        stored = " ".join(row["Comments"] for row in read_first_rows(inventory, ["Comments"]))
    assert set(stored.replace(",", "").split()) == {"omitted", "was", "MySQL", "5.7", "Tomcat", "8.5", "PostgreSQL", "17", "11"}
