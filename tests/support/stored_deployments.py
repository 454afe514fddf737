"""Deployments written straight into a console's database, and the background work of a server without its pages."""

from collections.abc import Iterator
from contextlib import contextmanager
from hashlib import sha256
from typing import Any
from unittest.mock import patch

from supportable.advisor import Advisor
from supportable.evidence.read import Reading
from supportable.serve import clock
from supportable.serve.renewing import deployment_answers
from supportable.serve.renewing.renewal import Renewal
from supportable.serve.storage.database import Database
from supportable.serve.storage.folder import Folder
from supportable.serve.storage.knowledge import StoredEvidence, evidence_to_json


def add_reading(database: Database, name: str, reading: Reading, *, owner: str = "", number: int = 1) -> None:
    """Store a reading without an answer, and create its deployment if needed."""
    text = evidence_to_json(StoredEvidence(reading))
    database.write(
        """INSERT INTO deployments (tenant, id, name, number, owner) VALUES ('local', ?, ?, ?, ?)
        ON CONFLICT (tenant, id) DO UPDATE SET number = excluded.number, owner = excluded.owner""",
        *(name, name, number, owner),
    )
    columns = "tenant, deployment, number, at, person, how, name, status, headline, digest, known"
    values = (name, number, clock.now(), name, sha256(text.encode()).hexdigest(), text)
    database.write(f"INSERT INTO readings ({columns}) VALUES ('local', ?, ?, ?, '', 'sent', ?, '', '', ?, ?)", *values)


@contextmanager
def counted_judgements() -> Iterator[list[str]]:
    """Yield a list that records the date of every answer that a pass computes."""
    days, original = list[str](), deployment_answers.check_quickly

    def counting(reading: Any, packs: Any, query: Any, cache: Any) -> Any:
        days.append(query.as_of)
        return original(reading, packs, query, cache)

    with patch.object(deployment_answers, "check_quickly", counting):
        yield days


def renewal_of(folder: Folder, advisor: Advisor, days_ahead: int = 0) -> Renewal:
    """Return the renewal of a server with notifications, whose date is offset by `days_ahead`."""
    folder.scratch.mkdir(parents=True, exist_ok=True)
    return Renewal(
        folder, advisor, lambda: advisor.question(clock.add_days(clock.today(), days_ahead) if days_ahead else None), notify=True
    )
