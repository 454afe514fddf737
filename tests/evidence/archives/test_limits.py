"""Logs of any size do not hide the configuration, and bombs and damage are stopped and named."""

import gzip
import random
import tarfile
import tracemalloc

import pytest

from support_archives import CIB, FORMS, packed, saved, section, sos, supportconfig, under
from supportable.evidence.archives import search_budget
from supportable.evidence.archives.members import MIB
from supportable.evidence.read import read_evidence, read_files
from supportable.facts.fact import FileProblem

FENCING = "cluster.fencing_enabled"


def packed_zeros(name: str, mebibytes: int) -> bytes:
    """Return a member of a tar.gz. Streams of gzip can be joined, so nothing large is compressed."""
    header = tarfile.TarInfo(name)
    header.size = mebibytes * MIB
    return gzip.compress(header.tobuf()) + gzip.compress(bytes(MIB)) * mebibytes


def with_peak(path):
    read_files({"a": packed("gz", supportconfig())})  # Imports take memory, too.
    tracemalloc.start()
    try:
        return read_evidence([path]), tracemalloc.get_traced_memory()[1]
    finally:
        tracemalloc.stop()


@pytest.mark.system("unpacks a very large archive")
def test_more_than_a_gibibyte_of_logs_before_the_configuration_takes_no_memory(tmp_path):
    """Nor is it reported."""
    (tmp_path / "a").write_bytes(packed_zeros("top/var/log/messages", 1229) + packed("gz", under("top", sos())))
    reading, peak = with_peak(tmp_path / "a")

    assert reading.deployment.values[FENCING] is False and reading.unread == () and peak < 5 * MIB


def test_logs_in_an_archive_do_not_use_up_the_limit_for_loose_files():
    """The deployment file comes after them."""
    data = packed_zeros("top/var/log/messages", 3) + packed("gz", under("top", sos()) | {"z.yaml": b"deployment: shop\n"})

    assert read_files({"a": data}, bytes_max=MIB).deployment.name == "shop"


@pytest.mark.system("unpacks a very large archive")
@pytest.mark.parametrize(("form", "given"), [("gz", "a"), ("folder", "a"), ("folder", "a/ha.txt")])
def test_a_long_log_in_a_file_of_sections_is_passed(form, given, tmp_path):
    """The file may also be given by itself."""
    files = supportconfig()
    files["ha.txt"] += section("Log File", "/var/log/ha-log", (b"x" * 127 + b"\n") * (70 * MIB // 128))
    saved(form, tmp_path / "a", files)
    reading, peak = with_peak(tmp_path / given)

    assert reading.deployment.values[FENCING] is False and reading.unread == () and peak < 5 * MIB


def test_a_bomb_under_a_listed_name_is_named_and_the_rest_is_read(tmp_path):
    """It is stopped while it unpacks."""
    (tmp_path / "a").write_bytes(packed_zeros("top/proc/modules", 60) + packed("gz", under("top", sos())))
    reading, peak = with_peak(tmp_path / "a")

    assert [gap[1:] for gap in reading.deployment.collected[0].gaps] == [("modules", FileProblem.TOO_LARGE)]
    assert reading.deployment.values[FENCING] is False and peak < 30 * MIB


@pytest.mark.parametrize("is_nested", [False, True])
def test_a_bomb_among_the_logs_is_stopped(is_nested):
    """What came before it counts."""
    before = packed("tar", under("top", sos())).rstrip(b"\0")
    data = gzip.compress(before + bytes(-len(before) % 512)) + packed_zeros("top/var/log/messages", 100)
    reading = read_files({"a": packed("zip", {"b": data}) if is_nested else data}, bytes_max=MIB)

    assert reading.deployment.values[FENCING] is False and "zip bomb" in reading.unread[0].reason


def test_the_entries_and_the_kept_bytes_are_limited(monkeypatch):
    """Any number of files can have listed names."""
    data = packed("gz", sos() | {f"etc/my.cnf.d/{number}.cnf": CIB * 9 for number in range(100)})

    assert "the limit of 256 KiB" in read_files({"a": data}, bytes_max=MIB).unread[0].reason
    monkeypatch.setattr(search_budget, "STEPS_MAX", 50)
    assert "the limit of 50 entries" in read_files({"a": data}).unread[0].reason


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize("form", FORMS[1:])
def test_damage_never_raises_and_a_cut_is_reported(form):
    """That holds inside another archive, too."""
    data = packed(form, under("a", sos()) | under("b", supportconfig("web2")))
    chance = random.Random(form)
    for _ in range(25):
        at = chance.randrange(1, len(data.rstrip(b"\0")))
        changed = data[:at] + chance.randbytes(2) + data[at + 2 :]
        read_files({"a": changed, "b": packed("gz", {"c": changed})})

        assert read_files({"a": data[:at]}).unread and read_files({"b": packed("zip", {"c": data[:at]})}).unread
