"""An ended release that evidence names beside its application is never Fine, and a package, a client or a host raises no alarm."""

import json

import pytest

from supportable import Advisor, read_files

DAY = "2027-01-05"
OS_RELEASE = 'NAME="Ubuntu"\nID=ubuntu\nVERSION_ID="24.04"\n'
MARIADB = "mariadbd  Ver 11.8.3-MariaDB for Linux on x86_64 (MariaDB Server)\n"


def check(text):
    return Advisor().check(read_files({"db.txt": text, "os-release": OS_RELEASE}), as_of=DAY)


def report_with(**other):
    return json.dumps({"databases": [{"name": "MariaDB", "version": "Ver 15.1 Distrib 11.8.3-MariaDB"}, other]})


@pytest.mark.parametrize(
    ("text", "name"),
    [
        (report_with(type="postgres", name="PostgreSQL 13", version="13.9"), "PostgreSQL 13"),
        (report_with(name="MySQL", port=3307, version="5.7.44"), "MySQL 5.7.44"),
        (report_with(name="MariaDB 10.3"), "MariaDB 10.3"),
        ("<DBS><V>Distrib 11.8.3-MariaDB</V><DB><NAME>MySQL</NAME><VERSION>5.7.44</VERSION></DB></DBS>", "MySQL 5.7.44"),
        (f"{MARIADB}Microsoft SQL Server 2014\n", "SQL Server 2014"),
        (f"{MARIADB}\nWe also have postgres 12 on this machine.\n", "postgres 12"),
        (f"{MARIADB}\nSecond database: PostgreSQL 12\n", "PostgreSQL 12"),
        (f"{MARIADB}\nWe run MariaDB 11.8 and PostgreSQL 12 here.\n", "PostgreSQL 12"),
    ],
)
def test_an_ended_release_beside_the_application_is_named(text, name):
    answer = check(text).answer
    assert answer.group == "unknown" and name in answer.headline and answer.stack[0].product.startswith("MariaDB 11.8")


@pytest.mark.parametrize(
    "text",
    [
        report_with(name="PostgreSQL 17"),
        report_with(name="postgresql", version="12+214"),
        report_with(name="Microsoft SQL Server 2012 Native Client"),
        f"{MARIADB}psql (PostgreSQL) 12.4\n",
        f"{MARIADB}postgresql-libs-9.2.24-9.el7.x86_64\nii  php8.3-mysql   8.3.6-0ubuntu0.24.04.5  amd64\n",
        f"{MARIADB}\nWe migrated from MySQL 5.7 and it runs on hana1.\n",
        f"{MARIADB}\nWe use the ODBC driver for SQL Server 2012.\n",
    ],
)
def test_what_is_current_former_or_no_server_changes_nothing(text):
    assert check(text).answer.group == "fine"


def test_of_two_applications_in_words_one_is_asked_about_and_the_other_is_named():
    printed = check("We run MySQL 5.7 and PostgreSQL 12 on it.\n").render(width=1000)
    assert "right that this is" in printed and "MySQL 5.7" in printed and "PostgreSQL 12" in printed
