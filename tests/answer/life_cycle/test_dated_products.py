"""The products of which only end dates are known: every release is found in time, and no other name raises an alarm."""

import csv
from pathlib import Path

import pytest

from supportable import Advisor, read_files
from supportable.answer.coverage.other_systems import list_uncovered_systems
from supportable.answer.groups import Group
from supportable.authoring.importing.life_cycle_products import PRODUCTS
from supportable.evidence.merging import merge_deployments
from supportable.evidence.readers.linux import machine_value
from supportable.evidence.readers.reader import Evidence
from supportable.facts.dates import next_date
from supportable.facts.field_names import OS_RELEASE
from supportable.facts.fields import FIELDS
from supportable.facts.vocabulary import use_only
from supportable.fleet.rows.normal_form import DOUBTS, deployment_with_doubts, uncovered_mark
from supportable.names import name_of
from supportable.names.written import read_value
from supportable.policy.parsing.parse_vocabulary import parse_vocabularies
from supportable.policy.tables.release_dates import dated_releases

DAY = "2027-01-02"
ADVISOR = Advisor()
DATED = ("opensuse", "amazon-linux", "windows", "oracle-solaris", "ibm-aix", "sharepoint", "mysql", "ubuntu")
SERVER = "Windows Server 2022"
ACT_NOW, UNKNOWN, FINE = Group.ACT_NOW, Group.UNKNOWN, Group.FINE


def list_releases() -> list[tuple[str, str, str]]:
    """Return the last day of regular support, the field and the name of each release that has such a day."""
    documents = {f"endoflife-{product}" for product in DATED}
    releases = [release for release in dated_releases() if documents.intersection(release.documents)]
    assert {document for release in releases for document in release.documents} >= documents
    ends = [(release.ends["support"][-1].until, release.field, name_of(release.field, release.value)) for release in releases]
    return sorted(end for end in ends if end[0])


@pytest.fixture
def check(tmp_path):
    def answer_for(text: str, day: str = DAY, name: str = "system.yaml"):
        (tmp_path / name).write_text(text)
        return ADVISOR.check(tmp_path / name, as_of=day).answer

    return answer_for


@pytest.fixture
def check_rows(command, tmp_path):
    def answers_for(rows: list[str], day: str = DAY, header: str = "Hostname,OS,Application") -> dict[str, dict[str, str]]:
        (tmp_path / "inventory.csv").write_text("\n".join([header, *rows, ""]))
        done = command("fleet", "check", "inventory.csv", "--as-of", day, "--answers", "answers.csv", cwd=tmp_path)
        assert (tmp_path / "answers.csv").exists(), done.stderr
        with (tmp_path / "answers.csv").open(encoding="utf-8-sig") as file:
            answers = {row["key"]: row for row in csv.DictReader(file)}
        (tmp_path / "answers.csv").unlink()
        return answers

    return answers_for


@pytest.mark.system("asks for every release twice")
def test_every_release_in_a_file_ends_after_its_last_day(check):
    wrong = []
    for last_day, field, name in list_releases():
        text = f"{'os' if field == OS_RELEASE else 'application'}: {name}\nnodes: [a]\n"
        before, after = check(text, last_day), check(text, next_date(last_day))
        if (before.group, before.until, after.group) != (Group.ENDS_SOON, last_day, ACT_NOW):
            wrong.append((name, before.headline, after.headline))

    assert wrong == []


@pytest.mark.system("judges several fleets")
def test_every_release_in_an_inventory_ends_after_its_last_day(check_rows, sweep):
    """Each run has all releases. The runs are on both sides of each last day."""
    releases = list_releases()
    rows = [f"s{at},{name}," if field == OS_RELEASE else f"s{at},,{name}" for at, (_, field, name) in enumerate(releases)]
    wrong = []
    for last_day in sweep.of(sorted({day for day, _, _ in releases}), sample=1, key=str):
        for day in (last_day, next_date(last_day)):
            answers = check_rows(rows, day)
            for at, (end, _, name) in enumerate(releases):
                if (answers[f"s{at}"]["group"] == ACT_NOW) != (end < day):
                    wrong.append((name, day))

    assert wrong == []


