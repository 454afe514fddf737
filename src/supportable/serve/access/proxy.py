"""Sign-in by a trusted reverse proxy. Its headers count only beside the shared secret: any local user could send them to loopback."""

from __future__ import annotations

from hmac import compare_digest

from starlette.datastructures import Headers

from supportable.serve.access.people import Person, person_from
from supportable.serve.config import Proxy
from supportable.serve.refusals import Refusal


def person_in(headers: Headers, proxy: Proxy) -> Person:
    """Return the person whom the proxy names."""
    if not compare_digest(_single(headers, proxy.secret_header).encode(), proxy.secret.encode()):
        raise Refusal(401, "this request did not come through the sign-in proxy", "open the console by its public address")
    if not (user := _single(headers, proxy.user_header)):
        raise Refusal(401, "the sign-in proxy named no user", f"it must set the header {proxy.user_header} exactly once")
    groups = [group.strip() for line in headers.getlist(proxy.groups_header) for group in _decoded(line).split(",")]
    return person_from(f"proxy {user}", _single(headers, proxy.name_header) or user, _single(headers, proxy.email_header), groups)


def _single(headers: Headers, name: str) -> str:
    """Return a header that occurs once. A second one means that the proxy appended its own to one that the client sent."""
    values = headers.getlist(name)
    return _decoded(values[0]).strip() if len(values) == 1 else ""


def _decoded(value: str) -> str:
    """Proxies send UTF-8, which the server has read as Latin-1."""
    try:
        return value.encode("latin-1").decode()
    except UnicodeError:
        return value
