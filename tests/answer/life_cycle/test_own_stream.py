"""The deadline is that of the update stream which the user has."""

import pytest

from shipped import CACHE
from supportable import Advisor, read_files
from supportable.evidence.waiver import Ending, Waiver
from supportable.facts.fact import Source
from supportable.plan import make
from supportable.plan.output.formats import render
from supportable.plan.stages.request import Request
from supportable.policy.question import PolicyQuery

DAY, MAJOR = "2026-12-31", "2032-05-31"
ADVISOR = Advisor()
NONE, S4 = "extended_support: none", "application: SAP S/4HANA"
HANA = "application: SAP HANA 2.0 SPS07\ntopology: HANA system replication"


def cluster(system, *lines):
    return read_files({"a.yaml": "\n".join(("deployment: a", "cluster: Pacemaker", "nodes: 2", f"os: {system}", *lines))})


def checked(*lines, day=DAY):
    return ADVISOR.check(cluster(*lines), as_of=day).answer


def planned(*lines):
    plan = make.plan(cluster(*lines), Request(reasons=False), PolicyQuery(as_of=DAY, known=DAY, cache=CACHE))
    return " ".join(render(plan, "text").split())


@pytest.mark.parametrize(
    ("lines", "day", "expected"),
    [
        (["RHEL 9.4"], DAY, ("supported", "unknown", MAJOR)),
        (["RHEL 9.4", NONE], DAY, ("limited", "act-now", MAJOR)),
        (["RHEL 9.4 EUS"], DAY, ("limited", "act-now", MAJOR)),
        (["RHEL 9.4 Enhanced EUS"], DAY, ("supported", "fine", "2028-04-30")),
        (["RHEL 9.6"], DAY, ("supported", "fine", MAJOR)),
        (["RHEL 9.6 EUS"], DAY, ("supported", "fine", "2027-05-31")),
        (["RHEL 9.6 EUS"], "2027-03-02", ("supported", "ends-soon", "2027-05-31")),
        (["RHEL 9.8 EUS"], "2026-11-15", ("supported", "fine", MAJOR)),
        (["RHEL 9.8 EUS"], DAY, ("supported", "fine", "2028-05-30")),
        (["RHEL 9.8", NONE], "2027-01-13", ("supported", "fine", "2027-02-13")),
        (["RHEL 9.8", NONE], "2027-01-14", ("supported", "ends-soon", "2027-02-13")),
        (["RHEL 9.9", NONE], DAY, ("supported", "fine", MAJOR)),
        (["RHEL 9", NONE], DAY, ("supported", "fine", MAJOR)),
        (["RHEL 8.8"], DAY, ("supported", "unknown", "2027-05-31")),
        (["RHEL 8.8 ELC"], DAY, ("supported", "unknown", "2027-05-31")),
        (["Rocky Linux 9.8"], "2027-02-28", ("supported", "ends-soon", "2027-02-28")),
        (["RHEL for SAP 9.4", S4, "extended_support: EUS"], DAY, ("supported", "fine", "2028-04-30")),
        (["RHEL 9.4", S4, NONE], DAY, ("supported", "fine", "2028-04-30")),
        (["RHEL for SAP 9.2", S4], "2027-06-01", ("limited", "act-now", MAJOR)),
    ],
)
def test_status_group_and_deadline(lines, day, expected):
    answer = checked(*lines, day=day)

    assert (answer.status, answer.group, answer.until) == expected


def test_a_fix_names_a_minor_release_that_has_the_stream():
    assert checked("RHEL 9.4 EUS").findings[0].fix.startswith("Update to RHEL 9.8.")
    assert "to RHEL 9.8," in planned("RHEL 9.4 EUS")


def test_two_ends_on_one_day_have_a_step_each():
    steps = checked("RHEL for SAP 9.4", HANA, day="2028-03-31").next_steps

    assert [step.targets[0].release for step in steps if step.day == "2028-04-30"] == ["SAP HANA 2.0 SPS 08", "RHEL 9.6"]


def test_a_plan_updates_in_time_and_keeps_the_date_of_a_later_migration():
    text = planned("RHEL for SAP 8.8", S4)

    assert text.index("By 31 May 2027") < text.index("to RHEL 8.10,") < text.index("By 31 May 2029")


def test_the_horizon_of_a_plan_is_no_deadline():
    assert "no change is needed until 31 May 2033" in planned("RHEL 8.10 ELS")


def test_each_row_under_a_running_extension_has_its_own_date():
    nodes = [{"name": f"n{number}", "os": f"SLES 15 SP{number} LTSS"} for number in (4, 5)]
    rows = ADVISOR.check({"nodes": nodes}, as_of=DAY).answer.stack

    assert [row.until for row in rows if row.layer == "operating-system"] == ["2026-12-31", "2027-12-31"]
    assert {row.until for row in checked("SLES 15 SP5 LTSS").stack} == {"2027-12-31"}


@pytest.mark.parametrize(
    ("question", "until"),
    [
        ("When does RHEL 9.6 EUS end?", "2027-05-31"),
        ("When will E4S for RHEL 9.4 expire?", "2028-04-30"),
        ("Is RHEL for SAP 9.4 with EUS still supported?", "2028-04-30"),
    ],
)
def test_a_question_gets_the_date_of_the_stream(question, until):
    answer = ADVISOR.ask(question, as_of=DAY).answer

    assert (answer.status, answer.until) == ("supported", until)
    assert {row.until for row in answer.stack} <= {MAJOR}


@pytest.mark.parametrize(
    ("lines", "rule"),
    [
        (["RHEL 9.4 EUS"], "rhel-roadmap.eus-runs"),
        (["RHEL 9.4 EUS"], "rhel-roadmap.gets-updates"),
        (["RHEL 9.0 EUS"], "rhel-roadmap.gets-updates"),
        (["RHEL for SAP 9.2 E4S", HANA], "hana-sps-and-systems.maintained-minor-release"),
    ],
)
def test_a_waiver_of_the_end_of_a_minor_release_covers_its_streams(lines, rule):
    """Users record offers in this way for which the packs have no dates."""
    reading, day = cluster(*lines), "2027-07-01"
    verdicts = ADVISOR.check(reading, as_of=day).judgement.verdicts
    finding = next(finding for verdict in verdicts for finding in verdict.findings if finding.clause.id == rule)
    waiver = Waiver(**dict.fromkeys(Waiver._fields, ""))._replace(
        issuer=finding.pack.issuer,
        clause=rule,
        clause_digest=finding.clause.digest,
        granted="2026-01-01",
        ending=Ending("2027-12-31", "2028-01-01T00:00:00Z"),
        source=Source("waiver.yaml"),
    )
    answer = ADVISOR.check(reading._replace(waivers=(waiver,)), as_of=day).answer

    assert (answer.status, answer.until) == ("supported", "2027-12-31")
