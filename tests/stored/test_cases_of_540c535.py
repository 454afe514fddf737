"""The store (schema 2) and the exported case (version 2) from commit 540c535 are read completely and can be extended."""

import json
import shutil
from pathlib import Path

import pytest

from supportable.cli import main

MADE = Path(__file__).parent / "540c535"


@pytest.fixture
def case(tmp_path, monkeypatch, capsys):
    """Run a `case` command that must succeed in a copy of the stored files, and return what it prints."""
    monkeypatch.chdir(shutil.copytree(MADE, tmp_path / "stored"))

    def run(line: str) -> str:
        assert main(["case", *line.split()]) == 0
        return capsys.readouterr().out

    return run


def assert_case_intact(case, name: str, store: str) -> None:
    """Assert that a case has all its events, its file and the same state, accepts another entry, and matches its old receipt."""
    then = json.loads((MADE / "answers" / f"{name}.json").read_text())
    now = json.loads(case(f"show {name} --store {store} --format json"))
    # The next step is advice, and no part of what was stored.
    del then["case"]["next_step"]

    assert now["events"] == then["events"]
    assert {key: now["case"][key] for key in then["case"]} == then["case"]
    assert "volume F: offline" in Path("out", case(f"files {name} --store {store} -o out").strip()).read_text()
    case(f"record {name} note still there --store {store}")
    receipt = "{number}:{digest}".format(**then["case"]["receipt"])
    assert "were removed" in case(f"verify {name} --store {store} --receipt {receipt}")


@pytest.mark.parametrize("name", ["mail", "files"])
def test_the_store_is_read_completely_and_remains_usable(case, name):
    """Each case is listed and unchanged, including its corrections and erasures."""
    assert f"{name}  " in case("list --open --store cases.sqlite")
    assert_case_intact(case, name, "cases.sqlite")


def test_the_exported_case_is_imported_completely(case):
    """It is imported into an empty store without loss, and exported again with the same bytes."""
    case("import files.jsonl --store new.sqlite")

    assert case("export files --store new.sqlite") == Path("files.jsonl").read_text(encoding="utf-8")
    assert_case_intact(case, "files", "new.sqlite")
