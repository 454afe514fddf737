"""Inventories round-trip in every format and layout, and malformed data is never dropped silently."""

import csv
import gzip
import json
import sqlite3
import tempfile
from pathlib import Path

import duckdb
import pyarrow
import pyarrow.parquet
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from arrow_tables import row_of
from fleet_samples import sample_deployments
from strategies import VALUES, deployments
from supportable.errors import InventoryError, SupportableError, UsageError
from supportable.facts.fact import Absent, Known
from supportable.facts.fields import FIELDS
from supportable.facts.versions import version_key
from supportable.files.installation import install_command
from supportable.fleet.inventory.formats.opening import open_inventory
from supportable.fleet.inventory.mapping.load import read_mapping
from supportable.fleet.inventory.normalise import MappedFleet
from supportable.fleet.rows.normal_form import deployment_of_row

ABSENT_WORD = "not there"
LISTINGS = ("nodes", "contracts")


def column_of(name: str, item: int | None = None) -> str:
    """Return one column of a mapping. Its only custom value is the marker for an absent fact."""
    parts = [f"field: {name}"]
    if name in FIELDS and FIELDS[name].none_is is None:
        parts.append(f'absent: ["{ABSENT_WORD}"]')
    parts += [f"item: {item}"] if item is not None else []
    return "{" + ", ".join(parts) + "}"


def fields_of(listing: str | None) -> list[str]:
    names = [name for name in VALUES if FIELDS[name].listing == listing]
    return [f"{listing}.name", *names] if listing else names


def mapping_of(layout: str) -> str:
    """Return the mapping for a column layout: `nested`, `spread` or `nodes`."""
    lines = ["mapping: generated", f"rows: {'node' if layout == 'nodes' else 'deployment'}", "key: id"]
    listings = LISTINGS if layout == "nested" else ("nodes",)
    lines.append("complete: {" + ", ".join(f"{listing}: {{column: {listing} complete}}" for listing in listings) + "}")
    lines.append("columns:")
    lines += [f"  {name}: {column_of(name)}" for name in fields_of(None)]
    if layout == "nested":
        for listing in LISTINGS:
            lines += [f"  {listing}:", f"    each: {listing}", "    columns:"]
            lines += [f"      {name}: {column_of(name)}" for name in fields_of(listing)]
    elif layout == "spread":
        lines += [f"  {name} {item}: {column_of(name, item)}" for item in (1, 2, 3) for name in fields_of("nodes")]
    else:
        lines += [f"  {name}: {column_of(name)}" for name in fields_of("nodes")]
    return "\n".join(lines)


def cell(name: str, fact, messy: bool) -> object:
    if isinstance(fact, Absent):
        return ABSENT_WORD.upper() if messy else ABSENT_WORD
    if not isinstance(fact, Known):
        return None
    if FIELDS[name].kind in ("name", "boolean"):
        text = str(fact.value).lower()
        return f"  {text.upper()} " if messy else text
    return str(fact.value)


def rows_as(layout: str, fleet, messy: bool) -> list[dict[str, object]]:
    """Return the rows of an inventory in a column layout."""
    rows = []
    for deployment in fleet:
        top = {"id": deployment.name} | {name: cell(name, deployment.fact(name), messy) for name in fields_of(None)}
        lists = {}
        for listing in LISTINGS:
            listed = deployment.listings.get(listing)
            top[f"{listing} complete"] = None if listed is None else str(listed.complete).lower()
            items = listed.items if listed is not None else ()
            own = [name for name in fields_of(listing) if name in FIELDS]
            lists[listing] = [{f"{listing}.name": item.name} | {n: cell(n, item.fact(n), messy) for n in own} for item in items]
        if layout == "nested":
            empty = {listing: None if deployment.listings.get(listing) is None else [] for listing in LISTINGS}
            rows.append(top | {listing: lists[listing] or empty[listing] for listing in LISTINGS})
        elif layout == "spread":
            spread = {f"{name} {item}": None for item in (1, 2, 3) for name in fields_of("nodes")}
            for number, item in enumerate(lists["nodes"], 1):
                spread |= {f"{name} {number}": value for name, value in item.items()}
            rows.append(top | spread)
        else:
            nothing = dict.fromkeys(fields_of("nodes"))
            rows += [top | nothing | item for item in lists["nodes"] or [nothing]]
    return rows


