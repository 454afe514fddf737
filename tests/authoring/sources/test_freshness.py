"""Detecting changes to cited documents, using small repositories that the tests create."""

import json
import os
import subprocess

import pytest

from prerequisites import program
from supportable.authoring.sources.paragraphs import paragraphs, words_of

PAGE = """\
---
title: Support policy
ms.date: 01/02/2025
---
# Support policy

All nodes of a cluster run the **same release** of
the [operating system](https://vendor.example/systems).

A cluster has at most 16 nodes.

| System | Supported |
| --- | --- |
| RHEL 8 | yes |
"""
PACK = """\
pack: care
issuer: vendor
subject: Clusters
revision: "1"
tiers:
  - {id: full, label: supported, level: full, why: own words}
  - {id: none, label: not supported, level: unsupported, why: own words}
documents:
  - {id: policy, title: Policy, address: https://vendor.example/policy, revision: "2025-01-02", retrieved: "2025-01-03", confidence: full}
"""
CLAUSES = """\
document: policy
applies: {cluster.service: pacemaker}
clauses:
  - {id: policy.same, words: run the same release of the operating system, requires: {same: nodes.os.release}, REST}
  - {id: policy.size, words: at most 16 nodes, requires: {count: {nodes: {at_most: 16}}}, REST}
  - {id: policy.systems, words: "[the table]", requires: {every: {nodes: {in_matrix: systems}}}, REST}
""".replace("REST", "kind: requirement, says: a rule, section: A, caps: none")
TABLE = """\
matrix: systems
document: policy
section: A
words: "[the table]"
unlisted: unknown
unlisted_why: It does not say.
columns: [nodes.os.release]
rows:
  - {id: rhel-8, nodes.os.release: rhel-8}
"""


def git(folder, *arguments, day="2025-01-02"):
    """Run git in a test repository, with the given author and commit date."""
    git_path, stamp = program("git"), f"{day}T12:00:00Z"
    own = {"GIT_CONFIG_GLOBAL": os.devnull, "GIT_AUTHOR_DATE": stamp, "GIT_COMMITTER_DATE": stamp}
    names = ("-c", "user.name=t", "-c", "user.email=t@vendor.example", "-c", "protocol.file.allow=always")
    done = subprocess.run([git_path, *names, *map(str, arguments)], cwd=folder, env={**os.environ, **own}, capture_output=True, text=True)
    assert done.returncode == 0, done.stderr
    return done.stdout.strip()


@pytest.fixture
def vendor(tmp_path):
    """A repository with the page as it was cited, and a pack that cites it."""
    docs = tmp_path / "clones" / "docs"
    docs.mkdir(parents=True)
    git(docs, "init", "-q", "-b", "main")
    (docs / "policy.md").write_text(PAGE)
    git(docs, "add", ".")
    git(docs, "commit", "-qm", "one")
    commit = git(docs, "rev-parse", "HEAD")
    pack = tmp_path / "care"
    for name, text in (("pack.yaml", PACK), ("clauses/policy.yaml", CLAUSES), ("matrices/systems.yaml", TABLE)):
        (pack / name).parent.mkdir(parents=True, exist_ok=True)
        (pack / name).write_text(text)
    (pack / "upkeep.yaml").write_text(f"kept_in:\n  - {{document: policy, repository: vendor/docs, path: policy.md, commit: {commit}}}\n")
    return docs


def commit_edit(docs, old="", new="", day="2025-03-04"):
    """Commit a change to the page."""
    text = (docs / "policy.md").read_text()
    assert old in text
    (docs / "policy.md").write_text(text.replace(old, new, 1))
    git(docs, "commit", "-qam", "two", day=day)


@pytest.fixture
def run_freshness(command, vendor):
    """Return a function that runs `policy freshness` on the pack and gives the exit code, state, affected clauses and document."""

    def ask(sources=None):
        pack = vendor.parents[1] / "care"
        run = command("policy", "freshness", pack, "--sources", sources or vendor.parent, "--format", "json")
        assert run.stdout, run.stderr
        (document,) = json.loads(run.stdout)["documents"]
        return run.returncode, document["state"], [touched["clause"] for touched in document["clauses"]], document

    return ask


