"""Fleet forecasts and comparisons: each date agrees with `check`, shares add up, and the real command shows them."""

import csv
import json
import shutil
import subprocess
from collections import Counter
from fractions import Fraction
from functools import cache
from pathlib import Path

import pytest

import prerequisites
from sample_fleet import CLUSTERS, write_sample
from shipped import CACHE
from supportable.facts.dates import add_days
from supportable.fleet.comparing.over_time import diff_fleets, forecast_fleet, render_forecast
from supportable.fleet.judging import FleetQuestion, check_fleet
from supportable.fleet.results import NOT_THERE
from supportable.formatting.levels import LEVELS
from supportable.formatting.words import day_in_words
from supportable.policy.folders.pack_files import SHIPPED

KNOWN = "2026-11-25"


@pytest.fixture(scope="module")
def inventory(tmp_path_factory) -> tuple[Path, Path]:
    """A sample inventory, and its mapping."""
    return write_sample(tmp_path_factory.mktemp("fleet"))


def quiet(_: int) -> None:
    pass


def fleet_question(inventory, as_of: str, known: str = KNOWN) -> FleetQuestion:
    """Ask only for the levels: no test here reads the answers, which take longer."""
    return FleetQuestion(str(inventory[0]), inventory[1], (), (), as_of, known, alone=False, different_max=0)


@cache
def checked(inventory, as_of: str, known: str = KNOWN) -> dict[str, dict[str, int]]:
    """Return the level counts of `fleet check` on a date, by issuer."""
    found = check_fleet(fleet_question(inventory, as_of, known), None, quiet, CACHE)
    return {issuer.issuer: dict(issuer.levels) for issuer in found.issuers}


@pytest.fixture(scope="module")
def forecast(inventory):
    return forecast_fleet(fleet_question(inventory, "2009-01-01"), "2018-01-01", quiet, CACHE)


