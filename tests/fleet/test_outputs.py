"""Fleet outputs: every destination returns the rows that were written, and is written completely or not at all."""

import csv
import gzip
import io
import json
import os
import shlex
import sqlite3
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from functools import cache, lru_cache
from itertools import product
from pathlib import Path
from random import Random

import duckdb
import pyarrow
import pyarrow.csv
import pyarrow.json
import pyarrow.parquet
import pytest
from hypothesis import strategies as st

from fleets import drawn
from postgresql_server import NOBODY, PASSWORD, Server
from prerequisites import POSTGRESQL, needs_postgresql, program
from supportable.errors import OutputError, UsageError
from supportable.fleet.output.cells import csv_lines
from supportable.fleet.output.outputs import open_output
from supportable.formatting.spreadsheet import escape_formula

pytestmark = pytest.mark.system("starts slow processes")

FILES = ["parquet", "csv", "jsonl", "ndjson", "csv.gz", "jsonl.gz", "ndjson.gz"]
DATABASES = ["duckdb", "sqlite", "postgresql"]
EACH_DATABASE = ["duckdb", "sqlite", POSTGRESQL]
CHANGED_IN_PLACE = ["sqlite", POSTGRESQL]
KINDS = [*FILES, *EACH_DATABASE]
SCHEMA = pyarrow.schema(
    [
        ("key", pyarrow.string()),
        ('odd "name", ü', pyarrow.string()),
        ("many", pyarrow.list_(pyarrow.string())),
        ("more", pyarrow.list_(pyarrow.string())),
        ("true", pyarrow.bool_()),
        ("small", pyarrow.int8()),
        ("large", pyarrow.int64()),
        ("day", pyarrow.date32()),
    ]
)
LISTS = ("many", "more")


def texts(nul: bool) -> st.SearchStrategy[str]:
    odd = st.sampled_from(
        ["", ";", '"', '""', ",", "\n", "\r\n", "\\", "\\N", "\t", "{a,b}", "NULL", "null", " a ", "'", "é", "𝔘", "kb1.a", "\x01"]
    )
    return odd | st.text(st.characters(codec="utf-8", exclude_characters="" if nul else "\x00"), max_size=8)


def tables(nul: bool) -> st.SearchStrategy[pyarrow.Table]:
    text = st.none() | texts(nul)
    many = st.none() | st.lists(text, max_size=3)
    integers = [st.none() | st.integers(-(2 ** (bits - 1)), 2 ** (bits - 1) - 1) for bits in (8, 64)]
    row = st.tuples(text, text, many, many, st.none() | st.booleans(), *integers, st.none() | st.dates())
    return st.lists(row, max_size=12).map(
        lambda rows: pyarrow.Table.from_pylist([dict(zip(SCHEMA.names, row, strict=True)) for row in rows], SCHEMA)
    )


def new_destination(kind: str, folder: Path, database: str = "") -> str:
    """Return a destination of this kind that does not exist yet."""
    if kind == "postgresql":
        return f"{database}#out"
    return f"{kind}:{folder / 'out.db'}#out" if kind in DATABASES else str(folder / f"out.{kind}")


def write(where: str, *parts: pyarrow.Table, schema: pyarrow.Schema = SCHEMA) -> None:
    with open_output(where, schema) as output:
        for part in parts:
            output.write(part)


def as_joined(value):
    return None if value is None else ";".join(item or "" for item in value)


def would_run(cell: str) -> bool:
    return cell.startswith("=") or (cell.startswith(("+", "-", "@")) and ("(" in cell or "|" in cell))


def expected_rows(kind: str, table: pyarrow.Table) -> list[dict]:
    """Return the rows as this kind of destination can store them (docs/fleets/reports.md)."""
    rows = table.to_pylist()
    for row in rows:
        if kind.startswith("csv") or kind == "sqlite":
            row |= {name: as_joined(row[name]) for name in LISTS}
        if kind.startswith("csv"):
            row |= {name: f"'{cell}" for name, cell in row.items() if isinstance(cell, str) and would_run(cell)}
        if kind == "sqlite" or "json" in kind:
            row["day"] = row["day"] and row["day"].isoformat()
    return rows


