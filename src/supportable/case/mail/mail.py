r"""Reads a saved mail: an Internet message, an Outlook message, or plain text.

>>> mail = read_mail(b"From: ann@example.org\nSubject: Case 12345\n\nPlease remove it.", "reply.eml")
>>> mail.sender, mail.subject, mail.text.strip()
('ann@example.org', 'Case 12345', 'Please remove it.')

A mail is untrusted. Only its headers and its text are read, within limits. Attachments are not opened, and no address in it is followed.
"""

import re
from collections.abc import Iterator
from datetime import UTC, datetime
from email.errors import HeaderParseError
from email.header import decode_header
from email.message import Message
from email.parser import BytesParser, HeaderParser
from email.policy import Compat32
from email.utils import parsedate_to_datetime

from supportable.case.mail.mail_text import HEADER_MAX, SAVE_AS_TEXT, TEXT_MAX, Mail, text_of_html
from supportable.case.mail.outlook_mail import read_outlook_mail
from supportable.errors import UsageError
from supportable.files.decoding import decode, decode_as_labelled, decode_with_encoding

BYTES_MAX, LINES_MAX = 25_000_000, 500_000
PARTS_MAX, DEPTH_MAX = 200, 10
OUTLOOK_SIGNATURE = bytes.fromhex("d0cf11e0a1b11ae1")

_HEADER = re.compile(rb"(?im)^(?:from|subject|date|content-type):")
# A name and a colon, or the line with which a mailbox file starts a message.
_FIRST_HEADER = re.compile(rb"[!-9;-~]+:|From ")
_CONTAINER = re.compile(rb"(?im)^content-type:\s{0,80}(?:multipart|message)/")
_FORWARDING = re.compile(r"(?i)fwd?:")
_QUOTED_SENDER = re.compile(r"(?m)^From: ")
# "at 3:05 PM"
_TWELVE_HOURS = re.compile(r"(?i)(?:at )?\b(\d\d?)(:\d\d(?::\d\d)?) ?([ap])m\b")
_BOUNDARY = re.compile(rb"(?m)^--\S")


class _ShortHeaders(Compat32):
    """Cuts each header as it is parsed, because splitting a header's parameters takes quadratic time."""

    def header_source_parse(self, sourcelines: list[str]) -> tuple[str, str]:
        name, value = super().header_source_parse(sourcelines[:HEADER_MAX])
        return name, value[:HEADER_MAX]


def read_mail(data: bytes, name: str) -> Mail:
    """Read a mail, which is recognised by its content. Raise `UsageError`, naming the file, if it cannot be read."""
    if len(data) > BYTES_MAX:
        raise UsageError(f"`{name}` is larger than {BYTES_MAX // 1_000_000} MB", hint="save the mail without its attachments")
    read = read_outlook_mail if data.startswith(OUTLOOK_SIGNATURE) else _read_text_or_message
    mail = read(data, name)
    if not (mail.text.strip() or mail.subject):
        raise UsageError(f"`{name}` has no text that can be read", hint=SAVE_AS_TEXT)
    return mail._replace(forwarded=mail.forwarded or _find_inline_forward(mail))


def _find_inline_forward(mail: Mail) -> Mail | None:
    """Return the mail that a "Fwd:" or "FW:" quotes in its text, from the line "From: " on."""
    start = _QUOTED_SENDER.search(mail.text) if _FORWARDING.match(mail.subject) else None
    if start is None:
        return None
    quoted = HeaderParser(policy=_ShortHeaders()).parsestr(mail.text[start.start() :])
    subject = _read_header(quoted, "subject") or mail.subject
    return Mail(_read_header(quoted, "from"), subject, _read_sent_time(quoted), str(quoted.get_payload()))


def _read_text_or_message(data: bytes, name: str) -> Mail:
    decoding = decode_with_encoding(data)
    # An editor or a shell that saves a mail as Unicode converts all its parts, but not their labels.
    is_converted = bool(decoding.encoding.mark) or decoding.encoding.codec.startswith(("utf_16", "utf_32"))
    data = (decoding.text.encode() if is_converted else data).lstrip()
    if b"\0" in data[:4_000] or data.startswith((b"%PDF", b"{\\rtf")):
        raise UsageError(f"`{name}` is neither a mail nor plain text", hint=SAVE_AS_TEXT)
    head = re.split(rb"\r?\n\r?\n", data[:200_000], maxsplit=1)[0]
    if not (_FIRST_HEADER.match(head) and _HEADER.search(head)):
        return Mail(sender="", subject="", sent=None, text=decoding.text.lstrip()[:TEXT_MAX])
    message = _parse_within_limits(data, name)
    if is_converted:
        _label_as_utf_8(message)
    return _mail_of(message)


