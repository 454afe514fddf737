"""Write an Excel workbook for people, atomically: one row for each system, the most urgent first.

The caller fills the `Sheets` that `open_workbook` yields. Each row shows a system's group (its status, as a coloured cell), the cause, the
deadline and the fix. A plan adds sheets for the hosts of virtual machines and for the budget. The statement and its counts come last.
"""

import shutil
import tempfile
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass, field
from datetime import date, datetime
from functools import lru_cache
from importlib.util import find_spec
from pathlib import Path
from textwrap import shorten, wrap
from typing import Any, NamedTuple
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

from supportable.answer.groups import Group
from supportable.errors import OutputError, Place
from supportable.files.installation import install_command
from supportable.files.save import write_atomically
from supportable.fleet.output.files import NOTHING_WRITTEN, explain_errors, real_target
from supportable.fleet.statement import (
    COUNTING_NOTE,
    FIRST_ENDS,
    ListedSystem,
    Section,
    StatementRow,
    count_listed,
    describe_age_of_listed,
    list_statement,
    write_headline_of,
)
from supportable.formatting.numbers import many, number
from supportable.formatting.words import day_in_words, printable
from supportable.report.system_rows import ONLY_DATES, SystemRow

SYSTEMS_MAX = 1_048_575
"""The rows of a sheet in Excel, without the header. A longer statement continues on further sheets."""
HOSTS_SHEET = "Hosts"
_COLUMNS = {"Group": 12, "System": 22, "Owner": 18, "Cause": 60, "Deadline": 13, "Fix": 70, "Machines": 24, "Products": 36}
"""The header and the width of each column."""
_COLUMNS_OF_HOSTS = {"Release": 22, "Guests": 10, "Cause": 60, "Deadline": 13, "Fix": 70, "Hosts": 24}
_COLUMNS_OF_BUDGET = {"Quarter": 10, "Product": 34, "Target": 40, "Systems": 11, "Servers": 11, "Price": 14, "Which": 60}
_COLUMNS_OF_STATEMENT = {
    "Status": 20, "System": 22, "Owner": 18, "Product": 34, "Last day": 13, "Note": 44, "Source": 50, "Group": 12, "Accepted risk": 36
}  # fmt: skip
_COLUMNS_OF_SUMMARY = {"Status": 60, "Systems": 11, "Rows of the statement": 24}
_EXCEPTIONS = {"Accepted risks and waivers": 50}
_CHECKLIST = {"Checklist": 130}
_LABEL_WIDTH = 18
_FOOTER_MAX = 250
"""Excel allows 255 characters, with the codes for their place."""
_HEADER, _TEXT, _DATE = "Header", "Text", "Day"
"""The names of cell styles. Each group also has a style, named by its label."""
_FILLS = {"unsupported": "F8CBCB", "limited": "FFE9A8", "open": "D6E0F0", "full": "CDEBD0"}
"""The colour of each tone of a group."""
_HEADER_FILL = "E2E2E2"
_LINE_POINTS, _ROW_POINTS_MAX = 15, 409
"""The height of a line of text, and of the tallest row that Excel allows."""

_Content = Group | date | int | Sequence[str] | None
"""What a cell shows. A text is given as its lines."""


class SheetRow(NamedTuple):
    """One system. `deadline` is a date or empty, and the `fixes` and the `checklist` are the lines of one cell each."""

    system: str
    owner: str
    row: SystemRow
    deadline: str
    fixes: Sequence[str]
    machines: Sequence[str] = ()
    products: Sequence[str] = ()
    labels: Sequence[str] = ()
    checklist: Sequence[str] = ()
    exceptions: Sequence[str] = ()
    """The notes on its accepted risks and waivers."""

    @property
    def urgency(self) -> tuple[object, ...]:
        """The sort key. In a plan, many systems are due today, and the date of the cause decides among them."""
        return self.row._replace(day=self.deadline).urgency, self.row.urgency, self.system


class HostsRow(NamedTuple):
    """One upgrade of all hosts that have a `release`. `hosts` names those that the inventory lists."""

    release: str
    guests: int
    cause: str
    deadline: str
    fixes: Sequence[str]
    hosts: Sequence[str]
    checklist: Sequence[str]


