"""The commands for signed feeds: folders of static files by which a publisher sends packs of rules to users.

`policy publish` signs packs into a feed, and prints the fingerprint of its key. With that, a user runs
`policy update ADDRESS --trust FINGERPRINT`; later updates need only the address, until the user distrusts the key.
Each function returns the text to print.
"""

from collections.abc import Sequence
from datetime import UTC, datetime, timedelta
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from supportable.authoring.commands.updating import PackFiles, checked_packs, files_of, is_future, packs_in, update_packs
from supportable.authoring.feeds import fetching, keys, publishing
from supportable.authoring.sources.pack_heads import with_next_revision
from supportable.errors import SupportableError, UsageError
from supportable.files.decoding import decode
from supportable.files.save import save_text
from supportable.formatting.words import counted
from supportable.policy.folders.pack_files import SHIPPED, is_installed, revision_in
from supportable.policy.folders.updates import keys_folder


class SigningKey(NamedTuple):
    """The file of a private key, its password, and whether it is to be created."""

    path: Path
    password: str = ""
    create: bool = False


def publish_feed(packs: Sequence[Path], feed: Path, key: SigningKey, *, days: int, today: str) -> str:
    """Check the packs in these folders as `policy update` will, and publish them with an expiry in `days`."""
    if feed.resolve() in key.path.resolve().parents:
        raise UsageError("the private key is inside the feed, where anyone could read it", hint="keep it in another folder")
    signer = None if key.create else keys.load_signer(key.path, key.password)
    files = {folder.resolve().name: files_of(folder) for folder in packs}
    checked_packs(files, today=today)
    # A new key is created only once the packs have passed.
    if signer is None:
        keys.create_key(key.path, key.password)
        signer = keys.load_signer(key.path, key.password)
    revision_lines = _advance_revisions(packs, files, publishing.published_archive(feed, signer), today)
    now = datetime.now(UTC).replace(microsecond=0)
    expires = now + timedelta(days=days)
    publishing.publish(files, feed, signer, now=now, expires=expires)
    lines = [f"Created the private key {key.path}. Keep it secret, and keep a copy."] if key.create else []
    lines += [
        *revision_lines,
        f"Published {counted(len(files), 'pack')} in {feed}. The feed expires on {expires.date()}; publish again before then.",
        "Send users this command, separately from the feed:",
        f"  supportable policy update ADDRESS --trust {keys.fingerprint_of(signer.public_key)}",
    ]
    return "\n".join(lines) + "\n"


def _advance_revisions(packs: Sequence[Path], files: dict[str, dict[str, bytes]], archive: Path | None, today: str) -> list[str]:
    """Give each changed pack a new revision, in its folder and in `files`, and return the lines that say so.

    `files` has the contents of each pack, by pack and file name. `archive` is what the feed offers so far, if anything.
    """
    published = packs_in(archive) if archive else {}
    folders = {folder.resolve().name: folder for folder in packs}
    changed = [name for name, folder in folders.items() if needs_revision(folder, files[name], published.get(name), today)]
    lines = []
    for name in changed:
        head, data = folders[name] / "pack.yaml", files[name]["pack.yaml"]
        text = with_next_revision(decode(data), today)
        save_text(head, text)
        files[name]["pack.yaml"] = text.encode()
        lines.append(f"  {name}: {revision_in(data)}, now {revision_in(text.encode())}")
    return ["Wrote a new revision into pack.yaml, so that users get the changes. Keep these edits:", *lines] if lines else []


def update_from_feed(source: str, folder: Path, *, trust: str, today: str) -> str:
    """Install the newer packs of a feed into the folder of updates; return what changed."""
    with TemporaryDirectory() as scratch:
        archive, key = fetching.fetch_packs(source, keys_folder(folder), trust and keys.parse_fingerprint(trust), Path(scratch))
        return f"Verified with the key {key}.\n" + update_packs(archive, folder, today=today, signed_by=key)


def distrust_key(folder: Path, fingerprint: str) -> str:
    """Stop trusting a key."""
    fetching.distrust(keys_folder(folder), keys.parse_fingerprint(fingerprint))
    return "The key is no longer trusted. Packs that it signed stay in use until `supportable policy update --undo`.\n"


def needs_revision(folder: Path, files: PackFiles, published: PackFiles | None, today: str) -> bool:
    """Return whether users may have other contents under this pack's revision; refuse a pack that is older than theirs.

    Users skip a pack whose revision is no later than the one they have, so an edit that keeps the revision would reach nobody.
    `published` is the pack as the feed has it now.
    """
    name = folder.resolve().name
    revision = revision_in(files["pack.yaml"])
    if folder.resolve() == (SHIPPED / name).resolve() and published is None:
        # Nothing shows what was edited in a checkout since the release that users have.
        return not is_installed(folder)
    is_needed = False
    for where, their_files in (("the feed", published), ("this version of supportable", files_of(SHIPPED / name))):
        if not their_files or their_files == files:
            continue
        their_revision = revision_in(their_files["pack.yaml"])
        # The same files are published again, to extend the feed's expiry.
        is_renewal = files == published
        if revision < their_revision and not is_renewal and not is_future(name, their_revision, today):
            message = f"users would skip the pack `{name}`: its revision is {revision}, and {where} has {their_revision}"
            hint = "start from that pack, or write a `revision` that sorts after it in pack.yaml; nothing was published"
            raise SupportableError(message, hint=hint)
        is_needed = is_needed or revision == their_revision
    return is_needed
