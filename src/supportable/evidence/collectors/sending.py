"""Sends a bundle (the archive of evidence from one node) to a team server, for `supportable collect --send`.

The server replies with a receipt: a name for the `deployment` (cluster), the `node`, and one of the `RESULTS`.
Only the standard library is used, because this runs on every node.
"""

import json
import ssl
import time
from collections.abc import Callable
from http.client import HTTPException
from secrets import SystemRandom
from typing import Any
from urllib.error import HTTPError, URLError
from urllib.request import HTTPRedirectHandler, ProxyHandler, Request, build_opener

from supportable.errors import SupportableError, UsageError, reason_of
from supportable.evidence.collectors.token_files import Token
from supportable.files.addresses import address_problem, origin_of

PATH = "/api/v1/reports"
ENROLMENT_PATH = "/api/v1/enrolments"
_PROXY_HINT = "check the address; a proxy in front of the server must pass /api/ on without a sign-in"
TIMEOUT_S = 120
PAUSES_S = (2, 10, 30, 60)
"""The longest pauses between attempts. The same bundle twice counts once, so every attempt is safe."""
TEMPORARY_STATUSES = (408, 429, 502, 503, 504)
"""The HTTP statuses of temporary failures, after which the bundle is sent again."""
RESULTS = {
    "changed": "its facts were updated",
    "unchanged": "nothing changed",
    "outdated": "ignored, because a newer bundle was already sent",
}


class _NoRedirects(HTTPRedirectHandler):
    """A redirect would carry the token to another host."""

    def redirect_request(self, *_: Any) -> None:
        return None


class _Unavailable(Exception):
    """A failure that may be temporary, so that another attempt is worthwhile."""


def server_of(url: str) -> str:
    """Return the origin of a server that a token may be sent to."""
    if why := address_problem(url):
        raise UsageError(f"the address after `--send` {why}", hint="give the server's URL, such as https://supportable.example.com")
    return origin_of(url)


def send(bundle: bytes, server: str, token: Token, *, waiting: Callable[[str], None]) -> dict[str, str]:
    """Send a bundle and return the server's receipt. While the server is unavailable, report that through `waiting` and retry.

    For an enrolment token, with which a new node registers, the receipt has the node's own `token`.
    """
    headers = {"authorization": f"Bearer {token.secret}", "content-type": "application/octet-stream"}
    path = ENROLMENT_PATH if token.enrols else PATH
    request = Request(server + path, bundle, headers)  # noqa: S310 - `server_of` has checked the scheme
    pauses = list(PAUSES_S)
    while True:
        try:
            return _send_once(request, server)
        except _Unavailable as error:
            if not pauses:
                raise SupportableError(f"the bundle was not sent to {server}: {error}", hint="check the address and the server") from None
            # At random, so that nodes which failed together do not come back together.
            pause = SystemRandom().uniform(0.5, 1) * pauses.pop(0)
            waiting(f"{server}: {error}; trying again in {pause:.0f} s")
            time.sleep(pause)


def _send_once(request: Request, server: str) -> dict[str, str]:
    # Plain HTTP is for this machine only, and must not go through a proxy.
    proxy_handlers = [] if server.startswith("https:") else [ProxyHandler({})]
    opener = build_opener(_NoRedirects, *proxy_handlers)
    try:
        with opener.open(request, timeout=TIMEOUT_S) as reply:
            receipt = _parse_reply(reply.read(1 << 16))
    except HTTPError as error:
        with error:
            problem = _parse_reply(error.read(1 << 16))
        why = problem.get("detail") or f"HTTP status {error.code}"
        if error.code in TEMPORARY_STATUSES:
            raise _Unavailable(why) from None
        raise SupportableError(f"{server} refused the bundle: {why}", hint=problem.get("hint") or _PROXY_HINT) from None
    except (OSError, HTTPException) as error:
        cause = error.reason if isinstance(error, URLError) else error
        if isinstance(cause, ssl.SSLCertVerificationError):
            hint = "add your certificate authority to this machine's trust store, or name its file in SSL_CERT_FILE"
            raise SupportableError(f"the certificate of {server} is not trusted: {cause.verify_message}", hint=hint) from None
        raise _Unavailable(reason_of(cause) if isinstance(cause, OSError) else "the reply is not HTTP") from None
    if not {"deployment", "node", "result"} <= set(receipt):
        raise SupportableError(f"the reply of {server} is not from supportable", hint=_PROXY_HINT)
    return receipt


def _parse_reply(body: bytes) -> dict[str, str]:
    """Return the members of a JSON object that are text; nothing for any other body."""
    try:
        reply = json.loads(body)
    except ValueError, RecursionError:
        return {}
    if not isinstance(reply, dict):
        return {}
    return {key: value for key, value in reply.items() if isinstance(value, str)}
