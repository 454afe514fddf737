"""The fleet documentation stays current: its example parses, and it covers everything that the parser accepts."""

import re
from pathlib import Path

import pytest

from supportable.fleet.inventory.formats.opening import SUFFIXES
from supportable.fleet.inventory.mapping.load import load_name_tables, read_mapping
from supportable.fleet.inventory.mapping.parse import _TOP_KEYS, ROW_KINDS
from supportable.fleet.inventory.mapping.parse_columns import COLUMN_KEYS
from supportable.fleet.inventory.mapping.parse_layout import ENCODINGS

DOCS = Path(__file__).parents[2] / "docs"
PAGE = "".join((DOCS / name).read_text() for name in ("fleets/mappings.md", "fleets/inventories.md"))
GUIDE = (DOCS / "guide/inventory.md").read_text()
(SHEET,) = re.findall(r"```csv\n(.*?)```", GUIDE, re.S)


def test_the_documented_mapping_is_valid():
    """The YAML example in the documentation parses without errors."""
    (text,) = re.findall(r"```yaml\n(.*?)```", PAGE, re.S)

    assert read_mapping(text, "docs/fleets/mappings.md").rows == "node"


def test_the_page_names_every_key_table_and_kind_of_file():
    """The pages mention every mapping key and every supported file type."""
    words = [*_TOP_KEYS, *COLUMN_KEYS, *ROW_KINDS, *ENCODINGS, *load_name_tables(), *SUFFIXES, "despite-lost-rows"]

    assert [word for word in words if f"`{word}`" not in PAGE] == []


def table_of_guide(header: str) -> list[list[str]]:
    """Return the rows of the guide's table whose first column has this header."""
    table = GUIDE.partition(f"| {header} |")[2].partition("\n\n")[0]
    return [line.strip("| ").split(" | ") for line in table.splitlines()[2:]]


@pytest.mark.system("judges a fleet by all packs")
def test_the_guide_shows_the_result_for_its_sheet(command, tmp_path):
    sheet = tmp_path / "machines.csv"
    sheet.write_text(SHEET)

    printed = " ".join(command("fleet", "check", sheet, "--as-of", "2027-01-05").stdout.replace("*", "").split())

    rows = [" ".join(row) for row in table_of_guide("Group")]
    assert len(rows) == 6
    assert [row for row in rows if row not in printed] == []


@pytest.mark.system("judges a fleet by all packs")
def test_the_edits_in_the_guide_leave_no_system_unknown(command, tmp_path):
    """`fleet init` writes the lines that the guide names. Once they are edited, the retired server is left out and every cell is read."""
    sheet, mapping = tmp_path / "machines.csv", tmp_path / "map.yaml"
    sheet.write_text(SHEET.replace("nginx 1.24", "nginx 1.24 (distribution's package)"))
    command("fleet", "init", sheet, "-o", mapping)
    for line, edited, _ in table_of_guide("Line in `map.yaml`"):
        mapping.write_text(mapping.read_text().replace(line.strip("`"), edited.strip("`")))

    report = command("fleet", "check", sheet, "--mapping", mapping, "--as-of", "2027-01-05").stdout

    assert "Act now: 1. Ends soon: 1. Unknown: 0. Fine: 3." in report and "not recognised" not in report
