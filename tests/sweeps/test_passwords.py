"""No output shows a password, wherever it was noted in an inventory and whatever its format; and no machine loses a fact by that.

`password-grid.csv` has twelve machines, and then seven kinds of password in each of ten places.
"""

import csv
import json
import re
import zipfile
from urllib.parse import unquote

import openpyxl
import pyarrow.parquet
import pytest

from console_in_process import console_in_process
from prerequisites import INPUTS
from supportable.fleet.inventory.columns.secret_columns import PSEUDONYM
from supportable.fleet.inventory.columns.shown_cells import show_cell
from supportable.fleet.inventory.doubts import with_doubts
from supportable.fleet.inventory.secret_removal import remove_secrets
from supportable.fleet.judging import FleetQuestion, opened_fleet, start_mapping

pytestmark = pytest.mark.system("a sweep")

HEADER, *ROWS = csv.reader((INPUTS / "inventories" / "password-grid.csv").read_text().splitlines())
PASSWORDS = [re.split("[ /]", next(filter(None, reversed(row))))[-1].rstrip(")") for row in ROWS[12:]]
FORMATS = ["csv", "xlsx", "json", "parquet"]
DATED = ("--as-of", "2026-12-30")


def save(folder, suffix, rows=ROWS):
    path = folder / f"grid.{suffix}"
    records = [dict(zip(HEADER, row, strict=True)) for row in rows]
    if suffix == "csv":
        with path.open("w", newline="") as file:
            csv.writer(file).writerows([HEADER, *rows])
    elif suffix == "json":
        path.write_text(json.dumps(records))
    elif suffix == "parquet":
        pyarrow.parquet.write_table(pyarrow.Table.from_pylist(records), path)
    else:
        book = openpyxl.Workbook()
        for row in (HEADER, *rows):
            book.active.append(row)
        book.save(path)
    return path


def read_text(path):
    if path.suffix == ".parquet":
        return str(pyarrow.parquet.read_table(path).to_pylist())
    if path.suffix == ".xlsx":
        with zipfile.ZipFile(path) as archive:
            return b"".join(map(archive.read, archive.namelist())).decode()
    return path.read_text()


def find_passwords(text):
    """Without its end, a password is also found where a sign in it is escaped."""
    return [password for password in PASSWORDS if re.match(r"[\w-]+", password)[0] in text]


def read_rows(path):
    with opened_fleet(FleetQuestion(str(path))) as (fleet, _):
        return [row for batch in fleet for row in batch.to_pylist()]


@pytest.mark.parametrize("suffix", FORMATS)
def test_no_command_shows_a_password(tmp_path, command, suffix):
    path = save(tmp_path, suffix)
    assert len(set(find_passwords(read_text(path)))) == 70
    runs = [("init", path), ("normalise", path, "-o", "normal.parquet")]
    runs += [("check", path, "--format", "json", "--answers", "answers.xlsx", "-o", "verdicts.csv", *DATED)]
    if suffix == "csv":  # The reports do not depend on the format.
        runs += [("check", path, "--full", "--answers", "answers.csv", *DATED), ("check", path, "--format", "html", *DATED)]
        runs += [("plan", path, "--format", "html", *DATED), ("forecast", path, "--until", "2028-01-01", *DATED)]
        runs += [("explain", path, name, *DATED) for name in ("root", "Salasana", "c50", "a61")]

    shown = {}
    for arguments in runs:
        result = command("fleet", *arguments, cwd=tmp_path)
        assert "error:" not in result.stderr, arguments
        shown[str(arguments)] = result.stdout + result.stderr
    shown |= {file.name: read_text(file) for file in tmp_path.iterdir() if file != path}

    assert {place: found for place, text in shown.items() if (found := find_passwords(text))} == {}