SYSTEMS = {
    # Spellings of tools.
    "Microsoft Windows 7 (64-bit)": ACT_NOW,
    "Microsoft Windows XP Professional (32-bit)": ACT_NOW,
    "Amazon Linux 2 (64-bit)": ACT_NOW,
    "Oracle Solaris 10 (64-bit)": ACT_NOW,
    "AIX 7.2 TL04 SP05": ACT_NOW,
    "AIX 7200-05-07-2346": FINE,
    "AIX 5.3": ACT_NOW,
    "Amazon Linux 1": ACT_NOW,
    "Solaris 11.4 SRU 72": FINE,
    "SunOS 5.11 11.4.0.15.0": FINE,
    # The data says that they have ended, but not when.
    "Solaris 11.1": ACT_NOW,
    "Oracle Solaris 11.2 SPARC": ACT_NOW,
    # A name of several releases has ended only if all have.
    "openSUSE Leap 15": ACT_NOW,
    "AIX 7.2": UNKNOWN,
    "AIX 7.2.0.0": UNKNOWN,
    "AIX 7.2 SP3": UNKNOWN,
    "Oracle Solaris 11 (64-bit)": UNKNOWN,
    "SunOS 5.11": UNKNOWN,
    "Amazon Linux AMI": UNKNOWN,
    "AWS Linux 2": UNKNOWN,
    "SUSE openSUSE (64-bit)": UNKNOWN,
    "Windows 7/10": UNKNOWN,
    "Windows 7 or Windows 11": UNKNOWN,
    # The name does not decide, or a server has the same build.
    "Microsoft Windows 10 (64-bit)": UNKNOWN,
    "Windows 11 Pro": UNKNOWN,
    "Windows 10 Enterprise LTSC 2019": UNKNOWN,
    "Windows 10 Enterprise 10.0.22631": UNKNOWN,
    "Windows 10.0.17763": UNKNOWN,
    "Windows 6.1.7601": UNKNOWN,
    "Windows 6.3.9600": UNKNOWN,
    # No date is known.
    "SunOS 5.11 omnios-r151046": UNKNOWN,
    "openSUSE Tumbleweed": UNKNOWN,
    "openSUSE Leap Micro 5.5": UNKNOWN,
    "Windows Embedded Standard 7": UNKNOWN,
    "DragonFly BSD 6": UNKNOWN,
    "FreeBSD 12": ACT_NOW,
    "VMware Photon OS 3.0": ACT_NOW,
}
APPLICATIONS = {
    "Microsoft SharePoint Server 2019": ACT_NOW,
    "SharePoint Server Subscription Edition": FINE,
    "SharePoint 2019 connector": FINE,  # Only a part, like a client or a driver.
    "SQL Server 2022 for SharePoint 2019": UNKNOWN,
    "SharePoint 16.0.10417.20198": UNKNOWN,
    "SharePoint Designer 2013": UNKNOWN,
}
ENDED_PROGRAMS = ("nginx 1.22", "Redis 7.0", "PHP 8.1", "RabbitMQ 3.10", "Tomcat 8.5", "MongoDB 4.4", "GitLab 16.0", "Office 2016")
OTHER_PROGRAMS = (
    "Java 11", ".NET 48.144.23141", ".NET Framework 4.8", "Enterprise Vault 12", "Blue Prism 6", "SQL Express", "Chef 14", "Go 1.20",
)  # fmt: skip
PROGRAMS = (*ENDED_PROGRAMS, *OTHER_PROGRAMS)


