"""Decides what follows an attempt to deliver a message.

A failed attempt is repeated after 5 seconds, then 15, then 45, and so on up to an hour. If the mail server refuses the login, all mail is
paused for an hour.
"""

from datetime import timedelta

from supportable.serve import clock
from supportable.serve.notify.content import one_line
from supportable.serve.storage import outbox
from supportable.serve.storage.database import Database

FIRST_DELAY_S, DELAY_MAX_S = 5, 3_600
ATTEMPTS_MAX = 125
"""About five days. Attempts are counted and not time, so that a server that was stopped does not give up at its start."""
MAIL_PAUSE_S = DELAY_MAX_S
"""After a refused login. One attempt an hour is too few to lock an account, and mail resumes by itself when the cause is gone."""


class Undelivered(Exception):
    """A message was not accepted. It is tried again unless the refusal is `permanent`, and not before `retry_after_s`."""

    def __init__(self, reason: str, *, permanent: bool = False, retry_after_s: int = 0) -> None:
        super().__init__(one_line(reason))
        self.permanent, self.retry_after_s = permanent, retry_after_s


class LoginRefused(Undelivered):
    """The credentials for mail were refused, so no other mail can be sent either."""

    def __init__(self, reason: str) -> None:
        super().__init__(reason, retry_after_s=MAIL_PAUSE_S)


def record_attempt(database: Database, message: outbox.Message, failure: Undelivered | None) -> str:
    """Record that a message was sent, or why it was not; return its new state."""
    if isinstance(failure, LoginRefused):
        outbox.pause_mail(database, until=clock.now(timedelta(seconds=MAIL_PAUSE_S)))
    elif failure is None and message.channel == outbox.MAIL:
        outbox.resume_mail(database)
    if failure is None:
        state, delay = outbox.SENT, 0
    elif failure.permanent or message.attempts + 1 >= ATTEMPTS_MAX:
        state, delay = outbox.FAILED, 0
    else:
        state, delay = outbox.PENDING, min(max(FIRST_DELAY_S * 3**message.attempts, failure.retry_after_s), DELAY_MAX_S)
    outbox.store_attempt(database, message, state, delay_s=delay, error=str(failure or ""))
    return state
