"""Which members are read from files, directories and archives, which are skipped and why, and the limits on malicious input."""

import bz2
import errno
import gzip
import io
import lzma
import os
import shutil
import socket
import stat
import struct
import subprocess
import sys
import tarfile
import tracemalloc
import zipfile
from collections.abc import Callable, Iterator
from compression import zstd
from pathlib import Path

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from fixed_day import REAL_CLOCK
from supportable.errors import EvidenceError, UsageError
from supportable.evidence.archives import members
from supportable.evidence.archives.members import LoadedFile
from supportable.evidence.opening import walking
from supportable.evidence.opening.walking import open_bundle
from supportable.evidence.readers.reader import UnopenedFile

MIB = 1024 * 1024
FILES = {"b/two.xml": b"<two/>", "a.txt": b"one", "b.yaml": b"three: 3", "c/d/four": b""}
IN_ORDER = ["a.txt", "b/two.xml", "b.yaml", "c/d/four"]


def opened(path: Path) -> list[LoadedFile | UnopenedFile]:
    return list(open_bundle(path))


def reasons(path: Path) -> dict[str, str]:
    return {member.name: member.reason for member in open_bundle(path) if isinstance(member, UnopenedFile)}


def names(path: Path) -> list[str]:
    return [member.name for member in open_bundle(path) if isinstance(member, LoadedFile)]


def zip_of(path: Path, files: dict[str, bytes], method: int = zipfile.ZIP_DEFLATED) -> Path:
    with zipfile.ZipFile(path, "w", method) as archive:
        for name, data in files.items():
            archive.writestr(zipfile.ZipInfo(name), data, method)
    return path


def entry(name: str, data: bytes = b"", kind: bytes = tarfile.REGTYPE, target: str = "") -> tuple[tarfile.TarInfo, bytes]:
    info = tarfile.TarInfo(name)
    info.type, info.size, info.linkname = kind, len(data), target
    return info, data


def tar_bytes(*entries: tuple[tarfile.TarInfo, bytes], mode: str = "w", form: int = tarfile.PAX_FORMAT) -> bytes:
    buffer = io.BytesIO()
    with tarfile.open(fileobj=buffer, mode=mode, format=form) as archive:
        for info, data in entries:
            archive.addfile(info, io.BytesIO(data))
    return buffer.getvalue()


def file_of(path: Path, data: bytes) -> Path:
    path.write_bytes(data)
    return path


@pytest.fixture
def peak_mib() -> Iterator[Callable[[], float]]:
    tracemalloc.start()
    yield lambda: tracemalloc.get_traced_memory()[1] / MIB
    tracemalloc.stop()


# Files and directories


def test_a_file_is_one_member_named_by_its_basename(tmp_path: Path) -> None:
    """A file is yielded completely, and its name contains no local directory."""
    assert opened(file_of(tmp_path / "facts.yaml", b"a: 1\n")) == [LoadedFile("facts.yaml", b"a: 1\n")]
    assert opened(file_of(tmp_path / "empty", b"")) == [LoadedFile("empty", b"")]


def test_a_directory_is_walked_in_name_order(tmp_path: Path) -> None:
    """Members are sorted by path component regardless of file system order, and their names begin with the directory's name."""
    for name, data in reversed(FILES.items()):
        (tmp_path / "bundle" / name).parent.mkdir(parents=True, exist_ok=True)
        file_of(tmp_path / "bundle" / name, data)
    assert opened(tmp_path / "bundle") == [LoadedFile(f"bundle/{name}", FILES[name]) for name in IN_ORDER]


def test_an_empty_directory_yields_nothing(tmp_path: Path) -> None:
    """An empty result is not an error here; the caller decides what it means."""
    assert opened(tmp_path) == []


