"""A timeline agrees with evaluating each date separately, and nothing changes between its dates."""

from datetime import date
from itertools import pairwise

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from strategies import DAYS, dated_packs, deployments
from supportable.evidence.waiver import Ending, Waiver
from supportable.facts.dates import add_days, next_date
from supportable.facts.fact import Source
from supportable.policy.engine.clauses import select
from supportable.policy.engine.compile import compile_pack
from supportable.policy.question import PolicyQuery
from supportable.verdict.judge import judge
from supportable.verdict.pack_history import EACH_DAY, PackHistory
from supportable.verdict.spans import DateScope, make_timeline, state_of
from supportable.verdict.waivers import check_waivers

NEAR = [add_days(day, days) for day in DAYS for days in (-1, 0, 1)]
KNOWN = st.sampled_from([EACH_DAY, EACH_DAY, *NEAR])
BOUNDS = st.tuples(st.sampled_from([None, *NEAR]), st.sampled_from([None, *NEAR])).filter(
    lambda found: found[0] is None or found[1] is None or found[0] <= found[1]
)


def timeline(deployment, packs, scope, waivers):
    known = scope.known_on(scope.as_of)
    dated_packs = [PackHistory(pack, compile_pack(select(pack, (), scope.as_of, known)), deployment, scope.known) for pack in packs]
    return make_timeline(deployment, dated_packs, scope, waivers)


@st.composite
def waivers_of(draw, packs):
    """Generate waivers for some clauses and date ranges; one may be for an earlier version of its clause."""
    found = []
    for pack in packs:
        for clause in draw(st.lists(st.sampled_from(pack.clauses), max_size=2, unique=True)):
            granted, last = sorted(draw(st.tuples(st.sampled_from(DAYS), st.sampled_from(DAYS))))
            end = Ending(last, f"{next_date(last)}T00:00:00Z")
            leaves, digest = draw(st.sampled_from(["", "middle"])), draw(st.sampled_from(["", "", "another"]))
            given = (clause.id, "issuer", f"W-{clause.id}", "A", "r", granted, f"{last}Z", end, digest, (), leaves, Source("w.yaml", 1))
            found.append(Waiver(*given))
    return tuple(found)


@st.composite
def timeline_inputs(draw):
    packs = [pack._replace(id=f"p{at}") for at, pack in enumerate(draw(st.lists(dated_packs(), min_size=1, max_size=2)))]
    since, until = draw(BOUNDS)
    return packs, draw(deployments()), DateScope("2021-01-01", draw(KNOWN), since, until), draw(st.just(()) | waivers_of(packs))


def judged(packs, deployment, day: str, known: str, waivers):
    compiled = [compile_pack(select(pack, (), day, known)) for pack in packs]
    standings = check_waivers(
        waivers, [compiled_pack.pack for compiled_pack in compiled], deployment.name, PolicyQuery(as_of=day, known=known)
    )
    return judge(deployment, compiled, standings)[0]


@settings(max_examples=40, deadline=None)
@given(timeline_inputs(), st.sampled_from(NEAR), st.dates(max_value=date(9998, 12, 31)).map(str))
def test_each_date_matches_a_separate_evaluation(inputs, near, anywhere):
    """Its span has the level, worst and best levels, label and waivers of the verdict for that date, given the policy known then."""
    packs, deployment, days, waivers = inputs
    course = timeline(deployment, packs, days, waivers).courses[0]
    own = [day for turn in course.turns for day in (turn.day, add_days(turn.day, -1))]
    for day in (near, anywhere, *own):
        span = course.on(day)
        outside = (days.since is not None and day < days.since) or (days.until is not None and day > days.until)
        assert (span is None) == outside
        if span is not None:
            known = day if days.known == EACH_DAY else days.known
            assert state_of(span.verdict) == state_of(judged(packs, deployment, day, known, waivers))


@pytest.mark.sampled(one_in=5)
@settings(max_examples=40, deadline=None)
@given(timeline_inputs())
def test_spans_are_contiguous_and_each_change_has_a_cause(inputs):
    """Adjacent spans have no gap and different answers; each change is attributed to a clause, and each clause to an event."""
    packs, deployment, days, waivers = inputs
    found = timeline(deployment, packs, days, waivers)
    course = found.courses[0]

    assert (course.spans[0].first, course.spans[-1].last) == (days.since, days.until)
    assert len(course.turns) == len(course.spans) - 1
    for (before, after), turn in zip(pairwise(course.spans), course.turns, strict=True):
        assert before.last is not None and next_date(before.last) == after.first == turn.day
        assert state_of(before.verdict) != state_of(after.verdict)
        assert turn.causes
        assert all(cause.events for cause in turn.causes)
        assert course.first is not None and course.last is not None
        assert course.first <= turn.day <= course.last
        assert found.first is None or not course.is_covered or found.first <= turn.day <= found.last
