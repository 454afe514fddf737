"""Waivers: what they change, what they never change, and when they apply."""

from datetime import UTC, datetime, timedelta

import pytest
from hypothesis import assume, given, settings
from hypothesis import strategies as st

from shipped import shipped_packs
from strategies import deployments, packs
from supportable.authoring.testing.mutants import mutants
from supportable.errors import PackError
from supportable.evidence.waiver import Waiver, parse_ending
from supportable.facts.fact import Source
from supportable.policy.engine.compile import compile_pack
from supportable.policy.engine.digests import digest_of
from supportable.policy.folders.pack_files import SHIPPED, read_files
from supportable.policy.packs import parse_files
from supportable.policy.question import PolicyQuery
from supportable.verdict.judge import judge
from supportable.verdict.pack_runs import judge_by_reference
from supportable.verdict.waivers import WaiverStatus, check_waivers

pytestmark = pytest.mark.quick

UNTIL = "2026-12-31+01:00"


def waiver(clause, issuer="microsoft", **changes) -> Waiver:
    """Return a waiver that is valid from 1 January 2026 until `UNTIL`, with the given fields replaced."""
    given_ = Waiver(
        clause, issuer, "R-1", "A. Person", "because", "2026-01-01", UNTIL, parse_ending(UNTIL), "", (), "", Source("waivers.yaml", 1)
    )
    return given_._replace(**changes)


@settings(max_examples=60)
@given(st.data(), packs(), deployments())
def test_a_waiver_changes_caps_and_nothing_else(data, pack, deployment):
    """The verdict equals that of the pack with changed caps; all findings remain, and neither the worst nor the best level drops."""
    requirements = [clause for clause in pack.clauses if clause.kind == "requirement"]
    chosen = data.draw(st.lists(st.sampled_from(requirements), unique=True)) if requirements else []
    tier = data.draw(st.sampled_from(["", *(tier.id for tier in pack.tiers)]))
    compiled = compile_pack(pack)

    standings = [WaiverStatus(waiver(compiled.id, leaves=tier), True) for compiled in chosen]
    plain = judge(deployment, [compiled])[0]
    with_waivers = judge(deployment, [compiled], standings)[0]

    best = pack.tiers[0].id
    caps = {compiled.id: min(compiled.caps, tier or best, key=pack.tier_rank) for compiled in chosen}
    changed = pack._replace(clauses=tuple(clause._replace(caps=caps.get(clause.id, clause.caps)) for clause in pack.clauses))
    expected, _ = judge_by_reference(changed, deployment)
    assert [finding.code for finding in with_waivers.findings] == [finding.code for finding in plain.findings] == expected.outcomes
    assert with_waivers.applies == plain.applies
    if plain.surely_applies:
        assert with_waivers.best_tier == pack.tiers[expected.best]
        assert with_waivers.worst_tier == pack.tiers[expected.worst]
    if plain.applies:
        assert with_waivers.best >= plain.best
        assert with_waivers.worst >= plain.worst
    assert (with_waivers.without_waivers is None) == (
        (with_waivers.best_tier, with_waivers.worst_tier) == (plain.best_tier, plain.worst_tier)
    )


@pytest.mark.sampled(one_in=5)
@settings(max_examples=25)
@given(packs(), deployments())
def test_the_deciding_set_takes_waivers_into_account(pack, deployment):
    """If every requirement is waived, the verdict has the best level and asks for no fact."""
    compiled = compile_pack(pack)
    everything = [WaiverStatus(waiver(clause.id), True) for clause in pack.clauses if clause.kind == "requirement"]

    verdict = judge(deployment, [compiled], everything)[0]

    assume(verdict.surely_applies)
    assert verdict.level is pack.tiers[0].level
    assert verdict.deciding.fact_refs == ()


@pytest.fixture(scope="module")
def pack():
    """The pack that contains KB 810986."""
    return next(pack for pack in shipped_packs() if pack.id == "microsoft-exchange-clusters")


def test_each_reason_for_an_invalid_waiver_is_reported(pack):
    """A waiver applies only for its issuer, deployment, dates and unchanged clause; each other case has a reason."""
    clause = next(clause for clause in pack.clauses if clause.id == "kb810986.own-cluster-service")
    duty = next(clause for clause in pack.clauses if clause.kind == "duty")
    good = waiver(clause.id, clause_digest=clause.digest)
    day = PolicyQuery(as_of="2026-06-30", known="2026-06-30")
    cases = {
        "": good,
        "no rule with this id": good._replace(clause="no.such-clause"),
        "cannot waive a rule": good._replace(issuer="veritas"),
        "does not affect the support level": good._replace(clause=duty.id),
        "it was granted for mail-2": good._replace(deployments=("mail-2",)),
        "granted on 2026-07-01": good._replace(granted="2026-07-01"),
        "it expired": good._replace(until="2026-06-29Z", ending=parse_ending("2026-06-29Z")),
        "is not a support tier of": good._replace(leaves="made-up"),
        "the rule has changed": good._replace(clause_digest="123456789abc"),
    }

    found = check_waivers(cases.values(), [pack], "mail-1", day)

    for why, status in zip(cases, found, strict=True):
        assert status.counts == (not why)
        assert why in status.why


