"""The fleet documentation stays current: its example parses, and it covers everything that the parser accepts."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from supportable.fleet.inventory.formats.opening import SUFFIXES
from supportable.fleet.inventory.mapping.load import load_names, read_mapping
from supportable.fleet.inventory.mapping.parse import _TOP, ROWS
from supportable.fleet.inventory.mapping.parse_columns import COLUMN_KEYS
from supportable.fleet.inventory.mapping.parse_layout import ENCODINGS

DOCS = Path(__file__).parents[2] / "docs"
PAGE = "".join((DOCS / name).read_text() for name in ("fleets/mappings.md", "fleets/inventories.md"))


def test_the_documented_mapping_is_valid():
    """The YAML example in the documentation parses without errors."""
    (text,) = re.findall(r"```yaml\n(.*?)```", PAGE, re.S)

    assert read_mapping(text, "docs/fleets/mappings.md").rows == "node"


def test_the_page_names_every_key_table_and_kind_of_file():
    """The pages mention every mapping key and every supported file type."""
    words = [*_TOP, *COLUMN_KEYS, *ROWS, *ENCODINGS, *load_names(), *SUFFIXES, "despite-lost-rows"]

    assert [word for word in words if f"`{word}`" not in PAGE] == []


@pytest.mark.system("judges a fleet by all packs")
def test_the_edits_in_the_manual_correct_the_example(command, tmp_path):
    """`fleet init` writes the lines that the manual names. Once edited, they leave out the retired cluster and every cell is read."""
    inventory, mapping = DOCS.parent / "examples" / "fleet" / "inventory.csv", tmp_path / "map.yaml"
    command("fleet", "init", inventory, "-o", mapping)
    table = (DOCS / "guide/inventory.md").read_text().partition("| Line in `map.yaml`")[2].partition("\n\n")[0]
    for line, edited in re.findall(r"\| `(.*?)` \| `(.*?)` \|", table):
        mapping.write_text(mapping.read_text().replace(line, edited))

    report = command("fleet", "check", inventory, "--mapping", mapping, "--as-of", "2026-12-27").stdout

    assert ": 4 systems" in report and "not recognised" not in report
