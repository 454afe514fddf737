"""A pack that `policy import-dates` of 2fe42dba made from a table and two files of endoflife.date keeps its effect."""

import json
from pathlib import Path

import pytest

from supportable import Advisor
from supportable.evidence.read import Reading
from supportable.facts.catalogue import Scope
from supportable.facts.snapshot import restore_snapshot, snapshot_of
from supportable.fleet.rows.normal_form import deployment_of_row

STORED = Path(__file__).parent / "2fe42dba"
DAY = "2027-01-05"
WINDOWS = "Windows Server 2022"

pytestmark = pytest.mark.system("compiles a pack")


@pytest.fixture(scope="module")
def advisor():
    return Scope().run(lambda: Advisor(packs=[STORED / "own-dates"]))


@pytest.mark.parametrize(
    ("system", "software", "group", "said"),
    [
        (WINDOWS, "Quillbook 7", "act-now", "31 March 2025"),
        (WINDOWS, "Ledgerline R2024", "ends-soon", "Ledgerline R2024"),
        # As before, the rule does not say on which systems its products run.
        (WINDOWS, "Quillbook 8.4", "unknown", "Is Quillbook 8 supported on"),
        (WINDOWS, "Tomcat 8.5", "unknown", "vendor supports Apache Tomcat 8.5"),
        # The user's dates outrank ours, under every name, and also those of a distribution.
        (WINDOWS, "Apache Tomcat 8.5 Tomcat8 (remove only)", "fine", "31 December 2029"),
        ("RHEL 8", "PHP 7.4.33 (Red Hat's package)", "act-now", "30 June 2026"),
        ("FortiOS 7.2.11", None, "fine", "31 January 2030"),
        # Ours stay for the releases that the table lacks.
        (WINDOWS, "Tomcat 7.0.109", "act-now", "31 March 2021"),
        ("FortiOS 6.4.1", None, "act-now", "30 September 2024"),
        (WINDOWS, "Tomcat 99", "unknown", "no end date in ours.csv"),
        (WINDOWS, "Quillbook 6", "unknown", "no end date in ours.csv"),
        # A catch-all row vouches for nothing that is older than an ended release.
        (WINDOWS, "Jenkins 2.289.3", "act-now", "Jenkins 2.289 has ended"),
        (WINDOWS, "Quillbook 8.1", "unknown", "no end date in ours.csv"),
    ],
)
def test_its_dates_count(advisor, system, software, group, said):
    answer = advisor.check({"os": system, "cluster": "none"} | ({"application": software} if software else {}), as_of=DAY).answer

    assert answer.group == group and said in f"{answer.headline} {[row.product for row in answer.stack]} {answer.ends}"


def test_its_waiver_still_applies(command, tmp_path):
    (tmp_path / "erp.yaml").write_text(f"os: {WINDOWS}\napplication: Quillbook 7\ncluster: none\n")
    run = command("check", tmp_path / "erp.yaml", STORED / "own-dates-waiver.yaml", "--pack", STORED / "own-dates", "--as-of", DAY)

    assert "waiver" in run.stdout and "Not supported" not in run.stdout and "review" not in run.stdout


@pytest.mark.parametrize(("is_imported", "groups"), [(True, ["act-now", "fine"]), (False, ["unknown", "unknown"])])
def test_a_normalised_application_outlives_the_ids_of_its_pack(command, tmp_path, is_imported, groups):
    command("policy", "import-dates", STORED / "reimport/wombatdb.md", "-o", tmp_path / "dates")
    packs = ("--pack", tmp_path / "dates") if is_imported else ()

    run = command("fleet", "check", STORED / "reimport/servers.parquet", *packs, "--as-of", DAY, "--format", "json")

    shop, books = sorted(json.loads(run.stdout)["answers"]["each"], key=lambda system: system["key"], reverse=True)
    assert [shop["group"], books["group"]] == groups
    assert "wombatdb 3" in shop["headline"].lower() and "Exchange" not in run.stdout


@pytest.mark.parametrize(
    ("own_facts", "node_facts", "group", "name"),
    [
        ({"workload.product": "apache-tomcat", "workload.release": "apache-tomcat-8.5"}, {}, "act-now", "Apache Tomcat 8.5"),
        ({"workload.product": "nodejs"}, {"nodes.workload_release": "nodejs-16"}, "act-now", "Node.js 16"),
        ({"workload.product": "ledgerline", "workload.release": "ledgerline-r2024"}, {}, "unknown", "ledgerline r2024"),
        ({"workload.product": "wombat-db"}, {}, "unknown", "wombat db"),
        ({}, {"nodes.os.release": "fortios-6.4"}, "act-now", "FortiOS 6.4"),
        ({"workload.product": "other"}, {"nodes.os.release": "wombat-os-3"}, "unknown", "wombat os 3"),
    ],
)
def test_a_stored_id_that_no_pack_knows_is_read_as_a_name(own_facts, node_facts, group, name):
    node = {"name": "a", "nodes.os.release": "windows-server-2022", **node_facts}
    stored = snapshot_of(deployment_of_row({"key": "a", "cluster.service|absent": True, "nodes": [node], **own_facts}))

    answer = Advisor().check(Reading(restore_snapshot(stored), (), ()), as_of=DAY).answer

    assert answer.group == group and name in answer.headline and "Exchange" not in f"{answer.headline} {answer.stack}"
