"""The four groups, the trend, the orders of the table and the beginning of the digest, on synthetic systems."""

import json
import random
from datetime import datetime, timedelta
from typing import NamedTuple

import pytest
import time_machine

from running_console import database_for
from supportable import Advisor
from supportable.answer.endings import Ending
from supportable.answer.groups import Group
from supportable.serve import clock, standing
from supportable.serve.config import Settings
from supportable.serve.notify import content, routing, scans
from supportable.serve.notify.settings import NotificationSettings, Recipient
from supportable.serve.storage import group_counts, selection, trend
from supportable.serve.storage.answers import JudgedSystem, StoreOptions, store_answers
from supportable.serve.storage.database import open_database, upgrade
from supportable.serve.storage.orders import ORDERS, WITHIN_GROUPS
from supportable.serve.storage.outbox import MAIL
from supportable.serve.storage.selection import Selection
from supportable.serve.storage.sources import AnswerBasis, AnswerSource, FleetNotes
from supportable.serve.storage.summaries import STATUSES, WARNING, AnswerSummary, summary_from_json, summary_of, summary_to_json

AGES = {"fresh": ("export", 1), "old-export": ("export", 60), "reported": ("report", 0), "silent": ("report", 5), "by-hand": ("", 0)}
"""For each source: by what it was last seen, and how many days ago."""
OVERDUE = ("old-export", "silent")


class Sample(NamedTuple):
    """A system; `days` is the time until its end of support."""

    name: str
    owner: str
    status: str
    days: int | None = None
    gap: str = ""
    source: str = "fresh"
    warning: str = ""

    @property
    def summary(self):
        endings = () if self.days is None else (Ending(clock.add_days(clock.today(), self.days), "It ends"),)
        has_doubt = bool(self.gap if self.status == "in-support" else self.warning)
        return AnswerSummary(self.status, "", (), (), (), (), endings, "", "", (), 2, has_doubt=has_doubt)


@pytest.fixture
def time():
    """Tuesday noon."""
    with time_machine.travel(datetime(2027, 1, 5, 12).astimezone().timestamp()) as traveller:
        yield traveller


@pytest.fixture
def database(tmp_path, time):
    upgrade(address := database_for(tmp_path) or tmp_path / "console.sqlite")
    with open_database(address) as opened:
        yield opened


def store(database, samples):
    for fleet, (seen_by, days) in AGES.items():
        own = [sample for sample in samples if sample.source == fleet]
        database.write("INSERT INTO fleets VALUES ('local', ?, ?, '', '', '', '') ON CONFLICT DO NOTHING", fleet, fleet)
        judged = [JudgedSystem(sample.name, sample.name, sample.owner, place) for place, sample in enumerate(own)]
        basis = AnswerBasis(repr(own), "", clock.today(), "")
        store_answers(database, AnswerSource(fleet=fleet), basis, [sample.summary for sample in own], judged, FleetNotes(), StoreOptions())
        seen_at = clock.now(-timedelta(days=days)) if seen_by else ""
        database.write("UPDATE sources SET seen_by = ?, seen_at = ? WHERE fleet = ?", seen_by, seen_at, fleet)


def estate():
    drawn = random.Random(4)
    choices = (("Red", "Blue", "Green"), list(STATUSES), (None, 0, 90, 91, 900), ("", "its release is not known"), list(AGES))
    return [Sample(f"{drawn.choice('aBc')}{number}", *map(drawn.choice, choices)) for number in range(400)]


def chosen(**more):
    return Selection(cutoffs=standing.current_cutoffs(Settings()), **more)


def now(database, owners=None):
    return standing.standing_of(database, owners, standing.current_cutoffs(Settings()))


def expected_group(sample):
    if sample.status in ("not-supported", "limited", "ended"):
        return Group.ACT_NOW
    if sample.days in (0, 90):
        return Group.ENDS_SOON
    was_checked = sample.status in ("supported", "supported-if") or (sample.status == "in-support" and not sample.gap)
    return Group.FINE if was_checked and sample.source not in OVERDUE else Group.UNKNOWN


