"""Posts a message to a webhook, signed as Standard Webhooks 1.0.0 specifies (standardwebhooks.com).

Redirects are not followed, proxies are not used, and the body of the reply is not read.
"""

from __future__ import annotations

import hmac
import re
import socket
import time
from base64 import b64encode
from contextlib import closing, suppress
from http.client import HTTPConnection, HTTPException, HTTPResponse, HTTPSConnection
from threading import Timer
from urllib.parse import urlsplit

from supportable.serve.notify.mail import connection_problem
from supportable.serve.notify.outbox import Message, Undelivered
from supportable.serve.notify.settings import Notifications, Recipient

TIMEOUT_S: float = 20


def signature(key: bytes, message_id: str, timestamp: int, body: bytes) -> str:
    """Return the value of the header `webhook-signature`."""
    return "v1," + b64encode(hmac.digest(key, f"{message_id}.{timestamp}.".encode() + body, "sha256")).decode()


def post_webhook(message: Message, recipient: Recipient, notifications: Notifications) -> None:
    """Deliver a message, or raise `Undelivered`. Only the reply 410 is permanent."""
    body, timestamp = message.payload.encode(), int(time.time())
    headers = {
        "content-type": "application/json",
        "user-agent": "supportable",
        "webhook-id": message.id,
        "webhook-timestamp": str(timestamp),
        "webhook-signature": signature(recipient.key, message.id, timestamp, body),
    }
    try:
        reply = _post(recipient.url, body, headers, notifications)
    except (OSError, HTTPException, UnicodeError) as error:
        raise Undelivered(f"cannot reach the webhook: {connection_problem(error)}") from None
    if not 200 <= reply.status < 300:
        wait = reply.getheader("retry-after", "").strip()
        raise Undelivered(
            f"the webhook replied with status {reply.status}" + ("; redirects are not followed" if 300 <= reply.status < 400 else ""),
            permanent=reply.status == 410,
            retry_after_s=int(wait) if re.fullmatch(r"[0-9]{1,9}", wait) else 0,
        )


def _post(url: str, body: bytes, headers: dict[str, str], notifications: Notifications) -> HTTPResponse:
    parts = urlsplit(url)
    if parts.scheme == "https":
        connection: HTTPConnection = HTTPSConnection(parts.netloc, timeout=TIMEOUT_S, context=notifications.tls_context())
    else:
        connection = HTTPConnection(parts.netloc, timeout=TIMEOUT_S)
    with closing(connection):
        connection.connect()
        # The socket's timeout is for each read, so a receiver that replies byte by byte needs a limit for the whole.
        deadline = Timer(TIMEOUT_S, _hang_up, [connection.sock])
        deadline.daemon, started = True, time.monotonic()
        deadline.start()
        try:
            connection.request("POST", (parts.path or "/") + (f"?{parts.query}" if parts.query else ""), body, headers)
            with connection.getresponse() as reply:
                return reply
        except (OSError, HTTPException):
            if time.monotonic() - started >= TIMEOUT_S:
                raise TimeoutError(f"no reply within {TIMEOUT_S:g} seconds") from None
            raise
        finally:
            deadline.cancel()


def _hang_up(connected: socket.socket) -> None:
    with suppress(OSError):
        connected.shutdown(socket.SHUT_RDWR)
