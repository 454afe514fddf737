"""Stored answers and their queries, on synthetic systems: every count and list matches a check of each system."""

import random
from collections import Counter
from fnmatch import fnmatchcase

import pytest

from prerequisites import POSTGRESQL
from supportable.answer.endings import Ending
from supportable.serve.storage import changes, joined, selection
from supportable.serve.storage.answers import NO_OWNER, JudgedSystem, StoreOptions, store_answers, system_id
from supportable.serve.storage.database import open_database, upgrade
from supportable.serve.storage.selection import Selection
from supportable.serve.storage.sources import AnswerBasis, AnswerSource, FleetNotes
from supportable.serve.storage.summaries import END, PROBLEM, STATUSES, AnswerSummary, StoredProblem, classify_change

ENDS = [Ending("2027-01-12", "A ends"), Ending("2027-01-31", "B ends"), Ending("2029-05-01", "C ends")]
OWNERS, PROBLEMS, PRODUCTS = ("Ann", "Bö", ""), ("It is old.", "It is off."), ("A", "B", "C")
NAMES = ("sql", "SQL_", "Äb", "100%")


def summary(status="supported", problems=(), endings=(), products=()):
    findings = tuple(StoredProblem("not-supported", text, None, None) for text in problems)
    conditions = ("it is on",) if status == "supported-if" else ()
    made = AnswerSummary(status, "Headline", conditions, findings, (), (), tuple(sorted(endings)), "", "", tuple(products), 2)
    return made._replace(product_ends=tuple((end.text[0], end.text) for end in endings if end.text[0] in products))


def store(database, systems, *, fleet="f", **basis):
    database.write("INSERT INTO fleets VALUES ('local', ?, ?, '', '', '', '') ON CONFLICT DO NOTHING", fleet, fleet)
    judged = [JudgedSystem(name, name, owner, place) for place, (name, owner, _) in enumerate(systems)]
    made = AnswerBasis("facts", "mapping", "2026-12-18", "policy")._replace(**basis)
    store_answers(database, AnswerSource(fleet=fleet), made, [answer for *_, answer in systems], judged, FleetNotes(), StoreOptions())


@pytest.fixture(params=["sqlite", POSTGRESQL])
def database(request, tmp_path):
    address = tmp_path / "console.sqlite" if request.param == "sqlite" else request.getfixturevalue("server").new_database()
    upgrade(address)
    with open_database(address) as opened:
        yield opened


def drawn_systems(draw):
    def some(values):
        return draw.sample(values, draw.randrange(3))

    answers = [summary(draw.choice(list(STATUSES)), some(PROBLEMS), some(ENDS), some(PRODUCTS)) for _ in range(15)]
    return [(f"{draw.choice(NAMES)}{at}", draw.choice(OWNERS), draw.choice(answers)) for at in draw.sample(range(70), 60)]


def fits(chosen, fleet, name, owner, answer):
    return (
        chosen.fleet in ("", fleet)
        and (chosen.owners is None or (owner or NO_OWNER) in chosen.owners)
        and (chosen.statuses is None or answer.status in chosen.statuses)
        and chosen.problem in ("", *(problem.text for problem in answer.problems))
        and chosen.product in ("", *answer.products)
        and fnmatchcase(name.casefold(), f"{chosen.name.casefold()}*")
        and (not (chosen.days or chosen.ending) or any(is_asked(chosen, end) for end in answer.endings))
    )


def is_asked(chosen, end):
    if chosen.days and not chosen.ending and not end.text.startswith(chosen.product):
        return False
    return chosen.ending in ("", end.text) and (not chosen.days or chosen.days[0] <= end.day <= chosen.days[1])