@pytest.mark.system("needs git")
def test_a_rewrapped_relinked_or_redated_text_is_unchanged(vendor, run_freshness):
    """Changes to front matter, line breaks, links and emphasis are ignored, and the exit code is 0."""
    assert run_freshness()[:3] == (0, "unchanged", [])
    commit_edit(vendor, "01/02/2025", "03/04/2025")
    commit_edit(
        vendor, "**same release** of\nthe [operating system](https://vendor.example/systems)", "same release of the *operating system*"
    )

    code, state, clauses, document = run_freshness()
    assert (code, state, clauses, document["difference"]) == (0, "unchanged", [], [])


@pytest.mark.system("needs git")
def test_a_changed_paragraph_names_its_clause_and_shows_the_difference(vendor, run_freshness, command):
    """Other clauses are not named, except one without a quotation, whose paragraph is unknown."""
    commit_edit(vendor, "at most 16 nodes", "at most 32 nodes")

    code, state, clauses, document = run_freshness()
    assert (code, state, clauses) == (10, "changed", ["policy.size", "policy.systems"])
    assert document["difference"] == ["- A cluster has at most 16 nodes.", "+ A cluster has at most 32 nodes."]
    text = command("policy", "freshness", vendor.parents[1] / "care", "--sources", vendor.parent).stdout
    assert "policy.size: its quotation was removed" in text and "+ A cluster has at most 32 nodes." in text


@pytest.mark.system("needs git")
def test_a_changed_row_names_the_clauses_that_read_a_table(vendor, run_freshness):
    """An additional release in the table does not affect the other clauses."""
    commit_edit(vendor, "| RHEL 8 | yes |", "| RHEL 8 | yes |\n| RHEL 9 | yes |")

    assert run_freshness()[:3] == (10, "changed", ["policy.systems"])


@pytest.mark.system("needs git")
def test_a_moved_document_is_reported_with_its_new_path(vendor, run_freshness):
    """The new path comes from the git history."""
    (vendor / "new").mkdir()
    git(vendor, "mv", "policy.md", "new/policy.md")
    git(vendor, "commit", "-qm", "two", day="2025-03-04")

    code, state, clauses, document = run_freshness()
    assert (code, state, len(clauses)) == (10, "gone", 3)
    assert document["note"] == "moved to new/policy.md"


@pytest.mark.system("needs git")
def test_a_clone_without_history_is_compared_by_the_quoted_words(vendor, run_freshness, tmp_path):
    """A shallow bare clone lacks the cited commit, so only the quotations are compared, and the report says so."""
    commit_edit(vendor, "at most 16 nodes", "at most 32 nodes")
    (tmp_path / "shallow").mkdir()
    git(tmp_path, "clone", "-q", "--bare", "--depth", "1", f"file://{vendor}", tmp_path / "shallow" / "docs.git")

    code, state, clauses, document = run_freshness(tmp_path / "shallow")
    assert (code, state, clauses, document["difference"]) == (10, "changed", ["policy.size"], [])
    assert document["note"].startswith("only the quoted words were compared")


@pytest.mark.system("needs git")
def test_a_clone_of_a_mirror_is_found_by_the_name_of_its_folder(vendor, run_freshness, tmp_path):
    """A company's mirror may have any URL, so the clone is matched by its folder name."""
    git(tmp_path, "clone", "-q", vendor, tmp_path / "mirrored" / "docs")
    git(tmp_path / "mirrored" / "docs", "remote", "set-url", "origin", "/mirrors/17/repo")

    assert run_freshness(tmp_path / "mirrored")[1] == "unchanged"


@pytest.mark.system("needs git")
def test_a_document_that_cannot_be_compared_is_undecided(vendor, run_freshness, tmp_path):
    """A missing clone, or one older than the cited text, gives exit code 11 and the reason, never "gone"."""
    other = tmp_path / "other" / "else"
    other.mkdir(parents=True)
    git(other, "init", "-q", "-b", "main")
    git(other, "commit", "-q", "--allow-empty", "-m", "one")
    code, state, _, document = run_freshness(other.parent)
    assert (code, state, document["note"]) == (11, "not compared", "there is no clone of vendor/docs")

    git(vendor, "commit", "-q", "--amend", "--no-edit", day="2024-05-06")
    code, state, _, document = run_freshness()
    assert (code, state) == (11, "not compared") and "ends on 2024-05-06" in document["note"]


