"""Reads and writes `sources.lock`, the JSON file in which a pack (a folder of rules) remembers the vendors' documents that it cites.

For each document, the file has up to two snapshots: the text that a person last `accepted`, and a `pending` one that awaits review.
A snapshot holds hashes, never the vendor's words. Its `text` has one word for each sentence or table row: a letter for its role, such as
"r" for a row, followed by its hash.
"""

import json
from collections.abc import Mapping
from typing import Any, NamedTuple

from supportable.authoring.sources.baselines import Baseline, Role, SentenceHash
from supportable.errors import SupportableError
from supportable.facts.dates import is_date

LOCK_FILE = "sources.lock"
_SCHEMA = "supportable/sources-lock/1"


class Snapshot(NamedTuple):
    """A document's text on one day. The quotations that were searched in it are kept as hashes.

    `etag` and `modified` are for conditional requests; the `etag` of a saved file is its hash.
    """

    address: str
    day: str
    etag: str
    modified: str
    found: frozenset[str]
    missing: frozenset[str]
    text: Baseline


class LockEntry(NamedTuple):
    """What a lock file has on one document."""

    accepted: Snapshot | None = None
    pending: Snapshot | None = None


def parse_lock(data: bytes, name: str) -> dict[str, LockEntry]:
    """Return the entries of a lock file by document."""
    try:
        lock = json.loads(data)
        if lock["schema"] != _SCHEMA:
            raise ValueError(lock["schema"])
        entries = {}
        for document, entry in lock["documents"].items():
            snapshots = {key: _parse_snapshot(stored) for key, stored in entry.items()}
            entries[document] = LockEntry(accepted=snapshots.pop("accepted", None), pending=snapshots.pop("pending", None))
            if snapshots:
                raise ValueError(snapshots)
    except ValueError, LookupError, TypeError, AttributeError, RecursionError:
        hint = "restore it from version control, or delete it and review the pack's documents again"
        raise SupportableError(f"`{name}` is damaged, or was written by a newer version", hint=hint) from None
    return entries


def _parse_snapshot(stored: Mapping[str, Any]) -> Snapshot:
    has_only_strings = all(isinstance(stored[key], str) for key in ("address", "day", "etag", "modified", "found", "missing", "text"))
    if not has_only_strings or not is_date(stored["day"]) or not stored["text"].strip():
        raise ValueError(stored)
    return Snapshot(
        address=stored["address"],
        day=stored["day"],
        etag=stored["etag"],
        modified=stored["modified"],
        found=frozenset(stored["found"].split()),
        missing=frozenset(stored["missing"].split()),
        text=tuple(SentenceHash(Role(mark[0]), mark[1:]) for mark in stored["text"].split()),
    )


def lock_text(entries: Mapping[str, LockEntry]) -> str:
    """Return the text of a lock file."""
    documents = {}
    for document, entry in sorted(entries.items()):
        by_key = {"accepted": entry.accepted, "pending": entry.pending}
        snapshots = {key: _snapshot_json(snapshot) for key, snapshot in by_key.items() if snapshot}
        if snapshots:
            documents[document] = snapshots
    return json.dumps({"schema": _SCHEMA, "documents": documents}, indent=2) + "\n"


def _snapshot_json(snapshot: Snapshot) -> dict[str, str]:
    return {
        "address": snapshot.address,
        "day": snapshot.day,
        "etag": snapshot.etag,
        "modified": snapshot.modified,
        "found": " ".join(sorted(snapshot.found)),
        "missing": " ".join(sorted(snapshot.missing)),
        "text": " ".join(mark.role + mark.digest for mark in snapshot.text),
    }
