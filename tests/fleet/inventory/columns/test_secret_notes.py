"""A secret that someone noted beside the machines is neither printed nor stored, and hiding it changes no machine."""

import random
import re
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
        "Server,OS\nweb1,RHEL 7\nweb2,RHEL 9\niLO-Passwort,\nMadeup1,\n",
        "Server,OS,Site,Notes\nweb1,RHEL 7,,\nweb2,RHEL 9,,\n,,api_key,Madeup\n",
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


def test_a_row_that_is_named_like_a_secret_and_not_understood_is_stored_without_its_cells(tmp_path):
    path = tmp_path / "a.csv"
    path.write_text("Server,OS,Task\nweb1,RHEL 9,shop\nvault-token,Madeup,or else Madeup\n")

    remove_secrets(path, None)

    assert path.read_text() == "Server,OS,Task\nweb1,RHEL 9,shop\nvault-token,[secret],[secret]\n"


@pytest.mark.parametrize(
    "text",
    [
        "Server,Login,Application\ndb1,SSH key,PostgreSQL9.6+PostGIS\ndb2,SSH key,Docker",
        "Server,IP,OS\npassword,192.0.2.1,",
        "Server,OS\nSelf-service password,\nportal01,Quill",
        "Server,OS,Task\ndb1,RHEL 7,new root password\ndb2,RHEL 7,CHG-1234",
        "Server,OS\nweb1,RHEL 9\nSelf Service Password,CentOS7",
        "Server,OS,Version\nweb1,Debian,12\nSelf Service Password,RHEL,7",
        "Server,Task,OS\nweb1,,RHEL 9\nold1,needs a new license key:,CentOS7",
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


SYSTEMS = ["RHEL 7", "CentOS7-hardened", "rhel6_64Guest", "6.3.9600", "cpe:/o:centos:centos:7", "RHEL6?", "RHEL7+SQL2012", "CentOS7!"]
MACHINES = {
    "Server,Notes,OS": ("NAME,REMARK,CELL", "RHEL 9", *SYSTEMS),
    "Purpose,OS,Server": ("REMARK,CELL,NAME", "RHEL 9", *SYSTEMS),
    "Server,Notes,Runs": ("NAME,REMARK,CELL", "RHEL 9", "CentOS 7", "RHEL 8", "RHEL7+SQL2012"),
    "Server,OS,Notes,Application": ("NAME,RHEL 9,REMARK,CELL", "PostgreSQL 17", "mysql5.6-community", "PostgreSQL9.6+PostGIS"),
    "Server,OS,Notes,OS Version": ("NAME,CentOS,REMARK,CELL", "8", "7", "6.10-hardened", "7 (Core)", "v6.10"),
    "Server,Notes,SQL Server Version": ("NAME,REMARK,CELL", "2022", "2008 R2", "2012?"),
    "Server,OS,Notes,Hypervisor": ("NAME,RHEL 9,REMARK,CELL", "ESXi 8.0", "vSphere7", "Proxmox6", "VMware ESXi 6.5.0 build-123"),
    "Server,OS,Notes,Cluster software": ("NAME,RHEL 9,REMARK,CELL", "Pacemaker", "LifeKeeper", "cman+rgmanager", "pacemaker-1.1"),
    "Cluster,OS,Notes,Fencing": ("NAME,RHEL 9,REMARK,CELL", "yes", "disabled", "0", "not configured", "stonith-enabled=false"),
    "Server,OS,Notes,Remarks": ("NAME,RHEL 9,REMARK,CELL", "", "Exchange2010?", "vSphere7", "mysql5.6-community"),
    "OS,Notes,Server": ("CentOS 7,REMARK,CELL", "web1", "old", "old-db01"),
}
"""For each header: the form of a row, a cell for a machine without a remark, and the cells that follow one."""


@pytest.mark.parametrize("header", MACHINES)
def test_a_remark_that_is_like_a_label_changes_no_fact_of_its_machine(tmp_path, header):
    """A lost fact could pass a gate."""
    form, usual, *cells = MACHINES[header]
    rows = [form.replace("NAME", f"m{number}").replace("CELL", cell) for number, cell in enumerate([usual, *cells])]
    text = "\n".join([header, rows[0].replace("REMARK", "shop"), *rows[1:]])
    path = tmp_path / "a.csv"
    path.write_text(text.replace("REMARK", "shop"))
    expected = read(path)[0]

    for remark in ("needs a new license key:", "SSH key", "uses token auth"):
        path.write_text(text.replace("REMARK", remark))
        assert read(path)[0] == expected, remark

        remove_secrets(path, None)
        assert read(path)[0] == expected, remark


@pytest.mark.parametrize(
    "text",
    [
        "Cluster,OS,Notes,Fencing\nc1,RHEL 9,REMARK,off",
        "Cluster,OS,Notes,Fencing\nc1,RHEL 9,REMARK,stonith-enabled=false",
        "Server,OS,Notes,OS Version\nold1,CentOS,REMARK,6.10-hardened",
        "Server,Notes,OS,OS Version\nold1,REMARK,CentOS,7-2009",
    ],
)
def test_a_column_is_proposed_although_each_of_its_cells_follows_a_label(tmp_path, text):
    path = tmp_path / "a.csv"
    path.write_text(text.replace("REMARK", "shop"))
    expected = read(path)[0]
    path.write_text(text.replace("REMARK", "needs a new license key:"))

    assert read(path)[0] == expected


@pytest.mark.parametrize(
    "text",
    [
        "Server,OS\nweb1,RHEL 9\nNAME,6.3.9600",
        "Server,OS\nweb1,RHEL 9\nNAME,Win2008R2*",
        "Server,Hypervisor\nweb1,ESXi 8.0\nNAME,vSphere7",
        "Server,SQL Server Version\nweb1,2022\nNAME,2008 R2",
        "Cluster,Fencing,OS\nweb1,yes,RHEL 9\nNAME,disabled,RHEL 9",
    ],
)
def test_a_machine_that_is_named_like_a_note_keeps_a_cell_that_fits_its_column(tmp_path, text):
    path, written = tmp_path / "a.csv", text.replace("NAME", "Self Service Password")
    path.write_text(written)

    remove_secrets(path, None)

    assert path.read_text() == written


@pytest.mark.parametrize(
    ("title", "usual", "cells"),
    [
        ("OS", "RHEL 9", ["CentOS7-hardened", "cpe:/o:centos:centos:7", "RHEL7+SQL2012", "Debian9&Madeup", "Madeup!CentOS7"]),
        ("Runs", "RHEL 9", ["rhel6_64Guest", "CentOS7!Madeup", "RHEL7+Madeup+SQL2012"]),
        ("Application", "PostgreSQL 17", ["mysql5.6-community", "PostgreSQL9.6+Madeup"]),
        ("SQL Server Version", "2022", ["2012+SP4", "2012!Madeup"]),
        ("Hypervisor", "ESXi 8.0", ["ESXi6.5+Madeup", "ESXi-6.5.0-123456"]),
    ],
)
def test_a_cell_that_may_be_a_secret_keeps_its_release_and_nothing_else(tmp_path, title, usual, cells):
    """The row may be a machine's, whose ended release must fail a gate."""
    path = tmp_path / "a.csv"
    for cell in cells:
        text = f"Server,{title}\nweb1,{usual}\nweb2,{usual}\nNAME,{cell}\n"
        path.write_text(text.replace("NAME", "plain"))
        expected = collect_versions(path)
        assert len(expected) == 2, cell
        path.write_text(text.replace("NAME", "Self Service Password"))

        assert collect_versions(path) == expected, cell
        assert "Madeup" not in str([read(path), start_mapping(str(path))]), cell

        remove_secrets(path, None)

        assert collect_versions(path) == expected, cell
        assert "Madeup" not in path.read_text(), cell


ELSEWHERE = {
    "everywhere": ("Server,X\nNAME,CELL", "everywhere: {nodes.os.release: RHEL 9}\ncolumns: {Server: nodes.name, X: FIELD}"),
    "another row": ("Server,X,OS\nNAME,CELL,\nNAME,,RHEL 9", "columns: {X: FIELD, OS: {names: operating-systems}}"),
    "a second sheet": (
        "Server,X\nNAME,CELL",
        "join: {sheet: vHost, column: Server, matches: Server}\ncolumns: {X: FIELD, vHost.OS: {names: operating-systems}}",
    ),
}
"""Where a system's release stands, if its row has only one cell beside its name."""


def write_row_with_one_cell(folder, elsewhere, name, field, cell):
    text, rules = ELSEWHERE[elsewhere]
    path, mapping = folder / "a_tabvInfo.csv", folder / "map.yaml"
    path.write_text(text.replace("NAME", name).replace("CELL", cell))
    (folder / "a_tabvHost.csv").write_text(f"Server,OS\n{name},RHEL 9")
    mapping.write_text(f"mapping: a\nrows: node\nkey: Server\n{rules.replace('FIELD', field)}")
    return path, mapping


@pytest.mark.parametrize("elsewhere", ELSEWHERE)
@pytest.mark.parametrize(
    ("field", "cell"),
    [
        ("cluster.fencing_enabled", "disabled"),
        ("cluster.fencing_enabled", "disabled (Madeup)"),
        ("cluster.links", "40"),
        ("cluster.service", "LifeKeeper"),
        ("workload.product", "Exchange"),
        ("workload.product", "Exchange Madeup!1"),
        ("workload.product", "Exchange+Madeup"),
        ("workload.release", "2019; Madeup"),
        ("workload.topology", "database-availability-group (Madeup1)"),
    ],
)
def test_the_only_cell_of_a_row_keeps_its_fact_if_the_system_has_others(tmp_path, elsewhere, field, cell):
    """Together, they may fail a gate."""
    (expected,) = read(*write_row_with_one_cell(tmp_path, elsewhere, "plain", field, cell))[0]
    assert expected[field] is not None
    path, mapping = write_row_with_one_cell(tmp_path, elsewhere, "Self Service Password", field, cell)

    (row,), report = read(path, mapping)
    remove_secrets(path, read_mapping(mapping.read_text(), ""))

    assert row[field] == read(path, mapping)[0][0][field] == expected[field]
    assert ("[secret]" in path.read_text()) == ("Madeup" in cell)
    assert "Madeup" not in str([row, report]) + path.read_text()


@pytest.mark.parametrize("elsewhere", ELSEWHERE)
@pytest.mark.parametrize("field", ["workload.product", "cluster.links", "{field: cluster.name, values: {a: b}}"])
def test_a_note_is_hidden_although_the_mapping_adds_facts(tmp_path, elsewhere, field):
    path, mapping = write_row_with_one_cell(tmp_path, elsewhere, "Root PW", field, "Madeup")
    printed = str(read(path, mapping))

    remove_secrets(path, read_mapping(mapping.read_text(), ""))

    assert "Madeup" not in printed + path.read_text()


@pytest.mark.parametrize("column", ["{names: products}", "{names: products, others: ignored}"])
@pytest.mark.parametrize("secret", ["Oracle+Madeup", "Oracle#Madeup", "RHEL7+Madeup+SQL2012"])
def test_a_product_in_a_secret_does_not_make_the_rest_data(tmp_path, column, secret):
    path, mapping = write_row_with_one_cell(tmp_path, "everywhere", "Root PW", column, secret)

    remove_secrets(path, read_mapping(mapping.read_text(), ""))

    assert "Madeup" not in path.read_text()


@pytest.mark.parametrize("elsewhere", ELSEWHERE)
@pytest.mark.parametrize("secret", ["VMware1!", "VMware1!VMware1!", "MadeupXE#s4", "w.2KMadeup"])
def test_nothing_stays_of_a_secret_that_only_resembles_a_release(tmp_path, elsewhere, secret):
    path, mapping = write_row_with_one_cell(tmp_path, elsewhere, "Root PW", "cluster.links", secret)

    remove_secrets(path, read_mapping(mapping.read_text(), ""))

    assert path.read_text().splitlines()[1].split(",")[1] == "[secret]"


def collect_versions(path):
    """Return the different combinations of releases that the systems have."""
    versions = set()
    for row in read(path)[0]:
        node = row["nodes"][0]
        versions.add((row.get("workload.release"), node.get("nodes.os.release"), node.get("nodes.hypervisor_version")))
    return versions - {(None, None, None)}


@pytest.mark.parametrize(
    "text",
    [
        "Server,Notes,OS\nweb1,,RHEL 9\nweb2,Root password:,Redhat@Madeup",
        "Server,Notes,Application\nweb1,,Oracle 19c\nweb2,Password:,oracle4711",
        "Server,Notes,Application\nweb1,,Oracle 19c\nweb2,Password:,Oracle@4711",
        "Server,Notes,Hypervisor\nweb1,,ESXi 8.0\nweb2,Password:,VMware4711!",
        "Server,Notes,Cluster software\nweb1,,Pacemaker\nweb2,Password:,Madeup1",
        "Server,Notes,SQL Server Version\nweb1,,2022\nweb2,Password:,Madeup1",
        "Server,OS,Notes,OS Version\nweb1,RHEL,,9\nweb2,RHEL 8,Password:,4711Madeup",
        "Server,OS,Notes,Remarks\nweb1,RHEL 9,,MySQL 8.0\nweb2,RHEL 9,Password:,Sql2012!Madeup",
        "Server,OS,Owner\nweb1,RHEL 9,Ops\nRoot password,Centos7!Madeup,for the RHEL 7 hosts",
        "Server,OS,OS Version\nweb1,RHEL,9\nRoot password,Madeup1,RHEL 9",
        "Server,OS\nweb1,RHEL 9\nRoot password,12.05.4711",
        "Server,OS\nweb1,RHEL 9\nPassword for root,Centos7!Madeup",
        "No,Server,OS\n1,web1,RHEL 9\nProduct key:,Madeup-12345,Windows Server 2019",
        "Site,Notes,Server\nUlm,,web1\nUlm,Password:,Madeup",
    ],
)
def test_a_secret_that_does_not_fit_its_column_is_hidden(tmp_path, text):
    path = tmp_path / "a.csv"
    path.write_text(text)
    printed = str([read(path), start_mapping(str(path))])

    remove_secrets(path, None)

    assert not re.search("Madeup|4711", printed.replace(str(tmp_path), "") + path.read_text())


@pytest.mark.parametrize("header", ["Notes,Server,OS", "Notes,Cluster,OS"])
def test_systems_whose_names_are_hidden_stay_apart(tmp_path, header):
    """Merged, they would have no release."""
    path = tmp_path / "a.csv"
    path.write_text(f"{header}\n,web1,RHEL 9\nlicense key:,Madeup1,RHEL 7\nlicense key:,Madeup2,RHEL 8\n")
    rows = read(path)[0]

    remove_secrets(path, None)

    assert sorted(row["nodes"][0]["nodes.os.release"] for row in rows) == ["rhel-7", "rhel-8", "rhel-9"]
    assert "Madeup" not in str(rows)
    assert read(path)[0] == rows


def test_random_rows_of_labels_and_values_can_be_cleaned(tmp_path):
    """Their lines stay, however many cells they have."""
    cells = ["", "", "Password", "Root PW:", "token", "User", "Server", "OS", "RHEL 7", "RHEL", "8", "x1", "(", "1", ":", "web1"]
    path, choose = tmp_path / "a.csv", random.Random(1).choice
    for _ in range(300):
        lines = [",".join(choose(cells) for _ in range(choose(range(2, 6)))) for _ in range(5)]
        path.write_text("\n".join(lines) + "\n")

        remove_secrets(path, None)

        assert len(path.read_text().splitlines()) == len(lines), lines
