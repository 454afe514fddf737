"""Holds back an *export* (a new upload of a fleet's inventory) that looks wrong, for example because it is much smaller than the last.

The fleet keeps its previous files meanwhile. The export is held until somebody confirms or discards it, or a usable one arrives.
"""

import json
from collections.abc import Iterable
from enum import StrEnum
from pathlib import Path
from typing import NamedTuple

from supportable.serve.storage.database import Database, from_row


class HoldReason(StrEnum):
    """Why an export is held. `EMPTY` has rows but no systems, and the mapping does not fit one that is `UNREADABLE`.

    `NO_ROWS` is a file from which no row could be read at all. An `OFFERED` file was uploaded as a new fleet, and may be the update of
    this one (`use_cases/update_offers.py`). With `WHICH_SHEET`, somebody must name the one to read.
    None of these three can be confirmed.
    """

    EMPTY = "empty"
    SMALLER = "smaller"
    EMPTIED_COLUMN = "emptied-column"
    UNREADABLE = "unreadable"
    NO_ROWS = "no-rows"
    OFFERED = "offered"
    WHICH_SHEET = "which-sheet"


class HeldExport(NamedTuple):
    """`name` is that of the file, `mapping` the one that was sent with it, and `inspection` what was found in it, as JSON.

    Of an offered file, `inspection` has the other fields of the form. Of one with several sheets, it lists them under `sheets`.
    """

    fleet: str
    id: str
    at: str
    person: str
    name: str
    reason: HoldReason
    message: str
    mapping: str
    inspection: str

    @property
    def can_be_confirmed(self) -> bool:
        return self.reason not in (HoldReason.NO_ROWS, HoldReason.OFFERED, HoldReason.WHICH_SHEET)

    @property
    def sheets(self) -> list[str]:
        """The sheets to choose from."""
        return list(json.loads(self.inspection).get("sheets", ()))


def by_fleet(database: Database) -> dict[str, HeldExport]:
    """Return the held export of each fleet that has one."""
    query = "SELECT *, looks AS inspection FROM held_exports WHERE tenant = 'local' ORDER BY fleet"
    return {row["fleet"]: from_row(HeldExport, row, reason=HoldReason(row["reason"])) for row in database.rows(query)}


def store(database: Database, export: HeldExport, files: Iterable[tuple[str, Path, str]]) -> None:
    """Replace the held export of a fleet. `files` has the role (such as `export`), path and digest of each."""
    discard(database, export.fleet)
    database.write("INSERT INTO held_exports VALUES ('local', ?, ?, ?, ?, ?, ?, ?, ?, ?)", *map(str, export))
    for role, path, digest in files:
        values = (export.fleet, role, path.name, digest)
        database.write_file("INSERT INTO held_files VALUES ('local', ?, ?, ?, ?, ?)", *values, file=path, into=("held_files", "data"))


def read_files(database: Database, fleet: str) -> dict[str, tuple[str, bytes]]:
    """Return the name and content of each held file of a fleet, by role."""
    query = "SELECT role, name, data FROM held_files WHERE tenant = 'local' AND fleet = ?"
    return {row["role"]: (row["name"], bytes(row["data"])) for row in database.rows(query, fleet)}


def release(database: Database, fleet: str) -> list[str]:
    """Make the held files those of the fleet, and return their roles."""
    query = "SELECT role FROM held_files WHERE tenant = 'local' AND fleet = ? ORDER BY role DESC"
    roles = [row["role"] for row in database.rows(query, fleet)]
    database.write_each("DELETE FROM fleet_files WHERE tenant = 'local' AND fleet = ? AND role = ?", ((fleet, role) for role in roles))
    copy = "INSERT INTO fleet_files SELECT tenant, fleet, role, name, digest, data FROM held_files WHERE tenant = 'local' AND fleet = ?"
    database.write(copy, fleet)
    discard(database, fleet)
    return roles


def discard(database: Database, fleet: str) -> None:
    """Delete the held export of a fleet, if it has one."""
    database.write("DELETE FROM held_exports WHERE tenant = 'local' AND fleet = ?", fleet)
