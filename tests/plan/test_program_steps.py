"""An administrator can follow the steps for programs that have only end dates."""

import re
from functools import cache
from itertools import chain

import pytest

from supportable import Advisor, plan_upgrade, read_files
from supportable.facts.field_names import WORKLOAD_PRODUCT
from supportable.facts.fields import FIELDS
from supportable.plan import make
from supportable.plan.schedule.due import Now
from supportable.plan.stages.request import Request
from supportable.products.catalogue import find_release, find_role, load_table_of
from supportable.products.requirements import list_warnings
from supportable.program_dates.loading import load_requirements

pytestmark = pytest.mark.system("makes plans")

DAY = "2027-01-08"
ADVISOR = Advisor()


@cache
def plan(system: str, programs: str, more: str = "nodes: 1", **options):
    text = f"os: {system}\n{more}\nsoftware: [{programs}]\n"
    return plan_upgrade(ADVISOR, read_files({"a.yaml": text}), as_of=DAY, known=DAY, **options)


def list_steps(result, words: str):
    return [step for step in result.steps if words in step.title]


@pytest.mark.parametrize(
    ("old", "new", "stops"),
    [
        ("MongoDB 5.0.14", "MongoDB 8.0", "6.0 and 7.0"),
        ("MongoDB 6", "MongoDB 8.0", "7.0"),
        ("MongoDB 7.0", "MongoDB 8.0", None),
        ("Kibana 7.10", "Kibana 9.1", "7.17 and 8.19"),
        ("Elasticsearch 7.17.9", "Elasticsearch 8.19", None),
        ("RabbitMQ 3.9", "RabbitMQ 4.1", "3.10, 3.11, 3.12 and 3.13"),
    ],
)
def test_the_required_stops_are_those_between_two_releases(old, new, stops):
    warnings = [warning for warning in list_warnings(find_release(old), find_release(new)) if "reindex" not in warning.lower()]

    assert [f"through {stops} first" in warning for warning in warnings] == ([True] if stops else [])


def test_each_product_of_the_requirements_exists():
    data = load_requirements()
    for product in (*data["paths"], *data["warnings"], *data["installed_beside"], *chain(*data["runs_on"].values())):
        assert product in load_table_of(product).products
    for product in chain(*data["categories"].values()):
        assert product in load_table_of(product).products or product in FIELDS[WORKLOAD_PRODUCT].values
    assert set(chain(*data["runtimes"].values())) <= set(data["categories"]["runtime"])


@pytest.mark.parametrize(("program", "words"), [("GitLab 15.4", "upgrade stop"), ("Kafka 2.8", "KRaft"), ("Zabbix 4.0", "in between")])
def test_a_long_jump_points_to_the_vendors_path(program, words):
    assert words in plan("Windows Server 2025", program).steps[0].how


@pytest.mark.parametrize("system", ["Ubuntu 18.04", "Ubuntu 20.04"])
def test_programs_pass_over_the_stops_of_a_system(system):
    result = plan(system, "PHP 7.2, nginx 1.18", in_place=True)
    due_now = [step["title"] for step in result.plain()["advice"]["phases"][0]["steps"]]

    assert "Ubuntu 24.04" in due_now[-3] and all("(distribution's package)" in title for title in due_now[-2:])
    results = [step.after.replace("No end is announced for nginx 1.30", "") for step in result.steps if step.after]  # The last target.
    results = [re.sub(r"(?<=\d{4}) \(.*\)", "", text) for text in results]  # What ends on a result's day is no problem.
    assert not any("PHP" in text or "nginx" in text for text in results)


def test_no_program_is_upgraded_to_the_release_that_it_has():
    (step,) = list_steps(plan("Ubuntu 20.04", "nginx 1.18", want="os=Ubuntu 22.04"), "nginx")

    assert step.title.count("1.18") == 1 and "Upgrade" not in step.title


def test_a_target_that_ends_early_is_followed_by_the_next():
    first, second = plan("Windows Server 2025", "Kibana 7.17").steps

    assert "Kibana 8" in first.title and "Kibana 9" in second.title


