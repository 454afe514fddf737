"""`doctor` lists the extras, and offers only installations that can work."""

import re
import sys
import tomllib
from pathlib import Path

import pytest

from supportable.cli.doctor import _describe_extras
from supportable.files.installation import install_command

FOR_CONTRIBUTORS = {"test", "dev", "release", "bench"}


def describe_extras() -> dict[str, str]:
    """Return the lines of each extra."""
    return dict(re.findall(r"(?m)^  (\w+): (.*(?:\n    .*)*)", "\n".join(_describe_extras())))


def test_every_extra_for_users_is_listed():
    project = tomllib.loads((Path(__file__).parents[2] / "pyproject.toml").read_text())["project"]

    assert set(describe_extras()) == set(project["optional-dependencies"]) - FOR_CONTRIBUTORS


@pytest.mark.parametrize(
    ("module", "lacking"),
    [("openpyxl", {"fleet", "serve", "team"}), ("olefile", {"outlook", "team"}), ("authlib", {"team"}), ("protego", {"fetch"})],
)
def test_a_missing_library_is_named_under_each_extra_that_has_it(module, lacking, monkeypatch):
    monkeypatch.setitem(sys.modules, module, None)
    extras = describe_extras()

    assert {name for name, lines in extras.items() if module in lines} == {*lacking, "all"}
    assert all(extras[name].startswith("not installed") and install_command(name) in extras[name] for name in lacking)


def test_python_3_15_gets_no_command_that_installs_onnxruntime(monkeypatch):
    monkeypatch.setitem(sys.modules, "onnxruntime", None)
    monkeypatch.setattr(sys, "version_info", (3, 15, 0))
    extras = describe_extras()

    for name in ("vectors", "all"):
        assert "pip" not in extras[name] and "Python 3.14" in extras[name]