def read(kind: str, where: str, server: Server | None = None) -> list[dict]:
    """Read the rows back as another program would."""
    if kind == "parquet":
        return pyarrow.parquet.read_table(where).to_pylist()
    if kind == "postgresql":
        names = ", ".join('"' + name.replace('"', '""') + '"' for name in SCHEMA.names)
        rows = server.execute(f"SELECT {names} FROM out ORDER BY ctid", where.rpartition("/")[2].partition("#")[0])
        return [dict(zip(SCHEMA.names, row, strict=True)) for row in rows]
    path = where.partition(":")[2].partition("#")[0] or where
    if kind == "duckdb":
        with duckdb.connect(path, read_only=True) as connection:
            return connection.sql("FROM out").to_arrow_table().to_pylist()
    if kind == "sqlite":
        with closing(sqlite3.connect(path)) as connection:
            cursor = connection.execute("SELECT * FROM out ORDER BY rowid")
            rows = [dict(zip(SCHEMA.names, row, strict=True)) for row in cursor.fetchall()]
        return [row | {"true": None if row["true"] is None else bool(row["true"])} for row in rows]
    data = gzip.decompress(Path(where).read_bytes()) if where.endswith(".gz") else Path(where).read_bytes()
    if kind.startswith("csv"):
        types = {column.name: pyarrow.string() if column.name in LISTS else column.type for column in SCHEMA}
        options = pyarrow.csv.ConvertOptions(
            column_types=types, strings_can_be_null=True, quoted_strings_can_be_null=False, null_values=[""]
        )
        parse = pyarrow.csv.ParseOptions(newlines_in_values=True)
        return pyarrow.csv.read_csv(pyarrow.BufferReader(data), parse_options=parse, convert_options=options).to_pylist()
    return [json.loads(line) for line in data.decode().split("\n")[:-1]]


@pytest.fixture
def output(request, tmp_path):
    """Return a factory for output destinations, such as `output("csv")`."""

    def make(kind: str) -> str:
        folder = Path(tempfile.mkdtemp(dir=tmp_path))
        return new_destination(kind, folder, request.getfixturevalue("server").new_database() if kind == "postgresql" else "")

    return make


@pytest.mark.parametrize("kind", ["parquet", "csv", "csv.gz", "jsonl", "ndjson.gz", *EACH_DATABASE])
def test_rows_round_trip(kind, request):
    """Texts, NULLs and lists are read back as written, within each format's limits (`docs/fleets/reports.md`)."""
    server = request.getfixturevalue("server") if kind == "postgresql" else None
    database = server.new_database() if server else ""

    for table, cut in drawn_tables(nul=kind != "postgresql"):
        with tempfile.TemporaryDirectory() as folder:
            where = new_destination(kind, Path(folder), database)
            write(where, table.slice(0, cut), table.slice(cut))
            assert read(kind, where, server) == expected_rows(kind, table)
            if server:
                server.execute("DROP TABLE out", database.rpartition("/")[2])


@cache
def drawn_tables(nul: bool) -> list[tuple[pyarrow.Table, int]]:
    """Return generated tables with a split position: the smallest individually, and the rest concatenated."""
    found = drawn(st.tuples(tables(nul), st.integers(0, 12)), 25)
    return [*found[:4], (pyarrow.concat_tables(table for table, _ in found[4:]), 7)]


GROUP_ROWS = 4096
"""Rows are written in groups. Small ones show the same with fewer rows."""


@pytest.fixture(autouse=True)
def _small_groups(monkeypatch):
    monkeypatch.setattr("supportable.fleet.output.outputs.GROUP_ROWS", GROUP_ROWS)


@lru_cache(maxsize=2)
def rows_of(count: int, first: int = 0) -> pyarrow.Table:
    """Return `count` distinct rows."""
    keys = [f"key {number}" for number in range(first, first + count)]
    columns = {name: pyarrow.nulls(count, SCHEMA.field(name).type) for name in SCHEMA.names}
    lists = pyarrow.array([[f"kb810986.clause-{number % 97}", "b;c"] for number in range(count)], SCHEMA.field("many").type)
    return pyarrow.table(columns | {"key": keys, "many": lists}, SCHEMA)


@pytest.mark.parametrize("kind", FILES)
def test_the_same_rows_give_the_same_bytes(kind, output):
    """The bytes depend neither on the file name nor on how the rows are batched, within or across row groups."""
    rows, place, other = rows_of(GROUP_ROWS + 1000), output(kind), output(kind)
    write(place, rows)
    write(other, rows.slice(0, 3), rows.slice(3, 0), rows.slice(3, 2500), rows.slice(2503))

    assert Path(place).read_bytes() == Path(other).read_bytes()
    assert read(kind, place) == expected_rows(kind, rows)


@pytest.mark.parametrize("kind", KINDS)
def test_an_empty_output_has_its_columns(kind, output, server):
    """The exception is JSON Lines, which has column names only in its rows."""
    place = output(kind)
    write(place)

    assert read(kind, place, server) == []
    if kind == "parquet":
        assert pyarrow.parquet.read_schema(place).equals(SCHEMA)
    elif kind.startswith("csv"):
        data = Path(place).read_bytes()
        (line,) = csv.reader((gzip.decompress(data) if kind.endswith(".gz") else data).decode().splitlines())
        assert line == SCHEMA.names
    elif kind == "sqlite":
        with closing(sqlite3.connect(place.partition(":")[2].partition("#")[0])) as connection:
            assert [row[1] for row in connection.execute("PRAGMA table_info(out)")] == SCHEMA.names


