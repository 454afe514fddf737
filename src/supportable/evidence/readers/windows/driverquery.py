r"""Reads the drivers of Windows from `driverquery`, as a table, a list or CSV, for third-party software.

    "Module Name","Display Name","Description","Driver Type","Start Mode","State","Path"
    "AcmeMon","Acme monitor","Acme monitor","Kernel ","Auto","Running","\??\C:\Program Files\Acme\mon.sys"

Each driver becomes a `SoftwareEntry`, and `windows_software` finds its product. `_read_drivers` lists the five layouts in order.
The format follows published output. Only `/v` shows whether a driver runs and where its file is; without it, a product is only installed.
"""

import re
from collections.abc import Iterator, Sequence
from itertools import pairwise

from supportable.errors import Place, UnreadableEvidence
from supportable.evidence.readers.parsing import listings
from supportable.evidence.readers.parsing.completeness import Line, numbered, rejoin_rows
from supportable.evidence.readers.parsing.result_tables import split_cells
from supportable.evidence.readers.parsing.texts import lines_of
from supportable.evidence.readers.reader import Evidence, Reader, ReaderOutput
from supportable.evidence.readers.windows.windows_software import SoftwareEntry, software_in
from supportable.facts.component_tables import NameKind, products
from supportable.facts.fact import Source

_TITLES = re.compile(r'"?Module Name"?(?:(?P<separator>[,;\t])| {1,20})"?Display Name')
_QUOTED = re.compile(r'"\w')
_PAIR = re.compile(r"(Module Name|Display Name|State|Path): {1,40}(.{0,400})")
_LABELLED = re.compile(r"[^:]{1,40}:(?:\s+(.*))?")
_ROW = re.compile(listings.GREP_PREFIX + r"(?P<name>[\w.$-]{1,64}) {1,12}(?P<title>\S.{0,21})", re.ASCII)
_TYPE = re.compile(r" (?:Kernel|File System)\b")
_TYPE_CELL = re.compile(rf'(?P<separator>[,;\t])"?{listings.DRIVER_TYPE} ?"?(?P=separator)')
_STATE = re.compile(rf" {listings.START_MODE} {{1,10}}({listings.DRIVER_STATE})\b")
_LINK_DATE = re.compile(r"(?:[0-9]{1,4}[./-] ?[0-9]{1,2}[./-].*)?")
# A path is cut after 48 characters. A shorter one without its extension has lost its end.
_PATH = re.compile(r"(?:\\\?\?\\|\b)[A-Za-z]:\\(?:.{1,260}?\.(?i:sys)\b|\S.{40,44})")
_VERBOSE_COLUMN_COUNT = 15
_NAME_WIDTH = 12
_LINE_MAX = 1000
_AGAIN = "run `driverquery /v /fo csv` again and save its output"


