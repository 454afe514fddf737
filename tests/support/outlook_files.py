"""Writes the smallest Outlook message (MS-OXMSG in a compound file, MS-CFB) that a reader accepts."""

import struct
from datetime import UTC, datetime

SECTOR, STREAM = 512, 4096
"""Every stream is padded to the size from which it needs no mini stream."""
END, FREE, TABLE = 0xFFFFFFFE, 0xFFFFFFFF, 0xFFFFFFFD


def _streams(sender: str, subject: str, body: str, sent: datetime, header: int) -> dict[str, bytes]:
    ticks = int((sent - datetime(1601, 1, 1, tzinfo=UTC)).total_seconds()) * 10_000_000
    texts = {"5D01": sender, "0037": subject, "1000": body}
    streams = {f"__substg1.0_{tag}001F": text.encode("utf-16-le") for tag, text in texts.items()}
    return streams | {"__properties_version1.0": bytes(header) + struct.pack("<IIQ", 0x00390040, 0, ticks)}


def outlook_message(sender: str, subject: str, body: str, sent: datetime, attached: tuple[str, str, str, datetime] | None = None) -> bytes:
    entries = list(_streams(sender, subject, body, sent, 32).items())
    if attached:
        # An entry without data is a folder, which holds all later entries.
        entries += [("__attach_version1.0_#00000000", None), ("__substg1.0_3701000D", None), *_streams(*attached, 24).items()]
    # Sector 0 is the allocation table, and 1 to 3 are the directory.
    table, directory = [TABLE, 2, 3, END], _entry("Root Entry", 5, FREE, 1, END, 0)
    for number, (name, data) in enumerate(entries, 1):
        if data is None:
            directory += _entry(name, 1, FREE, number + 1, 0, 0)
            continue
        start = len(table)
        table += [*range(start + 1, start + STREAM // SECTOR), END]
        directory += _entry(name, 2, number + 1 if number < len(entries) else FREE, FREE, start, STREAM)
    header = (
        bytes.fromhex("d0cf11e0a1b11ae1") + bytes(16) + struct.pack("<5H6x9I", 0x3E, 3, 0xFFFE, 9, 6, 0, 1, 1, 0, STREAM, END, 0, END, 0)
    )
    sectors = [
        (header + bytes(4)).ljust(SECTOR, b"\xff"),
        struct.pack(f"<{len(table)}I", *table).ljust(SECTOR, b"\xff"),
        directory.ljust(3 * SECTOR, b"\0"),
        *(data.ljust(STREAM, b"\0") for _, data in entries if data is not None),
    ]
    return b"".join(sectors)


def _entry(name: str, kind: int, right: int, child: int, start: int, size: int) -> bytes:
    encoded = f"{name}\0".encode("utf-16-le")
    return struct.pack("<64sHBB3I36xIQ", encoded, len(encoded), kind, 1, FREE, right, child, start, size)
