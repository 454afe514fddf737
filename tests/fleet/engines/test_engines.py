"""One fleet, three engines: the same rows and the same summary, through the real command and with a session of the caller."""

import csv
import json
import os
import random
import subprocess
import sys
from functools import partial
from pathlib import Path

import pyarrow as pa
import pyarrow.parquet as pq
import pytest

from fixed_day import real_clock
from prerequisites import program
from supportable.errors import EngineError, InventoryError
from supportable.fleet import judging, on_spark
from supportable.fleet.engines.issuers import LEVELS_SCHEMA
from supportable.fleet.judging import NORMAL, FleetQuestion, check_fleet, normalise, render

MAPPING = """\
mapping: sample
rows: node
key: cluster
complete: {nodes: {count: nodes}}
labels: [customer]
columns:
  host: nodes.name
  product: {names: products}
  os: {names: operating-systems}
  service: {names: cluster-services}
  listed: {field: hardware.catalog_listing, values: {"yes": cluster-system, "parts": components-only}}
"""
PRODUCTS = ["Microsoft Exchange Server 2007 Enterprise SP1", "Microsoft Exchange Server 2007 Enterprise", "", "Xchange"]
SYSTEMS = ["Microsoft Windows Server 2003 Enterprise", "Microsoft Windows 2000 Advanced Server", ""]
AS_OF = "2026-11-25"


@pytest.fixture(scope="module")
def inventory(tmp_path_factory) -> tuple[Path, Path]:
    """A sample inventory of 70 clusters of two customers, a row a node, with gaps; one key holds a quote and a comma. And its mapping."""
    folder = tmp_path_factory.mktemp("engines")
    made = random.Random(810986)
    with (folder / "nodes.csv").open("w", newline="") as stream:
        rows = csv.writer(stream)
        rows.writerow(["cluster", "customer", "nodes", "host", "product", "os", "service", "listed"])
        for number in range(70):
            whole = [made.choice(choices) for choices in (PRODUCTS, ["MSCS", "Veritas Cluster Server", ""], ["yes", "parts", ""])]
            key, nodes = 'c"7", odd' if number == 7 else f"c{number}", made.randint(1, 3)
            for node in range(nodes):
                rows.writerow([key, f"customer {number % 2}", nodes, f"n{node}", whole[0], made.choice(SYSTEMS), whole[1], whole[2]])
    (folder / "mapping.yaml").write_text(MAPPING)
    return folder / "nodes.csv", folder / "mapping.yaml"


@pytest.fixture(scope="module")
def asked(inventory) -> FleetQuestion:
    return FleetQuestion(str(inventory[0]), inventory[1], ("KB810986",), (), AS_OF, AS_OF)


@pytest.fixture(scope="module")
def expected(asked, tmp_path_factory) -> tuple[Path, str]:
    """What the tables say: the rows, and the summary as JSON."""
    out = tmp_path_factory.mktemp("expected") / "out.parquet"
    found = check_fleet(asked, out, lambda _: None, None)
    return out, render(found, "json", 80)


def rows_of(path: Path) -> list[dict]:
    """The rows of a table, or of a folder of tables, by key and issuer."""
    files = sorted(path for path in path.iterdir() if path.name.startswith("part-")) if path.is_dir() else [path]
    rows = []
    for file in files:
        if path.suffix == ".parquet":
            rows += pq.read_table(file).to_pylist()
        elif path.suffix == ".jsonl":
            rows += [json.loads(line) for line in file.read_text().splitlines()]
        else:
            with file.open(newline="") as stream:
                rows += list(csv.DictReader(stream))
    return sorted(rows, key=lambda row: (row["key"], row["issuer"]))


@pytest.fixture(autouse=True)
def _real_clock():
    """Spark Connect's gRPC makes deadlines with Python's clock, and waits for them with the system's."""
    with real_clock():
        yield


def as_csv(rows: list[dict]) -> list[dict]:
    return [{name: ";".join(value) if isinstance(value, list) else value or "" for name, value in row.items()} for row in rows]


def run(*arguments: object, **environment: str) -> subprocess.CompletedProcess[str]:
    """Run the real command; starting Java takes its time on a busy machine, so there is no limit."""
    line = [sys.executable, "-m", "supportable", "fleet", "check", *map(str, arguments)]
    return subprocess.run(line, capture_output=True, text=True, env={**os.environ, **environment})


