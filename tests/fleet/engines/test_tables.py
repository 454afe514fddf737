"""The tables of class codes give every row what the compiled and the reference evaluator give its deployment."""

import pickle
from functools import cache
from random import Random
from typing import get_args

import numpy as np
import pyarrow as pa
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from arrow_tables import row_of
from fleet_samples import a_pack, for_samples, in_turn, sample_deployments
from fleets import every_construct
from shipped import shipped_packs
from strategies import MATRICES, UNLISTED, VALUES, clause, conditions
from supportable.errors import EngineError
from supportable.facts.conditions import (
    All,
    Always,
    Any,
    Condition,
    Count,
    Every,
    InMatrix,
    Is,
    Matrix,
    Not,
    Order,
    Present,
    Row,
    Same,
    Some,
    walk,
)
from supportable.facts.deployment import Deployment, Item, Listing, deployment_of, values_of
from supportable.facts.fact import ABSENT, Absent, Known, Unknown
from supportable.facts.fields import FIELDS, LISTINGS
from supportable.facts.truth import Truth
from supportable.fleet.engines.arrow import check_columns
from supportable.fleet.engines.tables import compile_tables, find_highest_ranks
from supportable.fleet.rows.normal_form import KEY, absent_column, complete_column, deployment_of_row
from supportable.policy.engine.clauses import Pack, select
from supportable.policy.engine.compile import compile_pack, listings_of
from supportable.policy.engine.evaluate import evaluate
from supportable.verdict.pack_runs import judge_by_reference

ODD = {
    "name": UNLISTED,
    "text": ["", "no such text"],
    "version": ["unknown", "", "0", "15.1.2375.7-rc1", "999999.1", "-", "15.1.2375.7.0"],
    "integer": [-(2**63), -1, 0, 4, 100_000, 2**63 - 1],
    "boolean": [True],
    "date": ["0001-01-01", "2020-01-02", "9999-12-31"],
}
_TYPES = {"integer": pa.int64(), "boolean": pa.bool_()}


def _type(name: str):
    return _TYPES.get(FIELDS[name].kind, pa.string())


def _schema(fields) -> pa.Schema:
    """The normal form with the columns of these fields."""
    columns = [(KEY, pa.string())]
    for name in (name for name in fields if FIELDS[name].listing is None):
        columns += [(name, _type(name)), (absent_column(name), pa.bool_())]
    for listing in LISTINGS:
        own = [name for name in fields if FIELDS[name].listing == listing]
        parts = [("name", pa.string()), *(part for name in own for part in ((name, _type(name)), (absent_column(name), pa.bool_())))]
        columns += [(listing, pa.list_(pa.struct(parts))), (complete_column(listing), pa.bool_())]
    return pa.schema(columns)


SCHEMA, GENERATED = _schema(FIELDS), _schema(VALUES)


def _batch(fleet: list[Deployment], schema: pa.Schema = GENERATED) -> pa.RecordBatch:
    return pa.RecordBatch.from_pylist([row_of(deployment) for deployment in fleet], schema)


def _fact_by_chance(random: Random, name: str):
    chosen = random.random()
    if chosen < 0.2:
        return Unknown("not looked at")
    if chosen < 0.3 and FIELDS[name].none_is is None:
        return Absent()
    odd = ODD[FIELDS[name].kind]
    return Known(random.choice(odd if chosen > 0.85 else VALUES[name]))


def _by_chance(random: Random) -> Deployment:
    """A deployment over the fields of generated packs, with values that are in no clause and some in no list of values."""

    def facts(listing):
        return {name: _fact_by_chance(random, name) for name in VALUES if FIELDS[name].listing == listing and random.random() < 0.9}

    listings = {}
    for listing in ("nodes", "contracts"):
        if random.random() < 0.85:
            made = [facts(listing) for _ in range(random.choice([0, 0, 1, 2, 3, 5]))]
            items = tuple(Item(str(at), own, values_of(own)) for at, own in enumerate(made))
            listings[listing] = Listing(items, random.random() < 0.6)
    return deployment_of("by chance", facts(None), listings)


