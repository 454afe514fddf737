"""`supportable timeline`: golden transcripts, agreement with `check`, and every output format."""

import json
import os
import random
import re
import shlex
from functools import lru_cache
from itertools import pairwise
from pathlib import Path

import jsonschema
import pytest

from html_page import Page
from recorded import check_recording
from supportable.authoring.showing.clause_dates import row_status
from supportable.authoring.showing.schemas import schema
from supportable.checking import check
from supportable.cli import main
from supportable.evidence.read import read_evidence
from supportable.facts.dates import add_days
from supportable.policy.engine.clauses import select
from supportable.policy.load import load_all_packs
from supportable.policy.question import PolicyQuery
from supportable.timeline import make
from supportable.timeline.answers import period_key
from supportable.timeline.period_text import describe_periods
from supportable.timeline.pictures import draw_issuer_chart
from supportable.timeline.stack_bars import stack_bars
from supportable.verdict.pack_history import EACH_DAY
from supportable.verdict.spans import state_of

pytestmark = pytest.mark.quick

ROOT = Path(__file__).parents[2]
SCENARIOS = ROOT / "tests" / "scenarios"
STORIES = sorted(path.parent for path in (SCENARIOS / "timelines").glob("*/note.md"))
CACHE = Path(os.environ["SUPPORTABLE_CACHE"])
TODAY = PolicyQuery(as_of="2026-12-18", known="2026-12-18", cache=CACHE)
VOICE = SCENARIOS / "timelines" / "exchange-2010-unified-messaging-in-a-virtual-machine" / "evidence"


@pytest.mark.sampled(one_in=7)
@pytest.mark.parametrize("story", STORIES, ids=lambda path: path.name)
@pytest.mark.recorded
def test_a_scenario_matches_its_transcript(story, monkeypatch, capsys):
    """The timeline of the scenario matches the reviewed output byte for byte, in lines of at most 80 columns."""
    monkeypatch.setenv("COLUMNS", "80")
    monkeypatch.chdir(story)
    assert main(["timeline", "evidence", *shlex.split((story / "arguments.txt").read_text())]) == 0
    text = capsys.readouterr().out

    kept = story / "timeline.txt"
    check_recording(text, kept)
    assert max(map(len, text.splitlines())) <= 80


@pytest.mark.sampled(one_in=6)
@pytest.mark.parametrize("name", ["waivers", "exchange-2016-on-its-last-day", "sql-server-on-vsphere-windows"])
@pytest.mark.parametrize("known", [EACH_DAY, "2026-11-25"])
def test_each_date_agrees_with_check(name, known):
    """With the built-in packs, a timeline agrees with `check` on the dates of changes, on adjacent dates and on others."""
    evidence = SCENARIOS / name / "evidence"
    found = make.timeline_of([evidence], PolicyQuery(as_of="2026-11-25", known=known, cache=CACHE))
    turns = [turn.day for course in found.strict.courses for turn in course.turns]
    chance = random.Random(name + known)
    days = [*chance.sample(turns, min(1, len(turns))), f"{chance.randint(1996, 2036)}-{chance.randint(1, 12):02}-17"]
    days += [add_days(days[0], -1)]
    for day in days:
        told = {course.issuer: state_of(span.verdict) for course in found.strict.courses if (span := course.on(day)) is not None}
        checked = check.check([evidence], as_of=day, known=day if known == EACH_DAY else known, cache=CACHE)
        assert told == {verdict.issuer: state_of(verdict) for verdict in checked.verdicts}
        assert [period_key(period.answer) for period in found.periods if period.has(day)] == [period_key(checked.answer)]
    assert all(cause.events for course in found.strict.courses for turn in course.turns for cause in turn.causes)


@pytest.mark.parametrize(
    ("lines", "first_day"),
    [
        ("workload: {product: Zorbledger}\ncluster: {service: mscs}", "2034-11-15"),
        ("cluster: {service: mscs, witness: {kind: file-share, os: {release: windows-server-2022}}}", "2031-10-15"),
    ],
    ids=["unread words", "witness"],
)
def test_a_period_begins_when_an_operating_system_ends(lines, first_day, tmp_path):
    nodes = "nodes: [{name: a, os: Windows Server 2025, domain_role: domain-controller}, {name: b, os: Windows Server 2025}]"
    (tmp_path / "a.yaml").write_text(f"{lines}\n{nodes}\n")
    found = make.timeline_of([tmp_path / "a.yaml"], PolicyQuery(as_of="2026-12-28", known="2026-12-28", cache=CACHE))

    assert first_day in [period.first for period in found.periods]


