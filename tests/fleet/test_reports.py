"""Fleet reports contain every number in every format, escape everything, and are deterministic."""

import base64
import hashlib
import json
import re
import sys
from datetime import UTC, date, datetime
from fractions import Fraction
from functools import lru_cache
from itertools import pairwise
from pathlib import Path

import icalendar
import pytest
from hypothesis import given, settings

import fleet_answers
from fleet_answers import HOSTILE_TEXTS, NO_DEPLOYMENT, NO_ISSUER, checks, diffs, forecasts, hostile
from html_page import Page
from supportable.errors import SupportableError
from supportable.files.installation import install_command
from supportable.fleet.reports import diff_text, forecast_text, ics
from supportable.fleet.reports import html as fleet_html
from supportable.fleet.reports import json as fleet_json
from supportable.fleet.reports import text as fleet_text
from supportable.fleet.reports.text import GROUPS_SHOWN, SHOWN
from supportable.fleet.reports.words import round_causes, total_causes
from supportable.fleet.results import FleetCheck, FleetDiff, FleetForecast
from supportable.formatting.levels import keep_largest
from supportable.formatting.numbers import number
from supportable.formatting.words import day_in_words, printable

REAL = (fleet_answers.check(), fleet_answers.forecast(), fleet_answers.diff())
ANSWERS = {
    **dict(zip(("check", "forecast", "diff"), REAL, strict=True)),
    **{f"no issuer {at}": result for at, result in enumerate(NO_ISSUER)},
    **{f"no deployment {at}": result for at, result in enumerate(NO_DEPLOYMENT)},
    **{f"hostile {at} {which}": result for at, text in enumerate(HOSTILE_TEXTS) for which, result in enumerate(hostile(text))},
}
RENDER = {
    FleetCheck: (fleet_html.render_check, fleet_text.render_check, fleet_json.render_check),
    FleetForecast: (fleet_html.render_forecast, forecast_text.render_forecast, fleet_json.render_forecast),
    FleetDiff: (fleet_html.render_diff, diff_text.render_diff, fleet_json.render_diff),
}


@pytest.fixture(params=list(ANSWERS))
def answer(request):
    """Each answer in turn."""
    return ANSWERS[request.param]


def made(answer, form: int) -> str:
    """Render an answer in one of three formats: HTML, text or JSON."""
    return RENDER[type(answer)][form](answer)


@lru_cache
def page_of(name: str) -> str:
    """Return the cached HTML page of an answer."""
    return made(ANSWERS[name], 0)


@pytest.fixture(params=list(ANSWERS))
def page(request):
    """The page of each answer in turn."""
    return page_of(request.param)


@pytest.mark.sampled(one_in=10)
def test_reports_are_deterministic(answer):
    """A report depends only on the answer, not on the clock, random ordering or local paths."""
    renders = [*RENDER[type(answer)], *([ics.render_forecast] if isinstance(answer, FleetForecast) else [])]
    forms = [render(answer) for render in renders]

    assert forms == [render(answer) for render in renders]
    assert not any(str(Path(__file__).parents[2]) in form for form in forms)


@pytest.mark.sampled(one_in=3)
def test_the_page_is_well_formed(page):
    """Every start tag has its end tag, and headings do not skip a level."""
    read = Page(page)
    levels = [int(tag[1]) for tag, _ in read.elements if re.fullmatch("h[1-6]", tag)]

    assert read.mismatched == [] and read.stack == []
    assert levels[0] == 1 and levels.count(1) == 1
    assert all(after - before <= 1 for before, after in pairwise(levels))


