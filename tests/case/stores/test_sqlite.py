"""The SQLite store with missing permissions, damage, full disks, and files that are not stores."""

import os
import shutil
import sqlite3
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path
from random import Random

import pytest

from case_logs import AT, execute, log_of
from prerequisites import program, require
from supportable.case.log.events import chain_event
from supportable.case.stores.places import open_store
from supportable.case.stores.store import verify_case
from supportable.errors import StoreError, UsageError

NOBODY = 65534


@contextmanager
def as_unprivileged_user() -> Iterator[None]:
    """Switch to the user `nobody` if the tests run as root, because root ignores file permissions."""
    root = os.geteuid() == 0
    if root:
        os.seteuid(NOBODY)
    try:
        yield
    finally:
        if root:
            os.seteuid(0)


@pytest.fixture
def open_folder() -> Iterator[Path]:
    """Return a folder that `nobody` can access, unlike pytest's temporary folders."""
    folder = Path(tempfile.mkdtemp(prefix="supportable-cases-"))
    folder.chmod(0o755)
    yield folder
    folder.chmod(0o700)
    shutil.rmtree(folder)


def create_store(path: Path, count: int = 3) -> bytes:
    store = open_store(str(path))
    store.append(log_of("c", count), {"title": "c"})
    store.close()
    return path.read_bytes()


@pytest.mark.parametrize("umask", [0o022, 0o077, 0o000])
def test_the_first_write_creates_a_private_file_and_folders(tmp_path, umask):
    """With any umask, only the owner can access the store and its folders."""
    path = tmp_path / "a" / "b" / "cases.sqlite"
    before = os.umask(umask)
    try:
        create_store(path)
    finally:
        os.umask(before)

    assert path.stat().st_mode & 0o777 == 0o600
    assert {folder.stat().st_mode & 0o777 for folder in (path.parent, path.parent.parent)} == {0o700}


def test_a_store_is_one_file(tmp_path, opened):
    """Every acknowledged event is in the main file while the store is open, so a copy of that file is complete."""
    store = opened(str(tmp_path / "cases.sqlite"))
    for number in range(1, 6):
        store.append(log_of("c", number)[-1:])
        shutil.copy(tmp_path / "cases.sqlite", tmp_path / "copy.sqlite")
        copy = open_store(str(tmp_path / "copy.sqlite"))
        assert len(copy.events("c")) == number
        copy.close()

    assert sorted(path.name for path in tmp_path.iterdir()) == ["cases.sqlite", "copy.sqlite"]


def test_a_file_that_is_not_a_store_is_refused_and_left_alone(tmp_path, opened):
    """A text, another program's database and a folder are distinguished, and stay as they are."""
    text, other = tmp_path / "notes.txt", tmp_path / "other.sqlite"
    text.write_text("not a database, but long enough to have a header of a hundred bytes if it were one, which it is not" * 9)
    execute(str(other), "CREATE TABLE events (x)")
    before = text.read_bytes(), other.read_bytes()

    with pytest.raises(StoreError, match=r"notes.txt: is not a case store\nhint: specify another file"):
        opened(str(text))
    with pytest.raises(StoreError, match=r"other.sqlite: is a database of another program"):
        opened(str(other))
    with pytest.raises(StoreError, match=r": is a directory, not a case store\nhint: specify a file, such as `.*cases.sqlite`"):
        opened(str(tmp_path))
    with pytest.raises(StoreError, match="cannot be opened: not a directory"):
        opened(str(text / "cases.sqlite"))
    assert (text.read_bytes(), other.read_bytes()) == before


@pytest.mark.parametrize("where", ["mysql://host/x", "sqlite:///x", "", "~nobody-of-that-name/x"])
def test_an_unknown_kind_of_location_is_refused(where):
    """An invalid store location is a usage error with a hint."""
    with pytest.raises(UsageError, match="\nhint: "):
        open_store(where)


def test_an_empty_file_is_an_empty_store(tmp_path, opened):
    """A zero-length file, as left by `touch` or by a crash just after creation, is a usable store without cases."""
    path = tmp_path / "cases.sqlite"
    path.touch()
    store = opened(str(path))

    assert store.cases() == ()
    store.append(log_of("c", 1))
    assert verify_case(store, "c") == []