def test_plain_csv_escapes_only_what_excel_would_run(output):
    runnable, plain = ["=1", "+SUM(A1)", "-cmd|x", "@a\n(b)"], ["-", "-5", "+49 30", "@team", "a=(b)"]
    rows = pyarrow.table({"a": runnable + plain})
    write(place := output("csv"), rows, schema=rows.schema)

    with Path(place).open(newline="") as file:
        assert [cell for (cell,) in csv.reader(file)] == ["a", *(f"'{cell}" for cell in runnable), *plain]


def test_csv_quotes_only_what_needs_it(output):
    """A cell is quoted only if it would otherwise be misread. NULL is an empty cell, and an empty string is quoted."""
    schema = pyarrow.schema([("a", pyarrow.string()), ("b", pyarrow.list_(pyarrow.string()))])
    rows = [("x y;z", ["c", "d;e"]), ('q"', ["f,g"]), ("", []), (None, None), ("l\r", ["\n"])]
    place = output("csv")
    write(place, pyarrow.Table.from_pylist([dict(zip("ab", row, strict=True)) for row in rows], schema), schema=schema)

    assert Path(place).read_bytes() == b'a,b\nx y;z,c;d;e\n"q""","f,g"\n"",""\n,\n"l\r","\n"\n'
    place = output("csv")
    write(place, pyarrow.table({"a": pyarrow.array([None, "b"])}), schema=pyarrow.schema([("a", pyarrow.string())]))
    assert len(list(csv.DictReader(Path(place).read_text().splitlines()))) == 2


@pytest.mark.parametrize("kind", KINDS)
def test_a_failure_during_writing_leaves_no_file(kind, output, server):
    """An exception in the `with` block propagates, and leaves neither an output nor a temporary file."""
    place = output(kind)
    with pytest.raises(ZeroDivisionError), open_output(place, SCHEMA) as opened:
        opened.write(rows_of(GROUP_ROWS + 1))
        raise ZeroDivisionError

    if kind == "postgresql":
        assert server.execute("SELECT to_regclass('out')", place.rpartition("/")[2].partition("#")[0]) == [(None,)]
    else:
        assert list(folder_of(place).iterdir()) == []


def folder_of(place: str) -> Path:
    return Path(place.partition(":")[2].partition("#")[0] or place).parent


WRITING = """
import json, os, resource, signal, sys, time
import duckdb, psycopg, pyarrow.compute, pyarrow.dataset, pyarrow.parquet
pyarrow.array([])  # The first array imports pandas, where that is installed.
from supportable.errors import SupportableError
from supportable.fleet.output import databases as fleet_databases, files as fleet_files, outputs
from supportable.formatting.spreadsheet import escape_formula
from supportable.fleet.output.cells import csv_lines
from supportable.fleet.output.outputs import open_output

outputs.GROUP_ROWS = 4096

def work(place, source, limit, room, ready):
    os.environ["TMPDIR"] = room or "/tmp"
    rows = pyarrow.parquet.read_table(source)
    if limit:
        resource.setrlimit(resource.RLIMIT_FSIZE, (limit, limit))
    os.write(ready, b".")
    try:
        with open_output(place, rows.schema) as output:
            for _ in range(3):
                output.write(rows)
    except SupportableError as error:
        return str(error)
    return ""

for line in sys.stdin:
    place, source, kill_after_s, limit, room = json.loads(line)
    (started, ready), (said, telling) = os.pipe(), os.pipe()
    child = os.fork()
    if not child:
        try:
            os.write(telling, work(place, source, limit, room, ready).encode())
        finally:
            os._exit(0)
    os.close(ready), os.close(telling)
    os.read(started, 1)
    began = time.monotonic()
    if kill_after_s is not None:
        time.sleep(kill_after_s)
        os.kill(child, signal.SIGKILL)
    with os.fdopen(said, "rb") as stream:
        text = stream.read().decode()
    _, status = os.waitpid(child, 0)
    os.close(started)
    print(json.dumps([os.WIFSIGNALED(status), text, time.monotonic() - began]), flush=True)
"""
"""Libraries are loaded once; each output is written by a process of its own, forked before any library has threads."""


