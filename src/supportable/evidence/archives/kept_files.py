"""Keeps in memory the files of a support archive that will be read later, while the archive is passed once.

A layout (`layouts/vendor_archives.py`) lists the paths to read in one kind of archive. In a tar, a file can come before those that show
which kind it is, so a file is kept if its path ends like one in any layout:

>>> may_be_listed("a.tgz/sos/etc/os-release", "os-release"), may_be_listed("a.tgz/sos/var/log/messages", "messages")
(True, False)

Of a log, only the beginning is kept. Of a supportconfig's file, only the listed sections are, such as `ha.txt#cibadmin -Q`.
"""

import codecs
import re
from collections.abc import Callable, Iterator
from contextlib import suppress
from functools import cache, partial
from itertools import chain
from typing import BinaryIO, NamedTuple

from supportable.errors import reason_of
from supportable.evidence.archives import members
from supportable.evidence.archives.search_budget import SearchBudget
from supportable.evidence.file_text import text_of, text_of_beginning
from supportable.evidence.layouts.layout import SECTION, ItemRole, matches_path
from supportable.evidence.layouts.sections import split_sections, trim_section
from supportable.evidence.layouts.vendor_archives import LAYOUTS
from supportable.facts.fact import FileProblem
from supportable.files.decoding import find_encoding

_PATHS = [path for layout in LAYOUTS for path in layout.paths()]
_SECTIONS = [path for path in _PATHS if SECTION in path]
_FILES = list(dict.fromkeys(path.partition(SECTION)[0] for path in _PATHS))
_FILES_WITH_SECTIONS = {path.partition(SECTION)[0] for path in _SECTIONS}
_LOGS = [path for layout in LAYOUTS for item in layout.items if item.role is ItemRole.START_OF_LOG for path in item.paths]
_PATHS_READ_PARTLY = (*_LOGS, *(path for layout in LAYOUTS for path in layout.dates))


class KeptFile(NamedTuple):
    """A file, a link, or a section with its `title`. If it could not be read, `problem` and `reason` say why."""

    name: str
    text: str = ""
    link: str = ""
    title: str = ""
    lines_before: int = 0
    problem: FileProblem | None = None
    reason: str = ""


def may_be_listed(name: str, base_name: str) -> bool:
    """Whether a file's path ends like one in a layout. Its last part, `base_name`, rules out most files quickly."""
    plain_names, wildcard_names = _base_names()
    if base_name not in plain_names and not wildcard_names.fullmatch(base_name):
        return False
    return any(_ends_like(path, name) for path in _FILES)


@cache
def _base_names() -> tuple[set[str], re.Pattern[str]]:
    """Return the last parts of all listed paths, and one regular expression for those that have a `*`."""
    names = {path.rpartition("/")[2] for path in _FILES}
    return names, re.compile("|".join(re.escape(name).replace(r"\*", ".*") for name in names if "*" in name))


def _ends_like(pattern: str, name: str) -> bool:
    if not name.endswith(pattern.rpartition("*")[2]):
        return False
    depth = pattern.count("/") + 1
    return matches_path(pattern, "/".join(name.split("/")[-depth:]))


def kept_parts(entry: members.ListedFile, effort: SearchBudget) -> Iterator[KeptFile]:
    """Yield a file, or those of its sections that a layout lists. Only `ArchiveStopped`, which ends the whole archive, is raised."""
    if entry.link:
        yield KeptFile(entry.name, link=entry.link)
        return
    base_name = entry.name.rpartition("/")[2]
    try:
        with entry.open() as file:
            if base_name in _FILES_WITH_SECTIONS:
                yield from _listed_sections(file, entry.name, effort)
            elif any(_ends_like(path, entry.name) for path in _PATHS_READ_PARTLY):
                yield KeptFile(entry.name, text_of_beginning(file.read(members.BEGINNING_BYTES)))
            else:
                yield _read_whole(entry.name, _chunks(file), effort, text_of)
    except members.ArchiveStopped:
        raise
    except members.FileRefused as refusal:
        yield KeptFile(entry.name, problem=FileProblem.DAMAGED, reason=str(refusal))
    except OSError as error:
        yield KeptFile(entry.name, problem=FileProblem.DAMAGED, reason=f"cannot be read: {reason_of(error)}")


def kept_if_small(entry: members.ListedFile) -> Iterator[KeptFile]:
    """Yield a file unless it is unreadable, or too large to be a deployment file or waiver file that a person wrote."""
    with suppress(members.FileRefused, OSError), entry.open() as file:
        data = file.read(members.BEGINNING_BYTES)
        if len(data) < members.BEGINNING_BYTES:
            yield KeptFile(entry.name, text_of(data))


def _chunks(file: BinaryIO) -> Iterator[bytes]:
    return iter(partial(file.read, members.CHUNK_BYTES), b"")


def _read_whole(name: str, chunks: Iterator[bytes], effort: SearchBudget, as_text: Callable[[bytes], str]) -> KeptFile:
    checked_chunks = filter(None, effort.guarded(chunks))
    try:
        # The chunks already have their size, so the size that `read_limited` asks for is ignored.
        return KeptFile(name, as_text(members.read_limited(lambda _: next(checked_chunks, b""))))
    except members.TooLarge as refusal:
        return KeptFile(name, problem=FileProblem.TOO_LARGE, reason=str(refusal))


def _listed_sections(file: BinaryIO, name: str, effort: SearchBudget) -> Iterator[KeptFile]:
    base_name = name.rpartition("/")[2]
    listed_sections = [path for path in _SECTIONS if path.startswith(base_name)]
    for section, pieces in split_sections(_decode_chunks(_chunks(file))):
        effort.step()
        if any(matches_path(path, f"{base_name}{SECTION}{section.title}") for path in listed_sections):
            # The limits count bytes.
            kept_file = _read_whole(name, map(str.encode, pieces), effort, bytes.decode)
            text, lines_before = trim_section(section, kept_file.text)
            yield kept_file._replace(text=text, title=section.title, lines_before=lines_before)


def _decode_chunks(chunks: Iterator[bytes]) -> Iterator[str]:
    """Yield a file's text piece by piece, in the encoding of its first chunk, and undo what an editor did to the line breaks."""
    first = next(chunks, b"")
    encoding = find_encoding(first)
    pieces = codecs.iterdecode(chain([first.removeprefix(encoding.mark)], chunks), encoding.codec, "replace")
    return pieces if b"\n" in first else (piece.replace("\r", "\n") for piece in pieces)
