"""Readings (proposed rule changes) have their stated effect, are minimal, and respect precedence."""

from collections.abc import Iterator

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from strategies import DOCUMENT, TIERS, VALUES, clause, deployments, packs
from supportable.facts.conditions import OPERATORS, All, Any, Condition, Every, InMatrix, Is, Matrix, Not, Order, Present, Row, Some
from supportable.facts.deployment import deployment_of
from supportable.facts.fact import ABSENT, Absent, Known, Unknown
from supportable.facts.fields import FIELDS
from supportable.facts.truth import Truth
from supportable.policy.engine.clauses import Level, Pack, YieldsTo, select
from supportable.policy.engine.compile import compile_pack
from supportable.verdict.judge import judge
from supportable.verdict.pack_runs import judge_by_reference
from supportable.waivers.edits import cost_of
from supportable.waivers.rule_changes import CLAUSE_PARTS, apply_rule_changes, find_blockers

pytestmark = pytest.mark.quick

LEVELS = st.sampled_from([Level.FULL, Level.LIMITED])


@st.composite
def yielding_packs(draw):
    """Generate a pack, after `select`, in which some clauses are overridden by others."""
    pack = draw(packs())
    names = [clause.id for clause in pack.clauses]
    clauses = []
    for number, original in enumerate(pack.clauses):
        to = draw(st.sampled_from([None, *names[:number]]))
        clauses.append(original._replace(yields_to=(YieldsTo(to, "later-document", "so"),)) if to else original)
    return select(pack._replace(clauses=tuple(clauses)))


def reaches(packs: list[Pack], deployment, level: Level) -> bool:
    """Whether, by the reference evaluator, some requirement definitely applies and no unmet one blocks the level."""
    results = [(pack, judge_by_reference(pack, deployment)[0]) for pack in packs]
    return any(outcomes.applies for _, outcomes in results) and all(pack.tiers[outcomes.best].level >= level for pack, outcomes in results)


def waived(pack: Pack, names: set[str]) -> Pack:
    """Return the pack with these clauses capped at the best tier."""
    return pack._replace(clauses=tuple(clause._replace(caps="best") if clause.id in names else clause for clause in pack.clauses))


@settings(max_examples=60)
@given(yielding_packs(), deployments(), LEVELS)
def test_the_edited_pack_gives_the_deployment_the_target_level(pack, deployment, level):
    """Each reading reaches it if the other clauses are waived, and so does the cheapest combination alone; the unedited pack does not."""
    for point in find_blockers(deployment, [compile_pack(pack)], level):
        names = {blocker.finding.clause.id for blocker in point.blocking}
        assert bool(names) is any(finding.clause.id in names for finding in point.verdict.failed)
        assert reaches([pack], deployment, level) is not bool(names) or not point.verdict.surely_applies
        for blocker in point.blocking:
            for reading in blocker.changes:
                (made,) = apply_rule_changes([pack], [reading])
                assert reaches([waived(made, names - {blocker.finding.clause.id})], deployment, level)
                assert reaches([waived(made, names - {blocker.finding.clause.id, *reading.also})], deployment, level)
                if not reading.waives:
                    found = dict(zip((c.id for c in made.clauses), judge_by_reference(made, deployment)[0].outcomes, strict=True))
                    assert reading.part == "caps" or found[blocker.finding.clause.id] != 0
                    assert all(isinstance(read.fact, Unknown) for read in reading.missing)
        if names:
            assert reaches(apply_rule_changes([pack], point.smallest_change_set), deployment, level)


@settings(max_examples=30)
@given(yielding_packs(), deployments(), LEVELS)
def test_readings_are_listed_cheapest_first_and_the_waiver_last(pack, deployment, level):
    """Readings are sorted by number of edits, then by clause part and cost; only the last one waives the whole clause."""
    for point in find_blockers(deployment, [compile_pack(pack)], level):
        for blocker in point.blocking:
            *milder, last = blocker.changes
            keys = [(len(reading.edits), CLAUSE_PARTS.index(reading.part), cost_of(reading.edits)) for reading in milder]
            assert keys == sorted(keys)
            assert last.waives and not any(reading.waives for reading in milder)