def _label_as_utf_8(message: Message) -> None:
    for part in message.walk():
        if _read_header(part, "content-transfer-encoding").lower() in ("8bit", "binary"):
            kind = part.get_content_type()
            del part["content-type"]
            part["content-type"] = f"{kind}; charset=utf-8"


def _parse_within_limits(data: bytes, name: str) -> Message:
    if data.count(b"\n") + data.count(b"\r") - data.count(b"\r\n") > LINES_MAX:
        raise UsageError(f"`{name}` has more than {LINES_MAX:,} lines", hint="save the mail without its attachments")
    # The parser is recursive, and tests each line against every open boundary, so the limits are checked before it runs.
    too_many_parts = UsageError(f"`{name}` has too many parts, or parts that are nested too deeply", hint=SAVE_AS_TEXT)
    if len(_CONTAINER.findall(data)) > 3 * DEPTH_MAX or len(_BOUNDARY.findall(data)) > 50 * PARTS_MAX:
        raise too_many_parts
    try:
        message = BytesParser(policy=_ShortHeaders()).parsebytes(data)
        parts = list(_walk_parts(message))
    except RecursionError:
        raise too_many_parts from None
    if len(parts) > PARTS_MAX or any(depth > DEPTH_MAX for depth, _ in parts):
        raise too_many_parts
    return message


def _mail_of(message: Message) -> Mail:
    wrappers = [part for _, part in _walk_parts(message) if part.get_content_type() == "message/rfc822"]
    attached = [inner for wrapper in wrappers for inner in _children(wrapper)]
    forwarded = _mail_of(attached[0]) if attached else None
    return Mail(_read_header(message, "from"), _read_header(message, "subject"), _read_sent_time(message), _text_of(message), forwarded)


def _walk_parts(message: Message, depth: int = 0) -> Iterator[tuple[int, Message]]:
    """Yield a message and all parts within it, each with its depth."""
    yield depth, message
    for part in _children(message):
        yield from _walk_parts(part, depth + 1)


def _children(message: Message) -> list[Message]:
    payload = message.get_payload() if message.is_multipart() else []
    return [part for part in payload if isinstance(part, Message)]


def _text_of(message: Message) -> str:
    """Return the texts of a mail, up to the part that takes them beyond the limit."""
    joined_text = ""
    for text in _visible_texts(message):
        joined_text += f"{text}\n\n"
        if len(joined_text) > TEXT_MAX:
            break
    return joined_text


def _visible_texts(message: Message) -> Iterator[str]:
    """Yield the texts that a mail program would show, those of forwarded mails included. Of alternatives, plain text is preferred."""
    kind, children = message.get_content_type(), _children(message)
    if kind == "multipart/alternative":
        children.sort(key=lambda part: part.get_content_type() != "text/plain")
        alternatives = map(_text_of, children)
        yield next((text for text in alternatives if text.strip()), "")
    elif children:
        for part in children:
            if kind == "message/rfc822":
                yield _read_header(part, "subject")
            yield from _visible_texts(part)
    elif kind in ("text/plain", "text/html") and message.get_content_disposition() != "attachment":
        payload = message.get_payload(decode=True)
        label = re.search(r"(?i)charset=\"?([\w-]{1,40})", _read_header(message, "content-type"))
        charset = label[1] if label else ""
        text = decode_as_labelled(payload, charset)[:TEXT_MAX] if isinstance(payload, bytes) else ""
        yield text_of_html(text) if kind == "text/html" else text


def _read_header(message: Message, name: str) -> str:
    """Return a header as one line of text. One with a damaged encoding is returned as it is written."""
    raw = next((str(value) for key, value in message.raw_items() if key.lower() == name), "")
    text = " ".join(decode(raw.encode("utf-8", "surrogateescape")).split())
    if not text.isascii():
        return text
    try:
        pieces = decode_header(text)
    except HeaderParseError:
        return text
    text = ""
    for piece, charset in pieces:
        text += piece if isinstance(piece, str) else decode_as_labelled(piece, charset or "")
    return " ".join(text.split())


def _read_sent_time(message: Message) -> datetime | None:
    """Return the time in `Date`, or in the `Sent` that Outlook writes in a mail's text."""
    header = _read_header(message, "date") or _read_header(message, "sent")
    try:
        sent = parsedate_to_datetime(_TWELVE_HOURS.sub(_in_24_hours, header))
        return sent.astimezone(UTC) if sent.tzinfo else sent.replace(tzinfo=UTC)
    except ValueError, OverflowError:
        return None


def _in_24_hours(time: re.Match[str]) -> str:
    hour = int(time[1]) % 12 + (12 if time[3].lower() == "p" else 0)
    return f"{hour:02}{time[2]}"