class BudgetRow(NamedTuple):
    """The systems that move from a product to a target in one quarter, and their machines (`servers`). `which` names some."""

    quarter: str
    product: str
    target: str
    systems: int
    servers: int
    which: Sequence[str]


@dataclass
class Sheets:
    """The content of a workbook. `labels` are the headers for the labels of each system."""

    systems: list[SheetRow] = field(default_factory=list)
    labels: Sequence[str] = ()
    hosts: Sequence[HostsRow] = ()
    budget: Sequence[BudgetRow] | None = None
    listed: Sequence[ListedSystem] = ()
    """The systems of the statement."""
    is_partial: bool = False
    """Whether a part of the inventory was left out."""


@contextmanager
def open_workbook(path: Path, as_of: str) -> Iterator[Sheets]:
    """Yield the sheets to fill. The file appears if the block succeeds."""
    place = Place(str(path))
    if find_spec("openpyxl") is None:
        raise OutputError("workbooks need the package `openpyxl`", place, f"run `{install_command('fleet')}`")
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
        systems = sorted(sheets.systems, key=lambda system: system.urgency)
        title = f"Systems on {day_in_words(as_of)}" if as_of else "Systems"
        columns = _choose_columns(sheets)
        first = _add_sheet(book, title, columns, (_list_contents(system, columns) for system in systems), len(systems))
        headline = write_headline_of(sheets.listed, is_partial=sheets.is_partial)
        first.oddHeader.left.text = f"{title}: {headline}"
        if sheets.hosts:
            _add_sheet(book, HOSTS_SHEET, _COLUMNS_OF_HOSTS | _CHECKLIST, map(_list_contents_of_hosts, sheets.hosts), len(sheets.hosts))
        if sheets.budget is not None:
            _add_sheet(book, "Budget", _COLUMNS_OF_BUDGET, map(_list_contents_of_budget, sheets.budget), len(sheets.budget))
        statement = list_statement(sheets.listed)
        _add_statement(book, statement)
        dates_age = printable(describe_age_of_listed(sheets.listed))
        summary = list(_list_summary(sheets.listed, statement, f"{title}: {headline}", dates_age))
        _add_sheet(book, "Summary", _COLUMNS_OF_SUMMARY, summary, len(summary))
        for sheet in book.worksheets[1:]:
            sheet.oddHeader.left.text = f"{sheet.title}: {title[0].lower()}{title[1:]}"
        # In a footer, `&` begins a code. An empty one would make readers warn.
        footer = shorten(dates_age.replace("&", "&&"), _FOOTER_MAX) or None
        for sheet in book.worksheets:
            sheet.oddFooter.left.text = footer
        _save_without_times(book, path)
    except BaseException:
        for sheet in book.worksheets:
            with suppress(Exception):  # An open sheet would print a traceback when the program ends.
                sheet.close()
        raise


def _add_statement(book: Any, rows: Sequence[StatementRow]) -> None:
    has_accepted = any(row.system.accepted for row in rows)
    columns = dict(list(_COLUMNS_OF_STATEMENT.items())[: None if has_accepted else -1])
    for sheet_number, start in enumerate(range(0, len(rows), SYSTEMS_MAX), 1):
        part = rows[start : start + SYSTEMS_MAX]
        _add_sheet(book, f"Statement {sheet_number}" if start else "Statement", columns, map(_list_contents_of_statement, part), len(part))


def _list_contents_of_statement(row: StatementRow) -> list[_Content]:
    system, entry = row
    contents: list[_Content] = [[entry.section], [system.name], [system.owner], [entry.product], _read_day(entry.day), [entry.note]]
    contents += [[entry.source], system.answer.group]
    return [*contents, [row.accepted]] if row.accepted else contents


def _list_contents_of_budget(row: BudgetRow) -> list[_Content]:
    return [[row.quarter], [row.product], [row.target], row.systems, row.servers, [], row.which]


