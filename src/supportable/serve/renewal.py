"""`Renewal`: keeps the stored answers current while facts, the day and the policies change.

There is no queue: what has to be done is found by comparing what each source was judged from with what holds now, so a crash loses
nothing. One thread looks when it is woken, and every minute; it judges deployments itself, and has fleets judged by workers.
"""

from __future__ import annotations

import logging
import time
from collections.abc import Callable, Iterable
from concurrent.futures import Future
from functools import partial
from hashlib import sha256
from pathlib import Path
from threading import Condition, Thread
from typing import NamedTuple

from supportable.advisor import Advice, Advisor
from supportable.errors import Problem, SupportableError
from supportable.files.cache import PACKAGE
from supportable.policy.question import Question
from supportable.serve.deployment_answers import BATCH, DeploymentAnswers
from supportable.serve.kept import due, sources
from supportable.serve.kept.answers import Storing
from supportable.serve.kept.database import Database, open_database
from supportable.serve.kept.folder import Folder
from supportable.serve.kept.sources import Basis, KeptFleet, Source
from supportable.serve.notify.reminders import finish_pass
from supportable.serve.refusals import refusal_of
from supportable.serve.work.fleet_answers import renew_fleet
from supportable.serve.work.workers import AT_ONCE, Limits, Progress, Workers

JUDGING = Limits(time_s=3_600, memory_mb=2_000)
LOOK_S = 60
_log = logging.getLogger("supportable.serve")


class Pending(NamedTuple):
    """A fleet, or the deployments (`fleet` is empty), whose answers are not current: how far that has come, or why it failed."""

    fleet: str
    progress: str
    problems: tuple[Problem, ...] = ()


class _Job(NamedTuple):
    basis: Basis
    progress: Progress
    future: Future[None]
    begun: float


def policy_digest(packs: Iterable[Path | str]) -> str:
    """Return a digest of all that answers follow from besides facts and day: the program with its packs, and further packs."""
    digest = sha256()
    for folder in (PACKAGE, *map(Path, packs)):
        for file in sorted(one for one in folder.rglob("*") if one.suffix in (".yaml", ".py", ".txt") and one.is_file()):
            digest.update(sha256(file.read_bytes()).digest())
    return digest.hexdigest()[:16]


