"""The console neither stores nor shows the passwords of a new inventory, and hides those of a stored one."""

import gzip
import io
import re
import zipfile

import openpyxl
import pytest
import time_machine

from console_in_process import console_in_process
from postgresql_server import shared_server
from prerequisites import INPUTS
from running_console import DAY, database_for
from supportable.fleet.inventory.columns.secret_columns import make_pseudonym
from supportable.serve.storage.backup import save_backup
from supportable.serve.storage.copying import load_snapshot
from supportable.serve.storage.database import open_database, open_session, upgrade
from supportable.serve.storage.fleet_secrets import hide_in_profile, hide_stored_names
from supportable.serve.storage.folder import Folder
from supportable.serve.storage.renaming import PRIMARY_KEYS

pytestmark = pytest.mark.system("judges several exports")

INVENTORIES = INPUTS / "inventories"
LINES = (INVENTORIES / "by-address.csv").read_text().splitlines()


@pytest.fixture(autouse=True)
def _one_day():
    with time_machine.travel(f"{DAY}T12:00:00Z"):
        yield


def export(lines, suffix):
    data = io.BytesIO()
    if suffix == "csv":
        data.write("\n".join(lines).encode())
    else:
        book = openpyxl.Workbook()
        for line in lines:
            book.active.append(line.split(","))
        book.save(data)
    return {"export": (f"lab.{suffix}", data.getvalue())}


def has_password(data: bytes) -> bool:
    if not data.startswith(b"PK"):
        return b"madeup" in data.lower()
    with zipfile.ZipFile(io.BytesIO(data)) as archive:
        return any(has_password(archive.read(name)) for name in archive.namelist())


def query(address, text):
    with open_database(address) as database:
        return [tuple(row) for row in database.rows(text)]


def places_with_password(console, fleet):
    both = ["/systems", "/changes", f"/fleets/{fleet}", f"/systems/{console.systems(fleet=fleet)[0]['id']}"]
    pages = [*both, "/", *(f"/fleets/{fleet}/{tab}" for tab in ("mapping", "files", "answers.csv"))]
    shown = {path: console.page(path) for path in pages}
    shown |= {f"API {path}": str(console.get(path)) for path in both}
    return [place for place, text in shown.items() if has_password(text.encode())]


@pytest.mark.parametrize("suffix", ["csv", "xlsx"])
def test_a_new_inventory_leaves_no_password_anywhere(tmp_path, suffix):
    """Neither does a newer export, or one that is held. The answers come from the stored file."""
    with console_in_process(tmp_path / "data") as console:
        console.send("POST", "/fleets", files=export(LINES, suffix))
        console.send("PATCH", "/fleets/lab", files=export([*LINES, "192.0.2.4,CentOS 7,root,Madeup4"], suffix))
        console.send("PATCH", "/fleets/lab", files=export(LINES[:2], suffix), status=409)

        statuses = {system["name"]: system["status"] for system in console.systems()}
        assert statuses == {"192.0.2.1": "open", "192.0.2.2": "not-supported", "192.0.2.3": "open", "192.0.2.4": "not-supported"}
        assert "it holds secrets" in console.page("/fleets/lab")
        assert places_with_password(console, "lab") == []
        messages = console.announcements()
        assert messages and "Madeup" not in str(messages)
        uploads = query(console.address, "SELECT data FROM fleet_files UNION ALL SELECT data FROM held_files")
        assert [has_password(data) for (data,) in uploads] == [False, False]
        save_backup(Folder(tmp_path / "data", url=database_for(tmp_path / "data")), tmp_path / "backup.zip")
    assert [path for path in tmp_path.rglob("*") if path.is_file() and has_password(path.read_bytes())] == []


@pytest.fixture
def stored(tmp_path):
    """The database that `stored-passwords/make.py` wrote with cc02afd8."""
    file = tmp_path / "console.sqlite"
    file.write_bytes(gzip.decompress((INVENTORIES / "stored-passwords" / "console.sqlite.gz").read_bytes()))
    return file


def start(address):
    """Do what a server does before it accepts requests."""
    with open_database(address) as database:
        hide_stored_names(database)


def list_tables(address):
    with open_session(address) as session:
        return list(session.tables())