@pytest.mark.sampled(one_in=3)
def test_the_page_has_no_external_resources_or_inline_styles(page):
    """It has no script, link, image, frame, event handler, style attribute or URL; fills refer only to patterns in the page."""
    read = Page(page)
    patterns = {attributes["id"] for tag, attributes in read.elements if tag == "pattern"}

    assert {tag for tag, _ in read.elements} & {
        "script",
        "link",
        "img",
        "iframe",
        "object",
        "embed",
        "base",
        "form",
        "a",
        "use",
        "image",
    } == set()
    for _, attributes in read.elements:
        assert not any(name.startswith("on") or name in ("src", "href", "xlink:href", "style", "srcset") for name in attributes)
        for name, value in attributes.items():
            if "url(" in (value or "") and name == "fill":
                assert value is not None and value.removeprefix("url(#").removesuffix(")") in patterns
            elif name != "aria-label":
                assert "url(" not in (value or "") and "://" not in (value or "")


def test_the_content_security_policy_allows_only_the_embedded_style(page):
    """The Content-Security-Policy comes before the style, forbids everything else, and names the hash of that style."""
    style = re.search(r"<style>(.*?)</style>", page, re.DOTALL)
    policies = [attributes["content"] for _, attributes in Page(page).elements if attributes.get("http-equiv") == "Content-Security-Policy"]

    assert style is not None and page.count("<style") == 1
    digest = base64.b64encode(hashlib.sha256(style.group(1).encode()).digest()).decode()
    assert policies == [f"default-src 'none'; style-src 'sha256-{digest}'; base-uri 'none'; form-action 'none'"]
    assert page.index("Content-Security-Policy") < page.index("<style>")
    assert "url(" not in style.group(1) and "@import" not in style.group(1) and "<" not in style.group(1)


def test_charts_and_tables_are_accessible(page):
    """Every chart is hidden from screen readers or has a title; every table has a caption and scoped headers; ids are unique."""
    elements = Page(page).elements
    tags = [tag for tag, _ in elements]
    shown = [attributes for tag, attributes in elements if tag == "svg" and attributes.get("aria-hidden") != "true"]
    ids = [attributes["id"] for _, attributes in elements if "id" in attributes]

    assert all(attributes.get("role") == "img" for attributes in shown)
    assert tags.count("title") == len(shown) + 1
    assert tags.count("caption") == tags.count("table")
    assert all(attributes.get("scope") in ("col", "row") for tag, attributes in elements if tag == "th")
    assert len(ids) == len(set(ids))
    assert all(reference in ids for _, attributes in elements for reference in (attributes.get("aria-labelledby") or "").split())


def test_the_segments_of_every_bar_are_contiguous(page):
    """Each segment begins where the previous one ends, and none extends beyond 100%."""
    for picture in re.findall(r'<svg class="bar.*?</svg>', page, re.DOTALL):
        edge = Fraction(0)
        for start, width in re.findall(r'<rect x="([\d.]+)%" width="([\d.]+)%"', picture):
            assert Fraction(start) == edge
            edge += Fraction(width)
        assert edge <= 100


@pytest.mark.parametrize("text", HOSTILE_TEXTS)
def test_hostile_text_is_escaped(text):
    """Text from an inventory or a pack never becomes an element, an attribute or a control character, in any format."""
    shown = " ".join(printable(text).split())
    for answer in hostile(text):
        page, words, document = (made(answer, form) for form in range(3))
        read = Page(page)

        assert read.count("script") == read.count("img") == 0 and read.count("style") == 1
        assert read.text.count(shown) >= 8
        assert all(line.isprintable() for form in (page, words, document) for line in form.split("\n"))
        assert printable(text).split()[0] in words
        assert text in strings(json.loads(document))


def strings(written: object) -> set[str]:
    """Return every string in a JSON document."""
    if isinstance(written, dict):
        return {string for value in written.values() for string in strings(value)}
    if isinstance(written, list):
        return {string for value in written for string in strings(value)}
    return {written} if isinstance(written, str) else set()


