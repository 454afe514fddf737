"""In the console, clicking leads to a verdict, and the facts that the API returns give the same answer again."""

import json
import random
from collections import Counter
from typing import NamedTuple

import pytest
import yaml

from console_in_process import console_in_process
from page_forms import find_form
from variants import PACKS

pytestmark = pytest.mark.system("a sweep")

CLICKS_MAX = 15
DOUBTS = ("fencing is planned", "we plan to buy extended support", "the witness is planned", "validation is pending")
UNREAD = ("with Zorkware", "for our ERP", "without Zorkware")
UNREAD_IN_FILES = ({"zork_count": 3}, {"uses": ["Zorkware"]}, {"witness": "Zorkware"}, {"storage": "Zorkware"})
TYPED = {"integer": "2", "version": "8.0", "date": "2026-01-31", "text": "Acme"}
WAYS_OUT = ("Check without the unrecognised words", "Accept unchecked")


class Journey(NamedTuple):
    """A text, and the page into whose box it is typed."""

    page: str
    text: str


def list_journeys():
    for system in yaml.safe_load((PACKS / "systems.yaml").read_text())["systems"]:
        words, choose = system["system"], random.Random(system["system"]).choice
        doubts = DOUBTS[1:] if "Windows" in words else DOUBTS[:2]
        for text in (words, f"{words}, {choose(doubts)}", f"{words}, {choose(UNREAD)}"):
            yield Journey("/evidence", text)
            yield Journey("/", text)
        yield Journey("/evidence", yaml.safe_dump(choose(UNREAD_IN_FILES) | system["facts"]))


def look_up(console, page):
    """Return what the API says of the system that a page shows."""
    if page.url.path != "/":
        return console.get(page.url.path)
    query = page.url.params
    return console.post("/judgements", words=query["words"], answers=json.loads(query.get("answers", "{}")))


def click(console, page, question):
    """Take a step that a page offers; `None` if it offers none."""
    for button in WAYS_OUT:
        if find_form(page.text, button):
            return console.press(page.text, button)
    if form := find_form(page.text, "Don't know"):
        if "None of these" in form.buttons:
            # The first button of the usual faults sends the ticked boxes, and none is ticked.
            return console.press(page.text, "None of these")
        if choices := [text for text in form.buttons if text != "Don't know"]:
            # The first is the usual one. A fault would give a verdict without settling anything.
            return console.press(page.text, choices[0])
        return console.press(page.text, "Answer", said=TYPED[question["kind"]])
    return console.press(page.text, "Save as a deployment") if find_form(page.text, "Save as a deployment") else None


def summarise(answer):
    return answer["status"], answer["group"], answer["until"], sorted(finding["clause"] for finding in answer["findings"])


def walk(console, journey, ends):
    """Yield what goes wrong on a journey."""
    if journey.page == "/":
        page = console.press(console.page("/"), "Ask", words=journey.text)
    else:
        page = console.press(console.page(journey.page), "Save and check", pasted=journey.text)
    shown = {}
    for _ in range(CLICKS_MAX):
        if not page.is_success:
            yield "refused: " + page.text.partition('role="alert">')[2].partition("</div>")[0].strip()
            break
        shown = look_up(console, page)
        answer = shown["answer"]
        if "facts" in shown:
            if shown["facts"].keys() <= {"deployment"}:
                yield "no fact was saved"
            again = console.post("/judgements", facts=shown["facts"])["answer"]
            if summarise(again) != summarise(answer):
                yield f"“{answer['headline']}”, but its facts give “{again['headline']}”"
        if answer["status"] != "open" and answer["kind"] == "verdict":
            ends[answer["status"]] += 1
            break
        page = click(console, page, shown["question"])
        if page is None:
            yield f"nothing to click: {answer['headline']}"
            break
    else:
        yield f"no end: {answer['headline']}"
    if "id" in shown:
        console.send("DELETE", f"/deployments/{shown['id']}")


def test_clicking_leads_to_a_verdict(sweep, tmp_path):
    violations, ends = [], Counter()
    with console_in_process(tmp_path) as console:
        for journey in sweep.of(list(list_journeys()), sample=15, key=str):
            violations += [f"{journey.page} {journey.text!r}: {fault}" for fault in walk(console, journey, ends)]
    sweep.report(f"journeys end in {dict(ends)}")
    assert not violations, "\n".join(violations)


def test_a_doubt_about_one_node_has_a_question(tmp_path):
    """The node keeps its name, so facts that are sent back raise this doubt again."""
    text = "application: Exchange SE\ntype: DAG\nos: Windows Server 2022\nnodes: [ex1, ex2 (Windows Server 2019)]\n"
    with console_in_process(tmp_path) as console:
        page = console.press(console.page("/evidence"), "Save and check", pasted=text)
        assert look_up(console, page)["answer"]["status"] == "open" and "the same on all nodes" in page.text
        page = console.press(page.text, "Windows Server 2022")
        assert look_up(console, page)["answer"]["status"] == "supported"