def test_no_page_shows_a_password(tmp_path):
    path = save(tmp_path, "csv")
    with console_in_process(tmp_path / "data") as console:
        console.send("POST", "/fleets", files={"export": (path.name, path.read_bytes())})
        systems = [f"/systems/{system['id']}" for system in console.systems() if system["name"] in ("root", "Salasana", "c50", "a61")]
        both = ["/systems", "/fleets/grid", *systems]
        shown = [console.page(page) for page in (*both, "/", "/fleets/grid/mapping", "/fleets/grid/answers.csv")]
        shown += [str(console.get(page)) for page in both]

    assert len(systems) == 4 and find_passwords(" ".join(shown)) == []


@pytest.mark.parametrize("suffix", FORMATS)
def test_the_server_stores_no_password_beside_a_label_and_every_fact(tmp_path, suffix):
    path = save(tmp_path, suffix)
    before = read_rows(path)

    remove_secrets(path, None)

    assert set(find_passwords(read_text(path))).isdisjoint(PASSWORDS[:49])
    assert read_rows(path) == before


def test_a_hidden_cell_is_named_by_its_line_and_a_mapping_can_translate_it(tmp_path):
    path, mapping = tmp_path / "a.csv", tmp_path / "map.yaml"
    path.write_text("Server,OS,Application\n\ndb1,RHEL 9,Log4j\ndb2,Build#77,Shop_v2#old\ndb3,RHEL 9,Shop_v2#old\n")
    columns = "columns: {Server: nodes.name, OS: {names: operating-systems}, Application: {names: products}}"
    mapping.write_text(f"mapping: a\nrows: node\nkey: Server\n{columns}\nnames: {{operating-systems: {{'Build#77': RHEL 7}}}}")

    with opened_fleet(FleetQuestion(str(path), mapping)) as (fleet, _):
        releases = [row["nodes"][0]["nodes.os.release"] for batch in fleet for row in batch.to_pylist()]
        unknown = fleet.report().unknown_names

    assert releases == ["rhel-9", "rhel-7", "rhel-9"]
    assert set(unknown) == {("Application", "Log4j", 1), ("Application", "[not shown: line 4]", 2)}


def test_real_names_of_software_are_shown():
    names = """Log4j, 7-Zip, Node.js 18, .NET 6, C++, SAP R/3, Comptabilité Générale, nginx/1.24.0, openjdk-17-jre, HP-UX 11i v3, z/OS 2.5,
        Veeam Backup & Replication 12, Notepad++ (64-bit x64), MySQL Community, Windows Admin Center, Keycloak 22, 勘定奉行 11,
        KeePass 2.57, Passwordstate 9, Icinga2, Dynamics365, • In-house CRM, Junos 21.4R3-S5, Cisco IOS 15.2(7)E8, Cisco ASA5516,
        FortiOS v7.2.8 build1639 (GA.M)"""
    assert [name for name in map(str.strip, names.split(",")) if show_cell(name) != name] == []


@pytest.mark.parametrize(
    "row", ["Exported by ann madeup,,", "db2,RHEL 9,Wiki (ann/madeup)", "db2,RHEL 9,Wiki (ann/Pa;madeup)", "db2,RHEL 9,Jira; root; madeup"]
)
def test_a_plain_word_is_not_shown_after_a_footer_or_an_account(tmp_path, row):
    path = tmp_path / "a.csv"
    path.write_text(f"Server,OS,Application\ndb1,RHEL 9,PostgreSQL 16\n{row}\n")

    with opened_fleet(FleetQuestion(str(path))) as (fleet, _):
        shown = [[batch.to_pylist() for batch in with_doubts(fleet)], fleet.report(), start_mapping(str(path))]

    assert "madeup" not in str(shown)


UNLABELLED = ["wombat77", "qzvtkmrw", "Blue-Falcon-92", "tiger lily moon", "00447719", "kj4h", "Zebra#4471"]
MACHINES = [[f"db{number}", f"sql-{number // 2}", "RHEL 9", "Ops"] for number in range(20)]


