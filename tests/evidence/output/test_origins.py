"""The origins of a field, as `facts --why` reports them, for any observations."""

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from supportable.evidence.output.origins import trace_origins
from supportable.facts.assembly import assemble
from supportable.facts.fact import ABSENT, THIS_MACHINE, Known, NameList, Observation, Source, Unknown

FILES = st.sampled_from(["a/x", "a/y", "b/x", "c"])
ITEMS = st.sampled_from([THIS_MACHINE, "n1", "n2", "N1.example"])
SOURCES = st.builds(Source, FILES, st.integers(1, 9))
NODE_FIELDS = st.one_of(
    st.builds(Observation, st.just("nodes.virtual"), st.sampled_from([True, False, ABSENT]), SOURCES, ITEMS),
    st.builds(lambda name, source: Observation("nodes", name, source, name), st.sampled_from(["n1", "n2"]), SOURCES),
)
OBSERVED = st.lists(
    st.one_of(
        NODE_FIELDS,
        st.builds(lambda name, source: Observation("cluster.name", name, source), st.sampled_from(["c1", "c2"]), SOURCES),
        st.builds(NameList, st.just("nodes"), st.sampled_from([("n1",), ("n1", "n2")]), SOURCES),
    ),
    max_size=6,
)


@settings(max_examples=80, deadline=None)
@given(OBSERVED, st.sampled_from(["nodes.virtual", "cluster.name", "nodes"]))
def test_origins_match_the_deployment_and_lose_no_observation(found, name: str):
    """Each origin has the deployment's fact, and every observation of the field appears exactly once."""
    deployment = assemble("d", found)
    result = trace_origins(name, found)
    shown = [observation for origin in result.origins for observation in origin.observations] + list(result.stray)

    assert sorted(map(repr, shown)) == sorted(
        repr(observation) for observation in found if isinstance(observation, Observation) and observation.field == name
    )
    for origin in result.origins:
        if name == "cluster.name":
            assert origin.fact == deployment.fact(name)
        elif name == "nodes.virtual":
            assert origin.fact == next(item for item in deployment.listing("nodes").items if item.name == origin.item).fact(name)
        assert (origin.why_unknown is None) == (not isinstance(origin.fact, Unknown))


def test_missing_evidence_and_conflicting_sources_are_different_reasons():
    """`why_unknown` distinguishes a fact without evidence from one whose sources disagree."""
    first, other = Observation("cluster.name", "a", Source("x", 1)), Observation("cluster.name", "b", Source("y", 1))

    assert [origin.why_unknown for origin in trace_origins("cluster.name", []).origins] == ["nobody-looked"]
    assert [origin.why_unknown for origin in trace_origins("cluster.name", [first, other]).origins] == ["sources-disagree"]
    assert [origin.fact for origin in trace_origins("cluster.name", [first]).origins] == [Known("a", (Source("x", 1),))]


def test_an_unassigned_observation_is_shown_as_such():
    """An observation that is equally close to two named machines is assigned to neither, and the reason is reported."""
    named = [Observation("nodes", name, Source(f"{name}/a", 1), name) for name in ("n1", "n2")]
    stray = Observation("nodes.virtual", True, Source("z", 1), THIS_MACHINE)
    result = trace_origins("nodes.virtual", [*named, stray])

    assert result.stray == (stray,)
    assert [origin.why_unknown for origin in result.origins] == ["machine-not-named", "machine-not-named"]


def test_a_name_that_is_neither_field_nor_listing_is_a_programming_error():
    """The caller validates the name first."""
    with pytest.raises(KeyError):
        trace_origins("cluster.nme", [])


def test_a_fact_with_sources_is_never_reported_as_lacking_evidence():
    """A derived fact cites the sources of its inputs, and gives the reason if it remains unknown."""
    inputs = [Observation("cluster.validated_on", "2019-02-01", Source("report", 1))]
    for number, day in enumerate(("2019-01-15", "2019-02-01", "2019-03-20")):
        inputs.append(Observation("changes.made_on", day, Source("record", number + 1), f"change {number}"))

    result = trace_origins("changes.validated_by", inputs)

    assert [origin.why_unknown for origin in result.origins] == [None, "other-facts", "other-facts"]
    for number, origin in enumerate(result.origins, 1):
        assert origin.concluded and origin.observations == ()
        assert origin.fact.sources == (Source("record", number), Source("report", 1))
