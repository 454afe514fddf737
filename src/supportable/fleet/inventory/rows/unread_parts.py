"""Find the parts of an inventory that name releases but were not read, so that the report can warn about them.

If a workbook was read at its sheet `Windows`, and the sheet `Linux` lists servers too, the result would otherwise look complete. The same
goes for other lists in a JSON document, and for an unmapped column with more exact releases.
"""

from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path

from supportable.errors import InventoryError
from supportable.files.yaml_text import key_text
from supportable.fleet.advised import AdvisedNote
from supportable.fleet.inventory.columns.header_roles import guess_roles
from supportable.fleet.inventory.columns.value_roles import TABLE_BY_ROLE
from supportable.fleet.inventory.formats.opening import Inventory, open_inventory
from supportable.fleet.inventory.formats.workbooks import list_hidden_sheets, list_other_sheets
from supportable.fleet.inventory.mapping.model import ROW_NUMBER, InventoryMapping
from supportable.fleet.inventory.proposal.profiles import count_machines_with_releases, lists_programs, read_first_rows
from supportable.fleet.inventory.report import InventoryTally
from supportable.fleet.inventory.rows.program_marks import ProgramMarks
from supportable.fleet.inventory.rows.release_search import ReleaseSearch
from supportable.fleet.left_out import ExportPage, LeftOut, leave_out

_ROWS_SEARCHED = 5_000


def describe_hidden_sheets(sheets_read: Mapping[Path, Sequence[str]]) -> Iterator[str]:
    """Yield a sentence for each workbook that was read at a hidden sheet."""
    for path, read_titles in sheets_read.items():
        if read_titles[0] in list_hidden_sheets(path):
            yield f"The sheet that was checked, `{read_titles[0]}`, is hidden in the workbook."


def list_unread_sheets(sheets_read: Mapping[Path, Sequence[str]]) -> Iterator[LeftOut]:
    """Yield a record for each workbook that has releases on other sheets than those that were read."""
    for path, read_titles in sheets_read.items():
        unread = [sheet for sheet in list_other_sheets(path, read_titles) if _holds_releases(path, sheet)]
        if unread:
            hidden = list_hidden_sheets(path)
            unread.sort(key=lambda sheet: sheet in hidden)
            yield leave_out("sheet", path, unread, hidden)


def list_unread_lists(pages: Sequence[ExportPage]) -> Iterator[LeftOut]:
    """Yield a record for each JSON document that has releases in other lists than the one that was read."""
    for page in pages:
        unread = [key for key in page.other_keys if _holds_releases(page.path, key)]
        if unread:
            yield leave_out("list", page.path, unread)


def _holds_releases(path: Path, part: str) -> bool:
    """Whether a sheet or list has releases. A sentence counts only in a table of systems, and so not on a cover sheet."""
    try:
        with open_inventory(str(path), sheet=part) as inventory:
            tally = InventoryTally()
            mapping = InventoryMapping(part, rows="node", key=(ROW_NUMBER,), columns=())
            search = ReleaseSearch(inventory, mapping, tally, ProgramMarks(mapping, tally))
            for raw in inventory.batches([ROW_NUMBER], {}, InventoryTally(), search.choose_columns):
                search.take(raw.searched, raw.columns, raw.columns.column(ROW_NUMBER))
            names_systems = not guess_roles(list(inventory.columns())).keys().isdisjoint(("machine", "cluster"))
            if search.has_found_plain_release or (names_systems and tally.marks_by_key):
                return True
            # The name and the version of a system may stand far apart.
            machines, _ = count_machines_with_releases(inventory)
            return machines > 0 or lists_programs(inventory)
    except InventoryError:
        return False  # A cover page is no table.


def describe_exact_columns(inventory: Inventory, unmapped: Sequence[str]) -> Iterator[str]:
    """Yield a sentence for each unmapped column that is more exact than that of the operating system."""
    for name in guess_roles(list(inventory.columns())).get("exact system", ()):
        if name in unmapped and any(row[name] for row in read_first_rows(inventory, [name], _ROWS_SEARCHED)):
            yield AdvisedNote(
                f"Not checked: the column `{name}` has exact releases, but is not in the mapping.",
                f"Add `exact: {key_text(name)}` beside `names: {TABLE_BY_ROLE['system']}`.",
            )
