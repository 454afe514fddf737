"""The pages in Chromium: axe-core checks at phone and desktop widths in both themes, and the main flows with and without scripts."""

import re
import time
import zipfile

import pytest

from accessibility import faults
from prerequisites import INPUTS, library, program
from running_console import EXAMPLES, FENCING_OFF, INVENTORY, MAIL, consoles_time
from supportable.serve.access import signing_in
from supportable.serve.running.application import ROUTES
from supportable.serve.storage import people
from supportable.serve.storage.answers import system_id
from supportable.serve.storage.database import open_database
from supportable.serve.storage.sources import AnswerSource

pytestmark = pytest.mark.system("needs Chromium")
sync_api = library("playwright.sync_api")
expect = sync_api.expect

SQL = "SQL Server 2019 availability group on Windows Server 2016"
WHICH = "Which Exchange runs on Windows Server 2025?"
ROW = system_id(AnswerSource(fleet="shown"), "sql-a")
SERVICENOW = INPUTS / "inventories/servicenow-nodes.csv"
NO_PAGES = ("/api/", "/static/", "/healthz", "/metrics", "/files/", "/ticket", ".csv", "/waiver-request", "/sign-in")
PAGES = [
    *(
        route.path.format(deployment="shown", case="mail-1", fleet="shown", pack="suse-sap-ha", system=ROW)
        for route in ROUTES
        if route.method == "GET" and not any(part in route.path for part in NO_PAGES)
    ),
    f"/?words={SQL}",
    f"/policies?words={WHICH}",
    "/?words=Can the witness of our Exchange 2019 DAG be a Synology box",
    "/advice?words=Exchange SE with SIOS LifeKeeper",
    "/advice?words=Exchange SE with SIOS LifeKeeper&demand=remove",
    "/?words=what does KB 810986 say",
    "/cases/mail-1?kind=trial&recorded=2",
    "/deployments/shown/plan?order=true",
    "/systems?status=not-supported&ends=90d",
    "/policies/microsoft-sql-server-lifecycle",
    "/api-reference?schema=Mapping",
    "/access/people/revoke?name=Zoe",
    "/nowhere",
]
REFUSED = {"/nowhere": 404, "/new-case": 422, "/access/people/revoke": 422}
expect.set_options(timeout=60_000)


@pytest.fixture(scope="module")
def browser():
    chromium = program("chromium", "chromium-browser", "google-chrome")
    with sync_api.sync_playwright() as playwright:
        yield playwright.chromium.launch(executable_path=chromium, args=["--disable-gpu"])


def signed_in(browser, console, scripts):
    with browser.new_context(base_url=console.origin, java_script_enabled=scripts) as context:
        page, complaints = context.new_page(), []
        page.set_default_timeout(60_000)
        page.on("pageerror", complaints.append)
        page.on(
            "console",
            lambda console_message: (
                console_message.type == "error" and "status of 4" not in console_message.text and complaints.append(console_message.text)
            ),
        )
        page.goto(console.link())
        yield page
    assert complaints == []


@pytest.fixture(scope="module")
def viewer(browser, console):
    console.keep("shown", [("today.yaml", FENCING_OFF), ("notes.txt", b"hello")])
    programs = ["MySQL 5.7", *({"name": f"Acme Tool {number}", "presence": "installed"} for number in range(7))]
    console.api.post("/deployments/shown/readings", json={"programs": programs}).raise_for_status()
    console.enter(console.open_case("mail"), kind="act", party="support-provider", act="request-removal")
    console.api.post("/fleets", files={"export": ("shown.csv", INVENTORY)})
    with consoles_time(), open_database(console.database) as database:
        people.record(database, signing_in.person_from("17", "Zoe", "", []))
        database.commit()
    console.ready("/systems.csv")
    yield from signed_in(browser, console, True)


@pytest.fixture(params=[True, False], ids=["scripts", "no scripts"])
def page(request, browser, console):
    yield from signed_in(browser, console, request.param)


def press(page, name, role="button"):
    page.get_by_role(role, name=name, exact=True).click()