@pytest.mark.parametrize("path", [".", "..", "/"])
def test_a_path_without_a_name_never_gives_an_absolute_name(path: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """`.` and `..` are named after the directory they refer to, and `/` gets a placeholder name."""
    monkeypatch.setattr(walking, "_list_directory", lambda disk_path: ([], 0))
    (tmp_path / "outer" / "inner").mkdir(parents=True)
    monkeypatch.chdir(tmp_path / "outer" / "inner")
    assert opened(Path(path)) == []
    assert walking._basename(Path(path)) == {".": "inner", "..": "outer", "/": "root"}[path]


def test_the_argument_may_be_a_link(tmp_path: Path) -> None:
    """A symbolic link given as the argument is followed, and its members are named after the link."""
    (tmp_path / "real").mkdir()
    file_of(tmp_path / "real" / "x", b"1")
    (tmp_path / "link").symlink_to("real")
    (tmp_path / "file").symlink_to("real/x")
    assert opened(tmp_path / "link") == [LoadedFile("link/x", b"1")]
    assert opened(tmp_path / "file") == [LoadedFile("file", b"1")]


def test_links_inside_a_directory_are_not_followed(tmp_path: Path) -> None:
    """Links to files and directories, dangling links and link loops are reported and skipped."""
    file_of(tmp_path / "secret", b"1")
    bundle = tmp_path / "bundle"
    bundle.mkdir()
    for name, target in {"file": "../secret", "directory": "..", "loop": ".", "self": "self", "gone": "nowhere"}.items():
        (bundle / name).symlink_to(target)
    assert opened(bundle) == [
        UnopenedFile(f"bundle/{name}", "a symbolic link, which is not followed", has_content=False)
        for name in ("directory", "file", "gone", "loop", "self")
    ]


def test_special_files_are_never_opened(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """A pipe, a socket and a device are reported and skipped, because opening a pipe would block forever."""
    os.mkfifo(tmp_path / "pipe")
    monkeypatch.chdir(tmp_path)
    expected = {"pipe": "a named pipe, which is not read", "socket": "a socket, which is not read"}
    if os.geteuid() == 0:
        os.mknod(tmp_path / "null", 0o666 | stat.S_IFCHR, os.makedev(1, 3))
        expected["null"] = "a device, which is not read"
    monkeypatch.setattr(os, "open", lambda *_: pytest.fail("opened"))
    with socket.socket(socket.AF_UNIX) as listener:
        listener.bind("socket")
        assert reasons(tmp_path) == {f"{tmp_path.name}/{name}": reason for name, reason in expected.items()}


def test_a_special_file_as_the_argument_is_a_usage_error(tmp_path: Path) -> None:
    """A named pipe given as the argument is rejected with a hint, without blocking."""
    os.mkfifo(tmp_path / "pipe")
    with pytest.raises(UsageError, match="is a named pipe") as raised:
        opened(tmp_path / "pipe")
    assert raised.value.hint == "save its contents to a file and specify that file"


@pytest.mark.parametrize("name", ["missing", "file/below", "nul\0byte"])
def test_a_missing_path_is_a_usage_error(name: str, tmp_path: Path) -> None:
    """Every kind of nonexistent path gives an error with a hint."""
    file_of(tmp_path / "file", b"")
    with pytest.raises(UsageError, match="no such file or directory:") as raised:
        opened(tmp_path / name)
    assert raised.value.hint
    assert "\0" not in str(raised.value)


def denied(monkeypatch: pytest.MonkeyPatch, call: str, where: Path) -> None:
    real = getattr(os, call)

    def refuse(path: object, *rest: object) -> object:
        if path == str(where):
            raise PermissionError(errno.EACCES, "Permission denied")
        return real(path, *rest)

    monkeypatch.setattr(os, call, refuse)


@pytest.mark.parametrize(("call", "name"), [("open", "bundle/file"), ("scandir", "bundle")])
def test_an_unreadable_argument_is_an_evidence_error(call: str, name: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Without permission to read the argument, there is nothing to check. The error is simulated, because root can read everything."""
    (tmp_path / "bundle").mkdir()
    file_of(tmp_path / "bundle" / "file", b"")
    denied(monkeypatch, call, tmp_path / name)
    with pytest.raises(EvidenceError, match="cannot be read: permission denied\nhint: ask its owner"):
        opened(tmp_path / name)


def test_unreadable_entries_do_not_stop_a_directory_walk(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """A file and a directory without read permission are reported, and the rest is read."""
    bundle = tmp_path / "bundle"
    (bundle / "closed").mkdir(parents=True)
    for name in ("closed/x", "secret", "zebra"):
        file_of(bundle / name, b"1")
    denied(monkeypatch, "open", bundle / "secret")
    denied(monkeypatch, "scandir", bundle / "closed")
    reason = "cannot be read: permission denied"
    assert opened(bundle) == [
        UnopenedFile("bundle/closed", reason),
        UnopenedFile("bundle/secret", reason),
        LoadedFile("bundle/zebra", b"1"),
    ]


def test_a_file_without_read_permission_is_skipped(tmp_path: Path) -> None:
    """A file with mode 000 is reported and skipped; root can read everything, so the test switches user."""
    file_of(tmp_path / "secret", b"1").chmod(0)
    for folder in (tmp_path, *(parent for parent in tmp_path.parents if parent.name.startswith(("pytest-", "popen-")))):
        folder.chmod(0o755)
    if os.geteuid() == 0:
        os.seteuid(65534)
        try:
            found = list(reasons(tmp_path).values())
        finally:
            os.seteuid(0)
    else:
        found = list(reasons(tmp_path).values())
    assert found == ["cannot be read: permission denied"]


@pytest.mark.parametrize("becomes", ["link", "pipe", "other"])
def test_a_file_replaced_after_stat_is_not_read(becomes: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """A file that is replaced by a link, a pipe or another file after `stat` is skipped without blocking."""
    bundle = tmp_path / "bundle"
    bundle.mkdir()
    file_of(bundle / "file", b"mine")
    secret = file_of(tmp_path / "secret", b"theirs")
    real = os.open

    def swap(path: str, flags: int) -> int:
        (bundle / "file").rename(tmp_path / "kept")
        {"link": (bundle / "file").symlink_to, "pipe": lambda _: os.mkfifo(path), "other": secret.rename}[becomes](
            path if becomes == "other" else secret
        )
        return real(path, flags)

    monkeypatch.setattr(os, "open", swap)
    expected = "a symbolic link, which is not followed" if becomes == "link" else "the file was replaced while it was being opened"
    assert opened(bundle) == [UnopenedFile("bundle/file", expected)]


def test_a_name_is_safe_to_print(tmp_path: Path) -> None:
    """Terminal escapes, line breaks, bidirectional marks and undecodable bytes are written as escapes."""
    (tmp_path / "bundle").mkdir()
    bundle = os.fsencode(tmp_path / "bundle")
    for name in (b"a\x1b[31m\n", "b\u202etxt".encode(), b"c\xff", "d é".encode()):
        Path(os.fsdecode(bundle + b"/" + name)).write_bytes(b"")
    assert names(tmp_path / "bundle") == ["bundle/a\\x1b[31m\\n", "bundle/b\\u202etxt", "bundle/c\\udcff", "bundle/d é"]


def test_a_huge_file_is_skipped_without_being_read(tmp_path: Path, peak_mib: Callable[[], float]) -> None:
    """A file of 1 GiB is skipped by its size alone, in a directory and as the argument, and takes no memory."""
    with (tmp_path / "huge").open("wb") as file:
        file.truncate(1024 * MIB)
    reason = "it is 1.0 GiB; files over 64 MiB are not read"
    assert opened(tmp_path / "huge") == [UnopenedFile("huge", reason, has_content=False)]
    assert reasons(tmp_path) == {f"{tmp_path.name}/huge": reason}
    assert peak_mib() < 1


def test_the_file_size_limit_is_inclusive(tmp_path: Path, peak_mib: Callable[[], float]) -> None:
    """A file at the limit is read with bounded memory, and a file that is one byte larger is skipped."""
    with (tmp_path / "a").open("wb") as file:
        file.truncate(64 * MIB)
    with (tmp_path / "b").open("wb") as file:
        file.truncate(64 * MIB + 1)
    sizes = [len(member.data) if isinstance(member, LoadedFile) else member.reason for member in open_bundle(tmp_path)]
    assert sizes == [64 * MIB, "it is 64 MiB; files over 64 MiB are not read"]
    assert peak_mib() < 150


@pytest.mark.skipif(not Path("/proc/self/status").exists(), reason="this system has no /proc")
def test_a_file_is_read_completely_regardless_of_its_reported_size() -> None:
    """Files in /proc report a size of zero, but still have content."""
    (found,) = opened(Path("/proc/self/status"))
    assert isinstance(found, LoadedFile)
    assert found.data.startswith(b"Name:")


def test_depth_is_limited(tmp_path: Path) -> None:
    """A directory more than 64 levels deep is reported and skipped; files at lower depths are read."""
    deepest = tmp_path.joinpath(*["d"] * 66)
    deepest.mkdir(parents=True)
    file_of(deepest / "below", b"")
    file_of(tmp_path.joinpath(*["d"] * 63) / "above", b"")
    (above, deep) = opened(tmp_path / "d")
    assert above == LoadedFile("/".join(["d"] * 63) + "/above", b"")
    assert deep == UnopenedFile("/".join(["d"] * 65), "a directory more than 64 levels deep, which was not searched")


# Limits of a whole bundle


def test_the_number_of_files_is_limited(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """When the limit is reached, one entry reports how many files were left unread across all subdirectories."""
    monkeypatch.setattr(members, "FILES_MAX", 3)
    for name in ("a/1", "a/2", "b/3", "c/4", "c/5"):
        (tmp_path / "x" / name).parent.mkdir(parents=True, exist_ok=True)
        file_of(tmp_path / "x" / name, b"")
    *read, rest = opened(tmp_path / "x")
    assert [member.name for member in read] == ["x/a/1", "x/a/2", "x/b/3"]
    assert rest == UnopenedFile("x", "the limit of 3 files was reached, and 2 more were left unread")


@pytest.mark.parametrize("form", ["folder", "zip"])
def test_logs_do_not_use_up_the_limit_before_evidence(form, tmp_path, monkeypatch):
    """A log folder is read after its siblings, so that the limit drops logs first."""
    monkeypatch.setattr(members, "FILES_MAX", 2)
    for file in ("x/logs/a", "x/logs/b", "x/n1/cib.xml", "x/n2/cib.xml"):
        (tmp_path / file).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / file).write_text("a")
    place = tmp_path / "x" if form == "folder" else Path(shutil.make_archive(str(tmp_path / "y"), form, tmp_path / "x"))

    assert [member.name.partition("/")[2] for member in open_bundle(place) if isinstance(member, LoadedFile)] == [
        "n1/cib.xml",
        "n2/cib.xml",
    ]


def test_a_directory_with_too_many_entries_is_truncated_in_name_order(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Which files are read does not depend on file system order, and the skipped files are counted."""
    monkeypatch.setattr(members, "FILES_MAX", 2)
    for number in range(9, -1, -1):
        file_of(tmp_path / str(number), b"")
    *read, rest = opened(tmp_path)
    assert [member.name[-1] for member in read] == ["0", "1"]
    assert rest.reason == "the limit of 2 files was reached, and at least 8 more were left unread"


@pytest.mark.system("unpacks a very large archive")
def test_twenty_thousand_members_of_an_archive_are_read_and_the_rest_counted(tmp_path: Path) -> None:
    """The default limit applies inside an archive, and the remaining members are counted exactly."""
    *read, rest = opened(zip_of(tmp_path / "a.zip", {f"{number:05}": b"" for number in range(20_003)}))
    assert len(read) == 20_000
    assert rest == UnopenedFile("a.zip", "the limit of 20,000 files was reached, and 3 more were left unread")


@pytest.mark.parametrize("kind", ["directory", "zip", "tar", "tar.gz"])
def test_the_total_size_of_a_bundle_is_limited(kind: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """No bundle yields more bytes than the limit, and reaching the limit is reported."""
    monkeypatch.setattr(members, "BYTES_MAX", 5000)
    files = {str(number): os.urandom(1500) for number in range(6)}
    path = tmp_path / "x"
    if kind == "directory":
        path.mkdir()
        for name, data in files.items():
            file_of(path / name, data)
    elif kind == "zip":
        zip_of(path, files)
    else:
        file_of(path, tar_bytes(*(entry(*content) for content in files.items()), mode="w:gz" if kind == "tar.gz" else "w"))
    found = opened(path)
    assert sum(len(member.data) for member in found if isinstance(member, LoadedFile)) <= 5000
    assert len([member for member in found if isinstance(member, LoadedFile)]) in (2, 3)
    assert "the limit of 4.9 KiB in total was reached" in found[-1].reason


# Archives


@pytest.mark.parametrize("name", ["x.zip", "x", "x.txt"])
def test_a_zip_is_recognised_by_content_and_read_in_name_order(name: str, tmp_path: Path) -> None:
    """The file extension makes no difference."""
    path = zip_of(tmp_path / name, FILES)
    assert opened(path) == [LoadedFile(f"{name}/{inner}", FILES[inner]) for inner in IN_ORDER]


@pytest.mark.parametrize("form", [tarfile.USTAR_FORMAT, tarfile.GNU_FORMAT, tarfile.PAX_FORMAT])
@pytest.mark.parametrize("mode", ["w", "w:gz", "w:bz2", "w:xz"])
def test_a_tar_is_recognised_by_content_in_every_format_and_compression(mode: str, form: int, tmp_path: Path) -> None:
    """A plain tar is read in name order and a compressed one in archive order; directory entries yield nothing."""
    entries = [entry("./c", kind=tarfile.DIRTYPE), *(entry(f"./{name}", data) for name, data in FILES.items())]
    path = file_of(tmp_path / "bundle.txt", tar_bytes(*entries, mode=mode, form=form))
    order = IN_ORDER if mode == "w" else FILES
    assert opened(path) == [LoadedFile(f"bundle.txt/{name}", FILES[name]) for name in order]


def test_a_tar_from_before_posix_is_recognised_by_its_checksum(tmp_path: Path) -> None:
    """A header without the `ustar` magic is still accepted."""
    header = bytearray(entry("old", b"x")[0].tobuf(tarfile.USTAR_FORMAT))
    header[257:] = bytes(255)
    header[148:156] = b" " * 8
    header[148:156] = b"%06o\0 " % sum(header)
    path = file_of(tmp_path / "v7", bytes(header) + b"x".ljust(512, b"\0") + bytes(1024))
    assert opened(path) == [LoadedFile("v7/old", b"x")]


@pytest.mark.parametrize("form", [tarfile.GNU_FORMAT, tarfile.PAX_FORMAT])
@pytest.mark.parametrize("mode", ["w", "w:gz"])
def test_long_and_non_ascii_names_in_a_tar_are_read(form: int, mode: str, tmp_path: Path) -> None:
    """A name over 100 characters or outside ASCII is preserved, also after a link with a long target."""
    long = "/".join(["é" * 60] * 5)
    entries = entry("link", kind=tarfile.SYMTYPE, target="t" * 200), entry(long, b"1"), entry("next", b"2")
    found = opened(file_of(tmp_path / "x.tar", tar_bytes(*entries, mode=mode, form=form)))
    assert [member for member in found if isinstance(member, LoadedFile)] in (
        [LoadedFile("x.tar/next", b"2"), LoadedFile(f"x.tar/{long}", b"1")],
        [LoadedFile(f"x.tar/{long}", b"1"), LoadedFile("x.tar/next", b"2")],
    )


@pytest.mark.parametrize("pack", [gzip.compress, bz2.compress, lzma.compress, zstd.compress])
def test_a_compressed_file_that_is_not_a_tar_is_skipped(pack: Callable[[bytes], bytes], tmp_path: Path) -> None:
    """A single compressed file is reported, with advice to decompress it."""
    path = file_of(tmp_path / "pe-input.bz2", pack(b"<cib/>"))
    assert opened(path) == [UnopenedFile("pe-input.bz2", "a compressed file, not an archive: decompress it first")]


@pytest.mark.parametrize(
    ("head", "kind"),
    [(b"7z\xbc\xaf\x27\x1c", "7-zip"), (b"Rar!\x1a\x07\x01", "rar"), (b"MSCF\0\0\0\0", "cabinet"), (b"\x28\xb5\x2f\xfd", "zstd")],
)
def test_an_unsupported_archive_format_is_named(head: bytes, kind: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """An unsupported archive format is reported by name and not passed to the readers. So is zstd, in a Python without it."""
    monkeypatch.setitem(sys.modules, "_zstd", None)
    path = file_of(tmp_path / "x", head + bytes(600))
    assert opened(path) == [UnopenedFile("x", f"{kind} archives are not supported: extract it and specify the directory")]


def test_an_archive_in_a_directory_is_opened_and_one_in_an_archive_is_not(tmp_path: Path) -> None:
    """Archives are opened one level deep, including those in a directory; nested archives are reported."""
    inner = zip_of(tmp_path / "inner", {"x": b"1"}).read_bytes()
    (tmp_path / "inner").unlink()
    tar = tar_bytes(entry("n.gz", gzip.compress(b"1")), entry("n.zip", inner), entry("ok", b"2"))
    file_of(tmp_path / "a.tar", tar)
    zip_of(tmp_path / "b.zip", {"n.tar": tar, "ok": b"3"})
    root = tmp_path.name
    assert opened(tmp_path) == [
        UnopenedFile(f"{root}/a.tar/n.gz", "a file compressed with gzip inside an archive, which is not opened"),
        UnopenedFile(f"{root}/a.tar/n.zip", "a zip archive inside an archive, which is not opened"),
        LoadedFile(f"{root}/a.tar/ok", b"2"),
        UnopenedFile(f"{root}/b.zip/n.tar", "a tar archive inside an archive, which is not opened"),
        LoadedFile(f"{root}/b.zip/ok", b"3"),
    ]


ESCAPES = ["../x", "a/../../x", "/etc/passwd", "C:\\x", "c:/x", "\\\\host\\share", "..\\x"]


@pytest.mark.parametrize("kind", ["zip", "tar", "tar.gz"])
def test_a_member_whose_path_escapes_the_archive_is_skipped(kind: str, tmp_path: Path) -> None:
    """It is reported under the archive's name, and the other members are read."""
    path = tmp_path / "x"
    if kind == "zip":
        zip_of(path, dict.fromkeys([*ESCAPES, "ok"], b"1"))
    else:
        file_of(path, tar_bytes(*(entry(name, b"1") for name in [*ESCAPES, "ok"]), mode="w:gz" if kind == "tar.gz" else "w"))
    assert names(path) == ["x/ok"]
    assert reasons(path) == dict.fromkeys([f"x/{name}" for name in ESCAPES], "its path points outside the archive")


def test_a_backslash_is_a_separator_in_a_zip_and_literal_in_a_tar(tmp_path: Path) -> None:
    """Some Windows tools write zip paths with backslashes, while a sosreport has systemd file names that contain them."""
    assert names(zip_of(tmp_path / "x.zip", {"sub\\file.xml": b"", "sub\\": b""})) == ["x.zip/sub/file.xml"]
    path = file_of(tmp_path / "x.tar", tar_bytes(entry("dev-a\\x2db.swap")))
    assert names(path) == ["x.tar/dev-a\\x2db.swap"]


@pytest.mark.parametrize("kind", ["zip", "tar", "tar.gz"])
@pytest.mark.filterwarnings("ignore:Duplicate name")
def test_only_the_first_of_duplicate_members_is_read(kind: str, tmp_path: Path) -> None:
    """Later members with the same normalised path are reported and never used as evidence."""
    path = tmp_path / "x"
    if kind == "zip":
        with zipfile.ZipFile(path, "w") as archive:
            for data in ("1", "2"):
                archive.writestr("a", data)
            archive.writestr("./a", "3")
    else:
        file_of(path, tar_bytes(entry("a", b"1"), entry("a", b"2"), entry("./a", b"3"), mode="w:gz" if kind == "tar.gz" else "w"))
    found = opened(path)
    assert [member.name for member in found] == ["x/a"] * 3
    assert [member for member in found if isinstance(member, UnopenedFile)] == [
        UnopenedFile("x/a", "its name appears twice in the archive, and only the first entry was read")
    ] * 2


@pytest.mark.parametrize("kind", ["zip", "tar"])
def test_control_characters_in_an_archive_are_escaped_and_long_names_refused(kind: str, tmp_path: Path) -> None:
    """Member names are safe to print and limited in length."""
    bad = {"a\x1b]0;x\x07": b"1", "b" * 5000: b"2"}
    path = tmp_path / "x"
    if kind == "zip":
        zip_of(path, bad)
    else:
        file_of(path, tar_bytes(*(entry(name, data) for name, data in bad.items())))
    first, two = opened(path)
    assert first == LoadedFile("x/a\\x1b]0;x\\x07", b"1")
    assert two == UnopenedFile("x/" + "b" * 1024 + "...", "its name is longer than 1,024 characters")


@pytest.mark.parametrize("mode", ["w", "w:gz"])
def test_links_devices_and_pipes_in_a_tar_are_skipped(mode: str, tmp_path: Path) -> None:
    """Every entry that is not a regular file is reported and skipped, and later entries are read."""
    special = {
        "char": (tarfile.CHRTYPE, "a device, which is not read"),
        "block": (tarfile.BLKTYPE, "a device, which is not read"),
        "fifo": (tarfile.FIFOTYPE, "a named pipe, which is not read"),
        "hard": (tarfile.LNKTYPE, "a hard link, which is not followed"),
        "sym": (tarfile.SYMTYPE, "a symbolic link, which is not followed"),
    }
    entries = [entry(name, kind=kind, target="/etc/passwd") for name, (kind, _) in special.items()]
    path = file_of(tmp_path / "x", tar_bytes(*entries, entry("z", b"1"), mode=mode))
    assert reasons(path) == {f"x/{name}": reason for name, (_, reason) in special.items()}
    assert names(path) == ["x/z"]


def test_links_in_a_zip_are_skipped(tmp_path: Path) -> None:
    """A zip made on Unix can hold a link; it is reported and skipped."""
    path = tmp_path / "x"
    with zipfile.ZipFile(path, "w") as archive:
        link = zipfile.ZipInfo("link")
        link.external_attr = (stat.S_IFLNK | 0o777) << 16
        archive.writestr(link, "/etc/passwd")
        archive.writestr("plain", "1")
    assert opened(path) == [
        UnopenedFile("x/link", "a symbolic link, which is not followed", has_content=False),
        LoadedFile("x/plain", b"1"),
    ]


def test_a_sparse_file_in_a_tar_is_skipped_and_the_next_one_read(tmp_path: Path) -> None:
    """A GNU sparse file, which can declare any size in a few bytes, is reported and skipped."""
    info = entry("sparse", b"x" * 512)[0]
    header = bytearray(info.tobuf(tarfile.GNU_FORMAT))
    header[156:157] = tarfile.GNUTYPE_SPARSE
    header[482] = 1
    header[148:156] = b" " * 8
    header[148:156] = b"%06o\0 " % sum(header)
    path = file_of(tmp_path / "x", bytes(header) + bytes(512) + b"x" * 512 + tar_bytes(entry("z", b"1")))
    assert opened(path) == [UnopenedFile("x/sparse", "a sparse file, which is not read", has_content=False), LoadedFile("x/z", b"1")]


# Bombs and damage


def test_a_zip_bomb_is_stopped_while_it_unpacks(tmp_path: Path, peak_mib: Callable[[], float]) -> None:
    """A member that unpacks to over 200 times its size is skipped after a dozen MiB, and the next is read."""
    path = zip_of(tmp_path / "x.zip", {"bomb": bytes(60 * MIB), "ok": b"1"})
    tracemalloc.reset_peak()
    found = opened(path)
    assert found == [
        UnopenedFile("x.zip/bomb", "it expands to more than 200 times its size, which suggests a zip bomb"),
        LoadedFile("x.zip/ok", b"1"),
    ]
    assert peak_mib() < 20


@pytest.mark.system("unpacks a very large archive")
def test_a_zip_bomb_that_lies_about_its_size_is_stopped_too(tmp_path: Path, peak_mib: Callable[[], float]) -> None:
    """A member with 200 MiB of zeros is skipped with bounded memory, even if its header has false sizes."""
    path = tmp_path / "x.zip"
    with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED) as archive, archive.open("bomb", "w") as member:
        for _ in range(200):
            member.write(bytes(MIB))
    data = bytearray(path.read_bytes())
    central = data.index(b"PK\x01\x02")
    for packed, unpacked in ((len(data), 50 * MIB), (2**30, 50 * MIB), (len(data), 10)):
        struct.pack_into("<II", data, central + 20, packed, unpacked)
        tracemalloc.reset_peak()
        (found,) = opened(file_of(tmp_path / "y.zip", bytes(data)))
        assert isinstance(found, UnopenedFile)
    assert peak_mib() < 20
    assert list(reasons(path).values()) == ["it is 200 MiB; files over 64 MiB are not read"]


def quick_xz(data: bytes) -> bytes:
    """Compress with the fastest preset, but with the default dictionary size, which decompression must allocate."""
    return lzma.compress(data, filters=[{"id": lzma.FILTER_LZMA2, "preset": 0, "dict_size": 8 * MIB}])


@pytest.mark.system("unpacks a very large archive")
@pytest.mark.parametrize("pack", [gzip.compress, bz2.compress, quick_xz, zstd.compress])
def test_a_bomb_in_a_compressed_tar_is_stopped_while_it_unpacks(
    pack: Callable[[bytes], bytes], tmp_path: Path, peak_mib: Callable[[], float]
) -> None:
    """A member that expands more than 200 times or is too large is skipped, and later members are read."""
    bombs = [entry("bomb", bytes(60 * MIB)), entry("huge", bytes(65 * MIB))]
    path = file_of(tmp_path / "x", pack(tar_bytes(entry("a", b"1"), *bombs, entry("z", b"2"))))
    del bombs
    tracemalloc.reset_peak()
    assert opened(path) == [
        LoadedFile("x/a", b"1"),
        UnopenedFile("x/bomb", "it expands to more than 200 times its size, which suggests a zip bomb"),
        UnopenedFile("x/huge", "it is 65 MiB; files over 64 MiB are not read", has_content=False),
        LoadedFile("x/z", b"2"),
    ]
    assert peak_mib() < 60


@pytest.mark.system("unpacks a very large archive")
def test_repetitive_text_is_not_a_bomb(tmp_path: Path) -> None:
    """A log with many similar lines compresses well, and is still read."""
    log = b"".join(b"2026-01-01T00:00:%02d node%d corosync: token received %d\n" % (n % 60, n % 3, n * 7919 % 65521) for n in range(50_000))
    for mode in ("w:gz", "w:bz2", "w:xz"):
        assert opened(file_of(tmp_path / "x", tar_bytes(entry("log", log), mode=mode))) == [LoadedFile("x/log", log)]
    assert opened(zip_of(tmp_path / "x", {"log": log})) == [LoadedFile("x/log", log)]


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize("pack", [gzip.compress, bz2.compress, quick_xz])
def test_an_endless_compressed_tar_stops_at_the_size_limit(
    pack: Callable[[bytes], bytes], tmp_path: Path, monkeypatch: pytest.MonkeyPatch, peak_mib: Callable[[], float]
) -> None:
    """Data that is decompressed only to be skipped counts towards the limit, so that no stream can take hours."""
    monkeypatch.setattr(members, "BYTES_MAX", 20 * MIB)
    huge = tarfile.TarInfo("huge")
    huge.size = 2**40
    path = file_of(tmp_path / "x", pack(huge.tobuf(tarfile.GNU_FORMAT) + bytes(40 * MIB)))
    tracemalloc.reset_peak()
    assert opened(path) == [
        UnopenedFile("x/huge", "it is 1.0 TiB; files over 64 MiB are not read", has_content=False),
        UnopenedFile("x", "it was not read completely: the limit of 20 MiB in total was reached"),
    ]
    assert peak_mib() < 10


@pytest.mark.system("unpacks a very large archive")
def test_format_detection_decompresses_only_the_start_of_a_stream(tmp_path: Path, peak_mib: Callable[[], float]) -> None:
    """The first 512 bytes show whether a compressed file is a tar, so memory use stays small."""
    path = file_of(tmp_path / "x.gz", gzip.compress(bytes(200 * MIB)))
    tracemalloc.reset_peak()
    assert list(reasons(path).values()) == ["a compressed file, not an archive: decompress it first"]
    assert peak_mib() < 5


@pytest.mark.parametrize("pack", [bytes, gzip.compress])
@pytest.mark.parametrize("kind", [tarfile.REGTYPE, tarfile.XHDTYPE, tarfile.XGLTYPE, tarfile.GNUTYPE_LONGNAME, tarfile.GNUTYPE_SPARSE])
@pytest.mark.parametrize("size", [-512, -(2**40), 2**40, 2**70])
def test_a_header_that_claims_any_size_takes_no_memory(
    size: int, kind: bytes, pack: Callable[[bytes], bytes], tmp_path: Path, peak_mib: Callable[[], float]
) -> None:
    """A huge or negative size in a file header or an extended header is reported, not allocated, and nothing loops."""
    info = tarfile.TarInfo("huge")
    info.size, info.type = size, kind
    path = file_of(tmp_path / "x", pack(tar_bytes(entry("a", b"1"))[:1024] + info.tobuf(tarfile.GNU_FORMAT) + bytes(4096)))
    found = opened(path)
    assert found[0] == LoadedFile("x/a", b"1")
    assert all(isinstance(member, UnopenedFile) for member in found[1:])
    assert found[-1].name == "x"
    assert peak_mib() < 5


def test_ten_thousand_extended_headers_cause_no_recursion(tmp_path: Path) -> None:
    """Headers that only describe the next header are processed in a loop."""
    header = tarfile.TarInfo._create_pax_generic_header({"comment": "x"}, tarfile.XHDTYPE, "utf-8")
    path = file_of(tmp_path / "x", header * 10_000 + tar_bytes(entry("a", b"1")))
    assert opened(path) == [LoadedFile("x/a", b"1")]


@pytest.mark.parametrize("body", [b"0 a=b\n", b"5 a=b\n" * 2, b"99 path=x\n", b"x path=y\n", b"1" * 64, b"12 size=-12\n", b"-5 a=b\n"])
def test_a_malformed_pax_header_is_reported_as_damage(body: bytes, tmp_path: Path) -> None:
    """A record with a wrong length or number ends the archive with a reason, and never loops."""
    info = entry("h", body, tarfile.XHDTYPE)[0]
    path = file_of(tmp_path / "x", info.tobuf() + body.ljust(512, b"\0") + tar_bytes(entry("a", b"1")))
    found = opened(path)
    assert found[-1].name == "x"
    assert "damaged" in found[-1].reason


def test_damage_in_the_middle_of_a_tar_is_reported(tmp_path: Path) -> None:
    """Members before the damage are read and the damage is reported, whereas `tarfile` would stop silently."""
    data = bytearray(tar_bytes(entry("a", b"1"), entry("b", b"2"), entry("c", b"3")))
    data[1024 + 10] ^= 0xFF
    found = opened(file_of(tmp_path / "x", bytes(data)))
    assert found == [LoadedFile("x/a", b"1"), UnopenedFile("x", "the archive is truncated or damaged, and was read only up to that point")]


@pytest.mark.parametrize("mode", ["w", "w:gz", "w:bz2", "w:xz"])
def test_a_truncated_tar_is_reported(mode: str, tmp_path: Path) -> None:
    """Wherever a tar is truncated, the last entry reports that it was not read completely."""
    data = tar_bytes(*(entry(str(number), os.urandom(700)) for number in range(4)), mode=mode)
    # Only the padding after the end mark of a plain tar may be missing without loss.
    whole = 4 * 1536 + 512 if mode == "w" else len(data)
    for length in range(600, whole, 97):
        found = opened(file_of(tmp_path / "x", data[:length]))
        assert isinstance(found[-1], UnopenedFile), length


def test_a_missing_tar_end_marker_is_reported(tmp_path: Path) -> None:
    """A tar truncated between two members looks complete, except for the missing end marker."""
    path = file_of(tmp_path / "x", tar_bytes(entry("a", b"1"), entry("b", b"2"))[:1024])
    assert opened(path) == [
        LoadedFile("x/a", b"1"),
        UnopenedFile("x", "the tar archive has no end marker: it may be truncated"),
    ]


@pytest.mark.parametrize("mode", ["w", "w:gz"])
def test_data_after_the_end_of_a_tar_is_reported(mode: str, tmp_path: Path) -> None:
    """If a file contains two tars, the second is not read, and this is reported."""
    path = file_of(tmp_path / "x", tar_bytes(entry("a", b"1"), mode=mode) + tar_bytes(entry("b", b"2"), mode=mode))
    assert opened(path) == [LoadedFile("x/a", b"1"), UnopenedFile("x", "data after the end of the archive was not read")]


def test_an_xz_with_an_oversized_dictionary_is_skipped(tmp_path: Path) -> None:
    """The dictionary size is limited, because an xz header can request up to 4 GiB."""
    filters = [{"id": lzma.FILTER_LZMA2, "preset": 1, "dict_size": 256 * MIB}]
    path = file_of(tmp_path / "x", lzma.compress(tar_bytes(entry("a", b"1")), filters=filters))
    assert list(reasons(path).values()) == ["the xz file is truncated or damaged"]


def test_a_zstd_with_an_oversized_window_is_skipped(tmp_path: Path) -> None:
    packer = zstd.ZstdCompressor(options={zstd.CompressionParameter.window_log: 28})
    path = file_of(tmp_path / "x", packer.compress(tar_bytes(entry("a", b"1"))) + packer.flush())
    assert list(reasons(path).values()) == ["the zstd file is truncated or damaged"]


def test_a_compressed_tar_in_several_streams_is_one_archive(tmp_path: Path) -> None:
    """Parallel compressors write concatenated streams, which are read as one."""
    data = tar_bytes(entry("a", b"1"), entry("b", b"2"))
    for pack in (gzip.compress, bz2.compress, lzma.compress, zstd.compress):
        path = file_of(tmp_path / "x", pack(data[:700]) + pack(data[700:]))
        assert opened(path) == [LoadedFile("x/a", b"1"), LoadedFile("x/b", b"2")]


def test_an_encrypted_member_is_skipped_and_the_others_read(tmp_path: Path) -> None:
    """A member that needs a password is reported, with advice to extract it."""
    data = bytearray(zip_of(tmp_path / "x", {"a": b"1", "b": b"2"}, zipfile.ZIP_STORED).read_bytes())
    data[data.index(b"PK\x01\x02") + 8] |= 1
    data[6] |= 1
    found = opened(file_of(tmp_path / "x", bytes(data)))
    assert found == [
        UnopenedFile("x/a", "encrypted: extract the archive with its password and specify the directory"),
        LoadedFile("x/b", b"2"),
    ]


@pytest.mark.parametrize("method", [zipfile.ZIP_BZIP2, zipfile.ZIP_LZMA, 9, 97])
def test_an_unsupported_zip_method_is_skipped(method: int, tmp_path: Path) -> None:
    """Only stored and deflated members are read; for any other member, the method number is reported."""
    real = method if method in (zipfile.ZIP_BZIP2, zipfile.ZIP_LZMA) else zipfile.ZIP_STORED
    data = bytearray(zip_of(tmp_path / "x", {"a": b"1"}, real).read_bytes())
    struct.pack_into("<H", data, data.index(b"PK\x01\x02") + 10, method)
    reason = f"compressed with zip method {method}; only stored and deflated files are read"
    assert opened(file_of(tmp_path / "x", bytes(data))) == [UnopenedFile("x/a", reason)]


def test_a_zip_member_with_a_wrong_checksum_is_damaged_and_the_next_is_read(tmp_path: Path) -> None:
    """Content that does not match its checksum is never used as evidence."""
    data = bytearray(zip_of(tmp_path / "x", {"a": b"supported", "b": b"2"}, zipfile.ZIP_STORED).read_bytes())
    data[data.index(b"supported")] ^= 1
    found = opened(file_of(tmp_path / "x", bytes(data)))
    assert found == [
        UnopenedFile("x/a", "damaged: the contents do not match the archive's header", damaged_archive="x"),
        LoadedFile("x/b", b"2"),
    ]


def test_a_truncated_zip_is_reported(tmp_path: Path) -> None:
    """A zip has its table of contents at the end, so a truncated one is reported and not read at all."""
    data = zip_of(tmp_path / "x", FILES).read_bytes()
    for length in range(4, len(data), 13):
        assert opened(file_of(tmp_path / "x", data[:length])) == [UnopenedFile("x", "a zip archive that is truncated or damaged")]


def test_a_huge_table_of_contents_is_not_read(tmp_path: Path, peak_mib: Callable[[], float]) -> None:
    """A zip whose table of contents alone is over 8 MiB is skipped before it is parsed."""
    size = 40 * MIB
    end = struct.pack("<4s4H2LH", b"PK\x05\x06", 0, 0, 1, 1, size, 4, 0)
    with (tmp_path / "x").open("wb") as file:
        file.write(b"PK\x03\x04")
        file.truncate(4 + size)
        file.seek(4 + size)
        file.write(end)
    assert opened(tmp_path / "x") == [UnopenedFile("x", "its table of contents is over 8.0 MiB")]
    assert peak_mib() < 20


def test_an_archive_over_the_total_size_limit_is_not_opened(tmp_path: Path) -> None:
    """A tar of several GiB is skipped by its size alone, without being scanned."""
    path = file_of(tmp_path / "x", tar_bytes(entry("a", b"1")))
    with path.open("r+b") as file:
        file.truncate(3000 * MIB)
    assert opened(path) == [UnopenedFile("x", "it is 2.9 GiB; archives over 1.0 GiB are not opened")]


# Whatever comes in

ZIP = io.BytesIO()
with zipfile.ZipFile(ZIP, "w", zipfile.ZIP_DEFLATED) as _archive:
    for _name, _data in FILES.items():
        _archive.writestr(zipfile.ZipInfo(_name), _data * 20)
TAR = tar_bytes(*(entry(name, data * 20) for name, data in FILES.items()), entry("é" * 120, b"1"), entry("l", kind=tarfile.SYMTYPE))
SAMPLES = {"zip": ZIP.getvalue(), "tar": TAR, "tar.gz": gzip.compress(TAR), "tar.xz": lzma.compress(TAR), "tar.bz2": bz2.compress(TAR)}
SAMPLES["tar.zst"] = zstd.compress(TAR, options={zstd.CompressionParameter.checksum_flag: 1})


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize("kind", SAMPLES)
def test_a_corrupted_archive_never_raises(kind: str, tmp_path: Path) -> None:
    """After any bytes are changed, removed or inserted, the result is a deterministic list of members and skip reasons."""
    sample = SAMPLES[kind]
    path = tmp_path / "x"
    place = st.integers(0, len(sample) - 1)
    change = st.tuples(place, st.integers(0, 3), st.binary(min_size=1, max_size=12))

    @given(st.lists(change, min_size=1, max_size=6))
    @settings(max_examples=100, deadline=None, database=None, derandomize=True)
    def check(changes: list[tuple[int, int, bytes]]) -> None:
        data = sample
        for at, removed, added in changes:
            data = data[:at] + added + data[at + removed + len(added) if removed < 3 else at :]
        path.write_bytes(data)
        found = opened(path)
        assert all(
            isinstance(member, LoadedFile | UnopenedFile) and member.name.split("/")[0] == "x" and member.name.isprintable()
            for member in found
        )
        assert all(member.reason for member in found if isinstance(member, UnopenedFile))
        assert found == opened(path)

    check()


@pytest.mark.system("unpacks a very large archive")
@pytest.mark.parametrize("kind", ["tar", "tar.gz"])
def test_a_corrupted_tar_header_with_a_valid_checksum_never_raises(kind: str, tmp_path: Path) -> None:
    """The checksums are recomputed, so that the corruption gets past the first check of each header."""
    path = tmp_path / "x"

    @given(st.lists(st.tuples(st.integers(0, 6), st.integers(0, 511), st.binary(min_size=1, max_size=12)), min_size=1, max_size=4))
    @settings(max_examples=200, deadline=None, database=None, derandomize=True)
    def check(changes: list[tuple[int, int, bytes]]) -> None:
        data = bytearray(TAR)
        for block, at, added in changes:
            start = block * 512
            data[start + at : start + min(512, at + len(added))] = added[: 512 - at]
            data[start + 148 : start + 156] = b" " * 8
            data[start + 148 : start + 156] = b"%06o\0 " % sum(data[start : start + 512])
        path.write_bytes(data if kind == "tar" else gzip.compress(data, 1))
        for member in opened(path):
            assert isinstance(member, LoadedFile | UnopenedFile)

    check()


def test_any_small_file_is_read_unchanged_or_skipped(tmp_path: Path) -> None:
    """Arbitrary bytes give either one member with exactly those bytes, or a skip reason."""
    path = tmp_path / "x"

    @given(st.binary(max_size=600))
    @settings(max_examples=100, deadline=None, database=None, derandomize=True)
    def check(data: bytes) -> None:
        path.write_bytes(data)
        (found,) = opened(path)
        assert found == LoadedFile("x", data) or isinstance(found, UnopenedFile)

    check()


def test_a_directory_and_its_zip_and_tar_give_the_same_members(tmp_path: Path) -> None:
    """The same files give the same members in the same order, however they are bundled."""
    (tmp_path / "x").mkdir()
    for name, data in FILES.items():
        (tmp_path / "x" / name).parent.mkdir(parents=True, exist_ok=True)
        file_of(tmp_path / "x" / name, data)
    with tarfile.open(tmp_path / "t", "w") as tar:
        tar.add(tmp_path / "x", ".")
    zip_of(tmp_path / "z", FILES)
    found = [
        [(member.name.split("/", 1)[1], member.data) for member in opened(tmp_path / name) if isinstance(member, LoadedFile)]
        for name in "xtz"
    ]
    assert found[0] == found[1] == found[2]
    assert len(found[0]) == 4


@pytest.mark.system("unpacks a very large archive")
def test_one_member_is_in_memory_at_a_time(tmp_path: Path, peak_mib: Callable[[], float]) -> None:
    """Bundles of 320 MiB are read within the memory of a few members."""
    for number in range(10):
        file_of(tmp_path / f"{number}", bytes(32 * MIB))
    with tarfile.open(tmp_path / "t.tar", "w") as tar:
        for number in range(3):
            tar.add(tmp_path / f"{number}", f"{number}")
    tracemalloc.reset_peak()
    total = 0
    for member in open_bundle(tmp_path):
        assert isinstance(member, LoadedFile)
        total += len(member.data)
    assert total == 13 * 32 * MIB
    assert peak_mib() < 110


def test_a_plain_file_loads_no_archive_library() -> None:
    """The command starts fast: a single file needs neither `zipfile` nor `tarfile`."""
    code = (
        "import sys\nat_start = set(sys.modules)\nfrom pathlib import Path\nfrom supportable.evidence.opening.walking import open_bundle\n"
        "list(open_bundle(Path(sys.argv[1])))\n"
        "print(sorted({'zipfile', 'tarfile', 'lzma', 'bz2', 'gzip', 'shutil', 'tempfile', 'dataclasses'} & set(sys.modules) - at_start))"
    )
    result = subprocess.run([sys.executable, "-c", code, __file__], env=os.environ | REAL_CLOCK, capture_output=True, text=True, check=True)
    assert result.stdout == "[]\n"
