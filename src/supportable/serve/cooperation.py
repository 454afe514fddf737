"""How servers that share a PostgreSQL database divide the background work. With SQLite there is one server, and it does everything.

Locks make sure that one server at a time judges (computes whether systems are supported), and one sends notifications. Servers can also
differ in their policies or their date. If each judged by its own, answers would flip back and forth, so the database holds the *agreed*
policies and date:

- The policies are those of the server that started last. The date only moves forward.
- A server with other policies, or whose date is more than a day behind, stores no answers of its own.
- The others renew a heartbeat. If that stops for `TAKE_OVER_S`, a server that differs takes over.
"""

import json
import time
from collections.abc import Mapping
from contextlib import ExitStack, suppress
from secrets import token_hex
from threading import RLock
from typing import NamedTuple

from supportable.errors import ErrorDetail
from supportable.serve import clock
from supportable.serve.storage.database import Database, open_database
from supportable.serve.storage.folder import Folder
from supportable.serve.storage.schema import TENANT
from supportable.serve.storage.sources import AnswerBasis, AnswerSource

HEARTBEAT_S, TAKE_OVER_S = 60.0, 600.0
_AGREED, _FAILURES = "judging basis", "judging failures"
"""The names of two settings in the database."""


class BackgroundLock:
    """A lock among the servers of one database. It ends with the process or its connection. Any thread may use it."""

    def __init__(self, folder: Folder, name: str) -> None:
        self._url, self._name = folder.url, name
        self._guard, self._stack = RLock(), ExitStack()
        self._database: Database | None = None

    def acquire(self) -> bool:
        """Take the lock, or confirm that it is still held. It does not wait."""
        if not self._url:
            return True
        with self._guard:
            # Any error means that the lock is not held. The caller's other uses of the database report it.
            with suppress(Exception):
                self._database = self._database or self._stack.enter_context(open_database(self._url))
                if self._database.try_lock(self._name):
                    return True
            self.release()
            return False

    def release(self) -> None:
        """Give the lock up, if it is held."""
        with self._guard, suppress(Exception):
            self._database = None
            self._stack.close()


class AgreedBasis(NamedTuple):
    """The digest of the policies and the date by which answers are stored."""

    policy: str
    day: str


def _read_agreement(database: Database) -> tuple[AgreedBasis, str]:
    """Return what is agreed, and the heartbeat: a random text that each write changes."""
    policy, day, heartbeat = json.loads(database.setting(_AGREED) or '["", "", ""]')
    return AgreedBasis(policy, day), heartbeat


def is_agreed(database: Database, own: AgreedBasis) -> bool:
    """Whether an answer by these policies and for this date may replace a stored one."""
    if not database.is_shared:
        return True
    agreed, _ = _read_agreement(database)
    return agreed == own


class Agreement:
    """One server's view of the agreed policies and date. Times are measured by its own monotonic clock only."""

    def __init__(self, policy: str) -> None:
        self._policy, self._heartbeat, self._heard_at = policy, "", 0.0

    def join(self, database: Database, today: str) -> None:
        """Make this server's policies the agreed ones, and commit."""
        if database.is_shared:
            database.begin()
            agreed, _ = _read_agreement(database)
            self._write(database, AgreedBasis(self._policy, max(today, agreed.day)))

    def current(self, database: Database, today: str) -> tuple[AgreedBasis, bool]:
        """Return the agreed policies and date, and whether this server may judge by them.

        When it is time, this also moves the date forward, renews the heartbeat or takes over, and commits.
        """
        if not database.is_shared:
            return AgreedBasis(self._policy, today), True
        agreed, heartbeat = _read_agreement(database)
        if heartbeat != self._heartbeat:
            self._heartbeat, self._heard_at = heartbeat, time.monotonic()
        quiet_s = time.monotonic() - self._heard_at
        may_judge = agreed.policy == self._policy and agreed.day <= clock.add_days(today, 1)
        if may_judge:
            proposal = AgreedBasis(self._policy, max(today, agreed.day))
            must_write = proposal != agreed or quiet_s >= HEARTBEAT_S
        else:
            proposal = AgreedBasis(self._policy, today)
            must_write = quiet_s >= TAKE_OVER_S
        if not must_write:
            return agreed, may_judge
        database.begin()
        if _read_agreement(database) != (agreed, heartbeat):
            # Another server wrote first, so decide again.
            database.roll_back()
            return self.current(database, today)
        self._write(database, proposal)
        return proposal, True

    def _write(self, database: Database, agreed: AgreedBasis) -> None:
        self._heartbeat, self._heard_at = token_hex(8), time.monotonic()
        database.set_setting(_AGREED, json.dumps([*agreed, self._heartbeat]))
        database.commit()


Failures = Mapping[AnswerSource, tuple[ErrorDetail, ...]]


def share_failures(database: Database, failures: Failures, bases: Mapping[AnswerSource, AnswerBasis]) -> None:
    """Store why fleets or deployments could not be judged, for the pages of other servers, and commit.

    `bases` has the inputs with which each fleet failed.
    """
    if not database.is_shared:
        return
    rows = []
    for source in sorted(failures):
        problems = [(problem.message, problem.hint) for problem in failures[source]]
        rows.append([(TENANT, *source), bases.get(source), problems])
    text = json.dumps(rows)
    if database.setting(_FAILURES) != text:
        database.set_setting(_FAILURES, text)
        database.commit()


def load_shared_failures(database: Database, due: Mapping[AnswerSource, AnswerBasis | None]) -> dict[AnswerSource, tuple[ErrorDetail, ...]]:
    """Return the stored failures of the sources that are due; that of a fleet only if its inputs have not changed since.

    `due` has the present inputs of each fleet, and `None` for each deployment.
    """
    failures = {}
    for (_, fleet, deployment), basis_fields, problems in json.loads(database.setting(_FAILURES) or "[]"):
        source = AnswerSource(fleet, deployment)
        basis = AnswerBasis(*basis_fields) if basis_fields else None
        if source in due and due[source] == basis:
            failures[source] = tuple(ErrorDetail(message, None, hint) for message, hint in problems)
    return failures