def test_a_folder_without_clones_is_refused(command, tmp_path):
    """The message explains how to find out which repositories to clone."""
    run = command("policy", "freshness", "--sources", tmp_path)

    assert run.returncode == 2 and "there is no clone in" in run.stderr and "`git clone` commands" in run.stderr


def test_docbook_is_split_into_paragraphs():
    """Inline elements stay in their paragraph, a table row is one paragraph, and comments are ignored."""
    row = "<row><entry>x</entry><entry><para>y</para></entry></row>"
    text = f"<sect1><title>A</title><!-- no --><para>Use <command>pcs</command>\n  &amp; wait.</para>{row}</sect1>"

    assert [(paragraph.words, paragraph.is_row) for paragraph in paragraphs(text)] == [("a", False), ("use pcs wait", False), ("x y", True)]
    assert words_of("It’s `so`") == words_of("it's so")


@pytest.mark.system("needs git")
def test_a_quotation_that_was_never_in_the_text_is_named(vendor, run_freshness):
    """A misquotation is reported even if the document is unchanged, until the file that contains it is listed as a part."""
    pack = vendor.parents[1] / "care"
    (pack / "clauses" / "policy.yaml").write_text(CLAUSES.replace("at most 16 nodes", "you lose support"))
    code, state, _, document = run_freshness()
    assert (code, state, document["misquoted"]) == (10, "unchanged", [{"clause": "policy.size", "words": "you lose support"}])

    (vendor / "phrases.ent").write_text('<!ENTITY warning "Otherwise you &verb; support."> <!ENTITY verb "lose">')
    git(vendor, "add", ".")
    commit_edit(vendor, "16 nodes.", "16 nodes. &warning;")
    (pack / "upkeep.yaml").write_text("kept_in:\n  - {document: policy, repository: vendor/docs, path: [policy.md, phrases.ent]}\n")
    assert run_freshness()[:3] == (0, "unchanged", [])


@pytest.mark.system("needs git")
def test_the_report_says_what_it_could_not_check(command, vendor):
    """The report lists the missing clones, each clone's last date, and documents without a repository, least recently read first."""
    pack = vendor.parents[1] / "care"
    more = '  - {id: ID, title: T, address: https://vendor.example/ID, revision: "1", retrieved: "DAY", confidence: full}\n'
    (pack / "pack.yaml").write_text(
        PACK + "".join(more.replace("ID", f"of-{year}").replace("DAY", f"{year}-01-01") for year in (2024, 2021))
    )
    without, with_clones = command("policy", "freshness", pack), command("policy", "freshness", pack, "--sources", vendor.parent).stdout

    assert without.returncode == 11 and "  git clone https://github.com/vendor/docs sources/vendor/docs\n" in without.stdout
    assert "2025-01-02 vendor/docs (1 document)" in with_clones and "git clone" not in with_clones
    assert with_clones.index("2021-01-01 of-2021") < with_clones.index("2024-01-01 of-2024")


@pytest.mark.system("needs git")
def test_a_new_prohibition_is_shown_and_an_unrelated_edit_is_not(vendor, run_freshness, command):
    """A paraphrase is not flagged for an edit that needs nobody."""
    commit_edit(vendor, "yes |\n", "yes |\n\n# About\n\nThanks for reading.\n")
    assert run_freshness()[:3] == (0, "unchanged", [])

    commit_edit(vendor, "reading.", "reading.\n\nTwo nodes are no longer supported.")
    run = command("policy", "freshness", vendor.parents[1] / "care", "--sources", vendor.parent)
    assert run.returncode == 10 and "+ Two nodes are no longer supported." in run.stdout


@pytest.mark.system("needs git")
def test_an_old_clone_still_checks_the_quotations_at_the_cited_commit(vendor, run_freshness):
    """The document itself is not compared."""
    (vendor.parents[1] / "care" / "pack.yaml").write_text(PACK.replace("2025-01-02", "2025-01-03"))

    _, state, _, document = run_freshness()
    assert (state, document["quotations"]) == ("not compared", 2)
