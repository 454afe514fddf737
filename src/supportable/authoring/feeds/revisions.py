"""Decides whether a pack of rules needs a new `revision` in its `pack.yaml` before it is published in a feed.

Users skip a pack whose revision is no later than the one they have, from the feed or built into supportable. So if a publisher edits a
pack of the revision 2026-10-01 and keeps that revision, nobody gets the edit.
"""

from __future__ import annotations

from pathlib import Path

from supportable.authoring.updating import PackFiles, files_of, is_future
from supportable.errors import SupportableError
from supportable.policy.folders.pack_files import SHIPPED, is_installed, revision_in


def needs_revision(folder: Path, files: PackFiles, published: PackFiles | None, today: str) -> bool:
    """Return whether users may have other contents under this pack's revision; refuse a pack that is older than theirs.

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
