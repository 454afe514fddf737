"""One POST request to an address of the configuration, with a time limit for the whole exchange. Redirects are not followed."""

import socket
import ssl
import time
from collections.abc import Mapping
from contextlib import ExitStack, closing, suppress
from functools import partial
from threading import Timer
from typing import Any, NamedTuple
from urllib.request import getproxies, proxy_bypass

import httpx2

from supportable.errors import reason_of

TIMEOUT_S: float = 20
POST_ERRORS = (OSError, UnicodeError, httpx2.TransportError, httpx2.InvalidURL)
"""What `post` raises."""
_BODY_MAX = 64_000


class PostReply(NamedTuple):
    """`body` is the beginning of the body, as far as it could be read."""

    status: int
    retry_after: str
    body: bytes


def post(url: str, body: bytes, headers: Mapping[str, str], tls: ssl.SSLContext, *, is_public: bool, needs_body: bool = False) -> PostReply:
    """Send a request, and return the reply. Its body is read only with `needs_body`, or if the status is 400 or more.

    A service that `is_public`, such as Slack, is reached through the environment's HTTPS proxy.
    """
    started, proxy = time.monotonic(), _proxy_for(httpx2.URL(url)) if is_public else None
    # A `Client` would log the URL, which is often a secret. Its transport does not.
    with httpx2.HTTPTransport(verify=tls, proxy=proxy) as transport, ExitStack() as cleanup:
        limits = {"timeout": httpx2.Timeout(TIMEOUT_S).as_dict(), "trace": partial(_start_deadline, cleanup)}
        request = httpx2.Request("POST", url, content=body, headers={**headers, "accept-encoding": "identity"}, extensions=limits)
        try:
            with closing(transport.handle_request(request)) as reply:
                content = _read_beginning(reply) if needs_body or reply.status_code >= 400 else b""
                return PostReply(reply.status_code, reply.headers.get("retry-after", ""), content)
        except httpx2.TransportError:
            if time.monotonic() - started >= TIMEOUT_S:
                raise TimeoutError(f"no reply within {TIMEOUT_S:g} seconds") from None
            raise


def connection_problem(error: BaseException) -> str:
    """Return why a connection failed."""
    if isinstance(error, httpx2.ProxyError):
        return f"the proxy replied: {error}"
    if isinstance(error, httpx2.NetworkError):
        # The error of the socket is below those of the library, and says more.
        while not isinstance(error, OSError) and error.__context__:
            error = error.__context__
    if isinstance(error, ssl.SSLCertVerificationError):
        return f"its certificate is not trusted ({error.verify_message}); for your own authority, set `ca_file`"
    reason = reason_of(error) if isinstance(error, OSError) and error.strerror else str(error)
    return reason or type(error).__name__


def _proxy_for(url: httpx2.URL) -> httpx2.URL | None:
    """Return the environment's proxy for a URL. The error does not repeat its address, because that may hold a password."""
    address = getproxies().get("https")
    if not address or url.scheme != "https" or proxy_bypass(url.netloc.decode()):
        return None
    with suppress(httpx2.InvalidURL):
        proxy = httpx2.URL(address if "://" in address else f"http://{address}")
        if proxy.scheme == "http" and proxy.host and (proxy.port is None or 0 < proxy.port < 2**16):
            return proxy
    raise OSError("`https_proxy` must have the form http://HOST:PORT")


def _read_beginning(reply: httpx2.Response) -> bytes:
    content = b""
    with suppress(httpx2.TransportError):
        for chunk in reply.iter_raw():
            content += chunk
            if len(content) >= _BODY_MAX:
                break
    return content[:_BODY_MAX]


def _start_deadline(cleanup: ExitStack, step: str, details: Mapping[str, Any]) -> None:
    """Limit the time of a new connection. The timeouts of httpx2 are for each read, so a reply that comes byte by byte evades them."""
    if step == "connection.connect_tcp.complete":
        # A duplicate, because TLS takes the original over.
        connected = cleanup.enter_context(details["return_value"].get_extra_info("socket").dup())
        deadline = Timer(TIMEOUT_S, _hang_up, [connected])
        deadline.daemon = True
        deadline.start()
        cleanup.callback(deadline.cancel)


def _hang_up(connected: socket.socket) -> None:
    with suppress(OSError):
        connected.shutdown(socket.SHUT_RDWR)
