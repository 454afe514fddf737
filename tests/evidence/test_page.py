"""The reader table in `docs/reference/evidence-formats.md`, and the list of unread files in `docs/reference/evidence.md`."""

import re
from pathlib import Path

import pytest

from supportable.evidence.read import read_unmerged
from supportable.evidence.readers import READERS, open_reader

ROOT = Path(__file__).parents[2]
PAGE = (ROOT / "docs" / "reference/evidence-formats.md").read_text()
ROWS = {row[0]: row for row in re.findall(r"^\| `([a-z-]+)` \| (.+?) \| ([^|]+?) \|$", PAGE, re.MULTILINE)}
# What of the real evidence is not read, by the beginning or the ending of its name; `docs/reference/evidence.md` says why.
NOT_READ = re.compile(
    r"SOURCES\.md|MANIFEST\.tsv|endoflife\.date/.*|.*/(?:dlm_dump|permissions|time|analysis|events|members)\.txt"
    r"|.*sbddump\.output|.*rpm-query\..*|insights-core/subscription_manager.*|insights-core/corosync__corosync_content\.txt|.*/SOURCES\.md"
    r"|insights-core/dmidecode__DMIDECODE_ODDITIES\.txt|insights-core/pcs_quorum_status__PCS_QUORUM_STATUS_INVALID\.txt"
)


def test_every_reader_has_its_row():
    """Each reader has a row that shows how it was tested."""
    assert set(ROWS) == {open_reader(module).READER.name for module in READERS}


def test_a_reader_without_a_real_sample_documents_that():
    """The docstring of a reader that was written from documentation says that there is no sample."""
    for module in READERS:
        reader = open_reader(module)
        words = " ".join((reader.__doc__ or "").split())
        if ROWS[reader.READER.name][2] == "documentation":
            assert re.search(r"No sample", words), module
        elif ROWS[reader.READER.name][2].startswith("real"):
            assert "No sample was available" not in words, module


@pytest.mark.system("reads large or many inputs")
def test_the_page_lists_exactly_the_unread_real_evidence(evidence_folder):
    """Every unread file matches the list, and no file that matches it is read."""
    folder = evidence_folder
    found = read_unmerged([folder])
    unread = {skipped.file.partition("/")[2] for skipped in found.unread}
    read = {file.partition("/")[2] for file, _ in found.read}

    assert [file for file in sorted(unread) if not NOT_READ.fullmatch(file)] == []
    assert [file for file in sorted(read) if NOT_READ.fullmatch(file)] == []
