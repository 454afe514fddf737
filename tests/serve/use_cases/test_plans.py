"""The plan for a filter, and the groups of real answers, in a console with two fleets and saved deployments."""

import html
import json
import re
import time
from functools import partial
from io import BytesIO

import pytest
from openpyxl import load_workbook

from running_console import DAY, EXAMPLES, FENCING_OFF, INVENTORY
from shipped import CACHE
from supportable.fleet.planning import processes
from supportable.policy.question import PolicyQuery
from supportable.serve.storage import sources
from supportable.serve.storage.database import open_database
from supportable.serve.storage.selection import Selection
from supportable.serve.work import fleet_tasks, selection_files, selection_plan

pytestmark = pytest.mark.system("waits for a console to plan for whole fleets")

MACHINES = """Customer,Server,OS,Application
Contoso,whole,Windows Server 2022,SQL Server 2022
Contoso,no-release,Windows Server 2022,SQL Server
Contoso,unread,Windows Server 2022,Frobnicator
Contoso,no-system,,SQL Server 2022
Contoso,ending,Windows Server 2016,
"""


@pytest.fixture(scope="module")
def ids(console):
    console.api.post("/fleets", files={"export": ("clusters.csv", INVENTORY)}).raise_for_status()
    console.api.post("/fleets", files={"export": ("machines.csv", MACHINES)}).raise_for_status()
    for number in range(2):
        console.keep(f"share{number}", [("today.yaml", re.sub(rb"\bfs(\d)", rb"n%d\1" % number, FENCING_OFF))])
    console.keep("mail", [("dag.yaml", (EXAMPLES / "exchange" / "dag.yaml").read_bytes())])
    console.ready("/systems.csv")
    return {system["name"]: system["id"] for system in console.api.get("/systems").json()["items"]}


def ready(console, path, **query):
    while (reply := console.pages.get(path, params=query or None)).status_code == 202:
        time.sleep(0.1)
    return reply.raise_for_status()


def jobs(page):
    """Return the number of systems, the steps and the first names of each job."""
    listed = "".join(re.findall(r'(?s)<ul class="counted jobs">.*?</ul>', page.text))
    found = re.findall(r'>(\d+) systems?</b> <span>(.*?)\.<span class="help"><bdi>(.*?)</bdi>', listed)
    return sorted((int(count), html.unescape(steps), names) for count, steps, names in found)


def test_a_machine_is_fine_only_if_all_its_releases_were_checked(console, ids):
    """A release that is missing or was not recognised leaves it unknown, and its row says why."""

    def names(group):
        return {system["name"] for system in console.api.get("/systems", params={"fleet": "machines", "group": group}).json()["items"]}

    assert [names(group) for group in ("ends-soon", "unknown", "fine")] == [{"ending"}, {"no-release", "unread", "no-system"}, {"whole"}]
    assert "The release of its application is not known" in ready(console, "/systems", name="no-release").text


def test_the_plan_for_a_fleet_has_the_jobs_of_the_command(console, ids):
    """The page plans from the stored rows, and the download from the export. Only the page puts an extension before the steps."""
    for fleet in ("clusters", "machines"):
        schedule = ready(console, f"/fleets/{fleet}/plan", save="json").json()["schedule"]
        expected = sorted((job["deployments"], ". ".join(job["steps"]), ", ".join(job["keys"])) for job in schedule)

        shown = jobs(ready(console, "/plan", fleet=fleet))

        tab = ready(console, f"/fleets/{fleet}/plan")
        assert shown == jobs(tab)
        assert f"/plan?save=xlsx&amp;fleet={fleet}" in tab.text  # That workbook takes the plans of the page.
        assert sorted((count, re.sub(r"^Arrange [^.]*\. ", "", steps), names) for count, steps, names in shown) == expected != []


def test_ticked_rows_of_any_source_have_one_plan(console, ids):
    """Equal deployments share a job, which names no node of one of them. Each has the steps of its own plan."""
    ticked = [ids[name] for name in ("share0", "share1", "mail", "ending")]
    page = ready(console, ready(console, "/selection", id=ticked, then="plan").url)

    assert "3 of 4 systems need action now, and 1 more has a support deadline within 90 days." in page.text and "n01" not in page.text
    assert {names for _, _, names in jobs(page)} == {"share0, share1", "mail", "ending"}
    for name in ("share0", "mail"):
        own = html.unescape(ready(console, f"/deployments/{name}/plan").text)
        own = own.replace("n01 and n02", "the nodes").replace(" to replace EX01 and EX02", "")
        steps = [step for _, steps, names in jobs(page) if name in names for step in steps.split(". ")]
        assert [step for step in steps if step not in own] == []
    assert ready(console, "/selection", id=ticked).text.count('<th scope="row">') == 4
    assert len(ready(console, "/selection", id=ticked[:2], then="csv").text.splitlines()) == 3


