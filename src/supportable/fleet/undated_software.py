"""Says what the owner of an inventory can do about applications that no pack knows: give them dates, or accept them."""

from collections.abc import Sequence

from supportable.files.yaml_text import quoted
from supportable.fleet.inventory.report import is_shown
from supportable.formatting.words import wrap_lines

_GIVE_DATES = (
    "To give the software dates, save a table with the columns Product, Release and End of support as end-dates.csv. "
    "Run this, and then check with `--pack own-dates`:"
)
_IMPORT = "supportable policy import-dates end-dates.csv -o own-dates"
_ACCEPT = (
    "Or accept it unchecked: add this to your `--mapping`, which `fleet init` writes. "
    "If that has `names:` already, put the entries there, in place of any empty ones."
)
_HIDDEN_ENTRY = '    "NAME": other   # copy the name that is not shown from the inventory'


def advise_on_software(names: Sequence[str]) -> list[str]:
    """Return both options, as the lines of a cell in a workbook; nothing without names."""
    return [_GIVE_DATES, _IMPORT, _ACCEPT, *_write_mapping_lines(names)] if names else []


def render_advice(names: Sequence[str], width: int) -> str:
    """Return both options as a section of `fleet explain`. What is to be pasted is neither wrapped nor indented."""
    if not names:
        return ""
    give_dates, accept = (wrap_lines(text, width, 2, 2) for text in (_GIVE_DATES, _ACCEPT))
    lines = ["", "Software without dates", *give_dates, "", _IMPORT, "", *accept, "", *_write_mapping_lines(names)]
    return "\n".join(lines) + "\n"


def _write_mapping_lines(names: Sequence[str]) -> list[str]:
    """Return the mapping entries that accept these names, indented as `fleet init` does."""
    entries = [f"    {quoted(name)}: other" if is_shown(name) else _HIDDEN_ENTRY for name in names]
    return ["names:", "  products:", *dict.fromkeys(entries)]
