"""Reads the *sources* of systems from the database, and what their stored answers were computed from.

A source is a fleet (an uploaded inventory, with a *mapping* that says what its columns mean) or one saved deployment:

>>> AnswerSource(fleet="south").id, AnswerSource(deployment="moss").id
('fleets/south', 'deployments/moss')

Its answers are out of date when their `AnswerBasis` differs from today's. The column `due` has the first date on which they can change, and
is empty for at once. Until that date they are moved on to each new day without judging.
"""

import json
from collections.abc import Sequence
from datetime import timedelta
from hashlib import sha256
from pathlib import Path
from typing import NamedTuple

from supportable.serve import clock
from supportable.serve.refusals import not_found
from supportable.serve.storage.database import Database, from_row

_PARTIAL, _SKIPPED_ENDS = "partial", "skipped_ends"
CHANGES_RETENTION = timedelta(days=400)


class AnswerBasis(NamedTuple):
    """The inputs of answers: the digests of facts, mapping and policies, and the date."""

    facts: str
    mapping: str
    day: str
    policy: str


class AnswerSource(NamedTuple):
    """A fleet or a saved deployment; the other id is empty."""

    fleet: str = ""
    deployment: str = ""

    @property
    def id(self) -> str:
        return f"fleets/{self.fleet}" if self.fleet else f"deployments/{self.deployment}"


class StoredFleet(NamedTuple):
    """What a worker process needs to load a fleet. `files` has the name and digest of each file, and `export` names the inventory."""

    database: Path | str
    id: str
    export: str
    files: tuple[tuple[str, str], ...]
    mapping: str

    @property
    def source(self) -> AnswerSource:
        return AnswerSource(fleet=self.id)

    def basis(self, day: str, policy: str) -> AnswerBasis:
        """Return the inputs of its answers for a date."""
        files_digest = sha256(ascii(self.files).encode()).hexdigest()
        mapping_digest = sha256(ascii(self.mapping).encode()).hexdigest()
        return AnswerBasis(files_digest, mapping_digest, day, policy)


class FleetNotes(NamedTuple):
    """Remarks from reading a fleet, such as skipped rows."""

    notes: Sequence[str] = ()
    is_partial: bool = False
    """Whether a part of the inventory was left out. The remarks say which."""
    skipped_ends: Sequence[str] = ()
    """The ended programs that the mapping skips."""

    @property
    def stored(self) -> str:
        """The text in the database. Every version finds the remarks at its end."""
        skipped = [{_SKIPPED_ENDS: self.skipped_ends}] if self.skipped_ends else []
        return json.dumps([_PARTIAL, *skipped, self.notes] if self.is_partial else [*skipped, self.notes])


class StoredDeployment(NamedTuple):
    """A deployment with its latest facts: `known` is their JSON (see `knowledge.py`), and `digest` the digest of that.

    `how` is the kind of the step that led to them, such as `reported`, and `person` the person or node that took it.
    """

    name: str
    owner: str
    digest: str
    known: str
    how: str
    person: str


class LastSeen(NamedTuple):
    """By what, such as a report or an export, and when a source was last seen."""

    seen_by: str
    seen_at: str


def last_seen(database: Database, source: AnswerSource) -> LastSeen | None:
    """Return how and when the facts of a source last arrived, `None` if it has no answers yet."""
    row = database.row("SELECT seen_by, seen_at FROM sources WHERE tenant = 'local' AND id = ?", source.id)
    return None if row is None else from_row(LastSeen, row)


def load_deployment(database: Database, name: str) -> StoredDeployment:
    """Return a deployment by its id, or refuse the request."""
    query = """
        SELECT d.name, d.owner, r.digest, r.known, r.how, r.person FROM deployments d
        JOIN readings r ON r.tenant = d.tenant AND r.deployment = d.id AND r.number = d.number WHERE d.tenant = 'local' AND d.id = ?"""
    if (row := database.row(query, name)) is None:
        raise not_found("deployment")
    return from_row(StoredDeployment, row)


def set_owner(database: Database, name: str, owner: str) -> None:
    """Write the owner of a deployment and of its cases; its system is updated when its answer is stored."""
    database.write("UPDATE case_systems SET owner = ? WHERE tenant = 'local' AND deployment = ?", owner, name)
    database.write("UPDATE deployments SET owner = ? WHERE tenant = 'local' AND id = ?", owner, name)


def load_fleets(database: Database, address: Path | str) -> list[StoredFleet]:
    """Return all fleets; `address` is that of the database."""
    query = """
        SELECT f.id, f.mapping, u.role, u.name, u.digest FROM fleets f
        JOIN fleet_files u ON u.tenant = f.tenant AND u.fleet = f.id WHERE f.tenant = 'local' ORDER BY f.id, u.role"""
    files_by_fleet: dict[tuple[str, str], dict[str, tuple[str, str]]] = {}
    for row in database.rows(query):
        files_by_fleet.setdefault((row["id"], row["mapping"]), {})[row["role"]] = (row["name"], row["digest"])
    stored = []
    for (name, mapping), files_by_role in files_by_fleet.items():
        export_name, _ = files_by_role["export"]
        stored.append(StoredFleet(address, name, export_name, tuple(files_by_role.values()), mapping))
    return stored


def basis_of(database: Database, source: AnswerSource) -> AnswerBasis | None:
    """Return the inputs of the stored answers of a source, `None` if it has none yet."""
    row = database.row("SELECT facts, mapping, day, policy FROM sources WHERE tenant = 'local' AND id = ?", source.id)
    return None if row is None else from_row(AnswerBasis, row)


def notes_of(database: Database, fleet: str = "") -> FleetNotes:
    """Return the remarks from reading a fleet, or those of all fleets together."""
    rows = database.rows("SELECT notes FROM sources WHERE tenant = 'local' AND fleet IS NOT NULL AND ? IN ('', fleet)", fleet)
    marks, notes = [], []
    for row in rows:
        # Schema 2 stored a further value before the remarks.
        *before, remarks = json.loads(row["notes"])
        marks += before
        notes += remarks
    skipped_ends = {program for mark in marks if isinstance(mark, dict) for program in mark.get(_SKIPPED_ENDS, ())}
    return FleetNotes(notes, _PARTIAL in marks, sorted(skipped_ends))


def advance_unchanged(database: Database, day: str, policy: str) -> None:
    """Make every answer that is not due yet the answer of this date, and drop old changes. The caller commits."""
    if database.row("SELECT 1 FROM sources WHERE policy = ? AND day < ? AND due > ? LIMIT 1", policy, day, day):
        database.write("UPDATE sources SET day = ? WHERE policy = ? AND day < ? AND due > ?", day, policy, day, day)
        database.write("DELETE FROM changes WHERE at < ?", clock.now(-CHANGES_RETENTION))


def deployments_due(database: Database, day: str, policy: str) -> list[AnswerSource]:
    """Return the deployments that have no current answer for this date and these policies."""
    query = """
        SELECT d.id FROM deployments d LEFT JOIN sources s ON s.tenant = d.tenant AND s.deployment = d.id
        WHERE d.tenant = 'local' AND (s.id IS NULL OR s.day != ? OR s.policy != ? OR s.due = '') ORDER BY d.id"""
    return [AnswerSource(deployment=row["id"]) for row in database.rows(query, day, policy)]
