"""Write an Excel workbook for people, atomically: one row for each system, the most urgent first.

The caller fills the `Sheets` that `open_workbook` yields. A plan adds sheets for the hosts of virtual machines and for the budget. The
*statement* (a row for each product of each system) and its summary come last. `fleet/workbooks/columns.py` has the columns of each sheet.
"""

import shutil
import tempfile
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass, field
from datetime import date, datetime
from functools import lru_cache
from importlib.util import find_spec
from itertools import batched
from pathlib import Path
from textwrap import shorten, wrap
from typing import Any
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

from supportable.answer.groups import Group
from supportable.errors import OutputError, Place
from supportable.files.installation import install_hint
from supportable.files.save import write_atomically
from supportable.fleet import statement
from supportable.fleet.output.files import NOTHING_WRITTEN, explain_errors, real_target
from supportable.fleet.statement import ListedSystem, Section, StatementRow
from supportable.fleet.workbooks import columns
from supportable.fleet.workbooks.columns import Cell, DateCell, Sheet, SummaryRow
from supportable.fleet.workbooks.sheet_rows import SheetRow, list_sheet_rows
from supportable.formatting.numbers import many, number
from supportable.formatting.words import day_in_words, printable

SYSTEMS_MAX = 1_048_575
"""The rows of a sheet in Excel, without the header. A longer statement continues on further sheets."""
_FOOTER_MAX = 230
"""Excel allows 255 characters, with the page number and the codes for their places."""
_HEADER, _TEXT, _DATE = "Header", "Text", "Day"
"""The names of cell styles. Each group also has a style, named by its label."""
_FILLS = {"unsupported": "F8CBCB", "limited": "FFE9A8", "open": "D6E0F0", "full": "CDEBD0"}
"""The colour of each tone of a group."""
_HEADER_FILL = "E2E2E2"
_LINE_POINTS, _ROW_POINTS_MAX = 15, 409
"""The height of a line of text, and of the tallest row that Excel allows."""


@dataclass
class Sheets:
    """The content of a workbook."""

    systems: list[SheetRow] = field(default_factory=list)
    labels: Sequence[str] = ()
    """The headers for the `labels` of each system."""
    of_plan: list[Sheet[Any]] = field(default_factory=list)
    is_partial: bool = False
    """Whether a part of the inventory was left out."""

    def fill(self, systems: Iterable[ListedSystem], labels: Sequence[str] = (), *, is_partial: bool = False) -> None:
        """Make a row for each system, with what `check` says of it."""
        self.systems, self.labels, self.is_partial = list(list_sheet_rows(systems)), labels, is_partial


@contextmanager
def open_workbook(path: Path, as_of: str) -> Iterator[Sheets]:
    """Yield the sheets to fill. The file appears if the block succeeds."""
    place = Place(str(path))
    if find_spec("openpyxl") is None:
        raise OutputError("workbooks need the package `openpyxl`", place, install_hint("fleet"))
    sheets = Sheets()
    with ExitStack() as stack:
        with explain_errors(place):
            temporary = stack.enter_context(write_atomically(real_target(path)))
        yield sheets
        if len(sheets.systems) > SYSTEMS_MAX:
            message = f"{many(len(sheets.systems))} do not fit in a workbook: Excel holds {number(SYSTEMS_MAX)}"
            raise OutputError(message, place, f"write a .csv or .parquet file; {NOTHING_WRITTEN}")
        with explain_errors(place):
            _write(sheets, as_of, temporary)
            stack.close()


def _write(sheets: Sheets, as_of: str, path: Path) -> None:
    from openpyxl import Workbook

    book = Workbook(write_only=True)
    _add_styles(book)
    try:
        _add_sheets(book, sheets, as_of)
        _save_without_times(book, path)
    except BaseException:
        for sheet in book.worksheets:
            with suppress(Exception):  # An open sheet would print a traceback when the program ends.
                sheet.close()
        raise


def _add_sheets(book: Any, sheets: Sheets, as_of: str) -> None:
    on_day = f" on {day_in_words(as_of)}" if as_of else ""
    title = f"Systems{on_day}"
    systems = [row.system for row in sheets.systems]
    headline = f"{title}: {statement.write_headline_of(systems, is_partial=sheets.is_partial)}"
    dates_age = printable(statement.describe_age_of_listed(systems))
    by_urgency = sorted(sheets.systems, key=lambda row: row.urgency)
    statement_rows = statement.list_statement(systems)

    _add_sheet(book, Sheet(title, columns.list_system_columns(by_urgency, sheets.labels), by_urgency))
    for sheet_of_plan in sheets.of_plan:
        _add_sheet(book, sheet_of_plan)
    for part, rows in enumerate(batched(statement_rows, SYSTEMS_MAX, strict=False), 1):
        _add_sheet(book, Sheet("Statement" if part == 1 else f"Statement {part}", columns.list_statement_columns(statement_rows), rows))
    notes = SummaryRow([note for note in (headline, statement.COUNTING_NOTE, dates_age) if note])
    _add_sheet(book, Sheet("Summary", columns.SUMMARY_COLUMNS, [*_list_counts(systems, statement_rows), notes]))

    # On paper, each page has a header and a footer. In a footer, `&` begins a code, and an empty one would make readers warn.
    footer = shorten(dates_age.replace("&", "&&"), _FOOTER_MAX) or None
    for sheet in book.worksheets:
        sheet.oddHeader.left.text = headline if sheet.title == title else f"{sheet.title}: systems{on_day}"
        sheet.oddFooter.left.text = footer
        sheet.oddFooter.right.text = "Page &P of &N"


