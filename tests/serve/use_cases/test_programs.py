"""The programs of a saved system: its table under Facts, the API, uploads, live sources, history and lists."""

import html
import re
from datetime import UTC, datetime, timedelta

import pytest
import time_machine

from console_in_process import console_in_process
from running_console import DAY
from schema_checks import validator
from team_server import bundle_of

WITH_EXPORTS = pytest.mark.system("waits for a console to judge several exports")
WINDOWS = "os: Windows Server 2022\nnodes: [sql1, sql2]\n"
SHOP = f"{WINDOWS}application: SQL Server 2022 Enterprise\n"
FACTS = "/deployments/shop/evidence"
HEADER = "Server,Operating system,Application,Database\n"
MAPPING = """mapping: cmdb
rows: node
key: Server
columns:
  Server: nodes.name
  Operating system: {names: operating-systems}
  Application: {names: products}
  Database: {names: products, extra: true}
"""
RHEL = 'NAME="Red Hat Enterprise Linux"\nID="rhel"\nVERSION_ID="9.6"\n'
MYSQL = "/usr/sbin/mysqld  Ver {} for Linux on x86_64 (MySQL Community Server - GPL)\n"
SQL_ON_LINUX = "Microsoft SQL Server 2022 (RTM-CU12) (KB5033663) - 16.0.4115.5 (X64)\n"


@pytest.fixture
def console(tmp_path):
    with time_machine.travel(f"{DAY}T12:00:00Z"), console_in_process(tmp_path) as running:
        yield running


@pytest.fixture
def shop(console):
    upload(console, SHOP, path="/deployments", name="shop")
    return console


@pytest.fixture
def row(console):
    """The deployment `shop` follows a row with SQL Server 2019 and PostgreSQL 12."""
    export(console, "SQL Server 2019", "PostgreSQL 12", mapping=MAPPING)
    console.post(f"/systems/{console.systems()[0]['id']}/deployment")
    return console


def upload(console, text, file="shop.yaml", path="/deployments/shop/readings", **more):
    return console.send("POST", path, data=more, files={"files": (file, text)})


def export(console, application, database, system="Windows Server 2019", **more):
    console.export("cmdb", f"{HEADER}shop,{system},{application},{database}\n", **more)


def press(console, name, button, page="", **typed):
    """Press a button in the form of one program, as a browser without scripts does."""
    page = page or console.page(FACTS)
    reply = console.press(page[page.index(f'"what program"><bdi>{name}</bdi>') :], button, **{"program": name, **typed})
    console.work()
    return reply


def add(console, name, **typed):
    return console.press(console.page(FACTS), "Add the program", program=name, **typed)


def programs(console):
    return [program["name"] for program in console.get("/deployments/shop/facts")["programs"]]


def applications(console):
    """Return the main application and the programs."""
    stack = console.get("/deployments/shop")["answer"]["stack"]
    return next(row["product"] for row in stack if "program" not in row), programs(console)


def undo(console, step=0):
    return console.post("/deployments/shop/undo", step=step or console.get("/deployments/shop")["reading"])


def text_of(page):
    return " ".join(html.unescape(re.sub(r"<[^>]+>", " ", page)).split())


def outcome(deployment):
    answer = deployment["answer"]
    rows = [(row["product"], row["status"], row["until"], row.get("ended"), row["nodes"]) for row in answer["stack"]]
    return answer["group"], answer["until"], rows


def test_a_program_is_added_changed_and_removed_and_each_step_undone(shop):
    before = shop.get("/deployments/shop")["answer"]
    added = text_of(add(shop, "PostgreSQL 12", node="sql2").text)
    assert "Saved. Program: PostgreSQL 12 on sql2" in added
    assert "PostgreSQL 12 Ended 21 November 2024 Runs on sql2 ; corrected by Eva" in added
    assert "Program: PostgreSQL 12 on sql2 → PostgreSQL 17" in text_of(press(shop, "PostgreSQL 12", "Save", program="PostgreSQL 17").text)
    assert "Program: PostgreSQL 17 → removed" in text_of(press(shop, "PostgreSQL 17", "Remove").text)
    assert shop.get("/deployments/shop")["answer"] == before

    for step, left in ((4, ["PostgreSQL 17"]), (3, ["PostgreSQL 12"]), (2, [])):
        undo(shop, step)
        assert programs(shop) == left
    assert "Deployment “shop”: step 4 (corrected)" in text_of(shop.page("/access/audit"))