def test_documents_are_selected_by_publication_and_effective_dates():
    """For any `as_of` and `known`, a document's clauses are evaluated exactly if it has been published and is in force."""
    chance = random.Random(5)
    for pack in load_all_packs((), ()):
        for _ in range(8):
            as_of, known = (f"{chance.randint(1997, 2027)}-{chance.randint(1, 12):02}-15" for _ in range(2))
            chosen = select(pack, (), as_of, known)
            aside = {document.id for document in pack.documents if document.set_aside(as_of, known) is not None}
            ended = {clause.id for clause in pack.clauses if not clause.dates.begun_by(as_of) or clause.dates.over_by(as_of)}
            assert {clause.citation.document for clause in chosen.clauses}.isdisjoint(aside)
            assert aside <= {name for name, _ in chosen.set_aside}
            left = {clause.id for clause in pack.clauses if clause.citation.document not in aside} - {
                clause.id for clause in chosen.clauses
            }
            assert left == {name for name in ended if name in left}


@lru_cache
def voice(**options):
    return make.timeline_of([VOICE], PolicyQuery(as_of="2011-05-16", known=EACH_DAY, cache=CACHE), **options)


@pytest.mark.system("follows a system through many years")
def test_the_json_is_valid_and_has_every_span():
    """The JSON validates against the published schema, and has the same spans as the timeline."""
    made = json.loads(schema("timeline"))
    jsonschema.Draft202012Validator.check_schema(made)
    waived = make.timeline_of([SCENARIOS / "waivers" / "evidence"], TODAY)
    for found in (voice(), voice(since="2011-01-01", until="2011-12-31"), waived):
        document = json.loads(make.render(found, "json"))
        jsonschema.Draft202012Validator(made).validate(document)
        spans = [(span["from"], span["until"], span["label"]) for issuer in document["issuers"] for span in issuer["spans"]]
        assert spans == [(span.first, span.last, span.verdict.label) for course in found.strict.courses for span in course.spans]
    document["issuers"][0]["spans"][0]["level"] = "poor"
    assert next(jsonschema.Draft202012Validator(made).iter_errors(document), None) is not None


@pytest.mark.system("follows a system through many years")
def test_the_page_is_self_contained_and_has_every_change():
    """The page has a strict policy, no style attributes, the date of every change, and bands that fill the chart."""
    found = voice()
    html = make.render(found, "html")
    drawing = Page(html)

    assert drawing.mismatched == [] and drawing.stack == []
    assert not re.search(r"\sstyle=|<script|javascript:", html)
    assert "default-src 'none'" in html
    for course in (course for course in found.strict.courses if course.is_covered):
        assert all(f'<time datetime="{turn.day}">' in html for turn in course.turns)
    for course in found.strict.courses:
        drawn = draw_issuer_chart(course, found.strict)
        assert drawn is not None
        edges = [(float(band.x.rstrip("%")), float(band.width.rstrip("%"))) for band in drawn.bands]
        assert edges[0][0] == 0 and edges[-1][0] + edges[-1][1] >= 100
        assert all(round(at + wide, 3) >= after for (at, wide), (after, _) in pairwise(edges))


@pytest.mark.system("follows a system through many years")
def test_each_row_of_the_stack_has_a_bar_that_agrees_with_check():
    """An application that has ended does not hide the dates of the other parts; a span has the row's status at both of its ends."""
    files = [ROOT / "examples" / "exchange" / "dag.yaml"]
    found = make.timeline_of(files, TODAY)
    rows = stack_bars(found, found.coming).rows
    windows = ["supported until 9 January 2029", "not supported from 10 January 2029"]

    assert [row.part.product for row in rows] == [row.product for row in found.today.answer.stack]
    assert [[span.words for span in row.spans] for row in rows] == [["not supported (support ended on 14 October 2025)"], windows, windows]
    for number, row in enumerate(rows):
        for span in row.spans:
            for day in filter(None, (span.first, span.last)):
                answer = check.check_reading(read_evidence(files), TODAY._replace(as_of=day)).answer
                assert answer.stack[number].status.replace("-", " ") == span.status
    assert make.render(found, "html").count('<svg class="bar"') == len(rows) + 1


def test_no_bar_is_supported_before_the_release():
    """With the past, the bars begin when the life cycle does."""
    found = make.timeline_of([ROOT / "examples" / "file-server" / "fixed.yaml"], TODAY)

    for row in stack_bars(found, found.periods).rows:
        assert [(span.first, span.fill) for span in row.spans[:2]] == [(None, "silent"), ("2022-05-18", "full")]


