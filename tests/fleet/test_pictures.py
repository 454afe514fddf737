"""Fleet charts: the segments add up, and every label is at the position of its number or date."""

import math
from datetime import date, timedelta
from fractions import Fraction
from itertools import pairwise

import pytest
from hypothesis import given
from hypothesis import strategies as st

from fleet_answers import counts, days_ahead, forecasts, levels, some_levels
from supportable.fleet.reports.pictures import LABEL_GAP_MIN, curve
from supportable.fleet.results import ChangeDate, IssuerForecast, LevelChange
from supportable.formatting.charts import AXIS_MOST, bar, percent
from supportable.formatting.levels import LevelCounts, by_level, keep_largest
from supportable.formatting.numbers import format_tenths, number

FIRST = date(2026, 11, 25)


def place(text: str) -> int:
    """Convert a chart position from a percentage to thousandths of one per cent."""
    assert text.endswith("%")
    return round(Fraction(text[:-1]) * 1000)


@given(some_levels, st.integers(0, 10**9))
def test_bar_segments_are_contiguous_and_add_up(found, missing):
    """Each segment begins where the previous one ends, and their total width is their share of the whole."""
    whole = sum(found.values()) + missing
    parts = bar(by_level(found), whole)

    edge = 0
    for part in parts:
        assert place(part.start) == edge
        edge += place(part.width)
    assert edge == percent(sum(found.values()), whole)
    assert [part.name for part in parts] == [level for level, count in found.items() if count]


@pytest.mark.swept(sample=30)
@pytest.mark.sampled(one_in=10)
@given(forecasts())
def test_the_columns_of_a_curve_fill_the_chart(found):
    """In each step the bands stack from the baseline to their share of the largest total, and the columns span the full width."""
    for issuer in found.issuers:
        whole = max(sum(step.values()) for _, step in issuer.steps)
        drawn = curve(issuer, found.first, found.until)
        starts = sorted({place(block.x) for block in drawn.blocks})
        for x in starts:
            column = [block for block in drawn.blocks if place(block.x) == x]
            assert len({block.width for block in column}) == 1
            assert sorted(place(block.y) + place(block.height) for block in column)[-1] == 100_000
            tops = [100_000 - place(block.y) for block in column]
            assert sum(place(block.height) for block in column) == max(tops)
        if all(sum(step.values()) == whole for _, step in issuer.steps) and whole:
            widths = {place(block.x): place(block.width) for block in drawn.blocks}
            assert sum(widths.values()) == 100_000
            assert all(x == 0 or x in {before + width for before, width in widths.items()} for x in widths)


@pytest.mark.sampled(one_in=5)
@given(days_ahead, st.integers(0, 40))
def test_every_change_has_a_marker_at_its_date(ahead, more):
    """Markers are numbered in the order of the changes and positioned by date, and their numbers never overlap."""
    until = max([1, *ahead]) + more
    days = [(FIRST + timedelta(days=offset)).isoformat() for offset in ahead]
    move = LevelChange("falls", "full", "limited", 1, "a")
    turns = tuple(ChangeDate(day, (move,), (), ()) for day in days)
    forecast = IssuerForecast("one", ((FIRST.isoformat(), levels(9, 0, 0, 0, 0)),), turns)
    drawn = curve(forecast, FIRST.isoformat(), (FIRST + timedelta(days=until)).isoformat())

    assert [mark.number for mark in drawn.marks] == list(range(1, len(ahead) + 1))
    assert [place(mark.at) for mark in drawn.marks] == [percent(offset, until) for offset in ahead]
    for rare, apart in ((0, 13_000), (1, 3_000)):
        shown = [place(mark.at) for mark in drawn.marks if mark.rare <= rare]
        assert all(after - before >= apart for before, after in pairwise(shown))


@given(st.dates(min_value=date(1, 1, 1)), st.dates(min_value=date(1, 1, 1)))
def test_the_axis_is_correct_for_days_and_for_centuries(start, other):
    """Every label is a date within the range and is at that date's position, and there are few enough labels to read."""
    first, until = sorted((start, other))
    span = max(1, (until - first).days)
    drawn = curve(IssuerForecast("one", ((first.isoformat(), levels(1, 0, 0, 0, 0)),), ()), first.isoformat(), until.isoformat())

    assert len(drawn.days) <= AXIS_MOST + 1
    assert drawn.days or span >= 126
    for label in drawn.days:
        day = date.fromisoformat((label.text.zfill(4) + "-01-01")[:10])
        assert first <= day <= until
        assert place(label.across) == percent((day - first).days, span)


@given(some_levels)
def test_curve_labels_do_not_overlap(found):
    """Every level present at the end of a curve has a label inside the chart, with a minimum distance between labels."""
    drawn = curve(IssuerForecast("one", (("2026-11-25", found),), ()), "2026-11-25", "2030-01-01")
    places = [place(label.at) for label in drawn.beside]

    assert {label.text for label in drawn.beside} == {level for level, count in found.items() if count}
    assert all(after - before >= 1000 * LABEL_GAP_MIN for before, after in pairwise(places))
    assert all(0 < place < 100_000 for place in places)


@given(counts)
def test_the_count_axis_has_a_few_correctly_placed_labels(count):
    """There are at most six, they begin with zero, and each is positioned at its share of the total."""
    drawn = curve(IssuerForecast("one", (("2026-11-25", levels(count, 0, 0, 0, 0)),), ()), "2026-11-25", "2030-01-01")

    assert drawn.counts[0].text == "0" and len(drawn.counts) <= 6
    for label in drawn.counts:
        assert place(label.at) == 100_000 - percent(int(label.text.replace(" ", "")), count)


parts_of = st.lists(st.fractions(min_value=-1000, max_value=10**6, max_denominator=12), min_size=1, max_size=5)


@pytest.mark.sampled(one_in=5)
@given(parts_of)
def test_rounded_parts_add_up(parts):
    """Parts shown with one decimal add up to the total, and each is within 0.1 of its exact value."""
    whole = math.ceil(sum(parts))
    parts = [*parts, whole - sum(parts, Fraction(0))]
    shown = [Fraction(text.replace(" ", "")) for text in format_tenths(parts)]

    assert sum(shown) == whole
    assert all(abs(value - part) < Fraction(1, 10) for value, part in zip(shown, parts, strict=True))
    assert all(text == number(int(part)) for text, part in zip(format_tenths(parts), parts, strict=True) if part.denominator == 1)


@pytest.mark.sampled(one_in=5)
@given(st.lists(st.builds(LevelCounts, st.none(), some_levels), max_size=30), st.integers(1, 25))
def test_no_group_is_lost(groups, at_most):
    """For each level, the displayed groups and the remainder add up to all deployments."""
    cut = keep_largest(groups, at_most)

    assert len(cut.shown) + cut.others == len(groups) and len(cut.shown) <= at_most
    for level in levels(0, 0, 0, 0, 0):
        assert sum(group.levels[level] for group in cut.shown) + cut.rest.get(level, 0) == sum(group.levels[level] for group in groups)