def save_machines(folder, rows):
    path = folder / "a.csv"
    path.write_text("\n".join(map(",".join, [["Server", "Cluster", "OS", "Owner"], *MACHINES, *rows])) + "\n")
    return path


@pytest.mark.parametrize("row", ["Zugangscode,{},,", "Zugangscode,,,{}", "Şifre,{},?,Ops", "ilo-07,{},,\nilo-08,{},,"])
def test_a_row_in_which_nothing_is_understood_shows_no_cluster_or_owner(tmp_path, row):
    path = save_machines(tmp_path, [[row.replace("{}", password).replace(",", "x" * n + ",", 1)] for n, password in enumerate(UNLABELLED)])

    with opened_fleet(FleetQuestion(str(path))) as (fleet, _):
        rows = [row for batch in with_doubts(fleet) for row in batch.to_pylist()]
        shown = [rows, fleet.report(), start_mapping(str(path))]
    with console_in_process(tmp_path / "data") as console:
        console.send("POST", "/fleets", files={"export": (path.name, path.read_bytes())})
        shown += [console.page(page) for page in ("/systems", "/fleets/a", "/fleets/a/mapping")]

    assert [password for password in UNLABELLED if password in str(shown)] == []
    assert len(rows) == len(MACHINES) // 2 + len(UNLABELLED)


@pytest.mark.parametrize("row", ["Zugangscode,,{},", "Zugangscode,sql-0,{},Ops"])
def test_a_row_in_which_nothing_is_understood_shows_its_system_only_if_that_is_like_a_name(tmp_path, row):
    systems = ["Flatcar", "Linux", "Acme OS 3", "TrueNAS SCALE"]
    path = save_machines(tmp_path, [[row.format(cell).replace(",", "x" * n + ",", 1)] for n, cell in enumerate([*UNLABELLED, *systems])])

    with opened_fleet(FleetQuestion(str(path))) as (fleet, _):
        shown = unquote(str([[batch.to_pylist() for batch in with_doubts(fleet)], fleet.report()]))

    assert [cell for cell in (*UNLABELLED, *systems) if cell in shown] == systems


def test_a_hidden_cluster_has_a_pseudonym_and_keeps_its_nodes_and_its_stored_name(tmp_path):
    hidden = ["web2,wombat77,,", "web1,Wombat77,,", "web1,wombat78,,"]
    known = ["db20,sql-0,,", "db21,sql-77,,", "galera12-a,galera12,,", "new1,shop,,", "Total,420000,,"]
    path = save_machines(tmp_path, [[row] for row in (*hidden, *known)])
    written = path.read_text()

    nodes = {row["key"]: [node["name"] for node in row["nodes"]] for row in read_rows(path)}
    remove_secrets(path, None)

    assert sorted(names for key, names in nodes.items() if PSEUDONYM.fullmatch(key)) == [["web1"], ["web2", "web1"]]
    assert [nodes[key] for key in ("sql-0", "sql-77", "galera12", "shop")] == [["db0", "db1", "db20"], ["db21"], ["galera12-a"], ["new1"]]
    assert len(nodes) == 15 and path.read_text() == written


@pytest.mark.parametrize(
    ("software", "rest"),
    [
        ("Apache Tomcat 9", "Application: {names: products}}"),
        ("", "Application: {names: products}}\neverywhere: {nodes.os.release: RHEL 9}"),
        ("", "Application: ignored}"),
    ],
)
def test_a_cluster_keeps_its_name_beside_a_dated_program_or_if_its_row_need_not_state_facts(tmp_path, software, rest):
    path, mapping = tmp_path / "a.csv", tmp_path / "map.yaml"
    path.write_text(f"Server,Cluster,Application\nweb1,shop,{software}\n")
    mapping.write_text(f"mapping: a\nrows: node\nkey: Cluster\ncolumns: {{Server: nodes.name, {rest}")

    with opened_fleet(FleetQuestion(str(path), mapping)) as (fleet, _):
        assert [row["key"] for batch in fleet for row in batch.to_pylist()] == ["shop"]
