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
    "Veeam Backup & Replication 10 (nightly)",
]
HARMLESS = [
    "Acme on Tomcat 11",
    "Acme (was Tomcat 8.5)",
    "Tomcat 8.5 (removed)",
    "Acme Plugin for Tomcat 8.5",
    "MongoDB 4.4 client",
    "Acme Backup & Restore 2",
    "Acme on Node 2",
]
GROUPS = {
    **{(WINDOWS, text): "act-now" for text in LISTS},
    **{(WINDOWS, text): "unknown" for text in MENTIONS},
    **{(WINDOWS, text): "fine" for text in [*HARMLESS, "Shop on Tomcat 8.5"]},
    (UBUNTU, "Acme on Redis 6.0"): "unknown",
    (UBUNTU, "Acme on nginx 1.24 (distribution's package)"): "fine",
}


def test_a_column_that_ignores_other_names_hides_no_ended_program(command, tmp_path):
    rows = [f"s{number},{system},{text}\n" for number, (system, text) in enumerate(GROUPS)]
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
