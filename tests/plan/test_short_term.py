"""A short-term release is a stop or a target only if the user asks for it, or if the vendor has no other way from the user's own."""

import pytest

from supportable import Advisor, check_change, plan_upgrade, read_files
from supportable.facts.field_names import OS_RELEASE, WORKLOAD_RELEASE
from supportable.plan import make
from supportable.plan.stages.request import Request

DAY, EARLIER = "2026-12-30", "2026-02-01"
"""On the earlier day, Ubuntu 25.10 and MySQL 9.6 were the newest releases."""
ADVISOR = Advisor()
PACEMAKER = "cluster: {service: Pacemaker, fencing_enabled: true}\n"
INNODB = "os: Oracle Linux 9\ntopology: InnoDB Cluster\n"


def read(text):
    return read_files({"a.yaml": text})


def ubuntu(*releases):
    return read(f"{PACEMAKER}nodes: [{{name: a, os: Ubuntu {releases[0]}}}, {{name: b, os: Ubuntu {releases[-1]}}}]")


def mysql(*releases):
    return read(f"{INNODB}nodes: [{{name: a, application: MySQL {releases[0]}}}, {{name: b, application: MySQL {releases[-1]}}}]")


def list_stops(system, day=DAY, **options):
    planned = make.plan(system, Request(reasons=False, **options), ADVISOR.question(day, DAY))
    steps = [done.step for done in planned.advice.steps]
    return [step.values[0].partition("-")[2] for step in steps if step.field in (WORKLOAD_RELEASE, OS_RELEASE)]


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    ("system", "releases", "stops"),
    [
        (ubuntu, ["20.04"], ["22.04", "24.04", "26.04"]),
        (ubuntu, ["23.04"], ["23.10", "24.04", "26.04"]),
        (ubuntu, ["24.04", "24.10"], ["24.10", "25.04", "25.10", "26.04"]),
        (ubuntu, ["22.04", "25.10"], ["24.04", "26.04"]),
        (mysql, ["8.0"], ["8.4"]),
        (mysql, ["9.4"], ["9.7"]),
        (mysql, ["8.0", "8.2"], ["8.4"]),
    ],
)
def test_a_plan_makes_only_the_stops_that_the_vendor_requires(system, releases, stops):
    assert list_stops(system(*releases)) == stops


def test_a_wanted_short_term_release_is_reached_from_the_last_long_term_one():
    assert list_stops(mysql("8.0"), EARLIER, want={WORKLOAD_RELEASE: ("mysql-9.6",)}) == ["8.4", "9.6"]
    assert list_stops(ubuntu("22.04"), EARLIER, want={OS_RELEASE: ("ubuntu-25.10",)}) == ["24.04", "24.10", "25.04", "25.10"]


def test_a_short_term_release_is_the_target_only_while_no_other_follows():
    fixes = [ADVISOR.check(ubuntu("25.04"), as_of=day, known=DAY).answer.findings[0].fix for day in (EARLIER, DAY)]

    assert fixes[0].startswith("Move to Ubuntu 25.10 (in place)") and fixes[1].startswith(
        "Move to Ubuntu 26.04 (in place, via Ubuntu 25.10)"
    )
    assert list_stops(ubuntu("25.04"), EARLIER) == ["25.10"]


def test_a_change_names_only_the_required_stops():
    def headline(system, target):
        return check_change(ADVISOR, system, target, as_of=DAY, known=DAY).headline

    assert headline(ubuntu("23.04"), "Ubuntu 24.04").endswith("only by way of Ubuntu 23.10")
    assert headline(mysql("8.2"), "MySQL 9.7").endswith("only by way of MySQL 8.4")
    assert headline(ubuntu("22.04"), "Ubuntu 24.04").startswith("Better")


@pytest.mark.parametrize("system", [ubuntu("25.10"), mysql("9.6")], ids=["Ubuntu", "MySQL"])
def test_a_date_alone_makes_no_cluster_fine(system):
    answer = ADVISOR.check(system, as_of="2026-01-20", known=DAY).answer

    assert (answer.status, answer.group) == ("not-covered", "unknown")


def test_a_release_that_nobody_named_is_a_long_term_one():
    answer = ADVISOR.ask("Is InnoDB Cluster supported on RHEL 9?", as_of=DAY, known=DAY).answer

    assert answer.headline.endswith("if it is MySQL 8.4 or 9.7")


def test_a_wish_keeps_the_month_of_azure_local():
    system = read("os: Azure Local 2604\nnodes: 2\nwitness: cloud")
    text = " ".join(plan_upgrade(ADVISOR, system, want="os=Azure Local 2610", as_of=DAY, known=DAY).render("text").split())

    assert "Result Supported by Microsoft until 30 April 2027" in text