@cache
def _by_chance_once() -> list[Deployment]:
    random = Random(1)
    return [_by_chance(random) for _ in range(400)]


def fleets(number: int) -> list[Deployment]:
    """Up to two generated deployments, and for every other number forty by chance."""
    random = Random(number)
    return [*random.sample(sample_deployments(), number % 3), *random.sample(_by_chance_once(), number % 2 * 40)]


def _unpack(tables, mask):
    """A flag for each row and each clause of the pack, in the pack's order."""
    bits = np.unpackbits(np.ascontiguousarray(mask.T).view(np.uint8), axis=1, bitorder="little")
    return bits[:, np.argsort(tables.order).astype(np.intp)].astype(bool)


def _judge(tables, batch):
    """Each row's outcome codes, whether a requirement applies, and its best, worst and literally worst rank."""
    masks = tables.masks(batch)
    outcomes = np.full((batch.num_rows, len(tables.clauses)), 2)
    for code, mask in ((0, masks.failed), (1, masks.unknown), (4, masks.harmless), (3, masks.absent)):
        outcomes[_unpack(tables, mask)] = code
    may_fail = masks.failed | masks.unknown
    ranks = [find_highest_ranks(tables.ranks, mask).tolist() for mask in (masks.failed, may_fail, may_fail | masks.harmless)]
    return list(zip(outcomes.tolist(), masks.surely.any(axis=0).tolist(), *ranks, strict=True))


def _results(pack: Pack, batches):
    """Outcomes and ends of every row."""
    tables = compile_tables(pack)
    for batch in batches:
        yield from _judge(tables, batch)


def _expected(pack: Pack, fleet: list[Deployment]):
    compiled = compile_pack(pack)
    return [tuple(compiled.run(deployment.values, listings_of(deployment))) for deployment in fleet]


def _by_reference(pack: Pack, fleet: list[Deployment]):
    return [tuple(judge_by_reference(pack, deployment)[0]) for deployment in fleet]


def _differences(found, expected):
    """The first rows that are not the same: a whole fleet is too long to show."""
    pairs = list(zip(found, expected, strict=True))
    return [(row, actual, other) for row, (actual, other) in enumerate(pairs) if actual != other][:3]


def _everything(pack: Pack) -> set[type]:
    whole = (part for clause in pack.clauses for part in (clause.applies, clause.requires) if part is not None)
    return {type(condition) for part in whole for condition in walk(part)}


@for_samples(60, a_pack, fleets)
def test_every_row_is_what_the_compiled_and_the_reference_evaluator_say(pack, fleet):
    """Outcomes of all clauses, "a requirement surely applies" and the three tiers are the same, row for row."""
    found = list(_results(pack, [_batch(fleet)]))

    assert _differences(found, _expected(pack, fleet)) == []
    assert _differences(found, _by_reference(pack, fleet)) == []


@settings(max_examples=60, deadline=None)
@given(conditions(), MATRICES, st.integers(0, 999))
def test_every_condition_has_the_truth_of_the_reference(condition, matrices, number):
    """A condition standing alone, as the one thing required, holds, fails or is unknown as the reference says."""
    pack, fleet = _pack([(Always(Truth.TRUE), condition)], matrices), fleets(number)

    found = [outcomes[0] for outcomes, *_ in _results(pack, [_batch(fleet)])]

    assert found == [int(evaluate(condition, deployment, {matrix.id: matrix for matrix in matrices}).truth) for deployment in fleet]


@for_samples(30, a_pack, fleets, in_turn([1, 3, 7, 40, 41]))
def test_how_a_fleet_is_cut_into_batches_changes_nothing(pack, fleet, rows):
    """Any cut gives the same rows in the same order; a cut shares the arrays it is cut from."""
    batch = _batch(fleet)
    cut = [batch.slice(start, rows) for start in range(0, len(fleet), rows)]

    assert list(_results(pack, cut)) == list(_results(pack, [batch]))


