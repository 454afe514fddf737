"""An application beside the main one has its row, its problem and its fix, and no rule of the cluster.

`tests/sweeps/test_pairs.py` has the law for all pairs of products.
"""

import pytest

from prerequisites import INPUTS
from supportable import Advisor, plan_upgrade, read_files
from supportable.answer.groups import Group
from supportable.answer.problems.comparing import find_new_or_worse
from supportable.errors import DeploymentFileError
from supportable.evidence.exported_values import values_from
from supportable.facts.field_names import WORKLOAD_RELEASE

DAY = "2027-01-02"
ADVISOR = Advisor()
WINDOWS = "os: Windows Server 2019\n"
CLUSTER = f"{WINDOWS}nodes: [a, b]\n"
TWO_DATABASES = "os: RHEL 8.10\napplications: [Oracle Database 19c, PostgreSQL 12]\n"


def read(text: str, name: str = "a.yaml"):
    return read_files({name: text})


def check(text: str, name: str = "a.yaml"):
    return ADVISOR.check(read(text, name), as_of=DAY).answer


def applications_of(answer) -> list[str]:
    return [row.product for row in answer.stack if row.layer == "application"]


def test_the_fix_names_a_release_and_the_line():
    answer = check(TWO_DATABASES)

    (problem,) = answer.findings
    assert answer.group is Group.ACT_NOW and "PostgreSQL 12 ended on 21 November 2024" in answer.headline
    assert problem.fix.startswith("Move to PostgreSQL 1") and [place.line for place in problem.where] == [2]
    assert [(row.product, row.ended) for row in answer.stack[:2]] == [("Oracle Database 19c", ""), ("PostgreSQL 12", "2024-11-21")]


@pytest.mark.parametrize(
    ("lines", "main"),
    [
        ("topology: availability group\nsoftware: [Exchange Server SE, SQL Server 2022 Enterprise]", "SQL Server 2022"),
        ("topology: DAG\nsoftware: [SQL Server 2019 Express, Exchange Server SE]", "Exchange Server SE"),
        ("cluster: WSFC\napplication: Hyper-V\ndatabase: SQL Server 2019 Express", "Hyper-V"),
        ("cluster: WSFC\nsoftware: [SQL Server 2019 Express, file server]", "file server"),
        ("cluster: WSFC\ninstances: [SQL Server 2019 Express, SQL Server 2022 Enterprise]", "SQL Server 2022"),
    ],
)
def test_the_cluster_is_about_the_application_of_its_design_and_not_about_express(lines, main):
    answer = check(f"{CLUSTER}{lines}\n")

    assert (answer.group, applications_of(answer)[0], len(applications_of(answer))) == (Group.FINE, main, 2)


@pytest.mark.parametrize("lines", ["application: none\ndatabase: {}", "application: {}\ndatabase: none", "database: {}\napplication: none"])
@pytest.mark.parametrize("name", ["SQL Server 2014", "SQL Server 2022"])
def test_none_beside_a_release_changes_nothing(lines, name):
    answer, alone = check(WINDOWS + lines.format(name)), check(f"{WINDOWS}application: {name}")

    assert (answer.group, answer.headline) == (alone.group, alone.headline)


@pytest.mark.parametrize("keys", ["application: {}, database: none", "application: none, database: {}"])
@pytest.mark.parametrize("name", ["SQL Server 2014", "PostgreSQL 12"])
def test_none_beside_the_release_of_a_node_changes_nothing(keys, name):
    answer, alone = (check(f"{WINDOWS}nodes: [{{name: a, {stated.format(name)}}}]") for stated in (keys, "application: {}"))

    assert (answer.group, answer.headline) == (Group.ACT_NOW, alone.headline)


def test_patroni_is_for_postgresql():
    reading = read("os: RHEL 9\nnodes: 3\ncluster: Patroni\nsoftware: [SQL Server 2022, PostgreSQL 17]\n")

    assert reading.deployment.values[WORKLOAD_RELEASE] == "postgresql-17"


def test_its_operating_system_counts():
    answer = check("os: Windows Server 2025\napplication: Exchange Server SE\ndatabase: SQL Server 2017\n")

    assert answer.group is Group.ACT_NOW and "SQL Server 2017 is not supported on Windows Server 2025" in answer.headline


