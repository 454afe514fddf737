"""No command prints a column of secrets, and a file that is cleaned for storage gives the same rows."""

import gzip
import json
import zipfile

import openpyxl
import pyarrow.parquet
import pytest

from prerequisites import INPUTS
from supportable.fleet.inventory.columns.secret_columns import is_secret_column, make_pseudonym
from supportable.fleet.inventory.mapping.load import read_mapping
from supportable.fleet.inventory.secret_removal import remove_secrets
from supportable.fleet.judging import FleetQuestion, opened_fleet, start_mapping

pytestmark = pytest.mark.system("judges fleets")

INVENTORIES = INPUTS / "inventories"
SECRET_HEADERS = """Password, Admin password, root_pw, iLO PW (old), PWD, Password (2), Kennwort, Root Pass, User/Pass, P/W,
    Admin P/W, Clé API, API Key, Lizenzschlüssel, apiToken, Token (prod), vars.ansible_ssh_pass,
    PIN, PSK, Cookie, LicenseKey,
    Product key, BitLocker recovery key, SNMP community, Community string, Credentials, Client secret, Mot de passe, Contrasen\u0303a"""
OTHER_HEADERS = """Key, key, Cluster key, ResourceKey, Host key, MySQL Community, MySQL Community Server, Secret Server version, Login,
    Admin user, Passive node, Passthrough, Bypass, Corosync token, Token timeout, PasswordLastSet, Password policy, Ping, Secretary"""
TABLE = [
    ["Server", "Password", "OS", "Version", "Notes"],
    ["münster1", "Madeup,1", "Red Hat Enterprise Linux", 8.1, "ipmitool -U admin -P Madeup2x"],
    ["web2", 'Madeup"3', "Windows Server", 2016, "#N/A <a>"],
]
ROWS = [dict(zip(TABLE[0], map(str, row), strict=True)) for row in TABLE[1:]]
PLAIN = "Server,OS,Password,Notes\nmünster1,RHEL 7.9,Madeup1,\nweb2,RHEL 9.6,Madeup2,password=Madeup3\n"
MALFORMED = 'a,RHEL 9,x,Madeup,y\nb,Madeup\nc,RHEL 8,Madeup"4,\nd,RHEL 8,Madeup"5,\ne,RHEL 8, "Madeup,6" ,\nf,RHEL 8,Madeup7,,\nTotal: 8\n'
TEXTS = {
    "plain.csv": PLAIN.encode(),
    "titles.csv": f"Servers (root password: Madeup8)\nPassword:,Madeup9\n\n{PLAIN}".encode("utf-8-sig"),
    "german.csv": f"sep=;\n{PLAIN}".replace(",", ";").replace("\n", "\r\n").encode("cp1252"),
    "unicode.txt": PLAIN.replace(",", "\t").encode("utf-16"),
    "malformed.csv": (PLAIN + MALFORMED).encode(),
    "unclosed.csv": (PLAIN + 'a,RHEL 9,"Madeup,\nb,RHEL 8,Madeup,\n').encode(),
    "lines.csv": (PLAIN + 'a,RHEL 9,"Madeup\nMadeup","two\nlines"\nb,Madeup\n').encode(),
    "stacked.csv": (PLAIN + "\nHost,Root password,OS,\nesx1,Madeup4,RHEL 8,\n\nPassword,IP\nMadeup5,192.0.2.1\n").encode(),
    "footer.csv": (PLAIN + "Root password:,Madeup4,,see the wiki\n,iLO Passwort,,Madeup5\n").encode(),
    "labels.csv": (PLAIN + "Admin-Kennwort:,Madeup4,,\nAPI key:,Madeup5,,\nRoot PW,Madeup6,,\n").encode(),
    "bare-labels.csv": (PLAIN + "API key,Madeup4,,\niLO-Passwort,Madeup5,,\napi_key,Madeup6,,\nPassword (root),Madeup7,,ask\n").encode(),
    "second-label.csv": (PLAIN + "Root password:,Madeup4,,\nToken:,Madeup5,API key:,Madeup6\n").encode(),
    "damaged.csv": PLAIN.replace("ü", "\ufffd").encode(),
    "numbered.csv": (PLAIN + "\nIPv4 address,Password 1,IP 2,Password 2\n192.0.2.1,Madeup4,,Madeup5\n").encode(),
    "languages.csv": (PLAIN + "\nIP,Contraseña,,\n192.0.2.1,Madeup4,,\nIP,,,Пароль\n192.0.2.2,,,Madeup5\n").encode(),
    "twice.csv.gz": gzip.compress((PLAIN * 2).encode()),
    "rows.jsonl": "\n".join([*map(json.dumps, ROWS), '{"Server": "cut", "Password": "Madeup']).encode(),
    "result.json": json.dumps({"result": [row | {"u_pwd": {"value": "Madeup"}} for row in ROWS]}, indent=1).encode(),
}


