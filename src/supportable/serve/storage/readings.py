"""Loads and saves deployments, for requests and for the background thread alike. It checks no rights.

A *deployment* is one saved cluster or machine. Its history is a sequence of *readings*, numbered from 1, and each holds all facts as
they were after one step. An upload writes reading 1, a correction reading 2, and the last reading is the current state.
"""

from collections.abc import Callable, Sequence
from enum import StrEnum
from hashlib import sha256
from itertools import count
from typing import NamedTuple

from supportable.advisor import Advice, Advisor
from supportable.formatting.status import shown_status
from supportable.serve import clock
from supportable.serve.refusals import Refusal, changed_meanwhile, not_found
from supportable.serve.storage import collection_dates, joined
from supportable.serve.storage.answers import system_id
from supportable.serve.storage.database import Database
from supportable.serve.storage.knowledge import StoredEvidence, evidence_from_json, evidence_to_json, with_collected, with_deployment_name
from supportable.serve.storage.sources import AnswerSource

DEPLOYMENTS_MAX = 20_000
NAME_MAX = 120


class SourceStep(StrEnum):
    """The steps of a history that come from live sources, or change which sources a deployment has."""

    REPORTED = "reported"
    IMPORTED = "imported"
    OVERDUE = "overdue"
    SAVED = "saved"
    JOINED = "joined"
    SPLIT = "split"
    LEFT = "left"
    LOST = joined.LOST


class SavedDeployment(NamedTuple):
    """A saved deployment with one of its readings: its `number`, the facts (`known`), and the `digest` of their stored text."""

    id: str
    name: str
    number: int
    digest: str
    known: StoredEvidence


class Step(NamedTuple):
    """A reading without its facts, as the history lists it. `status` is the displayed status."""

    number: int
    at: str
    person: str
    how: str
    name: str
    status: str
    headline: str
    digest: str


class ListedDeployment(NamedTuple):
    """A deployment without its facts; `owner` is empty for none."""

    id: str
    name: str
    owner: str


def history(database: Database, deployment: str) -> list[Step]:
    """Return the steps of a deployment, newest first."""
    columns = "SELECT number, at, person, how, name, status, headline, digest"
    return database.records(Step, f"{columns} FROM readings WHERE tenant = 'local' AND deployment = ? ORDER BY number DESC", deployment)


def system_id_of(deployment: str) -> str:
    """Return the id of a deployment among the systems."""
    return system_id(AnswerSource(deployment=deployment), "")