@pytest.mark.system("needs many answers")
def test_a_name_in_a_file_raises_an_alarm_only_if_it_has_ended(check):
    found = {name: check(f"os: {name}\nnodes: [a]\n").group for name in SYSTEMS}
    found |= {name: check(f"os: {SERVER}\napplication: {name}\nnodes: [a]\n").group for name in APPLICATIONS}

    # A file says what the system is for, so there a part is software without dates.
    assert found == SYSTEMS | APPLICATIONS | {"SharePoint 2019 connector": UNKNOWN}


@pytest.mark.system("judges a fleet")
def test_a_name_in_an_inventory_raises_an_alarm_only_if_it_has_ended(check_rows):
    rows = [f"s{at},{name}," for at, name in enumerate(SYSTEMS)]
    rows += [f"a{at},{SERVER},{name}" for at, name in enumerate([*APPLICATIONS, *PROGRAMS])]
    answers = check_rows(rows)
    groups = dict(zip([*SYSTEMS, *APPLICATIONS, *PROGRAMS], (answers[row.partition(",")[0]]["group"] for row in rows), strict=True))

    assert {name: groups[name] for name in SYSTEMS | APPLICATIONS} == SYSTEMS | APPLICATIONS
    assert tuple(name for name in PROGRAMS if groups[name] == ACT_NOW) == ENDED_PROGRAMS


@pytest.mark.parametrize(
    ("question", "group", "words"),
    [
        ("SharePoint 2019 end of life", ACT_NOW, "14 July 2026"),
        ("SQL Server 2022 for SharePoint 2019", UNKNOWN, "`SharePoint 2019`"),
        ("Windows 7 guests on Hyper-V 2022", FINE, "Supported by Microsoft"),
        ("Windows 8.1, 1 node", ACT_NOW, "Windows 8.1 ended"),
        ("Windows 8 node cluster", FINE, "Supported by Microsoft"),
        ("SQL Server 2022 on a Windows 7 node cluster", FINE, "Supported by Microsoft"),
        ("SQL Server 2022 Standard on a Windows 8 node cluster", ACT_NOW, "more than two nodes"),
        ("SQL Server 2022 on Windows 8", ACT_NOW, "not supported on Windows 8"),
        ("SQL Server 2022 on Windows 8.1 nodes", ACT_NOW, "not supported on Windows 8"),
        ("Solaris 10 with Extended Support", Group.ENDS_SOON, "through Extended Support until 31 January 2027"),
        ("RHEL 9 Pacemaker cluster, NFS server for AIX 7.1 clients", UNKNOWN, "AIX 7.1 clients"),
        ("openSUSE Leap 15 end of life", ACT_NOW, "openSUSE 15.6 ended"),
        ("Oracle RAC 19c on AIX 7.2", UNKNOWN, "Which release of AIX is installed?"),
        ("Oracle RAC 19c on Linux, migrated from Solaris 10", FINE, "if it runs on Oracle Linux"),
        ("Db2 11.5 on Linux, migrated from AIX 7.1", UNKNOWN, "Which operating system"),
        ("Always On on Windows Server 2022 hosting SharePoint 2019 databases", UNKNOWN, "`SharePoint 2019`"),
        ("Windows Server 2022 cluster with the SharePoint 2019 connector", UNKNOWN, "`SharePoint 2019 connector`"),
        ("Scale-Out File Server, clients are Windows 8.1+", UNKNOWN, "Supported by Microsoft"),
        ("MongoDB 4.4 replica set on RHEL 9, 3 nodes", ACT_NOW, "MongoDB 4.4 ended"),
    ],
)
def test_a_question_is_about_such_a_product_only_if_it_names_no_other(question, group, words):
    answer = ADVISOR.ask(question, as_of=DAY).answer

    assert answer.group == group and words in answer.headline


BESIDE = ("IIS", "IIS 10", "Remote Desktop Services", "RDS", "SharePoint", "SharePoint 2019", "SharePoint SE")


