"""A program that has only end dates is judged where it is the subject of a text, and nowhere else."""

import pytest

from supportable import Advisor
from supportable.answer.groups import Group

ADVISOR = Advisor()


def ask(words):
    return ADVISOR.ask(words, as_of="2027-01-05").answer


@pytest.mark.parametrize(
    ("words", "headline"),
    [
        ("Is Tomcat 8.5 supported?", "Apache Tomcat 8.5 ended on 31 March 2024"),
        ("Is PHP 7.4 supported?", "PHP 7.4 ended on 28 November 2022; a Linux distribution may"),
        ("When does Node.js 22 end?", "Node.js 22 is in support until 30 April 2027"),
        ("Is FortiOS 7.4 still supported?", "FortiOS 7.4 is in support until 11 November 2028"),
        ("Is Java 8 supported?", "if it is Oracle's"),
        ("Tomcat 8.5 and .NET 10 on Windows Server 2022", "Apache Tomcat 8.5 ended on 31 March 2024"),
        ("PHP 7.4 on RHEL 8", "unless it is Red Hat's package"),
        ("SQL Server 2022 on Windows Server 2022. It also runs Veeam 11", "Veeam Backup & Replication 11 ended on"),
    ],
)
def test_the_subject_gets_its_dates(words, headline):
    assert headline in ask(words).headline


@pytest.mark.parametrize("name", ["PHP 8.0", "PostgreSQL 13"])
def test_the_words_that_a_fix_names_say_whose_package_it_is(name):
    assert ask(f"{name} (distribution's package) on RHEL 9").group is Group.FINE
    assert ask(f"{name} (vendor's package) on RHEL 9").group is Group.ACT_NOW


@pytest.mark.parametrize(
    "words",
    [
        "We removed Tomcat 8.5 on Windows Server 2022",
        "No Tomcat 8.5 on Windows Server 2022",
        "Node 2 on RHEL 9",
        "Office 2019 on Exchange SE on Windows Server 2022",
    ],
)
def test_a_name_in_other_wording_is_no_program(words):
    assert [row.product for row in ask(words).stack if row.program and not row.is_only_mentioned] == []
