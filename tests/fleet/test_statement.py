"""The statement has every system and product, and the budget every planned change."""

import json
import re

import openpyxl
import pytest

from shipped import CACHE
from supportable.answer.groups import Group
from supportable.checking import check
from supportable.errors import UsageError
from supportable.fleet import judging
from supportable.fleet.answered import Action, Actions
from supportable.fleet.comparing import over_time
from supportable.fleet.engines import answers
from supportable.fleet.output import workbook
from supportable.fleet.planning import make
from supportable.fleet.reports import summary
from supportable.fleet.reports.html import render_statement
from supportable.fleet.statement import ListedSystem, Section, list_statement
from supportable.plan.stages.request import Request
from supportable.policy.load import load_all_packs

pytestmark = pytest.mark.system("judges fleets")

DAY = "2027-01-05"
SERVERS = """\
Server,OS,Software,Owner
app03,RHEL 8.10,JBoss EAP 7.4; OpenJDK 11,Apps
ora02,RHEL 7.9,Oracle Database 12.2,DBA
ora03,Oracle Linux 8,Oracle Database 19c; Node.js 18,DBA
sql09,Windows Server 2025,SQL Server 2017,DBA
dc03,Windows Server 2016,,=1+1
erp01,Windows Server 2022,Acme ERP 11.2,<b>ERP</b>
"""


def quiet(_):
    pass


def ask(folder, text=SERVERS, **more):
    (folder / "a.csv").write_text(text)
    return judging.FleetQuestion(str(folder / "a.csv"), as_of=DAY, known=DAY, searches=0, alone=False, **more)


def accept_on_app03(name, answer):
    return {problem.text: "Accepted until June: =<i>" for problem in answer.findings} if name == "app03" else {}


@pytest.fixture(scope="module")
def checked(tmp_path_factory):
    folder = tmp_path_factory.mktemp("statement")
    found = judging.check_fleet(ask(folder, find_accepted=accept_on_app03), None, quiet, CACHE, answers=folder / "a.xlsx")
    return found, openpyxl.load_workbook(folder / "a.xlsx")


def test_each_product_has_its_date_whatever_else_is_wrong(checked):
    rows = list_statement(checked[0].answers.listed)

    assert [(row.entry.section, row.system.name, row.entry.product, row.entry.day) for row in rows] == [
        (Section.ENDED, "ora02", "Oracle Database 12c Release 2", "2022-03-31"),
        (Section.ENDED, "ora02", "RHEL 7", "2024-06-30"),
        (Section.ENDED, "app03", "OpenJDK 11", "2024-10-31"),
        (Section.ENDED, "ora03", "Node.js 18", "2025-04-30"),
        (Section.ENDED, "app03", "JBoss EAP 7", "2025-06-30"),
        (Section.OTHER_PROBLEM, "sql09", "SQL Server 2017", ""),
        (Section.SOON, "dc03", "Windows Server 2016", "2027-01-12"),
        (Section.YEAR, "sql09", "SQL Server 2017", "2027-10-12"),
        (Section.LATER, "app03", "RHEL 8", "2029-05-31"),
        (Section.LATER, "ora03", "Oracle Linux 8", "2029-07-31"),
        (Section.LATER, "ora03", "Oracle Database 19c", "2029-12-31"),
        (Section.LATER, "erp01", "Windows Server 2022", "2031-10-14"),
        (Section.LATER, "sql09", "Windows Server 2025", "2034-11-14"),
        (Section.UNDATED, "erp01", "Acme ERP 11.2", ""),
    ]
    assert all(row.entry.source.startswith("https://") for row in rows[:-1])


def test_accepted_risks_are_shown_and_the_users_text_stays_text(checked):
    found, book = checked

    for page in (judging.render(found, "html", 80), render_statement(found.answers.listed, DAY)):
        assert "(1 accepted as a risk)" in page and page.partition('id="statement"')[2].count("Accepted until June: =&lt;i&gt;") == 2
        assert "<b>ERP" not in page
    assert [row[3] for row in book["Statement"].values if row[8] == "Accepted until June: =<i>"] == ["OpenJDK 11", "JBoss EAP 7"]
    assert [row[1] for row in book.active.values if "Accepted until" in (row[8] or "")] == ["app03"]
    assert {cell.data_type for sheet in book for row in sheet for cell in row if cell.value} == {"s", "d", "n"}