@pytest.mark.parametrize("truth", list(Truth))
def test_a_constant_part_counts_in_every_row(truth):
    inner = All((Always(truth), Present("cluster.service"), Present("workload.release")))
    either = Any((inner, Not(Present("cluster.service"))))
    whole = every_construct()
    pack = whole._replace(clauses=(whole.clauses[0]._replace(applies=either, requires=Not(either)),))
    fleet = [deployment_of("a", {"cluster.service": Known("mscs"), "workload.release": Known("2019")}), deployment_of("b", {})]

    assert _differences(list(_results(pack, [_batch(fleet)])), _expected(pack, fleet)) == []


@for_samples(25, a_pack, fleets)
def test_dictionaries_and_missing_columns_mean_the_same(pack, fleet):
    """Texts may come dictionary-encoded or as large texts, listings as large lists, and a column that is all NULL may be missing."""
    batch = _batch(fleet)
    columns = {}
    for name, column in zip(batch.schema.names, batch.columns, strict=True):
        if column.null_count == len(column) and name != KEY:
            continue
        if pa.types.is_string(column.type) and name != KEY:
            column = column.dictionary_encode() if len(name) % 2 else column.cast(pa.large_string())
        columns[name] = column.cast(pa.large_list(column.type.value_type)) if pa.types.is_list(column.type) else column
    other = pa.RecordBatch.from_arrays(list(columns.values()), names=list(columns))

    assert list(_results(pack, [other])) == list(_results(pack, [batch]))


