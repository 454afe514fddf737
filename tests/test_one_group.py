"""A system has the same group in every interface, and its reports can be filed as a record."""

import json
import re
from importlib.metadata import version

import pytest
import time_machine

from console_in_process import console_in_process
from html_page import Page
from running_console import DAY
from supportable.answer.groups import Group
from supportable.browser.session import Session
from supportable.facts.dates import add_days
from team_server import bundle

SYSTEMS = {
    "ended": ("SQL Server 2012", "Windows Server 2016", Group.ACT_NOW),
    "extendable": ("SQL Server 2016 SP3", "Windows Server 2019", Group.ACT_NOW),
    "payroll": ("SQL Server 2019", "Windows Server 2016", Group.ENDS_SOON),
    "vague": ("SQL Server", "Windows Server 2022", Group.UNKNOWN),
    "vague-and-ending": ("SQL Server", "Windows Server 2016", Group.ENDS_SOON),
    "current": ("SQL Server 2022", "Windows Server 2022", Group.FINE),
}


def deployment_file(name: str) -> bytes:
    product, system, _ = SYSTEMS[name]
    nodes = "".join(f"  - {{name: {name}-{number}, os: {system}, virtual: no}}\n" for number in (1, 2))
    workload = f"{{product: {product}, topology: availability group}}"
    return f"deployment: {name}\nworkload: {workload}\ncluster: {{service: WSFC}}\nnodes:\n{nodes}".encode()


def inventory(folder, systems) -> str:
    rows = [
        f"{name},{name}-{number},{system},{product},WSFC,availability group" for name, (product, system, _) in systems for number in (1, 2)
    ]
    (folder / "estate.csv").write_text("\n".join(["cluster,host,os,application,cluster software,topology", *rows]))
    return str(folder / "estate.csv")


def shown(page: str) -> tuple[str, str]:
    return re.search(r'class="band single ([\w-]+)"', page)[1], re.search(r'class="group-tag [\w-]+">(.*?)<', page)[1]


def assert_is_a_record(report: str) -> None:
    page = Page(report)
    assert page.mismatched == [] and page.count("a") > 0 and "a" not in {tag for tag, _ in page.besides_links}
    assert f"supportable {version('supportable')}" in page.text
    assert "End dates last updated" in page.text and "not a statement by the vendors" in page.text


@pytest.fixture(scope="module")
def console(tmp_path_factory):
    with time_machine.travel(f"{DAY}T12:00:00Z"), console_in_process(tmp_path_factory.mktemp("groups") / "data") as running:
        yield running


@pytest.mark.system("starts a console and checks a fleet")
def test_text_json_report_page_console_and_fleet_show_the_same_group(command, console, tmp_path):
    """The console's overview computes it in SQL from stored answers, and all others take it from the answer."""
    session = Session()
    fleet = json.loads(command("fleet", "check", inventory(tmp_path, SYSTEMS.items()), "--as-of", DAY, "--format", "json").stdout)
    assert {row["key"]: row["group"] for row in fleet["answers"]["each"]} == {name: group for name, (*_, group) in SYSTEMS.items()}

    for number, (name, (*_, group)) in enumerate(SYSTEMS.items()):
        data, path = deployment_file(name), tmp_path / f"{name}.yaml"
        path.write_bytes(data)
        text, report = (command("check", path, "--as-of", DAY, "--format", form).stdout for form in ("text", "html"))
        box = {"number": number, "text": "", "as_of": DAY, "files": [{"name": path.name, "size": len(data)}]}
        page = json.loads(session.reply(json.dumps({"box": box, "inputs": None}), [data].__getitem__))["html"]
        saved = console.send("POST", "/deployments", files={"files": (path.name, data)})

        assert group.label.lower() in text.lower().partition("\n\n")[0], name
        assert shown(report) == shown(page) == (group.tone, group.label), name
        assert saved["answer"]["group"] == group and name in [system["name"] for system in console.systems(group=group.value)]


def test_the_reports_of_check_and_plan_are_records(command, tmp_path):
    """They name nodes, files, sources and the version. The outcome of every rule needs `--full`."""
    path = tmp_path / "payroll.yaml"
    path.write_bytes(deployment_file("payroll"))
    report, plan = (command(name, path, "--as-of", DAY, "--format", "html").stdout for name in ("check", "plan"))
    text = Page(report).text

    assert_is_a_record(report)
    assert_is_a_record(plan)
    assert "payroll-1 and payroll-2" in text and "payroll.yaml" in text and re.search(r"ends in \d+ days", text)
    assert report.count('class="support-bar"') == 3 and len(text.split()) < 800 and "rule by rule" not in text
    assert "rule by rule" in command("check", path, "--as-of", DAY, "--format", "html", "--full").stdout


@pytest.mark.system("judges a fleet by all packs")
@pytest.mark.parametrize("action", ["check", "plan"])
def test_the_report_of_a_fleet_names_every_affected_system(command, tmp_path, action):
    """There are more of them than the text gives as examples."""
    systems = [(f"payroll{number:02}", SYSTEMS["payroll"]) for number in range(12)]
    report = command("fleet", action, inventory(tmp_path, systems), "--as-of", DAY, "--format", "html").stdout

    assert_is_a_record(report)
    assert [name for name, _ in systems if name not in report] == []


def test_the_report_of_a_question_has_the_question_as_text(command):
    """Markup in it is not interpreted."""
    question = "Is SQL Server 2019 on Windows Server 2016 supported? <script>"
    page = Page(command("ask", question, "--as-of", DAY, "--format", "html").stdout)

    assert question in page.text and page.count("script") == 0


def test_the_server_dates_uploads_and_reports(console):
    """The date of an upload outlasts later steps. A newer report moves the date, even if it changes no fact."""

    def collected(deployment):
        return console.get(f"/deployments/{deployment}")["answer"]["evidence"]["collected_on"]

    older, newer = add_days(DAY, -3), add_days(DAY, -1)
    two_days_earlier = -2 * 24 * 60
    nodes = ("oak1", "oak2")
    oak = console.send("POST", "/deployments", files={"files": ("oak1.zip", bundle("oak1", nodes, minute=two_days_earlier))})["id"]
    assert collected(oak) == [older]
    console.send("POST", f"/deployments/{oak}/readings", files={"files": ("oak2.zip", bundle("oak2", nodes))})
    assert collected(oak) == [older, newer]

    token = console.token("send", new_deployment="elm")
    elm = console.report(token, bundle("elm1", ("elm1",), minute=two_days_earlier))["deployment"]
    assert collected(elm) == [older]
    assert console.report(token, bundle("elm1", ("elm1",)))["result"] == "unchanged" and collected(elm) == [newer]
