"""Every output begins with the answer of `check`, for the typical systems and for all real evidence."""

import csv
import html
import json
import os
import re
import time
from pathlib import Path
from types import SimpleNamespace
from typing import NamedTuple
from xml.etree import ElementTree

import pytest
import yaml

from evidence.test_answers import PARTS
from evidence_table import _bundles
from running_console import DAY, REUSE_WORKERS, Console
from sampling import PARTS as PARTS_OF_SYSTEMS
from sampling import Part
from supportable.answer.judgement import Judgement
from supportable.answer.output.stack_words import describe_stack
from supportable.authoring.commands.work_lists import SYSTEMS
from supportable.case import casework
from supportable.case.duties.answers import for_another_party
from supportable.case.output.reports import reporter
from supportable.checking import check
from supportable.evidence.exported_values import values_from
from supportable.evidence.read import Reading, read_evidence
from supportable.facts.dates import next_date
from supportable.facts.fact import ABSENT
from supportable.facts.fields import FIELDS
from supportable.formatting.status import CONDITIONAL, LABELS, TONES, label_of, shown_status
from supportable.plan import make as plans
from supportable.plan.output import formats
from supportable.plan.stages.request import Request
from supportable.policy import load
from supportable.policy.engine.clauses import Level
from supportable.policy.question import PolicyQuery
from supportable.report.rendering import render
from supportable.report.system_rows import make_row
from supportable.serve.storage.summaries import STATUSES, listed_status
from supportable.timeline import make as timelines

QUESTION = PolicyQuery(as_of=DAY, known=DAY, cache=Path(os.environ["SUPPORTABLE_CACHE"]))
REAL_EVIDENCE = pytest.param("real evidence", marks=pytest.mark.system("checks all real evidence"))
WIDE = 10_000
TABS, REPORTS = ("", "/evidence", "/history", "/waivers", "/edit", "/new-case"), ("/plan", "/timeline", "/report")


class Checked(NamedTuple):
    """A deployment and its result from `check`."""

    name: str
    path: Path
    reading: Reading
    judgement: Judgement

    @property
    def expected(self) -> tuple[str, str]:
        return self.judgement.answer.status, self.judgement.answer.headline


def typical_systems(folder: Path) -> dict[str, Path]:
    paths = {}
    for number, system in enumerate(yaml.load(SYSTEMS.read_bytes(), yaml.CBaseLoader)["systems"]):
        paths[system["system"]] = folder / f"system-{number}.json"
        paths[system["system"]].write_text(json.dumps(system["facts"]))
    return paths


def real_evidence(folder: Path) -> dict[str, Path]:
    names = (name for part in PARTS.values() for source in part.folders for name in _bundles(folder, source, part.together))
    return {name: folder / name for name in sorted(names)}


def outcomes(judgement: Judgement) -> object:
    """Return what equivalent deployments have in common: the answer, and the outcome of each clause of the involved vendors."""
    answer = judgement.answer
    verdicts = [verdict for verdict in judgement.verdicts if verdict.issuer in answer.involved]
    return answer.status, answer.headline, bytes(finding.code for verdict in verdicts for finding in verdict.findings)


@pytest.fixture(scope="module", params=[*PARTS_OF_SYSTEMS, REAL_EVIDENCE])
def origin(request) -> Part | str:
    """A part of the typical systems, or the real evidence."""
    return request.param


@pytest.fixture(scope="module")
def checked(origin, request, tmp_path_factory, sweep) -> list[Checked]:
    if isinstance(origin, Part):
        typical = typical_systems(tmp_path_factory.mktemp("systems"))
        names = sweep.of(typical, sample=28)
        paths = {name: typical[name] for name in origin.of(names, one_in=5)}
    else:
        paths = real_evidence(request.getfixturevalue("evidence_folder"))
    packs, found = load.compiled_packs(QUESTION), {}
    for name, path in paths.items():
        reading = read_evidence([path])
        judgement = check.check_reading(reading, QUESTION, packs=packs, suggest_rule=False)
        if judgement.answer is not None:
            found.setdefault(outcomes(judgement), Checked(name, path, reading, judgement))
    assert len(found) > (3 if origin is Part.SAMPLE else 10) and len({entry.expected[0] for entry in found.values()}) > 1
    return sweep.of(found.values(), sample=24, key=lambda entry: entry.name, kind=lambda entry: shown_status(entry.judgement.answer))


