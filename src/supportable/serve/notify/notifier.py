"""The background thread of notifications: it scans for events, writes messages and has them delivered.

The mail server and each webhook have a delivery thread of their own, a *lane*, so one that hangs does not delay the others. A message is
marked as sent after it was accepted; a crash in between repeats it with the same id. Of several servers that share a database, the one
with the lock does all of this.
"""

import logging
import time
from collections.abc import Iterator, Sequence
from contextlib import closing, contextmanager
from datetime import timedelta
from threading import Event, Thread

from supportable.errors import SupportableError
from supportable.serve.config import Settings
from supportable.serve.cooperation import BackgroundLock
from supportable.serve.notify import routing, scans
from supportable.serve.notify.attempts import LoginRefused, Undelivered, record_attempt
from supportable.serve.notify.imports import scan_exports
from supportable.serve.notify.mail import send_mail
from supportable.serve.notify.returned_risks import scan_acceptances
from supportable.serve.notify.settings import NotificationSettings, Recipient
from supportable.serve.notify.webhook import post_webhook
from supportable.serve.refusals import refusal_of
from supportable.serve.standing import current_cutoffs
from supportable.serve.storage import outbox
from supportable.serve.storage.database import Database, open_database
from supportable.serve.storage.folder import Folder
from supportable.serve.storage.outbox import MAIL, Message
from supportable.serve.storage.serving import open_cases

POLL_S, SCAN_S = 1.0, 30.0
_STOP_S = 5
_log = logging.getLogger("supportable.serve")


def deliver(message: Message, recipient: Recipient, notifications: NotificationSettings) -> None:
    """Make one attempt to deliver a message; raise `Undelivered` if it fails."""
    if recipient.channel == MAIL:
        send_mail(message, notifications)
    else:
        post_webhook(message, recipient, notifications)


class Notifier:
    """One for a server. Without the section `notifications` it does nothing."""

    def __init__(self, folder: Folder, settings: Settings) -> None:
        self._folder, self._settings, self._origin = folder, settings, settings.url
        self._stopped, self._thread = Event(), Thread(target=self._run, daemon=True)
        self._lock = BackgroundLock(folder, "sending")
        self._lanes: dict[str, Thread] = {}
        self._next_scan = 0.0
        self._last_error_by_task: dict[str, str] = {}

    def start(self) -> None:
        """Start the thread. Pending messages are tried at once, because a restart often follows a corrected setting."""
        if self._settings.notifications is None:
            return
        with open_database(self._folder.database) as database:
            self._origin = self._origin or database.setting("origin")
            scans.enable(database)
            outbox.make_all_due(database)
            database.commit()
        self._thread.start()

    def stop(self) -> None:
        """Stop, after a short wait for the deliveries that have begun."""
        self._stopped.set()
        deadline = time.monotonic() + _STOP_S
        for thread in (self._thread, *list(self._lanes.values())):
            if thread.is_alive():
                thread.join(max(0, deadline - time.monotonic()))
        self._lock.release()

    def wake(self) -> None:
        """Scan soon, and not only at the next interval. For requests that write to a case or hold an export."""
        self._next_scan = 0.0

    def _run(self) -> None:
        while not self._stopped.is_set():
            if self._lock.acquire():
                self._step()
            self._stopped.wait(POLL_S)

    def _step(self) -> None:
        """Do what is due. The parts fail separately: a case store that is down does not stop mail."""
        notifications = self._settings.notifications
        assert notifications is not None
        if time.monotonic() >= self._next_scan:
            self._next_scan = time.monotonic() + SCAN_S
            task = "checking nodes, tokens, exports and accepted risks"
            with self._logging_errors(task), open_database(self._folder.database) as database:
                scans.scan_nodes(database, timedelta(hours=notifications.silent_after_hours))
                scans.scan_tokens(database, self._settings)
                scan_exports(database, current_cutoffs(self._settings))
                scan_acceptances(database)
                outbox.remove_old(database)
                database.commit()
            with self._logging_errors("checking cases"), open_database(self._folder.database) as database:
                with closing(open_cases(self._folder.cases)) as store:
                    scans.scan_cases(database, store)
                database.commit()
        with self._logging_errors("writing messages"), open_database(self._folder.database) as database:
            routing.route(database, self._settings, self._origin)
            self._start_lanes(database)

    def _start_lanes(self, database: Database) -> None:
        self._lanes = {lane: thread for lane, thread in self._lanes.items() if thread.is_alive()}
        waiting: dict[str, list[str]] = {}
        for message in outbox.list_due(database):
            lane = MAIL if message.channel == MAIL else message.target
            waiting.setdefault(lane, []).append(message.id)
        for lane in waiting.keys() - self._lanes.keys():
            self._lanes[lane] = Thread(target=self._deliver_all, args=(waiting[lane],), daemon=True)
            self._lanes[lane].start()

    def _deliver_all(self, message_ids: Sequence[str]) -> None:
        for message_id in message_ids:
            if self._stopped.is_set() or not self._lock.acquire():
                return
            with self._logging_errors("delivering a message"):
                self._attempt(message_id)

    def _attempt(self, message_id: str) -> None:
        """Try to deliver a message if it is still due, and record the result. Of its failures, the first and the final one are logged."""
        notifications, failure = self._settings.notifications, None
        assert notifications is not None
        try:
            with open_database(self._folder.database) as database:
                if (message := outbox.load_due(database, message_id)) is None:
                    return
                recipient = routing.recipient_of(database, self._settings, message)
            deliver(message, recipient, notifications)
        except Undelivered as error:
            failure = error
        assert message is not None
        state = self._record(message, failure)
        is_first_failure = failure is not None and not message.attempts
        if isinstance(failure, LoginRefused):
            _log.warning("mail is paused for an hour, or until a restart: %s", failure)
        elif state == outbox.FAILED or is_first_failure:
            outcome = "has failed" if state == outbox.FAILED else "will be tried again"
            _log.warning("message %s to %s %s: %s", message.id, message.target, outcome, failure)

    def _record(self, message: Message, failure: Undelivered | None) -> str:
        """Store the result of an attempt. While the database cannot take it, wait: going on would send the message again and again."""
        while True:
            with self._logging_errors("recording a delivery"), open_database(self._folder.database) as database:
                state = record_attempt(database, message, failure)
                database.commit()
                return state
            if self._stopped.wait(POLL_S):
                return outbox.PENDING

    @contextmanager
    def _logging_errors(self, task: str) -> Iterator[None]:
        """Log an error unless it repeats the previous one, and continue."""
        try:
            yield
        except Exception as error:
            expected = refusal_of(error).message if isinstance(error, SupportableError | OSError) else ""
            if self._last_error_by_task.get(task) != repr(error) and not self._stopped.is_set():
                _log.warning("notifications: %s failed: %s", task, expected or error, exc_info=not expected)
            self._last_error_by_task[task] = repr(error)
        else:
            self._last_error_by_task.pop(task, None)
