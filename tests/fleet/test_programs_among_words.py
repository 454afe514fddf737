"""A program that has only end dates is found beside other words, also where the user accepts what has no dates."""

import json

import pytest

from supportable import Advisor, read_files

pytestmark = pytest.mark.system("judges fleets by all packs")

DAY = "2027-01-05"
WINDOWS, UBUNTU = "Windows Server 2022", "Ubuntu 24.04"
MAPPING = """mapping: a
rows: node
key: Server
columns: {Server: nodes.name, OS: {names: operating-systems}, Software: {names: products, others: ignored}}
names: {products: {"Shop on Tomcat 8.5": other}}
"""
LISTS = [
    "Elasticsearch 7.17.18 / Kibana 7.17.18",
    "Tomcat 8.5 and Acme",
    "Acme & Tomcat 8.5",
    "Acme on MySQL 5.7",
    "Veeam Backup & Replication 10 / Acme",
    "Veeam Backup & Replication 10 and MySQL 8.4",
    "Veeam Backup & Replication 13 and MySQL 5.7",
]
MENTIONS = [
    "Acme on Tomcat 8.5",
    "Acme (Tomcat 8.5)",
    "Acme - Apache Tomcat 8.5.100",
    "Acme/Tomcat 8.5",
    "Tomcat 8.5 for the shop",
    "Tomcat 11 PHP 7.2",
    "Acme with .NET 6",
    "Python 3.12/2.7",
    ".NET 10, 6",
    "PHP 8.4 (shop) and 7.4 (wiki)",
    "PostgreSQL 17 and 11",
    "PostgreSQL 17, 11",
    "PostgreSQL 17 and 11 for the archive",
    "PostgreSQL 17 for the shop and 11 for the archive",
    "PostgreSQL 17 and 9.6 legacy",
    "PostgreSQL 17, 11, 250",
    "PHP 8.4 and 7.4 side by side",
    "Acme on Tomcat 11 and 9 in parallel",
    "SQL Server 2022 (prod) and 2012 (archive)",
    "MySQL 8.4/5.7",
    "moved Tomcat 8.5 to 12 new hosts",
    "Acme upgraded from Tomcat 7 to 8.5",
    "Acme on Tomcat 9",  # It ends within 90 days.
    "Veeam Backup & Replication 10 (nightly)",
]
HARMLESS = [
    "Acme on Tomcat 11",
    "Acme on Node.js 22",  # It ends in 115 days.
    "Acme (was Tomcat 8.5)",
    "Tomcat 8.5 (removed)",
    "upgraded Tomcat 8.5 to 11",
    "Acme Plugin for Tomcat 8.5",
    "MongoDB 4.4 client",
    "Acme Backup & Restore 2",
    "Acme on Node 2",
    "Python 3.12/3.13",
    ".NET 10, 6 GB",
    "PHP 8.4, 5.6 GB",
    "Acme on Tomcat 11, 7 of 12 done",
    "Acme on Tomcat 11 for 7 shops",
    "PHP 8.4 and 7.4 (removed)",
]
GROUPS = {
    **{(WINDOWS, text): "act-now" for text in LISTS},
    **{(WINDOWS, text): "unknown" for text in MENTIONS},
    **{(WINDOWS, text): "fine" for text in [*HARMLESS, "Shop on Tomcat 8.5"]},
    (UBUNTU, "Acme on Redis 6.0"): "unknown",
    (UBUNTU, "Acme on nginx 1.24 (distribution's package)"): "fine",
}


def test_a_column_that_ignores_other_names_hides_no_ended_program(command, tmp_path):
    rows = [f's{number},{system},"{text}"\n' for number, (system, text) in enumerate(GROUPS)]
    (tmp_path / "a.csv").write_text("Server,OS,Software\n" + "".join(rows))
    (tmp_path / "map.yaml").write_text(MAPPING)

    command("fleet", "check", "a.csv", "--mapping", "map.yaml", "--answers", "out.jsonl", "--as-of", DAY, cwd=tmp_path)

    answers = {row["key"]: row["group"] for row in map(json.loads, (tmp_path / "out.jsonl").read_text().splitlines())}
    assert {cells: answers[f"s{number}"] for number, cells in enumerate(GROUPS)} == GROUPS


@pytest.mark.parametrize("application", ["", "application: SQL Server 2022\n"])
@pytest.mark.parametrize("text", [*LISTS, *MENTIONS, *HARMLESS])
def test_accepting_a_name_hides_no_ended_program(text, application):
    file = f"os: {WINDOWS}\ncluster: none\n{application}software: ['{text}', Acme 3]\naccept_unchecked: ['{text}', Acme 3]"

    answer = Advisor().check(read_files({"a.yaml": file}), as_of=DAY).answer

    assert (answer.group.value == "fine") == (text in HARMLESS), answer.headline


