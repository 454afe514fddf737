"""Deriving facts for a fleet, once for each kind of row, gives the same result as for one deployment."""

from functools import cache
from itertools import product
from random import Random

import pyarrow as pa
import pytest

from arrow_tables import row_of
from supportable.facts import derived
from supportable.facts.deployment import Deployment, Item, Listing, deployment_of, derive, item_of, values_of
from supportable.facts.derived import CLASHES, derivation_rules
from supportable.facts.fact import Absent, Known
from supportable.facts.fields import FIELDS
from supportable.facts.scopes import fits
from supportable.fleet.engines.arrow import schema_of
from supportable.fleet.engines.derived import derived_schema, possible_topics, with_derived
from supportable.fleet.engines.row_digests import RowDigester
from supportable.fleet.rows.normal_form import deployment_of_row
from supportable.policy.engine.topics import with_unused

TOUCHED = list(
    dict.fromkeys(
        [name for rule in derivation_rules() for name in (rule.field, *dict(rule.when))]
        + [test.field for clash in CLASHES for test in clash]
    )
)


@cache
def _values(name: str) -> list:
    tests = [test for rule in derivation_rules() for field, test in rule.when if field == name]
    asked = [value for test in tests for value in FIELDS[name].values if fits(test, {name: value})]
    by_kind = {"boolean": [True, False], "integer": [0, 1], "version": ["2022"], "text": ["short", "a-name-that-is-too-long"]}
    return by_kind.get(FIELDS[name].kind) or [*asked[:3], *FIELDS[name].values]


def _facts(random: Random, listing: str | None):
    """Facts that rules read and make, most of them with a value that a rule names."""
    names = (name for name in TOUCHED if FIELDS[name].listing == listing and random.random() < 0.45)
    return {name: Absent() if random.random() < 0.2 else Known(random.choice(_values(name))) for name in names}


def _fleet(seed: int, number: int) -> list[Deployment]:
    random = Random(seed)
    made = []
    for at in range(number):
        owned = [_facts(random, "nodes") for _ in range(random.choice([0, 1, 2, 3]))]
        nodes = Listing(tuple(Item(f"n{place}", own, values_of(own)) for place, own in enumerate(owned)), random.random() < 0.5)
        made.append(deployment_of(f"d{at}", _facts(random, None), {"nodes": nodes} if random.random() < 0.9 else {}))
    return made


def _said(row):
    """A row without what it does not say: NULL, and `false` beside a field or listing."""
    return {
        name: [_said(item) for item in value] if isinstance(value, list) else value
        for name, value in row.items()
        if value is not None and (value is not False or name in FIELDS)
    }


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize("seed", [3, 14, 159])
def test_derived_columns_match_the_derived_facts_of_each_deployment(seed):
    """Each derived row equals the row of its derived deployment, including contradictions."""
    fleet = _fleet(seed, 700)
    batch = pa.RecordBatch.from_pylist([row_of(deployment) for deployment in fleet], schema_of())
    topics = possible_topics(batch.schema)
    expected = [_said(row_of(with_unused(derive(deployment_of_row(row)), topics))) for row in batch.to_pylist()]

    found = [_said(row) for row in with_derived(batch).to_pylist()]

    assert [pair for pair in zip(found, expected, strict=True) if pair[0] != pair[1]][:1] == []
    assert found != [_said(row) for row in batch.to_pylist()]


def test_builds_give_a_row_the_updates_of_a_single_deployment():
    """That holds for previews, unlisted builds and nodes that differ, in any order."""
    builds = ["15.0", "15.0.1900.25", "15.0.2101.7", "15.0.4124.1", "15.0.4430.1", "15.0.9000.1", "13.0.5026.0", "13.0.6300.2"]
    nodes = [{}, *({"nodes.workload_build": Known(build)} for build in builds)]
    stated = [{"workload.release": Known(f"sql-server-{year}")} for year in (2016, 2019)]
    stated += [{"workload.product": Known("sql-server"), "workload.version": Known(build)} for build in builds]
    fleet = [
        deployment_of("a", own, {"nodes": Listing((item_of("a", first), item_of("b", second)), True)})
        for own, first, second in product(stated, nodes, nodes)
    ]
    batch = pa.RecordBatch.from_pylist([row_of(deployment) for deployment in fleet], schema_of())

    found = with_derived(batch)

    expected = [derive(deployment).values for deployment in fleet]
    for field, default in (("workload.service_pack", None), ("workload.cumulative_update", None), ("uses.preview-build", False)):
        assert found.column(field).to_pylist() == [values.get(field, default) for values in expected]


