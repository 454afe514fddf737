"""Downloads vendors' documents, so that they can be compared with the rules that cite them.

`Downloader.get` returns a page's bytes as a `Download`, or raises `UnavailableError` with a reason for the user, such as "it redirects too
often". It is polite: one request at a time, with pauses, within limits of size and time, and as far as robots.txt allows.
"""

from __future__ import annotations

import time
from collections import Counter
from http import HTTPStatus
from http.client import HTTPException, HTTPResponse
from typing import TYPE_CHECKING, NamedTuple
from urllib import request
from urllib.error import HTTPError, URLError
from urllib.parse import quote, urldefrag, urljoin, urlsplit

from supportable.files.addresses import LOOPBACK

if TYPE_CHECKING:
    from protego import Protego

SIZE_MAX = 8 * 2**20
WAIT_S = 30.0
_PAUSE_S, _PAUSE_MAX_S = 1.0, 30.0
_REDIRECTS_MAX, _FAILURES_MAX = 8, 3
_AGENT = "supportable"
_HEADERS = {"User-Agent": f"{_AGENT} (checks cited support policies for changes)", "Accept-Language": "en"}
_REDIRECTS = (301, 302, 303, 307, 308)


class UnavailableError(Exception):
    """Says why the text of a document cannot be had."""


class Download(NamedTuple):
    """A download or a saved file. `address` is the one after redirects, and `not_modified` answers a conditional request."""

    address: str
    data: bytes = b""
    media_type: str = ""
    charset: str = ""
    etag: str = ""
    modified: str = ""
    not_modified: bool = False


class Downloader:
    """The downloads of one run. A host that asks for fewer requests, or fails three times in a row, is left alone."""

    def __init__(self) -> None:
        # No handler for other schemes, and none for redirects, since each step must pass the same checks.
        self._opener = request.OpenerDirector()
        for handler in (request.ProxyHandler, request.HTTPHandler, request.HTTPSHandler, request.UnknownHandler):
            self._opener.add_handler(handler())
        self._opener.add_handler(request.HTTPErrorProcessor())
        self._opener.add_handler(request.HTTPDefaultErrorHandler())
        self._robots: dict[str, Protego] = {}
        self._last_request: dict[str, float] = {}
        self._failures: Counter[str] = Counter()

    def get(self, address: str, etag: str = "", modified: str = "") -> Download:
        """Return what an address holds, or raise `UnavailableError`. An earlier reply's `etag` or `modified` makes it conditional."""
        conditions = {name: value for name, value in (("If-None-Match", etag), ("If-Modified-Since", modified)) if value}
        try:
            return self._follow(address, conditions, ask_robots=True)
        except ValueError:
            raise UnavailableError("the address is not valid") from None

    def _follow(self, address: str, conditions: dict[str, str], *, ask_robots: bool) -> Download:
        for _ in range(_REDIRECTS_MAX):
            address = quote(urldefrag(address).url, safe="%/:?=&;,+@!$'()*[]")
            if urlsplit(address).scheme not in ("http", "https"):
                raise UnavailableError("the address does not lead to a web page")
            if ask_robots and not self._robots_of(address).can_fetch(address, _AGENT):
                raise UnavailableError("the site's robots.txt does not allow fetching it")
            try:
                return self._request(address, conditions)
            except HTTPError as error:
                error.close()
                if error.code == HTTPStatus.NOT_MODIFIED and conditions:
                    return Download(address, not_modified=True)
                if error.code not in _REDIRECTS or not error.headers["Location"]:
                    raise UnavailableError(_status_in_words(error.code)) from None
                address = urljoin(address, error.headers["Location"])
                # The conditions were for the old address. A different page could answer "not modified" too, and pass for the old one.
                conditions = {}
        raise UnavailableError("it redirects too often")

    def _robots_of(self, address: str) -> Protego:
        # From the extra `fetch`. Python's own parser lacks the wildcards and longest match of RFC 9309.
        from protego import Protego

        host = urlsplit(address).netloc
        if host not in self._robots:
            try:
                rules = self._follow(urljoin(address, "/robots.txt"), {}, ask_robots=False).data
            except UnavailableError:
                rules = b""
            self._robots[host] = Protego.parse(rules.decode("utf-8-sig", "replace"))
        return self._robots[host]

    def _request(self, address: str, conditions: dict[str, str]) -> Download:
        host = urlsplit(address).netloc
        if self._failures[host] >= _FAILURES_MAX:
            raise UnavailableError("the site kept failing or asked for fewer requests, so it was not asked again")
        self._pause(address)
        try:
            with self._opener.open(request.Request(address, headers=_HEADERS | conditions), timeout=WAIT_S) as response:  # noqa: S310
                self._failures[host] = 0
                return _read_reply(address, response)
        except HTTPError as error:
            # Any status shows that the host works, but "too many requests" ends all requests to it.
            self._failures[host] = _FAILURES_MAX if error.code == HTTPStatus.TOO_MANY_REQUESTS else 0
            raise
        except (OSError, HTTPException) as error:
            self._failures[host] += 1
            raise UnavailableError(_failure_in_words(error)) from None
        finally:
            self._last_request[host] = time.monotonic()

    def _pause(self, address: str) -> None:
        parts = urlsplit(address)
        if parts.netloc in self._last_request and parts.hostname not in LOOPBACK:
            robots = self._robots.get(parts.netloc)
            asked_for = (robots.crawl_delay(_AGENT) or 0) if robots else 0
            pause = min(max(_PAUSE_S, asked_for), _PAUSE_MAX_S)
            time.sleep(max(0, self._last_request[parts.netloc] + pause - time.monotonic()))


def _read_reply(address: str, response: HTTPResponse) -> Download:
    headers = response.headers
    if response.status != HTTPStatus.OK:
        raise UnavailableError(_status_in_words(response.status))
    if headers["Memento-Datetime"]:
        raise UnavailableError("it is a web archive's copy, not the live page")
    deadline = time.monotonic() + WAIT_S
    data = bytearray()
    while len(data) <= SIZE_MAX and (chunk := response.read1(1 << 16)):
        data += chunk
        if time.monotonic() > deadline:
            raise TimeoutError
    if len(data) > SIZE_MAX:
        raise UnavailableError(f"it is larger than {SIZE_MAX >> 20} MiB")
    if response.length:  # The bytes that were announced and did not arrive.
        raise UnavailableError("the reply broke off")
    charset = headers.get_content_charset() or ""
    return Download(address, bytes(data), headers.get_content_type(), charset, headers.get("ETag", ""), headers.get("Last-Modified", ""))


def _status_in_words(status: int) -> str:
    if status in (HTTPStatus.UNAUTHORIZED, HTTPStatus.FORBIDDEN):
        return f"the site needs a login, or refuses programs (status {status})"
    if status in (HTTPStatus.NOT_FOUND, HTTPStatus.GONE):
        return f"the page was not found (status {status}); correct its `address`, or mark it as `final`"
    return f"the server answered with status {status}"


def _failure_in_words(error: Exception) -> str:
    cause = error.reason if isinstance(error, URLError) else error
    if isinstance(cause, TimeoutError):
        return f"the server did not answer within {WAIT_S:g} seconds"
    if isinstance(cause, HTTPException):
        return "the reply broke off"
    return f"the connection failed ({getattr(cause, 'strerror', None) or cause})"