def written(folder: Path, kind: str, rows: list[dict[str, object]]) -> str:
    """Write rows in a format, and return the INVENTORY argument that refers to them."""
    flat = [{name: json.dumps(value) if isinstance(value, list) else value for name, value in row.items()} for row in rows]
    names = list(rows[0])
    if kind == "csv":
        with (folder / "i.csv").open("w", newline="", encoding="utf-8") as file:
            made = csv.DictWriter(file, names)
            made.writeheader()
            made.writerows(flat)
        return str(folder / "i.csv")
    if kind == "jsonl.gz":
        with gzip.open(folder / "i.jsonl.gz", "wt", encoding="utf-8") as file:
            # A key that no row has is a missing column, so that the first row has all.
            kept = [rows[0], *({name: value for name, value in row.items() if value is not None} for row in rows[1:])]
            file.writelines(json.dumps(row) + "\n" for row in kept)
        return str(folder / "i.jsonl.gz")
    if kind == "sqlite":
        with sqlite3.connect(folder / "i.sqlite") as connection:
            connection.execute(_create(names))
            connection.executemany(f"INSERT INTO i VALUES ({', '.join('?' * len(names))})", [tuple(row.values()) for row in flat])
        connection.close()
        return f"sqlite:{folder / 'i.sqlite'}#i"
    types = {}
    for name in names:
        listing = fields_of(name) if name in LISTINGS else []
        types[name] = pyarrow.list_(pyarrow.struct([(part, pyarrow.string()) for part in listing])) if listing else pyarrow.string()
    table = pyarrow.Table.from_pylist(rows, pyarrow.schema(types.items()))
    if kind == "parquet":
        pyarrow.parquet.write_table(table, folder / "i.parquet")
        return str(folder / "i.parquet")
    with duckdb.connect(str(folder / "i.duckdb")) as connection:
        connection.register("made", table)
        connection.execute("CREATE TABLE i AS SELECT * FROM made")
    return f"duckdb:{folder / 'i.duckdb'}#i"


def _create(names: list[str]) -> str:
    columns = ", ".join('"' + name + '"' for name in names)
    return f"CREATE TABLE i ({columns})"


def read(where: str, mapping: str, **options):
    """Read an inventory through a mapping: the rows of the normal form, and the report."""
    made = read_mapping(mapping, "m.yaml")
    with open_inventory(where, made.delimiter, made.encoding, **options) as inventory:
        fleet = MappedFleet(inventory, made)
        rows = [row for batch in fleet for row in batch.to_pylist()]
        return rows, fleet.report()


def comparable_facts(deployment, listings) -> object:
    """Return a deployment's facts, independent of row layout. An empty, incomplete list is omitted."""
    listing_facts = {}
    for name in listings:
        listing = deployment.listing(name)
        if listing.items or listing.complete:
            listing_facts[name] = ([(item.name, item.values) for item in listing.items], listing.complete)
    # Rows of nodes are compared by what a version means, and one spelling of it is kept.
    return {name: _meaning(name, value) for name, value in deployment.values.items()}, listing_facts


def _meaning(name: str, value):
    return version_key(value) or value if FIELDS[name].kind == "version" and isinstance(value, str) else value


def same(fleet, rows, layout) -> None:
    listings = LISTINGS if layout == "nested" else ("nodes",)
    found = {row["key"]: comparable_facts(deployment_of_row(row), listings) for row in rows}
    assert found == {deployment.name: comparable_facts(deployment_of_row(row_of(deployment)), listings) for deployment in fleet}
    assert len(rows) == len(fleet)


def named(fleet):
    return [deployment._replace(name=f"k/{number}") for number, deployment in enumerate(fleet)]


@pytest.mark.swept(sample=7)
@pytest.mark.sampled(one_in=15)
@pytest.mark.parametrize("kind", ["csv", "jsonl.gz", "parquet", "sqlite", "duckdb"])
@pytest.mark.parametrize("layout", ["nested", "spread", "nodes"])
def test_a_fleet_round_trips(kind, layout):
    """In every format and layout, reading it through a mapping preserves values, absent facts, lists and completeness."""
    # The first alone: the simplest deployment leaves most columns empty.
    for fleet, messy in ((sample_deployments()[:1], False), (sample_deployments()[1:31], False), (sample_deployments()[-30:], True)):
        with tempfile.TemporaryDirectory() as folder:
            rows, report = read(written(Path(folder), kind, rows_as(layout, named(fleet), messy)), mapping_of(layout))

        same(named(fleet), rows, layout)
        assert report.deployments == len(fleet) and report.unknown_cells == 0 and report.disagreements == () and report.duplicates == 0