@pytest.mark.parametrize(
    "case",
    [
        ("Ubuntu 18.04", "MySQL 5.7, Tomcat 8.5"),
        ("Ubuntu 16.04", "Redis 3.0"),
        ("RHEL 7.9", "Tomcat 7"),
        ("Windows Server 2012 R2", "SQL Server 2014 Express", "nodes: 1\napplication: file server"),
    ],
)
def test_without_a_supported_way_in_place_the_machine_is_replaced(case):
    result = plan(*case)

    assert result.target_met and list_steps(result, "Build a new machine") and not list_steps(result, "Upgrade the machine")
    assert not list_steps(plan(*case, in_place=True), "Build a new machine")


@pytest.mark.parametrize(("system", "programs"), [("CentOS 7", "WordPress 6.1"), ("Windows Server 2025", "WordPress 6.1, PHP 7.4")])
def test_a_program_out_of_active_support_follows_a_change_around_it(system, programs):
    assert len(list_steps(plan(system, programs), "WordPress 7")) == 1
    assert not list_steps(plan(system, programs, keep="WordPress"), "WordPress 7")


def test_a_program_out_of_active_support_alone_needs_no_step():
    assert not plan("Windows Server 2025", "WordPress 6.1").steps


@pytest.mark.parametrize("program", ["Python 3.8", "Ruby 2.7", "Perl 5.26"])
def test_the_systems_own_interpreter_stays(program):
    step, on_windows = plan("RHEL 9", program).steps[0], plan("Windows Server 2025", program).steps[0]

    assert step.title.startswith("Install") and "beside" in step.how and "beside" not in on_windows.how
    assert "distribution's package" in step.title or program.startswith("Perl")  # We have no dates for its packages.


def test_a_cutover_names_what_has_no_step_and_moves_nothing_that_comes_with_the_system():
    cutover = plan("Windows Server 2012", "SQL Server 2012, .NET Framework 4.6.1, IIS 8.0, Tomcat 7, Acme 3").steps[-1].how

    assert "also runs Acme 3." in cutover and "IIS" in cutover
    assert "in place of .NET Framework 4.6.1" in cutover
    assert not any(name in cutover for name in ("IIS 8", "Tomcat"))


def test_a_system_with_programs_is_not_assumed_to_have_no_application():
    assert "such as a database" not in plan("Debian 12", "MongoDB 5.0, Node.js 16").render(width=500)


def test_a_new_cluster_that_does_not_get_the_newest_system_says_how_to_get_that():
    case = ("Rocky Linux 8", "PostgreSQL 13", "nodes: 3\ncluster: Pacemaker")

    assert "--allow nodes.os.release=rocky-linux-10" in plan(*case).render(width=500)
    assert list_steps(plan(*case, allow="nodes.os.release=rocky-linux-10"), "Rocky Linux 10")


def test_a_chart_says_what_was_not_checked():
    assert "Only end dates" in plan("Windows Server 2025", "PHP 7.4").render("mermaid")


def test_a_kept_runtime_says_why_its_server_has_no_step():
    assert "needs Java 17" in plan("Windows Server 2025", "Tomcat 8.5, Zulu 8", keep="Zulu").render(width=500)


def test_a_java_of_any_vendor_is_not_sent_to_one():
    assert "from Oracle" not in plan("Windows Server 2025", "Java 7").steps[0].how


def test_what_may_be_a_package_goes_to_a_package_that_outlasts_it():
    assert "nginx 1.24 (distribution's package)" in plan("RHEL 8", "nginx 1.20").steps[0].title
    assert "distribution" not in plan("RHEL 8", "nginx 1.21").steps[0].title  # Red Hat never had it.


def test_a_vendors_target_is_a_stable_release():
    assert plan("Windows Server 2025", "nginx 1.20").steps[0].title.endswith("nginx 1.30")


@pytest.mark.parametrize(("program", "has_stops"), [("Elasticsearch 6.8", True), ("GitLab 15.4", True), ("Elasticsearch 7.17", False)])
def test_the_stops_on_the_way_to_a_new_machine_are_made_on_a_copy(program, has_stops):
    result = plan("CentOS 7", program)
    step = list_steps(result, f"in place of {program}")[0]

    assert ("scratch machine" in step.how) == has_stops
    assert step.impact == "none until the cutover"
    assert ("Reindex" in step.how) == program.startswith("Elasticsearch")


