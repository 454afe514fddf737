"""A vendor's own date outlasts `policy update --dates`, also one that ran before the correction."""

import json
from functools import partial
from pathlib import Path

import pytest

from installed_later import read_as_installed_later
from supportable import Advisor
from supportable.authoring.dates.commands import merge_source, unused_dates
from supportable.authoring.dates.merging import DifferenceKind
from supportable.authoring.dates.source import read_source
from supportable.policy.folders.date_overrides import read_overrides
from supportable.policy.folders.entry_files import ReleaseFile, end_of
from supportable.policy.folders.installed_dates import apply_corrections, serialise_updates
from supportable.policy.folders.pack_files import SHIPPED

DAY = "2027-01-05"
INSTALLED = Path(__file__).parents[2] / "inputs" / "dates-installed-by-0c9d3b25.json"
"""It has endoflife.date's ends for Ubuntu, and an invented Ubuntu 28.04."""
CORRECTED = {("22.04", "support"): "2027-06-01", ("26.04", "support"): "2031-05-29", ("18.04", "extended"): "2028-04-26"}


@pytest.fixture
def source(tmp_path):
    """A reply of endoflife.date that still has the earlier ends."""
    keys = ("name", "releaseDate", "eolFrom", "eoesFrom")
    rows = [
        ("26.04", "2026-04-23", "2031-04-30", "2036-04-30"),
        ("22.04", "2022-04-21", "2027-04-01", "2032-04-09"),
        ("18.04", "2018-04-26", "2023-05-31", "2028-04-01"),
    ]
    releases = [dict(zip(keys, row, strict=True), label=row[0], isEol=row[2] < DAY, isEoes=False) for row in rows]
    reply = {"generated_at": f"{DAY}T01:00:00+00:00", "result": [{"name": "ubuntu", "releases": releases}]}
    (tmp_path / "reply.json").write_text(json.dumps(reply))
    return str(tmp_path / "reply.json")


@pytest.mark.parametrize(("day", "group"), [("2027-01-01", "fine"), ("2027-04-02", "ends-soon")])
def test_ubuntu_22_04_lasts_until_june(day, group):
    answer = Advisor().ask("Pacemaker on Ubuntu 22.04, 3 nodes", as_of=day).answer
    assert (answer.status, answer.group, answer.until) == ("supported", group, "2027-06-01")


@pytest.mark.parametrize("file", [None, INSTALLED], ids=["first update", "after 0c9d3b25"])
def test_an_update_keeps_and_lists_the_corrections(source, file):
    installed = apply_corrections(read_as_installed_later(file))
    update = merge_source(read_source(source), [SHIPPED / "canonical-ubuntu-lifecycle"], installed, today=DAY, confirmed=False)
    (replacement,) = update.replacements
    entries = {entry["row"]: entry for entry in ReleaseFile(replacement.texts[replacement.file]).entries}
    kept = {difference.override for difference in update.differences if difference.kind is DifferenceKind.OVERRIDDEN}

    assert {(row, end): end_of(entries[row], end) for row, end in CORRECTED} == CORRECTED
    assert kept == {override for override in read_overrides() if override.product == "ubuntu"}
    assert ("28.04" in entries) == (file is not None)


def test_dates_for_another_version_of_the_file_are_used_only_if_they_are_newer(tmp_path):
    (tmp_path / "later.json").write_text(serialise_updates(read_as_installed_later(INSTALLED)))

    assert unused_dates(tmp_path / "later.json", ()) == ""
    assert "canonical-ubuntu-lifecycle" in unused_dates(INSTALLED, ())


@pytest.mark.system("uses installed dates, which compiles all packs again")
def test_dates_installed_before_a_correction_stay_in_use_and_get_it(process, tmp_path):
    with_mysql = read_as_installed_later(INSTALLED.with_name("dates-installed-by-32a89f70.json"))
    (tmp_path / "dates.json").write_text(serialise_updates((*read_as_installed_later(INSTALLED), *with_mysql)))
    run = partial(process, SUPPORTABLE_DATES=str(tmp_path / "dates.json"), SUPPORTABLE_CACHE=str(tmp_path / "cache"))
    for release, end in (("22.04", "1 June 2027"), ("28.04", "1 December 2038")):
        (tmp_path / "a.yaml").write_text(f"os: Ubuntu {release}\nnodes: 3\n")
        text = " ".join(run("check", tmp_path / "a.yaml", "--as-of", DAY).stdout.split())
        assert f"until {end}" in text and "installed from endoflife.date" in text

    (tmp_path / "a.yaml").write_text("application: MySQL 9.7\ntopology: InnoDB Cluster\nos: Oracle Linux 9\nnodes: 3\n")
    text = run("plan", tmp_path / "a.yaml", "--as-of", "2027-01-02", "--want", "application=MySQL 26.10").stdout
    assert "1. Upgrade to MySQL 26.10" in text and "26.7" not in text