def in_a_sentence(done: subprocess.CompletedProcess[str], part: str) -> bool:
    lines = done.stderr.splitlines()
    return done.returncode in (1, 2) and part in done.stderr and len(lines) <= 2 and all(line.startswith("hint: ") for line in lines[1:])


def test_the_command_gives_the_same_with_every_engine(inventory, expected, command, connect_address, tmp_path):
    """Tables, DuckDB, local Spark and Spark Connect give equal rows and JSON summaries, and no other output."""
    table, mapping = inventory
    ways = {
        "tables.parquet": ("tables",),
        "duckdb.jsonl": ("duckdb",),
        "spark.csv": ("spark", "--master", "local[2]"),
        "connect.parquet": ("spark", "--remote", connect_address),
    }
    for name, engine in ways.items():
        given = (
            table,
            "--mapping",
            mapping,
            "--document",
            "KB810986",
            "--as-of",
            AS_OF,
            "--known",
            AS_OF,
            "--format",
            "json",
            "--deciding",
        )
        # Spark is started, and ended, by a process of its own.
        start = run if engine[0] == "spark" else partial(command, "fleet", "check")
        done = start(*given, "-o", tmp_path / name, "--engine", *engine)

        assert done.returncode == 10 and done.stderr == "", (name, done.stderr)
        assert done.stdout == expected[1], name
        wanted = rows_of(expected[0])
        assert rows_of(tmp_path / name) == (as_csv(wanted) if name.endswith(".csv") else wanted), name
    assert sorted(path.name for path in tmp_path.iterdir()) == sorted(ways)


def test_spark_answers_as_the_embedded_engine_does(asked, spark, monkeypatch):
    """With all documents, the problems, end-of-support dates and statuses are the same on Spark, whose executors answer in rounds."""
    whole = asked._replace(documents=(), searches=0, alone=False)
    here = check_fleet(whole, None, lambda _: None, None)
    monkeypatch.setattr("supportable.fleet.engines.answers.CHUNK_ROWS", 3)
    monkeypatch.setattr("supportable.fleet.engines.spark_answers.CHUNKS_PER_TASK_MAX", 6)
    monkeypatch.setattr("supportable.fleet.rows.answers.RowAnswerer.answers", lambda *_: pytest.fail("the driver computed an answer"))
    there = on_spark.check_fleet(whole, None, lambda _: None, None, on_spark.Cluster(session=spark))

    assert here.answers is not None and sum(here.answers.statuses.values()) == 70
    assert (there.answers, there.ended, there.losses) == (here.answers, here.ended, here.losses)
    assert [issuer.levels for issuer in there.issuers] == [issuer.levels for issuer in here.issuers]


@pytest.mark.system("needs PySpark")
def test_spark_and_duckdb_give_the_same_rows_and_fail_on_the_same_group(command, connect_address, tmp_path):
    (tmp_path / "a.csv").write_text("Server,OS,Notes\nsoon,Windows Server 2016,\nfine,Windows Server 2022,runs SQL 2012 for ERP\n")
    given = (tmp_path / "a.csv", "--as-of", "2026-12-30", "--known", "2026-12-30", "--fail-on", "ends-soon", "--engine")
    here, there = command("fleet", "check", *given, "duckdb"), run(*given, "spark", "--remote", connect_address)

    assert here.returncode == there.returncode == 10
    assert here.stdout.split() == there.stdout.split() and "`SQL 2012` in `Notes` has ended" in " ".join(here.stdout.split())


def test_an_executor_can_send_nothing_but_answers():
    """Named tuples and enums of the program are read; a function or another class is refused."""
    pytest.importorskip("pyspark")
    import pickle
    import zlib

    from supportable.answer.answer import Answer
    from supportable.fleet.engines.spark_answers import read_answers
    from supportable.policy.engine.clauses import Level

    assert read_answers(zlib.compress(pickle.dumps([Answer("open", ""), Level.FULL]))) == [Answer("open", ""), Level.FULL]
    for other in (print, check_fleet, EngineError):
        with pytest.raises(EngineError, match="is not part of an answer"):
            read_answers(zlib.compress(pickle.dumps([other])))