@settings(max_examples=4)
@given(fleet=st.lists(deployments(), min_size=1, max_size=5).map(named))
def test_a_postgresql_table_is_read_like_a_file(server, fleet):
    """A real PostgreSQL table, with lists as `jsonb`, gives the same fleet."""
    import psycopg

    rows = rows_as("nested", fleet, True)
    url = server.new_database()
    with psycopg.connect(url) as connection:
        columns = ", ".join(f'"{name}" {"jsonb" if name in LISTINGS else "text"}' for name in rows[0])
        connection.execute(f"CREATE TABLE cmdb ({columns})")
        for row in rows:
            values = [json.dumps(value) if isinstance(value, list) else value for value in row.values()]
            connection.execute(f"INSERT INTO cmdb VALUES ({', '.join(['%s'] * len(values))})", values)
    found, _ = read(f"{url}#cmdb", mapping_of("nested"))

    same(fleet, found, "nested")


def test_postgresql_errors_are_clear_and_hide_the_password(server, nobody):
    """A missing table, an unreachable server and a wrong password each give the location, and never the password."""
    url = server.new_database()
    said = []
    for where in (f"{url}#cmdb", f"{url.replace('s3cret', 'wr0ng')}#cmdb", f"postgresql://u:s3cret@{nobody}/x#t", url):
        with pytest.raises(SupportableError) as caught:
            open_inventory(where)
        said.append(str(caught.value))

    assert "table `cmdb` not found" in said[0] and "cannot be reached" in said[1] and "cannot be reached" in said[2]
    assert "no table is specified for the postgresql database" in said[3]
    assert not any(secret in message for message in said for secret in ("s3cret", "wr0ng", "p@ss", "p%40ss"))


SIMPLE = "mapping: m\nrows: deployment\nkey: id\ncolumns:\n  sw: cluster.service\n  sp: workload.service_pack\n"
NODES = "mapping: m\nrows: node\nkey: id\ncomplete: {nodes: true}\ncolumns:\n  host: nodes.name\n  sp: nodes.os.service_pack\n"


def file_of(tmp_path: Path, name: str, content: bytes) -> str:
    (tmp_path / name).write_bytes(content)
    return str(tmp_path / name)


def test_malformed_csv_lines_are_skipped_and_reported(tmp_path):
    """Wrong column counts, stray quotes and bytes outside the stated encoding are reported with line and reason; the rest is read."""
    content = b'id,sw,sp\n1,mscs,1\n2,mscs\n3,mscs,1,1\n4,"ms"cs,1\n5,m\x81cs,1\n6,"no\nidea",2\n7,lifekeeper,2\n'
    rows, report = read(file_of(tmp_path, "a.csv", content), SIMPLE + "csv: {encoding: windows-1252}\n")

    assert [row["key"] for row in rows] == ["1", "6", "7", "line 3", "line 4", "line 5", "line 6"]
    assert report.rows == 7 and report.rows_set_aside == 4
    assert [(skipped.place.line, skipped.reason) for skipped in report.set_aside] == [
        (3, "too few columns"),
        (4, "too many columns"),
        (5, "a quote that is not closed at the end of the cell"),
        (6, "characters that are invalid in the file's encoding"),
    ]
    assert [(name.text, name.rows) for name in report.unknown_names] == [("no idea", 1)]


def test_a_line_break_inside_quotes_is_part_of_the_cell(tmp_path):
    """Multi-line cells do not affect the neighbouring rows, with any line ending; empty lines are ignored."""
    for number, content in enumerate((b'id,sw,sp\n1,"a\r\nb",1\n\n2,mscs,1\n\n', b'\xef\xbb\xbfid,sw,sp\r\n1,"a\nb",1\r\n2,mscs,1')):
        rows, report = read(file_of(tmp_path, f"{number}.csv", content), SIMPLE)
        assert [row["key"] for row in rows] == ["1", "2"] and report.rows_set_aside == 0


def test_an_unclosed_quote_loses_no_row_silently(tmp_path):
    """Only the line with the quote is skipped, and it is reported."""
    rows, report = read(file_of(tmp_path, "a.csv", b'id,sw,sp\n1,mscs,1\n2,"mscs,1\n3,mscs,1\n'), SIMPLE)

    assert [row["key"] for row in rows] == ["1", "3", "line 3"]
    assert report.rows == 3 and [skipped.place.line for skipped in report.set_aside] == [3]


