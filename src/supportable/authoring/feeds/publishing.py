"""Writes packs of rules as a signed feed: a folder of static files in the format of The Update Framework.

    metadata/1.root.json            lists the key; written with the first version
    targets/HASH.packs.zip          the packs
    metadata/VERSION.targets.json   has the hash of the archive
    metadata/VERSION.snapshot.json  has the hash of the targets file
    metadata/timestamp.json         has the version and hash of the snapshot

One key signs all four metadata files, or "roles". Only `timestamp.json` keeps its name when it changes, and it is written last. So a
feed that is being served, or whose publication was interrupted, is always whole.
"""

import io
import zipfile
from collections.abc import Mapping
from datetime import datetime, timedelta
from pathlib import Path

from securesystemslib.signer import CryptoSigner
from tuf.api.exceptions import RepositoryError
from tuf.api.metadata import TOP_LEVEL_ROLE_NAMES, Metadata, MetaFile, Root, Signed, Snapshot, TargetFile, Targets, Timestamp

from supportable.authoring.feeds import ARCHIVE, FIRST_ROOT
from supportable.authoring.feeds.keys import fingerprint_of
from supportable.errors import SupportableError, UsageError, reason_of
from supportable.files.save import write_atomically

_ROOT_LIFETIME = timedelta(days=100 * 365)
"""The other roles expire. Users change keys by trusting another, so the root need not."""
_TIMESTAMP = "metadata/timestamp.json"
_PUBLISH_ANEW = "publish into a new folder with the same key"


def publish(packs: Mapping[str, Mapping[str, bytes]], feed: Path, signer: CryptoSigner, *, now: datetime, expires: datetime) -> None:
    """Write the files of packs, by pack, into a new feed, or as the next version of an existing one."""
    try:
        previous = _previous_version(feed, signer)
        # A version from the clock stays newer than what users have seen, also after the folder was lost.
        version = max(previous + 1, int(now.timestamp()))
        files = {} if previous else {FIRST_ROOT: _sign(_make_root(signer, now), signer)}
        files |= _make_version_files(_zip_packs(packs), signer, version=version, expires=expires)
        for name, data in files.items():
            (feed / name).parent.mkdir(parents=True, exist_ok=True)
            with write_atomically(feed / name) as temporary:
                temporary.write_bytes(data)
    except OSError as error:
        hint = "the previously published feed is unchanged"
        raise SupportableError(f"`{feed}` cannot be written: {reason_of(error)}", hint=hint) from None


def published_archive(feed: Path, signer: CryptoSigner) -> Path | None:
    """Return the archive of packs that a feed offers now, or `None` for a new feed."""
    try:
        version = _previous_version(feed, signer)
        if not version:
            return None
        target = Metadata[Targets].from_bytes((feed / f"metadata/{version}.targets.json").read_bytes()).signed.targets[ARCHIVE]
        archive = feed / f"targets/{target.hashes['sha256']}.{ARCHIVE}"
        target.verify_length_and_hashes(archive.read_bytes())
    except OSError as error:
        raise UsageError(f"`{error.filename}` cannot be read: {reason_of(error)}", hint=_PUBLISH_ANEW) from None
    except RepositoryError, KeyError:
        raise UsageError(f"the feed in `{feed}` is damaged", hint=_PUBLISH_ANEW) from None
    return archive


def _previous_version(feed: Path, signer: CryptoSigner) -> int:
    """Return the version that the folder holds, 0 for none; refuse a folder that is not this key's feed."""
    if not (feed / FIRST_ROOT).is_file():
        names = [entry.name for entry in feed.iterdir()] if feed.exists() else []
        if any(name != "metadata" and not name.startswith(".") for name in names):
            raise UsageError(f"`{feed}` is neither empty nor a feed", hint="specify a new folder")
        return 0
    try:
        root = Metadata[Root].from_bytes((feed / FIRST_ROOT).read_bytes()).signed
        version = Metadata.from_bytes((feed / _TIMESTAMP).read_bytes()).signed.version if (feed / _TIMESTAMP).exists() else 0
    except RepositoryError:
        raise UsageError(f"the feed in `{feed}` is damaged", hint=_PUBLISH_ANEW) from None
    if fingerprint_of(signer.public_key) not in map(fingerprint_of, root.keys.values()):
        raise UsageError(f"the feed in `{feed}` was signed with another key", hint="use that key, or publish into a new folder")
    return int(version)


def _make_root(signer: CryptoSigner, now: datetime) -> Root:
    root = Root(expires=now + _ROOT_LIFETIME, consistent_snapshot=True)
    for role in sorted(TOP_LEVEL_ROLE_NAMES):
        root.add_key(signer.public_key, role)
    return root


def _make_version_files(archive: bytes, signer: CryptoSigner, *, version: int, expires: datetime) -> dict[str, bytes]:
    """Return the files of one version, in the order in which they must be written."""
    target = TargetFile.from_data(ARCHIVE, archive, ["sha256"])
    targets = _sign(Targets(version, expires=expires, targets={ARCHIVE: target}), signer)
    listed = {"targets.json": MetaFile.from_data(version, targets, ["sha256"])}
    snapshot = _sign(Snapshot(version, expires=expires, meta=listed), signer)
    timestamp = Timestamp(version, expires=expires, snapshot_meta=MetaFile.from_data(version, snapshot, ["sha256"]))
    return {
        f"targets/{target.hashes['sha256']}.{ARCHIVE}": archive,
        f"metadata/{version}.targets.json": targets,
        f"metadata/{version}.snapshot.json": snapshot,
        _TIMESTAMP: _sign(timestamp, signer),
    }


def _sign(role: Signed, signer: CryptoSigner) -> bytes:
    metadata = Metadata(role)  # type: ignore[type-var]
    metadata.sign(signer)
    return metadata.to_bytes()


def _zip_packs(packs: Mapping[str, Mapping[str, bytes]]) -> bytes:
    """Return a zip without times, so that renewing a feed adds no archive."""
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w") as archive:
        for name, files in sorted(packs.items()):
            for part, data in sorted(files.items()):
                archive.writestr(zipfile.ZipInfo(f"packs/{name}/{part}"), data, zipfile.ZIP_DEFLATED)
    return buffer.getvalue()
