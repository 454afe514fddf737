"""The docs match the program: their examples are its output, and they name all its commands, formats and operators."""

import re
import runpy
import sys
from pathlib import Path

import pytest
import time_machine

from doc_examples import blocks, saved_files
from supportable.evidence.readers import READERS, open_reader
from supportable.facts.conditions import OPERATORS
from supportable.policy.engine.clauses import CONFIDENCES, KINDS
from supportable.policy.parsing.parse_conditions import _FORMS

ROOT = Path(__file__).parents[1]


def test_the_readme_names_the_commands_and_the_makefile_has_them():
    """The demo and the test commands are on the README's first screen, and CI runs the tests."""
    top = "\n".join((ROOT / "README.md").read_text().splitlines()[:45])

    for target in ("demo", "test", "test-system", "test-cheap", "test-slow"):
        assert re.search(f"make {target}[ `]", top)
        assert f"\n{target}:" in (ROOT / "Makefile").read_text()
    assert re.findall(r"(?m)^run_timed make (.+)", (ROOT / ".ci" / "run").read_text()) == ["test", "test-cheap", "test-slow"]


def test_the_tutorial_shows_the_file_that_it_checks():
    """Its deployment file is `examples/web.yaml`."""
    assert (ROOT / "examples" / "web.yaml").read_text() in (ROOT / "docs" / "guide/tutorial.md").read_text()


def test_the_readme_shows_the_file_that_it_checks():
    """Its deployment file is `examples/orders.yaml`."""
    assert (ROOT / "examples" / "orders.yaml").read_text() == saved_files(ROOT / "README.md")["orders.yaml"]


def test_the_readmes_library_example_prints_what_its_comment_says(monkeypatch, capsys):
    (code,) = (text for language, text in blocks(ROOT / "README.md") if language == "python")
    monkeypatch.chdir(ROOT / "examples")

    with time_machine.travel("2027-01-02 12:00"):
        exec(code, {})

    result, headline = capsys.readouterr().out.splitlines()
    assert f"# {result}\n" in code
    assert headline.startswith("Supported by Microsoft until 12 October 2027")


@pytest.mark.parametrize("missing", ["venv", "ensurepip"])
def test_make_says_what_to_install_if_python_has_no_venv(missing, monkeypatch):
    monkeypatch.setitem(sys.modules, missing, None)

    with pytest.raises(SystemExit, match=r"sudo apt install python3\.\d+-venv"):
        runpy.run_path(str(ROOT / ".ci" / "check_python.py"))


def test_the_language_page_names_every_form_operator_kind_and_confidence():
    """Everything that the parser accepts is in `docs/packs/language.md`."""
    page = (ROOT / "docs" / "packs/language.md").read_text()

    words = [*_FORMS, *OPERATORS, "is", "is_not", "one_of", "none_of", "present", *KINDS, *CONFIDENCES]
    assert [word for word in words if f"`{word}" not in page and f"{word}:" not in page] == []


def test_every_reader_is_registered_and_listed_by_doctor(command):
    """Each module in `READERS` has a reader, and `doctor` lists it; no reader module is left out."""
    shown = command("doctor").stdout
    modules = {
        path.stem for path in (ROOT / "src" / "supportable" / "evidence" / "readers").rglob("*.py") if "\nREADER = " in path.read_text()
    }

    assert modules == set(READERS)
    assert [module for module in READERS if open_reader(module).READER.name not in shown] == []


def test_every_public_name_can_be_imported():
    """Each name in `supportable.__all__` is available through `from supportable import NAME`."""
    import supportable

    assert [name for name in supportable.__all__ if getattr(supportable, name, None) is None] == []
    assert sorted(supportable._HOMES) == sorted(supportable.__all__)
