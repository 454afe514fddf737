"""Converts a JSON document that contains a list of rows, as web services return it, to JSON Lines.

`{"result": [{"name": "a", "os": {"name": "RHEL 8"}}]}` becomes the line `{"name": "a", "os.name": "RHEL 8"}`. The document may be one
page of a longer export, so a `Page` records what it says about the others.

A JSON Lines file can consist of a single row that contains a list; that must not be mistaken for such a document.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from hashlib import sha256
from pathlib import Path
from typing import Any

from supportable.errors import InventoryError, Place
from supportable.files.text_lines import opened
from supportable.fleet.inventory.formats.workspace import explain_errors, first_line
from supportable.fleet.inventory.mapping.known_exports import known_exports
from supportable.fleet.left_out import Page

_BYTES_AT_MOST = 128 << 20
_HEAD_BYTES = 1 << 20
_DEPTH = 3
_CELL_KEYS = ("display_value", "value")
"""An object with one of these keys refers to another record, and that key's value becomes the cell."""


def as_lines(path: Path, folder: Path, key: str | None = None) -> tuple[Path, Page | None]:
    """Return a file of JSON lines: `path` itself, or one in `folder` with the rows of its document. `key` names the list to prefer."""
    if ".json" not in map(str.lower, path.suffixes):
        return path, None
    place = Place(str(path))
    with explain_errors(place, "the file cannot be read"), opened(path) as file:
        head = file.read(_HEAD_BYTES)
        first, _, rest = head.strip().partition(b"\n")
        if rest and isinstance(_parse_or_none(first), dict):
            return path, None  # It is JSON Lines already.
        data = head + file.read(_BYTES_AT_MOST)
    if len(data) > _BYTES_AT_MOST:
        return path, None
    # A first line with only an opening bracket cannot be JSON Lines.
    is_surely_document = first.removeprefix(b"\xef\xbb\xbf").strip() in (b"{", b"[")
    document = _parse_or_raise(data, place) if is_surely_document else _parse_or_none(data)
    lists = _find_lists(document, one_line=not rest and key is None)
    if not lists:
        is_single_row = not rest and isinstance(document, dict)
        if document is None or is_single_row:
            return path, None
        raise InventoryError("the JSON document contains no list of rows", place, 'export a list of objects: `[{"column": "value"}, ...]`')
    chosen = key if key in lists else max(lists, key=lambda name: len(lists[name]))
    lines = "".join(json.dumps(dict(_flatten_row(row)) if isinstance(row, dict) else row) + "\n" for row in lists[chosen])
    lines_path = folder / f"{len(list(folder.iterdir()))}.rows.jsonl"
    with explain_errors(place, "the rows cannot be written to a temporary file"):
        lines_path.write_text(lines, encoding="utf-8")
    total, has_next = _read_paging(document)
    others = tuple(name for name in _find_lists(document, one_line=False) if name != chosen)
    return lines_path, Page(path, chosen, len(lists[chosen]), sha256(lines.encode()).hexdigest(), total, has_next, others)


def leads_to_next_page(key: str) -> bool:
    """Whether a key beside the rows holds the link or token of the next page."""
    return _fold_key(key) in known_exports()["json_next"]


def _is_total(key: str) -> bool:
    return _fold_key(key) in known_exports()["json_totals"]


def _fold_key(key: str) -> str:
    return "".join(filter(str.isalpha, key.lower()))


def _read_paging(document: Any) -> tuple[int, bool]:
    """Return the number of rows on all pages, and whether another page follows. Both may stand in an object such as `meta`.

    >>> _read_paging({"count": 3, "total_records": 412, "links": {"next": None}}), _read_paging({"NextToken": "a"})
    ((412, False), (0, True))
    """
    if not isinstance(document, dict):
        return 0, False
    objects = [document, *(value for value in document.values() if isinstance(value, dict))]
    members = [member for outer in objects for member in outer.items()]
    totals = [str(value) for key, value in members if _is_total(key)]
    total = max((int(text[:18]) for text in totals if text.isdecimal()), default=0)
    return total, any(value and leads_to_next_page(key) for key, value in members)


def is_oversized(path: Path) -> bool:
    """Return whether a file, once unpacked, is too large to be read as one document."""
    with opened(path) as file:
        return len(file.read(_BYTES_AT_MOST + 1)) > _BYTES_AT_MOST


def _parse_or_raise(data: bytes, place: Place) -> Any:
    try:
        return _loads(data)
    except (ValueError, RecursionError) as error:
        where = place._replace(line=getattr(error, "lineno", None))
        raise InventoryError(f"the file is not valid JSON: {first_line(error)}", where, "export it again") from None


def _parse_or_none(data: bytes) -> Any:
    try:
        return _loads(data)
    except (ValueError, RecursionError):
        return None


def _loads(data: bytes) -> Any:
    # Decimal numbers stay as they were written, because release 8.10 is not 8.1.
    return json.loads(data, parse_float=str)


def _find_lists(document: Any, *, one_line: bool) -> dict[str, list[Any]]:
    """Return the list that is the document, under the key "", or else the lists of objects in it by their keys.

    A document on `one_line` may be a row of JSON Lines if it has more than lists and a total, unless a key leads to a next page. In such
    a document, only the usual keys for rows count, such as `result`.
    """
    if not isinstance(document, dict):
        return {"": document} if isinstance(document, list) else {}
    usual_keys = known_exports()["json_rows"]
    is_page = any(map(leads_to_next_page, document))
    has_cells = any(not isinstance(value, list) and not _is_total(key) for key, value in document.items())
    may_be_row = one_line and has_cells and not is_page
    lists = {}
    for key, value in document.items():
        if not isinstance(value, list) or (may_be_row and key not in usual_keys):
            continue
        if value:
            holds_rows = isinstance(value[0], dict)
        else:
            # An empty list does not show what it is for, so the rest of the document must.
            holds_rows = key in usual_keys or is_page or len(document) == 1
        if holds_rows:
            lists[key] = value
    return lists


def _flatten_row(row: dict[str, Any], above: str = "", depth: int = 1) -> Iterator[tuple[str, Any]]:
    """Yield the cells of a row; those of an object inside it are called `OUTER.INNER`.

    >>> dict(_flatten_row({"os": {"name": "A"}, "company": {"display_value": "B", "link": "..."}}))
    {'os.name': 'A', 'company': 'B'}
    """
    for key, value in row.items():
        if not isinstance(value, dict) or depth == _DEPTH:
            yield above + key, value
            continue
        cell_key = next((name for name in _CELL_KEYS if name in value), None)
        if cell_key is not None:
            yield above + key, value[cell_key]
        else:
            yield from _flatten_row(value, f"{above}{key}.", depth + 1)