def test_an_inventory_that_only_spark_reads_is_answered(asked, spark, connect_address, tmp_path):
    """At an address, and over Spark Connect, the normal form gives the answers of the inventory that it was made from, doubts included."""
    whole = asked._replace(documents=(), searches=0, alone=False)
    here = check_fleet(whole, None, lambda _: None, None, answers=tmp_path / "here.csv")
    normalise(whole, tmp_path / "normal.parquet")
    address = (tmp_path / "normal.parquet").as_uri()
    there = on_spark.check_fleet(
        whole._replace(inventory=address, mapping=NORMAL), None, lambda _: None, None, on_spark.Cluster(session=spark)
    )
    done = run(
        address, "--as-of", AS_OF, "--known", AS_OF, "--engine", "spark", "--remote", connect_address, "--answers", tmp_path / "there.csv"
    )

    assert (there.answers, there.ended, there.losses) == (here.answers, here.ended, here.losses)
    assert (done.stderr, (tmp_path / "there.csv").read_text()) == ("", (tmp_path / "here.csv").read_text())


def test_the_normal_form_gives_the_same(asked, expected, spark, tmp_path):
    """`normalise` writes what every engine reads without a mapping, as a file and as a folder, with the same answers."""
    normal = tmp_path / "normal.parquet"
    report = normalise(asked, normal)
    plain = asked._replace(inventory=str(normal), mapping=NORMAL)
    folder = tmp_path / "many"
    folder.mkdir()
    whole = pq.read_table(normal)
    for number, start in enumerate(range(0, whole.num_rows, 30)):
        pq.write_table(whole.slice(start, 30), folder / f"{number}.parquet")

    assert report.deployments == whole.num_rows == 70
    for where in (normal, folder):
        given = plain._replace(inventory=str(where))
        for engine in ("tables", "duckdb"):
            out = tmp_path / f"{where.name}-{engine}.jsonl"
            check_fleet(given, out, lambda _: None, None, engine)
            assert rows_of(out) == rows_of(expected[0])
    out = tmp_path / "spark.parquet"
    found = on_spark.check_fleet(plain._replace(inventory=str(folder)), str(out), lambda _: None, None, on_spark.Cluster(session=spark))
    assert rows_of(out) == rows_of(expected[0])
    assert json.loads(render(found, "json", 80))["issuers"] == json.loads(expected[1])["issuers"]
    assert pq.read_schema(next(out.glob("part-*"))).names == LEVELS_SCHEMA.names


def test_groups_and_formats_of_spark_are_those_of_one_machine(asked, expected, spark, tmp_path):
    """Deployments by customer add up as on one machine; CSV and JSON lines hold the same rows; a file:// address is as good as a path."""
    on_one = check_fleet(asked, None, lambda _: None, None)
    seen: list[int] = []
    for out, where in ((tmp_path / "out.csv", str(tmp_path / "out.csv")), (tmp_path / "out.jsonl", (tmp_path / "out.jsonl").as_uri())):
        found = on_spark.check_fleet(asked, where, seen.append, None, on_spark.Cluster(session=spark))
        wanted = rows_of(expected[0])
        assert rows_of(out) == (as_csv(wanted) if out.suffix == ".csv" else wanted)
        assert found == on_one
    assert seen == [70, 70]
    assert {group.value for group in found.issuers[0].groups["customer"]} == {"customer 0", "customer 1"}


@pytest.fixture(scope="module")
def broken(tmp_path_factory) -> Path:
    """Inventories in the normal form that are not."""
    folder = tmp_path_factory.mktemp("broken")
    pq.write_table(pa.table({"key": ["a", None], "cluster.service": ["mscs", "mscs"]}), folder / "without-key.parquet")
    pq.write_table(pa.table({"key": ["a"], "workload.service_pack": ["3"]}), folder / "wrong-type.parquet")
    (folder / "no-parquet.parquet").write_bytes(b"PAR1 no such thing")
    return folder


BROKEN = [
    ("without-key", "1 row without a key"),
    ("wrong-type", "`workload.service_pack`"),
    ("no-parquet", "no-parquet.parquet"),
    ("missing", "missing.parquet"),
]


