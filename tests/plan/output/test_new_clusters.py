"""The step that builds a cluster says what its vendor requires, also if a later step moves the application."""

import json
from functools import cache

import pytest

from supportable import Advisor
from supportable.evidence.plain_values import deployment_from
from supportable.plan.library import plan_upgrade
from supportable.upgrades.checklist import UNDESCRIBED_WORK

DAY = "2027-01-04"
SYSTEMS = {
    "instance": {"application": "SQL Server 2016 SP3", "type": "FCI", "os": "Windows Server 2016"},
    "instance alone": {"application": "SQL Server 2022", "type": "FCI", "os": "Windows Server 2016"},
    "group": {"application": "SQL Server 2016 SP3 Enterprise", "type": "AG", "os": "Windows Server 2016"},
    "files": {"application": "file server", "cluster": "WSFC", "os": "Windows Server 2016"},
    "s2d": {"application": "Hyper-V", "storage": "Storage Spaces Direct", "os": "Windows Server 2019"},
    "exchange": {"application": "Exchange 2016 CU23", "type": "DAG", "os": "Windows Server 2016"},
    "exchange alone": {"application": "Exchange Server SE", "type": "DAG", "os": "Windows Server 2019"},
    "pacemaker": {"application": "PostgreSQL 12", "cluster": "Pacemaker", "os": "RHEL 7.9"},
    "patroni": {"application": "PostgreSQL 12", "cluster": "Patroni", "os": "CentOS 7"},
    "galera": {"application": "MariaDB 10.4", "type": "Galera", "os": "CentOS 7"},
    "db2": {"application": "Db2 11.5", "type": "HADR", "cluster": "integrated Pacemaker", "os": "RHEL 7.9"},
}
DAG = ("one domain", "Install", "Create a new DAG", "database copies", "Test-ReplicationHealth", "Move the mailboxes")
WORK = {
    "instance": ("certified", "Test-Cluster", "Create the cluster", "Add node", "Restore or attach"),
    "instance alone": ("certified", "Test-Cluster", "Create the cluster", "Add node", "Restore or attach"),
    "group": ("Test-Cluster", "Create the cluster", "enable Always On", "Restore or attach"),
    "files": ("Test-Cluster", "Create the cluster", "Copy the files"),
    "s2d": ("Test-Cluster", "Create the cluster", "Enable-ClusterStorageSpacesDirect", "Move-VM"),
    "exchange": DAG,
    "exchange alone": DAG,
    "pacemaker": ("firewall", "Re-create fencing", "Copy the data"),
    "patroni": ("`scope`", "Disable", "Copy the data"),
    "galera": ("wsrep_cluster_address", "4567", "bootstrap"),
    "db2": ("hosts file", "Set up HADR", "db2cm"),
}
advisor = cache(Advisor)


@cache
def plan(name):
    return plan_upgrade(advisor(), deployment_from({"nodes": 3, "virtual": False, **SYSTEMS[name]}), as_of=DAY, known=DAY)


@cache
def steps_from_the_building(name):
    advice = json.loads(plan(name).render("json"))["advice"]
    steps = [step for phase in advice["phases"] for step in phase["steps"]]
    first = next(at for at, step in enumerate(steps) if step["title"].startswith("Build a new cluster"))
    return steps[first:]


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize("name", SYSTEMS)
def test_a_new_cluster_is_ready_before_anything_moves_to_it(name):
    steps = steps_from_the_building(name)
    text = " ".join(step["how"] for step in steps)
    places = [text.index(words) for words in WORK[name]]
    assert places == sorted(places)
    assert WORK[name][0] in steps[0]["how"]
    assert steps[0]["guide"]
    assert UNDESCRIBED_WORK not in text
    assert text.count(WORK[name][1]) == 1


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(("name", "words"), [("exchange", "Create the cluster"), ("instance", "Always On"), ("group", "Add node")])
def test_a_new_cluster_has_no_work_of_another_design(name, words):
    assert not any(words in step["how"] for step in steps_from_the_building(name))


def test_the_short_plan_names_the_validation_tests():
    assert "Run all validation tests" in plan("instance").render("text")