@pytest.mark.system("evaluates many dates")
def test_the_calendar_has_an_event_for_each_change():
    """Each date on which an answer changes has one all-day event with a unique id, and the output is deterministic."""
    from icalendar import Calendar

    found = voice()
    text = make.render(found, "ics", full=True)
    events = [event for event in Calendar.from_ical(text).walk() if event.name == "VEVENT"]
    turns = sorted({turn.day for course in found.strict.courses for turn in course.turns})

    assert [event["DTSTART"].dt.isoformat() for event in events] == turns
    assert len({str(event["UID"]) for event in events}) == len(turns)
    assert make.render(found, "ics", full=True) == text
    assert "VJOURNAL" in make.render(voice(since="2012-01-01", until="2012-01-02"), "ics")


def test_evidence_text_never_becomes_markup(tmp_path):
    """Hostile deployment and node names are escaped in every format."""
    file = tmp_path / "d.yaml"
    file.write_text(
        'deployment: "<b>\\e[31m"\nworkload: {product: exchange-server, release: subscription-edition}\n'
        'nodes: [{name: "<i>&", os: {release: windows-server-2025}}]\n'
    )
    found = make.timeline_of([file], PolicyQuery(documents=("endoflife-windows-server",), as_of="2026-11-25", known="2026-11-25"))

    html = make.render(found, "html")
    assert "<b>\\x1b" not in html and "&lt;b&gt;" in html and "<i>&" not in html
    for form in make.FORMATS:
        assert "\x1b" not in make.render(found, form)


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    ("arguments", "code", "parts"),
    [
        (["--known", "each"], 2, ["`each` is not a date", "each-day"]),
        (["--from", "2012-01-01", "--until", "2011-01-01"], 2, ["is before"]),
        (["--format", "htm"], 2, ["did you mean `html`?"]),
        (["-o", "out.sarif"], 2, ["cannot tell the format of", ".ics"]),
        (["--document", "KB81O986"], 2, ["did you mean `KB810986`?"]),
        (["-o", "nowhere/out.html"], 1, ["cannot be written"]),
    ],
)
def test_a_usage_error_gives_a_message_and_a_hint(arguments, code, parts, monkeypatch, tmp_path, capsys):
    """A usage error exits with its code, says what is wrong and what to do, and writes nothing."""
    monkeypatch.chdir(tmp_path)
    assert main(["timeline", str(VOICE), *arguments]) == code
    said = capsys.readouterr()
    assert all(part in said.err for part in parts)
    assert said.out == "" and not list(tmp_path.iterdir())


def test_a_typo_and_an_uncovered_deployment_are_reported(tmp_path, capsys):
    """A mistake in a deployment file is reported with its location; if no document applies, the exit code is 3."""
    file = tmp_path / "d.yaml"
    file.write_text("workload: {relase: subscription-edition}\n")
    assert main(["timeline", str(file)]) == 1
    assert "d.yaml:1:12: unknown field `workload.relase`" in capsys.readouterr().err
    file.write_text("workload: {product: other}\ncluster: none\nnodes: none\n")
    assert main(["timeline", str(file), "--document", "KB810986"]) == 3
    assert "covers this deployment on any date" in capsys.readouterr().out


def test_explain_says_whether_a_clause_is_in_force_and_which_rows_count(capsys):
    """`explain` names the document that was not published yet, and shows the status of each dated row."""
    clause = "endoflife-windows-server.windows"
    assert main(["explain", clause, "--as-of", "2034-10-20", "--known", "2026-07-19"]) == 0
    before = " ".join(capsys.readouterr().out.split())
    assert "with the policies known on 2026-07-19: in force" in before
    assert "rows in force: 0, ended: 2, not in force: 2" in before
    assert "not in force: published on 2026-07-20" in before
    assert main(["explain", clause, "--as-of", "2034-10-20", "--known", "2022-04-10"]) == 0
    early = " ".join(capsys.readouterr().out.split())
    assert "not in force (document endoflife-windows-server: published 2022-04-11" in early


def test_explain_agrees_with_the_tables_about_rows():
    """A row is "in force", "ended" or "not in force" exactly as in the table for that date."""
    chance = random.Random(7)
    for pack in load_all_packs((), ()):
        for matrix in (matrix for matrix in pack.matrices if matrix.dated):
            as_of, known = (f"{chance.randint(2003, 2036)}-{chance.randint(1, 12):02}-14" for _ in range(2))
            table = matrix.on(as_of, known)
            there = {row.id: row.has_expired for row in (*table.rows, *table.ended)}
            for row in matrix.rows:
                word = row_status(row, as_of, known).split(":")[0].split(" until ")[0]
                if word == "ended" and not row.listed:  # a row that ruled something out until then is gone
                    word = "not in force"
                assert word == ("not in force" if row.id not in there else "ended" if there[row.id] else "in force")


