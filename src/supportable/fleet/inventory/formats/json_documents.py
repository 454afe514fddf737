"""Converts a JSON document that contains a list of rows, as web services return it, to JSON Lines.

`{"result": [{"name": "a", "os": {"name": "RHEL 8"}}]}` becomes the line `{"name": "a", "os.name": "RHEL 8"}`. The document may be one
page of a longer export, so an `ExportPage` records what it says about the others.

A document may also be a single row, and have a list among its cells, such as a machine's disks. Its keys tell, and never its line breaks.
"""

import json
from collections.abc import Collection, Iterable, Iterator, Mapping
from contextlib import suppress
from hashlib import sha256
from pathlib import Path
from typing import Any

from supportable.errors import InventoryError, Place
from supportable.files.decoding import Encoding
from supportable.files.text_lines import open_text
from supportable.fleet.inventory.columns.header_roles import guess_roles
from supportable.fleet.inventory.formats.workspace import explain_errors, summarise_error
from supportable.fleet.inventory.mapping.known_exports import known_exports
from supportable.fleet.left_out import ExportPage, Paging

_CHARACTERS_AT_MOST = 128 << 20
_HEAD_CHARACTERS = 1 << 20
_DEPTH = 3
_ROWS_SAMPLED = 100
_CELL_KEYS = ("display_value", "value")
"""An object with one of these keys refers to another record, and that key's value becomes the cell."""


def to_json_lines(
    path: Path, encoding: Encoding, folder: Path, key: str | None, key_columns: Collection[str]
) -> tuple[Path, ExportPage | None]:
    """Return a file of JSON lines: `path` itself, or one in UTF-8 in `folder` with the rows of its document.

    `key` names the list to prefer, and `key_columns` are those by which a mapping identifies a system.
    """
    if ".json" not in map(str.lower, path.suffixes):
        return path, None
    place = Place(str(path))
    with explain_errors(place, "the file cannot be read"), open_text(path, encoding, "\n") as file:
        head = file.read(_HEAD_CHARACTERS)
        first, _, rest = head.strip().partition("\n")
        with suppress(ValueError, RecursionError):
            if rest and isinstance(json.loads(first), dict):
                return path, None  # It is JSON Lines already.
        text = head + file.read(_CHARACTERS_AT_MOST)
    if len(text) > _CHARACTERS_AT_MOST:
        return path, None
    # A first line with only an opening bracket cannot be JSON Lines.
    is_surely_document = first.strip() in ("{", "[")
    # A single line that is broken has no row either, and gets the same message as an indented document.
    is_one_object = first.startswith("{") and "\n" not in text.strip()
    try:
        # Decimal numbers stay as they were written, because release 8.10 is not 8.1.
        document = json.loads(text, parse_float=str)
    except (ValueError, RecursionError) as error:
        if is_surely_document or is_one_object:
            where = place._replace(line=getattr(error, "lineno", None))
            raise InventoryError(f"the file is not valid JSON: {summarise_error(error)}", where, "export it again") from None
        return path, None
    if document is None:
        return path, None
    document = _list_programs_of_machine(document) or document
    lists = _find_lists(document)
    if key not in lists and _is_single_row(document, lists, key_columns):
        return (_write_lines(json.dumps(document) + "\n", folder, place) if rest else path), None
    if not lists:
        raise InventoryError("the JSON document contains no list of rows", place, 'export a list of objects: `[{"column": "value"}, ...]`')
    chosen_key = key if key in lists else max(lists, key=lambda name: len(lists[name]))
    lines = "".join(json.dumps(dict(_flatten_row(row)) if isinstance(row, dict) else row) + "\n" for row in lists[chosen_key])
    others = tuple(name for name in lists if name != chosen_key)
    page = ExportPage(path, chosen_key, len(lists[chosen_key]), sha256(lines.encode()).hexdigest(), _read_paging(document), others)
    return _write_lines(lines, folder, place), page


def _list_programs_of_machine(document: Any) -> list[dict[str, Any]] | None:
    """Return a row for each installed program, if the document is a known agent's report on one machine."""
    form = known_exports()["json_machines"]
    if not isinstance(document, dict) or not document.keys() >= set(form["signs"]) or not isinstance(document[form["inside"]], dict):
        return None
    cells = dict(_flatten_row(document[form["inside"]]))
    programs = cells.get(form["programs"]) or [{}]
    machine = {name: cells.get(name) for name in form["cells"]}
    if not any(machine.values()) or not isinstance(programs, list) or not all(isinstance(program, dict) for program in programs):
        return None
    return [machine | {f"{form['programs']}.{name}": program.get(name) for name in form["members"]} for program in programs]


def _write_lines(lines: str, folder: Path, place: Place) -> Path:
    lines_path = folder / f"{len(list(folder.iterdir()))}.rows.jsonl"
    with explain_errors(place, "the rows cannot be written to a temporary file"):
        lines_path.write_text(lines, encoding="utf-8")
    return lines_path


def leads_to_next_page(key: str) -> bool:
    """Whether a key beside the rows holds the link or token of the next page."""
    return _fold_key(key) in known_exports()["json_next"]


def _fold_key(key: str) -> str:
    return "".join(filter(str.isalpha, key.lower()))