def test_a_waived_end_is_still_listed_as_ended(tmp_path):
    clause = next(
        each for pack in load_all_packs((), (), CACHE) for each in pack.clauses if each.id == "endoflife-centos.within-life-cycle"
    )
    (tmp_path / "a.yaml").write_text("name: old\nos: CentOS 7\n")
    (tmp_path / "w.yaml").write_text(
        f"waivers:\n- {{clause: {clause.id}, issuer: centos, reference: L-1, approver: e, reason: f, clause_digest: '{clause.digest}',"
        " granted: 2026-01-01, until: 2027-12-31+01:00}\n"
    )
    answer = check.check([tmp_path / "a.yaml", tmp_path / "w.yaml"], as_of=DAY, known=DAY, cache=CACHE).answer

    (row,) = list_statement([ListedSystem("old", "", answer)])
    assert row.entry[:3] == (Section.ENDED, "CentOS 7", "2024-06-30") and "until 31 December 2027 (L-1)" in row.entry.note
    assert "(L-1)" in render_statement([row.system], DAY)


def test_a_long_statement_continues_on_further_sheets(checked, tmp_path, monkeypatch):
    monkeypatch.setattr(workbook, "SYSTEMS_MAX", 6)
    with workbook.open_workbook(tmp_path / "a.xlsx", DAY) as sheets:
        sheets.fill(checked[0].answers.listed)

    book = openpyxl.load_workbook(tmp_path / "a.xlsx")
    rows = [row for name in ("Statement", "Statement 2", "Statement 3") for row in list(book[name].values)[1:]]
    assert rows == list(checked[1]["Statement"].values)[1:]


def test_the_page_of_a_larger_fleet_has_the_counts_and_points_to_the_workbook(tmp_path, monkeypatch):
    monkeypatch.setattr(answers, "LISTED_MAX", 1)
    question = ask(tmp_path, "Server,OS\na,CentOS 7\nb,CentOS 7\n")

    page = judging.render(judging.check_fleet(question, None, quiet, CACHE), "html", 80)

    assert "has ended on 2 systems" in page and "FILE.xlsx</code> has the rows of all" in page


def test_a_healthy_inventory_gets_no_counts_of_ends(tmp_path):
    found = judging.check_fleet(ask(tmp_path, "Server,OS\na,Windows Server 2025\n"), None, quiet, CACHE)

    assert "Support for a product" not in judging.render(found, "html", 200)


def test_software_without_dates_is_one_cause(tmp_path):
    servers = "".join(f"s{number},Windows Server 2022,Quillbook 8; Acme {number}\n" for number in range(31))

    found = judging.check_fleet(ask(tmp_path, f"Server,OS,Software\n{servers}"), None, quiet, CACHE)

    (row,) = found.answers.rows
    assert row.systems == 31 and re.fullmatch(r"No dates for Quillbook 8, .* and \d+ more", row.cause)


def test_the_budget_has_what_the_first_sheet_plans(tmp_path):
    text = """\
Cluster,Server,OS,Software,Cluster software
mail,mail1,Windows Server 2012 R2,Exchange 2016,WSFC
mail,mail2,Windows Server 2012 R2,Exchange 2016,WSFC
,print01,Windows Server 2012 R2,,
,sftp01,Debian 11,,
,fs01,Windows Server 2019,Tomcat 8.5.100,
,git01,Ubuntu 24.04,GitLab 18.4,
"""
    make.plan_fleet(ask(tmp_path, text), Request(), tmp_path / "a.xlsx", quiet, CACHE)

    book = openpyxl.load_workbook(tmp_path / "a.xlsx")
    near, later = read_budget(book, "Budget"), read_budget(book, "Later years")
    budget = near + later
    assert ("2027 Q1", None, "New release", "Windows Server 2012 R2", "Windows Server 2025", 2, 3, None, None, "mail, print01") in near
    assert [(line[0], *line[3:5]) for line in budget if line[-1] == "sftp01"] == [
        ("2027 Q1", "Debian 11", "Debian 12"),
        ("2028 Q2", "Debian 12", "Debian 13"),
    ]
    assert [(line[0], line[3]) for line in near if line[-1] == "fs01"] == [("2027 Q1", "Apache Tomcat 8.5")]
    assert [(line[0], line[3]) for line in later if line[-1] == "fs01"] == [("2029 Q1", "Windows Server 2019")]
    for _, name, _, _, deadline, fix, *_ in list(book.active.values)[1:]:
        lines = [line for line in budget if name in line[-1].split(", ")]
        assert lines[0][0] == f"{deadline.year} Q{(deadline.month + 2) // 3}" == "2027 Q1"
        assert all(target in fix for _, _, kind, _, target, *_ in lines if kind != "Not planned")