def write_workbook(path):
    book = openpyxl.Workbook()
    sheets = {"Servers & more": [["All servers"], [], *TABLE], "Old": TABLE[:2], "Cover": [["Site", "Ulm"], ["Root password", "Madeup4"]]}
    sheets["Servers & more"] += [[], ["Root password", "Host"], ["Madeup5", "esx1", "RHEL 9.6"]]
    for name, rows in sheets.items():
        sheet = book.create_sheet(name)
        for row in rows:
            sheet.append(row)
    book["Old"].sheet_state = "hidden"
    book.save(path)


def unpacked(path) -> bytes:
    if zipfile.is_zipfile(path):
        with zipfile.ZipFile(path) as archive:
            return b"".join(map(archive.read, archive.namelist()))
    if path.suffix == ".parquet":
        return str(pyarrow.parquet.read_table(path).to_pylist()).encode()
    return gzip.decompress(path.read_bytes()) if path.suffix == ".gz" else path.read_bytes().replace(b"\0", b"")


def read(*files):
    with opened_fleet(FleetQuestion(str(files[0]), *files[1:])) as (fleet, _):
        rows = [row for batch in fleet for row in batch.to_pylist()]
        return rows, fleet.report()


def test_headers_that_name_a_secret():
    """Keys that identify rows, editions, and settings about secrets are none."""
    assert [name for name in SECRET_HEADERS.split(",") if not is_secret_column(name.strip())] == []
    assert [name for name in OTHER_HEADERS.split(",") if is_secret_column(name.strip())] == []


@pytest.mark.parametrize("name", [*TEXTS, "book.xlsx", "table.parquet"])
def test_a_cleaned_file_has_no_secret_and_the_same_rows(tmp_path, name):
    """It also has the same remarks and skipped lines."""
    path = tmp_path / name
    if name in TEXTS:
        path.write_bytes(TEXTS[name])
    elif name == "book.xlsx":
        write_workbook(path)
    else:
        nested = {"bmc": {"user": "root", "password": "Madeup4"}, "logins": [{"pwd": "Madeup5", "note": "password=Madeup6"}]}
        table = pyarrow.Table.from_pylist([row | nested for row in ROWS])
        tags = pyarrow.array([[("Root PW", "Madeup7")], None], pyarrow.map_(pyarrow.string(), pyarrow.string()))
        pyarrow.parquet.write_table(table.append_column("tags", tags), path)
    rows, report = read(path)
    assert len(rows) >= 2 and "Madeup" not in str([rows, report, start_mapping(str(path))])
    assert "`Password`" in report.omissions[-1] and b"Madeup" in unpacked(path)

    remove_secrets(path, None)

    assert b"Madeup" not in unpacked(path)
    rows_after, after = read(path)
    assert (rows_after, after.notes, after.omissions) == (rows, report.notes, report.omissions)
    assert [row.place for row in after.set_aside] == [row.place for row in report.set_aside]


def test_each_header_of_a_secret_also_counts_as_a_label(tmp_path):
    labels = [name.strip() for name in SECRET_HEADERS.split(",")]
    path = tmp_path / "a.csv"
    rows = "".join(f"{label}{colon},Madeup{number}\n" for number, label in enumerate(labels) for colon in ("", ":"))
    path.write_text(f"Server,OS\nweb1,RHEL 7\nweb2,RHEL 9\n{rows}", encoding="utf-8")

    assert "Madeup" not in str([read(path), start_mapping(str(path))])


def test_a_purpose_that_ends_with_the_word_password_hides_nothing(tmp_path):
    path = tmp_path / "a.csv"
    path.write_text("Purpose,Server,OS\nSelf-service password,a,RHEL 7\nWeb shop,b,RHEL 9\n")

    rows, _ = read(path)

    assert [(row["key"], row["nodes"][0]["nodes.os.release"]) for row in rows] == [("a", "rhel-7"), ("b", "rhel-9")]


def test_a_machine_that_is_named_like_a_secret_keeps_its_system(tmp_path):
    names = ["pw-sql01", "token", "Secret Server", "Password Manager"]
    path = tmp_path / "a.csv"
    path.write_text("Server,OS\nweb1,RHEL 7\n" + "".join(f"{name},RHEL 7\n" for name in names))

    rows, _ = read(path)

    assert {row["key"]: row["nodes"][0]["nodes.os.release"] for row in rows} == dict.fromkeys(["web1", *names], "rhel-7")


def test_a_machine_that_is_named_like_a_secret_keeps_a_release_from_two_cells(tmp_path):
    path = tmp_path / "a.csv"
    path.write_text("Server,OS,OS Version\nweb1,RHEL,7\npw-web,RHEL,8\n")

    rows, _ = read(path)

    assert {row["key"]: row["nodes"][0]["nodes.os.release"] for row in rows} == {"web1": "rhel-7", "pw-web": "rhel-8"}


def test_a_machine_without_a_known_release_is_not_taken_for_a_label(tmp_path):
    """A numbered name is a machine's."""
    path = tmp_path / "a.csv"
    path.write_text("Server,OS,Owner,Site\nweb1,RHEL 7,,\npw-sql01,Quill OS 3,,\n")

    _, report = read(path)

    assert "Quill OS 3" in str(report)


