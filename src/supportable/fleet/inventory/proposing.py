"""Opens an inventory for which the user gave no mapping (the file that says what each column means), and proposes one.

Of a workbook with a cover page and a list of servers, it opens the list, because that is where the releases are.
"""

from __future__ import annotations

from pathlib import Path

from supportable.errors import InventoryError, Place
from supportable.fleet.inventory.formats.opening import Inventory, open_inventory
from supportable.fleet.inventory.formats.workbooks import KINDS, list_hidden_sheets, sheets_to_choose_from
from supportable.fleet.inventory.mapping.load import list_choices, load_mapping, read_mapping
from supportable.fleet.inventory.mapping.model import InventoryMapping
from supportable.fleet.inventory.proposal.profiles import machines_with_releases, propose_mapping
from supportable.fleet.inventory.proposal.untitled_columns import refuse_untitled_columns
from supportable.fleet.inventory.rows.normal_form import is_normalised

NO_MAPPING = Path()
"""Stands for a mapping file that was not given."""


def mapping_for(where: str, file: Path) -> InventoryMapping:
    """Load the mapping file, or else propose a mapping for the inventory."""
    if file != NO_MAPPING:
        return load_mapping(file)
    if is_normalised(where):
        raise InventoryError("this command cannot read a normalised inventory", Place(where), "specify the inventory that it was made from")
    with open_unmapped(where) as inventory:
        proposal = propose_mapping(inventory, shows_cells=False)
        if choices := list_choices(proposal):
            hint = "`supportable fleet init` writes both mappings: save them with `-o map.yaml`, delete one, and use `--mapping map.yaml`"
            raise InventoryError(f"it is not clear whether {' or '.join(choices)}", Place(where), hint)
        mapping = read_mapping(proposal, "the proposed mapping")
        refuse_untitled_columns(inventory, mapping)
        return mapping._replace(is_proposed=True)


def open_unmapped(where: str, sheet: str | None = None) -> Inventory:
    """Open an inventory. Of a workbook, open `sheet`, or else the one in which the most machines have a release, visible if possible."""
    if sheet is None and where.lower().endswith(KINDS) and Path(where).is_file():
        sheets = sheets_to_choose_from(Path(where))
        if len(sheets) > 1:
            hidden = list_hidden_sheets(Path(where))
            sheet = max(sheets, key=lambda name: _rate_sheet(where, name, is_visible=name not in hidden))
    inventory = open_inventory(where, sheet=sheet)
    inventory.sheet = sheet
    return inventory


def _rate_sheet(workbook: str, sheet: str, *, is_visible: bool) -> tuple[bool, bool, int, int]:
    """Rate a sheet: having releases counts first, then being visible, then more machines with a release, then fewer repeats."""
    try:
        with open_inventory(workbook, sheet=sheet) as inventory:
            machines, repeats = machines_with_releases(inventory)
    except InventoryError:
        # A sheet that is no table, such as a cover page.
        return False, False, -1, 0
    return machines > 0, is_visible, machines, -repeats