@pytest.mark.system("evaluates many dates")
def test_text_and_page_begin_today_and_the_past_is_optional(tmp_path, capsys):
    """Text and page begin with the answer of `check` and the period of today; JSON and the calendar keep the past."""
    file = tmp_path / "d.yaml"
    file.write_text("workload: other\ncluster: {service: pacemaker}\nnodes: [{name: a, os: RHEL 9}, {name: b, os: RHEL 9}]\n")
    found = make.timeline_of([file], TODAY)
    headline = check.check_reading(read_evidence([file]), TODAY).answer.headline

    told = [(period.last, period.answer.status) for period in found.coming]
    assert told == [("2032-05-31", "supported"), ("2036-05-31", "open"), (None, "not-supported")]
    shown, _, folded = make.render(found, "html").partition("<details")
    for text in (make.render(found, "text", 400), shown.partition("<main>")[2]):
        assert text.index(headline) < text.index("18 December 2026 to 31 May 2032") and "2022" not in text
        assert "undecided: " not in text
    assert "Until 17 May 2022" in folded
    assert "Until 17 May 2022" in make.render(found, "html", past=True).partition("<details")[0]
    assert json.loads(make.render(found, "json"))["answers"][0]["until"] == "2022-05-17"
    assert re.findall(r"DTSTART;VALUE=DATE:(\d+)", make.render(found, "ics")) == ["20220518", "20320601", "20360601"]
    assert "not known yet" in make.render(found, "text", full=True)
    for arguments, first in (
        (["--past"], "Until 17 May 2022"),
        (["--from", "2026-01-01"], "1 January 2026 to 31 May 2032"),
        (["--until", "2023-01-01"], "Until 17 May 2022"),
        (["--from", "2040-01-01"], "From 1 January 2040"),
    ):
        assert main(["timeline", str(file), "--as-of", TODAY.as_of, "--known", TODAY.known, *arguments]) == 0
        head, _stack, period, *_ = capsys.readouterr().out.split("\n\n")
        assert headline in " ".join(head.split()) and period.startswith(first)


def test_the_default_text_computes_neither_the_past_nor_the_strict_levels():
    """No time is spent on results that are not shown."""
    found = make.timeline_of([SCENARIOS / "sql-server-on-vsphere-windows" / "evidence"], TODAY)
    make.render(found, "text")

    assert found.is_covered and vars(found).keys().isdisjoint(("strict", "periods"))


@pytest.mark.system("follows a system through many years")
def test_a_period_names_the_product_that_causes_its_status(tmp_path):
    """A reason applies throughout its period, and the reason from the vendor named in the status comes first."""
    file = tmp_path / "d.yaml"
    node = "os: Windows Server 2016 Standard, hypervisor: vSphere 7.0"
    file.write_text(f"workload: SQL Server 2016 SP3\ncluster: WSFC\nnodes: [{{name: a, {node}}}, {{name: b, {node}}}]\n")
    periods = make.timeline_of([file], TODAY).periods
    said = list(zip(periods, describe_periods(periods, TODAY.as_of), strict=True))

    (early,) = [words.news for period, words in said if period.has("2021-01-01")]
    assert [("SQL Server" in text, "Windows Server" in text) for text, _ in early] == [(True, False)]
    failing = [(period.answer, words) for period, words in said if period.answer.status in ("limited", "not-supported")]
    assert failing
    for answer, words in failing:
        assert any(
            finding.text in words.news[0][0].replace(" will end ", " ended ")
            for finding in answer.findings
            if finding.status == answer.status and not finding.unless
        )


def test_a_future_end_of_support_is_in_the_future_tense_and_listed_once():
    """The end of all support replaces the note that extended support is over."""
    periods = make.timeline_of([ROOT / "examples" / "file-server" / "fixed.yaml"], TODAY).coming

    def news(today):
        return [text for period in describe_periods(periods, today) for text, _ in period.news]

    assert news(TODAY.as_of) == [
        "Extended Update Support (EUS) for RHEL 9.6 will end on 31 May 2027.",
        "All updates for RHEL 9.6 will end on 15 May 2031 (planned date).",
        "Support for RHEL 9 will end on 31 May 2032.",
        "All support for RHEL 9 will end on 31 May 2036.",
    ]
    assert [" ended on " in text for text in news("2032-06-01")] == [True, True, True, False]