def test_undo_leaves_a_program_alone_that_was_changed_again(shop):
    for name in ("PostgreSQL 12", "PostgreSQL 16", "PostgreSQL 17"):
        shop.post("/deployments/shop/readings", programs=[name])
    shop.send("POST", "/deployments/shop/undo", json={"step": 3}, status=409)
    assert programs(shop) == ["PostgreSQL 17"]


def test_a_form_that_is_outdated_or_wrong_saves_nothing(shop):
    add(shop, "MySQL 5.7, PostgreSQL 12")
    outdated = shop.page(FACTS)
    press(shop, "MySQL 5.7", "Remove")
    before = shop.get("/deployments/shop")

    refused = press(shop, "MySQL 5.7", "Remove", page=outdated)
    assert refused.status_code == 412 and '"fact" open' not in refused.text
    for name, typed, why in (("SQL Server 2022", {}, "already the main"), (" , ", {}, "no name"), ("Acme 1", {"node": "sql3"}, "sql3")):
        refused = add(shop, name, **typed)
        assert refused.status_code == 422 and why in text_of(refused.text)
    for form in ({"number": 9, "action": "remove"}, {"action": "make-main"}):
        refused = shop.press(shop.page(FACTS).replace("<button", f"{hidden(form)}<button"), "Add the program")
        assert refused.status_code == 422
    assert shop.get("/deployments/shop") == before


def hidden(values):
    return "".join(f'<input type="hidden" name="{name}" value="{value}">' for name, value in values.items())


def test_a_typed_name_stays_text_and_loses_its_secrets(shop):
    page = add(shop, "<b>Acme</b> 3 password=Tr0ub4dor3").text
    assert "<b>Acme" not in page and "&lt;b&gt;Acme" in page
    assert "Tr0ub4dor3" not in page + str(shop.get("/deployments/shop")) + shop.page("/deployments/shop/history")


@pytest.mark.system("takes a dozen steps for each program")
@pytest.mark.parametrize("name", ["PostgreSQL 12", "PostgreSQL 17", "SQL Server 2014 Express", "Apache Tomcat 8.5", "Acme Shop 9"])
def test_every_way_to_add_a_program_gives_what_a_file_gives(console, name):
    """The form, the API, the file under Settings and a pasted line; and `facts`, sent back."""
    expected = outcome(upload(console, f"{SHOP}software: [{name}]\n", path="/deployments", name="whole"))
    assert name.removesuffix(" Express") in str(expected)

    def edit():
        page = console.page("/deployments/shop/edit")
        console.press(page, "Save and check", written=f"{edited_file(page)}\nsoftware: [{name}]\n")

    ways = [
        lambda: add(console, name),
        lambda: console.post("/deployments/shop/readings", programs=[{"name": name}]),
        lambda: console.post("/deployments/shop/readings", facts={"programs": [name]}),
        lambda: console.post("/deployments/shop/readings", pasted=f"software: [SQL Server 2022 Enterprise, {name}]"),
        lambda: console.post("/deployments/shop/readings", pasted=f"programs: [{name}]"),
        edit,
    ]
    if name.startswith(("PostgreSQL", "Apache")):
        ways.append(lambda: console.post("/deployments/shop/readings", pasted=f"software: [{name}]"))
    upload(console, SHOP, path="/deployments", name="shop")
    for number, way in enumerate(ways):
        way()
        saved = console.get("/deployments/shop")
        assert outcome(saved) == outcome(console.post("/judgements", facts=saved["facts"])) == expected, number
        assert {system["name"] for system in console.systems(product=name.removesuffix(" Express"))} == {"whole", "shop"}
        undo(console)
        assert programs(console) == []


def edited_file(page):
    return html.unescape(re.search(r"<textarea[^>]*>(.*?)</textarea>", page, re.DOTALL)[1])


def test_a_pasted_list_or_output_never_replaces_the_main_application_by_another_product(console):
    upload(console, "os: RHEL 9\nnodes: 3\ncluster: Patroni\napplication: PostgreSQL 12\n", path="/deployments", name="shop")
    for pasted, expected in (
        ("software: [SQL Server 2022, PostgreSQL 16]", ["SQL Server 2022"]),
        (MYSQL.format("5.7.44"), ["MySQL 5.7", "SQL Server 2022"]),
        (MYSQL.format("8.4.3"), ["MySQL 8.4", "SQL Server 2022"]),
    ):
        console.post("/deployments/shop/readings", pasted=pasted)
        assert applications(console) == ("PostgreSQL 16", expected)
    upload(console, "application: MariaDB 11.4\n", "new.yaml")
    assert applications(console)[0] == "MariaDB 11.4"