def test_a_waiver_ends_in_its_own_time_zone(pack):
    """For the current moment it applies until its last second in any zone; for a given date, only if it covers the whole day."""
    clause = next(clause for clause in pack.clauses if clause.id == "kb810986.own-cluster-service")
    granted = waiver(clause.id, clause_digest=clause.digest)

    def counts(as_of: str, now: str = "") -> bool:
        return check_waivers([granted], [pack], "mail-1", PolicyQuery(as_of=as_of, known=as_of, now=now))[0].counts

    assert counts("2026-12-31", "2026-12-31T22:59:59Z")
    assert not counts("2026-12-31", "2026-12-31T23:00:00Z")
    assert counts("2027-01-01", "2026-12-31T22:00:00Z")
    assert counts("2026-12-31")
    assert not counts("2027-01-01")


@given(
    st.datetimes(datetime(1990, 1, 1), datetime(2100, 1, 1)).map(lambda moment: moment.replace(microsecond=0)),
    st.integers(-14 * 60, 14 * 60),
)
def test_an_expiry_covers_only_complete_days(moment, offset):
    """A waiver covers each day that ends at or before its expiry, to the minute and in its own time zone, and no later day."""
    sign, minutes = "-" if offset < 0 else "+", abs(offset)
    zone = f"{sign}{minutes // 60:02}:{minutes % 60:02}"

    day = parse_ending(f"{moment.date()}{zone}")
    exact = parse_ending(f"{moment.isoformat()}{zone}")

    over = datetime.fromisoformat(day.over_at)
    assert (over + timedelta(minutes=offset)).strftime("%Y-%m-%dT%H:%M") == f"{moment.date() + timedelta(days=1)}T00:00"
    assert day.last_day == str(moment.date())
    assert datetime.fromisoformat(exact.over_at) == moment.replace(tzinfo=UTC) - timedelta(minutes=offset)
    whole = (moment.hour, moment.minute) == (23, 59)
    assert exact.last_day == str(moment.date() if whole else moment.date() - timedelta(days=1))


@pytest.mark.parametrize("text", ["2026-12-31", "2026-12-31T12:00:00", "tomorrow", "", "9999-12-31+00:00", "2026-02-30Z"])
def test_an_end_time_without_a_zone_is_refused(text):
    """A date or time that is invalid or has no UTC offset raises `ValueError`."""
    with pytest.raises(ValueError, match="time zone"):
        parse_ending(text)


def test_every_mutation_of_a_clause_changes_its_digest(pack):
    """Any mutation of a requirement makes its waivers need review; changes to its examples or explanatory text do not."""
    seen = 0
    for clause in pack.clauses:
        if clause.kind != "requirement":
            continue
        assert clause.digest == digest_of(clause._replace(says="other words", why="", examples=()), pack.matrices)
        for mutant in list(mutants(clause, pack))[:20]:
            seen += 1
            assert digest_of(mutant.clause, mutant.matrices) != clause.digest, mutant.change
    assert seen > 200


def rewritten_pack(lines: str):
    """Return a built-in pack with these lines in its `rewritten.yaml`."""
    name = "sios-lifekeeper"
    files = [file for file in read_files(SHIPPED / name) if not file[0].endswith("rewritten.yaml")]
    return parse_files([*files, (f"{name}/rewritten.yaml", lines.encode())], name, examples=False)


@pytest.mark.parametrize(
    ("listed", "granted_for", "counts"),
    [
        ("{old}, {now}", "{old}", True),
        ("{old}, {now}", "{now}", True),
        ("{old}, {now}", "{other}", False),
        ("{old}, {other}", "{old}", False),
        ("{old}, {other}", "{now}", True),
    ],
)
def test_a_waiver_survives_a_rewrite_but_not_the_change_after_it(listed, granted_for, counts):
    """An earlier digest counts only while it is listed together with the current one."""
    shipped = next(pack for pack in shipped_packs() if pack.id == "sios-lifekeeper")
    clause = next(clause for clause in shipped.clauses if clause.kind == "requirement")
    digests = {"old": "0" * 12, "other": "1" * 12, "now": clause.digest}
    pack = rewritten_pack(f"rewritten:\n  {clause.id}: [{listed.format(**digests)}]\n")
    stored = waiver(clause.id, pack.issuer, clause_digest=granted_for.format(**digests))

    (status,) = check_waivers([stored], [pack], "any", PolicyQuery(as_of="2026-06-01", known="2026-06-01"))

    assert status.counts is counts and ("the rule has changed since" in status.why) is not counts


@pytest.mark.parametrize(
    ("lines", "message"),
    [("- a", "must be a mapping"), ("rewritten: {a.b: [a]}", "unknown clause `a.b`"), ("rewritten: {a.b: [a, b]}", "two digests")],
)
def test_a_mistake_in_the_list_of_rewritten_rules_is_reported(lines, message):
    """It would otherwise end a waiver silently."""
    with pytest.raises(PackError) as raised:
        rewritten_pack(lines)

    assert any(message in problem.message for problem in raised.value.problems)