def test_malformed_json_lines_are_skipped_and_reported(tmp_path):
    """Lines that are not JSON or not objects are reported with their number; empty lines are ignored."""
    lines = [
        b'{"id": 1, "sw": "mscs", "sp": 1.0}',
        b"",
        b'{"id": 2, "sw"',
        b"[1]",
        b'{"id": 3, "sw": "m\xe9',
        b'{"id": 4, "sw": null, "sp": "2"}',
    ]
    rows, report = read(file_of(tmp_path, "a.jsonl", b"\n".join(lines)), SIMPLE)

    assert [(row["key"], row["cluster.service"], row["workload.service_pack"]) for row in rows] == [
        ("1", "mscs", 1),
        ("4", None, 2),
        *((f"line {line}", None, None) for line in sorted(row.place.line for row in report.set_aside)),
    ]
    assert sorted(skipped.place.line for skipped in report.set_aside) == [3, 4, 5] and report.rows == 5


def test_a_row_with_an_invalid_list_is_unknown(tmp_path):
    """A number or a list of numbers is not a list of items, in JSON Lines or in a text column."""
    mapping = "mapping: m\nrows: deployment\nkey: id\ncolumns:\n  n: {each: nodes, columns: {h: nodes.name}}\n"
    rows, report = read(file_of(tmp_path, "a.jsonl", b'{"id": 1, "n": 3}\n{"id": 2, "n": [3]}\n{"id": 3, "n": [{"h": "a"}]}\n'), mapping)
    again, other = read(file_of(tmp_path, "a.csv", b'id,n\n1,3\n2,[3]\n3,"[{""h"": ""a""}]"\n4,[{\n5,\n'), mapping)

    assert [row["key"] for row in rows] == ["3", "line 1", "line 2"] and report.reasons == (("`n` is not a list of objects", 2),)
    assert [row["key"] for row in again] == ["3", "5", "line 2", "line 3", "line 5"] and other.reasons == (
        ("`n` is not a list of objects", 3),
    )


BAD_FILES = {
    "empty.csv": (b"", "the file is empty"),
    "empty.parquet": (b"", "the file is empty"),
    "empty.jsonl": (b"\n \n", "the file is empty"),
    "twice.csv": (b"id,sw,id\n1,mscs,1\n", "the column `id` appears twice in the header"),
    "binary.csv": (b"id,sw\0\n1,mscs\n", "contains NUL bytes"),
    "missing.csv": (b"id,sv,sp\n1,mscs,1\n", "the mapping refers to the column `sw`, which does not exist"),
    "missing.jsonl": (b'{"id": 1, "sp": 1}\n', "the mapping refers to the column `sw`, which does not exist"),
    "cut.json": (b'{\n "result": [\n  {"id": 1},', "not valid JSON"),
    "list.jsonl": (b'[{"id": 1}]', "a single JSON list, not one object per line"),
    "cut.jsonl.gz": (gzip.compress(b'{"id": 1, "sw": "mscs", "sp": 1}\n' * 10_000)[:100], "the file cannot be read"),
    "cut.csv.gz": (
        gzip.compress(b"".join(b"id,sw,sp\n" + b"%d,mscs,1\n" % n for n in range(300_000)))[:400_000],
        "the file cannot be read",
    ),
    "plain.csv.gz": (b"id,sw,sp\n1,mscs,1\n", "the file cannot be read: Not a gzipped file"),
    "not.parquet": (b"PAR1 this is not Parquet PAR1", "the file cannot be read as Parquet"),
}


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize("name", BAD_FILES)
def test_an_unreadable_file_gives_one_error_with_its_location(tmp_path, name):
    """An empty, damaged or misnamed file gives a single problem that begins with the file's name."""
    content, said = BAD_FILES[name]
    where = file_of(tmp_path, name, content)
    with pytest.raises(InventoryError) as caught:
        read(where, SIMPLE)

    first = str(caught.value).splitlines()[0]
    assert first.startswith(where) and said in first and len(caught.value.problems) == 1


