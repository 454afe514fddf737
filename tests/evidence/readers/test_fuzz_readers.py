"""All readers with damaged input: they return facts or an error with a location, and no two recognise the same file."""

from time import process_time

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from evidence_samples import SAMPLES
from supportable.errors import UnreadableEvidence
from supportable.evidence.file_text import text_of
from supportable.evidence.read import read_unmerged
from supportable.evidence.readers import READERS, likely_readers, open_reader
from supportable.evidence.readers.reader import Evidence, Reader
from supportable.facts.fact import ABSENT, NameList, Observation
from supportable.facts.fields import FIELDS, LISTINGS

ALL = [(module, name, data) for module, samples in SAMPLES.items() for name, data in samples]
# A person wrote this one, so all its mistakes are reported at once, as another kind of error; its own tests show that.
MADE = [reader for reader in ALL if reader[0] not in ("deployment_file", "waiver_file")]
PIECES = st.one_of(
    st.binary(max_size=8), st.sampled_from([b"{", b"}", b"(", b")", b'"', b"\\", b":", b"\n", b"<", b"/>", b"\0", b"\xff", b"&#0;"])
)


def reader(module: str) -> Reader:
    found = open_reader(module).READER
    assert isinstance(found, Reader)
    return found


def read(known: Reader, data: bytes, name: str = "dir/file") -> list[Observation | NameList]:
    """Read, and check that all that comes out may come out."""
    evidence, lines = Evidence(name, text_of(data)), data.count(b"\n") + 1
    known.recognises(evidence)
    found = []
    try:
        for entry in known.read(evidence):
            found.append(entry)
    except UnreadableEvidence as refused:
        assert refused.place is not None
        assert refused.place.line is None or 0 < refused.place.line <= lines
    for entry in found:
        assert entry.source.file == name
        assert entry.source.line is not None
        assert 0 < entry.source.line <= lines
        if isinstance(entry, Observation):
            assert fits(entry), entry
        elif isinstance(entry, NameList):
            assert entry.names
            assert all(entry.names)
    return found


def fits(observation: Observation) -> bool:
    if observation.field in LISTINGS:
        return observation.value == observation.item != ""
    field = FIELDS[observation.field]
    if observation.value is ABSENT or field.kind == "text":
        return observation.value is ABSENT or (
            isinstance(observation.value, str) and len(observation.value) <= 300 and observation.value.isprintable()
        )
    if field.kind in ("boolean", "integer"):
        return type(observation.value) is {"boolean": bool, "integer": int}[field.kind]
    return field.parse(str(observation.value)) == observation.value


@pytest.mark.sampled(one_in=10)
@pytest.mark.parametrize(("module", "name", "data"), MADE)
@settings(max_examples=25, deadline=None, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(st.lists(st.tuples(st.floats(0, 1), st.integers(0, 40), PIECES), min_size=1, max_size=4))
def test_damaged_files_are_read_or_refused(module: str, name: str, data: bytes, changes: list[tuple[float, int, bytes]]):
    """Cut, overwritten and inserted bytes raise nothing but `UnreadableEvidence`, and every line that is cited exists."""
    for where, length, piece in changes:
        at = int(where * len(data))
        data = data[:at] + piece + data[at + length :]
    read(reader(module), data, name)


@settings(max_examples=40, deadline=None)
@given(st.binary(max_size=300))
def test_any_bytes_are_read_or_refused(data: bytes):
    """A file of another format, given to the wrong reader, raises nothing but `UnreadableEvidence`."""
    for module in sorted({module for module, _, _ in MADE}):
        read(reader(module), data)


def test_every_reader_has_a_sample():
    """A reader without a sample would escape the tests of this file."""
    assert set(SAMPLES) == set(READERS)


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(("module", "name", "data"), ALL)
def test_each_sample_goes_to_its_reader_and_is_complete(module: str, name: str, data: bytes):
    """The first reader that recognises a sample is the right one, and finds something in it."""
    likely = list(likely_readers(Evidence(name, text_of(data))))
    claims = [module for module in likely if reader(module).recognises(Evidence(name, text_of(data)))]

    assert claims[:1] == [module]
    # A validation report is read only in part by design, and always says so.
    assert read(reader(module), data, name) if module == "validation_report" else list(reader(module).read(Evidence(name, text_of(data))))


def test_the_keyword_filter_never_skips_a_matching_reader():
    """Every file that a reader recognises contains one of its keywords, so the keyword filter never hides a file."""
    for _, name, data in ALL:
        evidence = Evidence(name, text_of(data))
        likely = set(likely_readers(evidence))
        assert [module for module in READERS if module not in likely and reader(module).recognises(evidence)] == []


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize(("module", "name", "data"), MADE)
def test_a_truncated_sample_is_read_or_has_a_reason(module: str, name: str, data: bytes, tmp_path):
    """A truncated file gives facts or is listed in `unread` with a reason that is not an internal error."""
    file = tmp_path / name
    file.parent.mkdir(parents=True, exist_ok=True)
    for part in range(1, 8):
        file.write_bytes(data[: len(data) * part // 8])
        found = read_unmerged([tmp_path])
        assert len(found.read) + len(found.unread) == 1
        assert all(skipped.reason and "report this as a bug" not in skipped.reason for skipped in found.unread)


FILLERS = [b" ", b"\n", b"(", b"{", b'"', b"a", b"a: b\n", b"<a>", b"\\", b"a ", b"Stack: a\n", b"include ", b"node:a|name=a\n"]


@pytest.mark.swept(sample=15)
@pytest.mark.sampled(one_in=102)
@pytest.mark.parametrize(("module", "name", "data"), MADE)
def test_time_grows_with_the_size_not_faster(module: str, name: str, data: bytes):
    """A hundred thousand bytes of the same piece, before or inside the sample, take less than twenty seconds of the processor."""
    middle = len(data) // 2
    start = process_time()
    for filler in FILLERS:
        piece = filler * (100_000 // len(filler))
        for text in (piece + data, data[:middle] + piece + data[middle:]):
            read(reader(module), text, name)
    assert process_time() - start < 20
