"""Reads the sender, subject, date and text of an Outlook message (MS-OXMSG), and of one attached to it.

A `.msg` file is a small file system, whose files are called streams. Each text has its own stream, named by the id of the property and its
type: `__substg1.0_0037001F` is the subject in UTF-16. Values of fixed size, such as the date, share one stream. No other stream is opened.
"""

import struct
from datetime import UTC, datetime, timedelta
from io import BytesIO
from typing import Any

from supportable.case.mail.mail_text import HEADER_MAX, SAVE_AS_TEXT, TEXT_MAX, Mail, text_of_html
from supportable.errors import UsageError
from supportable.files.decoding import decode
from supportable.files.installation import install_hint

_SUBJECT, _SENDER_NAME, _SENDER_ADDRESS, _SENDER_SMTP_ADDRESS, _BODY, _HTML = 0x0037, 0x0C1A, 0x0C1F, 0x5D01, 0x1000, 0x1013
_SUBMIT_TIME = 0x0039_0040
"""The tag of the property, with its type: a count of 100 nanoseconds since 1601."""
_PROPERTIES, _PROPERTIES_START = "__properties_version1.0", 32
_ATTACHED, _ATTACHED_PROPERTIES_START = "__substg1.0_3701000D", 24


def read_outlook_mail(data: bytes, name: str) -> Mail:
    """Read the bytes of a `.msg` file. Raise `UsageError` if they are damaged, or another kind of Office file."""
    try:
        import olefile
    except ImportError:
        hint = f"{install_hint('outlook')}, or {SAVE_AS_TEXT}"
        raise UsageError(f"`{name}` is an Outlook message, and `olefile` is not installed", hint=hint) from None
    try:
        _check_header(data)
        with olefile.OleFileIO(BytesIO(data)) as file:
            attached = [f"{path[0]}/{_ATTACHED}/" for path in file.listdir() if path[1:] == [_ATTACHED, _PROPERTIES]]
            forwarded = _read_message(file, len(data), attached[0]) if attached else None
            return _read_message(file, len(data))._replace(forwarded=forwarded)
    except Exception:  # the library reports damage with errors of many types
        raise UsageError(f"`{name}` is damaged, or is not an Outlook message", hint=SAVE_AS_TEXT) from None


def _check_header(data: bytes) -> None:
    """Refuse tables that claim more sectors than the file has. The library would follow a circular chain that far."""
    (sector_size_bits,) = struct.unpack_from("<H", data, 30)
    # The sectors of the three allocation tables: FAT, mini FAT and DIFAT.
    fat, mini_fat, difat = (struct.unpack_from("<I", data, offset)[0] for offset in (44, 64, 72))
    sectors = len(data) >> sector_size_bits
    if sector_size_bits not in (9, 12) or max(fat, mini_fat, difat) > sectors or fat > sectors // 100 + 2:
        raise ValueError("impossible table sizes")


def _read_message(file: Any, size: int, folder: str = "") -> Mail:
    """Read the message in an open file of `size` bytes, or the attached one in its `folder`."""

    def stream(name: str) -> bytes:
        path = folder + name
        if not file.exists(path):
            return b""
        if max(file.get_size(path), file.root.size) > size:
            raise ValueError("a stream is larger than the file")
        return bytes(file.openstream(path).read(2 * TEXT_MAX))

    def text(tag: int) -> str:
        unicode, narrow, binary = (stream(f"__substg1.0_{tag:04X}{kind}") for kind in ("001F", "001E", "0102"))
        return (unicode.decode("utf-16-le", "replace") or decode(narrow or binary)).replace("\0", "")

    def line(tag: int) -> str:
        return " ".join(text(tag)[:HEADER_MAX].split())

    if not file.exists(_PROPERTIES):
        raise ValueError("no message properties")
    address = line(_SENDER_SMTP_ADDRESS) or line(_SENDER_ADDRESS)
    sender = f"{line(_SENDER_NAME)} <{address}>".strip() if "@" in address else line(_SENDER_NAME)
    properties = stream(_PROPERTIES)[_ATTACHED_PROPERTIES_START if folder else _PROPERTIES_START :]
    return Mail(sender, line(_SUBJECT), _read_sent_time(properties), text(_BODY).strip() or text_of_html(text(_HTML)))


def _read_sent_time(properties: bytes) -> datetime | None:
    """Return the time of sending. Each property takes 16 bytes: its tag, flags and value."""
    for start in range(0, len(properties) - 15, 16):
        tag, _, value = struct.unpack_from("<IIQ", properties, start)
        if tag == _SUBMIT_TIME and value < 2**61:
            return datetime(1601, 1, 1, tzinfo=UTC) + timedelta(microseconds=value // 10)
    return None