def test_an_unread_list_counts_until_one_is_read(console):
    unread = "".join(f"program{number} 1.{number}-1\n" for number in range(9))
    files = [("files", ("a.yaml", "deployment: shop\nos: RHEL 9\n")), ("files", ("pacman.txt", unread))]
    assert console.send("POST", "/deployments", files=files, status=201)["answer"]["group"] == "unknown"
    assert console.post("/deployments/shop/readings", pasted="nginx-1.20.1-22.el9.x86_64\n")["answer"]["group"] == "fine"


def test_a_main_application_without_rules_is_kept_too(console):
    upload(console, "os: Windows Server 2022\nnodes: 2\napplication: Apache Tomcat 8.5\n", path="/deployments", name="shop")
    for pasted in ("software: [PostgreSQL 17]", "software: [nginx 1.18]"):
        console.post("/deployments/shop/readings", pasted=pasted)
    press(console, "PostgreSQL 17", "Make it the main application")
    assert applications(console) == ("PostgreSQL 17", ["Apache Tomcat 8.5", "nginx 1.18"])


def test_a_program_leaves_with_its_file_and_its_node(shop):
    upload(shop, f"{SHOP}programs: [PostgreSQL 12, {{name: MySQL 5.7, node: sql2}}]\n", "more.yaml")
    add(shop, "MariaDB 10.4", node="sql2")
    upload(shop, f"{SHOP}programs: [{{name: MySQL 5.7, node: sql1}}]\n", "more.yaml")
    assert programs(shop) == ["MariaDB 10.4", "MySQL 5.7"]
    upload(shop, "nodes: [sql1]\n", "nodes.yaml", fewer_nodes="true")
    assert programs(shop) == ["MySQL 5.7"]


def test_the_file_under_settings_keeps_what_it_does_not_show(shop):
    listed = [
        {"name": "Acme Shop 9", "presence": "running", "node": "sql2"},
        {"name": "MariaDB 10.4", "presence": "running"},
        {"name": "MySQL", "version": "5.7.44", "presence": "installed", "node": "sql1"},
        {"name": "Windows Server 2012", "presence": "mentioned"},
    ]
    saved = shop.post("/deployments/shop/readings", programs=listed)
    assert saved["facts"]["programs"] == listed and saved["facts"]["software"] == ["MariaDB 10.4"]
    assert outcome(shop.post("/judgements", facts=saved["facts"])) == outcome(saved)
    assert not list(validator("deployment").iter_errors(saved["facts"]))
    page = shop.page("/deployments/shop/edit")
    file = edited_file(page)
    assert "5.7" not in file and "Nothing changed" in shop.press(page, "Save and check", written=file).text

    shop.press(page, "Save and check", written=file.replace("MariaDB 10.4", "MariaDB 11.4"))
    assert programs(shop) == ["Acme Shop 9", "MariaDB 11.4", "MySQL", "Windows Server 2012"]
    assert "programs" not in shop.post("/deployments/shop/readings", programs=[])["facts"]


def test_the_api_points_at_a_wrong_item(shop):
    for wrong in ({"name": "a", "presence": "maybe"}, {"node": "sql1"}, ["a"], {"name": "a", "nodes": "sql1"}):
        refusal = shop.send("POST", "/deployments/shop/readings", json={"programs": ["MySQL 5.7", wrong]}, status=422)
        assert [error["pointer"] for error in refusal["errors"]] == ["/programs/1"]
    shop.send("POST", "/deployments/shop/readings", json={"programs": {"name": "a"}}, status=422)
    assert programs(shop) == []


def test_making_a_program_main_keeps_the_former_one_with_its_details(shop):
    add(shop, "PostgreSQL 17, Acme Shop 9")
    before = outcome(shop.get("/deployments/shop"))
    assert shop.page(FACTS).count("Make it the main application") == 1
    press(shop, "PostgreSQL 17", "Make it the main application")
    assert applications(shop) == ("PostgreSQL 17", ["Acme Shop 9", "SQL Server 2022 Enterprise"])
    assert outcome(undo(shop)) == before


def test_an_edit_is_kept_when_the_program_is_made_main(shop):
    add(shop, "PostgreSQL 12")
    press(shop, "PostgreSQL 12", "Make it the main application", program="PostgreSQL 16")
    assert applications(shop) == ("PostgreSQL 16", ["SQL Server 2022 Enterprise"])


