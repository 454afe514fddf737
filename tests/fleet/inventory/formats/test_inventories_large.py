"""Large inventories: bounded memory, deterministic results, and column-wise translation that matches per-cell translation."""

import json
import subprocess
import sys

import pyarrow
import pyarrow.compute as pc
import pyarrow.parquet
import pytest
from hypothesis import example, given
from hypothesis import strategies as st

import messy_inventory as inventory
from supportable.errors import InventoryError, Place
from supportable.facts.fact import ABSENT
from supportable.facts.fields import FIELDS
from supportable.fleet.inventory.cells import IS_ABSENT, FieldCells, FieldCoder, is_stored_as_text
from supportable.fleet.inventory.formats.opening import open_inventory
from supportable.fleet.inventory.mapping.load import read_mapping
from supportable.fleet.inventory.mapping.model import Column
from supportable.fleet.inventory.normalise import MappedFleet
from supportable.fleet.inventory.proposal.profiles import propose_mapping
from supportable.fleet.inventory.proposal.writing import ColumnProfile, write_mapping
from supportable.fleet.inventory.report import InventoryTally, make_report
from supportable.fleet.inventory.rows.translator import ColumnTranslator

MAPPINGS = {"nodes": inventory.MAPPING_OF_NODES, "deployments": inventory.MAPPING_OF_DEPLOYMENTS}
ROWS = {"nodes": inventory.rows_of_nodes, "deployments": inventory.rows_of_deployments}


def table_of(where: str, kind: str):
    with open_inventory(where) as opened:
        fleet = MappedFleet(opened, read_mapping(MAPPINGS[kind], "m.yaml"))
        return pyarrow.Table.from_batches(fleet, fleet.schema), fleet.report()


@pytest.fixture(scope="module", params=["nodes", "deployments"])
def written(request, tmp_path_factory):
    """Twenty thousand generated rows, as CSV and as Parquet."""
    folder, kind = tmp_path_factory.mktemp("inventory"), request.param
    for name in ("a.csv", "a.parquet"):
        inventory.write(folder / name, ROWS[kind](20_000))
    return folder, kind


@pytest.mark.system("works on large tables")
def test_the_same_inventory_gives_the_same_rows_in_every_format_and_every_time(written):
    """CSV and Parquet of the same rows, read twice each, give equal tables and equal reports."""
    folder, kind = written
    made = [table_of(str(folder / name), kind) for name in ("a.csv", "a.csv", "a.parquet", "a.parquet")]

    assert all(table.equals(made[0][0]) and report == made[0][1] for table, report in made)
    report = made[0][1]
    assert report.rows == 20_000 and report.rows_set_aside == 0 and report.unknown_cells > 0 and report.duplicates > 0
    assert [name.rows for name in report.unknown_names] == sorted((name.rows for name in report.unknown_names), reverse=True)
    assert report.columns_not_mapped == ("notes",)


def test_the_generator_is_deterministic_for_a_seed():
    """The same seed gives the same rows, and another seed gives different ones."""
    for rows in ROWS.values():
        first, again, other = (pyarrow.Table.from_batches(rows(1000, seed)) for seed in (1, 1, 2))
        assert first.equals(again) and not first.equals(other)


@pytest.mark.system("works on large tables")
def test_the_order_of_node_rows_does_not_matter(tmp_path):
    """Reversing the rows gives the same deployments with the same nodes."""
    made = pyarrow.Table.from_batches(inventory.rows_of_nodes(5000))
    found = []
    for name, table in (("a", made), ("b", made.take(pyarrow.array(range(made.num_rows - 1, -1, -1))))):
        pyarrow.parquet.write_table(table, tmp_path / f"{name}.parquet")
        rows = table_of(str(tmp_path / f"{name}.parquet"), "nodes")[0].to_pylist()
        for row in rows:
            # The first spelling of a name stays, and which is first depends on the order.
            items = [item | {"name": (item["name"] or "").lower().partition(".")[0]} for item in row["nodes"] or ()]
            row["nodes"] = sorted(items, key=json.dumps)
        found.append(rows)

    assert found[0] == found[1]


WORDS = st.one_of(
    st.sampled_from(
        ["", " ", "MSCS", " mscs", "true", "FALSE", "1", "1.0", "15.01.2375.007", "2020-01-01", "none", "-", "?", "x=1", "VCS"]
    ),
    st.text(st.characters(codec="utf-8", exclude_categories=["Cs", "Cc"], max_codepoint=0x2FF), max_size=12),
)


@given(st.sampled_from(list(FIELDS)), st.lists(st.one_of(st.none(), WORDS), min_size=1, max_size=20), st.booleans())
@example("workload.product", ["Acme 1, Frobnix 2, Blorf", None, "Acme 1, Frobnix 2, Blorf"], False)
def test_column_translation_matches_per_cell_translation(name, texts, worded):
    """Each value equals the result of `Column.meaning` for that cell, and unrecognised cells are counted."""
    column = Column("c", (name,), {}, frozenset({"?"}), frozenset({"-"})) if worded else Column("c", (name,))
    tally, codes = InventoryTally(), {name: FieldCoder(name)} if not is_stored_as_text(name) else {}
    cells = ColumnTranslator(column, codes, tally).translate(pyarrow.array(texts, pyarrow.string()), Place("a")).cells[name]

    meanings = [column.meaning(text) if text is not None else {} for text in texts]
    assert _values(name, cells, codes) == [_plain((meaning or {}).get(name)) for meaning in meanings]
    assert make_report(tally).unknown_cells == sum(meaning is None for meaning in meanings)