@pytest.mark.parametrize("options", ["", ", others: ignored", ", installed: true"])
def test_a_mapping_gives_a_name_the_dates_of_a_common_program(command, tmp_path, options):
    """Wherever the name stands in its list, and in place of any other reading."""
    groups = {"Node 16": "act-now", "SQL Server 2022; node 16": "act-now", "Node 16; SQL Server 2022": "act-now", "Java 8": "fine"}
    rows = [f"s{number},{WINDOWS},{text}\n" for number, text in enumerate(groups)]
    (tmp_path / "a.csv").write_text("Server,OS,Software\n" + "".join(rows))
    mapping = MAPPING.replace(", others: ignored", options)
    (tmp_path / "map.yaml").write_text(mapping.replace('"Shop on Tomcat 8.5": other', "Node 16: Node.js 16, Java 8: Temurin 8"))

    done = command("fleet", "check", "a.csv", "--mapping", "map.yaml", "--answers", "out.jsonl", "--as-of", DAY, cwd=tmp_path)

    assert done.returncode == 10 and "not recognised" not in done.stdout, done.stderr
    answers = {row["key"]: row["group"] for row in map(json.loads, (tmp_path / "out.jsonl").read_text().splitlines())}
    assert {text: answers[f"s{number}"] for number, text in enumerate(groups)} == groups


@pytest.mark.parametrize(
    ("note", "group"),
    [
        ("SQL Server 2022/2014", "unknown"),
        ("SQL Server 2014/2012 side by side", "unknown"),
        ("SQL Server 2022 SP1/2014 SP3", "unknown"),
        ("SQL Server 2022 Standard and 2012 Express", "unknown"),
        ("Windows Server 2022/2012 R2", "unknown"),
        ("Exchange SE/2016", "unknown"),
        ("Exchange SE and 2016", "unknown"),
        ("Oracle 19c/12c", "unknown"),
        ("Oracle 11gR2/19c", "unknown"),
        ("ESXi 8/6.7", "unknown"),
        (r"SQL Server 2012\PROD", "unknown"),
        (r"SQL Server 2019\2012", "unknown"),
        ("SQL Server 2012-2022", "unknown"),
        ("SQL Server 2022-2014", "unknown"),
        ("SQL Server 2022 and 2012 VMs", "unknown"),
        ("SQL Server 2022 and 2012 may go next year", "unknown"),
        (r"SQL Server 2022\PROD", "fine"),
        (r"alias of sql2012\PROD", "fine"),
        ("SQL Server 2022; also 2012", "unknown"),
        ("SQL Server 2022 as well as 2012", "unknown"),
        ("SQL Server 2022 (2012 for the archive)", "unknown"),
        ("SQL Server 2022 and an old 2012 instance", "unknown"),
        ("SQL Server 2022 (2016 compatibility)", "fine"),
        ("SQL Server 2022, bought in 2016", "fine"),
        ("PostgreSQL 17, 24/7", "fine"),
        ("SQL Server 2022/2025 side by side", "fine"),
        ("Windows Server 2022/2025", "fine"),
        ("SQL Server 2022, 2016-05-01", "fine"),
        ("PostgreSQL 17, 11.12.2025", "fine"),
        ("PostgreSQL 17; 12:30", "fine"),
    ],
)
def test_each_version_in_a_note_counts_in_a_file_and_in_an_inventory(command, tmp_path, note, group):
    (tmp_path / "a.csv").write_text(f'Server,OS,Notes\na,{WINDOWS},"{note}"\n')
    file = f"os: {WINDOWS}\ncluster: none\ndescription: '{note}'"

    command("fleet", "check", "a.csv", "--answers", "out.jsonl", "--as-of", DAY, cwd=tmp_path)

    assert json.loads((tmp_path / "out.jsonl").read_text())["group"] == group
    assert Advisor().check(read_files({"a.yaml": file}), as_of=DAY).answer.group.value == group


def test_the_summary_never_suggests_ignoring_the_list_of_software(command, tmp_path):
    rows = f"a,{WINDOWS},Shop on MySQL 5.7,\nb,{WINDOWS},Exchange 2019,still has PostgreSQL 11\nc,{WINDOWS},Python 3.12/2.7,\n"
    (tmp_path / "a.csv").write_text("Server,OS,Software,Notes\n" + rows)

    text = " ".join(command("fleet", "check", "a.csv", "--as-of", DAY, cwd=tmp_path).stdout.split())

    assert "`Notes: ignored`" in text and "Software: ignored" not in text
    assert "Python 3.12/2.7" in text  # Two versions are no password.
