"""endoflife.date moved Debian's ends to other columns. The replies here are reconstructed; no live one was seen."""

import json
from pathlib import Path

import pytest
import yaml

from installed_later import read_as_installed_later
from prerequisites import INPUTS
from supportable.authoring.dates.commands import merge_source
from supportable.authoring.dates.source import read_source
from supportable.policy.folders.entry_files import ReleaseFile, end_of
from supportable.policy.folders.installed_dates import apply_corrections
from supportable.policy.folders.pack_files import SHIPPED

DAY = "2027-01-05"
RIGHT = {"13": ("2028-08-09", "2030-06-30"), "12": ("2026-07-12", "2028-06-30"), "11": ("2024-08-14", "2026-08-31")}
LAYOUTS = {"three columns": {"eoas": "eoas", "eol": "eol", "eoes": "eoes"}, "two columns": {"eol": "eoas", "eoes": "eol"}}
SHIFTED = Path(__file__).parents[2] / "stored/6d637e06/installed-dates.json"


def write_source(folder, layout, form):
    reply = json.loads((INPUTS / "debian-three-columns.json").read_text())
    keys = {
        "api": {"name": "name", "eoas": "eoasFrom", "eol": "eolFrom", "eoes": "eoesFrom"},
        "old api": {"name": "cycle", "eoas": "support", "eol": "eol", "eoes": "extendedSupport"},
        "file": {"name": "releaseCycle", "eoas": "eoas", "eol": "eol", "eoes": "eoes"},
    }[form]
    releases = []
    for release in reply["result"]["releases"]:
        ends = {keys[column]: release[f"{source}From"] for column, source in LAYOUTS[layout].items()}
        releases.append({keys["name"]: release["name"], "releaseDate": release["releaseDate"], **ends})
    reply["result"]["releases"] = releases
    reply["generated_at"] = f"{DAY}T03:00:00+00:00"
    front = yaml.safe_dump({"permalink": "/debian", "releases": releases})
    file = folder / ("debian.md" if form == "file" else "debian.json")
    file.write_text({"api": json.dumps(reply), "old api": json.dumps(releases), "file": f"---\n{front}---\n"}[form], "utf-16")
    return str(file)


def ends_in(text):
    return {entry["row"]: (end_of(entry, "support"), end_of(entry, "extended")) for entry in ReleaseFile(text).entries}


@pytest.mark.parametrize("layout", LAYOUTS)
@pytest.mark.parametrize("installed", [None, SHIFTED], ids=["first update", "after shifted dates"])
def test_an_update_gives_the_right_dates_without_a_question(tmp_path, layout, installed):
    data = read_source(write_source(tmp_path, layout, "api"))
    in_use = apply_corrections(read_as_installed_later(installed))
    update = merge_source(data, [SHIPPED / "debian-lifecycle"], in_use, today=DAY, confirmed=False)
    (replacement,) = update.replacements

    assert RIGHT.items() <= ends_in(replacement.texts[replacement.file]).items()
    assert len(update.differences) == (6 if installed else 1)


@pytest.mark.parametrize("layout", LAYOUTS)
@pytest.mark.parametrize("form", ["api", "old api", "file"])
def test_an_import_gives_the_same_dates(command, tmp_path, layout, form):
    done = command("policy", "import-dates", write_source(tmp_path, layout, form), "--published", DAY, "-o", tmp_path / "pack")

    assert done.returncode == 0, done.stderr
    assert ends_in((tmp_path / "pack/vocabulary/debian-releases.yaml").read_text()) == RIGHT
