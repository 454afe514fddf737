"""A program beside the main application has steps of its own, and options and changes can aim at it.

`tests/sweeps/test_pairs.py` has the law for all pairs of products.
"""

import json
from functools import cache

import pytest

from console_in_process import console_in_process
from supportable import Advisor, check_change, plan_upgrade, read_files
from supportable.change.plan_request.requested import read_request
from supportable.errors import UsageError
from supportable.mcp.tools import Tools
from supportable.plan import apply, make
from supportable.plan.model.option_values import parse_field_values
from supportable.plan.output.formats import FORMATS
from supportable.plan.schedule.due import own_deadline
from supportable.plan.stages.request import Request
from supportable.serve.use_cases.plan_options import list_plan_options, read_targets

pytestmark = pytest.mark.system("makes plans")

DAY = "2027-01-05"
ADVISOR = Advisor()
TWO_INSTANCES = """\
os: Windows Server {}
topology: failover cluster instance
cluster: {{service: Windows Failover Clustering, witness: disk, storage: iSCSI}}
instances: [SQL Server 2016 SP3 Enterprise, SQL Server 2017 Enterprise]
nodes: 2
"""
TWO_DATABASES = "os: RHEL 7.9\ncluster: {service: Pacemaker, fencing_enabled: yes}\ndatabases: [PostgreSQL 12, MariaDB 10.11]\nnodes: 2\n"
SERVER = "os: RHEL 9\ncluster: none\nsoftware: [SQL Server 2022, MySQL 5.7]\n"
WITNESS = "os: Windows Server {}\ncluster: WSFC\nwitness: file share\nnodes: 2\napplication: file server\nwitness OS: Windows Server {}\n"


def read(text: str):
    return read_files({"a.yaml": text})


@cache
def plan(text: str, **options):
    return plan_upgrade(ADVISOR, read(text), as_of=DAY, **options)


def list_work(text: str, **options) -> list[tuple[str | None, str]]:
    advice = plan(text, **options).plain()["advice"]
    return [(phase["by"], step["title"]) for phase in advice["phases"] or advice["meanwhile"] for step in phase["steps"]]


def test_a_second_instance_has_its_own_deadline_and_the_procedure_of_the_cluster():
    text = TWO_INSTANCES.format(2019)

    assert list_work(text) == [
        (None, "Upgrade to SQL Server 2025"),
        ("2027-10-12", "Upgrade SQL Server 2017 Enterprise to SQL Server 2025 Enterprise"),
        ("2029-01-09", "Build a new cluster on Windows Server 2025 to replace both nodes, and migrate"),
    ]
    first, second, _ = plan(text).steps
    assert "until 12 October 2027" in first.after and "the passive ones first" in second.how and plan(text).target_met


@pytest.mark.parametrize("form", FORMATS)
def test_every_format_has_the_step(form):
    printed = plan(TWO_INSTANCES.format(2019)).render(form, width=1000)

    assert "pgrade SQL Server 2017 Enterprise" in printed.replace("\r\n ", "")


def test_json_does_not_give_its_release_to_the_main_application():
    (step,) = plan(TWO_INSTANCES.format(2019)).plain()["advice"]["phases"][1]["steps"]

    assert (step["field"], step["items"], step["values"]) == ("programs", ["SQL Server 2017 Enterprise"], ["SQL Server 2025 Enterprise"])


def test_its_step_precedes_a_system_on_which_it_does_not_run():
    upgrade, building, migration = plan(TWO_INSTANCES.format(2016)).steps

    assert upgrade.title == "Upgrade SQL Server 2017 Enterprise to SQL Server 2022 Enterprise"
    assert upgrade.reason == "SQL Server 2017 is not supported on Windows Server 2025. Its support ends on 12 October 2027."
    assert building.title.startswith("Build") and "also runs SQL Server 2022 Enterprise" in " ".join(migration.checklist.warnings)


def test_a_target_that_needs_the_new_system_is_installed_there():
    text = "os: Windows Server 2012 R2\ncluster: WSFC\nnodes: 2\napplication: file server\ndatabase: SQL Server 2012 Express\n"

    building, migration, cutover = plan(text).steps

    assert migration.title == "Migrate SQL Server 2012 Express to SQL Server 2025 Express on the new system"
    assert "needs the new operating system" in migration.reason and not (building.after or migration.after)
    assert cutover.title == "Migrate to the new cluster" and plan(text).target_met