def numbers_of_check(found: FleetCheck, listed: int, groups_shown: int) -> set[str]:
    """Return the numbers that a report must contain if it lists this many entries and groups."""
    counts = [count for issuer in found.issuers for count in issuer.levels.values()]
    for issuer in found.issuers:
        counts += [count for _, count in issuer.failed[:listed]]
        if issuer.levels["undecided"]:
            counts += [count for ranked in (issuer.unknown, issuer.deciding) for _, count in ranked[:listed]]
        for groups in issuer.groups.values():
            if [group.value for group in groups] == [None]:
                continue
            cut = keep_largest(groups, groups_shown)
            counts += [count for group in cut.shown for count in (group.deployments, *group.levels.values())]
            counts += [cut.rest_deployments, *cut.rest.values()] if cut.others else []
    return {number(count) for count in counts if count}


def numbers_of_forecast(found: FleetForecast) -> set[str]:
    """Every number of a forecast."""
    counts = [count for issuer in found.issuers for _, levels in issuer.steps for count in levels.values()]
    turns = [turn for issuer in found.issuers for turn in issuer.turns]
    counts += [move.deployments for turn in turns for move in turn.moves] + [turn.falling for turn in turns]
    counts += [reason.deployments for turn in turns for reason in (*turn.falls_because, *turn.others_because)]
    return {number(count) for count in counts if count} | {day_in_words(turn.day) for turn in turns}


def numbers_of_diff(found: FleetDiff) -> set[str]:
    """Every number of a comparison, with the shares as they are shown."""
    counts = [count for issuer in found.issuers for levels in (issuer.before, issuer.after) for count in levels.values()]
    counts += [abs(issuer.after.get(level, 0) - issuer.before.get(level, 0)) for issuer in found.issuers for level in issuer.before]
    counts += [change.move.deployments for issuer in found.issuers for change in issuer.changes]
    counts += [reason.deployments for issuer in found.issuers for reasons in issuer.because.values() for reason in reasons]
    shares = {text for issuer in found.issuers for change in issuer.changes for _, text in round_causes(change.shares)}
    shares |= {text for issuer in found.issuers if issuer.changes for _, text in round_causes(total_causes(issuer.changes))}
    return {number(count) for count in counts if count} | shares


def test_a_realistic_answer_has_all_its_numbers_in_every_format():
    """No number is missing from the HTML or the text, and the HTML includes the inventory report."""
    for name, wanted in (("forecast", numbers_of_forecast(REAL[1])), ("diff", numbers_of_diff(REAL[2]))):
        page, words = Page(page_of(name)).text.replace("−", "-"), " ".join(made(ANSWERS[name], 1).split())
        assert [text for text in wanted if text not in page or text not in words] == []
    page, words = Page(page_of("check")).text, " ".join(made(REAL[0], 1).split())
    assert [text for text in numbers_of_check(REAL[0], 10**6, 20) if text not in page] == []
    assert [text for text in numbers_of_check(REAL[0], SHOWN, GROUPS_SHOWN) if text not in words] == []
    report = ("3 214 880", "1 204", "80 411", "212", "1 904", "41 200", "EX2K7 Ent SP1 RU4 (legacy)", "cmdb/readme.txt", "asset_owner")
    for page in (Page(page_of(name)).text for name in ("check", "forecast", "diff")):
        assert [text for text in report if text not in page] == []


@pytest.mark.sampled(one_in=5)
@settings(max_examples=15)
@given(checks())
def test_every_number_of_a_check_is_shown(found):
    """HTML has the numbers of all entries that it lists, text those of the first ten and the largest groups, and JSON has all."""
    page, words = Page(made(found, 0)).text, " ".join(made(found, 1).split())

    assert all(text in page for text in numbers_of_check(found, 10**6, 20))
    assert all(text in words for text in numbers_of_check(found, SHOWN, GROUPS_SHOWN))
    for summary, back in zip(found.issuers, json.loads(made(found, 2))["issuers"], strict=True):
        assert back["levels"] == summary.levels and back["undecided_searched"] == summary.searched
        assert [(row["clause"], row["deployments"]) for row in back["failed"]] == list(summary.failed)
        assert {group["by"]: [value["levels"] for value in group["values"]] for group in back["groups"]} == {
            name: [group.levels for group in groups] for name, groups in summary.groups.items()
        }