def test_a_hand_made_list_gives_its_programs_and_a_bare_name_is_asked_about(shop):
    add(shop, "• In-house CRM • SSIS • AD FS")
    assert shop.get("/deployments/shop")["answer"]["not_understood"] == []
    add(shop, "1. Tomcat 2. .NET 10")
    assert programs(shop) == [".NET 10", "AD FS", "In-house CRM", "SSIS", "Tomcat"]
    assert [
        row["product"] for row in shop.get("/deployments/shop")["answer"]["stack"] if row.get("program") and row["status"] == "open"
    ] == ["Tomcat"]


def test_the_only_application_is_the_main_one(console):
    upload(console, "os: RHEL 9\nnodes: 2\n", path="/deployments", name="shop")
    add(console, "PostgreSQL 12")
    assert applications(console) == ("PostgreSQL 12", [])


def test_a_waived_program_shows_the_day_of_its_waiver(shop):
    add(shop, "PostgreSQL 12, MySQL 5.7")
    for finding, until in zip(shop.get("/deployments/shop")["answer"]["findings"], ("2027-03-31", "2027-06-30"), strict=True):
        waiver = {"reference": "case 1", "approver": "Ann", "reason": "migration", "granted": DAY, "until": until}
        shop.post("/deployments/shop/waivers", clause=finding["clause"], **waiver)
        name, day = finding["text"], "31 March 2027" if "03" in until else "30 June 2027"
        (waived,) = [program for program in shop.get("/deployments/shop/facts")["programs"] if program["name"] in name]
        assert (waived["status"], waived["until"]) == ("supported", until) and waived["ended"]
        assert f"{waived['name']} Supported by waiver until {day}" in text_of(shop.page(FACTS))


def test_a_long_list_shows_first_what_matters(shop):
    installed = [{"name": f"Acme Tool {number}", "presence": "installed"} for number in range(150)]
    shop.post("/deployments/shop/readings", programs=[*installed, "PostgreSQL 12"])
    page = shop.page(FACTS)
    assert page.index("<bdi>PostgreSQL 12") < page.index("150 more that change nothing") < page.index("<bdi>Acme Tool 0")
    assert len(page) < 400_000
    press(shop, "Acme Tool 77", "Remove")
    assert len(programs(shop)) == 150

    on_each_node = [{**program, "node": node} for program in installed for node in ("sql1", "sql2")]
    shop.post("/deployments/shop/readings", programs=on_each_node)
    assert "Acme Tool 77 on 2 nodes" in text_of(shop.page(FACTS))


def test_each_spelling_of_a_release_has_its_state(shop):
    names = [{"name": "Apache Tomcat 8.5 Tomcat8 (remove only)", "version": "8.5.100"}, {"name": "Tomcat 8.5"}, {"name": "Postgres 12.4"}]
    shop.post("/deployments/shop/readings", programs=[*({**name, "presence": "installed"} for name in names), "PostgreSQL 12"])
    assert [program["status"] for program in shop.get("/deployments/shop/facts")["programs"]] == ["not-supported"] * 4
    assert [system["name"] for system in shop.systems(product="Apache Tomcat")] == ["shop"]


@WITH_EXPORTS
def test_lists_find_rows_and_deployments_by_any_program(shop):
    add(shop, "SQL Server 2014 SP3 Express")
    rows = ("a,SQL Server 2019,PostgreSQL 12", "b,PostgreSQL 12,SQL Server 2019", "c,SQL Server 2019,", "d,SQL Server 2019,MySQL 8.4")
    shop.export("cmdb", HEADER + "".join(row.replace(",", ",Windows Server 2019,", 1) + "\n" for row in rows), mapping=MAPPING)
    expected = {"PostgreSQL 12": "a b", "PostgreSQL": "a b", "MySQL 8.4": "d", "SQL Server 2019": "a b c d", "SQL Server 2014": "shop"}
    assert {name: " ".join(sorted(system["name"] for system in shop.systems(product=name))) for name in expected} == expected
    page = text_of(shop.page("/systems?product=PostgreSQL+12"))
    assert "a SQL Server 2019, PostgreSQL 12 · Windows" in page and "b SQL Server 2019, PostgreSQL 12 · Windows" in page


@WITH_EXPORTS
def test_a_removed_program_of_a_row_stays_away_until_the_export_gives_another_release(row):
    assert "Runs; fleet cmdb" in text_of(row.page(FACTS))
    press(row, "PostgreSQL 12", "Remove")
    export(row, "SQL Server 2022", "PostgreSQL 12")
    assert applications(row) == ("SQL Server 2022", [])
    undo(row, 2)
    assert programs(row) == ["PostgreSQL 12"]
    press(row, "PostgreSQL 12", "Remove")
    for release in ("PostgreSQL 13", "PostgreSQL 12", ""):
        export(row, "SQL Server 2022", release, held="confirm")
        assert programs(row) == ([release] if release else [])