def test_a_truncated_file_is_reported_at_every_length(tmp_path, opened):
    """A truncated file is refused with a hint and is not modified."""
    path = tmp_path / "cases.sqlite"
    whole = create_store(path, 200)
    page = 4096
    for length in [*range(2, 100, 7), *range(100, page, 499), *range(page, len(whole), page), len(whole) - 1]:
        path.write_bytes(whole[:length])
        with pytest.raises(StoreError) as caught:
            opened(str(path)).append(log_of("d", 1))
        assert "cases.sqlite: is " in str(caught.value)
        assert "\nhint: " in str(caught.value)
        assert path.read_bytes() == whole[:length]


@pytest.mark.system("a long scenario of cases")
def test_corruption_never_gives_a_wrong_case(tmp_path):
    """After random bytes are overwritten, the case is intact, fails verification or raises `StoreError`, never another exception."""
    path = tmp_path / "cases.sqlite"
    whole = create_store(path, 100)
    log = log_of("c", 100)
    random, detected = Random(7), 0
    for _ in range(150):
        start = random.randrange(len(whole))
        length = random.choice([1, 8, 512, 4096])
        corrupted = bytearray(whole)
        corrupted[start : start + length] = random.choice([bytes(length), random.randbytes(length)])
        path.write_bytes(corrupted[: len(whole)])
        store = None
        try:
            store = open_store(str(path))
            problems = verify_case(store, "c")
            assert problems or store.events("c") == log
            detected += bool(problems)
        except StoreError as error:
            detected += 1
            assert str(path) in str(error)
        finally:
            if store is not None:
                store.close()

    assert detected > 50


def test_a_read_only_file_can_be_read(open_folder):
    """Without write permission, a case can be verified, and an append reports that the store is read-only."""
    path = open_folder / "cases.sqlite"
    create_store(path)
    path.chmod(0o444)
    open_folder.chmod(0o555)
    with as_unprivileged_user():
        store = open_store(str(path))
        assert verify_case(store, "c") == []
        with pytest.raises(StoreError, match=r"is read-only\nhint: nothing was saved"):
            store.append(log_of("d", 1))
        assert [row.case for row in store.cases()] == ["c"]
        store.close()


def test_a_file_that_cannot_be_read_is_reported(open_folder):
    """Missing permission to read the file, or to enter or write to its folder, gives a clear error."""
    path = open_folder / "cases.sqlite"
    create_store(path)
    path.chmod(0o000)
    with as_unprivileged_user(), pytest.raises(StoreError, match="cannot be opened\nhint: check the permissions"):
        open_store(str(path))
    open_folder.chmod(0o555)
    with as_unprivileged_user(), pytest.raises(StoreError, match="cannot be opened: permission denied\nhint: "):
        open_store(str(open_folder / "new.sqlite")).append(log_of("c", 1))
    open_folder.chmod(0o000)
    with as_unprivileged_user(), pytest.raises(StoreError, match="cannot be opened: permission denied\nhint: "):
        open_store(str(path))


FILLING = """
import resource, signal, sys
from supportable.case.log.events import chain_event
from supportable.errors import StoreError
from supportable.case.stores.places import open_store
from supportable.case.stores.store import verify_case
place, limit = sys.argv[1], int(sys.argv[2])
if limit:
    resource.setrlimit(resource.RLIMIT_FSIZE, (limit, limit))
store, log = open_store(place), ()
try:
    for number in range(10_000):
        event = chain_event(log, "c", "2026-11-25T15:46:00Z", "tried", {"number": number, "output": "x" * 3000})
        store.append([event])
        log += (event,)
except StoreError as error:
    print(error)
    assert store.events("c") == log and verify_case(store, "c") == []
    print(len(log), "events kept")
"""


def fill(place: Path, limit: int) -> str:
    done = subprocess.run([sys.executable, "-c", FILLING, str(place), str(limit)], capture_output=True, text=True)
    assert done.stderr == ""
    return done.stdout


def test_a_file_size_limit_loses_nothing(tmp_path, opened):
    """At the file size limit an append fails clearly; earlier events are intact, and appending works again without the limit."""
    path = tmp_path / "cases.sqlite"
    message = fill(path, 300_000)

    assert "cases.sqlite: cannot " in message
    assert "\nhint: " in message
    stored = int(message.split()[-3])
    assert stored > 20
    store = opened(str(path))
    store.append([chain_event(store.events("c"), "c", AT, "tried", {})])
    assert store.head("c")[0] == stored + 1
    assert verify_case(store, "c") == []


