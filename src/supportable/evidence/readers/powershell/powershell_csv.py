"""Reads `Export-Csv` output of the supported PowerShell cmdlets.

    #TYPE Microsoft.FailoverClusters.PowerShell.ClusterNode
    "Name","State"
    "N1","Up"

Each row becomes an object of one kind, here `node`, and `powershell_facts` turns the objects into facts.

No sample was available; the format follows Microsoft's cmdlet reference and was checked with PowerShell 7. Objects are identified by the
`#TYPE` line or by their columns. List properties are exported as their type name (`System.Object[]`) and are ignored.
"""

import csv
import re
from collections.abc import Iterator
from itertools import pairwise

from supportable.evidence.readers.parsing.clixml_objects import PowerShellObject, printed_object, strip_type_prefixes
from supportable.evidence.readers.parsing.completeness import LineChecker
from supportable.evidence.readers.parsing.texts import lines_of
from supportable.evidence.readers.powershell.powershell_kinds import kind_of_output, kind_of_properties, kind_of_type
from supportable.evidence.readers.reader import Evidence, Reader, ReaderOutput

# `-UseCulture` and spreadsheets separate by semicolons or tabs, and put lines above the titles.
_TYPE = re.compile(r'"?#TYPE ([^\s,;"]{1,300})')
_TITLES = re.compile(r'[" ]{0,4}\w[\w ]{0,80}[" ]{0,4}([,;\t])[\w",;\t ]{1,8000}')
_LINES_ABOVE = 8
_TYPE_NAME = re.compile(r"(?:System|Microsoft)\.[A-Z][\w.]{1,200}(?:\[\]|`[0-9].*)?")
_AGAIN = "export the objects again with `Export-Csv FILE`, or with `Export-Clixml FILE`"


def recognises(evidence: Evidence) -> bool:
    """Match CSV whose type or columns are those of a known kind of object."""
    return _find_header(evidence) is not None


def _find_header(evidence: Evidence) -> tuple[str, str, int] | None:
    """Return the kind of object, the separator, and the number of lines before the header."""
    lines = [line.rstrip() for line in evidence.head.split("\n", _LINES_ABOVE + 1)]
    kind_by_type: str | None = None
    for lines_above, (line, below) in enumerate(pairwise(lines)):
        if (match := _TYPE.match(line)) is not None:
            kind_by_type = kind_of_type(strip_type_prefixes(match[1]))
        elif (match := _TITLES.fullmatch(line)) is not None and not below.lstrip().startswith("--"):
            separator = match[1]
            titles = _property_names(line.split(separator))
            kind: str | None
            if kind_by_type and all(titles):
                kind = kind_by_type
            elif line.startswith('"'):
                # Use the command name only if the header is quoted as PowerShell does, because any sentence can contain a comma.
                kind = kind_of_output(evidence.name, titles)
            else:
                kind = kind_of_properties(titles)
            if kind is not None and (separator != "\t" or all(titles)):
                return kind, separator, lines_above
    return None


def _property_names(titles: list[str]) -> list[str]:
    return [title.replace('"', "").replace(" ", "") for title in titles]


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield the facts of the rows. Raise `UnreadableEvidence` for the first line that is not a row."""
    # Imported lazily: most candidate files have another format.
    from supportable.evidence.readers.powershell.powershell_facts import observe_rows

    lines, header = lines_of(evidence, _AGAIN), _find_header(evidence)
    if header is None:
        return
    kind, separator, lines_above = header
    checker = LineChecker(evidence.name, _AGAIN)
    table = csv.reader((f"{line}\n" for line in lines[lines_above:]), delimiter=separator, skipinitialspace=True, strict=True)
    ps_objects: list[tuple[str, PowerShellObject]] = []
    is_whole = True
    number = lines_above + 1  # The line on which the next row starts. A quoted value can span lines.
    try:
        titles = next(table)
        names = _property_names(titles)
        name_columns = {"Name", "NodeName"}.intersection(names)
        number = lines_above + table.line_num + 1
        for cells in table:
            if not any(map(str.strip, cells)) or cells == titles:
                pass  # An empty row, or the header again.
            elif len(cells) == len(titles):
                row = {name: (cell.strip(), number) for name, cell in zip(names, cells, strict=True) if _is_value(cell)}
                ps_objects.append((kind, printed_object(evidence.name, row, line=number)))
                if not row.keys() >= name_columns:
                    is_whole = False  # This object has lost its name.
            else:
                checker.mark_unrecognised(number)
                is_whole = False
            number = lines_above + table.line_num + 1
    except csv.Error:
        checker.mark_unrecognised(min(number, len(lines)))
        is_whole = False
    yield from observe_rows(ps_objects, whole=is_whole)
    checker.raise_if_unrecognised()


def _is_value(cell: str) -> bool:
    """Whether a cell is usable: no list's type name, and not several lines, which are a description or were broken by a mail program."""
    return "\n" not in cell and _TYPE_NAME.fullmatch(cell) is None


READER = Reader(name="powershell-csv", reads="`Export-Csv` output of the supported PowerShell cmdlets", recognises=recognises, read=read)