def test_agreeing_nodes_give_the_release_of_a_row():
    """Every combination of up to two nodes gives the release of a single deployment."""
    releases = [{}, *({"nodes.workload_release": fact} for fact in (Known("postgresql-12"), Known("postgresql-13"), Absent()))]
    fleet = [
        deployment_of("a", own, {"nodes": Listing((item_of("a", first), item_of("b", second))[:count], complete)})
        for own in ({}, {"workload.release": Known("postgresql-16")})
        for first, second, count, complete in product(releases, releases, (0, 1, 2), (True, False))
    ]

    found = with_derived(pa.RecordBatch.from_pylist([row_of(deployment) for deployment in fleet], schema_of()))

    for field in ("workload.release", "workload.product"):
        assert found[field].to_pylist() == [derive(deployment).values.get(field) for deployment in fleet]
    assert "postgresql-12" in found["workload.release"].to_pylist()


def test_the_derived_schema_depends_only_on_the_input_schema():
    """This holds whatever the rows contain, including dictionary-encoded text and NULL lists."""
    schema = pa.schema(
        [
            ("key", pa.string()),
            ("workload.topology", pa.dictionary(pa.int32(), pa.string())),
            ("nodes", pa.list_(pa.struct([("name", pa.string()), ("nodes.virtual", pa.bool_())]))),
        ]
    )
    group = {"key": "a", "workload.topology": "database-availability-group", "nodes": [{"name": "x", "nodes.virtual": False}]}
    batches = [pa.RecordBatch.from_pylist(rows, schema) for rows in ([group], [{"key": "b"}], [])]

    made = [with_derived(batch) for batch in batches]

    assert {result.schema for result in made} == {derived_schema(schema)}
    assert made[0].to_pylist()[0]["cluster.service"] == "mscs"
    assert made[0].to_pylist()[0]["nodes"][0]["nodes.hypervisor|absent"] is True
    assert made[1].to_pylist()[0]["nodes"] is None


def test_a_fleet_without_such_columns_is_left_alone():
    """Where nothing can follow, the batch is the one that was given."""
    batch = pa.RecordBatch.from_pylist([{"key": "a", "cluster.name": "x"}])

    assert with_derived(batch) is batch


def test_a_long_name_gives_a_row_the_length_of_a_single_deployment():
    """A name within the limit, or of another kind of cluster, gives none."""
    stated = product(("database-availability-group", "single-copy-cluster"), ("D" * 15, "D" * 16, "D" * 21, "dag1.mail.example.com"))
    fleet = [
        deployment_of("a", {"workload.release": Known("2019"), "workload.topology": Known(topology), "cluster.name": Known(name)}, {})
        for topology, name in stated
    ]
    batch = pa.RecordBatch.from_pylist([row_of(deployment) for deployment in fleet], schema_of())

    found = with_derived(batch).column("uses.dag-name-length").to_pylist()

    assert found == [derive(deployment).values.get("uses.dag-name-length") for deployment in fleet] == [None, 16, 21, *[None] * 5]
    # Rows share an answer unless the derived length differs.
    assert len(set(RowDigester([]).digest_rows(batch))) == 4


def test_two_numbers_give_a_row_the_quotient_of_a_single_deployment():
    """It is rounded down, and a missing number or a zero gives none."""
    nodes = {"nodes": Listing((item_of("a", {"nodes.os.release": Known("sles-15")}),), True)}
    fields = ("uses.stonith-watchdog-timeout-seconds", "uses.sbd-watchdog-timeout-seconds")
    stated = [(14, 7), (0, 7), (13, 7), (6, 7), (14, 0), (14,)]
    fleet = [deployment_of("a", dict(zip(fields, map(Known, numbers), strict=False)), nodes) for numbers in stated]
    batch = pa.RecordBatch.from_pylist([row_of(deployment) for deployment in fleet], schema_of(topics=fields))

    found = with_derived(batch).column("uses.watchdog-timeout-ratio").to_pylist()

    assert found == [derive(deployment).values.get("uses.watchdog-timeout-ratio") for deployment in fleet] == [2, None, 1, 0, None, None]


def test_names_domains_and_programs_cost_no_further_derivation(monkeypatch):
    """Only a domain that a rule names, and a topic in doubt, set a row apart. Each row keeps its own texts."""
    calls = []
    add_derived_facts = derived.add_derived_facts
    monkeypatch.setattr(derived, "add_derived_facts", lambda *facts, **options: calls.append(add_derived_facts(*facts, **options)))
    domains = [*(f"d{number}.example" for number in range(20)), "WORKGROUP"]
    rows = [
        {"key": domain, "cluster.name": domain[:3], "|doubts": f"program:{domain}", "nodes": [{"nodes.domain": domain}] * (1 + number % 3)}
        for number, domain in enumerate(domains)
    ]
    rows[0]["|doubts"] += " uses.vm-snapshots"

    found = with_derived(pa.RecordBatch.from_pylist(rows), ["uses.vm-snapshots"]).to_pylist()

    assert len(calls) == 3
    assert [row["uses.vm-snapshots"] for row in found] == [None, *[False] * 20]
    assert [row["nodes"][-1]["nodes.domain"] for row in found] == domains
