"""Every report says how old its end dates are, and a product with older dates is named instead of dating the whole report."""

import json

import pytest
from openpyxl import load_workbook

from shipped import shipped_packs
from supportable.answer.age import describe_dates_age
from supportable.answer.answer import LifeCycleAge, PolicyDataAge
from supportable.formatting.words import day_in_words
from supportable.policy.tables.release_dates import source_dates

UPDATED, AS_OF = "2027-06-15", "2027-06-20"
HANA = "SAP HANA 2.0"
HANA_DAY = next(document.current_on for pack in shipped_packs() for document in pack.documents if document.id == "hana-2-maintenance")


def list_forms(command, formats):
    return [(*command.split(), "--format", form) for form in formats.split()]


IN_WORDS = [
    *list_forms("check a.yaml", "text markdown html junit"),
    *list_forms("check a.yaml --full", "text junit"),
    *list_forms("check --each a.yaml b.yaml", "markdown junit"),
    *list_forms("plan a.yaml", "text markdown html ics"),
    *list_forms("timeline a.yaml", "text html ics"),
    *list_forms("fleet check fleet.csv", "text html"),
    *list_forms("fleet plan fleet.csv", "text html"),
    *list_forms("fleet forecast fleet.csv", "text html ics"),
    *list_forms("fleet diff before.csv fleet.csv", "text html"),
    *(
        f"{command} --full".split()
        for command in ("plan a.yaml", "timeline a.yaml", "fleet check fleet.csv", "fleet diff before.csv fleet.csv")
    ),
]
AS_DATA = [
    *list_forms("check a.yaml", "json jsonl sarif"),
    *(f"{command} --format json".split() for command in ("plan a.yaml", "timeline a.yaml", "fleet diff before.csv fleet.csv")),
    *(f"fleet {command} fleet.csv --format json".split() for command in ("check", "plan", "forecast")),
]


@pytest.fixture
def run(command, tmp_path, monkeypatch):
    """Run a command after an update of the dates, which leaves those of SAP HANA as they are."""
    for release in source_dates():
        monkeypatch.setitem(source_dates(), release, UPDATED)
    for name in ("a.yaml", "b.yaml"):
        (tmp_path / name).write_text(f"os: SLES 15 SP7\nworkload: {HANA} SPS08\nnodes: 1\n")
    (tmp_path / "fleet.csv").write_text(f"Hostname,Operating System,Software\nh,SLES 15 SP7,{HANA} SPS08\nd,Windows Server 2022,\n")
    (tmp_path / "before.csv").write_text("Hostname,Operating System,Software\nd,Windows Server 2022,\n")
    return lambda *arguments: command(*arguments, "--as-of", AS_OF, cwd=tmp_path).stdout


def assert_has_age(text):
    # Calendars fold their lines, and the other formats wrap them.
    flowing = " ".join(text.replace("\r\n ", "").replace("\n ", "" if "VCALENDAR" in text else " ").split())
    assert f"last updated {day_in_words(UPDATED)} ({HANA}: {day_in_words(HANA_DAY)})" in flowing


@pytest.mark.system("runs many commands")
@pytest.mark.parametrize("arguments", IN_WORDS, ids=" ".join)
def test_a_report_for_people_has_the_age_and_its_exception(run, arguments):
    assert_has_age(run(*arguments))


@pytest.mark.system("runs many commands")
@pytest.mark.parametrize("arguments", AS_DATA, ids=" ".join)
def test_a_report_for_programs_has_the_oldest_day(run, arguments):
    assert f'"dates_as_of": "{HANA_DAY}"' in json.dumps(json.loads(run(*arguments)))


@pytest.mark.system("writes workbooks")
@pytest.mark.parametrize("arguments", [("check", "--answers"), ("plan", "-o")], ids=" ".join)
def test_a_workbook_has_the_age_in_a_cell_and_on_paper(run, tmp_path, arguments):
    run("fleet", arguments[0], "fleet.csv", arguments[1], "out.xlsx")
    book = load_workbook(tmp_path / "out.xlsx")

    assert_has_age(" ".join(str(row[0]) for row in book["Summary"].values))
    for sheet in book:
        assert_has_age(sheet.oddFooter.left.text)


NEW, OLD, OLDER = "2027-01-02", "2026-10-05", "2026-08-22"


@pytest.mark.parametrize(
    ("renewable", "by_hand", "day", "named"),
    [
        ({"Ant": NEW}, {"Bee": OLD, "Cat": OLDER}, NEW, ["Cat", "Bee"]),
        ({"Ant": NEW, "Bee": NEW, "Cat": OLDER}, {}, NEW, ["Cat"]),
        ({"Ant": NEW, "Bee": OLDER, "Cat": OLDER}, {}, OLDER, []),
        ({"Ant": OLDER}, {"Bee": NEW}, OLDER, []),
        ({"Ant": "2027-01-20"}, {"Bee": NEW}, NEW, []),
        ({}, {"Ant": OLD}, OLD, []),
    ],
    ids=["by hand", "held back", "one was updated alone", "newer by hand", "the same month", "only by hand"],
)
def test_no_date_is_older_than_the_report_says_unless_it_is_named(renewable, by_hand, day, named):
    days = renewable | by_hand
    text = describe_dates_age(PolicyDataAge(life_cycles=frozenset(LifeCycleAge(days[name], name, name in renewable) for name in days)))

    assert text.startswith(f"End dates last updated {day_in_words(day)}")
    assert sorted((name for name in days if name in text), key=text.index) == named
    assert all(f"{name}: {day_in_words(days[name])}" in text for name in days if days[name] < day)