def _plain(value):
    from supportable.redaction.text import redact_with_accounts

    return redact_with_accounts(value) if isinstance(value, str) else value


def _values(name: str, cells: FieldCells, codes: dict[str, FieldCoder]) -> list[object]:
    values = (cells.texts if cells.codes is None else codes[name].decoded(cells.codes)).to_pylist()
    absent = cells.absent if cells.codes is None else cells.codes == IS_ABSENT
    return [ABSENT if absent is not None and absent[number] else value for number, value in enumerate(values)]


_MEASURED = """
import sys
from supportable.fleet.inventory.formats.opening import open_inventory
from supportable.fleet.inventory.mapping.load import load_mapping
from supportable.fleet.inventory.normalise import MappedFleet
from pathlib import Path
mapping = load_mapping(Path(sys.argv[2]))
with open_inventory(sys.argv[1]) as opened:
    fleet = MappedFleet(opened, mapping)
    for batch in fleet:
        pass
    report = fleet.report()
# `ru_maxrss` outlives `exec`: it would be the peak of the process that runs the tests, where that is higher.
peak = next(line for line in Path("/proc/self/status").read_text().splitlines() if line.startswith("VmHWM"))
print(report.rows, report.deployments, int(peak.split()[1]) // 1024)
"""


@pytest.mark.swept(sample=1)
@pytest.mark.system("works on large tables")
@pytest.mark.skipif(sys.platform != "linux", reason="the peak of a process's memory is read from Linux's /proc")
@pytest.mark.parametrize("kind", ["nodes", "deployments"])
def test_a_million_rows_need_bounded_memory(tmp_path, kind):
    """Reading, grouping and translating them takes less than 768 MB including libraries, which is less than loading them all."""
    table = pyarrow.Table.from_batches(ROWS[kind](100_000))
    where = tmp_path / "a.parquet"
    with pyarrow.parquet.ParquetWriter(where, table.schema, compression="zstd") as writer:
        for part in range(10):
            ids = pc.binary_join_element_wise(table.column("cluster_id"), str(part), "-")
            writer.write_table(table.set_column(table.schema.get_field_index("cluster_id"), "cluster_id", ids))
    (tmp_path / "m.yaml").write_text(MAPPINGS[kind])
    done = subprocess.run(
        [sys.executable, "-c", _MEASURED, str(where), str(tmp_path / "m.yaml")], capture_output=True, text=True, check=True
    )
    rows, deployments, megabytes = map(int, done.stdout.split())

    assert rows == 1_000_000 and deployments > 100_000
    assert megabytes < 768


@pytest.mark.system("works on large tables")
def test_lack_of_disk_space_gives_a_clear_error(tmp_path, monkeypatch):
    """If neither memory nor disk suffices for sorting, no batch is returned and no file is left."""
    inventory.write(tmp_path / "a.parquet", inventory.rows_of_nodes(200_000))
    room = tmp_path / "room"
    room.mkdir()
    monkeypatch.setattr("tempfile.tempdir", str(room))
    monkeypatch.setattr("supportable.fleet.inventory.formats.workspace.MEMORY_MB", 16)
    taken = []
    with (
        pytest.raises(InventoryError, match="not enough memory or disk space"),
        open_inventory(str(tmp_path / "a.parquet")) as opened,
    ):
        opened.workspace.connection.execute("SET max_temp_directory_size = '1MB'")
        taken += MappedFleet(opened, read_mapping(MAPPINGS["nodes"], "m.yaml"))

    assert taken == [] and list(room.iterdir()) == []


@pytest.mark.system("works on large tables")
def test_a_proposed_mapping_works_unedited(written):
    """`fleet init` writes a valid mapping that reads the inventory, and lists the unmapped columns and the values to fill in."""
    folder, kind = written
    with open_inventory(str(folder / "a.csv")) as opened:
        text = propose_mapping(opened)
        columns = list(opened.columns())
    mapping = read_mapping(text, "proposed.yaml")

    assert mapping.rows == kind.removesuffix("s")
    assert [name for name in columns if name not in mapping.columns_read() and f"  # {name}" not in text] == []
    given = {field for column in mapping.columns for field in column.fields}
    assert {"nodes.name", "nodes.os.release", "workload.release", "cluster.service", "cluster.name", "nodes.virtual"} <= given
    assert '    "Linux":' in text and "EX2K7 Ent SP1" not in text
    with open_inventory(str(folder / "a.csv")) as opened:
        assert sum(batch.num_rows for batch in MappedFleet(opened, mapping)) > 0


@pytest.mark.swept(sample=30)
@pytest.mark.sampled(one_in=10)
@given(
    st.lists(st.tuples(st.text(max_size=20), st.lists(st.text(max_size=30), max_size=4)), max_size=6, unique_by=lambda column: column[0])
)
def test_any_columns_give_a_parsable_mapping(columns):
    """For any column names and values, the proposal is valid YAML; the only possible error is that nothing was recognised."""
    from supportable.errors import MappingError

    looks = [ColumnProfile(name, "text", tuple((value, 1) for value in values), len(values), len(values), 9) for name, values in columns]
    try:
        read_mapping(write_mapping("any", looks), "proposed.yaml")
    except MappingError as error:
        assert all("missing" in problem.message for problem in error.problems), str(error)