def test_a_parquet_file_with_corrupted_data_is_an_error(tmp_path):
    """Overwritten data is detected even though the footer is intact."""
    table = pyarrow.table({"id": [str(n) for n in range(5000)], "sw": ["mscs"] * 5000, "sp": ["1"] * 5000})
    pyarrow.parquet.write_table(table, tmp_path / "a.parquet", compression="zstd")
    data = bytearray((tmp_path / "a.parquet").read_bytes())
    data[40 : len(data) // 2] = b"\xff" * (len(data) // 2 - 40)
    with pytest.raises(InventoryError, match=r"a\.parquet: the file cannot be read as Parquet"):
        read(file_of(tmp_path, "a.parquet", bytes(data)), SIMPLE)


@pytest.mark.parametrize("kind", ["duckdb", "sqlite"])
def test_an_unreadable_database_gives_a_clear_error(tmp_path, kind):
    """Covers an invalid file, a missing file, an unspecified table and a missing table."""
    where = file_of(tmp_path, f"a.{kind}", b"this is no database at all" * 100)
    with pytest.raises(InventoryError, match="cannot be read as"):
        open_inventory(f"{kind}:{where}#t")
    with pytest.raises(UsageError, match=r"file `.*` not found"):
        open_inventory(f"{kind}:{where}x#t")
    with pytest.raises(UsageError, match="no table is specified"):
        open_inventory(f"{kind}:{where}")
    good = written(tmp_path, kind, [{"id": "1"}])
    with pytest.raises(InventoryError, match="table `j` not found"):
        open_inventory(good.removesuffix("i") + "j")


@pytest.mark.parametrize("where", ["nothing.csv", "*.csv", ".", "a.docx"])
def test_a_missing_inventory_is_a_usage_error(tmp_path, monkeypatch, where):
    """Covers a missing file, a glob without matches, a folder without inventories and an unsupported format."""
    monkeypatch.chdir(tmp_path)
    (tmp_path / "a.docx").write_bytes(b"x")
    with pytest.raises(UsageError):
        open_inventory(where)


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    ("column", "said"),
    [
        (pyarrow.array([1.5, None]), None),
        (pyarrow.array([[1], [2]]), "has the type list<"),
        (pyarrow.array([b"a", b"b"]), "has the type binary"),
        (pyarrow.array([True, False]), "has the type bool"),
        (pyarrow.array([1.0, None]), None),
        (pyarrow.array([1, 2], pyarrow.uint8()), None),
    ],
)
def test_a_column_of_the_wrong_type_gives_a_clear_error(tmp_path, column, said):
    """An incompatible type is rejected with column, type and file; a non-integer number is counted as an unrecognised value."""
    pyarrow.parquet.write_table(pyarrow.table({"id": [1, 2], "sw": ["mscs", None], "sp": column}), tmp_path / "a.parquet")
    if said is not None:
        with pytest.raises(InventoryError, match=r"a\.parquet: the column `sp` " + said):
            read(str(tmp_path / "a.parquet"), SIMPLE)
        return
    rows, report = read(str(tmp_path / "a.parquet"), SIMPLE)
    first = rows[0]["workload.service_pack"]
    assert (first is None) == (report.unknown_cells == 1) and [row["key"] for row in rows] == ["1", "2"]


def test_rows_with_the_same_key_are_merged_and_conflicts_become_unknown(tmp_path):
    """Neither the first nor the last value wins, and both duplicates and conflicts are counted."""
    rows, report = read(file_of(tmp_path, "a.csv", b"id,sw,sp\n1,mscs,1\n2,mscs,2\n1,lifekeeper,1\n 1 ,,\n"), SIMPLE)

    assert [(row["key"], row["cluster.service"], row["workload.service_pack"]) for row in rows] == [("2", "mscs", 2), ("1", None, 1)]
    assert [(duplicate.key, duplicate.rows) for duplicate in report.duplicate_keys] == [("1", 3)]
    assert report.disagreements == (("cluster.service", 1),)


def test_a_duplicate_node_is_one_node(tmp_path):
    """Rows for the same host are merged regardless of case and domain; rows without a host are separate nodes."""
    rows, report = read(file_of(tmp_path, "a.csv", b"id,host,sp\n1,N1,1\n1,n1.corp.example,2\n1,n2,2\n1,,3\n1,,3\n"), NODES)

    assert [(item["name"], item["nodes.os.service_pack"]) for item in rows[0]["nodes"]] == [("N1", None), ("n2", 2), (None, 3), (None, 3)]
    assert [(duplicate.key, duplicate.item, duplicate.rows) for duplicate in report.duplicate_keys] == [("1", "N1", 2)]


