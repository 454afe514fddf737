"""Several inventories as one fleet: what is joined, what is not, and that no file hides what another shows."""

import csv
import json
from itertools import permutations
from pathlib import Path

import pytest

from supportable.answer.groups import Group
from supportable.cli import main
from supportable.fleet import judging

pytestmark = pytest.mark.system("judges a fleet by all packs")

DAY = "2027-01-08"
ESTATE = """Cluster,Host,Owner,OS,Software,Extended support
,edi1,Sales,RHEL 7.9,,ELS until 2027-02-28
,edi2,Sales,RHEL 7.9,,ELS until 2026-06-30
,fern,Finance,Windows Server 2022,PostgreSQL 12,PostgreSQL 12 by Acme until 2027-12-31
,app1,Finance,Windows Server 2022,Tomcat 8.5; SQL Server 2022,
,app2,Finance,Windows Server 2022,Quillbook 8,
,dc1,IT,Windows Server 2025,,
,sql0,IT,Windows Server 2025,SQL Server 2017,
moss,sql1,IT,Windows Server 2022,SQL Server 2022,
moss,sql2,IT,Windows Server 2022,SQL Server 2022,
oak,sql3,IT,Windows Server 2019,SQL Server 2019,
oak,sql4,IT,Windows Server 2019,SQL Server 2014,
"""
SERVERS = """Cluster,Host,Owner,OS,Software
,JUMP1,IT,Windows Server 2025,
,mes1,Plant,Windows Server 2008 R2,
moss,sql1,IT,RHEL 7.9,
moss,sql2,IT,RHEL 7.9,
"""
SCAN = """AssetName,OS,SoftwareName,SoftwareVersion,SoftwarePublisher
jump1.corp.example,Microsoft Windows Server 2025 Standard,Python 3.9.13 (64-bit),3.9.13150.0,Python Software Foundation
jump1.corp.example,Microsoft Windows Server 2025 Standard,7-Zip 25.01 (x64),25.01,Igor Pavlov
lab7.corp.example,Microsoft Windows Server 2022 Standard,7-Zip 25.01 (x64),25.01,Igor Pavlov
"""
TERMS = """System,Product,Extended support,Extended support until,Risk accepted until,Ticket
mes1,Windows Server 2008 R2,,,2027-06-30,RISK-114
gone1,RHEL 7,ELS,2027-06-30,,
"""


def save(folder: Path, *contents: str) -> list[str]:
    for name, content in zip("abcd", contents, strict=False):
        (folder / f"{name}.csv").write_text(content, encoding="utf-8")
    return [str(folder / f"{name}.csv") for name in "abcd"[: len(contents)]]


def check(folder: Path, *contents: str):
    first, *others = save(folder, *contents)
    further = tuple((other, judging.NORMAL) for other in others)
    question = judging.FleetQuestion(first, as_of=DAY, known=DAY, searches=0, alone=False, shows_levels=False, further=further)
    return judging.check_fleet(question._replace(names_releases=False), None, lambda _: None, None)


def groups(result) -> dict[str, Group]:
    return {system.key: system.group for system in result.answers.each}


def select(*columns: str, rows: slice = slice(None)) -> str:
    table = list(csv.DictReader(ESTATE.splitlines()))[rows]
    lines = [columns, *([row[name] for name in columns or row] for row in table)]
    return "".join(",".join(line or table[0]) + "\n" for line in lines)


@pytest.fixture(scope="module")
def whole(tmp_path_factory) -> dict[str, Group]:
    return groups(check(tmp_path_factory.mktemp("whole"), ESTATE))


@pytest.mark.parametrize(
    "parts",
    [
        (select(rows=slice(4)), select(rows=slice(4, None))),
        (select("Cluster", "Host", "OS", "Extended support"), select("Cluster", "Host", "Owner", "Software")),
        (select("Cluster", "Host", "Owner", "OS"), select("Host", "Software", "Extended support")),
        (select("Cluster", "Host", "OS", "Software"), select("Host", "Extended support")),
        (select("Cluster", "Host", "Owner"), select("Host", "OS", "Software", "Extended support")),
        (ESTATE, ESTATE),
    ],
    ids=["systems", "software", "hosts", "purchases", "owners", "twice"],
)
def test_splitting_an_inventory_changes_no_group(tmp_path, whole, parts):
    assert set(whole.values()) == set(Group)
    for ordered in permutations(parts):
        result = check(tmp_path, *ordered)
        assert groups(result) == whole
        assert not result.report.joining.conflicts


