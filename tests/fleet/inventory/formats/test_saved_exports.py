"""Exports as users and programs save them: each variant gives the same result as the clean file, and no row is lost."""

import csv
import io
import json
from pathlib import Path

import openpyxl
import pytest

from supportable.errors import InventoryError
from supportable.fleet.inventory.formats.opening import open_mapped
from supportable.fleet.inventory.mapping.load import load_mapping
from supportable.fleet.inventory.normalise import MappedFleet
from supportable.fleet.inventory.rows.grouping import batches_of_nodes

pytestmark = pytest.mark.system("judges fleets")

MAPPING = """\
mapping: export
rows: node
key: Cluster
complete: {nodes: true}
labels: [Kunde]
dates: DD.MM.YYYY
columns:
  Knoten: nodes.name
  Betriebssystem: {names: operating-systems}
  SP: nodes.os.service_pack
  Geprüft: cluster.validated_on
"""
HEADER = ["Kunde", "Cluster", "Knoten", "Betriebssystem", "SP", "Geprüft", "Kosten"]
ROWS = [
    ["Müller – Söhne", "FS1", "fs1a", "Windows Server 2016 Standard", "0", "16.12.2026", "1375,90"],
    ["Müller – Söhne", "FS1", "fs1b", "Windows Server 2016 Standard", "0", "16.12.2026", "12,5"],
    ["Contoso", "DB2", "db2a", "RHEL 8.10", "", "", "7"],
    ["Contoso", "DB2", "db2b", "RHEL 8.10", "", "", "8"],
]


def text(rows, delimiter=";", end="\r\n", quoting=csv.QUOTE_MINIMAL) -> str:
    made = io.StringIO(newline="")
    csv.writer(made, delimiter=delimiter, lineterminator=end, quoting=quoting).writerows(rows)
    return made.getvalue()


def read(path: Path, mapping: str = MAPPING):
    (path.parent / "m.yaml").write_text(mapping, encoding="utf-8")
    made = load_mapping(path.parent / "m.yaml")
    with open_mapped(str(path), made) as inventory:
        fleet = MappedFleet(inventory, made)
        return [row for batch in fleet for row in batch.to_pylist()], fleet.report()


@pytest.fixture(scope="module")
def clean(tmp_path_factory):
    path = tmp_path_factory.mktemp("clean") / "a.csv"
    path.write_text(text([HEADER, *ROWS], ",", "\n"), encoding="utf-8")
    rows, report = read(path)
    assert [len(row["nodes"]) for row in rows] == [2, 2] and all(row["nodes|complete"] for row in rows) and report.unknown_cells == 0
    assert rows[1]["cluster.validated_on"] == "2026-12-16"
    return rows


EMPTY = [""] * len(HEADER)
SAVED = {
    "by Excel in German": text([HEADER, *ROWS]).encode("cp1252"),
    "by ServiceNow": text([HEADER, *ROWS], ",", quoting=csv.QUOTE_ALL).encode("cp1252"),
    "as Unicode text": text([HEADER, *ROWS], "\t").encode("utf-16"),
    "as Unicode text without its mark": text([HEADER, *ROWS], "\t").encode("utf-16-le"),
    "with a byte-order mark": text([HEADER, *ROWS], "|").encode("utf-8-sig"),
    "on an old Macintosh": text([HEADER, *ROWS], end="\r").encode(),
    "by two programs": text([HEADER, *ROWS[:2]]).encode() + text(ROWS[2:], end="\n").encode("cp1252"),
    "with inches": text([HEADER, *([*row[:-1], "19in"] for row in ROWS)]).replace("19in", '19" rack').encode(),
    "with its delimiter": b"sep=;\r\n" + text([HEADER, *ROWS]).encode(),
    "with a title": text([["Clusterliste; Stand 16.12.2026"], [], ["Seite", "1"], HEADER, *ROWS]).encode(),
    "with a title as wide as the table": text([["Clusterliste", *EMPTY[1:]], EMPTY, HEADER, *ROWS]).encode(),
    "with a delimiter behind each line": text([[*row, ""] for row in (HEADER, *ROWS)]).encode(),
    "with a delimiter behind each row": text([HEADER, *([*row, ""] for row in ROWS)]).encode(),
    "with a column without a name": text([[*HEADER, "", "Notiz"], *([*row, "x", "y"] for row in ROWS)]).encode(),
    "with a header of two lines": text([[*HEADER[:-1], "Kosten\nin Euro"], *ROWS]).encode(),
    "with its header in capitals": text([[name.upper() for name in HEADER], *ROWS]).encode(),
    "with notes of several lines": text([HEADER, *([*row[:-1], "a\r\nb"] for row in ROWS)]).encode("cp1252"),
}


