"""The dates that a released commit installed stay in use."""

import shutil
from pathlib import Path

import pytest

INSTALLED = Path(__file__).parent / "75946d48" / "installed-dates.json"


@pytest.mark.system("uses installed dates, which compiles all packs again")
def test_an_installed_release_keeps_its_end(process, tmp_path):
    (tmp_path / "a.yaml").write_text("workload: PostgreSQL 39\nnodes: 1\n")
    variables = {"SUPPORTABLE_DATES": shutil.copy(INSTALLED, tmp_path), "SUPPORTABLE_CACHE": str(tmp_path / "cache")}

    done = process("check", tmp_path / "a.yaml", "--as-of", "2027-01-02", "--known", "2027-01-02", **variables)

    assert "13 November 2041" in " ".join(done.stdout.split()), done.stdout + done.stderr
