"""What pasting does to the facts of every format, as recorded in `wrappings.md`; `UPDATE_GOLDEN=1` regenerates that."""

import os
from pathlib import Path

import pytest

from supportable.evidence.readers import READERS, open_reader
from wrappings import CUTS, WRAPPINGS, WRITTEN, outcomes, table

pytestmark = pytest.mark.system("a sweep")

RECORD = Path(__file__).with_name("wrappings.md")


@pytest.fixture(scope="module")
def found() -> dict[str, dict[str, str]]:
    return outcomes()


@pytest.fixture(scope="module")
def documents() -> dict[str, dict[str, str]]:
    return outcomes(documents=True)


def test_every_format_is_in_the_table(found, documents):
    """Every reader of program output appears in the tables."""
    readers = {open_reader(module).READER.name for module in READERS if module not in WRITTEN}

    assert all({*found[wrapping], *documents[wrapping]} == readers for wrapping in WRAPPINGS)


def test_only_truncation_removes_facts(found, documents):
    """No wrapping loses a fact of any format, and truncation never gives a wrong one."""
    for wrapping in WRAPPINGS:
        states = {*found[wrapping].values(), *documents[wrapping].values()}
        assert "false" not in states if wrapping in CUTS else states == {"same"}, wrapping


def test_the_record_matches_the_readers(found, documents):
    """The tables count the worst sample of each format. A missing line may cost more facts, if the rest no longer shows a complete list."""
    tables = f"{table(found)}\n\nXML and JSON documents:\n\n{table(documents, others='all other changes')}\n"
    if os.environ.get("UPDATE_GOLDEN"):
        RECORD.write_text(tables)

    assert RECORD.read_text() == tables


def test_nearly_all_wrapped_texts_give_the_same_facts_and_none_gives_more(found):
    """At least 95% give the same facts, apart from those on a truncated line, and none gives a wrong fact."""
    every = [state for row in found.values() for state in row.values()]
    untruncated = [state for wrapping, row in found.items() if wrapping not in CUTS for state in row.values()]

    assert [(wrapping, name) for wrapping, row in found.items() for name, state in row.items() if state == "false"] == []
    assert untruncated.count("same") >= 0.99 * len(untruncated)
    assert every.count("same") + every.count("rest") >= 0.95 * len(every)
