"""`supportable doctor`: the installed libraries, policy packs and readers of files, and how to install what is missing."""

import os
import platform
import sys
from collections.abc import Sequence
from importlib.metadata import PackageNotFoundError, version
from importlib.util import find_spec
from pathlib import Path

import yaml

from supportable.authoring.dates.commands import unused_dates
from supportable.errors import PackError
from supportable.evidence.readers import READERS, open_reader
from supportable.files.installation import install_hint
from supportable.formatting.words import counted
from supportable.policy import packs as pack_store
from supportable.policy.folders.installed_dates import dates_file
from supportable.policy.folders.pack_files import pack_folders

_FLEET = ("duckdb", "pyarrow", "numpy", "icalendar", "python_calamine", "openpyxl")
_TEAM_EXTRAS = {
    "fleet": (_FLEET, "`supportable fleet`, and calendars"),
    "serve": ((*_FLEET, "starlette", "uvicorn", "python_multipart", "psutil", "prometheus_client", "httpx2"), "`supportable serve`"),
    "mcp": (("mcp", "mcp_types"), "`supportable mcp`"),
    "feed": (("tuf", "cryptography"), "`supportable policy publish`, and `policy update` from a signed feed"),
    "server": (("psycopg", "psycopg_pool"), "PostgreSQL, as the database of the console, of cases or of an inventory"),
    "outlook": (("olefile",), "Outlook's .msg files: `supportable case advise --mail`"),
}
_OTHER_EXTRAS = {
    "fetch": (("trafilatura", "protego"), "`supportable policy freshness --fetch`"),
    "spark": (("pyspark", "grpc"), "`supportable fleet check --engine spark` (`--remote` alone needs no Java)"),
    "vectors": (("onnxruntime", "tokenizers", "numpy"), "search by meaning, with the model in SUPPORTABLE_VECTORS"),
    "plan": (("pysat",), "a solver that speeds up difficult cases of `supportable plan`"),
}
"""Each optional part of the package, by its name for `pip`: the modules that it needs, and what it is for."""


def doctor(cache: Path | None, updates: Sequence[Path] = ()) -> tuple[str, bool]:
    """Return the report, and whether the core works; `updates` are the packs that `policy update` installed."""
    lines = [f"supportable {version('supportable')}, Python {platform.python_version()} on {sys.platform}"]
    core_lines, has_libraries = _check_core()
    pack_lines, all_packs_load = _check_packs(updates)
    lines += ["", "Core", *core_lines, "", "Packs", *pack_lines]
    readers = [open_reader(module).READER for module in READERS]
    lines += ["", "Readers", *(f"  {reader.name}: {reader.reads}" for reader in readers)]
    lines += ["", "Extras", *_describe_extras(), "", "Cache"]
    if cache:
        lines.append("  on: compiled packs are stored in SUPPORTABLE_CACHE, or in your cache folder")
    else:
        lines.append("  off: included packs are prebuilt; others are compiled on every run")
    return "\n".join(lines) + "\n", has_libraries and all_packs_load


def _check_core() -> tuple[list[str], bool]:
    """Return a line for each required library, and whether all are installed."""
    lines = []
    healthy = True
    for package in ("PyYAML", "Jinja2", "charset-normalizer", "filelock"):
        try:
            lines.append(f"  {package} {version(package)}")
        except PackageNotFoundError:
            lines.append(f"  {package}: missing; `pip install {package}`")
            healthy = False
    lines.append(f"  YAML reader: {'C' if hasattr(yaml, 'CLoader') else 'Python (slower: PyYAML was built without libyaml)'}")
    return lines, healthy


def _check_packs(updates: Sequence[Path]) -> tuple[list[str], bool]:
    """Return a line for each pack (a folder of one vendor's rules), and whether all of them load."""
    lines = []
    healthy = True
    for folder in pack_folders(tuple(updates)):
        try:
            pack = pack_store.load_pack(folder)
            updated = f", updated to {pack.revision}" if folder in updates else ""
            updated += " (unsigned)" if pack.unsigned else ""
            lines.append(f"  {pack.id}: {counted(len(pack.clauses), 'rule')} from {counted(len(pack.documents), 'document')}{updated}")
        except PackError as error:
            lines += [f"  {folder.name}: {counted(len(error.problems), 'problem')}; see `supportable policy lint`"]
            healthy = False
    if unused := unused_dates(dates_file(os.environ), updates):
        lines.append(f"  {unused.strip()}")
    return lines, healthy


def _describe_extras() -> list[str]:
    team_modules = [module for modules, _ in _TEAM_EXTRAS.values() for module in modules] + ["authlib"]
    other_modules = [module for modules, _ in _OTHER_EXTRAS.values() for module in modules]
    bundles = {
        "team": (team_modules, f"a team server: {', '.join(_TEAM_EXTRAS)}, and sign-in with OpenID Connect"),
        "all": (team_modules + other_modules, "all of the above"),
    }
    lines = []
    for extra, (modules, use) in {**_TEAM_EXTRAS, **_OTHER_EXTRAS, **bundles}.items():
        missing = [module for module in dict.fromkeys(modules) if find_spec(module) is None]
        lines.append(f"  {extra}: {'not installed' if missing else 'installed'}; for {use}")
        if missing:
            lines.append(f"    missing {', '.join(missing)}; {install_hint(extra)}")
    return lines
