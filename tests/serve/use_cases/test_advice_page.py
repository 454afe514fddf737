"""Advice and cases in the console are about the system that the user means, and send nobody to the command line."""

import re
from html import unescape

import pytest

from console_in_process import console_in_process

pytestmark = pytest.mark.system("a console")

SYSTEM = "Exchange SE on Windows Server 2022 with SIOS LifeKeeper"
FOR_THE_COMMAND_LINE = re.compile(r"(?<![\w-])--[a-z][\w-]+|supportable (?:case|check|facts|plan|reproduce)|fewer_nodes")


@pytest.fixture(scope="module")
def console(tmp_path_factory):
    with console_in_process(tmp_path_factory.mktemp("advice")) as running:
        running.page("/evidence")
        yield running


def words(page: str) -> str:
    return " ".join(unescape(re.sub(r"(?s)<style.*?</style>|<[^>]*>", " ", page)).split())


def save(console, name: str, system: str = SYSTEM) -> str:
    return console.post("/deployments", words=system, name=name)["id"]


def test_a_case_from_advice_belongs_to_the_deployment_that_was_saved_for_it(console):
    case = console.press(console.visit("/advice", words=SYSTEM, demand="remove").text, "Open a case", issue="Store offline")
    (deployment,) = [saved for saved in console.get("/deployments")["items"] if saved["name"] == SYSTEM]

    assert f"· {SYSTEM} ·" in words(case.text)
    assert f'href="{case.url.path}"' in console.page(f"/deployments/{deployment['id']}")


def test_a_case_stays_with_its_deployment_when_another_takes_over_the_name(console):
    first, second = save(console, "Mail cluster Zürich"), save(console, "spare")
    case = console.press(console.visit("/advice", deployment=first, demand="remove").text, "Open a case", issue="Store offline")
    console.submit(f"/deployments/{first}/name", name="retired")
    console.submit(f"/deployments/{second}/name", name="Mail cluster Zürich")

    assert case.url.path == "/cases/mail-cluster-zurich-1"
    assert [case.url.path in console.page(f"/deployments/{saved}") for saved in (first, second)] == [True, False]


@pytest.mark.parametrize("demand", ["", "remove"])
def test_a_typed_system_beside_a_saved_one_is_not_ignored(console, demand):
    typed = "Exchange SE with Veritas Cluster Server"
    page = console.visit("/advice", deployment=save(console, f"both {demand}"), words=typed, demand=demand)

    assert page.status_code == 422 and "Which system is meant" in page.text and f'value="{typed}"' in page.text


def test_a_button_names_the_letter_that_it_opens(console):
    saved, lab = save(console, "suggested"), save(console, "lab", "Exchange SE DAG on Windows Server 2022")
    case = console.post("/cases", deployment=saved, issue="Store offline", related="yes")["id"]
    trial = {"kind": "trial", "deployment": lab, "role": "reference", "outcome": "not-appeared", "vouched_by": "Eva"}
    console.send("POST", f"/cases/{case}/events", json=trial, headers={"if-match": "*"})

    assert "Write the suggestion to remove" in console.page(f"/cases/{case}")


def test_earlier_facts_have_the_answer_of_their_time(console):
    saved = save(console, "upgraded", "SQL Server 2014 on Windows Server 2019")
    console.send(
        "POST", f"/deployments/{saved}/readings", json={"field": "workload.release", "value": "SQL Server 2022"}, headers={"if-match": "*"}
    )

    assert "Answer at the time: Support for SQL Server 2014 ended" in words(console.page(f"/deployments/{saved}/evidence?reading=1"))


def test_an_expired_waiver_has_its_day_in_words(console):
    saved = save(console, "waived")
    waiver = {"reference": "R-1", "approver": "Eva", "reason": "agreed", "granted": "2026-01-05", "until": "2026-06-01"}
    console.send(
        "POST", f"/deployments/{saved}/waivers", json={"clause": "kb810986.own-cluster-service", **waiver}, headers={"if-match": "*"}
    )

    for tab in ("", "/waivers"):
        text = words(console.page(f"/deployments/{saved}{tab}"))
        assert "it expired on 1 June 2026" in text and "+00:00" not in text, tab


def test_no_page_gives_advice_for_the_command_line(console):
    saved, lab = save(console, "plain"), save(console, "thin lab", "Exchange SE")
    case = console.post("/cases", deployment=saved, issue="Store offline", related="yes")["id"]
    pages = [console.visit(f"/cases/{case}/trials")]
    trial = {"kind": "trial", "deployment": lab, "role": "reference", "outcome": "not-appeared"}
    console.send("POST", f"/cases/{case}/events", json=trial, headers={"if-match": "*"})
    pages += [console.visit(f"/cases/{case}{tab}") for tab in ("", "/trials", "/conduct", "/letter")]
    pages += [console.visit(f"/deployments/{saved}{tab}") for tab in ("", "/edit", "/plan")]
    pages += [console.visit(f"/deployments/{saved}/change", planned=text) for text in ("blah", "nodes.virtual=blah", "blah=1", "ESU")]
    pages += [console.visit("/advice", words="Exchange SE with Zork", demand="remove", component=name) for name in ("", "Zork")]
    questions = (
        "Can Microsoft make us remove it? Exchange SE with Veeam and CrowdStrike",
        "Microsoft said something odd about removing LifeKeeper from Exchange SE, or not. Can they?",
    )
    pages += [console.visit("/", words=question) for question in questions]

    found = {str(page.url): FOR_THE_COMMAND_LINE.findall(words(page.text)) for page in pages}
    assert {address: hints for address, hints in found.items() if hints} == {}


def test_a_reported_demand_gets_its_table_and_is_saved_with_its_cluster_software(console):
    text = "Microsoft support says remove the third-party cluster software first. We run Exchange SE on SIOS LifeKeeper"
    home = words(console.visit("/", words=text).text)
    saved = console.post("/deployments", words=text)
    console.send("POST", "/deployments", status=422, json={"words": text, "answers": {"cluster.service": "none"}})
    console.send("POST", f"/deployments/{saved['id']}/readings", status=422, json={"answers": {"cluster.service": "WSFC"}})

    assert "may do about SIOS LifeKeeper" in home and "Save as a deployment" in home and "limited support" in home.lower()
    assert "SIOS LifeKeeper" in words(console.visit(f"/deployments/{saved['id']}").text) and saved["answer"]["status"] == "limited"


def test_a_ticked_ground_decides_the_ruling(console):
    question = {"words": "Exchange SE with SIOS LifeKeeper", "demand": "refer"}
    plain, ticked = (console.visit("/advice", **question, **boxes).text for boxes in ({}, {"not-reproduced": "true"}))

    assert "It depends" in words(plain) and "Next: Engage SIOS" in words(ticked) and 'name="not-reproduced" checked' in ticked