@pytest.mark.parametrize("saved", SAVED)
def test_a_file_gives_the_same_rows_however_it_was_saved(saved, clean, tmp_path):
    """Encoding, line endings, delimiter, titles and unnamed columns change nothing, and no row is skipped."""
    (tmp_path / "a.csv").write_bytes(SAVED[saved])
    rows, report = read(tmp_path / "a.csv")

    assert rows == clean and (report.rows, report.rows_set_aside) == (4, 0)


def test_non_data_rows_are_counted_and_ignored(clean, tmp_path):
    """Empty rows, totals, footers and separator lines are neither clusters nor lost nodes, and each is counted."""
    extra = [EMPTY, ["", "Summe", "", "", "4", "", "1.404,40"], ["Total", "", "", "", "", "", "4"], ["", "-----", *EMPTY[2:]]]
    content = text([HEADER, *ROWS[:2], EMPTY, *ROWS[2:], *extra]) + "\r\n(4 rows affected)\r\n"
    (tmp_path / "a.csv").write_text(content, encoding="utf-8", newline="")
    rows, report = read(tmp_path / "a.csv")

    assert rows == clean and (report.rows, report.rows_set_aside) == (10, 6)
    assert sum(count for _, count in report.reasons) == 6


@pytest.mark.parametrize(("opening", "closing"), [("```", "```"), ("```csv", "```"), ("~~~csv", "~~~")])
def test_a_markdown_fence_is_no_system(clean, tmp_path, opening, closing):
    """A table that was copied from a wiki or a chat keeps its fence."""
    (tmp_path / "a.csv").write_text(f"{opening}\r\n{text([HEADER, *ROWS])}{closing}\r\n", encoding="utf-8", newline="")

    assert read(tmp_path / "a.csv")[0] == clean


def test_a_cluster_may_be_called_total(tmp_path):
    """A row whose key looks like a totals label is a cluster if it names a node."""
    (tmp_path / "a.csv").write_text(text([HEADER, ["Contoso", "Total", "t1", "RHEL 9.4", "", "", ""]]), encoding="utf-8")

    assert [row["key"] for row in read(tmp_path / "a.csv")[0]] == ["Total"]


def test_an_unclosed_quote_loses_only_its_own_line(tmp_path):
    """That row is reported, and all later rows are read."""
    lines = text([HEADER, *([f"K{n}", f"C{n}", f"n{n}", "RHEL 9.4", "", "", ""] for n in range(40))]).split("\r\n")
    lines[12] = lines[12].replace("K11", '"K11')
    (tmp_path / "a.csv").write_text("\r\n".join(lines), encoding="utf-8", newline="")
    rows, report = read(tmp_path / "a.csv")

    assert len(rows) == report.rows == 40 and rows[-1]["key"] == "line 13"
    assert [(skipped.place.line, skipped.reason) for skipped in report.set_aside] == [
        (13, "a quote that is not closed at the end of the cell")
    ]


