"""A plainly labelled release is a fact, and a yes that rests on it is conditional."""

import random

import pytest

from evidence_samples import PATRONI_LIST
from supportable import Advisor
from supportable.checking.check import interpret_remarks
from supportable.evidence.read import read_files
from supportable.evidence.updating import with_reading
from supportable.report.rendering import render

RELEASE = "workload.release"
LINES = [
    "PostgreSQL version: 13.9",
    "- **PostgreSQL Version**: `13`",
    "| Database | PostgreSQL 13 |",
    "### PostgreSQL version\n\n13.9",
    "PostgreSQL: 13.9 (Ubuntu 13.9-1.pgdg20.04+1)",
    "PostgreSQL: 13 (upgraded from 11)",
    "We upgraded from PostgreSQL 11.\nPostgreSQL version: 13.9",
]


def read(words):
    return read_files({"a.txt": f"{words}\n\n{PATRONI_LIST.decode()}"})


@pytest.mark.parametrize("words", LINES)
def test_a_labelled_release_is_a_fact_with_its_line(words):
    """A damaged line raises no error, and a fact from it still cites the text."""
    fact = read(words).deployment.fact(RELEASE)

    assert (fact.value, fact.sources[0].line) == ("postgresql-13", words.count("\n") + 1)
    rng = random.Random(words)
    for _ in range(10):
        damaged = "".join(rng.choice("():|*-0 \u00e9") if rng.random() < 0.1 else letter for letter in words)
        assert all(source.line <= 3 for source in read(damaged).deployment.fact(RELEASE).sources)


@pytest.mark.parametrize(
    "words",
    [
        "We run PostgreSQL 13.",
        "PostgreSQL: upgraded from 13",
        "Previous PostgreSQL version: 13",
        "From: PostgreSQL 13",
        "To: PostgreSQL 13",
        "Was: PostgreSQL 13",
        "Client: PostgreSQL 13",
        "Subject: PostgreSQL 13",
        "Before the upgrade:\n- OS: Debian 11\n- PostgreSQL: 13",
        "PostgreSQL: 13 -> 17",
        "PostgreSQL: 13 (now 17)",
        "PostgreSQL: 13+",
        "PostgreSQL: 13?",
        "PostgreSQL: 13\nPostgreSQL: 17",
        "Database: SQL Server 2019",
    ],
)
def test_narrative_ranges_other_machines_and_contradicted_lines_are_no_facts(words):
    """They can therefore fail nothing."""
    assert RELEASE not in read(words).deployment.facts


def test_output_outranks_a_line():
    """The two do not disagree, even if the output names a system that no pack knows."""
    for system, expected in (("debian", "debian-12"), ("fedora", None)):
        files = {"a.txt": "Setup\nOS: Ubuntu 18.04\n", "os-release": f'NAME="Linux"\nID={system}\nVERSION_ID="12"\n'}
        assert read_files(files).deployment.node_views()[0].get("nodes.os.release") == expected


def test_a_yes_names_the_lines_and_an_earlier_release_is_not_offered():
    """A sentence about the present is a question, whose consequence is printed once."""
    advisor = Advisor()
    texts = ("PostgreSQL version: 17.4\nOS: Debian 13", "We upgraded from PostgreSQL 13.", "We run PostgreSQL 13.")
    labelled, earlier, present = (advisor.check(read(text), as_of="2026-12-29") for text in texts)

    assert labelled.answer.status == "supported"
    assert "if it is PostgreSQL 17 (a.txt:1) on Debian 13 (a.txt:2)" in labelled.answer.headline
    assert earlier.answer.status == "open" and "13" not in earlier.answer.headline
    assert " ".join(render(present.judgement, "text", full=False).split()).count("If so") == 1


def test_later_output_takes_the_place_of_a_line():
    """The console and cases add evidence to what they have stored."""
    output = read_files({"b.txt": "[root@pg1 ~]# cat /etc/redhat-release\nRed Hat Enterprise Linux release 9.6 (Plow)\n"})
    for earlier in (read("OS: RHEL 7"), read_files({"a.txt": "Setup\nOS: RHEL 7\n"})):
        updated = with_reading(earlier.deployment, output)

        assert {node.values.get("nodes.os.release") for node in updated.nodes} - {None} == {"rhel-9"}
        assert updated.unattributed == ()


def test_confirming_one_line_takes_no_other_away():
    ticket = {"ticket.txt": "- Patroni version: 2.1.4\n- PostgreSQL version: 16\n"}

    for files in (ticket, {**ticket, "reply.yaml": "workload.release: PostgreSQL 16\n"}):
        assert read_files(files).deployment.values["cluster.version"] == "2.1.4"


@pytest.mark.parametrize(
    ("text", "release"),
    [
        ('"Microsoft SQL Server 2022 (64-bit)",""\n"Microsoft SQL Server 2008 Setup Support Files","10.1.2731.0"\n', "sql-server-2022"),
        ("Microsoft SQL Server 2012 Native Client\n", None),
        ("The SQL Server 2019 setup failed on the second node.\n", "sql-server-2019"),
    ],
)
def test_a_part_of_a_product_is_not_offered_as_the_application(text, release):
    mentioned = interpret_remarks(read_files({"list.txt": text})).asides.mentioned

    assert {entry.field: entry.value for entry in mentioned}.get(RELEASE) == release