@pytest.mark.system("judges a fleet on several dates")
def test_every_step_agrees_with_check_on_its_date(inventory, forecast):
    """The levels from a date on are those of `check` on that date, and nothing changes on the day before."""
    days = sorted({day for issuer in forecast.issuers for day, _ in issuer.steps})
    assert len(days) > 4
    for day in (days[0], days[1], days[len(days) // 2], days[-1]):
        found = checked(inventory, day)
        for issuer in forecast.issuers:
            levels = [levels for since, levels in issuer.steps if since <= day][-1]
            assert dict(levels) == found[issuer.issuer]


@pytest.mark.system("judges a fleet on several dates")
def test_the_moves_of_a_change_explain_its_step(forecast):
    """The moves lead from the levels before a change to those after it, and each is attributed to clauses."""
    for issuer in forecast.issuers:
        for (_, before), (day, after), turn in zip(issuer.steps, issuer.steps[1:], issuer.turns, strict=False):
            assert turn.day == day
            moved = Counter(before)
            for move in turn.moves:
                moved[move.before] -= move.deployments
                moved[move.after] += move.deployments
            assert {level: moved[level] for level in LEVELS} == dict(after)
            assert bool(turn.falls_because) == bool(turn.falling)


@pytest.fixture(scope="module")
def changed(inventory, tmp_path_factory) -> tuple[Path, Path]:
    """The sample a year later, with some clusters removed, some added and some on another service pack."""
    folder = tmp_path_factory.mktemp("later")
    with inventory[0].open(newline="") as stream:
        rows = list(csv.reader(stream))
    with (folder / "nodes.csv").open("w", newline="") as stream:
        writer = csv.writer(stream)
        writer.writerow(rows[0])
        for row in rows[1:]:
            number = int(row[0][1:])
            if number % 11 == 0:
                continue
            row = [f"new{number}", *row[1:]] if number % 17 == 0 else row
            writer.writerow([*row[:6], "2" if number % 5 == 0 else row[6], row[7]])
    shutil.copy(inventory[1], folder / "mapping.yaml")
    return folder / "nodes.csv", folder / "mapping.yaml"


@pytest.mark.swept(sample=1)
@pytest.mark.system("compiles all packs for two past dates")
@pytest.mark.parametrize("two", [False, True], ids=["one-inventory", "two-inventories"])
def test_a_comparison_adds_up(inventory, changed, two):
    """Both sides match `check`, the moves lead from one to the other, and each move is shared only among the factors that differ."""
    after = changed if two else inventory
    found = diff_fleets(fleet_question(inventory, "2009-01-01"), fleet_question(after, "2013-01-01"), [], [], quiet)
    sides = checked(inventory, "2009-01-01"), checked(after, "2013-01-01")
    for issuer in found.issuers:
        assert (dict(issuer.before), dict(issuer.after)) == (sides[0][issuer.issuer], sides[1][issuer.issuer])
        moved = Counter(issuer.before)
        for change in issuer.changes:
            assert sum(change.shares) == change.move.deployments
            assert change.shares.policy == 0 and (two or change.shares.evidence == 0)
            moved[change.move.before] -= change.move.deployments
            moved[change.move.after] += change.move.deployments
        gone = moved.pop(NOT_THERE, 0)
        assert {level: moved[level] for level in LEVELS} == dict(issuer.after)
        assert gone == sum(sides[0][issuer.issuer].values()) - sum(sides[1][issuer.issuer].values())
        assert two or not {"is new", "is gone"} & {change.move.kind for change in issuer.changes}
    assert any(change.shares.calendar for issuer in found.issuers for change in issuer.changes)


@pytest.mark.system("judges a fleet on several dates")
def test_a_later_publication_is_attributed_to_the_policy(inventory):
    """Two values of `--known` are two policies, so the whole change is attributed to the policy."""
    found = diff_fleets(
        fleet_question(inventory, "2009-01-01", "2003-01-01"), fleet_question(inventory, "2009-01-01", KNOWN), [], [], quiet
    )
    changes = [change for issuer in found.issuers for change in issuer.changes]
    assert changes
    assert all(change.shares == (Fraction(0), Fraction(change.move.deployments), Fraction(0)) for change in changes)


@pytest.fixture
def repository(tmp_path) -> Path:
    """A git repository with a built-in pack, in which a second commit lowers one cap."""
    folder = tmp_path / "packs" / "microsoft-exchange-clusters"
    shutil.copytree(SHIPPED / folder.name, folder)
    git = [prerequisites.program("git"), "-c", "user.name=a", "-c", "user.email=a@example.org", "-C", str(tmp_path)]
    subprocess.run([*git, "init", "-q", "-b", "main"], check=True)
    subprocess.run([*git, "add", "."], check=True)
    subprocess.run([*git, "commit", "-q", "-m", "as it ships"], check=True)
    subprocess.run([*git, "tag", "first"], check=True)
    clauses = folder / "clauses" / "kb810986.yaml"
    text = clauses.read_text()
    lower = text.replace("caps: will-try-to-help", "caps: not-supported")
    assert lower != text
    clauses.write_text(lower)
    return folder


@pytest.mark.system("needs git")
def test_two_revisions_of_a_pack_are_compared(inventory, repository, command):
    """With `--before FOLDER@REVISION --after FOLDER`, the drop is attributed to the policy and to the changed clause."""
    done = command(
        "fleet", "diff", inventory[0], "--mapping", inventory[1], "--as-of", "2009-01-01", "--format", "json",
        "--before", f"{repository}@first", "--after", repository, "--different", "0",
    )  # fmt: skip
    assert done.returncode == 0, done.stderr
    json_output = json.loads(done.stdout)
    microsoft = next(issuer for issuer in json_output["issuers"] if issuer["issuer"] == "microsoft")
    assert {change["kind"] for change in microsoft["changes"]} & {"falls", "moves within undecided", "becomes decided"}
    assert all(change["owed_to"]["calendar"]["numerator"] == 0 for change in microsoft["changes"])
    assert "kb810986." in json.dumps(microsoft)


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize(
    ("arguments", "part"),
    [
        (["diff"], "both sides are the same"),
        (["diff", "--before", "nothing"], "`nothing` is not a pack"),
        (["diff", "--before", "microsoft-exchange-cluster"], "did you mean `microsoft-exchange-clusters`?"),
        (["diff", "--before", "microsoft-exchange-clusters@no-such-revision"], "no-such-revision"),
        (["diff", "--before", "microsoft-exchange-clusters@--output=x"], "is not a revision"),
        (["diff", "--as-of", "2010-01-01..soon"], "`soon` is not a date"),
        (["diff", "--as-of", "2010-01-01..2011-01-01", "--document", "KB81098"], "did you mean `KB810987`?"),
        (["forecast", "--until", "2001-01-01"], "is not after"),
        (["forecast", "--until", "2031-13-01"], "is not a date"),
        (["forecast", "--until", "2031-01-01", "--format", "sarif"], "sarif"),
        (["forecast", "--until", "2031-01-01", "--document", "KB810986", "-o", "no/such/folder/x.html"], "cannot be written"),
    ],
)
def test_usage_errors_give_a_message_and_a_hint(inventory, command, tmp_path, arguments, part):
    """No traceback is printed, and nothing is written."""
    done = command("fleet", arguments[0], inventory[0], "--mapping", inventory[1], *arguments[1:], cwd=tmp_path)
    assert done.returncode in (1, 2), done.stdout
    assert part in done.stderr and "hint: " in done.stderr and "Traceback" not in done.stderr, done.stderr
    assert list(tmp_path.iterdir()) == []


@pytest.mark.system("judges a fleet on several dates")
def test_a_forecast_is_written_in_every_format(inventory, forecast, command, tmp_path):
    """Text, JSON, HTML and iCalendar have the same dates; the calendar lists an end of support on the last supported day."""
    json_output = json.loads(render_forecast(forecast, "json", 80))
    days = sorted({turn["day"] for issuer in json_output["issuers"] for turn in issuer["turns"]})
    assert days
    lasts = {add_days(loss["day"], 1): loss["day"] for loss in json_output["losses"]}
    for form in ("text", "html"):
        text = render_forecast(forecast, form, 80, full=True)
        assert all(day_in_words(day) in text for day in days)
    options = ["--as-of", forecast.first, "--known", KNOWN, "--until", forecast.until, "--different", "0"]
    completed = command(
        "fleet", "forecast", inventory[0], "--mapping", inventory[1], *options, "--format", "ics", "-o", tmp_path / "days.ics"
    )
    assert completed.returncode == 0, completed.stderr
    text = (tmp_path / "days.ics").read_text().replace("\n ", "")
    assert all(lasts.get(day, day).replace("-", "") in text for day in days)


@pytest.mark.system("judges a fleet on several dates")
def test_deployments_of_the_sample_are_all_counted(forecast):
    """Every step of every issuer counts each deployment once."""
    assert all(sum(levels.values()) == CLUSTERS for issuer in forecast.issuers for _, levels in issuer.steps)
