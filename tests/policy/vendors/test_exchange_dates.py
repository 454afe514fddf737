"""Exchange on past dates: no answer relies on a release or an update that did not exist yet."""

import pytest

from supportable import Advisor
from supportable.answer.answer import Answer

ADVISOR = Advisor()


def answer(workload: dict[str, object], windows: str, *, day: str, known: str = "2026-12-25") -> Answer:
    """Return the answer for a DAG of two members."""
    nodes = [{"name": name, "os": {"release": f"windows-server-{windows}"}} for name in "AB"]
    facts = {"workload": {"product": "exchange-server", **workload}, "cluster": {"service": "mscs"}, "nodes": nodes}
    return ADVISOR.check(facts, as_of=day, known=known).answer


@pytest.mark.parametrize(
    ("workload", "windows", "before", "first"),
    [
        ({"release": "2010", "service_pack": 3}, "2012", "2013-02-11", "2013-02-12"),
        ({"release": "2016", "cumulative_update": 20}, "2016", "2021-03-15", "2021-03-16"),
        ({"release": "2019", "cumulative_update": 15}, "2019", "2025-02-09", "2025-02-10"),
        ({"release": "subscription-edition"}, "2022", "2025-06-30", "2025-07-01"),
        ({"release": "2019"}, "2019", "2018-11-12", "2018-11-13"),
    ],
)
def test_an_unreleased_version_is_not_covered(workload, windows, before, first):
    """A release of Exchange or Windows, a service pack or an update is supported from its first day on, and not covered before."""
    assert [answer(workload, windows, day=day).status for day in (before, first)] == ["not-covered", "supported"]


def test_a_disputed_combination_is_never_supported():
    """The pages disagree on Exchange 2007 SP3 on Windows Server 2008 R2, so it is not covered, and the missing document is named."""
    found = answer({"release": "2007", "service_pack": 3}, "2008-r2", day="2012-06-30")

    assert found.status == "not-covered" and "announcement" in found.looked_for[0]


def test_an_end_date_is_known_from_the_oldest_revision_that_has_it():
    """The end of support for Exchange 2010 is known from the earliest life-cycle data that has it, not only from the latest."""
    assert answer({"release": "2010"}, "2012", day="2020-11-01", known="2020-11-01").status == "not-supported"


@pytest.mark.parametrize(
    ("release", "windows", "day", "update"),
    [
        ("2013", "2012", "2018-01-01", 19),
        ("2016", "2012", "2015-12-01", 0),
        ("2019", "2019", "2021-08-31", 10),
        ("2019", "2019", "2025-06-01", 15),
    ],
)
def test_the_assumed_update_is_the_latest_on_the_date(release, windows, day, update):
    """If no update is stated, the latest one available on the evaluation date is assumed and listed as an assumption."""
    assumed = answer({"release": release}, windows, day=day).assumed

    assert [assumption.value for assumption in assumed if "workload.cumulative_update" in assumption.fields] == [update]


@pytest.mark.parametrize(
    ("release", "windows", "known"),
    [("2019", "2022", "2021-08-17"), ("2019", "2025", "2024-10-31"), ("subscription-edition", "2022", "2025-06-30")],
)
def test_an_unpublished_life_cycle_gives_neither_support_nor_an_end_date(release, windows, known):
    """With only the data from before a release, a later date is neither supported nor past end of support."""
    found = answer({"release": release}, windows, day="2025-09-01", known=known)

    assert found.status != "supported" and not any("ended" in finding.text for finding in found.findings)


def test_paid_updates_are_offered_while_they_are_sold():
    """The fix for an expired Exchange names Extended Security Updates during their periods, and on no other date."""
    fixes = [answer({"release": "2019"}, "2022", day=day).findings[0].fix or "" for day in ("2026-02-01", "2026-04-20", "2026-11-01")]

    assert ["Extended Security Updates" in fix for fix in fixes] == [True, False, False]


@pytest.mark.parametrize(
    ("workload", "node", "day"),
    [
        ({"release": "2007", "service_pack": 2}, {"os": {"release": "windows-server-2003"}, "hypervisor": "hyper-v"}, "2010-06-30"),
        (
            {"release": "2010", "service_pack": 1},
            {"os": {"release": "windows-server-2008-r2"}, "hypervisor": "hyper-v", "host_clustering": True},
            "2011-05-15",
        ),
    ],
)
def test_a_past_exclusion_applies_on_its_dates(workload, node, day):
    """What Microsoft excluded for Exchange on a date is not supported on that date, regardless of later pages."""
    nodes = [{"name": name, "os": {"release": "windows-server-2022"}, **node} for name in "AB"]
    facts = {"workload": {"product": "exchange-server", **workload}, "cluster": {"service": "mscs"}, "nodes": nodes}

    assert ADVISOR.check(facts, as_of=day, known="2026-12-25").answer.status == "not-supported"


@pytest.mark.parametrize("cluster", [{"shared_volumes": True}, {"storage_spaces_direct": True}])
def test_storage_that_a_current_dag_does_not_use_is_not_covered(cluster):
    """A kind of cluster storage is not supported in a DAG merely because Windows offers it."""
    nodes = [{"name": name, "os": {"release": "windows-server-2022"}} for name in "AB"]
    workload = {"product": "exchange-server", "release": "subscription-edition"}
    facts = {"workload": workload, "cluster": {"service": "mscs", **cluster}, "nodes": nodes}

    assert ADVISOR.check(facts, as_of="2026-12-25", known="2026-12-25").answer.status == "not-covered"


def test_a_witness_outside_any_domain_is_outside_the_forest():
    """Windows allows a witness without a domain; Exchange requires it to be in the forest of the DAG."""
    nodes = [{"name": name, "os": {"release": "windows-server-2022"}} for name in "AB"]
    cluster = {"service": "mscs", "witness": {"kind": "file-share", "in_domain": False}}
    facts = {"workload": {"product": "exchange-server", "release": "subscription-edition"}, "cluster": cluster, "nodes": nodes}
    found = ADVISOR.check(facts, as_of="2026-12-25", known="2026-12-25").answer

    assert [finding.clause for finding in found.findings] == ["exchange-manage-dags.witness-in-same-forest"]