def test_a_step_that_joins_a_move_which_was_brought_forward_keeps_the_true_end():
    """The plan expires with the hosts' release, before RHEL 8 ends. No release of SQL Server runs on both RHEL 8 and 10."""
    text = "os: RHEL 8.10\ncluster: Patroni\nnodes: 3\nhypervisor: vSphere 8\napplication: PostgreSQL 18\ndatabase: SQL Server 2022\n"

    planned = make.plan(read(text), Request(allow={"nodes.os.release": ("rhel-10",)}, reasons=False), ADVISOR.question(DAY, DAY))

    move = planned.advice.phases[-1]
    assert move.steps[-2].program and (move.due.day, own_deadline(move.due).day) == ("2028-08-12", "2029-05-31")


def test_a_problem_that_the_new_system_cures_needs_no_upgrade_before_the_end():
    *_, last = list_work(TWO_DATABASES, want="os=RHEL 9")

    assert last == ("2028-02-16", "Upgrade MariaDB 10.11 to MariaDB 11.4")


def test_a_program_that_fails_on_the_system_brings_its_replacement_forward():
    text = "os: RHEL 8.10\ncluster: Patroni\nnodes: 3\nsoftware: [PostgreSQL 18{}]\n"

    (due, title), (due_with_program, same_title) = (list_work(text.format(program))[0] for program in ("", ", SQL Server 2025"))

    assert (due, due_with_program) == ("2029-05-31", None) and title == same_title


def test_the_plan_avoids_a_system_on_which_a_kept_program_does_not_run():
    text = "os: Windows Server 2019\ncluster: none\napplication: Exchange Server SE\ndatabase: SQL Server 2017\n"

    assert plan(text).answer.stack[-1].product == "Windows Server 2025"
    assert plan(text, keep="SQL Server").answer.stack[-1].product == "Windows Server 2022" and plan(text, keep="SQL Server").target_met


def test_each_release_on_the_way_is_a_step():
    assert list_work(SERVER) == [(None, "Upgrade MySQL 5.7 to MySQL 8.0"), (None, "Upgrade MySQL 8.0 to MySQL 8.4")]
    assert plan(SERVER).target_met and not plan(SERVER).plain()["met"]


def test_it_has_its_steps_although_the_rest_has_no_plan():
    text = "os: RHEL 7.9\ncluster: none\nsoftware: [Oracle 19c, PostgreSQL 12]\n"

    assert list_work(text, keep="os") == [(None, "Upgrade PostgreSQL 12 to PostgreSQL 15")] and plan(text, keep="os").target_met is False


@pytest.mark.parametrize(("nodes", "witness", "due"), [(2025, 2019, "2029-01-09"), (2025, "2012 R2", None), (2016, "2012 R2", None)])
def test_a_witness_has_a_step(nodes, witness, due):
    text = WITNESS.format(nodes, witness)

    assert (due, f"Upgrade the witness from Windows Server {witness} to Windows Server 2025") in list_work(text)
    assert plan(text).target_met and "also runs" not in plan(text).render()


@pytest.mark.parametrize(("line", "name"), [("software: [Acme 3]", "Acme 3"), ("notes: MySQL 5.7 for the shop", "MySQL 5.7")])
@pytest.mark.parametrize("release", [13, 18])
def test_a_program_that_may_have_ended_is_excepted_from_the_result(line, name, release):
    printed = plan(f"os: RHEL 9\ncluster: none\napplication: PostgreSQL {release}\n{line}\n").render(width=1000)

    assert f"Apart from {name}, " in printed and "No known problem" not in printed and "No change is needed" not in printed


@pytest.mark.parametrize("option", [{"want": "application=MySQL 9.7"}, {"want": "MySQL=9.7"}, {"allow": "workload.release=mysql-9.7"}])
def test_a_limit_aims_at_the_program_that_it_names(option):
    planned = plan(SERVER, **option)

    assert [row.product for row in planned.answer.stack[:2]] == ["SQL Server 2022", "MySQL 9.7"] and planned.target_met


@pytest.mark.parametrize("text", [SERVER, SERVER.replace("cluster: none\n", "")])
def test_a_kept_program_keeps_its_problem(text):
    kept = plan(text, keep="MySQL")

    assert not kept.steps and kept.target_met is False and "You asked for: no change to MySQL." in kept.render()


