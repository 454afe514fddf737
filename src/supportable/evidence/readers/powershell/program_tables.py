"""Reads the programs that `wmic product` and `winget list` print, and PowerShell's tables of programs, such as that of `Get-Package`.

    Name     Id             Version  Available  Source
    --------------------------------------------------
    Node.js  OpenJS.NodeJS  16.20.2  26.1.0     winget

This gives the installed program Node.js 16.20.2. Any cell may be empty, and a long one is cut short with dots.

No sample was available. The layouts are those of `TableOutput.cpp`, `WorkflowBase.cpp` and `winget.resw` in microsoft/winget-cli, and
of published output of wmic and `Get-Package`.
"""

import re
import unicodedata
from collections.abc import Iterator
from itertools import pairwise

from supportable.evidence.readers.parsing.completeness import Line
from supportable.evidence.readers.parsing.printed_tables import PrintedRow
from supportable.evidence.readers.powershell.powershell_kinds import kind_of_output
from supportable.evidence.readers.reader import Evidence, Reader, ReaderOutput

_LINES_ABOVE_MAX = 12
# An empty line, winget's spinner, or its progress bar.
_PROGRESS = re.compile(r"\s*+[\\|/-]?|  \S{30} .{0,30}[%B]")
# PowerShell decodes winget's UTF-8 by the console's code page.
_MISREAD_DOTS = re.compile("|".join("…".encode().decode(code_page) for code_page in ("cp437", "cp850", "cp866", "cp1252")))
_TITLES = re.compile(r"\w++(?:(?: ++|,)\w++)*+")
_TITLE = re.compile(r"(?:장치 |사용 )?\w+")  # Two of winget's Korean titles have a space.
_AVAILABLE = {"Available", "Verfügbar", "Disponible", "Disponibile", "Disponível", "Доступно", "利用可能", "사용 가능", "可用"}
_ID_OF_INSTALLED = re.compile(r" (?:ARP\\|MSIX\\|\{[0-9A-Fa-f]{8}-)")
_USUAL_OF_WMIC = {"Node", "Name", "Version", "Vendor", "Caption", "Description", "InstallDate", "InstallLocation"}
_WMIC_PAIR = re.compile(r"([A-Z]\w{1,60})=(.*)")


def recognises(evidence: Evidence) -> bool:
    """Match text that begins with one of these lists."""
    return bool(_list_rows(evidence._replace(text=evidence.head)))


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield the programs."""
    # Imported lazily: most candidate files have another format.
    from supportable.evidence.readers.naming.installed_programs import list_windows_programs
    from supportable.evidence.readers.parsing.clixml_objects import printed_object

    return list_windows_programs(printed_object(evidence.name, row) for row in _list_rows(evidence))


def _list_rows(evidence: Evidence) -> list[PrintedRow]:
    """Return the entries of the list; none for any other text."""
    # wmic doubles the CR at the end of a line, and winget overwrites its progress after one.
    shown = (line.rstrip().rpartition("\r")[2] for line in _MISREAD_DOTS.sub("…", evidence.text).split("\n"))
    lines = [(number, line) for number, line in enumerate(shown, 1) if not _PROGRESS.fullmatch(line)]
    if lines and _WMIC_PAIR.fullmatch(lines[0][1]):
        rows = _parse_pairs(lines)
        return rows if _is_of_wmic(evidence, list(rows[0])) else []
    for index, ((_, title_line), (_, below)) in enumerate(pairwise(lines[:_LINES_ABOVE_MAX])):
        titles = _TITLE.findall(title_line) if _TITLES.fullmatch(title_line) else []
        is_underlined = not below.strip("- ")
        if is_underlined and _is_of_winget(evidence, titles):
            return _parse_table(title_line, ["Name", "Id", "Version", *titles[3:]], lines[index + 2 :])
        if is_underlined and {"Name", "DisplayName"} & set(titles) and kind_of_output(evidence.name, titles) == "program":
            return _parse_table(title_line, titles, lines[index + 2 :])
        if not is_underlined and _is_of_wmic(evidence, titles):
            return _parse_table(title_line, titles, lines[index + 1 :])
    return []


def _is_of_winget(evidence: Evidence, titles: list[str]) -> bool:
    """`winget search` prints the same first titles, but never an available version, or an id from the registry."""
    is_listed = re.match(r"(?i)winget(?:\.exe)?[_-](?:list|ls)", evidence.name.rpartition("/")[2])
    return len(titles) > 2 and bool(is_listed or _AVAILABLE.intersection(titles[3:4]) or _ID_OF_INSTALLED.search(evidence.head))


def _is_of_wmic(evidence: Evidence, titles: list[str]) -> bool:
    """The command decides, since `wmic bios get name,version` has the same titles. Without it, they must be typical."""
    command = evidence.name.rpartition("/")[2].casefold()
    if command.startswith("wmic") and "_get_" in command:
        return "_product_" in command and "Name" in titles
    return {"Name", "Version"} <= set(titles) and ("IdentifyingNumber" in titles or _USUAL_OF_WMIC.issuperset(titles))


def _parse_pairs(lines: list[Line]) -> list[PrintedRow]:
    """Return the entries of wmic's `/format:list`. A repeated property starts the next one."""
    rows: list[PrintedRow] = [{}]
    for number, line in lines:
        name, _, text = line.partition("=")
        if name in rows[-1]:
            rows.append({})
        rows[-1][name] = (text, number)
    return rows


def _parse_table(title_line: str, titles: list[str], lines: list[Line]) -> list[PrintedRow]:
    """Return the rows. Of one that is wrapped or out of line, nobody can tell where the name ends, so it counts as cut short."""
    key = "DisplayName" if "DisplayName" in titles else "Name"
    starts = [len(_by_columns(title_line[: title.start()])) for title in _TITLE.finditer(title_line)]
    rows: list[PrintedRow] = []
    for number, line in lines:
        # wmic's CSV has no quotes, not even for `VMware, Inc.`
        cells = re.split(",(?! )", line) if "," in title_line else _split_row(line, starts)
        if len(cells) != len(titles):
            rows.append({key: (f"{line.strip()}…", number)})
            continue
        row = {title: (cell, number) for title, cell in zip(titles, cells, strict=True)}
        if rows and starts[1:] and row[key][0] == line.strip():
            # `Format-Table -Wrap` moves the words that do not fit to a line of their own.
            above, number_above = rows[-1][key]
            if len(f"{above} {line.split()[0]}") >= starts[1]:
                rows[-1][key] = (f"{above}…", number_above)
        rows.append(row)
    return rows


def _split_row(line: str, starts: list[int]) -> list[str]:
    """Return the cells below the titles or, if that would cut a word, those between wide gaps."""
    columns = _by_columns(line)
    if any(columns[start - 1 : start].strip() for start in starts[1:]):
        return re.split(r"\s{2,}", line)
    return [columns[start:end].replace("\0", "").strip() for start, end in pairwise([*starts, None])]


def _by_columns(line: str) -> str:
    """Return a line with a NUL after each character that takes two columns of a terminal, as Chinese ones do."""
    if line.isascii():
        return line
    return "".join(f"{sign}\0" if unicodedata.east_asian_width(sign) in "WF" else sign for sign in line)


READER = Reader(name="program-tables", reads="tables of `Get-Package`, `wmic product` and `winget list`", recognises=recognises, read=read)