def variants(condition: Condition) -> Iterator[Condition]:
    """Yield every condition that differs in one value of one test, or in one bound and its operator."""
    match condition:
        case Is(field, values) if FIELDS[field].kind != "boolean":
            yield from (Is(field, (*values, value)) for value in (*VALUES[field], ABSENT) if value not in values)
            if len(values) > 1:
                yield from (Is(field, tuple(value for value in values if value != out)) for out in values)
        case Order(field):
            yield from (Order(field, operator, bound) for operator in OPERATORS for bound in VALUES[field])
        case Not(part):
            yield from map(Not, variants(part))
        case Every(_, part) | Some(_, part):
            yield from (condition._replace(part=variant) for variant in variants(part))
        case All(parts) | Any(parts):
            for number, part in enumerate(parts):
                yield from (type(condition)((*parts[:number], variant, *parts[number + 1 :])) for variant in variants(part))


@settings(max_examples=60)
@given(packs(), deployments())
def test_readings_are_minimal(pack, deployment):
    """If changing one value or bound in a requirement is enough, the cheapest reading has one edit."""
    for point in find_blockers(deployment, [compile_pack(pack)], Level.FULL):
        names = {blocker.finding.clause.id for blocker in point.blocking}
        for blocker in point.blocking:
            name = blocker.finding.clause.id
            others = waived(pack, names - {name})
            for other in variants(blocker.finding.clause.requires):
                changed = tuple(c._replace(requires=other) if c.id == name else c for c in others.clauses)
                if reaches([others._replace(clauses=changed)], deployment, Level.FULL):
                    assert not blocker.changes[0].waives and len(blocker.changes[0].edits) == 1
                    break


def judged(*clauses, facts, matrices=()):
    """Return the single `find_blockers` result for a pack with these clauses and a deployment with these facts."""
    pack = select(Pack("p", "issuer", "s", "1", TIERS, (DOCUMENT,), clauses, matrices))
    (point,) = find_blockers(deployment_of("d", facts, {}), [compile_pack(pack)], Level.FULL)
    return point


SERVICE = Present("cluster.service")
FACTS = {"cluster.service": Known("veritas-cluster-server"), "workload.release": Known("2007"), "workload.service_pack": Known(1)}


def test_a_scope_change_that_activates_a_stricter_clause_is_not_proposed():
    """Narrowing a clause that overrides another would only make the other one apply."""
    names_both = Is("cluster.service", ("mscs", "veritas-cluster-server"))
    later = clause(0, "requirement", names_both, Is("workload.service_pack", (2,)), "worst")
    earlier = clause(1, "requirement", SERVICE, Is("workload.service_pack", (3,)), "worst")

    alone = judged(later, earlier._replace(requires=Present("cluster.service")), facts=FACTS)
    yielding = judged(later, earlier._replace(yields_to=(YieldsTo(later.id, "later-document", "so"),)), facts=FACTS)

    assert [reading.part for reading in alone.blocking[0].changes] == ["requires", "applies", "waived"]
    assert [reading.part for reading in yielding.blocking[0].changes] == ["requires", "waived"]


def test_a_change_that_leaves_no_applicable_document_is_not_proposed():
    """Narrowing the only requirement until it does not apply would leave the deployment uncovered."""
    only = clause(0, "requirement", Is("cluster.service", ("mscs", "veritas-cluster-server")), Is("workload.service_pack", (2,)), "worst")

    assert [reading.part for reading in judged(only, facts=FACTS).blocking[0].changes] == ["requires", "waived"]


