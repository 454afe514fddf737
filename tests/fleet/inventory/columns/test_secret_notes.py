"""A secret that someone noted beside the machines is neither printed nor stored, and hiding it changes no machine."""

import random
from itertools import product

import openpyxl
import pytest

from supportable.fleet.inventory.mapping.load import read_mapping
from supportable.fleet.inventory.secret_removal import remove_secrets
from supportable.fleet.judging import FleetQuestion, opened_fleet, start_mapping

pytestmark = pytest.mark.system("judges fleets")

TABLES = {
    "narrow": "Server,OS\nweb1,RHEL 7\nweb2,RHEL 9\n",
    "wide": "Server,OS,Owner,Site\nweb1,RHEL 7,Ops,Ulm\nweb2,RHEL 9,Ops,Bonn\n",
    "clusters": "Server,Cluster,OS,Notes\nweb1,c1,RHEL 7,\nweb2,c1,RHEL 9,\n",
}
NOTES = [
    "Root password,Madeup1",
    "Root password:,Madeup",
    "Root password,Madeup",
    "API key,Madeup1,ask Ops,rotated in May",
    "iLO-Passwort,Madeup1,ask Ops,rotated in May",
    "Password1,Madeup1",
    "ilo4_pw,Madeup1",
    "Password 2,Madeup1",
    "iLO-Passwort,Windows2016!Madeup",
    "Password (root),Windows2016.Madeup,ask Ops",
    "Root password,Madeup1,for the RHEL 7 hosts",
    "Product key,Madeup-12345,Windows Server 2019",
    "Root PW,Madeup1,iLO PW,Madeup2",
    "User,root,Password,Madeup1",
    "web1,Root password:,Madeup1",
    "web1,password,Madeup!1",
    "API key Zabbix,Madeup1",
    "Backup key,Madeup",
    "Clave del router,Madeup1",
    "web1,Password for root,Madeup!1",
    "Root PW,x,iLO PW,Madeup",
]
NAMES = ["vault-token", "token", "Secret Server", "Password Manager", "self-service-password", "pw-sql01", "secret01"]


def read(*files):
    with opened_fleet(FleetQuestion(str(files[0]), *files[1:])) as (fleet, _):
        rows = [row for batch in fleet for row in batch.to_pylist()]
        return rows, fleet.report()


def list_releases(rows):
    return {node["name"]: node["nodes.os.release"] for row in rows for node in row["nodes"] or ()}


def fill_row(note, table):
    """Pad it with empty cells, as a spreadsheet does."""
    return note + "," * (table.partition("\n")[0].count(",") - note.count(",")) + "\n"


@pytest.mark.parametrize(("table", "where"), list(product(TABLES, ["above", "below"])))
def test_a_noted_secret_is_neither_printed_nor_stored(tmp_path, table, where):
    path, text = tmp_path / "a.csv", TABLES[table]
    for note in (note for note in NOTES if note.count(",") <= text.partition("\n")[0].count(",")):
        path.write_text(fill_row(note, text) + text if where == "above" else text + fill_row(note, text))
        printed = str([read(path), start_mapping(str(path))])

        remove_secrets(path, None)

        assert "Madeup" not in printed + path.read_text(), note
        assert list_releases(read(path)[0])["web2"] == "rhel-9", note


@pytest.mark.parametrize(
    "text",
    [
        "Server,OS\nweb1,RHEL 7\nweb2,RHEL 9\nRoot password:,\nMadeup1,\n",
        "Server,OS\nweb1,RHEL 7\nweb2,RHEL 9\nAPI key\n\nMadeup1\n",
        "Server,OS,,\nweb1,RHEL 7,,Root password\nweb2,RHEL 9,,Madeup1\n",
        "OS,Server\nRHEL 7,web1\nRHEL 9,web2\nMadeup1,Root password\n",
        "Root password,,\nMadeup1,,\nServer,OS,Site\nweb1,RHEL 7,Ulm\nweb2,RHEL 9,Ulm\n",
    ],
)
def test_a_secret_may_stand_below_or_before_its_label(tmp_path, text):
    path = tmp_path / "a.csv"
    path.write_text(text)
    printed = str([read(path), start_mapping(str(path))])

    remove_secrets(path, None)

    assert "Madeup" not in printed + path.read_text()
    assert list_releases(read(path)[0])["web2"] == "rhel-9"