def test_a_new_database_cluster_is_tested_once_it_has_a_standby_and_leaves_the_address_alone():
    result = plan("RHEL 7", "", "nodes: 2\ncluster: Pacemaker\nworkload: PostgreSQL 11\ntopology: streaming replication")
    building, migration = result.steps[0].how, result.steps[-1].how

    assert "address" in building and "test a failover" not in building
    assert migration.index("standbys") < migration.index("test a failover") < migration.index("At the cutover")
    assert "roles" in migration


def test_a_part_of_windows_needs_no_move_and_is_no_exception():
    text = plan("Windows Server 2012", "SQL Server 2012, PowerShell 5.1").render(width=500)

    assert text.partition("  1. ")[2].count("PowerShell") == 1 and "its own release in place of PowerShell 5.1" in text
    assert list_steps(plan("Windows Server 2025", "PowerShell 7.2"), "PowerShell 7.6")
    assert find_role("PowerShell") is None  # It may be one that has ended.


@pytest.mark.parametrize(("release", "is_packaged"), [("10.11", True), ("12.3", False)])
def test_a_database_that_the_distribution_lacks_needs_the_vendors_repository(release, is_packaged):
    result = plan("Debian 10", "MariaDB 10.3, PHP 7.3", want=f"workload.release=mariadb-{release}")

    assert ("vendor's repository" in list_steps(result, f"MariaDB {release}")[0].how) != is_packaged


def test_a_database_that_is_upgraded_in_place_needs_the_vendors_repository_too():
    assert "vendor's repository" in plan("Debian 13", "PostgreSQL 13").steps[0].how


def test_programs_with_stops_get_a_new_machine_and_no_way_in_place():
    result = plan("Ubuntu 20.04", "MongoDB 4.4, RabbitMQ 3.8")
    text = result.render(width=500)

    assert result.steps[0].title.startswith("Build") and "Upgrade the machine" not in text and "`check`" in text


def test_an_upgrade_in_place_names_the_programs_that_it_may_break():
    result = plan("Ubuntu 20.04", "MongoDB 4.4, Acme 3", in_place=True)

    assert any("MongoDB 4.4" in warning and "Acme 3" in warning for warning in result.steps[0].checklist.warnings)
    assert "scratch machine" in list_steps(result, "MongoDB")[0].how


@pytest.mark.parametrize("system", ["Debian 10", "Debian 13"])
def test_runtimes_and_databases_come_before_applications_which_are_checked_first(system):
    steps = plan(system, "Nextcloud 20, MariaDB 10.3, nginx 1.14, PHP 7.3").steps
    order = [name for step in steps for name in ("PHP", "nginx", "Nextcloud") if name in step.title]
    check = steps[0].checklist.warnings[0]

    assert order[:3] == ["PHP", "nginx", "Nextcloud"]
    assert "MariaDB" in " ".join((steps[0].title, *steps[0].checklist.do))
    assert all(name in check for name in ("Nextcloud", "PHP", "MariaDB")) and "nginx" not in check


@pytest.mark.parametrize(("system", "is_short_lived"), [("Windows Server 2025", True), ("RHEL 8", False)])
def test_a_result_does_not_promise_that_a_release_without_an_end_lasts(system, is_short_lived):
    assert ("No end is announced for nginx" in plan(system, "nginx 1.20").steps[0].after) == is_short_lived


def test_a_simple_program_raises_no_question_of_new_machines_or_stops():
    (step,) = plan("Windows Server 2025", "Node.js 16").steps

    assert step.place is None and "machines" not in step.how and "in between" not in step.how


def test_a_server_with_zookeeper_is_no_cluster():
    result = plan("RHEL 8", "Kafka 2.8, ZooKeeper 3.5")

    assert list_steps(result, "ZooKeeper") and not list_steps(result, "cluster")


def test_a_move_from_centos_to_rhel_names_the_subscription():
    assert "subscription" in plan("CentOS 7", "WordPress 6.1").steps[0].how


@pytest.mark.parametrize(("release", "has_ended"), [("3.4.20", True), ("3.6", False)])
def test_a_new_cluster_gets_no_store_that_has_ended(release, has_ended):
    cluster = f"nodes: 3\napplication: PostgreSQL 13\ncluster: {{service: Patroni, configuration_store: etcd {release}}}"

    assert ("etcd 3.4" in plan("Ubuntu 20.04", "", cluster).steps[0].how) == has_ended