@pytest.mark.parametrize("path", PAGES)
def test_every_page_is_accessible(viewer, console, path):
    """With all sections expanded, the page violates no accessibility rule and fits the screen."""
    while console.pages.get(path).status_code == 202:
        time.sleep(0.05)

    assert viewer.goto(path).status == REFUSED.get(path, 200)
    assert faults(viewer) == []


def test_an_administrator_asks_answers_and_saves(page):
    """The user asks a question, answers the follow-up and saves the deployment; its end of support appears in the calendar."""
    page.get_by_label("Is it supported?").fill(SQL)
    press(page, "Ask")
    page.get_by_label("Or type an answer").fill("a teapot")
    press(page, "Answer")
    expect(page.get_by_role("alert")).to_contain_text("was not recognised")
    press(page, "Physical")
    expect(page.get_by_text("Your answers")).to_be_visible()
    page.reload()
    headline = page.locator(".answer").inner_text()
    press(page, "Save as a deployment")

    expect(page.get_by_role("heading", level=1)).to_contain_text(SQL)
    assert page.locator(".answer").inner_text() == headline and headline.startswith("Supported") and "physical" not in headline
    press(page, "Calendar", "link")
    expect(page.get_by_role("row", name="12 January 2027")).to_contain_text(SQL)


@pytest.mark.parametrize("is_saved", [False, True])
def test_an_administrator_ticks_the_faults_that_are_true(page, is_saved):
    page.goto("/?words=Exchange+SE+DAG+on+Windows+Server+2022+on+Hyper-V")
    if is_saved:
        press(page, "Save as a deployment")
    page.get_by_role("checkbox", name="overcommitted memory").check()
    page.get_by_role("checkbox", name="Network Load Balancing").check()
    press(page, "These are true")

    expect(page.locator(".answer")).to_contain_text("Not supported")
    expect(page.locator(".answer")).to_be_in_viewport()
    for fix in ("fixed memory", "load balancer outside"):
        expect(page.get_by_role("main")).to_contain_text(fix)


def test_an_administrator_goes_from_a_rule_to_a_verdict(page):
    """The user selects one of the related rules, answers its question and gets its verdict."""
    page.goto("/?words=Is+the+operating+system+of+the+appliance+that+holds+the+witness+share+of+our+Exchange+SE+DAG+acceptable")
    page.get_by_role("listitem").filter(has_text="server runs Windows Server 2008").get_by_role("link", name="Check this rule").click()
    page.get_by_text("more choices").click()
    page.get_by_role("button", name="Other").click()

    expect(page.locator(".answer")).to_contain_text("Does not meet Microsoft's requirements: The witness must be on Windows Server")


def test_an_administrator_uploads_files_and_fixes_a_problem(page, request):
    """The page shows the answer and the unread files; an edit changes the answer, and other facts keep their file and line."""
    press(page, "Add a system", "link")
    page.get_by_label("Files").set_input_files([EXAMPLES / "file-server" / "today.yaml", EXAMPLES.parent / "Containerfile"])
    page.get_by_label("Name of the deployment").fill(f"files, {request.node.callspec.id}")
    press(page, "Save and check")
    expect(page.locator(".answer")).to_contain_text("Fencing (STONITH) is disabled")
    press(page, "Settings", "link")
    written = page.get_by_label("Deployment file")
    written.fill(re.sub(r"(fencing\w*): \w+", r"\1: on", written.input_value()))
    press(page, "Save and check")
    expect(page.locator(".answer")).to_contain_text("Supported by Red Hat")
    next_question = page.locator(".next h2").inner_text()
    press(page, "Don't know")
    expect(page.get_by_role("heading", name=next_question)).to_have_count(0)

    page.get_by_role("link", name="1 file read, 1 skipped").click()
    expect(page.get_by_role("main")).to_contain_text(
        re.compile(r"edited.yaml:\d.*RHEL 9.*?today.yaml:4.*Containerfile: the file format was not recognised", re.S)
    )

    row = page.locator(".fact").filter(has_text=re.compile(r"^Fencing\s*yes"))
    row.get_by_text("change").click()
    row.get_by_role("button", name="No", exact=True).click()
    expect(page.locator(".answer-line")).to_contain_text("Fencing (STONITH) is disabled")
    page.get_by_role("status").get_by_role("button", name="Undo").click()
    expect(page.locator(".answer-line")).to_contain_text("Supported by Red Hat")


