"""Stated absences and unrecognised values are preserved all the way to the answer."""

import json

import pytest

from supportable.fleet import judging
from supportable.fleet.planning.make import plan_fleet
from supportable.plan.stages.request import Request

DAY = "2026-12-18"
MAPPING = """\
mapping: m
rows: node
key: cluster
columns:
  os: {names: operating-systems}
  software: {names: cluster-services}
  app: {names: products}
  valid: cluster.validation
  again: workload.product
  fences: cluster.fencing_devices
"""
CLUSTERS = {
    "nothing said": ("Windows Server 2022,WSFC,,,,", "supported"),
    "a dash": ("Windows Server 2022,WSFC,-,,,", "supported"),
    "never validated": ("Windows Server 2022,WSFC,File Server,nie,,", "not-supported"),
    "two roles": ("Windows Server 2022,WSFC,File Server,,Hyper-V,", "supported"),
    "no number": ("RHEL 9,Pacemaker,other,,,ask Jim", "open"),
    "app on Windows": ("Windows Server 2022,WSFC,Kasse Enterprise,,,", "not-covered"),
    "app on Linux": ("RHEL 9,Pacemaker,Kasse,,,", "not-covered"),
    "any app fails": ("Windows Server 2008 R2,WSFC,Kasse,,,", "not-supported"),
}
STATUSES = {key: status for key, (_, status) in CLUSTERS.items()}


@pytest.fixture
def fleet_question(tmp_path) -> judging.FleetQuestion:
    rows = "".join(f"{key},{cells}\n" * 2 for key, (cells, _) in CLUSTERS.items())
    (tmp_path / "a.csv").write_text(f"cluster,os,software,app,valid,again,fences\n{rows}")
    (tmp_path / "m.yaml").write_text(MAPPING)
    return judging.FleetQuestion(str(tmp_path / "a.csv"), tmp_path / "m.yaml", as_of=DAY, known=DAY, searches=0, alone=False)


def statuses(fleet_question: judging.FleetQuestion) -> dict[str, str]:
    return {answered.key: answered.status for answered in judging.check_fleet(fleet_question, None, lambda _: None, None).answers.each}


@pytest.mark.system("plans for a whole fleet")
def test_stated_absences_and_doubts_are_not_replaced_by_assumptions(fleet_question, tmp_path):
    """This holds for the check, the check of the normal form and the plan."""
    judging.normalise(fleet_question, tmp_path / "normal.parquet")
    plan_fleet(fleet_question, Request(), tmp_path / "plan.jsonl", lambda _: None, None)
    planned = map(json.loads, (tmp_path / "plan.jsonl").read_text().splitlines())

    assert statuses(fleet_question) == STATUSES
    assert statuses(fleet_question._replace(inventory=str(tmp_path / "normal.parquet"), mapping=judging.NORMAL)) == STATUSES
    assert {row["key"]: row["status"] for row in planned} == STATUSES


@pytest.mark.system("judges a fleet by all packs")
def test_the_mapping_can_say_that_other_applications_have_no_rules(fleet_question):
    """With `others: ignored`, an unrecognised application does not affect the status."""
    fleet_question.mapping.write_text(MAPPING.replace("names: products", "names: products, others: ignored"))

    assert statuses(fleet_question) == STATUSES | {"app on Windows": "supported", "app on Linux": "supported"}


def test_the_month_of_a_release_is_read_and_is_asked_for_where_nodes_differ(tmp_path):
    months = {"old": (2504, 2504), "current": (2610, 2610), "mixed": (2504, 2610)}
    rows = "".join(f"{key},Azure Local {month}\n" for key, of_nodes in months.items() for month in of_nodes)
    (tmp_path / "a.csv").write_text(f"cluster,os\n{rows}")
    (tmp_path / "m.yaml").write_text("mapping: m\nrows: node\nkey: cluster\ncolumns: {os: {names: operating-systems}}\n")
    question = judging.FleetQuestion(str(tmp_path / "a.csv"), tmp_path / "m.yaml", as_of=DAY, known=DAY, searches=0, alone=False)

    assert statuses(question) == {"old": "not-supported", "current": "supported", "mixed": "open"}