@pytest.mark.parametrize("others", ["nginx 1.18, PHP 7.4", "Apache HTTP Server 2.4"])
def test_nothing_is_installed_on_an_ended_system_that_is_replaced_at_the_same_time(others):
    first, *_ = plan("Ubuntu 20.04", f"MySQL 8.0, {others}").steps

    assert first.title.startswith("Build a new machine")


def test_an_only_application_is_not_installed_on_an_ended_system_either():
    moved, in_place = (plan("Ubuntu 20.04", "", "nodes: 1\napplication: MySQL 8.0", in_place=kept) for kept in (False, True))

    assert moved.steps[0].title.startswith("Build a new machine") and "MySQL 8.4" in moved.steps[1].title
    assert not list_steps(in_place, "new machine")


@pytest.mark.parametrize(
    ("programs", "application", "is_due_now"),
    [
        ("Zabbix 6.0, PHP 8.2, Grafana 10.4", "Zabbix", True),
        ("Zabbix 6.0, Node.js 18", "Zabbix", False),  # It does not run on that.
        ("Zabbix 7.0, PHP 8.2", "Zabbix", False),  # It has years left.
    ],
)
def test_an_application_that_ends_soon_is_upgraded_with_its_runtime(programs, application, is_due_now):
    reading = read_files({"a.yaml": f"os: Debian 12\nnodes: 1\nsoftware: [{programs}]\n"})
    first, *_ = make.plan(reading, Request(reasons=False), ADVISOR.question(DAY, DAY)).advice.phases

    assert isinstance(first.due, Now)
    assert any(application in step.program.old.name for step in first.steps) is is_due_now


def test_a_vendors_build_names_the_distributions_package_as_the_alternative():
    assert "its own package of PostgreSQL 16" in plan("RHEL 8", "PostgreSQL 12").steps[0].how
    assert "its own package" not in plan("Debian 12", "Node.js 20").steps[0].how  # Debian's is older.


def test_a_distant_step_leaves_the_vendors_release_open():
    soon, distant = (plan("Windows Server 2025", program).steps[0] for program in ("PHP 7.4", "PHP 8.4"))

    assert "current then" in distant.title and "current then" not in soon.title


@pytest.mark.parametrize(("new", "is_complete"), [("RabbitMQ 4.0", True), ("RabbitMQ 4.4", False)])
def test_stops_do_not_look_complete_beyond_their_source(new, is_complete):
    warnings = " ".join(list_warnings(find_release("RabbitMQ 3.12"), find_release(new)))

    assert ("at least" in warnings) != is_complete and ("later releases" in warnings) != is_complete


def test_each_major_step_of_a_data_store_has_its_warnings():
    result = plan("Windows Server 2025", "Elasticsearch 7.17, Logstash 7.17")
    first, second = list_steps(result, "Elasticsearch")

    assert "6.x" in first.how and "7.x" in second.how and "way back" in first.how and "way back" in second.how
    assert not any("scratch machine" in step.how for step in list_steps(result, "Logstash"))


def test_an_early_end_stands_with_its_step_and_no_later_result_repeats_it():
    result = plan("Ubuntu 24.04", "Node.js 20, RabbitMQ 3.12")
    (queue,) = list_steps(result, "RabbitMQ")

    assert "31 July 2027" in queue.how and "31 July 2027 (RabbitMQ 4.4)" in queue.after
    assert "2027" not in result.render(width=500).partition("Ubuntu 26.04")[2].partition("End dates")[0]


@pytest.mark.parametrize(("program", "words"), [("Tomcat 9", "Tomcat 9.1"), (".NET 8", "Retarget")])
def test_a_step_that_changes_applications_says_how_to_keep_them_running(program, words):
    assert words in plan("Windows Server 2025", program).steps[0].how


@pytest.mark.parametrize(
    ("system", "program", "words"),
    [
        ("CentOS 7", "MariaDB 10.3", ("mariadb-upgrade", "level v3")),
        ("Windows Server 2012 R2", "SQL Server 2014", ("licences cover the new release.", "licences cover the new release of SQL Server")),
        ("Debian 12", "PostgreSQL 13", ("REINDEX", "application=PostgreSQL 18")),
    ],
)
def test_a_database_server_is_told_what_its_new_releases_need(system, program, words):
    text = " ".join(step.how for step in plan(system, program).steps)

    assert all(word in text for word in words)