@pytest.mark.system("needs root, to mount a small disk")
def test_a_full_disk_loses_nothing(tmp_path, opened):
    """On a disk of one megabyte, the append says that it is full; every event before it is there."""
    disk = tmp_path / "disk"
    disk.mkdir()
    mount = program("mount")
    require(os.geteuid() == 0, "only root may mount a small disk: run the tests as root")
    if subprocess.run([mount, "-t", "tmpfs", "-o", "size=1m", "none", str(disk)], capture_output=True).returncode:
        pytest.skip("this container does not allow mounting a small disk")
    try:
        message = fill(disk / "cases.sqlite", 0)
        assert "cases.sqlite: cannot grow: the disk is full\nhint: nothing was saved, and the existing data is intact" in message
        store = opened(str(disk / "cases.sqlite"))
        assert store.head("c")[0] == int(message.split()[-3]) > 50
        assert verify_case(store, "c") == []
        store.close()
    finally:
        subprocess.run(["umount", str(disk)], check=True)


def test_a_file_that_was_replaced_is_noticed(tmp_path, opened):
    """If the file is replaced while the store is open, the store uses the new file at that path."""
    path = tmp_path / "cases.sqlite"
    store = opened(str(path))
    log = log_of("c", 3)
    store.append(log[:1])
    shutil.copy(path, tmp_path / "backup.sqlite")
    store.append(log[1:2])
    (tmp_path / "backup.sqlite").replace(path)

    assert store.events("c") == log[:1]
    path.unlink()
    assert store.cases() == ()
    store.append(log)
    assert opened(str(path)).events("c") == log


def test_a_waiting_writer_does_not_block_the_other(tmp_path):
    """A waiting writer holds no lock that the other needs, so both succeed."""
    path = tmp_path / "cases.sqlite"
    create_store(path)
    holder = sqlite3.connect(path, isolation_level=None, timeout=2)
    holder.execute("BEGIN IMMEDIATE")
    holder.execute("INSERT INTO contents VALUES (?, x'00')", ("0" * 64,))

    def waiting() -> None:
        store = open_store(str(path))
        store.append(log_of("c", 4)[-1:])
        store.close()

    with ThreadPoolExecutor() as pool:
        done = pool.submit(waiting)
        time.sleep(0.3)
        holder.execute("COMMIT")
        holder.close()
        done.result()
    store = open_store(str(path))
    assert store.events("c") == log_of("c", 4)
    store.close()


def test_special_characters_in_file_names_have_no_effect(tmp_path, opened, monkeypatch):
    """URI syntax and `:memory:` in a path are treated as an ordinary file name."""
    monkeypatch.chdir(tmp_path)
    for name in ("a?mode=memory", "b%20c", "c#d", ":memory:", "file:e?mode=memory", "ä b"):
        opened(name).append(log_of("c", 1))
        assert (tmp_path / name).stat().st_size > 0


def test_a_hot_journal_is_rolled_back(tmp_path, opened):
    """A killed writer's partial write is rolled back when the store is next opened, even for reading."""
    path = tmp_path / "cases.sqlite"
    create_store(path)
    program = """
import os, sqlite3, sys
connection = sqlite3.connect(sys.argv[1], isolation_level=None)
connection.execute("PRAGMA cache_size = 1")
connection.execute("BEGIN IMMEDIATE")
connection.execute("INSERT INTO contents VALUES (?, zeroblob(3000000))", ("0" * 64,))
os.kill(os.getpid(), 9)
"""
    subprocess.run([sys.executable, "-c", program, str(path)])
    assert Path(f"{path}-journal").exists()
    assert path.stat().st_size > 1_000_000

    store = opened(str(path))
    assert store.events("c") == log_of("c", 3)
    assert not Path(f"{path}-journal").exists()
    with pytest.raises(StoreError, match="no content"):
        store.content("0" * 64)


def test_every_commit_reaches_the_disk(tmp_path, opened):
    """The store uses `synchronous = EXTRA` with a rollback journal, so that the journal and its deletion are synced to disk."""
    path = tmp_path / "cases.sqlite"
    create_store(path)
    store = opened(str(path))

    assert store._open_connection.execute("PRAGMA synchronous").fetchone() == (3,)
    assert store._open_connection.execute("PRAGMA journal_mode").fetchone() == ("delete",)
    assert sqlite3.threadsafety