@pytest.mark.parametrize("label", ["Root password", "API key:", "iLO-Passwort"])
def test_the_first_row_of_a_sheet_of_notes_is_no_header(tmp_path, label):
    book = openpyxl.Workbook()
    for line in TABLES["wide"].splitlines():
        book.active.append(line.split(","))
    notes = book.create_sheet("Notes")
    for row in ([label, "Madeup1"], ["Site", "Ulm"], ["SNMP community", "Madeup2"]):
        notes.append(row)
    book.save(tmp_path / "a.xlsx")

    remove_secrets(tmp_path / "a.xlsx", None)

    assert list(openpyxl.load_workbook(tmp_path / "a.xlsx")["Notes"].values) == [
        (label, "[secret]"),
        ("Site", "Ulm"),
        ("SNMP community", "[secret]"),
    ]


def test_a_mapping_that_took_a_note_for_the_header_still_finds_its_columns(tmp_path):
    """Version 0.7.0 proposed this one."""
    path, mapping = tmp_path / "a.csv", tmp_path / "map.yaml"
    path.write_text("Root password:,Madeup1,\nSite,OS,Server\nUlm,RHEL 7,web1\nUlm,RHEL 9,web2\n")
    mapping.write_text("mapping: a\nrows: node\nkey: column 3\ncolumns: {Madeup1: {names: operating-systems}, column 3: nodes.name}")

    remove_secrets(path, read_mapping(mapping.read_text(), ""))

    assert list_releases(read(path, mapping)[0]) == {"web1": "rhel-7", "web2": "rhel-9"}


OWN_NAME = "columns: {Server: nodes.name, OS: {names: operating-systems}}\nnames: {operating-systems: {%s: RHEL 7}}"
SAVED = {
    "own word": ("Server,OS\nweb1,RHEL 9\nNAME,Quill", "key: Server\n" + OWN_NAME % "Quill"),
    "own word further right": ("Server,Cluster,OS\nweb1,c1,RHEL 9\nNAME,c2,Quill", "key: Cluster\n" + OWN_NAME % "Quill"),
    "cluster without a release": ("Server,Cluster,OS\nNAME,c1,\nweb1,c1,RHEL 9", "key: Cluster\n" + OWN_NAME % "Quill"),
    "no cluster": ("Server,Cluster,OS\nweb1,c1,RHEL 9\nNAME,none,", "key: Cluster\nwithout_key: alone\n" + OWN_NAME % "Quill"),
    "left out": ("Server,State,OS\nweb1,on,RHEL 9\nNAME,retired,", "key: Server\nleave_out: {State: [retired]}\n" + OWN_NAME % "Quill"),
    "release in one word": ("Server,OS\nweb1,RHEL 9\nNAME,rhel8", "key: Server\n" + OWN_NAME % "Quill"),
    "bare version": (
        "Server,Version\nweb1,9.6\nNAME,7.9",
        "key: Server\ncolumns: {Server: nodes.name, Version: {names: operating-systems, of: RHEL}}",
    ),
    "own word with a version": (
        "Server,OS,Version\nweb1,RHEL,9\nNAME,Quill,3",
        "key: Server\ncolumns: {Server: nodes.name, OS: {names: operating-systems, with: Version}}\n"
        "names: {operating-systems: {Quill 3: RHEL 7}}",
    ),
    "another field": ("Server,VM\nweb1,no\nNAME,yes", "key: Server\ncolumns: {Server: nodes.name, VM: nodes.virtual}"),
}


