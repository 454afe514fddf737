"""Refuses requests for other hosts and from other sites, and names the headers and cookies that protect a browser.

A foreign page in the user's browser has two ways to the console. It can point a name of its own at this machine (DNS rebinding), so
`Host` is checked. And it can send forms here, so `Sec-Fetch-Site` and `Origin` are checked. Another port counts as another site.

`settings.url` is the public address of a team server. It is empty for a local console, which answers only to loopback names.
"""

import re
from datetime import timedelta

from starlette.requests import Request
from starlette.responses import Response

from supportable.serve.config import Settings
from supportable.serve.refusals import Refusal

_ADDRESS_MAX = 45
"""The length of the longest IPv6 address."""
# Such as `localhost`, `127.0.0.1:8000` or `[::1]:8000`.
_LOOPBACK = re.compile(r"(?i)(?:localhost|127\.0\.0\.1|\[::1\])(?::([0-9]{1,5}))?")

CONTENT_POLICY = (
    "default-src 'none'; script-src 'self'; img-src 'self'; connect-src 'self'; form-action 'self'; base-uri 'none'; "
    "frame-ancestors 'none'; style-src 'self'"
)
"""The content security policy. `style-src` must stay last: a page that shows a report appends the hash of its style sheet."""
_HEADERS = {
    "content-security-policy": CONTENT_POLICY,
    "x-content-type-options": "nosniff",
    # With `no-referrer` browsers would send `Origin: null` with our own forms.
    "referrer-policy": "same-origin",
    "cross-origin-resource-policy": "same-origin",
    "cross-origin-opener-policy": "same-origin",
    "cache-control": "no-store",
}


def _is_https(settings: Settings) -> bool:
    return settings.url.startswith("https:")


def protect(reply: Response, settings: Settings) -> None:
    """Add the headers that a reply has not set itself."""
    for name, value in _HEADERS.items():
        reply.headers.setdefault(name, value)
    if _is_https(settings):
        reply.headers.setdefault("strict-transport-security", "max-age=31536000")


def own_origin(request: Request, settings: Settings) -> str:
    """Return the origin under which people reach the console."""
    return settings.url or f"http://{request.headers['host']}"


def check_origin(request: Request, settings: Settings) -> None:
    """Refuse unknown hosts and foreign sites; a link from elsewhere, as from a ticket, may be followed."""
    headers, host = request.headers, request.headers.get("host", "")
    public = settings.url.partition("://")[2]
    # A load balancer checks a server's health by its IP address.
    is_public = bool(public) and (host.lower() in (public, f"{public}:443") or request.scope["path"] == "/healthz")
    if not is_public and not _LOOPBACK.fullmatch(host):
        hint = f"open {settings.url}; a proxy must pass the Host header on" if public else "open it as 127.0.0.1 or localhost"
        raise Refusal(400, "the console does not answer under this name", hint)
    expected = own_origin(request, settings)
    is_foreign = headers.get("sec-fetch-site", "none") not in ("same-origin", "none") or headers.get("origin", expected) != expected
    follows_link = request.method == "GET" and (headers.get("sec-fetch-mode"), headers.get("sec-fetch-dest")) == ("navigate", "document")
    if is_foreign and not follows_link:
        raise Refusal(403, "requests from other sites are refused", "use the pages of the console, or call the API from a program")


def client_of(request: Request, settings: Settings) -> str:
    """Return the sender's network address, for the audit log. Behind a proxy it has the form `CLIENT via PROXY`."""
    direct = request.client.host if request.client else ""
    if not settings.url:
        return direct
    # The proxy appends the last address; those before it are the sender's own claims.
    addresses = ",".join(request.headers.getlist("x-forwarded-for"))
    forwarded = addresses.rpartition(",")[2].strip()[:_ADDRESS_MAX]
    return f"{forwarded} via {direct}" if forwarded else direct


def cookie_name(request: Request, settings: Settings, purpose: str = "") -> str:
    """Return the name of a cookie. `__Host-` keeps neighbouring hosts from setting it; the port keeps two local consoles apart."""
    return ("__Host-supportable" if _is_https(settings) else f"supportable-{request.url.port or 80}") + purpose


def set_cookie(reply: Response, settings: Settings, name: str, value: str = "", lasts: timedelta = timedelta()) -> None:
    """Set a cookie that scripts cannot read; without a value, delete it."""
    reply.set_cookie(name, value, max_age=int(lasts.total_seconds()), httponly=True, samesite="lax", secure=_is_https(settings))