def test_the_passwords_that_cc02afd8_stored_are_hidden(tmp_path, stored):
    """Systems keep their history, nobody is notified, and an upload stays whole until it is replaced."""
    kept = [
        "SELECT count(*) FROM systems",
        "SELECT run, kind, new_status FROM changes ORDER BY 1, 2, 3",
        "SELECT data FROM fleet_files",
        "SELECT id FROM outbox_events ORDER BY 1",
    ]
    before = [query(stored, text) for text in kept]
    start(stored)
    assert "plum" not in str([query(stored, f"SELECT * FROM {table}") for table in PRIMARY_KEYS]).lower()

    with console_in_process(tmp_path) as console:
        assert [query(stored, text) for text in kept] == before
        for fleet in console.get("/fleets")["items"]:
            assert places_with_password(console, fleet["id"]) == []
        changes = dict(query(stored, "SELECT name, kind FROM changes WHERE fleet = 'by-address'"))
        ((key,),) = query(stored, "SELECT value FROM settings WHERE name = 'pseudonym key'")
        assert changes == {make_pseudonym("Madeup-Plum72x", key): "worse", make_pseudonym("Madeup-Gone74x", key): "gone"}
        assert "pseudonyms are shown" in console.page("/fleets/by-address")

        assert b"Quince" in stored.read_bytes()
        console.export("with-passwords", (INVENTORIES / "with-passwords.csv").read_text())
        assert b"Quince" not in stored.read_bytes()


@pytest.mark.parametrize("kind", ["sqlite", "postgresql"])
def test_deployments_that_were_named_by_a_password_keep_everything_else(tmp_path, stored, kind):
    """Their old addresses still work. No table but the uploads' has a password, or an id that would confirm a guess."""
    steps = "SELECT d.ordinal, r.number, r.how, r.status FROM deployments d JOIN readings r ON r.deployment = d.id"
    old_steps = query(stored, steps)
    old_ids = [system for (system,) in query(stored, "SELECT id FROM systems WHERE name LIKE '%Madeup%'")]
    tables = [table for table in list_tables(stored) if table.name not in ("fleets", "fleet_files")]
    url = shared_server().new_database() if kind == "postgresql" else ""
    if url:
        load_snapshot(tmp_path, url, with_cases=False)
        stored = url
    start(stored)

    with console_in_process(tmp_path, url=url) as console:
        contents = {table.name: str(query(stored, table.query)) for table in tables}
        assert [name for name, text in contents.items() if re.search("|".join(["(?i)madeup", *old_ids]), text)] == []
        assert set(old_steps) <= set(query(stored, steps))
        assert all("hidden-" in console.get(f"/systems/{system}")["name"] for system in old_ids)
        assert console.get("/deployments/madeup-pear71x")["name"] == "Payroll"
        assert "RHEL 6" in console.page("/deployments/rhel")
        assert [risk["systems"] for risk in console.get("/risks")["items"]] == [1]
        for deployment in console.get("/deployments")["items"]:
            assert not has_password(console.page(f"/deployments/{deployment['id']}/history").encode())

        systems = console.systems()
        start(stored)
        assert console.systems() == systems


def test_renaming_knows_each_table_that_refers_to_a_system(stored):
    upgrade(stored)
    referring = {table.name for table in list_tables(stored) if {"system", "deployment", "source"} & set(table.columns)}

    assert referring - PRIMARY_KEYS.keys() == {"system_names"}


def test_the_samples_that_an_earlier_version_stored_are_hidden():
    proposed = """columns:
  Server: nodes.name
  OS: {names: operating-systems}
names:
  operating-systems:
    "Acme OS 3":   # 1 row
    "Madeup#4471":   # 1 row
  # Comment: "Login administrator / Madeup123" 1, "shop" 1
"""
    samples = {"Server": ["sqlprod01"], "OS": ["Acme OS 3", "Madeup#4471"], "Comment": ["MySQL 5.7 Madeup"]}

    profile = hide_in_profile({"proposed": proposed, "columns": samples})

    assert profile["columns"] == {"Server": ["sqlprod01"], "OS": ["Acme OS 3", "[not shown]"], "Comment": ["MySQL 5.7 [not shown]"]}
    assert "Madeup" not in profile["proposed"] and '"Acme OS 3":' in profile["proposed"]
