"""Text that terminals, mail programs and web pages add is removed before reading, and line numbers are preserved."""

from collections.abc import Callable

import pytest

from evidence_samples import COROSYNC, CRM_CONFIGURE, HASTATUS, MAIN, MONITOR, OS_RELEASE, PCS_CONFIG, PCS_STATUS, RPM, STATUS
from supportable.evidence.dispatch import read_file
from supportable.evidence.file_text import as_evidence, text_of
from supportable.evidence.pasted.unwrapping import unwrap_text
from supportable.evidence.readers.reader import Evidence

TEXTS = {
    "corosync.conf": COROSYNC,
    "cib.txt": CRM_CONFIGURE,
    "hastatus.txt": HASTATUS,
    "main.cf": MAIN,
    "os-release": OS_RELEASE,
    "pcs-config.txt": PCS_CONFIG,
    "pcs-status.txt": PCS_STATUS,
    "rpm.txt": RPM,
    "crm_mon.txt": STATUS,
}


def each(change: Callable[[int, str], str]) -> Callable[[str], bytes]:
    return lambda text: "\n".join(change(number, line) for number, line in enumerate(text.split("\n"), 1)).encode()


WRAPPINGS: dict[str, Callable[[str], bytes]] = {
    "UTF-16": lambda text: ("\ufeff" + text).encode("utf-16-le"),
    "UTF-16, big end first": lambda text: ("\ufeff" + text).encode("utf-16-be"),
    "a byte-order mark": lambda text: ("\ufeff" + text).encode(),
    "non-breaking spaces": lambda text: text.replace(" ", "\xa0").encode(),
    "colours": each(lambda _, line: f"\x1b[1;32m{line}\x1b[0m"),
    "trailing spaces": each(lambda _, line: line + "   "),
    "a mail's marks": each(lambda _, line: "> " + line),
    "a mail's marks, twice": each(lambda _, line: "> > " + line),
    "indentation": each(lambda _, line: "    " + line if line else line),
    "quoted and indented": each(lambda _, line: ">     " + line),
    "numbers of cat -n": each(lambda number, line: f"{number:6}\t{line}"),
    "numbers of grep -n": each(lambda number, line: f"{number}:{line}"),
}


@pytest.mark.parametrize("wrapping", WRAPPINGS)
@pytest.mark.parametrize("name", TEXTS)
def test_wrapped_text_gives_the_same_facts(name: str, wrapping: str):
    """The facts and their line numbers match those of the original text."""
    bare, around = TEXTS[name], as_evidence(name, WRAPPINGS[wrapping](TEXTS[name].decode()))

    assert read_file(around) == read_file(as_evidence(name, bare))


def test_utf_16_xml_is_read_regardless_of_its_declared_encoding():
    """Shell redirection changes the encoding of an output, but not its XML declaration."""
    text = '<?xml version="1.0" encoding="utf-8"?>\n' + MONITOR.decode()

    assert read_file(as_evidence("a.xml", ("\ufeff" + text).encode("utf-16-le"))) == read_file(Evidence("a.xml", text))


@pytest.mark.parametrize("data", [b"", b"\n", b"\0\1", b"a\n> b\nc\n", b"1 a\n3 b\n9 c\n", b"  a\nb\n", b"<a>\xc2\xa0</a>"])
def test_unwrapped_text_is_unchanged(data: bytes):
    """A few quote marks, non-consecutive numbers and partial indentation are part of the text, which is not even copied."""
    evidence = Evidence("a", text_of(data))

    assert unwrap_text(evidence) is evidence