def test_the_plan_follows_new_facts(console, ids):
    """A plan that was shown before is not shown again after the fix. A filter without systems has no plan."""
    console.keep("changing", [("today.yaml", re.sub(rb"\bfs(\d)", rb"changing\1", FENCING_OFF))])
    assert jobs(ready(console, "/plan", name="changing"))
    fixed = re.sub(rb"\bfs(\d)", rb"changing\1", (EXAMPLES / "file-server" / "fixed.yaml").read_bytes())
    console.api.post("/deployments/changing/readings", files={"files": ("fixed.yaml", fixed)}).raise_for_status()

    assert "fencing" not in ready(console, "/plan", name="changing").text.lower()
    assert "There is no system to plan for" in ready(console, "/plan", owner="nobody").text


def test_the_summary_counts_what_the_lists_hold(console, ids):
    text = "Server,OS,Application\na,Windows Server 2025,Node.js 24\nb,Windows Server 2025,.NET 10\nc,,SQL Server 2022\nd,,Tomcat 8.5\n"
    console.api.post("/fleets", files={"export": ("programs.csv", text)}).raise_for_status()
    page = ready(console, "/plan", fleet="programs").text
    lists = dict(re.findall(r'(?s)<summary>([^<]*)</summary>\s*<ul class="counted">(.*?)</ul>', page))

    for sentence, heading in (("support still ends", "Support still ends early"), ("the plan depends", "More information needed")):
        listed = sum(map(int, re.findall(r">(\d+) systems?</b>", lists[heading])))
        assert re.findall(rf"For (\d+) systems?, {sentence}", page) == [str(listed)]


def test_a_workbook_takes_the_plans_of_its_page_unless_the_facts_have_changed(console, monkeypatch, tmp_path):
    monkeypatch.chdir(tmp_path)  # A task writes into its working folder.
    chosen, question = Selection(name="planned-once"), PolicyQuery(as_of=DAY, known=DAY, cache=CACHE)

    def write_workbook(packed):
        content = selection_files.write_selection(console.database, chosen, question, kind="plan", notes=(), packed_plans=packed)
        return str(list(load_workbook(BytesIO(content))["Budget"].values))

    console.keep("planned-once", [("a.yaml", b"os: Windows Server 2012 R2\ncluster: none\nnodes: [once1]\n")])
    ready(console, "/plan", name="planned-once")
    _, packed = selection_plan.plan_selection(console.database, chosen, question)
    with monkeypatch.context() as patch:
        patch.delattr(selection_plan, "Planning")
        assert "Windows Server 2012 R2" in write_workbook(packed)

    newer = {"files": ("a.yaml", b"os: Windows Server 2016\ncluster: none\nnodes: [once1]\n")}
    reply = console.api.post("/deployments/planned-once/readings", files=newer)
    assert reply.is_success, reply.text
    download = ready(console, "/plan", name="planned-once", save="xlsx").content
    for budget in (write_workbook(packed), str(list(load_workbook(BytesIO(download))["Budget"].values))):
        assert "Windows Server 2016" in budget and "2012" not in budget


@pytest.mark.parametrize("name", ["clusters", "machines"])
def test_a_fleets_saved_plan_takes_the_plans_of_its_page_and_is_the_same_as_without(console, ids, monkeypatch, tmp_path, name):
    monkeypatch.chdir(tmp_path)
    question = PolicyQuery(as_of=DAY, known=DAY, cache=CACHE)
    download = ready(console, f"/fleets/{name}/plan", save="json").json()
    with open_database(console.database) as database:
        (fleet,) = [fleet for fleet in sources.load_fleets(database, console.database) if fleet.id == name]
    write_report = partial(fleet_tasks.write_report, fleet, question, kind="plan", until="", overdue="")
    planned_anew = write_report()
    _, packed = selection_plan.plan_selection(console.database, Selection(fleet=name), question)

    monkeypatch.delattr(processes, "plan_configuration")
    assert write_report(packed_plans=packed) == planned_anew
    assert download["schedule"] == json.loads(planned_anew["json"])["schedule"] != []


def test_the_budget_counts_only_the_servers_that_have_a_product(console):
    text = "Cluster,Server,OS,Cluster software,Cores\n"
    text += "half,Z1,Windows Server 2016,WSFC,1\nhalf,B2,Windows Server 2019,WSFC,2\nhalf,A3,Windows Server 2016,WSFC,4\n"
    console.api.post("/fleets", files={"export": ("half.csv", text)}).raise_for_status()

    lines = load_workbook(BytesIO(ready(console, "/plan", fleet="half", save="xlsx").content))["Budget"].values
    assert {line[6:8] for line in lines if line[3] == "Windows Server 2016"} == {(2, 5)}


def test_the_plan_of_one_system_can_stay_in_place(console):
    console.keep("hosts", [("hosts.yaml", b"role: Hyper-V\nos: Windows Server 2016\nnodes: 2\n")])

    assert "Build a new cluster" in ready(console, "/deployments/hosts/plan").text
    assert "Build a new cluster" not in ready(console, "/deployments/hosts/plan", in_place="true").text
