"""Attestations have an age, and a full validation covers only changes made on earlier dates."""

from datetime import date

from hypothesis import given
from hypothesis import strategies as st

from supportable.facts.assembly import assemble
from supportable.facts.attestations import attestation_ages
from supportable.facts.fact import ABSENT, Known, Observation, Source, Unknown

SOURCE = Source("sample.yaml", 1)
REPORT = Source("report.xml", 7)
DAYS = st.dates(date(2020, 1, 1), date(2020, 1, 6)).map(str)


@given(
    st.lists(st.tuples(st.none() | DAYS, st.sampled_from([None, "run-on-one-lun", ABSENT])), max_size=4),
    st.lists(DAYS, max_size=2),
)
def test_a_complete_run_covers_the_changes_before_it(changes, runs):
    """A stated value is preserved; otherwise a run on a later date is a full run, and any other date gives unknown."""
    observations = [Observation("cluster.validated_on", day, REPORT) for day in runs]
    for number, (made, stated) in enumerate(changes):
        observations.append(Observation("changes.change", "node-added", SOURCE, f"change {number}"))
        observations += [Observation("changes.made_on", made, SOURCE, f"change {number}")] if made else []
        observations += [Observation("changes.validated_by", stated, SOURCE, f"change {number}")] if stated else []

    deployment = assemble("sample", observations)

    run = runs[0] if len(set(runs)) == 1 else None
    for item, (made, stated) in zip(deployment.listing("changes").items, changes, strict=True):
        fact = item.fact("changes.validated_by")
        if stated is not None:
            assert item.values["changes.validated_by"] == stated
        elif made is None or run is None:
            assert "changes.validated_by" not in item.facts
        elif made < run:
            assert fact == Known("full-run", (SOURCE, REPORT))
        else:
            assert isinstance(fact, Unknown)
            assert made in fact.reason and run in fact.reason
            assert "changes.validated_by" not in item.values


@given(DAYS, DAYS)
def test_the_age_is_counted_to_the_evaluation_date(made, as_of):
    """A dated attestation always has an age; an undated or disputed one has none."""
    observed = [Observation("cluster.validation", "passed", REPORT), Observation("cluster.validated_on", made, REPORT)]

    (age,) = attestation_ages(assemble("sample", observed).facts, as_of)

    assert (age.field, age.value, age.made_on) == ("cluster.validation", "passed", made)
    assert age.days == date.fromisoformat(as_of).toordinal() - date.fromisoformat(made).toordinal()
    assert attestation_ages(assemble("sample", observed[:1]).facts, as_of) == ()
    disagreeing = [*observed, Observation("cluster.validated_on", "1999-01-01", SOURCE)]
    assert attestation_ages(assemble("sample", disagreeing).facts, as_of) == ()
