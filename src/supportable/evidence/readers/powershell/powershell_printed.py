"""Reads printed output (`Format-List`, `Format-Table`) of the supported PowerShell cmdlets.

    Name  ID  State
    ----  --  -----
    N1    1   Up

Each row of a table, or block of `Name : value` lines, becomes a `PrintedRow`: the text and line number of each property. It gets a
kind, here `node`, and `powershell_facts` turns it into facts.

No sample was available; the format follows Microsoft's cmdlet reference. Objects are identified by the command in the prompt or by their
properties. Values truncated with dots are dropped. If a line is not recognised, no complete lists or absences are reported.
"""

import re
from collections.abc import Iterator

from supportable.evidence.readers.parsing.clixml_objects import printed_object
from supportable.evidence.readers.parsing.completeness import LineChecker
from supportable.evidence.readers.parsing.printed_columns import NODE_STATES
from supportable.evidence.readers.parsing.printed_tables import PrintedRow, table_in
from supportable.evidence.readers.parsing.texts import lines_of
from supportable.evidence.readers.powershell.powershell_kinds import is_known_command, kind_of_output, kind_of_properties
from supportable.evidence.readers.reader import Evidence, Reader, ReaderOutput

_PAIR = re.compile(r"([A-Za-z_]\w{1,60}) {0,60}: ?(.{0,2000})")
_LEFT_OUT = re.compile(r"\s{0,60}[\[(<]?(?:\.{2,10}|…|snip|truncated)[\])>]?\s{0,60}")
_AGAIN = "export the objects with `Export-Clixml FILE`, or print them again with `| Format-List *`"


def recognises(evidence: Evidence) -> bool:
    """Match text whose first object is of a kind that is known."""
    lines = evidence.head.split("\n")
    rows, _ = _parse_rows([line.removesuffix("\r") for line in lines[:200]], evidence.name, LineChecker(evidence.name, _AGAIN))
    return bool(rows) and _kind_of(evidence.name, rows[0]) is not None


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield the facts of the objects. Raise `UnreadableEvidence` for the first unrecognised line."""
    # Imported lazily: most candidate files have another format.
    from supportable.evidence.readers.powershell.powershell_facts import observe_rows

    checker = LineChecker(evidence.name, _AGAIN)
    rows, whole = _parse_rows(lines_of(evidence, _AGAIN), evidence.name, checker)
    kinds = [_kind_of(evidence.name, row) for row in rows]
    # An object without identifying properties is assumed to be of the preceding kind.
    kind = next(filter(None, kinds), None)
    if kind is not None:
        ps_objects = []
        for row_kind, row in zip(kinds, rows, strict=True):
            kind = row_kind or kind
            ps_objects.append((kind, printed_object(evidence.name, row)))
        yield from observe_rows(ps_objects, whole=whole)
    checker.raise_if_unrecognised()


def _kind_of(name: str, row: PrintedRow) -> str | None:
    return kind_of_output(name, row) or _kind_of_table(row)


def _kind_of_table(row: PrintedRow) -> str | None:
    """Identify a default table by its values, because its column names are too common."""
    if list(row) == ["Name", "State", "Node"] and row["State"][0] in ("Online", "Offline", "Failed"):
        return "shared-volume"
    if row.get("Type", ("", 0))[0] == "Node" and "State" in row:
        return "node"
    if list(row) == ["Name", "ID", "State"] and row["State"][0] in NODE_STATES:
        return "node"
    return None


def _parse_rows(lines: list[str], name: str, checker: LineChecker) -> tuple[list[PrintedRow], bool]:
    """Return the objects of a table or of lists, and whether every line was recognised."""
    # Accept a one-column table only after a known command, or any underlined title would match.
    table = table_in(lines, checker, one_column=is_known_command(name))
    if table is None:
        return _parse_lists(lines, checker)
    rows, whole = table
    if not rows or _kind_of(name, rows[0]) is None:
        return table
    # Lists may stand above the table. They get a checker of their own, so that other lines there are not reported.
    first_row_number = min((number for _, number in rows[0].values()), default=0)
    rows_above, _ = _parse_lists(lines[:first_row_number], LineChecker(name, _AGAIN))
    known_rows_above = [row for row in rows_above if kind_of_properties(row) is not None]
    return known_rows_above + rows, whole


def _parse_lists(lines: list[str], checker: LineChecker) -> tuple[list[PrintedRow], bool]:
    """Return the objects of `Format-List`, and whether every line was recognised. A repeated property starts the next object."""
    rows: list[PrintedRow] = [{}]
    open_property = ""  # The property whose value the next line may continue, if any.
    whole = True
    for number, line in enumerate(lines, 1):
        pair = _PAIR.fullmatch(line)
        if not line.strip():
            open_property = ""
        elif pair is not None:
            open_property = pair[1]
            if open_property in rows[-1]:
                rows.append({})
            rows[-1][open_property] = (pair[2].strip(), number)
        elif _LEFT_OUT.fullmatch(line):
            # Properties or whole objects were omitted.
            open_property, whole = "", False
        elif open_property and line.startswith("   "):
            # A long value continues on indented lines.
            text, first_number = rows[-1][open_property]
            rows[-1][open_property] = (text + line.strip(), first_number)
        else:
            # This may be the rest of a wrapped value, so drop that value.
            checker.mark_unrecognised(number)
            rows[-1].pop(open_property, None)
            open_property, whole = "", False
    without_cut_values: list[PrintedRow] = []
    for row in filter(None, rows):
        without_cut_values.append({name: cell for name, cell in row.items() if not cell[0].endswith(("...", "…"))})
    return without_cut_values, whole


READER = Reader(
    name="powershell-printed",
    reads="printed output of the supported PowerShell cmdlets, as lists or tables",
    recognises=recognises,
    read=read,
)
