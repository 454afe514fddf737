"""An ended release beside the main application is named with its end: a package, a witness, or words that were not read."""

import pytest

from supportable.advisor import Advisor
from supportable.answer.groups import Group
from supportable.report.system_rows import make_row

DAY = "2027-01-04"
ADVISOR = Advisor()
NOTHING_ELSE = "No other problem was found."
ORACLE = """[root@srv04 ~]# cat /etc/os-release
NAME="Red Hat Enterprise Linux"
ID="rhel"
VERSION_ID="8.10"
[oracle@srv04 ~]$ sqlplus / as sysdba

Connected to:
Oracle Database 19c Enterprise Edition Release 19.0.0.0.0 - Production
Version 19.28.0.0.0

"""
RPM = "[root@srv04 ~]# rpm -qa\n"
DPKG = "[root@srv04 ~]# dpkg -l\nDesired=Unknown/Install/Remove/Purge/Hold\nii  bash 5.1-6 amd64 GNU Bourne Again SHell\n"
POSTGRESQL_12 = "postgresql12-server-12.22-1PGDG.rhel8.x86_64"
GROUP = "application: SQL Server 2019 Enterprise\ntopology: availability group\nos: Windows Server 2019\nnodes: [sql1, sql2]\n"
OLD_WITNESS = "witness: {kind: file share, os: Windows Server 2012 R2}\n"
WITNESS_END = "Windows Server 2012 R2 ended on 10 October 2023 (on the witness)"


@pytest.fixture
def check(tmp_path):
    def answer_for(text: str, name: str = "terminal.txt", day: str = DAY):
        (tmp_path / name).write_text(text)
        return ADVISOR.check(tmp_path / name, as_of=day).answer

    return answer_for


@pytest.mark.parametrize(
    ("packages", "release"),
    [
        (RPM + POSTGRESQL_12, "PostgreSQL 12"),
        (RPM + "mysql-community-server-5.7.44-1.el7.x86_64", "MySQL 5.7"),
        (RPM + "MariaDB-server-10.4.34-1.el8.x86_64", "MariaDB 10.4"),
        (DPKG + "ii  postgresql-12 12.22-1.pgdg22.04+1 amd64 object-relational SQL database", "PostgreSQL 12"),
        (DPKG + "ii  mariadb-server-10.4 1:10.4.34-0 amd64 MariaDB database server", "MariaDB 10.4"),
    ],
)
def test_an_installed_server_beside_the_application_counts(check, packages, release):
    answer = check(f"{ORACLE}{packages}\n")

    cause = make_row(answer).cause
    assert answer.group is Group.ACT_NOW
    assert f"{release} ended on " in cause and cause.endswith(" (installed)")


def test_an_installed_server_counts_from_the_day_after_its_end(check):
    text = f"{ORACLE}{RPM}mssql-server-14.0.3456.2-3.x86_64\n"

    assert not check(text, day="2027-10-12").findings
    assert "SQL Server 2017 ended on 12 October 2027 (installed)" in check(text, day="2027-10-13").findings[0].text


@pytest.mark.parametrize(
    "packages",
    [
        RPM + "postgresql12-12.22-1PGDG.rhel8.x86_64\npostgresql12-libs-12.22-1PGDG.rhel8.x86_64",
        RPM + "postgresql16-server-16.4-1PGDG.rhel8.x86_64",
        DPKG + "ii  postgresql-client-12 12.22-1 amd64 front-end programs",
        DPKG + "rc  postgresql-12 12.22-1 amd64 object-relational SQL database",
    ],
    ids=["client", "current", "client of dpkg", "removed"],
)
def test_other_packages_add_no_line(check, packages):
    answer = check(f"{ORACLE}{packages}\n")

    assert (answer.group, answer.notes) == (Group.FINE, ())


