"""Display settings: the user's file, `--color` and the width. None of them changes an answer."""

import re

import pytest

from supportable.errors import UsageError
from supportable.files.settings import Settings, settings_of


def test_the_file_sets_display_options_and_the_case_store(command, tmp_path):
    """Options and the environment override the file."""
    file, store = tmp_path / "config.toml", tmp_path / "ours.sqlite"
    file.write_text(f'color = "always"\nwidth = 120\nfull = true\nstore = "{store}"\n')
    environment = {"SUPPORTABLE_CONFIG": str(file), "COLUMNS": ""}
    full = command("ask", "RHEL 9 cluster without fencing", **environment).stdout

    assert "\x1b[" in full and 100 < max(len(re.sub(r"\x1b\[[0-9;]*m", "", line)) for line in full.splitlines()) <= 120
    assert "\x1b[" not in command("ask", "RHEL 9 cluster", "--color", "never", **environment).stdout
    assert "\x1b[" not in command("ask", "RHEL 9 cluster", NO_COLOR="1", **environment).stdout
    assert str(store) in command("case", "list", **environment).stdout


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ('as_of = "2026-01-01"', "`as_of` is not a setting"),
        ('packs = ["ours"]', "`packs` is not a setting"),
        ('colour = "never"', "did you mean `color`"),
        ('color = "blue"', "`blue` is not a value of `color`"),
        ('width = "wide"', "`width` must be a whole number"),
        ("width = 7", "`7` is not a valid width"),
        ("color = never", "not valid TOML"),
    ],
)
def test_an_invalid_setting_is_reported(text, message):
    """Dates, documents and packs are refused too, so that the same command gives everyone the same answer."""
    with pytest.raises(UsageError) as caught:
        settings_of(text, "config.toml")

    assert message in str(caught.value) and "config.toml" in str(caught.value)


def test_without_a_file_nothing_changes():
    """An empty file gives the defaults."""
    assert settings_of("", "config.toml") == Settings()