def test_a_wanted_release_that_has_ended_is_named():
    planned = plan(SERVER, want="MySQL=8.0")

    assert planned.target_met is False and "MySQL 8.0 ended on 30 April 2026. This plan therefore" in planned.render(width=1000)


def test_a_limit_on_the_application_holds_for_its_other_instance():
    work = list_work(TWO_INSTANCES.format(2019), want="application=2022")

    assert work[1] == ("2027-10-12", "Upgrade SQL Server 2017 Enterprise to SQL Server 2022 Enterprise")


def test_the_form_offers_its_releases():
    deployment = read(SERVER).deployment

    (choice,) = (option for option in list_plan_options(deployment, DAY) if option.name == "program")

    assert "MySQL 8.4" in choice.choices and read_targets({"program": "MySQL 8.4"}, deployment, DAY) == {"MySQL": ("MySQL 8.4",)}


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("software: [SQL Server 2017, MySQL 8.0]  # MySQL 8.0", "software: [SQL Server 2025, MySQL 8.4]  # MySQL 8.0"),
        ("software:\n  - MySQL 8.0\n  - 'SQL Server 2017'", "software:\n  - MySQL 8.4\n  - 'SQL Server 2025'"),
        ("application: SQL Server 2017, Standard Edition; MySQL 8.0", 'application: "SQL Server 2025 Standard; MySQL 8.4"'),
        ("application: SQL Server 2022\ndatabase: MySQL 8.0", "application: SQL Server 2022\ndatabase: MySQL 8.4"),
    ],
)
def test_applying_the_plan_rewrites_the_names(tmp_path, old, new):
    path = tmp_path / "a.yaml"
    path.write_text(f"os: Windows Server 2022\ncluster: none\n{old}\n")

    planned = make.plan([path], Request(reasons=False), ADVISOR.question(DAY))

    assert apply.apply_to_file(planned, path).new == f"os: Windows Server 2022\ncluster: none\n{new}\n"


@pytest.mark.parametrize("words", ["MySQL 8.4", "application=MySQL 8.4", "workload.release=mysql-8.4"])
def test_a_change_replaces_the_program_that_it_names(words):
    changed = check_change(ADVISOR, read(SERVER), words, as_of=DAY)

    assert [row.product for row in changed.answer.stack[:2]] == ["SQL Server 2022", "MySQL 8.4"]
    assert changed.headline == "Supported until 30 April 2032, but only by way of MySQL 8.0"


def test_a_change_needs_a_release():
    with pytest.raises(UsageError, match="names no release"):
        check_change(ADVISOR, read(SERVER), "MySQL", as_of=DAY)


def test_a_change_of_the_system_is_checked_with_all_programs():
    changed = json.loads(check_change(ADVISOR, read(TWO_INSTANCES.format(2019)), "Windows Server 2025", as_of=DAY).render("json"))["change"]

    assert any("SQL Server 2017 is not supported" in problem["text"] for problem in changed["new_problems"])
    assert any(title.startswith("Upgrade SQL Server 2017 Enterprise") for title in changed["also_needed"])


def test_a_program_with_only_dates_gets_a_target_and_a_date():
    text = "os: Windows Server 2022\ncluster: none\nsoftware: [SQL Server 2022, .NET 6, .NET 6.0.36, Node.js 22]\n"

    assert list_work(text) == [(None, "Upgrade .NET 6 to .NET 10"), ("2027-04-30", "Upgrade Node.js 22 to Node.js 26")]
    assert plan(text).target_met and not any(step.checklist.do or step.guide for step in plan(text).steps)


def test_a_package_of_the_distribution_stays_one():
    text = "os: RHEL 8.10\ncluster: none\nsoftware: [SQL Server 2022, nginx 1.14 (distribution's package)]\n"

    assert list_work(text)[0] == (None, "Upgrade nginx 1.14 (distribution's package) to nginx 1.24 (distribution's package)")


