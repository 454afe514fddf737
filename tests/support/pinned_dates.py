"""Gives the tests fixed dates, so that the monthly routine outdates none of them.

`tests/pinned-dates/` has the files of releases and builds, the days of packs and documents, and the dates of programs that the tests
expect. While the shipped ones are the same, nothing happens. Otherwise the tests, and the processes that they start, import a copy of the
package with the pinned dates. The shipped dates are judged by `policy lint` and by `tests/test_shipped_dates.py`.

usage: python tests/support/pinned_dates.py [NAME ...]   pins these packs, programs (`tomcat`) and distributions (`rhel-9`), or all
"""

import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import yaml

# Imports of `supportable` are inside functions: the tests must not import it before `use_pinned_dates` has chosen the folder.
ROOT = Path(__file__).parents[2]
PACKAGE = ROOT / "src" / "supportable"
PACKS = PACKAGE / "packs"
PROGRAMS = PACKAGE / "program_dates" / "data"
PINNED = ROOT / "tests" / "pinned-dates"
COPY = ROOT / "build" / "pinned-dates" / "src" / "supportable"
HOW_TO_PIN = "python tests/support/pinned_dates.py NAME"

_TABLES = ("cycles.yaml", "distributions.yaml")
_ENTRY_START = re.compile(r"^(?=[\w-])", re.M)
_ENTRY_NAME = re.compile(r"(?:- systems: \{)?([^:]+)")
"""`tomcat` in `tomcat:`, and `rhel-9` in `- systems: {rhel-9: Red Hat, ...`."""
_AS_OF = re.compile(r"^  as_of: .*", re.M)
_DAYS = "days.json"
_IMPORTED = re.compile(rb"^(?:dates_from|builds):", re.M)
_LOADER = getattr(yaml, "CBaseLoader", yaml.BaseLoader)
_BUILT = {"__pycache__", "prebuilt"}


def imported_files(packs: Path) -> dict[str, bytes]:
    """Return the files that `policy update --dates` rewrites, by their names below `packs`."""
    files = {file.relative_to(packs).as_posix(): file.read_bytes() for file in sorted(packs.glob("*/vocabulary/*.yaml"))}
    return {name: data for name, data in files.items() if _IMPORTED.search(data)}


def _read_head(pack: Path) -> dict:
    return yaml.load((pack / "pack.yaml").read_bytes(), _LOADER)


def _current_days(head: dict) -> dict[str, str]:
    return {document["id"]: document.get("current_on", "") for document in head["documents"]}


def _pinned_days(pinned: Path) -> dict[str, dict]:
    return json.loads((pinned / _DAYS).read_bytes()) if (pinned / _DAYS).exists() else {}


def pin(names: list[str], packs: Path = PACKS, pinned: Path = PINNED) -> None:
    """Pin the shipped dates of these packs."""
    days, files = _pinned_days(pinned), imported_files(packs)
    for name in names:
        head = _read_head(packs / name)
        days[name] = {"revision": head["revision"], "current_on": _current_days(head)}
        shutil.rmtree(pinned / name, ignore_errors=True)
    for file, data in files.items():
        if file.partition("/")[0] in names:
            _write(pinned / file, data)
    _write(pinned / _DAYS, json.dumps(dict(sorted(days.items())), indent=1).encode() + b"\n")


def packs_with_other_dates(packs: Path = PACKS, pinned: Path = PINNED) -> list[str]:
    """Return the packs whose dates are not the pinned ones."""
    shipped = imported_files(packs)
    names = {file.partition("/")[0] for file, data in imported_files(pinned).items() if shipped.get(file, data) != data}
    for name, days in _pinned_days(pinned).items():
        current = _current_days(_read_head(packs / name)) if (packs / name).is_dir() else {}
        if any(current.get(document, day) != day for document, day in days["current_on"].items()):
            names.add(name)
    return sorted(names)


def _read_entries(file: Path) -> dict[str, str]:
    """Return the text of each entry in a table of programs, by its product or its first system. Comments go with the entry above them."""
    head, *entries = _ENTRY_START.split(file.read_text("utf-8") if file.exists() else "")
    return {"": head} | {_ENTRY_NAME.match(entry)[1]: entry for entry in entries}


def pin_programs(names: list[str], data: Path = PROGRAMS, pinned: Path = PINNED) -> None:
    """Pin the shipped dates of these products and distributions."""
    for table in _TABLES:
        shipped, earlier = _read_entries(data / table), _read_entries(pinned / f"program-{table}")
        entries = [text if name in ("", *names) else earlier.get(name, "") for name, text in shipped.items()]
        _write(pinned / f"program-{table}", "".join(entries).encode())


def _find_renewed_entries(table: str, data: Path, pinned: Path) -> dict[str, str]:
    """Return the pinned entries that were renewed since. A new product has none, and an edit by hand changes no `as_of`."""
    shipped, earlier = _read_entries(data / table), _read_entries(pinned / f"program-{table}")
    return {name: text for name, text in earlier.items() if name in shipped and _AS_OF.findall(text) != _AS_OF.findall(shipped[name])}


def with_pinned_programs(data: Path = PROGRAMS, pinned: Path = PINNED) -> dict[str, str]:
    """Return the tables of programs by their file names, with the pinned dates."""
    return {table: "".join((_read_entries(data / table) | _find_renewed_entries(table, data, pinned)).values()) for table in _TABLES}