@pytest.mark.system("works on large tables")
def test_a_skipped_row_makes_every_node_list_incomplete(tmp_path):
    """The row could be a node of any deployment. A mapping can override this with `despite-lost-rows` or a node count."""
    content = b"id,host,sp,n\n1,a,1,2\n1,b,1,2\n2,c,1,2\nbroken\n"
    where = file_of(tmp_path, "a.csv", content)
    always, report = read(where, NODES)
    despite, _ = read(where, NODES.replace("nodes: true", "nodes: despite-lost-rows"))
    counted, _ = read(where, NODES.replace("nodes: true", "nodes: {count: n}"))
    sound, _ = read(file_of(tmp_path, "b.csv", content.replace(b"broken\n", b"")), NODES)

    assert [row["nodes|complete"] for row in always] == [False, False, False] and report.lists_in_doubt == 2
    assert [row["nodes|complete"] for row in despite] == [True, True, False]
    assert [row["nodes|complete"] for row in counted] == [True, False, False]
    assert [row["nodes|complete"] for row in sound] == [True, True]


def test_a_row_without_a_key_is_unknown(tmp_path):
    """It is counted, but neither evaluated nor merged with another row."""
    mapping = SIMPLE.replace("key: id", "key: [customer, id]")
    rows, report = read(file_of(tmp_path, "a.csv", b"customer,id,sw,sp\na/b,c,mscs,1\na,b/c,mscs,1\na,,mscs,1\n,c,mscs,1\n"), mapping)

    assert [row["key"] for row in rows] == ["a%2Fb/c", "a/b%2Fc", "line 4", "line 5"]
    assert report.reasons == (("no key in `customer` and `id`", 2),)


def test_secrets_in_free_text_are_not_output(tmp_path):
    """Passwords and email addresses in text columns or unrecognised values reach neither the rows nor the report."""
    mapping = "mapping: m\nrows: deployment\nkey: id\ncolumns: {name: cluster.name, sw: cluster.service, app: {names: products}}\n"
    rows, report = read(file_of(tmp_path, "a.csv", b"id,name,sw,app\n1,EX password=hunter2,ask ann@contoso.example,SQL 2019\n"), mapping)

    assert "hunter2" not in str(rows) and "contoso.example" not in str(report)
    assert rows[0]["cluster.name"] == "EX password=[secret]"


@pytest.mark.system("works on large tables")
def test_several_files_form_one_inventory_and_other_files_are_reported(tmp_path):
    """A folder is read in name order; unsupported files are reported, and a file that lacks a mapped column is an error."""
    file_of(tmp_path, "b.csv", b"id;sw;sp\n2;mscs;1\n")
    file_of(tmp_path, "a.jsonl", b'{"id": "1", "sw": "mscs", "sp": "1"}\n')
    file_of(tmp_path, "readme.txt", b"hello")
    rows, report = read(str(tmp_path), SIMPLE)
    assert [row["key"] for row in rows] == ["1", "2"] and [Path(name).name for name in report.files_ignored] == ["readme.txt"]

    file_of(tmp_path, "c.csv", b"id,sp\n3,1\n")
    with pytest.raises(InventoryError, match=r"c\.csv: the mapping refers to the column `sw`"):
        read(str(tmp_path / "*.csv"), SIMPLE)


@pytest.mark.parametrize("encoding", ["latin-1", "utf-16"])
def test_the_mapping_can_specify_an_encoding(tmp_path, encoding):
    """The same file in another encoding is read through `csv: {encoding: ...}`."""
    mapping = f"mapping: m\nrows: deployment\nkey: id\ncsv: {{encoding: {encoding}}}\ncolumns: {{größe: cluster.name}}\n"
    rows, _ = read(file_of(tmp_path, "a.csv", "id,größe\n1,süß\n".encode(encoding)), mapping)

    assert [row["cluster.name"] for row in rows] == ["süß"]


def test_a_missing_extra_gives_installation_advice(command, tmp_path):
    """Without DuckDB, the error names the package and the command that installs it."""
    import subprocess
    import sys

    program = (
        "import sys; sys.modules['duckdb'] = None\n"
        "from supportable.fleet.inventory.formats.opening import open_inventory\n"
        "from supportable.errors import InventoryError\n"
        "try: open_inventory('x.csv')\n"
        "except InventoryError as error: print(error)"
    )
    said = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, check=True).stdout

    assert said == f"inventories need the package `duckdb`\nhint: run `{install_command('fleet')}`\n"