@pytest.mark.system("judges a fleet")
def test_a_row_of_an_application_beside_the_main_one_hides_no_end(check_rows):
    rows = []
    for at, name in enumerate(BESIDE):
        rows += [f"m{at},{SERVER},{name},", f"m{at},{SERVER},SQL Server 2012,"]
        rows += [f"a{at},{SERVER},SQL Server 2012,c{at}", f"b{at},{SERVER},{name},c{at}"]
    for at, name in enumerate(("SQL Server 2022", "IIS 10")):
        rows += [f"s{at},{SERVER},{name},", f"s{at},{SERVER},SharePoint 2019,"]
    answers = check_rows(rows, header="Hostname,OS,Application,Cluster")

    assert len(answers) == 2 * len(BESIDE) + 2 and {answer["group"] for answer in answers.values()} == {ACT_NOW}
    assert [key for key, answer in answers.items() if ("SharePoint 2019" if key[0] == "s" else "SQL") not in answer["headline"]] == []


@pytest.mark.system("judges a fleet")
def test_whole_rows_of_one_system_keep_its_main_application(command, tmp_path):
    (tmp_path / "a.csv").write_text("Name,App\na,SQL Server 2012\na,SharePoint\nb,IIS 10\nb,SQL Server 2012\n")
    (tmp_path / "m.yaml").write_text("mapping: m\nrows: deployment\nkey: Name\ncolumns:\n  App: {names: products}\n")

    assert "Act now: 2." in command("fleet", "check", "a.csv", "--mapping", "m.yaml", "--as-of", DAY, cwd=tmp_path).stdout


@pytest.mark.parametrize(
    ("text", "unchecked"),
    [
        ("workload: SharePoint\nrelease: SQL Server 2012", "SharePoint"),
        ("workload: SQL Server 2012\nsoftware: [SharePoint 2016]", ""),
        ("software: [SharePoint 2016, SQL Server 2012]", ""),
        ("workload: IIS 10\nrelease: SQL Server 2012", ""),
    ],
)
def test_a_file_is_judged_as_its_main_application(check, text, unchecked):
    answer = check(f"os: Windows Server 2019\nnodes: [a]\n{text}\n")

    assert answer.group == ACT_NOW and "SQL Server 2012" in answer.headline
    assert ", ".join(answer.not_understood) == unchecked
    assert ("SharePoint 2016" in text) == any("SharePoint 2016" in row.product for row in answer.stack)


@pytest.mark.parametrize(("name", "unchecked"), [("SharePoint", "SharePoint"), ("SharePoint 2019", ""), ("IIS 10", "")])
def test_another_file_of_the_system_hides_no_end(tmp_path, name, unchecked):
    files = {tmp_path / "one.yaml": name, tmp_path / "two.yaml": "SQL Server 2012"}
    for path, application in files.items():
        path.write_text(f"deployment: x\nos: Windows Server 2019\nnodes: [a]\nworkload: {application}\n")

    answer = ADVISOR.check(list(files), as_of=DAY).answer

    assert answer.group == ACT_NOW and "SQL Server 2012" in answer.headline
    assert ", ".join(answer.not_understood) == unchecked
    assert (name == "SharePoint 2019") == any("SharePoint 2019" in row.product for row in answer.stack)


@pytest.mark.parametrize(
    ("system", "application", "group"),
    [
        ("AIX 7.3 TL3", "SQL Server 2022", ACT_NOW),
        ("Solaris 11.4", "SQL Server 2022", ACT_NOW),
        ("RHEL 9", "RDS 5.7", UNKNOWN),
        ("RHEL 9", "RDS", UNKNOWN),
    ],
)
def test_a_machine_with_an_impossible_pair_is_not_fine(check, system, application, group):
    assert check(f"os: {system}\napplication: {application}\nnodes: [a]\n").group == group


