"""The encoding in which evidence was saved changes nothing, and a file that is cut or is no text is reported."""

import codecs

import pytest

from evidence_samples import COROSYNC, SAMPLES
from supportable.evidence.dispatch import read_file
from supportable.evidence.file_text import as_evidence, text_of
from supportable.evidence.read import read_files

UNICODE = ["utf-8", "utf-16-le", "utf-16-be", "utf-32-le"]
DEPLOYMENT = "deployment: Zürich, Süd\nnodes:\n  - {name: n1, os: RHEL 9.4}\n"


def saved_in_each_encoding(text):
    """Yield the text with and without a byte order mark, and in Windows-1252 if that has all its characters."""
    for encoding in UNICODE:
        yield text.encode(encoding)
        yield f"\ufeff{text}".encode(encoding)
    if text.encode("cp1252", "replace").decode("cp1252") == text:
        yield text.encode("cp1252")


@pytest.mark.parametrize("module", SAMPLES)
def test_every_sample_gives_the_same_result_in_each_encoding(module):
    """Findings, lines and reasons are equal, also with accents only in a last line."""
    for name, data in SAMPLES[module]:
        text = text_of(data)
        expected = read_file(as_evidence(name, data))
        assert all(read_file(as_evidence(name, saved)) == expected for saved in saved_in_each_encoding(text)), name
        if text.isascii() and "encoding=" not in text and "<charset>" not in text:
            with_accents = f"{text}\nGrüße, René\n"
            assert {text_of(saved) for saved in saved_in_each_encoding(with_accents)} == {with_accents}, name


def test_a_deployment_file_keeps_its_accents():
    """They are part of its name."""
    names = {read_files({"a.yaml": saved}).deployment.name for saved in saved_in_each_encoding(DEPLOYMENT)}

    assert names == {"Zürich, Süd"}


@pytest.mark.parametrize("encoding", [*UNICODE, "utf-16", "utf-8-sig"])
@pytest.mark.parametrize(("name", "text"), [("corosync.conf", COROSYNC.decode()), ("a.yaml", DEPLOYMENT)], ids=["output", "written"])
def test_a_file_that_is_cut_within_a_character_is_reported(name, text, encoding):
    """What stands before the cut is still read."""
    reading = read_files({name: f"{text}# Grüß".encode(encoding)[:-1]})

    assert reading.unread == ((name, f"line {text.count(chr(10)) + 1}: it ends within a character, so the rest is missing"),)
    assert reading.deployment.nodes


@pytest.mark.parametrize("start", [b"", b"\x89PNG\r\n\x1a\n", codecs.BOM_UTF16_LE])
def test_a_file_that_is_no_text_is_reported(start):
    """Any bytes can be decoded, but no reader takes these."""
    reading = read_files({"a": start + bytes(range(256)) * 4})

    assert [entry.file for entry in reading.unread] == ["a"] and not reading.read