def read_budget(book, title):
    return list(book[title].values)[1:]


def test_the_budget_has_owners_renewals_cores_and_totals(tmp_path):
    text = """\
Server,OS,Software,Extended Support,Owner,vCPU
a1,Windows Server 2012 R2,,,=A1,8
a2,Windows Server 2012 R2,,,=A1,4
b1,Windows Server 2012 R2,Tomcat 8.5,,B,16
b2,Windows Server 2012 R2,,,B,
c1,Windows Server 2012 R2,,,C,0
edi,RHEL 7.9,,ELS until 2027-06-30,B,2
new,Windows Server 2025,,,B,2 x 8
"""
    make.plan_fleet(ask(tmp_path, text), Request(), tmp_path / "a.xlsx", quiet, CACHE)

    book = openpyxl.load_workbook(tmp_path / "a.xlsx")
    lines = [(*line[:3], *line[6:8]) for line in read_budget(book, "Budget") if "Tomcat" not in line[4]]
    assert lines == [
        ("2027 Q1", "=A1", "New release", 2, 12),
        ("2027 Q1", "B", "New release", 2, "at least 16"),
        ("2027 Q1", "C", "New release", 1, None),
        ("2027 Q2", "B", "Renew paid support", 1, 2),
        ("Total", None, "New release", 5, "at least 28"),
        ("Total", None, "Renew paid support", 1, 2),
        ("Total", None, "New release", 5, "at least 28"),
    ]
    assert book["Budget"].auto_filter.ref == "A1:J6" and book["Budget"]["B3"].data_type == "s"
    assert [line[-1] for line in read_budget(book, "Later years") if line[0] != "Total"] == ["edi"]
    assert {row[1]: row[0] for row in book.active.values}["new"] == "Fine"


MIXED = """\
Cluster,Server,OS,Software,Cluster software,Cores
files,f1,Windows Server 2019,,WSFC,1
files,f2,Windows Server 2016,,WSFC,2
files,f3,Windows Server 2016,,WSFC,4
reversed,r1,Windows Server 2016,,WSFC,8
reversed,r2,Windows Server 2016,,WSFC,16
reversed,r3,Windows Server 2019,,WSFC,32
web,w1,Windows Server 2025,,WSFC,1
web,w2,Windows Server 2025,Tomcat 8.5,WSFC,2
web,w3,Windows Server 2025,Tomcat 9,WSFC,4
web,w4,Windows Server 2025,Tomcat 8.5.100,WSFC,8
sql,s1,Windows Server 2022,SQL Server 2022,WSFC,1
sql,s2,Windows Server 2022,SQL Server 2014,WSFC,2
ha,h1,RHEL 8.10,,Pacemaker,1
ha,h2,RHEL 7.9,,Pacemaker,2
blank,b.one.example,Windows Server 2012 R2,,WSFC,1
blank,b.two.example,,,WSFC,2
"""


def count_in_budget(tmp_path, text):
    """Return the product or the total's target, and the systems, servers and cores, of each line for the next twelve months."""
    make.plan_fleet(ask(tmp_path, text), Request(), tmp_path / "a.xlsx", quiet, CACHE)
    lines = read_budget(openpyxl.load_workbook(tmp_path / "a.xlsx"), "Budget")
    return {(line[2], line[3] or line[4]): line[5:8] for line in lines}