def test_an_administrator_keeps_the_list_of_programs(page, console, request):
    """The user adds a program, finds the system by it, changes it, makes it the main application, removes the other and undoes that."""
    name = f"programs-{len(request.node.name)}"
    facts = {"application": "SQL Server 2022", "os": "Windows Server 2022", "nodes": [f"{name}-a", f"{name}-b"]}
    console.api.post("/deployments", json={"name": name, "facts": facts}).raise_for_status()
    notice = page.get_by_role("status")

    def open_row(text):
        row = page.locator("details.fact", has=page.locator("summary", has_text=text)).last
        row.locator("summary").click()
        return row

    page.goto(f"/deployments/{name}/evidence")
    row = open_row("Anything else")
    row.get_by_label("Name and release").fill("PostgreSQL 12")
    press(row, "Add the program")
    expect(page.locator(".answer-line")).to_contain_text("PostgreSQL 12 ended")

    page.goto("/systems")
    page.get_by_label("Product").select_option("PostgreSQL 12")
    press(page, "Apply")
    press(page, name, "link")
    press(page, "Add, change or remove programs", "link")

    row = open_row("PostgreSQL 12")
    row.get_by_label("Name and release").fill("PostgreSQL 17")
    row.get_by_label("Name and release").press("Enter")
    expect(notice).to_contain_text("PostgreSQL 12 → PostgreSQL 17")
    press(open_row("PostgreSQL 17"), "Make it the main application")
    expect(notice).to_contain_text("SQL Server 2022 → PostgreSQL 17")
    press(open_row("SQL Server 2022"), "Remove")
    expect(notice).to_contain_text("SQL Server 2022 → removed")
    notice.get_by_role("button").click()
    expect(notice).to_contain_text("Undone. Program: SQL Server 2022")


def test_a_support_engineer_follows_the_case(page, console, request):
    """The suggested forms lead from opening the case to the referral without an objection, and the packet is downloaded."""
    deployment_id = console.keep(f"customer, {request.node.callspec.id}", MAIL)
    press(page, "Cases", "link")
    page.get_by_label("Affected deployment").select_option(deployment_id)
    press(page, "Continue")
    page.get_by_label("Issue summary").fill("The store stays offline")
    page.get_by_label("Does the issue involve a product of the vendor").select_option("yes")
    page.get_by_text("Assignee, date and document").click()
    page.get_by_label("Check as of").fill("2009-06-30")
    press(page, "Open the case")
    page.get_by_label("What was tried").fill("a restart")
    page.get_by_label("Did it help?").select_option(label="no")
    press(page, "Save the entry")
    page.get_by_label("Cause", exact=True).select_option("suspected")
    page.get_by_label("Supporting evidence").fill("a dump")
    for recorded in ("a dump", "request removal", "decline to remove", "refer the customer"):
        press(page, "Save the entry")
        expect(page.get_by_role("status")).to_contain_text(recorded)
    expect(page.locator(".error")).to_have_count(0)

    press(page, "Export", "link")
    with page.expect_download() as saved:
        press(page, "Save the packet")
    assert zipfile.is_zipfile(saved.value.path())


def test_the_owner_of_a_fleet_corrects_the_mapping(page, viewer):
    """The form's choices take effect: a retired cluster is excluded, and a custom name gets its product's life cycle."""
    press(page, "Fleets", "link")
    page.get_by_label("Export").set_input_files(EXAMPLES / "fleet" / "inventory.csv")
    press(page, "Upload")
    press(page, "Add it as a new fleet")  # The fixture `viewer` has uploaded the same file.
    page.get_by_label("Leave out rows whose Status is Retired").check()
    page.get_by_label("“Intranet” is").fill("PostgreSQL 11")
    press(page, "Save and check")

    expect(page.get_by_role("heading", level=1)).to_contain_text("of 4 systems need action now")
    expect(page.get_by_role("main")).to_contain_text("PostgreSQL 11")