def test_each_system_is_in_one_group_and_only_a_checked_and_recent_one_is_fine(database):
    """Counts, counts by owner and lists agree, for everybody and within an owner's reach."""
    store(database, samples := estate())

    for owners in (None, ("Red",), ("Red", "Blue"), ()):
        own = [sample for sample in samples if owners is None or sample.owner in owners]
        found, by_owner = now(database, owners), group_counts.by_owner(database, chosen(owners=owners))
        for group in Group:
            expected = sorted(sample.name for sample in own if expected_group(sample) == group)
            assert sorted(system.name for system in selection.list_systems(database, chosen(owners=owners, group=group))) == expected
            assert found.counts[group] == sum(counts[group] for counts in by_owner.values()) == len(expected)
        assert found.total_overdue == sum(sample.source in OVERDUE for sample in own)


def test_a_supported_system_with_a_warning_is_not_fine(database):
    """The group `fine` has only the system without one."""
    store(database, [Sample("a", "Red", "supported"), Sample("b", "Red", "supported", warning="Warning: Fencing is disabled.")])

    assert [system.name for system in selection.list_systems(database, chosen(group=Group.FINE))] == ["a"]


@pytest.mark.parametrize("doubt", ["gap", "warning", "has_unnamed_release", "may_lack_fixes", None])
def test_the_summary_of_an_earlier_version_keeps_its_group(doubt):
    stored = json.loads(summary_to_json(Sample("a", "Red", "in-support" if doubt == "gap" else "supported").summary))
    del stored["has_doubt"], stored["causes"]

    row = summary_from_json(json.dumps(stored | {"headline": "As before", doubt or "remedy": "stated"})).row("2027-03-29")

    assert (row.group, row.cause) == (Group.UNKNOWN if doubt else Group.FINE, "As before")


def test_a_system_whose_release_was_assumed_has_the_group_of_its_answer():
    """The console counts as `check` and a fleet do."""
    advice = Advisor().check({"workload": "SAP HANA", "os": "SLES 15", "cluster": "Pacemaker", "nodes": 2}, as_of="2026-12-29")
    summary = summary_of(advice.answer, advice.judgement.deployment, ())

    assert summary.group("2027-03-29") == advice.answer.group == Group.UNKNOWN
    assert (WARNING, "", "") in summary.terms()


def test_the_filter_by_age_never_selects_what_is_not_expected_to_report(database):
    """A report is overdue sooner than an export."""
    store(database, estate())

    def fleets(seen):
        return {system.fleet for system in selection.list_systems(database, chosen(seen=seen))}

    assert (fleets("overdue"), fleets("current")) == (set(OVERDUE), set(AGES) - set(OVERDUE))
    assert fleets(clock.now(-timedelta(days=30))) == {"old-export"}


@pytest.mark.sampled(one_in=10)
@pytest.mark.parametrize("sort", [*ORDERS, *WITHIN_GROUPS])
def test_pages_in_any_order_have_each_system_once(database, sort):
    """Following the indexes and sorting give the same list."""
    store(database, estate())
    urgency = {}
    for sample in estate():
        group = expected_group(sample)
        without_end = -1 if group is Group.ACT_NOW else 9999
        urgency[sample.name] = (list(Group).index(group), without_end if sample.days is None else sample.days)
    key = {
        "group": lambda system: urgency[system.name],
        "status": lambda system: list(STATUSES).index(system.summary.status),
        "name": lambda system: system.name.casefold(),
        "owner": lambda system: system.owner,
        "ends": lambda system: min((ending.day for ending in system.summary.endings), default="9999"),
        "seen": lambda system: system.seen_at or "9999",
    }[sort.lstrip("-")]

    for selected in (chosen(sort=sort), chosen(sort=sort, owners=("Red", "Blue"), group=Group.UNKNOWN)):
        whole, paged = list(selection.list_systems(database, selected)), []
        while page := list(
            selection.list_systems(database, selected._replace(is_long=True), after=paged[-1].place if paged else (), limit=37)
        ):
            paged += page
        assert paged == whole == sorted(whole, key=key, reverse=sort.startswith("-"))
        assert list(selection.list_systems(database, selected, limit=90, skip=100)) == whole[100:190]
        assert len(whole) == sum(selection.count_statuses(database, selected).values())


