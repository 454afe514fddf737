"""Serialises the files of a pack, so that a case can be run by the exact policy that it was opened under.

The same files give the same bytes on every machine.
"""

import json
from contextlib import suppress
from pathlib import Path

from supportable.errors import PackError, StoreError
from supportable.policy.engine.clauses import Pack
from supportable.policy.folders.installed_dates import files_in_use
from supportable.policy.folders.pack_files import SHIPPED, is_vocabulary
from supportable.policy.packs import parse_files

_FORMAT = "supportable/pack/1"


def copy_pack(folder: Path) -> bytes:
    """Serialise the files of a pack."""
    files = [[name, data.decode("utf-8", "surrogateescape")] for name, data in files_in_use(folder)]
    return json.dumps([_FORMAT, folder.name, files], ensure_ascii=True, separators=(",", ":")).encode()


def load_copy(data: bytes) -> Pack:
    """Load a pack from the output of `copy_pack`."""
    try:
        format_name, name, files = json.loads(data)
        decoded = [(str(file), str(text).encode("utf-8", "surrogateescape")) for file, text in files] if format_name == _FORMAT else None
    except ValueError:
        decoded = None
    if decoded is None:
        raise StoreError("the policy that this case was opened under is stored in a format that this version does not support")
    if (SHIPPED / name).is_dir():
        # The catalogue only grows, so the built-in vocabulary suffices unless the copy is of a newer or edited pack.
        with suppress(PackError):
            return parse_files([file for file in decoded if not is_vocabulary(file[0])], name, examples=False)
    return parse_files(decoded, name, examples=False)