def test_the_nearest_row_is_widened_first_and_a_table_change_applies_to_all_its_clauses():
    """The row with the nearer cell comes first, and a second clause that reads the same table no longer blocks either."""
    columns = ("workload.release", "workload.service_pack")
    cells = lambda *of: tuple(Is(name, (value,)) for name, value in zip(columns, of, strict=True))  # noqa: E731
    table = Matrix(
        "top", columns, (Row("far", cells("2007", 3)), Row("near", cells("2007", 2)), Row("other", cells("5.5", 3))), Truth.FALSE
    )
    asks = [clause(number, "requirement", SERVICE, InMatrix("top"), "worst") for number in range(2)]
    point = judged(*asks, facts=FACTS, matrices=(table,))

    first, second, third, *_ = point.blocking[0].changes
    assert [(reading.edits[0].kind, reading.edits[0].row) for reading in (first, second, third)] == [
        ("cell", "near"),
        ("cell", "far"),
        ("row", "near"),
    ]
    assert first.also == (asks[1].id,)
    assert [reading.clause.id for reading in point.smallest_change_set] == [asks[0].id]


def test_an_unknown_requirement_is_listed_for_checking_and_has_no_readings():
    """It is listed, with its facts, under what to check first."""
    known = clause(0, "requirement", SERVICE, Is("workload.service_pack", (2,)), "middle")
    unknown = clause(1, "requirement", SERVICE, Is("cluster.geographically_dispersed", (True,)), "worst")

    point = judged(known, unknown, facts=FACTS)

    assert [blocker.finding.clause.id for blocker in point.blocking] == [known.id]
    assert [(finding.clause.id, [read.field for read in finding.missing]) for finding in point.to_check] == [
        (unknown.id, ["cluster.geographically_dispersed"])
    ]


def test_a_bound_is_moved_just_past_the_fact_and_once_for_all_machines():
    """A numeric bound moves to the fact's value; for an absent fact, `none` is allowed instead."""
    asks = clause(0, "requirement", SERVICE, Order("workload.service_pack", "above", 2), "worst")

    moved = judged(asks, facts=FACTS).blocking[0].changes[0]
    none = judged(asks, facts={**FACTS, "workload.service_pack": Absent()}).blocking[0].changes[0]

    assert moved.clause.requires == Order("workload.service_pack", "at_least", 1)
    assert moved.edits[0].kind == "bound"
    assert none.clause.requires == Any((asks.requires, Is("workload.service_pack", (ABSENT,))))


def test_raising_the_cap_is_a_reading_unless_it_equals_a_waiver():
    """For `limited`, the cap can be raised to the next sufficient tier; for `full`, that is the same as waiving the clause."""
    asks = clause(0, "requirement", SERVICE, Is("workload.service_pack", (2,)), "worst")
    pack = select(Pack("p", "issuer", "s", "1", TIERS, (DOCUMENT,), (asks,)))
    deployment = deployment_of("d", FACTS, {})
    assert judge(deployment, [compile_pack(pack)])[0].level is Level.UNSUPPORTED

    parts = {}
    for level in (Level.LIMITED, Level.FULL):
        (point,) = find_blockers(deployment, [compile_pack(pack)], level)
        parts[level] = [(reading.part, reading.clause.caps) for reading in point.blocking[0].changes]

    assert parts[Level.LIMITED] == [("requires", "worst"), ("caps", "other"), ("waived", "best")]
    assert parts[Level.FULL] == [("requires", "worst"), ("waived", "best")]


def test_every_blocking_clause_needs_its_own_change():
    """For two unrelated clauses, no reading of one resolves the other, and the choice includes both."""
    asks = (
        clause(0, "requirement", SERVICE, Is("workload.service_pack", (2,)), "worst"),
        clause(1, "requirement", SERVICE, Is("workload.release", ("2003",)), "middle"),
    )
    point = judged(*asks, facts=FACTS)

    assert [blocker.finding.clause.id for blocker in point.blocking] == [blocker.id for blocker in asks]
    assert all(reading.also == () for blocker in point.blocking for reading in blocker.changes)
    assert [reading.clause.id for reading in point.smallest_change_set] == [reading.id for reading in asks]