def test_its_extended_support_can_be_stated():
    dag = f"{CLUSTER}topology: DAG\napplication: Exchange Server SE\ndatabase: SQL Server 2016 SP3\n"
    before, after = check(dag), check(f"{dag}workload.extended_support: Extended Security Updates\n")

    assert before.depends_on_purchase and [step.extension.field for step in before.next_steps] == ["workload.extended_support"]
    assert (after.group, after.outlook.bought_offers, after.unchecked_items) == (Group.FINE, ("Extended Security Updates",), ())


def test_its_end_limits_the_yes():
    answer = check(f"{CLUSTER}topology: DAG\nsoftware: [Exchange Server SE, SQL Server 2017 Express]\n")

    assert (answer.until, [step.product for step in answer.next_steps]) == ("2027-10-12", ["SQL Server 2017"])


@pytest.mark.parametrize("line", ["applications: [PostgreSQL 17, MySQL 8.4, Acme 3]", "application: PostgreSQL 17, MySQL 8.4, Acme 3"])
def test_an_unknown_name_in_the_same_line_is_not_lost(line):
    answer = check(f"os: RHEL 9\n{line}\n")

    assert (answer.group, answer.not_understood) == (Group.UNKNOWN, ("Acme 3",))


@pytest.mark.parametrize("words", ["no MySQL 5.7", "was MySQL 5.7", "MySQL 5.7 client", "MySQL 5.7 (removed)"])
def test_only_a_bare_release_counts_as_running(words):
    assert check(f"{WINDOWS}application: SQL Server 2022, {words}\n").group is Group.UNKNOWN


def test_two_keys_with_releases_of_one_product_are_still_a_mistake():
    with pytest.raises(DeploymentFileError, match="conflict"):
        read(f"{WINDOWS}application: SQL Server 2019\ndatabase: SQL Server 2017\n")


def test_a_second_ended_instance_is_a_new_problem_but_an_upgraded_one_is_not():
    def problems(*names):
        return check(f"os: RHEL 9\nsoftware: [Oracle Database 19c, {', '.join(names)}]\n").findings

    one = problems("PostgreSQL 12")

    assert [problem.application for problem in find_new_or_worse(one, problems("PostgreSQL 12", "PostgreSQL 13"))] == ["PostgreSQL 13"]
    assert find_new_or_worse(one, problems("PostgreSQL 13")) == ()


def test_a_starter_file_keeps_it(command, tmp_path):
    (tmp_path / "a.yaml").write_text(TWO_DATABASES)

    written = command("init", "./a.yaml", cwd=tmp_path).stdout

    assert check(written).headline == check(TWO_DATABASES).headline


def test_the_facts_name_it(command, tmp_path):
    (tmp_path / "a.yaml").write_text(TWO_DATABASES)

    printed = command("facts", "a.yaml", cwd=tmp_path).stdout

    assert "\n  PostgreSQL 12 runs\n      a.yaml:2" in printed and "Not recognised" not in printed


@pytest.mark.system("follows a system over time")
def test_a_timeline_has_its_end(command, tmp_path):
    (tmp_path / "a.yaml").write_text("os: RHEL 9\nsoftware: [SQL Server 2022, PostgreSQL 16]\n")

    printed = " ".join(command("timeline", "a.yaml", "--as-of", DAY, cwd=tmp_path).stdout.split())

    assert "Support for PostgreSQL 16 will end on 9 November 2028" in printed


INVENTORY = """\
Server,Cluster,Operating System,Application,Database
ex1,dag,Windows Server 2019,Exchange Server SE,SQL Server 2019 Express
ex2,dag,Windows Server 2019,Exchange Server SE,SQL Server 2019 Express
hv1,hosts,Windows Server 2019,Hyper-V,SQL Server 2019 Express
hv2,hosts,Windows Server 2019,Hyper-V,SQL Server 2019 Express
db1,,Windows Server 2022,PostgreSQL 12,SQL Server 2022
"""
ROWS = """\
Server,Cluster,Operating System,Software
fs1,files,Windows Server 2019,file server
fs1,files,Windows Server 2019,SQL Server 2019 Express
fs2,files,Windows Server 2019,file server
erp,,RHEL 8.10,SAP NetWeaver 7.5
erp,,RHEL 8.10,Oracle Database 12.2
db1,,Windows Server 2019,SQL Server 2014
"""


