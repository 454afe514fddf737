"""The lists of failures and end dates, and that everything which shows a problem or a date agrees with them."""

from functools import cache

import pytest
import yaml

from supportable import Advisor
from supportable.answer.assessment import assessment_of
from supportable.answer.caveats import EndKind
from supportable.answer.endings import list_coming_ends
from supportable.answer.problems.failures import FailureBasis
from supportable.answer.steps.decide import decide, decide_status
from supportable.facts.dates import next_date
from supportable.policy.engine.compile import CODE_FALSE
from variants import DAY, systems, variants

RHEL = {"cluster": "Pacemaker", "os": "RHEL 9", "virtual": False, "nodes": ["a", "b"]}
WINDOWS = RHEL | {"cluster": "WSFC", "os": "Windows Server 2022"}
advisor = cache(Advisor)


def assessed(facts, day=DAY):
    advice = advisor().check(facts, as_of=day)
    return assessment_of(advice.judgement), advice.answer


def patroni(*releases):
    nodes = [{"name": f"n{release}", "workload_release": f"PostgreSQL {release}"} for release in releases]
    return RHEL | {"cluster": "Patroni", "workload": "PostgreSQL", "nodes": nodes}


@pytest.fixture(scope="module")
def incomplete(sweep):
    """Half of the variants, each with its assessment and its answer."""
    chosen = sweep.of(variants()[::2], sample=70, key=lambda variant: variant.name, kind=lambda variant: variant.kind)
    written = [yaml.safe_load(variant.text) for variant in chosen]
    return [(facts, *assessed(facts)) for facts in written]


@pytest.mark.system("needs many answers")
def test_problems_are_the_failures_that_nothing_lifts(incomplete):
    """Rules with the same text are shown once, so there may be fewer problems."""
    for facts, assessment, answer in incomplete:
        failed = {failure.outcome.clause.id for failure in assessment.failures if not failure.bought}

        assert {problem.clause for problem in answer.findings} <= failed, facts
        assert bool(answer.findings) == bool(failed), facts
        assert answer.status == decide_status(assessment), facts


@pytest.mark.system("needs many answers")
def test_every_date_that_is_shown_is_in_the_list(incomplete):
    """No row ends before the answer does."""
    for facts, assessment, answer in incomplete:
        days = [end.day for end in assessment.end_dates]
        shown = {row.until for row in answer.stack} | {ending.day for ending in list_coming_ends(assessment)}

        assert days == sorted(days) and all(day >= DAY for day in days), facts
        assert shown <= {*days, None}, facts
        assert answer.until in (None, *days[:1]), facts


def test_support_lasts_until_the_first_end_date_and_no_longer():
    """A timeline, which answers anew for each date, agrees with the list."""
    for facts in (
        RHEL,
        WINDOWS | {"workload": "SQL Server 2019 failover cluster instance"},
        RHEL | {"os": {"release": "SLES 15", "service_pack": 4, "extended_support": "LTSS"}},
    ):
        _, answer = assessed(facts)

        assert assessed(facts, answer.until)[1].status == "supported", facts
        assert assessed(facts, next_date(answer.until))[1].status != "supported"


@pytest.mark.parametrize(
    ("facts", "found", "status"),
    [
        (RHEL | {"cluster": {"service": "Pacemaker", "fencing_enabled": False}}, FailureBasis.BY_KNOWN_FACTS, "not-supported"),
        (WINDOWS | {"os": "Windows Server 2008 R2"}, FailureBasis.FOR_EVERY_VALUE, "not-supported"),
        (patroni(12, 17), FailureBasis.ON_SOME_NODES, "not-supported"),
        ({"cluster": {"service": "Pacemaker", "fencing_enabled": False}}, FailureBasis.ON_EVERY_SYSTEM, "open"),
    ],
)
def test_a_failure_names_facts_for_which_its_rule_is_false(facts, found, status):
    """A plan starts from these facts, however the failure was found."""
    assessment, _ = assessed(facts)
    failure = next(failure for failure in assessment.failures if failure.basis is found)
    context = assessment.normalised.context_for(failure.fails_in or assessment.stated)

    assert decide_status(assessment) == status
    assert (failure.outcome.clause.id, CODE_FALSE) in {(outcome.clause.id, outcome.code) for outcome in context.run(context.known)}


def test_a_decision_has_all_rows_with_their_ends():
    """A fleet adds no details, and its lists read the rows."""
    assessment, answer = assessed(WINDOWS | {"os": "Windows Server 2008 R2"})

    rows = decide(assessment, as_of=DAY).stack
    assert rows == answer.stack and rows[-1].ended == "2020-01-14"


def test_each_release_of_a_mixed_cluster_has_its_own_end():
    """One that has ended hides no other."""
    assessment, _ = assessed(patroni(12, 16, 17))
    ends = [(end.product, end.day, end.nodes) for end in assessment.end_dates if end.field == "workload.release"]

    assert ends == [("PostgreSQL 16", "2028-11-09", ("n16",)), ("PostgreSQL 17", "2029-11-08", ("n17",))]


def test_only_a_stated_or_derived_release_has_a_date_that_rests_on_an_assumption():
    """The only release of SAP HANA for a system gives a date; an assumed minor release gives none."""
    sles, _ = assessed(RHEL | {"os": "SLES 15"})
    hana, _ = assessed(RHEL | {"workload": "SAP HANA"})
    on_a_minor_release, _ = assessed(RHEL | {"workload": "SAP HANA", "os": "RHEL 9.6"})

    assert {(end.product, end.assumed) for end in sles.end_dates} == {("SLES 15", ("nodes.os.service_pack",))}
    assert {(end.product, end.kind) for end in hana.end_dates} == {("SAP HANA 2.0", EndKind.LIFE_CYCLE), ("RHEL 9", EndKind.LIFE_CYCLE)}
    assert EndKind.RULE in {end.kind for end in on_a_minor_release.end_dates}


def test_an_error_in_a_compiled_pack_hides_no_failure():
    """As for the strict verdict, the reference evaluator takes over."""
    assessment, _ = assessed(RHEL | {"cluster": {"service": "Pacemaker", "fencing_enabled": False}})
    context = assessment.context
    context = context._replace(packs=tuple(compiled._replace(run=lambda *_: 1 / 0) for compiled in context.packs))

    assert [outcome.code for outcome in context.run(context.known)] == [outcome.code for outcome in assessment.evaluated.strict]


def test_no_vendor_alone_supports_a_system_of_which_it_checked_nothing(part):
    """Leaving out the vendor of every product does not make a system supported."""
    typical = [facts for name, facts in systems().items() if name.startswith("typical-")]
    on_linux = {key: value for key, value in RHEL.items() if key != "virtual"}
    platforms = ({}, {"cloud": "Azure"}, {"cloud": "AWS"}, {"hypervisor": "vSphere 8"}, {"hypervisor": "Hyper-V"})
    generic = [on_linux | platform | {"workload": workload} for platform in platforms for workload in ("file server", "other")]
    for facts in part.of((*typical[::3], *generic, RHEL | {"uses": ["drbd"]}), one_in=5):
        for issuer in advisor().check(facts, as_of=DAY).answer.involved:
            answer = advisor().check(facts, as_of=DAY, issuers=[issuer]).answer

            assert answer.status != "supported" or answer.supporting, (issuer, facts)


def test_a_long_list_of_nodes_has_one_and():
    """The count is the last item of the list."""
    _, answer = assessed({"cluster": "WSFC", "os": "Windows Server 2008 R2", "nodes": list("abcde")})

    assert "on a, b, c and 2 more ended" in answer.headline