def test_a_mapping_that_reads_such_columns_keeps_its_effect(tmp_path):
    """The file keeps them. Names become pseudonyms, with a warning, and a value that the mapping understands counts."""
    path, mapping = tmp_path / "a.csv", tmp_path / "map.yaml"
    text = b"Password,VM secret,Community\r\nMadeup1,yes,North\r\nMadeup2,Madeup3,North\r\n"
    path.write_bytes(text)
    mapping.write_text(
        "mapping: a\nrows: node\nkey: Password\nlabels: [Community]\ncolumns: {Password: nodes.name, VM secret: nodes.virtual}"
    )

    remove_secrets(path, read_mapping(mapping.read_text(), ""))
    rows, report = read(path, mapping)

    assert path.read_bytes() == text
    virtual = {node["name"]: node["nodes.virtual"] for row in rows for node in row["nodes"]}
    assert set(virtual.values()) == {True, None} and {row["Community|label"] for row in rows} == {"North"}
    assert read(path, mapping)[0] == rows and make_pseudonym("Madeup1", "") not in virtual
    assert "Madeup" not in str([rows, report]) and "pseudonyms" in report.omissions[-1]


def test_no_command_prints_a_password(command):
    """Each says that the column was left out, and the address names the system."""
    file, dated = INVENTORIES / "by-address.csv", ("--as-of", "2026-12-30")
    runs = [("init", INVENTORIES / "with-passwords.csv"), ("check", file, "--format", "html", *dated), ("plan", file, *dated)]
    runs += [("forecast", file, "--until", "2028-01-01", *dated), ("diff", file, "--as-of", "2026-12-30..2027-02-01")]
    runs += [("check", file, "--full", *dated)]
    for arguments in runs:
        printed = " ".join(command("fleet", *arguments).stdout.split())
        assert "Madeup" not in printed and "it holds secrets" in printed, arguments
    assert "`IP` as name" in printed
    assert "Madeup" not in str(command("check", file, "--full", *dated))


def test_a_password_in_a_comment_is_removed(tmp_path):
    """No cell of this workbook has one."""
    book = openpyxl.Workbook()
    book.active.append(["Server", "OS"])
    book.active["A1"].comment = openpyxl.comments.Comment("root password: Madeup1", "")
    book.create_sheet("Old").sheet_state = "hidden"
    book.save(tmp_path / "a.xlsx")

    remove_secrets(tmp_path / "a.xlsx", None)

    assert [sheet.sheet_state for sheet in openpyxl.load_workbook(tmp_path / "a.xlsx")] == ["visible", "hidden"]
    assert b"Madeup" not in unpacked(tmp_path / "a.xlsx")


def test_a_password_in_an_opendocument_comment_is_removed(tmp_path):
    """The file keeps its name and its rows."""
    cell = '<table:table-cell office:value-type="string">{}<text:p>{}</text:p></table:table-cell>'.format
    comment = "<office:annotation><text:p>root password: Madeup1</text:p></office:annotation>"
    rows = (cell("", "Server") + cell("", "OS"), cell(comment, "web1") + cell("", "RHEL 9.6"))
    table = "".join(f"<table:table-row>{row}</table:table-row>" for row in rows)
    path = tmp_path / "a.ods"
    with zipfile.ZipFile(path, "w") as archive:
        archive.writestr("mimetype", "application/vnd.oasis.opendocument.spreadsheet")
        archive.writestr("META-INF/manifest.xml", "<manifest:manifest/>")
        archive.writestr("content.xml", f'<table:table table:name="A">{table}</table:table>')
    before, _ = read(path)

    remove_secrets(path, None)

    assert read(path)[0] == before and b"Madeup" not in unpacked(path)


def test_only_the_cells_of_a_binary_workbook_are_stored(tmp_path):
    """Its comments and footers cannot be searched. This one was written with xlwt."""
    path = tmp_path / "a.xls"
    path.write_bytes((INVENTORIES / "with-footer.xls").read_bytes())
    before, _ = read(path)
    assert b"Madeup" in path.read_bytes()

    remove_secrets(path, None)

    assert read(path)[0] == before and b"Madeup" not in unpacked(path)


@pytest.mark.parametrize("rows", ["node", "deployment"])
def test_an_everyday_header_that_alone_names_the_systems_is_hidden(tmp_path, rows):
    """Earlier versions proposed both mappings."""
    path, mapping = tmp_path / "a.csv", tmp_path / "map.yaml"
    path.write_text("Pass,Product\nMadeup1,exchange\n")
    machine = "Pass: nodes.name, " if rows == "node" else ""
    mapping.write_text(f"mapping: a\nrows: {rows}\nkey: Pass\ncolumns: {{{machine}Product: workload.product}}")

    (row,), _ = read(path, mapping)

    assert row["key"].startswith("hidden-") and "Madeup" not in str(row)