def _list_summary(
    systems: Sequence[ListedSystem], statement: Sequence[StatementRow], headline: str, dates_age: str
) -> Iterator[list[_Content]]:
    """Yield the systems by group, and for each section of the statement the systems whose first end is there, and its rows."""
    groups = Counter(system.answer.group for system in systems)
    for group in Group:
        yield [group, groups[group]]
    first_ends, rows = count_listed(systems), Counter(row.entry.section for row in statement)
    for section in Section:
        yield [[section], first_ends[section] if section in FIRST_ENDS else [], rows[section]]
    yield [list(filter(None, (headline, COUNTING_NOTE, dates_age)))]


def _choose_columns(sheets: Sheets) -> dict[str, int]:
    """Return the headers and widths of the first sheet. A label with a taken header, such as "Owner", becomes "Owner (inventory)"."""
    columns = dict(_COLUMNS)
    for label in sheets.labels:
        header = label
        while header.casefold() in map(str.casefold, (*columns, *_CHECKLIST, *_EXCEPTIONS)):
            header += " (inventory)"
        columns[header] = _LABEL_WIDTH
    if any(system.exceptions for system in sheets.systems):
        columns |= _EXCEPTIONS
    if any(system.checklist for system in sheets.systems):
        columns |= _CHECKLIST
    return columns


def _list_contents(system: SheetRow, columns: Mapping[str, int]) -> list[_Content]:
    """Return what each cell of a system's row shows, in the order of `_choose_columns`."""
    row = system.row
    contents: list[_Content] = [
        row.group,
        [system.system],
        [system.owner],
        [row.text, ONLY_DATES] if row.has_only_dates else [row.text],
        _read_day(system.deadline),
        system.fixes,
        [", ".join(system.machines)],
        system.products,
        *([label] for label in system.labels),
    ]
    if _EXCEPTIONS.keys() <= columns.keys():
        contents.append(system.exceptions)
    return [*contents, system.checklist] if system.checklist else contents


def _list_contents_of_hosts(row: HostsRow) -> list[_Content]:
    return [[row.release], row.guests, [row.cause], _read_day(row.deadline), row.fixes, [", ".join(row.hosts)], row.checklist]


def _read_day(day: str) -> date | None:
    return date.fromisoformat(day) if day else None


def _add_sheet(book: Any, title: str, columns: Mapping[str, int], rows: Iterable[Sequence[_Content]], count: int) -> Any:
    sheet = book.create_sheet(title)
    _lay_out(sheet, count, list(columns.values()))
    sheet.append([_make_text(sheet, [header], _HEADER) for header in columns])
    for row_number, contents in enumerate(rows, 2):
        cells = [_make_cell(sheet, content) for content in contents]
        # LibreOffice does not fit these rows to their text by itself.
        lines = max(_count_lines(str(cell.value), width) for cell, width in zip(cells, columns.values(), strict=False))
        sheet.row_dimensions[row_number].height = min(_LINE_POINTS * lines + 3, _ROW_POINTS_MAX)
        sheet.append(cells)
        del sheet.row_dimensions[row_number]  # It is written, and would only take memory.
    return sheet


@lru_cache(maxsize=1024)
def _count_lines(text: str, width: int) -> int:
    return sum(len(wrap(line, width)) if len(line) > width else 1 for line in text.splitlines())


def _lay_out(sheet: Any, rows: int, widths: Sequence[int]) -> None:
    from openpyxl.utils import get_column_letter

    for column_number, width in enumerate(widths, 1):
        sheet.column_dimensions[get_column_letter(column_number)].width = width
    sheet.freeze_panes = "A2"
    sheet.auto_filter.ref = f"A1:{get_column_letter(len(widths))}{rows + 1}"
    # On paper, all columns share a page, and each page has the header.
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


def _make_cell(sheet: Any, content: _Content) -> Any:
    if isinstance(content, Group):
        return _make_styled(sheet, content.label, content.label)
    if content is None or isinstance(content, date):
        return _make_styled(sheet, content, _DATE)
    if isinstance(content, int):
        return _make_styled(sheet, content, _TEXT)
    return _make_text(sheet, content, _TEXT)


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
