"""A console that is killed (SIGKILL) at the worst moments loses nothing that it acknowledged."""

import shutil
import signal
import sqlite3
from contextlib import closing

import httpx
import psutil
import pytest

from running_console import FENCING_OFF, INVENTORY, Console, serve
from supportable.serve.storage.backup import check_folder
from supportable.serve.storage.database import SCHEMA_STEPS
from supportable.serve.storage.folder import Folder

pytestmark = pytest.mark.system("starts and kills many consoles")


def killed_at(statement: str, after: str = "") -> str:
    """Return code that makes a process kill itself when SQLite starts `statement` after `after`, with its writes already on disk."""
    return f"""
import os, sqlite3
connect, seen = sqlite3.connect, []
def trace(sql):
    if {after!r} in sql: seen.append(1)
    if seen and {statement!r} in sql: os.kill(os.getpid(), 9)
def traced(*given, **named):
    made = connect(*given, **named)
    made.execute("PRAGMA cache_size = 1")
    made.set_trace_callback(trace)
    return made
sqlite3.connect = traced
"""


def acknowledged(console):
    return [console.api.get(path).raise_for_status().json() for path in ("/deployments", "/deployments/mail", "/cases/mail-1", "/fleets")]


@pytest.fixture(scope="module")
def filled(tmp_path_factory):
    """The data folder of a console that was killed right after its last reply, and the data that it had acknowledged."""
    with Console(tmp_path_factory.mktemp("filled") / "data", database="") as console:
        console.api.post("/fleets", files={"export": ("a.csv", INVENTORY)}).raise_for_status()
        console.ready("/systems.csv")
        console.enter(console.open_case("mail"), kind="note", text="acknowledged")
        found = acknowledged(console)
        console.process.kill()
    return console.folder, found


@pytest.fixture
def folder(filled, tmp_path):
    return shutil.copytree(filled[0], tmp_path / "data")


def test_killed_during_an_upload(filled, folder):
    """Killed during the transfer, and again before the commit: nothing is stored, and a retry with the key stores it once."""
    upload = {"files": {"files": ("a.yaml", FENCING_OFF)}, "headers": {"idempotency-key": "k"}}
    with Console(folder) as console, pytest.raises(httpx.TransportError):

        def half():
            yield b'--b\r\nContent-Disposition: form-data; name="files"; filename="a"\r\n\r\n' + bytes(20_000_000)
            console.process.kill()

        console.api.post("/deployments", content=half(), headers={"content-type": "multipart/form-data; boundary=b"})
    with Console(folder, before=killed_at("COMMIT", after="INSERT INTO readings")) as console, pytest.raises(httpx.TransportError):
        console.api.post("/deployments", **upload)
    assert list((folder / "console-scratch").iterdir()) != []

    with Console(folder) as console:
        assert acknowledged(console) == filled[1] and list((folder / "console-scratch").iterdir()) == []
        assert [console.api.post("/deployments", **upload).json()["id"] for _ in "ab"] == ["file-server"] * 2


@pytest.mark.parametrize(("statement", "entries"), [("COMMIT", 2), ("INTO replies", 3)])
def test_killed_while_recording_an_entry(filled, folder, statement, entries):
    """Whether killed before or after the commit, the entry is stored completely or not at all, and a retry never duplicates it."""

    def send(console):
        headers = {"if-match": console.api.get("/cases/mail-1").headers["etag"], "idempotency-key": "k"}
        return console.api.post("/cases/mail-1/events", json={"kind": "note", "text": "cut off"}, headers=headers)

    with Console(folder, before=killed_at(statement, after="INSERT INTO events")) as console, pytest.raises(httpx.TransportError):
        send(console)

    with Console(folder) as console:
        assert send(console).status_code == 409
        events = console.api.get("/cases/mail-1").json()["events"]
    assert len(events) == entries and events[:2] == filled[1][2]["events"] and check_folder(Folder(folder)).cases == 1


def test_killed_during_an_upgrade(filled, folder, process):
    """An interrupted upgrade leaves the data unchanged and succeeds on restart; the older version then rejects the database."""
    step = "CREATE TABLE moved AS SELECT * FROM readings; DELETE FROM readings; INSERT INTO readings SELECT * FROM moved;"
    later = f"from supportable.serve.storage.database import SCHEMA_STEPS; SCHEMA_STEPS.append({step!r})"
    with serve(folder, before=later + killed_at("INSERT INTO readings")) as killed:
        assert killed.wait(60) == -signal.SIGKILL
    assert (folder / "console.sqlite-journal").exists() and check_folder(Folder(folder)).schema == len(SCHEMA_STEPS)

    with Console(folder, before=later) as console:
        assert acknowledged(console) == filled[1]
    with closing(sqlite3.connect(folder / f"console.schema-{len(SCHEMA_STEPS)}.sqlite")) as copy:
        assert copy.execute("SELECT count(*) FROM readings").fetchone() == (1,)
    refusal = f"has schema {len(SCHEMA_STEPS) + 1}, this program knows schemas up to {len(SCHEMA_STEPS)}"
    assert refusal in process("serve", "--port", "0", "--data", folder).stderr


def test_a_full_disk_gives_503(filled, folder):
    """Writes are rejected when files cannot grow, and the existing data can still be read."""
    with Console(folder) as console:
        psutil.Process(console.process.pid).rlimit(psutil.RLIMIT_FSIZE, (4096, 4096))

        assert console.api.post("/deployments", json={"words": "RHEL 9 cluster"}).status_code == 503
        assert console.api.post("/deployments", files={"files": ("a", bytes(2_000_000))}).status_code == 503
        assert acknowledged(console) == filled[1]
