"""The updater and the importer mark short-term releases, and dates that were installed before the mark keep their effect."""

import json
from pathlib import Path

import pytest

from installed_later import read_as_installed_later
from supportable.authoring.dates.commands import merge_source
from supportable.authoring.dates.merging import DifferenceKind
from supportable.authoring.dates.source import read_source
from supportable.authoring.importing.life_cycle_files import read_tree
from supportable.authoring.importing.life_cycle_tables import release_entries
from supportable.authoring.importing.life_cycles import parse_life_cycle
from supportable.files.yaml_checks import Problems
from supportable.policy.folders.entry_files import ReleaseFile
from supportable.policy.folders.installed_dates import apply_corrections
from supportable.policy.folders.pack_files import SHIPPED

DAY = "2027-01-02"
INSTALLED = Path(__file__).parents[2] / "inputs" / "dates-installed-by-32a89f70.json"
"""It has invented dates for MySQL 26.7, which has ended, and 26.10."""
RELEASES = [
    ("37.4", "2026-12-20", None, {"ltsFrom": "2027-06-01"}),
    ("36.10", "2026-12-10", None, {}),
    ("36.7", "2026-11-10", "2026-12-10", {}),
    ("36.4", "2026-10-10", None, {"isLts": True}),
    ("9.6", "2026-01-20", "2026-04-21", {"isLts": True}),
    ("9.5", "2025-10-21", "2026-01-20", {}),
    ("5.7", "2015-10-09", "2023-10-31", {}),
]


@pytest.fixture
def reply(tmp_path):
    releases = [{"name": name, "releaseDate": out, "eolFrom": end, "isLts": False, **more} for name, out, end, more in RELEASES]
    file = tmp_path / "reply.json"
    file.write_text(json.dumps({"generated_at": f"{DAY}T01:00:00+00:00", "result": {"name": "mysql", "releases": releases}}))
    return file


def read_marks(text):
    return {entry["row"]: "short_term" in entry for entry in ReleaseFile(text).entries}


def test_an_update_sets_keeps_and_removes_the_mark(reply):
    """5.7 is older than the source's flag, and 9.4 is not in this reply."""
    update = merge_source(read_source(str(reply)), [SHIPPED / "oracle-lifecycle"], (), today=DAY, confirmed=False)
    [replacement] = update.replacements
    marks = read_marks(replacement.texts[replacement.file])

    assert [name for name in ("9.4", *(name for name, *_ in RELEASES)) if marks[name]] == ["9.4", "36.10", "36.7", "9.5"]
    assert [difference.release for difference in update.differences if difference.kind is DifferenceKind.NOW_LONG_TERM] == ["9.6"]


def test_an_import_sets_the_same_marks(reply):
    life_cycle = parse_life_cycle(read_tree(reply, Problems()), "mysql", Problems())
    marks = read_marks(release_entries(life_cycle, DAY))

    assert [name for name, is_marked in marks.items() if is_marked] == ["36.10", "36.7", "9.5"]


def test_dates_installed_before_the_mark_get_it_and_the_missing_releases():
    [replacement] = [each for each in apply_corrections(read_as_installed_later(INSTALLED)) if "mysql" in each.file]
    shipped = read_marks((SHIPPED / replacement.file).read_text())

    assert read_marks(replacement.texts[replacement.file]) == {**shipped, "26.7": True, "26.10": True}
