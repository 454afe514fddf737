"""The cross-check of `--engine duckdb` gives the same masks as the lookup tables."""

import numpy as np
import pyarrow as pa
import pytest

from arrow_tables import table_of
from fleet_samples import sample_deployments, sample_of_all_fields, sample_packs
from fleets import every_construct, merged, numbered, odd_fleet
from shipped import shipped_packs
from supportable.errors import EngineError
from supportable.fleet.comparing.snapshots import join
from supportable.fleet.engines.arrow import schema_of
from supportable.fleet.engines.cross_check import make_cross_check
from supportable.fleet.engines.snapshots import compile_moments
from supportable.fleet.engines.tables import ClauseMasks
from supportable.policy.engine.clauses import Pack
from supportable.policy.load import prepare


@pytest.fixture(scope="module")
def fleet():
    return numbered([*odd_fleet(), *sample_deployments()[-90:]])


def batch_of(table: pa.Table) -> pa.RecordBatch:
    return table.combine_chunks().to_batches()[0]


def differing(packs_of_one: list[Pack], batch: pa.RecordBatch) -> list[str]:
    """The masks that the two engines do not have in common."""
    made = compile_moments(join("issuer", [packs_of_one]))
    tables, checked = made.tables.masks(batch), make_cross_check(made)(batch)
    return [
        name
        for name in ClauseMasks._fields
        if getattr(tables, name).dtype != getattr(checked, name).dtype or not np.array_equal(getattr(tables, name), getattr(checked, name))
    ]


def test_every_construct_has_the_same_masks(fleet):
    """Every construct, kind of field and operator, over odd rows and drawn ones, several words of clauses wide."""
    pack = every_construct()
    every = pack._replace(clauses=tuple(clause._replace(kind="requirement", caps=clause.caps or "middle") for clause in pack.clauses))

    assert len(every.clauses) > 128
    assert differing([every], batch_of(table_of(fleet))) == []


@pytest.mark.system("works on large tables")
def test_generated_packs_have_the_same_masks(fleet):
    """Generated packs one by one (also those without any requirement), and many as one."""
    batch, found = batch_of(table_of(fleet)), sample_packs()[-45:]

    assert [number for number, pack in enumerate(found[:20]) if differing([pack], batch)] == []
    assert differing([merged(found)], batch) == []
    assert differing([merged([])], batch) == []


@pytest.mark.system("works on large tables")
def test_the_shipped_packs_have_the_same_masks(sweep):
    """All packs of each issuer, joined, over random deployments of all fields; a batch that is one row, and none."""
    by_issuer: dict[str, list[Pack]] = {}
    for compiled in prepare(shipped_packs(), (), "2026-11-25", "2026-11-25"):
        by_issuer.setdefault(compiled.pack.issuer, []).append(compiled.pack)
    batch = batch_of(table_of(sample_of_all_fields(), schema_of()))

    assert len(by_issuer) > 0
    for issuer, same in sweep.of(by_issuer.items(), sample=5, key=lambda named: named[0]):
        for part in (batch, batch.slice(17, 1), batch.slice(0, 0)):
            assert differing(same, part) == [], issuer


@pytest.mark.system("works on large tables")
def test_many_rows_keep_their_order():
    """Rows of several row groups, judged by several threads, come back in the order in which they went in."""
    pack = every_construct()
    pack = pack._replace(clauses=tuple(clause._replace(kind="requirement", caps="worst") for clause in pack.clauses[:25]))
    many = pa.concat_tables([table_of(sample_of_all_fields(), schema_of([pack]))] * 350)

    assert differing([pack], batch_of(many)) == []


def test_a_column_of_another_type_is_refused():
    """The sentence names the column."""
    made = compile_moments(join("issuer", [[every_construct()]]))

    with pytest.raises(EngineError, match=r"workload.service_pack"):
        make_cross_check(made)(pa.record_batch({"key": ["a"], "workload.service_pack": ["3"]}))