@pytest.mark.sampled(one_in=10)
@settings(max_examples=15)
@given(forecasts())
def test_every_number_of_a_forecast_is_shown(found):
    """The count of every level, move and clause appears in HTML and in text, and JSON has the complete data."""
    page, words = Page(made(found, 0)).text, " ".join(made(found, 1).split())

    assert all(text in page and text in words for text in numbers_of_forecast(found))
    for forecast, back in zip(found.issuers, json.loads(made(found, 2))["issuers"], strict=True):
        assert [(step["from"], step["levels"]) for step in back["steps"]] == [(day, levels) for day, levels in forecast.steps]
        assert [turn["falling"] for turn in back["turns"]] == [turn.falling for turn in forecast.turns]
        assert [[tuple(move.values()) for move in turn["moves"]] for turn in back["turns"]] == [list(turn.moves) for turn in forecast.turns]


@pytest.mark.sampled(one_in=5)
@settings(max_examples=15)
@given(diffs())
def test_every_number_of_a_comparison_is_shown(found):
    """Levels, moves, shares and clauses appear in HTML and in text; the shares in JSON are exact and add up to each move."""
    page, words = Page(made(found, 0)).text.replace("−", "-"), " ".join(made(found, 1).split())

    assert all(text in page and text in words for text in numbers_of_diff(found))
    for difference, back in zip(found.issuers, json.loads(made(found, 2))["issuers"], strict=True):
        assert back["before"] == difference.before and back["after"] == difference.after
        for change, row in zip(difference.changes, back["changes"], strict=True):
            parts = [Fraction(part["numerator"], part["denominator"]) for part in row["owed_to"].values()]
            assert sum(parts) == row["deployments"] == change.move.deployments
            assert all(abs(part - Fraction(shown["decimal"])) < 10**-5 for part, shown in zip(parts, row["owed_to"].values(), strict=True))


@pytest.mark.parametrize("name", ["check", "forecast", "diff"])
def test_text_fits_a_terminal(name):
    """No line of a realistic report is wider than 80 columns, and no number is split across lines."""
    lines = made(ANSWERS[name], 1).split("\n")

    assert all(len(line) <= 80 for line in lines)
    assert not any(
        re.search(r"\d$", before) and re.match(r"\s+\d{3}(?!\w)", after) and len(before) > 60 for before, after in pairwise(lines)
    )


def test_text_names_the_largest_groups():
    """The five largest groups are listed under the name of their column or label, and the others are summed."""
    words = made(REAL[0], 1)

    assert "By customer\n" in words and "By workload.product\n" in words
    assert "Fabrikam:" in words and "unknown: 44 049 full" in " ".join(words.split())
    assert "in 25 other groups:" in words


def test_empty_results_are_reported_as_such():
    """An inventory without deployments and a run without packs are described correctly in every format."""
    for found in NO_ISSUER:
        assert "No policy pack was selected." in Page(made(found, 0)).text and "No policy pack was selected." in made(found, 1)
        assert json.loads(made(found, 2))["issuers"] == []
    check, forecast, diff = NO_DEPLOYMENT
    still = REAL[1]._replace(issuers=REAL[1].issuers[2:])
    assert "No system was checked" in Page(made(check, 0)).text and "no system was checked" in made(check, 1)
    assert "No system was checked." in Page(made(forecast, 0)).text and "no system was checked" in made(forecast, 1)
    assert "No changes up to 31 December 2034." in Page(made(still, 0)).text and "no changes up to 31 December 2034" in made(still, 1)
    assert "Nothing changed." in Page(made(diff, 0)).text and "nothing changed" in made(diff, 1)