@pytest.mark.parametrize(
    ("lines", "old", "new"),
    [
        ("os: Windows Server 2022\ncluster: none\napplication: {}", "Tomcat 8.5", "Apache Tomcat 10.1"),
        ("os: {}", "FortiOS 7.0", "FortiOS 7.6"),
    ],
)
def test_the_only_program_is_planned_and_changed_like_any_other(tmp_path, lines, old, new):
    text, path = f"deployment: a\n{lines}\n", tmp_path / "a.yaml"
    path.write_text(text.format(old))
    reading = read(text.format(old))

    want = parse_field_values([f"application={new}"], (), "--want", reading.deployment)
    planned = make.plan([path], Request(want=want, reasons=False), ADVISOR.question(DAY))

    assert apply.apply_to_file(planned, path).new == text.format(new) and planned.target_met
    assert [problem.application for problem in check_change(ADVISOR, reading, new, as_of=DAY).comparison.fixed] == [old]


@pytest.mark.parametrize(
    ("words", "releases"),
    [
        ("Upgrade MySQL to 9.7", ["PostgreSQL 18", "MySQL 9.7"]),
        ("Upgrade PostgreSQL to 19 and MySQL to 8.4", ["PostgreSQL 19", "MySQL 8.4"]),
        ("Upgrade to PostgreSQL 19 and MySQL 8.4", ["PostgreSQL 19", "MySQL 8.4"]),
        ("Nothing later than MySQL 8.4", ["PostgreSQL 18", "MySQL 8.4"]),
        ("Keep MySQL 8.0", ["PostgreSQL 18", "MySQL 8.0"]),
    ],
)
def test_a_request_in_words_aims_at_the_program_that_it_names(words, releases):
    question = ADVISOR.question(DAY)
    requested = read_request(f"PostgreSQL 18 Patroni cluster on RHEL 9, it also runs MySQL 8.0. {words}", question)

    planned = requested.plan(requested.reading, Request(reasons=False), question)

    assert not planned.unclear and [row.product for row in planned.advice.last.stack[:2]] == releases


def test_a_timeline_has_the_end_of_a_program_with_only_dates(command, tmp_path):
    (tmp_path / "a.yaml").write_text("os: Windows Server 2022\nsoftware: [SQL Server 2022, Node.js 22]\n")

    assert "Node.js 22 will end on 30 April 2027" in " ".join(command("timeline", "a.yaml", "--as-of", DAY, cwd=tmp_path).stdout.split())


def test_the_tools_and_the_console_have_the_step(tmp_path):
    facts = {"os": "RHEL 9", "cluster": "none", "software": ["SQL Server 2022", "MySQL 8.0"]}

    assert "Upgrade MySQL 8.0 to MySQL 8.4" in str(Tools(ADVISOR).plan(facts=facts, as_of=DAY)["steps"])
    with console_in_process(tmp_path) as console:
        console.post("/deployments", name="a", facts=facts)
        assert "Upgrade MySQL 8.4 to MySQL 9.7" in str(console.get("/deployments/a/plan", program="MySQL 9.7"))


LAMP = "os: CentOS 7\ncluster: none\napplication: MySQL 8.0\nsoftware: [PHP 7.4{}]\n"


@pytest.mark.parametrize(("origin", "target"), [("", "PHP 8.3 (distribution's package)"), (" (vendor's package)", "PHP 8.6")])
def test_a_program_is_installed_on_the_new_machine_before_the_cutover(origin, target):
    building, installing, cutover = plan(LAMP.format(origin)).steps

    assert f"before the cutover: install {target} in place of PHP 7.4" in installing.title
    assert [step.impact for step in (building, installing, cutover)] == [*["none until the cutover"] * 2, "cutover to the new machine"]


@pytest.mark.parametrize("form", ["text", "markdown", "html", "ics"])
def test_a_step_says_that_only_dates_were_compared(form):
    printed = plan(LAMP.format("")).render(form, width=1000).replace("\r\n ", "")

    assert "were not checked" in printed and "No known end before" in printed and "No known problem" not in printed


def test_a_package_ends_with_its_system_and_does_not_bring_the_move_forward():
    text = "os: Debian 12\ncluster: none\napplication: file server\nsoftware: [PHP 8.2 (distribution's package)]\n"

    assert [due for due, _ in list_work(text)] == ["2028-06-30", "2028-06-30"] and plan(text).target_met


def test_a_kept_program_that_may_have_ended_leaves_the_plan_undecided():
    text = "os: RHEL 9\ncluster: none\napplication: PostgreSQL 13\nsoftware: [PHP 8.0]\n"

    assert "this step can wait" in plan(text).steps[1].reason and plan(text).target_met
    assert plan(text, keep="PHP").steps and plan(text, keep="PHP").target_met is None
