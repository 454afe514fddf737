"""Sign-in by a trusted reverse proxy, which names the person in headers such as `X-Forwarded-User`.

Those headers count only if the request also has the secret that proxy and server share: any local user could send them to loopback.
"""

from hmac import compare_digest

from starlette.datastructures import Headers

from supportable.serve.access.signing_in import person_from
from supportable.serve.config import Proxy
from supportable.serve.refusals import Refusal
from supportable.serve.storage.people import Person


def person_in(headers: Headers, proxy: Proxy) -> Person:
    """Return the person whom the proxy names."""
    if not compare_digest(_single_header(headers, proxy.secret_header).encode(), proxy.secret.encode()):
        raise Refusal(401, "this request did not come through the sign-in proxy", "open the console by its public address")
    if not (user := _single_header(headers, proxy.user_header)):
        raise Refusal(401, "the sign-in proxy named no user", f"it must set the header {proxy.user_header} exactly once")
    groups = [group.strip() for line in headers.getlist(proxy.groups_header) for group in _as_utf8(line).split(",")]
    name = _single_header(headers, proxy.name_header) or user
    return person_from(f"proxy {user}", name, _single_header(headers, proxy.email_header), groups)


def _single_header(headers: Headers, name: str) -> str:
    """Return a header that occurs once. A second one means that the proxy appended its own to one that the client sent."""
    values = headers.getlist(name)
    return _as_utf8(values[0]).strip() if len(values) == 1 else ""


def _as_utf8(value: str) -> str:
    """Proxies send UTF-8, which the server has read as Latin-1."""
    try:
        return value.encode("latin-1").decode()
    except UnicodeError:
        return value
