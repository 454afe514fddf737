"""Help: by command, by word, and as a manual page."""

from __future__ import annotations

import subprocess
from pathlib import Path

from prerequisites import program
from supportable.cli.commands import every_command

PAGE = Path(__file__).parents[2] / "docs" / "supportable.1"


def test_help_for_a_command_equals_its_help_option(command):
    """`help check` is `check --help`, with groups, too."""
    assert command("help", "check").stdout == command("check", "--help").stdout != ""
    assert command("help", "case", "open").stdout == command("case", "open", "--help").stdout != ""


def test_a_word_is_looked_for_in_everything(command):
    """Commands, facts and rules; a word that matches nothing is an error, as an unknown id is."""
    shown = command("help", "fencing").stdout
    assert "cluster.fencing_enabled" in shown and "article-2881341.fencing-enabled" in shown
    assert "article-2881341.fencing-enabled" in command("explain", "fencing").stdout
    assert command("explain", "DAG", "witness").returncode == 0
    assert [command(word, "blurb").returncode for word in ("help", "explain")] == [2, 2]


def test_the_manual_page_is_current_and_names_every_command(command):
    """`docs/supportable.1` is what `supportable help --man` prints."""
    page = PAGE.read_text()

    assert page == command("help", "--man").stdout
    assert [path for path in every_command() if f"\\fBsupportable {' '.join(path)}\\fR\n".replace("-", r"\-") not in page] == []


def test_the_manual_page_is_read_without_a_warning():
    """groff formats it without warnings."""
    done = subprocess.run([program("groff"), "-man", "-Tutf8", "-ww", str(PAGE)], capture_output=True, text=True, timeout=60)

    assert done.stderr == "" and "Check a deployment against" in done.stdout