@pytest.mark.parametrize(("name", "part"), BROKEN)
def test_invalid_input_gives_one_sentence_and_no_output(name, part, broken, spark, tmp_path):
    """On every engine: no key, another type, no Parquet file, an executor that fails; no stack of Java or Python, and no output."""
    given = FleetQuestion(str(broken / f"{name}.parquet"), NORMAL, ("KB810986",), (), AS_OF, AS_OF)

    for engine in ("tables", "duckdb"):
        with pytest.raises((EngineError, InventoryError), match=part):
            check_fleet(given, tmp_path / "out.parquet", lambda _: None, None, engine)
    with pytest.raises(EngineError, match=part) as raised:
        cluster = on_spark.Cluster(session=spark)
        on_spark.check_fleet(given, str(tmp_path / "out.parquet"), lambda _: None, None, cluster)
    assert len(raised.value.message.splitlines()) == 1
    assert "Traceback" not in str(raised.value) and "\tat " not in str(raised.value)
    assert list(tmp_path.iterdir()) == []


def test_a_job_that_fails_while_it_writes_leaves_nothing(spark, tmp_path):
    """The temporary folder is removed, and the output never appears."""
    from pyspark.sql import functions as f

    from supportable.fleet.engines.spark_fleet import write_rows

    frame = spark.range(1000).select(
        f.when(f.col("id") < 900, f.col("id")).otherwise(f.raise_error(f.lit("the disk is full"))).alias("key")
    )
    with pytest.raises(EngineError, match="the disk is full"):
        write_rows(spark, frame, (tmp_path / "out.parquet").as_uri())

    assert list(tmp_path.iterdir()) == []


def test_an_existing_output_is_not_overwritten(asked, spark, connect_address, inventory, tmp_path):
    """Spark never writes to an existing file, folder or URL, including over Spark Connect."""
    folder = tmp_path / "out.parquet"
    folder.mkdir()
    (folder / "mine.txt").write_text("mine")
    for out in (str(folder), folder.as_uri()):
        with pytest.raises(EngineError, match="already exists"):
            on_spark.check_fleet(asked, out, lambda _: None, None, on_spark.Cluster(session=spark))
    done = run(
        inventory[0], "--mapping", inventory[1], "--document", "KB810986", "--engine", "spark", "--remote", connect_address, "-o", folder
    )

    assert in_a_sentence(done, "already exists"), done.stderr
    assert [path.name for path in tmp_path.rglob("*")] == ["out.parquet", "mine.txt"]


@pytest.mark.system("needs Spark")
@pytest.mark.xdist_group("spark")
@pytest.mark.parametrize(
    ("arguments", "environment", "part"),
    [
        (("--engine", "spork"), {}, "did you mean `spark`"),
        (("--master", "local[2]"), {}, "--engine spark"),
        (("--engine", "spark", "--master", "local[2]", "--remote", "sc://{}"), {}, "cannot be used together"),
        (("--engine", "spark"), {"PATH": "/nowhere", "JAVA_HOME": ""}, "Java"),
        (("--engine", "spark", "--remote", "sc://{}"), {}, "cannot connect"),
        (("--engine", "spark", "--master", "spark://{}"), {}, "cannot connect"),
        (("--engine", "spark", "--master", "no such master"), {}, "no such master"),
        (("--engine", "spark", "--remote", "http://{}"), {}, "http://127.0.0.1"),
        (("--engine", "spark", "-o", "out.ods"), {}, "extension"),
        (("--engine", "spark", "-o", "/nowhere/at/all/out.csv"), {}, "/nowhere/at/all/out.csv"),
    ],
    ids=["engine", "master", "both", "java", "connect", "cluster", "wrong-master", "wrong-remote", "format", "folder"],
)
def test_an_unavailable_spark_is_reported_in_one_sentence(arguments, environment, part, inventory, nobody, command):
    """Missing Java, a refused connection and an unknown engine each give an error and a hint, with no Java stack trace."""
    if any(argument.startswith(("spark://", "no such")) for argument in arguments):
        program("java")
    # A command that gets as far as a session would take that of the tests, and end it.
    start = run if environment or "-o" in arguments else partial(command, "fleet", "check")
    done = start(inventory[0], "--mapping", inventory[1], *(argument.format(nobody) for argument in arguments), **environment)

    assert in_a_sentence(done, part), done.stderr


