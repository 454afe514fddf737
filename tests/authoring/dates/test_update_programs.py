"""`policy update --dates` renews the cycles of the common programs. The releases are invented."""

import json
import shutil
import subprocess
from functools import partial

import pytest

from authoring.dates.test_update_dates import NOW, TODAY, release, reply
from prerequisites import program
from supportable.authoring.dates import commands
from supportable.authoring.dates.commands import install_dates, unused_dates, write_dates
from supportable.authoring.dates.source import read_source
from supportable.errors import SupportableError
from supportable.policy.folders.installed_dates import find_program_dates, read_replacements
from supportable.policy.folders.pack_files import SHIPPED
from supportable.program_dates.installed import read_renewed_programs
from supportable.program_dates.loading import DATA
from supportable.program_dates.records import Cycle, NoDay, ProductCycles
from supportable.program_dates.renewing import read_life_cycles, write_life_cycles
from supportable.program_dates.table import shipped_table

NEW_TOMCAT = {"tomcat": [release("41.0", "2061-03-31", isLts=True, isEoes=False, eoesFrom="2064-03-31")]}


@pytest.fixture
def install(tmp_path, monkeypatch):
    """Install a reply, and return the outcome and the ends in use. No pack changes, so they are not loaded on trial."""
    monkeypatch.setattr(commands, "_check_loading", lambda *_: None)

    def of(products, made=NOW, confirmed=False):
        (tmp_path / "reply.json").write_bytes(reply(products, made))
        data = read_source(str(tmp_path / "reply.json"))
        outcome = install_dates(data, tmp_path / "dates.json", (), today=TODAY, confirmed=confirmed, full=True)
        renewed = read_renewed_programs(find_program_dates(read_replacements(tmp_path / "dates.json")))
        return outcome, {name: {cycle.name: cycle for cycle in life_cycle.cycles} for name, life_cycle in renewed.items()}

    return of


def test_cycles_are_added_and_moved_but_never_removed(install, tmp_path):
    """A product is found by its name in the API, which is not always that of its file."""
    moved = [release("8.5", "2024-04-30"), release("7", None, isEol=True)]
    outcome, renewed = install({"tomcat": NEW_TOMCAT["tomcat"] + moved, "panos": [release("41.1", None)], "unlisted": []})

    assert renewed["tomcat"]["41.0"] == Cycle("41.0", "2061-03-31", "2064-03-31", is_long_term=True)
    assert renewed["tomcat"].keys() == {"41.0", *(cycle.name for cycle in shipped_table().life_cycles["tomcat"].cycles)}
    assert renewed["tomcat"]["7"].end == "2021-03-31" and "41.1" in renewed["pan-os"] and len(renewed) == 2
    assert "Apache Tomcat 8.5, end of support: 30 April 2024 (was 31 March 2024)" in outcome.report and outcome.error is None
    assert unused_dates(tmp_path / "dates.json", ()) == ""


def test_a_later_update_continues_from_the_installed_dates(install):
    install({"tomcat": [release("41.0", None)], "panos": [release("41.1", None)]})
    outcome, renewed = install({"tomcat": [release("42.0", None), release("41.0", None, isEol=True)]})

    assert renewed["tomcat"]["41.0"].end == NoDay.OVER and "41.1" in renewed["pan-os"]
    assert "41.0, end of support: ended, without a date (was not announced)" in outcome.report
    assert "no changes" in install({"tomcat": [release("42.0", None)]})[0].report


@pytest.mark.parametrize("end", ["2061-03-31", None])
def test_an_ended_release_comes_back_only_if_that_is_confirmed(install, end):
    products = {"tomcat": [release("8.5", end)], "panos": [release("41.1", None)]}

    outcome, renewed = install(products)
    assert "Apache Tomcat were held back" in str(outcome.error) and renewed.keys() == {"pan-os"}

    outcome, renewed = install(products, confirmed=True)
    assert outcome.error is None and renewed["tomcat"]["8.5"].end == (end or NoDay.NOT_ANNOUNCED)


@pytest.mark.parametrize(
    ("products", "made", "message"),
    [
        (NEW_TOMCAT, "2026-01-01T00:00:00+00:00", "older than the dates in use"),
        ({"tomcat": []}, NOW, "no list of releases for Apache Tomcat"),
        ({"tomcat": [release("41.0", "soon")]}, NOW, "is not a date"),
        ({"tomcat": [release("41.0", None)] * 2}, NOW, "twice"),
    ],
    ids=["old", "no releases", "no date", "twice"],
)
def test_an_old_or_malformed_source_changes_nothing(install, tmp_path, products, made, message):
    with pytest.raises(SupportableError, match=message):
        install(products, made)

    assert not (tmp_path / "dates.json").exists()