@pytest.mark.system("a long session with a console")
def test_counts_and_pages_match_the_systems(database):
    """This holds for any filter after repeated updates, and the systems of other owners never appear.

    A fleet row that was saved as a deployment appears only in its own fleet.
    """
    draw, stored = random.Random(39), {}
    saved_rows = {("f", f"{name}{at}") for name in NAMES for at in range(25)}
    for fleet, name in saved_rows:
        database.write("INSERT INTO deployments (tenant, id, name, number) VALUES ('local', ?, ?, 0)", name, name)
        joined.add(database, joined.JoinedPart(system_id(AnswerSource(fleet), name), name, fleet, name, ""))
    for fleet in "fgfgf":
        stored[fleet] = drawn_systems(draw)
        store(database, stored[fleet], fleet=fleet)
    values = {
        "owners": [("Ann",), ("Bö", NO_OWNER), ()],
        "statuses": [("open", "limited"), *((status,) for status in STATUSES)],
        "problem": PROBLEMS,
        "product": PRODUCTS,
        "days": [("2027-01-01", "2027-01-31"), ("2029-05-01", "2029-05-01")],
        "ending": ["A ends", "C ends"],
        "fleet": ["f", "g"],
        "name": ["SQ", "sql_", "äB", "*%", "*l_*1"],
    }
    for _ in range(150):
        chosen = Selection(**{name: draw.choice(values[name]) for name in draw.sample(list(values), draw.randrange(4))})
        wanted = [(fleet, *system) for fleet, own in stored.items() for system in own if fits(chosen, fleet, *system)]
        wanted = [entry for entry in wanted if chosen.fleet or entry[:2] not in saved_rows]
        chosen = selection.with_name_resolved(database, chosen, few=draw.choice((0, 300))) if draw.random() < 0.7 else chosen
        listed, paged = list(selection.list_systems(database, chosen)), []
        while page := list(selection.list_systems(database, chosen, after=paged[-1].place if paged else (), limit=17)):
            paged += page
        order = [(list(STATUSES).index(system.summary.status), min(system.summary.endings, default=("9",))[0]) for system in listed]
        owners = Counter(owner or NO_OWNER for _, _, owner, _ in wanted)
        problems = Counter(problem.text for *_, answer in wanted for problem in answer.problems)

        assert sorted((system.fleet, system.name, system.summary) for system in listed) == sorted(
            (fleet, name, answer) for fleet, name, _, answer in wanted
        )
        assert paged == listed and order == sorted(order)
        assert selection.count_statuses(database, chosen) == Counter(answer.status for *_, answer in wanted)
        assert {tally.text: tally.total for tally in selection.by_owner(database, chosen)} == owners
        assert {tally.text: tally.total for tally in selection.by_term(database, chosen, PROBLEM)} == problems
        assert {(tally.day, tally.text): tally.total for tally in selection.by_term(database, chosen, END)} == Counter(
            end for *_, answer in wanted for end in answer.endings if is_asked(chosen, end)
        )
        assert [selection.list_filter_values(database, chosen, kind, 9) for kind in ("owner", PROBLEM)] == [
            sorted(owners),
            sorted(problems),
        ]


def test_each_change_is_recorded_with_its_cause_in_the_same_transaction(database):
    """Initial answers are not changes, a rollback leaves no record, and a deleted fleet leaves no row."""
    good, doubtful, bad = summary(), summary("supported-if"), summary("not-supported", ["It is old."])
    every = Selection()
    store(database, [("same", "Ann", good), ("breaks", "Ann", good), ("fixed", "Bö", bad), ("leaves", "", bad), ("doubt", "", good)])
    database.commit()
    newer = [("same", "Bö", good), ("breaks", "Ann", bad), ("fixed", "Bö", good), ("comes", "", good), ("doubt", "", doubtful)]
    store(database, newer, facts="newer")
    database.roll_back()
    assert changes.list_changes(database, every, limit=9) == []

    store(database, newer, facts="newer")
    store(database, newer, facts="newer", day="2026-12-19")
    store(database, [("same", "Bö", bad), *newer[1:]], facts="newer", day="2026-12-20")

    assert [
        (change.name, change.kind, change.cause, change.why, change.is_there) for change in changes.list_changes(database, every, limit=9)
    ] == [
        ("same", "worse", "day", "It is old.", True),
        ("breaks", "worse", "facts", "It is old.", True),
        ("doubt", "worse", "facts", "Headline", True),
        ("fixed", "better", "facts", "Resolved: It is old.", True),
        ("comes", "new", "facts", "Headline", True),
        ("leaves", "gone", "facts", "Headline", False),
        ("same", "changed", "facts", "The owner changed from Ann to Bö.", True),
    ]
    runs = changes.list_runs(database, every._replace(owners=("Bö",)), limit=9)
    assert [run.kinds for run in runs] == [{"worse": 1}, {"better": 1, "changed": 1}]
    database.write("DELETE FROM fleets")
    tables = ("sources", "answers", "answer_terms", "answer_owners", "systems", "changes")
    assert [name for name in tables if database.row(f"SELECT 1 FROM {name}")] == []


def test_an_upgrade_to_a_release_with_extended_support_available_is_better():
    """One problem replaces another, but a purchase can remove the new one; the reverse is worse."""
    old = summary("not-supported", ["2012 has ended."])
    newer = summary("open")._replace(problems=(StoredProblem("not-supported", "2016 has ended.", None, "you bought more"),))

    assert [classify_change(old, newer)[0], classify_change(newer, old)[0]] == ["better", "worse"]