def test_a_line_of_the_budget_counts_only_the_servers_with_its_product(tmp_path):
    assert count_in_budget(tmp_path, MIXED) == {
        ("Buy paid support", "Windows Server 2016"): (2, 4, 30),
        ("New release", "Windows Server 2016"): (2, 4, 30),
        ("New release", "Apache Tomcat 8.5"): (1, 2, 10),
        ("New release", "Apache Tomcat 9.0"): (1, 1, 4),
        ("New release", "SQL Server 2014"): (1, 1, 2),
        ("New release", "RHEL 7"): (1, 1, 2),
        ("New release", "RHEL 8"): (1, 1, 1),
        ("New release", "Windows Server 2012 R2"): (1, 1, 1),
        ("New release", "an unknown release"): (1, 1, 2),
        # The totals.
        ("New release", "Apache Tomcat 11.0"): (1, 3, 14),
        ("New release", "RHEL 10"): (1, 2, 3),
        ("New release", "Windows Server 2025"): (1, 2, 3),
        ("Buy paid support", "All in the next twelve months"): (2, 4, 30),
        ("New release", "All in the next twelve months"): (6, 12, 52),
    }


def test_paid_support_counts_only_the_servers_that_are_known_to_need_it(tmp_path):
    text = """\
Cluster,Server,OS,Software,Cluster software,Cores,Extended Support
blank,b1,Windows Server 2016,,WSFC,4,
blank,b2,,,WSFC,8,
ha,h1,RHEL 7.9,,Pacemaker,1,RHEL ELS until 2027-06-30
ha,h2,RHEL 7.9,,Pacemaker,2,RHEL ELS until 2027-06-30
"""
    counts = count_in_budget(tmp_path, text)

    assert counts["Buy paid support", "Windows Server 2016"] == (1, 1, 4)
    assert counts["Buy paid support", "an unknown release"] == (1, 1, 8)
    assert counts["Renew paid support", "RHEL 7"] == (1, 2, 3)


def test_the_budget_counts_no_vcenter_among_the_hosts(tmp_path):
    text = """\
Cluster,Server,OS,Cores
prod,e1,VMware ESXi 8.0 U3,32
prod,e2,VMware ESXi 7.0 U3,16
,vcsa,VMware vCenter Server 8.0 U3,4
"""
    counts = count_in_budget(tmp_path, text)

    assert counts["New release", "vSphere 7.0"] == (1, 1, 16)
    assert counts["New release", "vSphere 8.0"] == (1, 1, 32)
    assert counts["New release", "vSphere 9.1"] == (1, 2, 48)
    assert counts["New release", "VMware vCenter Server 8.0"] == (1, 1, 4)


def test_a_purchase_is_noted_only_on_the_release_that_it_is_for(tmp_path):
    text = """\
Cluster,Server,OS,Cluster software,Extended Support
ha,h1,RHEL 8.10,Pacemaker,
ha,h2,RHEL 7.9,Pacemaker,RHEL ELS until 2027-06-30
"""
    judging.check_fleet(ask(tmp_path, text), None, quiet, CACHE, answers=tmp_path / "a.xlsx")

    _, *rows = openpyxl.load_workbook(tmp_path / "a.xlsx")["Statement"].values
    assert [row[3] for row in rows if "Extended Life Cycle Support" in (row[5] or "")] == ["RHEL 7 on h2"]


def test_on_paper_the_pages_have_numbers_and_a_step_comes_before_its_checks(tmp_path):
    text = "Server,OS,Hypervisor\nguest,Windows Server 2012 R2,VMware\n"
    plan = make.plan_fleet(ask(tmp_path, text), Request(), tmp_path / "a.xlsx", quiet, CACHE)

    book = openpyxl.load_workbook(tmp_path / "a.xlsx")
    (job,), fix = plan.work, book.active["F2"].value
    assert fix.index(job.steps[0]) < fix.index(job.checks[0])
    assert all("&P" in (sheet.oddFooter.right.text or "") for sheet in book)