def recognises(evidence: Evidence) -> bool:
    """Match text with the titles or rows of the table, or with a driver of the list."""
    lines = [line[:_LINE_MAX] for line in listings.stripped_lines(evidence.head)]
    if listings.listings_in(lines, *listings.DRIVER_LISTS) or any(map(_TITLES.match, lines)) or _is_english_list(lines):
        return True
    if evidence.name.rpartition("/")[2].casefold().startswith("driverquery"):
        return bool(_read_drivers(lines, evidence.name))
    return any(entry.path for entry in _read_any_list(lines, evidence.name))


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield the components among the drivers."""
    entries = _read_drivers([line.strip()[:_LINE_MAX] for line in lines_of(evidence, _AGAIN)], evidence.name)
    if not entries:
        raise UnreadableEvidence("none of its rows was recognised as a driver", Place(evidence.name, 1), _AGAIN)
    yield from software_in(entries)


def _read_drivers(lines: Sequence[str], file: str) -> list[SoftwareEntry]:
    """Return the drivers, by the first of these layouts that fits.

    1. CSV with English titles.
    2. A list with English labels: `Module Name: AcmeMon`.
    3. CSV whose titles are translated or filtered away.
    4. A list with translated labels.
    5. A table, whose columns are padded with spaces.
    """
    header = next(filter(None, map(_TITLES.match, lines)), None)
    if header and header["separator"]:
        return list(_read_titled_csv(lines, header["separator"], file, is_quoted=header[0].startswith('"')))
    if _is_english_list(lines):
        return _read_english_list(lines, file)
    return list(_read_any_csv(lines, file)) or list(_read_any_list(lines, file)) or list(_read_table(lines, file))


def _is_english_list(lines: Sequence[str]) -> bool:
    labels = [line.partition(":")[0] for line in lines if line]
    return ("Module Name", "Display Name") in pairwise(labels)


def _find_driver_by_position(values: Sequence[Line], file: str) -> Iterator[SoftwareEntry]:
    """Yield the driver among values without usable titles, by their position beside its type, such as `Kernel`.

    Without `/v` the values are: name, display name, type, link date.
    With `/v` they begin: name, display name, description, type, start mode, state. The path comes later.
    """
    texts = [text for _, text in values]
    for type_index in range(2, len(texts) - 1):
        if not re.fullmatch(listings.DRIVER_TYPE, texts[type_index]):
            continue
        state = _STATE.fullmatch(" " + " ".join(texts[type_index + 1 : type_index + 3]))
        is_verbose = re.fullmatch(listings.START_MODE, texts[type_index + 1]) is not None
        name_index = type_index - 3 if is_verbose else type_index - 2
        if name_index >= 0 and (is_verbose or _LINK_DATE.fullmatch(texts[type_index + 1])):
            number, name_cell = values[name_index]
            name = name_cell.rpartition(":")[2].strip('"')
            later_texts = texts[type_index : name_index + _VERBOSE_COLUMN_COUNT]
            path = next((text for text in later_texts if _PATH.match(text)), "")
            yield SoftwareEntry(NameKind.DRIVER, name, Source(file, number), _is_running(state), title=texts[name_index + 1], path=path)


def _is_running(state: re.Match[str] | None) -> bool:
    return state is not None and state[1].casefold() == "running"


def _read_any_csv(lines: Sequence[str], file: str) -> Iterator[SoftwareEntry]:
    for number, line in numbered(lines):
        if cell := _TYPE_CELL.search(line):
            yield from _find_driver_by_position([(number, text) for text in split_cells(line, cell["separator"])], file)


def _read_any_list(lines: Sequence[str], file: str) -> Iterator[SoftwareEntry]:
    values: list[Line] = []
    for number, line in numbered([*lines, ""]):
        if labelled := _LABELLED.fullmatch(line):
            values.append((number, labelled[1] or ""))
        elif not line:
            yield from _find_driver_by_position(values, file)
            values = []


def _make_driver(values: dict[str, str], source: Source) -> SoftwareEntry:
    name, title, state, path = (values.get(key, "") for key in ("Module Name", "Display Name", "State", "Path"))
    return SoftwareEntry(NameKind.DRIVER, name, source, is_running=state.casefold() == "running", title=title, path=path)


def _read_titled_csv(lines: Sequence[str], separator: str, file: str, *, is_quoted: bool) -> Iterator[SoftwareEntry]:
    rows = rejoin_rows(numbered(lines), _QUOTED.match if is_quoted else bool, longest=_LINE_MAX)
    titles = next((split_cells(line, separator) for _, line in rows if _TITLES.match(line)), [])
    for number, line in rows:
        yield _make_driver(dict(zip(titles, split_cells(line, separator), strict=False)), Source(file, number))


def _read_english_list(lines: Sequence[str], file: str) -> list[SoftwareEntry]:
    drivers: list[tuple[dict[str, str], Source]] = []
    for number, line in enumerate(lines, 1):
        pair = _PAIR.fullmatch(line)
        if pair and pair[1] == "Module Name":
            drivers.append(({}, Source(file, number)))
        if pair and drivers:
            drivers[-1][0][pair[1]] = pair[2]
    return [_make_driver(values, source) for values, source in drivers]


def _read_table(lines: Sequence[str], file: str) -> Iterator[SoftwareEntry]:
    is_verbose = any(map(_STATE.search, lines)) or any("Description" in line for line in lines[:6])
    for number, line in rejoin_rows(numbered(lines), _TYPE.search, longest=_LINE_MAX):
        row, state, path = _ROW.match(line), _STATE.search(line), _PATH.search(line)
        if row and (state or not is_verbose):
            name = _complete_name(row["name"])
            yield SoftwareEntry(NameKind.DRIVER, name, Source(file, number), _is_running(state), row["title"], path=path[0] if path else "")


def _complete_name(name: str) -> str:
    """Restore a name that the table has cut at 12 characters, if exactly one known driver starts with it."""
    if len(name) != _NAME_WIDTH:
        return name
    known_drivers = (driver for product in products() for driver in product.drivers)
    longer_names = [driver for driver in known_drivers if driver.startswith(name.casefold())]
    return name + longer_names[0][_NAME_WIDTH:].rstrip("*") if len(longer_names) == 1 else name


READER = Reader(name="driverquery", reads="the drivers of Windows: `driverquery`", recognises=recognises, read=read)
