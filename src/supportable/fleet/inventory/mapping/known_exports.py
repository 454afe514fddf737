"""Load `names/exports.yaml`: the words and patterns by which headers and cells in exported lists of servers are recognised."""

import re
from collections.abc import Mapping
from functools import cache, partial
from pathlib import Path
from typing import Any

from supportable.facts.catalogue import per_catalogue
from supportable.policy.tables.exports import exports
from supportable.policy.tables.products import systems_without_policy
from supportable.products.catalogue import find_listed_product, is_appliance


@cache
def known_exports() -> Mapping[str, Any]:
    """Return the tables of the file by their names."""
    import yaml

    text = (Path(__file__).parents[3] / "names" / "exports.yaml").read_text(encoding="utf-8")
    return dict(yaml.load(text, getattr(yaml, "CSafeLoader", yaml.SafeLoader)))  # noqa: S506 - both loaders are safe


def export_pattern(table: str, name: str) -> str:
    """Return the regular expression under `table` and `name` in the file, without its spaces and as one group."""
    return f"(?:{known_exports()[table][name].replace(' ', '')})"


def find_desktop(text: str) -> str | None:
    """Return the desktop system that a text names.

    >>> find_desktop("Microsoft Windows 11 Pro"), find_desktop("Windows 10.0.17763")
    ('Windows desktop', None)
    """
    return next((entry["name"] for entry in known_exports()["desktops"] if re.search(entry["pattern"], text)), None)


@partial(per_catalogue, maxsize=4096)
def uncovered_system(text: str) -> str | None:
    """Return the name of the operating system in a text if no vendor policy here covers it, as for `Microsoft Windows 11 Pro`."""
    if desktop := find_desktop(text):
        return desktop
    words = (word for system in systems_without_policy() for word in system.words)
    named = next((word for word in words if re.search(rf"(?i)\b{re.escape(word)}(?![a-z])", text)), None)
    # The table of programs may have its dates.
    return None if named is None or find_listed_product(text) or is_appliance(text) else named


def read_windows_version(text: str) -> tuple[str, int] | None:
    """Return the version and the build number if a text has nothing else: `("6.3", 9600)` for `Windows 6.3.9600`."""
    for export in exports():
        match = export.version_cells.fullmatch(text) if export.version_cells else None
        if match and (match[2] or "").isdecimal():
            return match[1], int(match[2])
    return None
