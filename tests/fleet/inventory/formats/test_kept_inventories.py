"""Inventories that people keep by hand: hidden sheets, headers of two rows, stray cells and uneven rows. Also partition folders."""

import zipfile

import openpyxl
import pyarrow.parquet
import pytest

from supportable.facts.field_names import OS_RELEASE
from supportable.fleet.inventory.formats.workbooks import read_all_sheets
from supportable.fleet.inventory.secret_removal import remove_secrets
from supportable.fleet.judging import FleetQuestion, opened_fleet

pytestmark = pytest.mark.system("judges fleets")

MAPPING = "mapping: m\nrows: node\nkey: Server\ncolumns:\n  Server: nodes.name\n  OS: {names: operating-systems}\n"


def read(path, mapping=None):
    """Return the operating system of each system, and the report."""
    question = FleetQuestion(str(path))
    if mapping:
        question = question._replace(mapping=path.with_suffix(".yaml"))
        question.mapping.write_text(mapping)
    with opened_fleet(question) as (fleet, _):
        rows = [row for batch in fleet for row in batch.to_pylist()]
        return {row["key"]: row["nodes"] and row["nodes"][0][OS_RELEASE] for row in rows}, fleet.report()


def make_book(rows):
    book = openpyxl.Workbook()
    for row in rows:
        book.active.append(row)
    return book


def test_a_hidden_sheet_is_read_if_no_visible_one_has_releases(tmp_path):
    book = make_book([("Site", "Ulm"), ("Floor", "first")])
    hidden = book.create_sheet("Data")
    hidden.sheet_state = "hidden"
    hidden.append(("Server", "OS"))
    hidden.append(("a", "RHEL 7"))
    book.save(tmp_path / "a.xlsx")

    systems, report = read(tmp_path / "a.xlsx")
    assert systems == {"a": "rhel-7"} and "`Data`, is hidden" in report.omissions[0]


def test_a_saved_mapping_may_name_columns_by_the_upper_row(tmp_path):
    path = tmp_path / "a.csv"
    path.write_text("Server,Software,,Owner\n,Application,OS,\na,Payroll,RHEL 7,Web\n")
    for name in ("OS", "column 3"):
        systems, report = read(path, MAPPING.replace("OS", name))
        assert systems == {"a": "rhel-7"} and report.rows == 1


def test_either_row_of_a_header_can_name_a_secret(tmp_path):
    path = tmp_path / "a.xlsx"
    header = [("Server", "OS", "Password", None, "Console", None), ("Server", "OS", "root", "admin", "User", "Password")]
    make_book([*header, ("a", "RHEL 7", "Madeup1", "Madeup2", "root", "Madeup3")]).save(path)
    remove_secrets(path, None)
    assert "Madeup" not in str(read_all_sheets(path)) and read(path, MAPPING)[0] == {"a": "rhel-7"}


def test_the_gap_before_a_stray_cell_is_left_out(tmp_path):
    book = make_book([("Server", "OS"), (), ("a", "RHEL 7")])
    book.active["B1048576"] = "x"
    book.save(tmp_path / "a.xlsx")
    assert read_all_sheets(tmp_path / "a.xlsx")[0].rows == [["Server", "OS"], ["", ""], ["a", "RHEL 7"], ["", "x"]]


def test_opendocument_is_read_without_merged_cells(tmp_path):
    row = '<table:table-row><table:table-cell office:value-type="string"><text:p>Server</text:p></table:table-cell></table:table-row>'
    with zipfile.ZipFile(tmp_path / "a.ods", "w") as archive:
        archive.writestr("mimetype", "application/vnd.oasis.opendocument.spreadsheet")
        archive.writestr("META-INF/manifest.xml", "<manifest:manifest/>")
        archive.writestr("content.xml", f'<office:spreadsheet><table:table table:name="A">{row}</table:table></office:spreadsheet>')
    assert read_all_sheets(tmp_path / "a.ods")[0].rows == [["Server"]]