@WITH_EXPORTS
def test_a_changed_program_of_a_row_holds_until_the_export_changes_it(row):
    press(row, "PostgreSQL 12", "Save", program="PostgreSQL 15")
    press(row, "PostgreSQL 15", "Save", program="PostgreSQL 16")
    add(row, "MySQL 5.7")
    export(row, "SQL Server 2019", "PostgreSQL 12", system="Windows Server 2022")
    assert programs(row) == ["MySQL 5.7", "PostgreSQL 16"]
    export(row, "SQL Server 2019", "PostgreSQL 17")
    assert programs(row) == ["MySQL 5.7", "PostgreSQL 17"]


@WITH_EXPORTS
def test_after_making_a_program_of_a_row_main_both_follow_the_export(row):
    press(row, "PostgreSQL 12", "Make it the main application")
    assert applications(row) == ("PostgreSQL 12", ["SQL Server 2019"])
    export(row, "SQL Server 2022", "PostgreSQL 12")
    assert applications(row) == ("PostgreSQL 12", ["SQL Server 2022"])
    export(row, "SQL Server 2022", "PostgreSQL 17")
    assert applications(row) == ("PostgreSQL 17", ["SQL Server 2022"])
    undo(row, 2)
    assert applications(row) == ("SQL Server 2022", ["PostgreSQL 17"])


@WITH_EXPORTS
def test_an_added_program_as_main_hides_nothing_of_a_row(row):
    row.post("/deployments/shop/readings", field="workload.edition", value="Enterprise")
    add(row, "MySQL 8.4")
    press(row, "MySQL 8.4", "Make it the main application")
    assert applications(row) == ("MySQL 8.4", ["PostgreSQL 12", "SQL Server 2019 Enterprise"])
    export(row, "SQL Server 2022", "PostgreSQL 12")
    assert applications(row) == ("MySQL 8.4", ["PostgreSQL 12", "SQL Server 2022"])
    press(row, "PostgreSQL 12", "Remove")
    row.send("DELETE", "/fleets/cmdb")
    assert applications(row) == ("MySQL 8.4", ["SQL Server 2022"])


@WITH_EXPORTS
def test_each_instance_of_a_row_has_its_state_and_the_last_one_is_the_main_application(console):
    rows = "".join(f"shop,Windows Server 2019,SQL Server {release},\n" for release in (2014, 2022))
    console.export("cmdb", HEADER + rows, mapping=MAPPING)
    console.post(f"/systems/{console.systems()[0]['id']}/deployment")
    states = [(program["ended"], program["until"]) for program in console.get("/deployments/shop/facts")["programs"]]
    assert states == [("2024-07-09", None), (None, "2033-01-11")]
    press(console, "SQL Server 2014", "Remove")
    assert applications(console) == ("SQL Server 2022", [])


def report_of(hours_ago, **files):
    when = datetime.fromisoformat(f"{DAY}T12:00:00").replace(tzinfo=UTC) - timedelta(hours=hours_ago)
    return bundle_of(
        "db1", {"os-release": RHEL, "sql-version.txt": SQL_ON_LINUX, **{f"{name}.txt": text for name, text in files.items()}}, when
    )


def test_a_program_of_a_report_returns_with_the_next_one_that_has_it(console):
    token = console.token("send", new_deployment="shop")
    console.report(token, report_of(3, mysql=MYSQL.format("5.7.44")))
    assert "reported by db1" in text_of(console.page(FACTS)).partition("Programs")[2]
    press(console, "MySQL 5.7", "Save", program="MySQL 8.4")
    console.post("/deployments/shop/readings", field="nodes.virtual", value="no")
    assert programs(console) == ["MySQL 8.4"]
    console.report(token, report_of(2, mysql=MYSQL.format("5.7.44")))
    assert programs(console) == ["MySQL 5.7"]
    console.report(token, report_of(1))
    assert programs(console) == []


def test_a_newer_bundle_replaces_the_programs_of_an_older_one(console):
    upload(console, report_of(72, mysql=MYSQL.format("5.7.44")), "monday.zip", path="/deployments", name="shop")
    upload(console, report_of(48), "partial.zip")
    assert programs(console) == ["MySQL 5.7"]
    upload(console, report_of(24, mysql=MYSQL.format("8.4.3")), "wednesday.zip")
    upload(console, report_of(96, mysql=MYSQL.format("5.6.51")), "sunday.zip")
    assert programs(console) == ["MySQL 8.4"]
