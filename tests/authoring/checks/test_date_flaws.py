"""A date stands once, in the entry for its release, and a rule reads it."""

import pytest

from shipped import shipped_packs
from supportable.authoring.checks.date_flaws import copies_in, unread_release_flaws
from supportable.files.yaml_checks import Problems
from supportable.policy.parsing.date_references import resolve_dates
from supportable.policy.tables.release_dates import dated_releases

END = "@microsoft-lifecycle-data/windows-server-2022/support"
ONE_ENTRY = """\
values:
  nodes.os.release:
    - family: rhel
      document: endoflife-rhel
      releases: [{release: "21", out: "2026-05-16", ends: {support: "2058-05-31"}}]
"""


def copies(text):
    return [copy.reference for _, copy in copies_in([("file", f"document: microsoft-lifecycle-data\n{text}")], dated_releases())]


@pytest.mark.parametrize(
    "text",
    [
        f'- {{nodes.hypervisor_version: "2022", until: "{END}"}}',
        f'- {{nodes.os.release: windows-server-2022, from: "{END}+1"}}',
        f'- id: a\n  nodes.os.release: windows-server-2022\n  until: "{END}"',
        f'- {{as_of: "{END}", nodes: [{{os: {{release: windows-server-2022}}}}]}}',
        f"fix: Upgrade before {END}.",
        f"fix: >-\n  Upgrade before {END}.",
    ],
)
def test_a_copy_is_found_and_its_reference_is_not(text):
    """Rows, examples and messages count, unless the document has its own dates."""
    copied = resolve_dates(text, "file", (), Problems())

    assert [reference.removesuffix("+1") for reference in copies(copied)] == [END]
    assert copies(text) == copies(f"# Own dates: the vendor's.\n{copied}") == []


def test_the_same_day_for_another_product_is_no_copy():
    """Many life cycles end on the same days."""
    assert copies(resolve_dates(f'- {{nodes.os.release: rhel-9, until: "{END}"}}', "file", (), Problems())) == []


def test_a_misspelt_reference_is_reported_with_its_line():
    """The hint names the nearest date."""
    problems = Problems()
    resolve_dates(f'\nuntil: "{END}s"', "file", (), problems)

    assert problems[0].place.line == 2 and "windows-server-2022/support" in problems[0].hint


def test_a_release_that_no_rule_reads_is_found():
    """It is in no table, or the table's rule does not apply to it."""
    read = next(release for release in dated_releases() if release.value == "rhel-9" and "endoflife-rhel" in release.documents)
    in_no_table, out_of_scope = read._replace(row="21"), read._replace(value="debian-12", ends={"support": read.ends["support"]})

    assert list(unread_release_flaws(dated_releases(), shipped_packs(), "error")) == []
    assert len(list(unread_release_flaws([in_no_table, out_of_scope], shipped_packs(), "error"))) == 2


@pytest.mark.system("starts slow processes")
def test_one_entry_in_a_pack_adds_a_release_to_a_built_in_life_cycle(process, tmp_path):
    """It can be typed, asked about and counted in a fleet, beside the built-in releases."""
    pack = tmp_path / "ours"
    pack.mkdir()
    (pack / "vocabulary.yaml").write_text(ONE_ENTRY)
    (pack / "pack.yaml").write_text(
        'pack: ours\nissuer: red-hat\nsubject: A release\nrevision: "1"\ntiers: [{id: full, label: full, level: full, why: Test.}]\n'
        'documents: [{id: ours, title: Ours, address: none, revision: "1", retrieved: "2026-12-01", confidence: full}]\n'
    )
    (tmp_path / "cluster.yaml").write_text("os: RHEL 21\nnodes: 1\n")
    (tmp_path / "fleet.csv").write_text("name,os\na,RHEL 21\nb,RHEL 9\n")
    checked = process("check", tmp_path / "cluster.yaml", "--pack", pack)
    fleet = process("fleet", "check", tmp_path / "fleet.csv", "--format", "json", "--pack", pack).stdout

    assert "31 May 2058" in checked.stdout, checked.stderr
    assert "31 May 2058" in process("ask", "When does support for RHEL 21 end?", "--pack", pack).stdout
    assert "2058-05-31" in fleet and "2032-05-31" in fleet
