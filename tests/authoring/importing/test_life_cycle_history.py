"""The history of a life-cycle file: when each date was first published, and detecting changed dates."""

import pytest

from authoring.sources.test_freshness import git
from shipped import shipped_packs
from supportable import Advisor
from supportable.authoring.commands.imports import import_dates
from supportable.authoring.commands.maintenance import compare_documents
from supportable.authoring.commands.packs import run_examples
from supportable.authoring.importing.life_cycle_packs import MADE_BY
from supportable.facts.dates import add_days
from supportable.policy.folders.pack_files import SHIPPED
from supportable.policy.packs import load_pack

FIRST = """\
---
permalink: /rhel
releases:
  - {releaseCycle: "RHEL 7", release: 2014-06-10, support: 2024-06-30}
  - {releaseCycle: "RHEL 8", release: 2019-05-07, eol: 2028-05-31}
---
"""
NOW = """\
---
permalink: /rhel
releases:
  - {releaseCycle: "8", releaseDate: 2019-05-07, eol: 2029-05-31, latest: "8.9", latestReleaseDate: 2023-11-14}
  - {releaseCycle: "7", releaseDate: 2014-06-10, eol: 2024-06-30, eoes: 2029-05-31}
---
Prose.
"""
TODAY = "2026-01-01"


@pytest.fixture
def file(tmp_path):
    """Return a product file with two versions in its git history, the first under another name."""
    clone = tmp_path / "clones" / "endoflife.date"
    (clone / "products").mkdir(parents=True)
    git(clone, "init", "-q", "-b", "main")
    (clone / "redhat.md").write_text(FIRST)
    git(clone, "add", ".")
    git(clone, "commit", "-qm", "one", day="2020-01-02")
    git(clone, "mv", "redhat.md", "products/rhel.md")
    git(clone, "commit", "-qm", "two", day="2021-02-03")
    (clone / "products" / "rhel.md").write_text(NOW)
    git(clone, "commit", "-qam", "three", day="2023-04-05")
    return clone / "products" / "rhel.md"


def published(folder):
    """Return the publication date of each end-of-support date in a pack, by table and row."""
    rows = [(table.id.partition(".")[2], row) for table in load_pack(folder).matrices for row in table.rows if row.dates.until]
    return {(table, row.id): row.dates.published for table, row in rows if table in ("releases", "additions")}


@pytest.mark.system("needs git")
def test_an_end_date_is_known_from_the_oldest_commit_that_has_it(file, tmp_path):
    """Renamed files, keys and releases are followed. A date in no commit is known from today, and every mutant is detected."""
    message = import_dates([file], tmp_path / "pack", TODAY)

    assert "oldest commit that contains it: 2020-01-02 to 2023-04-05" in message
    assert published(tmp_path / "pack") == {
        ("releases", "7"): "2020-01-02",
        ("releases", "8"): "2023-04-05",
        ("additions", "7"): "2023-04-05",
    }
    assert run_examples(load_pack(tmp_path / "pack"), mutate=True).survivors == ()

    file.write_text(NOW.replace("eol: 2029-05-31", "eol: 2030-05-31"))
    import_dates([file], tmp_path / "pack", TODAY)
    assert published(tmp_path / "pack")["releases", "8"] == TODAY
    import_dates([file], tmp_path / "pack", TODAY, "2019-01-01")
    assert set(published(tmp_path / "pack").values()) == {None}, "a day that is named goes before the history"


@pytest.mark.system("needs git")
def test_a_shallow_history_is_reported(file, tmp_path):
    """The report warns that the publication dates, which are those of the clone's oldest commit, may be too late."""
    git(tmp_path, "clone", "-q", "--depth", "1", f"file://{file.parents[1]}", "shallow")

    assert "may be too late" in import_dates([tmp_path / "shallow" / "products" / "rhel.md"], tmp_path / "pack", TODAY)
    assert set(published(tmp_path / "pack").values()) == {"2023-04-05"}


def test_no_imported_row_applies_before_its_publication_date():
    """In every built-in imported table, each end date has a publication date, before which no row states it."""
    imported = [pack for pack in shipped_packs() if (SHIPPED / pack.id / "pack.yaml").read_text().startswith(MADE_BY)]
    tables = [matrix for pack in imported for matrix in pack.matrices if matrix.id.endswith(".releases")]

    assert len(tables) >= 9
    for table in tables:
        for row in table.rows:
            if row.imported and row.dates.published is None:
                # `policy update --dates` adds a release without one; see `ProductMerge._add`.
                continue
            assert row.dates.published is not None, (table.id, row.id)
            before = table.on(row.dates.until or TODAY, add_days(row.dates.published, -1))
            assert (row.cells, row.dates.until) not in [(old.cells, old.dates.until) for old in before.rows], (table.id, row.id)


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    ("question", "day", "words"),
    [
        ("RHEL 7.9 Pacemaker cluster", "2025-11-01", "ended on 30 June 2024"),
        ("SQL Server 2012 FCI on Windows Server 2012 R2", "2023-01-01", "ended on 12 July 2022"),
        ("SLES 12 SP5 Pacemaker cluster", "2025-01-01", "ended on 31 October 2024"),
    ],
)
def test_an_answer_for_a_past_date_uses_the_end_date_published_by_then(question, day, words):
    """Later revisions of the same file do not hide an end-of-support date that was already published."""
    assert words in Advisor().ask(question, as_of=day, known=day).answer.headline


@pytest.mark.system("needs git")
@pytest.mark.parametrize(
    ("old", "new", "difference"),
    [
        ("eol: 2024-06-30", "eol: 2023-06-30", ["- release 7: eoes 2029-05-31, eol 2024", "+ release 7: eoes 2029-05-31, eol 2023"]),
        (", eoes: 2029-05-31", "", ["- release 7: eoes", "+ release 7: eol"]),
        ("releases:\n", 'releases:\n  - {releaseCycle: "9", eol: false}\n', ["+ release 9: eol false"]),
        ('"8.9", latestReleaseDate: 2023-11-14', '"8.10", latestReleaseDate: 2024-05-22', []),
    ],
)
def test_a_changed_life_cycle_date_is_a_change_and_a_new_patch_is_not(file, tmp_path, old, new, difference):
    """The diff shows the release's dates before and after the change."""
    import_dates([file], tmp_path / "pack", TODAY)
    file.write_text(NOW.replace(old, new))
    git(file.parent, "commit", "-qam", "four", day="2026-02-03")
    (document,) = compare_documents([str(tmp_path / "pack")], (), tmp_path / "clones").compared

    assert document.state == ("changed" if difference else "unchanged")
    assert [line[: len(start)] for line, start in zip(document.lines, difference, strict=True)] == difference


@pytest.mark.system("needs git")
def test_dates_that_could_not_be_compared_are_not_called_unchanged(file, tmp_path):
    """A life cycle has no quotations, so it cannot be compared without the cited commit."""
    import_dates([file], tmp_path / "pack", TODAY, revision="commit 0123456789ab")

    assert [document.state for document in compare_documents([str(tmp_path / "pack")], (), tmp_path / "clones").compared] == [
        "not compared"
    ]
