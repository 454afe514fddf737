"""Keeps the stored answers current when facts, the date or the policies change.

An answer says whether a system is supported; to *judge* is to compute it. Answers belong to a *source*: a saved deployment (one cluster or
machine), or a fleet (an uploaded inventory with many systems). They are stored with their *basis*: the date, and digests of the facts,
the column mapping and the policies. After an upload of a new export, say, the fleet's basis is out of date, so the fleet is *stale*.

There is no queue. Work is found by such comparisons, so a crash loses nothing. One thread checks when it is woken, and at intervals:

1. Deployments take over what has changed in the fleet rows and node reports that they are made from (`sources/following.py`).
2. The stale fleets and the due deployments are listed. On a new date, only answers that can have changed are due (`due_dates.py`).
3. Worker processes judge the fleets, and the thread judges the deployments. If that is another server's turn (`cooperation.py`), the
   work is only noted, so that pages can show it as pending.
"""

import logging
import time
from collections.abc import Callable, Iterable, Sequence
from concurrent.futures import Future
from datetime import timedelta
from functools import partial
from hashlib import sha256
from pathlib import Path
from threading import Condition, Thread
from typing import NamedTuple

from supportable.advisor import Advice, Advisor
from supportable.errors import ErrorDetail, SupportableError
from supportable.files.cache import PACKAGE
from supportable.policy.folders.installed_dates import dates_stamp
from supportable.policy.question import PolicyQuery
from supportable.serve import clock
from supportable.serve.cooperation import AgreedBasis, Agreement, BackgroundLock, is_agreed, load_shared_failures, share_failures
from supportable.serve.notify.imports import record_failures
from supportable.serve.notify.settings import SILENT_AFTER_HOURS
from supportable.serve.refusals import refusal_of
from supportable.serve.renewing.deployment_answers import BATCH, DeploymentAnswers
from supportable.serve.sources import following
from supportable.serve.storage import joined, sources
from supportable.serve.storage.answers import StoreOptions
from supportable.serve.storage.database import Database, open_database
from supportable.serve.storage.fleet_secrets import hide_stored_names
from supportable.serve.storage.folder import Folder
from supportable.serve.storage.placeholders import end_risks_of_placeholders
from supportable.serve.storage.readings import DeploymentStore
from supportable.serve.storage.reminders import finish_pass
from supportable.serve.storage.sources import AnswerBasis, AnswerSource, StoredFleet
from supportable.serve.work.fleet_answers import renew_fleet
from supportable.serve.work.workers import RUNNING_MAX, Progress, TaskLimits, Workers

JUDGING_LIMITS = TaskLimits(time_s=3_600, memory_mb=2_000)
CHECK_S, SHARED_CHECK_S, WAITING_CHECK_S = 60.0, 5.0, 1.0
"""The interval between checks: alone, with a database that other servers can change, and while another server does the work."""
RETRY_S = 60
_OVERDUE_AFTER = timedelta(hours=SILENT_AFTER_HOURS)
_log = logging.getLogger("supportable.serve")
_StaleFleets = dict[StoredFleet, AnswerBasis]


class PendingCheck(NamedTuple):
    """A fleet, or the deployments (`fleet` is empty), whose answers are not current: the progress, or why judging failed.

    `is_held` marks a fleet whose latest export was held back instead of imported.
    """

    fleet: str
    progress: str
    problems: tuple[ErrorDetail, ...] = ()
    is_held: bool = False


class _Job(NamedTuple):
    """The judging of one fleet in a worker process."""

    basis: AnswerBasis
    progress: Progress
    future: Future[None]
    started: float

    @property
    def has_failed(self) -> bool:
        """Whether it ended with an error. A job that succeeded counts as pending until deployments have taken over its rows."""
        return self.future.done() and self.future.exception() is not None


def policy_digest(packs: Iterable[Path | str]) -> str:
    """Return a digest of what answers depend on besides facts and the date: the program, its packs and dates, and further packs."""
    digest = sha256(dates_stamp().encode())
    for folder in (PACKAGE, *map(Path, packs)):
        candidates = (path for path in folder.rglob("*") if path.suffix in (".yaml", ".py", ".txt"))
        for file in sorted(filter(Path.is_file, candidates)):
            digest.update(sha256(file.read_bytes()).digest())
    return digest.hexdigest()[:16]


