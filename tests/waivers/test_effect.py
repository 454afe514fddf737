"""A valid waiver gives the answer of the system without the fault; another one says why it does not count."""

import json
import re
from pathlib import Path

import pytest
import yaml

from command_runs import without_verdicts
from shipped import CACHE
from supportable.checking.check import check
from supportable.report.rendering import render

DAY = "2026-12-29"
FAULTS = yaml.safe_load(Path(__file__).with_name("faults.yaml").read_text())
CASES = [(vendor, number) for vendor, cases in FAULTS.items() for number in range(len(cases))]
LETTER = {
    "reference": "letter 114",
    "approver": "escalation desk",
    "reason": "parts are on order",
    "granted": "2026-12-01",
    "until": "2036-12-31+00:00",
}


@pytest.fixture
def judge(tmp_path):
    def run(facts, waivers=(), day=DAY):
        paths = [tmp_path / "cluster.yaml", tmp_path / "waivers.yaml"]
        paths[0].write_text(yaml.safe_dump({"deployment": "cluster", **facts}))
        paths[1].write_text(yaml.safe_dump({"waivers": list(waivers)}))
        return check(paths if waivers else paths[:1], as_of=day, known=day, cache=CACHE)

    return run


def waivers_for(judgement):
    """Return a waiver of each rule that fails."""
    failed = [finding for verdict in judgement.verdicts for finding in verdict.failed]
    return [LETTER | {"clause": found.clause.id, "issuer": found.pack.issuer, "clause_digest": found.clause.digest} for found in failed]


def outcome(answer):
    problems = {problem.clause for problem in answer.findings}
    return answer.status, answer.group, problems, len(answer.forbidden_elsewhere)


@without_verdicts()
def report(judgement, form):
    return " ".join(render(judgement, form, width=300, full=False).split())


@pytest.mark.swept(sample=8)
@pytest.mark.sampled(one_in=11)
@pytest.mark.parametrize(("vendor", "number"), CASES)
def test_a_valid_waiver_gives_the_answer_without_the_fault(judge, vendor, number):
    """The status and group are the same, and text, HTML and JSON call the waiver applied."""
    case = FAULTS[vendor][number]
    day = case.get("as_of", DAY)
    right = judge(case["system"] | case.get("right", {}), day=day)
    wrong = judge(case["system"] | case["wrong"], day=day)
    other_faults = waivers_for(right)
    waivers = [waiver for waiver in waivers_for(wrong) if waiver not in other_faults]
    waived = judge(case["system"] | case["wrong"], waivers, day)

    assert vendor in [problem.issuer for problem in wrong.answer.findings]
    assert outcome(waived.answer) == outcome(right.answer) != outcome(wrong.answer), waived.answer.headline
    for form in ("text", "html", "json"):
        states = re.findall(r"Waived by|not needed now|does not count:", report(waived, form))
        assert set(states) == {"Waived by"}, form
    assert all(waiver["counts"] for waiver in json.loads(report(waived, "json"))["waivers"])


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    ("flaw", "reason"),
    [
        ({"until": "2026-12-20+00:00"}, "it expired on 20 December 2026"),
        ({"granted": "2027-01-04"}, "it is valid only from 4 January 2027"),
        ({"clause_digest": "abcdef012345"}, "the rule has changed, so ask Red Hat"),
        ({"issuer": "suse"}, "only Red Hat can waive this rule"),
        ({"deployments": ["another"]}, "it was granted for another"),
        ({"clause": "article-1.fencing"}, "no rule"),
    ],
)
def test_a_waiver_that_does_not_count_gets_a_line_with_the_reason(judge, flaw, reason):
    """It changes no status."""
    facts = {"service": "Pacemaker", "os": "RHEL 9.6", "nodes": 2, "fencing_enabled": False}
    (waiver,) = waivers_for(judge(facts))
    judgement = judge(facts, [waiver | flaw])

    assert judgement.answer.status == "not-supported"
    for form in ("text", "html", "json"):
        assert report(judgement, form).count(f"waiver (letter 114) does not count: {reason}") == 1, form


@pytest.mark.parametrize("cluster", [{}, {"cluster": "none"}, {"cluster": "WSFC", "nodes": 2}], ids=["unstated", "single", "cluster"])
@pytest.mark.parametrize(
    ("day", "waived_until", "last_day"),
    [
        ("2027-01-10", "2028-06-30", "2028-06-30"),
        ("2027-01-10", "2027-03-31", "2027-10-12"),
        ("2027-11-01", "2028-06-30", "2028-06-30"),
    ],
)
def test_a_waived_release_lasts_until_the_later_of_its_end_and_the_waivers(judge, cluster, day, waived_until, last_day):
    facts = {"os": "Windows Server 2022", "application": "SQL Server 2017", **cluster}
    waivers = [waiver | {"until": f"{waived_until}+00:00"} for waiver in waivers_for(judge(facts, day="2027-11-01"))]
    answer = judge(facts, waivers, day).answer
    assert (answer.group, answer.until) == ("fine", last_day)
