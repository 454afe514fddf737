"""`make quick` chooses its tests by the table in tests/README.md."""

import importlib
import subprocess
from pathlib import Path

import pytest

from prerequisites import program

pytestmark = pytest.mark.quick

ROOT = Path(__file__).parents[1]
SOURCE = ROOT / "src" / "supportable"


@pytest.fixture
def quick(monkeypatch):
    monkeypatch.syspath_prepend(ROOT / ".ci")
    return importlib.import_module("quick")


def test_every_package_has_a_row(quick):
    packages = {f"{file.parent.name}/" for file in SOURCE.glob("*/__init__.py")} | {"packs/"}

    assert len(packages) > 25
    assert packages - set(quick.read_table()) == set()


def test_every_path_in_the_table_exists(quick):
    """A sweep is named as for `make sweep SWEEP=...`."""
    table = quick.read_table()
    tests = {path for row in table.values() for path in row.tests}
    sweeps = {name if "/" in name else f"tests/sweeps/test_{name}.py" for row in table.values() for name in row.sweeps}

    assert all(row.tests for row in table.values()) and sweeps
    assert [path for path in table if not (SOURCE / path).exists() and not (ROOT / path).exists()] == []
    assert [path for path in tests | sweeps if not any(ROOT.glob(path))] == []


def test_a_workbook_change_runs_the_system_tests_of_the_statement(quick):
    """The file has only system tests, so any `-m "not system"` would skip it. The closest row counts, not that of `fleet/`."""
    doctests, files = quick.choose_runs(["src/supportable/fleet/output/workbook.py"])

    assert "tests/fleet/test_statement.py" in files and "-m" not in files
    assert doctests[:3] == ["-m", "not system", "src/supportable/fleet/output"] and "tests/fleet" not in doctests


def test_a_changed_test_runs_whole_and_once(quick):
    folders, files = quick.choose_runs(["src/supportable/search/ranking.py", "tests/search/test_search.py"])

    assert folders == ["-m", "not system", "src/supportable/search", "tests/search", "--ignore=tests/search/test_search.py"]
    assert files == ["tests/search/test_search.py"]


def test_a_deleted_file_is_not_passed_to_pytest(quick):
    assert quick.choose_runs(["src/supportable/search/gone/a.py"]) == [["-m", "not system", "tests/search"]]
    assert quick.choose_runs(["tests/test_gone.py"]) == [quick.QUICK_SET]


@pytest.mark.parametrize("changed", [[], ["Makefile"], ["tests/support/shipped.py"]])
def test_without_a_row_the_quick_set_runs(quick, changed):
    assert quick.choose_runs(changed) == [["-m", "quick and not system"]]


def test_a_failure_fails_the_command_but_a_folder_without_tests_does_not(quick, monkeypatch, capsys):
    monkeypatch.setattr(quick, "list_changed_files", lambda: ["src/supportable/plan/make.py", "tests/test_quick.py"])
    for codes, expected in (([5, 0], 0), ([1, 0], 1), ([0, 2], 1)):
        monkeypatch.setattr(subprocess, "call", lambda *_, codes=codes, **__: codes.pop(0))
        assert quick.main([]) == expected

    printed = capsys.readouterr().out
    assert "tests/plan" in printed and "make sweep SWEEP='stacks " in printed


@pytest.mark.system("needs git")
def test_committed_edited_moved_and_new_files_have_changed(quick, tmp_path, monkeypatch):
    """Later commits of main are not the branch's changes."""

    def git(*words):
        subprocess.run([program("git"), "-c", "user.name=T", "-c", "user.email=t@example.com", *words], cwd=tmp_path, check=True)

    def commit(*names):
        for name in names:
            (tmp_path / name).write_text(name)
        git("add", ".")
        git("commit", "-qm", "Add files")

    monkeypatch.setattr(quick, "ROOT", tmp_path)
    assert quick.list_changed_files() == []

    git("init", "-qb", "main")
    commit("same", "edited", "moved")
    git("branch", "work")
    commit("later")
    git("switch", "-q", "work")
    commit("committed")
    git("mv", "moved", "arrived")
    for name in ("edited", "new ü"):
        (tmp_path / name).write_text("changed")
    assert quick.list_changed_files() == ["arrived", "committed", "edited", "moved", "new ü"]