class Renewal:
    """One for a server; any thread may use it. With `notify`, changed answers and reminders are recorded as events.

    `when_current` is called after a check that leaves nothing to do, about once a minute and whenever the thread was woken.
    """

    def __init__(
        self,
        folder: Folder,
        advisor: Advisor,
        question: Callable[[], PolicyQuery],
        *,
        notify: bool = False,
        when_current: Callable[[Database], None] = lambda _: None,
        overdue_after: timedelta = _OVERDUE_AFTER,
    ) -> None:
        self._folder, self._advisor, self._question = folder, advisor, question
        self._notify, self._when_current, self._overdue_after = notify, when_current, overdue_after
        self.policy = policy_digest(question().packs)
        self._answers = DeploymentAnswers(advisor, self.policy, notify=notify)
        self._agreement, self._lock = Agreement(self.policy), BackgroundLock(folder, "judging")
        self._workers, self._thread = Workers(folder.scratch, JUDGING_LIMITS), Thread(target=self._run, daemon=True)
        self._stopped, self._last_error, self._found_current_at = False, "", 0.0

        # The thread and the requests share the rest. It is written only while `_changed` is held.
        self._changed = Condition()
        self._woken, self._woken_at = True, time.monotonic()  # A check is wanted, and has not begun.
        self._checking, self._checked_day = False, ""
        # What the latest check has found:
        self._agreed = AgreedBasis("", "")  # The policies and the date that all servers judge by.
        self._is_work_elsewhere = False  # Another server has to do the waiting work.
        self._tasks_left = 0  # Of step 1 in the module's docstring.
        self._stale: _StaleFleets = {}
        self._jobs: dict[AnswerSource, _Job] = {}
        self._waiting_fleets: list[AnswerSource] = []
        self._waiting_deployments: Sequence[AnswerSource] = ()
        self._failed: dict[AnswerSource, tuple[ErrorDetail, ...]] = {}

    def start(self) -> None:
        with open_database(self._folder.database) as database:
            hide_stored_names(database)
            end_risks_of_placeholders(database, notify=self._notify)
            self._agreement.join(database, self._question().as_of)
        self._thread.start()

    def stop(self) -> None:
        """End all work; what was not stored is done after the next start."""
        self._stopped = True
        self.wake()
        self._workers.stop()
        self._lock.release()

    def wake(self) -> None:
        """Check for work now. A request may call this before it commits, because the check waits for the database."""
        with self._changed:
            self._woken, self._woken_at = True, time.monotonic()
            self._changed.notify_all()

    def pending(self, *, wait_s: float = 0, database: Database | None = None) -> list[PendingCheck]:
        """Return what is not current. Most work is short, so work that began less than `wait_s` ago is waited for until then.

        With the request's `database`, a fleet that was just changed through another server is noticed at once.
        """
        if database and self._has_other_server_changed_fleets(database):
            self.wake()
        with self._changed:
            is_new_day = self._checked_day != self._question().as_of
            if is_new_day and not self._is_check_under_way():
                self.wake()
            self._changed.wait_for(self._is_idle, max(0, self._woken_at + wait_s - time.monotonic()))
            # Without this, an upload that no check has seen yet would seem to have no systems.
            self._changed.wait_for(self._is_work_known, 1)
            return self._list_pending()

    def _has_other_server_changed_fleets(self, database: Database) -> bool:
        if not (database.is_shared and self._checked_day):
            return False
        return self._stale_fleets(database, self._agreed) != self._stale

    def _is_check_under_way(self) -> bool:
        return self._woken or self._checking

    def _is_work_known(self) -> bool:
        """Whether the check has ended, or has at least found deployments that `pending` can count."""
        return not self._is_check_under_way() or bool(self._waiting_deployments or self._tasks_left)

    def _is_idle(self) -> bool:
        is_busy = self._is_check_under_way() or self._waiting_fleets or self._waiting_deployments
        return not is_busy and self._have_all_jobs_ended()

    def _list_pending(self) -> list[PendingCheck]:
        """Return the running, waiting and failed work. The caller holds `_changed`."""
        work = [PendingCheck(source.fleet, job.progress.text or "starting") for source, job in self._jobs.items() if not job.has_failed]
        why_waiting = "on another server" if self._is_work_elsewhere else "waiting for other fleets"
        work += [PendingCheck(source.fleet, why_waiting) for source in self._waiting_fleets]
        work += [PendingCheck(source.fleet, "", problems) for source, problems in self._failed.items()]
        deployments_left = self._tasks_left + len(self._waiting_deployments)
        if deployments_left:
            work.append(PendingCheck("", f"{deployments_left} left"))
        return work

    def readings(self, database: Database) -> DeploymentStore:
        """Return the deployments, to write in the server's own name."""
        return DeploymentStore(database, self._advisor, self.store_deployment, notify=self._notify)

    def store_deployment(self, database: Database, deployment: str, advice: Advice) -> None:
        """Store the answer for a deployment's latest facts, in the caller's transaction.

        If this server's policies or date are not the agreed ones, the stored answer stays until a server that has those judges it.
        """
        source, day = AnswerSource(deployment=deployment), advice.judgement.as_of
        database.begin()
        before = sources.basis_of(database, source)
        if before is None or (before.day <= day and is_agreed(database, AgreedBasis(self.policy, day))):
            self._answers.store(database, source, self._answers.result_of(advice))
        else:
            self._answers.postpone(database, source, before)
            self.wake()

    def check(self, *, woken: bool = True) -> None:
        """Judge the deployments that are due, and start the work on fleets. Only one thread may call it."""
        with open_database(self._folder.database) as database:
            agreed, may_judge = self._agreement.current(database, self._question().as_of)
            finished = self._finished_jobs()
            if woken:
                database.begin()  # Waits for the commit of a request that called `wake`.
            self._follow_sources(database, agreed, may_judge=may_judge)
            if may_judge:
                sources.advance_unchanged(database, agreed.day, agreed.policy)
            stale = self._stale_fleets(database, agreed)
            deployments = sources.deployments_due(database, agreed.day, agreed.policy)
            database.commit()

            needs_lock = bool(stale or deployments)
            is_our_turn = may_judge and (not needs_lock or self._lock.acquire())
            if not is_our_turn:
                self._leave_to_others(database, agreed, stale, deployments)
                return
            self._judge(database, agreed, stale, deployments, finished)
            is_nothing_left = all(fleet.source in self._failed for fleet in self._stale)
            if is_nothing_left and (woken or time.monotonic() - self._found_current_at >= CHECK_S):
                self._found_current_at = time.monotonic()
                self._when_current(database)

    def _follow_sources(self, database: Database, agreed: AgreedBasis, *, may_judge: bool) -> None:
        """Update one batch of deployments whose fleet rows have changed, or whose nodes' reports have become overdue."""
        tasks = following.list_tasks(database, clock.now(-self._overdue_after))
        with self._changed:
            self._tasks_left = len(tasks)
            self._changed.notify_all()
        if not may_judge:
            return
        for task in tasks[:BATCH]:
            following.perform(task, self.readings(database))
        for fleet in sources.load_fleets(database, self._folder.database):
            # The same file may have arrived again, which needs no judging.
            if sources.basis_of(database, fleet.source) == fleet.basis(agreed.day, agreed.policy):
                joined.record_export(database, fleet.id)
        if tasks:
            # The next check counts what is left, including what these tasks have caused.
            with self._changed:
                self._woken = True

    def _run(self) -> None:
        while not self._stopped:
            interval = self._seconds_between_checks()
            with self._changed:
                woken = self._changed.wait_for(lambda: self._woken, interval)
                self._woken, self._checking, self._checked_day = False, True, self._question().as_of
            try:
                if not self._stopped:
                    self.check(woken=woken)
                self._last_error = ""
            except Exception as error:
                self._log_once(error)
            if self._have_all_jobs_ended():
                self._lock.release()
            with self._changed:
                self._checking = False
                if not self._is_work_elsewhere:
                    self._waiting_deployments = ()
                self._changed.notify_all()

    def _seconds_between_checks(self) -> float:
        if self._is_work_elsewhere:
            return WAITING_CHECK_S
        return SHARED_CHECK_S if self._folder.url else CHECK_S

    def _log_once(self, error: Exception) -> None:
        expected = refusal_of(error).message if isinstance(error, SupportableError | OSError) else ""
        if not self._stopped and repr(error) != self._last_error:
            _log.warning("the answers could not be updated: %s", expected or error, exc_info=not expected)
        self._last_error = repr(error)

    def _stale_fleets(self, database: Database, agreed: AgreedBasis) -> _StaleFleets:
        """Return the fleets whose stored answers are out of date, each with the basis that its answers should have."""
        wanted_bases = {fleet: fleet.basis(agreed.day, agreed.policy) for fleet in sources.load_fleets(database, self._folder.database)}
        return {fleet: basis for fleet, basis in wanted_bases.items() if sources.basis_of(database, fleet.source) != basis}

    def _leave_to_others(self, database: Database, agreed: AgreedBasis, stale: _StaleFleets, deployments: Sequence[AnswerSource]) -> None:
        """Note for the pages what another server has to do, or could not do."""
        failed = load_shared_failures(database, {**dict.fromkeys(deployments), **_by_source(stale)})
        with self._changed:
            for job in self._jobs.values():
                job.progress.cancelled = True
            self._agreed, self._stale = agreed, stale
            self._jobs, self._failed = {}, failed
            self._waiting_fleets = [fleet.source for fleet in stale if fleet.source not in failed]
            self._waiting_deployments = [source for source in deployments if source not in failed]
            self._is_work_elsewhere = bool(self._waiting_fleets or self._waiting_deployments)

    def _judge(
        self,
        database: Database,
        agreed: AgreedBasis,
        stale: _StaleFleets,
        deployments: Sequence[AnswerSource],
        finished: set[AnswerSource],
    ) -> None:
        """Start the jobs for the stale fleets, and judge the deployments batch by batch while it is this server's turn."""
        if database.is_shared and (stale or deployments):
            # The server that had the lock may have finished some of it since it was listed.
            stale, deployments = self._stale_fleets(database, agreed), sources.deployments_due(database, agreed.day, agreed.policy)
        with self._changed:
            self._agreed, self._is_work_elsewhere = agreed, False
            self._waiting_deployments, self._failed = deployments, {}
            self._start_fleets(stale, finished)
        for failures in self._answers.renew(database, deployments, agreed.day):
            if not self._may_go_on(database, agreed):
                self.wake()
                return
            # A fleet that is uploaded during a long pass does not wait for its end.
            finished = self._finished_jobs()
            stale = self._stale_fleets(database, agreed)
            with self._changed:
                self._failed |= {source: (problem,) for source, problem in failures.items()}
                self._waiting_deployments = self._waiting_deployments[BATCH:]
                self._start_fleets(stale, finished)
        share_failures(database, self._failed, _by_source(stale))
        if self._notify and all(fleet.source in self._failed for fleet in stale):
            record_failures(database, stale, self._failed)
            finish_pass(database, agreed.day)

    def _may_go_on(self, database: Database, agreed: AgreedBasis) -> bool:
        """Whether this server still runs, has the lock, and may judge by the same policies and date."""
        if self._stopped or not self._lock.acquire():
            return False
        now_agreed, may_judge = self._agreement.current(database, self._question().as_of)
        return may_judge and now_agreed == agreed

    def _start_fleets(self, stale: _StaleFleets, finished: set[AnswerSource]) -> None:
        """Start the jobs that there is room for, and note the fleets that have to wait. The caller holds `_changed`.

        `finished` are the jobs that had ended before `stale` was read.
        """
        question = self._question()._replace(as_of=self._agreed.day)
        self._review_jobs(_by_source(stale), finished)
        without_job = [fleet for fleet in stale if fleet.source not in self._jobs]
        running = sum(not job.future.done() for job in self._jobs.values())
        room = max(0, RUNNING_MAX - running)
        for fleet in without_job[:room]:
            progress = Progress()
            options = StoreOptions(self._answers.due_dates.for_anything(question.as_of), self._notify)
            future = self._workers.start(partial(renew_fleet, fleet, question, self.policy, options), progress)
            self._jobs[fleet.source] = _Job(stale[fleet], progress, future, time.monotonic())
            future.add_done_callback(lambda _: self._on_job_end())
        self._stale = stale
        self._waiting_fleets = [fleet.source for fleet in without_job[room:]]
        self._changed.notify_all()

    def _review_jobs(self, wanted_bases: dict[AnswerSource, AnswerBasis], finished: set[AnswerSource]) -> None:
        """Drop the jobs that succeeded, are out of date or are to be tried again. A failed job stays, so that it is not started again."""
        self._failed = {source: problems for source, problems in self._failed.items() if not source.fleet}
        for source, job in list(self._jobs.items()):
            error = job.future.exception() if source in finished else None
            refusal = refusal_of(error) if isinstance(error, SupportableError | OSError) else None
            has_succeeded = source in finished and error is None
            # A full disk or a busy database may pass, so the fleet is tried again. A wrong mapping will not.
            is_temporary_failure = refusal is not None and refusal.status == 503
            # The job is done, or its result is no longer wanted: for example, a newer export has arrived, or the fleet was deleted.
            if wanted_bases.get(source) != job.basis or has_succeeded:
                job.progress.cancelled = True
                del self._jobs[source]
                if source not in finished:
                    # It may have stored rows that no deployment has taken over yet. Its end causes another check.
                    self._tasks_left += 1
            elif is_temporary_failure and time.monotonic() - job.started > RETRY_S:
                del self._jobs[source]
            elif error is not None:
                self._failed[source] = refusal.problems if refusal else (ErrorDetail("the task ended without a result"),)

    def _have_all_jobs_ended(self) -> bool:
        return all(job.future.done() for job in self._jobs.values())

    def _finished_jobs(self) -> set[AnswerSource]:
        return {source for source, job in self._jobs.items() if job.future.done()}

    def _on_job_end(self) -> None:
        with self._changed:
            self._woken = True
            self._changed.notify_all()


def _by_source(stale: _StaleFleets) -> dict[AnswerSource, AnswerBasis]:
    return {fleet.source: basis for fleet, basis in stale.items()}