@for_samples(25, a_pack, fleets)
def test_masks_expand_to_the_clauses_they_stand_for(pack, fleet):
    """The ids of a mask are those of the clauses with that outcome, whatever order the bits have."""
    tables = compile_tables(pack)
    masks = tables.masks(_batch(fleet))

    for mask, code in ((masks.failed, 0), (masks.unknown, 1), (masks.harmless, 4), (masks.absent, 3)):
        expected = [
            {clause.id for clause, outcome in zip(pack.clauses, outcomes, strict=True) if outcome == code}
            for outcomes, *_ in _expected(pack, fleet)
        ]
        assert [{one.id for bit, one in enumerate(tables.clauses) if row[bit // 64] >> bit % 64 & 1} for row in mask.T.tolist()] == expected


def _pack(conditions, matrices=(), seed: int = 1) -> Pack:
    base = _EMPTY._replace(matrices=tuple(matrices))
    made = [clause(number, "requirement", applies, requires, "worst") for number, (applies, requires) in enumerate(conditions)]
    return base._replace(clauses=tuple(made))


def _empty_pack() -> Pack:
    from strategies import DOCUMENT, TIERS

    return Pack("made", "issuer", "sample", "1", TIERS, (DOCUMENT,), (), ())


_EMPTY = _empty_pack()


def _random_fact(random: Random, name: str):
    field = FIELDS[name]
    chosen = random.random()
    if chosen < 0.08:
        return None
    if chosen < 0.14 and field.none_is is None:
        return Absent()
    if field.kind == "boolean":
        return Known(random.random() < 0.5)
    if field.kind == "integer":
        return Known(random.choice([0, 1, 2, 3, 4, 5, 8, 16, 100, 250, 251, 500, 501]))
    if field.kind == "name":
        return Known(random.choice(field.values))
    if field.kind == "version":
        return Known(random.choice(["1", "6.0.6001", "15.1.2375.7", "10.0.17763", "unknown", "4.8"]))
    return Known(random.choice(["2010-01-01", "2026-11-25"]) if field.kind == "date" else random.choice(["C:", "D:", "site-a", "qlogic 1"]))


@cache
def _fields_of(listing: str | None) -> list[str]:
    return [name for name in FIELDS if FIELDS[name].listing == listing]


def _random_deployment(random: Random, number: int) -> Deployment:
    def facts(listing):
        made = {name: _random_fact(random, name) for name in _fields_of(listing)}
        # Exchange on Windows clusters, mostly: otherwise no clause applies.
        if listing is None and random.random() < 0.9:
            made["workload.product"] = Known("exchange-server")
            made["cluster.service"] = Known(random.choice(["mscs", "mscs", "veritas-cluster-server"]))
        return {name: fact for name, fact in made.items() if fact is not None}

    listings = {}
    for listing in LISTINGS:
        if random.random() < 0.9:
            one_kind = random.random() < 0.5
            first = facts(listing)
            made = [first if one_kind else facts(listing) for _ in range(random.choice([0, 1, 2, 2, 3, 4, 9]))]
            listings[listing] = Listing(tuple(Item(str(at), own, values_of(own)) for at, own in enumerate(made)), random.random() < 0.8)
    return deployment_of(f"d{number}", facts(None), listings)


@pytest.mark.system("works on large tables")
def test_the_shipped_packs_over_random_deployments(sweep):
    """A thousand deployments over all fields, most of them Exchange: as the compiled evaluator; fifty also as the reference."""
    random, seen = Random(810986), set()
    fleet = [_random_deployment(random, number) for number in sweep.of(range(1000), sample=200)]
    batch = _batch(fleet, SCHEMA)
    for whole in shipped_packs():
        pack = select(whole, (), "2012-06-30")
        found = list(_results(pack, [batch]))
        expected = _expected(pack, fleet)

        seen |= {code for outcomes, *_ in expected for code in outcomes}
        assert _differences(found, expected) == []
        assert _differences(found[:50], _by_reference(pack, fleet[:50])) == []
    assert seen == {0, 1, 2, 3, 4}


@pytest.mark.system("builds a large pack")
def test_a_large_pack_and_a_large_matrix_are_the_same():
    """Three hundred clauses over several words, and a matrix of eight columns."""
    random = Random(7)
    names = [name for name in FIELDS if FIELDS[name].listing is None and FIELDS[name].kind == "name"][:8]
    rows = tuple(
        Row(
            str(at),
            tuple(Is(name, tuple(random.sample(FIELDS[name].values, 2))) if random.random() < 0.6 else None for name in names),
            at % 5 > 0,
        )
        for at in range(60)
    )
    table = Matrix("wide", tuple(names), rows, Truth.FALSE)
    atoms = [Is(name, (value,)) for name in names for value in FIELDS[name].values]
    made = [(random.choice(atoms), Any((random.choice(atoms), All((random.choice(atoms), random.choice(atoms)))))) for _ in range(299)]
    pack = _pack([*made, (Always(Truth.TRUE), InMatrix("wide"))], [table])
    fleet = [_random_deployment(random, number) for number in range(500)]

    expected = _expected(pack, fleet)

    assert {outcomes[-1] for outcomes, *_ in expected} == {0, 1, 2}
    assert _differences(list(_results(pack, [_batch(fleet, SCHEMA)])), expected) == []


def test_same_and_count_at_their_edges():
    """One item, no item, unknown items, texts without a version, and numbers around each bound, complete and not."""
    build = "nodes.workload_build"
    values = [None, Absent(), Known("15.1.2375.7"), Known("15.01.2375.007"), Known("odd"), Known("even"), Known("16")]
    fleet = []
    for complete in (True, False):
        for many in [
            (),
            *((value,) for value in values),
            *((value, other) for value in values for other in values),
            (values[2], None, values[3]),
        ]:
            made = [{build: fact} if fact is not None else {} for fact in many]
            listing = Listing(tuple(Item(str(at), own, values_of(own)) for at, own in enumerate(made)), complete)
            fleet.append(deployment_of("d", {}, {"nodes": listing}))
    counts = [Count("nodes", operator, bound) for operator in ("at_least", "at_most", "above", "below") for bound in (0, 1, 2, 7)]
    pack = _pack([(Always(Truth.TRUE), count) for count in (Same(build), *counts)])

    assert _differences(list(_results(pack, [_batch(fleet, SCHEMA)])), _expected(pack, fleet)) == []


def test_an_unlisted_name_has_no_order():
    """Such a name is present and equals no other; comparing its order is unknown, as in the reference evaluator."""
    release = "nodes.os.release"
    atoms = [Is(release, ("rhel-8", ABSENT)), Order(release, "at_least", "rhel-8"), Order(release, "below", "rhel-8"), Present(release)]
    listings = [Listing((Item("n", own, values_of(own)),), True) for name in ("", "made-up", "rhel-9") for own in [{release: Known(name)}]]
    fleet = [deployment_of("d", {}, {"nodes": listing}) for listing in listings]
    pack = _pack([(Always(Truth.TRUE), Every("nodes", atom)) for atom in atoms])

    assert _differences(_results(pack, [_batch(fleet, SCHEMA)]), _by_reference(pack, fleet)) == []


def test_a_null_list_with_and_without_completeness_is_what_its_row_says():
    """NULL and not complete is a list of which nothing is known; NULL and complete is an empty list; as `deployment_of_row` has it."""
    rows = [
        {KEY: "a", "nodes": nodes, "nodes|complete": complete} for nodes in (None, [], [{"name": "n"}]) for complete in (None, False, True)
    ]
    every = [Every("nodes", Present("nodes.os.release"), truth) for truth in Truth]
    pack = _pack(
        [(Always(Truth.TRUE), condition) for condition in (*every, Some("nodes", Present("nodes.os.release")), Count("nodes", "above", 0))]
    )

    batch = pa.RecordBatch.from_pylist(rows, SCHEMA)

    assert _differences(list(_results(pack, [batch])), _expected(pack, [deployment_of_row(row) for row in rows])) == []


def test_no_kind_of_condition_is_without_a_case():
    """Every class of condition is met by the generated packs' language and by the tables; a new one fails here until it has a case."""
    nodes = Order("nodes.os.release", "at_least", "windows-2000")
    one_of_each = [
        Always(Truth.UNKNOWN),
        Is("workload.release", ("2003", ABSENT)),
        Order("workload.service_pack", "above", 1),
        Present("cluster.name"),
        All((Present("cluster.name"), Present("workload.build"))),
        Any((Present("cluster.name"), Present("workload.build"))),
        Not(Present("cluster.name")),
        Every("nodes", nodes, Truth.FALSE),
        Some("nodes", nodes),
        Same("nodes.os.release"),
        Count("nodes", "at_least", 2),
        InMatrix("top"),
    ]
    table = Matrix("top", ("workload.release",), (Row("r", (Is("workload.release", ("2003",)),)),), Truth.UNKNOWN)
    pack = _pack([(Always(Truth.TRUE), condition) for condition in one_of_each], [table])
    random = Random(3)
    fleet = [_random_deployment(random, number) for number in range(200)]

    assert {type(condition) for condition in one_of_each} == set(get_args(Condition)) == _everything(pack)
    assert _differences(list(_results(pack, [_batch(fleet, SCHEMA)])), _expected(pack, fleet)) == []
    assert _differences(list(_results(pickle.loads(pickle.dumps(pack)), [_batch(fleet, SCHEMA)])), _expected(pack, fleet)) == []


@pytest.mark.parametrize(
    ("name", "column"),
    [
        ("workload.service_pack", pa.array(["1"])),
        ("cluster.geographically_dispersed", pa.array([1])),
        ("workload.release", pa.array([2003])),
        ("workload.release|absent", pa.array(["no"])),
        ("nodes", pa.array(["node-1"])),
    ],
)
def test_a_column_of_the_wrong_kind_is_named(name, column):
    """One sentence names the column, what it holds and what it should hold."""
    batch = pa.RecordBatch.from_arrays([pa.array(["a"]), column], names=[KEY, name])

    with pytest.raises(EngineError, match=f"column `{name.replace('|', '.')}` (holds|is not a list)"):
        check_columns(batch.schema, "fleet.parquet")


def test_compiled_tables_can_be_pickled():
    """Unpickled tables give the same results."""
    pack = select(next(pack for pack in shipped_packs() if pack.id == "microsoft-exchange-clusters"))
    random = Random(5)
    batch = _batch([_random_deployment(random, number) for number in range(100)], SCHEMA)
    tables = compile_tables(pack)
    kept = pickle.loads(pickle.dumps(tables))

    assert _judge(kept, batch) == _judge(tables, batch)


def test_the_odd_values_cover_the_generated_fields():
    """Each kind of field that packs are generated over has values that no clause names."""
    assert {FIELDS[name].kind for name in VALUES} <= set(ODD)
