"""One POST request to an address of the configuration, with a time limit for the whole exchange. Redirects are not followed."""

from __future__ import annotations

import socket
import ssl
import time
from base64 import b64encode
from collections.abc import Mapping
from contextlib import closing, suppress
from http.client import HTTPConnection, HTTPException, HTTPSConnection
from threading import Timer
from typing import NamedTuple
from urllib.parse import SplitResult, unquote, urlsplit
from urllib.request import getproxies, proxy_bypass

from supportable.errors import reason_of

TIMEOUT_S: float = 20
FAILURES = (OSError, HTTPException, UnicodeError)
"""What `post` raises."""
_BODY_MAX = 64_000


class Reply(NamedTuple):
    """`body` is the beginning of the body, and empty if that could not be read."""

    status: int
    retry_after: str
    body: bytes


def post(url: str, body: bytes, headers: Mapping[str, str], tls: ssl.SSLContext, *, is_public: bool, needs_body: bool = False) -> Reply:
    """Send a request, and return the reply. Its body is read only with `needs_body`, or if the status is 400 or more.

    A service that `is_public`, such as Slack, is reached through the environment's HTTPS proxy.
    """
    parts = urlsplit(url)
    with closing(_connection(parts, tls, is_public=is_public)) as connection:
        connection.connect()
        # The socket's timeout is for each read, so a receiver that replies byte by byte needs a limit for the whole.
        deadline = Timer(TIMEOUT_S, _hang_up, [connection.sock])
        deadline.daemon, started = True, time.monotonic()
        deadline.start()
        try:
            query = f"?{parts.query}" if parts.query else ""
            connection.request("POST", (parts.path or "/") + query, body, dict(headers))
            with connection.getresponse() as reply:
                content = b""
                if needs_body or reply.status >= 400:
                    with suppress(OSError, HTTPException):
                        content = reply.read(_BODY_MAX)
                return Reply(reply.status, reply.getheader("retry-after", "").strip(), content)
        except (OSError, HTTPException):
            if time.monotonic() - started >= TIMEOUT_S:
                raise TimeoutError(f"no reply within {TIMEOUT_S:g} seconds") from None
            raise
        finally:
            deadline.cancel()


def connection_problem(error: Exception) -> str:
    """Return why a connection failed."""
    if isinstance(error, ssl.SSLCertVerificationError):
        return f"its certificate is not trusted ({error.verify_message}); for your own authority, set `ca_file`"
    reason = reason_of(error) if isinstance(error, OSError) and error.strerror else str(error)
    return reason or type(error).__name__


def _connection(parts: SplitResult, tls: ssl.SSLContext, *, is_public: bool) -> HTTPConnection:
    if parts.scheme != "https":
        return HTTPConnection(parts.netloc, timeout=TIMEOUT_S)
    address = getproxies().get("https", "") if is_public and not proxy_bypass(parts.netloc) else ""
    if not address:
        return HTTPSConnection(parts.netloc, timeout=TIMEOUT_S, context=tls)
    proxy = _parse_proxy(address)
    connection = HTTPSConnection(proxy.hostname or "", proxy.port or 80, timeout=TIMEOUT_S, context=tls)
    login = b64encode(unquote(f"{proxy.username}:{proxy.password or ''}").encode()).decode()
    proxy_headers = {"proxy-authorization": f"Basic {login}"} if proxy.username else {}
    connection.set_tunnel(parts.hostname or "", parts.port or 443, proxy_headers)
    return connection


def _parse_proxy(address: str) -> SplitResult:
    """Parse the address of a proxy. The error does not repeat it, because it may hold a password."""
    with suppress(ValueError):
        proxy = urlsplit(address if "://" in address else f"http://{address}")
        if proxy.scheme == "http" and proxy.hostname and proxy.port != 0:
            return proxy
    raise OSError("`https_proxy` must have the form http://HOST:PORT")


def _hang_up(connected: socket.socket) -> None:
    with suppress(OSError):
        connected.shutdown(socket.SHUT_RDWR)
