"""A table without a header keeps its first row, or is refused; a header stays one."""

import openpyxl
import pytest

from console_in_process import console_in_process
from prerequisites import INPUTS
from supportable.errors import InventoryError
from supportable.files.text_lines import TableRecord
from supportable.fleet import judging
from supportable.fleet.inventory.formats.header import detect_header
from supportable.fleet.inventory.mapping.load import read_mapping
from supportable.fleet.inventory.secret_removal import remove_secrets

INVENTORIES = INPUTS / "inventories"
SERVERS = ["srv01", "srv02", "srv03"]
BY_POSITION = "mapping: m\nrows: node\nkey: column 1\ncolumns:\n  column 1: nodes.name\n  column 2: {names: operating-systems}\n"
BY_FIRST_ROW = BY_POSITION.replace("column 1", "srv01").replace("column 2", "Windows Server 2012 R2")


def read(path, mapping=""):
    question = judging.FleetQuestion(str(path))
    if mapping:
        path.with_name("map.yaml").write_text(mapping)
        question = question._replace(mapping=path.with_name("map.yaml"))
    with judging.opened_fleet(question) as (fleet, _):
        return [row["key"] for batch in fleet for row in batch.to_pylist()]


def save(path, text):
    if path.suffix == ".csv":
        path.write_text(text)
    else:
        book = openpyxl.Workbook()
        for line in text.splitlines():
            book.active.append(line.split(","))
        book.save(path)
    return path


def with_column(*cells):
    rows = (INVENTORIES / "no-header.csv").read_text().splitlines()
    return "".join(f"{row},{cell}\n" for row, cell in zip(rows, cells, strict=True))


@pytest.mark.parametrize(
    ("table", "first_line"),
    [
        ("zeus,RHEL 7.9|hera,RHEL 9.6", 1),
        ("zeus,RHEL 7.9", 1),
        ("server1,Photon OS|server2,RHEL 9.6", 1),
        ("zeus,AIX 7.2|hera,RHEL 9.6", 1),
        ("a,,RHEL 9.6|b,x,RHEL 9.6", 1),
        ("Our servers,,|zeus,,|hera,RHEL 9.6,x|ares,RHEL 9.6,y", 2),
        ("Server,Windows Server version|a,Windows Server 2022", None),
        ("Customer,Windows Server 2019,Windows Server 2022|a,4,12", None),
        ("Server,OS,SQL Server 2019|a,RHEL 9.6,", None),
        ("ホスト名,基本ソフト|srv01,RHEL 9.6|ホスト名,基本ソフト", None),
        ("Cluster,node1,node2|a,node1,node2", None),
        ("Host,OS,Windows Server 2025|a,RHEL 9.6,ready|b,RHEL 9.6,blocked by SQL Server 2019", None),
        ("Host,Operating system,SQL Server 2022|a,Windows Server 2022,SQL Server 2022 Standard", None),
        ("Box,Plattform,2026,Q1|srv1,RHEL 9.6,100,Q2", None),
        ("gateway,unknown,8|srv1,RHEL 9.6,4", 1),
        ("Box 1,Password|Box 2,abc", None),
    ],
)
def test_the_first_row_is_data_or_a_header(table, first_line):
    header = detect_header([TableRecord(number, line) for number, line in enumerate(table.split("|"), 1)], None)

    assert (header.last_line + 1 if header.is_missing else None) == first_line


def test_a_column_that_cannot_be_read_is_refused_without_quoting_it(tmp_path):
    with pytest.raises(InventoryError, match=r"no header.*column 4") as refusal:
        read(save(tmp_path / "a.csv", with_column("Madeup1", "Madeup2", "")))

    assert "add a first line with a title" in refusal.value.hint and "Madeup" not in str(refusal.value)


def test_a_header_in_another_code_page_is_a_header():
    assert read(INVENTORIES / "shift-jis.csv") == SERVERS


@pytest.mark.parametrize("suffix", ["csv", "xlsx"])
@pytest.mark.parametrize("mapping", [BY_POSITION, BY_FIRST_ROW], ids=["position", "first row"])
def test_a_mapping_reads_every_row_before_and_after_the_removal_of_secrets(tmp_path, suffix, mapping):
    path = save(tmp_path / f"a.{suffix}", with_column("x7!Madeup", "rack 4", "login with password=Madeup1"))
    before = read(path, mapping)
    remove_secrets(path, read_mapping(mapping, "map.yaml"))

    stored = path.read_text() if suffix == "csv" else str(list(openpyxl.load_workbook(path).active.values))
    assert before == read(path, mapping) == SERVERS and "Madeup" not in stored


@pytest.mark.parametrize("suffix", ["csv", "xlsx"])
def test_a_machine_named_like_a_secret_keeps_its_column(tmp_path, suffix):
    path = save(tmp_path / f"a.{suffix}", "token1,RHEL 7.9\nweb1,RHEL 9.6\n")
    remove_secrets(path, None)

    assert read(path) == ["token1", "web1"]


