"""Files that are mistaken for evidence are identified by content and explained."""

import json

import pytest

from supportable.evidence.file_text import text_of
from supportable.evidence.read import read_unmerged
from supportable.evidence.readers.not_evidence import explain_non_evidence
from supportable.evidence.readers.reader import Evidence

PRODUCT = "---\ntitle: A product\neolColumn: true\n\nreleases:\n  # the last first\n\n  - releaseCycle: '2'\n    eol: 2030-01-01\n---\n"
API = {"schema_version": "1.2.0", "generated_at": "2026-01-01T00:00:00+00:00", "result": {"name": "a", "releases": []}}


@pytest.mark.parametrize(
    "text",
    [PRODUCT, PRODUCT.replace("\n", "\r\n"), json.dumps(API), json.dumps(API, indent=2), json.dumps([{"cycle": "2", "eol": "2030-01-01"}])],
)
def test_product_dates_are_reported_with_the_command_that_imports_them(text: str, tmp_path):
    """In all three forms of endoflife.date, whatever the file is called."""
    file = tmp_path / "x"
    file.write_text(text, newline="")

    (unread,) = read_unmerged([file]).unread

    assert "`supportable policy import-dates`" in unread.reason


@pytest.mark.parametrize("text", ["", "---\ntitle: notes\n---\n", "releases: 3", "[]", '[{"name": "a"}]', "releases:\n" + "\n" * 8000])
def test_other_files_are_not_mistaken_for_dates(text: str):
    """A file that only resembles them is left with the plain reason; many empty lines cost nothing."""
    assert explain_non_evidence(Evidence("x.md", text)) is None
    assert explain_non_evidence(Evidence("x.md", text_of(b"---\nreleases:\n" + text.encode()))) is None


@pytest.mark.parametrize("newline", ["\n", "\r\n"])
def test_the_state_of_proxmox_ha_is_answered_with_what_to_provide(newline, tmp_path):
    """Words beside it may state facts, so it is set aside only if it stands alone."""
    lines = ["quorum OK", "master pve1 (active, Sun Dec  6 09:00:00 2026)", "lrm pve1 (idle, Sun Dec  6 09:00:00 2026)", ""]
    file = tmp_path / "x"
    file.write_text("\n".join(lines), newline=newline)

    (unread,) = read_unmerged([file]).unread

    assert "`pveversion -v`" in unread.reason and "`pvecm status`" in unread.reason
    assert explain_non_evidence(Evidence("x", text_of(file.read_bytes() + b"We run Proxmox VE 7.4."))) is None


def test_every_real_file_of_dates_is_identified(evidence_folder):
    """All product files of endoflife.date that are here are known for what they are, and none gives a fact."""
    files = sorted((evidence_folder / "endoflife.date" / "products").glob("*.md"))
    found = read_unmerged(files)

    assert len(files) > 10
    assert (found.read, found.observations) == ((), ())
    assert {"`supportable policy import-dates`" in skipped.reason for skipped in found.unread} == {True}