def assert_agrees(checked: list[Checked], reported: dict[str, object], expected=lambda entry: entry.expected) -> None:
    assert reported == {entry.name: expected(entry) for entry in checked}


def assert_shows_stack(entry: Checked, *reports: str) -> None:
    """Each report has a line for each row of the stack of `check`."""
    for report in reports:
        lines = html.unescape(report).replace("\\", "").casefold().splitlines()
        for row in describe_stack(entry.judgement.answer):
            cells = [cell.casefold() for cell in (row.layer, row.product, row.vendor, row.status)]
            assert any(all(cell in line for cell in cells) for line in lines), (entry.name, row)


def test_sarif_and_junit(checked):
    """Both have an alert exactly if the answer is not "supported"."""
    sarif, junit = {}, {}
    for entry in checked:
        run = json.loads(render(entry.judgement, "sarif", full=False))["runs"][0]
        root = ElementTree.fromstring(render(entry.judgement, "junit", full=False))
        sarif[entry.name] = tuple(run["properties"]["answer"][key] for key in ("status", "headline"))
        junit[entry.name] = tuple(root[0].find(f"properties/property[@name='{key}']").get("value") for key in ("answer", "label"))
        assert bool(run["results"]) == (root.get("failures") != "0") == (entry.expected[0] != "supported"), entry.name
    assert_agrees(checked, sarif)
    assert_agrees(checked, junit)


def test_timeline(checked):
    """The period of today has the status, and the text begins with the headline."""
    reported = {}
    for entry in checked:
        found = timelines.timeline_of(entry.reading, QUESTION, since=DAY, until=DAY)
        reported[entry.name] = found.coming[0].answer.status, timelines.render(found, "text", WIDE).splitlines()[1]
        assert_shows_stack(entry, *(timelines.render(found, form, WIDE) for form in ("text", "html")))
    assert_agrees(checked, reported)


def test_plan(checked):
    """The request does not affect the answer that a plan begins with, so the cheapest request is used."""
    reported = {}
    for entry in checked:
        planned = plans.plan(entry.reading, Request(level=Level.UNSUPPORTED, until=next_date(DAY), reasons=False), QUESTION)
        reported[entry.name] = planned.advice.before.status, formats.render(planned, "text", WIDE).splitlines()[1]
        # Even that request finishes a begun upgrade, and a short text with steps names its start in one line.
        full = bool(planned.advice.steps)
        assert_shows_stack(entry, *(formats.render(planned, form, WIDE, full=full) for form in ("text", "markdown", "html")))
    assert_agrees(checked, reported)


def test_case(checked, origin):
    """The case is opened with the last involved vendor, if its policy applies. Nothing is stored."""
    store, text = SimpleNamespace(option="", cases=tuple, append=lambda *_: None), reporter("text", WIDE, str)
    reported, speaking = {}, []
    for entry in checked:
        issuers = [verdict.issuer for verdict in entry.judgement.verdicts if verdict.applies]
        for issuer in [name for name in entry.judgement.answer.involved if name in issuers][-1:]:
            case = casework.open_case(store, casework.CaseOpening(entry.reading, "it hangs", QUESTION, issuer=issuer), f"{DAY}T12:00:00Z")
            reported[entry.name] = case.answer["overall"]["status"], text.opened(case).splitlines()[1]
            speaking.append(entry)
            assert text.show(case).splitlines()[2] == reported[entry.name][1]
            assert_shows_stack(entry, text.show(case), reporter("html", WIDE, str).show(case))
            assert "stack" not in for_another_party(case.answer)["overall"]
    assert len(speaking) > (0 if origin is Part.SAMPLE else 5)
    assert_agrees(speaking, reported)