def _read_paging(document: Any) -> Paging:
    """Return what a document says about the pages of its export. That may stand in an object such as `meta`.

    >>> _read_paging({"count": 3, "total_records": 412, "links": {"next": None}})
    Paging(total=412, remaining=0, has_next=False, export=())
    >>> _read_paging({"metadata": {"resourceVersion": "7", "continue": "a", "remainingItemCount": 120}})
    Paging(total=0, remaining=120, has_next=True, export=('7',))
    """
    if not isinstance(document, dict):
        return Paging()
    objects = [document, *(value for value in document.values() if isinstance(value, dict))]
    members = [(_fold_key(key), value) for outer in objects for key, value in outer.items()]

    def list_values(table: str) -> list[Any]:
        return [value for key, value in members if key in known_exports()[table]]

    return Paging(
        total=_largest_number(list_values("json_matches") or list_values("json_totals")),
        remaining=_largest_number(list_values("json_remaining")),
        has_next=any(list_values("json_next")),
        export=tuple(value for value in list_values("json_same_on_all_pages") if isinstance(value, str)),
    )


def _largest_number(values: Iterable[Any]) -> int:
    # A program that has only floating-point numbers may save 140 as 140.0.
    texts = [str(value).removesuffix(".0") for value in values]
    return max((int(text[:18]) for text in texts if text.isdecimal()), default=0)


def is_oversized(path: Path, encoding: Encoding) -> bool:
    """Return whether a file, once unpacked, is too large to be read as one document."""
    with open_text(path, encoding, "\n") as file:
        return len(file.read(_CHARACTERS_AT_MOST + 1)) > _CHARACTERS_AT_MOST


def _find_lists(document: Any) -> dict[str, list[Any]]:
    """Return the list that is the document, under the key "", or else the lists of objects in it by their keys."""
    if not isinstance(document, dict):
        return {"": document} if isinstance(document, list) else {}
    is_page = any(map(leads_to_next_page, document))
    lists: dict[str, list[Any]] = {}
    for key, value in document.items():
        if isinstance(value, dict) and key in known_exports()["json_rows"]:
            # Wazuh has its rows under `data.affected_items`.
            lists |= {inner: rows for inner, rows in value.items() if inner in known_exports()["json_rows"] and isinstance(rows, list)}
        if not isinstance(value, list):
            continue
        if value:
            holds_rows = isinstance(value[0], dict)
        else:
            # An empty list does not show what it is for, so the rest of the document must.
            holds_rows = key in known_exports()["json_rows"] or is_page or not _has_cells(document)
        if holds_rows:
            lists[key] = value
    return lists


def _has_cells(document: Mapping[str, Any]) -> bool:
    """Return whether a document has a plain value other than a total."""
    plain_keys = [key for key, value in document.items() if not isinstance(value, list | dict)]
    return any(_fold_key(key) not in known_exports()["json_totals"] for key in plain_keys)


def _is_single_row(document: Any, lists: Mapping[str, list[Any]], key_columns: Collection[str]) -> bool:
    """Return whether a document describes one system, so that its `lists` are only cells.

    >>> machine = {"name": "a", "os": "RHEL 9", "disks": [{"name": "sda"}]}
    >>> reply = {"name": "export", "hosts": [{"name": "a", "os": "RHEL 9"}]}
    >>> [_is_single_row(document, _find_lists(document), ()) for document in (machine, reply)]
    [True, False]
    """
    if not isinstance(document, dict) or not _has_cells(document):
        return False
    if not lists:
        return True
    has_usual_list = any(key in known_exports()["json_rows"] for key in lists)
    if has_usual_list or any(map(leads_to_next_page, document)):
        return False
    own_columns = [key for key in document if key not in lists]
    sampled = [row for rows in lists.values() for row in rows[:_ROWS_SAMPLED] if isinstance(row, dict)]
    listed_columns = list({name for row in sampled for name, _ in _flatten_row(row)})
    # A mapping says where its rows are: `key: id` reads `{"id": "A", "machines": [...]}` as one deployment.
    if any(name in own_columns and name not in listed_columns for name in key_columns):
        return True
    own_roles, listed_roles = guess_roles(own_columns).keys(), guess_roles(listed_columns).keys()
    if "system" in listed_roles:
        return False
    names_its_application = "product" in own_roles and "product" not in listed_roles
    return "system" in own_roles or (names_its_application and "machine" in own_roles)


def _flatten_row(row: dict[str, Any], prefix: str = "", depth: int = 1) -> Iterator[tuple[str, Any]]:
    """Yield the cells of a row; those of an object inside it are called `OUTER.INNER`.

    >>> dict(_flatten_row({"os": {"name": "A"}, "company": {"display_value": "B", "link": "..."}}))
    {'os.name': 'A', 'company': 'B'}
    """
    for key, value in row.items():
        if not isinstance(value, dict) or depth == _DEPTH:
            yield prefix + key, value
            continue
        cell_key = next((name for name in _CELL_KEYS if name in value), None)
        if cell_key is not None:
            yield prefix + key, value[cell_key]
        else:
            yield from _flatten_row(value, f"{prefix}{key}.", depth + 1)
