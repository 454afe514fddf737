"""Help: by command, by word, and as a manual page."""

import re
import subprocess
import tomllib
from pathlib import Path

import pytest

import supportable
from prerequisites import program
from supportable.cli.commands import command_table, subcommands_of, top_commands
from supportable.cli.help_layout import ADVANCED_OPTIONS, SECTIONS

pytestmark = pytest.mark.quick

PAGE = Path(__file__).parents[2] / "docs" / "supportable.1"


def test_help_for_a_command_equals_its_help_option(command):
    """`help check` is `check --help`, with groups, too."""
    assert command("help", "check").stdout == command("check", "--help").stdout != ""
    assert command("help", "case", "open").stdout == command("case", "open", "--help").stdout != ""


@pytest.mark.parametrize("name", [*SECTIONS, "supportable reproduce"])
def test_help_lists_each_command_once(command, name):
    """Whether common or advanced, no command is hidden."""
    group = name.split()[1:]
    listed = re.findall(r"(?m)^  (\w\S*)  ", command(*group, "--help").stdout)

    assert sorted(listed) == sorted(subcommands_of(*group) if group else top_commands())


def test_help_names_the_article_with_a_command_that_shows_it(command):
    words = " ".join(command("--help").stdout.split())
    (suggested,) = re.findall(r"KB 810986[^`]*`supportable ([^`]+)`", words)

    assert "https://support.microsoft.com/kb/810986" in command(*suggested.split()).stdout


def test_each_summary_names_servers_clusters_and_inventories(command):
    summaries = [
        command("--help").stdout.split("\n\n")[1].partition(".")[0],
        tomllib.loads((PAGE.parents[1] / "pyproject.toml").read_text())["project"]["description"],
        supportable.__doc__.splitlines()[0],
        PAGE.read_text().splitlines()[2],
    ]

    assert [text for text in summaries if not all(word in text for word in ("server", "cluster", "inventor"))] == []


def test_an_unknown_option_points_to_the_help_of_its_command(command):
    done = command("case", "record", "mail", "note", "x", "--evidence", "log.txt")

    assert done.returncode == 2 and "--evidence" in done.stderr and "`supportable case record --help`" in done.stderr


def test_help_begins_with_the_work_on_one_cluster(command):
    """Collecting, checking and planning come in this order, and rarely needed commands come last."""
    common, advanced = command("--help").stdout.split("\nAdvanced:\n")

    assert common.index("  collect ") < common.index("  check ") < common.index("  plan ") < common.index("  fleet ")
    assert "  reproduce " in advanced and "  waiver " in advanced


@pytest.mark.parametrize("name", ADVANCED_OPTIONS)
def test_advanced_options_are_listed_last(command, name):
    """Each option that the layout names exists, and its help stands under "Advanced"."""
    _, advanced = command(*name.split()[1:], "--help").stdout.split("\nAdvanced:\n")

    # A comma follows a short option at once.
    listed = f"\n{advanced}".replace(",", " ")
    assert [option for option in ADVANCED_OPTIONS[name] if f"\n  {option} " not in listed] == []


def test_help_searches_commands_facts_and_rules(command):
    """A word is searched for everywhere; like an unknown id, a word without matches is a usage error."""
    shown = command("help", "fencing").stdout
    assert "cluster.fencing_enabled" in shown and "article-2881341.fencing-enabled" in shown
    assert "article-2881341.fencing-enabled" in command("explain", "fencing").stdout
    assert command("explain", "DAG", "witness").returncode == 0
    assert [command(word, "blurb").returncode for word in ("help", "explain")] == [2, 2]


def test_a_long_list_of_matching_commands_ends_with_the_command_that_shows_all(command):
    assert " more: supportable help\n" in command("help", "the").stdout


def test_the_manual_page_is_current_and_names_every_command(command):
    """`docs/supportable.1` is what `supportable help --man` prints."""
    page = PAGE.read_text()

    assert page == command("help", "--man").stdout
    assert [
        path for path in command_table().every_command() if f"\\fBsupportable {' '.join(path)}\\fR\n".replace("-", r"\-") not in page
    ] == []


@pytest.mark.system("needs groff")
def test_the_manual_page_renders_without_warnings():
    """groff formats the page with all warnings enabled and prints none."""
    done = subprocess.run([program("groff"), "-man", "-Tutf8", "-ww", str(PAGE)], capture_output=True, text=True, timeout=60)

    assert done.stderr == "" and "Check a deployment against" in done.stdout


def test_a_listed_duty_names_the_party_that_has_it(command):
    """The vendor that wrote a rule is not always the one that must act."""
    for words in (("explain", "KB810986"), ("help", "KB810986", "engage")):
        shown = " ".join(command(*words).stdout.split())

        assert "The customer must engage" in shown and "Microsoft: must" not in shown and "Microsoft: may" not in shown