def test_two_installed_servers_hide_no_end(check):
    answer = check(f"{RPM}{POSTGRESQL_12}\nmysql-community-server-5.7.44-1.el7.x86_64\n")

    assert [row.product for row in answer.stack if row.ended] == ["PostgreSQL 12", "MySQL 5.7"]


def test_the_only_installed_server_is_the_application(check):
    answer = check(f"{RPM}{POSTGRESQL_12}\n")

    assert answer.group is Group.ACT_NOW and not any("is installed" in note for note in answer.notes)


def test_an_ended_witness_server_needs_action(check):
    answer = check(GROUP + OLD_WITNESS, "a.yaml")

    assert (answer.group, make_row(answer).cause) == (Group.ACT_NOW, WITNESS_END)
    assert [(row.product, row.ended) for row in answer.stack[-2:]] == [
        ("Windows Server 2019", ""),
        ("Windows Server 2012 R2", "2023-10-10"),
    ]


def test_a_witness_that_ends_before_the_nodes_limits_the_yes(check):
    answer = check(f"{GROUP}witness: {{kind: file share, os: Windows Server 2016}}\n", "a.yaml")

    assert (answer.group, answer.until) == (Group.ENDS_SOON, "2027-01-12")


@pytest.mark.parametrize("system", ["Windows Server 2019", "Windows Server 2022", "Windows 10", "other"])
def test_another_witness_server_adds_no_row(check, system):
    answer = check(f"{GROUP}witness: {{kind: file share, os: {system}}}\n", "a.yaml")

    assert not answer.findings and not any(row.program for row in answer.stack)


@pytest.mark.system("makes plans")
@pytest.mark.parametrize(
    ("name", "text", "note"),
    [("a.yaml", GROUP + OLD_WITNESS, WITNESS_END), ("a.txt", f"{ORACLE}{RPM}{POSTGRESQL_12}\n", "21 November 2024 (installed)")],
    ids=["witness", "package"],
)
def test_a_plan_names_them_too(command, tmp_path, name, text, note):
    (tmp_path / name).write_text(text)

    assert note in " ".join(command("plan", name, "--as-of", DAY, cwd=tmp_path).stdout.split())


@pytest.mark.system("judges a fleet")
def test_a_fleet_names_an_ended_witness_server(command, tmp_path):
    rows = [f"{name}{node},{name},Windows Server 2022,WSFC,Windows Server {name}\n" for name in ("2012 R2", "2019") for node in "ab"]
    (tmp_path / "a.csv").write_text("Name,Cluster,OS,cluster.service,cluster.witness.os.release\n" + "".join(rows))

    text = " ".join(command("fleet", "check", "a.csv", "--as-of", DAY, cwd=tmp_path).stdout.split())

    assert "Act now: 1." in text and "Fine: 1." in text and f"2012 R2 {WITNESS_END}" in text


@pytest.mark.parametrize(
    ("words", "ended"),
    [
        ("for SharePoint 2016", ["SharePoint 2016"]),
        ("with frobnitz and MySQL 5.7", ["MySQL 5.7"]),
        ("with frobnitz, witness on Windows Server 2012 R2", ["Windows Server 2012 R2"]),
        ("with frobnitz, migrated from SQL Server 2012", []),
    ],
)
def test_a_question_says_what_has_ended_among_what_it_set_aside(words, ended):
    answer = ADVISOR.ask(f"SQL Server 2022 Always On on Windows Server 2022 {words}", as_of=DAY).answer

    assert answer.group is not Group.FINE and [row.product for row in answer.stack if row.ended] == ended
    assert all(name in answer.headline for name in ended) and (NOTHING_ELSE in answer.notes) == (not ended)


def test_an_ended_release_in_a_note_hides_no_unread_key(check):
    answer = check(f"{GROUP}frobnitz: yes\nnotes: also runs SharePoint 2016\n", "a.yaml")

    assert "SharePoint 2016" in answer.headline and "`frobnitz`" in answer.unchecked_items and NOTHING_ELSE not in answer.notes
