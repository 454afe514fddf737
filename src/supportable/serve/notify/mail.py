"""Writes a message as a plain-text mail, and hands it to the SMTP server.

It logs in with a password, or with OAuth's client credentials and XOAUTH2, as Microsoft 365 asks.
The headers are written here and not by `email.message`, which would decode RFC 2047 words that it finds in users' text.
"""

import json
import smtplib
import time
from base64 import b64encode
from binascii import b2a_qp
from contextlib import closing, suppress
from datetime import datetime
from email.header import Header
from email.utils import format_datetime
from typing import Any, NamedTuple
from urllib.parse import urlencode

from supportable.serve.notify.attempts import LoginRefused, Undelivered
from supportable.serve.notify.content import one_line, text_of
from supportable.serve.notify.posting import POST_ERRORS, connection_problem, post
from supportable.serve.notify.settings import MailServer, NotificationSettings, OAuthClient
from supportable.serve.storage.outbox import Message

TIMEOUT_S = 30
SUBJECT_MAX = 200
_MECHANISMS = ("PLAIN", "LOGIN", "CRAM-MD5")
_ACCEPTED, _CHALLENGE, _UNKNOWN_MECHANISM = 235, 334, 504
"""Replies of RFC 4954."""
_RENEW_BEFORE_S = 300


def mail_bytes(message: Message, sender: str) -> bytes:
    """Return the mail. It is the same for every attempt."""
    payload = json.loads(message.payload)
    subject = one_line(payload["data"]["subject"], SUBJECT_MAX)
    if not subject.isascii() or "=?" in subject:
        subject = Header(subject, "utf-8", header_name="Subject").encode(linesep="\r\n")
    headers = {
        "From": f"supportable <{sender}>",
        "To": message.target,
        "Subject": subject,
        "Date": format_datetime(datetime.fromisoformat(message.at)),
        "Message-ID": f"<{message.id}@{sender.rpartition('@')[2]}>",
        "Auto-Submitted": "auto-generated",
        "X-Supportable-Event": payload["type"],
        "MIME-Version": "1.0",
        "Content-Type": "text/plain; charset=utf-8",
        "Content-Transfer-Encoding": "quoted-printable",
    }
    head = "".join(f"{name}: {value}\r\n" for name, value in headers.items())
    return f"{head}\r\n".encode("ascii") + b2a_qp(text_of(payload).encode()).replace(b"\n", b"\r\n")


def send_mail(message: Message, notifications: NotificationSettings) -> None:
    """Deliver a mail, or raise `Undelivered`.

    Only a 5xx reply to the recipient or to the content is permanent. Other refusals are about the settings, which can be corrected.
    """
    server = notifications.mail
    assert server is not None
    try:
        with closing(_connect(server, notifications)) as client:
            if server.security == "starttls":
                client.starttls(context=notifications.tls_context())
            if server.user:
                _log_in(client, server, notifications)
            client.sendmail(server.sender, [message.target], mail_bytes(message, server.sender))
            with suppress(OSError):
                client.quit()
    except smtplib.SMTPRecipientsRefused as error:
        code, reply = error.recipients[message.target]
        raise Undelivered(f"the mail server refused the recipient: {_reply_text(code, reply)}", permanent=code >= 500) from None
    except smtplib.SMTPResponseException as error:
        permanent = isinstance(error, smtplib.SMTPDataError) and error.smtp_code >= 500
        raise Undelivered(f"the mail server replied: {_reply_text(error.smtp_code, error.smtp_error)}", permanent=permanent) from None
    except (OSError, UnicodeError) as error:
        raise Undelivered(f"cannot use the mail server {server.host}:{server.port}: {connection_problem(error)}") from None


def _connect(server: MailServer, notifications: NotificationSettings) -> smtplib.SMTP:
    # Without a name of its own, smtplib would look this machine's name up in DNS.
    name = server.sender.rpartition("@")[2]
    if server.security == "tls":
        return smtplib.SMTP_SSL(server.host, server.port, name, timeout=TIMEOUT_S, context=notifications.tls_context())
    return smtplib.SMTP(server.host, server.port, name, timeout=TIMEOUT_S)


class _Token(NamedTuple):
    secret: str
    renew_at: float


_tokens: dict[OAuthClient, _Token] = {}


def _log_in(client: smtplib.SMTP, server: MailServer, notifications: NotificationSettings) -> None:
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
        raise LoginRefused(f"the mail server refused the login: {_reply_text(error.smtp_code, error.smtp_error)}") from None


def _reply_text(code: int, text: bytes | str) -> str:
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


def _access_token(oauth: OAuthClient, notifications: NotificationSettings) -> str:
    """Return a token, which is used until shortly before it expires."""
    cached = _tokens.get(oauth)
    if cached and time.time() < cached.renew_at:
        return cached.secret
    form = {"grant_type": "client_credentials", "client_id": oauth.client_id, "client_secret": oauth.client_secret, "scope": oauth.scope}
    headers = {"content-type": "application/x-www-form-urlencoded", "user-agent": "supportable"}
    try:
        reply = post(oauth.token_url, urlencode(form).encode(), headers, notifications.tls_context(), is_public=True, needs_body=True)
    except POST_ERRORS as error:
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
    except ValueError, RecursionError:
        return {}
    return parsed if isinstance(parsed, dict) else {}