def test_a_further_file_hides_no_problem_and_a_conflict_is_never_fine(tmp_path):
    machines = [
        *(f"Windows Server {year}," for year in ("2012 R2", 2016, 2022, 2025)),
        *(f"Windows Server 2022,{software}" for software in ("SQL Server 2014", "SQL Server 2022", "PostgreSQL 12", "Quillbook 8")),
        *("RHEL 8.4,", "RHEL 8.10,", "Zorbix 4,", "FreeBSD 11,", ",CentOS 7"),
    ]
    pairs = {f"m{number}": pair for number, pair in enumerate(permutations(machines, 2))}
    files = ["Host,OS,Software\n" + "".join(f"{host},{pair[side]}\n" for host, pair in pairs.items()) for side in (0, 1)]
    one, other = (groups(check(tmp_path, content)) for content in files)
    result = check(tmp_path, *files)
    conflicts = result.report.joining.conflicts
    assert groups(result).keys() == pairs.keys()
    for host, group in groups(result).items():
        assert list(Group).index(group) <= min(list(Group).index(one[host]), list(Group).index(other[host])), pairs[host]
        if len({machine.partition(",")[0] for machine in pairs[host]}) > 1:
            assert host in conflicts and group is not Group.FINE, pairs[host]


def test_owners_programs_and_terms_meet(tmp_path):
    result = check(tmp_path, TERMS, SERVERS, SCAN)
    systems = {system.key: (system.group, system.whose) for system in result.answers.each}
    assert systems["JUMP1"] == (Group.ACT_NOW, "IT")
    assert systems.keys() == {"JUMP1", "mes1", "moss", "lab7.corp.example"}
    assert result.answers.accepted == 1
    assert [(stated.key, stated.term.source.line) for stated in result.report.unapplied_terms] == [("gone1", 3)]
    assert result.report.joining.only_in == {"b.csv": ["mes1", "sql1", "sql2"], "c.csv": ["lab7"]}


@pytest.mark.parametrize(("hosts", "group"), [(["sql1"], Group.ACT_NOW), (["sql1", "SQL2"], Group.FINE), (["moss"], Group.FINE)])
def test_a_cluster_needs_a_purchase_for_every_node(tmp_path, hosts, group):
    contracts = "System,Product,Extended support\n" + "".join(f"{host},RHEL 7,ELS until 2027-12-31\n" for host in hosts)
    alike = "Cluster,Host,OS,Extended support\n" + "".join(f"moss,{host},RHEL 7.9,ELS until 2027-12-31\n" for host in ("sql1", "sql2"))
    covered = groups(check(tmp_path, alike))["moss"]
    assert covered is not Group.ACT_NOW
    assert groups(check(tmp_path, SERVERS, contracts))["moss"] is (covered if group is Group.FINE else group)


@pytest.mark.parametrize(
    ("first", "second"),
    [
        (["db1.corp.example,IT"], ["db1.test.example,IT"]),
        (["db1,IT"], ["db1,Sales"]),
        (["db1.corp.example,IT", "db1.test.example,IT"], ["db1,IT"]),
        (["db1,IT"], ["db1.corp.example,IT", "db1.test.example,IT"]),
    ],
)
def test_what_is_ambiguous_is_named_and_not_joined(tmp_path, first, second):
    result = check(tmp_path, *("Host,Owner,OS\n" + "".join(f"{row},Windows Server 2022\n" for row in rows) for rows in (first, second)))
    assert len(groups(result)) == len(first) + len(second)
    assert result.report.joining.ambiguous