def workbook(path: Path, merged: bool = False) -> None:
    from datetime import datetime

    book = openpyxl.Workbook()
    cover, sheet, hidden = book.active, book.create_sheet("Cluster"), book.create_sheet("alt")
    cover.append(["Inventar"])
    cover.append(["Müller"])
    hidden.sheet_state = "hidden"
    sheet.append(["Clusterliste"])
    sheet.merge_cells("A1:G1")
    sheet.append([])
    sheet.append(HEADER)
    for number, row in enumerate(ROWS):
        cells = [None if cell == "" else cell for cell in row]
        cells[4], cells[5] = (0, datetime(2026, 12, 16)) if row[5] else (None, None)
        if merged and number % 2:
            cells[0] = cells[1] = None
        sheet.append(cells)
    if merged:
        for cells in ("A4:A5", "B4:B5", "A6:A7", "B6:B7"):
            sheet.merge_cells(cells)
    book.save(path)


@pytest.mark.parametrize("merged", [False, True])
def test_a_workbook_is_read_like_its_csv(merged, clean, tmp_path):
    """The sheet with the most columns is read; merged cells apply to each of their rows, and dates and numbers are read as displayed."""
    workbook(tmp_path / "a.xlsx", merged)
    rows, report = read(tmp_path / "a.xlsx")

    assert rows == clean and report.rows_set_aside == 0 and "read the sheet `Cluster`; ignored `Sheet`" in report.notes[0]


def test_a_sheet_can_be_named(clean, tmp_path):
    """`FILE#SHEET` and `sheet:` select a sheet; a wrong name is reported with the available ones."""
    workbook(tmp_path / "a.xlsx")
    assert read(tmp_path / "a.xlsx", MAPPING + "sheet: Cluster\n")[0] == clean
    assert read(tmp_path / "a.xlsx#Cluster")[0] == clean
    with pytest.raises(InventoryError, match=r"sheet `Clusters` not found(.|\n)*did you mean `Cluster`"):
        read(tmp_path / "a.xlsx#Clusters")


def test_the_mapping_can_exclude_rows(tmp_path):
    """Retired machines are not nodes, and the report counts them."""
    rows = [[*row, state] for row, state in zip(ROWS, ("In use", "RETIRED", "In use", ""), strict=True)]
    (tmp_path / "a.csv").write_text(text([[*HEADER, "Status"], *rows]), encoding="utf-8")
    found, report = read(tmp_path / "a.csv", MAPPING + "leave_out: {Status: [retired, disposed]}\n")

    assert [len(row["nodes"]) for row in found] == [2, 1] and all(row["nodes|complete"] for row in found)
    assert report.reasons == (("excluded by the mapping: `Status` is `RETIRED`", 1),)


def test_repeated_headers_and_machines_without_a_cluster_are_not_lost_nodes(clean, tmp_path):
    """Both are counted, and lists of nodes stay complete."""
    (tmp_path / "a.txt").write_text(text([HEADER, *ROWS[:2], HEADER, *ROWS[2:], ["X", "-", "web1", *EMPTY[3:]]], "\t"), encoding="utf-16")
    rows, report = read(tmp_path / "a.txt", MAPPING + "without_key: left-out\n")

    assert rows == clean and (report.rows, report.rows_set_aside) == (6, 2)


@pytest.mark.parametrize("name", ["a[1].csv", "a*.csv", "it's.csv"])
def test_a_file_name_is_not_a_glob(name, clean, tmp_path):
    """An existing file is read, and no other that its name would match."""
    (tmp_path / name).write_text(text([HEADER, *ROWS]), encoding="utf-8")
    (tmp_path / "a1.csv").write_text(text([HEADER, ["X", "other", "o1", *EMPTY[3:]]]), encoding="utf-8")

    assert read(tmp_path / name)[0] == clean


