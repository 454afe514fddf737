"""Records the parts of an inventory that were not checked, so that no report claims to cover the whole fleet.

Such a part is a further sheet of a workbook, a further list in a JSON document, or the missing pages of an export from an API:
"Not checked: the export has 250 rows, of which 100 are here." `inventory/rows/unread_parts.py` finds the sheets and lists.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from supportable.evidence.opening.stray_inventories import fleet_command
from supportable.pages.numbers import many, number
from supportable.pages.words import joined

_METADATA_KEY = "supportable.left_out"


class LeftOut(NamedTuple):
    """What was not checked, although it has or may have systems: further `sheet`s or `list`s by name, or the other `pages` of a list."""

    kind: str
    names: tuple[str, ...]
    text: str


class Page(NamedTuple):
    """What a JSON document says beside its rows, which stand under `key`. `total` counts those of all pages, or is 0."""

    path: Path
    key: str
    rows: int
    digest: str
    total: int
    has_next: bool
    other_keys: tuple[str, ...]
    """The keys of further lists of objects."""


def leave_out(kind: str, path: Path, unread: Sequence[str], hidden: Sequence[str] = ()) -> LeftOut:
    """Return the record for the unread sheets or lists of one file."""
    names = joined([f"`{name}` (hidden)" if name in hidden else f"`{name}`" for name in unread])
    subject = f"the {kind} {names}, which has" if len(unread) == 1 else f"the {kind}s {names}, which have"
    sentence = (
        f"Not checked: {subject} releases too. Each {kind} is an inventory of its own: "
        f"run `{fleet_command(f'{path}#{unread[0]}')}`, or name the {kind} in a new upload."
    )
    return LeftOut(kind, tuple(unread), sentence)


def list_missing_pages(pages: Sequence[Page]) -> Iterator[LeftOut]:
    """Yield a record for each export of which the documents are only some pages. Those of one export have their rows under one key."""
    for key in dict.fromkeys(page.key for page in pages):
        of_export = [page for page in pages if page.key == key]
        # A page may have been saved twice.
        rows = sum({page.digest: page.rows for page in of_export}.values())
        total = max(page.total for page in of_export)
        if rows < total:
            state = f"the export has {many(total, 'row')}, of which {number(rows)} {'is' if rows == 1 else 'are'} here"
        elif all(page.has_next for page in of_export):
            state = "the export goes on with a further page"
        else:
            continue
        yield LeftOut("pages", (key,), f"Not checked: {state}. Save all pages in one folder and check that, or export them as one file.")


def write_left_out(parts: Sequence[LeftOut]) -> dict[str, str]:
    """Return the metadata with which a normalised file remembers what was left out of it."""
    return {_METADATA_KEY: json.dumps(parts)} if parts else {}


def read_left_out(files: Iterable[str]) -> list[LeftOut]:
    """Return what was left out of some normalised files."""
    import pyarrow.parquet

    parts = []
    for file in files:
        with suppress(pyarrow.ArrowException, OSError, ValueError, TypeError):  # Reading its rows reports a damaged file.
            metadata = pyarrow.parquet.read_metadata(file).metadata or {}
            stored = json.loads(metadata.get(_METADATA_KEY.encode(), "[]"))
            parts += [LeftOut(kind, tuple(names), text) for kind, names, text in stored]
    return parts
