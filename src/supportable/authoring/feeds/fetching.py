"""Fetches the archive of a feed (a signed folder of packs of rules), verified by python-tuf against a key that the user trusts.

1. `metadata/1.root.json`, which lists the feed's keys, must be signed by a trusted key (`_trusted_signer`).
2. Starting from that root, python-tuf verifies the other metadata, and the archive's hash.

A key is trusted if the folder `keys` has a subfolder named by its fingerprint. There python-tuf keeps the newest metadata seen under
that key. That is what refuses an older feed, whatever address or drive it comes from.
"""

import shutil
from collections.abc import Iterator
from contextlib import suppress
from functools import partial
from pathlib import Path
from urllib.parse import urlsplit

from securesystemslib.exceptions import UnverifiedSignatureError
from tuf.api import exceptions
from tuf.api.metadata import Metadata, Root
from tuf.ngclient import FetcherInterface, Updater, UpdaterConfig, Urllib3Fetcher

from supportable.authoring.feeds import ARCHIVE, FIRST_ROOT, is_address
from supportable.authoring.feeds.keys import fingerprint_of
from supportable.errors import SupportableError, UsageError, reason_of

_FETCH_AGAIN_HINT = "fetch or copy the feed again; if that does not help, tell the publisher"
_REFUSALS: tuple[tuple[type[Exception] | tuple[type[Exception], ...], str, str], ...] = (
    (exceptions.ExpiredMetadataError, "it has expired", "get a current copy, or ask the publisher to renew it; check this machine's date"),
    (exceptions.BadVersionNumberError, "it is older than a feed that was already seen with this key", "get a current copy"),
    (exceptions.UnsignedMetadataError, "a signature does not match: a file was changed after it was signed", _FETCH_AGAIN_HINT),
    (
        (exceptions.LengthOrHashMismatchError, exceptions.DownloadLengthMismatchError),
        "a file was changed after it was signed",
        _FETCH_AGAIN_HINT,
    ),
    (exceptions.RepositoryError, "its metadata is damaged", _FETCH_AGAIN_HINT),
    (exceptions.SlowRetrievalError, "the server did not answer in time", "try again later"),
    (exceptions.DownloadError, "the download failed", "check the address, the proxy and the server's certificate"),
)
"""Errors of python-tuf, each with the reason and the advice that the user sees. The first that fits counts, so subclasses come first."""


class _FolderFetcher(FetcherInterface):
    """Reads a feed from a folder; an address is a path below it."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder

    def _fetch(self, url: str) -> Iterator[bytes]:
        if not (self._folder / url).is_file():
            raise exceptions.DownloadHTTPError(url, 404)
        return _chunks(self._folder / url)


def _chunks(path: Path) -> Iterator[bytes]:
    with path.open("rb") as file:
        yield from iter(partial(file.read, 1 << 18), b"")


def fetch_packs(source: str, keys_folder: Path, trust: str, download_folder: Path) -> tuple[Path, str]:
    """Return the verified archive of a feed, saved in the folder `download_folder`, and the fingerprint of the key that signed it.

    `keys_folder` is the folder of trusted keys. With `trust`, only that key is accepted, and it is trusted from then on.
    """
    base, fetcher = (f"{source.rstrip('/')}/", Urllib3Fetcher()) if is_address(source) else ("", _FolderFetcher(Path(source)))
    try:
        root = fetcher.download_bytes(base + FIRST_ROOT, UpdaterConfig().root_max_length)
        key = _trusted_signer(root, keys_folder, trust)
        (keys_folder / key).mkdir(parents=True, exist_ok=True)
        updater = Updater(str(keys_folder / key), f"{base}metadata", str(download_folder), f"{base}targets", fetcher, bootstrap=root)
        target = updater.get_targetinfo(ARCHIVE)
        if target is None:
            raise _refusal(source, "it contains no packs", "ask the publisher for the address")
        return Path(updater.download_target(target)), key
    except exceptions.DownloadHTTPError as error:
        reason = "a file is missing" if error.status_code == 404 else f"the server answered with status {error.status_code}"
        raise _refusal(source, reason, "specify the folder that contains `metadata` and `targets`, and copy all of it") from None
    except (exceptions.RepositoryError, exceptions.DownloadError) as error:
        raise next(_refusal(source, why, hint) for kind, why, hint in _REFUSALS if isinstance(error, kind)) from None
    except OSError as error:
        reason = f"`{error.filename or keys_folder}`: {reason_of(error)}"
        raise _refusal(source, reason, "check the permissions and the free space") from None


def _refusal(source: str, why: str, hint: str) -> SupportableError:
    source_without_password = source
    if is_address(source):
        with suppress(ValueError):  # an address may hold a password
            source_without_password = source.replace(urlsplit(source).netloc, urlsplit(source).netloc.rpartition("@")[2], 1)
    message = f"the feed `{source_without_password}` was not used: {why}"
    return SupportableError(message, hint=f"{hint}; the installed policies are unchanged")


def _trusted_signer(root: bytes, keys_folder: Path, trust: str) -> str:
    """Return the fingerprint of a trusted key that signed the first root of a feed.

    If the user gave the fingerprint `trust`, only that key counts; otherwise any that has a folder in `keys_folder`.
    """
    metadata = Metadata[Root].from_bytes(root)
    if not isinstance(metadata.signed, Root):
        raise exceptions.RepositoryError("not a root")
    for key_id, key in metadata.signed.keys.items():
        fingerprint = fingerprint_of(key)
        if fingerprint == trust or (not trust and (keys_folder / fingerprint).is_dir()):
            try:
                key.verify_signature(metadata.signatures[key_id], metadata.signed_bytes)
            except KeyError, UnverifiedSignatureError:
                raise exceptions.UnsignedMetadataError("root") from None
            return fingerprint
    # The feed's own fingerprint is not shown: a user who copied it from here would have verified nothing.
    reason = "the key that you specified" if trust else "a key that you trust"
    hint = "get the key's fingerprint from the publisher, not from the feed, and add `--trust FINGERPRINT`"
    raise SupportableError(f"the feed is not signed with {reason}", hint=hint)


def distrust(keys_folder: Path, fingerprint: str) -> None:
    """Stop trusting a key."""
    if not (keys_folder / fingerprint).is_dir():
        trusted = ", ".join(sorted(entry.name for entry in keys_folder.glob("*"))) or "none"
        raise UsageError("that key is not trusted", hint=f"trusted keys: {trusted}")
    try:
        shutil.rmtree(keys_folder / fingerprint)
    except OSError as error:
        raise SupportableError(f"`{keys_folder / fingerprint}` cannot be removed: {reason_of(error)}", hint="remove it by hand") from None