def test_a_skipped_row_of_a_further_file_is_still_reported(tmp_path):
    broken = "Host,OS\nJUMP1,Windows Server 2025\ndb2,Zorbix 4\ndb3,RHEL 9\ndb4,RHEL 9\n,\n"
    alone, joined = check(tmp_path, broken).report, check(tmp_path, SERVERS, broken).report
    assert alone.unknown_names and joined.unknown_names == alone.unknown_names
    assert joined.rows_set_aside == alone.rows_set_aside


def test_every_command_reads_the_same_fleet(tmp_path, capsys):
    files = save(tmp_path, SERVERS, SCAN, TERMS)
    kept = str(tmp_path / "kept.parquet")

    def run(*arguments: str) -> dict:
        capsys.readouterr()
        main(["fleet", *arguments, "--as-of", DAY, "--format", "json"])
        return json.loads(capsys.readouterr().out)

    assert main(["fleet", "normalise", *files, "-o", kept]) == 0
    joined = run("check", *files)
    assert run("check", kept)["answers"] == joined["answers"]
    assert run("forecast", kept)["answers"] == run("forecast", *files)["answers"]
    assert "Python 3.9" in json.dumps(run("explain", *files, "jump1"))
    assert "Python 3.9" in json.dumps(run("plan", *files))
    assert main(["fleet", "diff", files[0], kept, "--as-of", DAY, "--fail-on", "act-now"]) == 10


@pytest.mark.parametrize("command", [["check", "--answers"], ["check", "--report"], ["plan", "-o"], ["forecast", "-o"], ["diff", "-o"]])
def test_no_output_replaces_an_input(tmp_path, command):
    files = save(tmp_path, SERVERS, SCAN)
    assert main(["fleet", command[0], *files, command[1], files[1]]) == 2
    assert Path(files[1]).read_text(encoding="utf-8") == SCAN


def test_mappings_are_for_the_inventories_in_their_order(tmp_path):
    files = save(tmp_path, "Host,OS\ndb1,Windows Server 2022\n", "Box,Stuff\ndb1,Tomcat 8.5\n")
    mappings = []
    for key, column in (("Host", "OS: {names: operating-systems}"), ("Box", "Stuff: {names: products}")):
        (tmp_path / f"{key}.yaml").write_text(f"mapping: a\nrows: node\nkey: {key}\ncolumns:\n  {key}: nodes.name\n  {column}\n")
        mappings += ["--mapping", str(tmp_path / f"{key}.yaml")]
    assert main(["fleet", "check", *files, *mappings, "--as-of", DAY, "--fail-on", "act-now"]) == 10
    assert main(["fleet", "check", files[0], *mappings]) == 2


@pytest.mark.parametrize(("build", "group"), [("13.0.6300.2", Group.FINE), ("13.0.5026.0", Group.ACT_NOW)])
def test_an_application_keeps_its_build_and_purchase_beside_that_of_another_file(tmp_path, build, group):
    other = "Host,OS,Application\ndb1,Windows Server 2019,PostgreSQL 16\n"
    files = save(tmp_path, other, f"Host,OS,Application,Build,Paid\ndb1,Windows Server 2019,SQL Server 2016,{build},ESU\n")
    columns = "OS: {names: operating-systems}, Application: {names: products}, Build: workload.version, Paid: workload.extended_support"
    (tmp_path / "map.yaml").write_text(f"mapping: a\nrows: node\nkey: Host\ncolumns: {{Host: nodes.name, {columns}}}\n")
    inputs = [(files[0], judging.NORMAL), (files[1], tmp_path / "map.yaml")]
    for first, *further in (inputs[1:], inputs, inputs[::-1]):
        question = judging.FleetQuestion(*first, as_of=DAY, known=DAY, searches=0, alone=False, further=tuple(further))
        assert groups(judging.check_fleet(question, None, lambda _: None, None)) == {"db1": group}


def test_the_rows_of_a_machines_programs_are_no_duplicates(tmp_path):
    assert check(tmp_path, SERVERS, SCAN).report.duplicates == 0
    assert check(tmp_path, SERVERS + ",JUMP1,IT,Windows Server 2025,\n", SCAN).report.duplicates == 1