def test_a_backup_product_has_its_dates_as_a_component_too(check):
    text = f"os: {SERVER}\napplication: SQL Server 2022 Enterprise\ncluster: WSFC\ntopology: availability group\nnodes: [a, b]\n"

    assert check(text + "third_party: [Veeam Backup & Replication 12]\n").group == "ends-soon"
    assert check(text + "third_party: [Veeam Backup & Replication 13]\n").group == FINE


@pytest.mark.parametrize(
    "text",
    [
        "os: Solaris 11.4\napplication: Oracle Database 19c\ntopology: RAC",
        "os: AIX 7.2 TL5\napplication: Db2 12.1\ncluster: PowerHA",
        "os: Amazon Linux 2023\napplication: PostgreSQL 16\ncluster: Patroni",
        "os: Amazon Linux 2023\napplication: SQL Server 2022\ncluster: Pacemaker",
        "os: openSUSE Leap 16.0\ncluster: Pacemaker",
        f"os: {SERVER}\napplication: SharePoint Subscription Edition\ncluster: WSFC",
    ],
)
def test_a_date_neither_supports_nor_refuses_a_cluster(check, text):
    assert check(f"{text}\nnodes: [a, b, c]\n").status == "not-covered"


@pytest.mark.system("judges a fleet")
def test_a_farm_gets_no_cluster_software(check_rows):
    farms = {"farm": "SharePoint Subscription Edition", "old": "SharePoint 2019", "files": "File Server"}
    rows = [f"{name}{node},{SERVER},{application},{name}" for name, application in farms.items() for node in (1, 2)]
    answers = check_rows(rows, header="Hostname,OS,Application,Cluster")

    assert [answers[name]["group"] for name in farms] == [UNKNOWN, ACT_NOW, FINE]
    assert "Which cluster software" in answers["farm"]["headline"]


@pytest.mark.parametrize("text", ["os: AIX 7.2 TL5", f"os: {SERVER}\napplication: SharePoint Subscription Edition"])
def test_a_machine_whose_release_has_no_end_says_so(check, text):
    answer = check(f"{text}\nnodes: [a]\n")

    assert answer.group == FINE and "no end is announced" in answer.headline


@pytest.mark.parametrize("name", ["openSUSE Leap 19.0", "Amazon Linux 2031", "Solaris 11.9", "AIX 9.1"])
def test_a_release_after_the_data_is_called_newer(check, name):
    answer = check(f"os: {name}\nnodes: [a]\n")

    assert answer.group == UNKNOWN and "is newer than the policy data" in answer.headline


def test_extended_support_counts_for_solaris(check):
    text = "os: Solaris 11.3\nnodes: [a]\ncluster: none\n"
    bought = f"{text}nodes.os.extended_support: extended-support\n"

    groups = [check(bought, day).group for day in ("2025-01-01", "2027-01-31", "2027-02-01")]

    assert (check(text, "2025-01-01").group, groups) == (ACT_NOW, [FINE, Group.ENDS_SOON, ACT_NOW])


def test_every_end_of_solaris_is_the_last_day_of_a_month():
    releases = [release for release in dated_releases() if "endoflife-oracle-solaris" in release.documents]
    days = [end.until for release in releases for ends in release.ends.values() for end in ends if end.until]

    assert len(days) >= 10 and {next_date(day)[-2:] for day in days} == {"01"}


@pytest.mark.parametrize("release", ["11.0", "11.1", "11.2"])
def test_a_release_that_ended_without_a_day_gets_none(check, release):
    answer = check(f"os: Solaris {release}\nnodes: [a]\n")

    assert answer.group == ACT_NOW and answer.headline.endswith(f"Solaris {release} ended")
    assert [(problem.last_day, problem.fix) for problem in answer.findings] == [("", "Move to Solaris 11.4.")]


def test_the_list_of_rules_gives_no_day_for_it_either():
    assert "- Solaris 11.2: ruled out\n" in ADVISOR.ask("Oracle Solaris 11 releases", as_of=DAY).render("text")