def test_later_shipped_dates_outrank_installed_ones():
    """That is the state after an upgrade of the program. Installed dates also bring no product."""
    cycles = (Cycle("8.5", "2061-03-31"),)
    text = write_life_cycles({"tomcat": ProductCycles(cycles, "old", "2020-01-01"), "unknown": ProductCycles(cycles, "new", "2090-01-01")})

    assert read_renewed_programs(text) == {}


def test_into_writes_the_cycles_beside_the_packs_of_a_checkout(tmp_path, monkeypatch):
    monkeypatch.setattr(commands, "_check_loading", lambda *_: None)
    shutil.copytree(SHIPPED / "debian-lifecycle", tmp_path / "packs/debian-lifecycle")
    cycles = shutil.copytree(DATA, tmp_path / "program_dates/data") / "cycles.yaml"
    (tmp_path / "reply.json").write_bytes(reply(NEW_TOMCAT))

    write_dates(read_source(str(tmp_path / "reply.json")), tmp_path / "packs", today=TODAY, confirmed=False)

    written, shipped = read_life_cycles(cycles.read_text()), shipped_table().life_cycles
    assert [name for name in shipped if written[name] != shipped[name]] == ["tomcat"] and written["tomcat"].as_of == TODAY


@pytest.mark.system("needs git")
def test_a_clone_is_read_by_the_names_of_its_files(tmp_path):
    (tmp_path / "products").mkdir()
    releases = [{"releaseCycle": "41.1", "releaseDate": "2026-01-01", "eol": "2061-03-31", "lts": True}]
    (tmp_path / "products/pan-os.md").write_text(f"---\n{json.dumps({'releases': releases})}\n---\n")
    git = [program("git"), "-C", tmp_path, "-c", "user.name=test", "-c", "user.email=test@example.com"]
    for words in (["init", "-q"], ["add", "."], ["commit", "-qm", "Add PAN-OS"]):
        subprocess.run([*git, *words], check=True)

    assert read_source(str(tmp_path)).programs == {"pan-os": (Cycle("41.1", "2061-03-31", is_long_term=True),)}


@pytest.mark.system("installs dates, which compiles all packs again")
def test_answers_use_them_and_say_so_until_they_are_undone(process, tmp_path):
    run = partial(process, SUPPORTABLE_PACKS=str(tmp_path / "packs"), SUPPORTABLE_CACHE=str(tmp_path / "cache"))
    (tmp_path / "reply.json").write_bytes(reply({"fortios": [release("41.0", "2061-03-31")]}))
    (tmp_path / "wall.yaml").write_text("deployment: wall\nos: FortiOS 41.0.2\n")

    def answer():
        return json.loads(run("check", tmp_path / "wall.yaml", "--format", "json").stdout)["answer"]

    assert run("policy", "update", "--dates", tmp_path / "reply.json").returncode == 0
    renewed = answer()
    assert (renewed["until"], renewed["dates_as_of"], renewed["unsigned"]) == ("2061-03-31", TODAY, ["program-dates"])
    assert run("policy", "update", "--dates", "--undo").returncode == 0
    assert answer()["until"] is None


def test_a_generated_product_is_renewed_and_a_malformed_one_stops_nothing(install, tmp_path):
    install({"drupal": [release("41.0", "2061-03-31")]})
    install(NEW_TOMCAT | {"wordpress": [release("41.0", "soon")]})

    renewed = read_renewed_programs(find_program_dates(read_replacements(tmp_path / "dates.json")), is_generated=True)
    assert list(renewed) == ["drupal"] and renewed["drupal"].cycles[0] == Cycle("41.0", "2061-03-31")


def test_a_generated_product_is_held_back_without_failing_the_update(install, tmp_path):
    outcome, _ = install(NEW_TOMCAT | {"drupal": [release("9.5", "2061-03-31")]})

    renewed = read_renewed_programs(find_program_dates(read_replacements(tmp_path / "dates.json")), is_generated=True)
    assert (outcome.error, renewed) == (None, {}) and "Drupal" in outcome.report and "--yes" in outcome.report
