"""A minor release without any updates is a problem on every way in, and an update cures it."""

import pytest
import yaml

from shipped import CACHE
from supportable import Advisor, read_files
from supportable.plan import make
from supportable.plan.stages.request import Request
from supportable.policy.question import PolicyQuery
from ways_in import as_values, fleet_statuses

DAY = "2026-12-29"
ADVISOR = Advisor()
ENDED = [
    ("RHEL 8.3", "limited", "31 May 2021", "RHEL 8.10"),
    ("RHEL 9.0", "limited", "31 May 2026", "RHEL 9.9"),
    ("RHEL 9.7", "limited", "15 May 2026 (planned date)", "RHEL 9.9"),
    ("Oracle Linux 9.4", "limited", "20 November 2024", "Oracle Linux 9.9"),
    ("Rocky Linux 9.1", "not-supported", "16 May 2023", "Rocky Linux 9.9"),
    ("AlmaLinux 8.9", "not-supported", "28 May 2024", "AlmaLinux 8.10"),
]


def database(system):
    if system.startswith("Oracle"):
        return {"workload.release": "MySQL 8.4", "workload.topology": "InnoDB Cluster", "nodes.os.release": system}, 3
    return {"workload.release": "PostgreSQL 17", "cluster.service": "Patroni", "nodes.os.release": system}, 3


def checked(system, day=DAY):
    return ADVISOR.check(as_values(*database(system)), as_of=day).answer


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(("system", "status", "day", "target"), ENDED)
def test_a_check_and_a_question_have_one_problem_whose_fix_cures_it(system, status, day, target):
    """The date is that of the last update stream."""
    for answer in (checked(system), ADVISOR.ask(f"Is {system} supported?", as_of=DAY).answer):
        assert (answer.status, answer.group) == (status, "act-now")
        assert [problem.text for problem in answer.findings] == [f"All updates for {system} ended on {day}."]
        assert f"Update to {target}." in answer.findings[0].fix
    assert (checked(target).group, checked(target).remarks.caveats) == ("fine", ())


@pytest.mark.system("needs a fleet")
def test_a_fleet_agrees_for_clusters_and_single_machines(command, tmp_path):
    """A row needs nothing but its operating system."""
    clusters = [database(system) for system, *_ in ENDED]
    machines = [({"nodes.os.release": system}, 1) for system, *_ in ENDED]

    assert fleet_statuses(clusters + machines, command, tmp_path, DAY) == [status for _, status, *_ in ENDED] * 2


@pytest.mark.sampled(one_in=6)
@pytest.mark.parametrize(("system", "target"), [(system, target) for system, *_, target in ENDED])
def test_a_plan_installs_the_release_that_the_fix_names(system, target):
    """The end of that minor release is no reason to migrate."""
    reading = read_files({"a.yaml": yaml.safe_dump(as_values(*database(system))).encode()})
    request = Request(reasons=False, until="2028-12-31")
    advice = make.plan(reading, request, PolicyQuery(as_of=DAY, known=DAY, cache=CACHE)).advice
    steps = [(done.step.field, done.step.values[0]) for phase in advice.phases for done in phase.steps]

    assert steps == [("nodes.os.minor_release", int(target.split(".")[1]))]
    assert advice.last.status == "supported"


@pytest.mark.parametrize(("day", "status"), [("2026-08-13", "supported"), ("2026-08-14", "limited")])
def test_a_planned_end_counts_90_days_later(day, status):
    """Before and after, the answer gives the date as planned."""
    for answer in (checked("RHEL 9.7", day), ADVISOR.ask("Is RHEL 9.7 supported?", as_of=day).answer):
        assert answer.status == status
        assert "15 May 2026 (planned date)" in " ".join((answer.headline, *answer.notes))


@pytest.mark.parametrize(("system", "is_said"), [("RHEL 9.9", True), ("RHEL 10.0 EUS", True), ("RHEL 8.10", False), ("RHEL 9", False)])
def test_a_date_beyond_the_updates_of_a_minor_release_says_so(system, is_said):
    """The last minor release ends with its major release."""
    advice = ADVISOR.check(as_values(*database(system)), as_of=DAY)

    assert advice.answer.group == "fine"
    assert ("if you keep updating" in " ".join(advice.render().split())) == is_said


def test_a_minor_release_that_is_not_stated_costs_no_verdict():
    """It is an assumption."""
    unstated = checked("Rocky Linux 9")

    assert unstated.group == "fine"
    assert [entry.ask for entry in unstated.assumed if "nodes.os.minor_release" in entry.fields] == [False]


@pytest.mark.parametrize("family", ["RHEL", "Rocky Linux", "AlmaLinux", "Oracle Linux"])
def test_only_the_last_minor_release_lasts_as_long_as_its_major_release(family):
    """The others end when the vendor's rhythm brings the next."""
    for number in ("9.9", "10.5", "10.9", "10.10"):
        problems = [problem.text for problem in checked(f"{family} {number}", "2031-01-01").findings]
        ended = [text for text in problems if text.startswith(f"All updates for {family} {number} ended")]

        assert ["(planned date)" in text for text in ended] == ([] if number == "10.10" else [True])


def test_extended_life_cycle_outlasts_the_other_offers():
    """It is sold for even minor releases, from 9.2 and 10.2 on."""
    assert "stay on 9.2 with Extended Life Cycle" in checked("RHEL 9.2", "2027-07-01").details[-1]
    assert checked("RHEL 9.2 ELC", "2027-07-01").status == "supported"
    assert checked("RHEL 9.0 ELC", "2027-07-01").status == "limited"


def test_a_question_about_a_current_minor_release_gives_its_end_as_planned():
    """It is not the end of the major release."""
    assert "15 May 2027 (planned date)" in ADVISOR.ask("Is RHEL 9.9 supported?", as_of=DAY).answer.headline


def test_the_fix_names_a_minor_release_that_the_application_supports():
    """SAP lists none after 9.6, and the edition includes its updates."""
    facts = {"workload": "SAP HANA 2.0 SPS07", "service": "Pacemaker", "os": "RHEL for SAP 9.0", "nodes": 2}
    fixes = {problem.issuer: problem.fix for problem in ADVISOR.check(facts, as_of=DAY).answer.findings}

    assert "Update to RHEL 9.6." in fixes["red-hat"]


def test_the_fix_names_no_minor_release_beyond_the_list_of_the_applications_vendor():
    facts = {"workload": "SAP HANA 2.0 SPS08", "service": "Pacemaker", "os": "RHEL 9.7", "nodes": 2}
    fixes = {problem.issuer: problem.fix for problem in ADVISOR.check(facts, as_of=DAY).answer.findings}

    assert fixes["red-hat"].startswith("Update to a later minor release that the other products support.")