ENDS_ITS_JAVA = """
from supportable.cli.commands import run
from supportable.fleet.engines import spark_fleet

count_frame = spark_fleet.count_frame

def without_java(session, *arguments, **options):
    java = session.sparkContext._gateway.proc
    java.kill()
    java.wait()
    return count_frame(session, *arguments, **options)

spark_fleet.count_frame = without_java
run()
"""


@pytest.mark.system("needs Spark")
@pytest.mark.xdist_group("spark")
def test_a_java_process_that_ends_is_reported_in_one_sentence(inventory):
    """Spark ends its own process when it runs out of memory."""
    program("java")
    arguments = ["fleet", "check", inventory[0], "--mapping", inventory[1], "--engine", "spark", "--master", "local[1]"]
    done = subprocess.run([sys.executable, "-c", ENDS_ITS_JAVA, *arguments], capture_output=True, text=True)

    assert in_a_sentence(done, "Spark's Java process stopped"), done.stderr


@pytest.mark.system("needs PySpark")
def test_a_silent_server_times_out(monkeypatch):
    """A service that accepts the connection but never responds is not waited for."""
    import socket

    from supportable.fleet.engines import spark_session

    monkeypatch.setattr(spark_session, "SECONDS_TO_ANSWER", 1.0)
    with (
        socket.create_server(("127.0.0.1", 0)) as silent,
        pytest.raises(EngineError, match="did not respond as a Spark Connect server") as told,
    ):
        spark_session.start_session(remote=f"sc://127.0.0.1:{silent.getsockname()[1]}")

    assert len(told.value.message.splitlines()) == 1 and told.value.hint


def test_the_normal_form_is_written_atomically(inventory, command, tmp_path):
    """The command writes one Parquet file; a mapping that does not fit, or another ending, leaves nothing."""
    table, mapping = inventory
    (tmp_path / "wrong.yaml").write_text(MAPPING.replace("host:", "hots:"))
    done = command("fleet", "normalise", table, "--mapping", mapping, "-o", tmp_path / "normal.parquet")
    assert done.returncode == 0 and "70 systems" in done.stdout, done.stderr
    for arguments in ((tmp_path / "wrong.yaml", "-o", tmp_path / "no.parquet"), (mapping, "-o", tmp_path / "no.csv")):
        done = command("fleet", "normalise", table, "--mapping", *arguments)
        assert done.returncode in (1, 2) and "Traceback" not in done.stderr, done.stderr

    assert sorted(path.name for path in tmp_path.iterdir()) == ["normal.parquet", "wrong.yaml"]
    assert pq.read_table(tmp_path / "normal.parquet").num_rows == 70


@pytest.mark.system("judges a fleet by all packs")
def test_an_inventory_that_is_not_in_the_normal_form_needs_no_mapping(inventory):
    """It is read with the proposed one."""
    found = check_fleet(FleetQuestion(str(inventory[0]), judging.NORMAL), None, lambda _: None, None)

    assert found.report.deployments == 70


def test_spark_judges_the_programs_of_a_fleet_as_the_default_engine_does(spark, tmp_path):
    """The inventory has programs that run, are installed and are mentioned. The stored file has the marks of 0.8.0."""
    stored = Path(__file__).parents[2] / "stored" / "2fe42dbaf" / "normalised"
    rows = [f"{row},{'MySQL 5.7' if 'current' in row else ''}" for row in (stored / "inventory.csv").read_text().splitlines()[1:]]
    (tmp_path / "a.csv").write_text("\n".join(["Cluster,Server,OS,Application,Cluster software,Role,Found", *rows, ""]))
    (tmp_path / "a.yaml").write_text((stored / "mapping.yaml").read_text() + "  Found: {names: products, installed: true}\n")
    for source, urgent in (((str(tmp_path / "a.csv"), tmp_path / "a.yaml"), 4), ((str(stored / "normal.parquet"),), 3)):
        question = FleetQuestion(*source, as_of="2027-01-05", known="2027-01-05", searches=0, alone=False)
        here = check_fleet(question, None, lambda _: None, None)
        there = on_spark.check_fleet(question, None, lambda _: None, None, on_spark.Cluster(session=spark))

        assert (there.answers, there.ended, there.losses) == (here.answers, here.ended, here.losses)
        assert here.answers.urgency["act-now"] == urgent