@pytest.mark.system("judges fleets")
@pytest.mark.parametrize(
    ("text", "tally"),
    [(INVENTORY, "Act now: 1. Ends soon: 0. Unknown: 0. Fine: 2."), (ROWS, "Act now: 2. Ends soon: 0. Unknown: 0. Fine: 1.")],
)
def test_an_inventory_has_no_alarm_for_express_and_hides_no_database(command, tmp_path, text, tally):
    (tmp_path / "a.csv").write_text(text)

    assert tally in command("fleet", "check", "a.csv", "--as-of", DAY, cwd=tmp_path).stdout


@pytest.mark.system("plans for a fleet")
def test_a_fleet_has_a_task_for_it(command, tmp_path):
    (tmp_path / "a.csv").write_text(INVENTORY)

    printed = command("fleet", "plan", "a.csv", "--as-of", DAY, cwd=tmp_path).stdout

    assert "Upgrade PostgreSQL 12 to PostgreSQL 1" in printed


@pytest.mark.system("compares two fleets")
def test_a_second_ended_product_fails_the_gate_of_a_difference(command, tmp_path):
    (tmp_path / "old.csv").write_text(ROWS)
    (tmp_path / "new.csv").write_text(f"{ROWS}db1,,Windows Server 2019,MySQL 5.7\n")

    run = command("fleet", "diff", "old.csv", "new.csv", "--fail-on", "act-now", "--as-of", DAY, cwd=tmp_path)

    assert run.returncode == 10 and "With a new or worse problem: db1." in run.stdout


def test_beside_named_instances_it_has_one_row():
    files = {file.name: file.read_text() for file in (INPUTS / "mixed" / "two-instances").iterdir()}
    files["pg.txt"] = "[root@node1 ~]# postgres --version\npostgres (PostgreSQL) 12.4\n"

    answer = ADVISOR.check(read_files(files), as_of=DAY).answer

    assert sorted(applications_of(answer)) == ["PostgreSQL 12", "SQL Server 2014 SP3, instance OLD", "SQL Server 2019, instance NEW"]


@pytest.mark.parametrize(
    "names",
    [
        "SQL Server 2019, SQL Server 2014",
        "SQL Server 2016 SP3, SQL Server 2016 SP1",
        "SQL Server 2019 Standard, SQL Server 2019 Express",
        "Exchange 2019, Exchange SE",
    ],
)
def test_exported_values_keep_a_second_instance(names):
    reading = read(f"{WINDOWS}software: [{names}]\n")

    answer = ADVISOR.check(values_from(reading.deployment), as_of=DAY).answer

    assert len(applications_of(answer)) == 2
    assert applications_of(answer) == applications_of(ADVISOR.check(reading, as_of=DAY).answer)


@pytest.mark.system("makes a plan")
def test_a_plan_quotes_each_of_its_problems():
    facts = {"os": "Windows Server 2022", "software": ["Exchange Server SE", "SQL Server 2016"]}

    printed = plan_upgrade(ADVISOR, facts, as_of=DAY).render(width=1000)

    assert "SQL Server 2016 is not supported on Windows Server 2022." in printed and "SQL Server 2016 ended on 14 July 2026" in printed


@pytest.mark.system("judges a fleet")
@pytest.mark.parametrize(
    "table",
    [
        "Server,OS,Software 1,Software 2\na,RHEL 9,SAP HANA 2.0 SPS 08,SAP HANA 2.0 SPS 06\n",
        "Server,OS,Cluster,Software\na,RHEL 9,,SAP HANA 2.0 SPS 08\na,RHEL 9,,SAP HANA 2.0 SPS 06\nb,RHEL 9,c,\nd,RHEL 9,c,\n",
    ],
    ids=["columns", "rows"],
)
def test_two_service_packs_on_one_machine_are_two_instances(command, tmp_path, table):
    (tmp_path / "a.csv").write_text(table)

    assert "SPS 06 ended on 31 December 2023" in command("fleet", "check", "a.csv", "--as-of", DAY, cwd=tmp_path).stdout