def test_every_level_has_a_pattern_of_its_own(page):
    """Levels and causes differ in pattern, not only in colour."""
    shapes = dict(re.findall(r'<pattern id="fill-([a-z-]+)".*?>(.*?)</pattern>', page))
    drawn = {name: re.sub(r'class="fill-(\w+)', r'class="\1', shape) for name, shape in shapes.items()}
    levels = ("full", "limited", "unsupported", "undecided", "silent", "not-there")

    assert len({drawn[name] for name in levels}) == len(levels)
    assert len({drawn[name] for name in ("evidence", "policy", "calendar")}) == 3


def events(text: str) -> list[icalendar.Event]:
    """The events of a calendar."""
    return icalendar.Calendar.from_ical(text).walk("VEVENT")


@pytest.mark.sampled(one_in=10)
@settings(max_examples=25)
@given(forecasts())
def test_a_calendar_parses_back_to_the_same_dates(found):
    """Each date on which levels change has one all-day event with a unique UID, stamped with the date of the forecast."""
    text = ics.render_forecast(found)
    read = events(text)

    assert [event.decoded("dtstart") for event in read] == sorted(
        {date.fromisoformat(turn.day) for issuer in found.issuers for turn in issuer.turns}
    )
    assert len({str(event["uid"]) for event in read}) == len(read)
    assert all(event.decoded("dtstamp") == datetime(2026, 11, 25, tzinfo=UTC) for event in read)
    for event in read:
        turns = [turn for issuer in found.issuers for turn in issuer.turns if turn.day == event.decoded("dtstart").isoformat()]
        largest_fall = max(turn.falling for turn in turns)
        assert not largest_fall or number(largest_fall) in str(event["summary"])
        assert all(number(move.deployments) in str(event["description"]) for turn in turns for move in turn.moves)
        assert all(number(reason.deployments) in str(event["description"]) for turn in turns for reason in turn.falls_because)


@pytest.mark.sampled(one_in=5)
@settings(max_examples=25)
@given(forecasts())
def test_a_calendar_conforms_to_the_standard(found):
    """Lines end in CRLF and have at most 75 octets (RFC 5545, 3.1); a calendar is never without a component (3.4, 3.6)."""
    text = ics.render_forecast(found)

    assert text.endswith("\r\n") and not re.search(r"(?<!\r)\n|\r(?!\n)", text)
    assert all(len(line.encode()) <= 75 for line in text.split("\r\n"))
    assert icalendar.Calendar.from_ical(text).subcomponents


@pytest.mark.parametrize("text", HOSTILE_TEXTS)
def test_hostile_text_cannot_inject_calendar_properties(text):
    """A key or clause that contains line breaks, separators or a whole component stays inside the description."""
    calendar = icalendar.Calendar.from_ical(ics.render_forecast(hostile(text)[1]))
    (event,) = calendar.walk("VEVENT")

    assert len(calendar.subcomponents) == 1 and calendar.errors == [] == event.errors
    assert set(event) == {"UID", "DTSTAMP", "DTSTART", "SUMMARY", "DESCRIPTION", "TRANSP"}
    assert str(event["description"]).count(printable(text)) >= 4


def test_a_later_forecast_updates_the_same_events():
    """An event's UID depends only on the inventory and the date, so that a calendar program updates the existing event."""
    forecast = REAL[1]
    issuers = tuple(issuer._replace(turns=tuple(turn._replace(falls_because=()) for turn in issuer.turns)) for issuer in forecast.issuers)
    later = forecast._replace(issuers=issuers, known="2026-12-24", first="2026-12-24")
    uids = [[str(event["uid"]) for event in events(ics.render_forecast(version))] for version in (forecast, later)]

    assert uids[0] == uids[1]
    assert uids[0] != [str(event["uid"]) for event in events(ics.render_forecast(forecast._replace(where="other.csv")))]


def test_a_missing_calendar_library_gives_installation_advice(monkeypatch):
    """Without `icalendar`, the hint names the extra that provides it."""
    monkeypatch.setitem(sys.modules, "icalendar", None)

    with pytest.raises(SupportableError, match="a calendar needs `icalendar`") as raised:
        ics.render_forecast(REAL[1])
    assert raised.value.hint == f"run `{install_command('fleet')}`"