class DeploymentStore(NamedTuple):
    """The saved deployments. `store_answer` updates the lists; `person` is who writes, and empty for the server itself."""

    database: Database
    advisor: Advisor
    store_answer: Callable[[Database, str, Advice], None]
    person: str = ""
    notify: bool = False

    def load(self, deployment: str, number: int | None = None) -> SavedDeployment:
        """Return a deployment with its last reading or an earlier one."""
        query = (
            "SELECT * FROM readings WHERE tenant = 'local' AND deployment = ? AND number = coalesce(?, number) ORDER BY number DESC LIMIT 1"
        )
        row = self.database.row(query, deployment, number)
        if row is None:
            raise not_found("deployment" if number is None else "reading")
        evidence = evidence_from_json(row["known"])
        if number is None:
            evidence = self._with_report_dates(deployment, evidence)
        return SavedDeployment(row["deployment"], row["name"], row["number"], row["digest"], evidence)

    def _with_report_dates(self, deployment: str, evidence: StoredEvidence) -> StoredEvidence:
        """Return the current facts of a deployment with the dates of the uploads that they cite, and of its nodes' last reports."""
        facts = evidence.reading.deployment
        reported = collection_dates.dates_of_reports(self.database, deployment)
        uploaded = collection_dates.parse_stored_dates(collection_dates.dates_to_store(facts))
        losses = collection_dates.parse_stored_losses(collection_dates.losses_to_store(facts))
        records = collection_dates.with_set_aside((*uploaded, *reported, *losses), collection_dates.set_aside_to_store(facts))
        return with_collected(evidence, collection_dates.with_machines(records, collection_dates.machines_to_store(facts)))

    def follow_join(self, deployment: str) -> str:
        """Return the deployment that one is joined into, or else itself."""
        part = joined.of_system(self.database, system_id_of(deployment))
        return part.deployment if part else deployment

    def count_deployments(self) -> int:
        return int(self.database.rows("SELECT count(*) AS total FROM deployments WHERE tenant = 'local'")[0]["total"])

    def list_unjoined(self) -> list[ListedDeployment]:
        """Return the deployments that are not joined into another, ordered by id."""
        query = """SELECT id, name, owner FROM deployments
            WHERE tenant = 'local' AND id NOT IN (SELECT name FROM joined_systems WHERE tenant = 'local' AND fleet = '') ORDER BY id"""
        return self.database.records(ListedDeployment, query)

    def find_by_name(self, name: str) -> ListedDeployment | None:
        """Return the deployment, of any owner, that has a name."""
        query = "SELECT id, name, owner FROM deployments WHERE tenant = 'local' AND name = ?"
        return next(iter(self.database.records(ListedDeployment, query, name)), None)

    def find_earlier_mentions(self, deployment: str, names: Sequence[str], *, limit: int) -> list[str]:
        """Return the earlier deployments whose stored text has some of these names, those with the most first."""
        shared = " + ".join(["CAST(lower(r.known) LIKE lower(?) AS INTEGER)"] * len(names))
        query = f"""SELECT id FROM (
                SELECT d.id, d.ordinal, {shared} AS shared FROM deployments AS d
                JOIN readings AS r ON (r.tenant, r.deployment, r.number) = (d.tenant, d.id, d.number)
                WHERE d.tenant = 'local' AND d.ordinal < (SELECT ordinal FROM deployments WHERE tenant = d.tenant AND id = ?)
            ) AS earlier WHERE shared > 0 ORDER BY shared DESC, ordinal LIMIT ?"""  # noqa: S608 - only placeholders are joined
        return [row["id"] for row in self.database.rows(query, *(f'%"{name}%' for name in names), deployment, limit)]

    def is_used_by_people(self, deployment: str) -> bool:
        """Whether a person has written a step of a deployment's history, or a support case or a token refers to it."""
        query = """
            SELECT 1 FROM readings WHERE tenant = 'local' AND deployment = ? AND how != ? AND person != ''
            UNION ALL SELECT 1 FROM case_systems WHERE tenant = 'local' AND deployment = ?
            UNION ALL SELECT 1 FROM keys WHERE tenant = 'local' AND deployment = ?"""
        return self.database.row(query, deployment, SourceStep.IMPORTED.value, deployment, deployment) is not None

    def find_free_name(self, name: str) -> str:
        """Return a name that no deployment has: "web", or else "web 2", "web 3" and so on."""
        candidate, numbers = name[:NAME_MAX], count(2)
        while self.find_by_name(candidate):
            candidate = f"{name[: NAME_MAX - 5]} {next(numbers)}"
        return candidate

    def create(self, name: str, owner: str, evidence: StoredEvidence, *, origin: str = "") -> SavedDeployment:
        """Add a deployment, whose first reading the caller writes. `origin` is the id of the row that it is made from."""
        self.database.begin()
        if self.count_deployments() >= DEPLOYMENTS_MAX:
            hint = "delete some, or upload the inventory as a fleet"
            raise Refusal(409, f"the console stores up to {DEPLOYMENTS_MAX:,} deployments", hint)
        new = SavedDeployment(self.database.find_free_id("deployments", name=name), name, 0, "", evidence)
        self._check_name(new)
        insert = """INSERT INTO deployments (tenant, id, name, number, owner, origin, ordinal)
            SELECT 'local', ?, ?, 0, ?, ?, coalesce(max(ordinal), 0) + 1 FROM deployments"""
        self.database.write(insert, new.id, name, owner, origin)
        return new

    def advice_for(self, evidence: StoredEvidence, *, as_of: str = "") -> Advice:
        return self.advisor.check(evidence.reading, answers=dict.fromkeys(evidence.marked_unknown), as_of=as_of or None)

    def write(self, stored: SavedDeployment, *, how: str, by: str = "") -> SavedDeployment:
        """Write the reading after the last one, in the name of the person or of the node or fleet `by`."""
        evidence, number = with_deployment_name(stored.known, stored.name), stored.number + 1
        text = evidence_to_json(evidence)
        advice, digest = self.advice_for(evidence), sha256(text.encode()).hexdigest()
        self.database.begin()
        self._check_name(stored)
        # This updates no row if somebody else has written a reading since `stored` was loaded.
        advance = "UPDATE deployments SET name = ?, number = ? WHERE tenant = 'local' AND id = ? AND number = ?"
        if not self.database.write(advance, stored.name, number, stored.id, stored.number):
            raise changed_meanwhile("deployment")
        step = (number, clock.now(), by or self.person, str(how), stored.name, shown_status(advice.answer), advice.answer.headline)
        self.database.write("INSERT INTO readings VALUES ('local', ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)", stored.id, *step, digest, text)
        self.store_answer(self.database, stored.id, advice)
        return stored._replace(number=number, digest=digest, known=self._with_report_dates(stored.id, evidence))

    def delete(self, deployment: str) -> None:
        """Delete a deployment with its readings, its node tokens and the deployments that are joined into it. Its rows are listed again."""
        database, system = self.database, system_id_of(deployment)
        for part in joined.parts_of(database, deployment):
            joined.remove(database, part.system)
            if not part.fleet:
                self.delete(part.name)
        joined.remove(database, system)
        # The id may be given to another deployment, so nothing may go on naming it.
        joined.forget_apart(database, system, joined.kept_apart_from(database, system))
        database.write("DELETE FROM keys WHERE tenant = 'local' AND deployment = ?", deployment)
        database.write("UPDATE case_systems SET deployment = '' WHERE tenant = 'local' AND deployment = ?", deployment)
        database.write("DELETE FROM deployments WHERE tenant = 'local' AND id = ?", deployment)

    def _check_name(self, stored: SavedDeployment) -> None:
        other = self.find_by_name(stored.name)
        if other and other.id != stored.id:
            hint = "add the evidence to that one, or give this one another name"
            raise Refusal(409, f"a deployment “{stored.name}” already exists", hint)
