"""Posts a message to a webhook: as it is stored, or in the format of Slack or Teams.

With a secret it is signed as Standard Webhooks 1.0.0 specifies (standardwebhooks.com).
"""

import hmac
import json
import re
import time
from base64 import b64encode
from urllib.parse import unquote, urlsplit

from supportable.serve.notify.attempts import Undelivered
from supportable.serve.notify.chat import chat_body
from supportable.serve.notify.posting import POST_ERRORS, PostReply, connection_problem, post
from supportable.serve.notify.settings import NotificationSettings, Recipient, WebhookFormat
from supportable.serve.storage.outbox import Message

_SECRET_MIN = 6
"""Shorter parts of a URL are ordinary words, such as `api`."""


def signature(key: bytes, message_id: str, timestamp: int, body: bytes) -> str:
    """Return the value of the header `webhook-signature`."""
    return "v1," + b64encode(hmac.digest(key, f"{message_id}.{timestamp}.".encode() + body, "sha256")).decode()


def post_webhook(message: Message, recipient: Recipient, notifications: NotificationSettings) -> None:
    """Deliver a message, or raise `Undelivered`. Only the reply 410 is permanent."""
    is_chat = recipient.format != WebhookFormat.JSON
    timestamp = int(time.time())
    body = chat_body(json.loads(message.payload), recipient.format) if is_chat else message.payload.encode()
    headers = {
        "content-type": "application/json",
        "user-agent": "supportable",
        "webhook-id": message.id,
        "webhook-timestamp": str(timestamp),
    }
    if recipient.key:
        headers["webhook-signature"] = signature(recipient.key, message.id, timestamp, body)
    try:
        reply = post(recipient.url, body, headers, notifications.tls_context(), is_public=is_chat)
    except POST_ERRORS as error:
        raise Undelivered(f"cannot reach the webhook: {connection_problem(error)}") from None
    if not 200 <= reply.status < 300:
        raise Undelivered(
            f"the webhook replied with status {reply.status}{_reason(reply, recipient.url)}",
            permanent=reply.status == 410,
            retry_after_s=int(reply.retry_after) if re.fullmatch(r"[0-9]{1,9}", reply.retry_after) else 0,
        )


def _reason(reply: PostReply, url: str) -> str:
    """Return the end of the error message: the first line of the reply, unless that is a web page.

    What it repeats of the URL is hidden, because the URL is often a secret.
    """
    if 300 <= reply.status < 400:
        return "; redirects are not followed"
    text = reply.body.decode(errors="replace").strip()
    # The first line of indented JSON would be a brace alone, so its lines are joined.
    line = " ".join(text.split()) if text.startswith("{") else text.partition("\n")[0].strip()
    parts = urlsplit(url)
    pieces = re.split(r"[/&=]", f"{parts.path}/{parts.query}")
    for secret in sorted({*pieces, *map(unquote, pieces)}, key=len, reverse=True):
        if len(secret) >= _SECRET_MIN:
            line = line.replace(secret, "…")
    return f": {line}" if line and not line.startswith("<") else ""
