"""A plan names all the work that its result relies on, and does not stop in the middle of an upgrade."""

import pytest

import plan_laws
from shipped import CACHE
from supportable.checking import check as checking
from supportable.evidence.plain_values import deployment_from
from supportable.evidence.read import Reading
from supportable.plan import make
from supportable.plan.output.summary import summary_of
from supportable.plan.stages.request import Request
from supportable.policy.load import compiled_packs
from supportable.policy.question import PolicyQuery

QUESTION = PolicyQuery(as_of="2026-12-29", known="2026-12-29", cache=CACHE)


def rac(database, grid, system="Oracle Linux 8.10"):
    workload = {"product": "Oracle Database", "version": database, "topology": "RAC", "edition": "Enterprise"}
    return {"workload": workload, "cluster": {"service": "Oracle Clusterware", "version": grid}, "os": system, "nodes": ["x", "y"]}


def hosts(*releases, **cluster):
    nodes = [{"name": f"h{number}", "os": f"Windows Server {release} Datacenter"} for number, release in enumerate(releases, 1)]
    return {"workload": "Hyper-V", "cluster": {"service": "WSFC", **cluster}, "nodes": nodes}


def check(facts):
    reading = Reading(deployment_from(facts), (), ())
    return checking.check_reading(reading, QUESTION, packs=compiled_packs(QUESTION), suggest_rule=False).answer


def plan(facts):
    """Return the summary of a plan that meets all laws."""
    planned = make.plan(Reading(deployment_from(facts), (), ()), Request(reasons=False), QUESTION)
    answer = check(facts)
    assert [text for law in (*plan_laws.LAWS, *plan_laws.LAWS_ON_RESULTS) for text in law(answer, planned)] == []
    return summary_of(planned)


def titles(facts):
    return [step.title for phase in plan(facts).phases for step in phase.steps]


def test_clusterware_is_at_least_as_new_as_the_database():
    statuses = {grid: check(rac("19.24", grid)).status for grid in ("12.1.0.2.0", "12c", "18c", "19c", "19.0.0.0.0", "21")}

    assert list(statuses.values()) == ["limited"] * 3 + ["supported"] * 3, statuses


def test_a_plan_upgrades_clusterware_first_and_names_the_update_that_the_system_needs():
    assert titles(rac("18.14", "18.0.0.0.0", "Oracle Linux 7.9")) == [
        "Upgrade Grid Infrastructure to Oracle Clusterware 19c",
        "Upgrade to Oracle Database 19c (version 19.19 or later)",
        "Reinstall x and y with Oracle Linux 9",
    ]


@pytest.mark.sampled(one_in=2)
@pytest.mark.parametrize("cluster", [{}, {"rolling_upgrade": "operating-system"}])
def test_a_new_cluster_replaces_every_node(cluster):
    (title,) = titles(hosts(2016, 2022, 2016, 2016, **cluster))

    assert title.startswith("Build a new cluster") and all(node in title for node in ("h1", "h2", "h3", "h4"))


def test_a_rolling_upgrade_is_to_be_finished():
    facts = hosts(2022, 2025, 2022, rolling_upgrade="operating-system")
    answer = check(facts)
    (lag,) = answer.half_upgraded.lags

    assert any("four weeks" in note for note in answer.notes)
    assert "Update-ClusterFunctionalLevel" in " ".join((*lag.checklist.do, *lag.checklist.after))
    assert titles(facts) == ["Upgrade h1 and h3 to Windows Server 2025"]
    assert check(hosts(2025, 2025, rolling_upgrade="operating-system")).half_upgraded is None
