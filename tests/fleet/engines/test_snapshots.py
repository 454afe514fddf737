"""One pass over a joined pack equals evaluating each moment separately, and every change is caused by a clause."""

from itertools import pairwise
from random import Random

import numpy as np
from hypothesis import given, settings
from hypothesis import strategies as st

from arrow_tables import table_of
from fleet_samples import a_dated_pack, a_fleet, for_samples
from strategies import DAYS
from supportable.facts.dates import add_days
from supportable.fleet.comparing.changes import classify_level_change
from supportable.fleet.comparing.snapshots import join
from supportable.fleet.engines.arrow import schema_of
from supportable.fleet.engines.changes import ResponsibleClauses, side_of
from supportable.fleet.engines.snapshots import (
    SILENT,
    STATES,
    RowCounter,
    compile_moments,
    list_clause_ids,
    mask_columns,
    masks_from,
    states_of,
)
from supportable.policy.engine.clauses import select
from supportable.policy.engine.compile import compile_pack
from supportable.verdict.judge import judge

NEAR = [add_days(day, days) for day in DAYS for days in (0, 1)]


def some_days(number):
    chance = Random(number)
    return sorted(chance.sample(sorted(set(NEAR)), chance.randint(1, 4)))


def some_packs(number):
    return [a_dated_pack(number), a_dated_pack(number + 60)][: 1 + number % 2]


def batch_of(fleet, made):
    return table_of(fleet, schema_of([made.joined.pack])).combine_chunks().to_batches()[0]


@for_samples(120, some_packs, some_days, a_fleet(8))
def test_every_moment_is_judged_as_its_own_packs_judge_it(packs, days, fleet):
    """The level, its range and the failing clauses at each moment are those of the packs selected for that date."""
    packs = [pack._replace(id=f"p{at}") for at, pack in enumerate(packs)]
    moments = [[select(pack, (), day, "2026-01-01") for pack in packs] for day in days]
    made = compile_moments(join("issuer", moments))
    masks = made.tables.masks(batch_of(fleet, made))
    for number, chosen in enumerate(moments):
        side = side_of(made, number, masks)
        failed = list_clause_ids(made, made.moments[number], masks.failed).to_pylist()
        compiled = [compile_pack(pack) for pack in chosen]
        for row, deployment in enumerate(fleet):
            verdict = judge(deployment, compiled)[0]
            ends = STATES[side.states[row]]
            assert (ends is None) == (not verdict.applies)
            if ends is not None:
                assert ends == (verdict.worst, verdict.best)
                assert bool(side.levels.decided[row]) == verdict.decided
            own = [finding.clause.id for finding in verdict.findings if finding.clause.kind == "requirement" and finding.outcome == "false"]
            # Clauses stand in the order in which they first come into force.
            assert sorted(failed[row]) == sorted(own)


@for_samples(120, a_dated_pack, some_days, a_fleet(8))
def test_exactly_the_changes_are_attributed_to_a_clause(pack, days, fleet):
    """If the level or its range changes between two moments, a clause with a different outcome is named."""
    moments = [[select(pack, (), day, "2026-01-01")] for day in days]
    # Another revision of the pack, in which every cap is the lowest.
    lowered = [clause._replace(caps="worst") if clause.caps else clause for clause in moments[-1][0].clauses]
    moments.append([moments[-1][0]._replace(clauses=tuple(lowered))])
    made = compile_moments(join("issuer", moments))
    masks = made.tables.masks(batch_of(fleet, made))
    behind = ResponsibleClauses(made)
    sides = [side_of(made, number, masks) for number in range(len(moments))]
    for before, after in pairwise(sides):
        found = behind.find(before, after)
        for row in range(len(fleet)):
            ends = [("silent",) * 2 if STATES[side.states[row]] is None else STATES[side.states[row]] for side in (before, after)]
            if ends[0] != ends[1]:
                assert found[row].any()
        # A form of a clause is a bit; the same bits in force on both sides can be behind nothing.
        same = np.array_equal(before.clauses, after.clauses)
        assert not (same and found.any())


@settings(max_examples=60)
@given(st.lists(st.tuples(st.integers(0, 3), st.integers(0, 2)), min_size=1, max_size=40), st.integers(1, 9))
def test_patterns_count_every_row_once(rows, size):
    """The counts add up to the rows, each pattern is there once, and its key is that of its first row; however the rows come in batches."""
    import pyarrow as pa

    from supportable.fleet.engines import snapshots as moments

    kept, moments.ROWS_AT_ONCE = moments.ROWS_AT_ONCE, 3
    try:
        patterns = RowCounter(["a", "b"])
        for start in range(0, len(rows), size):
            part = rows[start : start + size]
            keys = pa.array([f"k{start + at}" for at in range(len(part))])
            patterns.add({"a": np.array([first for first, _ in part], np.uint64), "b": np.array([two for _, two in part], np.uint64)}, keys)
        table = patterns.table().to_pylist()
    finally:
        moments.ROWS_AT_ONCE = kept
    expected: dict[tuple[int, int], list[int]] = {}
    for at, row in enumerate(rows):
        expected.setdefault(row, []).append(at)
    assert {(entry["a"], entry["b"]): (entry["count"], entry["key"]) for entry in table} == {
        row: (len(places), f"k{places[0]}") for row, places in expected.items()
    }
    assert len(table) == len(expected)


@for_samples(40, a_dated_pack, a_fleet(8))
def test_masks_come_back_from_their_columns(pack, fleet):
    """Masks written as columns are the masks that are read from them."""
    import pyarrow as pa

    made = compile_moments(join("issuer", [[select(pack, (), "2021-01-01", "2026-01-01")]]))
    masks = made.tables.masks(batch_of(fleet, made))
    again = masks_from(pa.table(mask_columns(masks)), made.tables.words)
    assert all(np.array_equal(left, other) for left, other in zip(masks, again, strict=True))
    assert states_of(side_of(made, 0, again).levels).max(initial=0) <= SILENT
    assert classify_level_change(("full", "full"), ("full", "full")) is None