def test_partition_folders_are_columns(tmp_path):
    for server, folder in (("a", "OS=RHEL%207"), ("b", "OS=RHEL%209"), ("c", "OS=__HIVE_DEFAULT_PARTITION__")):
        (tmp_path / folder).mkdir()
        pyarrow.parquet.write_table(pyarrow.table({"Server": [server]}), tmp_path / folder / "0.parquet")
    systems, report = read(tmp_path)
    assert systems == {"a": "rhel-7", "b": "rhel-9", "c": None} and not report.unknown_cells


def test_an_uneven_row_is_read_or_unknown(tmp_path, command):
    path = tmp_path / "a.csv"
    path.write_text("Server,OS,Team,Notes\napp1,RHEL 9,Web,new\nold1,CentOS 7,Web\nold2\napp2,RHEL 9,Web,\nTotal,4\n")
    text = " ".join(command("fleet", "check", path, "--as-of", "2026-12-31").stdout.split())
    assert "4 systems" in text and "Act now: 1." in text and "Unknown: 1." in text and "Counted as Unknown: line 4," in text


def test_a_labelled_secret_is_no_uneven_row(tmp_path):
    path = tmp_path / "a.csv"
    path.write_text("Server,OS,Team\na,RHEL 9,Web\nb,RHEL 9,Web\nRoot password,Madeup1\n")
    before = read(path, MAPPING)
    remove_secrets(path, None)
    assert "Madeup" not in str(before) + path.read_text() and read(path, MAPPING) == before


def test_a_cell_in_the_last_corner_takes_no_memory(tmp_path):
    book = make_book([("Server", "OS"), ("a", "RHEL 7"), ("b",)])
    book.active.merge_cells("B2:B3")
    book.active["XFD1048576"] = "x"
    book.save(tmp_path / "a.xlsx")
    assert read(tmp_path / "a.xlsx")[0] == {"a": "rhel-7", "b": "rhel-7"}
    assert read_all_sheets(tmp_path / "a.xlsx")[0].rows[3:] == [["", "", "x"]]


@pytest.mark.parametrize(("header", "expected"), [("Server", {"shown": "rhel-7"}), ("Template", {"hidden": "rhel-9"})])
def test_a_mapping_without_a_sheet_reads_a_visible_one_that_fits(tmp_path, header, expected):
    book = make_book([(header, "OS"), ("shown", "RHEL 7")])
    hidden = book.create_sheet("Wider")
    hidden.sheet_state = "hidden"
    hidden.append(("Server", "OS", "Rack"))
    hidden.append(("hidden", "RHEL 9", "left"))
    book.save(tmp_path / "a.xlsx")
    assert read(tmp_path / "a.xlsx", MAPPING)[0] == expected


@pytest.mark.parametrize(
    ("file", "text", "lost"),
    [
        ("a.csv", "Inventory\nServer,OS,Rack\n,RHEL 6\n\nbroken\nServer,OS,Rack\n,RHEL 7,x\na,RHEL 9,x\n", ["line 3", "line 5", "line 7"]),
        ("a.csv", 'Server,OS,Rack\r\na,RHEL 9,"two\nlines"\r\n,,\r\n,RHEL 7,x\r\n', ["line 5"]),
        ("a.jsonl", '{"Server": "a", "OS": "RHEL 9"}\n\n{"Server": \n{"OS": "RHEL 7"}\n[]\n', ["line 3", "line 4", "line 5"]),
        ("a.json", '[{"Server": "a", "OS": "RHEL 9"}, {"OS": "RHEL 7"}]', ["row 2"]),
    ],
)
def test_a_row_that_gives_no_system_is_counted_by_its_line(tmp_path, file, text, lost):
    (tmp_path / file).write_bytes(text.encode())
    systems, report = read(tmp_path / file, MAPPING)
    assert systems == {"a": "rhel-9", **dict.fromkeys(lost)} and lost[-1] in report.omissions[0]