class Renewal:
    """One for a server; any thread may use it."""

    def __init__(self, folder: Folder, advisor: Advisor, question: Callable[[], Question], *, notify: bool = False) -> None:
        self._folder, self._question, self._notify = folder, question, notify
        self.policy = policy_digest(question().packs)
        self._answers = DeploymentAnswers(advisor, self.policy, notify=notify)
        self._workers, self._thread = Workers(folder.scratch, JUDGING), Thread(target=self._run, daemon=True)
        self._changed = Condition()
        self._woken, self._looking, self._stopped, self._since = True, False, False, time.monotonic()
        self._day = ""
        self._jobs: dict[Source, _Job] = {}
        self._waiting: list[Source] = []
        self._left: list[Source] = []
        self._failed: dict[Source, tuple[Problem, ...]] = {}

    def start(self) -> None:
        """Begin to renew what is not current."""
        self._thread.start()

    def stop(self) -> None:
        """End all work; what was not stored is done after the next start."""
        self._stopped = True
        self.wake()
        self._workers.stop()

    def wake(self) -> None:
        """Have the sources looked at. A request may call this before it commits: the look waits for the database."""
        with self._changed:
            self._woken, self._since = True, time.monotonic()
            self._changed.notify_all()

    def pending(self, tenant: str, *, wait_s: float = 0) -> list[Pending]:
        """Return what is not current. Work that began less than `wait_s` ago is waited for until then, for most is short."""
        with self._changed:
            if self._day != self._question().as_of and not (self._woken or self._looking):
                self.wake()
            self._changed.wait_for(self._is_idle, max(0, self._since + wait_s - time.monotonic()))
            # Without this, an upload that was not looked at yet would seem to have no systems.
            self._changed.wait_for(lambda: not (self._woken or self._looking) or bool(self._waiting or self._left), 1)
            jobs = {source: job for source, job in self._jobs.items() if not job.future.done()}
            waiting = [source for source in self._waiting if source.tenant == tenant]
            left = sum(source.tenant == tenant for source in self._left)
            return [
                *(Pending(source.fleet, job.progress.text or "starting") for source, job in jobs.items() if source.tenant == tenant),
                *(Pending(source.fleet, "waiting for other fleets") for source in waiting),
                *([Pending("", f"{left} left")] if left else []),
                *(Pending(source.fleet, "", problems) for source, problems in self._failed.items() if source.tenant == tenant),
            ]

    def store_deployment(self, database: Database, tenant: str, deployment: str, advice: Advice) -> None:
        """Store the answer for the last reading of a deployment, in the caller's transaction."""
        self._answers.store(database, Source(tenant, deployment=deployment), self._answers.result_of(advice))

    def _is_idle(self) -> bool:
        return not (self._woken or self._looking or self._waiting) and all(job.future.done() for job in self._jobs.values())

    def _run(self) -> None:
        while not self._stopped:
            with self._changed:
                self._changed.wait_for(lambda: self._woken, LOOK_S)
                self._woken, self._looking, self._day = False, True, self._question().as_of
            try:
                with open_database(self._folder.database) as database:
                    self._look(database)
            except (SupportableError, OSError) as error:
                _log.warning("answers could not be renewed: %s", refusal_of(error).message)
            except Exception:
                if not self._stopped:
                    _log.exception("answers could not be renewed")
            with self._changed:
                self._looking, self._left = False, []
                self._changed.notify_all()

    def _look(self, database: Database) -> None:
        question, done = self._question(), {source for source, job in self._jobs.items() if job.future.done()}
        database.begin()
        due.move_on(database, question.as_of, self.policy)
        fleets = {fleet: fleet.basis(question.as_of, self.policy) for fleet in sources.fleets(database, self._folder.database)}
        stale = {fleet: basis for fleet, basis in fleets.items() if sources.basis_of(database, fleet.source) != basis}
        deployments = due.deployments_due(database, question.as_of, self.policy)
        database.commit()
        with self._changed:
            self._waiting, self._left = self._start_fleets(stale, question, done), deployments
        for failures in self._answers.renew(database, deployments, question.as_of):
            if self._stopped:
                return
            with self._changed:
                self._failed |= {source: (problem,) for source, problem in failures.items()}
                self._left = self._left[BATCH:]
        if self._notify and all(fleet.source in self._failed for fleet in stale):
            finish_pass(database, question.as_of)

    def _start_fleets(self, stale: dict[KeptFleet, Basis], question: Question, done: set[Source]) -> list[Source]:
        """End work that is out of date, start what there is room for, and return the fleets that have to wait."""
        wanted = {one.source: basis for one, basis in stale.items()}
        self._failed = {}
        for source, job in list(self._jobs.items()):
            error = job.future.exception() if source in done else None
            refusal = refusal_of(error) if isinstance(error, SupportableError | OSError) else None
            if wanted.get(source) != job.basis or (source in done and error is None):
                job.progress.cancelled = True
                del self._jobs[source]
            elif refusal is not None and refusal.status == 503 and time.monotonic() - job.begun > LOOK_S:
                # A full disk or a busy database may pass; a mapping that does not fit stays so.
                del self._jobs[source]
            elif error is not None:
                self._failed[source] = refusal.problems if refusal else (Problem("the work on this ended without a result"),)
        new = [one for one in stale if one.source not in self._jobs]
        room = max(0, AT_ONCE - sum(not job.future.done() for job in self._jobs.values()))
        for one in new[:room]:
            progress, how = Progress(), Storing(self._answers.due_dates.for_anything(question.as_of), self._notify)
            future = self._workers.start(partial(renew_fleet, one, question, self.policy, how), progress)
            self._jobs[one.source] = _Job(stale[one], progress, future, time.monotonic())
            future.add_done_callback(lambda _: self._finished())
        return [one.source for one in new[room:]]

    def _finished(self) -> None:
        with self._changed:
            self._woken = True
            self._changed.notify_all()