@pytest.fixture(scope="module")
def writing(tmp_path_factory):
    """Write rows in another process, which may be killed. Return whether it was, its error output, and its duration."""
    many, few = (tmp_path_factory.mktemp("rows") / "rows.parquet" for _ in range(2))
    pyarrow.parquet.write_table(rows_of(30_000), many)
    pyarrow.parquet.write_table(rows_of(3_000), few)
    with subprocess.Popen([sys.executable, "-c", WRITING], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as process:

        def write_there(place: str, kill_after_s: float | None = None, limit: int = 0, room: str = "", large: bool = True) -> tuple:
            source = many if large else few
            process.stdin.write(json.dumps([place, str(source), kill_after_s, limit, room]) + "\n")
            process.stdin.flush()
            return tuple(json.loads(process.stdout.readline()))

        yield write_there
        process.stdin.close()


def count(kind: str, place: str, table: str = "out") -> int | None:
    """Return the number of rows in a table, or `None` if it does not exist, as another program would see it after a crash."""
    path = place.partition(":")[2].partition("#")[0]
    if not Path(path).exists():
        return None
    try:
        with closing(sqlite3.connect(path) if kind == "sqlite" else duckdb.connect(path)) as connection:
            return connection.execute(f"SELECT count(*) FROM {table}").fetchone()[0]
    except sqlite3.OperationalError, duckdb.CatalogException:
        return None


def state(kind: str, place: str, server: Server | None) -> int | bytes | None:
    """Return the destination's current state: a row count, the bytes of a file, or `None`."""
    if kind == "postgresql":
        database = place.rpartition("/")[2].partition("#")[0]
        found = server.execute("SELECT to_regclass('out') IS NOT NULL", database) == [(True,)]
        return server.execute("SELECT count(*) FROM out", database)[0][0] if found else None
    if kind in DATABASES:
        return count(kind, place)
    return Path(place).read_bytes() if Path(place).exists() else None


def create_database_with_rows(kind: str, place: str) -> None:
    """Create a database that already contains other rows."""
    path = place.partition(":")[2].partition("#")[0]
    with closing(sqlite3.connect(path) if kind == "sqlite" else duckdb.connect(path)) as connection:
        connection.execute("CREATE TABLE theirs AS SELECT 'kept' AS word")
        connection.commit()


# A database of a server is always there.
KILLED = [
    pytest.param(kind, there, id=f"{kind}-{'there' if there else 'new'}")
    for kind in ("parquet", "csv", "jsonl.gz", "duckdb", "sqlite")
    for there in (False, True)
    if (kind, there) != ("duckdb", True)
]
KILLED.append(pytest.param("postgresql", False, id="postgresql-new", marks=needs_postgresql))


@pytest.mark.parametrize(("kind", "there"), KILLED)
def test_a_killed_writer_leaves_a_complete_output_or_none(kind, there, output, writing, request):
    """After `kill -9` at ten random moments, the old data is unchanged or everything is written."""
    server = request.getfixturevalue("server") if kind == "postgresql" else None
    random, place = Random(kind), output(kind)
    before = None
    if there and kind in DATABASES:
        create_database_with_rows(kind, place)
    elif there:
        Path(place).write_bytes(before := b"what was there before")
    whole_place = output(kind)
    _, error_output, seconds = writing(whole_place, large=False)
    assert error_output == ""
    whole = state(kind, whole_place, server)
    kills = 0
    for _ in range(10):
        killed, error_output, took = writing(place, random.uniform(0, seconds), large=False)
        kills += killed
        # The first run may have been slowed by others; a kill must come before the end.
        seconds = seconds if killed else min(seconds, took)
        assert error_output == ""
        if kind == "postgresql":
            wait_for_disconnect(server, place)
        found = state(kind, place, server)
        assert found in (before, whole)
        if there and kind in DATABASES:
            assert count(kind, place, "theirs") == 1
        if found == whole and kind in DATABASES:
            remove(kind, place, server, there)
        elif found == whole:
            Path(place).unlink() if before is None else Path(place).write_bytes(before)
    assert kills > 0


@pytest.mark.parametrize("name", ["out.db", "link.db"])
@pytest.mark.parametrize("table", ["out", "theirs", "other.out"])
def test_an_existing_duckdb_file_is_refused_before_any_work(tmp_path, name, table):
    create_database_with_rows("duckdb", new_destination("duckdb", tmp_path))
    (tmp_path / "link.db").symlink_to("out.db")
    before = (tmp_path / "out.db").read_bytes()

    with pytest.raises(OutputError, match="already exists"), open_output(f"duckdb:{tmp_path / name}#{table}", SCHEMA):
        pytest.fail("was opened")

    assert (tmp_path / "out.db").read_bytes() == before


@pytest.mark.parametrize("has_links", [True, False])
@pytest.mark.parametrize("appears", ["during the check", "during the write"])
def test_a_duckdb_file_that_appears_meanwhile_is_not_touched(output, monkeypatch, appears, has_links):
    from supportable.fleet.output import databases

    place, registered_batches = output("duckdb"), databases.registered_batches
    if not has_links:
        monkeypatch.delattr(os, "link")

    def create_first(*arguments):
        create_database_with_rows("duckdb", place)
        return registered_batches(*arguments)

    with pytest.raises(OutputError, match="already exists"), open_output(place, SCHEMA) as opened:
        opened.write(rows_of(3))
        if appears == "during the check":
            create_database_with_rows("duckdb", place)
        else:
            monkeypatch.setattr(databases, "registered_batches", create_first)

    assert (count("duckdb", place, "theirs"), count("duckdb", place)) == (1, None)
    assert [path.name for path in folder_of(place).iterdir()] == ["out.db"]


@pytest.mark.parametrize("way", [0, 1], ids=["parquet", "duckdb"])
def test_the_refusal_says_how_to_import_the_rows(tmp_path, way):
    """Following the hint gives the table, and replaces no file."""
    place = f"duckdb:{tmp_path}/o'k.db#out"
    create_database_with_rows("duckdb", place)
    (tmp_path / "o'k.parquet").write_text("mine")
    with pytest.raises(OutputError) as caught:
        write(place)
    destination, statements = caught.value.hint.splitlines()[1 + 2 * way :][:2]

    write(*shlex.split(destination.partition("write to ")[2].removesuffix(", then run:")), rows_of(3))
    run("duckdb", place, None, statements)

    assert read("duckdb", place) == expected_rows("duckdb", rows_of(3))
    assert (count("duckdb", place, "theirs"), (tmp_path / "o'k.parquet").read_text()) == (1, "mine")


@pytest.mark.parametrize(
    ("options", "words"),
    [
        ("check fleet.csv --answers duckdb:out.db#a", "already exists"),
        ("check fleet.csv -o duckdb:out.db#a", "already exists"),
        ("check fleet.csv --engine spark --answers duckdb:out.db#a", "already exists"),
        ("plan fleet.csv -o duckdb:out.db#a", "already exists"),
        ("check fleet.csv --report json:out.db", "never replaced"),
        ("check fleet.csv -o duckdb:new.db#a --answers duckdb:./new.db#b", "a file of its own"),
    ],
)
def test_no_command_changes_a_duckdb_file(command, tmp_path, monkeypatch, options, words):
    monkeypatch.chdir(tmp_path)
    Path("fleet.csv").write_text("name,os\ndb1,RHEL 9\n")
    create_database_with_rows("duckdb", "duckdb:out.db#out")
    before = Path("out.db").read_bytes()

    done = command("fleet", *options.split())

    assert done.returncode != 0 and words in done.stderr
    assert Path("out.db").read_bytes() == before and not Path("new.db").exists()


def wait_for_disconnect(server: Server, place: str) -> None:
    """Wait until the server has noticed that its client is gone."""
    database = place.rpartition("/")[2].partition("#")[0]
    while server.execute(f"SELECT 1 FROM pg_stat_activity WHERE datname = '{database}' AND application_name = 'supportable'"):
        time.sleep(0.02)


def remove(kind: str, place: str, server: Server | None, there: bool) -> None:
    if server is not None:
        server.execute("DROP TABLE out", place.rpartition("/")[2].partition("#")[0])
        return
    path = Path(place.partition(":")[2].partition("#")[0])
    if not there:
        path.unlink()
        return
    with closing(sqlite3.connect(path) if kind == "sqlite" else duckdb.connect(str(path))) as connection:
        connection.execute("DROP TABLE out")
        connection.commit()


@pytest.mark.parametrize(("kind", "there"), [*product(["parquet", "csv", "csv.gz", "jsonl", "sqlite"], [False, True]), ("duckdb", False)])
def test_the_file_size_limit_is_reported(kind, there, output, writing):
    """There is one error message with a hint, existing data is unchanged, and no temporary file remains."""
    place = output(kind)
    before = None
    if there and kind in DATABASES:
        create_database_with_rows(kind, place)
    elif there:
        Path(place).write_bytes(before := b"before")
    names = sorted(folder_of(place).iterdir())
    for limit in (100, 20_000) if not there or kind not in DATABASES else (20_000, 300_000):
        _, error_output, _ = writing(place, limit=limit)
        assert "cannot" in error_output and "\nhint: " in error_output and len(error_output.splitlines()) == 2, error_output
    assert state(kind, place, None) == before
    if there and kind in DATABASES:
        assert count(kind, place, "theirs") == 1
    assert sorted(folder_of(place).iterdir()) == names


@pytest.fixture
def small_disk(tmp_path) -> Iterator[Path]:
    """A disk of 64 kilobytes."""
    disk = tmp_path / "disk"
    disk.mkdir()
    mount = program("mount")
    if os.geteuid() != 0 or subprocess.run([mount, "-t", "tmpfs", "-o", "size=64k", "none", str(disk)], capture_output=True).returncode:
        pytest.skip("only root may mount a small disk, and not in every container")
    yield disk
    subprocess.run(["umount", str(disk)], check=True)


@pytest.mark.system("needs root, to mount a small disk")
@pytest.mark.parametrize("kind", ["parquet", "csv", "jsonl", "duckdb", "sqlite"])
def test_a_full_disk_is_reported(kind, small_disk, writing):
    """If the output does not fit, there is one error message with a hint, and the disk is left empty."""
    _, error_output, _ = writing(new_destination(kind, small_disk))
    assert "cannot be written: the disk is full\nhint: nothing was written; existing data is unchanged" in error_output
    assert len(error_output.splitlines()) == 2
    assert list(small_disk.iterdir()) == []


@pytest.mark.system("needs root, to mount a small disk")
def test_a_full_temporary_folder_is_reported(small_disk, writing, output):
    """Rows for a database are buffered there; the error names the folder, and no database is created."""
    place = output("sqlite")
    _, error_output, _ = writing(place, room=str(small_disk))
    assert f"{small_disk}: cannot write the rows to the temporary folder (TMPDIR): the disk is full\nhint: " in error_output
    assert list(small_disk.iterdir()) == list(folder_of(place).iterdir()) == []


@pytest.mark.parametrize("kind", ["parquet", "csv", "jsonl", "duckdb", "sqlite"])
def test_an_unwritable_destination_is_reported_before_reading(kind, tmp_path):
    """Covers a missing folder, a folder in place of the file, a file in place of the folder, and a link loop."""
    (tmp_path / "file").write_text("")
    loop = tmp_path / "loop"
    loop.mkdir()
    (loop / f"out.{'db' if kind in DATABASES else kind}").symlink_to(f"out.{'db' if kind in DATABASES else kind}")
    there = tmp_path / "there"
    there.mkdir()
    (there / f"out.{'db' if kind in DATABASES else kind}").mkdir()
    for folder, part in ((tmp_path / "none", "does not exist"), (there, "directory"), (tmp_path / "file", "folder"), (loop, "links")):
        with pytest.raises(OutputError, match=part) as caught, open_output(new_destination(kind, folder), SCHEMA):
            pytest.fail("was opened")
        assert caught.value.place is not None and caught.value.hint
    assert list(there.iterdir()) == [there / f"out.{'db' if kind in DATABASES else kind}"]


@contextmanager
def as_unprivileged_user() -> Iterator[None]:
    """Temporarily switch from root, which may write everything, to the user `nobody`."""
    root = os.geteuid() == 0
    if root:
        os.seteuid(NOBODY)
    try:
        yield
    finally:
        if root:
            os.seteuid(0)


@pytest.mark.parametrize("kind", ["parquet", "csv", "duckdb", "sqlite"])
def test_missing_write_permission_is_reported(kind):
    """A read-only folder or file gives "permission denied", and the file is unchanged."""
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        folder.chmod(0o555)
        with as_unprivileged_user(), pytest.raises(OutputError, match="permission denied"):
            write(new_destination(kind, folder))
        assert list(folder.iterdir()) == []
        folder.chmod(0o777)
        path = folder / ("out.db" if kind in DATABASES else f"out.{kind}")
        path.write_bytes(b"")
        path.chmod(0o444)
        with as_unprivileged_user(), pytest.raises(OutputError, match="permission denied"):
            write(new_destination(kind, folder))
        assert path.read_bytes() == b"" and list(folder.iterdir()) == [path]


@pytest.mark.parametrize("kind", ["csv", "duckdb", "sqlite"])
def test_writing_through_a_symbolic_link_preserves_it(kind, tmp_path):
    """The link's target is written, whether or not it exists. The link and the permissions of a replaced file are preserved."""
    real = tmp_path / "real"
    real.mkdir()
    where = new_destination(kind, tmp_path)
    link = Path(where.partition(":")[2].partition("#")[0] or where)
    link.symlink_to(real / link.name)
    write(where, rows_of(2))
    assert link.is_symlink() and not (real / link.name).is_symlink()
    if kind == "csv":
        (real / link.name).chmod(0o640)
        write(where, rows_of(3))
        assert (real / link.name).stat().st_mode & 0o777 == 0o640
    assert len(read(kind, where)) == (3 if kind == "csv" else 2)
    assert sorted(tmp_path.rglob("*")) == sorted([real, real / link.name, link])


@pytest.mark.parametrize("kind", CHANGED_IN_PLACE)
def test_an_empty_table_from_before_a_new_column_is_still_filled(kind, output, server):
    write(place := output(kind))
    rows = rows_of(3).append_column("group", pyarrow.array(["fine"] * 3))

    with open_output(place, rows.schema, optional="group") as opened:
        opened.write(rows)

    assert read(kind, place, server) == expected_rows(kind, rows_of(3))


@pytest.mark.parametrize("kind", CHANGED_IN_PLACE)
def test_an_existing_table_is_never_overwritten(kind, output, server):
    """A non-empty table, a table with other columns and a view are rejected early; an empty table with the same columns is used."""
    place = output(kind)
    write(place, rows_of(5))
    with (
        pytest.raises(OutputError, match="the table already exists and is not empty\nhint: specify another") as caught,
        open_output(place, SCHEMA),
    ):
        pytest.fail("was opened")
    assert caught.value.place is not None and PASSWORD not in str(caught.value)
    assert len(read(kind, place, server)) == 5

    run(kind, place, server, "DELETE FROM out")
    other = pyarrow.schema([("key", pyarrow.string())])
    with pytest.raises(OutputError, match="with different columns"):
        write(place, schema=other)
    write(place, rows_of(7))
    assert read(kind, place, server) == expected_rows(kind, rows_of(7))

    run(kind, place, server, "CREATE VIEW seen AS SELECT * FROM out WHERE key IS NULL")
    with pytest.raises(OutputError, match="is not a table"):
        write(place.replace("#out", "#seen"))


def run(kind: str, place: str, server: Server, statement: str) -> None:
    if kind == "postgresql":
        server.execute(statement, place.rpartition("/")[2].partition("#")[0])
        return
    path = place.partition(":")[2].partition("#")[0]
    with closing(sqlite3.connect(path) if kind == "sqlite" else duckdb.connect(path)) as connection:
        connection.execute(statement)
        connection.commit()


@pytest.mark.parametrize("kind", CHANGED_IN_PLACE)
def test_a_table_created_meanwhile_is_not_touched(kind, output, server):
    """A table or database that another program creates during the check is left unchanged, and reported."""
    place = output(kind)
    with pytest.raises(OutputError, match="already exists with different columns"), open_output(place, SCHEMA) as opened:
        opened.write(rows_of(3))
        run(kind, place, server, "CREATE TABLE out (word text)")
        run(kind, place, server, "INSERT INTO out VALUES ('theirs')")

    assert state(kind, place, server) == 1


@pytest.mark.parametrize("kind", CHANGED_IN_PLACE)
def test_the_output_can_be_in_the_inventorys_database(kind, output, server):
    """The inventory may be another table of the same database, if it is closed before the output ends."""
    from supportable.fleet.inventory.formats.opening import open_inventory
    from supportable.fleet.inventory.report import InventoryTally

    place = output(kind)
    run(kind, place, server, "CREATE TABLE theirs (word text)")
    run(kind, place, server, "INSERT INTO theirs VALUES ('kept')")
    with open_output(place, SCHEMA) as opened, open_inventory(place.replace("#out", "#theirs")) as inventory:
        for batch in inventory.batches(["word"], {}, InventoryTally()):
            assert batch.columns.to_pylist() == [{"word": "kept"}]
        opened.write(rows_of(3))

    assert len(read(kind, place, server)) == 3


def test_a_locked_database_is_reported(output, monkeypatch):
    """SQLite waits for the other writer and then reports the lock; nothing is lost."""
    monkeypatch.setattr("supportable.fleet.output.databases.BUSY_S", 0.2)
    place = output("sqlite")
    create_database_with_rows("sqlite", place)
    with closing(sqlite3.connect(folder_of(place) / "out.db", isolation_level=None)) as holder:
        holder.execute("BEGIN IMMEDIATE")
        with pytest.raises(OutputError, match="another program has locked the file"), open_output(place, SCHEMA):
            pytest.fail("was opened")
    write(place, rows_of(1))
    assert count("sqlite", place) == 1


def test_a_file_that_is_not_a_database_is_reported(output):
    """An `OutputError` is raised, and the file is unchanged."""
    for kind in ("duckdb", "sqlite"):
        place = output(kind)
        path = folder_of(place) / "out.db"
        path.write_bytes(b"this is no database" * 100)
        with pytest.raises(OutputError, match=r"not an SQLite database|already exists"):
            write(place)
        assert path.read_bytes() == b"this is no database" * 100
        assert list(path.parent.iterdir()) == [path]


@pytest.mark.parametrize(
    ("where", "part"),
    [
        ("out.ods", "extension"),
        ("out.xlsx", "use `--answers out.xlsx`"),
        ("out", "extension"),
        ("", "extension"),
        ("out.parquet.gz", "extension"),
        ("out.json", "extension"),
        ("mysql://{}/d#t", "extension"),
        ("duckdb:out.db", "no table"),
        ("sqlite:#t", "no table"),
        ("sqlite:out.db#a.b.c", "is not a valid table name"),
        ("duckdb:out.db#.t", "is not a valid table name"),
        ("sqlite:out.db#other.t", "schema `other` does not exist"),
        ("duckdb:out.db#other.t", "schema `other` does not exist"),
        ("postgresql://{}/d", "no table"),
        ("postgresql://{}/d#" + "t" * 64, "limited to 63 bytes"),
    ],
)
def test_an_invalid_destination_is_a_usage_error(where, part, tmp_path, monkeypatch, nobody):
    """An unknown extension, a missing table name and an impossible schema each give an error with a hint, and no file."""
    monkeypatch.chdir(tmp_path)
    with pytest.raises(UsageError, match=part) as caught, open_output(where.format(nobody), SCHEMA):
        pytest.fail("was opened")

    assert caught.value.hint
    assert list(tmp_path.iterdir()) == []


def test_postgresql_errors_are_reported(server):
    """NUL in a value, a missing schema, a missing privilege and a wrong password each give a clear error, and no table."""
    url = server.new_database()
    database = url.rpartition("/")[2]
    rows = pyarrow.Table.from_pylist([dict.fromkeys(SCHEMA.names) | {"key": "a\x00b"}], SCHEMA)
    with pytest.raises(OutputError, match=r"a NUL character.*\nhint: nothing was written"):
        write(f"{url}#out", rows)
    with pytest.raises(OutputError, match="schema does not exist"):
        write(f"{url}#none.out", rows)
    server.execute("CREATE ROLE guest LOGIN PASSWORD 'guest'")
    guest = url.replace(url.partition("//")[2].partition("@")[0], "guest:guest")
    with pytest.raises(OutputError, match="not allowed to create the table"):
        write(f"{guest}#out")
    with pytest.raises(OutputError, match="cannot be reached") as caught:
        write(f"{guest.replace('guest:guest', 'guest:hush')}#out")

    assert "hush" not in str(caught.value)
    assert server.execute("SELECT to_regclass('out')", database) == [(None,)]


def test_a_lost_connection_is_reported(server):
    """A session that is terminated during the copy gives a clear error, and no table."""
    import threading

    url = server.new_database()
    database = url.rpartition("/")[2]
    ended, stop = [], threading.Event()

    def end() -> None:
        terminate_query = f"SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = '{database}' AND query LIKE 'COPY%'"
        while not stop.is_set():
            ended.extend(server.execute(terminate_query))

    ender = threading.Thread(target=end)
    try:
        with (
            pytest.raises(OutputError, match=r"connection to the server was lost\nhint: nothing"),
            open_output(f"{url}#out", SCHEMA) as opened,
        ):
            for first in range(0, 400_000, 100_000):
                opened.write(rows_of(100_000, first))
            ender.start()
    finally:
        stop.set()
        ender.join()

    assert ended
    assert server.execute("SELECT to_regclass('out')", database) == [(None,)]


def test_the_command_writes_a_table(command, tmp_path):
    """`fleet check -o` writes into a table; a missing inventory leaves no database behind, and a file that is read is not overwritten."""
    (tmp_path / "i.csv").write_text("id,service\na,mscs\nb,\n")
    (tmp_path / "m.yaml").write_text("mapping: m\nrows: deployment\nkey: id\ncolumns:\n  service: cluster.service\n")
    place = f"sqlite:{tmp_path / 'o.db'}#verdicts"
    done = command("fleet", "check", tmp_path / "none.csv", "--mapping", tmp_path / "m.yaml", "-o", place)
    assert done.returncode == 2 and "none.csv" in done.stderr
    assert not (tmp_path / "o.db").exists()
    line = ("fleet", "check", tmp_path / "i.csv", "--mapping", tmp_path / "m.yaml", "--document", "KB810986", "--exit-zero", "-o", place)
    over = command(*line[:-1], tmp_path / "i.csv")
    assert over.returncode == 2 and "is part of the inventory" in over.stderr
    assert (tmp_path / "i.csv").read_text().startswith("id,service")
    done = command(*line)
    assert done.returncode == 0, done.stderr
    with closing(sqlite3.connect(tmp_path / "o.db")) as connection:
        assert connection.execute("SELECT key FROM verdicts ORDER BY key").fetchall() == [("a",), ("b",)]
    done = command(*line)
    assert done.returncode == 1 and "is not empty\nhint: " in done.stderr and "Traceback" not in done.stderr
    assert sorted(path.name for path in tmp_path.iterdir()) == ["i.csv", "m.yaml", "o.db"]


def test_columns_and_single_cells_escape_the_same_formulas():
    """A formula is escaped after any leading white space, and so is a cell that starts with a tab or a line break."""
    spaces = [character for character in map(chr, range(0x3100)) if character.isspace()]
    formulas = [f"{space}{sign}1" for space in ("", " \n ", *spaces) for sign in "=+-@"] + ["\ta", "\ra", "\na"]
    plain = ["a=1", "a\n=1", " a", " ", "1", "'=1"]
    written = csv_lines(pyarrow.table({"key": formulas + plain}), harmless=True).decode()
    expected = [f"'{cell}" for cell in formulas] + plain

    assert [cell for (cell,) in csv.reader(io.StringIO(written, newline=""))] == expected
    assert [escape_formula(cell) for cell in formulas + plain] == expected


def test_a_csv_for_a_spreadsheet_has_a_byte_order_mark_and_no_formula(tmp_path):
    """Inventory text stays text in a spreadsheet (OWASP, CSV Injection); without the option, cells are unchanged."""
    keys = ["=1+1", "@SUM(1)", "+1", "-1", "\t=1", "a=1", "", None, "München"]
    rows = pyarrow.table({"key": keys, "many": [[key] for key in keys], "small": pyarrow.array([-1] * len(keys), pyarrow.int64())})
    for name in ("spreadsheet:", ""):
        with open_output(f"{name}{tmp_path / f'{bool(name)}.csv'}", rows.schema) as output:
            output.write(rows)
    plain, marked = (tmp_path / "False.csv").read_bytes(), (tmp_path / "True.csv").read_bytes()
    cells = list(csv.reader(marked.decode("utf-8-sig").splitlines()))[1:]

    assert marked.startswith(b"\xef\xbb\xbf") and not plain.startswith(b"\xef\xbb\xbf")
    assert [key for key, _, _ in cells] == ["'=1+1", "'@SUM(1)", "'+1", "'-1", "'\t=1", "a=1", "", "", "München"]
    assert {small for _, _, small in cells} == {"-1"}
    assert plain.decode().splitlines()[1] == "'=1+1,'=1+1,-1"
    with pytest.raises(UsageError, match="cannot tell the format"), open_output("spreadsheet:a.parquet", rows.schema):
        pass