@pytest.mark.parametrize(
    ("words", "day", "levels"),
    [
        ("AIX 7.2", DAY, "TL5; TL0, TL1, TL2, TL3 and TL4 have ended"),
        # TL4 came out in December 2025.
        ("aix 7.3", "2025-06-04", "TL1, TL2 or TL3; TL0 has ended"),
    ],
)
def test_a_release_without_its_level_says_which_are_in_support(words, day, levels):
    advice = ADVISOR.ask(words, as_of=day)
    text = " ".join(advice.render("text").split())

    assert advice.answer.group == UNKNOWN and f"support for `{words}` depends on the exact version" in advice.answer.headline
    assert f"`{words}` is in support if it is {levels}. To find out, run `oslevel -s`." in text
    assert "Windows Server" not in text


@pytest.mark.parametrize(
    ("name", "words"),
    [("Microsoft Windows 8.x (64-bit)", "ended on 10 January 2023"), ("Microsoft Windows 8 (64-bit)", "ended on 12 January 2016")],
)
def test_a_name_for_windows_8_and_8_1_gets_the_later_end(check, name, words):
    assert check(f"os: {name}\nnodes: [a]\n").headline.endswith(words)


OS_RELEASE_FILE = '$ cat /etc/os-release\nNAME="{}"\nID="{}"\nVERSION_ID="{}"\n'.format
SYSTEMINFO = "Host Name:     PC1\nOS Name:       Microsoft {}\nOS Version:    {} N/A Build 9600\n".format


@pytest.mark.parametrize(
    ("output", "words"),
    [
        (OS_RELEASE_FILE("openSUSE Leap", "opensuse-leap", "15.4"), "openSUSE 15.4 ended"),
        (OS_RELEASE_FILE("Amazon Linux AMI", "amzn", "2018.03"), "Amazon Linux 2018.03 ended"),
        (OS_RELEASE_FILE("Oracle Solaris", "solaris", "11.4"), "Solaris 11.4 is in support"),
        ("SunOS db1 5.10 Generic_142909-17 sun4v sparc sun4v\n", "Solaris 10 ended"),
        ("SunOS db1 5.11 11.4.62.151.3 sun4v sparc sun4v\n", "Solaris 11.4 is in support"),
        ("AIX db1 1 7 000000004C00\n", "AIX 7.1 ended"),
        ("AIX db1 2 7 000000004C00\n", "Which release of AIX is installed?"),
        ("root@db1:~# uname -a\nAIX db1 2 7 000000004C00\nroot@db1:~# oslevel -s\n7200-04-01-1939\n", "AIX 7.2 TL4 ended"),
        (SYSTEMINFO("Windows 8.1 Pro", "6.3.9600"), "Windows 8.1 ended"),
        (SYSTEMINFO("Windows Server 2012 R2 Standard", "6.3.9600"), "Windows Server 2012 R2 on PC1 ended"),
        # An unlisted system is named, and not asked for.
        (SYSTEMINFO("Windows 10 Pro", "10.0.19045"), "No rule here covers Microsoft Windows 10 Pro"),
        ("SunOS db1 5.11 omnios-r151046 i86pc i386 i86pc\n", "No rule here covers SunOS 5.11"),
        ("HP-UX db1 B.11.31 U ia64 0000000000 unlimited-user license\n", "No rule here covers HP-UX B.11.31"),
        ("$ uname -m\nx86_64\n" + OS_RELEASE_FILE("Gentoo Linux", "gentoo", "2.17"), "No rule here covers Gentoo Linux 2.17"),
        (OS_RELEASE_FILE("Alpine Linux", "alpine", "3.20.1"), "Alpine Linux 3.20 ended on 1 April 2026"),
    ],
)
def test_evidence_gives_the_system_that_it_names(check, output, words):
    assert words in check(output, name="output.txt").headline


