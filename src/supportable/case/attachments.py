"""Reads the files that users attach to a support case, and warns of secrets that a case may hold.

An event lists its attachments as pairs of a name and a SHA-256 digest, and the store keeps the bytes under that digest. Passwords in a text
file are redacted before it is stored. A screenshot cannot be redacted, so the user gets a warning instead.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from hashlib import sha256
from pathlib import Path

from supportable.case.log.case_file import CaseFile
from supportable.case.log.commands import ERASABLE_FIELDS
from supportable.case.printed_commands import case_command
from supportable.case.stores.store import CaseStore
from supportable.errors import UsageError, reason_of
from supportable.evidence.collectors.redacted_files import can_redact, is_text, redact_bytes
from supportable.redaction.text import redact_values

MAX_ATTACHMENT_BYTES = 10_000_000
"""The maximum size of an attachment in bytes. A case must stay small enough to move and back up as one file."""


def read_attachments(paths: Sequence[Path | str]) -> tuple[tuple[tuple[str, str], ...], dict[str, bytes]]:
    """Read attachments and return their names and digests, and their contents by digest. Passwords in text files are redacted."""
    names_and_digests, contents = [], {}
    for path in map(Path, paths):
        data = _read_within_limit(path)
        if is_text(data):
            data, _ = redact_bytes(data)
        digest = sha256(data).hexdigest()
        names_and_digests.append((path.name, digest))
        contents[digest] = data
    return tuple(names_and_digests), contents


def file_digest(path: Path) -> tuple[str, str]:
    """Return a file's name and the digest of its unredacted bytes."""
    return path.name, sha256(_read_within_limit(path)).hexdigest()


def _read_within_limit(path: Path) -> bytes:
    try:
        if path.stat().st_size > MAX_ATTACHMENT_BYTES:
            hint = f"the limit is {MAX_ATTACHMENT_BYTES // 1_000_000} MB; attach only the relevant part"
            raise UsageError(f"`{path}` is too large to attach", hint=hint)
        return path.read_bytes()
    except OSError as error:
        raise UsageError(f"`{path}` cannot be read: {reason_of(error)}", hint="check the path of the file") from None


def warn_of_unredacted(files: Iterable[tuple[str, str]], content_of: Callable[[str], bytes]) -> list[str]:
    """Return a warning for each attachment, given by name and digest, that cannot be redacted."""
    return [
        f"`{name}` could not be redacted, because it is not plain text: check it for passwords before you share it"
        for name, digest in files
        if not can_redact(content_of(digest))
    ]


def warn_of_stored_secrets(store: CaseStore, name: str) -> Iterator[str]:
    """Yield a warning for each event in which an earlier version stored a secret, or that may have one."""
    for event in store.events(name):
        files = event.body.get("files", ())
        yield from warn_of_unredacted(files, store.content)
        secret_fields = {field for field, value in event.body.items() if redact_values(value) != value}
        contents = ((file, store.content(digest)) for file, digest in files)
        places = [f"`{file}`" for file, data in contents if is_text(data) and redact_bytes(data)[1] > 0]
        if not secret_fields.isdisjoint(ERASABLE_FIELDS):
            places.insert(0, "its text")
        if places:
            erase = case_command("forget", name, str(event.number), "--why", "stored secret", store=store.option)
            yield f"event {event.number} has a secret in {' and '.join(places)}; to erase it: {erase}"
        if not secret_fields.issubset(ERASABLE_FIELDS):
            yield f"event {event.number} has a secret that cannot be erased: change the password"


def list_attachments(case: CaseFile) -> Mapping[str, str]:
    """Return the digest of each attachment, keyed by event number and file name."""
    return {f"{event.number}-{name}": digest for event in case.log for name, digest in event.body.get("files", ())}