@pytest.mark.parametrize("case", SAVED)
def test_a_saved_mapping_reads_a_machine_alike_under_any_name(tmp_path, case):
    """It also does so from the file that the server stores."""
    text, rules = SAVED[case]
    path, mapping = tmp_path / "a.csv", tmp_path / "map.yaml"
    mapping.write_text(f"mapping: a\nrows: node\n{rules}")
    path.write_text(text.replace("NAME", "plain"))
    expected = str(read(path, mapping)[0])

    for name in NAMES:
        path.write_text(text.replace("NAME", name))
        remove_secrets(path, read_mapping(mapping.read_text(), ""))

        assert path.read_text() == text.replace("NAME", name)
        assert sorted(str(read(path, mapping)[0]).replace(repr(name), "'plain'")) == sorted(expected), name


def test_the_words_of_a_mapping_count_on_a_joined_sheet(tmp_path):
    book = openpyxl.Workbook()
    sheets = {"Servers": [["Server"], ["web1"], ["vault-token"]], "More": [["Server", "OS"], ["web1", "RHEL 9"], ["vault-token", "Quill"]]}
    for name, rows in sheets.items():
        sheet = book.create_sheet(name)
        for row in rows:
            sheet.append(row)
    path, mapping = tmp_path / "a.xlsx", tmp_path / "map.yaml"
    book.save(path)
    joined = "sheet: Servers\njoin: {sheet: More, column: Server, matches: Server}\n" + OWN_NAME.replace("OS:", "More.OS:") % "Quill"
    mapping.write_text(f"mapping: a\nrows: node\nkey: Server\n{joined}")

    remove_secrets(path, read_mapping(mapping.read_text(), ""))

    assert list_releases(read(path, mapping)[0]) == {"web1": "rhel-9", "vault-token": "rhel-7"}


@pytest.mark.parametrize(
    "text",
    [
        "Server,OS,Notes\nvault-token,Quill,keeps the tokens",
        "Server,IP,OS\npassword,192.0.2.1,",
        "Server,OS\nSelf-service password,\nportal01,Quill",
        "Server,OS,Notes\ndb1,RHEL 7,new root password\ndb2,RHEL 7,CHG-1234",
        "Server,OS\nweb1,RHEL 9\nSelf Service Password,CentOS7",
        "Server,OS,Version\nweb1,Debian,12\nSelf Service Password,RHEL,7",
        "Server,Notes,OS\nweb1,,RHEL 9\nold1,needs a new license key:,CentOS7",
        "Server,Login,Notes,OS\nweb1,key,,RHEL 9\nold1,SSH key,ESXi6.5,RHEL 9",
        "Server,Software,OS\npw01,Quillbook,RHEL 9",
        "Server,Owner,OS\nSecret Server,ops@example.org,",
        "Purpose,Server,OS\nPassword Manager,vault-01,",
        "Server,Login,Cluster,OS\ndb1,SSH key,cluster01,\ndb2,SSH key,cluster01,",
        "Server,Login,OS\ndb1,password,CentOS7\ndb2,password,Quill",
    ],
)
def test_everyday_cells_after_a_word_for_a_secret_stay(tmp_path, text):
    path = tmp_path / "a.csv"
    path.write_text(text)

    remove_secrets(path, None)

    assert path.read_text() == text


def test_a_remark_that_ends_like_a_label_leaves_the_release_after_it(tmp_path):
    path = tmp_path / "a.csv"
    path.write_text("Server,Notes,OS\nweb1,needs a new license key:,RHEL 7\nweb2,,RHEL 9\n")

    assert list_releases(read(path)[0]) == {"web1": "rhel-7", "web2": "rhel-9"}


def test_random_rows_of_labels_and_values_can_be_cleaned(tmp_path):
    """Their lines stay, however many cells they have."""
    cells = ["", "", "Password", "Root PW:", "token", "User", "Server", "OS", "RHEL 7", "RHEL", "8", "x1", "(", "1", ":", "web1"]
    path, choose = tmp_path / "a.csv", random.Random(1).choice
    for _ in range(300):
        lines = [",".join(choose(cells) for _ in range(choose(range(2, 6)))) for _ in range(5)]
        path.write_text("\n".join(lines) + "\n")

        remove_secrets(path, None)

        assert len(path.read_text().splitlines()) == len(lines), lines
