"""The manifest of a bundle of `supportable collect` -> the machine on which its folder was collected.

In: `MANIFEST.json`. Out: one `Collected`. It carries no fact of its own: what was not gathered, and which files no longer match their
hashes, is found where all files of the bundle are at hand (`evidence/integrity.py`).
"""

from __future__ import annotations

import json
from collections.abc import Iterator

from supportable.errors import Place, UnreadableEvidence
from supportable.evidence.manifest import SCHEMA, lacking, parse_manifest
from supportable.evidence.readers.machines import machine_name
from supportable.evidence.readers.reader import Evidence, Reader
from supportable.facts.fact import Collected, Source

_HINT = "a bundle cannot be verified without its manifest: collect it again"


def recognises(evidence: Evidence) -> bool:
    """JSON that names the schema of these manifests."""
    head = evidence.head.removeprefix(b"\xef\xbb\xbf").lstrip()
    return head.startswith(b"{") and f'"{SCHEMA}"'.encode() in head[:1000]


def read(evidence: Evidence) -> Iterator[Collected]:
    """Yield what the manifest says; raise `UnreadableEvidence` for a damaged one."""
    try:
        manifest = parse_manifest(evidence.data)
    except json.JSONDecodeError as error:
        raise UnreadableEvidence("it is truncated or damaged", Place(evidence.name, error.lineno), _HINT) from None
    except (ValueError, RecursionError) as error:
        why = "it contains binary data" if isinstance(error, UnicodeDecodeError) else str(error)
        raise UnreadableEvidence(why, Place(evidence.name, 1), _HINT) from None
    kept = tuple((entry.name, entry.sha256) for entry in manifest.kept)
    yield Collected(
        machine=machine_name(manifest.node, manifest.host),
        source=Source(evidence.name, 1, "node"),
        kept=kept,
        lacking=lacking(evidence.name, manifest),
        host=manifest.host,
        unasked=tuple(entry.name for entry in manifest.ended("not-asked")),
    )


READER = Reader(name="collected-manifest", reads="the manifest of a bundle of `supportable collect`", recognises=recognises, read=read)
