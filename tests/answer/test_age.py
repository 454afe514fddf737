"""Every output gives the age of its sources, not the day on which they were read, and links to the vendor's own page."""

import json
import shutil
from pathlib import Path

import pytest

from running_console import Console
from shipped import shipped_packs
from supportable import Advisor
from supportable.answer.age import installed_life_cycles_date, stale_from
from supportable.answer.output.entries import describe_closing
from supportable.authoring.checks.reading_flaws import read_revision
from supportable.facts.dates import add_days
from supportable.formatting.words import day_in_words
from supportable.mcp.tools import Tools
from supportable.policy.engine.documents import DATES_UPDATED
from supportable.policy.tables.release_dates import source_dates

DAY, LATE = "2026-12-28", add_days(max(source_dates().values()), 400)
WARNING = "end dates over six months old"
WINDOWS_DATE = source_dates()["nodes.os.release", "windows-server-2022"]
MACHINE = {"os": "windows-server-2022", "nodes": ["a"]}
DOCUMENTS = {document.id: document for pack in shipped_packs() for document in pack.documents}
RELEASED_PACK = Path(__file__).parents[1] / "stored" / "37ef321" / "pack"
ADVISOR = Advisor()


@pytest.fixture
def run(command, tmp_path):
    (tmp_path / "system.yaml").write_text("deployment: a\nos: Windows Server 2022\nnodes: [a]\n")
    (tmp_path / "unfenced.yaml").write_text("deployment: a\nos: RHEL 9\nnodes: [a, b]\ncluster: {service: pacemaker, stonith: off}\n")
    (tmp_path / "next.csv").write_text("cluster,node,os\nc1,a,Windows Server 2025\n")
    (tmp_path / "fleet.csv").write_text("cluster,node,os\nc1,a,Windows Server 2022\n")

    def output(*arguments):
        done = command(*arguments, cwd=tmp_path)
        return " ".join((done.stdout or done.stderr).split())

    return output


def test_the_warning_begins_six_months_after_the_date_of_the_life_cycles():
    """It does not wait for six months after the day on which they were read."""
    first = stale_from(WINDOWS_DATE)
    before, after = (ADVISOR.check(MACHINE, as_of=day, known=DAY).answer for day in (add_days(first, -1), first))

    assert before.policy_data.dates_as_of == WINDOWS_DATE
    assert "six months" not in before.headline
    assert f"{WARNING}, last updated {day_in_words(WINDOWS_DATE)}" in after.headline
    assert "`supportable policy update --dates`" in describe_closing(after) and "policy update" not in describe_closing(before)


def test_new_dates_of_one_product_do_not_renew_those_of_another(monkeypatch):
    """The dates of SAP HANA are written by hand, and an import of those of SLES says nothing about them."""
    monkeypatch.setitem(source_dates(), ("nodes.os.release", "sles-15"), LATE)
    facts = {"os": "SLES for SAP 15 SP7", "workload": "SAP HANA 2.0 SPS08", "nodes": ["a"]}
    answer = ADVISOR.check(facts, as_of=LATE, known=DAY).answer

    assert answer.policy_data.dates_as_of == DOCUMENTS["hana-2-maintenance"].current_on
    assert "six months" not in answer.headline
    assert "Over six months old: some end dates and the rules" in describe_closing(answer) and "--dates" not in describe_closing(answer)


@pytest.mark.parametrize("form", ["text", "markdown", "html"])
def test_an_update_of_dates_clears_the_headline_and_each_format_keeps_the_age_of_the_rules(monkeypatch, run, form):
    for release in source_dates():
        monkeypatch.setitem(source_dates(), release, LATE)
    arguments = ("check", "unfenced.yaml", "--as-of", LATE, "--known", DAY)

    assert "six months" not in run(*arguments, "--quiet")
    assert run(*arguments, "--format", form).count("Over six months old: the rules, last read on") == 1
    assert "six months" not in run("check", "system.yaml", *arguments[2:], "--format", form), "it rests on dates alone"


def test_older_dates_by_hand_do_not_hide_the_warning_that_can_be_cleared(monkeypatch):
    renewed = add_days(LATE, -200)
    monkeypatch.setitem(source_dates(), ("nodes.os.release", "sles-15"), renewed)
    answer = ADVISOR.check({"os": "SLES for SAP 15 SP7", "workload": "SAP HANA 2.0 SPS08", "nodes": ["a"]}, as_of=LATE, known=DAY).answer

    assert answer.policy_data.dates_as_of < renewed
    assert f"{WARNING}, last updated {day_in_words(renewed)}" in answer.headline


def test_the_dates_of_minor_releases_have_their_own_age():
    """No import renews them, and their table does not list RHEL 7."""
    minor, major = (ADVISOR.check({"os": name, "nodes": ["a"]}, as_of=DAY).answer for name in ("RHEL 9.8", "RHEL 7.9"))

    def renewed(answer, day):
        life_cycles = frozenset(life_cycle._replace(as_of=day) for life_cycle in answer.policy_data.life_cycles)
        return answer._replace(policy_data=answer.policy_data._replace(life_cycles=life_cycles))

    assert f"(minor releases: {day_in_words(DOCUMENTS['rhel-roadmap'].current_on)})." in describe_closing(renewed(minor, LATE))
    assert "minor releases" not in describe_closing(renewed(major, LATE))
    assert "minor releases" not in describe_closing(renewed(minor, minor.policy_data.minor_dates_as_of))


