"""Reads the `MANIFEST.json` of a `supportable collect` bundle into a `NodeReport` entry.

A bundle is the set of files that the collector saved of one machine. Its manifest says which machine and when, has the hash of each file,
and lists what failed. It contains no facts. `evidence/opening/integrity.py` verifies it after all files are read.
"""

import json
from collections.abc import Iterator

from supportable.errors import Place, UnreadableEvidence
from supportable.evidence.layouts.manifest import SCHEMA, add_losses, list_missing_items, list_remedies, parse_manifest
from supportable.evidence.layouts.times import add_time
from supportable.evidence.readers.naming.machines import machine_name
from supportable.evidence.readers.reader import Evidence, Reader
from supportable.facts.fact import NodeReport, Source
from supportable.files.parse_errors import describe_parse_error

_HINT = "a bundle cannot be verified without its manifest: collect it again"


def recognises(evidence: Evidence) -> bool:
    """Match JSON that names the schema of these manifests."""
    head = evidence.head.lstrip()
    return head.startswith("{") and f'"{SCHEMA}"' in head[:1000]


def read(evidence: Evidence) -> Iterator[NodeReport]:
    """Yield the facts from the manifest; raise `UnreadableEvidence` for a damaged one."""
    try:
        manifest = parse_manifest(evidence.text)
    except json.JSONDecodeError as error:
        raise UnreadableEvidence("it is truncated or damaged", Place(evidence.name, error.lineno), _HINT) from None
    except (ValueError, RecursionError) as error:
        why = "it contains binary data" if isinstance(error, UnicodeDecodeError) else describe_parse_error(error)
        raise UnreadableEvidence(why, Place(evidence.name, 1), _HINT) from None
    digests = tuple((entry.name, entry.sha256) for entry in manifest.collected_items)
    record = NodeReport(
        machine=machine_name(manifest.node, manifest.host),
        source=Source(evidence.name, 1, "node"),
        file_hashes=digests,
        missing_items=list_missing_items(evidence.name, manifest),
        host=manifest.host,
        login_items=tuple(entry.name for entry in manifest.with_outcome("not-asked")),
        remedies=list_remedies(manifest),
    )
    yield add_time(add_losses(record, manifest), [manifest.when])


READER = Reader(name="collected-manifest", reads="the manifest of a `supportable collect` bundle", recognises=recognises, read=read)
