"""Fixtures that run the command in-process, because a case test runs many commands."""

import shlex
import shutil
import time
from pathlib import Path
from subprocess import CompletedProcess

import pytest

from supportable.cli import main


@pytest.fixture
def typed(tmp_path, capsys):
    """Return a function that runs a `supportable` command line in the test's folder, with a store in that folder."""

    def run(line: str) -> CompletedProcess[str]:
        code = main(shlex.split(line))
        return CompletedProcess(line, code, *capsys.readouterr())

    with pytest.MonkeyPatch.context() as patch:
        patch.chdir(tmp_path)
        for name in ("SUPPORTABLE_CONFIG", "SUPPORTABLE_PERSON", "USER", "LOGNAME", "USERNAME"):
            patch.setenv(name, "")
        patch.setenv("SUPPORTABLE_STORE", str(tmp_path / "cases.sqlite"))
        patch.setenv("COLUMNS", "100")
        patch.setenv("TZ", "UTC")
        time.tzset()
        yield run
    time.tzset()


@pytest.fixture
def systems(tmp_path):
    """Copy the systems of `tests/inputs/kb810986` into the test's folder."""
    shutil.copytree(Path(__file__).parents[1] / "inputs" / "kb810986", tmp_path, dirs_exist_ok=True)
