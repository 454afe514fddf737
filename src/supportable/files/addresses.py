"""Checks a URL before a secret, such as a token, is sent to it: the connection must be encrypted or stay on this machine."""

import re
from urllib.parse import urlsplit

LOOPBACK = ("localhost", "127.0.0.1", "::1")


def address_problem(url: str) -> str:
    """Return why a URL must not be used, or an empty string. The result does not repeat the URL, which may hold a password.

    >>> address_problem("https://example.com/x"), address_problem("http://127.0.0.1:8910"), address_problem("http://example.com")
    ('', '', 'must begin with https://, unless the server is on this machine')
    """
    try:
        parts = urlsplit(url)
        is_url = parts.port != 0 and parts.scheme in ("http", "https") and re.fullmatch(r"[a-z0-9._:-]+", parts.hostname or "")
    except ValueError:
        is_url = None
    if not is_url or not re.fullmatch(r"[!-~]+", url):  # Only printable ASCII, without spaces.
        return "is not an https:// URL"
    if parts.username is not None:
        return "must not contain a user name or password"
    if parts.scheme == "http" and parts.hostname not in LOOPBACK:
        return "must begin with https://, unless the server is on this machine"
    return ""


def origin_of(url: str) -> str:
    """Return the scheme, host and port of a URL, as browsers write them in `Origin`.

    >>> origin_of("https://Support.Example.com:443/"), origin_of("http://[::1]:8910/x")
    ('https://support.example.com', 'http://[::1]:8910')
    """
    parts = urlsplit(url)
    return f"{parts.scheme}://{parts.netloc.lower()}".removesuffix({"https": ":443", "http": ":80"}[parts.scheme])