def test_a_mapping_with_titles_is_told_that_there_are_none(tmp_path):
    with pytest.raises(InventoryError, match="`Server`, but the inventory has no header"):
        read(save(tmp_path / "a.csv", with_column("", "", "")), BY_POSITION.replace("column 1", "Server"))


@pytest.mark.system("starts a console")
def test_the_server_stores_no_column_that_might_be_passwords_without_a_mapping(tmp_path):
    with console_in_process(tmp_path / "data") as console:
        refusal = console.send("POST", "/fleets", files={"export": ("a.csv", with_column("x7!", "y8!", "z9!").encode())}, may_refuse=True)
        console.send("POST", "/fleets", files={"export": ("b.csv", with_column("", "", "").encode())})

        assert "no header" in str(refusal) and len(console.systems()) == len(SERVERS)


def test_a_numbered_title_is_told_from_a_numbered_machine(tmp_path):
    assert read(save(tmp_path / "a.csv", "Name0,Caption0\nweb1,RHEL 9.6\n")) == ["web1"]
    assert read(save(tmp_path / "b.csv", "app01,Zorbix 4\napp02,RHEL 9.6\n")) == ["app01", "app02"]


NUMBERED_TITLES = [
    *(f"{stem}1,{stem}2,{stem}3" for stem in ("Column", "Column ", "column_", "Field", "F", "V", "Spalte", "列", "Zutat", "Column1.", "")),
    "_c0,_c1,_c2",
    "0,1,2",
    "Column2,Column5,Column9",
    "Zutat2,Zutat5,Zutat9",
    "Column3,Column1,Column2",
    "Column01,Column02,Column03",
    # Only the empty titles were filled in.
    "Box,Column1,Column2",
    "Box,Zutat1,Zutat2",
    "Box,Spalte1,Dienst",
    "Box,Unnamed: 1,Dienst",
    "Box,F2,F3",
]


def save_with_titles(path, titles):
    rows = (INVENTORIES / "no-header.csv").read_text()
    return save(path, f"{titles}\n{rows}")


@pytest.mark.parametrize("titles", NUMBERED_TITLES)
def test_numbered_titles_are_a_header(titles):
    lines = [titles, "srv01,RHEL 9.6,PostgreSQL 17", "srv02,Windows Server 2022,SQL Server 2022"]

    assert not detect_header([TableRecord(number, line) for number, line in enumerate(lines, 1)], None).is_missing


@pytest.mark.parametrize(
    "table",
    [
        "web1,web2,Zorbix 4|db1,db2,RHEL 9.6",
        "web1,web2,|db1,db2,RHEL 9.6",
        "node1,node2|node3,node4",
        "zeus,Zorbix 4,Zorbix 5|hera,RHEL 9.6,RHEL 9.8",
        "srv01,Zorbix 1,Zorbix 2|srv02,RHEL 9.6,RHEL 9.8",
        "zorbix1,zorbix4|zorbix2,RHEL 9.6",
        "field1,Zorbix 4|hera,RHEL 9.6",
        "zeus,F38|hera,RHEL 9.6",
        "centos1,centos7|hera,RHEL 9.6",
    ],
)
def test_a_first_row_of_numbered_machines_or_releases_is_no_header(table):
    assert detect_header([TableRecord(number, line) for number, line in enumerate(table.split("|"), 1)], None).is_missing


def test_a_number_as_a_title_may_stand_above_numbers(tmp_path):
    assert read(save(tmp_path / "a.csv", "0,1,2\nsrv01,RHEL 9.6,8\nsrv02,RHEL 9.6,4\n")) == SERVERS[:2]


def test_a_column_of_other_text_below_a_numbered_title_is_not_refused():
    assert read(INVENTORIES / "numbered-titles.csv") == SERVERS


@pytest.mark.parametrize(
    ("name", "titles"),
    [("a.csv", "Column1,Column2,Column3"), ("a.csv", "Column2,Column1,Column5"), ("a.xlsx", "Field1,Field2,Field3")],
)
@pytest.mark.parametrize("by_title", [True, False], ids=["by title, as 0.6.0 wrote it", "by position, as 0.7.0 wrote it"])
def test_a_saved_mapping_reads_the_rows_below_numbered_titles(tmp_path, name, titles, by_title):
    first, second, _ = titles.split(",")
    mapping = BY_POSITION.replace("column 1", first).replace("column 2", second) if by_title else BY_POSITION
    path = save_with_titles(tmp_path / name, titles)
    before = read(path, mapping)
    remove_secrets(path, read_mapping(mapping, "map.yaml"))

    assert before == read(path, mapping) == SERVERS
