"""Signed feeds, by which a publisher sends updated packs of rules to users, in the format of The Update Framework (TUF).

A feed is a folder of static files, on a web server or a drive. `targets/` has one archive of packs. `metadata/` has TUF's four signed
"roles": `root` lists the keys, `targets` has the archive's hash, `snapshot` that of `targets`, and `timestamp` that of `snapshot`.

A feed has one key, which users identify by its fingerprint. The metadata seen under a key is stored beside the updates, so an older
feed is refused wherever it comes from. Only the modules below this one need the extra `feed`.
"""

from pathlib import Path

from supportable.files.installation import require_extra

ARCHIVE = "packs.zip"
FIRST_ROOT = "metadata/1.root.json"


def is_address(source: str) -> bool:
    """Return whether a source is on a web server."""
    return source.casefold().startswith(("http://", "https://"))


def is_feed(source: str) -> bool:
    """Return whether a source must be verified. A partial feed counts as a feed, so that it never loads as unsigned."""
    parts = (FIRST_ROOT, "metadata/timestamp.json", f"targets/*.{ARCHIVE}")
    return is_address(source) or any(any(Path(source).glob(part)) for part in parts)


def require_libraries() -> None:
    """Raise `SupportableError` where the extra is not installed."""
    require_extra("feed", "tuf", "cryptography", by="a signed feed")