def test_six_clicks_lead_from_an_export_to_the_plan_of_one_cluster(browser, console):
    """Without scripts: choose the file, upload, save the mapping, then open a customer's end of support, a cluster and its plan."""
    export, customer = SERVICENOW, "Litware Söhne"
    for page in signed_in(browser, console, False):
        page.goto("/fleets")
        page.get_by_label("Export").set_input_files(export)
        press(page, "Upload")
        press(page, "Save and check")
        link = page.get_by_role("row", name="12 January 2027").get_by_role("link", name=re.compile(rf"{customer} \(3\)"))
        link.click()
        expect(page.get_by_role("heading", level=1)).to_have_text("3 systems")
        expect(page.get_by_role("row").filter(has_text=customer).filter(has_text="12 January 2027")).to_have_count(3)
        page.get_by_role("rowheader").get_by_role("link").last.click()
        fleet = page.locator(".above a").last.get_attribute("href")
        press(page, "Plan", "link")

        expect(page.get_by_role("main")).to_contain_text(re.compile("Windows Server 20(22|25)"))
        expect(page.get_by_label("In place")).to_be_in_viewport()
    console.api.delete(fleet).raise_for_status()


ROWS_IN_VIEW = "rows => rows.filter(row => row.getBoundingClientRect().bottom <= innerHeight).length"


def test_a_laptop_shows_twelve_rows_that_can_be_sorted_and_ticked(browser, console):
    """Without scripts, with a filter, and with long names and several problems in each row. The ticked rows get their own plan."""
    rows = (
        f"Litware Söhne GmbH,fra-sql-prod-{at:02},lap{at}{node},Windows Server 2012 R2,WSFC,SQL Server 2019\n"
        for at in range(20)
        for node in "ab"
    )
    export = f"Customer,Cluster,Server,OS,Cluster software,Application\n{''.join(rows)}"
    console.api.post("/fleets", files={"export": ("laptop.csv", export)}).raise_for_status()
    console.ready("/systems.csv")
    for page in signed_in(browser, console, False):
        page.set_viewport_size({"width": 1366, "height": 768})
        page.goto("/systems?fleet=laptop&group=act-now")
        assert page.locator("tbody tr").evaluate_all(ROWS_IN_VIEW) >= 12
        expect(page.get_by_label("Last seen")).to_be_visible()
        expect(page.get_by_role("button", name="Plan for the selection")).to_be_hidden()

        press(page, "System", "link")
        press(page, "System", "link")
        expect(page.get_by_role("rowheader").first).to_contain_text("fra-sql-prod-19")
        page.get_by_label("Select fra-sql-prod-19").check()
        page.get_by_label("Select fra-sql-prod-17").check()
        press(page, "Plan for the selection")

        expect(page.get_by_role("heading", level=1)).to_have_text("2 of 2 systems need action now.")
        expect(page.get_by_role("main")).to_contain_text("fra-sql-prod-17, fra-sql-prod-19")
    console.api.delete("/fleets/laptop").raise_for_status()


def test_with_scripts_the_answer_appears_while_typing(viewer):
    """No button is pressed, the field keeps the focus, and the URL contains the question."""
    viewer.goto("/")
    viewer.get_by_label("Is it supported?").fill("RHEL 9 Pacemaker, fencing off")

    expect(viewer.locator(".answer")).to_contain_text("Not supported")
    expect(viewer.get_by_label("Is it supported?")).to_be_focused()
    expect(viewer).to_have_url(re.compile("words=RHEL"))


def test_the_static_site_finds_the_same_rows_as_the_console(viewer, command, tmp_path):
    """Opened from a folder, its search matches the server's; for the Exchange question, the operating system row comes first."""
    with consoles_time():
        command("serve", "site", tmp_path)
    for words in ("SQL 2019 on RHEL 8.10", "end of life Windows Server 2016", "vSphere 7", WHICH):
        viewer.goto(f"/policies?words={words}")
        rows = viewer.locator("tbody tr").all_inner_texts()
        viewer.goto((tmp_path / "index.html").as_uri())
        viewer.get_by_label("Search the tables").fill(words)
        assert rows and viewer.locator("tbody tr:visible").all_inner_texts() == rows

    assert re.match(r"listed\t[^\t]*Exchange Server SE\t[^\t]*Windows Server 2025", rows[0]) and faults(viewer) == []
    viewer.locator(".found-table:visible a").first.click()
    expect(viewer.get_by_role("heading", level=1)).to_contain_text("Exchange")


