"""Records the parts of an inventory that were not checked, so that no report claims to cover the whole fleet.

Such a part is a further sheet of a workbook, a further list in a JSON document, unread software, or an export's missing pages:
"Not checked: the export has 250 rows, of which 100 are here." `inventory/rows/unread_parts.py` finds the sheets and lists.
"""

import json
import math
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from supportable.evidence.opening.stray_inventories import fleet_command
from supportable.files.yaml_text import key_text
from supportable.formatting.numbers import many, number
from supportable.formatting.words import joined

_METADATA_KEY = "supportable.left_out"


class LeftOut(NamedTuple):
    """What was not checked: further `sheet`s or `list`s by name, the other `pages` of a list, or columns of `software`."""

    kind: str
    names: tuple[str, ...]
    text: str


class Paging(NamedTuple):
    """What a JSON document says about the pages of its export. A number that it does not state is 0."""

    total: int = 0
    """The rows of all pages. Some services count only those of this page."""
    remaining: int = 0
    """The rows of the later pages."""
    has_next: bool = False
    export: tuple[str, ...] = ()
    """The values that all pages of one export share, such as the search."""


class ExportPage(NamedTuple):
    """A JSON document, whose rows stand under `key`."""

    path: Path
    key: str
    rows: int
    digest: str
    paging: Paging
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


def leave_out_software(columns: Sequence[str]) -> LeftOut:
    """Return the record for the columns that list software, but were not read as programs."""
    sentence = (
        f"Not checked: the list of software in {joined([f'`{name}`' for name in columns])}. "
        "Export one row for each machine and program, as GLPI, Wazuh, osquery, Defender and Intune can, or one program on each line "
        "of a cell. In a mapping, write `PROGRAMS: {names: products, with: VERSIONS, installed: true}` with your headers, "
        f"or accept the gap with `{key_text(columns[0])}: ignored`."
    )
    return LeftOut("software", tuple(columns), sentence)


def list_missing_pages(pages: Sequence[ExportPage]) -> Iterator[LeftOut]:
    """Yield a record for each export of which the documents are only some pages."""
    pages_by_export: dict[tuple[str, tuple[str, ...]], dict[tuple[str, Paging], ExportPage]] = {}
    for page in pages:
        # A page may have been saved twice.
        pages_by_export.setdefault((page.key, page.paging.export), {})[page.digest, page.paging] = page
    for (key, _), distinct_pages in pages_by_export.items():
        for gap in _describe_gaps(list(distinct_pages.values())):
            advice = "Save all pages in one folder and check that, or export them as one file."
            yield LeftOut("pages", (key,), f"Not checked: {gap}. {advice}")


def _describe_gaps(pages: Sequence[ExportPage]) -> Iterator[str]:
    """Yield what is missing from pages that look alike. All lists of NetBox do, so only their totals tell the exports apart."""
    by_total: dict[int, list[ExportPage]] = {}
    others = []
    for page in pages:
        if page.paging.total > page.rows:
            by_total.setdefault(page.paging.total, []).append(page)
        else:
            others.append(page)
    # A service may state the total only on the first page.
    without_total = [page for page in others if not page.paging.total]
    for total, pages_with_total in by_total.items():
        # More rows than the total show a second export of the same size.
        exports = math.ceil(sum(page.rows for page in pages_with_total) / total) or 1
        yield from _describe_gap([*pages_with_total, *without_total], total * exports)
    if not by_total:
        yield from _describe_gap(others, max(page.rows + page.paging.remaining for page in others))


def _describe_gap(pages: Sequence[ExportPage], total: int) -> Iterator[str]:
    rows = sum(page.rows for page in pages)
    if rows < total:
        yield f"the export has {many(total, 'row')}, of which {number(rows)} {'is' if rows == 1 else 'are'} here"
    elif all(page.paging.has_next for page in pages):
        yield "the export goes on with a further page"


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
            stored_parts = json.loads(metadata.get(_METADATA_KEY.encode(), "[]"))
            parts += [LeftOut(kind, tuple(names), text) for kind, names, text in stored_parts]
    return parts