def _list_counts(systems: Sequence[ListedSystem], statement_rows: Sequence[StatementRow]) -> Iterator[SummaryRow]:
    """Yield the systems by group, and for each section of the statement the systems whose first end is there, and its rows."""
    groups = Counter(system.answer.group for system in systems)
    for group in Group:
        yield SummaryRow(group, systems=groups[group])
    first_ends, rows = statement.count_listed(systems), Counter(row.entry.section for row in statement_rows)
    for section in Section:
        yield SummaryRow(section, systems=first_ends[section] if section in statement.FIRST_ENDS else "", statement_rows=rows[section])


def _add_sheet[Row](book: Any, content: Sheet[Row]) -> None:
    sheet = book.create_sheet(content.title)
    widths = [column.width for column in content.columns if column.header != columns.CHECKLIST]
    _lay_out(sheet, content, printed_columns=len(widths))
    sheet.append([_make_text(sheet, [column.header], _HEADER) for column in content.columns])
    for row_number, row in enumerate([*content.rows, *content.totals], 2):
        style = _TEXT if row_number <= len(content.rows) + 1 else _HEADER
        cells = [_make_cell(sheet, column.cell_of(row), style) for column in content.columns]
        # LibreOffice does not fit these rows to their text by itself.
        lines = max(_count_lines(str(cell.value), width) for cell, width in zip(cells, widths, strict=False) if cell is not None)
        sheet.row_dimensions[row_number].height = min(_LINE_POINTS * lines + 3, _ROW_POINTS_MAX)
        sheet.append(cells)
        del sheet.row_dimensions[row_number]  # It is written, and would only take memory.


@lru_cache(maxsize=1024)
def _count_lines(text: str, width: int) -> int:
    return sum(len(wrap(line, width)) if len(line) > width else 1 for line in text.splitlines())


def _lay_out[Row](sheet: Any, content: Sheet[Row], printed_columns: int) -> None:
    from openpyxl.utils import get_column_letter

    for column_number, column in enumerate(content.columns, 1):
        sheet.column_dimensions[get_column_letter(column_number)].width = column.width
    sheet.freeze_panes = "A2"
    sheet.auto_filter.ref = f"A1:{get_column_letter(len(content.columns))}{len(content.rows) + 1}"
    # On paper, the columns share a page, and each page has the header.
    sheet.print_area = f"A1:{get_column_letter(printed_columns)}{len(content.rows) + len(content.totals) + 1}"
    sheet.page_margins.left = sheet.page_margins.right = 0.3  # Inches.
    sheet.page_setup.orientation = "landscape"
    sheet.page_setup.fitToHeight = 0
    sheet.sheet_properties.pageSetUpPr.fitToPage = True
    sheet.print_options.gridLines = True
    sheet.print_title_rows = "1:1"


def _add_styles(book: Any) -> None:
    """Name the styles once. Styling each cell by itself takes longer than writing it."""
    from openpyxl.styles import Alignment, Font, NamedStyle, PatternFill

    wrapped = Alignment(horizontal="left", vertical="top", wrap_text=True)
    plain, bold = Font(name="Calibri", size=11), Font(name="Calibri", size=11, bold=True)
    book.add_named_style(NamedStyle(_TEXT, font=plain, alignment=wrapped))
    book.add_named_style(NamedStyle(_DATE, font=plain, alignment=wrapped, number_format="d mmm yyyy"))
    fills = {_HEADER: _HEADER_FILL} | {group.label: _FILLS[group.tone] for group in Group}
    for name, colour in fills.items():
        book.add_named_style(NamedStyle(name, font=bold, alignment=wrapped, fill=PatternFill("solid", fgColor=colour)))


def _make_cell(sheet: Any, content: Cell, style: str) -> Any:
    match content:
        case None:
            return None
        case Group():
            return _make_styled(sheet, content.label, style=content.label)
        case DateCell(day):
            return _make_styled(sheet, date.fromisoformat(day) if day else None, _DATE)
        case int():
            return _make_styled(sheet, content, style)
        case str():
            return _make_text(sheet, [content], style)
        case lines:
            return _make_text(sheet, lines, style)


def _make_text(sheet: Any, lines: Sequence[str], style: str) -> Any:
    text = "\n".join(map(printable, lines))
    cell = _make_styled(sheet, text or None, style)
    if text:
        cell.data_type = "s"  # openpyxl takes `=1+1` for a formula, and `#N/A` for an error.
        cell.quotePrefix = True  # So would Excel, once somebody edits the cell.
    return cell


def _make_styled(sheet: Any, value: str | date | int | None, style: str) -> Any:
    from openpyxl.cell import WriteOnlyCell

    cell = WriteOnlyCell(sheet, value)
    cell.style = style
    return cell


def _save_without_times(book: Any, path: Path) -> None:
    """Save the same bytes for the same rows. `Workbook.save` puts the time in the properties, and on each member of the archive."""
    from openpyxl.writer.excel import ExcelWriter

    book.properties.creator = "supportable"
    book.properties.created = book.properties.modified = datetime(*ZipInfo().date_time)  # 1 January 1980
    with tempfile.TemporaryFile(dir=path.parent) as draft:
        with ZipFile(draft, "w") as archive:
            ExcelWriter(book, archive).write_data()
        with ZipFile(draft) as source, ZipFile(path, "w", ZIP_DEFLATED) as target:
            for name in source.namelist():
                with source.open(name) as source_file, target.open(name, "w") as target_file:
                    shutil.copyfileobj(source_file, target_file)
