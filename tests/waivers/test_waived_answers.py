"""What an answer says once the vendor has waived its problems."""

from pathlib import Path

import pytest

from supportable.advisor import Advisor
from supportable.evidence.read import read_evidence
from supportable.evidence.waiver import Waiver, parse_ending
from supportable.facts.fact import Source

ROOT = Path(__file__).parents[2]
DAY, UNTIL = "2026-12-18", "2027-12-10+01:00"


def before_and_after(advisor, path):
    """Return the answers for some evidence without waivers, and with a waiver of every requirement that it fails."""
    reading = read_evidence([path])._replace(waivers=())
    advice = advisor.check(reading, as_of=DAY)
    common = {"reference": "R-1", "approver": "", "reason": "", "granted": "2026-01-01", "until": UNTIL, "ending": parse_ending(UNTIL)}
    common |= {"deployments": (), "leaves": "", "source": Source("waivers.yaml")}
    failed = [finding for verdict in advice.judgement.verdicts for finding in verdict.failed]
    waivers = [Waiver(clause=found.clause.id, issuer=found.pack.issuer, clause_digest=found.clause.digest, **common) for found in failed]
    return advice.answer, advisor.check(reading._replace(waivers=tuple(waivers)), as_of=DAY).answer


def test_a_waived_rule_answers_its_question():
    """The vendor who waived fencing is not asked whether a cluster without fencing is supported."""
    _, after = before_and_after(Advisor(), ROOT / "examples" / "file-server" / "today.yaml")

    assert (after.status, after.not_covered) == ("supported", ())
    assert "by waiver" in after.headline


@pytest.mark.parametrize(
    ("scenario", "subject", "hides_a_gap"),
    [("domain-controller-on-a-node", "domain controller", True), ("sql-server-on-pacemaker", "fencing", False)],
)
def test_a_waiver_leaves_only_other_questions_open(scenario, subject, hides_a_gap):
    """What the problem had hidden is still asked, but nothing about the waived facts, even where the nodes differ in them."""
    before, after = before_and_after(Advisor(), ROOT / "tests" / "scenarios" / scenario / "evidence")

    assert any(subject in problem.text.lower() for problem in before.findings)
    assert bool(after.not_covered) == hides_a_gap and not any(subject in question for question in after.not_covered)