@pytest.mark.parametrize(
    ("statuses", "sentence"),
    [
        ("supported supported", "All 2 systems are fine, and no known end of support falls within 90 days."),
        ("supported open", "The status of 1 of 2 systems is unknown."),
        ("limited", "The only system needs action now."),
        ("soon soon supported", "2 of 3 systems have a support deadline within 90 days."),
        (
            "limited ended soon not-covered supported",
            "2 of 5 systems need action now, 1 more has a support deadline within 90 days, and the status of 1 is unknown.",
        ),
    ],
)
def test_the_headline_names_every_group_that_is_not_fine(database, statuses, sentence):
    """It says "fine" only if all are."""
    named = enumerate(statuses.split())
    store(database, [Sample(f"s{at}", "", "supported", 8) if word == "soon" else Sample(f"s{at}", "", word) for at, word in named])

    assert now(database).headline == sentence


def test_the_trend_compares_with_last_week_within_an_owners_reach(database, time):
    """One system of Red is fixed each day. Days on which the server was down are skipped, and old records are deleted."""
    for day in range(16):
        red = [Sample(f"r{number}", "Red", "supported" if number < day else "limited") for number in range(20)]
        store(database, [*red, Sample("b", "Blue", "open")])
        if day != 8:
            standing.record_today(database, Settings())
        assert bool(now(database).trend) == (day > 0)
        time.shift(timedelta(days=day < 15))

    assert [counts[Group.ACT_NOW] for counts in now(database).earlier.values()] == [19, 13]
    assert now(database).trend == "Change since 12 January 2027: 8 fewer in “Act now” and 8 more in “Fine”."
    assert now(database, ("Blue",)).trend == "The counts have not changed since 12 January 2027."
    assert now(database, ("Green",)).earlier == {} and trend.ranked_owners(database) == ["Red", "Blue"]
    time.shift(timedelta(days=trend.KEPT_DAYS + 1))
    standing.record_today(database, Settings())
    assert list(trend.counts_by_day(database, None)) == [clock.today()]


def test_the_digest_begins_as_the_overview_of_its_recipient(database, time):
    """It has the counts, their change and the next dates also in a week without events, and nothing of other owners."""
    weekly = [Recipient(MAIL, "all", weekly=True), Recipient(MAIL, "red", ("Red",), weekly=True)]
    settings = Settings(notifications=NotificationSettings((*weekly, Recipient(MAIL, "cases", kinds=("case.late",), weekly=True))))
    scans.enable(database)
    blue = Sample("b", "Blue", "not-supported", 20)
    store(database, [Sample("r", "Red", "open"), blue])
    standing.record_today(database, settings)
    routing.route(database, settings, "https://support.example.com")
    time.shift(timedelta(days=7))
    store(database, [Sample("r", "Red", "supported", 8), blue])
    routing.route(database, settings, "https://support.example.com")
    rows = database.rows("SELECT target, payload FROM outbox")
    mails = {target: content.text_of(json.loads(payload)).splitlines() for target, payload in rows}

    assert set(mails) == {"all", "red"} and mails["all"][0] == now(database).headline
    assert mails["red"][:6] == [
        now(database, ("Red",)).headline,
        "",
        "Act now: 0. Ends soon: 1. Unknown: 0. Fine: 0.",
        "Change since 5 January 2027: 1 more in “Ends soon” and 1 fewer in “Unknown”.",
        "20 January 2027: It ends (1 system).",
        "https://support.example.com",
    ]