def test_an_import_of_dates_makes_no_reading_of_a_text_old():
    """Otherwise lint would fail every month for the second pack that cites the same page."""
    document = DOCUMENTS["endoflife-oracle-linux"]
    imported = document._replace(revision=f"{document.revision}{DATES_UPDATED}API response of {LATE}")

    assert read_revision(imported) == read_revision(document) != ""


@pytest.mark.system("runs many commands")
@pytest.mark.parametrize(
    "arguments",
    [
        ("check", "system.yaml"),
        ("timeline", "system.yaml"),
        ("plan", "system.yaml"),
        ("fleet", "check", "fleet.csv"),
        ("fleet", "forecast", "fleet.csv", "--until", "2040-01-01"),
        ("fleet", "plan", "fleet.csv"),
        ("fleet", "diff", "fleet.csv", "next.csv"),
        ("fleet", "check", "fleet.csv", "--change", "Windows Server 2025"),
        ("ask", "When does support for Windows Server 2022 end?"),
        ("case", "advise", "SQL Server 2022 FCI on Windows Server 2022 with CrowdStrike", "--demand", "remove"),
    ],
    ids=" ".join,
)
def test_each_command_warns_once_of_old_life_cycles(run, arguments):
    """One line is enough."""
    assert run(*arguments, "--as-of", LATE, "--known", DAY).count(WARNING) == 1


@pytest.mark.system("judges a fleet by all packs")
def test_a_fleet_gives_the_date_of_its_life_cycles(run):
    """While they are current, there is no warning."""
    text = run("fleet", "check", "fleet.csv", "--as-of", WINDOWS_DATE, "--known", DAY)

    assert f"End dates last updated {day_in_words(WINDOWS_DATE)}." in text and WARNING not in text


@pytest.mark.system("starts slow processes")
def test_the_console_warns_of_old_life_cycles_and_links_to_the_copy_that_was_read(tmp_path):
    """Lists of systems show no headlines, so the warning is above each page."""
    with Console(tmp_path / "data", day=LATE) as console:
        assert console.pages.get("/systems").text.count(WARNING) == 1
        assert DOCUMENTS["patroni-watchdog"].pinned in console.pages.get("/policies/patroni").text


def test_an_assistant_gets_the_date_and_the_warning():
    """A look-up of versions has no headline, and warns in its note."""
    tools = Tools(ADVISOR)

    assert tools.check(MACHINE, as_of=DAY)["dates_as_of"] == WINDOWS_DATE
    assert WARNING in tools.lookup_versions("Windows Server", "2022", as_of=LATE)["note"]
    assert WARNING not in tools.lookup_versions("Windows Server", "2022", as_of=installed_life_cycles_date())["note"]


def test_a_problem_has_the_date_of_its_source_or_says_that_there_is_none(run):
    """The day on which a copy was read never stands in."""
    document = DOCUMENTS["article-2881341"]
    arguments = ("check", "unfenced.yaml", "--as-of", DAY, "--known", DAY)
    problem = json.loads(run(*arguments, "--format", "json"))["answer"]["findings"][0]

    assert document._replace(current_on="", published=None).last_current == ""
    assert problem["source_date"] == (document.last_current or None)
    assert f"Red Hat ({document.last_current[:4] or 'undated'})" in run(*arguments)


def test_advice_and_search_say_that_a_source_is_undated(run):
    """No copy of the founding article has a date."""
    days = ("--as-of", "2009-06-30", "--known", DAY)
    advice = run("case", "advise", "Exchange 2007 with Veritas Cluster Server", "--demand", "remove-before-help", *days)

    assert "kb/810986 (undated)" in advice
    assert "(undated) https://support.microsoft.com/kb/810986" in run("ask", "KB 810986", *days)


@pytest.mark.parametrize("written", ["2026-02-30", "2026-13", "yesterday", "22.08.2026"])
def test_a_date_that_does_not_exist_is_refused(run, tmp_path, written):
    """The error names the value."""
    head = Path(shutil.copytree(RELEASED_PACK, tmp_path / "ours")) / "pack.yaml"
    head.write_text(head.read_text().replace("    retrieved:", f'    current_on: "{written}"\n    retrieved:'))

    assert f"`{written}` is not a date" in run("policy", "show", "./ours")


def test_a_pinned_copy_stands_behind_a_live_page():
    """The copy of the page on antivirus software lists exclusions that Microsoft withdrew, so no answer may lead with it."""
    pinned = [document for document in DOCUMENTS.values() if document.pinned]

    assert DOCUMENTS["exchange-antivirus"] in pinned
    assert [document.id for document in pinned if "github.com" in document.address or "/main/" in document.pinned] == []
