"""One rule reads the names that installers give, and `check` and `fleet check` agree on them."""

import csv
import io
import json
import random

import pytest

from supportable import Advisor, read_files
from supportable.facts.fact import Source
from supportable.facts.programs import Presence, Program
from supportable.products.installer_names import read_entry

DAY = "2027-01-08"
ADVISOR = Advisor()
WINDOWS = "Windows Server 2022"
OFFICE = "Microsoft Office Professionnel Plus 2016"
# Each entry is a name, and its version after `|`.
SURE = {
    "MongoDB 4.4.18 2008R2Plus SSL (64 bit)|4.4.18": "2024-02-29",
    "IBM MQ (Installation1)|9.1.0.5": "2023-09-30",
    "Redis on Windows|5.0.14": "2022-04-27",
    "Microsoft SQL Server 2005 Express Edition (SHOP)|9.4.5000.00": "2016-04-12",
    "SQL Server 2014 Database Engine Services|12.3.6024.0": "2024-07-09",
    "MySQL Server 5.7 (Shop)|5.7.44": "2023-10-31",
    "MariaDB 10.3 (x64)|10.3.39.0": "2023-05-25",
    "Erlang OTP 22 (10.7)|10.7": "2024-03-18",
    "PostgreSQL 12|12.22-1": "2024-11-21",
    "Microsoft Exchange Server 2013 Cumulative Update 23|15.0.1497.2": "2023-04-11",
}
POSSIBLE = [
    f"{OFFICE}|16.0.4266.1001",
    "Eclipse Temurin JRE mit Hotspot 19.0.2+7 (x64)|19.0.2.7",
    "SQL Server 2014 Database Engine Services - SHOP|12.3.6024.0",
    "PostgreSQL 12 Shop Bundle|1.0",
    "Oracle Database 11g Shop|",
]
HARMLESS = [
    "Microsoft Office 2003 Web Components|11.0.6558.0",
    "Microsoft Office 2010 Primary Interop Assemblies|14.0.4763.1024",
    "Microsoft Office Access database engine 2007 (English)|12.0.6612.1000",
    "Microsoft .NET Framework 4.5 Multi-Targeting Pack|4.5.50710",
    "Microsoft .NET Framework 1.1 Shop|1.1.4322",
    "Veeam Backup Transport|11.0.1.1261",
    "Redis Insight|2.68",
    "Java 3D 1.5.2|1.5.2",
    "python2-GitPython|2.1.1-2.fc25",
    "Redis (desktop client)|2.8.1",
    "Vault 1.2 Notes|1.2",
    "MySQL Workbench 5.7 CE|5.7.1",
    "MySQL Documents 5.7|5.7.44",
    "Oracle 12c Client|12.1",
    "Acme Agent on SQL Server 2012|3.1",
    "Windows Server 2003 Resource Kit|5.2",
    "Eclipse Temurin JRE mit Hotspot 25.0.1+8 (x64)|25.0.1.8",
]
OLD_SQL_PARTS = """Microsoft SQL Server 2012 Native Client|11.4.7462.6
Microsoft SQL Server 2008 Setup Support Files|10.3.5500.0
Microsoft System CLR Types for SQL Server 2014|12.0.2402.11
Microsoft SQL Server 2014 Management Objects|12.0.2000.8
Microsoft SQL Server 2016 Analysis Management Objects|13.0.1601.5
Microsoft AS OLE DB Provider for SQL Server 2016|13.0.1601.5
Microsoft SQL Server 2016 LocalDB|13.1.4001.0
Microsoft SQL Server 2016 T-SQL ScriptDom|13.0.1601.5
Microsoft VSS Writer for SQL Server 2016|13.2.5026.0
Browser for SQL Server 2016|13.2.5026.0
SQL Server 2016 Database Engine Shared|13.2.5026.0
SQL Server 2016 SQL Data Quality Common|13.0.1601.5
SQL Server 2016 Full text search|13.0.1601.5
SQL Server Integration Services 2016|13.0.1601.5
Service Pack 2 for SQL Server 2016 (KB4052908) (64-bit)|13.2.5026.0
SQL Server Management Studio for Reporting Services|13.0.16106.4
Microsoft ODBC Driver 13 for SQL Server|13.2.5026.0
Microsoft Visual C++ 2010 x64 Redistributable - 10.0.40219|10.0.40219""".splitlines()
OLD_EXCHANGE_PARTS = """Microsoft Exchange 2007 Standard Anti-spam Filter Updates|3.3.4604.600
Microsoft Exchange 2007 Enterprise Anti-spam Signatures|3.3.4604.600
Microsoft Exchange 2007 Enterprise Block List Updates|3.3.4604.001
Microsoft Exchange Client Language Pack - Hindi|15.0.1178.4
Microsoft Lync Server 2013, Bootstrapper Prerequisites Installer Package|5.0.8308.0
Microsoft Server Speech Platform Runtime (x64)|11.0.7400.345
Microsoft Unified Communications Managed API 4.0, Core Runtime 64-bit|5.0.8308.0
Microsoft Visual C++ 2012 x64 Minimum Runtime - 11.0.50727|11.0.50727""".splitlines()
SERVERS = {
    "SQL Server 2019 Database Engine Services|15.0.2000.5": OLD_SQL_PARTS,
    "SQL Server 2022 Database Engine Services|16.0.1000.6": OLD_SQL_PARTS,
    "SQL Server 2025 Database Engine Services|17.0.1000.7": OLD_SQL_PARTS,
    "Microsoft Exchange Server Subscription Edition|15.2.2562.17": OLD_EXCHANGE_PARTS,
    "Microsoft Exchange Server|15.2.1748.10": OLD_EXCHANGE_PARTS,
}
WITH_THE_RELEASE = [
    ["Microsoft Office Standard 2016|16.0.4266.1001", POSSIBLE[0]],
    ["Microsoft SQL Server 2014 (64-bit)|", POSSIBLE[2]],
    ["Microsoft .NET Framework 4.8|4.8.03761", "Microsoft .NET Framework 4.5.1 Shop|4.5.50938"],
]


