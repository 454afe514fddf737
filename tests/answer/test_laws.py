"""Properties of the answer with the built-in packs, for typical systems with additional facts."""

from functools import cache

import pytest
from hypothesis import given, settings

from answer.systems import DAY, SYSTEMS, deployment, systems
from shipped import shipped_packs
from supportable.answer.judgement import Judgement
from supportable.answer.make import answer_of
from supportable.facts.deployment import derive
from supportable.policy.load import prepare
from supportable.verdict.judge import judge


@pytest.fixture(scope="module")
def answer():
    """Answer for facts: `answer(facts)`, by the built-in packs on one day."""
    packs = prepare(shipped_packs(), as_of=DAY, known=DAY)

    @cache
    def once(pairs, issuers):
        made = deployment(dict(pairs))
        verdicts = judge(made, [pack for pack in packs if issuers is None or pack.pack.issuer in issuers])
        return answer_of(Judgement(made, verdicts, DAY, DAY)), verdicts

    return lambda facts, issuers=None: once(tuple(sorted(facts.items(), key=lambda pair: pair[0])), issuers)


def known_fields(facts):
    """Return the known fields of a deployment and its nodes, including derived ones."""
    made = derive(deployment(facts), for_answer=True)
    return set(made.values).union(*(node.values for node in made.listing("nodes").items))


@pytest.mark.swept(sample=30)
@pytest.mark.sampled(one_in=10)
@settings(max_examples=120)
@given(facts=systems())
def test_an_omitted_fact_that_improves_the_answer_is_named(answer, facts):
    """If omitting a fact makes the status supported or limited, the answer assumes or asks for that fact or one derived from it."""
    whole, _ = answer(facts)
    for field in [fact for fact in facts if fact not in SYSTEMS["rhel"]]:
        less, _ = answer({name: value for name, value in facts.items() if name != field})
        if less.status in ("supported", "limited") and whole.status != less.status and whole.status not in ("supported",):
            named = {name for entry in (*less.assumed, *less.questions) for name in entry.fields}
            followed = known_fields(facts) - known_fields({name: value for name, value in facts.items() if name != field})
            assert named & {field, *followed}, (field, whole.status, less.status)


@pytest.mark.parametrize(
    ("system", "field", "value"),
    [
        (SYSTEMS["exchange-se"], "cluster.shared_storage", "vmdk-multi-writer"),
        (SYSTEMS["exchange-se"], "cluster.storage_spaces_direct", True),
        (SYSTEMS["exchange-se"], "cluster.san_in_pool", True),
        (SYSTEMS["sql-2022"] | {"workload.topology": "availability-group", "nodes.cloud": "azure"}, "cluster.shared_storage", "nfs"),
    ],
)
def test_a_derived_fact_that_may_not_hold_is_listed_as_an_assumption(answer, system, field, value):
    """The topology implies that no disks are shared. That is listed as an assumption until it is stated."""

    def assumed(facts):
        return {name for entry in answer(facts)[0].assumed for name in entry.fields}

    assert answer(system)[0].status == "supported" != answer(system | {field: value})[0].status
    assert field in assumed(system) - assumed(system | {field: deployment(system).values[field]})


@pytest.mark.parametrize(
    ("system", "vendor", "question"),
    [("sles", "red-hat", "Does Red Hat support this on SLES 15?"), ("rhel", "suse", "Does SUSE support this on RHEL 9?")],
)
def test_a_selected_vendor_that_is_not_involved_supports_nothing(answer, system, vendor, question):
    """None of its rules applies, and silence is not support."""
    found, _ = answer(SYSTEMS[system], (vendor,))

    assert (found.status, found.not_covered) == ("not-covered", (question,))


@pytest.mark.sampled(one_in=5)
@settings(max_examples=80)
@given(facts=systems())
def test_an_answer_is_self_consistent(answer, facts):
    """Supported means no problems and nothing uncovered; not supported means a definite problem and no remaining questions."""
    found, verdicts = answer(facts)
    strict = {verdict.issuer: verdict.level for verdict in verdicts if verdict.issuer in found.involved}

    if found.status == "supported":
        assert found.findings == () and found.not_covered == ()
    if found.status in ("not-supported", "limited"):
        assert found.findings and found.findings[0].unless is None
    if found.status == "not-supported":
        assert found.questions == () and found.assumed == ()
    if found.status == "not-covered":
        assert found.not_covered
    if strict and all(level is not None and level.word == "full" for level in strict.values()) and not found.not_covered:
        assert found.status == "supported"
    assert len(found.questions) <= 5


@pytest.mark.sampled(one_in=5)
@settings(max_examples=40)
@given(facts=systems())
def test_an_issuer_that_is_not_involved_changes_nothing(answer, facts):
    """The answer is the same with only the involved issuers selected, except for missing documents, which any pack may record."""
    found, _ = answer(facts)

    assert answer(facts, found.involved)[0]._replace(looked_for=()) == found._replace(looked_for=())


@pytest.mark.sampled(one_in=5)
@settings(max_examples=40)
@given(facts=systems())
def test_a_stated_fact_is_never_assumed(answer, facts):
    """No field that every node has a fact about is listed in `assumed`."""
    found, _ = answer(facts)

    assert not {name for entry in found.assumed for name in entry.fields} & set(facts)
