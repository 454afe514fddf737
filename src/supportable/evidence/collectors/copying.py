"""Reads the files that the collector copies, and returns their redacted bytes or the reason for a failure. Nothing is written.

`Copy("/etc/os-release")` gives one result, named `files/etc/os-release`. A path with `*` gives one for each file. `CopySettings` names
files that can hold passwords, of which only allowed lines are kept. All paths are taken below `root`, which is `/` except in tests.
"""

import os
import stat
import time
from collections.abc import Callable, Iterator
from pathlib import Path

from supportable.errors import reason_of
from supportable.evidence.collectors.fetched import BYTES_MAX, FetchResult, record_data
from supportable.evidence.collectors.items import CollectorItem, Copy, CopySettings
from supportable.evidence.collectors.locations import glob_under
from supportable.evidence.layouts.manifest import CollectedItem
from supportable.files.decoding import decode

FILES_MAX = 64
"""The maximum number of files per pattern."""


def copy_files(way: Copy, item: CollectorItem, root: Path) -> Iterator[FetchResult]:
    """Yield a result for each file that the path matches, and at least one."""
    path = root / way.path.removeprefix("/")
    if "*" not in path.name:
        yield _copy_file(way, path, item)
        return
    matches = glob_under(root, way.path)
    if not matches:
        yield FetchResult(CollectedItem(name=way.name, how=way.how, outcome="not-here", reason=f"`{way.path}` not found"))
    folder = way.path.rpartition("/")[0]
    for match in matches[:FILES_MAX]:
        yield _copy_file(Copy(f"{folder}/{match.name}"), match, item)
    if len(matches) > FILES_MAX:
        reason = f"only the first {FILES_MAX} of {len(matches)} files were collected"
        yield FetchResult(CollectedItem(name=way.name, how=way.how, outcome="too-large", reason=reason))


def copy_settings(way: CopySettings, item: CollectorItem, root: Path) -> Iterator[FetchResult]:
    """Yield a result for each file that has allowed lines or cannot be read, or else a single "not found"."""
    paths = [path for pattern in way.paths for path in glob_under(root, pattern)]
    # Of several links to one file, only the first is read.
    first_by_real_path = {os.path.realpath(path): path for path in reversed(paths)}
    files = [path for path in dict.fromkeys(paths) if path in first_by_real_path.values()][:FILES_MAX]

    def copy_all(keep: Callable[[str], str]) -> list[FetchResult]:
        return [_copy_file(Copy(f"/{path.relative_to(root)}"), path, item, keep) for path in files]

    results = copy_all(way.keep)
    if way.keep_further and any(result.data for result in results):
        results = copy_all(way.keep_further)
    present = [result for result in results if result.entry.outcome != "not-here"]
    yield from present or [FetchResult(CollectedItem(way.name, way.paths[0], "not-here", f"no relevant settings found in {way.how}"))]


def _copy_file(way: Copy, path: Path, item: CollectorItem, keep: Callable[[str], str] | None = None) -> FetchResult:
    """Read one file. `keep` reduces its text to the allowed lines."""
    entry = CollectedItem(way.name, way.how, "not-here")
    started = time.monotonic()
    try:
        # Opening a pipe without a writer would block forever.
        with os.fdopen(os.open(path, os.O_RDONLY | os.O_NONBLOCK | os.O_CLOEXEC | os.O_NOCTTY), "rb") as file:
            if not stat.S_ISREG(os.fstat(file.fileno()).st_mode):
                return FetchResult(entry._replace(outcome="failed", reason=f"`{way.path}` is not a regular file"))
            data = file.read(BYTES_MAX + 1)
    except FileNotFoundError, NotADirectoryError:
        return FetchResult(entry._replace(reason=f"`{way.path}` not found"))
    except PermissionError:
        return FetchResult(entry._replace(outcome="not-permitted", reason=f"`{way.path}` cannot be read: permission denied"))
    except OSError as error:
        why = reason_of(error)
        return FetchResult(entry._replace(outcome="failed", reason=f"`{way.path}` cannot be read: {why}"))
    entry = entry._replace(seconds=round(time.monotonic() - started, 3))
    if len(data) > BYTES_MAX:
        return FetchResult(entry._replace(outcome="too-large", reason=f"`{way.path}` is larger than {BYTES_MAX >> 20} MiB"))
    if keep is not None:
        filtered = keep(decode(data)).encode()
        return record_data(entry, filtered, item) if filtered else FetchResult(entry)
    if not data.strip() and not item.keep:
        return FetchResult(entry._replace(outcome="failed", reason=f"`{way.path}` is empty"))
    if way.only and data.strip() != way.only.encode():
        return FetchResult(entry._replace(reason=f"`{way.path}` has a different value, which is not collected"))
    return record_data(entry, data, item)