def write_csv(rows):
    text = io.StringIO()
    csv.writer(text, quoting=csv.QUOTE_ALL).writerows(rows)
    return text.getvalue()


def check(entries, system=WINDOWS):
    listed = write_csv([("DisplayName", "DisplayVersion"), *(entry.split("|") for entry in entries)])
    return ADVISOR.check(read_files({"a.yaml": f"deployment: a\nos: {system}\ncluster: none\n", "list.csv": listed}), as_of=DAY).answer


def list_ends(answer):
    return [row.ended for row in answer.stack if row.ended]


@pytest.mark.parametrize("entry", SURE)
def test_brackets_and_edition_words_leave_a_match_sure(entry):
    answer = check([entry])

    assert (answer.group.value, list_ends(answer)) == ("act-now", [SURE[entry]])


@pytest.mark.parametrize("entry", POSSIBLE)
def test_a_possible_match_that_has_ended_is_unknown_and_named(entry):
    answer = check([entry])

    assert answer.group.value == "unknown" and entry.partition("|")[0] in answer.headline


def test_parts_other_programs_and_current_releases_change_nothing():
    assert [entry for entry in HARMLESS if check([entry]).group.value != "fine"] == []


def test_an_installers_name_also_counts_where_it_was_copied_by_hand():
    text = f"deployment: a\nos: {WINDOWS}\ncluster: none\nsoftware: [MongoDB 4.4.18 2008R2Plus SSL (64 bit)]\n"

    assert list_ends(ADVISOR.check(read_files({"a.yaml": text}), as_of=DAY).answer) == ["2024-02-29"]


def test_a_cut_name_is_no_sure_server():
    assert not read_entry(Program("Microsoft SQL Server 2012 N...", Source("a.csv"), Presence.INSTALLED, "11.4")).is_sure


def test_a_stored_entry_is_read_when_it_is_judged():
    stored = read_files({"a.yaml": f"deployment: a\nos: {WINDOWS}\ncluster: none\n"}).deployment
    entry = Program("IBM MQ (Installation1)", Source("a.csv"), Presence.INSTALLED, "9.1.0.5")

    assert list_ends(ADVISOR.check(stored.with_programs([entry]), as_of=DAY).answer) == ["2023-09-30"]


@pytest.mark.parametrize("server", SERVERS)
def test_the_old_parts_that_setup_installs_change_nothing(server):
    alone, with_parts = check([server]), check([server, *SERVERS[server]])

    assert (with_parts.group, with_parts.headline, list_ends(with_parts)) == (alone.group, alone.headline, list_ends(alone))


@pytest.mark.parametrize("entries", WITH_THE_RELEASE)
def test_a_possible_match_adds_nothing_to_the_release_itself(entries):
    alone, with_possible = (check(listed, "Windows Server 2016") for listed in (entries[:1], entries))

    assert [row.product for row in with_possible.stack] == [row.product for row in alone.stack]


@pytest.mark.system("judges fleets by all packs")
def test_a_fleet_has_the_groups_of_check_and_quotes_no_secret(command, tmp_path):
    machines = [[entry] for entry in (*SURE, *POSSIBLE, *HARMLESS, "Tomcat 8.5 password Zebra+44#71|8.5.1")]
    machines += [*WITH_THE_RELEASE, *([server, *parts] for server, parts in SERVERS.items())]
    rows = [(f"s{number}", WINDOWS, *entry.split("|")) for number, listed in enumerate(machines) for entry in (*listed, "7-Zip|23.01")]
    (tmp_path / "a.csv").write_text(write_csv([("ComputerName", "OS", "DisplayName", "DisplayVersion"), *rows]))

    run = command("fleet", "check", "a.csv", "--answers", "out.jsonl", "--as-of", DAY, cwd=tmp_path)

    answers = (tmp_path / "out.jsonl").read_text()
    groups = {row["key"]: row["group"] for row in map(json.loads, answers.splitlines())}
    assert groups == {f"s{number}": check(listed).group.value for number, listed in enumerate(machines)}
    assert OFFICE in answers and "Zebra" not in answers + run.stdout


def test_any_words_give_a_reading_or_none_and_a_whole_name_stays():
    words = " ".join([*SURE, *POSSIBLE, *HARMLESS, "( ) [ ] - v ٣ \0 " + "9" * 30]).replace("|", " ").split(" ")
    chance = random.Random(1)
    for _ in range(500):
        first = chance.randrange(len(words))
        name = " ".join([*words[first : first + 3], *chance.choices(words, k=chance.randrange(4))])
        if reading := read_entry(Program(name, Source("a.csv"), Presence.INSTALLED, chance.choice(words))):
            assert read_entry(reading.program) == (reading.program, True), name