def test_a_customer_between_two_vendors_follows_the_buttons(page):
    def read_letter(title: str, words: str) -> None:
        press(page, f"Write the {title}", "link")
        expect(page.locator(".letter")).to_contain_text(words)
        press(page, "the next step", "link")

    page.goto("/?words=Microsoft asks us to remove SIOS LifeKeeper from Exchange SE on Windows Server 2022. Can they?")
    expect(page.locator("#answer h2").first).to_contain_text("A reply that you can send")
    expect(page.locator("#answer")).not_to_contain_text("supportable case")
    press(page, "Open a case, or change the demand", "link")
    page.get_by_label("Issue summary").fill("Store hangs after a switchover")
    press(page, "Open a case")
    page.get_by_role("button", name="Record: less drastic efforts").click()
    read_letter("reply that declines to remove SIOS LifeKeeper", "We have decided to keep")
    press(page, "Save the entry")
    expect(page.locator(".band")).to_contain_text("may be referred to SIOS")
    press(page, "Save the entry")
    read_letter("support request to SIOS", "Dear SIOS Support")
    press(page, "Save the entry")
    press(page, "Record: reply from the other vendor", "link")
    press(page, "Save the entry")
    read_letter("request for assistance with SIOS", "reasonable assistance")
    press(page, "Save the entry")

    expect(page.locator("#step")).to_contain_text("If SIOS takes the case after all")
    expect(page.locator("main")).not_to_contain_text("Not shown to be allowed")


def describe(page, words):
    page.goto("/evidence")
    page.get_by_label("Describe the system").fill(words)
    press(page, "Save and check")


def inspect(page, picture):
    """Keep a picture of the page, and check its accessibility."""
    page.set_viewport_size({"width": 1280, "height": 900})
    page.emulate_media(color_scheme="light")
    page.screenshot(path=picture)
    assert faults(page) == []


def test_a_journey_from_a_doubt_to_a_verdict(viewer, tmp_path):
    viewer.goto("/evidence")
    inspect(viewer, tmp_path / "add.png")
    describe(viewer, "RHEL 9.6 Pacemaker cluster with two nodes, fencing is planned")
    expect(viewer.locator(".fact").filter(has_text="In doubt")).to_contain_text("Fencing")
    inspect(viewer, tmp_path / "doubt.png")
    press(viewer, "On, and every node can be fenced")

    expect(viewer.locator(".answer")).to_contain_text("Supported by Red Hat")
    inspect(viewer, tmp_path / "doubt-settled.png")


def test_a_journey_from_an_unread_word_to_a_verdict(viewer, tmp_path):
    describe(viewer, "SQL Server 2022 Always On, two Windows Server 2022 nodes, with Zorkware")
    expect(viewer.locator(".answer")).to_contain_text("More information needed")
    inspect(viewer, tmp_path / "word.png")
    press(viewer, "Accept unchecked")

    expect(viewer.locator(".answer")).to_contain_text(re.compile("Supported by Microsoft.*1 item accepted unchecked"))
    inspect(viewer, tmp_path / "word-accepted.png")


def test_a_journey_from_pasted_output_to_a_verdict(viewer, tmp_path):
    describe(viewer, "SAP HANA 2.0 system replication, Pacemaker on SLES for SAP 15 SP7, two physical nodes, fencing on")
    expect(viewer.locator(".next")).to_contain_text("HDB version")
    viewer.get_by_text("Paste the output").first.click()
    viewer.get_by_label("Output of the command").first.fill("HDB version info:\n  version:             2.00.059.00.1636704142")
    inspect(viewer, tmp_path / "output.png")
    viewer.get_by_role("button", name="Read the output").first.click()

    expect(viewer.get_by_role("status")).to_contain_text("2.00.059")
    expect(viewer.locator(".answer")).not_to_contain_text("updates are current")
    inspect(viewer, tmp_path / "output-read.png")
