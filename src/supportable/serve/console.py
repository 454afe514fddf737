"""The state that all requests of a server share: data folder, policies, worker processes and caches.

It also owns the two background threads: `renewal` keeps the stored answers current, and `notifier` sends mail and webhooks. Slow reports,
such as plans, are computed in worker processes, and kept in memory for the day.
"""

from __future__ import annotations

import logging
from collections.abc import Callable, Hashable
from concurrent.futures import Future
from datetime import timedelta
from functools import cached_property, partial
from threading import BoundedSemaphore
from typing import TYPE_CHECKING, Any

from supportable.advisor import Advisor
from supportable.policy.load import load_all_packs
from supportable.policy.question import PolicyQuery
from supportable.serve import clock
from supportable.serve.config import OpenId, Settings
from supportable.serve.lru_cache import LruCache
from supportable.serve.notify.notifier import Notifier
from supportable.serve.notify.settings import SILENT_AFTER_HOURS
from supportable.serve.policies import Policies, policies_of
from supportable.serve.renewing.renewal import Renewal
from supportable.serve.standing import record_today
from supportable.serve.storage.folder import Folder
from supportable.serve.work.workers import Progress, TaskLimits, Workers

if TYPE_CHECKING:
    from supportable.mcp.server import Server
    from supportable.serve.access.oidc import Provider

READING_LIMITS, REPORTING_LIMITS = TaskLimits(time_s=60, memory_mb=1_000), TaskLimits(time_s=600, memory_mb=2_000)
WAIT_S = 5
"""How long a request waits for a report before it gets status 202."""
STATUSES_CACHED = 2_000
REPORTS_CACHED = 24
_WAITERS = 10
"""How many of the server's 40 threads may wait for reports; the rest stay free for questions."""


class Console:
    """One instance per server; thread-safe. `question` says which policies to load: the user's further packs of rules, and the cache."""

    def __init__(self, folder: Folder, question: PolicyQuery, settings: Settings | None = None) -> None:
        self.folder, self._question, self.settings = folder, question, settings or Settings()
        self.advisor = Advisor(packs=question.packs)
        # Two pools, so that plans cannot delay uploads.
        self.readers, self._reporters = Workers(folder.scratch, READING_LIMITS), Workers(folder.scratch, REPORTING_LIMITS)
        notifications = self.settings.notifications
        overdue_after = timedelta(hours=notifications.silent_after_hours if notifications else SILENT_AFTER_HOURS)
        notify = notifications is not None
        record_trend = partial(record_today, settings=self.settings)
        self.renewal = Renewal(folder, self.advisor, self.question, notify=notify, when_current=record_trend, overdue_after=overdue_after)
        self.notifier = Notifier(folder, self.settings)
        # Caches that `use_cases/` fills: the statuses of deployments, support cases, and the next step of each case.
        self.statuses: LruCache[Any] = LruCache(STATUSES_CACHED)
        self.loaded_cases: LruCache[Any] = LruCache(8)
        self.present_steps: LruCache[Any] = LruCache(10_000)
        self._reports: LruCache[tuple[Future[Any], Progress]] = LruCache(REPORTS_CACHED)
        self._waiters = BoundedSemaphore(_WAITERS)

    def question(self, as_of: str = "") -> PolicyQuery:
        """Return the query for the policies in effect on a date, by default now, as they were published up to today."""
        return self._question._replace(as_of=as_of or clock.today(), known=clock.today(), now="" if as_of else clock.now())

    @cached_property
    def policies(self) -> Policies:
        """The policies, prepared for display."""
        return policies_of(load_all_packs(self._question.packs, (), self._question.cache))

    @cached_property
    def provider(self) -> Provider:
        """The OpenID provider of a team server."""
        from supportable.serve.access.oidc import Provider

        assert isinstance(self.settings.sign_in, OpenId)
        return Provider(self.settings.sign_in, f"{self.settings.url}/sign-in/callback")

    @cached_property
    def assistant_tools(self) -> Server:
        """The MCP server behind `/mcp`."""
        from supportable.mcp.server import Server

        # Otherwise the SDK would give the whole process its own log format.
        logging.basicConfig(format="%(message)s")
        return Server(self.advisor)

    def begin_report[Report](self, about: Hashable, task: Callable[[], Report]) -> tuple[Future[Report], Progress]:
        """Start computing today's report for a key, unless that has already started."""
        progress = Progress()
        return self._reports.get((clock.today(), about), lambda: (self._reporters.start(task, progress), progress))

    def report[Report](self, about: Hashable, task: Callable[[], Report]) -> Report | None:
        """Return today's report for a key, or `None` while it is being computed. Reports are cached in memory, never stored."""
        key = (clock.today(), about)
        future, _ = self.begin_report(about, task)
        may_wait = self._waiters.acquire(blocking=False)
        try:
            return future.result(WAIT_S if may_wait else 0)
        except TimeoutError:
            return None
        except Exception:
            self._reports.forget(key)
            raise
        finally:
            if may_wait:
                self._waiters.release()

    def end_reports(self, fits: Callable[[Any], bool]) -> None:
        """Discard the reports whose key matches, and cancel their tasks."""
        # A key of the cache is the date and the report's own key.
        for _, progress in self._reports.take(lambda key: fits(key[1])):
            progress.cancelled = True

    def stop(self) -> None:
        self.renewal.stop()
        self.notifier.stop()
        self.readers.stop()
        self._reporters.stop()
