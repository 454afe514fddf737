"""Logs in to the mail server, with a password or with OAuth's client credentials and XOAUTH2, as Microsoft 365 asks."""

from __future__ import annotations

import json
import smtplib
import time
from base64 import b64encode
from typing import Any, NamedTuple
from urllib.parse import urlencode

from supportable.serve.notify.outbox import LoginRefused, Undelivered
from supportable.serve.notify.posting import FAILURES, connection_problem, post
from supportable.serve.notify.settings import MailServer, Notifications, OAuthClient

_MECHANISMS = ("PLAIN", "LOGIN", "CRAM-MD5")
_ACCEPTED, _CHALLENGE, _UNKNOWN_MECHANISM = 235, 334, 504
"""Replies of RFC 4954."""
_RENEW_BEFORE_S = 300


class _Token(NamedTuple):
    secret: str
    renew_at: float


_tokens: dict[OAuthClient, _Token] = {}


def log_in(client: smtplib.SMTP, server: MailServer, notifications: Notifications) -> None:
    """Log in, or raise `LoginRefused` if the credentials are refused. A refusal that the server calls temporary is an SMTP error."""
    client.ehlo_or_helo_if_needed()
    offered = client.esmtp_features.get("auth", "").upper().split()
    try:
        if server.oauth is None:
            _log_in_with_password(client, server, offered)
        elif "XOAUTH2" in offered:
            _log_in_with_token(client, server.user, _access_token(server.oauth, notifications))
        else:
            raise Undelivered("the mail server does not offer a login with OAuth (XOAUTH2)")
    except smtplib.SMTPAuthenticationError as error:
        # The next attempt gets a new token, which has any permissions that were granted meanwhile.
        _tokens.clear()
        if error.smtp_code < 500:
            raise
        raise LoginRefused(f"the mail server refused the login: {reply_text(error.smtp_code, error.smtp_error)}") from None


def reply_text(code: int, text: bytes | str) -> str:
    """Return a reply of the mail server for a message."""
    return f"{code} {text.decode(errors='replace') if isinstance(text, bytes) else text}"


def _log_in_with_password(client: smtplib.SMTP, server: MailServer, offered: list[str]) -> None:
    """Send the password once. `SMTP.login` would repeat a wrong one with every mechanism, and each counts towards a lockout."""
    client.user, client.password = server.user, server.password
    for mechanism in (name for name in _MECHANISMS if name in offered):
        try:
            client.auth(mechanism, getattr(client, f"auth_{mechanism.lower().replace('-', '_')}"))
            return
        except smtplib.SMTPAuthenticationError as error:
            if error.smtp_code != _UNKNOWN_MECHANISM:
                raise
    raise Undelivered("the mail server does not offer a login with a password; remove `user`, or use `oauth`")


def _log_in_with_token(client: smtplib.SMTP, user: str, token: str) -> None:
    # On a line of its own, because a token is longer than a command may be.
    code, reply = client.docmd("AUTH", "XOAUTH2")
    if code == _CHALLENGE:
        code, reply = client.docmd(b64encode(f"user={user}\1auth=Bearer {token}\1\1".encode()).decode())
    if code == _CHALLENGE:
        # A second challenge describes a failure, and an empty answer gets its code.
        code, reply = client.docmd("")
    if code != _ACCEPTED:
        raise smtplib.SMTPAuthenticationError(code, reply)


def _access_token(oauth: OAuthClient, notifications: Notifications) -> str:
    """Return a token, which is used until shortly before it expires."""
    cached = _tokens.get(oauth)
    if cached and time.time() < cached.renew_at:
        return cached.secret
    form = {"grant_type": "client_credentials", "client_id": oauth.client_id, "client_secret": oauth.client_secret, "scope": oauth.scope}
    headers = {"content-type": "application/x-www-form-urlencoded", "user-agent": "supportable"}
    try:
        reply = post(oauth.token_url, urlencode(form).encode(), headers, notifications.tls_context(), is_public=True, needs_body=True)
    except FAILURES as error:
        raise Undelivered(f"cannot reach `token_url`: {connection_problem(error)}") from None
    answer = _parse_json_object(reply.body)
    if reply.status in (400, 401) and "error" in answer:  # RFC 6749, 5.2
        description = str(answer.get("error_description", "")).partition("\r\n")[0].replace(oauth.client_secret, "…")
        raise LoginRefused(f"`token_url` refused the client: {answer['error']}: {description}")
    secret = answer.get("access_token")
    if reply.status != 200 or not isinstance(secret, str):
        raise Undelivered(f"`token_url` replied with status {reply.status}, and without a token")
    lifetime = str(answer.get("expires_in"))
    lasts_s = int(lifetime) if lifetime.isdecimal() else 0
    _tokens[oauth] = _Token(secret, time.time() + lasts_s - _RENEW_BEFORE_S)
    return secret


def _parse_json_object(body: bytes) -> dict[str, Any]:
    try:
        parsed = json.loads(body)
    except (ValueError, RecursionError):
        return {}
    return parsed if isinstance(parsed, dict) else {}