@pytest.mark.parametrize("ending", ["csv", "jsonl"])
@pytest.mark.parametrize("rows", ["node", "deployment"])
def test_column_names_and_cells_cannot_inject_sql(rows, ending, tmp_path):
    """Quotes and SQL statements in a header, label, key or cell are preserved as text."""
    odd = "x\"'); SELECT error('ran'); --"
    row = {odd: odd, "sw": "SQL Server"}
    content = text([row, row.values(), row.values()]) if ending == "csv" else f"{json.dumps(row)}\n" * 2
    (tmp_path / f"a.{ending}").write_text(content, encoding="utf-8")
    mapping = {"mapping": odd, "rows": rows, "key": odd, "labels": [odd], "columns": {"sw": "workload.product"}}

    (row,) = read(tmp_path / f"a.{ending}", json.dumps(mapping))[0]
    assert {name: cell for name, cell in row.items() if cell} == {"key": odd, f"{odd}|label": odd, "workload.product": "sql-server"}


def test_an_interrupted_read_prints_no_traceback(tmp_path):
    """After Ctrl-C the inventory is closed before the batch generator. That must not raise, or Python would print a traceback."""
    (tmp_path / "a.csv").write_text(text([HEADER, *ROWS]), encoding="utf-8")
    (tmp_path / "m.yaml").write_text(MAPPING, encoding="utf-8")
    mapping = load_mapping(tmp_path / "m.yaml")
    with open_mapped(str(tmp_path / "a.csv"), mapping) as inventory:
        batches = batches_of_nodes(MappedFleet(inventory, mapping))
        assert next(batches).num_rows == 1
    batches.close()


def test_only_the_machine_list_of_rvtools_is_read(clean, tmp_path):
    """The other tabs have different columns, and are reported as ignored."""
    (tmp_path / "all").mkdir()
    (tmp_path / "all/RVTools_tabvInfo.csv").write_text(text([HEADER, *ROWS]), encoding="utf-8")
    (tmp_path / "all/RVTools_tabvHost.csv").write_text("Host;Cluster\nesx1;PROD\n", encoding="utf-8")
    rows, report = read(tmp_path / "all")

    assert rows == clean and len(report.files_ignored) == 1


@pytest.mark.parametrize("file", ["../nodes.csv", "{}/nodes.csv"])
def test_the_cluster_list_may_be_in_another_folder(file, tmp_path):
    """Its path is absolute, or relative to the mapping."""
    (tmp_path / "nodes.csv").write_text("Node,Owner\nfs1a,Joined\n", encoding="utf-8")
    (tmp_path / "own").mkdir()
    (tmp_path / "own/a.csv").write_text(text([HEADER, *ROWS]), encoding="utf-8")
    clusters = f'key: Knoten\nclusters: {{file: "{file.format(tmp_path)}", node: Node, cluster: Owner}}\n'

    assert "Joined" in str(read(tmp_path / "own/a.csv", MAPPING.replace("key: Cluster\n", clusters))[0])


def test_a_second_file_names_the_clusters_of_machines(tmp_path):
    """Names match in any letter case, and machines without their domain; a machine in no cluster is checked on its own."""
    (tmp_path / "nodes.csv").write_text("Node,Owner\nFS1A.corp.example,FS1\nfs1b,fs1\nfs1a,Fs1\nDB2A,DB2\n", encoding="utf-8")
    (tmp_path / "a.csv").write_text(text([HEADER, *ROWS]), encoding="utf-8")
    mapping = MAPPING.replace("key: Cluster\n", "key: Knoten\nclusters: {file: nodes.csv, node: Node, cluster: Owner}\n")
    found, _ = read(tmp_path / "a.csv", mapping)
    alone, report = read(tmp_path / "a.csv", MAPPING.replace("key: Cluster", "key: Knoten"))

    assert {row["key"]: len(row["nodes"]) for row in found} == {"FS1": 2, "DB2": 1, "db2b": 1}
    assert len(alone) == 4 and report.notes == ("each machine is checked on its own, because no column identifies its cluster",)
