"""Writes a folder of packs atomically.

Not every system can swap two folders in one step. The old one is therefore renamed to a fixed name, where readers find it if the process
dies before the new one is in place.
"""

import os
import shutil
from collections.abc import Mapping
from pathlib import Path

from supportable.errors import SupportableError, UsageError, reason_of
from supportable.files.save import write_to_disk
from supportable.policy.folders.updates import backup_path


def write_folder(folder: Path, files: Mapping[str, str | bytes], replace: bool = False) -> None:
    """Write the files into a new folder; with `replace`, in place of an existing one."""
    if not replace and (folder.exists() or folder.is_symlink()):
        raise UsageError(f"`{folder}` already exists", hint="specify a folder that does not exist; nothing is ever overwritten")
    new, old = folder.with_name(f".{folder.name}.new.{os.getpid()}"), backup_path(folder)
    try:
        shutil.rmtree(new, ignore_errors=True)
        for name, content in files.items():
            path = new / name
            path.parent.mkdir(parents=True, exist_ok=True)
            write_to_disk(path, content.encode() if isinstance(content, str) else content)
        if folder.exists():
            shutil.rmtree(old, ignore_errors=True)
            folder.rename(old)
        new.rename(folder)
    except OSError as error:
        if old.exists() and not folder.exists():
            old.rename(folder)
        raise SupportableError(f"`{folder}` cannot be written: {reason_of(error)}", hint="nothing was changed") from None
    finally:
        shutil.rmtree(new, ignore_errors=True)
    shutil.rmtree(old, ignore_errors=True)