def test_the_statement_names_each_server_and_no_hypervisor_without_a_version(tmp_path):
    text = """\
Cluster,Server,OS,Hypervisor
files,<i>1,Windows Server 2016,VMware
files,fs2,Windows Server 2019,VMware
,kvm1,RHEL 9,KVM
,app1,RHEL 9,vSphere 8.0
,esx1,VMware ESXi,
,vcsa,VMware vCenter Server 8.0 U3,
"""
    found = judging.check_fleet(ask(tmp_path, text), None, quiet, CACHE, answers=tmp_path / "a.xlsx")

    _, *rows = openpyxl.load_workbook(tmp_path / "a.xlsx")["Statement"].values
    assert sorted((row[-1], row[3]) for row in rows if row[3]) == [
        ("<i>1, fs2", "Windows Server 2016 on <i>1"),
        ("<i>1, fs2", "Windows Server 2019 on fs2"),
        ("app1", "RHEL 9"),
        ("app1", "VMware vSphere 8.0"),
        ("esx1", "VMware ESXi"),
        ("kvm1", "RHEL 9"),
        ("vcsa", "VMware vCenter Server 8.0"),
    ]
    assert "&lt;i&gt;1, fs2" in judging.render(found, "html", 80).partition('id="statement"')[2]


def test_the_top_actions_have_one_that_is_act_now():
    groups = [Group.ENDS_SOON] * 4 + [Group.ACT_NOW] * 2
    ranked = tuple(Action((str(place),), 1, 1, None, (), (), None, group=group) for place, group in enumerate(groups))
    actions = Actions(ranked, needing=6, unplanned=0, until=DAY)

    assert summary.choose_top(actions) == [ranked[0], ranked[1], ranked[4]]
    assert "(1 for Act now and 2 for Ends soon)" in next(summary.describe_other_actions(actions))


def test_no_page_opens_with_advice_on_the_mapping(tmp_path):
    question = ask(tmp_path, "Server,OS,Status\na,Windows Server 2025,Retired\nb,Acme OS,Live\n")
    forecast = over_time.forecast_fleet(question, "2028-01-05", quiet, CACHE)
    planned = make.plan_fleet(question, Request(), None, quiet, CACHE)

    for page in (over_time.render_forecast(forecast, "html", 80), make.render(planned, "html", 80)):
        head, _, body = page.partition("<header>")[2].partition("</header>")
        assert "looks retired" in head and "mapping" not in head and "leave_out" in body


def test_a_forecast_into_the_past_is_refused(tmp_path):
    with pytest.raises(UsageError, match="2026-01-01, which is before"):
        over_time.forecast_fleet(ask(tmp_path), "2026-01-01", quiet, CACHE)


UNEQUAL_NODES = """Server,Cluster,OS,Software,Extended support
w1,web,Ubuntu 22.04,nginx 1.18 (distribution's package),
w2,web,Ubuntu 24.04,nginx 1.24 (distribution's package),
a1,first,Windows Server 2016,,
a2,first,Windows Server 2019,,
b1,second,Windows Server 2019,,
b2,second,Windows Server 2016,,
x1,mail,Windows Server 2019,Exchange Server SE; SQL Server 2016 SP3,SQL Server 2016 ESU until 2027-07-13
x2,mail,Windows Server 2019,Exchange Server SE,
"""


def test_each_server_of_a_mixed_cluster_is_named_with_its_own_products(command, tmp_path):
    (tmp_path / "mixed.csv").write_text(UNEQUAL_NODES)

    def run(*words):
        return command("fleet", *words, "--as-of", "2027-01-08", "--known", "2027-01-08", cwd=tmp_path).stdout

    systems = json.loads(run("check", "mixed.csv", "--format", "json", "--answers", "answers.xlsx"))["answers"]["each"]
    for system in systems:
        assert system["group"] == json.loads(run("explain", "mixed.csv", system["key"], "--format", "json"))["answer"]["group"] != "act-now"
    header, *rows = openpyxl.load_workbook(tmp_path / "answers.xlsx")["Statement"].values
    days = {row[header.index("Product")]: str(row[header.index("Last day")])[:10] for row in rows}
    assert {product: day for product, day in days.items() if product.startswith(("nginx", "Windows Server 2016"))} == {
        "nginx 1.18 on w1": "2027-06-01",
        "nginx 1.24 on w2": "2029-05-31",
        "Windows Server 2016 on a1": "2027-01-12",
        "Windows Server 2016 on b2": "2027-01-12",
    }
    run("plan", "mixed.csv", "-o", "plan.xlsx")
    assert "nginx 1.24" not in [row[3] for row in openpyxl.load_workbook(tmp_path / "plan.xlsx")["Budget"].values]
