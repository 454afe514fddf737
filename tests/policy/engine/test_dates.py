"""The dates of documents, clauses and rows determine what applies when."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from strategies import DAYS, dated_packs
from supportable.facts.conditions import InMatrix, Is, Matrix, Row
from supportable.facts.dates import ValidityPeriod, add_days
from supportable.facts.deployment import deployment_of
from supportable.facts.fact import Known, Source
from supportable.facts.truth import Truth
from supportable.policy.engine.clauses import calendar_of, select
from supportable.policy.engine.evaluate import evaluate

NEAR = st.sampled_from([add_days(day, days) for day in DAYS for days in (-1, 0, 1)])


@pytest.mark.sampled(one_in=5)
@given(dated_packs(), NEAR, NEAR, NEAR, NEAR)
def test_a_pack_changes_only_on_the_dates_of_its_calendar(pack, as_of, known, other_as_of, other_known):
    """Two pairs of dates in the same calendar period select the same clauses and tables."""
    calendar = calendar_of(pack)
    if calendar.period(as_of, known) != calendar.period(other_as_of, other_known):
        return
    first, other = select(pack, (), as_of, known), select(pack, (), other_as_of, other_known)
    assert (first.clauses, first.matrices) == (other.clauses, other.matrices)


@given(dated_packs(), NEAR, NEAR)
def test_each_clause_is_in_force_or_set_aside_with_a_reason(pack, as_of, known):
    """A clause that its dates exclude is always listed in `set_aside`, itself or through its document."""
    chosen = select(pack, (), as_of, known)
    named = {name for name, _ in chosen.set_aside}
    left = {clause.id for clause in pack.clauses} - {clause.id for clause in chosen.clauses}
    assert left <= named or "D1" in named
    assert not named & {clause.id for clause in chosen.clauses}


def listed(row: Row, as_of: str, known: str, unlisted: Truth = Truth.UNKNOWN) -> Truth:
    matrix = Matrix("m", ("workload.release",), (row,), unlisted)
    deployment = deployment_of("one", {"workload.release": Known("2016", (Source("f", 1),))}, {})
    return evaluate(InMatrix("m"), deployment, {"m": matrix.on(as_of, known)}).truth


def test_a_row_holds_until_its_last_day_and_fails_from_the_next():
    """The end-of-support date is inclusive; afterwards the table is false, regardless of how it treats unlisted values."""
    row = Row("r", (Is("workload.release", ("2016",)),), True, ValidityPeriod(until="2025-10-14"))
    for unlisted in Truth:
        assert listed(row, "2025-10-14", "2025-10-14", unlisted) is Truth.TRUE
        assert listed(row, "2025-10-15", "2025-10-14", unlisted) is Truth.FALSE


def test_an_unpublished_row_has_no_effect():
    """A row has no effect before it is published, from the date it is withdrawn, or before its start date."""
    row = Row("r", (Is("workload.release", ("2016",)),), True, ValidityPeriod("2020-01-01", None, "2019-05-01", "2023-01-01"))
    assert listed(row, "2021-01-01", "2019-04-30") is Truth.UNKNOWN
    assert listed(row, "2021-01-01", "2019-05-01") is Truth.TRUE
    assert listed(row, "2021-01-01", "2022-12-31") is Truth.TRUE
    assert listed(row, "2021-01-01", "2023-01-01") is Truth.UNKNOWN
    assert listed(row, "2019-12-31", "2020-01-01") is Truth.UNKNOWN


def test_an_exclusion_no_longer_applies_after_its_end_date():
    """An excluding row applies on its last day, and not on the day after."""
    row = Row("r", (Is("workload.release", ("2016",)),), False, ValidityPeriod(until="2025-10-14"))
    assert listed(row, "2025-10-14", "2025-10-14", Truth.TRUE) is Truth.FALSE
    assert listed(row, "2025-10-15", "2025-10-14", Truth.TRUE) is Truth.TRUE