def names_with_other_dates() -> list[str]:
    """Return the packs, products and distributions whose dates are not the pinned ones."""
    return packs_with_other_dates() + [name for table in _TABLES for name in _find_renewed_entries(table, PROGRAMS, PINNED)]


def with_pinned_dates(packs: Path = PACKS, pinned: Path = PINNED) -> dict[str, bytes]:
    """Return all files of the packs, with the pinned dates."""
    files, days = _read_tree(packs), _pinned_days(pinned)
    for name in packs_with_other_dates(packs, pinned):
        files[f"{name}/pack.yaml"] = _pinned_head(packs / name, days[name]).encode()
    for file, data in imported_files(pinned).items():
        if file in files:
            for rules in _rules_of_new_releases(files[file].decode(), data.decode()):
                files.pop(f"{file.partition('/')[0]}/{rules}", None)
            files[file] = data
    return files


def _pinned_head(pack: Path, pinned: dict) -> str:
    from supportable.authoring.sources.pack_heads import with_current_dates

    head = _read_head(pack)
    changed = {
        document: pinned["current_on"][document]
        for document, day in _current_days(head).items()
        if pinned["current_on"].get(document, day) != day
    }
    text = with_current_dates((pack / "pack.yaml").read_text("utf-8"), {document: day or "undated" for document, day in changed.items()})
    text = re.sub(r'current_on: "undated",?\s+', "", text)
    # A document may have been read since, and a revision is never earlier than that.
    revision = max(pinned["revision"], *(document["retrieved"] for document in head["documents"]))
    return re.sub(r"(?m)^revision:.*", f'revision: "{revision}"', text)


def _rules_of_new_releases(shipped: str, pinned: str) -> list[str]:
    """Return the files that the import added, for a product in which each release has rules of its own."""
    from supportable.authoring.importing.life_cycle_products import DATED_PRODUCTS
    from supportable.policy.folders.entry_files import ReleaseFile

    if "\ndates_from:" not in f"\n{pinned}":
        return []
    now, then = ReleaseFile(shipped), ReleaseFile(pinned)
    templates = DATED_PRODUCTS[now.source["product"]].rules
    return [name.replace("<release>", entry["release"]) for entry in now.entries[len(then.entries) :] for name in templates]


def _read_tree(folder: Path) -> dict[str, bytes]:
    files = {}
    for parent, folders, names in os.walk(folder):
        folders[:] = [name for name in folders if name not in _BUILT]
        for name in names:
            files[Path(parent, name).relative_to(folder).as_posix()] = Path(parent, name).read_bytes()
    return files


def _write(file: Path, data: bytes) -> None:
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_bytes(data)


def _update_copy() -> None:
    """Write only the files that differ, so that the copy's caches stay valid."""
    wanted = {name: data for name, data in _read_tree(PACKAGE).items() if not name.startswith("packs/")}
    wanted |= {f"packs/{name}": data for name, data in with_pinned_dates().items()}
    wanted |= {f"program_dates/data/{table}": text.encode() for table, text in with_pinned_programs().items()}
    present = _read_tree(COPY)
    for name in present.keys() - wanted.keys():
        (COPY / name).unlink()
    for name, data in wanted.items():
        if present.get(name) != data:
            _write(COPY / name, data)
    # By this file the product tells a checkout from an installation.
    shutil.copy(ROOT / "pyproject.toml", COPY.parents[1])


def _python_path() -> list[str]:
    return [folder for folder in os.environ.get("PYTHONPATH", "").split(os.pathsep) if folder]


def is_copy_in_use() -> bool:
    """Return whether the tests import the copy."""
    return str(COPY.parent) in _python_path()


def shipped_python_path() -> str:
    """Return the `PYTHONPATH` of a process that uses the shipped dates."""
    return os.pathsep.join(folder for folder in _python_path() if folder != str(COPY.parent))


def use_pinned_dates() -> None:
    """Make this process and its children import a package with the pinned dates. Call it before `supportable` is imported."""
    if not is_copy_in_use():
        if "PYTEST_XDIST_WORKER" in os.environ or not names_with_other_dates():
            return
        subprocess.run([sys.executable, __file__, "--copy"], check=True)
        os.environ["PYTHONPATH"] = os.pathsep.join([str(COPY.parent), *_python_path()])
        if subprocess.run([sys.executable, "-m", "supportable.cli.prebuild"], check=False).returncode:
            sys.exit(f"The packs do not load with the pinned dates. If a rule names a new release, run `{HOW_TO_PIN}` for its life cycle.")
    sys.path.insert(0, str(COPY.parent))


if __name__ == "__main__":
    if sys.argv[1:] == ["--copy"]:
        _update_copy()
    else:
        packs = sorted(head.parent.name for head in PACKS.glob("*/pack.yaml"))
        programs = [name for table in _TABLES for name in _read_entries(PROGRAMS / table)]
        chosen = sys.argv[1:] or packs + programs
        if unknown := set(chosen) - {*packs, *programs}:
            sys.exit(f"`{min(unknown)}` is no folder in {PACKS}, and no entry of {' or '.join(_TABLES)}")
        pin([name for name in chosen if name in packs])
        pin_programs(chosen)