@pytest.mark.parametrize("line", ["AIX migration 2 done", "AIX wave 1 7 servers", "SunOS upgrade 5.10 planned", "HP-UX exit B.11.31 done"])
def test_a_note_is_no_output_of_uname(line):
    assert not machine_value.recognises(Evidence("notes.txt", line))


def test_a_stored_row_that_only_names_its_system_stays_not_covered():

    row = {"key": "a", "nodes": [{"nodes.name": "a"}], DOUBTS: uncovered_mark("opensuse")}

    assert list_uncovered_systems(deployment_with_doubts(row)) == ["openSUSE"]


@pytest.mark.parametrize(
    ("product", "release", "next_release"), [("opensuse", "opensuse-16.0", "16.9"), ("ibm-aix", "ibm-aix-7.3.4", "7.3.9")]
)
def test_a_later_release_follows_the_newest_one(product, release, next_release):
    """openSUSE 42 has a higher number than the releases that came after it."""
    family, later = PRODUCTS[product].family, PRODUCTS[product].release.format(cycle=next_release)
    entry = f'{{id: {later}, row: "{next_release}", out: "2030-01-01", ends: {{support: "2033-01-01"}}}}'
    head = f'dates_from: {{product: {product}, as_of: "2030-01-01"}}\n'
    text = f"{head}values:\n  {OS_RELEASE}:\n    - {{family: {family}, document: endoflife-{product}, releases: [{entry}]}}\n"

    with use_only(tuple(parse_vocabularies([[("later/vocabulary.yaml", text.encode())]]))):
        releases = FIELDS[OS_RELEASE].family(family)

    assert releases.index(later) > releases.index(release)


def test_a_pack_that_defined_such_a_product_first_still_loads():

    text = f'values:\n  {OS_RELEASE}:\n    - {{family: amazon-linux, name: "Amazon Linux {{release}}", releases: ["2", "2023"]}}\n'

    [vocabulary] = parse_vocabularies([[("own/vocabulary.yaml", text.encode())]])

    assert vocabulary.families[0].values == ("amazon-linux-2", "amazon-linux-2023")


def test_a_pack_with_its_own_aix_keeps_the_names_with_a_technology_level():
    text = (Path(__file__).parents[3] / "examples/powerha/vocabulary.yaml").read_bytes()

    with use_only(tuple(parse_vocabularies([[("powerha/vocabulary.yaml", text)]]))):
        releases = [read_value(name, OS_RELEASE).stated for name in ("AIX 7.2 TL5", "IBM AIX 7.2 TL5", "AIX 7.3 TL1")]

    assert releases == [{OS_RELEASE: "aix-7.2"}, {OS_RELEASE: "aix-7.2"}, {OS_RELEASE: "aix-7.3"}]


def test_a_second_source_with_such_an_application_hides_no_end():
    """The console merges the sources of a system."""
    first, second = (read_files({f"{name}.yaml": f"application: {name}\nos: {SERVER}"}) for name in ("SQL Server 2012", "SharePoint 2019"))

    answer = Advisor().check(first._replace(deployment=merge_deployments([first.deployment, second.deployment])), as_of=DAY).answer

    assert answer.group == ACT_NOW and "SQL Server 2012" in answer.headline


@pytest.mark.parametrize("name", ["SQL Server 2012 Native Client", "Oracle 11g ODBC driver", "MySQL 5.7 connector", "PostgreSQL 11 client"])
def test_a_client_that_is_the_only_application_is_not_its_server(check, name):
    answer = check(f"os: {SERVER}\napplication: {name}\ncluster: none\n")
    assert answer.group == UNKNOWN and name in answer.headline


@pytest.mark.parametrize("name", ["SQL Server 2012 with Native Client", "SQL Server 2012 client database", "MySQL 5.7 (client tools)"])
def test_a_server_beside_its_client_has_ended(check, name):
    assert check(f"os: {SERVER}\napplication: {name}\nnodes: [a]\n").group == ACT_NOW