def test_fleet(checked, command, tmp_path):
    """Each deployment is one row, with a column for each field."""

    def cells(values):
        return {name: "-" if value is ABSENT else json.dumps(value).strip('"') for name, value in values.items()}

    def columns(rows):
        return {name: {"field": name, "absent": ["-"]} for row in rows for name in row if name in FIELDS}

    rows = []
    for entry in checked:
        deployment, nodes = entry.reading.deployment, entry.reading.deployment.listing("nodes")
        items = [{"host": node.name, **cells(node.values)} for node in nodes.items]
        rows.append({"key": entry.name.replace("/", " "), "all": str(nodes.complete).lower(), "hosts": items, **cells(deployment.values)})
    hosts = {"each": "nodes", "columns": {"host": "nodes.name", **columns(host for row in rows for host in row["hosts"])}}
    mapping = {"mapping": "m", "rows": "deployment", "key": "key", "complete": {"nodes": {"column": "all"}}}
    (tmp_path / "m.yaml").write_text(json.dumps({**mapping, "columns": {**columns(rows), "hosts": hosts}}))
    (tmp_path / "i.jsonl").write_text("".join(json.dumps(row) + "\n" for row in rows))
    run = command("fleet", "check", "i.jsonl", "--mapping", "m.yaml", "--as-of", DAY, "--known", DAY, "--answers", "a.csv", cwd=tmp_path)

    assert (tmp_path / "a.csv").exists(), run.stderr
    with (tmp_path / "a.csv").open(encoding="utf-8-sig") as lines:
        statuses = {row["key"]: row["status"] for row in csv.DictReader(lines)}
    assert_agrees(checked, {entry.name: statuses[entry.name.replace("/", " ")] for entry in checked}, lambda entry: entry.expected[0])


def first_answer(page: str) -> tuple[str, str]:
    """Return the colour and the text of the first answer on a page, without quotation marks."""
    found = re.search(r'(?s)class="(?:band single|notice answer-line) ([\w -]+)">(.*?)</p>', page.partition("<main")[2])
    return (found[1].split()[-1], unquoted(html.unescape(re.sub("<.*?>", "", found[2])))) if found else ("", "")


def unquoted(text: str) -> str:
    return re.sub("[`“”]", "", text).strip().casefold()


def upload(console: Console, path: Path) -> dict:
    files = [file for file in sorted(path.rglob("*")) if file.is_file()] or [path]
    sent = [("files", (str(file.relative_to(path.parent)), file.read_bytes())) for file in files]
    return console.api.post("/deployments", files=sent).raise_for_status().json()


@pytest.fixture(scope="module")
def console(tmp_path_factory):
    with Console(tmp_path_factory.mktemp("console") / "data", before=REUSE_WORKERS) as running:
        yield running


@pytest.mark.system("starts a console")
def test_api(checked, console):
    """The facts are sent as plain values."""
    reported = {}
    for entry in checked:
        reply = console.api.post("/judgements", json={"facts": values_from(entry.reading.deployment)})
        reported[entry.name] = reply.raise_for_status().json()["answer"]["status"]
    assert_agrees(checked, reported, lambda entry: entry.expected[0])


@pytest.mark.system("starts a console")
def test_pages(checked, console, origin):
    """Each upload and report needs a process, so only the deployment with the most files and facts is tested for each status."""
    by_size = sorted(checked, key=lambda entry: (len(entry.reading.read), len(entry.reading.deployment.facts)))
    if origin is Part.SAMPLE:
        by_size = by_size[-1:]
    chosen = {shown_status(entry.judgement.answer): entry for entry in by_size}
    for status, entry in chosen.items():
        kept = upload(console, entry.path)
        address = f"/deployments/{kept['id']}"
        assert (kept["answer"]["status"], kept["answer"]["headline"]) == entry.expected
        assert console.api.get(f"{address}/readings").json()["items"][0]["status"] == entry.expected[0]
        badge = f'<span class="status {TONES[status]}">{LABELS[status]}</span>'
        listed = listed_status(entry.judgement.answer)
        label = label_of(status, entry.judgement.answer.findings) if status == "limited" else STATUSES[listed]
        row = console.pages.get("/deployments").text.partition(f'href="{address}"')[2].partition("</tr>")[0]
        group = entry.judgement.answer.group
        assert f'<span class="status {group.tone}">{group.label}</span>' in row and (listed == status or status == "open")
        assert f"{label}." in row or listed not in ("not-supported", "limited")
        assert unquoted(make_row(entry.judgement.answer).cause) in unquoted(html.unescape(row))
        assert badge in console.pages.get(f"{address}/history").text
        for tab in TABS + REPORTS * (status == (CONDITIONAL if CONDITIONAL in chosen else "open")):
            while (page := console.pages.get(address + tab)).status_code == 202:
                time.sleep(0.05)
            assert first_answer(page.text) == (entry.judgement.answer.group.tone, unquoted(entry.expected[1])), (entry.name, tab)
