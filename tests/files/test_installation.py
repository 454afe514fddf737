"""The hint for an extra fits the way this copy was installed."""

import sys
import sysconfig

import pytest

from supportable.files import installation
from supportable.files.installation import install_command, install_hint


def test_an_environment_of_uv_gets_a_command_that_needs_no_pip(monkeypatch, tmp_path):
    (tmp_path / "pyvenv.cfg").write_text("home = bin\nuv = 0.9.0\n")
    monkeypatch.setattr(sys, "prefix", str(tmp_path))
    monkeypatch.setitem(sys.modules, "pip", None)
    command = install_command("fleet")

    assert command.startswith("uv pip install --python ") and "duckdb" in command and "supportable[" not in command
    assert install_hint("fleet") == f"run `{command}`"


def test_an_installed_copy_never_asks_an_index_for_this_project(monkeypatch, tmp_path):
    """The name may be anybody's there. A wheel and a git address leave no checkout, so the command lists the libraries."""
    monkeypatch.setattr(installation, "_ROOT", tmp_path)
    command = install_command("team")

    assert " -m pip install " in command and "duckdb" in command and "olefile" in command and "supportable[" not in command


@pytest.mark.parametrize("extra", ["vectors", "all"])
def test_an_extra_without_a_build_names_the_python_that_it_needs(extra, monkeypatch):
    monkeypatch.setattr(sys, "version_info", (3, 14, 8))
    assert install_hint(extra) == f"run `{install_command(extra)}`"

    monkeypatch.setattr(sys, "version_info", (3, 15, 0))
    assert "Python 3.14" in install_hint(extra) and "pip" not in install_hint(extra)
    assert install_hint("team") == f"run `{install_command('team')}`"


@pytest.mark.parametrize("obstacle", ["managed", "no pip"])
def test_a_python_that_pip_cannot_change_gets_a_virtual_environment(obstacle, monkeypatch, tmp_path):
    """The single file often runs on a distribution's own Python."""
    monkeypatch.setattr(sys, "prefix", str(tmp_path))
    monkeypatch.setattr(sys, "base_prefix", str(tmp_path))
    monkeypatch.setattr(sysconfig, "get_path", lambda _: str(tmp_path))
    assert "pip install" in install_hint("fleet")

    if obstacle == "managed":
        (tmp_path / "EXTERNALLY-MANAGED").touch()
    else:
        monkeypatch.setitem(sys.modules, "pip", None)
    assert "-m venv" in install_hint("fleet") and "pip install" not in install_hint("fleet")
